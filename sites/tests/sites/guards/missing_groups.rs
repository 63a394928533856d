//! While a group with a role or a protected group is missing from the directory.

use super::standing::{config, delegate, explain, reset_as_operator};
use super::*;
use crate::helpdesk_tasks::{VERIFIED, find};
use crate::roles::OTHER;
use passquorum_domain::config::{DirectoryEndpoint, LdapsSettings};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::policy::preset::PolicyPreset;
use passquorum_domain::types::sealed::Sealed;
use passquorum_sites_engine::configuration::notices;
use passquorum_sites_engine::users::find_by_ref;
use passquorum_sites_engine::users::standing::{assess, privileged_requirement};

const CAUSE: &str = "A group of administrators is missing";

fn lose(world: &World, name: &str) {
    world.directory.lose(group(name).group.as_str());
}

#[tokio::test]
async fn a_missing_admin_group_stops_operators_and_their_passcodes() {
    let world = realm();
    let passcode = passcode_for(&world, "alice").await;
    lose(&world, "PQ Admins");
    assert_contains(&help(&world, "reset", "root", &[("how", "made")]).await, CAUSE);
    assert_eq!(world.directory.user("root").password, "Rita-0ld-Secret");
    assert_contains(&use_passcode(&world, "alice", &passcode).await.1, CAUSE);
    world.directory.find_again();
    assert_eq!(reset_as_operator(&world).await.status, StatusCode::OK);
}

#[tokio::test]
async fn a_missing_admin_group_stops_a_delegated_policy() {
    let world = realm();
    delegate(&world);
    lose(&world, "PQ Admins");
    assert_contains(&open(&world, "register", "root").await.1, "attempts left");
    assert_contains(&reset_as_operator(&world).await, CAUSE);
}

#[tokio::test]
async fn an_unknown_standing_raises_requirements_only_after_a_delegated_policy() {
    let world = realm();
    let mut later = ManagementPolicy { id: OTHER, name: "Rest".into(), ..config(&world).policies.remove(0) };
    PolicyPreset::Standard.apply(&mut later, true);
    let methods = later.method_choice();
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(later)));
    lose(&world, "PQ Admins");
    let user = world.directory.user("alice").record.user;
    let ports = world.ports();
    assert!(privileged_requirement(&ports, &config(&world), &user, &methods).await.unwrap().is_none());
    delegate(&world);
    assert!(privileged_requirement(&ports, &config(&world), &user, &methods).await.unwrap().is_some());
}

#[tokio::test]
async fn an_open_run_survives_a_missing_admin_group() {
    let world = realm();
    add_answers(&world, "alice").await;
    world.set_steps(vec![by_questions(), reset()]);
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "forgot-password", "alice").await;
    browser.post(STEP, &ANSWERS).await;
    lose(&world, "PQ Admins");
    browser.post(STEP, &NEW).await;
    assert_eq!(world.directory.user("alice").password, "Correct-Horse-7");
}

#[tokio::test]
async fn a_missing_helpdesk_group_stops_no_other_operator() {
    let world = realm();
    edit_policy(&world, |policy| policy.helpdesk.groups.push(group("Night shift")));
    lose(&world, "Night shift");
    assert_eq!(reset_as_operator(&world).await.status, StatusCode::OK);
}

#[tokio::test]
async fn notices_and_explanations_name_a_missing_role_group() {
    for name in ["PQ Admins", "PQ Helpdesk"] {
        let world = realm();
        lose(&world, name);
        let [notice] = notices::list(&world.ports()).await.try_into().unwrap();
        assert!(notice.what.contains(name), "{}", notice.what);
        let text = explain(&world, "alice").await["standing"]["text"].to_string();
        assert!(text.contains(name) && !text.contains("ordinary"), "{text}");
    }
}

#[tokio::test]
async fn notices_and_explanations_name_a_missing_protected_group() {
    let world = realm();
    let settings = LdapsSettings {
        servers: vec!["ldaps://dc1".to_owned()],
        base: DistinguishedName::parse("DC=example,DC=com").unwrap(),
        authorities: "-----BEGIN CERTIFICATE-----".to_owned(),
        bind_name: "svc@example.com".to_owned(),
        bind_password: Sealed(Vec::<u8>::new().into()),
        push_sites: Vec::new(),
        kind: Default::default(),
        passwords_only: false,
        user_filter: None,
        disabled_filter: None,
        client_certificate: None,
        protected_groups: vec![group("Wheel").group],
    };
    let mut connection = config(&world).connections.remove(0);
    connection.endpoint = DirectoryEndpoint::Ldaps(settings);
    world.consensus.configure(ConfigChange::PutConnection(Box::new(connection)));
    edit_policy(&world, |policy| policy.safeguards.exclude_protected = true);
    lose(&world, "Wheel");
    assert!(notices::list(&world.ports()).await.iter().any(|notice| notice.what.contains("CN=Wheel")));
    let why = explain(&world, "alice").await["policies"][0]["why"].to_string();
    assert!(why.contains("CN=Wheel") && !why.contains("Safeguards"), "{why}");
}

#[tokio::test]
async fn a_group_that_an_issuer_claims_need_not_exist() {
    let world = realm();
    let issuer = serde_json::from_value(serde_json::json!({
        "name": "corp", "label": "Corp", "url": "https://id.example.com", "client": "pq",
        "claim": "email", "attribute": "mail", "groups_claim": "groups",
        "groups": [{ "value": "admins", "connection": group("PQ Admins").connection, "group": group("PQ Admins").group }],
    }));
    let mut claiming = config(&world);
    claiming.general.factors.issuers.push(issuer.unwrap());
    lose(&world, "PQ Admins");
    let user = world.directory.user("alice").record.user;
    let matches = find_by_ref(&world.ports(), &claiming, &user).await.unwrap().unwrap();
    assert!(assess(&config(&world), &matches).await.unwrap().standing.is_unknown());
    assert!(!assess(&claiming, &matches).await.unwrap().standing.is_unknown());
}

#[tokio::test]
async fn the_operator_reads_that_a_missing_admin_group_prevents_verification() {
    let world = realm();
    edit_policy(&world, |policy| policy.helpdesk.verification = Some(VERIFIED));
    let mut operator = hilda(&world).await;
    lose(&world, "PQ Admins");
    let page = find(&mut operator, "alice").await;
    assert_contains(&page, CAUSE);
    assert!(!page.html.contains("has not registered enough"), "{}", page.html);
}

#[tokio::test]
async fn a_missing_scope_is_bad_only_if_the_policy_has_no_other() {
    let world = realm();
    edit_policy(&world, |policy| policy.scope[0].allowed_groups = vec![group("A").group, group("B").group]);
    for (name, severity) in [("A", "note"), ("B", "bad")] {
        lose(&world, name);
        let [notice] = notices::list(&world.ports()).await.try_into().unwrap();
        assert_eq!(notice.code.as_str(), "missing-scope");
        assert_eq!(serde_json::json!(notice.severity), severity);
    }
}
