//! Admits a node to the simulated realm, at its start and during the faults.

use crate::clients;
use crate::context::SimContext;
use crate::context::node::SimulatedNode;
use passquorum_domain::ports::Clock as _;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, AdmitNode, Command, NewNode};
use passquorum_domain::state::instance::{KeyWrap, NodeRole};
use passquorum_domain::state::outcome::{CommandEffect, CommandOutcome};
use passquorum_domain::state::token::JoinToken;
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::ids::{JoinTokenId, KeyedHash, NodeId, RequestId};
use passquorum_domain::types::time::Timestamp;
use rand::RngExt as _;
use rand::rngs::SmallRng;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, sleep};

/// The time between two checks of a condition.
pub(super) const CHECK_INTERVAL: Duration = Duration::from_millis(50);

/// Admits a node through another one and starts it. It may replace a third node with the same role.
pub async fn admit(
    stage: &SimContext,
    through: &SimulatedNode,
    rng: &mut SmallRng,
    role: NodeRole,
    replaces: Option<NodeId>,
    deadline: Instant,
) -> Option<Arc<SimulatedNode>> {
    let id = JoinTokenId(clients::uuid(rng));
    let secret = KeyedHash([rng.random(); 32]);
    let token = JoinToken { id, secret, role, expires_at: Timestamp(u64::MAX), used_by: None };
    let create = match replaces {
        Some(replaces) => Action::CreateReplacement { token, replaces },
        None => Action::CreateJoinToken(token),
    };
    commit(through, rng, create, deadline).await?.ok()?;
    let host = stage.next_host();
    let wrap = role.holds_keys().then(wrap);
    let admit = AdmitNode { token: id, secret, node: new_node(&host), wrap };
    match commit(through, rng, Action::AdmitNode(Box::new(admit)), deadline).await? {
        Ok(CommandEffect::Admitted(id)) => Some(stage.bring_on(id, role, host)),
        _ => None,
    }
}

/// Repeats a command with the same request id until its outcome is known.
pub(super) async fn commit(
    node: &SimulatedNode,
    rng: &mut SmallRng,
    action: Action,
    deadline: Instant,
) -> Option<CommandOutcome> {
    let at = node.clock.now();
    let request = RequestId::internal(at, clients::uuid(rng));
    let command = Command { request, at, actor: Actor::Realm, detail: None, action };
    while Instant::now() < deadline {
        if let Some(Ok(outcome)) = clients::propose(node, command.clone()).await {
            return Some(outcome);
        }
        sleep(CHECK_INTERVAL).await;
    }
    None
}

pub(super) fn new_node(host: &str) -> NewNode {
    NewNode {
        name: host.to_owned(),
        cluster_address: SimulatedNode::address_of(host),
        site_url: format!("https://{host}"),
        wrap_key: [0; 32],
    }
}

pub(super) fn wrap() -> KeyWrap {
    KeyWrap { generation: 1, wrapped: Blob::from(vec![2]) }
}
