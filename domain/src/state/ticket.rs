//! Tickets: the committed intent to change something in the directory. One is opened before the change and closed
//! after it, and is valid once.

use crate::types::ids::{KeyedHash, NodeId, TicketId};
use crate::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};

/// What a ticket allows to be done once.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum TicketKind {
    /// Set a new password without the old one.
    Reset,
    /// Change the password with the old one.
    Change,
    /// Unlock the account.
    Unlock,
    /// Write the Q&A profile.
    WriteProfile,
    /// Enable the account.
    Enable,
    /// Have the password changed at next logon.
    MustChange,
    /// Mark the Q&A profile, so that the user has to create a new one.
    EnforceUpdate,
    /// Run a command of the node for a custom activity.
    RunCommand,
    /// Do several tasks of the helpdesk in one go, each under a ticket of its own.
    HelpdeskWorkflow,
    /// Write the private email address into the Q&A profile, or remove it.
    WritePrivateAddress,
    /// Set the new password in one connected system.
    ConnectedPassword,
}

impl TicketKind {
    /// Whether tickets of these kinds exclude each other for one user. A helpdesk workflow's ticket stays open while
    /// its tasks open their own. All connected systems get a password at the same time.
    pub(crate) fn excludes(self, other: Self) -> bool {
        (self == Self::HelpdeskWorkflow) == (other == Self::HelpdeskWorkflow)
            && (self, other) != (Self::ConnectedPassword, Self::ConnectedPassword)
    }
}

/// How the directory call ended.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum TicketResult {
    /// The domain controller made the change.
    Done,
    /// The domain controller refused, or was not contacted. The code is one of [`crate::types::error_code`].
    Failed {
        /// Stable code of the reason.
        code: String,
    },
    /// The request was sent and no answer came: it may or may not have happened.
    Unknown,
}

/// The state of a ticket.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum TicketState {
    /// Opened; the directory call may be under way.
    Open,
    /// Closed at that time.
    Closed { result: TicketResult, at: Timestamp },
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ticket {
    /// Its id; minted when the user's session began, so a replayed session cannot open a second one.
    pub id: TicketId,
    /// The user.
    pub subject: KeyedHash,
    /// The change that it allows.
    pub kind: TicketKind,
    /// The node that does the work.
    pub node: NodeId,
    pub opened_at: Timestamp,
    /// Past this, an open ticket is closed as unknown by the leader's sweep.
    pub expires_at: Timestamp,
    pub state: TicketState,
}

impl Ticket {
    /// Closed tickets are remembered this long. Longer than any session lives, so that no id can be used twice.
    pub const CLOSED_RETENTION: Span = Span::hours(24);

    /// Whether it is open and has not expired.
    #[must_use]
    pub fn is_live(&self, at: Timestamp) -> bool {
        self.state == TicketState::Open && at < self.expires_at
    }

    pub(super) fn is_overdue(&self, at: Timestamp) -> bool {
        self.state == TicketState::Open && at >= self.expires_at
    }

    pub(super) fn is_past_retention(&self, at: Timestamp) -> bool {
        matches!(&self.state, TicketState::Closed { at: closed, .. } if at.since(*closed) > Self::CLOSED_RETENTION)
    }
}
