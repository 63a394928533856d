//! Reads the words that a password rule refuses, as administrators type or paste them.

const WORD_SEPARATORS: [char; 6] = [',', ';', '\t', '\u{60c}', '\u{3001}', '\u{ff0c}'];
const QUOTE_CHARS: [char; 6] = ['"', '“', '”', '„', '«', '»'];

/// A stored word stays as it is, since an imported one may contain a comma.
pub fn parse_words<'s>(input: &str, stored: impl IntoIterator<Item = &'s str>) -> Vec<String> {
    let stored: std::collections::BTreeSet<_> = stored.into_iter().collect();
    let mut words = Vec::new();
    for line in input.split(['\n', '\r']).map(str::trim) {
        if stored.contains(line) {
            words.push(line.to_owned());
            continue;
        }
        let line = passquorum_text::strip_invisible(line);
        let parts = passquorum_text::strip_list_marker(&line)
            .split(WORD_SEPARATORS)
            .map(|word| word.trim().trim_matches(QUOTE_CHARS).trim());
        words.extend(parts.filter(|word| !word.is_empty()).map(str::to_owned));
    }
    words
}
