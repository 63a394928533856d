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
            Self::Vault(_) | Self::Interrupted(_) => ErrorCode::Internal,
            Self::Propose(error) => error.code(),
            Self::Read(error) => error.code(),
        }
    }
}

/// Makes backups. What leaves the process is sealed to its recipient.
#[async_methods]
pub trait BackupService: Send + Sync {
    /// Commits an audit record for the actor, then starts a backup of the realm at one log index. It contains
    /// every write that was acknowledged before. There is one backup at a time.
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
}

/// A backup that is under way, piece by piece.
#[async_methods]
pub trait BackupFile: Send {
    /// The next piece; `None` after the last. Readers refuse a file without its last piece.
    async fn next_chunk(&mut self) -> Option<Result<Vec<u8>, BackupError>>;
}
