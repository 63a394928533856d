//! The pages about the cluster and its nodes.

use super::*;
use passquorum_domain::types::health_report::{Expiry, ExpiryKind};

#[tokio::test]
async fn the_cluster_page_shows_each_member_and_needs_no_quorum() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    world.consensus.set_quorum(Quorum::Lost);
    let first = browser.get("/admin/").await;
    assert!(
        first.heading() == "Cluster" && first.html.contains("The leader has no majority"),
        "{}",
        first.html
    );
    let page = browser.get("/admin/nodes").await;
    for text in [
        "node-1 (node 1)",
        "Voter",
        "Leader",
        "https://node-1.example.com",
        "data-refresh=\"/admin/cluster\"",
        "The leader has no majority",
        "Start the nodes that do not answer",
        "aria-label=\"node-1 no majority; node-2 in sync; node-3 in sync\"",
    ] {
        assert!(page.html.contains(text), "{text} is missing in {}", page.html);
    }
    let fragment = browser.get("/admin/cluster").await;
    assert!(fragment.html.contains("Voter") && !fragment.html.contains("<html"));
    let edit = browser.get("/admin/general").await;
    assert_eq!(edit.status, StatusCode::SERVICE_UNAVAILABLE, "an edit needs one");
    assert!(edit.html.contains("PQ-NO-QUORUM"));
}

#[tokio::test]
async fn the_url_of_an_instance_changes_once_that_is_confirmed_and_the_audit_tells() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let url = |world: &World| world.consensus.state().instances().next().unwrap().site_url.clone();
    let seen = url(&world);
    let page = browser.get("/admin/instances").await;
    assert_eq!(page.heading(), "Cluster");
    assert!(page.html.contains("href=\"/admin/instances/1\"") && page.html.contains(&seen), "{}", page.html);
    let with = |url| [("url", url), ("seen", "https://node-1.example.com"), ("confirmed", "yes")];

    let refused = browser.submit("/admin/instances/1", &with("http://pw.example.com/x")).await;
    assert_eq!(refused.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert!(refused.html.contains("url-problem") && refused.html.contains("http://pw.example.com/x"));
    let shown = browser.submit("/admin/instances/1", &with("https://pw.example.com")[..2]).await;
    assert!(shown.html.contains("New URL") && shown.html.contains("https://pw.example.com"));
    assert_eq!(url(&world), seen, "it was not confirmed yet");
    let done = browser.submit("/admin/instances/1", &with("https://pw.example.com/")).await;
    assert_eq!(location(&done), "/admin/nodes?changed=1");
    assert!(browser.get(location(&done)).await.html.contains("URL of node 1 has been changed"));
    assert_eq!(url(&world), "https://pw.example.com");

    let stale = browser.submit("/admin/instances/1", &with("https://other.example.com")).await;
    assert_eq!(stale.status, StatusCode::CONFLICT);
    assert!(stale.html.contains("Another administrator changed this URL"));
    assert_eq!(
        browser.submit("/admin/instances/9", &with("https://a.b")).await.status,
        StatusCode::NOT_FOUND
    );
    let audit = browser.get("/admin/audit").await;
    for text in [
        "Site URL of node 1 changed",
        "https://node-1.example.com -&#62; https://pw.example.com, by Rita Root",
    ] {
        assert!(audit.html.contains(text), "{text} is missing in {}", audit.html);
    }
}

#[tokio::test]
async fn a_url_at_which_passkeys_fail_is_reported_until_it_is_a_site_url() {
    use crate::sign_in::second_factor::configure;
    use passquorum_domain::projections::factors::findings;
    const OLD: &str = "https://node-1.example.com";
    const NEW: &str = "https://pw.example.com";
    const CHECKLIST_LINK: &str = "Change the site URLs</a>";

    let world = World::new();
    assert!(findings(&world.consensus.state()).is_empty(), "nothing uses passkeys");
    configure(&world, |factors| {
        factors.sites = vec![OLD.parse().unwrap()];
        factors.staff.passkeys = true;
    });
    let mut browser = administrator(&world).await;
    browser.get("/admin/instances/1").await;
    let done =
        browser.submit("/admin/instances/1", &[("url", NEW), ("seen", OLD), ("confirmed", "yes")]).await;
    for path in [location(&done), "/admin/", "/admin/factors"] {
        let page = browser.get(path).await;
        assert!(page.html.contains(&format!("Passkeys do not work at {NEW}")), "{}", page.html);
    }
    assert!(browser.get("/admin/").await.html.contains(CHECKLIST_LINK));

    configure(&world, |factors| factors.sites = vec![format!("{NEW}:443").parse().unwrap()]);
    assert!(findings(&world.consensus.state()).is_empty());
    assert!(!browser.get("/admin/").await.html.contains(CHECKLIST_LINK));
}

#[tokio::test]
async fn the_cluster_page_promises_nothing_without_a_probe_and_zones() {
    let world = World::new();
    let page = administrator(&world).await.get("/admin/nodes").await;
    for text in
        ["It is not known yet whether users can reset", "Voters without a data centre: node 1, node 2 ("]
    {
        assert!(page.html.contains(text), "{text} is missing in {}", page.html);
    }
}

#[tokio::test]
async fn the_cluster_page_lists_certificate_dates() {
    let world = World::new();
    let ports = world.ports();
    let expiry = Expiry { kind: ExpiryKind::SiteCertificate, subject: "node 1".to_owned(), at: ports.now() };
    ports.consensus.board().set_expiries("test", vec![expiry]);
    let html = administrator(&world).await.get("/admin/nodes").await.html;
    assert!(html.contains("<dd>Certificate for browsers of node 1</dd>"), "{html}");
}
