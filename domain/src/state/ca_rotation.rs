//! The replacement of the realm's CA, and the CAs that it had before.
//!
//! [`crate::state::Realm`] always holds the CA that signs. First every node confirms that it trusts the next one too. The
//! operator then lets that one sign, and every node confirms its new certificate. The last confirmation drops the old CA.
//! No phase has a time limit: a node that missed one could never connect again.

use crate::state::RealmState;
use crate::types::ids::NodeId;
use crate::types::sealed::Sealed;
use crate::types::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SealedCa {
    /// PEM.
    pub certificate: String,
    /// Sealed like [`crate::state::Realm::authority_key`].
    pub key: Sealed,
}

/// A CA that no longer signs certificates.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FormerCa {
    pub certificate: String,
    /// Kept for the agents that know only this CA. `None` after a theft.
    pub key: Option<Sealed>,
    pub replaced_at: Timestamp,
}

impl FormerCa {
    #[must_use]
    pub fn is_stolen(&self) -> bool {
        self.key.is_none()
    }
}

/// All CAs besides the one that signs.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct RealmCas {
    /// Rises with each change of phase, so that a late command does not count for a later phase.
    pub(crate) version: u64,
    pub(crate) rotation: Option<CaRotation>,
    pub(crate) former: Vec<FormerCa>,
    /// Outlasts a cancelled replacement.
    pub(crate) has_unresolved_theft: bool,
}

/// A replacement that is under way.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CaRotation {
    pub phase: CaPhase,
    pub is_stolen: bool,
    /// The nodes that have this phase on their disks.
    pub confirmed_by: BTreeSet<NodeId>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum CaPhase {
    /// The thief may have the data keys up to this generation, so the next CA waits for a newer one.
    DataKey { exposed: u32 },
    /// The nodes learn to trust the next CA.
    Trust(SealedCa),
    /// The new CA signs, and the last former one is still trusted.
    Renewal,
}

/// A step of a replacement. Each `version` is that of [`CaTrust`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum CaChange {
    ReportTheft,
    Begin(SealedCa),
    Confirm { node: NodeId, version: u64 },
    Switch { version: u64 },
    Cancel,
}

/// What the audit says of a replacement.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum CaEvent {
    TheftReported,
    Begun,
    Confirmed(NodeId),
    Switched,
    Finished,
    Cancelled,
}

impl CaEvent {
    #[must_use]
    pub fn description(self) -> String {
        match self {
            Self::TheftReported => "CA reported as stolen".to_owned(),
            Self::Begun => "Replacement of the CA begun".to_owned(),
            Self::Confirmed(node) => format!("New CA confirmed by node {node}"),
            Self::Switched => "New CA in use".to_owned(),
            Self::Finished => "Old CA no longer trusted".to_owned(),
            Self::Cancelled => "Replacement of the CA cancelled".to_owned(),
        }
    }
}

/// The CAs whose certificates nodes accept from one another.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CaTrust {
    /// A node never goes back to a lower one, although its state does while it replays the log.
    pub version: u64,
    /// PEM. The first one signs.
    pub certificates: Vec<String>,
}

impl CaTrust {
    /// All certificates in one text.
    #[must_use]
    pub fn bundle(&self) -> String {
        self.certificates.iter().flat_map(|certificate| [certificate.trim_end(), "\n"]).collect()
    }
}

/// What a replacement waits for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum CaProgress {
    Idle,
    DataKey,
    Trust,
    Operator,
    Renewal,
}

/// The CAs as operators see them.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CaStatus {
    pub phase: CaProgress,
    pub stolen: bool,
    pub waiting_for: Vec<NodeId>,
    /// As in [`CaTrust`].
    pub certificates: Vec<String>,
}

impl CaStatus {
    /// What the replacement waits for, and what the operator can do about it.
    #[must_use]
    pub fn explain(&self) -> Option<(String, &'static str)> {
        const NODES_REMEDY: &str = "Running nodes do that within seconds. Start a stopped one, read the log of \
            one that runs, or remove a lost one: passquorum node remove ID";
        let nodes: Vec<_> = self.waiting_for.iter().map(|node| format!("node {node}")).collect();
        let nodes = nodes.join(", ");
        let (condition, remedy) = match self.phase {
            CaProgress::Idle => return None,
            CaProgress::DataKey => (
                "a new data key and the new CA".to_owned(),
                "Run passquorum key rotate-ca --stolen again, with the same options.",
            ),
            CaProgress::Trust => (format!("{nodes} to trust the new one"), NODES_REMEDY),
            CaProgress::Operator => (
                "an operator".to_owned(),
                "Give keys/authority.crt to load balancers and clients. Then run: passquorum key rotate-ca --continue",
            ),
            CaProgress::Renewal => (format!("{nodes} to get a new certificate"), NODES_REMEDY),
        };
        let ca = if self.stolen { "stolen CA, which is still trusted," } else { "CA" };
        Some((format!("The replacement of the {ca} waits for {condition}."), remedy))
    }
}

impl RealmState {
    /// Oldest first.
    #[must_use]
    pub fn former_cas(&self) -> &[FormerCa] {
        &self.cas.former
    }

    #[must_use]
    pub fn ca_rotation(&self) -> Option<&CaRotation> {
        self.cas.rotation.as_ref()
    }

    /// Whether a CA that was reported as stolen still signs certificates or password rules.
    #[must_use]
    pub fn has_unresolved_ca_theft(&self) -> bool {
        self.cas.has_unresolved_theft
    }

    /// The CA that is trusted, but does not sign yet.
    #[must_use]
    pub fn next_ca(&self) -> Option<&SealedCa> {
        match &self.ca_rotation()?.phase {
            CaPhase::Trust(next) => Some(next),
            CaPhase::DataKey { .. } | CaPhase::Renewal => None,
        }
    }

    /// Whether the nodes are changing to certificates of a new CA.
    #[must_use]
    pub fn is_renewing_for_ca(&self) -> bool {
        self.ca_rotation().is_some_and(|rotation| rotation.phase == CaPhase::Renewal)
    }

    #[must_use]
    pub fn ca_trust(&self) -> CaTrust {
        let signer = self.realm.iter().map(|realm| &realm.authority);
        let next = self.next_ca().map(|ca| &ca.certificate);
        let previous = self.cas.former.last().filter(|_| self.is_renewing_for_ca()).map(|ca| &ca.certificate);
        let certificates = signer.chain(next).chain(previous).cloned().collect();
        CaTrust { version: self.cas.version, certificates }
    }

    /// The nodes that have yet to confirm this phase. A leaving node counts, since the quorum may still need it.
    #[must_use]
    pub fn unconfirmed_ca_nodes(&self) -> Vec<NodeId> {
        match self.ca_rotation() {
            None | Some(CaRotation { phase: CaPhase::DataKey { .. }, .. }) => Vec::new(),
            Some(rotation) => {
                let nodes = self.instances().filter(|node| !node.is_removed()).map(|node| node.id);
                nodes.filter(|node| !rotation.confirmed_by.contains(node)).collect()
            }
        }
    }

    #[must_use]
    pub fn awaits_ca_confirmation(&self, node: NodeId, version: u64) -> bool {
        self.cas.version == version && self.unconfirmed_ca_nodes().contains(&node)
    }

    /// Whether a replacement can begin with this CA now. A node asks before it proposes, since the log keeps refused
    /// commands too.
    #[must_use]
    pub fn accepts_next_ca(&self, ca: &SealedCa) -> bool {
        let Some((keys, generation)) = self.keys().zip(ca.key.generation()) else { return false };
        keys.contains(generation)
            && self.ca_rotation().is_none_or(
                |rotation| matches!(rotation.phase, CaPhase::DataKey { exposed } if exposed < generation),
            )
    }

    #[must_use]
    pub fn ca_status(&self) -> CaStatus {
        let waiting_for = self.unconfirmed_ca_nodes();
        let phase = match self.ca_rotation().map(|rotation| &rotation.phase) {
            None => CaProgress::Idle,
            Some(CaPhase::DataKey { .. }) => CaProgress::DataKey,
            Some(CaPhase::Trust(_)) if waiting_for.is_empty() => CaProgress::Operator,
            Some(CaPhase::Trust(_)) => CaProgress::Trust,
            Some(CaPhase::Renewal) => CaProgress::Renewal,
        };
        let stolen = self.ca_rotation().is_some_and(|rotation| rotation.is_stolen);
        CaStatus { phase, stolen, waiting_for, certificates: self.ca_trust().certificates }
    }

    /// The keys of the CAs that do not sign certificates now.
    pub(crate) fn other_ca_keys(&self) -> impl Iterator<Item = &Sealed> {
        let former = self.cas.former.iter().filter_map(|ca| ca.key.as_ref());
        former.chain(self.next_ca().map(|ca| &ca.key))
    }
}
