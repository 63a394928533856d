//! Authenticator apps, passkeys and recovery codes as proofs, and what the tests of other factors share with them.

#![expect(clippy::unwrap_used, reason = "what a test reads must be there")]

mod combination;
mod registration;

use crate::browser::{Browser, Page, STEP, start, without_task};
use crate::fakes::{Quorum, World};
use crate::perimeter::Wire;
use passquorum_domain::authentication::credential::CredentialKind;
use passquorum_domain::config::ConfigChange;
use passquorum_domain::policy::workflow::*;
use passquorum_domain::ports::Clock as _;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::types::time::Span;
use passquorum_factors::passkey::SoftwareAuthenticator;
use passquorum_factors::totp;

pub(crate) const SITE: &str = "https://pw.example.com";
const PASSED: &str = "Choose a new password";
const OVERVIEW: &str = "Your methods";
pub(crate) const NEW_CODES: &str = "Save your recovery codes";

pub(crate) fn reset() -> Activity {
    Activity::ResetPassword(ResetPassword { unlock: true, must_change: false, offline: false, hooks: None })
}

/// A realm whose *Register* takes a password and then every method that needs no service.
pub(crate) fn registering() -> World {
    let world = World::new();
    let config = world.consensus.state().config().unwrap().clone();
    let mut general = config.general.clone();
    let mut policy = config.policies.first().unwrap().clone();
    general.factors.sites = vec![SITE.parse().unwrap()];
    world.consensus.configure(ConfigChange::SetGeneral(general));
    let offered = [
        RegistrableMethod::Passkey,
        RegistrableMethod::App,
        RegistrableMethod::RecoveryCodes,
        RegistrableMethod::Questions,
    ]
    .into();
    let register = policy.workflows.iter_mut().find(|workflow| workflow.kind == WorkflowKind::Register);
    register.unwrap().activities = vec![
        Activity::AuthenticateWithPassword(PasswordAuthentication {}),
        Activity::RegisterMethods(RegisterMethods {
            offered,
            min_count: 1,
            ..RegisterMethods::with_defaults()
        }),
    ];
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(policy)));
    world
}

/// A realm whose *Forgot my password* asks for this factor, and Alice at the overview of her methods.
async fn asking(factor: Factor) -> (World, Browser) {
    let world = registering();
    world.set_steps(vec![Activity::AuthenticateWithFactor(FactorAuthentication { factor }), reset()]);
    let (browser, _) = overview(&world, "alice", "Alice-0ld-Secret").await;
    (world, browser)
}

pub(crate) async fn overview(world: &World, name: &str, password: &str) -> (Browser, Page) {
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "register", name).await;
    let page = browser.post(STEP, &[("password", password)]).await;
    assert_eq!(page.heading(), OVERVIEW, "{}", page.html);
    (browser, page)
}

pub(crate) async fn forgot(world: &World, name: &str) -> (Browser, Page) {
    let mut browser = Browser::new(world.node("n1"));
    let page = start(&mut browser, "forgot-password", name).await;
    (browser, page)
}

pub(crate) async fn press(browser: &mut Browser, button: &str) -> Page {
    browser.post(STEP, &[(button, "on")]).await
}

pub(crate) fn between<'p>(page: &'p Page, start: &str, end: &str) -> &'p str {
    let (_, rest) = page.html.split_once(start).ok_or(&page.html).unwrap();
    rest.split_once(end).unwrap().0
}

pub(crate) fn shown(page: &Page) -> &str {
    between(page, "<pre class=\"shown\"", "</pre>").split_once('>').unwrap().1
}

/// The options that a page gives to the browser's authenticator.
pub(crate) fn options(page: &Page) -> String {
    between(page, "data-passkey=\"", "\"").replace("&#34;", "\"")
}

/// What an app shows whose clock is ahead by this many time steps.
pub(crate) fn code(world: &World, key: &totp::TotpKey, ahead: i64) -> String {
    key.code(totp::step_at(world.clock.now()).checked_add_signed(ahead).unwrap()).to_string()
}

/// Removes the recovery codes that came with an app or passkey, and returns to the overview.
pub(crate) async fn discard_first_codes(browser: &mut Browser, mut page: Page) {
    if page.heading() == NEW_CODES {
        let overview = browser.post(STEP, &[]).await;
        let (_, codes) = overview.html.split_once(" left</p>").unwrap();
        let id = codes.split_once("name=\"remove-").unwrap().1.split_once('"').unwrap().0;
        page = press(browser, &format!("remove-{id}")).await;
    }
    assert_eq!(page.heading(), OVERVIEW, "{}", page.html);
}

/// Registers only an app from the overview, and waits for its next code.
pub(crate) async fn add_app(world: &World, browser: &mut Browser, ahead: i64) -> totp::TotpKey {
    let key = totp::TotpKey::parse(shown(&press(browser, "add-app").await)).unwrap();
    let page = browser.post(STEP, &[("code", &code(world, &key, ahead)), ("name", "Work <phone>")]).await;
    discard_first_codes(browser, page).await;
    world.clock.forward(Span::seconds(30));
    key
}

pub(crate) async fn add_codes(browser: &mut Browser) -> Vec<String> {
    let codes = shown(&press(browser, "add-recovery-codes").await).lines().map(str::to_owned).collect();
    assert_eq!(browser.post(STEP, &[]).await.heading(), OVERVIEW);
    codes
}

pub(crate) async fn add_passkey(browser: &mut Browser, seed: u8) -> SoftwareAuthenticator {
    let device = SoftwareAuthenticator { seed: [seed; 32], origin: SITE.to_owned(), counter: 0 };
    let response = device.create(&options(&press(browser, "add-passkey").await)).unwrap();
    let page = browser.post(STEP, &[("passkey", &response), ("name", "Key ring")]).await;
    discard_first_codes(browser, page).await;
    device
}

/// Whether this code lets a new run of Alice in.
async fn lets_in(world: &World, code: &str) -> bool {
    forgot(world, "alice").await.0.post(STEP, &[("code", code)]).await.heading() == PASSED
}

async fn signs_in(world: &World, name: &str, device: &SoftwareAuthenticator) -> bool {
    let (mut browser, page) = forgot(world, name).await;
    browser.post(STEP, &[("passkey", &device.get(&options(&page)).unwrap())]).await.heading() == PASSED
}

fn uses(world: &World, kind: CredentialKind) -> usize {
    world.consensus.state().audit().filter(|record| record.event == AuditEvent::CredentialUsed(kind)).count()
}

/// Sends one form to three nodes at the same time, and returns the headings of the next pages.
async fn thrice(world: &World, browsers: [Browser; 3], fields: &[(&str, &str)]) -> Vec<String> {
    world.consensus.set_quorum(Quorum::Slow);
    let sent = browsers.into_iter().zip(["n1", "n2", "n3"]).map(|(browser, node)| async move {
        Browser { node: world.node(node), ..browser }.post(STEP, fields).await.heading().to_owned()
    });
    let headings = futures::future::join_all(sent).await;
    world.consensus.set_quorum(Quorum::Whole);
    headings
}

#[tokio::test]
async fn a_code_lets_one_run_in_and_its_repetitions_at_three_nodes() {
    for (factor, kind) in
        [(Factor::App, CredentialKind::App), (Factor::RecoveryCode, CredentialKind::RecoveryCodes)]
    {
        let (world, mut alice) = asking(factor).await;
        let key = add_app(&world, &mut alice, 0).await;
        let mut codes = add_codes(&mut alice).await;
        let mut next = || {
            world.clock.forward(Span::seconds(30));
            if kind == CredentialKind::App { code(&world, &key, 0) } else { codes.pop().unwrap() }
        };
        let typed = next();
        let (mut one, _) = forgot(&world, "alice").await;
        assert_eq!(
            thrice(&world, [one.clone(), one.clone(), one.clone()], &[("code", &typed)]).await,
            [PASSED; 3]
        );
        assert_eq!(uses(&world, kind), 1);
        assert!(!lets_in(&world, &typed).await, "in another run");
        world.clock.forward(Span::minutes(3));
        assert_eq!(one.post(STEP, &[("code", &typed)]).await.heading(), PASSED, "a late repetition");

        let runs = [
            forgot(&world, "alice").await.0,
            forgot(&world, "alice").await.0,
            forgot(&world, "alice").await.0,
        ];
        let headings = thrice(&world, runs, &[("code", &next())]).await;
        assert_eq!(headings.iter().filter(|heading| *heading == PASSED).count(), 1, "{headings:?}");
    }
}

#[tokio::test]
async fn a_code_whose_answer_was_lost_still_lets_its_run_in() {
    let (world, mut alice) = asking(Factor::RecoveryCode).await;
    let codes = add_codes(&mut alice).await;
    let typed = codes.first().unwrap().to_lowercase().replace('-', " ");
    let (mut browser, _) = forgot(&world, "alice").await;
    browser.clone().post(STEP, &[("code", &typed)]).await;
    assert_eq!(browser.post(STEP, &[("code", codes.first().unwrap())]).await.heading(), PASSED);
    let page = alice.get(STEP).await;
    assert!(page.html.contains("9 left") && page.html.contains("Last used"), "{}", page.html);
}

#[tokio::test]
async fn the_code_that_registered_an_app_and_earlier_ones_prove_nothing() {
    let (world, mut alice) = asking(Factor::App).await;
    let key = add_app(&world, &mut alice, 0).await;
    assert!(!lets_in(&world, &code(&world, &key, -1)).await);
    assert!(lets_in(&world, &code(&world, &key, 1)).await);
    assert!(!lets_in(&world, &code(&world, &key, 0)).await);
}

#[tokio::test]
async fn each_app_of_a_user_works_with_its_own_clock() {
    let (world, mut alice) = asking(Factor::App).await;
    let late = add_app(&world, &mut alice, -8).await;
    let right = add_app(&world, &mut alice, 0).await;
    assert_ne!(late.to_base32(), right.to_base32());
    assert!(!lets_in(&world, &code(&world, &right, 2)).await);
    assert!(lets_in(&world, &code(&world, &right, 0)).await);
    assert!(lets_in(&world, &code(&world, &late, -8)).await);
    world.clock.forward(Span::minutes(2));
    assert!(!lets_in(&world, &code(&world, &late, -10)).await);
    assert!(lets_in(&world, &code(&world, &late, -9)).await);
    world.clock.forward(Span::minutes(2));
    assert!(lets_in(&world, &code(&world, &late, -10)).await, "the realm follows the drift");
}

#[tokio::test]
async fn a_replayed_guess_is_counted_again_in_each_time_step() {
    let (world, mut alice) = asking(Factor::App).await;
    let key = add_app(&world, &mut alice, 0).await;
    let (guesser, _) = forgot(&world, "alice").await;
    let guess = code(&world, &key, 20);
    for left in [4, 3] {
        for _ in 0..2 {
            let page = guesser.clone().post(STEP, &[("code", &guess)]).await;
            assert!(page.html.contains(&format!("You have {left} attempts left.")), "{}", page.html);
        }
        world.clock.forward(Span::seconds(30));
    }
}

#[tokio::test]
async fn passkey_is_bound_to_run_and_realm_sites() {
    let (world, mut alice) = asking(Factor::Passkey).await;
    let first = add_passkey(&mut alice, 1).await;
    let second = add_passkey(&mut alice, 2).await;
    add_passkey(&mut overview(&world, "bob", "Bob-0ld-Secret").await.0, 3).await;
    let (browser, page) = forgot(&world, "alice").await;
    let response = first.get(&options(&page)).unwrap();
    let fields = [("passkey", response.as_str())];
    assert_eq!(thrice(&world, [browser.clone(), browser.clone(), browser], &fields).await, [PASSED; 3]);
    assert_eq!(uses(&world, CredentialKind::Passkey), 1);
    let page = forgot(&world, "alice").await.0.post(STEP, &fields).await;
    assert!(page.html.contains("was not accepted") && page.html.contains("4 attempts left"), "{}", page.html);
    assert!(signs_in(&world, "alice", &second).await);
    assert!(!signs_in(&world, "bob", &second).await);
    let phished =
        SoftwareAuthenticator { origin: "https://pw.example.com.evil.test".to_owned(), ..second.clone() };
    assert!(!signs_in(&world, "alice", &phished).await);
    assert!(signs_in(&world, "alice", &SoftwareAuthenticator { counter: 7, ..second.clone() }).await);
    assert!(
        !signs_in(&world, "alice", &SoftwareAuthenticator { counter: 7, ..second }).await,
        "a copy of the key"
    );
}

#[tokio::test]
async fn voiding_all_recovery_codes_keeps_the_other_credentials() {
    let (world, mut alice) = asking(Factor::RecoveryCode).await;
    let codes = add_codes(&mut alice).await;
    let key = add_app(&world, &mut alice, 0).await;
    world.consensus.begin_epoch(9);
    assert!(!lets_in(&world, codes.first().unwrap()).await);
    world.set_steps(vec![
        Activity::AuthenticateWithFactor(FactorAuthentication { factor: Factor::App }),
        reset(),
    ]);
    assert!(lets_in(&world, &code(&world, &key, 0)).await);
}

#[tokio::test]
async fn users_with_a_factor_users_without_and_unknown_names_get_the_same_pages() {
    for (factor, field, guess) in [
        (Factor::App, "code", "000000"),
        (Factor::RecoveryCode, "code", "00000-00000-00000"),
        (Factor::Passkey, "passkey", "{}"),
    ] {
        let (world, mut alice) = asking(factor).await;
        add_app(&world, &mut alice, 0).await;
        add_codes(&mut alice).await;
        add_passkey(&mut alice, 1).await;
        let mut seen = Vec::new();
        for name in ["alice", "bob", "olga", "ghost"] {
            let (mut browser, first) = forgot(&world, name).await;
            let second = browser.post(STEP, &[(field, guess)]).await;
            let plain = |page: Page| {
                let own =
                    page.html.contains("data-passkey").then(|| between(&page, "challenge&#34;:&#34;", "&"));
                let own =
                    [own.map(str::to_owned), page.hidden("csrf"), page.hidden("step"), Some(name.to_owned())];
                (
                    page.status,
                    own.iter().flatten().fold(without_task(&page.html), |html, own| html.replace(own, "")),
                )
            };
            seen.push([plain(first), plain(second)]);
        }
        seen.dedup();
        assert_eq!(seen.len(), 1, "{seen:#?}");
    }
}

#[tokio::test]
async fn a_visitor_registers_and_proves_factors_through_a_node_that_holds_no_key() {
    let (world, mut alice) = asking(Factor::Passkey).await;
    alice.node = world.dmz_router(Wire::to(&world));
    assert!(press(&mut alice.clone(), "add-app").await.html.contains("<svg viewBox="));
    let device = add_passkey(&mut alice, 1).await;
    let page = start(&mut alice, "forgot-password", "alice").await;
    assert!(page.html.contains("/static/factors.js"));
    assert_eq!(
        alice.post(STEP, &[("passkey", &device.get(&options(&page)).unwrap())]).await.heading(),
        PASSED
    );
}

#[tokio::test]
async fn two_consecutive_codes_resynchronise_a_drifted_app() {
    let (world, mut alice) = asking(Factor::App).await;
    let key = add_app(&world, &mut alice, 0).await;
    let pair = |first, second| format!("{} {}", code(&world, &key, first), code(&world, &key, second));
    let (mut browser, _) = forgot(&world, "alice").await;
    for (typed, is_second_try) in [("1".to_owned(), false), (code(&world, &key, 3), true)] {
        let page = browser.post(STEP, &[("code", &typed)]).await;
        assert_eq!(page.has_message("app-two-codes"), is_second_try);
    }
    assert!(!lets_in(&world, &pair(3, 5)).await);
    assert!(!lets_in(&world, &pair(10, 11)).await);
    assert!(lets_in(&world, &pair(3, 4)).await);
    assert!(!lets_in(&world, &pair(3, 4)).await);
    assert!(lets_in(&world, &code(&world, &key, 5)).await);
}
