//! A node's renewals in a simulated realm: a CA and a few switches.

use super::*;
use crate::host::env::{SystemClock, SystemEntropy};
use crate::host::key_protection::KeyProtection;
use crate::host::shutdown;
use crate::keys::ca::{CertificateAuthority, NewCa, verify};
use crate::keys::node_keys::{NewKeys, NodeKeys};
use passquorum_domain::ports::ProposeError;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::ids::{NodeId, RealmId};
use passquorum_raft::PeerIdentity;
use std::assert_matches;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use tokio::sync::watch;

const DAY: Span = Span::hours(24);
const IDENTITY: PeerIdentity = PeerIdentity {
    realm: RealmId(uuid::Uuid::from_u128(1)),
    epoch: 1,
    node: NodeId(4),
    role: NodeRole::DmzLearner,
};

struct SetClock(AtomicU64);

impl Clock for SetClock {
    fn now(&self) -> Timestamp {
        Timestamp(self.0.load(Ordering::SeqCst))
    }
}

/// Signs for 90 days from `now`, and counts the requests.
struct Source {
    ca: CertificateAuthority,
    /// The host's time when the test began. TLS reads the host's clock itself, so this cannot be any time.
    now: Timestamp,
    requests: watch::Sender<u32>,
    has_quorum: AtomicBool,
    clock_is_fit: AtomicBool,
    role: watch::Sender<NodeRole>,
}

impl Source {
    fn of(authority: &NewCa) -> Arc<Self> {
        Arc::new(Self {
            ca: CertificateAuthority::open(&authority.certificate, &authority.key).unwrap(),
            now: SystemClock.now(),
            requests: watch::Sender::new(0),
            has_quorum: AtomicBool::new(true),
            clock_is_fit: AtomicBool::new(true),
            role: watch::Sender::new(IDENTITY.role),
        })
    }
}

#[async_methods]
impl CertificateSource for Source {
    async fn renew_certificate(&self, csr: String, _: Actor) -> Result<String, MembershipError> {
        self.requests.send_modify(|requests| *requests += 1);
        if !self.has_quorum.load(Ordering::SeqCst) {
            return Err(ProposeError::NoQuorum.into());
        }
        self.sign_locally(&csr)
    }

    fn sign_locally(&self, csr: &str) -> Result<String, MembershipError> {
        let validity = ValidityPeriod::with_lifetime(self.now, Span::hours(24 * 90));
        Ok(self.ca.sign(csr, &IDENTITY, &[], [7; 16], validity).unwrap())
    }

    fn reissue_ca(&self) -> Result<String, MembershipError> {
        Ok(self.ca.reissue(IDENTITY.realm, self.now, [9; 16]).unwrap())
    }

    async fn confirm_ca(&self, _: u64) -> Result<(), MembershipError> {
        Ok(())
    }

    fn state(&self) -> Arc<RealmState> {
        Arc::default()
    }

    fn registered_role(&self) -> Option<NodeRole> {
        Some(*self.role.borrow())
    }

    fn leadership(&self) -> Leadership {
        Leadership { leader: Some(NodeId(1)), term: 1 }
    }

    fn is_clock_in_sync(&self) -> bool {
        self.clock_is_fit.load(Ordering::SeqCst)
    }
}

struct World {
    _kept: tempfile::TempDir,
    folder: KeyFolder,
    renewal: Arc<CertificateRenewer>,
    source: Arc<Source>,
    clock: Arc<SetClock>,
}

/// A node whose certificate became valid 70 days ago and expires in 20 days.
fn world() -> World {
    world_since(SystemClock.now().minus(Span::hours(24 * 100)))
}

/// The same node in a realm that was created at this time by its clocks.
fn world_since(made: Timestamp) -> World {
    let now = SystemClock.now();
    let kept = tempfile::tempdir().unwrap();
    let folder = KeyFolder {
        path: kept.path().to_owned(),
        protection: KeyProtection::unencrypted(Arc::new(SystemEntropy)),
    };
    let new = NewCa::create(IDENTITY.realm, made).unwrap();
    let authority = CertificateAuthority::open(&new.certificate, &new.key).unwrap();
    let keys = NewKeys::generate(&SystemEntropy).unwrap();
    let validity = ValidityPeriod { from: now.minus(Span(70 * DAY.0)), until: now.plus(Span(20 * DAY.0)) };
    let csr = keys.signing_request().unwrap();
    let certificate = authority.sign(&csr, &IDENTITY, &[], [1; 16], validity).unwrap();
    let keys = keys.save(&folder, &certificate, &new.certificate).unwrap();
    let chain = keys.tls.chain(&keys.ca_certificate);
    let peers =
        PeerTls::new(&chain, &keys.tls.key, &keys.ca_certificate, IDENTITY.realm, IDENTITY.epoch).unwrap();
    let source = Source::of(&new);
    let clock = Arc::new(SetClock(AtomicU64::new(now.minus(Span(30 * DAY.0)).0)));
    let renewal = Arc::new(CertificateRenewer {
        folder: folder.clone(),
        trust: ArcSwap::from_pointee(keys.trust),
        source: Arc::clone(&source) as _,
        peers: Arc::new(peers),
        site: SiteTls::open(&chain, &keys.tls.key, None).unwrap(),
        clock: Arc::clone(&clock) as _,
        plan: Mutex::new(RenewalPlan::new(keys.tls.validity, &SystemEntropy)),
        saved_pair: ArcSwap::from_pointee(keys.tls),
    });
    World { _kept: kept, folder, renewal, source, clock }
}

impl World {
    fn on_disk(&self) -> NodeKeys {
        NodeKeys::load(&self.folder).unwrap()
    }
}

#[tokio::test(start_paused = true)]
async fn a_certificate_is_renewed_when_two_thirds_of_its_life_are_over_and_not_before() {
    let world = world();
    let before = world.on_disk();
    let mut requests = world.source.requests.subscribe();
    let (stopper, stop) = shutdown::channel();
    let running = tokio::spawn(Arc::clone(&world.renewal).run(Arc::new(SystemEntropy), stop));
    tokio::time::sleep(CHECK_INTERVAL * 20).await;
    assert_eq!(*requests.borrow(), 0, "40 of 90 days are over");

    world.source.has_quorum.store(false, Ordering::SeqCst);
    world.clock.0.store(world.source.now.0, Ordering::SeqCst);
    requests.wait_for(|requests| *requests == 2).await.unwrap();
    assert_eq!(world.on_disk().tls.certificate, before.tls.certificate, "a failure changes nothing");
    assert_eq!(world.renewal.site.validity().unwrap().until, before.tls.validity.until);

    world.source.has_quorum.store(true, Ordering::SeqCst);
    requests.wait_for(|requests| *requests == 3).await.unwrap();
    tokio::time::sleep(CHECK_INTERVAL * 100).await;
    assert_eq!(*requests.borrow(), 3, "the new one is valid for long");
    let after = world.on_disk();
    assert_ne!(after.tls.certificate, before.tls.certificate);
    assert_ne!(after.tls.key, before.tls.key, "the key is new too");
    assert!(after.tls.validity.until > before.tls.validity.until);
    assert_eq!(world.renewal.site.validity().unwrap().until, after.tls.validity.until);
    stopper.stop();
    running.await.unwrap();
}

#[tokio::test(start_paused = true)]
async fn temporary_certificate_covers_expiry_without_a_leader() {
    let world = world();
    let before = world.on_disk();
    world.source.has_quorum.store(false, Ordering::SeqCst);
    world.clock.0.store(before.tls.validity.until.0, Ordering::SeqCst);
    let mut requests = world.source.requests.subscribe();
    let (stopper, stop) = shutdown::channel();
    let running = tokio::spawn(Arc::clone(&world.renewal).run(Arc::new(SystemEntropy), stop));
    requests.wait_for(|requests| *requests == 2).await.unwrap();
    assert!(
        world.renewal.site.validity().unwrap().until > before.tls.validity.until,
        "peers accept it again"
    );
    assert_eq!(world.on_disk().tls.certificate, before.tls.certificate, "the realm knows of no other");

    world.source.has_quorum.store(true, Ordering::SeqCst);
    requests.wait_for(|requests| *requests == 3).await.unwrap();
    tokio::time::sleep(CHECK_INTERVAL * 100).await;
    assert_eq!(*requests.borrow(), 3, "the realm's own is valid for long");
    assert_ne!(world.on_disk().tls.certificate, before.tls.certificate);
    stopper.stop();
    running.await.unwrap();
}

#[tokio::test(start_paused = true)]
async fn a_certificate_that_is_not_valid_yet_is_replaced_unless_this_clock_is_the_wrong_one() {
    let world = world();
    let before = world.on_disk();
    world.clock.0.store(before.tls.validity.from.minus(Span(30 * DAY.0)).0, Ordering::SeqCst);
    world.source.clock_is_fit.store(false, Ordering::SeqCst);
    let mut requests = world.source.requests.subscribe();
    let (stopper, stop) = shutdown::channel();
    let running = tokio::spawn(Arc::clone(&world.renewal).run(Arc::new(SystemEntropy), stop));
    tokio::time::sleep(CHECK_INTERVAL * 20).await;
    assert_eq!(*requests.borrow(), 0, "the other nodes have the right time");
    world.source.clock_is_fit.store(true, Ordering::SeqCst);
    requests.wait_for(|requests| *requests == 1).await.unwrap();
    stopper.stop();
    running.await.unwrap();
    assert_ne!(world.on_disk().tls.certificate, before.tls.certificate);
}

#[tokio::test(start_paused = true)]
async fn not_yet_valid_ca_is_reissued_compatibly() {
    let world = world_since(SystemClock.now().plus(Span::hours(24 * 365 * 11)));
    let now = world.source.now;
    world.clock.0.store(now.0, Ordering::SeqCst);
    let dates = |keys: &NodeKeys| validity_of_pem(&keys.ca_certificate).unwrap();
    let before = world.on_disk();
    assert!(now < dates(&before).from);
    let mut requests = world.source.requests.subscribe();
    let (stopper, stop) = shutdown::channel();
    let running = tokio::spawn(Arc::clone(&world.renewal).run(Arc::new(SystemEntropy), stop));
    requests.wait_for(|requests| *requests == 1).await.unwrap();
    stopper.stop();
    running.await.unwrap();
    let after = world.on_disk();
    assert!(dates(&after).from < now && now < dates(&after).until);
    for keys in [&before, &after] {
        verify(&keys.tls.certificate, &after.ca_certificate, now).unwrap();
    }
}

#[test]
fn shared_name_certificate_is_requested_once_per_leader() {
    let under = |leader, term| Leadership { leader, term };
    let no_leader = under(None, 4);
    let first = under(Some(NodeId(1)), 4);
    let second = under(Some(NodeId(2)), 5);
    assert!(!has_new_leader(no_leader, Leadership::default()));
    assert!(has_new_leader(first, Leadership::default()) && !has_new_leader(first, first));
    assert!(has_new_leader(second, first));
}

#[tokio::test]
async fn an_operator_gets_a_new_certificate_at_once_and_never_one_that_peers_would_refuse() {
    let world = world();
    let before = world.on_disk();
    let until = world.renewal.renew(&SystemEntropy, Actor::Realm).await.unwrap();
    assert_eq!(world.on_disk().tls.validity.until, until);
    let renewed = world.on_disk().tls.certificate.clone();
    assert_ne!(renewed, before.tls.certificate);

    let other = NewCa::create(IDENTITY.realm, SystemClock.now()).unwrap();
    let source = Source::of(&other);
    let misled = CertificateRenewer {
        folder: world.folder.clone(),
        trust: ArcSwap::new(world.renewal.trust.load_full()),
        saved_pair: ArcSwap::new(world.renewal.saved_pair.load_full()),
        source,
        peers: Arc::clone(&world.renewal.peers),
        site: Arc::clone(&world.renewal.site),
        clock: Arc::clone(&world.clock) as _,
        plan: Mutex::new(*world.renewal.plan.lock().await),
    };
    let refused = misled.renew(&SystemEntropy, Actor::Realm).await;
    assert_matches!(refused, Err(RenewalError::UnknownCa));
    assert_eq!(world.on_disk().tls.certificate, renewed);
}

#[test]
fn a_plan_falls_between_seventeen_thirtieths_and_two_thirds_of_the_life() {
    struct All(u8);
    impl Entropy for All {
        fn fill(&self, buffer: &mut [u8]) {
            buffer.fill(self.0);
        }
    }
    let validity = ValidityPeriod { from: Timestamp(0), until: Timestamp(90 * DAY.0) };
    assert_eq!(RenewalPlan::new(validity, &All(0)).due_at, Timestamp(60 * DAY.0));
    let earliest = RenewalPlan::new(validity, &All(255)).due_at;
    assert!(earliest > Timestamp(51 * DAY.0) && earliest < Timestamp(51 * DAY.0 + 60_000 * 60));
}

#[tokio::test(start_paused = true)]
async fn a_certificate_with_another_role_than_the_registry_is_renewed() {
    let world = world();
    world.source.role.send_replace(NodeRole::Voter);
    let (_trigger, stop) = shutdown::channel();
    tokio::spawn(Arc::clone(&world.renewal).run(Arc::new(SystemEntropy), stop));
    let mut requests = world.source.requests.subscribe();
    assert!(tokio::time::timeout(CHECK_INTERVAL, requests.changed()).await.is_ok());
}
