//! A path prefix, and nodes that serve only some sites.

#![expect(clippy::unwrap_used, reason = "what a test reads must be there")]

use crate::browser::Browser;
use crate::fakes::World;
use crate::staff::{administrator, location, look, sign_in};
use axum::Router;
use axum::body::Body;
use axum::routing::get;
use passquorum_sites::{ServedSite, mount_under_prefix};
use std::collections::BTreeSet;

fn prefixed(world: &World) -> Router {
    mount_under_prefix(world.node("n1"), &"https://pw.example.com/pwreset/".parse().unwrap())
}

#[tokio::test]
async fn no_page_that_links_lead_to_names_a_path_outside_the_prefix() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    sign_in(&mut browser, "helpdesk", "hilda", "Hilda-0ld-Secret").await;
    browser.node = prefixed(&world);
    let mut open =
        ["", "/admin", "/helpdesk", "/logon/", "/PMUser"].map(|path| format!("/pwreset{path}")).to_vec();
    let mut seen = BTreeSet::new();
    while let Some(url) = open.pop() {
        let path = url.split(['?', '#']).next().unwrap().to_owned();
        if path.contains('.') || !seen.insert(path) {
            continue;
        }
        let page = look(&mut browser, url.replace("&#38;", "&").split('#').next().unwrap()).await;
        let values = page.html.split("=\"").map(|rest| rest.split('"').next().unwrap());
        let target = page.status.is_redirection().then(|| location(&page));
        for value in values.chain(target).filter(|value| value.starts_with('/')) {
            let root = ["/admin", "/helpdesk", "/self-service", "/logon", "/static", "/api"];
            let is_field = page.html.contains(&format!("value=\"{value}\""));
            assert!(is_field || !root.iter().any(|root| value.starts_with(root)), "{url} has {value}");
            open.extend(value.starts_with("/pwreset/").then(|| value.to_owned()));
        }
    }
    assert!(seen.len() > 60, "{seen:?}");
}

#[tokio::test]
async fn the_root_is_served_too_and_a_proxy_may_remove_only_the_nodes_own_prefix() {
    let mut browser = Browser::new(prefixed(&World::new()));
    for (path, named, target) in [
        ("/", "", "/self-service/"),
        ("/PWReset", "", "/pwreset/self-service/"),
        ("/", "/pwreset/", "/pwreset/self-service/"),
        ("/", "//other.example", "/self-service/"),
    ] {
        let request = browser.request("GET", path).header("x-forwarded-prefix", named);
        assert_eq!(location(&browser.send(request.body(Body::empty()).unwrap()).await), target);
    }
    assert_eq!(look(&mut browser, "/pwresetadmin/").await.status, 404);
}

#[tokio::test]
async fn a_helpdesk_server_serves_nothing_else() {
    let world = World::new();
    let monitoring = Router::new().route("/metrics", get(""));
    let mut browser =
        Browser::new(world.sites("n1", 512).router_with_monitoring(&[ServedSite::Helpdesk], monitoring));
    assert_eq!(location(&look(&mut browser, "/").await), "/helpdesk/");
    for path in
        ["/admin/sign-in", "/self-service/", "/logon/", "/api/v1/status", "/self-service/start/register"]
    {
        assert_eq!(look(&mut browser, path).await.status, 404, "{path}");
    }
    assert_eq!(location(&sign_in(&mut browser, "helpdesk", "hilda", "Hilda-0ld-Secret").await), "/helpdesk/");
}
