//! Whatever the directory or the mail server refuses, the verdict comes to agree with real resets, and is green after the repair.
//!
//! Each case has ten users, of whom four are in the OU Sales. Which requests go on to a second controller is tested in `ad-sync`.

#![expect(clippy::unwrap_used, reason = "what a test reads must be there")]

use crate::browser::{Browser, STEP, start};
use crate::fakes::{CONNECTION, FakeUser, Refusal, World};
use crate::notify::enable_email;
use passquorum_domain::config::{ConfigChange, RealmConfig};
use passquorum_domain::directory::{DistinguishedName, ObjectGuid, UserRef};
use passquorum_domain::email::{
    EmailClaim, EmailDeliveryError, EmailMessage, EmailResult, NoticeRecipients, SmtpRefusal, SmtpStage,
};
use passquorum_domain::policy::workflow::{Activity, CodeAddress, EmailCodeAuthentication, ResetPassword};
use passquorum_domain::ports::directory_answer::DIRECTORY_ANSWERS;
use passquorum_domain::ports::{AccessRight, Clock as _, DirectoryErrorKind, Vault as _};
use passquorum_domain::projections::{findings, mail};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::types::ids::{PolicyId, RequestId, WorkflowId};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Span;
use passquorum_sites_engine::self_service::rehearsal::Rehearser;
use std::time::Duration;
use uuid::Uuid;

const GREEN: &str = "Users can reset";
const PARTIAL: &str = "Some users cannot reset";
const USERS: u8 = 10;
const IN_SALES: u8 = 4;
const OPERATIONS: [&str; 6] =
    ["find user", "read user", "read groups", "read profile", "read password rules", "reset password"];

#[derive(Debug, Clone, PartialEq)]
enum Fault {
    Directory(&'static str, DirectoryErrorKind),
    Mail(SmtpRefusal),
    Right(AccessRight),
}

/// Answers that the node sorts alike make one fault.
fn faults() -> Vec<Fault> {
    let known = DIRECTORY_ANSWERS.iter().flat_map(|answer| answer.codes).copied().filter(|code| *code > 0x50);
    let texts: Vec<_> =
        known.chain([0x8, 0x56, 0x52D, 0x2020, 0x2081, 0x2082]).map(Some).chain([None]).collect();
    let mut all = Vec::new();
    for code in (1..=127).chain([4096, 16654]) {
        for kind in texts.iter().map(|win32| passquorum_ad_sync::classify_refusal(code, *win32)) {
            all.extend(OPERATIONS.map(|operation| Fault::Directory(operation, kind)));
        }
    }
    all.push(Fault::Directory("reset password", DirectoryErrorKind::NoResponse));
    for stage in [SmtpStage::Sender, SmtpStage::Recipient, SmtpStage::Content] {
        for (code, text) in
            (400..600).flat_map(|code| ["", "5.1.1", "5.7.1", "5.7.54"].map(|text| (code, text)))
        {
            all.push(Fault::Mail(SmtpRefusal::of(stage, code, text)));
        }
    }
    all.push(Fault::Right(AccessRight::ResetPassword));
    all.extend(["lockoutTime", "pwdLastSet"].map(|name| Fault::Right(AccessRight::Write(name.to_owned()))));
    let mut distinct = Vec::new();
    for fault in all {
        if !distinct.contains(&fault) {
            distinct.push(fault);
        }
    }
    distinct
}

fn dn(text: &str) -> DistinguishedName {
    DistinguishedName::parse(&format!("{text},DC=example,DC=com")).unwrap()
}

fn name(number: u8) -> String {
    format!("user{number}")
}

struct Realm {
    world: World,
    node: axum::Router,
    rehearser: Rehearser,
    mail_fault: Option<(SmtpRefusal, Vec<String>)>,
}

impl Realm {
    fn new(policies: u8) -> Self {
        let world = World::new();
        *world.consensus.is_alone.lock().unwrap() = true;
        enable_email(&world, NoticeRecipients { user: false, administrators: false });
        let code = EmailCodeAuthentication { digits: 6, life: Span::minutes(10), to: CodeAddress::Directory };
        let reset = ResetPassword { unlock: true, must_change: true, offline: false, hooks: None };
        world.set_steps(vec![Activity::AuthenticateWithMailCode(code), Activity::ResetPassword(reset)]);
        for number in 0..USERS {
            let id =
                UserRef { connection: CONNECTION, guid: ObjectGuid([100 + number; 16]), dc: String::new() };
            let place =
                format!("CN={},OU={}", name(number), if number < IN_SALES { "Sales" } else { "Plant" });
            let mut user = FakeUser::new(id, dn(&place), &name(number), "Old-Harbor-1".to_owned());
            user.record.email = Some(format!("{}@corp.example", name(number)));
            user.groups.push(dn(&format!("CN=Unit{}", number % policies)));
            world.directory.add(user);
        }
        let mut config = RealmConfig::clone(world.consensus.state().config().unwrap());
        let model = config.policies.remove(0);
        for unit in 0..u128::from(policies) {
            let mut policy = model.clone();
            (policy.id, policy.name) = (PolicyId(Uuid::from_u128(1000 + unit)), format!("Unit{unit}"));
            policy
                .scope
                .iter_mut()
                .for_each(|scope| scope.allowed_groups = vec![dn(&format!("CN=Unit{unit}"))]);
            for (workflow, number) in policy.workflows.iter_mut().zip(2000 + unit * 100..) {
                workflow.id = WorkflowId(Uuid::from_u128(number));
            }
            config.policies.push(policy);
        }
        world.consensus.configure(ConfigChange::Replace(Box::new(config)));
        let (node, rehearser) = Self::start_node(&world);
        Self { world, node, rehearser, mail_fault: None }
    }

    fn start_node(world: &World) -> (axum::Router, Rehearser) {
        let board = world.ports().consensus.board();
        board.set_ready(true);
        board.set_reach(CONNECTION, Some(true));
        (world.node("n1"), world.sites("n1", 512).rehearser())
    }

    fn restart(&mut self) {
        self.world.consensus.restart();
        (self.node, self.rehearser) = Self::start_node(&self.world);
    }

    /// Gives the first users this fault, or repairs it.
    fn set_fault(&mut self, fault: &Fault, count: u8) {
        let users: Vec<_> = (0..count).map(name).collect();
        match fault {
            Fault::Directory(operation, reason) => {
                self.world.directory.refuse(Refusal { operation, reason: *reason, users });
            }
            Fault::Mail(refusal) => self.mail_fault = Some((*refusal, users)),
            Fault::Right(right) => (0..USERS).for_each(|number| {
                self.world.directory.edit(&name(number), |user| {
                    user.missing_rights = Vec::from_iter((number < count).then(|| right.clone()));
                    user.record.status.locked = number < count;
                });
            }),
        }
    }

    fn commit(&self, action: Action) {
        let (request, at) = (RequestId::Internal(Uuid::new_v4()), self.world.clock.now());
        self.world
            .consensus
            .commit(Command { request, at, actor: Actor::Realm, detail: None, action })
            .unwrap();
    }

    /// Does the leader's work on the emails that are due, and returns those that arrive.
    fn send_emails(&self) -> Vec<EmailMessage> {
        let World { consensus, clock, vault, .. } = &self.world;
        let mut arrived = Vec::new();
        while let Some(email) = consensus.state().next_email(clock.now()) {
            let id = email.id;
            let claim = EmailClaim { term: 1, until: clock.now().plus(email.next_retry_delay()) };
            self.commit(Action::ClaimMail { id, claim });
            let content = vault.open(KeyPurpose::Mail, id.0.as_bytes(), email.content().unwrap()).unwrap();
            let message: EmailMessage = serde_json::from_slice(&content).unwrap();
            let is_affected =
                |users: &[String]| users.iter().any(|user| message.to.as_str().starts_with(user));
            let defer = |error| Action::PutOffMail { id, error, prolonged: None };
            self.commit(match self.mail_fault.as_ref().filter(|(_, users)| is_affected(users)) {
                Some((SmtpRefusal::NoSuchMailbox, _)) => {
                    Action::CloseMail { id, result: EmailResult::Refused { code: 550 } }
                }
                Some((SmtpRefusal::Account, _)) => defer(EmailDeliveryError::Account),
                Some((SmtpRefusal::Temporary, _)) => defer(EmailDeliveryError::Deferred(451)),
                Some((SmtpRefusal::Other, _)) => defer(EmailDeliveryError::Relay(550)),
                None => {
                    arrived.push(message);
                    Action::CloseMail { id, result: EmailResult::Sent }
                }
            });
        }
        arrived
    }

    async fn reset(&self, number: u8, password: &str) -> bool {
        let mut browser = Browser::new(self.node.clone());
        if !start(&mut browser, "forgot-password", &name(number)).await.html.contains("name=\"send\"") {
            return false;
        }
        browser.post(STEP, &[("send", "on")]).await;
        let email =
            self.send_emails().into_iter().rfind(|email| email.to.as_str().starts_with(&name(number)));
        let Some(email) = email else { return false };
        let code = email.text.split_once("our code is ").unwrap().1.split_once('.').unwrap().0;
        if !browser.post(STEP, &[("code", code)]).await.html.contains("name=\"confirm\"") {
            return false;
        }
        browser.submit(STEP, &[("new", password), ("confirm", password)]).await;
        self.world.directory.user(&name(number)).password == password
    }

    /// Every user tries once. Returns how many fail.
    async fn count_failures(&self, password: &str) -> u8 {
        let mut failures = 0;
        for number in 0..USERS {
            self.world.clock.forward(Span::seconds(1));
            failures += u8::from(!self.reset(number, password).await);
        }
        failures
    }

    /// Does a node's background work for this many minutes, and returns the last verdict.
    async fn wait(&mut self, minutes: u64) -> &'static str {
        let consensus = self.world.ports().consensus;
        let board = consensus.board();
        for _ in 0..minutes * 3 {
            tokio::time::advance(Duration::from_secs(20)).await;
            self.world.clock.forward(Span::seconds(20));
            board.advance(Span::seconds(20));
            self.send_emails();
            board.judge_streaks(self.world.clock.now());
            self.rehearser.run_due(true).await;
        }
        let finding = mail::outbox_finding(&consensus.local_state(), &board, self.world.clock.now());
        board.set("outbox", Vec::from_iter(finding));
        findings::assess(&*consensus).verdict.state.summary()
    }
}

/// These answers say that the account or its mailbox does not exist, which is no fault of the service.
fn is_about_the_user(fault: &Fault) -> bool {
    matches!(
        fault,
        Fault::Mail(SmtpRefusal::NoSuchMailbox) | Fault::Directory("read user", DirectoryErrorKind::NotFound)
    )
}

/// Other users may have another method, an account with other rights or without a lock, or a better password.
fn has_unknown_extent(fault: &Fault) -> bool {
    use DirectoryErrorKind::{AccessDenied, PasswordPolicy};
    matches!(fault, Fault::Mail(_) | Fault::Directory("reset password", AccessDenied | PasswordPolicy))
        || *fault == Fault::Right(AccessRight::Write("lockoutTime".to_owned()))
}

async fn run_case(fault: &Fault, affected: u8, policies: u8, restarts: bool) -> Result<(), String> {
    let mut realm = Realm::new(policies);
    let before = realm.wait(4).await;
    realm.set_fault(fault, affected);
    let failures = realm.count_failures("Tide lamp cork 7").await;
    if restarts {
        realm.restart();
    }
    let during = realm.wait(20).await;
    let agrees = match failures {
        _ if is_about_the_user(fault) => during == GREEN || during.starts_with("It is not known"),
        0 => during == GREEN,
        USERS if !has_unknown_extent(fault) => during == "Users cannot reset",
        _ => during == PARTIAL,
    };
    realm.set_fault(fault, 0);
    let left = realm.count_failures("Moss gate fern 8").await;
    let after = realm.wait(10).await;
    if (before, agrees, left, after) == (GREEN, true, 0, GREEN) {
        return Ok(());
    }
    Err(format!("{before:?}; {failures} resets failed: {during:?}; {left} after the repair: {after:?}"))
}

async fn run_cases(policies: u8) {
    let (mut count, mut disagreements) = (0, Vec::new());
    let variants = [(USERS, false), (IN_SALES, true), (USERS, true), (IN_SALES, false)];
    for (index, fault) in faults().iter().enumerate() {
        for (place, (affected, restarts)) in variants.into_iter().enumerate() {
            if (index * 4 + place + usize::from(policies)) % crate::size::size(59, 1) != 0 {
                continue;
            }
            count += 1;
            if let Err(report) = run_case(fault, affected, policies, restarts).await {
                disagreements.push(format!("{fault:?} for {affected} users, restart {restarts}: {report}"));
            }
        }
    }
    assert!(
        disagreements.is_empty(),
        "{} of {count} disagree:\n{}",
        disagreements.len(),
        disagreements.join("\n")
    );
}

#[tokio::test(start_paused = true)]
async fn the_verdict_agrees_with_real_resets_under_one_policy() {
    run_cases(1).await;
}

#[tokio::test(start_paused = true)]
async fn the_verdict_agrees_with_real_resets_under_ten_policies() {
    run_cases(10).await;
}
