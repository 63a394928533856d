//! Questions about the past: times, retention, reused names and roles.

use super::{SHOW, column, configure, reset_at};
use crate::browser::Browser;
use crate::fakes::World;
use crate::helpdesk_tasks::by_method::subject;
use crate::staff::{administrator, sign_in};
use passquorum_domain::config::{ConfigChange, RealmConfig};
use passquorum_domain::ports::Clock;
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::command::Action;
use passquorum_domain::types::time::Span;
use passquorum_domain::types::utc;
use passquorum_sites_engine::audit::audit_text::history_entry;
use passquorum_sites_engine::census;
use passquorum_sites_engine::configuration::editing::{ConfigEdit, DraftEdit, PasswordOrigin};
use passquorum_sites_engine::configuration::notices;
use passquorum_sites_engine::configuration::plan::ChangePlan;
use passquorum_sites_engine::reports::filters::find_user;

#[tokio::test]
async fn a_row_has_one_time_zone() {
    let world = World::new();
    configure(&world, |general| general.daily_tasks = general.daily_tasks.in_zone("UTC-08:00").unwrap());
    let mut entry = reset_at(&world, utc::parse("2026-09-20T12:08:00Z").unwrap(), "");
    entry.text = "Vérifié, until 2026-09-20 12:23 UTC".to_owned();
    world.history.older.lock().unwrap().push(entry);
    let mut root = administrator(&world).await;
    assert_eq!(column(&mut root, "resets", 2).await, ["Vérifié, until 20 Sep 2026, 04:23"]);
    let html = root.get("/admin/history").await.html;
    assert!(html.contains("21 Sep 2026, 06:13</td>"), "{html}");
    let html = root.get("/admin/audit").await.html;
    assert!(html.contains("When (UTC-08:00)") && !html.contains("UTC-08:00</td>\n<td><details"), "{html}");
}

#[tokio::test]
async fn an_expired_period_is_not_reported_as_zero() {
    let world = World::new();
    world.history.older.lock().unwrap().push(reset_at(
        &world,
        utc::parse("2026-03-01T12:00:00Z").unwrap(),
        "",
    ));
    let mut root = administrator(&world).await;
    for (last_day, is_covered) in [("2026-02-01", false), ("2026-06-01", true)] {
        let html = root.get(&format!("{SHOW}?report=resets&to={last_day}")).await.html;
        assert_eq!(html.contains("Successful resets: 0"), is_covered, "{html}");
        assert_eq!(html.contains("The history begins at 1 Mar 2026"), !is_covered, "{html}");
    }
}

#[tokio::test]
async fn a_shorter_retention_is_counted_and_waits() {
    let world = World::new();
    let now = world.clock.now();
    *world.history.older.lock().unwrap() =
        [90, 40, 20].map(|days| reset_at(&world, now.minus(Span::days(days)), "")).into();
    let current = RealmConfig::clone(world.consensus.state().config().unwrap());
    let mut next = current.clone();
    next.general.history.retention_days = 30;
    let ChangePlan { warnings, notes, .. } = crate::plans::plan(&world.ports(), &current, &next).await;
    assert!(
        warnings[0].contains("from 400 to 30 days") && notes[0].starts_with("2 records"),
        "{warnings:?} {notes:?}"
    );
    for days in [30, 10] {
        configure(&world, |general| general.history.retention_days = days);
    }
    let after = |days| world.consensus.state().retention_days(now.plus(Span::days(days))).unwrap();
    assert_eq!([after(6), after(8)], [400, 10]);
    let warning = "older than 10 days will be permanently deleted";
    assert!(notices::list(&world.ports()).await.iter().any(|notice| notice.what.contains(warning)));
    assert!(administrator(&world).await.get("/admin/audit").await.html.contains(warning));
    world.consensus.apply(Action::Record { event: AuditEvent::RetentionHoldEnded, subject: None }).unwrap();
    assert_eq!(after(0), 10);
    assert!(notices::pending_deletion(&world.ports()).is_none());
}

#[tokio::test]
async fn a_sign_in_counter_is_no_namesake() {
    let world = World::new();
    let ports = world.ports();
    sign_in(&mut Browser::new(world.node("n1")), "helpdesk", "root", "Rita-0ld-Secret").await;
    let html = administrator(&world).await.get("/admin/audit?each=on").await.html;
    assert!(html.contains("root</a>") && !html.contains("root ("), "{html}");
    let own = subject(&world, "root").to_hex();
    assert!(html.split("/admin/audit?of=").skip(1).all(|link| link.starts_with(&own)), "{html}");

    let config = ports.current_config().await.unwrap();
    assert_eq!(find_user(&ports, &config, "root").await.unwrap().ok(), Some(subject(&world, "root")));
}

#[tokio::test]
async fn a_reused_name_lists_its_holders() {
    for is_deleted in [true, false] {
        let world = World::new();
        let ports = world.ports();
        let config = ports.current_config().await.unwrap();
        census::refresh(&ports, census::CensusAge::Fresh).await.unwrap();
        let find =
            async |name: &str| find_user(&ports, &config, name).await.unwrap().map_err(|error| error.message);
        let holders = [find("alice").await.unwrap(), find("bob").await.unwrap()];
        if is_deleted {
            world.directory.remove("alice");
        } else {
            world.directory.edit("alice", |user| user.record.account = "alice.old".to_owned());
        }
        world.directory.edit("bob", |user| user.record.account = "alice".to_owned());
        world.clock.forward(Span::minutes(1));
        census::refresh(&ports, census::CensusAge::Fresh).await.unwrap();
        let refusal = find("alice").await.unwrap_err();
        assert!(
            refusal.contains(&format!(" {}, ", passquorum_reports::Calendar::from_config(&config))),
            "{refusal}"
        );
        let mut root = administrator(&world).await;
        root.get("/admin/personal-data").await;
        let html = root.submit("/admin/personal-data", &[("name", "alice")]).await.html;
        for holder in holders {
            assert!(html.contains(&format!("value=\"{}\">Show person", holder.to_hex())), "{html}");
            assert!(refusal.contains(&holder.to_hex()), "{refusal}");
            assert_eq!(find(&holder.to_hex()).await, Ok(holder));
        }
        let html = root.submit("/admin/personal-data", &[("name", holders[0].to_hex().as_str())]).await.html;
        assert_eq!(html.contains("its present owner"), !is_deleted, "{html}");

        for holder in holders {
            ports
                .record_audit(Actor::Helpdesk(holder), AuditEvent::PeopleSearched, None, "carol")
                .await
                .unwrap();
        }
        let html = root.get("/admin/audit").await.html;
        for holder in holders {
            assert_eq!(html.contains(&format!("alice ({holder})")), is_deleted, "{html}");
        }
    }
}

#[tokio::test]
async fn roles_are_listed() {
    let world = World::new();
    let mut root = administrator(&world).await;
    assert_eq!(column(&mut root, "staff", 0).await, ["administrator", "operator"]);
    assert_eq!(column(&mut root, "staff", 1).await, ["EXAMPLE\\root", "EXAMPLE\\hilda"]);
}

#[tokio::test]
async fn roles_are_recorded_outside_the_note() {
    let world = World::new();
    administrator(&world).await;
    let ports = world.ports();
    let base = ports.current_config().await.unwrap().revision;
    let edit = ConfigEdit::new(base, ConfigChange::SetHelpdesk(Vec::new()), PasswordOrigin::SealedHere);
    let commit = async {
        DraftEdit::prepare(&ports, edit).await?.validate(&ports).await?.commit(&ports, Actor::Realm, "").await
    };
    assert!(Box::pin(commit).await.is_ok());
    let state = world.consensus.state();
    for (event, facts) in [
        ("session.sign-in", "; as administrator"),
        ("config.change", "; removes CN=PQ Helpdesk,DC=example,DC=com as operator"),
    ] {
        let mut entries =
            state.audit().rev().map(|record| history_entry(&*world.vault, &state.flatten_record(record)));
        let entry = entries.find(|entry| entry.event == event).unwrap();
        assert!(entry.text.ends_with(facts), "{entry:?}");
        assert!(!entry.note.unwrap().contains(" as "));
    }
}

#[tokio::test]
async fn the_audit_log_continues_into_the_history() {
    let world = World::new();
    let entry = reset_at(&world, world.clock.now().minus(Span::days(90)), "INC-4711");
    world.history.older.lock().unwrap().push(entry);
    let mut root = administrator(&world).await;
    for (query, is_listed) in
        [("", true), ("group=accounts", true), ("group=nodes", false), ("action=unlock", false)]
    {
        let html = root.get(&format!("{SHOW}?report=audit&{query}")).await.html;
        assert_eq!(html.contains("INC-4711"), is_listed, "{query}: {html}");
    }
    world.history.is_down.store(true, std::sync::atomic::Ordering::SeqCst);
    let html = root.get("/admin/audit").await.html;
    assert!(html.contains("Realm created") && html.contains("older records may be missing"), "{html}");
    let html = root.post("/admin/audit", &[("name", "alice")]).await.html;
    assert!(html.contains("unknown whether others had the name before"), "{html}");
}

#[tokio::test]
async fn erased_notes_are_listed_by_number() {
    let world = World::new();
    let mut entry = reset_at(&world, world.clock.now(), "");
    "Notes erased from records 57@1000 56@999".clone_into(&mut entry.text);
    assert!(passquorum_reports::entry_text(&entry).ends_with("from records 57, 56"));
}
