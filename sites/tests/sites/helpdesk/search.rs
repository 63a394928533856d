//! The search of the Helpdesk site: what it finds, what it costs, and what it keeps from an operator.

#![expect(clippy::unwrap_used, reason = "a page without what it must have stops the test")]

use super::operator;
use crate::browser::{Browser, Page};
use crate::fakes::{CONNECTION, World, policy};
use crate::staff::sign_in;
use http::StatusCode;
use passquorum_domain::config::ConfigChange;
use passquorum_domain::directory::{DistinguishedName, ObjectGuid};
use passquorum_domain::policy::scope::RoleScope;
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::types::ids::PolicyId;
use passquorum_domain::types::time::Span;
use uuid::Uuid;

const STAFF: &str = "CN=Staff,DC=example,DC=com";
const MORE: &str = "More accounts match";

fn dn(text: &str) -> DistinguishedName {
    DistinguishedName::parse(text).unwrap()
}

/// Adds the user `uNUMBER`.
fn add(world: &World, number: u8, name: &str, group: &str) {
    let mut user = world.directory.user("bob");
    user.record.user.guid = ObjectGuid([number; 16]);
    (user.record.account, user.record.display_name) = (format!("u{number}"), name.to_owned());
    (user.record.upn, user.groups) = (None, vec![dn(group)]);
    world.directory.add(user);
}

async fn find(browser: &mut Browser, typed: &str) -> Page {
    browser.submit("/helpdesk/find", &[("name", typed)]).await
}

/// The names in the list.
fn listed(page: &Page) -> Vec<&str> {
    let rows = page.html.split("<th scope=\"row\">").skip(1);
    rows.map(|row| row.split_once("<bdi>").unwrap().1.split_once("</bdi>").unwrap().0).collect()
}

#[tokio::test]
async fn search_matches_partial_name_email_number_or_department() {
    let world = World::new();
    world.directory.edit("alice", |user| user.record.email = Some("a.ames@post.example".into()));
    for (attribute, value) in [("department", "R&D <Labs>"), ("mobile", "+49 (171) 555-0199")] {
        world.directory.details.lock().unwrap().insert(("alice".into(), attribute.into()), value.into());
    }
    let mut browser = operator(&world).await;
    assert!(browser.get("/helpdesk/").await.html.contains(" autofocus "));
    for typed in
        ["Alice Ames", "ames, al", "LIC", "*lic*", "@post", "labs", "0171 5550199", "55 01", "EXAMPLE\\ali"]
    {
        assert_eq!(listed(&find(&mut browser, typed).await), ["Alice Ames"], "{typed}");
    }
    for typed in ["alice burns", "a*", "OTHER\\ali", "0171 5550198", "a", ""] {
        let page = find(&mut browser, typed).await;
        assert_eq!((page.status, listed(&page).len()), (StatusCode::UNPROCESSABLE_ENTITY, 0), "{typed}");
    }
    let page = find(&mut browser, "ames").await;
    for text in ["EXAMPLE\\alice", "R&#38;D &#60;Labs&#62;", "a.ames@post.example"] {
        assert!(page.html.contains(text), "{text} is missing in {}", page.html);
    }
    let (_, link) = page.html.split_once("<th scope=\"row\"><a href=\"").unwrap();
    assert_eq!(browser.get(link.split('"').next().unwrap()).await.heading(), "Alice Ames");
    assert_eq!(find(&mut browser, "a.ames@post.example").await.heading(), "Alice Ames");
}

#[tokio::test]
async fn the_slow_search_runs_on_request_and_says_when_it_did_not_finish() {
    let world = World::new();
    add(&world, 10, "Zoe James", STAFF);
    let mut browser = operator(&world).await;
    assert_eq!(listed(&find(&mut browser, "ames").await), ["Alice Ames"]);
    assert_eq!(*world.directory.scans.lock().unwrap(), 0);
    let further = [("name", "ames"), ("depth", "full")];
    let page = browser.submit("/helpdesk/find", &further).await;
    assert_eq!(listed(&page), ["Alice Ames", "Zoe James"]);
    assert!(!page.html.contains("took too long") && !page.html.contains(MORE), "{}", page.html);
    *world.directory.slow_by.lock().unwrap() = Some(world.clock.clone());
    assert!(browser.submit("/helpdesk/find", &further).await.html.contains("took too long"));
}

/// Makes one search slow, and lets the node read its address book.
async fn with_address_book(world: &World) -> Browser {
    let mut browser = operator(world).await;
    *world.directory.slow_by.lock().unwrap() = Some(world.clock.clone());
    find(&mut browser, "nobody").await;
    tokio::task::yield_now().await;
    *world.directory.scans.lock().unwrap() = 0;
    browser
}

#[tokio::test]
async fn after_a_slow_search_the_node_finds_users_without_a_scan_of_the_directory() {
    let world = World::new();
    add(&world, 10, "Abe James", STAFF);
    add(&world, 11, "Zoë Müller", STAFF);
    add(&world, 12, "Zed Labsen", STAFF);
    for (attribute, value) in [("department", "R&D Labs"), ("mobile", "+49 (171) 555-0199")] {
        world.directory.details.lock().unwrap().insert(("alice".into(), attribute.into()), value.into());
    }
    let mut browser = with_address_book(&world).await;
    assert_eq!(listed(&find(&mut browser, "ames").await), ["Alice Ames", "Abe James"], "beginnings first");
    for typed in ["ames, ali", "LIC", "r&d labs", "0171 5550199", "EXAMPLE\\ali"] {
        assert_eq!(listed(&find(&mut browser, typed).await), ["Alice Ames"], "{typed}");
    }
    assert_eq!(listed(&find(&mut browser, "labs").await), ["Zed Labsen", "Alice Ames"], "names first");
    for typed in ["müll", "MULLER zoe", "u\u{308}ller"] {
        assert_eq!(listed(&find(&mut browser, typed).await), ["Zoë Müller"], "{typed}");
    }
    for typed in ["alice burns", "0171 5550198"] {
        assert!(listed(&find(&mut browser, typed).await).is_empty(), "{typed}");
    }
    assert!(find(&mut browser, "labs").await.html.contains("R&#38;D Labs"));
    assert_eq!(*world.directory.scans.lock().unwrap(), 0);
}

#[tokio::test]
async fn a_fast_domain_is_searched_with_its_address_book_too() {
    let world = World::new();
    // The scan of the directory does not cover this attribute.
    let attribute = ("alice".into(), "proxyAddresses".into());
    world.directory.details.lock().unwrap().insert(attribute, "d’arcy.lefèvre@post.example".into());
    let mut browser = operator(&world).await;
    assert_eq!(listed(&find(&mut browser, "Lefevre D'Arcy").await), ["Alice Ames"]);
    add(&world, 10, "Sue Smith", STAFF);
    assert_eq!(listed(&find(&mut browser, "smith").await), ["Sue Smith"], "newer than the book");
}

#[tokio::test]
async fn stale_search_cache_is_rechecked_and_reloaded() {
    let world = World::new();
    add(&world, 10, "Sam Smith", STAFF);
    let mut browser = with_address_book(&world).await;
    world.directory.edit("u10", |user| user.groups.clear());
    add(&world, 11, "Sue Smith", STAFF);
    let page = find(&mut browser, "smith").await;
    assert!(listed(&page).is_empty() && page.html.contains("new and renamed users"), "{}", page.html);
    let page = browser.submit("/helpdesk/find", &[("name", "smith"), ("depth", "full")]).await;
    assert_eq!(listed(&page), ["Sue Smith"]);
    world.clock.forward(Span::minutes(61));
    sign_in(&mut browser, "helpdesk", "hilda", "Hilda-0ld-Secret").await;
    browser.get("/helpdesk/").await;
    find(&mut browser, "smith").await;
    tokio::task::yield_now().await;
    assert_eq!(listed(&find(&mut browser, "smith").await), ["Sue Smith"]);
}

#[tokio::test]
async fn the_list_is_bounded_and_says_when_there_are_more() {
    let world = World::new();
    let mut browser = operator(&world).await;
    for number in 10..30 {
        add(&world, number, &format!("Sam Smith {number}"), STAFF);
    }
    let page = find(&mut browser, "smith").await;
    assert_eq!((listed(&page).len(), page.html.contains(MORE)), (20, false));
    add(&world, 30, "Ann Smith", STAFF);
    let page = find(&mut browser, "smith").await;
    assert_eq!((listed(&page).len(), listed(&page)[0], page.html.contains(MORE)), (20, "Ann Smith", true));
    for number in 100..200 {
        add(&world, number, "Joe Jones", "CN=Others,DC=example,DC=com");
    }
    add(&world, 200, "Zed Jones", STAFF);
    let page = find(&mut browser, "jones").await;
    assert_eq!((listed(&page).len(), page.html.contains(MORE)), (0, true), "only 100 accounts are checked");
}

#[tokio::test]
async fn an_operator_of_one_policy_learns_nothing_about_other_users() {
    let world = World::new();
    let branch = "CN=Branch,DC=example,DC=com";
    let branch_helpdesk = "CN=Branch Desk,DC=example,DC=com";
    let mut own = policy();
    (own.id, own.name) = (PolicyId(Uuid::from_u128(0xb1)), "Branch".into());
    own.scope[0].allowed_groups = vec![dn(branch)];
    own.helpdesk.groups = vec![RoleScope { connection: CONNECTION, group: dn(branch_helpdesk) }];
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(own)));
    world.directory.edit("olga", |user| user.groups = vec![dn(branch_helpdesk)]);
    add(&world, 10, "Sam Smith", branch);
    let mut olga = Browser::new(world.node("n1"));
    sign_in(&mut olga, "helpdesk", "olga", "Olga-0ld-Secret").await;
    olga.get("/helpdesk/").await;
    let mut pages = async || {
        let mut pages = Vec::new();
        for typed in ["smith", "mit", "Sue", "u11", "u12"] {
            let page = find(&mut olga, typed).await;
            pages.push((page.status, page.html));
        }
        pages
    };
    let before = pages().await;
    assert!(before[0].1.contains("Sam Smith") && before[1].1.contains("Sam Smith"), "{}", before[1].1);
    for number in 11..150 {
        add(
            &world,
            number,
            "Sue Mitsmith Smith",
            if number % 2 == 0 { STAFF } else { "CN=None,DC=example,DC=com" },
        );
    }
    assert_eq!(pages().await, before);
}

#[tokio::test]
async fn denied_or_disabled_operator_finds_no_users() {
    let world = World::new();
    let mut browser = operator(&world).await;
    let mut denying = policy();
    denying.helpdesk.denied = crate::fakes::config().helpdesk;
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(denying)));
    assert!(!find(&mut browser, "ames").await.html.contains("Alice"));
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(policy())));
    assert_eq!(listed(&find(&mut browser, "ames").await), ["Alice Ames"]);
    world.directory.edit("hilda", |user| user.record.status.disabled = true);
    assert!(!find(&mut browser, "ames").await.html.contains("Alice"));
}

#[tokio::test]
async fn a_search_is_in_the_audit_with_its_operator() {
    let world = World::new();
    find(&mut operator(&world).await, "ames").await;
    let state = world.consensus.state();
    let last = state.audit().next_back().unwrap();
    assert!(last.event == AuditEvent::PeopleSearched && matches!(last.actor, Actor::Helpdesk(_)), "{last:?}");
    let audit = crate::staff::administrator(&world).await.get("/admin/audit").await.html;
    assert!(
        audit.contains("hilda searched for users") && audit.contains("ames&#34;, by Hilda Help"),
        "{audit}"
    );
}

#[tokio::test]
async fn pasted_text_finds_its_user_and_no_other() {
    let world = World::new();
    let alice = r"CN=Ames\, Alice,DC=example,DC=com";
    world.directory.edit("alice", |user| {
        user.record.email = Some("a@post.example".into());
        user.record.dn = dn(alice);
    });
    let mut browser = operator(&world).await;
    for typed in ["Bob <a@post.example>", "a@post.example;", "mailto:a@post.example", "'alice'"] {
        assert_eq!(find(&mut browser, typed).await.heading(), "Alice Ames", "{typed}");
    }
    for typed in ["\"Alice Ames\"", alice] {
        assert_eq!(listed(&find(&mut browser, typed).await), ["Alice Ames"], "{typed}");
    }
    for typed in ["alice; bob", "b@post.example <a@post.example>", "CN=Alice Ames,DC=other"] {
        assert_eq!(find(&mut browser, typed).await.status, StatusCode::UNPROCESSABLE_ENTITY, "{typed}");
    }
    add(&world, 10, "Zoe James", STAFF);
    world.directory.edit("u10", |user| user.record.account = "'alice'".into());
    assert_eq!(find(&mut browser, "'alice'").await.heading(), "Zoe James");
}
