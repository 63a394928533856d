//! Administrators see and clear objections, on their site and through the API.

use super::{Answer, Api};
use crate::fakes::World;
use crate::helpdesk_tasks::by_method::{add_app, by_factors, edit_policy, subject, take_methods};
use crate::roles;
use crate::staff::administrator;
use passquorum_domain::authentication::objection::NewObjection;
use passquorum_domain::policy::safeguards::ApproverKind;
use passquorum_domain::projections::findings::{FindingCode, Severity};
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::command::Action;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_sites_engine::configuration::notices;
use serde_json::json;

const CLEAR: &str = "/admin/users/clear-objection";

pub(crate) async fn object(world: &World, account: &str) {
    let ports = world.ports();
    let objection = NewObjection {
        subject: subject(world, account),
        notified_at: ports.now(),
        is_staff: false,
        alerts: Vec::new(),
    };
    let note = ports.seal_detail(&format!("{account:?} from 192.0.2.7")).unwrap();
    ports
        .commit_with_detail(Actor::Anonymous, Action::Object(Box::new(objection)), Some(note))
        .await
        .unwrap();
}

pub(super) fn is_open(world: &World, account: &str) -> bool {
    world.consensus.state().has_open_objection(subject(world, account), world.ports().now())
}

/// The user has objected to a new app.
async fn realm(account: &str) -> Api {
    let api = Api::new();

    take_methods(&api.world, 1);
    add_app(&api.world, account).await;
    object(&api.world, account).await;
    api
}

async fn methods(api: &Api, verb: &str, name: &str) -> Answer {
    api.call("POST", &format!("/api/v1/methods/{verb}"), &[], json!({ "name": name }).to_string()).await
}

#[tokio::test]
async fn the_api_clears_the_objection_of_an_administrator() {
    let api = realm("root").await;
    assert_eq!(methods(&api, "list", "root").await.turn()["credentials"][0]["is_suspended"], true);
    let cleared = methods(&api, "clear", "root").await.turn();
    assert_eq!(cleared["credentials"][0]["kind"], "app");
    assert!(cleared["credentials"][0]["is_suspended"].is_null());
    methods(&api, "clear", "root").await.problem(404, "PQ-NOT-FOUND");
}

#[tokio::test]
async fn an_administrator_removes_a_suspended_method_and_clears_the_objection() {
    let api = realm("alice").await;
    let listed = methods(&api, "list", "alice").await.turn();
    let id = listed["credentials"][0]["id"].as_str().unwrap();
    let mut root = administrator(&api.world).await;
    root.get("/admin/users").await;
    assert!(root.submit("/admin/users", &[("name", "alice")]).await.html.contains(id));
    let page = root.submit("/admin/users/remove-suspended", &[("name", "alice"), ("credential", id)]).await;
    assert!(page.html.contains(CLEAR) && page.html.contains("was removed."), "{}", page.html);
    assert_eq!(api.consensus.state().all_credentials().count(), 0);
    assert!(root.submit(CLEAR, &[("name", "alice")]).await.html.contains("The report is cleared."));
    assert!(!is_open(&api.world, "alice"));
}

#[tokio::test]
async fn an_administrator_cannot_clear_their_own_objection() {
    let world = World::new();
    object(&world, "root").await;
    let mut root = administrator(&world).await;
    root.get("/admin/users").await;
    assert!(root.submit(CLEAR, &[("name", "root")]).await.html.contains("your own account"));
    assert!(is_open(&world, "root"));
}

async fn has_notice(world: &World, code: FindingCode) -> bool {
    notices::list(&world.ports())
        .await
        .iter()
        .any(|notice| notice.code == code && notice.severity == Severity::Note)
}

#[tokio::test]
async fn dashboard_and_notice_show_an_objection_until_it_is_cleared() {
    let api = realm("alice").await;
    let mut root = administrator(&api.world).await;
    assert!(has_notice(&api.world, FindingCode::OpenObjection).await);
    let page = root.get("/admin/").await.html;
    assert!(page.contains("alice</bdi>"), "{page}");
    assert_eq!(page.matches("This was not me").count(), 1, "{page}");
    methods(&api, "clear", "alice").await.turn();
    assert!(!root.get("/admin/").await.html.contains("Open objections"));
    assert!(!has_notice(&api.world, FindingCode::OpenObjection).await);
}

#[tokio::test]
async fn the_dashboard_shows_an_objection_that_only_alerts_for_a_week() {
    let world = World::new();
    let (event, alice) = (AuditEvent::Objected { until: Timestamp(0) }, subject(&world, "alice"));
    world
        .ports()
        .record_audit(Actor::Anonymous, event, Some(alice), "\"alice\" from 192.0.2.7")
        .await
        .unwrap();
    for is_listed in [true, false] {
        let page = administrator(&world).await.get("/admin/").await.html;
        assert_eq!(page.contains("alice</bdi>"), is_listed, "{page}");
        assert!(!page.contains("Open objections"));
        world.clock.forward(Span::days(8));
    }
}

#[tokio::test]
async fn only_roles_that_read_the_audit_see_who_has_objected() {
    let world = roles::realm();
    object(&world, "hilda").await;
    for (name, sees_names) in [("bob", true), ("alice", false), ("olga", false)] {
        let page = roles::signed_in(&world, name).await.get("/admin/").await;
        assert_eq!(page.html.contains("hilda</bdi>"), sees_names, "{name}");
    }
}

#[tokio::test]
async fn a_policy_whose_only_approvers_lack_a_strong_method_gets_a_notice() {
    let world = World::new();
    edit_policy(&world, |policy| {
        policy.helpdesk = by_factors();
        policy.helpdesk.another_way = true;
        policy.safeguards.approvers = [ApproverKind::Manager].into();
    });
    assert!(has_notice(&world, FindingCode::NoApprover).await);
    edit_policy(&world, |policy| policy.safeguards.approvers.extend([ApproverKind::Staff]));
    assert!(!has_notice(&world, FindingCode::NoApprover).await);
}
