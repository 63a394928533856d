//! A session of staff ends on sign-out, or when the directory no longer supports the account.

use super::sign_in;
use crate::browser::Browser;
use crate::fakes::{Controller, FakeUser, World};
use crate::staff::{administrator, location, look};
use http::StatusCode;
use passquorum_domain::ports::DirectoryErrorKind;
use passquorum_domain::state::audit::{AuditEvent, Site};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::time::{Span, Timestamp};

const STAFF: [(&str, &str, &str, Site); 2] = [
    ("admin", "root", "Rita-0ld-Secret", Site::Admin),
    ("helpdesk", "hilda", "Hilda-0ld-Secret", Site::Helpdesk),
];

/// The longest time for which a user still sees pages after losing their role.
const SECONDS: Span = Span::seconds(5);

async fn signed_in(world: &World, site: &str, name: &str, password: &str) -> Browser {
    let mut browser = Browser::new(world.node("n1"));
    crate::staff::sign_in(&mut browser, site, name, password).await;
    assert_eq!(browser.get(&format!("/{site}/")).await.status, StatusCode::OK);
    browser
}

fn ended(world: &World, site: Site) -> usize {
    world.consensus.state().audit().filter(|record| record.event == AuditEvent::SessionEnded(site)).count()
}

#[tokio::test]
async fn sign_out_revokes_session_copies_on_every_node() {
    for (site, name, password, known) in STAFF {
        let world = World::new();
        let home = format!("/{site}/");
        let mut browser = signed_in(&world, site, name, password).await;
        let mut copy = Browser { node: world.node("n2"), ..browser.clone() };
        let mut other = signed_in(&world, site, name, password).await;
        assert_eq!(look(&mut copy, &home).await.status, StatusCode::OK);

        let out = browser.submit(&format!("/{site}/sign-out"), &[]).await;
        assert_eq!(location(&out), format!("/{site}/sign-in"), "{}", out.html);
        assert_eq!(location(&look(&mut copy, &home).await), format!("/{site}/sign-in"));
        let page = copy.submit(&format!("/{site}/sign-out"), &[]).await;
        assert_eq!(page.status, StatusCode::UNAUTHORIZED, "{}", page.html);
        assert_eq!(look(&mut other, &home).await.status, StatusCode::OK, "it is another session");
        assert_eq!(ended(&world, known), 1);
    }
}

#[tokio::test]
async fn a_node_that_has_not_heard_of_a_sign_out_changes_nothing_for_that_session() {
    for ((site, name, password, _), change) in STAFF.into_iter().zip(["/admin/instances/1", "/helpdesk/find"])
    {
        let world = World::new();
        let mut browser = signed_in(&world, site, name, password).await;
        browser.get(&format!("/{site}/")).await;
        let mut copy = browser.clone();
        world.consensus.fall_behind();
        browser.submit(&format!("/{site}/sign-out"), &[]).await;
        let page = copy.submit(change, &[("name", "alice")]).await;
        assert_eq!(page.status, StatusCode::UNAUTHORIZED, "{site}: {}", page.html);
    }
}

#[tokio::test]
async fn a_session_ends_within_seconds_once_the_directory_says_that_its_account_is_out() {
    for (case, lose) in [
        ("no member", (|user| user.groups.clear()) as fn(&mut FakeUser)),
        ("disabled", |user| user.record.status.disabled = true),
        ("expired", |user| user.record.status.expired = true),
        ("has another password", |user| user.record.password_set = Some(Timestamp(2))),
        ("must change the password", |user| user.record.status.must_change_password = true),
    ] {
        for (site, name, password, known) in STAFF {
            let world = World::new();
            let home = format!("/{site}/");
            world.directory.edit(name, |user| user.record.password_set = Some(Timestamp(1)));
            let mut browser = signed_in(&world, site, name, password).await;
            let before = world.directory.user(name);
            world.directory.edit(name, lose);
            world.clock.forward(SECONDS);
            let copy = browser.clone();
            assert_eq!(location(&look(&mut browser, &home).await), format!("/{site}/sign-in"), "{case}");
            assert_eq!(ended(&world, known), 1, "{case}");

            // Restoring the role does not restore the session.
            world.directory.edit(name, |user| *user = before);
            let mut copy = Browser { node: world.node("n2"), ..copy };
            assert_eq!(location(&look(&mut copy, &home).await), format!("/{site}/sign-in"), "{case}");
        }
    }
}

#[tokio::test]
async fn a_domain_controller_that_is_behind_ends_no_session() {
    let world = World::new();
    world.directory.edit("root", |user| user.record.password_set = Some(Timestamp(2)));
    let mut browser = administrator(&world).await;
    world.directory.edit("root", |user| user.record.password_set = Some(Timestamp(1)));
    world.clock.forward(SECONDS);
    assert_eq!(look(&mut browser, "/admin/").await.status, StatusCode::OK);
}

#[tokio::test]
async fn lockout_does_not_end_sessions() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    world.directory.edit("root", |user| user.record.status.locked = true);
    world.clock.forward(SECONDS);
    assert_eq!(look(&mut browser, "/admin/").await.status, StatusCode::OK);
}

#[tokio::test]
async fn session_survives_directory_outage_but_not_denial() {
    for (reason, goes_on) in
        [(DirectoryErrorKind::Unreachable, true), (DirectoryErrorKind::AccessDenied, false)]
    {
        let world = World::new();
        let mut browser = administrator(&world).await;
        browser.get("/admin/").await;
        world.directory.set_controller(Controller::Fails(reason));
        world.clock.forward(SECONDS);
        let page = look(&mut browser, "/admin/general").await;
        assert_eq!(page.status == StatusCode::OK, goes_on, "{reason:?}: {}", page.html);
    }
}

#[tokio::test]
async fn pending_password_change_prevents_sign_in() {
    let world = World::new();
    for (_, name, password, site) in STAFF {
        world.directory.edit(name, |user| user.record.status.must_change_password = true);
        let refused = sign_in(&world, site, name, password).await.unwrap_err();
        assert_eq!(refused.code, ErrorCode::WrongCredentials, "{name}");
        world.directory.edit(name, |user| user.record.status.must_change_password = false);
        sign_in(&world, site, name, password).await.unwrap();
    }
}
