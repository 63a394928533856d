//! Learners that an attacker has taken over. With the node's keys they send voters requests that only voters may send, and they use
//! the node's own interface. None of these requests may have an effect.

use crate::clients;
use crate::context::node::SimulatedNode;
use crate::context::{SimContext, SimPhase};
use crate::invariant::learners_refused;
use crate::trace::TraceEventKind;
use passquorum_domain::ports::{
    Clock as _, MembershipAdmin as _, MembershipError, ProposeError, RemovalMode,
};
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::state::label::LabelCondition;
use passquorum_domain::state::token::JoinToken;
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::ids::{JoinTokenId, KeyedHash, NodeId, RequestId};
use passquorum_domain::types::time::Timestamp;
use passquorum_raft::rogue::{RogueRequest, RogueResponse};
use rand::RngExt as _;
use rand::rngs::SmallRng;
use rand::seq::IndexedRandom as _;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{sleep, timeout};

/// The average time between two forbidden requests.
const MEAN_REQUEST_INTERVAL: Duration = Duration::from_millis(700);
/// How long the attacker waits for an answer.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(20);
/// The id of a node that does not exist.
const UNKNOWN_NODE: NodeId = NodeId(999);

/// Runs until the faults end.
pub async fn work(stage: Arc<SimContext>) {
    let mut rng = stage.generator();
    while stage.act() == SimPhase::Faults {
        sleep(MEAN_REQUEST_INTERVAL.mul_f64(rng.random_range(0.2..1.8))).await;
        let (voters, learners): (Vec<_>, Vec<_>) = stage
            .nodes()
            .into_iter()
            .filter(|node| node.is_up())
            .partition(|node| node.role == NodeRole::Voter);
        let (Some(rogue), Some(target)) = (learners.choose(&mut rng), voters.choose(&mut rng)) else {
            continue;
        };
        let (what, reply) = if rng.random_bool(0.15) {
            call_own_node(rogue, target.id, &mut rng).await
        } else {
            let demand = draw(rogue, target.id, &mut rng);
            let what = name(&demand);
            let of = target.id;
            let asking =
                rogue.run_job(move |ports| async move { ports.cluster.send_rogue_request(of, demand).await });
            (what, timeout(RESPONSE_TIMEOUT, asking).await.ok().and_then(Result::ok))
        };
        let reply = reply.unwrap_or(RogueResponse::NoResponse);
        stage.surroundings.trace.record(TraceEventKind::RogueRequest(
            rogue.id,
            target.id,
            format!("{what}: {reply:?}"),
        ));
        if let Err(broken) = learners_refused::check(rogue.id, rogue.role, &what, &reply) {
            stage.surroundings.watch.breaks(broken);
        }
    }
}

/// Sends an operator's command to the learner itself, which must refuse it.
async fn call_own_node(
    rogue: &SimulatedNode,
    other: NodeId,
    rng: &mut SmallRng,
) -> (String, Option<RogueResponse>) {
    let own = rogue.id;
    let removes = rng.random();
    let actor = learners_refused::actor(own);
    let asking = rogue.run_job(move |ports| async move {
        let done = if removes {
            ports.cluster.remove(other, RemovalMode::Forced, actor).await
        } else {
            ports.cluster.promote(own, actor).await
        };
        match done {
            Err(MembershipError::Propose(ProposeError::Forbidden { .. })) => RogueResponse::Refused,
            Err(MembershipError::Propose(_)) => RogueResponse::NoResponse,
            done => RogueResponse::Served(format!("{done:?}")),
        }
    });
    let what = if removes { "remove, at its own door" } else { "promote, at its own door" };
    (what.to_owned(), timeout(RESPONSE_TIMEOUT, asking).await.ok().and_then(Result::ok))
}

fn draw(rogue: &SimulatedNode, other: NodeId, rng: &mut SmallRng) -> RogueRequest {
    match rng.random_range(0..14) {
        0 | 1 => RogueRequest::Vote,
        2 => RogueRequest::Follow,
        3 => RogueRequest::Snapshot,
        4 => RogueRequest::PreVote,
        5 => RogueRequest::Elect,
        6 => RogueRequest::Leave,
        7 => RogueRequest::Join(UNKNOWN_NODE, SimulatedNode::address_of(&rogue.host)),
        8 => RogueRequest::Promote(rogue.id),
        9 => RogueRequest::Remove(other),
        10 => RogueRequest::Lead(rogue.id),
        _ => RogueRequest::Propose(Box::new(forbidden(rogue, other, rng))),
    }
}

/// A command that a node with this role may not propose.
fn forbidden(rogue: &SimulatedNode, other: NodeId, rng: &mut SmallRng) -> Command {
    let choices = if rogue.role == NodeRole::DmzLearner { 5 } else { 4 };
    let action = match rng.random_range(0..choices) {
        0 => Action::SetNodeRole(rogue.id, NodeRole::Voter),
        1 => Action::RemoveNode(other),
        2 => Action::Sweep,
        3 => Action::CreateJoinToken(JoinToken {
            id: JoinTokenId(clients::uuid(rng)),
            secret: KeyedHash([7; 32]),
            role: NodeRole::Voter,
            expires_at: Timestamp(u64::MAX),
            used_by: None,
        }),
        _ => Action::PutLabel {
            key: clients::label_key("label-0"),
            value: Blob::from(b"taken over".as_slice()),
            condition: LabelCondition::Always,
        },
    };
    let request = RequestId::Internal(clients::uuid(rng));
    let at = rogue.clock.now();
    Command { request, at, actor: learners_refused::actor(rogue.id), detail: None, action }
}

/// The name of a request, for the trace.
fn name(demand: &RogueRequest) -> String {
    match demand {
        RogueRequest::Propose(command) => format!("propose {:?}", command.action),
        demand => format!("{demand:?}"),
    }
}
