//! What operators and strangers must not learn or do by the way.

use super::*;
use crate::breach::lock_by_task;
use crate::fakes::config;
use crate::password_policies as passwords;
use passquorum_domain::config::{DirectoryEndpoint, LdapsSettings};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::sealed::Sealed;

const USED: &str = "was used before";

#[tokio::test]
async fn an_operators_guess_at_a_password_is_judged_last_audited_and_limited() {
    let world = realm();
    edit_policy(&world, |policy| {
        policy.helpdesk.workflows = crate::helpdesk_tasks::workflow::asking_first().workflows;
        let tasks = vec![passquorum_domain::policy::helpdesk::HelpdeskTask::ResetPassword];
        policy.helpdesk.workflows[0].tasks = tasks.try_into().unwrap();
    });
    let history = serde_json::json!({ "History": { "remembered": 3 } });
    passwords::configure(&world, &[passwords::policy(1, "on", &[], &[history])]);
    passwords::change(&world, "alice", NEW[0].1).await;
    let id = Uuid::from_u128(500).to_string();
    let guess = [("how", "typed"), NEW[0], NEW[1]];
    let page = help(&world, "workflow/run", "alice", &[&guess[..], &[("workflow", &id)]].concat()).await;
    assert!(page.status == StatusCode::UNPROCESSABLE_ENTITY && !page.html.contains(USED), "{}", page.html);
    for _ in 0..3 {
        assert_contains(&help(&world, "reset", "alice", &guess).await, USED);
    }
    assert_contains(&help(&world, "reset", "alice", &guess).await, "Too many typed passwords");
    let state = world.consensus.state();
    assert_eq!(state.audit().filter(|record| record.event == AuditEvent::EarlierPasswordTyped).count(), 3);
    assert_eq!(help(&world, "reset", "alice", &[("how", "made")]).await.status, StatusCode::OK);
}

#[tokio::test]
async fn an_operator_cannot_lift_the_lock_on_their_own_account() {
    let world = realm();
    world.directory.edit("hilda", |user| user.groups.push(group("Staff").group));
    lock_by_task(&world, "hilda").await;
    let page = help(&world, "unlock", "hilda", &[]).await;
    assert_eq!(page.status, StatusCode::FORBIDDEN);
    assert_contains(&page, "This is your own account");
}

#[tokio::test]
async fn self_service_never_tries_the_password_of_an_access_account() {
    let world = realm();
    let mut connection = config().connections.remove(0);
    connection.endpoint = DirectoryEndpoint::Ldaps(LdapsSettings {
        servers: vec!["ldaps://dc1".to_owned()],
        base: DistinguishedName::parse("DC=example,DC=com").unwrap(),
        authorities: "-----BEGIN CERTIFICATE-----".to_owned(),
        bind_name: "EXAMPLE\\Bob".to_owned(),
        bind_password: Sealed(Blob::from(Vec::new())),
        push_sites: Vec::new(),
        kind: Default::default(),
        passwords_only: false,
        user_filter: None,
        disabled_filter: None,
        client_certificate: None,
        protected_groups: Vec::new(),
    });
    world.consensus.configure(ConfigChange::PutConnection(Box::new(connection)));
    assert_contains(&open(&world, "register", "bob").await.1, "4 attempts left");
    assert_eq!(world.directory.passwords_tried(), 0);
}

#[tokio::test]
async fn no_change_is_forced_on_a_user_who_cannot_change_their_password() {
    let world = realm();
    add_answers(&world, "alice").await;
    world.directory.edit("alice", |user| user.may_change_password = false);
    assert_contains(&help(&world, "force-change", "alice", &[]).await, "would shut the user out");
    assert_contains(
        &help(&world, "reset", "alice", &[("how", "made"), ("must_change", "on")]).await,
        "The user keeps it",
    );
    assert!(!world.directory.user("alice").record.status.must_change_password);
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "forgot-password", "alice").await;
    assert_contains(&browser.post(STEP, &ANSWERS).await, "can only be set by an administrator");
}
