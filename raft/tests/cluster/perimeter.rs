//! DMZ nodes. They open no stream, but send requests over the reverse streams that voters open. They may request
//! only what visitors need.

use crate::rig::{Disk, LIMIT, Rig, commit, eventually, identity, label, put, tuning};
use crate::stranger::{ANSWER, FORBIDDEN, REFUSED, RawPeer, Taken, WELCOME};
use passquorum_async_methods::async_methods;
use passquorum_domain::ports::{
    Consensus, Consistency, MembershipAdmin, ProposeError, ReadError, RemovalMode,
};
use passquorum_domain::rate_limit::LimitKind;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::state::outcome::CommandEffect;
use passquorum_domain::types::ids::NodeId;
use passquorum_raft::{Cluster, Gateway, GatewayError, MemberPhase, ResendSafety};
use std::assert_matches;
use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};
use tokio::net::TcpListener;
use tokio::sync::Semaphore;
use tokio::time::timeout;
use zeroize::Zeroizing;

const LEND: u8 = 18;
const GATEWAY: u8 = 19;
const PING: u8 = 11;
/// The requests that a DMZ node may send to a voter: report, ping, digests, recognition, certificate, and a
/// visitor's step.
const ALLOWED: [u8; 6] = [10, PING, 12, 13, 17, GATEWAY];
/// How many steps of one node a voter handles at a time. `FLOOD` is more than three voters handle.
const AT_A_TIME: usize = 64;
const FLOOD: usize = 300;
const LEVEL: u8 = 20;
const REQUESTS: std::ops::RangeInclusive<u8> = 1..=LEVEL;

/// Answers with its own id and the request, and records which node asked.
struct Echo {
    own: NodeId,
    callers: Mutex<Vec<NodeId>>,
}

#[async_methods]
impl Gateway for Echo {
    async fn handle(&self, dmz_node: NodeId, request: Zeroizing<Vec<u8>>) -> Option<Vec<u8>> {
        self.callers.lock().unwrap().push(dmz_node);
        Some(format!("{}:{}", self.own, String::from_utf8_lossy(&request)).into_bytes())
    }
}

fn open_gateways(rig: &Rig) -> Vec<Arc<Echo>> {
    let open = |(id, node): (&NodeId, &crate::rig::Node)| {
        let echo = Arc::new(Echo { own: *id, callers: Mutex::default() });
        node.cluster.open_gateway(Arc::clone(&echo) as _);
        echo
    };
    rig.nodes.iter().map(open).collect()
}

async fn call_voter(node: &Cluster) -> Result<String, GatewayError> {
    call_voter_with(node, ResendSafety::Safe, |_| false).await
}

async fn call_voter_with(
    node: &Cluster,
    resend: ResendSafety,
    is_cut_off: fn(&[u8]) -> bool,
) -> Result<String, GatewayError> {
    let answer = node.forward_to_voter(Zeroizing::new(b"step".to_vec()), resend, is_cut_off).await;
    answer.map(|answer| String::from_utf8(answer).unwrap())
}

async fn until_lent_by(node: &Cluster, voters: &[NodeId]) {
    let voters: BTreeSet<_> = voters.iter().copied().collect();
    eventually("these voters have lent a stream, and no other", || {
        (*node.connected_voters().borrow() == voters).then_some(())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn steps_go_to_voters_over_the_streams_that_they_lend_and_to_another_when_one_is_gone() {
    let mut rig = Rig::three_on_loopback().await;
    let voters: Vec<_> = rig.nodes.keys().copied().collect();
    let echoes = open_gateways(&rig);
    // The rig does not let DMZ nodes dial.
    let id = rig.join(NodeRole::DmzLearner, Disk::memory()).await;
    let node = rig.node(id.0);
    until_lent_by(&node, &voters).await;
    let mut answered = BTreeSet::new();
    for _ in 0..3 {
        answered.insert(call_voter(&node).await.unwrap());
    }
    assert_eq!(answered, BTreeSet::from(["1:step".into(), "2:step".into(), "3:step".into()]), "in turn");
    assert!(echoes.iter().all(|echo| *echo.callers.lock().unwrap() == [id]));

    // The node still follows the log, and knows whether there is a quorum.
    let leader = rig.leader().await;
    assert_matches!(commit(&rig.node(leader.0), put("a", "1")).await, Ok(CommandEffect::Label(_)));
    eventually("it has what was written", || label(&node.local_state(), "a")).await;
    eventually("it knows of the quorum", || node.status().quorum.then_some(())).await;
    assert_eq!(node.read(Consistency::Linearizable).await.map(drop), Err(ReadError::NoQuorum));
    assert_matches!(node.propose(put("b", "1")).await, Err(ProposeError::Forbidden { .. }));

    let gone = rig.crash(leader).await;
    let left: Vec<_> = voters.iter().copied().filter(|voter| *voter != leader).collect();
    until_lent_by(&node, &left).await;
    for _ in 0..4 {
        let answer = call_voter(&node).await.unwrap();
        assert!(left.iter().any(|voter| answer == format!("{voter}:step")), "{answer}");
    }
    for voter in &left {
        rig.crash(*voter).await;
    }
    until_lent_by(&node, &[]).await;
    assert_eq!(call_voter(&node).await, Err(GatewayError::NoVoter));

    rig.restart(gone).await;
    until_lent_by(&node, &[leader]).await;
    assert_eq!(call_voter(&node).await, Err(GatewayError::NoVoter), "it has not opened its gateway");
    open_gateways(&rig);
    assert_eq!(call_voter(&node).await, Ok(format!("{leader}:step")));
    rig.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn repeatable_requests_fail_over_to_the_connected_voter() {
    let mut rig = Rig::three_on_loopback().await;
    let echoes = open_gateways(&rig);
    let id = rig.join(NodeRole::DmzLearner, Disk::memory()).await;
    let node = rig.node(id.0);
    until_lent_by(&node, &[NodeId(1), NodeId(2), NodeId(3)]).await;
    let is_cut_off = |answer: &[u8]| !answer.starts_with(b"3:");
    for (resend, answered) in
        [(ResendSafety::Unsafe, "1:step"), (ResendSafety::Safe, "3:step"), (ResendSafety::Unsafe, "3:step")]
    {
        assert_eq!(call_voter_with(&node, resend, is_cut_off).await.as_deref(), Ok(answered), "{resend:?}");
    }
    // The node does not retry the voters that recently reported being cut off.
    assert_eq!(call_voter_with(&node, ResendSafety::Safe, |_| true).await.as_deref(), Ok("3:step"));
    let requests: Vec<_> = echoes.iter().map(|echo| echo.callers.lock().unwrap().len()).collect();
    assert_eq!(requests, [1, 1, 3]);
    rig.stop().await;
}

/// Answers only when the test gives it a permit.
struct Slow(Semaphore);

#[async_methods]
impl Gateway for Slow {
    async fn handle(&self, _: NodeId, request: Zeroizing<Vec<u8>>) -> Option<Vec<u8>> {
        self.0.acquire().await.ok()?.forget();
        Some(request.to_vec())
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn flood_from_the_dmz_does_not_stall_voters() {
    let mut rig = Rig::three_on_loopback().await;
    let voters: Vec<_> = rig.nodes.keys().copied().collect();
    let slow = Arc::new(Slow(Semaphore::new(0)));
    for node in rig.nodes.values() {
        node.cluster.open_gateway(Arc::clone(&slow) as _);
    }
    let id = rig.join(NodeRole::DmzLearner, Disk::memory()).await;
    let node = rig.node(id.0);
    until_lent_by(&node, &voters).await;
    let mut requests = tokio::task::JoinSet::new();
    for _ in 0..FLOOD {
        let node = Arc::clone(&node);
        requests.spawn(async move { call_voter(&node).await });
    }
    // Requests over the limit are refused while the accepted ones still wait.
    let refused = FLOOD - voters.len() * AT_A_TIME;
    for _ in 0..refused {
        let answer =
            timeout(LIMIT, requests.join_next()).await.expect("what has no place is refused at once");
        assert_eq!(answer.unwrap().unwrap(), Err(GatewayError::Busy));
    }
    let counted: u64 =
        voters.iter().map(|voter| rig.node(voter.0).refusals().count(LimitKind::Gateway)).sum();
    assert!(counted >= refused as u64, "{counted}");
    assert_matches!(commit(&rig.any(), put("still", "here")).await, Ok(CommandEffect::Label(_)));
    slow.0.add_permits(FLOOD);
    while let Some(answer) = requests.join_next().await {
        assert_eq!(answer.unwrap(), Ok("step".to_owned()));
    }
    rig.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn dmz_certificate_permits_only_visitor_requests() {
    let rig = Rig::on_loopback(tuning(), Disk::memory()).await;
    open_gateways(&rig);
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let id = rig.admit(NodeRole::DmzLearner, &listener.local_addr().unwrap().to_string()).await;
    let taken = Taken::over(listener, &rig.ca, id, NodeRole::DmzLearner);
    for request in REQUESTS {
        let mut stream = taken.stream_that_begins_with(LEND).await;
        stream.send(0, request, &[]).await;
        let answer = stream.receive().await;
        if ALLOWED.contains(&request) {
            let (tag, payload) = answer.unwrap();
            assert!(tag == ANSWER || (tag, payload[0]) != (REFUSED, FORBIDDEN), "request {request}");
        } else {
            assert_eq!(answer, Some((REFUSED, vec![FORBIDDEN])), "request {request}");
            assert_eq!(stream.receive().await, None, "request {request}");
        }
    }
    // The size limit also applies to a request of an allowed kind.
    let mut stream = taken.stream_that_begins_with(LEND).await;
    stream.send(80 * 1024 + 1, GATEWAY, &[]).await;
    assert_eq!(stream.receive().await, None);
    assert_matches!(commit(&rig.any(), put("still", "here")).await, Ok(CommandEffect::Label(_)));
    rig.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn dmz_streams_are_accepted_only_from_voters() {
    let mut rig = Rig::three_on_loopback().await;
    let id = rig.join(NodeRole::DmzLearner, Disk::memory()).await;
    until_lent_by(&rig.node(id.0), &[NodeId(1), NodeId(2), NodeId(3)]).await;
    let learner = rig.admit(NodeRole::SiteLearner, "127.0.0.1:1").await;
    eventually("the node knows the learner", || rig.node(id.0).local_state().instance(learner).map(drop))
        .await;
    let meet = async |from: NodeId, role: NodeRole, to: NodeId| {
        let certificate = rig.ca.issue(&identity(from, role));
        let address = &rig.nodes[&to].address;
        RawPeer::connect(address, to, &rig.ca, Some(certificate)).await.receive().await
    };
    let refused = Some((REFUSED, vec![FORBIDDEN]));
    assert_eq!(meet(id, NodeRole::DmzLearner, NodeId(1)).await, refused);
    // The role in the registry counts, not the role in the certificate.
    assert_eq!(meet(id, NodeRole::Voter, NodeId(1)).await, refused);
    assert_eq!(meet(learner, NodeRole::SiteLearner, id).await, refused);
    assert_eq!(meet(learner, NodeRole::Voter, id).await, refused);
    assert_eq!(meet(NodeId(1), NodeRole::Voter, id).await, Some((WELCOME, vec![])));
    assert_eq!(meet(learner, NodeRole::SiteLearner, NodeId(1)).await, Some((WELCOME, vec![])));
    rig.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn removed_dmz_node_loses_its_streams() {
    let mut rig = Rig::three_on_loopback().await;
    open_gateways(&rig);
    let id = rig.join(NodeRole::DmzLearner, Disk::memory()).await;
    let node = rig.node(id.0);
    until_lent_by(&node, &[NodeId(1), NodeId(2), NodeId(3)]).await;
    let leader = rig.leader().await;
    rig.node(leader.0).remove(id, RemovalMode::Safe, Actor::Realm).await.unwrap();
    eventually("it is told that it was removed", || {
        (*node.phase().borrow() == MemberPhase::Removed).then_some(())
    })
    .await;
    let until_no_voter = async { while call_voter(&node).await != Err(GatewayError::NoVoter) {} };
    timeout(LIMIT, until_no_voter).await.expect("nobody does anything for it");
    drop(node);
    rig.stop().await;
}
