//! The realm's feature level: which levels the nodes support, and how it rises.
//!
//! A realm below the floor rises to it by itself, and an operator raises it further. The answers of the nodes are never stored;
//! each check asks again.
//!
//! From level [`SHARED_NAME_LEVEL`] on, the certificate of every node has a name that it shares with others, so that load
//! balancers can identify nodes by it. So the level rises to that only after each node has presented such a
//! certificate.

use crate::member::Member;
use crate::membership::MembershipChangeError;
use crate::transport::client::PeerConnection;
use crate::transport::identity::PeerIdentity;
use crate::transport::request::PeerRequestKind;
use crate::transport::tls::peer_certificate;
use crate::wire::{LevelResponse, MembershipChange, WireMessage};
use bytes::Bytes;
use futures::future::join_all;
use passquorum_domain::ports::{LevelSupport, MembershipError, NodeSupport, ProposeError, UpgradeStatus};
use passquorum_domain::projections::findings::{floor_finding, upgrade_finding};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::instance::{Instance, NodeRole};
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::finding::Finding;
use passquorum_domain::types::finding_code::FindingCode;
use passquorum_domain::types::ids::NodeId;
use std::time::Duration;
use tokio::time::sleep;

/// A node that has not answered within this time counts as silent.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(4);

/// From this level on, every node's certificate has its [shared name](PeerIdentity::shared_name).
const SHARED_NAME_LEVEL: FeatureLevel = FeatureLevel::SEVENTH;
/// The pause between two attempts to reach the floor.
const RETRY_DELAY: Duration = Duration::from_millis(500);
const NOTICE_INTERVAL: Duration = Duration::from_secs(2);

pub(crate) fn local_support() -> LevelResponse {
    LevelResponse { level: FeatureLevel::CURRENT, version: env!("CARGO_PKG_VERSION").to_owned() }
}

/// Whether a text is a valid version. A DMZ node may be controlled by an attacker, so other texts are
/// not shown.
fn is_version(text: &str) -> bool {
    (1..=64).contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_graphic())
}

impl Member {
    /// The state of the upgrade, from the current answers of all nodes.
    pub(crate) async fn upgrade_status(&self) -> Result<UpgradeStatus, MembershipError> {
        if self.role() != NodeRole::Voter {
            return Err(self.forbidden_error().into());
        }
        let state = self.read_linearizable().await.map_err(ProposeError::from)?;
        Ok(self.query_all_levels(&state).await)
    }

    /// Has the realm raised to the floor, and reports what an upgrade waits for, until it is dropped.
    pub(crate) async fn follow_upgrade(&self) {
        loop {
            self.reach_floor().await;
            let mut finding = None;
            // Learners get it with the voters' findings.
            if self.state().level() < FeatureLevel::CURRENT && self.role() == NodeRole::Voter {
                finding = upgrade_finding(&self.query_all_levels(&self.state()).await);
            }
            if self.state().awaits_allowances() && self.role() == NodeRole::Voter {
                let what = "The upgrade is not finished: until it is, every phone number in the directory counts, and no protected account is newly excluded.";
                finding = Some(Finding::new(
                    FindingCode::UpgradeUnfinished,
                    what,
                    "Run passquorum upgrade finalise again.",
                ));
            }
            self.board.set("upgrade", finding.into_iter().collect());
            sleep(NOTICE_INTERVAL).await;
        }
    }

    /// Every voter asks the leader, since a leader of the previous release raises nothing by itself.
    async fn reach_floor(&self) {
        let mut obstacle = None;
        // A new node replays the lower levels before its own admission.
        while let state = self.state()
            && state.is_below_floor()
            && state.instance(self.node).is_some()
        {
            let finding = floor_finding(state.level(), obstacle.as_deref());
            if self.role() == NodeRole::Voter {
                self.board.set("upgrade", vec![finding]);
                obstacle = match self.raise_to(FeatureLevel::FLOOR, Actor::Realm).await {
                    Ok(_) => return,
                    Err(MembershipError::NotReady(nodes)) => Some(nodes),
                    Err(_) => None,
                };
            } else {
                self.board.set("upgrade", vec![finding.on(self.node)]);
            }
            sleep(RETRY_DELAY).await;
        }
    }

    async fn query_all_levels(&self, state: &RealmState) -> UpgradeStatus {
        let nodes = state.instances().filter(|instance| !instance.is_removed());
        let queries = nodes.map(|instance| async move {
            NodeSupport {
                node: instance.id,
                name: instance.name.clone(),
                role: instance.role,
                supports: self.query_level(instance).await,
            }
        });
        UpgradeStatus {
            level: state.level(),
            supported: FeatureLevel::CURRENT,
            nodes: join_all(queries).await,
        }
    }

    async fn query_level(&self, instance: &Instance) -> LevelSupport {
        if instance.id == self.node {
            return local_support().into();
        }
        let address = &instance.cluster_address;
        let response = self
            .peers
            .call(instance.id, address, PeerRequestKind::Level, Bytes::new(), RESPONSE_TIMEOUT)
            .await;
        match response.map(|bytes| LevelResponse::decode(&bytes)) {
            Ok(Ok(supported)) if is_version(&supported.version) => supported.into(),
            _ => LevelSupport::Silent,
        }
    }

    /// Asks the leader to raise the feature level step by step, up to `target`. Returns the new level.
    pub(crate) async fn raise_to(
        &self,
        target: FeatureLevel,
        actor: Actor,
    ) -> Result<FeatureLevel, MembershipError> {
        // Checked on this node first, since the leader may run the previous release.
        let mut status = self.upgrade_status().await?;
        while let Some(to) = status.next_level().filter(|next| *next <= target) {
            check_ready(&status)?;
            self.change_membership(MembershipChange::RaiseLevel { to, actor: actor.clone() }).await?;
            status.level = self.read_linearizable().await.map_err(ProposeError::from)?.level();
        }
        Ok(status.level)
    }

    /// Refuses a level that requires shared names while a node presents a certificate without one.
    async fn check_shared_names(&self, state: &RealmState, to: FeatureLevel) -> Result<(), MembershipError> {
        // Before the realm's first start, no node can sign such certificates.
        if to != SHARED_NAME_LEVEL || self.signer.get().is_none() {
            return Ok(());
        }
        let nodes = state.instances().filter(|instance| !instance.is_removed());
        let checks = nodes.map(|node| async move { (node, self.presents_shared_name(node).await) });
        let unnamed: Vec<String> = join_all(checks)
            .await
            .into_iter()
            .filter(|(_, is_named)| !is_named)
            .map(|(node, _)| {
                format!(
                    "the certificate of node {} ({}) lacks the name {}, by which load balancers identify it; the node renews \
                     it within a minute",
                    node.id,
                    node.name,
                    PeerIdentity::shared_name(node.role)
                )
            })
            .collect();
        if unnamed.is_empty() { Ok(()) } else { Err(MembershipError::NotReady(unnamed.join("; "))) }
    }

    async fn presents_shared_name(&self, node: &Instance) -> bool {
        match self.peers.connect(node.id, &node.cluster_address).await {
            Ok(PeerConnection { reader, writer, .. }) => {
                let stream = reader.into_inner().unsplit(writer);
                peer_certificate(&stream)
                    .is_some_and(|certificate| PeerIdentity::has_shared_name(certificate))
            }
            // Some hosts cannot reach themselves at the address that others use. This node has requested a new
            // certificate like all others.
            Err(_) => node.id == self.node,
        }
    }

    /// Raises the level as the leader, unless it was raised already, since a request may be repeated.
    ///
    /// A program of the previous level cannot read a log with such an entry, even if the entry is refused when it is
    /// applied. So the entry is written only after every node was asked. No node is admitted meanwhile, and all
    /// earlier ones are in the state that is read here.
    pub(crate) async fn raise_level(
        &self,
        to: FeatureLevel,
        actor: Actor,
    ) -> Result<NodeId, MembershipChangeError> {
        let _admission = self.admission_lock.write().await;
        let state = self.read_linearizable().await.map_err(ProposeError::from)?;
        let from = state.level();
        if from >= to {
            return Ok(self.node);
        }
        let status = self.query_all_levels(&state).await;
        if status.next_level() != Some(to) {
            return Err(MembershipError::NotReady(format!(
                "the leader runs at feature level {from} and supports {}",
                status.supported
            ))
            .into());
        }
        check_ready(&status)?;
        self.check_shared_names(&state, to).await?;
        let confirmed_nodes = status.nodes.iter().map(|node| node.node).collect();
        self.commit_as_leader(actor, Action::RaiseLevel { from, to, confirmed_nodes }).await?;
        tracing::info!(level = %to, "raised the realm's feature level");
        Ok(self.node)
    }
}

fn check_ready(status: &UpgradeStatus) -> Result<(), MembershipError> {
    match status.blockers() {
        none if none.is_empty() => Ok(()),
        blockers => Err(MembershipError::NotReady(blockers.join("; "))),
    }
}

impl From<LevelResponse> for LevelSupport {
    fn from(LevelResponse { level, version }: LevelResponse) -> Self {
        Self::Known { level, version }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn version_string_must_be_short_and_printable() {
        assert!(is_version(&local_support().version));
        for bad in ["", "1 2", "1\u{1b}[2J", "\u{e9}", &"9".repeat(65)] {
            assert!(!is_version(bad), "{bad}");
        }
    }
}
