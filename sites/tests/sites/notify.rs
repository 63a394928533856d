//! Notifications by email: who gets them, what they say, and that they never make a task fail.

#![expect(clippy::unwrap_used, clippy::indexing_slicing, reason = "what a test reads must be there")]

use crate::browser::*;
use crate::fakes::*;
use passquorum_domain::config::{ConfigChange, GeneralSettings};
use passquorum_domain::email::{
    EmailMessage, EmailSettings, NoticeRecipients, QueuedEmail, SmtpSecurity, SmtpServer,
};
use passquorum_domain::policy::workflow::WorkflowKind;
use passquorum_domain::ports::Vault;
use passquorum_domain::state::ticket::{Ticket, TicketKind, TicketState};
use passquorum_domain::types::language::Language;
use passquorum_domain::types::sealed::KeyPurpose;

pub(crate) fn enable_email(world: &World, notices: NoticeRecipients) {
    let server = SmtpServer {
        host: "mail.example".into(),
        port: 25,
        security: SmtpSecurity::Starttls,
        authorities: String::new(),
        login: None,
    };
    let mail = EmailSettings {
        servers: vec![server],
        sender: "realm@corp.example".parse().unwrap(),
        sender_name: "Realm".into(),
        administrators: vec!["admin@corp.example".parse().unwrap()],
        language: Language::english(),
        texts: Vec::new(),
        max_per_minute: None,
        max_per_day: None,
    };
    let config = world.consensus.state().config().unwrap().clone();
    let general = GeneralSettings { email: Some(Box::new(mail)), ..config.general.clone() };
    world.consensus.configure(ConfigChange::SetGeneral(general));
    let policy = passquorum_domain::policy::ManagementPolicy { notices, ..config.policies[0].clone() };
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(policy)));
    world.directory.edit("alice", |user| user.record.email = Some("alice@corp.example".into()));
}

/// The emails that wait, as they will be sent.
pub(crate) fn letters(world: &World) -> Vec<EmailMessage> {
    let state = world.consensus.state();
    let open = |email: &QueuedEmail| {
        let plaintext = world.vault.open(KeyPurpose::Mail, email.id.0.as_bytes(), email.content()?).unwrap();
        Some(serde_json::from_slice(&plaintext).unwrap())
    };
    state.outbox().filter_map(open).collect()
}

/// The recipient, language and subject of each waiting email.
pub(crate) fn queued_emails(world: &World) -> Vec<(String, String, String)> {
    let about = |email: EmailMessage| (email.to.to_string(), email.language.to_string(), email.subject);
    let mut mails: Vec<_> = letters(world).into_iter().map(about).collect();
    mails.sort();
    mails
}

#[tokio::test]
async fn user_and_administrators_are_notified_per_policy() {
    let world = World::new();
    enable_email(&world, NoticeRecipients { user: true, administrators: true });
    let page = register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    assert_eq!(page.heading(), "Your security questions have been saved", "{}", page.html);
    let emails = queued_emails(&world);
    assert_eq!(emails.len(), 2, "{emails:?}");
    assert!(emails[0].0 == "admin@corp.example" && emails[0].2.contains("done for"), "{emails:?}");
    assert_eq!((emails[1].0.as_str(), emails[1].1.as_str()), ("alice@corp.example", "en"));
    assert_eq!(emails[1].2, "You are registered for self-service");
}

#[tokio::test]
async fn a_reset_that_the_directory_refuses_is_reported_to_the_user_and_the_administrators() {
    let world = World::new();
    let node = world.node("n1");
    register(&node, "alice", "Alice-0ld-Secret").await;
    enable_email(&world, NoticeRecipients { user: true, administrators: true });
    let mut browser = Browser::new(node);
    start(&mut browser, "forgot-password", "alice").await;
    browser.post(STEP, &ANSWERS).await;
    world.directory.set_controller(Controller::Forbids);
    browser.submit(STEP, &[("new", "Correct-Horse-7"), ("confirm", "Correct-Horse-7")]).await;
    let emails = queued_emails(&world);
    assert_eq!(emails.len(), 2, "{emails:?}");
    assert!(emails[0].0 == "admin@corp.example" && emails[0].2.contains("failed for"), "{emails:?}");
    assert!(emails[1].0 == "alice@corp.example" && emails[1].2.starts_with("Not done: "), "{emails:?}");
}

#[tokio::test]
async fn notification_requires_policy_and_a_valid_address() {
    for (notices, address) in [
        (NoticeRecipients { user: false, administrators: false }, Some("alice@corp.example")),
        (NoticeRecipients::default(), None),
        (NoticeRecipients::default(), Some("alice@corp.example\r\nBcc: x@y.z")),
    ] {
        let world = World::new();
        enable_email(&world, notices);
        world.directory.edit("alice", |user| user.record.email = address.map(str::to_owned));
        let page = register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
        assert_eq!(page.heading(), "Your security questions have been saved", "{}", page.html);
        assert_eq!(queued_emails(&world), [], "{notices:?} {address:?}");
    }
}

#[tokio::test]
async fn workflow_can_override_the_policys_recipients() {
    for (own, expected) in [
        (NoticeRecipients { user: false, administrators: true }, &["admin@corp.example"][..]),
        (NoticeRecipients { user: false, administrators: false }, &[]),
    ] {
        let world = World::new();
        enable_email(&world, NoticeRecipients::default());
        let mut policy = world.consensus.state().config().unwrap().policies[0].clone();
        let register_workflow =
            policy.workflows.iter_mut().find(|workflow| workflow.kind == WorkflowKind::Register);
        register_workflow.unwrap().notices = Some(own);
        world.consensus.configure(ConfigChange::PutPolicy(Box::new(policy)));
        register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
        let emails: Vec<_> = queued_emails(&world).into_iter().map(|(to, ..)| to).collect();
        assert_eq!(emails, expected, "{own:?}");
    }
}

/// The order matters, since a stopping node exits as soon as its tickets are closed.
#[tokio::test]
async fn email_is_queued_before_the_ticket_closes() {
    let world = World::new();
    enable_email(&world, NoticeRecipients::default());
    let node = world.node("n1");
    register(&node, "alice", "Alice-0ld-Secret").await;
    let mut browser = Browser::new(node);
    start(&mut browser, "forgot-password", "alice").await;
    browser.post(STEP, &ANSWERS).await;
    world.consensus.set_quorum(Quorum::Slow);
    let is_closed = |ticket: &Ticket| ticket.kind == TicketKind::Reset && ticket.state != TicketState::Open;
    let until_closed = async {
        while !world.consensus.state().tickets().any(is_closed) {
            tokio::task::yield_now().await;
        }
    };
    tokio::select! {
        biased;
        () = until_closed => {}
        page = browser.submit(STEP, &[("new", "Correct-Horse-7"), ("confirm", "Correct-Horse-7")]) => {
            panic!("the password is not reset: {}", page.html)
        }
    }
    let emails = queued_emails(&world);
    assert!(emails.iter().any(|(.., subject)| subject == "Your password was reset"), "{emails:?}");
}

#[tokio::test]
async fn no_email_denies_a_reset_whose_outcome_is_unknown() {
    let world = World::new();
    let node = world.node("n1");
    register(&node, "alice", "Alice-0ld-Secret").await;
    enable_email(&world, NoticeRecipients { user: true, administrators: true });
    let mut browser = Browser::new(node);
    start(&mut browser, "forgot-password", "alice").await;
    browser.post(STEP, &ANSWERS).await;
    world.directory.set_controller(Controller::Mute);
    browser.submit(STEP, &[("new", "Correct-Horse-7"), ("confirm", "Correct-Horse-7")]).await;
    let emails = letters(&world);
    assert_eq!(emails.len(), 2);
    for email in emails {
        assert!(email.subject.starts_with("We do not know the outcome: "), "{}", email.subject);
        assert!(email.text.contains("We do not know whether"), "{}", email.text);
    }
}

#[tokio::test]
async fn a_notice_is_in_the_languages_of_the_visitor_and_the_owner() {
    let mut subjects = Vec::new();
    for (visitor, owner) in [("ar", "ar"), ("en", "en"), ("ar", "en"), ("en", "ar")] {
        let world = World::new();
        enable_email(&world, NoticeRecipients::default());
        world
            .directory
            .details
            .lock()
            .unwrap()
            .insert(("alice".into(), "preferredLanguage".into()), owner.into());
        let mut browser = Browser::new(world.node("n1"));
        browser.cookies.insert("__Host-pq-language".into(), visitor.into());
        start(&mut browser, "change-password", "alice").await;
        browser
            .post(
                STEP,
                &[
                    ("current", "Alice-0ld-Secret"),
                    ("new", "Correct-Horse-7"),
                    ("confirm", "Correct-Horse-7"),
                ],
            )
            .await;
        subjects.push(letters(&world).remove(0).subject);
    }
    let (arabic, english) = (&subjects[0], &subjects[1]);
    assert_eq!(subjects[2..], [format!("{arabic} / {english}"), format!("{english} / {arabic}")]);
}
