//! Peers that must not be served: the node refuses them and keeps working.

use crate::rig::{Disk, EPOCH, Rig, TestCa, commit, eventually, identity, put, realm, tuning};
use crate::stranger::{FORBIDDEN, REFUSED, REMOVED, RawPeer, UNKNOWN_PEER, WELCOME};
use passquorum_domain::ports::{MembershipAdmin, RemovalMode};
use passquorum_domain::rate_limit::LimitKind;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::state::outcome::CommandEffect;
use passquorum_domain::types::ids::{NodeId, RealmId};
use passquorum_raft::PeerIdentity;
use std::assert_matches;
use tokio::io::AsyncReadExt;
use tokio::net::{TcpSocket, TcpStream};
use uuid::Uuid;

/// The most concurrent handshakes from one address.
const SHARE: usize = 32;
const VOTE: u8 = 2;
const PING: u8 = 11;

async fn goes_on(rig: &Rig) {
    assert_matches!(commit(&rig.any(), put("still", "here")).await, Ok(CommandEffect::Label(_)));
}

#[tokio::test(flavor = "multi_thread")]
async fn connections_require_a_certificate_of_this_realm() {
    let rig = Rig::on_loopback(tuning(), Disk::memory()).await;
    let address = rig.nodes[&NodeId(1)].address.clone();
    let server = NodeId(1);

    let mut without = RawPeer::connect(&address, server, &rig.ca, None).await;
    assert_eq!(without.receive().await, None, "no certificate");

    let other = TestCa::new();
    let foreign = other.issue(&identity(NodeId(1), NodeRole::Voter));
    let mut foreign = RawPeer::connect(&address, server, &rig.ca, Some(foreign)).await;
    assert_eq!(foreign.receive().await, None, "another authority's certificate");

    for strange in [
        PeerIdentity { realm: RealmId(Uuid::from_u128(1)), ..identity(NodeId(9), NodeRole::Voter) },
        PeerIdentity { epoch: EPOCH + 1, ..identity(NodeId(9), NodeRole::Voter) },
    ] {
        let certificate = rig.ca.issue(&strange);
        let mut peer = RawPeer::connect(&address, server, &rig.ca, Some(certificate)).await;
        assert_eq!(peer.receive().await, Some((REFUSED, vec![UNKNOWN_PEER])), "{strange}");
        assert_eq!(peer.receive().await, None);
    }
    assert_eq!(realm(), identity(server, NodeRole::Voter).realm);
    goes_on(&rig).await;
    rig.stop().await;
}

/// Opens a stream that sends nothing, from a loopback address that no member uses.
async fn silent(address: &str) -> TcpStream {
    let socket = TcpSocket::new_v4().unwrap();
    socket.bind("127.0.0.2:0".parse().unwrap()).unwrap();
    socket.connect(address.parse().unwrap()).await.unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn silent_streams_of_one_address_leave_room_for_the_others() {
    let rig = Rig::on_loopback(tuning(), Disk::memory()).await;
    let address = rig.nodes[&NodeId(1)].address.clone();
    let refusals = rig.any().refusals();
    let mut held = Vec::new();
    for _ in 0..=SHARE {
        held.push(silent(&address).await);
    }
    eventually("one of them has no place", || (refusals.count(LimitKind::PeerHandshakes) > 0).then_some(()))
        .await;
    let last = held.last_mut().unwrap().read(&mut [0; 1]).await;
    assert_eq!(last.unwrap_or(0), 0, "it is turned away");
    let certificate = rig.ca.issue(&identity(NodeId(9), NodeRole::Voter));
    let mut peer = RawPeer::connect(&address, NodeId(1), &rig.ca, Some(certificate)).await;
    assert_eq!(peer.receive().await, Some((WELCOME, vec![])));
    goes_on(&rig).await;
    rig.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_removed_node_is_refused_at_once_on_open_and_on_new_streams() {
    let mut rig = Rig::three_on_loopback().await;
    let leader = rig.leader().await;
    let leaving = rig.follower().await;
    let address = rig.nodes[&leader].address.clone();
    let certificate = rig.ca.issue(&identity(leaving, NodeRole::Voter));
    let mut open = RawPeer::connect(&address, leader, &rig.ca, Some(certificate.clone())).await;
    assert_eq!(open.receive().await, Some((WELCOME, vec![])));
    open.send(0, PING, &[]).await;
    assert!(open.receive().await.is_some());

    rig.node(leader.0).remove(leaving, RemovalMode::Safe, Actor::Realm).await.unwrap();
    eventually("this node knows, though another may have removed it", || {
        let state = rig.node(leader.0).progress().state;
        state.instance(leaving).is_some_and(|gone| gone.is_removed()).then_some(())
    })
    .await;
    open.send(0, PING, &[]).await;
    assert_eq!(open.receive().await, Some((REFUSED, vec![REMOVED])));
    assert_eq!(open.receive().await, None);
    let mut new = RawPeer::connect(&address, leader, &rig.ca, Some(certificate)).await;
    assert_eq!(new.receive().await, Some((REFUSED, vec![REMOVED])));
    let gone = rig.nodes.remove(&leaving).unwrap();
    gone.cluster.halt().await;
    goes_on(&rig).await;
    rig.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn an_absurd_length_and_an_unknown_tag_end_the_stream_and_nothing_else() {
    let rig = Rig::on_loopback(tuning(), Disk::memory()).await;
    let address = rig.nodes[&NodeId(1)].address.clone();
    for (length, tag) in [(u32::MAX, VOTE), (u32::MAX, 1), (0, 77), (1, PING), (0, WELCOME)] {
        let certificate = rig.ca.issue(&identity(NodeId(9), NodeRole::Voter));
        let mut peer = RawPeer::connect(&address, NodeId(1), &rig.ca, Some(certificate)).await;
        assert_eq!(peer.receive().await, Some((WELCOME, vec![])));
        peer.send(length, tag, &[]).await;
        assert_eq!(peer.receive().await, None, "length {length}, tag {tag}");
    }
    goes_on(&rig).await;
    rig.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_learner_that_asks_for_a_vote_is_refused_before_its_payload_is_read() {
    let rig = Rig::on_loopback(tuning(), Disk::memory()).await;
    let address = rig.nodes[&NodeId(1)].address.clone();
    let before = rig.any().leadership().borrow().term;
    let id = rig.admit(NodeRole::SiteLearner, "127.0.0.1:1").await;
    // The role in the registry counts, not the role in the certificate.
    for certified in [NodeRole::SiteLearner, NodeRole::Voter] {
        let certificate = rig.ca.issue(&identity(id, certified));
        let mut peer = RawPeer::connect(&address, NodeId(1), &rig.ca, Some(certificate)).await;
        assert_eq!(peer.receive().await, Some((WELCOME, vec![])));
        peer.send(100, VOTE, &[]).await;
        assert_eq!(peer.receive().await, Some((REFUSED, vec![FORBIDDEN])), "{certified}");
        assert_eq!(peer.receive().await, None);
    }
    assert_eq!(rig.any().leadership().borrow().term, before);
    goes_on(&rig).await;
    rig.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_dropped_ca_keeps_no_connection() {
    let rig = Rig::on_loopback(tuning(), Disk::memory()).await;
    let node = &rig.nodes[&NodeId(1)];
    let other = TestCa::new();
    let certificate = other.issue(&identity(NodeId(9), NodeRole::Voter));
    node.tls.set_trusted_cas(&format!("{}{}", rig.ca.pem, other.pem)).unwrap();
    let mut open = RawPeer::connect(&node.address, node.id, &rig.ca, Some(certificate.clone())).await;
    assert_eq!(open.receive().await, Some((WELCOME, vec![])));
    node.tls.set_trusted_cas(&rig.ca.pem).unwrap();
    node.tls.close_connections();
    assert_eq!(open.receive().await, None);
    let mut new = RawPeer::connect(&node.address, node.id, &rig.ca, Some(certificate)).await;
    assert_eq!(new.receive().await, None);
    rig.stop().await;
}
