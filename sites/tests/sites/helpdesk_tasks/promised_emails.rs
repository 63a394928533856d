//! A change that was made has its email, after whichever commit its node is cut off, and also if the outbox is full.

use super::*;
use crate::method_list::first_password::allow_links;
use crate::notify::letters;
use passquorum_domain::directory::LoginName;
use passquorum_domain::email::{EmailMessage, QueuedEmail};
use passquorum_domain::ports::Clock as _;
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::{EmailId, RequestId};
use passquorum_sites_engine::configuration::editing::{ConfigEdit, DraftEdit, PasswordOrigin};
use passquorum_sites_engine::user_methods;
use std::time::Duration;

const NEW: [(&str, &str); 2] = [("new", "Correct-Horse-7"), ("confirm", "Correct-Horse-7")];

#[derive(Debug, Clone, Copy)]
enum Change {
    OwnReset,
    HelpdeskReset,
    HelpdeskPasscode,
    AdministratorPasscode,
    LiftedLock,
    ClearedObjection,
    Link,
    HarmfulSetting,
}

const CHANGES: [Change; 8] = {
    use Change::*;
    [
        OwnReset,
        HelpdeskReset,
        HelpdeskPasscode,
        AdministratorPasscode,
        LiftedLock,
        ClearedObjection,
        Link,
        HarmfulSetting,
    ]
};

impl Change {
    fn recipient(self) -> &'static str {
        if matches!(self, Self::HarmfulSetting) { "admin@corp.example" } else { "alice@corp.example" }
    }
}

async fn realm(change: Change) -> World {
    Box::pin(realm_at(change, FeatureLevel::CURRENT)).await
}

async fn realm_at(change: Change, level: FeatureLevel) -> World {
    let world = World::at_level(crate::fakes::config(), level);
    configure(&world, all());
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    enable_email(&world, NoticeRecipients::default());
    match change {
        Change::LiftedLock => lock_out(&world, "alice").await,
        Change::ClearedObjection => {
            by_method::edit_policy(&world, |policy| policy.safeguards.objection_link = true);
            crate::password_policies::change(&world, "alice", "Impostors-Own-71").await;
            objection::confirm(&world, &objection::links(&world)[0]).await;
        }
        Change::Link => {
            world.directory.edit("alice", |user| user.profile = None);
            allow_links(&world);
            by_method::edit_policy(&world, |policy| policy.safeguards.limit_links = true);
        }
        _ => {}
    }
    world
}

fn fill_outbox(world: &World) {
    let filler = EmailMessage {
        to: "filler@corp.example".parse().unwrap(),
        message_id: String::new(),
        written_at: world.clock.now(),
        language: "en".parse().unwrap(),
        subject: String::new(),
        text: String::new(),
        html: String::new(),
        policy: None,
    };
    let plaintext = serde_json::to_vec(&filler).unwrap();
    for number in 0..QueuedEmail::MAX_WAITING as u128 {
        let id = EmailId(Uuid::from_u128(number));
        let content = world.vault.seal(KeyPurpose::Mail, id.0.as_bytes(), &plaintext).unwrap();
        let not_after = world.clock.now().plus(Span::hours(1));
        world.consensus.apply(Action::QueueMail { id, subject: None, content, not_after }).unwrap();
    }
}

/// Returns whether the change was made, and whether the node had commits left.
async fn make(world: &World, change: Change, commits: usize) -> (bool, bool) {
    let (mut operator, mut user) = (hilda(world).await, Browser::new(world.node("n1")));
    if matches!(change, Change::OwnReset) {
        start(&mut user, "forgot-password", "alice").await;
        user.post(STEP, &ANSWERS).await;
    }
    let (alice, ports) = (by_method::subject(world, "alice"), world.ports());
    let fields = named(world, "alice", &format!("{change:?}"));
    let facts = || {
        let (state, now) = (world.consensus.state(), world.clock.now());
        (
            world.directory.user("alice").password,
            state.passcode(alice, now).is_some(),
            state.audit().any(|record| record.event == AuditEvent::LockLifted),
            state.config().unwrap().revision,
            state.has_open_objection(alice, now),
        )
    };
    let before = facts();
    *world.consensus.commits_left.lock().unwrap() = Some(commits);
    let mut help = async |task: &str, more: &[(&str, &str)]| {
        act(&mut operator, &format!("/helpdesk/{task}"), &fields, more).await;
    };
    match change {
        Change::OwnReset => drop(user.submit(STEP, &NEW).await),
        Change::HelpdeskReset => help("reset", &[("how", "made")]).await,
        Change::HelpdeskPasscode => help("passcode", &[("length", "10"), ("hours", "1")]).await,
        Change::LiftedLock => help("unlock", &[]).await,
        Change::Link => help("first-password", &[("to", "alice@home.example")]).await,
        Change::AdministratorPasscode => {
            let name = LoginName::parse("alice").unwrap();
            drop(user_methods::assign_passcode(&ports, &Actor::Realm, &name, Span::hours(1), None).await);
        }
        Change::ClearedObjection => {
            drop(
                user_methods::clear_objection(&ports, &Actor::Realm, &LoginName::parse("alice").unwrap())
                    .await,
            );
        }
        Change::HarmfulSetting => {
            let mut policy = world.consensus.state().config().unwrap().policies[0].clone();
            policy.notices.user = false;
            let change = ConfigChange::PutPolicy(Box::new(policy));
            let edit = ConfigEdit::new(before.3, change, PasswordOrigin::SealedHere);
            let draft = DraftEdit::prepare(&ports, edit).await.ok().unwrap();
            drop(draft.validate(&ports).await.ok().unwrap().commit(&ports, Actor::Realm, "").await);
        }
    }
    tokio::task::yield_now().await;
    let left = world.consensus.commits_left.lock().unwrap().take();
    (facts() != before, left != Some(0))
}

/// The emails that may leave once the leader has closed the overdue tickets.
fn due_letters(world: &World, to: &str) -> Vec<EmailMessage> {
    world.clock.forward(Action::MAX_TICKET_LIFETIME);
    let (request, at) = (RequestId::Client(Uuid::new_v4()), world.clock.now());
    let sweep = Command { request, at, actor: Actor::Realm, detail: None, action: Action::Sweep };
    world.consensus.commit(sweep).unwrap();
    assert!(world.consensus.state().outbox().all(|email| email.content().is_none() || email.is_due(at)));
    letters(world).into_iter().filter(|email| email.to.to_string() == to).collect()
}

#[tokio::test]
async fn a_change_that_was_made_has_its_email() {
    let mut failures = Vec::new();
    for change in CHANGES {
        for commits in 0.. {
            let world = Box::pin(realm(change)).await;
            let earlier = letters(&world);
            let (is_made, is_whole) = Box::pin(make(&world, change, commits)).await;
            let mut emails = due_letters(&world, change.recipient());
            emails.retain(|email| !earlier.contains(email));
            let has_link = |email: &EmailMessage| email.text.contains("/not-me#");
            let needs_link =
                !matches!(change, Change::LiftedLock | Change::ClearedObjection | Change::HarmfulSetting);
            if emails.len() != usize::from(is_made) || (needs_link && !emails.iter().all(has_link)) {
                failures.push(format!("{change:?} after {commits} commits: made {is_made}, {emails:?}"));
            }
            if is_whole {
                assert!(is_made && !emails.iter().any(|email| email.subject.contains("know")), "{change:?}");
                break;
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[tokio::test]
async fn beside_the_previous_release_each_email_follows_its_change() {
    for change in CHANGES {
        let world = Box::pin(realm_at(change, FeatureLevel::FLOOR)).await;
        let earlier = due_letters(&world, change.recipient()).len();
        assert!(Box::pin(make(&world, change, 100)).await.0, "{change:?}");
        assert_eq!(due_letters(&world, change.recipient()).len(), earlier + 1, "{change:?}");
    }
}

#[tokio::test]
async fn a_full_outbox_neither_refuses_a_change_nor_drops_its_email() {
    let world = Box::pin(realm(Change::OwnReset)).await;
    fill_outbox(&world);
    for (count, change) in (1..).zip([Change::OwnReset, Change::HelpdeskReset, Change::HelpdeskPasscode]) {
        assert!(Box::pin(make(&world, change, 100)).await.0, "{change:?}");
        assert_eq!(due_letters(&world, "alice@corp.example").len(), count, "{change:?}");
    }
    assert!(Box::pin(make(&world, Change::HarmfulSetting, 100)).await.0);
    assert_eq!(due_letters(&world, "admin@corp.example").len(), 1);
}

#[tokio::test(start_paused = true)]
async fn a_node_that_returns_reports_the_real_outcome() {
    let world = Box::pin(realm(Change::OwnReset)).await;
    assert!(Box::pin(make(&world, Change::OwnReset, 1)).await.0);
    let deadline = tokio::time::Instant::now() + Duration::from_secs(60);
    while world.consensus.state().tickets().any(|ticket| ticket.state == TicketState::Open) {
        assert!(tokio::time::Instant::now() < deadline, "the ticket stays open");
        tokio::time::advance(Duration::from_secs(1)).await;
    }
    let subjects: Vec<_> =
        due_letters(&world, "alice@corp.example").into_iter().map(|email| email.subject).collect();
    assert_eq!(subjects, ["Your password was reset"]);
}

#[tokio::test]
async fn a_refused_password_sends_no_email() {
    let world = Box::pin(realm(Change::OwnReset)).await;
    world.directory.set_controller(Controller::Remembers);
    assert!(!Box::pin(make(&world, Change::OwnReset, 100)).await.0);
    assert_eq!(due_letters(&world, "alice@corp.example"), []);
}
