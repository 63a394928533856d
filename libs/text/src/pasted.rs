//! Reads lists that were copied from an email program, a spreadsheet or a document.

use crate::fold::strip_invisible;

/// The names or addresses in a text. Of `Name <address>` only the address is returned.
#[must_use]
pub fn split_pasted_list(text: &str) -> Vec<String> {
    let text = strip_invisible(text);
    // Beside other separators, a comma may belong to a name such as `Doe, Jane`.
    let has_only_commas = !text.trim().contains(['\n', '\r', '\t', ';', '<', '=']);
    let mut entries = Vec::new();
    for line in text.split(['\n', '\r']) {
        let mut is_quoted = false;
        let mut has_address = false;
        let parts = line.split(|character: char| {
            is_quoted ^= character == '"';
            has_address |= character == '@';
            let is_separator =
                matches!(character, ';' | '\t') || (character == ',' && (has_address || has_only_commas));
            let is_end = is_separator && !is_quoted;
            has_address &= !is_end;
            is_end
        });
        entries.extend(parts.map(strip_decoration).filter(|entry| !entry.is_empty()).map(str::to_owned));
    }
    entries
}

fn strip_decoration(entry: &str) -> &str {
    let entry = entry.trim();
    let unquoted = ['"', '\''].into_iter().find_map(|quote| entry.strip_prefix(quote)?.strip_suffix(quote));
    let entry = unquoted.unwrap_or(entry);
    let bracketed = entry.strip_suffix('>').and_then(|rest| rest.split_once('<'));
    let entry = bracketed.map_or(entry, |(_, address)| address);
    entry.strip_prefix("mailto:").unwrap_or(entry).trim()
}

/// A line without the bullet or number of a list, such as `- ` or `1. `.
#[must_use]
pub fn strip_list_marker(line: &str) -> &str {
    let Some((marker, rest)) = line.split_once(char::is_whitespace) else { return line };
    let is_number = marker.strip_suffix(['.', ')']).is_some_and(|number| number.parse::<u32>().is_ok());
    if is_number || ["-", "–", "*", "•", "·", "\u{f0b7}"].contains(&marker) {
        rest.trim_start()
    } else {
        line
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses_are_read_as_programs_copy_them() {
        for text in [
            "a@x; b@x;",
            "a@x,b@x",
            "\"a@x\"\t'b@x'\r\n",
            "a@x\u{200b}\nmailto:b@x",
            "Doe, A <a@x>; Roe, B <b@x>",
            "\"Doe; A\" <a@x>, Roe, B <b@x>",
        ] {
            assert_eq!(split_pasted_list(text), ["a@x", "b@x"], "{text}");
        }
    }

    #[test]
    fn a_comma_within_a_name_does_not_separate() {
        assert_eq!(split_pasted_list("alice, o'hara\n"), ["alice", "o'hara"]);
        assert_eq!(split_pasted_list("Doe, A; Roe, B"), ["Doe, A", "Roe, B"]);
        assert_eq!(split_pasted_list("CN=a,DC=x"), ["CN=a,DC=x"]);
    }

    #[test]
    fn a_list_marker_needs_a_space_after_it() {
        assert_eq!(
            ["•\ta", "12) a", "-a", "1.a", "St. a"].map(strip_list_marker),
            ["a", "a", "-a", "1.a", "St. a"]
        );
    }
}
