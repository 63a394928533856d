//! Finds characters that look like a space or a quotation mark. Web pages and word processors put them into copied
//! text, and a parser's own error then describes a line that looks right.

/// Adds to a syntax error at the byte `offset` which such character its line contains, if any.
#[must_use]
pub fn add_lookalike_hint(error: &str, text: &str, offset: usize) -> String {
    let start = text.get(..offset).and_then(|before| before.rfind('\n')).map_or(0, |end| end + 1);
    let line = text.get(start..).and_then(|rest| rest.lines().next()).unwrap_or_default();
    let error = error.trim_end();
    match line
        .chars()
        .zip(1_usize..)
        .find_map(|(character, column)| Some((lookalike_hint(character)?, column)))
    {
        Some((hint, column)) => format!("{error}; character {column} of the line is {hint}"),
        None if line.contains('\\') && (error.contains("escape") || error.contains("unicode")) => {
            format!("{error}; write each backslash twice, or put the value in single quotation marks")
        }
        None if line.starts_with("```") => format!("{error}; delete the lines that begin with ```"),
        None => error.to_owned(),
    }
}

fn lookalike_hint(character: char) -> Option<&'static str> {
    match character {
        '\u{2018}'..='\u{201f}' | '«' | '»' => Some("a typographic quotation mark: type a straight one"),
        '\u{200b}'..='\u{200f}' | '\u{2060}' => Some("invisible: delete it"),
        _ if character.is_whitespace() && !character.is_ascii() => {
            Some("a special space, such as a non-breaking one: type an ordinary space")
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_code_fence_is_named_only_on_its_own_line() {
        assert!(add_lookalike_hint("error", "```toml\na =", 7).contains("delete the lines"));
        assert_eq!(add_lookalike_hint("error", "```toml\na =", 9), "error");
    }
}
