//! The part of a fuzz target about an operator's texts. Built for tests and under `cfg(fuzzing)` only.

use super::catalogue::{Catalogue, parse_keys};
use super::{Locales, MessageArg, realm_texts};
use passquorum_domain::types::language::Language;

/// Reads the bytes as a catalogue, and formats two of its texts. A mistake must name a line of the file.
pub fn catalogues(data: &[u8]) {
    let Ok(source) = str::from_utf8(data) else { return };
    drop(realm_texts::render_example(&Language::english(), "rule-min", source, 3));
    drop(realm_texts::render_example(&Language::english(), "date-time", source, 3));
    drop(realm_texts::parse_overrides(source, &Locales::built_in(), &Language::english()));
    match parse_keys(source) {
        Ok(_) => {
            let catalogue = Catalogue::parse_lenient(&Language::english(), source);
            drop((
                catalogue.text("save"),
                catalogue.format_message("rule-min", &[("count", MessageArg::Number(3))], |_| String::new()),
            ));
        }
        Err(error) => assert!((1..=source.split('\n').count()).contains(&error.line), "{error}"),
    }
}
