//! A private email address: confirmed with a code, stored in the realm or an older profile, and used to regain access.

#![expect(clippy::unwrap_used, reason = "what a test reads must be there")]

use crate::browser::{ANSWERS, Browser, Page, STEP, register, start, without_task};
use crate::fakes::World;
use crate::notify::{enable_email, letters};
use crate::staff::administrator;
use crate::workflows::{assign, helpdesk_browser};
use http::StatusCode;
use passquorum_domain::config::ConfigChange;
use passquorum_domain::email::NoticeRecipients;
use passquorum_domain::policy::workflow::*;
use passquorum_domain::ports::{ScriptOutput, Vault as _};
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::feature_level::FeatureLevel;

use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Span;

const OWN: &str = "ann@home.example";
const AT_WORK: &str = "alice@corp.example";
const PASSWORD: &str = "Alice-0ld-Secret";
const MANAGE: &str = "Manage my profile";
const FORGOT: &str = "Forgot my password";
const SEND: [(&str, &str); 1] = [("send", "on")];
const PASSED: &str = "Choose a new password";
const CHANGED: &str = "A method was added to your account";

fn reset() -> Activity {
    Activity::ResetPassword(ResetPassword { unlock: true, must_change: false, offline: false, hooks: None })
}

fn by_code(to: CodeAddress) -> Activity {
    Activity::AuthenticateWithMailCode(EmailCodeAuthentication { to, ..EmailCodeAuthentication::default() })
}

/// A realm in which a code sent to `to` allows a reset, and *Manage my profile* asks for an address.
fn world(to: CodeAddress, address: RegisterPrivateAddress) -> World {
    prepare(World::new(), to, address)
}

fn prepare(world: World, to: CodeAddress, address: RegisterPrivateAddress) -> World {
    enable_email(&world, NoticeRecipients { user: false, administrators: false });
    world.set_steps(vec![by_code(to), reset()]);
    let mut policy = world.consensus.state().config().unwrap().policies.first().unwrap().clone();
    let manage = policy.workflows.iter_mut().find(|workflow| workflow.kind == WorkflowKind::ManageProfile);
    let password = Activity::AuthenticateWithPassword(PasswordAuthentication {});
    manage.unwrap().activities = vec![password, Activity::RegisterPrivateAddress(address)];
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(policy)));
    world
}

fn default_world() -> World {
    world(CodeAddress::Private, RegisterPrivateAddress::default())
}

/// It stores addresses in the profiles.
fn unfinalised_world() -> World {
    let world = World::at_level(crate::fakes::config(), FeatureLevel::ELEVENTH);
    prepare(world, CodeAddress::Private, RegisterPrivateAddress::default())
}

/// Brings a user to the page that asks for an address.
async fn managing(world: &World, name: &str, password: &str) -> (Browser, Page) {
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "manage-profile", name).await;
    let page = browser.post(STEP, &[("password", password)]).await;
    (browser, page)
}

async fn forgotten(world: &World, name: &str) -> (Browser, Page) {
    let mut browser = Browser::new(world.node("n1"));
    let page = start(&mut browser, "forgot-password", name).await;
    (browser, page)
}

/// The codes for a task in the queued emails to an address.
fn codes(world: &World, to: &str, task: &str) -> Vec<String> {
    let mails = letters(world).into_iter();
    let meant = mails.filter(|email| email.to.as_str() == to && email.subject.contains(task));
    let code = |text: &str| text.split_once("our code is ").unwrap().1.split('.').next().unwrap().to_owned();
    meant.map(|email| code(&email.text)).collect()
}

/// Registers an address, and waits until another code may be sent.
async fn register_address(world: &World, name: &str, password: &str, address: &str) -> Page {
    let (mut browser, _) = managing(world, name, password).await;
    browser.post(STEP, &[("address", address)]).await;
    let code = codes(world, address, MANAGE).pop().unwrap();
    let page = browser.post(STEP, &[("code", &code)]).await;
    world.clock.forward(Span::seconds(30));
    page
}

#[tokio::test]
async fn an_address_counts_once_its_code_came_back_and_is_a_way_in_then() {
    let world = default_world();
    register(&world.node("n1"), "alice", PASSWORD).await;
    let before = world.directory.user("alice").profile;
    let (mut browser, page) = managing(&world, "alice", PASSWORD).await;
    assert_eq!(page.heading(), "Register a private email address");
    let page = browser.post(STEP, &[("address", OWN)]).await;
    assert_eq!(page.heading(), "Enter the code from your email");
    assert!(page.html.contains("<strong>ann@home.example</strong>"), "{}", page.html);
    let letter = letters(&world).remove(0);
    assert!(!letter.text.to_lowercase().contains("alice"), "it may be a stranger's: {}", letter.text);
    let code = codes(&world, OWN, MANAGE).remove(0);
    let wrong = if code == "000000" { "111111" } else { "000000" };
    let page = browser.post(STEP, &[("code", wrong)]).await;
    assert!(page.html.contains("You have 4 attempts left."), "{}", page.html);
    assert_eq!(world.directory.user("alice").profile, before);
    assert_eq!(browser.post(STEP, &[("code", &code)]).await.heading(), "Done");
    assert_eq!(world.directory.user("alice").profile, before);

    world.clock.forward(Span::seconds(30));
    let (mut browser, page) = forgotten(&world, "alice").await;
    let to = "<strong>the private email address that you registered</strong>";
    assert!(page.html.contains(to), "{}", page.html);
    browser.post(STEP, &SEND).await;
    assert_eq!(codes(&world, AT_WORK, FORGOT), [""; 0]);
    let code = codes(&world, OWN, FORGOT).remove(0);
    assert_eq!(browser.post(STEP, &[("code", &code)]).await.heading(), PASSED);
}

#[tokio::test]
async fn a_code_confirms_the_address_that_it_went_to_and_no_other() {
    let world = default_world();
    let (mut browser, _) = managing(&world, "alice", PASSWORD).await;
    browser.post(STEP, &[("address", "stranger@far.example")]).await;
    let mut other = browser.clone();
    let page = browser.post(STEP, &[("other", "on")]).await;
    assert_eq!(page.heading(), "Register a private email address");
    assert!(browser.post(STEP, &[("address", "ann@home")]).await.html.contains("aria-invalid"));
    browser.post(STEP, &[("address", OWN)]).await;
    let page = browser.post(STEP, &SEND).await;
    assert!(page.html.contains("You can request another one in 1 minute."), "{}", page.html);
    let code = codes(&world, OWN, MANAGE).remove(0);
    let page = other.post(STEP, &[("code", &code)]).await;
    assert!(page.html.contains("This code is incorrect"), "{}", page.html);
    assert_eq!(world.directory.user("alice").profile, None);
    assert_eq!(browser.post(STEP, &[("code", &code)]).await.heading(), "Done");
}

#[tokio::test]
async fn a_code_that_went_to_the_directorys_address_does_not_do_for_the_private_one() {
    let world = default_world();
    register_address(&world, "alice", PASSWORD, OWN).await;
    world.set_steps(vec![by_code(CodeAddress::Directory), by_code(CodeAddress::Private), reset()]);
    let (mut browser, _) = forgotten(&world, "alice").await;
    let mut first_step = browser.clone();
    browser.post(STEP, &SEND).await;
    let spent = codes(&world, AT_WORK, FORGOT);
    browser.post(STEP, &[("code", spent.first().unwrap())]).await;
    world.clock.forward(Span::seconds(30));
    let page = browser.post(STEP, &SEND).await;
    assert!(page.html.contains("the private email address that you registered"), "{}", page.html);
    world.clock.forward(Span::seconds(30));
    first_step.post(STEP, &SEND).await;
    let code = codes(&world, AT_WORK, FORGOT).into_iter().find(|code| !spent.contains(code)).unwrap();
    let page = browser.post(STEP, &[("code", &code)]).await;
    assert!(page.html.contains("This code is incorrect"), "{}", page.html);
}

#[tokio::test]
async fn required_address_cannot_be_skipped() {
    let world = world(CodeAddress::Private, RegisterPrivateAddress { required: true, hooks: None });
    let (mut browser, page) = managing(&world, "alice", PASSWORD).await;
    assert!(!page.html.contains("Continue without one"), "{}", page.html);
    for (field, expected) in [
        (("keep", "on"), "Fill in this field."),
        (("remove", "on"), "Fill in this field."),
        (("address", "ann"), "This is not an email address."),
        (("address", "ann@corp.example"), "This domain belongs to your organisation"),
        (("address", "ann@mail.corp.example"), "This domain belongs to your organisation"),
    ] {
        let page = browser.post(STEP, &[field]).await;
        assert!(page.html.contains(expected), "{field:?}: {}", page.html);
    }
    assert_eq!(letters(&world), []);
    assert_eq!(register_address(&world, "alice", PASSWORD, OWN).await.heading(), "Done");
    let (mut browser, page) = managing(&world, "alice", PASSWORD).await;
    assert!(!page.html.contains("Remove it"), "{}", page.html);
    assert!(browser.post(STEP, &[("remove", "on")]).await.html.contains("Fill in this field."));
    assert_eq!(browser.post(STEP, &[("keep", "on")]).await.heading(), "Done");
}

#[tokio::test]
async fn questions_and_address_stay_when_the_other_is_changed_or_taken_away() {
    let world = unfinalised_world();
    register_address(&world, "alice", PASSWORD, OWN).await;
    let page = register(&world.node("n1"), "alice", PASSWORD).await;
    assert_eq!(page.heading(), "Your security questions have been saved");
    let (_, page) = managing(&world, "alice", PASSWORD).await;
    assert!(page.html.contains("<strong>a***@h***.example</strong>"), "{}", page.html);
    register_address(&world, "alice", PASSWORD, "al@far.example").await;
    let (mut browser, page) = managing(&world, "alice", PASSWORD).await;
    assert!(page.html.contains("<strong>a***@f***.example</strong>"), "{}", page.html);
    assert_eq!(browser.post(STEP, &[("remove", "on")]).await.heading(), "Done");
    let (_, page) = managing(&world, "alice", PASSWORD).await;
    assert!(page.html.contains("Continue without one"), "{}", page.html);
    let questions = QuestionAuthentication::with_selection(QuestionSelection::All);
    world.set_steps(vec![Activity::AuthenticateWithQuestions(questions), reset()]);
    let (mut browser, _) = forgotten(&world, "alice").await;
    assert_eq!(browser.post(STEP, &ANSWERS).await.heading(), PASSED);

    register_address(&world, "bob", "Bob-0ld-Secret", "bob@far.example").await;
    assert!(world.directory.user("bob").profile.is_some());
    managing(&world, "bob", "Bob-0ld-Secret").await.0.post(STEP, &[("remove", "on")]).await;
    assert_eq!(world.directory.user("bob").profile, None, "nothing is left");
}

#[tokio::test]
async fn a_profile_that_another_hand_put_there_brings_its_address_to_nobodys_use() {
    let world = unfinalised_world();
    register(&world.node("n1"), "alice", PASSWORD).await;
    register_address(&world, "alice", PASSWORD, "thief@far.example").await;
    let earlier = world.directory.user("alice").profile;
    register_address(&world, "alice", PASSWORD, OWN).await;
    world.directory.edit("alice", |user| user.profile = earlier.clone());
    let (mut browser, _) = forgotten(&world, "alice").await;
    browser.post(STEP, &SEND).await;
    assert_eq!(codes(&world, "thief@far.example", FORGOT), [""; 0]);
    let state = world.consensus.state();
    assert_eq!(state.audit().filter(|record| record.event == AuditEvent::ProfileRewritten).count(), 1);
    world.clock.forward(Span::seconds(30));
    let (mut browser, _) = managing(&world, "alice", PASSWORD).await;
    let page = browser.post(STEP, &[("address", OWN)]).await;
    assert!(page.html.contains("PQ-PROFILE-REWRITTEN") && page.html.contains("Choose new questions first"));
    assert_eq!(world.directory.user("alice").profile, earlier, "its questions are not lost");

    let bob = "bob";
    let password = "Bob-0ld-Secret";
    register_address(&world, bob, password, "other@far.example").await;
    let earlier = world.directory.user(bob).profile;
    register_address(&world, bob, password, "bob@far.example").await;
    world.directory.edit(bob, |user| user.profile = earlier);
    let page = register_address(&world, bob, password, "bob@home.example").await;
    assert_eq!(page.heading(), "Done", "there are no questions that could be lost: {}", page.html);
}

#[tokio::test]
async fn an_address_in_an_older_profile_serves_until_a_new_one_replaces_it_in_the_realm() {
    let world = unfinalised_world();
    register_address(&world, "alice", PASSWORD, OWN).await;
    world.raise_to(FeatureLevel::CURRENT);
    for address in [OWN, "al@far.example"] {
        assert_eq!(world.directory.user("alice").profile.is_some(), address == OWN);
        forgotten(&world, "alice").await.0.post(STEP, &SEND).await;
        assert_eq!(codes(&world, address, FORGOT).len(), 1);
        world.clock.forward(Span::minutes(2));
        if address == OWN {
            register_address(&world, "alice", PASSWORD, "al@far.example").await;
        }
    }
}

#[tokio::test]
async fn pages_reveal_neither_address_kind_nor_user_existence() {
    for (to, reached) in [(CodeAddress::Private, 2), (CodeAddress::PrivateOrDirectory, 3)] {
        let world = world(to, RegisterPrivateAddress::default());
        world.directory.edit("bob", |user| user.record.email = Some("bob@corp.example".into()));
        register_address(&world, "alice", PASSWORD, OWN).await;
        let shape = |browser: &Browser, page: &Page, name: &str| {
            without_task(&page.html)
                .replace(&browser.csrf, "")
                .replace(&browser.step, "")
                .replace(name, "NAME")
        };
        let mut responses = Vec::new();
        for name in ["alice", "bob", "zelda", "olga"] {
            let (mut browser, page) = forgotten(&world, name).await;
            let mut pages = vec![shape(&browser, &page, name)];
            for fields in [&SEND, &SEND, &[("code", "000000")]] {
                let page = browser.post(STEP, fields).await;
                pages.push(shape(&browser, &page, name));
            }
            responses.push(pages);
        }
        let first = responses.remove(0);
        assert!(first[2].contains("another one in 1 minute") && first[3].contains("4 attempts left"));
        for other in responses {
            assert_eq!(first, other, "{to:?}");
        }
        assert_eq!(letters(&world).len(), reached, "the registration's, and one to each who has an address");
    }
}

#[tokio::test]
async fn a_code_may_go_to_the_directorys_address_where_there_is_no_private_one() {
    let world = world(CodeAddress::PrivateOrDirectory, RegisterPrivateAddress::default());
    let (mut browser, page) = forgotten(&world, "alice").await;
    assert!(page.html.contains("or else your work email address"), "{}", page.html);
    browser.post(STEP, &SEND).await;
    assert_eq!(codes(&world, AT_WORK, FORGOT).len(), 1);
    world.clock.forward(Span::seconds(30));
    register_address(&world, "alice", PASSWORD, OWN).await;
    let (mut browser, _) = forgotten(&world, "alice").await;
    browser.post(STEP, &SEND).await;
    assert_eq!([AT_WORK, OWN].map(|address| codes(&world, address, FORGOT).len()), [1, 1]);
}

#[tokio::test]
async fn change_is_notified_and_audited_without_the_address() {
    let world = default_world();
    enable_email(&world, NoticeRecipients::default());
    register_address(&world, "alice", PASSWORD, OWN).await;
    let mut emails = letters(&world);
    emails.retain(|email| email.to.as_str() == AT_WORK);
    assert_eq!(emails.len(), 1);
    assert_eq!(emails[0].subject, CHANGED);
    assert!(!emails[0].text.contains("home.example"));
    let audit = administrator(&world).await.get("/admin/audit").await;
    assert!(audit.html.to_lowercase().contains("private email address"), "{}", audit.html);
    assert!(!audit.html.contains("home.example"), "{}", audit.html);
}

#[tokio::test]
async fn script_refusal_blocks_the_step_and_the_code() {
    let script = ActivityHooks { script: "fn pre_load(run) {}".into(), ..ActivityHooks::default() };
    let hooks = Some(Box::new(script));
    let world = world(CodeAddress::Private, RegisterPrivateAddress { required: false, hooks });
    let (browser, _) = managing(&world, "alice", PASSWORD).await;
    world
        .extensions
        .answer(|_| Ok(ScriptOutput { refuse: Some("Not now.".into()), ..ScriptOutput::default() }));
    for field in [("keep", "on"), ("address", OWN)] {
        let page = browser.clone().post(STEP, &[field]).await;
        assert_eq!(page.status, StatusCode::FORBIDDEN, "{field:?}: {}", page.html);
    }
    assert_eq!(letters(&world), []);
}

#[tokio::test]
async fn an_address_that_is_replaced_hears_of_it_whatever_was_turned_off_before() {
    let world = default_world();
    register_address(&world, "alice", PASSWORD, OWN).await;
    enable_email(&world, NoticeRecipients::default());
    let mut policy = world.consensus.state().config().unwrap().policies.first().unwrap().clone();
    let manage = policy.workflows.iter_mut().find(|workflow| workflow.kind == WorkflowKind::ManageProfile);
    let choice = SubscribeToNotifications::new([NotificationEvent::Questions]);
    manage.unwrap().activities.push(Activity::SubscribeToNotifications(choice));
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(policy)));
    let guid = world.directory.user("alice").record.user.guid;
    let subject = world.vault.keyed_hash(KeyPurpose::Subject, &guid.0).unwrap();
    let events = [NotificationEvent::Questions].into();
    world.consensus.apply(Action::TurnOffNotifications { subject, events }).unwrap();

    register_address(&world, "alice", PASSWORD, "thief@far.example").await;
    let emails =
        letters(&world).into_iter().filter(|email| email.subject == "Your private email address was changed");
    assert_eq!(
        emails.map(|email| email.to.to_string()).filter(|to| to != AT_WORK).collect::<Vec<_>>(),
        [OWN]
    );
}

#[tokio::test]
async fn a_code_proves_nothing_once_its_address_was_taken_away() {
    let world = default_world();
    register_address(&world, "alice", PASSWORD, OWN).await;
    let (mut thief, _) = forgotten(&world, "alice").await;
    thief.post(STEP, &SEND).await;
    let code = codes(&world, OWN, FORGOT).remove(0);
    let page = managing(&world, "alice", PASSWORD).await.0.post(STEP, &[("remove", "on")]).await;
    assert_eq!(page.heading(), "Done");
    let page = thief.post(STEP, &[("code", &code)]).await;
    assert!(page.has_message("wrong-name-or-code"), "{}", page.html);
}

#[tokio::test]
async fn passcode_recovery_removes_the_earlier_address() {
    for sees in [false, true] {
        let world = default_world();
        register_address(&world, "alice", PASSWORD, "thief@far.example").await;
        let passcode = Activity::AuthenticateWithPasscode(PasscodeAuthentication {});
        let mut steps = vec![passcode, Activity::EditProfile(EditProfile::default())];
        if sees {
            steps.insert(1, Activity::RegisterPrivateAddress(RegisterPrivateAddress::default()));
        }
        world.set_steps(steps);
        let (_, passcode) = assign(&mut helpdesk_browser(&world).await, "24").await;
        let (mut browser, _) = forgotten(&world, "alice").await;
        let mut page = browser.post(STEP, &[("passcode", &passcode)]).await;
        if sees {
            assert!(!page.html.contains("far.example") && !page.html.contains("f***"), "{}", page.html);
            page = browser.post(STEP, &[("keep", "on")]).await;
        }
        assert_eq!(page.heading(), "Choose your security questions");
        let pet = ("question-2", "00000000-0000-0000-0000-000000000003");
        let chosen = [pet, ("question-3", "Where was the secret den?")];
        let page = browser.post(STEP, &[&chosen[..], &ANSWERS[..]].concat()).await;
        assert_eq!(page.heading(), "Your security questions have been saved");
        let (_, page) = managing(&world, "alice", PASSWORD).await;
        assert!(page.html.contains("Continue without one"), "{}", page.html);
    }
}

#[tokio::test]
async fn forced_question_update_survives_a_preceding_address_step() {
    let world = default_world();
    let mut helpdesk = helpdesk_browser(&world).await;
    register_address(&world, "alice", PASSWORD, OWN).await;
    let page = helpdesk.submit("/helpdesk/find", &[("name", "alice")]).await;
    assert!(!page.html.contains("<dd>Registered"), "an address alone is no registration");
    assert!(!page.html.contains("action=\"/helpdesk/enforce-update\""), "{}", page.html);
    register(&world.node("n1"), "alice", PASSWORD).await;
    let page = helpdesk.submit("/helpdesk/find", &[("name", "alice")]).await;
    let guid = page.hidden("guid").unwrap();
    let fields = [("name", "EXAMPLE\\alice"), ("guid", guid.as_str()), ("once", "1")];
    let page = helpdesk.submit("/helpdesk/enforce-update", &fields).await;
    assert!(page.html.contains("must choose new questions at the next password reset"), "{}", page.html);

    let questions = QuestionAuthentication::with_selection(QuestionSelection::All);
    let address = Activity::RegisterPrivateAddress(RegisterPrivateAddress::default());
    world.set_steps(vec![Activity::AuthenticateWithQuestions(questions), address, reset()]);
    let (mut browser, _) = forgotten(&world, "alice").await;
    assert_eq!(browser.post(STEP, &ANSWERS).await.heading(), "Register a private email address");
    let page = browser.post(STEP, &[("keep", "on")]).await;
    assert_eq!(page.heading(), "Choose your security questions");
}
