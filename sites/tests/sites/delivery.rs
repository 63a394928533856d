//! A new password goes to the connected systems: to whom, how often, and what the user and the operator read.

#![expect(clippy::unwrap_used, clippy::indexing_slicing, reason = "what a test reads must be there")]

mod links;
mod scim;

use crate::browser::*;
use crate::fakes::*;
use crate::helpdesk_tasks::{act, all, find, hilda, named};
use crate::notify::{enable_email, queued_emails};
use passquorum_domain::config::connected_systems::*;
use passquorum_domain::config::{
    ConfigChange, DirectoryEndpoint, DomainConnection, LdapsSettings, RealmConfig,
};
use passquorum_domain::directory::{DirectoryKind, DistinguishedName, ObjectGuid};
use passquorum_domain::email::NoticeRecipients;
use passquorum_domain::policy::helpdesk::{HelpdeskPolicy, MustChangeMode};
use passquorum_domain::policy::scope::UserScope;
use passquorum_domain::policy::workflow::{Activity, WorkflowKind};
use passquorum_domain::ports::Vault;
use passquorum_domain::types::sealed::KeyPurpose;
use std::time::Duration;

const OLD: &str = "Alice-0ld-Secret";
const THERE: &str = "Another-0ld-Secret";
const NEW: &str = "Correct-Horse-7";
const EXCLUDED: &str = "cn=root,dc=other";
const SET: &str = "The new password is set.";
const NOT_ALLOWED: &str = "cannot be set from here";
const RETRY: &str = "enter the new password once more";

fn reconfigure(world: &World, change: impl FnOnce(&mut RealmConfig)) {
    let mut config = RealmConfig::clone(world.consensus.state().config().unwrap());
    change(&mut config);
    world.consensus.configure(ConfigChange::Replace(Box::new(config)));
}

fn system(target: SystemTarget) -> ConnectedSystem {
    let user_attribute = IdentifyingAttribute::AccountName;
    ConnectedSystem { name: "other".parse().unwrap(), label: "Build <farm>".into(), user_attribute, target }
}

/// alice is registered, and has an account in a second directory.
pub(crate) async fn world() -> World {
    let world = World::new();
    let ldaps = LdapsSettings {
        servers: vec!["ldaps://ldap.example.com".into()],
        base: DistinguishedName::parse("dc=other").unwrap(),
        authorities: include_str!("authorities/other.pem").into(),
        bind_name: "uid=svc,dc=other".into(),
        bind_password: world.vault.seal(KeyPurpose::ServiceAccount, SECOND.0.as_bytes(), b"secret").unwrap(),
        push_sites: Vec::new(),
        kind: DirectoryKind::Openldap,
        passwords_only: true,
        user_filter: None,
        disabled_filter: None,
        client_certificate: None,
        protected_groups: Vec::new(),
    };
    let excluded_groups = vec![DistinguishedName::parse(EXCLUDED).unwrap()];
    let system = system(SystemTarget::Ldap(LdapTarget {
        connection: SECOND,
        attribute: IdentifyingAttribute::AccountName,
        excluded_groups,
    }));
    reconfigure(&world, |config| {
        let endpoint = DirectoryEndpoint::Ldaps(ldaps);
        config.connections.push(DomainConnection {
            id: SECOND,
            alias: "OTHER".into(),
            endpoint,
            ..config.connections[0].clone()
        });
        config.policies[0].connected_systems = vec![system.name.clone()];
        config.policies[0].helpdesk =
            HelpdeskPolicy { must_change: MustChangeMode::OperatorChooses, ..all() };
        config.general.passwords.connected_systems = vec![system];
    });
    world.second.add(account(&world, 50));
    register(&world.node("n1"), "alice", OLD).await;
    world
}

fn account(world: &World, number: u8) -> FakeUser {
    let mut user = FakeUser { password: THERE.into(), groups: Vec::new(), ..world.directory.user("alice") };
    (user.record.user.connection, user.record.user.guid) = (SECOND, ObjectGuid([number; 16]));
    user.record.dn = DistinguishedName::parse("uid=alice,dc=other").unwrap();
    user
}

async fn request_code(world: &World) -> (Browser, Page) {
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "forgot-password", "alice").await;
    let page = browser.post(STEP, &ANSWERS).await;
    (browser, page)
}

async fn choose(browser: &mut Browser, password: &str) -> Page {
    browser.post(STEP, &[("new", password), ("confirm", password)]).await
}

async fn reset(world: &World) -> (Browser, Page) {
    let (mut browser, _) = request_code(world).await;
    let page = choose(&mut browser, NEW).await;
    assert_eq!(page.heading(), "Your password has been changed", "{}", page.html);
    assert_eq!(world.directory.user("alice").password, NEW);
    (browser, page)
}

#[track_caller]
fn assert_contains(page: &Page, words: &str) {
    assert!(page.html.contains(words), "{words}: {}", page.html);
}

fn resets_there(world: &World) -> usize {
    world.second.changes.lock().unwrap().len()
}

#[tokio::test]
async fn the_rules_of_a_system_are_shown_and_checked_before_anything_is_set() {
    let world = world().await;
    *world.second.minimum_length.lock().unwrap() = 15;
    let (mut browser, page) = request_code(&world).await;
    for words in ["will also be set in", "Build &#60;farm&#62;", "At least 15 characters"] {
        assert_contains(&page, words);
    }
    assert_contains(&choose(&mut browser, "Correct-Hors-7").await, "at least 15 characters");
    assert_eq!(world.directory.user("alice").password, OLD);

    let mut earlier = browser.clone();
    let page = choose(&mut browser, NEW).await;
    assert_contains(&page, SET);
    assert!(!page.html.contains(RETRY));
    assert_contains(&choose(&mut earlier, NEW).await, SET);
    assert_eq!((world.second.user("alice").password.as_str(), resets_there(&world)), (NEW, 1));
}

#[tokio::test]
async fn a_cut_off_node_does_not_call_a_delivered_password_unchanged() {
    let world = world().await;
    let (mut browser, _) = request_code(&world).await;
    world.consensus.fall_behind();
    choose(&mut browser, NEW).await;
    world.consensus.set_quorum(Quorum::Lost);
    assert_contains(&browser.get(STEP).await, "Either the new or the old password works there");
}

#[tokio::test]
async fn change_is_delivered_without_disclosing_target_systems() {
    let world = world().await;
    let mut browser = Browser::new(world.node("n1"));
    assert!(!start(&mut browser, "change-password", "alice").await.html.contains("Build"));
    assert_contains(&browser.post(STEP, &[("current", OLD), ("new", NEW), ("confirm", NEW)]).await, SET);
    assert_eq!(world.second.user("alice").password, NEW);
}

#[tokio::test]
async fn a_system_gets_no_password_that_the_own_directory_refuses() {
    let world = world().await;
    let (mut browser, _) = request_code(&world).await;
    world.directory.set_controller(Controller::Remembers);
    assert_contains(&choose(&mut browser, NEW).await, "does not accept this password");
    assert_eq!(resets_there(&world), 0);
}

#[tokio::test]
async fn an_account_that_may_not_be_the_users_or_is_privileged_keeps_its_password() {
    type Case = (fn(&World), &'static str);
    let cases: [Case; 12] = [
        (
            |world| {
                let mut same = world.directory.user("bob");
                same.record.user.guid = ObjectGuid([50; 16]);
                same.record.account = "seen-twice".into();
                world.directory.add(same);
                world.directory.lose(config().administrators[0].group.as_str());
            },
            NOT_ALLOWED,
        ),
        (
            |world| {
                let mut same = world.directory.user("root");
                (same.record.user.guid, same.record.account) = (ObjectGuid([50; 16]), "seen-twice".into());
                world.directory.add(same);
            },
            NOT_ALLOWED,
        ),
        (|world| world.second.edit("alice", |user| user.record.status.disabled = true), NOT_ALLOWED),
        (|world| world.second.edit("alice", |user| user.is_protected = true), NOT_ALLOWED),
        (|world| world.second.edit("alice", |user| user.may_change_password = false), NOT_ALLOWED),
        (
            |world| {
                world
                    .second
                    .edit("alice", |user| user.groups.push(DistinguishedName::parse(EXCLUDED).unwrap()))
            },
            NOT_ALLOWED,
        ),
        (
            |world| {
                world.second.edit("alice", |user| {
                    user.record.dn = DistinguishedName::parse("uid=svc,dc=other").unwrap()
                })
            },
            NOT_ALLOWED,
        ),
        (|world| world.second.add(account(world, 51)), NOT_ALLOWED),
        (|world| *world.directory.is_self_written.lock().unwrap() = true, NOT_ALLOWED),
        (
            |world| {
                for name in ["alice", "bob"] {
                    world.directory.edit(name, |user| user.record.email = Some("team@example.com".into()));
                }
                world.second.edit("alice", |user| user.record.email = Some("team@example.com".into()));
                reconfigure(world, |config| {
                    let system = &mut config.general.passwords.connected_systems[0];
                    system.user_attribute = IdentifyingAttribute::Mail;
                    let SystemTarget::Ldap(target) = &mut system.target else { unreachable!() };
                    target.attribute = IdentifyingAttribute::Mail;
                });
            },
            NOT_ALLOWED,
        ),
        (|world| world.second.lose(EXCLUDED), "It refused"),
        (|world| world.second.remove("alice"), "No account was found"),
    ];
    for (index, (prepare, words)) in cases.into_iter().enumerate() {
        let world = world().await;
        prepare(&world);
        assert!(reset(&world).await.1.html.contains(words), "case {index}");
        assert_eq!(resets_there(&world), 0, "case {index}");
    }
}

#[tokio::test]
async fn a_failed_system_is_tried_again_at_any_node_with_the_new_password_only() {
    for (failure, words) in [
        (Controller::Down, "did not reach it"),
        (Controller::Remembers, "It refused"),
        (Controller::Mute, "did not answer"),
    ] {
        let world = world().await;
        world.second.set_controller(failure);
        let (mut browser, page) = reset(&world).await;
        assert_contains(&page, words);
        assert_contains(&page, RETRY);
        world.second.set_controller(Controller::Up);
        let before = resets_there(&world);

        browser.node = world.node("n2");
        assert_contains(&browser.post(STEP, &[("password", "A-Guess-1234")]).await, "4 attempts left");
        // Active Directory accepts the old password for a while.
        world.directory.edit("alice", |user| user.password = OLD.into());
        assert_contains(&browser.post(STEP, &[("password", OLD)]).await, "that you have just set");
        assert_eq!(resets_there(&world), before);

        world.directory.edit("alice", |user| user.password = NEW.into());
        let mut earlier = browser.clone();
        for browser in [&mut browser, &mut earlier] {
            assert_contains(&browser.post(STEP, &[("password", NEW)]).await, SET);
        }
        assert_eq!((world.second.user("alice").password.as_str(), resets_there(&world)), (NEW, before + 1));
    }
}

#[tokio::test]
async fn tries_end_after_five_and_with_a_later_password() {
    let world = world().await;
    world.second.set_controller(Controller::Down);
    let (mut browser, _) = reset(&world).await;
    for is_offered in [true, true, true, false] {
        assert_eq!(browser.post(STEP, &[("password", NEW)]).await.html.contains(RETRY), is_offered);
    }

    let (mut first, _) = reset(&world).await;
    reset(&world).await;
    world.second.set_controller(Controller::Up);
    assert_contains(&first.post(STEP, &[("password", NEW)]).await, "PQ-SESSION-EXPIRED");
    assert_eq!(resets_there(&world), 0);
}

#[tokio::test]
async fn an_unanswered_reset_reaches_the_systems_once_the_user_shows_that_it_happened() {
    let world = world().await;
    let (mut browser, _) = request_code(&world).await;
    world.directory.set_controller(Controller::Mute);
    assert_contains(&choose(&mut browser, NEW).await, "PQ-UNKNOWN-OUTCOME");
    assert_eq!(resets_there(&world), 0);
    assert_contains(&browser.post(STEP, &[("password", NEW)]).await, SET);
}

#[tokio::test]
async fn a_temporary_password_goes_to_no_system() {
    let world = world().await;
    let mut operator = hilda(&world).await;
    find(&mut operator, "alice").await;
    let temporary = [("how", "made"), ("must-change", "on")];
    assert_contains(
        &act(&mut operator, "/helpdesk/reset", &named(&world, "alice", "1"), &temporary).await,
        "A temporary password is not set",
    );
    reconfigure(&world, |config| {
        let forgot =
            config.policies[0].workflows.iter_mut().find(|one| one.kind == WorkflowKind::ForgotPassword);
        for activity in &mut forgot.unwrap().activities {
            if let Activity::ResetPassword(reset) = activity {
                reset.must_change = true;
            }
        }
    });
    assert!(!reset(&world).await.1.html.contains("Other systems"));
    assert_eq!(resets_there(&world), 0);
}

#[tokio::test]
async fn a_generated_password_of_the_helpdesk_meets_the_rules_of_the_systems_and_reaches_them() {
    let world = world().await;
    *world.second.minimum_length.lock().unwrap() = 30;
    let mut operator = hilda(&world).await;
    find(&mut operator, "alice").await;
    let page = act(&mut operator, "/helpdesk/reset", &named(&world, "alice", "1"), &[("how", "made")]).await;
    assert_contains(&page, SET);
    assert_contains(&page, "set the new password in a connected system");
    let password = world.second.user("alice").password;
    assert!(password.len() >= 30 && password == world.directory.user("alice").password);
}

#[tokio::test(start_paused = true)]
async fn an_email_names_a_system_that_failed_and_none_that_took_the_password() {
    for (controller, outcome, emails) in [
        (Controller::Down, "Not done", 1),
        (Controller::Mute, "We do not know the outcome", 1),
        (Controller::Up, "Not done", 0),
    ] {
        let world = world().await;
        enable_email(&world, NoticeRecipients { user: true, administrators: false });
        world.second.set_controller(controller);
        reset(&world).await;
        // The paused clock advances only when the task that queues the email has ended.
        tokio::time::sleep(Duration::from_secs(1)).await;
        let subjects: Vec<_> = queued_emails(&world).into_iter().map(|(_, _, subject)| subject).collect();
        let expected = format!("{outcome}: New password in Build <farm>");
        let about_it = subjects.iter().filter(|subject| **subject == expected);
        assert_eq!((about_it.count(), subjects.len()), (emails, emails + 1), "{subjects:?}");
    }
}

#[tokio::test]
async fn the_owner_of_a_served_account_gets_an_email_at_another_address() {
    for (is_served, address, expected) in
        [(true, "owner@other.example", 1), (true, "Alice@corp.example", 0), (false, "owner@other.example", 0)]
    {
        let world = world().await;
        enable_email(&world, NoticeRecipients { user: false, administrators: false });
        world.directory.edit("alice", |user| user.record.email = Some("alice@corp.example".into()));
        world.second.edit("alice", |user| user.record.email = Some(address.into()));
        if is_served {
            reconfigure(&world, |config| {
                let DirectoryEndpoint::Ldaps(ldaps) = &mut config.connections[1].endpoint else {
                    unreachable!()
                };
                ldaps.passwords_only = false;
                let scope = UserScope { connection: SECOND, ..config.policies[0].scope[0].clone() };
                config.policies[0].scope.push(scope);
            });
        }
        let mut browser = Browser::new(world.node("n1"));
        start(&mut browser, "forgot-password", "EXAMPLE\\alice").await;
        browser.post(STEP, &ANSWERS).await;
        assert_contains(&choose(&mut browser, NEW).await, SET);
        let sent: Vec<_> =
            queued_emails(&world).into_iter().map(|(to, _, subject)| format!("{to}: {subject}")).collect();
        assert_eq!(sent, vec![format!("{address}: Your password was reset"); expected]);
    }
}
