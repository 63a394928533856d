//! Changes that could hand over the realm need a recent sign-in.

use super::second_factor::{PASSWORD, SESSION, is_in, notes};
use crate::fakes::{CONNECTION, POLICY, World};
use crate::staff::{administrator, concrete, fields_of, location, look, send, set, sign_in};
use http::{Method, StatusCode};
use passquorum_domain::ports::Clock as _;
use passquorum_domain::state::audit::{AuditEvent, Site};
use passquorum_domain::types::time::Span;
use passquorum_sites::admin::ROUTES;
use passquorum_sites_engine::visitor::session::{BrowserId, SealedCookie};

const SECTIONS: [&str; 9] =
    ["roles", "tokens", "instances", "connections", "factors", "history", "tasks", "directory", "breach"];
const STALE: &str = "this needs a recent sign-in";

#[tokio::test]
async fn after_ten_minutes_no_form_of_these_sections_changes_anything() {
    let world = World::raised();
    let mut browser = administrator(&world).await;
    world.clock.forward(Span::minutes(10));
    let before = world.consensus.state().config().cloned();
    for route in ROUTES.iter().filter(|route| route.method == Method::POST) {
        let is_guarded = route.path.split('/').nth(2).is_some_and(|section| SECTIONS.contains(&section));
        let is_guarded = is_guarded || route.path.starts_with("/admin/passwords/systems/");
        let is_guarded = is_guarded || route.path == "/admin/users/forget-claim";
        let is_guarded = is_guarded || ["/admin/approvals", "/admin/safeguards"].contains(&route.path);
        let is_guarded = is_guarded || route.path == "/admin/reports/remind";
        // A task that is about to do harm must stop at once.
        let is_guarded = is_guarded && route.path != "/admin/breach/{id}/stop";
        assert_eq!(route.needs_fresh_proof, is_guarded, "{}", route.path);
        if is_guarded {
            let page = browser.submit(&concrete(route.path), &[]).await;
            assert!(page.status == StatusCode::UNAUTHORIZED && page.html.contains(STALE), "{}", route.path);
        }
    }
    assert_eq!(world.consensus.state().config().cloned(), before);
    assert!(
        notes(&world, AuditEvent::AccessRefused(Site::Admin)).contains("POST /admin/roles, by Rita Root")
    );
    browser.submit("/admin/tokens/1/revoke", &[]).await;
    assert_eq!(location(&sign_in(&mut browser, "admin", "root", PASSWORD).await), "/admin/tokens");
}

#[tokio::test]
async fn the_site_asks_before_the_form_returns_to_it_and_ends_the_earlier_session() {
    let world = World::raised();
    let mut browser = administrator(&world).await;
    let path = format!("/admin/connections/{CONNECTION}");
    assert_eq!(look(&mut browser, &path).await.status, StatusCode::OK);
    world.clock.forward(Span::minutes(5));
    assert_eq!(look(&mut browser, "/admin/policies").await.status, StatusCode::OK);
    assert_eq!(look(&mut browser, &format!("{path}?saved=1")).await.status, StatusCode::OK);
    assert!(browser.get(&path).await.html.contains("needs a recent sign-in"));
    let mut earlier = browser.clone();
    assert_eq!(location(&sign_in(&mut browser, "admin", "root", PASSWORD).await), path);
    assert_eq!(look(&mut browser, &path).await.status, StatusCode::OK);
    assert!(!is_in(&mut earlier).await);
    assert_eq!(location(&sign_in(&mut browser, "admin", "root", PASSWORD).await), "/admin/");
    browser.cookies.insert("__Host-pq-return".to_owned(), "//elsewhere.example/admin/".to_owned());
    assert_eq!(location(&sign_in(&mut browser, "admin", "root", PASSWORD).await), "/admin/");
}

#[tokio::test]
async fn the_operators_of_a_policy_need_a_fresh_proof_and_its_name_does_not() {
    let world = World::raised();
    let mut browser = administrator(&world).await;
    let path = format!("/admin/policies/{POLICY}");
    world.clock.forward(Span::minutes(10));
    let mut fields = fields_of(&browser.get(&path).await);
    let mut more = fields.clone();
    set(&mut more, &format!("helpdesk.groups.{CONNECTION}"), "CN=Staff,DC=example,DC=com");
    let page = send(&mut browser, &path, &more).await;
    assert!(page.html.contains(STALE), "{more:?}");
    set(&mut fields, "name", "All");
    assert_eq!(send(&mut browser, &path, &fields).await.status, StatusCode::SEE_OTHER);
}

#[tokio::test]
async fn session_without_proof_needs_reauthentication_after_upgrade() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let ports = world.ports();
    let id = BrowserId::parse(&browser.cookies["__Host-pq-browser"]).unwrap();
    let mut staff: serde_json::Value =
        SealedCookie::Admin.open(&ports, id, &browser.cookies[SESSION]).unwrap();
    staff.as_object_mut().unwrap().remove("proof").unwrap();
    let old = SealedCookie::Admin.seal(&ports, id, world.clock.now().plus(Span::hours(1)), &staff).unwrap();
    browser.cookies.insert(SESSION.to_owned(), old);
    assert_eq!(look(&mut browser, "/admin/roles").await.status, StatusCode::OK);
    world.raise();
    assert_eq!(location(&look(&mut browser, "/admin/roles").await), "/admin/sign-in");
    assert!(is_in(&mut browser).await);
}
