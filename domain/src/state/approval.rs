//! Requests for a second person's approval of helpdesk tasks, for a caller who was verified in another way.

use crate::authentication::email_code::SealedEmail;
use crate::policy::helpdesk::{CallerVerification, HelpdeskTask};
use crate::policy::safeguards::ApproverKind;
use crate::types::ids::{ApprovalId, KeyedHash, PolicyId};
use crate::types::sealed::Sealed;
use crate::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// What an operator asks for. It never changes under its id.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ApprovalRequest {
    pub id: ApprovalId,
    pub subject: KeyedHash,
    pub operator: KeyedHash,
    pub manager: Option<KeyedHash>,
    pub policy: PolicyId,
    pub tasks: BTreeSet<HelpdeskTask>,
    /// The names and the reason. They are never resealed: a request expires before its key can be retired.
    pub details: Sealed,
}

/// A request and what has become of it. A user has at most one.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Approval {
    pub request: ApprovalRequest,
    pub status: ApprovalStatus,
    pub used_tasks: BTreeSet<HelpdeskTask>,
    pub until: Timestamp,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum ApprovalStatus {
    Pending,
    Granted(ApproverKind),
    Denied,
}

impl Approval {
    /// How long a request waits for a decision.
    pub const PENDING_LIFETIME: Span = Span::hours(1);
    /// How long somebody approves nothing after the helpdesk has changed their password or methods.
    pub const APPROVER_COOLDOWN: Span = Span::days(7);
    /// How long a manager must have had the method with which they approve.
    pub const MIN_METHOD_AGE: Span = Span::days(7);
    pub const MAX_PER_OPERATOR: usize = 100;
    pub const MAX_DETAILS_BYTES: usize = 8192;

    pub fn unused_tasks(&self) -> impl Iterator<Item = HelpdeskTask> + '_ {
        self.request.tasks.difference(&self.used_tasks).copied()
    }

    /// Whether it has expired, or its end was set by a clock that ran ahead.
    pub(super) fn is_obsolete(&self, at: Timestamp) -> bool {
        at >= self.until
            || self.until > at.plus(Self::PENDING_LIFETIME).plus(CallerVerification::MAX_VALIDITY)
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum ApprovalChange {
    /// Replaces any earlier request about the user, and queues the email to the manager.
    Request(Box<ApprovalRequest>, Option<SealedEmail>),
    Grant(ApprovalId),
    Deny(ApprovalId),
    Withdraw(ApprovalId),
    Use(ApprovalId, HelpdeskTask),
    /// Allows a task again that has surely changed nothing.
    Restore(ApprovalId, HelpdeskTask),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum ApprovalEvent {
    /// The detail has the tasks and the operator's reason.
    Requested,
    Granted,
    Denied,
    Withdrawn,
    Used(HelpdeskTask),
    Restored(HelpdeskTask),
}

impl ApprovalEvent {
    #[must_use]
    pub fn description(self) -> String {
        match self {
            Self::Requested => "Approval requested".to_owned(),
            Self::Granted => "Approval granted".to_owned(),
            Self::Denied => "Approval denied".to_owned(),
            Self::Withdrawn => "Request for approval withdrawn".to_owned(),
            Self::Used(task) => format!("Approval used: {task}"),
            Self::Restored(task) => format!("Approval restored after a failed task: {task}"),
        }
    }
}
