//! Bulk tasks: the same measures for a fixed list of users, as after a breach. The state has the list and the place in it, so any leader
//! continues a task.
//!
//! Invariants: a task that needs approval touches no user before a second administrator has approved it; its list never changes; a new
//! epoch stops every task, since a backup may be older than the task's end.

use crate::authentication::email_code::SealedEmail;
use crate::state::RealmState;
use crate::state::audit::Actor;
use crate::state::ticket::TicketResult;
use crate::types::ids::{BulkTaskId, ConnectionId, KeyedHash};
use crate::types::sealed::Sealed;
use crate::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// What a task does to each of its users.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct BulkMeasures {
    /// The user must change the password at the next logon.
    pub force_change: bool,
    pub lock: Option<LockChange>,
    /// Removes the user's credentials, and voids a passcode or an emailed code.
    pub end_methods: bool,
    /// Does that too, and removes the user's profile.
    pub unregister: bool,
}

impl BulkMeasures {
    #[must_use]
    pub fn removes_credentials(self) -> bool {
        self.end_methods || self.unregister
    }

    /// Whether any changes the state. These come first, for all users: they need no domain controller.
    #[must_use]
    pub fn changes_state(self) -> bool {
        self.lock.is_some() || self.end_methods || self.unregister
    }

    #[must_use]
    pub fn changes_directory(self) -> bool {
        self.force_change || self.unregister
    }
}

/// A change of the lock of self-service.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum LockChange {
    /// Locks for this time, at most [`BulkTask::MAX_LOCK_DURATION`].
    Lock(Span),
    Unlock,
}

/// What an administrator asks for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct BulkPlan {
    pub connection: ConnectionId,
    pub measures: BulkMeasures,
    /// The length of the list.
    pub users: u32,
}

/// Who requested, approved or stopped a task.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BulkDecision {
    pub by: Actor,
    pub at: Timestamp,
    /// The detail of its audit record.
    pub note: Option<Sealed>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BulkTask {
    pub plan: BulkPlan,
    pub requested: BulkDecision,
    pub needs_approval: bool,
    pub approved: Option<BulkDecision>,
    pub stopped: Option<BulkDecision>,
    /// The users before this place have had the measures that change only the state.
    pub taken: u32,
    /// The users before this place have had all measures.
    pub done: u32,
    /// How many of these had a problem in the directory.
    pub failed: u32,
    /// The first problems, by the place of their users.
    pub problems: BTreeMap<u32, String>,
    /// The error code that keeps the task from going on.
    #[serde(rename = "trouble")]
    pub last_error: Option<String>,
    pub changed_at: Timestamp,
    /// The users who lost a credential and have no email about it yet, from feature level 9 on.
    #[serde(default, skip_serializing_if = "UserIndexes::is_empty")]
    pub unnotified: UserIndexes,
}

/// Indexes into the list of a task. It is a sparse bitmap, since each step stores the whole task.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct UserIndexes(BTreeMap<u32, u64>);

impl UserIndexes {
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn iter(&self) -> impl Iterator<Item = u32> {
        self.0.iter().flat_map(|(&word, &bits)| {
            (0..u64::BITS)
                .filter(move |&bit| bits & (1_u64 << bit) != 0)
                .map(move |bit| word * u64::BITS + bit)
        })
    }

    pub fn insert(&mut self, index: u32) {
        *self.0.entry(index / u64::BITS).or_default() |= 1_u64 << (index % u64::BITS);
    }

    /// Returns whether the index was in the set.
    pub fn remove(&mut self, index: u32) -> bool {
        let word = index / u64::BITS;
        let before = self.0.remove(&word).unwrap_or(0);
        let after = before & !(1_u64 << (index % u64::BITS));
        if after != 0 {
            self.0.insert(word, after);
        }
        after != before
    }
}

/// The email to a user whose credentials a task has removed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RemovalNotice {
    /// The index of the user in the task's list.
    pub index: u32,
    pub subject: KeyedHash,
    /// None for a user who gets no email.
    pub email: Option<SealedEmail>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BulkStatus {
    AwaitsApproval,
    /// No administrator approved it in time.
    Expired,
    Running,
    Stopped,
    Done,
}

/// What the directory did for one user. A change that was not needed has no result.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UserResult {
    pub subject: KeyedHash,
    pub forced_change: Option<TicketResult>,
    pub unregistered: Option<TicketResult>,
    /// What went wrong, without any name.
    pub problem: Option<String>,
}

/// A step in the life of a task.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum BulkStep {
    /// Creates the task. `users` has their `objectGUID`s, one after another.
    Request {
        plan: BulkPlan,
        users: Sealed,
    },
    Approve,
    Stop,
    /// Takes the next users and changes their part of the state. Refused unless the task is at the place `from`.
    Take {
        from: u32,
        subjects: Vec<KeyedHash>,
    },
    /// Commits what the directory did for the next users. It is accepted after a stop too, so that the audit has them.
    Finish {
        from: u32,
        results: Vec<UserResult>,
    },
    /// Records why the task cannot go on for now.
    Hold {
        code: String,
    },
    /// Like `Request`, by an administrator whose role needs an approval whatever the realm's setting.
    Propose {
        plan: BulkPlan,
        users: Sealed,
    },
    /// Queues emails, also after the task has ended. Refused if one of the users is notified already.
    Notify(Vec<RemovalNotice>),
    /// Creates a task that is done but for its emails: another task has removed the credentials of these users.
    Announce {
        plan: BulkPlan,
        users: Sealed,
    },
}

impl BulkTask {
    /// The longest list. It has to fit into one command.
    pub const MAX_USERS: usize = 50_000;
    /// The most tasks that the state keeps.
    pub const MAX_STORED: usize = 10;
    pub const MAX_PROBLEMS: usize = 500;
    pub const MAX_LOCK_DURATION: Span = Span::days(30);
    /// How long a task waits for its approval.
    pub const APPROVAL_TIMEOUT: Span = Span::hours(24);
    /// How long a task stays after its end.
    pub const RETENTION_PERIOD: Span = Span::days(7);

    pub(crate) fn lacks_approval(&self) -> bool {
        self.needs_approval && self.approved.is_none()
    }

    #[must_use]
    pub fn status(&self, at: Timestamp) -> BulkStatus {
        if self.done >= self.plan.users {
            BulkStatus::Done
        } else if self.stopped.is_some() {
            BulkStatus::Stopped
        } else if !self.lacks_approval() {
            BulkStatus::Running
        } else if at.since(self.requested.at) > Self::APPROVAL_TIMEOUT {
            BulkStatus::Expired
        } else {
            BulkStatus::AwaitsApproval
        }
    }

    #[must_use]
    pub fn is_finished(&self, at: Timestamp) -> bool {
        !matches!(self.status(at), BulkStatus::AwaitsApproval | BulkStatus::Running)
    }

    pub(crate) fn is_past_retention(&self, at: Timestamp) -> bool {
        self.is_finished(at) && at.since(self.changed_at) > Self::RETENTION_PERIOD
    }
}

impl RealmState {
    pub fn bulk_tasks(&self) -> impl Iterator<Item = (BulkTaskId, &BulkTask)> {
        self.bulk_tasks.iter().map(|(id, task)| (*id, task))
    }

    #[must_use]
    pub fn bulk_task(&self, id: BulkTaskId) -> Option<&BulkTask> {
        self.bulk_tasks.get(&id)
    }

    /// The list of a task.
    #[must_use]
    pub fn bulk_users(&self, id: BulkTaskId) -> Option<&Sealed> {
        self.bulk_users.get(&id)
    }

    /// The sealed values of all tasks. They are not sealed again after a rotation, since a task is soon forgotten.
    pub(crate) fn sealed_in_bulk_tasks(&self) -> impl Iterator<Item = &Sealed> {
        let decisions = self
            .bulk_tasks
            .values()
            .flat_map(|task| [Some(&task.requested), task.approved.as_ref(), task.stopped.as_ref()]);
        decisions.filter_map(|decision| decision?.note.as_ref()).chain(self.bulk_users.values())
    }
}
