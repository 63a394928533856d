//! What the agent reports to administrators. Each text ends with its remedy.

use crate::directory::AgentDirectoryError;
use passquorum_local::event::ControllerEvent;
use passquorum_local::folder::{LocalFile, LocalFolder};
use passquorum_rules::controller::published::VerifyRulesError;
use std::io;
use std::path::PathBuf;

#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub(crate) enum AgentError {
    #[error("the agent cannot read its controller's directory ({0}); check that the controller runs")]
    Directory(#[from] AgentDirectoryError),
    #[error(
        "the agent cannot write its report to the directory ({0}); check that the controller is writable"
    )]
    Report(AgentDirectoryError),
    #[error("the agent cannot write {0} ({1}); check the disk and the folder's permissions")]
    Disk(PathBuf, String),
    #[error(transparent)]
    Document(#[from] RulesDocumentError),
    #[error(
        "the policy {policy:?} names {name}, which is no such group or OU in this domain; correct its scope"
    )]
    UnknownInScope { policy: String, name: String },
    #[error("a rule refuses breached passwords, but the realm has published no list; give the leader a list")]
    NoBreachList,
    #[error(
        "the list of breached passwords in the directory is not the one that the rules name; wait for replication"
    )]
    BreachesInDirectory,
    #[error(
        "the list of breached passwords is too large for the directory; copy it to this controller and name it as `breach_source` in agent.toml"
    )]
    NoBreachSource,
    #[error(
        "the list of breached passwords is not installed from {0} ({1}); copy the realm's present list there"
    )]
    BreachSource(PathBuf, String),
    #[error("complexity is off in {0}, so Samba does not check the passwords of its users; switch it on")]
    ComplexityOff(String),
    #[cfg(unix)]
    #[error(
        "smb.conf names {0}, which is missing, so Samba refuses every password; install it or remove the line"
    )]
    CheckMissing(String),
}

/// Why the agent keeps the rules that it has.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub(crate) enum RulesDocumentError {
    #[error(
        "there are no rules at {0}; check `container` in agent.toml, or wait for the leader and for replication"
    )]
    Missing(String),
    #[error(transparent)]
    Untrusted(#[from] VerifyRulesError),
    #[error("the rules in the directory are for realm {realm} at {container}; check agent.toml")]
    Foreign { realm: String, container: String },
    #[error(
        "the rules in the directory are older than the installed ones; if the leader does not replace them, stop the agent and remove the file `document` from its folder"
    )]
    Older,
}

impl AgentError {
    pub(crate) fn disk(folder: &LocalFolder, item: LocalFile) -> impl FnOnce(io::Error) -> Self {
        move |error| Self::Disk(folder.path(item), error.to_string())
    }

    pub(crate) fn to_event(&self) -> ControllerEvent {
        match self {
            Self::Document(reason) => ControllerEvent::DocumentRejected(reason.to_string()),
            other => ControllerEvent::Problem(other.to_string()),
        }
    }
}
