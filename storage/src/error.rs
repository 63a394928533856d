//! The errors of storage. Each names the place, and the remedy for the operator.

use std::io;
use std::path::{Path, PathBuf};

use thiserror::Error;

/// A storage error. The node never repairs its log, but stops: a member with a wrong log endangers the others.
#[derive(Debug, Error)]
pub enum StoreError {
    /// Another process has the directory open.
    #[error("{} is in use by another process; stop that process first, or choose another directory", path.display())]
    Locked { path: PathBuf },
    /// A newer release wrote the directory.
    #[error(
        "{} has storage format {found}, and this release supports up to {supported}; nothing was changed; run the \
         release that wrote it, or a newer one",
        path.display()
    )]
    FormatTooNew {
        path: PathBuf,
        found: u32,
        /// The newest format that this release reads.
        supported: u32,
    },
    /// Stored data is missing or damaged.
    #[error(
        "corrupt {component} ({detail}): `passquorum node rejoin` moves the data aside and lets the node join again \
         under a new id; never start it again on a repaired or emptied directory"
    )]
    Corrupt {
        component: &'static str,
        /// The place and the kind of damage.
        detail: String,
    },
    /// The operating system refused an operation.
    #[error("{operation} {} failed: {source}; {}, then restart", path.display(), io_remedy(.source))]
    Io {
        operation: &'static str,
        /// The file or directory.
        path: PathBuf,
        source: io::Error,
    },
    /// An earlier write failed, so the store acknowledges no more writes.
    #[error("storage stopped after an earlier failure: {0}")]
    Stopped(String),
    /// A value cannot be stored, or a peer breaks the rules for sending a snapshot.
    #[error("refused: {0}")]
    Refused(String),
}

fn io_remedy(error: &io::Error) -> &'static str {
    // ENFILE and EMFILE, which have no `ErrorKind`.
    if matches!(error.raw_os_error(), Some(23 | 24)) {
        "raise the limit of open files"
    } else {
        "check the disk (space, health, permissions)"
    }
}

impl StoreError {
    /// What is wrong, for a caller that knows a better remedy.
    #[must_use]
    pub fn without_remedy(&self) -> String {
        match self {
            Self::Corrupt { component, detail } => format!("corrupt {component} ({detail})"),
            Self::Io { operation, path, source } => {
                format!("{operation} {} failed: {source}", path.display())
            }
            other => other.to_string(),
        }
    }

    pub(crate) fn corrupt(component: &'static str, detail: impl Into<String>) -> Self {
        Self::Corrupt { component, detail: detail.into() }
    }

    pub(crate) fn io(operation: &'static str, path: &Path) -> impl FnOnce(io::Error) -> Self {
        let path = path.to_owned();
        move |source| Self::Io { operation, path, source }
    }
}

impl From<StoreError> for io::Error {
    fn from(error: StoreError) -> Self {
        Self::other(error.to_string())
    }
}
