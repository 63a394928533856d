//! Tests of the mail duty with simulated servers: which ones are tried, when a mail is tried again, and what is
//! committed.

use super::*;
use crate::host::env::{SystemClock, SystemEntropy};
use crate::host::fake_consensus::FakeConsensus;
use crate::keys::bootstrap::RealmBootstrap;
use crate::keys::node_keys::NewKeys;
use passquorum_domain::email::{DeliveryAttempts, EmailState, SmtpSecurity};
use passquorum_domain::ports::{LeaderRead, ReadError};
use passquorum_domain::state::command::NewNode;
use passquorum_domain::types::language::Language;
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

#[async_trait]
impl LeaderReads for Reads {
    async fn read_as_leader(&self) -> Result<LeaderRead, ReadError> {
        Ok(LeaderRead { term: TERM, index: 1, state: self.0.local() })
    }
}

/// Servers by name, each with its answer. Records which ones were asked.
#[derive(Default)]
struct Servers {
    answers: BTreeMap<&'static str, SendOutcome>,
    /// The servers that answer late, and whether they have the whole mail by then.
    slow: Mutex<Vec<(&'static str, Duration, bool)>>,
    clock: Arc<Watch>,
    asked: Mutex<Vec<(String, String)>>,
}

#[async_trait]
impl EmailTransport for Servers {
    async fn send(
        &self,
        server: &SmtpServer,
        _: Option<SmtpAccount<'_>>,
        _: &EmailSettings,
        _: &Branding,
        mail: &EmailMessage,
        delivery: &DataSentFlag,
    ) -> SendOutcome {
        self.asked.lock().unwrap().push((server.host.clone(), mail.message_id.clone()));
        let slow = self.slow.lock().unwrap().iter().copied().find(|(host, ..)| *host == server.host);
        if let Some((_, after, has_mail)) = slow {
            if has_mail {
                delivery.mark_sent();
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
            wrap_key: keys.wrap.public().to_bytes(),
        };
        let mut config = RealmConfig::empty();
        let server = |host: &str| SmtpServer {
            host: host.to_owned(),
            port: 25,
            security: SmtpSecurity::Starttls,
            authorities: String::new(),
            login: None,
        };
        config.general.mail = Some(Box::new(EmailSettings {
            servers: answers.iter().map(|(host, _)| server(host)).collect(),
            sender: "realm@corp.example".parse().unwrap(),
            sender_name: "Realm".to_owned(),
            administrators: Vec::new(),
            language: Language::english(),
            texts: Vec::new(),
        }));
        let bootstrap = RealmBootstrap::prepare(&keys, None, first, config, &SystemClock, &entropy).unwrap();
        let cluster = Arc::new(FakeConsensus::default());
        cluster.propose(bootstrap.command).await.unwrap().unwrap();
        cluster.upgrade().await;
        let clock = Arc::new(Watch(AtomicU64::new(SystemClock.now().0)));
        let answers = answers.iter().cloned().collect();
        let servers = Arc::new(Servers { answers, clock: Arc::clone(&clock), ..Servers::default() });
        let (leads, leadership) = watch::channel(Leadership { leader: Some(ONE), term: TERM });
        let (_, states) = watch::channel(cluster.local());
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
        let id = EmailId(uuid::Uuid::from_u128(number));
        let mail = EmailMessage {
            to: "alice@corp.example".parse().unwrap(),
            message_id: format!("{number}@corp.example"),
            written_at: self.clock.now(),
            language: Language::english(),
            subject: "subject".to_owned(),
            text: "text".to_owned(),
            html: "html".to_owned(),
        };
        let clear = serde_json::to_vec(&mail).unwrap();
        let content = self.postman.keyring.seal(KeyPurpose::Mail, id.0.as_bytes(), &clear).unwrap();
        let not_after = self.clock.now().plus(Span::hours(1));
        self.postman.commit(Action::QueueMail { id, subject: None, content, not_after }).await.unwrap();
        id
    }

    /// One attempt at a mail in its current state.
    async fn attempt(&self, id: EmailId) {
        let state = self.cluster.local();
        let place = Arc::new(Semaphore::new(1)).acquire_owned().await.unwrap();
        self.postman.attempt(TERM, state.mail(id).unwrap(), state.config().unwrap(), place).await;
    }

    fn result(&self, id: EmailId) -> Option<EmailResult> {
        match &self.cluster.local().mail(id).unwrap().state {
            EmailState::Closed { result, .. } => Some(*result),
            EmailState::Waiting { .. } => None,
        }
    }

    fn slow_down(&self, host: &'static str, by: Duration, has_mail: bool) {
        self.servers.slow.lock().unwrap().push((host, by, has_mail));
    }

    /// Moves the clock on until the mail is due, and returns how many seconds that took.
    fn wait_for(&self, id: EmailId) -> u64 {
        let state = self.cluster.local();
        let now = self.clock.now().0;
        let is_due = |at: &u64| state.mail(id).unwrap().is_due(Timestamp(*at));
        let due = (now..now + Span::hours(1).0).step_by(1000).find(is_due).unwrap();
        self.clock.0.store(due, Ordering::Relaxed);
        (due - now) / 1000
    }

    fn asked(&self) -> Vec<String> {
        self.servers.asked.lock().unwrap().iter().map(|(host, _)| host.clone()).collect()
    }
}

fn later() -> SendOutcome {
    TransientError::new(EmailDeliveryError::Deferred(451), "later").into()
}

#[tokio::test]
async fn the_first_server_that_takes_a_mail_gets_it_once() {
    let world =
        World::with(&[("a", later()), ("b", SendOutcome::Accepted), ("c", SendOutcome::Accepted)]).await;
    let id = world.queue(1).await;
    world.attempt(id).await;
    assert_eq!(world.result(id), Some(EmailResult::Sent));
    assert_eq!(world.asked(), ["a", "b"]);
    world.attempt(id).await;
    assert_eq!(world.asked().len(), 2, "a mail that is closed is not sent again");
}

#[tokio::test]
async fn a_refusal_is_final_once_all_servers_refuse_and_what_the_mail_said_is_gone() {
    let world = World::with(&[("a", SendOutcome::Refused(550)), ("b", SendOutcome::Refused(554))]).await;
    let id = world.queue(1).await;
    world.attempt(id).await;
    assert_eq!(world.result(id), Some(EmailResult::Refused { code: 550 }));
    assert_eq!(world.asked(), ["a", "b"]);
    assert_eq!(world.cluster.local().mail(id).unwrap().content(), None);
}

#[tokio::test]
async fn what_one_server_refuses_another_may_take_now_or_later() {
    let gone = TransientError::new(EmailDeliveryError::Unreachable, "gone").into();
    let refused = Some(EmailResult::Refused { code: 550 });
    for (other, result) in
        [(SendOutcome::Accepted, Some(EmailResult::Sent)), (later(), None), (gone, refused)]
    {
        let world = World::with(&[("a", SendOutcome::Refused(550)), ("b", other)]).await;
        let id = world.queue(1).await;
        world.attempt(id).await;
        assert_eq!((world.result(id), world.asked()), (result, vec!["a".to_owned(), "b".to_owned()]));
    }
}

#[tokio::test(start_paused = true)]
async fn who_has_the_whole_mail_gets_ten_minutes_and_nobody_else_gets_it_meanwhile() {
    let world = World::with(&[("a", SendOutcome::Accepted), ("b", SendOutcome::Accepted)]).await;
    world.slow_down("a", Duration::from_secs(9 * 60), true);
    let id = world.queue(1).await;
    world.attempt(id).await;
    assert_eq!((world.result(id), world.asked()), (Some(EmailResult::Sent), vec!["a".to_owned()]));
}

#[tokio::test(start_paused = true)]
async fn one_that_never_answers_for_a_whole_mail_gets_it_twice_and_then_it_is_set_aside() {
    let world = World::with(&[("a", SendOutcome::Accepted), ("b", SendOutcome::Accepted)]).await;
    world.slow_down("a", Duration::from_secs(60 * 60), true);
    let id = world.queue(1).await;
    for unfinished in [1, 2] {
        let begun = world.clock.now();
        world.attempt(id).await;
        let mail = world.cluster.local().mail(id).unwrap().clone();
        assert_eq!(
            mail.tries,
            DeliveryAttempts { unfinished, trouble: Some(EmailDeliveryError::Unanswered) }
        );
        assert!(!mail.is_due(begun.plus(Span::minutes(30))), "it is not repeated soon");
        world.clock.0.store(begun.plus(Span::minutes(41)).0, Ordering::Relaxed);
    }
    assert!(world.cluster.local().mail(id).unwrap().is_set_aside(world.clock.now()));
    assert_eq!(world.asked(), ["a", "a"]);
}

#[tokio::test(start_paused = true)]
async fn a_slow_server_gives_way_to_the_next_and_the_last_one_has_time() {
    for (slow, asked) in [("a", vec!["a", "b"]), ("b", vec!["a", "b"])] {
        let world = World::with(&[("a", later()), ("b", SendOutcome::Accepted)]).await;
        world.slow_down(slow, Duration::from_secs(4 * 60), false);
        let id = world.queue(1).await;
        world.attempt(id).await;
        assert_eq!(
            (world.result(id), world.asked()),
            (Some(EmailResult::Sent), asked.iter().map(ToString::to_string).collect())
        );
    }
}

#[tokio::test(start_paused = true)]
async fn a_mail_that_a_slow_server_puts_off_is_tried_again_after_the_usual_pause() {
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
async fn the_other_servers_get_their_time_after_a_slow_one_has_put_a_whole_mail_off() {
    let answers = [("a", later()), ("b", SendOutcome::Accepted), ("c", SendOutcome::Accepted)];
    // The second server is quick; or it is slow too, and has the whole mail.
    for (seconds, has_mail) in [(1, false), (2 * 60, true)] {
        let world = World::with(&answers).await;
        world.slow_down("a", Duration::from_secs(2 * 60), true);
        world.slow_down("b", Duration::from_secs(seconds), has_mail);
        let id = world.queue(1).await;
        world.attempt(id).await;
        assert_eq!(world.result(id), Some(EmailResult::Sent), "the second takes {seconds} s");
        assert_eq!(world.asked(), ["a", "b"], "the second takes {seconds} s");
    }
}

#[tokio::test]
async fn what_no_server_takes_is_tried_again_after_pauses_that_grow_until_it_expires() {
    let world = World::with(&[("a", later())]).await;
    let id = world.queue(1).await;
    let begun = world.clock.now();
    let mut pauses = Vec::new();
    for _ in 0..3 {
        world.attempt(id).await;
        pauses.push(world.wait_for(id));
    }
    assert_eq!(pauses, [60, 120, 240]);
    world.clock.0.store(begun.plus(Span::hours(1)).0, Ordering::Relaxed);
    world.attempt(id).await;
    assert_eq!(world.asked().len(), 3, "its time is over");
    assert!(world.cluster.local().sweep_is_due(world.clock.now()));
    world.postman.commit(Action::Sweep).await.unwrap();
    assert_eq!(world.result(id), Some(EmailResult::Expired));
}

#[tokio::test]
async fn why_a_mail_waits_is_known_to_every_node() {
    let silent = TransientError::new(EmailDeliveryError::Timeout, "no answer").into();
    let world = World::with(&[("a", later()), ("b", silent)]).await;
    let id = world.queue(1).await;
    world.attempt(id).await;
    let tries = world.cluster.local().mail(id).unwrap().tries;
    assert_eq!((tries.unfinished, tries.trouble), (0, Some(EmailDeliveryError::Timeout)));
}

#[tokio::test]
async fn a_mail_over_which_a_leader_may_have_ended_is_tried_with_no_other_beside_it() {
    let world = World::with(&[("a", SendOutcome::Accepted)]).await;
    let doubtful = world.queue(1).await;
    let until = world.clock.now().plus(QueuedEmail::ATTEMPT_TIMEOUT);
    world
        .postman
        .commit(Action::ClaimMail { id: doubtful, claim: EmailClaim { term: 1, until } })
        .await
        .unwrap();
    world.clock.0.store(until.0, Ordering::Relaxed);
    let places = Arc::new(Semaphore::new(MAX_CONCURRENT_SENDS as usize));
    let other = Arc::clone(&places).acquire_owned().await.unwrap();
    let round = tokio::spawn({
        let postman = Arc::clone(&world.postman);
        let places = Arc::clone(&places);
        async move { postman.round(TERM, &places).await }
    });
    // All places are taken now, so the attempt has to wait.
    while places.available_permits() > 0 {
        tokio::task::yield_now().await;
    }
    assert_eq!(world.asked().len(), 0, "another mail is under way");
    drop(other);
    round.await.unwrap();
    drop(places.acquire_many(MAX_CONCURRENT_SENDS).await.unwrap());
    assert_eq!(world.result(doubtful), Some(EmailResult::Sent));
}

#[tokio::test]
async fn nobody_else_tries_while_a_claim_holds_and_who_does_not_lead_sends_nothing() {
    let world = World::with(&[("a", SendOutcome::Accepted)]).await;
    let id = world.queue(1).await;
    let until = world.clock.now().plus(QueuedEmail::ATTEMPT_TIMEOUT);
    let other = EmailClaim { term: TERM - 1, until };
    world.postman.commit(Action::ClaimMail { id, claim: other }).await.unwrap();
    world.attempt(id).await;
    assert_eq!((world.asked().len(), world.result(id)), (0, None), "the leader before may be sending it");
    world.clock.0.store(until.0, Ordering::Relaxed);
    world.leads.send(Leadership { leader: Some(NodeId(2)), term: TERM + 1 }).unwrap();
    world.attempt(id).await;
    assert_eq!((world.asked().len(), world.result(id)), (0, None), "another node leads");
}
