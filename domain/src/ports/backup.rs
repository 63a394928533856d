//! Backups of the whole realm, made while it runs.

use super::{ProposeError, ReadError, VaultError};
use crate::types::error_code::ErrorCode;
use passquorum_async_methods::async_methods;

/// A backup could not be started or completed.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum BackupError {
    /// The recipient is not one that a backup can be sealed to.
    #[error("{0}")]
    BadRecipient(String),
    /// Another backup is under way on this node, or the realm key is being changed.
    #[error("{0}")]
    Unavailable(&'static str),
    /// This node cannot use the realm key.
    #[error(transparent)]
    Vault(#[from] VaultError),
    /// The audit record was not committed.
    #[error(transparent)]
    Propose(#[from] ProposeError),
    /// The state cannot be known to be current.
    #[error(transparent)]
    Read(#[from] ReadError),
    #[error("cannot store the private key for backups: {0}")]
    KeyFile(String),
    /// An internal error.
    #[error("the backup was interrupted: {0}")]
    Interrupted(String),
}

impl BackupError {
    #[must_use]
    pub fn code(&self) -> ErrorCode {
        match self {
            Self::BadRecipient(_) => ErrorCode::BadInput,
            Self::Unavailable(_) => ErrorCode::Busy,
            Self::Vault(_) | Self::KeyFile(_) | Self::Interrupted(_) => ErrorCode::Internal,
            Self::Propose(error) => error.code(),
            Self::Read(error) => error.code(),
        }
    }
}

/// Makes backups. What leaves the process is sealed to its recipient.
#[async_methods]
pub trait BackupService: Send + Sync {
    /// Commits an audit record for the actor, then starts a backup of the realm at one log index. It contains
    /// every write that was acknowledged before. There is one backup at a time. It lacks a history that cannot be read.
    async fn start_backup(
        &self,
        actor: crate::state::audit::Actor,
        recipient: &str,
        with_history: bool,
    ) -> Result<Box<dyn BackupFile>, BackupError>;

    /// Exports the configuration, with the access accounts' passwords, for another realm. The export is audited.
    async fn export_config(
        &self,
        actor: crate::state::audit::Actor,
        recipient: &str,
    ) -> Result<Vec<u8>, BackupError>;

    /// Whether a folder is in this node's data directory, where the node writes no backups.
    fn is_in_data_dir(&self, folder: &str) -> bool;

    /// The path that the folder of a schedule has on this node.
    fn resolve_folder(&self, folder: &str) -> String;

    /// Creates this node's part of a schedule's folder. The error says why the node cannot write there.
    async fn test_folder(&self, folder: &str) -> Result<(), String>;

    /// Returns the recipient of the private key in this node's data directory, which it creates if there is none.
    async fn create_key(&self) -> Result<String, BackupError>;
}

/// A backup that is under way, piece by piece.
#[async_methods]
pub trait BackupFile: Send {
    /// The next piece; `None` after the last. Readers refuse a file without its last piece.
    async fn next_chunk(&mut self) -> Option<Result<Vec<u8>, BackupError>>;

    /// Says that it lacks the requested history, and why.
    fn warning(&self) -> Option<String> {
        None
    }
}
