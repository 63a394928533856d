//! Certificate renewal over the stream to the leader. The names come from the registry, each renewal is recorded, and a
//! node that is leaving is refused.

use crate::rig::{Disk, Rig, TestCa, commit, eventually, identity, label, put, tuning};
use crate::stranger::RawPeer;
use passquorum_domain::ports::{Consensus, Consistency, MembershipAdmin, MembershipError, RemovalMode};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::instance::{Instance, NodeRole};
use passquorum_domain::state::outcome::CommandEffect;
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::time::Timestamp;
use passquorum_raft::{CertificateSigner, PeerTlsError, SignedCertificate};
use rustls_pki_types::CertificateDer;
use rustls_pki_types::pem::PemObject as _;
use std::assert_matches;
use std::sync::Arc;

/// Returns the node's id, its role and the signing request in place of a certificate.
struct Signature;

const UNTIL: Timestamp = Timestamp(1_900_000_000_000);

impl CertificateSigner for Signature {
    fn sign(&self, _: &RealmState, node: &Instance, csr: &str) -> Result<SignedCertificate, String> {
        if csr == "bad" {
            return Err("no signing request".into());
        }
        Ok(SignedCertificate { certificate: format!("{} {} {csr}", node.id, node.role), expires_at: UNTIL })
    }
}

fn certify_everywhere(rig: &Rig) {
    rig.nodes.values().for_each(|node| node.cluster.set_certificate_signer(Arc::new(Signature)));
}

#[tokio::test(flavor = "multi_thread")]
async fn every_role_gets_a_certificate_for_the_name_that_it_has() {
    let mut rig = Rig::three_on_loopback().await;
    let site = rig.join(NodeRole::SiteLearner, Disk::memory()).await;
    let dmz = rig.join(NodeRole::DmzLearner, Disk::memory()).await;
    certify_everywhere(&rig);
    let leader = rig.leader().await;
    let follower = rig.follower().await;
    for (node, role) in [(leader, "voter"), (follower, "voter"), (site, "site-learner"), (dmz, "dmz-learner")]
    {
        let actor = Actor::LocalOperator(node);
        let got = rig.node(node.0).renew_certificate("key".into(), actor.clone()).await;
        assert_eq!(got, Ok(format!("{node} {role} key")));
        let state = rig.node(leader.0).read(Consistency::Linearizable).await.unwrap();
        assert_eq!(state.certificate_expiry(node), Some(UNTIL));
        let event = AuditEvent::NodeCertified(node, UNTIL);
        assert!(state.audit().any(|record| record.event == event && record.actor == actor));
    }
    assert_eq!(rig.node(leader.0).sign_own_certificate("own"), Ok(format!("{leader} voter own")));
    let refused = rig.node(dmz.0).renew_certificate("bad".into(), Actor::Realm).await;
    assert_eq!(refused, Err(MembershipError::Refused("no signing request".into())));
    rig.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_dmz_node_cannot_renew_in_the_name_of_another_actor() {
    let mut rig = Rig::three_on_loopback().await;
    let dmz = rig.join(NodeRole::DmzLearner, Disk::memory()).await;
    certify_everywhere(&rig);
    let leader = rig.leader().await;
    rig.node(dmz.0).renew_certificate("key".into(), Actor::LocalOperator(leader)).await.unwrap();
    let state = rig.node(leader.0).read(Consistency::Linearizable).await.unwrap();
    let record = state.audit().find(|record| record.event == AuditEvent::NodeCertified(dmz, UNTIL)).unwrap();
    assert_eq!(record.actor, Actor::LocalOperator(dmz));
    rig.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_node_that_was_removed_gets_none() {
    let mut rig = Rig::three_on_loopback().await;
    certify_everywhere(&rig);
    let leaving = rig.follower().await;
    rig.node(rig.leader().await.0).remove(leaving, RemovalMode::Safe, Actor::Realm).await.unwrap();
    let gone = rig.nodes.remove(&leaving).unwrap();
    let refused = gone.cluster.renew_certificate("key".into(), Actor::Realm).await;
    assert!(refused.is_err(), "{refused:?}");
    let state = rig.any().read(Consistency::Linearizable).await.unwrap();
    assert_eq!(state.certificate_expiry(leaving), None);
    gone.cluster.halt().await;
    rig.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn streams_stay_open_while_every_node_changes_its_certificate_and_new_ones_use_it() {
    let mut rig = Rig::three_on_loopback().await;
    for round in 0..2 {
        for node in rig.nodes.values() {
            let (chain, key) = rig.ca.issue(&identity(node.id, node.role));
            let renewed = node.tls.prepare_renewal(&chain, &key).unwrap();
            let shown = async || RawPeer::connect(&node.address, node.id, &rig.ca, None).await.certificate();
            let der = CertificateDer::from_pem_slice(chain.as_bytes()).unwrap().to_vec();
            assert_ne!(shown().await, der, "it is not in use yet");
            node.tls.activate(renewed);
            assert_eq!(shown().await, der);
            let key = format!("round-{round}-{}", node.id);
            assert_matches!(commit(&node.cluster, put(&key, "1")).await, Ok(CommandEffect::Label(_)));
        }
    }
    // A restarted node opens new streams to all peers.
    let follower = rig.follower().await;
    let stopped = rig.crash(follower).await;
    rig.restart(stopped).await;
    eventually("the node that came back has what was written", || {
        let state = rig.node(follower.0).local_state();
        label(&state, "round-1-3").map(drop)
    })
    .await;
    rig.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn certificate_with_wrong_identity_or_ca_is_rejected() {
    let rig = Rig::on_loopback(tuning(), Disk::memory()).await;
    let node = &rig.nodes[&NodeId(1)];
    let (chain, key) = rig.ca.issue(&identity(NodeId(2), NodeRole::Voter));
    assert!(matches!(node.tls.prepare_renewal(&chain, &key), Err(PeerTlsError::OtherIdentity { .. })));
    let (chain, key) = TestCa::new().issue(&identity(NodeId(1), NodeRole::Voter));
    assert!(matches!(node.tls.prepare_renewal(&chain, &key), Err(PeerTlsError::Unusable(_))));
    let (chain, _) = rig.ca.issue(&identity(NodeId(1), NodeRole::Voter));
    assert!(matches!(node.tls.prepare_renewal(&chain, &key), Err(PeerTlsError::Unusable(_))), "another key");
    rig.stop().await;
}
