//! One name has one meaning in a crate.

use crate::workspace::{modules, sources};
use std::collections::BTreeMap;

/// The name of the type that a line defines, unless the type is private.
fn shared_type(line: &str) -> Option<&str> {
    let mut words = line.split(' ');
    let is_shared = words.next()?.starts_with("pub");
    let kind = words.find(|word| !word.ends_with(')'))?;
    let name = words.next()?.split(|letter: char| !letter.is_alphanumeric()).next()?;
    (is_shared && ["struct", "enum", "trait", "type"].contains(&kind)).then_some(name)
}

#[test]
fn no_two_shared_types_of_a_crate_have_one_name() {
    let sources = sources();
    let modules = modules(&sources);
    let mut locations = BTreeMap::<_, Vec<_>>::new();
    for module in &modules {
        for name in module.code.lines().filter_map(shared_type) {
            locations.entry((module.path.first(), name)).or_default().push(module.path.join("::"));
        }
    }
    assert!(locations.len() > 1000, "only {} types were found", locations.len());
    locations.retain(|_, modules| modules.len() > 1);
    assert!(locations.is_empty(), "give each a name that is clear without its file: {locations:#?}");
}
