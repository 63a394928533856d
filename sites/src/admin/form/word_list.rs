//! Reads the words that a password rule refuses, as administrators type or paste them.

const SEPARATORS: [char; 6] = [',', ';', '\t', '\u{60c}', '\u{3001}', '\u{ff0c}'];
const QUOTES: [char; 6] = ['"', '“', '”', '„', '«', '»'];

/// A stored word stays as it is, since an imported one may contain a comma.
pub(crate) fn words<'s>(typed: &str, stored: impl IntoIterator<Item = &'s str>) -> Vec<String> {
    let stored: std::collections::BTreeSet<_> = stored.into_iter().collect();
    let mut words = Vec::new();
    for line in typed.split(['\n', '\r']).map(str::trim) {
        if stored.contains(line) {
            words.push(line.to_owned());
            continue;
        }
        let line = passquorum_text::visible(line);
        let parts = line.split(SEPARATORS).map(|word| word.trim().trim_matches(QUOTES).trim());
        words.extend(parts.filter(|word| !word.is_empty()).map(str::to_owned));
    }
    words
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_in_one_line_are_several_and_a_stored_one_stays_whole() {
        let typed = "winter, \"summer\";\u{200b}Mu\u{308}nchen\r\na, b c\r\n ,";
        assert_eq!(words(typed, []), ["winter", "summer", "München", "a", "b c"]);
        assert_eq!(words(typed, ["a, b c"]), ["winter", "summer", "München", "a, b c"]);
    }
}
