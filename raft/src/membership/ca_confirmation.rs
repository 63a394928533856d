//! Tells the realm that a node has a phase of the CA's replacement on its disk. The leader commits that for the node in the
//! sender's certificate, so a DMZ node can confirm too, and no learner can confirm for another node.

use crate::member::internal::refusal_error;
use crate::member::{LeaderLocation, Member};
use crate::transport::request::PeerRequestKind;
use crate::wire::{CaConfirmation, EmptyMessage};
use passquorum_domain::ports::{MembershipError, ProposeError};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::ca_rotation::CaChange;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::ids::NodeId;

impl Member {
    pub(crate) async fn confirm_ca(&self, version: u64) -> Result<(), MembershipError> {
        match self.leader_location() {
            LeaderLocation::Local => self.record_ca_confirmation(self.node, version).await,
            LeaderLocation::Unknown => Err(ProposeError::NoQuorum.into()),
            LeaderLocation::Remote { node, address } => {
                let leader = self.peer(node, address);
                let message = CaConfirmation { version };
                let response: Result<EmptyMessage, _> =
                    leader.send(PeerRequestKind::Renew, &message, self.tuning.request_timeout).await;
                response.map(|_| ()).map_err(refusal_error)
            }
        }
    }

    /// A repeated or late confirmation stays out of the log.
    pub(crate) async fn record_ca_confirmation(
        &self,
        node: NodeId,
        version: u64,
    ) -> Result<(), MembershipError> {
        if !self.state().awaits_ca_confirmation(node, version) {
            return Ok(());
        }
        self.commit(Actor::Realm, Action::RotateCa(CaChange::Confirm { node, version })).await
    }
}
