//! Reads names, lists and links that were copied from an email program, a browser, a spreadsheet or a document.

use crate::fold::strip_invisible;
use percent_encoding::{AsciiSet, utf8_percent_encode};
use std::collections::BTreeSet;

const VALUE_SEPARATORS: [char; 6] = [',', ';', '\t', '\u{60c}', '\u{3001}', '\u{ff0c}'];
const DOUBLE_QUOTES: [char; 6] = ['"', '“', '”', '„', '«', '»'];
const SINGLE_QUOTES: [char; 3] = ['\'', '‘', '’'];

/// One name or address, without quotation marks, a final separator, `mailto:` or the name in `Name <address>`. A text that
/// may mean several people stays whole. A real name can have such characters, so look for the exact text first.
#[must_use]
pub fn read_pasted_name(text: &str) -> String {
    let text = strip_invisible(text);
    let text = text.trim();
    let Ok([name]) = <[String; 1]>::try_from(split_names(text.trim_end_matches(','), false)) else {
        return text.to_owned();
    };
    let lacks_address = text.contains('<') && !name.contains('@');
    if lacks_address { text.to_owned() } else { name }
}

/// The names or addresses in a text. Of `Name <address>` only the address is returned.
#[must_use]
pub fn split_pasted_list(text: &str) -> Vec<String> {
    let text = strip_invisible(text);
    // Beside other separators, a comma may belong to a name such as `Doe, Jane`.
    let has_only_commas = !text.trim().contains(['\n', '\r', '\t', ';', '<', '=']);
    split_names(&text, has_only_commas)
}

fn split_names(text: &str, has_only_commas: bool) -> Vec<String> {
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
    let entry = unquote(entry);
    let bracketed = entry.strip_suffix('>').and_then(|rest| rest.split_once('<'));
    let (display_name, address) = bracketed.unwrap_or(("", entry));
    let address = match address.split_once(':') {
        Some((scheme, rest)) if scheme.eq_ignore_ascii_case("mailto") => rest.trim(),
        _ => address.trim(),
    };
    // The sender chooses the display name, and may write `boss@corp <thief@corp>`.
    let names_another = display_name
        .split([' ', '"', '(', ')'])
        .map(unquote)
        .any(|word| word.contains(['@', '\u{ff20}', '\\']) && !word.eq_ignore_ascii_case(address));
    if names_another { entry } else { address }
}

fn unquote(text: &str) -> &str {
    let text = text.trim();
    [DOUBLE_QUOTES.as_slice(), SINGLE_QUOTES.as_slice()]
        .into_iter()
        .find_map(|quotes| text.strip_prefix(quotes)?.strip_suffix(quotes))
        .unwrap_or(text)
}

/// The values in a list where each comma separates, such as words or networks. A line that is already `stored` stays as
/// it is, since an imported value may contain a comma.
#[must_use]
pub fn split_pasted_values<'s>(text: &str, stored: impl IntoIterator<Item = &'s str>) -> Vec<String> {
    let stored: BTreeSet<_> = stored.into_iter().collect();
    let mut values = Vec::new();
    for line in text.split(['\n', '\r']).map(str::trim) {
        if stored.contains(line) {
            values.push(line.to_owned());
            continue;
        }
        let line = strip_invisible(line);
        let parts = strip_list_marker(&line)
            .split(VALUE_SEPARATORS)
            .map(|value| value.trim().trim_matches(DOUBLE_QUOTES).trim());
        values.extend(parts.filter(|value| !value.is_empty()).map(str::to_owned));
    }
    values
}

/// A link as a browser would send it: spaces and non-ASCII characters after the host are percent-encoded. A valid URL
/// does not change, and a text that is not exactly one link is only trimmed.
#[must_use]
pub fn read_pasted_link(text: &str) -> String {
    // Accents are not composed: a server may compare the bytes of a path.
    let visible: String =
        text.chars().filter(|character| !strip_invisible(&character.to_string()).is_empty()).collect();
    let link = unquote(&visible);
    let link = link.strip_circumfix('<', '>').unwrap_or(link).trim();
    let has_several = link.split_whitespace().skip(1).any(|word| word.contains("://"));
    let parts = ["https://", "http://", "mailto:"]
        .into_iter()
        .find_map(|scheme| Some((scheme, link.strip_prefix(scheme)?)));
    let Some((scheme, rest)) = parts.filter(|_| !has_several) else { return text.trim().to_owned() };
    const SPACE: &AsciiSet = &AsciiSet::EMPTY.add(b' ');
    let (host, path) = rest.split_at(rest.find(['/', '?', '#']).unwrap_or(rest.len()));
    format!("{scheme}{host}{}", utf8_percent_encode(path, SPACE))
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
        assert_eq!(split_pasted_list("b@x <a@x>; C (c@x) <c@x>"), ["b@x <a@x>", "c@x"]);
        assert_eq!(split_pasted_list("CN=a,DC=x"), ["CN=a,DC=x"]);
    }

    #[test]
    fn a_list_marker_needs_a_space_after_it() {
        assert_eq!(
            ["•\ta", "12) a", "-a", "1.a", "St. a"].map(strip_list_marker),
            ["a", "a", "-a", "1.a", "St. a"]
        );
    }

    #[test]
    fn one_name_loses_its_decoration() {
        for text in ["Doe, A <a@x>;", "\"Doe; A\" <a@x>", "'A@x' <a@x>", "a@x,", "MAILTO:a@x", "“a@x”\r\n"]
        {
            assert_eq!(read_pasted_name(text), "a@x", "{text}");
        }
        assert_eq!(read_pasted_name("\"Doe, A\""), "Doe, A");
    }

    #[test]
    fn plain_and_ambiguous_names_stay_whole() {
        for text in [
            "'t Hart",
            "R&D <Labs>",
            "a@x, b@x",
            "b; A <a@x>",
            "b@x <a@x>",
            "ba@x <a@x>",
            "a@xy <a@x>",
            "X\\b <a@x>",
            ";",
        ] {
            assert_eq!(read_pasted_name(text), text);
        }
    }

    #[test]
    fn a_link_is_encoded_once_and_only_after_its_host() {
        assert_eq!(read_pasted_link(" <https://x/a b/ä%20>\u{200b}"), "https://x/a%20b/%C3%A4%20");
        for text in ["https://x/a%20b?c='d';", "https://ä x/", "https://x/ https://y/", "\"a/b c\""] {
            assert_eq!(read_pasted_link(text), text);
        }
    }

    #[test]
    fn words_in_one_line_are_several_and_a_stored_one_stays_whole() {
        assert_eq!(
            split_pasted_values("• winter\n2.\tsummer\n1. fc", ["1. fc"]),
            ["winter", "summer", "1. fc"]
        );
        let typed = "winter, \"summer\";\u{200b}Mu\u{308}nchen\r\na, b c\r\n ,";
        assert_eq!(split_pasted_values(typed, []), ["winter", "summer", "München", "a", "b c"]);
        assert_eq!(split_pasted_values(typed, ["a, b c"]), ["winter", "summer", "München", "a, b c"]);
    }
}
