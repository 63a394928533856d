//! What the guesses of strangers can and cannot do to a user, to staff and to an office.

use super::*;
use crate::fakes::Quorum;
use crate::sign_in::enrolment::passcode;
use crate::sign_in::second_factor::{PASSWORD, is_in};
use crate::size::size;
use crate::staff::sign_in;
use passquorum_domain::config::attempts::AttemptSettings;
use passquorum_domain::directory::DomainLockout;
use passquorum_domain::directory::ObjectGuid;
use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::types::time::Span;

const LOCKED: &str = "This method is locked here";
const OFF: &str = "This method is turned off";
const WRONG: [(&str, &str); 1] = [("code", "000000")];
const OLD: &str = "Alice-0ld-Secret";

fn set_up() -> World {
    let world = world(PolicyPreset::Standard);
    world.directory.add_lockout(DomainLockout::new(5, Some(Span::minutes(30))).into());
    world
}

fn count(world: &World, attempts: AttemptSettings) {
    let mut general = config(world).general;
    general.attempts = attempts;
    world.consensus.configure(ConfigChange::SetGeneral(general));
}

/// Guesses at the app in new browsers, and returns the last page.
async fn guess(world: &World, name: &str, times: usize) -> Page {
    let mut last = None;
    for _ in 0..times {
        last = Some(by(&mut forgot(world, name).await.0, APP, &WRONG).await);
    }
    last.unwrap()
}

async fn reset_in(browser: &mut Browser, method: &str, code: &str) -> Page {
    start(browser, "forgot-password", "alice").await;
    by(browser, method, &[("code", code)]).await
}

fn fresh(world: &World) -> Browser {
    Browser::new(world.node("n2"))
}

#[track_caller]
fn assert_contains(page: &Page, words: &str) {
    assert!(page.html.contains(words), "{words} is not in {}", page.html);
}

#[tokio::test]
async fn guesses_stop_neither_a_passkey_nor_a_recovery_code_nor_the_users_own_browser() {
    let world = set_up();
    let mut own = alice(&world).await;
    let key = add_app(&world, &mut own, 0).await;
    let device = add_passkey(&mut own, 1).await;
    let codes = add_codes(&mut own).await;
    assert_contains(&guess(&world, "alice", 5).await, LOCKED);
    assert_contains(&reset_in(&mut fresh(&world), APP, &code(&world, &key, 0)).await, LOCKED);
    assert_eq!(reset_in(&mut own, APP, &code(&world, &key, 0)).await.heading(), NEW_PASSWORD);
    assert_eq!(reset_in(&mut fresh(&world), RECOVERY, codes.first().unwrap()).await.heading(), METHODS);
    let (mut browser, _) = forgot(&world, "alice").await;
    let response = device.get(&options(&browser.post(STEP, &[("method", PASSKEY)]).await)).unwrap();
    browser.post(STEP, &[("passkey", &response)]).await;
    choose(&mut browser, "Tide lamp cork 7").await;
    assert_eq!(world.directory.user("alice").password, "Tide lamp cork 7");

    for _ in 0..5 {
        reset_in(&mut own, APP, "000000").await;
    }
    world.clock.forward(Span::seconds(30));
    assert_contains(&reset_in(&mut own, APP, &code(&world, &key, 0)).await, LOCKED);
    let mut helpdesk = hilda(&world).await;
    assert_contains(&find(&mut helpdesk, "alice").await, "Locked for 15 minutes");
    act(
        &mut helpdesk,
        "/helpdesk/verify",
        &named(&world, "alice", "1"),
        &[("reason", "Showed her badge at the desk")],
    )
    .await;
    act(&mut helpdesk, "/helpdesk/unlock", &named(&world, "alice", "2"), &[]).await;
    assert_eq!(reset_in(&mut own, APP, &code(&world, &key, 0)).await.heading(), NEW_PASSWORD);
}

#[tokio::test]
async fn a_thief_of_the_password_gets_no_counters_of_their_own_for_the_app() {
    let world = set_up();
    add_app(&world, &mut alice(&world).await, 0).await;
    guess(&world, "alice", 4).await;
    let mut thief = alice(&world).await;
    assert_contains(&reset_in(&mut thief, APP, "000000").await, LOCKED);
}

#[tokio::test]
async fn a_hundred_failures_turn_a_method_off_until_a_passcode_alike_for_an_unknown_name() {
    let world = set_up();
    let mut own = alice(&world).await;
    let key = add_app(&world, &mut own, 0).await;
    for round in 1..=20 {
        let pages = [guess(&world, "alice", 5).await, guess(&world, "nobody", 5).await];
        pages.iter().for_each(|page| assert_contains(page, if round < 20 { LOCKED } else { OFF }));
        world.clock.forward(Span::minutes(15));
        assert_eq!(reset_in(&mut own, APP, &code(&world, &key, 0)).await.heading(), NEW_PASSWORD);
    }
    world.clock.forward(Span::days(60));
    world.ports().commit(Actor::Realm, passquorum_domain::state::command::Action::Sweep).await.unwrap();
    assert_contains(&reset_in(&mut fresh(&world), APP, &code(&world, &key, 0)).await, OFF);
    assert_contains(&guess(&world, "nobody", 1).await, OFF);
    assert_contains(
        &find(&mut hilda(&world).await, "alice").await,
        "Using a temporary access code turns it on again",
    );

    let mut browser = fresh(&world);
    start(&mut browser, "use-passcode", "alice").await;
    browser.post(STEP, &[("passcode", &passcode(&world, "alice").await)]).await;
    assert_eq!(reset_in(&mut fresh(&world), APP, &code(&world, &key, 0)).await.heading(), NEW_PASSWORD);
}

#[tokio::test]
async fn wrong_passwords_at_three_sites_stop_short_of_the_domain_and_leave_one_to_a_known_browser() {
    let world = set_up();
    let mut own = fresh(&world);
    sign_in(&mut own, "admin", "root", PASSWORD).await;
    let before = world.directory.passwords_tried();
    let mut pages = Vec::new();
    for name in ["root", "nobody"] {
        let mut statuses = Vec::new();
        for _ in 0..2 {
            let mut outsider = fresh(&world);
            start(&mut outsider, "register", name).await;
            statuses
                .push(outsider.post(STEP, &[("password", "Guess-1234")]).await.html.contains("blocked here"));
            for site in ["admin", "helpdesk"] {
                sign_in(&mut outsider, site, name, "Guess-1234").await;
                statuses.push(outsider.get(&format!("/{site}/sign-in")).await.html.contains("PQ-LOCKED"));
            }
        }
        pages.push(statuses);
    }
    assert_eq!(pages, [[false, false, false, true, true, true]; 2]);
    assert_eq!(world.directory.passwords_tried() - before, 3, "the domain locks at 5");
    own.cookies.retain(|name, _| name == "__Host-pq-browser");
    sign_in(&mut own, "admin", "root", PASSWORD).await;
    assert!(is_in(&mut own).await);
    sign_in(&mut fresh(&world), "admin", "root", "Guess-1234").await;
    for _ in 0..3 {
        sign_in(&mut own, "admin", "root", "Mistyped-1234").await;
    }
    assert_eq!(world.directory.passwords_tried() - before, 5, "one was right");
    world.clock.forward(Span::minutes(31));
    let mut later = fresh(&world);
    sign_in(&mut later, "admin", "root", PASSWORD).await;
    assert!(is_in(&mut later).await);
}

#[tokio::test]
async fn staff_whose_password_is_off_sign_in_with_an_administrators_passcode() {
    let world = set_up();
    crate::sign_in::second_factor::configure(&world, |factors| {
        factors.staff.second_factors = vec![Factor::App];
    });
    count(&world, AttemptSettings { staff_max_failures: Some(10), ..config(&world).general.attempts });
    for _ in 0..10 {
        sign_in(&mut fresh(&world), "admin", "root", "Guess-1234").await;
        world.clock.forward(Span::minutes(31));
    }
    let mut browser = fresh(&world);
    sign_in(&mut browser, "admin", "root", PASSWORD).await;
    assert_contains(&browser.get("/admin/sign-in").await, OFF);
    for (typed, works) in [("01234-56789".to_owned(), false), (passcode(&world, "root").await, true)] {
        browser.get("/admin/sign-in").await;
        browser
            .submit("/admin/sign-in", &[("name", "root"), ("password", PASSWORD), ("passcode", &typed)])
            .await;
        assert_eq!(is_in(&mut browser).await, works);
    }
}

#[tokio::test]
async fn many_users_behind_one_address_register_and_its_wrong_attempts_stay_limited() {
    let world = set_up();
    let nodes = ["n1", "n2", "n3"].map(|name| world.node(name));
    let users = size(120, 1000);
    for number in 0..users {
        let mut user = world.directory.user("alice");
        let name = format!("user{number}");
        user.record.user.guid = ObjectGuid(Uuid::from_u128(number as u128 + 1).into_bytes());
        (user.record.account, user.record.upn) = (name.clone(), None);
        world.directory.add(user);
        let mut browser = Browser::new(nodes[0].clone());
        start(&mut browser, "register", &name).await;
        browser.node = nodes[1].clone();
        assert_eq!(browser.post(STEP, &[("password", OLD)]).await.heading(), METHODS, "{name}");
        press(&mut browser, "add-recovery-codes").await;
        world.directory.remove(&name);
        world.clock.forward(Span(250));
    }
    assert_eq!(world.consensus.state().all_credentials().count(), users);
    for number in 0..=100 {
        let mut browser = Browser::new(nodes[2].clone());
        let page = start(&mut browser, "register", &format!("guess{number}")).await;
        assert_eq!(page.status == StatusCode::TOO_MANY_REQUESTS, number == 100, "{number}");
        browser.post(STEP, &[("password", "Guess-1234")]).await;
    }
}

#[tokio::test]
async fn right_attempts_do_not_keep_the_typing_errors_of_an_office_from_expiring() {
    let world = set_up();
    let mut general = config(&world).general;
    general.source_limit.threshold = 5;
    world.consensus.configure(ConfigChange::SetGeneral(general));
    for minute in 0..20 {
        alice(&world).await;
        if minute % 2 == 0 {
            guess(&world, &format!("mistyped{minute}"), 1).await;
        }
        world.clock.forward(Span::minutes(1));
    }
}

#[tokio::test]
async fn attacker_cannot_exhaust_or_replace_authenticated_users_codes() {
    const EMAIL: &str = "1";
    let world = set_up();
    let key = add_app(&world, &mut alice(&world).await, 0).await;
    enable_email(&world, NoticeRecipients::default());
    edit_policy(&world, |policy| {
        let list = policy.methods.as_mut().unwrap();
        list.offered = vec![ListedMethod::Factor(Factor::App), ListedMethod::EmailCode];
        (list.needs.methods, list.privileged) = (2, None);
    });
    let ask = async || {
        world.clock.forward(Span::seconds(30));
        by(&mut forgot(&world, "alice").await.0, EMAIL, &[("send", "on")]).await
    };
    for _ in 0..4 {
        ask().await;
    }
    let mut own = fresh(&world);
    let before = letters(&world);
    reset_in(&mut own, "0", &code(&world, &key, 0)).await;
    own.post(STEP, &[("method", EMAIL)]).await;
    let sent: Vec<_> = letters(&world).into_iter().filter(|email| !before.contains(email)).collect();
    let [email] = &sent[..] else { panic!("{} emails", sent.len()) };
    ask().await;
    assert_contains(&ask().await, "You can request another one in");
    let typed: String = email.text.chars().filter(char::is_ascii_digit).take(6).collect();
    assert_eq!(own.post(STEP, &[("code", &typed)]).await.heading(), NEW_PASSWORD);
}

#[tokio::test]
async fn the_email_about_a_new_method_is_queued_though_the_node_learns_nothing_of_the_change() {
    let world = set_up();
    enable_email(&world, NoticeRecipients::default());
    let mut browser = alice(&world).await;
    let key = passquorum_factors::totp::TotpKey::parse(crate::factors::shown(
        &press(&mut browser, "add-app").await,
    ));
    world.consensus.set_quorum(Quorum::Silent);
    browser.submit(STEP, &[("code", &code(&world, &key.unwrap(), 0))]).await;
    let state = world.consensus.state();
    assert!(state.audit().any(|record| matches!(record.event, AuditEvent::CredentialAdded(_))));
    assert_eq!(letters(&world).len(), 1);
}

#[tokio::test]
async fn the_id_of_a_browser_outlives_its_session() {
    let page = fresh(&set_up()).get("/self-service/").await;
    let cookie = page.headers.get(http::header::SET_COOKIE).unwrap().to_str().unwrap();
    assert!(cookie.contains("Max-Age"), "{cookie}");
}

#[tokio::test]
async fn wrong_passwords_beside_a_passcode_are_limited_and_leave_it_valid() {
    let world = set_up();
    crate::sign_in::second_factor::configure(&world, |factors| {
        factors.staff.second_factors = vec![Factor::App];
    });
    let typed = passcode(&world, "root").await;
    let signs_in = async |password: &str| {
        let mut browser = fresh(&world);
        browser.get("/admin/sign-in").await;
        browser
            .submit("/admin/sign-in", &[("name", "root"), ("password", password), ("passcode", &typed)])
            .await;
        is_in(&mut browser).await
    };
    for _ in 0..5 {
        assert!(!signs_in("Guess-1234").await);
    }
    assert!(!signs_in(PASSWORD).await, "all browsers with the passcode share a lock");
    world.clock.forward(Span::minutes(31));
    assert!(signs_in(PASSWORD).await);
    assert!(!signs_in(PASSWORD).await, "the passcode is used up");
}

#[tokio::test]
async fn the_password_evicts_no_browser_that_is_known_for_an_app() {
    let world = set_up();
    let mut own = alice(&world).await;
    let key = add_app(&world, &mut own, 0).await;
    for _ in 0..6 {
        alice(&world).await;
    }
    assert_contains(&guess(&world, "alice", 5).await, LOCKED);
    assert_eq!(reset_in(&mut own, APP, &code(&world, &key, 0)).await.heading(), NEW_PASSWORD);
}
