//! Finds words in the notes of audit records. Notes are stored encrypted, so the node compares them, not the database.

use passquorum_text::fold_case;

/// A note must contain every word, in any case and order. Quotation marks around a word do not count. Without words every record matches.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct NoteFilter(Vec<String>);

impl NoteFilter {
    /// Longer input is cut, since each word is compared with every record.
    const MAX_LEN: usize = 200;

    #[must_use]
    pub fn new(text: &str) -> Self {
        let text: String = text.trim().chars().take(Self::MAX_LEN).collect();
        let text = fold_case(&text);
        let words = text.split_whitespace().map(|word| word.trim_matches(['"', '\'', '«', '»']));
        Self(words.filter(|word| !word.is_empty()).map(str::to_owned).collect())
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    #[must_use]
    pub fn matches(&self, note: Option<&str>) -> bool {
        self.is_empty()
            || note.map(fold_case).is_some_and(|note| self.0.iter().all(|word| note.contains(word.as_str())))
    }
}
