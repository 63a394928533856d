//! The place in a directory where a recovered or restored realm leaves the mark of its epoch.

use super::directory_error::DirectoryError;
use passquorum_async_methods::async_methods;

/// A set of texts. Each is added and removed alone, so that realms and other programs can share it.
#[async_methods]
pub trait EpochMarkStore: Send + Sync {
    /// All texts, whoever wrote them.
    async fn read_marks(&self) -> Result<Vec<String>, DirectoryError>;

    /// Whether the service account may write here. Changes nothing.
    async fn may_write_marks(&self) -> Result<bool, DirectoryError>;

    async fn add_mark(&self, mark: &str) -> Result<(), DirectoryError>;

    async fn remove_mark(&self, mark: &str) -> Result<(), DirectoryError>;
}
