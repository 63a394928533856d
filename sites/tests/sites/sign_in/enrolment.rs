//! Staff register their second factor when they sign in.

#![expect(clippy::unwrap_used, reason = "what a test reads must be there")]

use super::second_factor::{FACTOR, PASSWORD, configure, demand, is_in, open_factor_prompt};
use crate::browser::{Browser, Page, STEP};
use crate::factors::{SITE, add_app, between, code, options, overview, registering, shown};
use crate::fakes::{Quorum, World};
use crate::staff::{administrator, location, sign_in};
use http::StatusCode;
use passquorum_domain::config::ConfigChange;
use passquorum_domain::config::factors::StaffRole;
use passquorum_domain::directory::LoginName;
use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::types::time::Span;
use passquorum_factors::passkey::SoftwareAuthenticator;
use passquorum_factors::totp;
use passquorum_sites_engine::user_methods::assign_passcode;

pub(crate) async fn passcode(world: &World, name: &str) -> String {
    let name = LoginName::parse(name).unwrap();
    assign_passcode(&world.ports(), &Actor::Realm, &name, Span::hours(1), None).await.unwrap().passcode
}

/// Registers the app that a sign-in's page shows.
pub(crate) async fn enrol_app(world: &World, browser: &mut Browser, path: &str) -> Page {
    let key = totp::TotpKey::parse(shown(&browser.get(path).await)).unwrap();
    browser.submit(path, &[("code", &code(world, &key, 0))]).await
}

#[tokio::test]
async fn a_passcode_lets_one_sign_in_register_an_app_though_its_answer_was_lost() {
    let world = World::new();
    demand(&world, StaffRole::Full);
    let (mut browser, page) = open_factor_prompt(&world).await;
    let (mut other, _) = open_factor_prompt(&world).await;
    assert_eq!(page.heading(), "Enter your temporary access code");
    let wrong = browser.submit(FACTOR, &[("passcode", "01234-56789")]).await;
    assert!(wrong.html.contains("4 attempts left"), "{}", wrong.html);
    browser.submit(FACTOR, &[("other-factor", "recovery-code")]).await;
    assert_eq!(browser.get(FACTOR).await.heading(), "Enter your temporary access code");
    browser.submit(FACTOR, &[("other-factor", "app")]).await;
    browser.get(FACTOR).await;

    let typed = passcode(&world, "root").await;
    browser.clone().submit(FACTOR, &[("passcode", &typed)]).await;
    browser.node = world.node("n2");
    assert_eq!(location(&browser.submit(FACTOR, &[("passcode", &typed)]).await), FACTOR);
    assert_eq!(other.submit(FACTOR, &[("passcode", &typed)]).await.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert!(!is_in(&mut browser).await);
    let key = totp::TotpKey::parse(shown(&browser.get(FACTOR).await)).unwrap();
    let fields = [("code", &*code(&world, &key, 0))];
    world.consensus.set_quorum(Quorum::Silent);
    browser.clone().submit(FACTOR, &fields).await;
    world.consensus.set_quorum(Quorum::Whole);
    browser.submit(FACTOR, &fields).await;
    assert!(is_in(&mut browser).await);
    assert_eq!(world.consensus.state().all_credentials().count(), 2);
    assert_eq!(open_factor_prompt(&world).await.1.heading(), "Enter the code from your app");
}

#[tokio::test]
async fn staff_who_lost_their_factor_register_a_passkey_with_a_passcode() {
    let world = registering();
    add_app(&world, &mut overview(&world, "root", PASSWORD).await.0, 0).await;
    demand(&world, StaffRole::Full);
    configure(&world, |factors| factors.staff.second_factors.push(Factor::Passkey));
    let (mut browser, page) = open_factor_prompt(&world).await;
    assert!(page.html.contains("Register a new method"));
    let typed = passcode(&world, "root").await;
    for fields in [("enrol", "on"), ("passcode", &typed), ("other-factor", "passkey")] {
        browser.get(FACTOR).await;
        browser.submit(FACTOR, &[fields]).await;
    }
    let device = SoftwareAuthenticator { seed: [1; 32], origin: SITE.to_owned(), counter: 0 };
    let response = device.create(&options(&browser.get(FACTOR).await)).unwrap();
    browser.submit(FACTOR, &[("passkey", &response)]).await;
    assert!(is_in(&mut browser).await);
}

#[tokio::test]
async fn a_passcode_that_comes_with_the_password_is_not_asked_for_again() {
    const SIGN_IN: &str = "/admin/sign-in";
    let world = World::new();
    demand(&world, StaffRole::Full);
    for has_lost_app in [false, true] {
        let typed = passcode(&world, "root").await;
        let fields = [("name", "root"), ("password", PASSWORD), ("passcode", &typed)];
        let mut browser = Browser::new(world.node("n1"));
        browser.get(SIGN_IN).await;
        assert_eq!(location(&browser.submit(SIGN_IN, &fields).await), FACTOR);
        assert!(!is_in(&mut browser).await);
        let mut copy = browser.clone();
        copy.get(FACTOR).await;
        if has_lost_app {
            assert_eq!(browser.get(FACTOR).await.heading(), "Enter the code from your app");
            browser.submit(FACTOR, &[("enrol", "on")]).await;
        }
        enrol_app(&world, &mut browser, FACTOR).await;
        assert!(is_in(&mut browser).await);
        copy.submit(FACTOR, &[("enrol", "on")]).await;
        assert!(!copy.get(FACTOR).await.html.contains("id=\"key\""), "a passcode registers one method");
    }
    assert_eq!(world.consensus.state().all_credentials().count(), 3);
}

#[tokio::test]
async fn an_administrator_is_told_that_the_delay_for_operators_does_not_apply() {
    const PAGE: &str = "/admin/factors/passcode";
    let world = World::new();
    demand(&world, StaffRole::Helpdesk);
    let mut policy = world.consensus.state().config().unwrap().policies.first().unwrap().clone();
    policy.safeguards.passcode_delay = Some(Span::hours(1));
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(policy)));
    let mut root = administrator(&world).await;
    root.get(PAGE).await;
    let given = root.submit(PAGE, &[("name", "hilda")]).await;
    assert!(given.html.contains("apply only to codes that operators assign"), "{}", given.html);

    let mut hilda = Browser::new(world.node("n1"));
    let path = location(&sign_in(&mut hilda, "helpdesk", "hilda", "Hilda-0ld-Secret").await).to_owned();
    hilda.get(&path).await;
    hilda.submit(&path, &[("passcode", between(&given, "class=\"passcode\">", "<"))]).await;
    assert_eq!(location(&enrol_app(&world, &mut hilda, &path).await), "/helpdesk/recovery-codes");
}

#[tokio::test]
async fn an_administrator_gives_a_passcode_to_an_operator_but_not_to_themselves() {
    const PAGE: &str = "/admin/factors/passcode";
    let world = World::new();
    demand(&world, StaffRole::Helpdesk);
    let mut root = administrator(&world).await;
    root.get(PAGE).await;
    let given = root.submit(PAGE, &[("name", "hilda")]).await;
    let mut hilda = Browser::new(world.node("n2"));
    let path = location(&sign_in(&mut hilda, "helpdesk", "hilda", "Hilda-0ld-Secret").await).to_owned();
    hilda.get(&path).await;
    hilda.submit(&path, &[("passcode", between(&given, "class=\"passcode\">", "<"))]).await;
    assert_eq!(location(&enrol_app(&world, &mut hilda, &path).await), "/helpdesk/recovery-codes");
    let own = root.submit(PAGE, &[("name", "root")]).await;
    assert!(own.html.contains("This is your own account"), "{}", own.html);
}

#[tokio::test]
async fn the_password_alone_registers_no_first_factor_for_staff_where_that_needs_a_passcode() {
    let world = registering();
    demand(&world, StaffRole::Full);
    configure(&world, |factors| factors.staff.first_factor_needs_passcode = true);
    let (mut thief, page) = overview(&world, "root", PASSWORD).await;
    assert!(page.html.contains("operators ask an administrator"), "{}", page.html);
    assert!(!thief.post(STEP, &[("add-app", "on")]).await.html.contains("otpauth:"));
    add_app(&world, &mut overview(&world, "alice", "Alice-0ld-Secret").await.0, 0).await;
}

#[tokio::test]
async fn a_copy_of_a_finished_enrolment_gets_no_factor() {
    let world = registering();
    demand(&world, StaffRole::Full);
    configure(&world, |factors| factors.staff.second_factors.push(Factor::Passkey));
    let (mut browser, _) = open_factor_prompt(&world).await;
    browser.post(FACTOR, &[("passcode", &passcode(&world, "root").await)]).await;
    let mut at_app = browser.clone();
    let mut at_passkey = browser.clone();
    let page = at_passkey.post(FACTOR, &[("other-factor", "passkey")]).await;
    let device = SoftwareAuthenticator { seed: [1; 32], origin: SITE.to_owned(), counter: 0 };
    let response = device.create(&options(&page)).unwrap();
    enrol_app(&world, &mut browser, FACTOR).await;

    at_passkey.submit(FACTOR, &[("passkey", &response)]).await;
    assert_eq!(world.consensus.state().all_credentials().count(), 2);
    assert!(!at_app.get(FACTOR).await.html.contains("id=\"key\""));
}
