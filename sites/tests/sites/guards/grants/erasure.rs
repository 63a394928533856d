//! A person takes each role, leaves, and is erased. No marker of theirs is left, and a namesake loses nothing.

use super::rows::{Approver, Entrance, Issuer, Row};
use super::scene::{Person, Scene, assert_ok, json_of};
use super::sessions::{Session, StaffEntrance};
use crate::helpdesk_tasks::by_method::subject;
use crate::size::sample;
use crate::staff::sign_in;
use passquorum_domain::authentication::credential::CredentialKind;
use passquorum_domain::config::ReportKind;
use passquorum_domain::directory::ObjectGuid;
use passquorum_domain::ports::history::History as _;
use passquorum_domain::state::CellKey;
use passquorum_domain::state::audit::{Actor, AuditEvent, verify_chain};
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Span;
use passquorum_sites_engine::audit::audit_text::history_entry;
use passquorum_sites_engine::census;
use serde_json::json;
use std::collections::BTreeSet;
use std::sync::atomic::Ordering;
use std::time::Duration;
use tokio::time::{sleep, timeout};

const PAGE: &str = "/admin/personal-data";
const DISPLAY_NAME: &str = "Zyxwv Marker";

/// The event and note of each record, as webhooks and the stores get them.
fn notes(scene: &Scene, after: u64) -> Vec<(String, String)> {
    let state = scene.world.consensus.state();
    let entries = state
        .audit_after(after)
        .map(|record| history_entry(&*scene.world.vault, &state.flatten_record(record)));
    entries.filter_map(|entry| Some((entry.event, entry.note?))).collect()
}

async fn take_census(scene: &Scene) {
    census::refresh(&scene.world.ports(), census::CensusAge::Fresh).await.unwrap();
}

/// Does not use the product's list of places, which is under test.
async fn places_with_markers(scene: &Scene, account: &str, key: KeyedHash) -> BTreeSet<String> {
    let mut texts: Vec<_> =
        notes(scene, 0).into_iter().map(|(event, note)| (format!("note of {event}: {note}"), note)).collect();
    texts.push(("census".to_owned(), format!("{:?}", scene.world.history.users().await.unwrap())));
    let mut admin = Session::open(scene, Person::SecondAdministrator, StaffEntrance::Admin).await.browser;
    let pages = ["", "audit", "history", "approvals", "breach"].map(str::to_owned);
    let reports = ReportKind::ALL.map(|kind| format!("reports/show?report={}", kind.name()));
    for page in pages.into_iter().chain(reports) {
        let path = format!("/admin/{page}");
        let page = admin.get(&path).await;
        assert!(page.status.as_u16() < 400, "{path}: {}", page.html);
        texts.push((path, page.html));
    }
    let markers = [
        DISPLAY_NAME.to_owned(),
        format!("EXAMPLE\\{account}"),
        format!("{account} from "),
        format!("\"{account}\""),
    ];
    let mut places = BTreeSet::new();
    for (place, text) in texts {
        let text = text.replace("&#34;", "\"").replace("\\\\", "\\");
        places.extend(markers.iter().any(|marker| text.contains(marker)).then_some(place));
    }
    let state = scene.world.consensus.state();
    for cell in state.cell_keys() {
        // The result names these as records of recent tasks.
        let is_named = matches!(
            cell,
            CellKey::Revocation(_) | CellKey::Trust(_) | CellKey::Exchange(..) | CellKey::MailCode(_)
        );
        let cell = json!(cell);
        if !is_named && cell.to_string().contains(&json!(key).to_string()) {
            places.extend(cell.as_object().unwrap().keys().map(|kind| format!("cell {kind}")));
        }
    }
    places
}

#[tokio::test]
async fn no_marker_of_an_erased_person_is_left() {
    let mut scene = Scene::new().await;
    let snapshot = scene.snapshot();
    let mut left = BTreeSet::new();
    let mut is_sampled = sample(5);
    for row in [
        Row::Run(Entrance::Dmz),
        Row::CallersBrowser,
        Row::Approval(Approver::Manager, StaffEntrance::Helpdesk),
        Row::Passcode(Issuer::ApprovedOperator, Entrance::Voter),
        Row::PasscodeAtSignIn,
        Row::Link,
    ] {
        for (person, has_census) in row
            .people()
            .into_iter()
            .flat_map(|person| [(person, true), (person, false)])
            .filter(|_| is_sampled())
        {
            scene.restore(&snapshot);
            let account = person.account();
            let key = subject(&scene.world, account);
            scene.world.directory.edit(account, |user| user.record.display_name = DISPLAY_NAME.to_owned());
            assert!(row.grant(&scene).await.works(&scene).await, "{row:?}");
            sign_in(&mut scene.browser(), "admin", account, "A-Wrong-Guess").await;
            if has_census {
                take_census(&scene).await;
            }
            assert!(notes(&scene, 0).iter().any(|(_, note)| note.contains(account)));

            scene.world.directory.remove(account);
            assert_ok(scene.api("history/erase", json!({ "name": key.to_hex() })).await);
            left.extend(places_with_markers(&scene, account, key).await);
            assert_eq!(verify_chain(scene.world.consensus.state().audit()), Ok(()));
        }
    }
    assert!(left.is_empty(), "markers in {} places: {left:#?}", left.len());
}

#[tokio::test]
async fn the_next_holder_of_a_name_loses_nothing() {
    let scene = Scene::new().await;
    let world = &scene.world;
    let leaver = subject(world, "alice");
    take_census(&scene).await;
    let mut newcomer = world.directory.user("alice");
    newcomer.record.user.guid = ObjectGuid([0xee; 16]);
    world.directory.remove("alice");
    world.directory.add(newcomer);
    world.clock.forward(Span::days(1));
    let hired_at = world.consensus.state().totals().audit_seq;
    scene.register(Person::User, &mut scene.open_methods(Person::User).await).await;
    sign_in(&mut scene.browser(), "admin", "alice", "A-Wrong-Guess").await;
    let before = notes(&scene, hired_at);

    let report = json_of(&assert_ok(scene.api("person/erase", json!({ "name": leaver.to_hex() })).await));
    assert!(report["warnings"].to_string().contains("really deleted"), "{report}");
    assert_eq!(notes(&scene, hired_at), before);
    assert_eq!(scene.credentials(Person::User, CredentialKind::App).len(), 1);
    assert_eq!(world.consensus.state().credentials(leaver).count(), 0);
}

#[tokio::test]
async fn holders_whom_no_census_saw_are_told_apart() {
    for erases_leaver in [true, false] {
        let scene = Scene::new().await;
        let world = &scene.world;
        let show =
            async |name: &str| json_of(&assert_ok(scene.api("person/show", json!({ "name": name })).await));
        let leaver = subject(world, "alice").to_hex();
        sign_in(&mut scene.browser(), "admin", "alice", "A-Wrong-Guess").await;
        let mut account = world.directory.user("alice");
        account.record.user.guid = ObjectGuid([0xee; 16]);
        world.directory.remove("alice");
        assert_eq!(show("alice").await["subject"], leaver);

        world.clock.forward(Span::minutes(5));
        world.directory.add(account);
        let newcomer = subject(world, "alice").to_hex();
        scene.register(Person::User, &mut scene.open_methods(Person::User).await).await;
        sign_in(&mut scene.browser(), "admin", "alice", "A-Wrong-Guess").await;
        for (path, code) in [
            ("person/show", "PQ-BAD-INPUT"),
            ("person/erase", "PQ-BAD-INPUT"),
            ("history/erase", "PQ-NOT-FOUND"),
        ] {
            let refusal = scene.api(path, json!({ "name": "alice" })).await.html;
            assert!(refusal.contains(&leaver) && refusal.contains(&newcomer), "{refusal}");
            assert!(refusal.contains(code), "{refusal}");
            assert_eq!(scene.api(path, json!({ "name": "nobody" })).await.status, 404);
        }

        let (erased, other) = if erases_leaver { (leaver, newcomer) } else { (newcomer, leaver) };
        let kept = show(&other).await;
        assert_ok(scene.api("person/erase", json!({ "name": erased })).await);
        assert_eq!(show(&other).await, kept);
        assert_eq!(notes(&scene, 0).iter().filter(|(event, _)| event == "session.sign-in").count(), 1);
    }
}

#[tokio::test(start_paused = true)]
async fn a_listing_that_outlasts_the_request_still_tells_deleted_from_renamed() {
    const REQUEST_TIMEOUT: Duration = Duration::from_secs(60);
    for is_deleted in [true, false] {
        let scene = Scene::new().await;
        let world = &scene.world;
        let key = subject(world, "alice");
        take_census(&scene).await;
        let mut admin =
            Session::open(&scene, Person::SecondAdministrator, StaffEntrance::Admin).await.browser;
        admin.get(PAGE).await;
        if is_deleted {
            world.directory.remove("alice");
        } else {
            world.directory.edit("alice", |user| user.record.account = "alice.new".to_owned());
        }
        *world.directory.listing_delay.lock().unwrap() = Some(Duration::from_secs(80));

        let html = timeout(REQUEST_TIMEOUT, admin.submit(PAGE, &[("name", "alice")])).await.unwrap().html;
        assert!(html.contains("did not finish") && html.contains(">Erase</button>"), "{html}");

        let erasure = scene.api("person/erase", json!({ "name": "alice" }));
        let problem = timeout(REQUEST_TIMEOUT, erasure).await.unwrap().html;
        assert!(problem.contains("still running") && problem.contains(&key.to_hex()), "{problem}");

        sleep(Duration::from_secs(200)).await;
        let state = world.consensus.state();
        assert!(state.audit().any(|record| record.event == AuditEvent::PersonErased));
        assert_eq!(state.credentials(key).count(), 0);
        assert_eq!(state.had_factor(key), !is_deleted);
    }
}

#[tokio::test]
async fn the_review_says_what_the_erasure_removes_and_leaves() {
    fn rows(html: &str) -> BTreeSet<&str> {
        html.split("data-label=\"Data\">").skip(1).filter_map(|cell| cell.split('<').next()).collect()
    }
    for is_deleted in [false, true] {
        let scene = Scene::new().await;
        let key = subject(&scene.world, "alice").to_hex();
        sign_in(&mut scene.browser(), "admin", "alice", "A-Wrong-Guess").await;
        take_census(&scene).await;
        if is_deleted {
            scene.world.directory.remove("alice");
        }
        let mut admin =
            Session::open(&scene, Person::SecondAdministrator, StaffEntrance::Admin).await.browser;
        admin.get(PAGE).await;
        let review = admin.submit(PAGE, &[("name", key.as_str())]).await.html;
        let result = admin.submit(PAGE, &[("name", key.as_str()), ("erase", "on")]).await.html;

        let (erased, kept) = review.split_once("<h3>What stays</h3>").unwrap();
        assert!(erased.contains("Apps, passkeys") && kept.contains("Earlier backups"), "{review}");
        assert!(rows(erased).is_disjoint(&rows(&result)), "{review}{result}");
        assert!(rows(kept).is_subset(&rows(&result)), "{review}{result}");
        for html in [&review, &result] {
            assert_eq!(html.contains("still exists, and erasing does not disable it"), !is_deleted);
        }
    }
}

#[tokio::test]
async fn a_mistyped_subject_is_reported() {
    let scene = Scene::new().await;
    for (path, status) in [("person/erase", 404), ("history/erase", 200)] {
        let response = scene.api(path, json!({ "name": "ab".repeat(32) })).await;
        assert_eq!(response.status.as_u16(), status);
        assert!(response.html.contains("Nothing is held"), "{}", response.html);
    }
}

#[tokio::test]
async fn an_existing_account_keeps_its_protection() {
    let scene = Scene::new().await;
    let key = subject(&scene.world, "alice");
    for (path, present, absent) in [
        ("person/show", "history", "memberships"),
        ("history/erase", "methods", "history"),
        ("person/erase", "protection", "methods"),
    ] {
        // Without a census, only a list of all users shows that the account exists.
        let report = json_of(&assert_ok(scene.api(path, json!({ "name": key.to_hex() })).await));
        let lists =
            |name: &str| report["places"].as_array().unwrap().iter().any(|place| place["place"] == name);
        assert!(lists(present) && lists("backups") && !lists(absent), "{path}: {report}");
    }
    assert!(scene.world.consensus.state().had_factor(key));
}

#[tokio::test]
async fn a_name_that_was_passed_on_is_erased_only_for_its_holders_time() {
    for (erased, kept) in [("alice.new", "alice: second"), ("alice", "alice: first")] {
        let scene = Scene::new().await;
        let world = &scene.world;
        let search = async |note: &str| {
            take_census(&scene).await;
            world.clock.forward(Span::minutes(1));
            world.ports().record_audit(Actor::Realm, AuditEvent::PeopleSearched, None, note).await.unwrap();
            world.clock.forward(Span::days(2));
        };
        search("alice: first").await;
        let mut newcomer = world.directory.user("alice");
        newcomer.record.user.guid = ObjectGuid([0xee; 16]);
        world.directory.edit("alice", |user| user.record.account = "alice.new".to_owned());
        world.directory.add(newcomer);
        search("alice: second").await;

        assert_ok(scene.api("history/erase", json!({ "name": subject(world, erased).to_hex() })).await);
        let mut left = notes(&scene, 0);
        left.retain(|(event, _)| event == "user.search");
        assert_eq!(left, [("user.search".to_owned(), kept.to_owned())]);
    }
}

#[tokio::test]
async fn an_account_that_cannot_be_looked_up_loses_only_its_notes() {
    for is_history_down in [false, true] {
        let scene = Scene::new().await;
        let world = &scene.world;
        let key = subject(world, "alice");
        take_census(&scene).await;
        let mut user = world.history.user(key).await.unwrap().unwrap();
        user.connection = "00000000-0000-4000-8000-00000000dead".parse().unwrap();
        world.history.store_users(vec![user]).await.unwrap();
        world.directory.remove("alice");
        world.history.is_down.store(is_history_down, Ordering::SeqCst);

        let report = json_of(&assert_ok(scene.api("history/erase", json!({ "name": key.to_hex() })).await));
        assert!(report["warnings"].to_string().contains("may still exist"), "{report}");
        let state = world.consensus.state();
        assert!(state.audit().any(|record| record.event == AuditEvent::PersonErased));
        assert_ne!(state.credentials(key).count(), 0);
    }
}

#[tokio::test]
async fn without_the_history_a_name_is_refused_with_the_command_that_works() {
    let scene = Scene::new().await;
    scene.world.history.is_down.store(true, Ordering::SeqCst);
    let problem = json_of(&scene.api("history/erase", json!({ "name": "alice" })).await);
    let command = format!("passquorum user erase-history {}", subject(&scene.world, "alice").to_hex());
    assert!(problem["detail"].to_string().contains(&command), "{problem}");
    assert!(scene.world.consensus.state().audit().all(|record| record.event != AuditEvent::PersonErased));
}
