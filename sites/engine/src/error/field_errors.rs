//! The errors in a submitted form, field by field.

use crate::locale::{Message, MessageKey, Texts};
use serde::{Deserialize, Serialize};

/// Messages about the fields of a form, for the summary at its top and beside each field.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct FieldErrors(Vec<(String, Message)>);

impl FieldErrors {
    /// Adds a problem with a field. An empty field name stands for the whole form.
    pub fn add(&mut self, field: impl Into<String>, message: impl Into<Message>) {
        self.0.push((field.into(), message.into()));
    }

    /// Returns the value of a field, or adds its error.
    pub fn check<T>(&mut self, field: &str, value: Result<T, MessageKey>) -> Option<T> {
        value.map_err(|message| self.add(field, message)).ok()
    }

    /// Sorts the problems by the place of their fields in the form.
    pub fn sort_by_field<K: Ord>(&mut self, sort_key: impl Fn(&str) -> K) {
        self.0.sort_by_key(|(field, _)| sort_key(field));
    }

    pub fn extend(&mut self, other: Self) {
        self.0.extend(other.0);
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn all(&self) -> &[(String, Message)] {
        &self.0
    }

    /// Translates all messages.
    pub fn localize(mut self, texts: &Texts) -> Self {
        for (_, message) in &mut self.0 {
            *message = message.localize(texts);
        }
        self
    }

    /// The first problem of a field.
    pub fn for_field(&self, field: &str) -> Option<&Message> {
        self.0.iter().find(|(name, _)| name == field).map(|(_, message)| message)
    }
}

/// The errors in a form, and the entered values that the page shows again. No secrets.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct RejectedForm {
    pub problems: FieldErrors,
    pub entered: Vec<(String, String)>,
}
