//! What the cluster answers. A refusal is an outcome of a committed command, not an error: the command changed
//! nothing.

use crate::authentication::lockout::AttemptVerdict;
use crate::config::{ConfigProblem, InvalidField};
use crate::types::error_code::ErrorCode;
use crate::types::ids::{NodeId, Revision};
use crate::types::time::Timestamp;
use serde::{Deserialize, Serialize};

/// How a committed command ended.
pub type CommandOutcome = Result<CommandEffect, Rejection>;

/// What a command did.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum CommandEffect {
    /// The command was done; there is nothing more to say.
    Done,
    /// A node was admitted under this id.
    Admitted(NodeId),
    /// The configuration has this revision now.
    Config(Revision),
    /// An attempt was counted, or refused for a lock.
    Attempt(AttemptVerdict),
    /// The new label revision. A removal raises it too.
    Label(u64),
    /// The outcome of each step that was applied. [`step_outcomes`] reads it.
    Sequence(Vec<Result<Option<AttemptVerdict>, Rejection>>),
}

/// The outcomes of a sequence's steps, or else the outcome itself.
#[must_use]
pub fn step_outcomes(outcome: &CommandOutcome) -> Vec<CommandOutcome> {
    let Ok(CommandEffect::Sequence(steps)) = outcome else { return vec![outcome.clone()] };
    let effect = |verdict: Option<_>| verdict.map_or(CommandEffect::Done, CommandEffect::Attempt);
    steps.iter().map(|step| step.clone().map(effect)).collect()
}

/// Why nothing was changed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum Rejection {
    /// There is no realm yet.
    #[error("there is no realm yet")]
    NoRealm,
    /// There is a realm already.
    #[error("there is a realm already")]
    RealmExists,
    /// The editor saw an older revision.
    #[error("the configuration is at revision {current} now")]
    StaleRevision {
        /// The present revision.
        current: Revision,
    },
    /// The change is invalid. Holds the problems as messages.
    #[error("the configuration would not be valid ({} problems)", .0.len())]
    InvalidConfig(Vec<ConfigProblem>),
    /// The token is unknown, expired or used.
    #[error("the token is unknown, expired or used")]
    TokenInvalid,
    /// The subject is locked.
    #[error("locked after too many attempts")]
    Locked {
        /// When the lock ends.
        until: Timestamp,
    },
    /// The ticket was used, or another one of the same user is under way.
    #[error("the step was taken already, or another one is under way")]
    TicketUsed,
    /// The label's condition does not hold.
    #[error("the label's condition does not hold")]
    ConditionFailed {
        /// The label's revision, when it is there.
        current: Option<u64>,
    },
    /// There is nothing with this name.
    #[error("there is nothing with this name")]
    NotFound,
    /// The value is too large.
    #[error("the value is too large")]
    TooLarge,
    /// The command's own time is too far in the past to tell whether it was applied before.
    #[error("the request is too old to be told from a repetition")]
    TooOld,
    /// The realm's keys or their holders changed after the command was prepared.
    #[error("the realm's keys or the nodes that hold them changed meanwhile")]
    KeysChanged,
    /// The key cannot be retired yet.
    #[error(
        "this key still encrypts values or audit records ({values} in all), or it was in use within the last day"
    )]
    KeyInUse {
        /// How many values and audit records are still sealed under it.
        values: u64,
    },
    /// The outbox has reached its limit.
    #[error("too many emails are waiting to be sent; check that the mail servers can be reached")]
    OutboxFull,
    /// The change would not be valid. Up to feature level 6 this is [`Rejection::InvalidConfig`].
    #[error("the configuration would not be valid ({} problems)", .0.len())]
    InvalidFields(Vec<InvalidField>),
    #[error("the method is off after too many failures in a row")]
    MethodOff,
    /// From feature level 8.
    #[error("the state of the realm has reached its maximum size")]
    RealmFull,
    /// From feature level 9.
    #[error("the helpdesk recently changed the approver's account, or they objected to a change")]
    ApproverBarred,
}

impl Rejection {
    #[must_use]
    pub fn code(&self) -> ErrorCode {
        match self {
            Self::NoRealm | Self::RealmExists => ErrorCode::Membership,
            Self::StaleRevision { .. } => ErrorCode::StaleRevision,
            Self::InvalidConfig(_) | Self::InvalidFields(_) => ErrorCode::InvalidConfig,
            Self::TokenInvalid => ErrorCode::TokenInvalid,
            Self::Locked { .. } | Self::MethodOff => ErrorCode::Locked,
            Self::TicketUsed => ErrorCode::TicketUsed,
            Self::ConditionFailed { .. } => ErrorCode::ConditionFailed,
            Self::NotFound => ErrorCode::NotFound,
            Self::TooLarge => ErrorCode::TooLarge,
            Self::TooOld => ErrorCode::UnknownOutcome,
            Self::KeysChanged => ErrorCode::KeysChanged,
            Self::KeyInUse { .. } => ErrorCode::KeyInUse,
            Self::ApproverBarred => ErrorCode::Forbidden,
            Self::RealmFull => ErrorCode::RealmFull,
            Self::OutboxFull => ErrorCode::OutboxFull,
        }
    }
}
