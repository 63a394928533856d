//! Describes the stored revisions of the configuration, restores one, or undoes the change that one made.
//!
//! Notes are decrypted if this node holds the realm key. Differences are not stored: they are computed by comparing
//! each revision with the one before.

use crate::audit::audit_text;
use crate::configuration::sealed_passwords;
use crate::error::AppError;
use crate::ports::Ports;
use passquorum_domain::config::{
    ConfigChange, ConfigProblem, ObjectDifference, RealmConfig, UndoError, differences, summary, undone,
};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::config_history::StoredRevision;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::Revision;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Timestamp;
use serde::Serialize;
use std::collections::BTreeSet;

/// One revision in words.
#[derive(Serialize)]
pub struct RevisionSummary {
    pub revision: Revision,
    /// When it was made, where that is known.
    pub at: Option<Timestamp>,
    /// Who made it, where that is known.
    pub who: Option<String>,
    /// The author's comment and the note for the audit.
    pub note: Option<String>,
    /// The differences from the previous revision. None if that one is no longer stored.
    pub changes: Option<Vec<ObjectDifference>>,
}

/// Up to `most` revisions that are newer than `after`, the latest first.
pub fn entries(
    ports: &Ports,
    state: &RealmState,
    after: Option<Revision>,
    most: usize,
) -> Vec<RevisionSummary> {
    state
        .revisions()
        .rev()
        .filter(|kept| after.is_none_or(|after| kept.config.revision > after))
        .take(most)
        .map(|kept| entry(ports, state, kept))
        .collect()
}

fn entry(ports: &Ports, state: &RealmState, kept: &StoredRevision) -> RevisionSummary {
    let revision = kept.config.revision;
    let before = state.revision_before(revision);
    let origin = kept.origin.as_ref();
    let note = origin.and_then(|origin| origin.detail.as_ref()).map(|sealed| {
        match ports.vault.open(KeyPurpose::AuditDetail, &[], sealed) {
            Ok(clear) => String::from_utf8_lossy(&clear).into_owned(),
            Err(_) => "(sealed)".to_owned(),
        }
    });
    RevisionSummary {
        revision,
        at: origin.map(|origin| origin.at),
        who: origin.map(|origin| audit_text::actor(&origin.actor)),
        note,
        changes: before.map(|before| differences(&before.config, &kept.config)),
    }
}

/// Why a revision cannot be restored.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum RestoreRevisionError {
    /// The revision is not stored.
    #[error("revision {wanted} is not stored; {kept}")]
    NotStored {
        /// The requested revision.
        wanted: Revision,
        /// Which revisions are stored, in words.
        kept: String,
    },
    /// Some of its passwords can no longer be decrypted, or were entered for another server.
    #[error(
        "revision {wanted} contains passwords that this realm can no longer decrypt, or that were entered for another server, so it was not restored"
    )]
    Unreadable {
        /// The requested revision.
        wanted: Revision,
        /// The problems with those passwords.
        problems: Vec<ConfigProblem>,
    },
}

impl RestoreRevisionError {
    /// What is wrong with the passwords of a revision.
    pub fn problems(&self) -> &[ConfigProblem] {
        match self {
            Self::NotStored { .. } => &[],
            Self::Unreadable { problems, .. } => problems,
        }
    }
}

impl UndoRevisionError {
    /// What is wrong with the passwords that would come back.
    pub fn problems(&self) -> &[ConfigProblem] {
        match self {
            Self::Restore(error) => error.problems(),
            Self::FirstRevision | Self::Conflict { .. } => &[],
        }
    }
}

/// Finds a stored revision. The error says which ones are stored.
pub fn kept(state: &RealmState, wanted: Revision) -> Result<&StoredRevision, RestoreRevisionError> {
    let number = |kept: Option<&StoredRevision>| kept.map(|kept| kept.config.revision);
    state.revision(wanted).ok_or_else(|| {
        let kept = match (number(state.revisions().next()), number(state.revisions().next_back())) {
            (Some(first), Some(last)) => format!("the stored revisions are {first} to {last}"),
            _ => "no revision is stored yet".to_owned(),
        };
        RestoreRevisionError::NotStored { wanted, kept }
    })
}

/// The change that restores a revision. Fails if its passwords can no longer be decrypted.
pub fn way_back(
    ports: &Ports,
    state: &RealmState,
    wanted: Revision,
) -> Result<ConfigChange, RestoreRevisionError> {
    let config: RealmConfig = (*kept(state, wanted)?.config).clone();
    let change = ConfigChange::Replace(Box::new(config));
    let problems = sealed_passwords::foreign(ports, &change);
    if problems.is_empty() { Ok(change) } else { Err(RestoreRevisionError::Unreadable { wanted, problems }) }
}

/// Why a change cannot be undone.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum UndoRevisionError {
    /// The revisions to compare are not stored, or their passwords cannot be used.
    #[error(transparent)]
    Restore(#[from] RestoreRevisionError),
    /// The first revision has no predecessor to go back to.
    #[error("there is nothing before revision 0")]
    FirstRevision,
    /// A later revision changed the same part again.
    #[error("revision {wanted} cannot be undone: {why}")]
    Conflict {
        /// The revision to undo.
        wanted: Revision,
        /// The conflict.
        why: UndoError,
    },
}

/// The change that undoes one revision and keeps all later changes.
pub fn way_around(
    ports: &Ports,
    state: &RealmState,
    wanted: Revision,
) -> Result<ConfigChange, UndoRevisionError> {
    let after = kept(state, wanted)?;
    let before = match state.revision_before(wanted) {
        Some(before) => before,
        None => kept(state, Revision(wanted.0.checked_sub(1).ok_or(UndoRevisionError::FirstRevision)?))?,
    };
    let present = state.config().unwrap_or(&after.config);
    let config = undone(&before.config, &after.config, present)
        .map_err(|why| UndoRevisionError::Conflict { wanted, why })?;
    let change = ConfigChange::Replace(Box::new(config));
    let mut problems = sealed_passwords::foreign(ports, &change);
    // The result may mix fields of two revisions. A password must not go to a server that it was not entered for.
    problems.extend(sealed_passwords::misdirected(state, &change, &BTreeSet::new()));
    if problems.is_empty() {
        Ok(change)
    } else {
        Err(RestoreRevisionError::Unreadable { wanted, problems }.into())
    }
}

/// Summarises a change for the audit. It names the changed places, but no values.
pub fn effect(present: &RealmConfig, change: &ConfigChange) -> String {
    match present.with(change.clone()) {
        Ok(next) => format!("changes {}", summary(&differences(present, &next))),
        Err(problems) => format!("would not be valid ({} problems)", problems.len()),
    }
}

impl From<RestoreRevisionError> for AppError {
    fn from(error: RestoreRevisionError) -> Self {
        let code = match error {
            RestoreRevisionError::NotStored { .. } => ErrorCode::NotFound,
            RestoreRevisionError::Unreadable { .. } => ErrorCode::InvalidConfig,
        };
        Self::new(code).saying(format!("{error}."))
    }
}
