//! Tests of the email duty with simulated servers: which ones are tried, when an email is tried again, and what is
//! committed.

use super::*;
use crate::host::env::{SystemClock, SystemEntropy};
use crate::host::fake_consensus::FakeConsensus;
use crate::keys::bootstrap::RealmBootstrap;
use crate::keys::node_keys::NewKeys;
use passquorum_domain::email::{DeliveryAttempts, EmailState, SmtpSecurity};
use passquorum_domain::policy::scope::UserScope;
use passquorum_domain::ports::{LeaderRead, ReadError};
use passquorum_domain::state::command::NewNode;
use passquorum_domain::types::ids::{ConnectionId, PolicyId};
use passquorum_domain::types::language::Language;
use passquorum_sites_engine::configuration::default_policy;
use std::collections::BTreeMap;
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};

const ONE: NodeId = NodeId(1);
const TERM: u64 = 3;

/// The clock. Tests set it, and a slow server moves it on by the time that it takes.
#[derive(Default)]
struct Watch(AtomicU64);

impl Clock for Watch {
    fn now(&self) -> Timestamp {
        Timestamp(self.0.load(Ordering::Relaxed))
    }
}

struct Reads(Arc<FakeConsensus>);

#[async_methods]
impl LeaderReads for Reads {
    async fn read_as_leader(&self) -> Result<LeaderRead, ReadError> {
        Ok(LeaderRead { term: TERM, index: 1, state: self.0.local_state() })
    }
}

/// Servers by name, each with its answer. Records which ones were asked.
#[derive(Default)]
struct Servers {
    answers: BTreeMap<&'static str, SendOutcome>,
    /// The servers that answer late, and whether they have the whole email by then.
    slow: Mutex<Vec<(&'static str, Duration, bool)>>,
    clock: Arc<Watch>,
    attempts: Mutex<Vec<(String, String)>>,
    /// The sender of each attempt, and whether it had a logo.
    senders: Mutex<Vec<(String, bool)>>,
}

#[async_methods]
impl EmailTransport for Servers {
    async fn send(
        &self,
        server: &SmtpServer,
        _: Option<SmtpAccount<'_>>,
        settings: &EmailSettings,
        branding: &Branding,
        email: &EmailMessage,
        data_sent: &DataSentFlag,
    ) -> SendOutcome {
        self.attempts.lock().unwrap().push((server.host.clone(), email.message_id.clone()));
        self.senders.lock().unwrap().push((settings.sender.to_string(), branding.logo.is_some()));
        let slow = self.slow.lock().unwrap().iter().copied().find(|(host, ..)| *host == server.host);
        if let Some((_, after, has_mail)) = slow {
            if has_mail {
                data_sent.mark_sent();
            }
            sleep(after).await;
            self.clock.0.fetch_add(after.as_secs() * 1000, Ordering::Relaxed);
        }
        self.answers[server.host.as_str()].clone()
    }
}

struct World {
    postman: Arc<EmailSender>,
    cluster: Arc<FakeConsensus>,
    clock: Arc<Watch>,
    servers: Arc<Servers>,
    leads: watch::Sender<Leadership>,
}

impl World {
    async fn with(answers: &[(&'static str, SendOutcome)]) -> Self {
        let entropy: Arc<dyn Entropy> = Arc::new(SystemEntropy);
        let keys = NewKeys::generate(&SystemEntropy).unwrap();
        let first = NewNode {
            name: "one".to_owned(),
            cluster_address: "10.0.0.1:7400".to_owned(),
            site_url: "https://one.example".to_owned(),
            wrap_key: keys.wrap.public_key().to_bytes(),
        };
        let mut config = RealmConfig::empty();
        let server = |host: &str| SmtpServer {
            host: host.to_owned(),
            port: 25,
            security: SmtpSecurity::Starttls,
            authorities: String::new(),
            login: None,
        };
        config.general.email = Some(Box::new(EmailSettings {
            servers: answers.iter().map(|(host, _)| server(host)).collect(),
            sender: "realm@corp.example".parse().unwrap(),
            sender_name: "Realm".to_owned(),
            administrators: Vec::new(),
            language: Language::english(),
            texts: Vec::new(),
            max_per_minute: None,
            max_per_day: None,
        }));
        let bootstrap = RealmBootstrap::prepare(&keys, None, first, config, &SystemClock, &entropy).unwrap();
        let cluster = Arc::new(FakeConsensus::default());
        cluster.propose(bootstrap.command).await.unwrap().unwrap();
        cluster.upgrade().await;
        let clock = Arc::new(Watch(AtomicU64::new(SystemClock.now().0)));
        let answers = answers.iter().cloned().collect();
        let servers = Arc::new(Servers { answers, clock: Arc::clone(&clock), ..Servers::default() });
        let (leads, leadership) = watch::channel(Leadership { leader: Some(ONE), term: TERM });
        let (_, states) = watch::channel(cluster.local_state());
        let postman = Arc::new(EmailSender {
            node: ONE,
            leadership,
            states,
            reads: Arc::new(Reads(Arc::clone(&cluster))),
            consensus: Arc::clone(&cluster) as _,
            keyring: Arc::new(bootstrap.keyring),
            clock: Arc::clone(&clock) as _,
            entropy,
            transport: Arc::clone(&servers) as _,
        });
        Self { postman, cluster, clock, servers, leads }
    }

    async fn queue(&self, number: u128) -> EmailId {
        self.queue_for_policy(number, None).await
    }

    async fn queue_for_policy(&self, number: u128, policy: Option<PolicyId>) -> EmailId {
        let id = EmailId(uuid::Uuid::from_u128(number));
        let email = EmailMessage {
            to: "alice@corp.example".parse().unwrap(),
            message_id: format!("{number}@corp.example"),
            written_at: self.clock.now(),
            language: Language::english(),
            subject: "subject".to_owned(),
            text: "text".to_owned(),
            html: "html".to_owned(),
            policy,
        };
        let clear = serde_json::to_vec(&email).unwrap();
        let content = self.postman.keyring.seal(KeyPurpose::Mail, id.0.as_bytes(), &clear).unwrap();
        let not_after = self.clock.now().plus(Span::hours(1));
        self.postman.commit(Action::QueueMail { id, subject: None, content, not_after }).await.unwrap();
        id
    }

    /// One attempt at an email in its current state.
    async fn attempt(&self, id: EmailId) {
        let state = self.cluster.local_state();
        let permit = Arc::new(Semaphore::new(1)).acquire_owned().await.unwrap();
        let email = state.email(id).unwrap();
        if let Some(attempt) = self.postman.claim(TERM, email, permit).await {
            self.postman.attempt_delivery(email, state.config().unwrap(), attempt).await;
        }
    }

    fn result(&self, id: EmailId) -> Option<EmailResult> {
        match &self.cluster.local_state().email(id).unwrap().state {
            EmailState::Closed { result, .. } => Some(*result),
            EmailState::Waiting { .. } => None,
        }
    }

    fn slow_down(&self, host: &'static str, by: Duration, has_mail: bool) {
        self.servers.slow.lock().unwrap().push((host, by, has_mail));
    }

    /// Moves the clock on until the email is due, and returns how many seconds that took.
    fn wait_for(&self, id: EmailId) -> u64 {
        let state = self.cluster.local_state();
        let now = self.clock.now().0;
        let is_due = |at: &u64| state.email(id).unwrap().is_due(Timestamp(*at));
        let due = (now..now + Span::hours(1).0).step_by(1000).find(is_due).unwrap();
        self.clock.0.store(due, Ordering::Relaxed);
        (due - now) / 1000
    }

    fn attempted_hosts(&self) -> Vec<String> {
        self.servers.attempts.lock().unwrap().iter().map(|(host, _)| host.clone()).collect()
    }
}

fn later() -> SendOutcome {
    TransientError::new(EmailDeliveryError::Deferred(451), "later").into()
}

#[tokio::test]
async fn first_accepting_server_gets_the_email_once() {
    let world =
        World::with(&[("a", later()), ("b", SendOutcome::Accepted), ("c", SendOutcome::Accepted)]).await;
    let id = world.queue(1).await;
    world.attempt(id).await;
    assert_eq!(world.result(id), Some(EmailResult::Sent));
    assert_eq!(world.attempted_hosts(), ["a", "b"]);
    world.attempt(id).await;
    assert_eq!(world.attempted_hosts().len(), 2, "a mail that is closed is not sent again");
}

#[tokio::test]
async fn only_a_policys_emails_get_its_sender_and_logo() {
    let world = World::with(&[("a", SendOutcome::Accepted)]).await;
    let scope = UserScope {
        connection: ConnectionId(uuid::Uuid::nil()),
        allowed_groups: Vec::new(),
        allowed_ous: Vec::new(),
        denied_groups: Vec::new(),
        denied_ous: Vec::new(),
    };
    let mut policy = default_policy::build("Branch", scope, &SystemEntropy);
    policy.email.sender = "it@branch.example".parse().ok();
    policy.email.logo = Some(b"\xff\xd8\xff\xd9".to_vec().into());
    let own = world.queue_for_policy(1, Some(policy.id)).await;
    let of_removed_policy = world.queue_for_policy(2, Some(PolicyId(uuid::Uuid::nil()))).await;
    let state = world.cluster.local_state();
    let mut config = RealmConfig::clone(state.config().unwrap());
    config.policies.push(policy);
    for id in [own, of_removed_policy] {
        let permit = Arc::new(Semaphore::new(1)).acquire_owned().await.unwrap();
        let email = state.email(id).unwrap();
        let attempt = world.postman.claim(TERM, email, permit).await.unwrap();
        world.postman.attempt_delivery(email, &config, attempt).await;
    }
    let expected = [("it@branch.example".to_owned(), true), ("realm@corp.example".to_owned(), false)];
    assert_eq!(*world.servers.senders.lock().unwrap(), expected);
}

#[tokio::test]
async fn refusal_by_all_servers_is_final() {
    let world = World::with(&[("a", SendOutcome::Refused(550)), ("b", SendOutcome::Refused(554))]).await;
    let id = world.queue(1).await;
    world.attempt(id).await;
    assert_eq!(world.result(id), Some(EmailResult::Refused { code: 550 }));
    assert_eq!(world.attempted_hosts(), ["a", "b"]);
    assert_eq!(world.cluster.local_state().email(id).unwrap().content(), None);
}

#[tokio::test]
async fn refused_email_is_tried_on_the_next_server() {
    let gone = TransientError::new(EmailDeliveryError::Unreachable, "gone").into();
    let refused = Some(EmailResult::Refused { code: 550 });
    for (other, result) in
        [(SendOutcome::Accepted, Some(EmailResult::Sent)), (later(), None), (gone, refused)]
    {
        let world = World::with(&[("a", SendOutcome::Refused(550)), ("b", other)]).await;
        let id = world.queue(1).await;
        world.attempt(id).await;
        assert_eq!(
            (world.result(id), world.attempted_hosts()),
            (result, vec!["a".to_owned(), "b".to_owned()])
        );
    }
}

#[tokio::test(start_paused = true)]
async fn server_gets_ten_minutes_to_acknowledge_an_email() {
    let world = World::with(&[("a", SendOutcome::Accepted), ("b", SendOutcome::Accepted)]).await;
    world.slow_down("a", Duration::from_secs(9 * 60), true);
    let id = world.queue(1).await;
    world.attempt(id).await;
    assert_eq!((world.result(id), world.attempted_hosts()), (Some(EmailResult::Sent), vec!["a".to_owned()]));
}

#[tokio::test(start_paused = true)]
async fn unacknowledged_email_is_suspended_after_two_attempts() {
    let world = World::with(&[("a", SendOutcome::Accepted), ("b", SendOutcome::Accepted)]).await;
    world.slow_down("a", Duration::from_secs(60 * 60), true);
    let id = world.queue(1).await;
    for unfinished in [1, 2] {
        let started_at = world.clock.now();
        world.attempt(id).await;
        let email = world.cluster.local_state().email(id).unwrap().clone();
        assert_eq!(
            email.tries,
            DeliveryAttempts { unfinished, last_error: Some(EmailDeliveryError::Unanswered) }
        );
        assert!(!email.is_due(started_at.plus(Span::minutes(30))), "it is not repeated soon");
        world.clock.0.store(started_at.plus(Span::minutes(41)).0, Ordering::Relaxed);
    }
    assert!(world.cluster.local_state().email(id).unwrap().is_quarantined(world.clock.now()));
    assert_eq!(world.attempted_hosts(), ["a", "a"]);
}

#[tokio::test(start_paused = true)]
async fn a_slow_server_gives_way_to_the_next_and_the_last_one_has_time() {
    for (slow, expected_hosts) in [("a", vec!["a", "b"]), ("b", vec!["a", "b"])] {
        let world = World::with(&[("a", later()), ("b", SendOutcome::Accepted)]).await;
        world.slow_down(slow, Duration::from_secs(4 * 60), false);
        let id = world.queue(1).await;
        world.attempt(id).await;
        assert_eq!(
            (world.result(id), world.attempted_hosts()),
            (Some(EmailResult::Sent), expected_hosts.iter().map(ToString::to_string).collect())
        );
    }
}

#[tokio::test(start_paused = true)]
async fn slowly_deferred_email_is_retried_after_normal_backoff() {
    for has_mail in [false, true] {
        let world = World::with(&[("a", later())]).await;
        world.slow_down("a", Duration::from_secs(2 * 60), has_mail);
        let id = world.queue(1).await;
        for pause in [60, 120, 240] {
            world.attempt(id).await;
            assert_eq!(world.wait_for(id), pause, "the server has the mail: {has_mail}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn slow_deferral_leaves_other_servers_their_timeout() {
    let answers = [("a", later()), ("b", SendOutcome::Accepted), ("c", SendOutcome::Accepted)];
    // The second server is quick; or it is slow too, and has the whole email.
    for (seconds, has_mail) in [(1, false), (2 * 60, true)] {
        let world = World::with(&answers).await;
        world.slow_down("a", Duration::from_secs(2 * 60), true);
        world.slow_down("b", Duration::from_secs(seconds), has_mail);
        let id = world.queue(1).await;
        world.attempt(id).await;
        assert_eq!(world.result(id), Some(EmailResult::Sent), "the second takes {seconds} s");
        assert_eq!(world.attempted_hosts(), ["a", "b"], "the second takes {seconds} s");
    }
}

#[tokio::test]
async fn deferred_email_is_retried_with_backoff_until_expiry() {
    let world = World::with(&[("a", later())]).await;
    let id = world.queue(1).await;
    let started_at = world.clock.now();
    let mut pauses = Vec::new();
    for _ in 0..3 {
        world.attempt(id).await;
        pauses.push(world.wait_for(id));
    }
    assert_eq!(pauses, [60, 120, 240]);
    world.clock.0.store(started_at.plus(Span::hours(1)).0, Ordering::Relaxed);
    world.attempt(id).await;
    assert_eq!(world.attempted_hosts().len(), 3, "its time is over");
    assert!(world.cluster.local_state().is_sweep_due(world.clock.now()));
    world.postman.commit(Action::Sweep).await.unwrap();
    assert_eq!(world.result(id), Some(EmailResult::Expired));
}

#[tokio::test]
async fn every_node_knows_why_an_email_is_delayed() {
    let silent = TransientError::new(EmailDeliveryError::Timeout, "no answer").into();
    let world = World::with(&[("a", later()), ("b", silent)]).await;
    let id = world.queue(1).await;
    world.attempt(id).await;
    let tries = world.cluster.local_state().email(id).unwrap().tries;
    assert_eq!((tries.unfinished, tries.last_error), (0, Some(EmailDeliveryError::Timeout)));
}

#[tokio::test]
async fn email_suspected_of_crashing_a_leader_is_sent_alone() {
    let world = World::with(&[("a", SendOutcome::Accepted)]).await;
    let doubtful = world.queue(1).await;
    let until = world.clock.now().plus(QueuedEmail::ATTEMPT_TIMEOUT);
    world
        .postman
        .commit(Action::ClaimMail { id: doubtful, claim: EmailClaim { term: 1, until } })
        .await
        .unwrap();
    world.clock.0.store(until.0, Ordering::Relaxed);
    let semaphore = Arc::new(Semaphore::new(MAX_CONCURRENT_SENDS as usize));
    let other = Arc::clone(&semaphore).acquire_owned().await.unwrap();
    let round = tokio::spawn({
        let postman = Arc::clone(&world.postman);
        let semaphore = Arc::clone(&semaphore);
        async move { postman.send_next(TERM, &semaphore).await }
    });
    // All places are taken now, so the attempt has to wait.
    while semaphore.available_permits() > 0 {
        tokio::task::yield_now().await;
    }
    assert_eq!(world.attempted_hosts().len(), 0, "another mail is under way");
    drop(other);
    round.await.unwrap();
    drop(semaphore.acquire_many(MAX_CONCURRENT_SENDS).await.unwrap());
    assert_eq!(world.result(doubtful), Some(EmailResult::Sent));
}

#[tokio::test]
async fn sending_requires_leadership_and_the_claim() {
    let world = World::with(&[("a", SendOutcome::Accepted)]).await;
    let id = world.queue(1).await;
    let until = world.clock.now().plus(QueuedEmail::ATTEMPT_TIMEOUT);
    let other = EmailClaim { term: TERM - 1, until };
    world.postman.commit(Action::ClaimMail { id, claim: other }).await.unwrap();
    world.attempt(id).await;
    assert_eq!(
        (world.attempted_hosts().len(), world.result(id)),
        (0, None),
        "the leader before may be sending it"
    );
    world.clock.0.store(until.0, Ordering::Relaxed);
    world.leads.send(Leadership { leader: Some(NodeId(2)), term: TERM + 1 }).unwrap();
    world.attempt(id).await;
    assert_eq!((world.attempted_hosts().len(), world.result(id)), (0, None), "another node leads");
}

#[tokio::test]
async fn a_refused_email_waits_although_others_pass() {
    let error = TransientError::new(EmailDeliveryError::Relay(554), "no relay");
    let world = World::with(&[("a", SendOutcome::Deferred(error))]).await;
    let id = world.queue(1).await;
    for number in 2..5 {
        world.attempt(id).await;
        world.wait_for(id);
        let other = world.queue(number).await;
        world.postman.record_result(other, EmailResult::Sent).await;
    }
    assert_eq!((world.attempted_hosts().len(), world.result(id)), (3, None));
}

#[tokio::test]
async fn a_failed_connection_counts_only_until_a_later_email_passes() {
    let error = TransientError::new(EmailDeliveryError::Unreachable, "no route");
    let world = World::with(&[("a", SendOutcome::Deferred(error))]).await;
    let id = world.queue(1).await;
    world.attempt(id).await;
    assert_eq!(world.cluster.local_state().outbox_failure(), Some(EmailDeliveryError::Unreachable));
    world.wait_for(id);
    let other = world.queue(2).await;
    world.postman.record_result(other, EmailResult::Sent).await;
    assert_eq!(world.cluster.local_state().outbox_failure(), None);
}
