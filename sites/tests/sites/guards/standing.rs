//! Staff, protected accounts and access accounts are beyond the reach of operators and policy administrators.

use super::*;
use crate::fakes::{CONNECTION, Controller, FakeUser, Quorum};
use crate::helpdesk_tasks::find;
use crate::plans;
use crate::roles::{OTHER, give};
use crate::staff::administrator;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::admin_role::AdminRole;
use passquorum_domain::config::factors::OidcIssuer;
use passquorum_domain::directory::{DistinguishedName, LoginName};
use passquorum_domain::policy::preset::PolicyPreset;
use passquorum_domain::ports::DirectoryErrorKind;
use passquorum_domain::projections::findings::Severity;
use passquorum_domain::state::audit::Site;
use passquorum_sites_engine::configuration::notices;
use passquorum_sites_engine::reset_ability::explanation;
use passquorum_sites_engine::staff::sign_in::{IdentifiedUser, authorize};
use passquorum_sites_engine::user_count;
use passquorum_sites_engine::users::{self, UserMatch};
use passquorum_sites_engine::visitor::session::SignInMethod;
use serde_json::{Value, json};
use std::net::IpAddr;

const FORGET: &str = "/admin/users/forget-claim";

pub(super) fn config(world: &World) -> RealmConfig {
    RealmConfig::clone(world.consensus.state().config().unwrap())
}

pub(super) fn delegate(world: &World) {
    give(world, "olga", AdminRole::PolicyAdministrator([POLICY].into()));
}

pub(super) async fn explain(world: &World, account: &str) -> Value {
    json!(explanation::explain(&world.ports(), &LoginName::parse(account).unwrap()).await.unwrap())
}

pub(super) async fn reset_as_operator(world: &World) -> Page {
    help(world, "reset", "alice", &[("how", "made")]).await
}

/// An issuer claims a group for alice. Returns whether the site admits her, perhaps after a second factor.
async fn claim(world: &World, site: Site, name: &str) -> bool {
    let ports = world.ports();
    let config = config(world);
    let found = users::find(&ports, &config, &LoginName::parse("alice").unwrap()).await.unwrap();
    let UserMatch::One(matches) = found else { unreachable!() };
    let method = SignInMethod::Issuer("corp".parse().unwrap());
    let identified =
        IdentifiedUser { name: "alice".into(), matches, method, claimed_groups: Some(vec![group(name)]) };
    authorize(&ports, &config, site, identified, IpAddr::from([192, 0, 2, 9]).into()).await.is_ok()
}

#[tokio::test]
async fn operators_cannot_reset_a_protected_account() {
    let world = realm();
    world.directory.edit("alice", |user| user.is_protected = true);
    edit_policy(&world, |policy| policy.safeguards.protected_groups = vec![group("Staff")]);
    assert_contains(&reset_as_operator(&world).await, "This is a protected account");
    assert_eq!(world.directory.user("alice").password, "Alice-0ld-Secret");
    assert_eq!(explain(&world, "alice").await["standing"]["protected"], true);
}

#[tokio::test]
async fn the_helpdesk_does_not_serve_an_access_account() {
    let world = crate::delivery::world().await;
    world
        .directory
        .edit("alice", |user| user.record.dn = DistinguishedName::parse("uid=svc,dc=other").unwrap());
    assert!(!find(&mut hilda(&world).await, "alice").await.html.contains("Alice Ames"));
    assert_eq!(reset_as_operator(&world).await.status, StatusCode::NOT_FOUND);
    assert_eq!(explain(&world, "alice").await["standing"]["access_account"], true);
}

#[tokio::test]
async fn an_unproven_membership_protects_without_giving_a_role() {
    let world = realm();
    world.directory.edit("alice", |user| user.groups.push(group("PQ Admins").group));
    world.directory.unproven_groups.lock().unwrap().push(group("PQ Admins").group);
    let mut browser = Browser::new(world.node("n1"));
    sign_in(&mut browser, "admin", "alice", "Alice-0ld-Secret").await;
    assert!(!is_in(&mut browser).await);
    let page = reset_as_operator(&world).await;
    assert_eq!(page.status, StatusCode::FORBIDDEN);
    assert_contains(&page, "is in a group of administrators or operators");
}

#[tokio::test]
async fn a_claimed_role_protects_before_any_session() {
    for site in [Site::Admin, Site::Helpdesk] {
        let world = realm();
        demand(&world, StaffRole::Full);
        assert_eq!(claim(&world, site, "PQ Admins").await, site == Site::Admin);
        assert_eq!(reset_as_operator(&world).await.status, StatusCode::FORBIDDEN);
    }
}

#[tokio::test]
async fn a_remembered_claim_outlives_the_id_of_its_connection() {
    let world = realm();
    claim(&world, Site::Admin, "PQ Admins").await;
    let mut config = config(&world);
    config.administrators[0].connection.0 = Uuid::max();
    let user = world.directory.user("alice").record.user;
    let matches = users::find_by_ref(&world.ports(), &config, &user).await.unwrap().unwrap();
    assert!(users::standing::assess(&config, &matches).await.unwrap().standing.is_staff());
}

#[tokio::test]
async fn a_remembered_claim_gives_no_role() {
    let world = realm();
    claim(&world, Site::Admin, "PQ Admins").await;
    let mut browser = Browser::new(world.node("n1"));
    sign_in(&mut browser, "admin", "alice", "Alice-0ld-Secret").await;
    assert!(!is_in(&mut browser).await);
}

#[tokio::test]
async fn a_claim_expires_unless_a_role_is_claimed_again() {
    let world = realm();
    for (name, is_staff) in [("PQ Admins", true), ("PQ Admins", true), ("Temps", false)] {
        claim(&world, Site::Admin, name).await;
        world.clock.forward(Span::days(100));
        assert_eq!(explain(&world, "alice").await["standing"]["staff"], is_staff);
    }
}

#[tokio::test]
async fn a_claim_lifts_no_exclusion_of_a_protected_account() {
    let world = realm();
    edit_policy(&world, |policy| {
        policy.safeguards.exclude_protected = true;
        policy.safeguards.protected_groups = vec![group("PQ Admins")];
    });
    world.directory.edit("alice", |user| user.is_protected = true);
    claim(&world, Site::Admin, "PQ Admins").await;
    assert_eq!(explain(&world, "alice").await["policies"][0]["serves"], false);
}

#[tokio::test]
async fn a_forgotten_claim_makes_an_ordinary_user() {
    let world = realm();
    claim(&world, Site::Admin, "PQ Admins").await;
    let mut root = administrator(&world).await;
    root.get("/admin/users").await;
    assert_contains(&root.submit("/admin/users", &[("name", "alice")]).await, FORGET);
    assert_contains(&root.submit(FORGET, &[("name", "alice")]).await, "ordinary user");
    assert_eq!(root.submit(FORGET, &[("name", "alice")]).await.status, StatusCode::NOT_FOUND);
    assert_eq!(reset_as_operator(&world).await.status, StatusCode::OK);
}

#[tokio::test]
async fn saving_a_groups_claim_warns_of_unknown_staff() {
    let issuer: OidcIssuer = serde_json::from_value(json!({
        "name": "corp", "label": "Corp", "url": "https://id.example.com", "client": "pq",
        "claim": "email", "attribute": "mail", "groups_claim": "groups",
        "groups": [{ "value": "admins", "connection": CONNECTION, "group": group("PQ Admins").group }],
    }))
    .unwrap();
    let (world, expected) = (realm(), "not recognised");
    let mut next = config(&world);
    next.general.factors.issuers.push(issuer.clone());
    assert!(plans::warnings(&world.ports(), &config(&world), &next).await.concat().contains(expected));
    assert!(!plans::warnings(&world.ports(), &next, &next).await.concat().contains(expected));
}

#[tokio::test]
async fn a_delegated_policy_checks_no_password_of_a_privileged_user() {
    let world = realm();
    delegate(&world);
    world.directory.edit("bob", |user| user.is_protected = true);
    for account in ["root", "bob"] {
        assert_contains(&open(&world, "register", account).await.1, "attempts left");
    }
    assert_contains(&open(&world, "register", "alice").await.1, "name=\"add-app\"");
}

#[tokio::test]
async fn a_delegated_policy_enables_no_staff() {
    let world = realm();
    add_answers(&world, "root").await;
    world.set_steps(vec![by_questions(), Activity::EnableAccount(EnableAccount::default())]);
    world.directory.edit("root", |user| user.record.status.disabled = true);
    delegate(&world);
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "forgot-password", "root").await;
    browser.post(STEP, &ANSWERS).await;
    browser.post(STEP, &[]).await;
    assert!(world.directory.user("root").record.status.disabled);
}

#[tokio::test]
async fn staff_fall_through_only_to_a_policy_that_requires_a_factor() {
    for (preset, serves) in [(PolicyPreset::Classic, false), (PolicyPreset::Standard, true)] {
        let world = realm();
        let mut later =
            ManagementPolicy { id: OTHER, name: "Rest".into(), ..config(&world).policies.remove(0) };
        preset.apply(&mut later, true);
        world.consensus.configure(ConfigChange::PutPolicy(Box::new(later)));
        delegate(&world);
        assert_eq!(explain(&world, "root").await["policies"][1]["serves"], serves);
        let (count, _) = user_count::take_census(&world.ports(), &config(&world)).await.unwrap();
        let users: Vec<_> = count.policies.iter().map(|policy| policy.users).collect();
        assert_eq!(users, [2, u64::from(serves)]);
        let dashboard = administrator(&world).await.get("/admin/").await;
        assert_eq!(dashboard.html.contains("may be left without a policy"), !serves);
    }
}

#[tokio::test]
async fn notices_need_neither_quorum_nor_directory() {
    let world = realm();
    delegate(&world);
    world.consensus.set_quorum(Quorum::Lost);
    world.directory.set_controller(Controller::Fails(DirectoryErrorKind::Unreachable));
    let [notice] = notices::list(&world.ports()).await.try_into().unwrap();
    assert_eq!(notice.severity, Severity::Note);
}

#[tokio::test]
async fn a_promotion_ends_a_run() {
    let changes: [fn(&mut FakeUser); 2] =
        [|user| user.groups.push(group("PQ Admins").group), |user| user.is_protected = true];
    for change in changes {
        let world = realm();
        add_answers(&world, "alice").await;
        world.set_steps(vec![by_questions(), reset()]);
        let mut browser = Browser::new(world.node("n1"));
        start(&mut browser, "forgot-password", "alice").await;
        browser.post(STEP, &ANSWERS).await;
        world.directory.edit("alice", change);
        assert_contains(&browser.post(STEP, &NEW).await, "have changed since this task began");
        assert_eq!(world.directory.user("alice").password, "Alice-0ld-Secret");
    }
}
