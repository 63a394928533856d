//! Counts attempts against the network address that they come from.

use crate::error::AppError;
use crate::ports::Ports;
use crate::visitor::origin::VisitorOrigin;
use passquorum_domain::authentication::lockout::AttemptTarget;
use passquorum_domain::ports::{VaultError, random_uuid};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, SequenceStep};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{AttemptId, KeyedHash};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::net::IpAddr;
use uuid::Uuid;

/// The key of an origin's counter. Addresses that a DMZ node or a program reports have counters of their own. So an attacker who took
/// one over cannot lock out visitors who come another way.
pub fn source_hash(ports: &Ports, origin: VisitorOrigin) -> Result<KeyedHash, VaultError> {
    let mut bytes = match origin.address {
        IpAddr::V4(address) => address.octets().to_vec(),
        // A household or host usually has a whole /64 network.
        IpAddr::V6(address) => address.octets().into_iter().take(8).collect(),
    };
    if let Some(intermediary) = origin.via {
        bytes.extend_from_slice(format!(" by way of {intermediary}").as_bytes());
    }
    ports.vault.keyed_hash(KeyPurpose::Source, &bytes)
}

/// What a visitor has counted against their address on the way to one proof.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct SourceAttempts {
    source: KeyedHash,
    attempts: Vec<AttemptId>,
}

impl SourceAttempts {
    /// Adds the step that [`count_step`] may have counted for this run or sign-in.
    pub fn with_dialogue_step(mut self, dialogue: Uuid) -> Self {
        self.attempts.push(AttemptId(dialogue));
        self
    }

    /// Uncounts them after a success. Other attempts stay counted: otherwise an attacker with one
    /// account could guess at others without limit.
    pub(super) fn refund_step(&self, ports: &Ports) -> Option<SequenceStep> {
        let Self { source, attempts } = self.clone();
        let is_refunded = ports.local_config()?.general.attempts.counts_only_failures();
        is_refunded.then(|| ports.step(Actor::Anonymous, Action::TakeBackAttempts { source, attempts }))
    }

    /// Commits that. An error is only logged.
    pub async fn refund(&self, ports: &Ports) {
        if let Some(step) = self.refund_step(ports)
            && let Err(error) = ports.commit_step(step).await
        {
            tracing::warn!(failure = %error, "could not take back a right attempt of an address");
        }
    }
}

/// Counts one attempt against the source address.
pub async fn count_source(ports: &Ports, origin: VisitorOrigin) -> Result<SourceAttempts, AppError> {
    count_step(ports, origin, random_uuid(&*ports.entropy)).await
}

/// Counts a step that comes before the attempt of a run or sign-in, such as a message with a code. A success takes one such step back.
pub async fn count_step(
    ports: &Ports,
    origin: VisitorOrigin,
    dialogue: Uuid,
) -> Result<SourceAttempts, AppError> {
    let (counted, step) = prepare_count(ports, origin, dialogue).await?;
    ports.commit_step(step).await.map(|_| counted).map_err(explain_lock)
}

/// What will be counted, and the command that counts it. Fails if the address is known to be locked.
pub(super) async fn prepare_count(
    ports: &Ports,
    origin: VisitorOrigin,
    id: Uuid,
) -> Result<(SourceAttempts, SequenceStep), AppError> {
    let source = source_hash(ports, origin)?;
    let (attempt, target) = (AttemptId(id), AttemptTarget::Source(source));
    if let Some(until) = ports.locked_until(target).await? {
        return Err(rate_limit_error(until));
    }
    let step = ports.step(Actor::Anonymous, Action::CountAttempt { attempt, target, policy: None });
    Ok((SourceAttempts { source, attempts: vec![attempt] }, step))
}

/// For the error of that command.
pub(super) fn explain_lock(error: AppError) -> AppError {
    error.until.filter(|_| error.code == ErrorCode::Locked).map_or(error, rate_limit_error)
}

/// The failure for a source that has reached its limit.
pub fn rate_limit_error(until: Timestamp) -> AppError {
    AppError { until: Some(until), ..AppError::new(ErrorCode::TooManyRequests) }
}
