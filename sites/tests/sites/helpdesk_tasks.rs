//! Helpdesk tasks: whom operators may help, with which tasks, after which verification, and how tasks are reported.

#![expect(clippy::unwrap_used, clippy::indexing_slicing, reason = "what a test reads must be there")]

pub(crate) mod approval;
mod approval_ends;
mod audit_window;
pub(crate) mod by_method;
pub(crate) mod by_number;
mod card;
mod kept;
mod lost_method;
mod objection;
mod promised_emails;
mod read_back;
mod verification;
mod weaker_proofs;
pub(crate) mod workflow;

use crate::browser::{ANSWERS, Browser, Page, STEP, register, start};
use crate::fakes::{CONNECTION, Controller, World, policy};
use crate::notify::{enable_email, queued_emails};
use crate::staff::sign_in;
use http::{Method, StatusCode};
use passquorum_domain::authentication::lockout::AttemptTarget;
use passquorum_domain::config::ConfigChange;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::email::NoticeRecipients;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::helpdesk::{CallerVerification, HelpdeskPolicy, HelpdeskTask, MustChangeMode};
use passquorum_domain::policy::profile::RequirementsDigest;
use passquorum_domain::policy::scope::RoleScope;
use passquorum_domain::policy::workflow::Workflow;
use passquorum_domain::ports::Vault as _;
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::ticket::{TicketKind, TicketState};
use passquorum_domain::types::ids::{PolicyId, WorkflowId};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Span;
use passquorum_rules::rule::{self, BreachedRule};
use passquorum_sites::helpdesk::ROUTES;
use std::assert_matches;
use uuid::Uuid;

pub(crate) const VERIFIED: CallerVerification =
    CallerVerification::with_mandatory_questions(1, Span::minutes(10));

fn dn(text: &str) -> DistinguishedName {
    DistinguishedName::parse(text).unwrap()
}

pub(crate) fn configure(world: &World, helpdesk: HelpdeskPolicy) {
    let mut number = 900;
    let workflows = Workflow::defaults(|| {
        number += 1;
        WorkflowId(Uuid::from_u128(number))
    });
    let policy = ManagementPolicy { helpdesk, workflows, ..policy() };
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(policy)));
}

/// A policy that allows the realm's operators every task.
/// A realm with this helpdesk, whose users register methods.
fn world_with_methods(helpdesk: HelpdeskPolicy) -> World {
    let world = World::new();
    configure(&world, helpdesk);
    by_method::take_methods(&world, 1);
    world
}

pub(crate) fn all() -> HelpdeskPolicy {
    HelpdeskPolicy { tasks: HelpdeskTask::workflow_tasks().collect(), ..HelpdeskPolicy::default() }
}

async fn signed_in(world: &World, node: &str, account: &str, password: &str) -> Browser {
    let mut browser = Browser::new(world.node(node));
    sign_in(&mut browser, "helpdesk", account, password).await;
    browser.get("/helpdesk/").await;
    browser
}

pub(crate) async fn hilda(world: &World) -> Browser {
    signed_in(world, "n1", "hilda", "Hilda-0ld-Secret").await
}

pub(crate) async fn find(browser: &mut Browser, account: &str) -> Page {
    browser.submit("/helpdesk/find", &[("name", account)]).await
}

/// The fields that identify the user and the form on a user's page.
pub(crate) fn named(world: &World, account: &str, once: &str) -> Vec<(&'static str, String)> {
    let guid = world.directory.user(account).record.user.guid.to_string();
    vec![("name", format!("EXAMPLE\\{account}")), ("guid", guid), ("once", once.to_owned())]
}

pub(crate) async fn act(
    browser: &mut Browser,
    path: &str,
    fields: &[(&str, String)],
    more: &[(&str, &str)],
) -> Page {
    let fields: Vec<_> = fields.iter().map(|(name, value)| (*name, value.as_str())).collect();
    browser.submit(path, &[&fields, more].concat()).await
}

type TaskForm = (&'static str, HelpdeskTask, &'static [(&'static str, &'static str)]);

/// Every POST that does something for a person, with the fields that it needs beside their name.
const TASK_FORMS: [TaskForm; 7] = [
    ("/helpdesk/unlock", HelpdeskTask::UnlockProfile, &[]),
    ("/helpdesk/passcode", HelpdeskTask::AssignPasscode, &[("length", "10"), ("hours", "1")]),
    ("/helpdesk/enforce-update", HelpdeskTask::EnforceUpdate, &[]),
    ("/helpdesk/reset", HelpdeskTask::ResetPassword, &[("how", "made")]),
    ("/helpdesk/force-change", HelpdeskTask::ForceChange, &[]),
    ("/helpdesk/unlock-account", HelpdeskTask::UnlockAccount, &[]),
    ("/helpdesk/enable", HelpdeskTask::EnableAccount, &[]),
];

/// Sends wrong answers until the user is locked out.
async fn lock_out(world: &World, account: &str) {
    let wrong = ANSWERS.map(|(field, _)| (field, "wrong answer"));
    let mut browser = Browser::new(world.node("n1"));
    for _ in 0..5 {
        start(&mut browser, "forgot-password", account).await;
        browser.post(STEP, &wrong).await;
    }
}

#[tokio::test]
async fn policy_operators_help_only_that_policys_users() {
    let world = World::new();
    let group = dn("CN=Rest Desk,DC=example,DC=com");
    let mut rest = ManagementPolicy { id: PolicyId(Uuid::from_u128(77)), name: "Rest".into(), ..policy() };
    rest.scope[0].allowed_groups.clear();
    rest.scope[0].allowed_ous = vec![dn("OU=Users,DC=example,DC=com")];
    rest.helpdesk.groups = vec![RoleScope { connection: CONNECTION, group: group.clone() }];
    rest.helpdesk.tasks = HelpdeskTask::workflow_tasks().collect();
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(rest)));
    world.directory.edit("bob", |user| user.groups.push(group.clone()));

    let mut bob = signed_in(&world, "n1", "bob", "Bob-0ld-Secret").await;
    let page = find(&mut bob, "olga").await;
    assert!(page.html.contains("Olga Outside") && page.html.contains("/helpdesk/reset"), "{}", page.html);
    let other = find(&mut bob, "alice").await;
    let unknown_user = find(&mut bob, "nobody").await;
    assert_eq!(other.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert_eq!(other.html.replace("\"alice\"", ""), unknown_user.html.replace("\"nobody\"", ""));
    for (path, _, more) in TASK_FORMS {
        let page = act(&mut bob, path, &named(&world, "alice", "1"), more).await;
        assert_eq!(page.status, StatusCode::NOT_FOUND, "{path}");
    }
    let mut hilda = hilda(&world).await;
    for name in ["alice", "olga"] {
        assert_eq!(
            find(&mut hilda, name).await.status,
            StatusCode::OK,
            "the realm's operators help everybody"
        );
    }
    let page = find(&mut hilda, "bob").await;
    assert!(
        page.html.contains("you can do nothing else for them here"),
        "who helps one policy is shielded too"
    );
    world.directory.edit("bob", |user| user.groups.retain(|own| *own != group));
    assert_eq!(find(&mut bob, "olga").await.status, StatusCode::UNPROCESSABLE_ENTITY, "at once");
    world.directory.edit("bob", |user| user.groups.push(group.clone()));
    assert_eq!(find(&mut bob, "olga").await.status, StatusCode::OK);
    world.directory.edit("bob", |user| user.record.status.disabled = true);
    assert_eq!(find(&mut bob, "olga").await.status, StatusCode::UNPROCESSABLE_ENTITY, "disabled");
}

#[tokio::test]
async fn denied_operator_group_fails_closed() {
    let world = World::new();
    let group = dn("CN=Interns,DC=example,DC=com");
    let denied = vec![RoleScope { connection: CONNECTION, group: group.clone() }];
    configure(&world, HelpdeskPolicy { denied, ..all() });
    let mut hilda = hilda(&world).await;
    assert_eq!(find(&mut hilda, "alice").await.status, StatusCode::OK);
    world.directory.edit("hilda", |user| user.groups.push(group.clone()));
    let page = find(&mut hilda, "alice").await;
    assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY, "the realm's operators are denied too");
    for (path, _, more) in TASK_FORMS {
        let page = act(&mut hilda, path, &named(&world, "alice", "1"), more).await;
        assert_eq!(page.status, StatusCode::NOT_FOUND, "{path}");
    }
    world.directory.edit("hilda", |user| user.groups.retain(|own| *own != group));
    assert_eq!(find(&mut hilda, "alice").await.status, StatusCode::OK);
    world.directory.lose("CN=Interns,DC=example,DC=com");
    assert_eq!(find(&mut hilda, "alice").await.status, StatusCode::UNPROCESSABLE_ENTITY, "gone");
}

#[tokio::test]
async fn the_lock_of_staff_is_lifted_by_the_realms_operators_alone() {
    let world = World::new();
    let group = dn("CN=Desk,DC=example,DC=com");
    let groups = vec![RoleScope { connection: CONNECTION, group: group.clone() }];
    configure(&world, HelpdeskPolicy { groups, ..all() });
    world.directory.edit("bob", |user| user.groups.push(group));
    register(&world.node("n1"), "root", "Root-0ld-Secret").await;
    lock_out(&world, "root").await;
    let mut bob = signed_in(&world, "n1", "bob", "Bob-0ld-Secret").await;
    let page = act(&mut bob, "/helpdesk/unlock", &named(&world, "root", "1"), &[]).await;
    assert_eq!(page.status, StatusCode::FORBIDDEN, "{}", page.html);
    let mut hilda = hilda(&world).await;
    let page = act(&mut hilda, "/helpdesk/unlock", &named(&world, "root", "1"), &[]).await;
    assert!(page.html.contains("Self-service is unlocked"), "{}", page.html);
    let page = act(&mut hilda, "/helpdesk/unlock", &named(&world, "root", "1"), &[]).await;
    assert!(page.html.contains("Self-service was not locked"), "{}", page.html);
}

#[tokio::test]
async fn disallowed_tasks_are_neither_offered_nor_executed() {
    let world = World::new();
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    configure(&world, HelpdeskPolicy::default());
    world.directory.edit("alice", |user| {
        (user.record.status.locked, user.record.status.disabled) = (true, true);
    });
    let defaults = [HelpdeskTask::UnlockProfile, HelpdeskTask::AssignPasscode, HelpdeskTask::EnforceUpdate];
    let mut browser = hilda(&world).await;
    for (path, task, more) in TASK_FORMS {
        let offered = find(&mut browser, "alice").await.html.contains(&format!("action=\"{path}\""));
        let page = act(&mut browser, path, &named(&world, "alice", path), more).await;
        if defaults.contains(&task) {
            assert_eq!(page.status, StatusCode::OK, "{path}: {}", page.html);
        } else {
            assert_eq!((page.status, offered), (StatusCode::FORBIDDEN, false), "{path}");
        }
    }
    assert_eq!(*world.directory.changes.lock().unwrap(), ["write profile", "write profile"]);
    configure(&world, HelpdeskPolicy { tasks: [].into(), ..HelpdeskPolicy::default() });
    for (path, _, more) in TASK_FORMS {
        let page = act(&mut browser, path, &named(&world, "alice", "2"), more).await;
        assert_eq!(page.status, StatusCode::FORBIDDEN, "{path}");
    }
}

#[tokio::test]
async fn each_form_is_carried_out_once_on_whatever_node_and_the_audit_names_operator_and_person() {
    let world = World::new();
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    configure(&world, all());
    let mut browser = hilda(&world).await;
    let subject = world.consensus.state().tickets().next().unwrap().subject;
    for (path, task, more) in TASK_FORMS {
        // A self-service lock blocks no helpdesk task.
        if matches!(task, HelpdeskTask::UnlockProfile | HelpdeskTask::AssignPasscode) {
            lock_out(&world, "alice").await;
        }
        world.directory.edit("alice", |user| {
            (user.record.status.locked, user.record.status.disabled) = (true, true);
        });
        world.directory.changes.lock().unwrap().clear();
        let page = find(&mut browser, "alice").await;
        assert!(page.html.contains(&format!("action=\"{path}\"")), "{path}: {}", page.html);
        let seen = world.consensus.state().totals().audit_seq;
        let fields = named(&world, "alice", &page.hidden("once").unwrap());
        browser.node = world.node("n2");
        let page = act(&mut browser, path, &fields, more).await;
        assert_eq!(page.status, StatusCode::OK, "{path}: {}", page.html);
        let state = world.consensus.state();
        let written = || state.audit().filter(|record| record.seq > seen);
        assert!(written().count() > 0, "{path} leaves no record");
        for record in written() {
            assert_matches!(record.actor, Actor::Helpdesk(_), "{path}: {record:?}");
            assert_eq!(record.subject, Some(subject), "{path}: {record:?}");
        }
        assert!(written().next().unwrap().detail.is_some(), "{path}");
        let changes = world.directory.changes.lock().unwrap().clone();
        if matches!(task, HelpdeskTask::UnlockProfile | HelpdeskTask::AssignPasscode) {
            assert!(changes.is_empty(), "{path}: {changes:?}");
        } else {
            assert_eq!(changes.len(), 1, "{path}: {changes:?}");
            world.directory.edit("alice", |user| user.record.status.must_change_password = false);
            let again = act(&mut browser, path, &fields, more).await;
            // The first request may have made the task needless, so the second may fail before its ticket is checked.
            assert_ne!(again.status, StatusCode::OK, "{path}: {}", again.html);
            assert_eq!(world.directory.changes.lock().unwrap().len(), 1, "{path} again");
            let whole: Vec<_> = fields.iter().filter(|(name, _)| *name != "once").cloned().collect();
            let page = act(&mut browser, path, &whole, more).await;
            assert_eq!(page.status, StatusCode::BAD_REQUEST, "{path} without its name");
        }
    }
    let posts = ROUTES.iter().filter(|route| route.method == Method::POST).map(|route| route.path);
    let others = [
        "sign-in",
        "sign-in/factor",
        "sign-in/openid",
        "sign-out",
        "find",
        "verify",
        "approvals",
        "answers",
        "workflow",
        "workflow/run",
        "remove-method",
        "withdraw-passcode",
        "first-password",
    ]
    .map(|path| format!("/helpdesk/{path}"));
    let forms: Vec<_> = posts.filter(|path| !others.iter().any(|other| other == path)).collect();
    assert_eq!(forms.len(), TASK_FORMS.len(), "a new route of a task belongs into this test: {forms:?}");
    let tickets = world.consensus.state();
    assert!(tickets.tickets().all(|ticket| ticket.state != TicketState::Open));
    let closed = |kind| tickets.tickets().filter(|ticket| ticket.kind == kind).count();
    let kinds = [TicketKind::Reset, TicketKind::Unlock, TicketKind::Enable, TicketKind::MustChange];
    assert_eq!(kinds.map(closed), [1; 4]);
    assert_eq!(closed(TicketKind::EnforceUpdate), 1);
}

#[tokio::test]
async fn a_form_for_a_passcode_that_is_sent_again_leaves_the_first_one_good() {
    let world = World::new();
    configure(&world, all());
    let mut browser = hilda(&world).await;
    let fields = named(&world, "alice", "1");
    let more = [("length", "10"), ("hours", "1")];
    let page = act(&mut browser, "/helpdesk/passcode", &fields, &more).await;
    assert!(page.html.contains("<code class=\"passcode\">"), "{}", page.html);
    let again = act(&mut browser, "/helpdesk/passcode", &fields, &more).await;
    assert_eq!(again.status, StatusCode::CONFLICT, "{}", again.html);
    let state = world.consensus.state();
    let assigned = |event: &AuditEvent| matches!(event, AuditEvent::PasscodeAssigned { .. });
    assert_eq!(state.audit().filter(|record| assigned(&record.event)).count(), 1);
}

#[tokio::test]
async fn a_password_is_typed_under_the_rules_or_made_and_shown_once() {
    let world = World::new();
    configure(&world, all());
    let mut policy = world.consensus.state().config().unwrap().policies[0].clone();
    policy.password_rules.push(rule::Rule::Breached(BreachedRule {}).into());
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(policy)));
    *world.breaches.0.lock().unwrap() = Some(vec!["Known-Horse-7"]);
    let mut browser = hilda(&world).await;
    let typed = |new: &'static str| [("how", "typed"), ("new", new), ("confirm", new)];
    for (new, expected) in [
        ("short", "Use at least 10 characters."),
        ("Pass-Alice-99", "Do not use your name"),
        ("Known-Horse-7", "known from a data breach"),
    ] {
        let page = act(&mut browser, "/helpdesk/reset", &named(&world, "alice", new), &typed(new)).await;
        assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY);
        assert!(page.html.contains(expected), "{expected}: {}", page.html);
    }
    let fields = [("how", "typed"), ("new", "Correct-Horse-7"), ("confirm", "Correct-Horse-8")];
    let page = act(&mut browser, "/helpdesk/reset", &named(&world, "alice", "1"), &fields).await;
    assert!(page.html.contains("The two new passwords do not match."), "{}", page.html);
    world.directory.set_controller(Controller::Remembers);
    let new = typed("Correct-Horse-7");
    let page = act(&mut browser, "/helpdesk/reset", &named(&world, "alice", "2"), &new).await;
    assert!(page.html.contains("used before"), "the domain's history holds: {}", page.html);
    assert_eq!(world.directory.user("alice").password, "Alice-0ld-Secret");
    let page = act(&mut browser, "/helpdesk/reset", &named(&world, "alice", "3"), &new).await;
    assert!(page.html.contains("The new password is set."), "{}", page.html);
    let alice = world.directory.user("alice");
    assert_eq!(alice.password, "Correct-Horse-7");
    assert!(alice.record.status.must_change_password, "in any case");

    let may_choose = HelpdeskPolicy { must_change: MustChangeMode::OperatorChooses, ..all() };
    configure(&world, may_choose);
    let page = act(&mut browser, "/helpdesk/reset", &named(&world, "alice", "4"), &[("how", "made")]).await;
    let shown = page.html.split_once("<code class=\"passcode\">").unwrap().1.split('<').next().unwrap();
    let alice = world.directory.user("alice");
    assert_eq!(alice.password, shown);
    assert!(!alice.record.status.must_change_password, "the operator did not tick it");
    let page = find(&mut browser, "alice").await;
    assert!(!page.html.contains(shown), "it is shown once");
    let state = world.consensus.state();
    assert!(!format!("{:?}", state.audit().collect::<Vec<_>>()).contains(shown));
}

#[tokio::test]
async fn operator_is_warned_when_password_change_is_unenforced() {
    let world = World::new();
    configure(&world, all());
    let mut browser = hilda(&world).await;
    world.directory.set_controller(Controller::NeverDemands);
    let page = act(&mut browser, "/helpdesk/force-change", &named(&world, "alice", "1"), &[]).await;
    assert!(page.html.contains("it never expires, or the account needs a smart card"), "{}", page.html);
    assert!(world.directory.changes.lock().unwrap().is_empty());
}

#[tokio::test]
async fn staff_accounts_allow_only_profile_unlock() {
    let world = World::new();
    configure(&world, all());
    let mut browser = hilda(&world).await;
    for (path, task, more) in TASK_FORMS {
        let page = act(&mut browser, path, &named(&world, "root", path), more).await;
        let expected =
            if task == HelpdeskTask::UnlockProfile { StatusCode::OK } else { StatusCode::FORBIDDEN };
        assert_eq!(page.status, expected, "{path}");
    }
    assert!(world.directory.changes.lock().unwrap().is_empty());
}

#[tokio::test]
async fn result_is_shown_despite_a_failed_user_lookup() {
    let world = World::new();
    configure(&world, all());
    let mut browser = hilda(&world).await;
    find(&mut browser, "alice").await;
    world.directory.set_controller(Controller::Mute);
    let page = act(&mut browser, "/helpdesk/reset", &named(&world, "alice", "1"), &[("how", "made")]).await;
    assert!(page.html.contains("this password may or may not have been set"), "{}", page.html);
    assert!(
        page.html.contains(&world.directory.user("alice").password),
        "it holds, and nobody else knows it"
    );
}

#[tokio::test]
async fn a_person_who_must_update_the_profile_does_so_before_the_task_goes_on_and_once() {
    let world = World::new();
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    configure(&world, all());
    let digest = || world.directory.user("alice").profile.unwrap().digest;
    let defaults = digest();
    let mut browser = hilda(&world).await;
    let page = act(&mut browser, "/helpdesk/enforce-update", &named(&world, "alice", "1"), &[]).await;
    assert!(
        page.html.contains("Registered, must choose new questions at the next password reset"),
        "{}",
        page.html
    );
    assert!(!page.html.contains("action=\"/helpdesk/enforce-update\""), "it is so already");
    assert_eq!(digest(), Some(RequirementsDigest::OUTDATED), "what legacy clients are told by");

    // Unlocking may need a weaker proof than a new password, so it does not ask for new questions.
    let mut alice = Browser::new(world.node("n1"));
    start(&mut alice, "unlock-account", "alice").await;
    assert_eq!(alice.post(STEP, &ANSWERS).await.heading(), "Your account was not locked");

    let new = [("new", "Correct-Horse-7"), ("confirm", "Correct-Horse-7")];
    for must_update in [true, false] {
        let mut alice = Browser::new(world.node("n1"));
        start(&mut alice, "forgot-password", "alice").await;
        let page = alice.post(STEP, &ANSWERS).await;
        if must_update {
            assert_eq!(page.heading(), "Choose your security questions");
            let page = alice.post(STEP, &new).await;
            assert_eq!(page.heading(), "Choose your security questions", "there is no way around it");
            alice.node = world.node("n2");
            let chosen = [
                ("question-2", "00000000-0000-0000-0000-000000000003"),
                ("question-3", "Where was the secret den?"),
            ];
            let page = alice.post(STEP, &[&chosen[..], &ANSWERS[..]].concat()).await;
            assert_eq!(page.heading(), "Choose a new password", "{}", page.html);
            assert_eq!(digest(), defaults);
        } else {
            assert_eq!(page.heading(), "Choose a new password");
        }
        assert_eq!(alice.post(STEP, &new).await.heading(), "Your password has been changed");
    }
    let kind = |kind| world.consensus.state().tickets().filter(|ticket| ticket.kind == kind).count();
    assert_eq!(kind(TicketKind::WriteProfile), 2, "the registration and the update");
}

#[tokio::test]
async fn helpdesk_actions_send_notifications_according_to_policy() {
    let world = World::new();
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    lock_out(&world, "alice").await;
    configure(&world, all());
    enable_email(&world, NoticeRecipients { user: true, administrators: true });
    let mut browser = hilda(&world).await;
    let more = [("how", "made"), ("length", "10"), ("hours", "1")];
    let forms = [
        ("/helpdesk/unlock", "The helpdesk unlocked self-service for you"),
        ("/helpdesk/passcode", "The helpdesk assigned you a temporary access code"),
        ("/helpdesk/reset", "The helpdesk reset your password"),
        ("/helpdesk/unlock-account", "Your account was not locked"),
        ("/helpdesk/enable", "The helpdesk enabled your account"),
        ("/helpdesk/force-change", "You must change your password"),
        ("/helpdesk/enforce-update", "Please choose new security questions"),
    ];
    for (done, (path, expected)) in (1..).zip(forms) {
        act(&mut browser, path, &named(&world, "alice", path), &more).await;
        // The emails are queued after the answer: let that task run.
        for _ in 0..1000 {
            if queued_emails(&world).len() >= 2 * done {
                break;
            }
            tokio::task::yield_now().await;
        }
        let mails = queued_emails(&world);
        assert!(
            mails.iter().any(|(to, _, subject)| to == "alice@corp.example" && subject == expected),
            "{mails:?}"
        );
        let to_admin = |mail: &&(String, String, String)| mail.0 == "admin@corp.example";
        let of_helpdesk = mails.iter().filter(to_admin).filter(|mail| mail.2.contains("Helpdesk: "));
        assert_eq!(of_helpdesk.count(), done, "{path}: {mails:?}");
    }
}
