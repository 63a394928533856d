//! Changes on the Admin site need a recent sign-in.

use super::second_factor::{PASSWORD, SESSION, is_in, notes};
use crate::fakes::{CONNECTION, POLICY, World};
use crate::roles::give;
use crate::staff::{administrator, concrete, fields_of, location, look, send, set, sign_in};
use http::{Method, StatusCode};
use passquorum_domain::config::admin_role::AdminRole;
use passquorum_domain::ports::Clock as _;
use passquorum_domain::state::audit::{AuditEvent, Site};
use passquorum_domain::types::time::Span;
use passquorum_sites::RouteAccess;
use passquorum_sites::admin::ROUTES;
use passquorum_sites_engine::visitor::session::{BrowserId, SealedCookie};

/// Below `/admin/`, besides the routes of texts.
const HARMLESS: [&str; 14] = [
    "setup/finish",
    "sign-out",
    "reports/show",
    "users",
    "policies/explain",
    "policies/{id}/count",
    "policies/{id}/workflows/export",
    "policies/{id}/lookup",
    "passwords/explain",
    "looks",
    "languages/{language}/upload",
    "breach/{id}/stop",
    "lookup",
    "audit",
];
const STALE: &str = "this needs a recent sign-in";

#[tokio::test]
async fn after_ten_minutes_only_harmless_forms_are_accepted() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    world.clock.forward(Span::minutes(10));
    let before = world.consensus.state().config().cloned();
    for route in ROUTES.iter().filter(|route| route.method == Method::POST) {
        let is_guarded = route.access == RouteAccess::SignedIn
            && !route.path.contains("/texts/")
            && !HARMLESS.contains(&route.path.trim_start_matches("/admin/"));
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
    assert_eq!(location(&sign_in(&mut browser, "admin", "root", PASSWORD).await), "/admin/");
}

#[tokio::test]
async fn the_site_asks_before_the_form_returns_to_it_and_ends_the_earlier_session() {
    let world = World::new();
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
async fn a_form_survives_the_sign_in_for_its_own_administrator_and_path() {
    let world = World::new();
    give(&world, "bob", AdminRole::Full);
    let mut browser = administrator(&world).await;
    let is_saved = || world.consensus.state().config().unwrap().policy(POLICY).unwrap().name == "Typed late";
    let path = format!("/admin/policies/{POLICY}");
    world.clock.forward(Span::minutes(10));
    let mut fields = fields_of(&browser.get(&path).await);
    set(&mut fields, "name", "Typed late");
    set(&mut fields, "stage", "confirmed");
    let page = send(&mut browser, &path, &fields).await;
    assert!(page.html.contains(STALE) && !page.html.contains("Typed late"), "{}", page.html);
    let sealed = page.hidden("kept-form").unwrap();
    let kept = [("kept-form", sealed.as_str())];
    let action = format!("{path}?kept-form");
    assert!(browser.submit(&action, &kept).await.hidden("kept-form").is_some());

    browser.node = world.node("n2");
    sign_in(&mut browser, "admin", "bob", "Bob-0ld-Secret").await;
    assert_eq!(browser.submit(&action, &kept).await.status, StatusCode::UNAUTHORIZED);
    sign_in(&mut browser, "admin", "root", PASSWORD).await;
    assert_eq!(browser.submit("/admin/general?kept-form", &kept).await.status, StatusCode::UNAUTHORIZED);
    let review = browser.submit(&action, &kept).await;
    assert!(review.heading() == "Check your changes" && !is_saved(), "{}", review.html);
    send(&mut browser, &path, &fields_of(&review)).await;
    assert!(is_saved());

    world.clock.forward(Span::minutes(15));
    sign_in(&mut browser, "admin", "root", PASSWORD).await;
    assert_eq!(browser.submit(&action, &kept).await.status, StatusCode::UNAUTHORIZED);
}

#[tokio::test]
async fn session_without_proof_needs_reauthentication() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let ports = world.ports();
    let id = BrowserId::parse(&browser.cookies["__Host-pq-browser"]).unwrap();
    let sealed = passquorum_sites_engine::visitor::session::store::fetch(&ports, &browser.cookies[SESSION])
        .await
        .unwrap()
        .unwrap();
    let mut staff: serde_json::Value = SealedCookie::Admin.open(&ports, id, &sealed).unwrap();
    staff.as_object_mut().unwrap().remove("proof").unwrap();
    let old = SealedCookie::Admin.seal(&ports, id, world.clock.now().plus(Span::hours(1)), &staff).unwrap();
    browser.cookies.insert(SESSION.to_owned(), old);

    assert_eq!(location(&look(&mut browser, "/admin/roles").await), "/admin/sign-in");
    assert!(is_in(&mut browser).await);
}
