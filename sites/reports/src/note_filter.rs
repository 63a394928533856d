//! Finds words in the notes of audit records. Notes are stored encrypted, so the node compares them, not the database.

/// A note must contain every word, in any case and order. Without words every record matches.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct NoteFilter(Vec<String>);

impl NoteFilter {
    /// Longer input is cut, since each word is compared with every record.
    const MAX_LEN: usize = 200;

    #[must_use]
    pub fn new(text: &str) -> Self {
        let text: String = text.trim().chars().take(Self::MAX_LEN).collect();
        Self(text.split_whitespace().map(str::to_lowercase).collect())
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    #[must_use]
    pub fn matches(&self, note: Option<&str>) -> bool {
        self.is_empty()
            || note
                .map(str::to_lowercase)
                .is_some_and(|note| self.0.iter().all(|word| note.contains(word.as_str())))
    }
}
