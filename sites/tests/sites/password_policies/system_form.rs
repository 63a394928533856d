//! Connected systems on the Admin site.

use crate::browser::Browser;
use crate::fakes::{POLICY, World};
use crate::roles::{realm, signed_in};
use crate::staff::{fields_of, location, send, set};
use http::StatusCode;
use passquorum_domain::types::time::Span;

const NEW: &str = "/admin/passwords/systems/new-scim";
const WIKI: &str = "/admin/passwords/systems/wiki";

async fn add_wiki(browser: &mut Browser) -> StatusCode {
    let mut fields = fields_of(&browser.get(NEW).await);
    for (name, value) in [
        ("name", "wiki"),
        ("label", "Wiki"),
        ("target.scim.url", "https://scim.example/v2"),
        ("target.scim.token", "T0KEN"),
    ] {
        set(&mut fields, name, value);
    }
    let page = send(browser, NEW, &fields).await;
    assert!(!page.html.contains("T0KEN"));
    page.status
}

fn is_used(world: &World) -> bool {
    !world.consensus.state().config().unwrap().policy(POLICY).unwrap().connected_systems.is_empty()
}

#[tokio::test]
async fn the_form_keeps_a_token_for_its_url_only_and_removes_a_system() {
    let world = realm();
    let mut browser = signed_in(&world, "root").await;
    assert_eq!(add_wiki(&mut browser).await, StatusCode::SEE_OTHER);
    assert_eq!(add_wiki(&mut browser).await, StatusCode::UNPROCESSABLE_ENTITY, "the name is taken");
    assert!(browser.get("/admin/passwords/systems").await.html.contains("No policy uses it"));

    let mut fields = fields_of(&browser.get(WIKI).await);
    set(&mut fields, "label", "Company wiki");
    assert_eq!(send(&mut browser, WIKI, &fields).await.status, StatusCode::SEE_OTHER);
    let mut fields = fields_of(&browser.get(WIKI).await);
    set(&mut fields, "target.scim.url", "https://other.example");
    let page = send(&mut browser, WIKI, &fields).await;
    assert!(page.html.contains("id=\"f-target-scim-token-problem\">no token is stored"), "{}", page.html);

    let page = send(&mut browser, &format!("{WIKI}/remove"), &fields).await;
    assert!(location(&page).starts_with("/admin/passwords/systems?saved"));
    assert_eq!(browser.get(WIKI).await.status, StatusCode::NOT_FOUND);
}

#[tokio::test]
async fn only_the_full_role_with_a_recent_sign_in_selects_the_systems_of_a_policy() {
    let world = realm();
    let path = format!("/admin/policies/{POLICY}");
    let mut stale = signed_in(&world, "root").await;
    add_wiki(&mut stale).await;
    world.clock.forward(Span::minutes(10));
    let mut olga = signed_in(&world, "olga").await;
    let mut root = signed_in(&world, "root").await;
    for (browser, status) in [
        (&mut stale, StatusCode::UNAUTHORIZED),
        (&mut olga, StatusCode::FORBIDDEN),
        (&mut root, StatusCode::SEE_OTHER),
    ] {
        let mut fields = fields_of(&browser.get(&path).await);
        set(&mut fields, "connected_systems.wiki", "on");
        assert_eq!(send(browser, &path, &fields).await.status, status);
        assert_eq!(is_used(&world), status == StatusCode::SEE_OTHER);
    }

    // A browser does not send the read-only section.
    let mut fields = fields_of(&olga.get(&path).await);
    fields.retain(|(name, _)| name != "connected_systems.wiki");
    set(&mut fields, "lockout.threshold", "7");
    assert_eq!(send(&mut olga, &path, &fields).await.status, StatusCode::SEE_OTHER);
    assert!(is_used(&world));
}
