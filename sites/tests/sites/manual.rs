//! The whole manual on the Admin site: its links, pictures and search.

#![expect(clippy::unwrap_used, reason = "what a test reads must be there")]

use crate::browser::Browser;
use crate::fakes::World;
use crate::roles::{realm, signed_in};
use axum::body::Body;
use http::{StatusCode, header};
use http_body_util::BodyExt as _;
use passquorum_sites::{ManualPage, SiteSettings, Sites};
use pulldown_cmark::{Event, Options, Parser, Tag};
use std::collections::BTreeMap;
use tower::ServiceExt as _;

const MANUAL: &[ManualPage] = passquorum_manual::include_manual!();

/// The sources that link to pages of the manual.
const SITE_LINKS: &str = concat!(
    include_str!("../../src/admin/dashboard.rs"),
    include_str!("../../src/admin/dashboard/rollout.rs"),
    include_str!("../../templates/admin/add_node.html"),
    include_str!("../../templates/admin/cluster.html"),
);

async fn reader(world: &World, name: &str, manual: &'static [ManualPage]) -> Browser {
    let mut browser = signed_in(world, name).await;
    let mut settings = SiteSettings::new("n1");
    settings.manual = manual;
    browser.node = Sites::new(world.ports(), settings).router();
    browser
}

/// The URLs of the links and pictures between two pieces of markup.
fn urls_between<'h>(html: &'h str, start: &str, end: &str) -> Vec<&'h str> {
    let part = html.split_once(start).unwrap().1.split_once(end).unwrap().0;
    let rests = part.split("<a href=\"").skip(1).chain(part.split("<img src=\"").skip(1));
    rests.filter_map(|rest| rest.split('"').next()).collect()
}

#[tokio::test]
async fn every_link_of_every_page_leads_to_its_heading_or_file() {
    let world = realm();
    let mut browser = reader(&world, "root", MANUAL).await;
    let start = browser.get("/admin/manual").await;
    let listed = urls_between(&start.html, "<div class=\"topics\">", "</div>");
    let mut urls = vec!["/admin/manual?on=contents"];
    urls.extend(listed.iter().map(|url| url.trim_end_matches('#')));
    assert_eq!(urls.len(), MANUAL.len());
    let mut pages = BTreeMap::new();
    for url in urls.iter().copied() {
        pages.insert(url, browser.get(url).await.html);
    }
    let site_links = SITE_LINKS.split('"').filter(|text| text.starts_with("/admin/manual?"));
    let mut links: Vec<_> = site_links.map(|link| ("/admin/", link)).collect();
    for (url, page) in urls.into_iter().zip(MANUAL) {
        let shown = urls_between(&pages[url], "<article", "</article>");
        let written = Parser::new_ext(page.text, Options::ENABLE_TABLES)
            .filter(|event| matches!(event, Event::Start(Tag::Link { .. } | Tag::Image { .. })));
        assert_eq!(shown.len(), written.count(), "{}: only these links work: {shown:?}", page.path);
        links.extend(shown.into_iter().map(|link| (url, link)));
    }
    for (url, link) in links.into_iter().filter(|(_, link)| !link.starts_with("https://")) {
        let (target, anchor) = link.split_once('#').unwrap_or((link, ""));
        let target = if target.is_empty() { url } else { target };
        let is_there = match pages.get(target) {
            Some(html) => anchor.is_empty() || html.contains(&format!(" id=\"{anchor}\"")),
            None => MANUAL
                .iter()
                .flat_map(|page| page.files)
                .any(|(name, _)| target == format!("/admin/manual/{name}")),
        };
        assert!(is_there, "{url}: {link} leads nowhere");
    }
}

#[tokio::test]
async fn the_list_of_pages_nests_like_the_contents() {
    let world = realm();
    let html = reader(&world, "root", MANUAL).await.get("/admin/manual").await.html;
    let (_, outline) = html.split_once("<div class=\"topics\">").unwrap();
    let depth = |item: &str| {
        let (before, _) = outline.split_once(item).unwrap();
        before.matches("<ul>").count() - before.matches("</ul>").count()
    };
    let items = ["Get started", "on=clients#", "on=linux-client#", "on=login-screen#"];
    assert_eq!(items.map(depth), [1, 2, 3, 4]);
}

#[tokio::test]
async fn every_picture_and_linked_file_is_served_under_its_name() {
    let world = realm();
    let browser = reader(&world, "root", MANUAL).await;
    for (name, bytes) in MANUAL.iter().flat_map(|page| page.files) {
        let request = browser.request("GET", &format!("/admin/manual/{name}")).body(Body::empty()).unwrap();
        let response = browser.node.clone().oneshot(request).await.unwrap();
        let is_picture = response.headers()[header::CONTENT_TYPE].as_bytes().starts_with(b"image/");
        assert_eq!(is_picture, name.ends_with(".svg") || str::from_utf8(bytes).is_err(), "{name}");
        let served = response.into_body().collect().await.unwrap().to_bytes();
        assert!(served.iter().eq(*bytes), "{name} is missing, or two files have this name");
    }
}

#[tokio::test]
async fn the_search_lists_settings_first_and_no_pages_for_developers() {
    let world = realm();
    let html = reader(&world, "root", MANUAL).await.get("/admin/search?q=ticket").await.html;
    assert!(html.find("<ul class=\"found\">").unwrap() < html.find("In the manual").unwrap());
    assert!(!html.contains("on=ARCHITECTURE") && !html.contains("on=design"), "{html}");
}

#[tokio::test]
async fn every_role_finds_pages_and_runbooks() {
    let world = realm();
    for (name, query, expected) in [
        ("root", "renew+certificate", "on=keys#"),
        ("alice", "backup", "on=backup#"),
        ("bob", "syslog", "on=siem#"),
        ("hilda", "disk+full", "on=ops/runbooks/full-disk#"),
        ("olga", "report+a+vulnerability", "on=SECURITY#"),
    ] {
        let page = reader(&world, name, MANUAL).await.get(&format!("/admin/search?q={query}")).await;
        let found = urls_between(&page.html, "<ol class=\"found\">", "</ol>");
        assert!(found.iter().any(|url| url.contains(expected)), "{query}: {found:?}");
    }
    let page = signed_in(&world, "hilda").await.get("/admin/search?q=lockout").await;
    assert!(page.html.contains("No setting contains"), "a responder sees no settings");
}

#[tokio::test]
async fn search_prefers_headings_and_all_words_and_ignores_endings() {
    const TEXT: &str = "# Title\n## Other\nA keyboard.\n## Other\nA key.\n## Both\nRotate a `<key>`.\n## Key rotation\nText.";
    const PAGES: &[ManualPage] = &[ManualPage { path: "docs/a.md", text: TEXT, files: &[] }];
    let world = realm();
    let mut browser = reader(&world, "root", PAGES).await;
    let page = browser.get("/admin/manual?q=Rotating+the+keys").await;
    assert_eq!(
        urls_between(&page.html, "<ol class=\"found\">", "</ol>"),
        ["key-rotation", "both", "other-1"].map(|anchor| format!("/admin/manual?on=a#{anchor}"))
    );
    assert!(page.html.contains("Rotate a &#60;key&#62;."), "{}", page.html);
    let page = browser.get("/admin/manual?q=%3Cscript%3E").await;
    assert_eq!(page.status, StatusCode::OK);
    assert!(page.html.contains("Nothing in the manual") && !page.html.contains("<script>"));
}
