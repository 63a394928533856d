//! The layout: the top-level folders, and modules that have no dependency cycle at any depth.
//!
//! A module counts as one with those below it. So a parent and its children may use each other, but two siblings may not.

use crate::workspace::{FOLDERS, Module, modules, root, sources};
use std::collections::{BTreeMap, BTreeSet};

/// This enum has a variant for the faults of each part of the configuration, and each part reports through it.
const EXEMPT: [&str; 3] = ["domain", "config", "validation_error"];

/// Crates with no more top-level modules than this need no row in ARCHITECTURE.md.
const FEW: usize = 5;

type ModulePath<'s> = Vec<&'s str>;
/// Each module with the siblings that it uses.
type Graph<'s> = BTreeMap<ModulePath<'s>, BTreeSet<ModulePath<'s>>>;

/// Every path with several parts in some code. Each member of a group in braces is a path of its own.
fn paths(code: &str) -> Vec<Vec<&str>> {
    let is_word = |letter: char| letter.is_alphanumeric() || letter == '_';
    let mut found = Vec::new();
    let mut path = Vec::new();
    let mut groups = Vec::<Vec<&str>>::new();
    let mut continues = false;
    for token in code.split_inclusive(|letter| !is_word(letter)) {
        let word = token.trim_end_matches(|letter| !is_word(letter));
        if !word.is_empty() {
            if !continues {
                found.push(std::mem::replace(&mut path, groups.last().cloned().unwrap_or_default()));
            }
            path.push(word);
        }
        if token.ends_with('{') && continues && word.is_empty() {
            groups.push(std::mem::take(&mut path));
        } else if token.ends_with('}') {
            groups.pop();
        }
        continues = token == ":" || (token.ends_with(':') && !word.is_empty());
    }
    found.into_iter().chain([path]).filter(|path| path.len() > 1).collect()
}

/// The module of its own crate that a path in a module leads to. A name that a module only imports is followed to its source.
fn target<'s>(
    all: &BTreeMap<ModulePath<'s>, Vec<Vec<&'s str>>>,
    from: &[&'s str],
    path: &[&'s str],
) -> ModulePath<'s> {
    let mut at = from.to_vec();
    for (index, name) in path.iter().enumerate() {
        let child = [at.as_slice(), &[name]].concat();
        match *name {
            "crate" => at.truncate(1),
            "super" => drop(at.pop()),
            "self" => {}
            _ if all.contains_key(&child) => at = child,
            _ => {
                let import = all.get(&at).into_iter().flatten().find(|import| import.last() == Some(name));
                return import
                    .filter(|_| index > 0 && at != from)
                    .map_or(at.clone(), |import| target(all, &at, import));
            }
        }
    }
    at
}

fn graph<'s>(modules: &'s [Module<'s>]) -> Graph<'s> {
    let imports = |module: &'s Module<'s>| {
        let statements = module.code.split(';').filter_map(|statement| statement.split_once("use "));
        (module.path.clone(), statements.flat_map(|(_, tree)| paths(tree)).collect())
    };
    let all = modules.iter().map(imports).collect();
    let mut graph = Graph::new();
    for module in modules.iter().filter(|module| module.path != EXEMPT) {
        for path in paths(&module.code) {
            let used = target(&all, &module.path, &path);
            let shared = module.path.iter().zip(&used).take_while(|(one, other)| one == other).count();
            if let (Some(user), Some(used)) = (module.path.get(..=shared), used.get(..=shared)) {
                graph.entry(user.to_vec()).or_default().insert(used.to_vec());
            }
        }
    }
    graph
}

/// The modules that depend on themselves by way of their siblings.
fn in_cycles(graph: &Graph<'_>) -> Vec<String> {
    let reaches_itself = |start: &&ModulePath<'_>| {
        let mut seen = BTreeSet::new();
        let mut next = vec![*start];
        while let Some(module) = next.pop() {
            next.extend(graph.get(module).into_iter().flatten().filter(|used| seen.insert(*used)));
        }
        seen.contains(*start)
    };
    graph.keys().filter(reaches_itself).map(|path| path.join("::")).collect()
}

#[test]
fn no_modules_depend_on_each_other() {
    let sources = sources();
    let modules = modules(&sources);
    let graph = graph(&modules);
    assert!(graph.len() > 400, "only {} modules use a sibling", graph.len());
    assert_eq!(in_cycles(&graph), [""; 0], "move what they share into a module of its own");
}

#[test]
fn a_cycle_is_found_below_the_top_in_a_group_and_through_a_reexport() {
    let cycles = |b: &str| {
        let files = [
            ("x", ""),
            ("x/p", "pub use a::A;"),
            ("x/p/a", "use crate::p::{c, b::{B, C}};"),
            ("x/p/b", b),
            ("x/p/c", ""),
        ];
        let modules =
            files.map(|(path, code)| Module { path: path.split('/').collect(), code: code.to_owned() });
        in_cycles(&graph(&modules))
    };
    assert_eq!(cycles("use super::{Other, c::D};"), [""; 0]);
    for b in ["use super::A;", "fn f(x: u8) { crate::p::a::g(x) }", "use super::{c, a};"] {
        assert_eq!(cycles(b), ["x::p::a", "x::p::b"], "{b}");
    }
}

#[test]
fn the_top_level_has_only_its_folders() -> std::io::Result<()> {
    let entries = std::fs::read_dir(root())?.filter_map(Result::ok).filter(|entry| entry.path().is_dir());
    let names = entries.map(|entry| entry.file_name().to_string_lossy().into_owned());
    let folders: BTreeSet<_> = names.filter(|name| !name.starts_with('.') && name != "target").collect();
    assert_eq!(Vec::from_iter(folders), FOLDERS);
    Ok(())
}

#[test]
fn the_architecture_names_the_top_level_modules_of_the_node() -> std::io::Result<()> {
    let page = std::fs::read_to_string(root().join("ARCHITECTURE.md"))?;
    let (_, table) = page.split_once("### Modules\n").unwrap_or_default();
    let sources = sources();
    let mut crates = BTreeMap::<_, Vec<_>>::new();
    for module in modules(&sources) {
        if let [folder, name] = module.path[..]
            && !["client", "controller", "simulation", "tests"].iter().any(|other| folder.starts_with(other))
        {
            crates.entry(folder).or_default().push(name);
        }
    }
    crates.retain(|folder, names| {
        let row = table.lines().find_map(|line| line.strip_prefix(&format!("| `{folder}` |")));
        let needs_row = names.len() > FEW;
        names.retain(|name| !row.is_some_and(|row| row.contains(&format!("`{name}`"))));
        needs_row && !names.is_empty()
    });
    assert!(crates.is_empty(), "ARCHITECTURE.md does not name these modules: {crates:?}");
    Ok(())
}
