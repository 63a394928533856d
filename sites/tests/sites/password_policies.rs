//! Password policies of their own: who gets which, what users and administrators read, and the rules that need to know
//! earlier passwords.

#![expect(clippy::unwrap_used, reason = "what a test reads must be there")]

mod admin;
mod system_form;

use crate::browser::*;
use crate::fakes::*;
use http::StatusCode;
use passquorum_domain::config::{ConfigChange, GeneralSettings};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::Clock as _;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::time::Span;
use serde_json::{Value, json};
use uuid::Uuid;

const PILOTS: &str = "CN=Pilots,DC=example,DC=com";
const CHANGED: &str = "Your password has been changed";

/// A policy for the members of these groups.
pub(crate) fn policy(number: u128, mode: &str, groups: &[&str], rules: &[Value]) -> Value {
    let rules: Vec<_> = rules
        .iter()
        .map(|rule| if rule["rule"].is_null() { json!({ "rule": rule }) } else { rule.clone() })
        .collect();
    let scope = json!([{ "connection": CONNECTION, "groups": groups }]);
    json!({ "id": Uuid::from_u128(number), "name": format!("Policy {number}"), "mode": mode, "scope": scope, "rules": rules })
}

pub(crate) fn configure(world: &World, policies: &[Value]) {
    let passwords = serde_json::from_value(json!({ "policies": policies })).unwrap();
    let general = world.consensus.state().config().unwrap().general.clone();
    world.consensus.configure(ConfigChange::SetGeneral(GeneralSettings { passwords, ..general }));
}

/// A realm with these policies, in which alice is a pilot and bob is not.
fn world_with(policies: &[Value]) -> World {
    let world = World::new();
    world.directory.edit("alice", |user| user.groups.push(DistinguishedName::parse(PILOTS).unwrap()));
    configure(&world, policies);
    world
}

fn at_least(min: u32) -> Value {
    json!({ "Length": { "min": min, "max": 256 } })
}

/// Changes a user's password with the present one.
pub(crate) async fn change(world: &World, name: &str, new: &str) -> Page {
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "change-password", name).await;
    let current = world.directory.user(name).password;
    browser.post(STEP, &[("password", &current)]).await;
    browser.post(STEP, &[("current", &current), ("new", new), ("confirm", new)]).await
}

/// The page on which a registered user resets the password.
pub(crate) async fn open_reset_form(world: &World, name: &str) -> (Browser, Page) {
    register(&world.node("n1"), name, &world.directory.user(name).password).await;
    let mut browser = Browser::new(world.node("n2"));
    start(&mut browser, "forgot-password", name).await;
    let page = browser.post(STEP, &ANSWERS).await;
    (browser, page)
}

fn is_refused(page: &Page, why: &str) -> bool {
    page.status == StatusCode::UNPROCESSABLE_ENTITY && page.html.contains(why)
}

#[tokio::test]
async fn the_first_policy_that_is_on_replaces_the_rules_of_the_management_policy_for_its_users_only() {
    let world = world_with(&[
        policy(1, "off", &[], &[at_least(30)]),
        policy(2, "on", &[PILOTS], &[at_least(16)]),
        policy(3, "on", &[PILOTS], &[at_least(20)]),
    ]);
    assert!(is_refused(&change(&world, "alice", "Fifteen-chars-1").await, "Use at least 16 characters."));
    let longer_than_the_management_policy_allows = "Long-enough-7".repeat(6);
    assert!(is_refused(
        &change(&world, "bob", &longer_than_the_management_policy_allows).await,
        "at most 64 characters"
    ));
    assert_eq!(change(&world, "alice", &longer_than_the_management_policy_allows).await.heading(), CHANGED);
    assert_eq!(change(&world, "bob", "Fifteen-chars-1").await.heading(), CHANGED);
}

#[tokio::test]
async fn before_a_proof_no_page_and_no_refusal_shows_which_policy_a_name_has() {
    let world =
        world_with(&[policy(1, "on", &[PILOTS], &[at_least(23)]), policy(2, "on", &[], &[at_least(17)])]);
    for name in ["alice", "bob", "nobody-at-all"] {
        let mut browser = Browser::new(world.node("n1"));
        let page = start(&mut browser, "change-password", name).await;
        assert!(
            page.heading() == "Enter your password" && !page.html.contains("At least"),
            "{name}: {}",
            page.html
        );
        let page = browser.post(STEP, &[("current", "wrong"), ("new", "short"), ("confirm", "short")]).await;
        assert!(
            page.html.contains("attempts left") && !page.html.contains("Use at least"),
            "{name}: {}",
            page.html
        );
    }
    assert!(open_reset_form(&world, "alice").await.1.html.contains("At least 23 characters"));
}

#[tokio::test]
async fn users_read_the_administrators_texts_in_their_language_or_only_the_message() {
    let required = json!({ "rule": { "Required": { "digits": 2, "characters": "<!" } }, "text": "Two digits & a <mark>", "texts": { "de": "Zwei Ziffern" } });
    let mut own = policy(
        1,
        "on",
        &[],
        &[required, json!({ "Disallowed": { "spaces": true } }), json!({ "Keyboard": { "longest": 3 } })],
    );
    let world = world_with(std::slice::from_ref(&own));
    let (mut browser, page) = open_reset_form(&world, "alice").await;
    assert_eq!(page.html.matches("Two digits &#38; a &#60;mark&#62;</li>").count(), 1, "{}", page.html);
    assert!(page.html.contains(">Spaces: none</li>"), "{}", page.html);
    let page = browser.post(STEP, &[("new", "Asdf ghost-x"), ("confirm", "Asdf ghost-x")]).await;
    for why in ["this rule: Two digits", "this rule: Spaces: none", "this rule: At most 3 neighbouring keys"]
    {
        assert!(is_refused(&page, why), "{why}: {}", page.html);
    }
    assert!(browser.get(&format!("{STEP}?lang=de")).await.html.contains(">Zwei Ziffern</li>"));

    own["message"] = json!({ "text": "See the intranet", "hides_rules": true });
    let world = world_with(&[own]);
    let (mut browser, page) = open_reset_form(&world, "alice").await;
    let refused = browser.post(STEP, &[("new", "Asdf ghost"), ("confirm", "Asdf ghost")]).await;
    assert!(is_refused(&refused, "this rule: See the intranet"));
    for page in [page, refused] {
        assert!(
            page.html.contains("See the intranet")
                && !page.html.contains("Spaces")
                && !page.html.contains("data-requires"),
            "{}",
            page.html
        );
    }
}

#[tokio::test]
async fn only_a_page_for_a_new_password_may_run_webassembly() {
    let world = World::new();
    let may_run = |page: &Page| {
        page.headers["content-security-policy"].to_str().unwrap().contains("'wasm-unsafe-eval'")
    };
    let (mut browser, page) = open_reset_form(&world, "alice").await;
    assert!(may_run(&page) && may_run(&browser.post(STEP, &[("new", "x"), ("confirm", "x")]).await));
    assert!(!may_run(&browser.get("/self-service/").await) && !may_run(&browser.get("/admin/sign-in").await));
    let tag = r#"<script type="module" src="/static/rules.js?v=0">"#;
    assert!(!may_run(&start(&mut Browser::new(world.node("n1")), "forgot-password", tag).await));
}

#[tokio::test]
async fn the_realm_refuses_the_last_passwords_in_a_reset_too_and_forgets_them_with_the_rule() {
    let world = world_with(&[policy(1, "on", &[PILOTS], &[json!({ "History": { "remembered": 3 } })])]);
    let first = world.directory.user("alice").password;
    for name in ["alice", "bob"] {
        assert_eq!(change(&world, name, "Planted-Second-2").await.heading(), CHANGED);
    }
    let remembered = || {
        world
            .consensus
            .state()
            .cell_keys()
            .filter(|key| format!("{key:?}").starts_with("PasswordRecord"))
            .count()
    };
    assert_eq!(remembered(), 1, "no rule needs bob's");
    let (mut browser, _) = open_reset_form(&world, "alice").await;
    let again = browser.post(STEP, &[("new", "Planted-Second-2"), ("confirm", "Planted-Second-2")]).await;
    assert!(is_refused(&again, "This password was used before."), "{}", again.html);
    world.directory.set_controller(Controller::Remembers);
    assert_ne!(change(&world, "alice", "Refused-by-domain-1").await.heading(), CHANGED);
    for new in ["Planted-Third-3", "Refused-by-domain-1"] {
        assert_eq!(change(&world, "alice", new).await.heading(), CHANGED, "{new}");
    }
    assert!(is_refused(&change(&world, "alice", "Planted-Second-2").await, "used before"));
    assert!(!change(&world, "alice", &first).await.html.contains("used before"), "it is the fourth last");

    configure(&world, &[]);
    assert!(world.consensus.state().is_sweep_due(world.clock.now()));
    world.consensus.apply(Action::Sweep).unwrap();
    assert_eq!(remembered(), 0);
}

#[tokio::test]
async fn similarity_and_minimum_age_apply_only_to_voluntary_changes() {
    let world = world_with(&[policy(
        1,
        "on",
        &[],
        &[json!({ "Similarity": { "longest": 5 } }), json!({ "Age": { "least_days": 2 } })],
    )]);
    let now = world.clock.now();
    world.directory.edit("bob", |user| user.record.password_set = Some(now));
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "change-password", "bob").await;
    let (current, new) = (world.directory.user("bob").password, "Quite-Another-7");
    let page = browser.post(STEP, &[("current", &current), ("new", new), ("confirm", new)]).await;
    assert!(is_refused(&page, "only recently"), "{}", page.html);
    world.clock.forward(Span::days(2));
    assert!(is_refused(
        &change(&world, "bob", "New-0ld-Secret").await,
        "At most 5 characters in a row from your current password"
    ));
    assert_eq!(change(&world, "bob", "Quite-Another-7").await.heading(), CHANGED);

    let now = world.clock.now();
    world.directory.edit("bob", |user| user.record.password_set = Some(now));
    let (mut browser, page) = open_reset_form(&world, "bob").await;
    assert!(!page.html.contains("current password"), "{}", page.html);
    assert_eq!(
        browser.post(STEP, &[("new", "Quite-Another-8"), ("confirm", "Quite-Another-8")]).await.heading(),
        CHANGED
    );
    world.directory.edit("bob", |user| user.record.status.must_change_password = true);
    assert_eq!(change(&world, "bob", "Demanded-Now-9").await.heading(), CHANGED);
}

#[tokio::test]
async fn a_policy_in_shadow_mode_refuses_nothing_and_records_what_it_would_refuse() {
    let world = world_with(&[policy(1, "shadow", &[PILOTS], &[at_least(20), json!({ "Breached": {} })])]);
    let recorded = || {
        let state = world.consensus.state();
        state.audit().filter(|record| matches!(record.event, AuditEvent::PasswordWouldBeRefused(_))).count()
    };
    assert!(is_refused(&change(&world, "alice", "Short-1").await, "Use at least 10 characters."));
    assert_eq!(change(&world, "bob", "Fifteen-chars-1").await.heading(), CHANGED);
    assert_eq!(change(&world, "alice", "More-than-twenty-chars-1").await.heading(), CHANGED);
    assert_eq!(recorded(), 0);
    assert_eq!(change(&world, "alice", "Fifteen-chars-1").await.heading(), CHANGED);
    assert_eq!(recorded(), 1);
}
