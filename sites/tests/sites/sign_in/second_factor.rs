//! A second factor for the roles that need one, and the sign-in with a passkey alone.

#![expect(clippy::unwrap_used, reason = "what a test reads must be there")]

use crate::browser::{Browser, Page};
use crate::factors::{add_app, add_codes, add_passkey, code, options, overview, registering};
use crate::fakes::{CONNECTION, Controller, Quorum, World};
use crate::staff::{administrator, location, look, sign_in};
use http::StatusCode;
use passquorum_domain::config::ConfigChange;
use passquorum_domain::config::admin_role::{AdminRole, AdministratorGroup};
use passquorum_domain::config::factors::{FactorSettings, StaffRole};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::policy::scope::RoleScope;
use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::ports::Vault as _;
use passquorum_domain::state::audit::{AuditEvent, Site};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Span;
use passquorum_sites_engine::audit::note::split_detail;

pub(crate) const FACTOR: &str = "/admin/sign-in/factor";
pub(crate) const PASSWORD: &str = "Rita-0ld-Secret";
pub(super) const SESSION: &str = "__Host-pq-admin";

pub(crate) fn configure(world: &World, change: impl FnOnce(&mut FactorSettings)) {
    let mut general = world.consensus.state().config().unwrap().general.clone();
    change(&mut general.factors);
    world.consensus.configure(ConfigChange::SetGeneral(general));
}

/// Makes a role need an app or a recovery code.
pub(crate) fn demand(world: &World, role: StaffRole) {
    configure(world, |factors| {
        factors.staff.second_factor_roles = [role].into();
        factors.staff.second_factors = vec![Factor::App, Factor::RecoveryCode];
    });
}

pub(crate) fn group(name: &str) -> RoleScope {
    let group = DistinguishedName::parse(&format!("CN={name},DC=example,DC=com")).unwrap();
    RoleScope { connection: CONNECTION, group }
}

/// The notes of the audit's records of this event, in one text.
pub(crate) fn notes(world: &World, event: AuditEvent) -> String {
    let state = world.consensus.state();
    let sealed =
        state.audit().filter(|record| record.event == event).filter_map(|record| record.detail.as_ref());
    let open = |sealed| world.vault.open(KeyPurpose::AuditDetail, &[], sealed).unwrap().to_vec();
    sealed.map(|sealed| split_detail(&open(sealed)).0 + "\n").collect()
}

pub(crate) async fn is_in(browser: &mut Browser) -> bool {
    look(browser, "/admin/").await.status == StatusCode::OK
}

/// A browser in which Rita has given her password.
pub(crate) async fn open_factor_prompt(world: &World) -> (Browser, Page) {
    let mut browser = Browser::new(world.node("n1"));
    assert_eq!(location(&sign_in(&mut browser, "admin", "root", PASSWORD).await), FACTOR);
    let page = browser.get(FACTOR).await;
    (browser, page)
}

/// A realm whose administrators need a second factor, and Rita's recovery codes.
async fn with_codes() -> (World, Vec<String>) {
    let world = registering();
    let codes = add_codes(&mut overview(&world, "root", PASSWORD).await.0).await;
    demand(&world, StaffRole::Full);
    (world, codes)
}

#[tokio::test]
async fn a_password_opens_nothing_until_the_code_follows_and_the_code_works_once() {
    let world = registering();
    let key = add_app(&world, &mut overview(&world, "root", PASSWORD).await.0, 0).await;
    demand(&world, StaffRole::Full);
    let (mut browser, page) = open_factor_prompt(&world).await;
    assert!(!page.html.contains("other-factor"), "she has no recovery codes");
    assert!(!is_in(&mut browser).await);
    let mut swapped = browser.clone();
    swapped.cookies.insert(SESSION.to_owned(), browser.cookies["__Host-pq-sign-in"].clone());
    assert!(!is_in(&mut swapped).await);
    let typed = code(&world, &key, 0);
    let elsewhere = browser.submit("/helpdesk/sign-in/factor", &[("code", &typed)]).await;
    assert!(elsewhere.html.contains("This sign-in has expired"), "{}", elsewhere.html);
    assert_eq!(location(&browser.submit(FACTOR, &[("code", &typed)]).await), "/admin/");
    assert!(is_in(&mut browser).await);
    let signed_in = notes(&world, AuditEvent::SignedIn(Site::Admin));
    assert!(signed_in.ends_with("by password and app\n") && signed_in.lines().count() == 1, "{signed_in}");
    let (mut other, _) = open_factor_prompt(&world).await;
    assert_eq!(other.submit(FACTOR, &[("code", &typed)]).await.status, StatusCode::UNPROCESSABLE_ENTITY);
}

#[tokio::test]
async fn a_repeated_request_gets_the_same_session_at_any_node_even_after_the_sign_out() {
    let (world, codes) = with_codes().await;
    let (before, _) = open_factor_prompt(&world).await;
    let send = async |node, typed: &str| {
        let mut browser = Browser { node: world.node(node), ..before.clone() };
        assert_eq!(location(&browser.submit(FACTOR, &[("code", typed)]).await), "/admin/");
        browser
    };
    world.consensus.set_quorum(Quorum::Slow);
    let (mut one, two, three) =
        tokio::join!(send("n1", &codes[0]), send("n2", &codes[0]), send("n3", &codes[0]));
    world.consensus.set_quorum(Quorum::Whole);
    assert_eq!([&two.cookies[SESSION], &three.cookies[SESSION]], [&one.cookies[SESSION]; 2]);
    assert_eq!(notes(&world, AuditEvent::SignedIn(Site::Admin)).lines().count(), 1);
    assert!(is_in(&mut one).await);
    one.submit("/admin/sign-out", &[]).await;
    assert!(!is_in(&mut send("n2", &codes[0]).await).await);
    assert!(!is_in(&mut send("n2", &codes[1]).await).await);
}

#[tokio::test]
async fn wrong_recovery_codes_lock_only_the_sign_in_that_tried_them() {
    let (world, codes) = with_codes().await;
    let (mut guesser, _) = open_factor_prompt(&world).await;
    for _ in 0..5 {
        guesser.submit(FACTOR, &[("code", "00000-00000-00000")]).await;
    }
    assert!(guesser.submit(FACTOR, &[("code", &codes[0])]).await.html.contains("PQ-LOCKED"));
    assert!(!is_in(&mut guesser).await);
    let (mut owner, _) = open_factor_prompt(&world).await;
    owner.submit(FACTOR, &[("code", &codes[0])]).await;
    assert!(is_in(&mut owner).await);
}

#[tokio::test]
async fn a_user_chooses_among_their_own_factors_that_the_settings_accept() {
    let (world, codes) = with_codes().await;
    let (mut alice, _) = overview(&world, "alice", "Alice-0ld-Secret").await;
    let foreign = add_codes(&mut alice).await;
    configure(&world, |factors| factors.staff.second_factors = vec![Factor::Passkey, Factor::RecoveryCode]);
    let (mut browser, _) = open_factor_prompt(&world).await;
    assert!(browser.submit(FACTOR, &[("other-factor", "app")]).await.html.contains("PQ-SESSION-EXPIRED"));
    assert!(
        browser.post(FACTOR, &[("other-factor", "passkey")]).await.html.contains("value=\"recovery-code\"")
    );
    browser.post(FACTOR, &[("other-factor", "recovery-code")]).await;
    assert_eq!(
        browser.submit(FACTOR, &[("code", &foreign[0])]).await.status,
        StatusCode::UNPROCESSABLE_ENTITY
    );
    assert_eq!(location(&browser.submit(FACTOR, &[("code", &codes[0])]).await), "/admin/");
}

#[tokio::test]
async fn a_sign_in_that_waits_ends_with_its_time_its_account_and_its_role() {
    for change in [
        (|world| world.clock.forward(Span::minutes(10))) as fn(&World),
        |world| world.directory.edit("root", |user| user.record.status.disabled = true),
        |world| world.directory.edit("root", |user| user.groups.clear()),
    ] {
        let (world, codes) = with_codes().await;
        let (mut browser, _) = open_factor_prompt(&world).await;
        change(&world);
        assert!(browser.submit(FACTOR, &[("code", &codes[0])]).await.status.is_client_error());
        assert!(!browser.cookies.contains_key(SESSION));
    }
}

#[tokio::test]
async fn staff_who_cannot_register_a_factor_here_read_how_to_and_other_roles_need_none() {
    let world = World::new();
    demand(&world, StaffRole::Helpdesk);
    configure(&world, |factors| factors.staff.second_factors = vec![Factor::RecoveryCode]);
    let mut browser = Browser::new(world.node("n1"));
    sign_in(&mut browser, "helpdesk", "hilda", "Hilda-0ld-Secret").await;
    let page = browser.get("/helpdesk/sign-in").await;
    assert!(page.html.contains("you have registered none"), "{}", page.html);
    assert_eq!(location(&look(&mut browser, "/helpdesk/").await), "/helpdesk/sign-in");
    assert!(notes(&world, AuditEvent::SignInRefused(Site::Helpdesk)).contains("NoSecondFactor"));
    administrator(&world).await;
}

#[tokio::test]
async fn a_running_session_without_a_factor_ends_when_its_role_begins_to_need_one() {
    for controller in [Controller::Up, Controller::Down] {
        let world = World::new();
        let mut rita = administrator(&world).await;
        let mut hilda = Browser::new(world.node("n1"));
        sign_in(&mut hilda, "helpdesk", "hilda", "Hilda-0ld-Secret").await;
        world.directory.set_controller(controller);
        demand(&world, StaffRole::Helpdesk);
        assert_eq!(location(&look(&mut hilda, "/helpdesk/").await), "/helpdesk/sign-in");
        assert!(is_in(&mut rita).await);
        demand(&world, StaffRole::Full);
        assert!(!is_in(&mut rita).await);
    }
}

#[tokio::test]
async fn a_role_gained_later_needs_the_factor_and_one_session_does_not_vouch_for_another() {
    let world = registering();
    let codes = add_codes(&mut overview(&world, "root", PASSWORD).await.0).await;
    let mut administrators = world.consensus.state().config().unwrap().administrators.clone();
    administrators.push(AdministratorGroup { role: AdminRole::Auditor, ..group("Auditors").into() });
    world.consensus.configure(ConfigChange::SetAdministrators(administrators));
    demand(&world, StaffRole::Auditor);
    let mut without = administrator(&world).await;
    world.directory.edit("root", |user| user.groups.push(group("Auditors").group));
    let mut with = Browser { node: without.node.clone(), ..open_factor_prompt(&world).await.0 };
    with.submit(FACTOR, &[("code", &codes[0])]).await;
    assert!(is_in(&mut with).await);
    assert!(!is_in(&mut without).await);
}

async fn by_passkey(world: &World, name: &str) -> (Browser, Page) {
    let mut browser = Browser::new(world.node("n1"));
    browser.get("/admin/sign-in").await;
    let page = browser.post("/admin/sign-in", &[("name", name), ("with-passkey", "on")]).await;
    (browser, page)
}

#[tokio::test]
async fn a_passkey_alone_signs_its_own_user_in_and_counts_as_the_second_factor() {
    let world = registering();
    let ritas = add_passkey(&mut overview(&world, "root", PASSWORD).await.0, 1).await;
    let alices = add_passkey(&mut overview(&world, "alice", "Alice-0ld-Secret").await.0, 2).await;
    demand(&world, StaffRole::Full);
    assert!(!by_passkey(&world, "root").await.1.html.contains("data-passkey"), "not allowed yet");
    configure(&world, |factors| factors.staff.passkeys = true);
    for (name, device, gets_in) in
        [("root", &alices, false), ("alice", &alices, false), ("root", &ritas, true)]
    {
        let (mut browser, page) = by_passkey(&world, name).await;
        browser.submit(FACTOR, &[("passkey", &device.get(&options(&page)).unwrap())]).await;
        assert_eq!(is_in(&mut browser).await, gets_in, "{name}");
    }
    assert!(notes(&world, AuditEvent::SignedIn(Site::Admin)).ends_with("by passkey\n"));
    let (mut browser, _) = by_passkey(&world, "root").await;
    assert!(browser.submit(FACTOR, &[("other-factor", "app")]).await.html.contains("PQ-SESSION-EXPIRED"));
}

#[tokio::test]
async fn every_name_gets_the_same_pages_for_a_passkey() {
    let world = registering();
    add_passkey(&mut overview(&world, "root", PASSWORD).await.0, 1).await;
    configure(&world, |factors| factors.staff.passkeys = true);
    let mut seen = Vec::new();
    for name in ["root", "hilda", "alice", "ghost"] {
        let (mut browser, first) = by_passkey(&world, name).await;
        let second = browser.post(FACTOR, &[("passkey", "{}")]).await;
        seen.push([first, second].map(|page| {
            let own = [options(&page).replace('"', "&#34;"), browser.csrf.clone(), format!(">{name}<")];
            let html = own.iter().fold(page.html, |html, own| html.replace(own, ""));
            (page.status, html, browser.cookies["__Host-pq-sign-in"].len())
        }));
    }
    seen.dedup();
    assert_eq!(seen.len(), 1, "{seen:#?}");
}
