//! Which nodes are admitted with which token, and what the realm stores about it.

use super::*;
use crate::host::env::SystemEntropy;
use crate::host::fake_consensus::FakeConsensus;
use crate::keys::bootstrap::RealmBootstrap;
use crate::keys::keyring::WrapKey;
use crate::keys::node_keys::NewKeys;
use crate::keys::rotation::KeyRotation;
use passquorum_domain::authentication::email_code::SealedEmail;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::types::ids::EmailId;
use passquorum_domain::types::time::Timestamp;
use passquorum_raft::PeerIdentity;
use rustls_pki_types::CertificateDer;
use rustls_pki_types::pem::PemObject as _;
use std::assert_matches;
use std::sync::atomic::{AtomicU64, Ordering};

struct NoMember;

#[async_methods]
impl LearnerMembership for NoMember {
    async fn add_learner(&self, _: NodeId, _: &str) -> Result<(), MembershipError> {
        Err(MembershipError::Propose(ProposeError::NoQuorum))
    }
}

struct SetClock(AtomicU64);

impl Clock for SetClock {
    fn now(&self) -> Timestamp {
        Timestamp(self.0.load(Ordering::Relaxed))
    }
}

struct World {
    admission: RealmAdmission,
    cluster: Arc<FakeConsensus>,
    clock: Arc<SetClock>,
    /// The key that opens the first node's wraps.
    own: WrapKey,
}

fn node(wrap: &WrapKey) -> NewNode {
    NewNode {
        name: "two".to_owned(),
        cluster_address: "10.0.0.2:7400".to_owned(),
        site_url: "https://two.example:8443".to_owned(),
        wrap_key: wrap.public_key().to_bytes(),
    }
}

async fn world() -> World {
    let entropy: Arc<dyn Entropy> = Arc::new(SystemEntropy);
    let clock = Arc::new(SetClock(AtomicU64::new(1_800_000_000_000)));
    let keys = NewKeys::generate(&SystemEntropy).unwrap();
    let first = node(&keys.wrap);
    let bootstrap =
        RealmBootstrap::prepare(&keys, None, first, RealmConfig::empty(), clock.as_ref(), &entropy).unwrap();
    let cluster = Arc::new(FakeConsensus::default());
    assert_eq!(cluster.propose(bootstrap.command).await, Ok(Ok(CommandEffect::Admitted(NodeId(1)))));
    let keyring = Arc::new(bootstrap.keyring);
    let certifier = RealmCertifier {
        keyring: Arc::clone(&keyring),
        clock: Arc::clone(&clock) as _,
        entropy: Arc::clone(&entropy),
    };
    let admission = RealmAdmission {
        consensus: Arc::clone(&cluster) as _,
        keyring,
        certifier: Arc::new(certifier),
        learners: Arc::new(NoMember),
        clock: Arc::clone(&clock) as _,
        entropy,
    };
    World { admission, cluster, clock, own: keys.wrap }
}

fn request(token: &str) -> (JoinRequest, NewKeys) {
    let keys = NewKeys::generate(&SystemEntropy).unwrap();
    let csr = keys.signing_request().unwrap();
    (JoinRequest { token: token.to_owned(), node: node(&keys.wrap), csr, zone: None, dmz_only: false }, keys)
}

async fn token(world: &World, role: NodeRole) -> String {
    let actor = Actor::LocalOperator(NodeId(1));
    world.admission.create_join_token(actor, role, Span::hours(1)).await.unwrap()
}

#[tokio::test]
async fn an_api_token_commits_with_its_audited_details_and_its_alert() {
    let world = world().await;
    let actor = Actor::LocalOperator(NodeId(1));
    let scopes = [ApiScope::Read].into();
    let id = EmailId(uuid::Uuid::nil());
    let content = world.admission.keyring.seal(KeyPurpose::Mail, id.0.as_bytes(), b"{}").unwrap();
    let alerts = PromisedEmails { subject: None, emails: vec![SealedEmail { id, content }] };
    world.admission.create_api_token(actor, "ci", scopes, None, alerts).await.unwrap();
    let state = world.cluster.local_state();
    assert!(state.email(id).is_some());
    let made = state.audit().nth_back(1).unwrap().detail.as_ref().unwrap();
    let note = world.admission.keyring.open(KeyPurpose::AuditDetail, &[], made).unwrap();
    assert_eq!(note.as_slice(), b"ci; scopes: read; never ends");
}

#[tokio::test]
async fn replacement_inherits_the_replaced_nodes_role() {
    let world = world().await;
    let actor = || Actor::LocalOperator(NodeId(1));
    let lifetime = Span::hours(1);
    let token = world.admission.create_replacement_token(actor(), NodeId(1), lifetime).await.unwrap();
    let grant = world.admission.admit(request(&token).0, FeatureLevel::CURRENT).await.unwrap();
    assert_eq!((grant.node, grant.role), (NodeId(2), NodeRole::Voter));
    let replacements: Vec<_> = world.cluster.local_state().replacements().collect();
    let id = JoinTokenText::parse(&token).unwrap().id;
    assert_eq!(replacements, [(NodeId(1), id, Some(NodeId(2)))]);
    let unknown_node = world.admission.create_replacement_token(actor(), NodeId(9), lifetime).await;
    assert_eq!(unknown_node, Err(MembershipError::NoSuchNode(NodeId(9)).into()));
}

#[tokio::test]
async fn a_token_admits_one_node_which_can_then_open_what_the_realm_seals() {
    let world = world().await;
    let token = token(&world, NodeRole::Voter).await;
    let (request, keys) = request(&token);
    let grant = world.admission.admit(request.clone(), FeatureLevel::CURRENT).await.unwrap();
    assert_eq!((grant.node, grant.role), (NodeId(2), NodeRole::Voter));
    let certificate = CertificateDer::from_pem_slice(grant.certificate.as_bytes()).unwrap();
    let identity = PeerIdentity::from_certificate(&certificate).unwrap();
    assert_eq!((identity.realm, identity.node, identity.role), (grant.realm, NodeId(2), NodeRole::Voter));
    let state = world.cluster.local_state();
    let until = crate::keys::ca::validity_of(&certificate).unwrap().until;
    assert_eq!(state.certificate_expiry(NodeId(2)), Some(until));
    let joined = Keyring::empty(Arc::new(SystemEntropy));
    joined.load_wrap(&keys.wrap, grant.realm, state.key_wrap(NodeId(2)).unwrap(), 1).unwrap();
    let sealed = world.admission.keyring.seal(KeyPurpose::Profile, b"", b"clear").unwrap();
    assert_eq!(joined.open(KeyPurpose::Profile, b"", &sealed).unwrap().as_slice(), b"clear");
    assert_eq!(
        world.admission.admit(request, FeatureLevel::CURRENT).await.unwrap_err(),
        AdmissionError::TokenInvalid
    );
}

#[tokio::test(start_paused = true)]
async fn a_node_that_comes_in_the_middle_of_a_rotation_waits_for_the_new_keys() {
    let world = world().await;
    let token = token(&world, NodeRole::Voter).await;
    let care = KeyRotation {
        consensus: Arc::clone(&world.cluster) as _,
        keyring: Arc::clone(&world.admission.keyring),
        clock: Arc::clone(&world.clock) as _,
        entropy: Arc::new(SystemEntropy),
    };
    assert_eq!(care.rotate(Actor::Realm).await.unwrap(), 2);
    let (request, _) = request(&token);
    let behind = world.admission.admit(request.clone(), FeatureLevel::CURRENT).await;
    assert_eq!(behind.unwrap_err(), ProposeError::Busy.into(), "the keys do not arrive");

    let state = world.cluster.local_state();
    let realm = state.realm().unwrap().id;
    let wrap = state.key_wrap(NodeId(1)).unwrap();
    let keyring = &world.admission.keyring;
    let arrival = async { keyring.load_wrap(&world.own, realm, wrap, 1) };
    let (admitted, arrived) = tokio::join!(world.admission.admit(request, FeatureLevel::CURRENT), arrival);
    arrived.unwrap();
    let grant = admitted.unwrap();
    assert_eq!(world.cluster.local_state().key_wrap(grant.node).unwrap().generation, 2);
}

#[tokio::test]
async fn a_dmz_learner_gets_no_key() {
    let world = world().await;
    let token = token(&world, NodeRole::DmzLearner).await;
    let grant = world.admission.admit(request(&token).0, FeatureLevel::CURRENT).await.unwrap();
    assert_eq!(world.cluster.local_state().key_wrap(grant.node), None);
}

#[tokio::test]
async fn expired_foreign_and_malformed_tokens_are_refused_alike() {
    let world = world().await;
    let good = token(&world, NodeRole::Voter).await;
    let mut other_secret = JoinTokenText::parse(&good).unwrap();
    other_secret.secret = TokenSecret::generate(&SystemEntropy);
    let mut unknown = JoinTokenText::parse(&good).unwrap();
    unknown.id = JoinTokenId(uuid::Uuid::from_u128(1));
    for bad in ["", "pq1.x", &other_secret.reveal(), &unknown.reveal()] {
        assert_eq!(
            world.admission.admit(request(bad).0, FeatureLevel::CURRENT).await.unwrap_err(),
            AdmissionError::TokenInvalid
        );
    }
    world.clock.0.fetch_add(Span::hours(1).0, Ordering::Relaxed);
    assert_eq!(
        world.admission.admit(request(&good).0, FeatureLevel::CURRENT).await.unwrap_err(),
        AdmissionError::TokenInvalid
    );
}

#[tokio::test]
async fn a_program_that_is_too_old_for_the_realm_is_refused_and_its_token_stays_good() {
    let world = world().await;
    let token = token(&world, NodeRole::SiteLearner).await;
    let from = FeatureLevel::START;
    let polled_nodes = vec![NodeId(1)];
    let raise = Action::RaiseLevel { from, to: from.next(), confirmed_nodes: polled_nodes };
    world.admission.propose(Actor::Realm, raise).await.unwrap().unwrap();
    let refused = world.admission.admit(request(&token).0, FeatureLevel::START).await.unwrap_err();
    assert_eq!(refused.code().as_str(), "PQ-PROGRAM-TOO-OLD");
    let unknown_token = world.admission.admit(request("x").0, FeatureLevel::START).await.unwrap_err();
    assert_eq!(unknown_token, AdmissionError::TokenInvalid, "without a token the caller learns nothing");
    world.admission.admit(request(&token).0, FeatureLevel::CURRENT).await.unwrap();
}

#[tokio::test]
async fn a_bad_request_is_named_and_does_not_use_the_token_up() {
    let world = world().await;
    let token = token(&world, NodeRole::Voter).await;
    type Change = fn(&mut JoinRequest);
    let changes: [(&str, Change); 6] = [
        ("token", |request| request.dmz_only = true),
        ("csr", |request| request.csr = "no PEM".to_owned()),
        ("node.name", |request| request.node.name = String::new()),
        ("node.cluster_address", |request| request.node.cluster_address = "x".to_owned()),
        ("node.site_url", |request| request.node.site_url = "http://x".to_owned()),
        ("node.wrap_key", |request| request.node.wrap_key = [0; 32]),
    ];
    for (field, change) in changes {
        let (mut request, _) = request(&token);
        change(&mut request);
        let error = world.admission.admit(request, FeatureLevel::CURRENT).await.unwrap_err();
        assert_matches!(&error, AdmissionError::BadRequest { field: named, .. } if *named == field,
            "{error}");
    }
    world.admission.admit(request(&token).0, FeatureLevel::CURRENT).await.unwrap();
}
