//! Tests of the webhook duty with real servers that follow instructions: what arrives, in which order, how often, and
//! with which id.

mod backlog;
mod receiver;

use super::*;
use crate::host::env::{SystemClock, SystemEntropy};
use crate::host::fake_consensus::FakeConsensus;
use crate::host::shutdown::{self, ShutdownTrigger};
use crate::http::connection;
use crate::keys::bootstrap::RealmBootstrap;
use crate::keys::node_keys::NewKeys;
use axum::Router;
use axum::body::Bytes;
use axum::response::IntoResponse as _;
use axum::routing::post;
use backlog::MemoryHistory;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use hmac::{Hmac, KeyInit as _, Mac as _};
use http::{HeaderMap, header};
use passquorum_async_methods::async_methods;
use passquorum_domain::config::{ConfigChange, GeneralSettings, RealmConfig};
use passquorum_domain::ports::{ClusterStatus, Consistency, LeaderRead, ProposeError, ReadError, Vault as _};
use passquorum_domain::state::audit::{AuditEvent, AuditRecord, Site, verify_chain};
use passquorum_domain::state::command::NewNode;
use passquorum_domain::state::outcome::CommandOutcome;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::webhook::{EventGroup, RecordFormat, SigningKey};
use passquorum_sites_engine::census::logon_names::NamesByHash;
use receiver::{Does, Siem};
use serde::Deserialize;
use std::assert_matches;
use std::collections::{BTreeSet, VecDeque};
use std::future::pending;
use std::sync::Mutex;
use std::sync::atomic::{AtomicU32, Ordering};
use tokio::net::TcpListener;
use tokio::sync::Notify;
use tokio::sync::mpsc::{self, UnboundedReceiver, UnboundedSender};

const ONE: NodeId = NodeId(1);
const OTHER: NodeId = NodeId(2);
const SECRET: &str = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
const SOON: Duration = Duration::from_secs(30);

async fn soon<T>(coming: impl Future<Output = T>) -> T {
    timeout(SOON, coming).await.expect("it did not come")
}

/// A cluster of one node that publishes each new state. The test decides whether its leader is confirmed.
struct Cluster {
    alone: FakeConsensus,
    states: watch::Sender<Arc<RealmState>>,
    confirmed: watch::Sender<Option<u64>>,
    refused: watch::Sender<u32>,
}

#[async_methods]
impl Consensus for Cluster {
    async fn propose(&self, command: Command) -> Result<CommandOutcome, ProposeError> {
        let outcome = self.alone.propose(command).await;
        self.states.send_replace(self.alone.local_state());
        outcome
    }

    async fn read(&self, consistency: Consistency) -> Result<Arc<RealmState>, ReadError> {
        self.alone.read(consistency).await
    }

    fn local_state(&self) -> Arc<RealmState> {
        self.alone.local_state()
    }

    fn node_id(&self) -> NodeId {
        ONE
    }

    fn status(&self) -> ClusterStatus {
        self.alone.status()
    }
}

#[async_methods]
impl LeaderReads for Cluster {
    async fn read_as_leader(&self) -> Result<LeaderRead, ReadError> {
        let confirmed = *self.confirmed.borrow();
        let Some(term) = confirmed else {
            self.refused.send_modify(|times| *times += 1);
            return Err(ReadError::NoQuorum);
        };
        Ok(LeaderRead { term, index: 1, state: self.alone.local_state() })
    }
}

struct NoNames;

#[async_methods]
impl LogonNames for NoNames {
    async fn resolve(&self, _: BTreeSet<KeyedHash>) -> NamesByHash {
        NamesByHash::new()
    }
}

struct World {
    cluster: Arc<Cluster>,
    history: Arc<MemoryHistory>,
    leads: watch::Sender<Leadership>,
    _duty: JoinSet<()>,
}

impl World {
    /// A realm whose node leads in term 1, with a webhook for each server.
    async fn with_webhooks(servers: &[&Siem]) -> Self {
        let entropy: Arc<dyn Entropy> = Arc::new(SystemEntropy);
        let keys = NewKeys::generate(&SystemEntropy).unwrap();
        let first = NewNode {
            name: "one".to_owned(),
            cluster_address: "10.0.0.1:7400".to_owned(),
            site_url: "https://one.example".to_owned(),
            wrap_key: keys.wrap.public_key().to_bytes(),
        };
        let bootstrap =
            RealmBootstrap::prepare(&keys, None, first, RealmConfig::empty(), &SystemClock, &entropy)
                .unwrap();
        let alone = FakeConsensus::default();
        alone.propose(bootstrap.command).await.unwrap().unwrap();
        alone.upgrade().await;
        let (states, seen) = watch::channel(alone.local_state());
        let confirmed = watch::Sender::new(Some(1));
        let refused = watch::Sender::new(0);
        let cluster = Arc::new(Cluster { alone, states, confirmed, refused });
        let (leads, leadership) = watch::channel(Leadership { leader: Some(ONE), term: 1 });
        let webhooks = servers.iter().map(|siem| {
            let id = siem.webhook;
            let url = siem.url.parse().unwrap();
            let key = SigningKey::parse(SECRET).unwrap();
            let context = Webhook::context(id, &url);
            let secret = bootstrap.keyring.seal(KeyPurpose::Webhook, &context, key.as_bytes()).unwrap();
            let mut webhook = Webhook {
                secret,
                events: [siem.events].into(),
                format: siem.format,
                ..Webhook::new(id, id.to_string(), url)
            };
            if siem.credential == Some("key") {
                webhook.token_url = siem.url.replace("/in?", "/token?").parse().ok();
                webhook.token_client = "pq".to_owned();
            }
            let seal = |clear: &str| {
                bootstrap.keyring.seal(KeyPurpose::Webhook, &webhook.credential_context(), clear.as_bytes())
            };
            Webhook { credential: siem.credential.map(|clear| seal(clear).unwrap()), ..webhook }
        });
        let general = GeneralSettings { webhooks: webhooks.collect(), ..RealmConfig::empty().general };
        let keyring = Arc::new(bootstrap.keyring);
        let history = Arc::new(MemoryHistory::new(Arc::clone(&cluster), Arc::clone(&keyring)));
        let messenger = WebhookSender {
            node: ONE,
            leadership,
            states: seen,
            reads: Arc::clone(&cluster) as _,
            consensus: Arc::clone(&cluster) as _,
            keyring,
            history: Arc::clone(&history) as _,
            clock: Arc::new(SystemClock),
            entropy,
            names: Arc::new(NoNames),
            services: NetworkServices::default(),
            timing: WebhookTiming {
                batch_delay: Duration::from_millis(1),
                request_timeout: SOON * 2,
                initial_backoff: Duration::from_millis(1),
                max_backoff: Duration::from_millis(2),
                gone_backoff: Duration::from_millis(2),
            },
        };
        let mut duty = JoinSet::new();
        duty.spawn(messenger.run());
        let world = Self { cluster, history, leads, _duty: duty };
        let base = world.cluster.local_state().config().unwrap().revision;
        world.act(Action::change_config(base, ConfigChange::SetGeneral(general))).await;
        world
    }

    async fn act(&self, action: Action) {
        let at = SystemClock.now();
        let request = RequestId::internal(at, random_uuid(&SystemEntropy));
        let command = Command { request, at, actor: Actor::Realm, detail: None, action };
        self.cluster.propose(command).await.unwrap().unwrap();
    }

    /// Adds records to the audit and returns the number of the last one.
    async fn record(&self, times: u64) -> u64 {
        for _ in 0..times {
            let event = AuditEvent::SignedIn(Site::SelfService);
            self.act(Action::Record { event, subject: None }).await;
        }
        self.cluster.local_state().totals().audit_seq
    }

    async fn progress(&self, of: &Siem, is_so: impl Fn(&WebhookProgress) -> bool) -> WebhookProgress {
        let mut states = self.cluster.states.subscribe();
        let state =
            soon(states.wait_for(|state| is_so(state.webhook_progress(of.webhook).unwrap()))).await.unwrap();
        state.webhook_progress(of.webhook).unwrap().clone()
    }
}

#[tokio::test]
async fn every_record_comes_once_and_in_order_and_telling_adds_none() {
    let mut siem = Siem::start(1, &[]).await;
    let world = World::with_webhooks(&[&siem]).await;
    let last = world.record(250).await;
    let records = siem.records(last).await;
    assert_matches!(records[0].event, AuditEvent::ConfigChanged(_), "the change that made it comes first");
    assert_eq!((verify_chain(&records), records.len()), (Ok(()), 251));
    let progress = world.progress(&siem, |progress| progress.position == last).await;
    assert!(progress.delivered_at.is_some() && progress.failure.is_none());
    assert_eq!(world.cluster.local_state().totals().audit_seq, last);
}

#[tokio::test]
async fn rejected_batch_is_resent_first_and_unchanged() {
    let refusals = [503, 302, 500].map(Does::Answer);
    let mut siem = Siem::start(1, &refusals).await;
    let world = World::with_webhooks(&[&siem]).await;
    let first = siem.next().await;
    let last = world.record(5).await;
    for _ in 1..=refusals.len() {
        assert_eq!(siem.next().await, first, "the same records under the same id");
    }
    let rest = siem.next().await;
    assert_ne!(rest.id, first.id);
    let taken = first.batch().records;
    let rest = rest.batch().records;
    assert_eq!(rest[0].seq, taken.last().unwrap().seq + 1);
    let progress = world.progress(&siem, |progress| progress.position == last).await;
    let failure = progress.failure.unwrap();
    assert_eq!((failure.error, failure.over_at.is_some()), (WebhookError::HttpStatus(500), true));
}

#[test]
fn a_receiver_is_left_alone_for_as_long_as_it_says() {
    let timing = WebhookTiming::default();
    let after = |status, expected| {
        let error = WebhookSendError::Status(status, Some(Duration::from_secs(expected)));
        timing.retry_delay(3, &error).as_secs()
    };
    assert_eq!(timing.retry_delay(3, &WebhookSendError::Timeout).as_secs(), 8);
    assert_eq!(after(StatusCode::SERVICE_UNAVAILABLE, 1), 8, "never sooner than without a Retry-After");
    assert_eq!(after(StatusCode::TOO_MANY_REQUESTS, 600), 600);
    assert_eq!(after(StatusCode::GONE, 1), 3600);
}

#[tokio::test]
async fn hanging_webhook_does_not_block_others() {
    let mut hanging = Siem::start(1, &[Does::Hang]).await;
    let mut siem = Siem::start(2, &[]).await;
    let world = World::with_webhooks(&[&hanging, &siem]).await;
    hanging.next().await;
    let last = world.record(150).await;
    assert_eq!(siem.records(last).await.last().unwrap().seq, last);
    assert!(hanging.received.try_recv().is_err(), "and gets one message at a time");
}

#[tokio::test]
async fn next_leader_resumes_delivery_at_the_same_position() {
    let mut siem = Siem::start(1, &[Does::Hang]).await;
    let world = World::with_webhooks(&[&siem]).await;
    let first = siem.next().await;
    world.leads.send(Leadership { leader: Some(OTHER), term: 2 }).unwrap();
    soon(siem.left.recv()).await.unwrap();
    world.cluster.confirmed.send_replace(None);
    world.leads.send(Leadership { leader: Some(ONE), term: 3 }).unwrap();
    let last = world.record(3).await;
    let mut refused = world.cluster.refused.subscribe();
    soon(refused.wait_for(|times| *times > 2)).await.unwrap();
    assert!(siem.received.try_recv().is_err(), "no quorum confirms that it leads");
    world.cluster.confirmed.send_replace(Some(3));
    let records = siem.records(last).await;
    assert_eq!(records[0], first.batch().records[0]);
    assert_eq!((verify_chain(&records), records.last().unwrap().seq), (Ok(()), last));
}

#[tokio::test]
async fn one_over_which_two_leaders_ended_is_left_alone_and_every_node_knows() {
    let mut siem = Siem::start(1, &[Does::Hang, Does::Hang]).await;
    let world = World::with_webhooks(&[&siem]).await;
    for term in [3, 5] {
        siem.next().await;
        world.leads.send(Leadership { leader: Some(OTHER), term: term - 1 }).unwrap();
        soon(siem.left.recv()).await.unwrap();
        world.cluster.confirmed.send_replace(Some(term));
        world.leads.send(Leadership { leader: Some(ONE), term }).unwrap();
    }
    let progress = world.progress(&siem, |progress| progress.failure.is_some()).await;
    assert_eq!(progress.failure.unwrap().error, WebhookError::Suspended);
    assert!(siem.received.try_recv().is_err());
}

#[tokio::test]
async fn records_delivered_by_another_leader_are_not_resent() {
    let mut siem = Siem::start(1, &[Does::Wait]).await;
    let world = World::with_webhooks(&[&siem]).await;
    siem.next().await;
    let theirs = world.record(5).await;
    let from = world.cluster.local_state().webhook_progress(siem.webhook).unwrap().position;
    let step = WebhookStep::Delivered { to: theirs };
    world.act(Action::MoveWebhook { webhook: siem.webhook, from, step }).await;
    // The step of this node comes too late and is refused.
    siem.may.notify_one();
    let last = world.record(3).await;
    let records = siem.records(last).await;
    assert_eq!((verify_chain(&records), records[0].seq), (Ok(()), theirs + 1));
    world.progress(&siem, |progress| progress.position == last).await;
}

#[test]
fn backoff_grows_up_to_the_maximum() {
    let pauses = [1, 2, 3, 5, 6, 99]
        .map(|failures| WebhookTiming::default().retry_delay(failures, &WebhookSendError::Timeout).as_secs());
    assert_eq!(pauses, [2, 4, 8, 32, 60, 60]);
}

#[tokio::test]
async fn a_server_gets_its_header_or_a_token_that_is_renewed_when_it_refuses_one() {
    let mut splunk = Siem { credential: Some("Splunk 1234"), ..Siem::start(1, &[]).await };
    let mut sentinel = Siem { credential: Some("key"), ..Siem::start(2, &[Does::Answer(401)]).await };
    let world = World::with_webhooks(&[&splunk, &sentinel]).await;
    assert_eq!(splunk.next().await.authorization, "Splunk 1234");
    let refused = sentinel.next().await;
    let taken = sentinel.next().await;
    world.record(1).await;
    let later = sentinel.next().await;
    assert_eq!([refused, taken, later].map(|one| one.authorization), ["Bearer t0", "Bearer t1", "Bearer t1"]);
}

#[tokio::test]
async fn a_removed_webhook_gets_its_remaining_records_and_that_of_its_removal() {
    let mut siem = Siem::start(1, &[Does::Hang]).await;
    let world = World::with_webhooks(&[&siem]).await;
    siem.next().await;
    let last = world.record(2).await;
    let base = world.cluster.local_state().config().unwrap().revision;
    world.act(Action::change_config(base, ConfigChange::SetGeneral(RealmConfig::empty().general))).await;
    world.record(1).await;
    let records = siem.records(last + 1).await;
    assert_eq!((verify_chain(&records), records.len()), (Ok(()), 4));
    assert_matches!(records[3].event, AuditEvent::ConfigChanged(_));
}
