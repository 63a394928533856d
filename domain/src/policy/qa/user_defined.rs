//! Questions that users write themselves, and that the helpdesk may read.

use super::{ProfileQuestion, QuestionOrigin};

impl ProfileQuestion {
    /// A question as the user wrote it, without invisible characters that change how the text around them is
    /// read. They come with text that is copied from elsewhere, so the user could not find them.
    #[must_use]
    pub fn user_defined(input: &str) -> Self {
        let visible: String = input.chars().filter(|character| !is_invisible(*character)).collect();
        Self { origin: QuestionOrigin::UserDefined, text: visible.trim().to_owned() }
    }
}

/// Whether a character is invisible: direction marks and controls, separators and the like. Zero-width joiners and
/// non-joiners are allowed, since Persian, Indic scripts and emoji need them.
fn is_invisible(character: char) -> bool {
    matches!(
        character,
        '\u{ad}'
            | '\u{34f}'
            | '\u{61c}'
            | '\u{180e}'
            | '\u{200b}'
            | '\u{200e}'
            | '\u{200f}'
            | '\u{2028}'..='\u{202e}'
            | '\u{2060}'..='\u{206f}'
            | '\u{feff}'
            | '\u{fff9}'..='\u{fffb}'
            | '\u{e0000}'..='\u{e007f}'
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bidi_controls_are_stripped_and_joiners_kept() {
        let text = |input: &str| ProfileQuestion::user_defined(input).text;
        assert_eq!(text("\u{202e}Where was\u{200f} the\u{2066} den?\u{2069}\u{feff} "), "Where was the den?");
        let persian = "کجا می\u{200c}رفتی؟";
        assert_eq!(text(persian), persian);
        assert_eq!(text("\u{200b}\u{2060}\u{200e}"), "");
    }
}
