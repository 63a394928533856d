//! Passwords that are known from breaches.

use crate::authentication::secret::Password;

/// This node's list of breached passwords.
pub trait BreachList: Send + Sync {
    /// Whether the password is on the list. Reads from disk.
    ///
    /// # Errors
    /// The list cannot be read. The caller must never treat that as "not breached".
    fn contains(&self, password: &Password) -> Result<bool, BreachListError>;

    /// Returns the number of passwords on the list.
    ///
    /// # Errors
    /// The list cannot be read.
    fn count_entries(&self) -> Result<u64, BreachListError>;
}

/// The list of breached passwords cannot be used. The text names the file, never a password.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("the list of breached passwords cannot be used: {0}")]
pub struct BreachListError(pub String);

/// Used when the node's settings name no list. Every call fails.
#[derive(Debug, Clone, Copy)]
pub struct NoBreachList;

impl BreachList for NoBreachList {
    fn contains(&self, _: &Password) -> Result<bool, BreachListError> {
        self.count_entries().map(|_| false)
    }

    fn count_entries(&self) -> Result<u64, BreachListError> {
        Err(BreachListError("site.breached_passwords is not set in node.toml".to_owned()))
    }
}
