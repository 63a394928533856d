//! A node with its background work in virtual time, a relay on each of its connections, and its users.

use super::USERS;
use super::faults::{ATTRIBUTES, Fault, Harm, Link, Relay};
use crate::browser::{ANSWERS, Browser, STEP, register, start};
use crate::daily_tasks::finish;
use crate::fakes::{CONNECTION, FakeUser, Refusal, World};
use crate::notify::enable_email;
use axum::body::{Body, to_bytes};
use axum::extract::{Request, State};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::{IntoResponse as _, Response};
use http::{StatusCode, header};
use passquorum_domain::config::{ConfigChange, RealmConfig};
use passquorum_domain::directory::{DistinguishedName, ObjectGuid, UserRef};
use passquorum_domain::email::{EmailClaim, EmailMessage, EmailResult, NoticeRecipients};
use passquorum_domain::policy::workflow::{Activity, CodeAddress, EmailCodeAuthentication, ResetPassword};
use passquorum_domain::ports::{Clock as _, Leadership, Vault as _};
use passquorum_domain::projections::findings::{self, RealmVerdict};
use passquorum_domain::projections::mail;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::types::ids::{NodeId, PolicyId, RequestId, WorkflowId};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Span;
use passquorum_sites::DailyTasks;
use passquorum_sites::way_in::{SiteFailure, SiteRecords};
use passquorum_sites_engine::self_service::rehearsal::Repeater;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::sync::watch;
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep, timeout};
use tower::ServiceExt as _;
use uuid::Uuid;

const TICK: Duration = Duration::from_secs(2);
const FIRST_PASSWORD: &str = "Old-Harbor-1";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Proof {
    Questions,
    Email,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Outcome {
    Passed,
    FailedBeforeProof,
    Failed,
}

type SharedRelay = Arc<Mutex<Relay>>;

pub(super) struct Realm {
    pub(super) world: Arc<World>,
    proofs: Vec<Proof>,
    /// By link.
    relays: [SharedRelay; 3],
    /// Behind the relay of the site URL.
    pub(super) site: axum::Router,
    inbox: Arc<Mutex<Vec<EmailMessage>>>,
    unchanged_users: Mutex<Vec<FakeUser>>,
    /// Saved on disk.
    site_records: Arc<tokio::sync::Mutex<SiteRecords>>,
    background: JoinSet<()>,
    tasks: Option<DailyTasks>,
    leadership: watch::Sender<Leadership>,
}

fn dn(text: &str) -> DistinguishedName {
    DistinguishedName::parse(&format!("{text},DC=example,DC=com")).unwrap()
}

pub(super) fn name(number: u8) -> String {
    format!("user{number}")
}

async fn build_world(proofs: &[Proof], policies: u8) -> World {
    let world = World::new();
    *world.consensus.is_alone.lock().unwrap() = true;
    enable_email(&world, NoticeRecipients { user: false, administrators: false });
    let questions = crate::fakes::policy().workflows.into_iter().flat_map(|workflow| workflow.activities);
    let questions =
        questions.into_iter().find(|step| matches!(step, Activity::AuthenticateWithQuestions(_))).unwrap();
    let code = EmailCodeAuthentication { digits: 6, life: Span::minutes(10), to: CodeAddress::Directory };
    let steps = proofs.iter().map(|proof| match proof {
        Proof::Questions => questions.clone(),
        Proof::Email => Activity::AuthenticateWithMailCode(code),
    });
    let reset = ResetPassword { unlock: true, must_change: false, offline: false, hooks: None };
    world.set_steps(steps.chain([Activity::ResetPassword(reset)]).collect());
    let mut config = RealmConfig::clone(world.consensus.state().config().unwrap());
    let model = config.policies.remove(0);
    for unit in 0..u128::from(policies) {
        let mut policy = model.clone();
        (policy.id, policy.name) = (PolicyId(Uuid::from_u128(1000 + unit)), format!("Unit{unit}"));
        policy.scope[0].allowed_groups = vec![dn(&format!("CN=Unit{unit}"))];
        for (workflow, number) in policy.workflows.iter_mut().zip(2000 + unit * 100..) {
            workflow.id = WorkflowId(Uuid::from_u128(number));
        }
        config.policies.push(policy);
    }
    world.consensus.configure(ConfigChange::Replace(Box::new(config)));
    let node = world.node("n1");
    for number in 0..USERS {
        let id = UserRef { connection: CONNECTION, guid: ObjectGuid([100 + number; 16]), dc: String::new() };
        let place = format!("CN={},OU={}", name(number), if number < 4 { "Sales" } else { "Plant" });
        let mut user = FakeUser::new(id, dn(&place), &name(number), FIRST_PASSWORD.to_owned());
        user.record.email = Some(format!("{}@corp.example", name(number)));
        user.groups.push(dn(&format!("CN=Unit{}", number % policies)));
        world.directory.add(user);
        if proofs.contains(&Proof::Questions) {
            register(&node, &name(number), FIRST_PASSWORD).await;
        }
    }

    world
}

async fn relay_request(State(relay): State<SharedRelay>, mut request: Request, next: Next) -> Response {
    request.headers_mut().insert(header::HOST, "node-1.example.com".parse().unwrap());
    let (parts, body) = request.into_parts();
    let body = to_bytes(body, usize::MAX).await.unwrap();
    let method = parts.method.clone();
    let kinds = [
        method.as_str(),
        if parts.headers.contains_key(header::USER_AGENT) { "not of a browser" } else { "" },
    ];
    let mut verdict = relay.lock().unwrap().judge(&kinds, body.len());
    if let Some((Harm::Delay(delay), _)) = verdict {
        sleep(delay).await;
    }
    if !matches!(verdict, Some((Harm::Site(..), _))) {
        let (parts, body) = next.run(Request::from_parts(parts, Body::from(body))).await.into_parts();
        let body = to_bytes(body, usize::MAX).await.unwrap();
        verdict = relay.lock().unwrap().judge(&[], body.len());
        if !matches!(verdict, Some((Harm::Site(..), _))) {
            return Response::from_parts(parts, Body::from(body));
        }
    }
    let Some((Harm::Site(delay, status), _)) = verdict else { unreachable!() };
    sleep(delay).await;
    (StatusCode::from_u16(status).unwrap(), "<p>Welcome to the proxy</p>").into_response()
}

/// The leader's work on the emails that are due.
async fn send_emails(world: &World, relay: &SharedRelay, inbox: &Mutex<Vec<EmailMessage>>) {
    let World { consensus, clock, vault, .. } = world;
    let commit = |action| {
        let (request, at) = (RequestId::Internal(Uuid::new_v4()), clock.now());
        consensus.commit(Command { request, at, actor: Actor::Realm, detail: None, action }).unwrap();
    };
    let board = world.ports().consensus.board();
    while let Some(email) = consensus.state().next_email(clock.now()).cloned() {
        let id = email.id;
        commit(Action::ClaimMail {
            id,
            claim: EmailClaim { term: 1, until: clock.now().plus(email.next_retry_delay()) },
        });
        let content = vault.open(KeyPurpose::Mail, id.0.as_bytes(), email.content().unwrap()).unwrap();
        let message: EmailMessage = serde_json::from_slice(&content).unwrap();
        let is_recipient = |user: &u8| message.to.as_str().starts_with(&name(*user));
        let verdict = relay.lock().unwrap().judge(&["email"], message.text.len());
        let outcome = match verdict
            .filter(|(_, users)| users.as_ref().is_none_or(|users| users.iter().any(is_recipient)))
        {
            Some((Harm::Mail(error), _)) => Err(error),
            other => {
                if let Some((Harm::Delay(delay), _)) = other {
                    sleep(delay).await;
                }
                inbox.lock().unwrap().push(message);
                Ok(EmailResult::Sent)
            }
        };
        mail::record_attempt(&board, &email, &outcome, clock.now());
        commit(match outcome {
            Ok(result) => Action::CloseMail { id, result },
            Err(error) => Action::PutOffMail { id, error, prolonged: None },
        });
    }
    board.set("outbox", Vec::from_iter(mail::outbox_finding(&consensus.state(), &board)));
}

impl Realm {
    /// Returns once the first checks have run.
    pub(super) async fn start(proofs: &[Proof], policies: u8) -> Self {
        let world = Arc::new(Box::pin(build_world(proofs, policies)).await);
        let (relays, site, inbox, unchanged_users, site_records, background) = Default::default();
        let leadership = watch::Sender::new(Leadership { leader: Some(NodeId(1)), term: 1 });
        let mut realm = Self {
            world,
            proofs: proofs.to_vec(),
            relays,
            site,
            inbox,
            unchanged_users,
            site_records,
            background,
            tasks: None,
            leadership,
        };
        let relay = Arc::clone(&realm.relays[Link::Controller as usize]);
        realm.world.directory.set_relay(move |operation| {
            let (harm, users) = relay.lock().unwrap().judge(&[operation], 0)?;
            let users = users.map(|users| users.into_iter().map(name).collect());
            match harm {
                Harm::Delay(delay) => Some(Refusal { delay, reason: None, users }),
                Harm::Directory(delay, reason) => Some(Refusal { delay, reason: Some(reason), users }),
                _ => None,
            }
        });
        realm.restart().await;
        realm.world.clock.forward(Span::days(1));
        realm.run_daily_tasks().await;
        realm
    }

    pub(super) async fn run_daily_tasks(&self) {
        finish(&self.world, self.tasks.as_ref().unwrap()).await;
    }

    pub(super) async fn restart(&mut self) {
        self.background.shutdown().await;
        self.world.consensus.restart();
        let board = self.world.ports().consensus.board();
        board.set_ready(true);
        board.set_reach(CONNECTION, Some(true));
        self.site_records.lock().await.resume(&self.world.ports());
        let sites = self.world.sites("n1", 512);
        let relay = Arc::clone(&self.relays[Link::SiteUrl as usize]);
        self.site = sites.router().layer(from_fn_with_state(relay, relay_request));

        self.tasks = Some(sites.daily_tasks(self.leadership.subscribe(), self.world.consensus.clone()));
        let mut rehearser = sites.rehearser();
        let (mut repeater, mut loss_watcher) = rehearser.companions();
        let (world, ports, site) = (Arc::clone(&self.world), self.world.ports(), self.site.clone());
        let (mail_world, mail_relay) =
            (Arc::clone(&world), Arc::clone(&self.relays[Link::MailServer as usize]));
        let (inbox, records) = (Arc::clone(&self.inbox), Arc::clone(&self.site_records));
        let send = move |_, request: http::Request<bytes::Bytes>| {
            let exchange = timeout(Duration::from_secs(5), site.clone().oneshot(request.map(Body::from)));
            async {
                let response = exchange.await.map_err(|_| SiteFailure::Timeout { has_connected: true })?;
                let (parts, body) = response.unwrap().into_parts();
                Ok(http::Response::from_parts(parts, to_bytes(body, usize::MAX).await.unwrap()))
            }
        };
        macro_rules! every {
            ($pause:expr, $work:expr) => {
                self.background.spawn(async move {
                    loop {
                        $work;
                        sleep($pause).await;
                    }
                })
            };
        }
        every!(TICK, {
            world.clock.forward(Span::seconds(TICK.as_secs()));
            board.advance(Span::seconds(TICK.as_secs()));
            Repeater::judge_streaks(&world.ports());
        });
        every!(TICK, rehearser.run_due(true).await);
        every!(TICK, repeater.run_due().await);
        every!(2 * TICK, loss_watcher.run_due().await);
        every!(TICK, send_emails(&mail_world, &mail_relay, &inbox).await);
        every!(5 * TICK, records.lock().await.probe(&ports, &send).await);
        sleep(6 * TICK).await;
    }

    pub(super) fn break_with(&self, fault: &Fault) {
        match fault {
            Fault::Relay { link, selector, harm } => {
                self.relays[*link as usize].lock().unwrap().fault = Some((selector.clone(), *harm))
            }
            Fault::Attribute { name: attribute, users } => {
                let (_, change) = ATTRIBUTES.iter().find(|(other, _)| other == attribute).unwrap();
                for user in users.iter().copied().map(name) {
                    self.unchanged_users.lock().unwrap().push(self.world.directory.user(&user));
                    self.world.directory.edit(&user, change);
                }
            }
        }
    }

    pub(super) fn repair(&self) {
        self.relays.iter().for_each(|relay| relay.lock().unwrap().fault = None);
        for unchanged in self.unchanged_users.lock().unwrap().drain(..) {
            self.world.directory.remove(&unchanged.record.account);
            self.world.directory.add(unchanged);
        }
    }

    pub(super) fn verdict(&self) -> RealmVerdict {
        findings::assess(&*self.world.ports().consensus).verdict
    }

    async fn wait_for_code(&self, user: u8) -> Option<String> {
        let deadline = Instant::now() + Duration::from_secs(100);
        while Instant::now() < deadline {
            sleep(TICK).await;
            let inbox = self.inbox.lock().unwrap();
            let texts = inbox.iter().rev().filter(|email| email.to.as_str().starts_with(&name(user)));
            if let Some((_, rest)) = texts.into_iter().find_map(|email| email.text.split_once("our code is "))
            {
                return Some(rest.split_once('.').unwrap().0.to_owned());
            }
        }
        None
    }

    /// A user who meets a failure cancels the task.
    pub(super) async fn reset(&self, user: u8) -> Outcome {
        let (mut browser, mut passed) = (Browser::new(self.site.clone()), 0);
        let password = format!("Tide lamp cork {}", self.world.clock.now().0);
        self.inbox.lock().unwrap().clear();
        let steps = async {
            let mut page = start(&mut browser, "forgot-password", &name(user)).await;
            for proof in &self.proofs {
                page.html.find(if *proof == Proof::Email { "name=\"send\"" } else { "name=\"answer-" })?;
                page = if *proof == Proof::Email {
                    browser.post(STEP, &[("send", "on")]).await.html.find("name=\"code\"")?;
                    browser.post(STEP, &[("code", &self.wait_for_code(user).await?)]).await
                } else {
                    browser.post(STEP, &ANSWERS).await
                };
                passed += usize::from(
                    ["name=\"send\"", "name=\"confirm\""].iter().any(|next| page.html.contains(next))
                        && page.status.is_success(),
                );
            }
            page.html.find("name=\"confirm\"")?;
            Some(browser.post(STEP, &[("new", &password), ("confirm", &password)]).await)
        };
        Box::pin(steps).await;
        if self.world.directory.user(&name(user)).password == password {
            return Outcome::Passed;
        }
        browser.get("/self-service/?cancel").await;
        if passed == 0 { Outcome::FailedBeforeProof } else { Outcome::Failed }
    }
}
