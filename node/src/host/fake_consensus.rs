//! A cluster of one that cannot fail, for tests of code that uses [`Consensus`].

use crate::host::env::{SystemClock, SystemEntropy};
use passquorum_async_methods::async_methods;
use passquorum_domain::ports::{
    Clock as _, ClusterStatus, Consensus, Consistency, LogPositions, ProposeError, ReadError, random_uuid,
};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::state::outcome::CommandOutcome;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::{NodeId, RequestId};
use std::sync::{Arc, Mutex};

/// Applies each proposal at once.
#[derive(Default)]
pub(crate) struct FakeConsensus(Mutex<RealmState>);

impl FakeConsensus {
    pub(crate) fn with_state(state: RealmState) -> Self {
        Self(Mutex::new(state))
    }

    /// Raises the feature level to the current one.
    pub(crate) async fn upgrade(&self) {
        while self.local_state().level() < FeatureLevel::CURRENT {
            let from = self.local_state().level();
            let action = Action::RaiseLevel { from, to: from.next(), confirmed_nodes: vec![self.node_id()] };
            let at = SystemClock.now();
            let request = RequestId::internal(at, random_uuid(&SystemEntropy));
            let command = Command { request, at, actor: Actor::Realm, detail: None, action };
            self.propose(command).await.unwrap().unwrap();
        }
    }
}

#[async_methods]
impl Consensus for FakeConsensus {
    async fn propose(&self, command: Command) -> Result<CommandOutcome, ProposeError> {
        Ok(self.0.lock().unwrap().apply(command).outcome)
    }

    async fn read(&self, _: Consistency) -> Result<Arc<RealmState>, ReadError> {
        Ok(self.local_state())
    }

    fn local_state(&self) -> Arc<RealmState> {
        Arc::new(self.0.lock().unwrap().clone())
    }

    fn node_id(&self) -> NodeId {
        NodeId(1)
    }

    fn status(&self) -> ClusterStatus {
        ClusterStatus {
            node: NodeId(1),
            leader: Some(NodeId(1)),
            term: 1,
            revision: 0,
            quorum: true,
            checked: None,
            clock_ahead_ms: None,
            clock_fit: true,
            takes_part: true,
            state_bytes: 0,
            level: FeatureLevel::CURRENT,
            log: LogPositions::default(),
            members: Vec::new(),
        }
    }
}
