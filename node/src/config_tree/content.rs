//! From the text of one file to its type.

use super::TreeProblem;
use super::locate::line_at;
use passquorum_text::add_lookalike_hint;
use serde::de::DeserializeOwned;

/// The content of one file.
pub(super) fn deserialize_file<T: DeserializeOwned>(file: &str, text: &str) -> Result<T, TreeProblem> {
    let problem = |error: &toml::de::Error, message| TreeProblem {
        file: file.to_owned(),
        line: error.span().map(|span| line_at(text, span.start)),
        message,
    };
    let document = toml::Deserializer::parse(text).map_err(|error| {
        let offset = error.span().unwrap_or_default().start;
        problem(&error, add_lookalike_hint(&simplify_message(error.message()), text, offset))
    })?;
    T::deserialize(document).map_err(|error| problem(&error, simplify_message(error.message())))
}

/// The greatest number that each type of number without a sign holds.
const UNSIGNED_MAX_VALUES: [(&str, u64); 5] =
    [("u8", 0xff), ("u16", 0xffff), ("u32", 0xffff_ffff), ("u64", u64::MAX), ("usize", u64::MAX)];

/// What the reader of TOML says, without the names that types have in programs.
fn simplify_message(message: &str) -> String {
    let message = message.trim().replace('\n', ", ");
    let Some((found, expected)) = message.rsplit_once(", expected ") else { return message };
    // The text may be a secret that was pasted into the wrong line.
    let found = ["unknown variant", "invalid type: string", "invalid value: string"]
        .into_iter()
        .find(|kind| found.starts_with(kind))
        .unwrap_or(found);
    match UNSIGNED_MAX_VALUES.iter().find(|(name, _)| *name == expected) {
        Some((_, max)) => {
            format!("{found}, expected a whole number from 0 to {max}, without quotation marks")
        }
        None => format!("{found}, expected {expected}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeMap;

    fn refusal(line: &str) -> String {
        let text = format!("# “Größe”\n{line}\n# “more”\n");
        deserialize_file::<BTreeMap<String, u8>>("general.toml", &text).unwrap_err().message
    }

    #[test]
    fn pasted_invalid_character_is_reported_with_its_position() {
        for (line, named) in [
            ("name =\u{a0}\"x\"", "character 7 of the line is a special space"),
            ("name = “x”", "character 8 of the line is a typographic quotation mark"),
            ("\u{200b}name = 1", "character 1 of the line is invisible"),
        ] {
            assert!(refusal(line).contains(named), "{}", refusal(line));
        }
    }

    #[test]
    fn such_a_character_is_not_blamed_for_another_line_or_for_a_wrong_type() {
        for line in ["name = x", "name = \"“x”\""] {
            assert!(!refusal(line).contains("of the line"), "{}", refusal(line));
        }
    }
}
