//! The changes that a review lists, as rows and as sentences.

use passquorum_domain::config::ObjectChange;

/// The new value of a setting whose two values look the same, such as a password.
pub(super) const REPLACED: &str = "replaced";
/// Shown instead of a secret.
pub(super) const HIDDEN: &str = "hidden";
/// A sentence does not compare longer values.
const MAX_SENTENCE_VALUE_CHARS: usize = 40;
/// A sentence cuts a first value off here, since it can be a whole script.
const MAX_FIRST_VALUE_CHARS: usize = 120;

#[derive(Debug)]
pub struct ReviewedObject {
    pub heading: String,
    pub change: ObjectChange,
    pub rows: Vec<ReviewRow>,
    /// The less telling settings of an object that is added or removed whole.
    pub detail_rows: Vec<ReviewRow>,
}

#[derive(Debug)]
pub struct ReviewRow {
    pub label: String,
    pub before: Option<String>,
    pub after: Option<String>,
    /// For a list, one sentence for each item that was added or removed.
    pub(super) item_changes: Vec<String>,
}

impl ReviewedObject {
    /// The class and the word for an object that is added or removed.
    pub(crate) fn badge(&self) -> Option<(&'static str, &'static str)> {
        match self.change {
            ObjectChange::Added => Some(("good", "added")),
            ObjectChange::Removed => Some(("bad", "removed")),
            ObjectChange::Changed => None,
        }
    }

    /// One sentence for each change, without a full stop.
    pub(crate) fn sentences(&self) -> Vec<String> {
        match self.badge() {
            Some((_, verb)) => vec![format!("{} was {verb}", self.heading)],
            None => self
                .rows
                .iter()
                .flat_map(ReviewRow::sentences)
                .map(|sentence| format!("{}: {sentence}", self.heading))
                .collect(),
        }
    }
}

impl ReviewRow {
    /// A row for two values that differ, even if their texts do not.
    pub(super) fn new(label: String, [before, after]: [Option<String>; 2]) -> Self {
        let after = if before == after { Some(REPLACED.to_owned()) } else { after };
        Self { label, before, after, item_changes: Vec::new() }
    }

    fn sentences(&self) -> Vec<String> {
        if self.item_changes.is_empty() {
            vec![format!("{} {}", self.label, self.effect())]
        } else {
            self.item_changes.clone()
        }
    }

    fn effect(&self) -> String {
        let is_short = |text: &str| text.chars().count() <= MAX_SENTENCE_VALUE_CHARS;
        match (self.before.as_deref(), self.after.as_deref()) {
            (_, None) => "was removed".to_owned(),
            (_, Some(REPLACED)) => "was replaced".to_owned(),
            (Some("No"), Some("Yes")) => "was turned on".to_owned(),
            (Some("Yes"), Some("No")) => "was turned off".to_owned(),
            (_, Some(HIDDEN)) => "was set".to_owned(),
            (None, Some(after)) => {
                let start: String = after.chars().take(MAX_FIRST_VALUE_CHARS).collect();
                let omission = if start == after { "" } else { " […]" };
                format!("changed to {start}{omission}")
            }
            (Some(before), Some(after)) if is_short(before) && is_short(after) => {
                format!("changed from {before} to {after}")
            }
            _ => "changed".to_owned(),
        }
    }
}
