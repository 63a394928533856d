//! The part of a fuzz target about an operator's texts. Built for tests and under `cfg(fuzzing)` only.

use super::catalogue::Catalogue;
use super::{Key, Message};
use passquorum_domain::types::language::Language;

/// Reads the bytes as a catalogue, and formats two of its texts. A mistake must name a line of the file.
pub fn catalogues(data: &[u8]) {
    let Ok(source) = str::from_utf8(data) else { return };
    match Catalogue::parse(&Language::english(), source, None) {
        Ok(catalogue) => {
            let message: Message = Key("rule-min").with("count", 3_u32);
            drop((catalogue.text("save"), catalogue.say(&message, |_| String::new())));
        }
        Err(mistake) => assert!((1..=source.split('\n').count()).contains(&mistake.line), "{mistake}"),
    }
}

#[cfg(test)]
#[path = "../../../../tests/fuzz/replay.rs"]
mod replay;

#[cfg(test)]
mod tests {
    #[test]
    fn every_input_of_node_settings_passes() {
        let texts = "-a = b\nsave = { -a } { \"{\" }\nrule-min = { NUMBER($count) ->\n  [one] { save }\n *[other] { $count }\n}\n";
        super::replay::replay("node_settings", super::catalogues, vec![("catalogue", texts.into())]);
    }
}
