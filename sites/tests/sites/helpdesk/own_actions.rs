//! An operator's own actions of the last 24 hours.

use super::operator;
use crate::browser::Browser;
use crate::fakes::{CONNECTION, World};
use crate::helpdesk_tasks::{act, all, configure, named};
use http::StatusCode;
use passquorum_domain::directory::{DistinguishedName, ObjectGuid};
use passquorum_domain::policy::helpdesk::HelpdeskPolicy;
use passquorum_domain::policy::scope::RoleScope;
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Span;
use passquorum_sites_engine::users;

async fn list(browser: &mut Browser) -> String {
    let page = browser.get("/helpdesk/my-actions").await;
    assert_eq!(page.status, StatusCode::OK, "{}", page.html);
    page.html
}

async fn reset_alice(world: &World) -> Browser {
    let mut browser = operator(world).await;
    act(&mut browser, "/helpdesk/reset", &named(world, "alice", "1"), &[("how", "made")]).await;
    assert!(list(&mut browser).await.contains("EXAMPLE\\alice"));
    browser
}

#[tokio::test]
async fn list_has_only_own_actions_of_the_last_day() {
    let world = World::new();
    configure(&world, all());
    let mut browser = reset_alice(&world).await;
    assert!(browser.get("/helpdesk/").await.html.contains("href=\"/helpdesk/my-actions\""));
    let ports = world.ports();
    let alice = users::subject(&ports, &world.directory.user("alice").record.user).unwrap();
    let colleague = Actor::Helpdesk(KeyedHash([9; 32]));
    let event = AuditEvent::AnswersShown { answers: 1 };
    ports.record_audit(colleague, event, Some(alice), "EXAMPLE\\alice, by Bob").await.unwrap();

    world.clock.forward(Span::hours(23));
    let html = list(&mut operator(&world).await).await;
    assert!(html.contains("hilda set a new password"), "{html}");
    assert_eq!(html.matches("class=\"when\"").count(), 1, "{html}");
    world.clock.forward(Span::hours(2));
    assert!(!list(&mut operator(&world).await).await.contains("alice"));
}

#[tokio::test]
async fn list_omits_users_whom_the_operator_may_no_longer_help() {
    let world = World::new();
    let group = DistinguishedName::parse("CN=Interns,DC=example,DC=com").unwrap();
    let denied = vec![RoleScope { connection: CONNECTION, group: group.clone() }];
    configure(&world, HelpdeskPolicy { denied, ..all() });
    let mut browser = reset_alice(&world).await;
    world.directory.edit("hilda", |user| user.groups.push(group));
    assert!(!list(&mut browser).await.contains("alice"));
}

#[tokio::test]
async fn list_omits_a_new_account_with_the_same_name() {
    let world = World::new();
    configure(&world, all());
    let mut browser = reset_alice(&world).await;
    let mut namesake = world.directory.user("alice");
    namesake.record.user.guid = ObjectGuid([0xee; 16]);
    world.directory.remove("alice");
    world.directory.add(namesake);
    assert!(!list(&mut browser).await.contains("alice"));
}
