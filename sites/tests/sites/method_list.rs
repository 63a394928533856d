//! A policy's list of methods and the presets: what users, operators and administrators get from them.

#![expect(clippy::unwrap_used, reason = "what a test reads must be there")]

mod ability;
mod claims;
pub(crate) mod contacts;
mod derived_lists;
mod drawn_users;
pub(crate) mod first_password;
pub(crate) mod from_home;
mod guesses;
mod guidance;
mod harmful_changes;
mod journeys;
mod locations;
mod lost_factors;
mod markers;
mod merged_pages;
mod migration;
mod rehearsal;
mod reviews;
mod round_trips;
mod rule_lists;
mod safeguards;
mod unlocks;
mod verdicts;
mod vouching;

use crate::browser::{Browser, Page, STEP, start};
use crate::factors::{
    add_app, add_codes, add_passkey, between, code, forgot, options, overview, press, registering,
};
use crate::fakes::{CONNECTION, World};
use crate::helpdesk_tasks::by_method::edit_policy;
use crate::helpdesk_tasks::{act, find, hilda, named};
use crate::notify::{enable_email, letters};
use crate::staff::{administrator, fields_of, send, set};
use http::StatusCode;
use passquorum_domain::config::{ConfigChange, RealmConfig};
use passquorum_domain::directory::{DistinguishedName, LoginName};
use passquorum_domain::email::NoticeRecipients;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::methods::ListedMethod;
use passquorum_domain::policy::preset::PolicyPreset;
use passquorum_domain::policy::scope::RoleScope;
use passquorum_domain::policy::workflow::{ProofRequirement, Workflow};
use passquorum_domain::projections::mirror::MirrorDocument;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::types::ids::{KeyedHash, NodeId, PolicyId, WorkflowId};
use passquorum_domain::types::time::Span;
use passquorum_sites_engine::locale::Texts;
use passquorum_sites_engine::user_methods::assign_passcode;
use uuid::Uuid;

const PASSKEY: &str = "0";
const APP: &str = "1";
const RECOVERY: &str = "2";
const NEW_PASSWORD: &str = "Choose a new password";
const METHODS: &str = "Your methods";
const ADD_MORE: &str = "You do not have enough yet";

pub(crate) fn with_defaults() -> World {
    let world = registering();
    let mut numbers = 900..;
    edit_policy(&world, |policy| {
        policy.workflows = Workflow::defaults(|| WorkflowId(Uuid::from_u128(numbers.next().unwrap())));
    });
    world
}

fn world(preset: PolicyPreset) -> World {
    let world = with_defaults();
    edit_policy(&world, |policy| preset.apply(policy, true));
    world
}

fn config(world: &World) -> RealmConfig {
    RealmConfig::clone(world.consensus.state().config().unwrap())
}

fn policy(world: &World) -> ManagementPolicy {
    config(world).policies.remove(0)
}

async fn alice(world: &World) -> Browser {
    overview(world, "alice", "Alice-0ld-Secret").await.0
}

async fn by(browser: &mut Browser, method: &str, fields: &[(&str, &str)]) -> Page {
    browser.post(STEP, &[("method", method)]).await;
    browser.post(STEP, fields).await
}

async fn choose(browser: &mut Browser, new: &str) -> Page {
    browser.post(STEP, &[("new", new), ("confirm", new)]).await
}

#[tokio::test]
async fn the_work_mailbox_alone_does_not_finish_a_registration() {
    let world = world(PolicyPreset::Standard);
    enable_email(&world, NoticeRecipients::default());
    crate::identity::configure(&world, |config| {
        config.policies[0].methods.as_mut().unwrap().offered.push(ListedMethod::EmailCode)
    });
    let (mut browser, _) = overview(&world, "alice", "Alice-0ld-Secret").await;
    let page = browser.post(STEP, &[]).await;
    assert!(page.html.contains(ADD_MORE), "{}", page.html);
}

#[tokio::test]
async fn a_user_of_the_standard_preset_registers_and_resets_and_never_reads_of_questions() {
    let world = world(PolicyPreset::Standard);
    enable_email(&world, NoticeRecipients::default());
    crate::identity::configure(&world, |config| {
        config.general.organisation = "Example Works Europe Ltd".into()
    });
    let (mut browser, registration) = overview(&world, "alice", "Alice-0ld-Secret").await;
    let too_early = browser.post(STEP, &[]).await;
    assert!(too_early.html.contains(ADD_MORE), "{}", too_early.html);
    let key = add_app(&world, &mut browser, 0).await;
    let registered = browser.post(STEP, &[]).await;
    assert_eq!(registered.heading(), "Your methods have been saved");

    let (mut browser, choice) = forgot(&world, "alice").await;
    let rules = by(&mut browser, APP, &[("code", &code(&world, &key, 0))]).await;
    assert_eq!(rules.heading(), NEW_PASSWORD);
    for common in [
        "Password123!",
        "Example2027!!",
        "ExampleWorks2027",
        "Example Works 1!",
        "Works-Europe-2027",
        "WORKS-2027-0815",
    ] {
        assert!(choose(&mut browser, common).await.html.contains("too common"), "{common}");
    }
    assert!(choose(&mut browser, "Tide-lamp-7").await.html.contains("12 characters"));
    let done = choose(&mut browser, "Tide lamp cork 7").await;
    assert_eq!(world.directory.user("alice").password, "Tide lamp cork 7");

    let home = browser.get("/self-service/").await;
    let helpdesk = find(&mut hilda(&world).await, "alice").await;
    let methods = between(&helpdesk, "id=\"methods\"", "</section>");
    assert!(methods.contains(&Texts::english().text("credential-app")), "{methods}");
    let emails = letters(&world).into_iter().map(|email| serde_json::to_string(&email).unwrap());
    let pages = [registration, registered, choice, rules, done, home, helpdesk].map(|page| page.html);
    for text in pages.into_iter().chain(emails) {
        assert!(!text.to_lowercase().contains("question"), "{text}");
    }
}

#[tokio::test]
async fn staff_register_until_they_have_a_passkey_or_two_methods() {
    let world = world(PolicyPreset::Standard);
    let (mut root, _) = overview(&world, "root", "Rita-0ld-Secret").await;
    let key = add_app(&world, &mut root, 0).await;
    assert!(root.post(STEP, &[]).await.html.contains(ADD_MORE));
    let refused = by(&mut forgot(&world, "root").await.0, APP, &[("code", &code(&world, &key, 0))]).await;
    assert_eq!(refused.status, StatusCode::FORBIDDEN);
    let device = add_passkey(&mut root, 1).await;
    assert_eq!(root.post(STEP, &[]).await.heading(), "Your methods have been saved");
    let (mut browser, _) = forgot(&world, "root").await;
    let response = device.get(&options(&browser.post(STEP, &[("method", PASSKEY)]).await)).unwrap();
    assert_eq!(browser.post(STEP, &[("passkey", &response)]).await.heading(), NEW_PASSWORD);
}

#[tokio::test]
async fn the_strict_preset_resets_nothing_that_it_cannot_report() {
    let world = world(PolicyPreset::Strict);
    let device = add_passkey(&mut alice(&world).await, 1).await;
    let prove = async || {
        let (mut browser, choice) = forgot(&world, "alice").await;
        assert!(choice.html.contains("You need a passkey, or "), "{}", choice.html);
        let response = device.get(&options(&browser.post(STEP, &[("method", PASSKEY)]).await)).unwrap();
        browser.post(STEP, &[("passkey", &response)]).await
    };
    assert!(prove().await.html.contains("no email about the reset can be sent"));
    let mut helpdesk = hilda(&world).await;
    act(
        &mut helpdesk,
        "/helpdesk/verify",
        &named(&world, "alice", "1"),
        &[("reason", "Showed her badge at the desk")],
    )
    .await;
    let refused =
        act(&mut helpdesk, "/helpdesk/reset", &named(&world, "alice", "2"), &[("how", "made")]).await;
    assert!(refused.html.contains("no email about the reset can be sent"), "{}", refused.html);
    enable_email(&world, NoticeRecipients::default());
    assert_eq!(prove().await.heading(), NEW_PASSWORD);
    world.directory.edit("alice", |user| user.record.email = None);
    assert_eq!(prove().await.status, StatusCode::FORBIDDEN);
}

#[tokio::test]
async fn a_protected_account_is_served_only_if_its_group_is_named_and_by_no_later_policy() {
    let world = world(PolicyPreset::Standard);
    let weaker = ManagementPolicy {
        id: PolicyId(Uuid::from_u128(77)),
        name: "Rest".into(),
        ..policy(&with_defaults())
    };
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(weaker)));
    world.directory.edit("alice", |user| user.is_protected = true);
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "register", "alice").await;
    let refused = browser.post(STEP, &[("password", "Alice-0ld-Secret")]).await;
    assert!(refused.html.contains("attempts left"), "{}", refused.html);
    let mut root = administrator(&world).await;
    root.get("/admin/policies").await;
    let explained = root.submit("/admin/policies/explain", &[("name", "alice")]).await.html;
    assert!(explained.contains("is protected, by") && explained.contains("no policy applies"), "{explained}");

    let group = DistinguishedName::parse("CN=Staff,DC=example,DC=com").unwrap();
    edit_policy(&world, |policy| {
        policy.safeguards.protected_groups = vec![RoleScope { connection: CONNECTION, group }]
    });
    let mut browser = alice(&world).await;
    add_app(&world, &mut browser, 0).await;
    assert!(browser.post(STEP, &[]).await.html.contains(ADD_MORE), "she is privileged");
}

#[tokio::test]
async fn a_verified_caller_gets_a_passcode_for_an_hour_that_leads_to_a_method_and_a_password() {
    let world = world(PolicyPreset::Standard);
    let fields = |hours| [("length", "10"), ("hours", hours)];
    let mut helpdesk = hilda(&world).await;
    let early = act(&mut helpdesk, "/helpdesk/passcode", &named(&world, "alice", "1"), &fields("1")).await;
    assert_eq!(early.status, StatusCode::FORBIDDEN);
    find(&mut helpdesk, "alice").await;
    act(
        &mut helpdesk,
        "/helpdesk/verify",
        &named(&world, "alice", "2"),
        &[("reason", "Showed her badge at the desk")],
    )
    .await;
    let long = act(&mut helpdesk, "/helpdesk/passcode", &named(&world, "alice", "3"), &fields("2")).await;
    assert_eq!(long.status, StatusCode::BAD_REQUEST);
    find(&mut helpdesk, "alice").await;
    let given = act(&mut helpdesk, "/helpdesk/passcode", &named(&world, "alice", "4"), &fields("1")).await;

    let (mut browser, stuck) = forgot(&world, "alice").await;
    assert!(between(&stuck, "<details", "</details>").contains("start/use-passcode"), "{}", stuck.html);
    let prompt = start(&mut browser, "use-passcode", "alice").await;
    assert!(!between(&prompt, "<details", "</details>").contains("start/use-passcode"));
    let passcode = between(&given, "class=\"passcode\">", "<");
    assert_eq!(browser.post(STEP, &[("passcode", passcode)]).await.heading(), METHODS);
    add_app(&world, &mut browser, 0).await;
    let page = browser.post(STEP, &[]).await;
    assert_eq!((page.heading(), page.html.contains("<details")), (NEW_PASSWORD, false));
    choose(&mut browser, "Tide lamp cork 7").await;
    assert_eq!(world.directory.user("alice").password, "Tide lamp cork 7");
}

#[tokio::test]
async fn the_helpdesk_verifies_callers_by_the_listed_methods() {
    let world = world(PolicyPreset::Standard);
    add_app(&world, &mut alice(&world).await, 0).await;
    let offers_app =
        async || find(&mut hilda(&world).await, "alice").await.html.contains("name=\"method\" value=\"app\"");
    assert!(offers_app().await);
    edit_policy(&world, |policy| drop(policy.methods.as_mut().unwrap().offered.remove(1)));
    assert!(!offers_app().await);
    let helpdesk = find(&mut hilda(&world).await, "alice").await;
    assert!(helpdesk.html.contains("methods are not enough for this policy"), "{}", helpdesk.html);
}

#[tokio::test]
async fn after_a_recovery_code_the_user_can_remove_the_lost_device() {
    let world = world(PolicyPreset::Standard);
    let mut browser = alice(&world).await;
    let key = add_app(&world, &mut browser, 0).await;
    let codes = add_codes(&mut browser).await;
    let (mut browser, _) = forgot(&world, "alice").await;
    let page = by(&mut browser, RECOVERY, &[("code", &codes[0])]).await;
    page.assert_message("methods-replace-lost");
    press(&mut browser, &format!("remove-{}", between(&page, "name=\"remove-", "\""))).await;
    assert_eq!(browser.post(STEP, &[]).await.heading(), NEW_PASSWORD);
    let thief = by(&mut forgot(&world, "alice").await.0, APP, &[("code", &code(&world, &key, 0))]).await;
    assert!(thief.html.contains("attempts left"), "{}", thief.html);
}

#[tokio::test]
async fn the_classic_preset_asks_questions_and_says_that_they_are_weak() {
    let reminds = |world: &World| {
        MirrorDocument::from_state(&world.consensus.state(), NodeId(1)).unwrap().policies[0]
            .requirements
            .is_some()
    };
    assert_eq!(
        [PolicyPreset::Classic, PolicyPreset::Standard].map(|preset| reminds(&world(preset))),
        [true, false]
    );
    let world = world(PolicyPreset::Classic);
    assert_eq!(forgot(&world, "alice").await.1.heading(), "Answer your security questions");
    let dashboard = administrator(&world).await.get("/admin/").await;
    assert!(dashboard.html.contains("accepts security questions, which others can guess"));
}

#[tokio::test]
async fn a_form_that_is_saved_untouched_changes_no_policy_and_an_override_is_marked() {
    for world in [
        with_defaults(),
        world(PolicyPreset::Standard),
        world(PolicyPreset::Strict),
        world(PolicyPreset::Classic),
    ] {
        let before = policy(&world);
        let mut root = administrator(&world).await;
        let path = format!("/admin/policies/{}", before.id);
        let mut fields = fields_of(&root.get(&path).await);
        set(&mut fields, "name", "Renamed");
        send(&mut root, &path, &fields).await;
        assert_eq!(policy(&world), ManagementPolicy { name: "Renamed".into(), ..before });
    }
    let world = world(PolicyPreset::Standard);
    let path = format!("/admin/policies/{}", policy(&world).id);
    let mut root = administrator(&world).await;
    assert!(!root.get(&path).await.html.contains("override the list"));
    edit_policy(&world, |own| own.workflows[1] = policy(&with_defaults()).workflows.remove(1));
    assert!(root.get(&path).await.html.contains("override the list: Unlock my account."));
    assert_eq!(root.get(&format!("{path}/workflows")).await.html.matches("Overrides the policy").count(), 1);
}

#[test]
fn a_list_is_refused_if_no_user_could_pass_it() {
    let world = world(PolicyPreset::Standard);
    let problem = |edit: fn(&mut ManagementPolicy)| {
        let mut policy = policy(&world);
        edit(&mut policy);
        config(&world)
            .with_change(ConfigChange::PutPolicy(Box::new(policy)))
            .unwrap_err()
            .remove(0)
            .to_string()
    };
    assert!(problem(|policy| policy.methods = None).contains("the policy has no list"));
    assert!(problem(|policy| policy.methods.as_mut().unwrap().offered.clear()).contains("offer enough"));
    assert!(
        problem(|policy| policy.methods.as_mut().unwrap().needs = ProofRequirement::any(4))
            .contains("offer enough")
    );
    let by_email = problem(|policy| policy.methods.as_mut().unwrap().offered.push(ListedMethod::EmailCode));
    assert!(by_email.starts_with("policies[0].methods.offered") && by_email.contains("mail"), "{by_email}");
}

#[tokio::test]
async fn a_user_whose_answers_no_longer_pass_a_designed_reset_is_registered_only_for_old_programs() {
    use passquorum_sites_engine::user_count;
    let world = with_defaults();
    crate::browser::register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    let counts = async || {
        let (counts, _) = user_count::take_census(&world.ports(), &config(&world)).await.unwrap();
        counts.policies.first().map(|policy| (policy.registered, policy.can_reset)).unwrap()
    };
    assert_eq!(counts().await, (1, 1));
    world.set_steps(vec![crate::services::proof("app"), crate::factors::reset()]);
    assert_eq!(counts().await, (1, 0));
    assert!(
        find(&mut hilda(&world).await, "alice")
            .await
            .html
            .contains(&Texts::english().text("verdict-too-few"))
    );
    let report = administrator(&world).await.get("/admin/reports/show?report=must-register").await;
    assert!(report.html.contains("EXAMPLE\\alice"), "{}", report.html);
    crate::helpdesk_tasks::by_method::take_methods(&world, 1);
    crate::helpdesk_tasks::by_method::add_app(&world, "alice").await;
    assert_eq!(counts().await, (1, 1));
}

#[tokio::test]
async fn the_page_that_asks_for_a_factor_before_a_change_offers_the_ways_out() {
    let world = world(PolicyPreset::Standard);
    add_app(&world, &mut alice(&world).await, 0).await;
    let (mut browser, overview) = overview(&world, "alice", "Alice-0ld-Secret").await;
    let page = press(&mut browser, "confirm-app").await;
    assert_eq!([overview, page].map(|page| page.html.contains("I need help")), [false, true]);
}

#[tokio::test]
async fn a_page_that_asks_for_the_password_offers_every_name_the_unlock() {
    let world = world(PolicyPreset::Standard);
    for name in ["alice", "nobody"] {
        for (task, is_offered) in [("change-password", true), ("register", true), ("unlock-account", false)] {
            let page = start(&mut Browser::new(world.node("n1")), task, name).await.html;
            assert_eq!(page.contains("start/unlock-account"), is_offered, "{task}: {page}");
        }
    }
}

#[tokio::test]
async fn a_refused_passcode_names_the_protection_of_an_excluded_account() {
    let world = world(PolicyPreset::Standard);
    world.directory.edit("alice", |user| user.is_protected = true);
    let actor = Actor::Administrator(KeyedHash(Default::default()));
    let name = LoginName::parse("alice").unwrap();
    let result = assign_passcode(&world.ports(), &actor, &name, Span(3_600_000), None).await;
    let message = result.err().unwrap().to_string();
    assert!(message.contains("protected_groups"), "{message}");
}
