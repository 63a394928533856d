//! Exchanges the nodes' findings outside Raft. Each voter calls every member, which answers with its own report.

use crate::member::Member;
use crate::transport::client::CallError;
use crate::transport::frame::PeerRefusal;
use crate::transport::request::PeerRequestKind;
use bytes::Bytes;
use futures::StreamExt as _;
use futures::stream::FuturesUnordered;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::health_report::HealthMessage;
use passquorum_domain::types::ids::NodeId;
use std::time::Duration;
use tokio::time::{Instant, MissedTickBehavior, interval};

const EXCHANGE_INTERVAL: Duration = Duration::from_secs(2);
/// How soon a change starts an exchange. A refused bind must arrive before the next node binds.
const CHANGE_INTERVAL: Duration = Duration::from_millis(250);
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(2);

impl Member {
    /// Runs until it is dropped.
    pub(crate) async fn exchange_health(&self) {
        let mut ticks = interval(CHANGE_INTERVAL);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let mut next_round = Instant::now();
        // Rounds overlap, so that a silent node delays nothing for the others.
        let mut calls = FuturesUnordered::new();
        loop {
            let now = tokio::select! {
                biased;
                Some(()) = calls.next() => continue,
                now = ticks.tick() => now,
            };
            if !self.board.take_changed() && now < next_round {
                continue;
            }
            next_round = now + EXCHANGE_INTERVAL;
            let is_voter = self.role() == NodeRole::Voter;
            let state = self.state();
            for instance in state.instances() {
                if instance.is_removed() {
                    self.board.remove_peer(instance.id);
                } else if !is_voter {
                    // A learner calls nobody, so what it saw as a voter would never be corrected.
                    self.board.set_answered(instance.id, true);
                } else if instance.id != self.node {
                    calls.push(self.exchange_health_with(instance.id, instance.role));
                }
            }
        }
    }

    async fn exchange_health_with(&self, node: NodeId, role: NodeRole) {
        let Some(address) = self.address_of(node) else { return };
        let result = self.request_health(node, role, &address).await;
        self.board.set_answered(node, !matches!(result, Err(CallError::NotSent(_) | CallError::Lost)));
        if let Ok(Some(response)) = result {
            let response = if role.holds_keys() { response } else { response.restrict_to_dmz_node(node) };
            self.board.receive(node, response);
        }
    }

    /// Returns `None` if the node answers, but has no report that this program can read.
    async fn request_health(
        &self,
        node: NodeId,
        role: NodeRole,
        address: &str,
    ) -> Result<Option<HealthMessage>, CallError> {
        let request = self.board.request_for(node);
        let request = if role.holds_keys() { request } else { request.redact_for_dmz() };
        let payload = Bytes::from(request.encode());
        let response =
            self.peers.call(node, address, PeerRequestKind::Health, payload, RESPONSE_TIMEOUT).await?;
        Ok(HealthMessage::decode(&response))
    }

    pub(crate) fn serve_health(&self, voter: NodeId, payload: &[u8]) -> Result<Vec<u8>, PeerRefusal> {
        let request = HealthMessage::decode(payload).ok_or(PeerRefusal::Malformed)?;
        self.board.receive(voter, request);
        Ok(self.board.response().encode())
    }
}
