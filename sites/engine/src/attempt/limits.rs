//! Counts attempts against the network address that they come from.

use crate::failure::Failure;
use crate::ports::Ports;
use passquorum_domain::authentication::lockout::AttemptTarget;
use passquorum_domain::ports::{VaultError, fresh_uuid};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{ApiTokenId, AttemptId, KeyedHash, NodeId};
use passquorum_domain::types::sealed::Purpose;
use passquorum_domain::types::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::net::IpAddr;
use uuid::Uuid;

/// The address of a visitor: as this node saw it, or as a perimeter node or a program reported it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Origin {
    pub address: IpAddr,
    pub by_way_of: Option<Intermediary>,
}

/// Who reported the address of a visitor.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Intermediary {
    /// A node in the perimeter.
    Node(NodeId),
    /// A program that users talk to, by its API token.
    Program(ApiTokenId),
}

impl fmt::Display for Intermediary {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Node(node) => write!(f, "node {node}"),
            Self::Program(token) => write!(f, "API token {token}"),
        }
    }
}

impl From<IpAddr> for Origin {
    fn from(address: IpAddr) -> Self {
        Self { address, by_way_of: None }
    }
}

impl fmt::Display for Origin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.by_way_of {
            None => self.address.fmt(f),
            Some(way) => write!(f, "{} by way of {way}", self.address),
        }
    }
}

/// The key of an origin's counter. Addresses that a perimeter node or a program reports have counters of their own. So an attacker who took
/// one over cannot lock out visitors who come another way.
pub fn source_hash(ports: &Ports, origin: Origin) -> Result<KeyedHash, VaultError> {
    let mut bytes = match origin.address {
        IpAddr::V4(address) => address.octets().to_vec(),
        // A household or host usually has a whole /64 network.
        IpAddr::V6(address) => address.octets().into_iter().take(8).collect(),
    };
    if let Some(way) = origin.by_way_of {
        bytes.extend_from_slice(format!(" by way of {way}").as_bytes());
    }
    ports.vault.keyed_hash(Purpose::Source, &bytes)
}

/// What a visitor has counted against their address on the way to one proof.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct SourceAttempts {
    source: KeyedHash,
    attempts: Vec<AttemptId>,
}

impl SourceAttempts {
    /// Adds the step that [`count_step`] may have counted for this run or sign-in.
    pub fn in_dialogue(mut self, dialogue: Uuid) -> Self {
        self.attempts.push(AttemptId(dialogue));
        self
    }

    /// Uncounts them after a success, if the realm counts only failures. Other attempts stay counted: otherwise an attacker with one
    /// account could guess at others without limit. An error is only logged.
    pub async fn take_back(&self, ports: &Ports) {
        let Self { source, attempts } = self.clone();
        if ports.local_config().is_some_and(|config| config.general.attempts.source_counts_only_failures)
            && let Err(failure) =
                ports.commit(Actor::Anonymous, Action::TakeBackAttempts { source, attempts }).await
        {
            tracing::warn!(%failure, "could not take back a right attempt of an address");
        }
    }
}

/// Counts one attempt against the source address.
pub async fn count_source(ports: &Ports, origin: Origin) -> Result<SourceAttempts, Failure> {
    count_step(ports, origin, fresh_uuid(&*ports.entropy)).await
}

/// Counts a step that comes before the attempt of a run or sign-in, such as a message with a code. A success takes one such step back.
pub async fn count_step(ports: &Ports, origin: Origin, dialogue: Uuid) -> Result<SourceAttempts, Failure> {
    let (source, attempt) = (source_hash(ports, origin)?, AttemptId(dialogue));
    let target = AttemptTarget::Source(source);
    if let Some(until) = ports.locked_until(target).await? {
        return Err(too_many_until(until));
    }
    match ports.commit(Actor::Anonymous, Action::CountAttempt { attempt, target, policy: None }).await {
        Err(Failure { code: ErrorCode::Locked, until: Some(until), .. }) => Err(too_many_until(until)),
        other => other.map(|_| SourceAttempts { source, attempts: vec![attempt] }),
    }
}

/// The failure for a source that has reached its limit.
pub fn too_many_until(until: Timestamp) -> Failure {
    Failure { until: Some(until), ..Failure::new(ErrorCode::TooManyRequests) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_origin_names_who_tells_of_it() {
        let address: IpAddr = [192, 0, 2, 1].into();
        assert_eq!(Origin::from(address).to_string(), "192.0.2.1");
        let told = |way| Origin { address, by_way_of: Some(way) }.to_string();
        assert_eq!(told(Intermediary::Node(NodeId(4))), "192.0.2.1 by way of node 4");
        let token = ApiTokenId(Uuid::nil());
        assert_eq!(
            told(Intermediary::Program(token)),
            "192.0.2.1 by way of API token 00000000-0000-0000-0000-000000000000"
        );
    }
}
