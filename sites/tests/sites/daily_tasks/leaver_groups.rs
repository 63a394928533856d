//! The members of a group of leavers.

use super::absences::{
    edit_general, have_apps, run_after, set_disabled, unconfirmed_finding, world_with_apps,
};
use super::*;
use crate::fakes::{self, FakeUser, Refusal};
use crate::helpdesk_tasks::by_method::subject;
use passquorum_domain::ports::DirectoryErrorKind;
use passquorum_domain::state::ticket::TicketResult;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_sites_engine::daily_tasks::{confirm_leavers, list_leavers, request_run};
use serde_json::json;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};

const LEFT: &str = "CN=Left,DC=example,DC=com";
const ON_LEAVE: &str = "CN=On leave,DC=example,DC=com";
const STAFF: &str = "CN=Staff,DC=example,DC=com";

/// A change of an account, and whether a member with it has left.
type AccountCase = (fn(&mut FakeUser), bool);

fn dn(name: &str) -> DistinguishedName {
    DistinguishedName::parse(name).unwrap()
}

fn name_leaver_groups(world: &World) {
    world.directory.create_group(LEFT);
    world.directory.create_group(ON_LEAVE);
    let scope = UserScope {
        allowed_groups: vec![dn(LEFT)],
        denied_groups: vec![dn(ON_LEAVE)],
        ..UserScope::empty(CONNECTION)
    };
    edit_general(world, |general| general.leavers = vec![scope]);
}

fn set_groups(world: &World, account: &str, groups: &[&str]) {
    world.directory.edit(account, |user| user.groups = groups.iter().copied().map(dn).collect());
}

async fn hire_registered(world: &World, name: &str) {
    hire(world, [name.to_owned()]);
    register(&world.node("n1"), name, "Bob-0ld-Secret").await;
    assert!(has_profile(world, name));
}

fn has_profile(world: &World, name: &str) -> bool {
    world.directory.user(name).profile.is_some()
}

/// One member too many for a removal without confirmation. They are enabled, and no policy serves them.
async fn hire_many_leavers(world: &World) -> Vec<String> {
    hire_leavers(world, 11).await
}

async fn hire_leavers(world: &World, count: usize) -> Vec<String> {
    name_leaver_groups(world);
    let names: Vec<_> = (0..count).map(|number| format!("user{number}")).collect();
    for name in &names {
        hire_registered(world, name).await;
        set_groups(world, name, &[LEFT]);
    }
    names
}

#[tokio::test]
async fn only_a_member_who_is_neither_served_nor_excepted_is_cleared() {
    let cases: [AccountCase; 5] = [
        (|_| {}, false),
        (|user| user.record.status.disabled = true, true),
        (|user| user.record.status.expired = true, true),
        (|user| (user.record.status.expired, user.record.status.not_yet_valid) = (true, true), false),
        (|user| user.groups.retain(|group| *group != dn(STAFF)), true),
    ];
    let memberships: [&[&str]; 3] = [&[STAFF], &[STAFF, LEFT], &[STAFF, LEFT, ON_LEAVE]];
    let world = World::new();
    name_leaver_groups(&world);
    let mut expected = Vec::new();
    for (edit, has_left) in cases {
        for groups in memberships {
            let name = format!("user{}", expected.len());
            hire_registered(&world, &name).await;
            set_groups(&world, &name, groups);
            world.directory.edit(&name, edit);
            expected.push((name, has_left && groups == [STAFF, LEFT]));
        }
    }
    run_after(&world, 1).await;
    for (name, is_cleared) in expected {
        assert_eq!(!has_profile(&world, &name), is_cleared, "{name}");
    }
    assert_eq!(world.consensus.state().absences().count(), 0);
}

#[tokio::test]
async fn a_large_removal_by_group_waits_for_confirmation_and_spares_who_is_back() {
    for level in [FeatureLevel::FLOOR, FeatureLevel::CURRENT] {
        let world = World::at_level(fakes::config(), level);
        let names = hire_many_leavers(&world).await;
        let registered = || names.iter().filter(|name| has_profile(&world, name)).collect::<Vec<_>>();
        for _ in 0..2 {
            run_after(&world, 1).await;
        }
        assert_eq!(registered().len(), 11);

        set_groups(&world, &names[0], &[STAFF, LEFT]);
        run_after(&world, 1).await;
        assert_eq!(registered().len(), 11, "a list that has become short still waits");
        let list = list_leavers(&world.ports(), Actor::Realm).await.unwrap();
        assert_eq!(confirm_leavers(&world.ports(), &Actor::Realm, &list.id).await.unwrap(), 10);

        set_groups(&world, &names[1], &[STAFF, LEFT]);
        set_groups(&world, &names[2], &[]);
        set_groups(&world, &names[3], &[LEFT, ON_LEAVE]);
        run_after(&world, 0).await;
        assert_eq!(registered(), Vec::from_iter(&names[..4]));
    }
}

#[tokio::test]
async fn the_days_of_an_enabled_member_do_not_count_towards_the_period() {
    let world = World::new();
    let names = hire_many_leavers(&world).await;
    edit_general(&world, |general| general.leaver_days = Some(30));
    for days in [1, 25] {
        run_after(&world, days).await;
    }
    set_groups(&world, &names[0], &[]);
    set_disabled(&world, &names[0], true);
    for (days, is_registered) in [(1, true), (10, true), (20, false)] {
        run_after(&world, days).await;
        assert_eq!(has_profile(&world, &names[0]), is_registered, "after {days} more days");
    }
}

#[tokio::test]
async fn the_removal_of_a_member_does_not_restart_the_period() {
    let (world, users) = world_with_apps().await;
    name_leaver_groups(&world);
    set_disabled(&world, "alice", true);
    run_after(&world, 1).await;
    let absence = world.consensus.state().absence(users[0]).unwrap();
    set_groups(&world, "alice", &[LEFT]);
    run_after(&world, 1).await;
    assert_eq!(have_apps(&world, users), [false, true]);
    assert_eq!(world.consensus.state().absence(users[0]), Some(absence));
}

#[tokio::test]
async fn a_run_for_one_domain_clears_only_its_members() {
    let (world, users) = world_with_apps().await;
    set_disabled(&world, "alice", true);
    run_after(&world, 1).await;
    name_leaver_groups(&world);
    set_groups(&world, "bob", &[LEFT]);
    edit_general(&world, |general| {
        general.schedules.insert(TaskKind::Leavers, "never".parse().unwrap());
    });
    run_after(&world, 30).await;
    assert_eq!(have_apps(&world, users), [true, true]);
    for (domain, apps) in [(Some("EXAMPLE"), [true, false]), (None, [false, false])] {
        assert_eq!(request_run(&world.ports(), &Actor::Realm, "leavers", domain).await.unwrap(), 1);
        run_after(&world, 0).await;
        assert_eq!(have_apps(&world, users), apps, "{domain:?}");
    }
}

#[tokio::test]
async fn a_confirmation_shows_the_true_cause_of_each_account() {
    let world = World::new();
    let names = hire_leavers(&world, 12).await;
    let ids: Vec<_> = names.iter().map(|name| subject(&world, name).to_hex()).collect();
    set_groups(&world, &names[0], &[STAFF]);
    set_disabled(&world, &names[0], true);
    set_disabled(&world, &names[1], true);
    // The group is named only later, so that all accounts become due in one run.
    let scopes = world.consensus.state().config().unwrap().general.leavers.clone();
    edit_general(&world, |general| (general.leaver_days, general.leavers) = (Some(30), Vec::new()));
    run_after(&world, 1).await;
    edit_general(&world, |general| general.leavers = scopes);
    run_after(&world, 30).await;
    // These change after the run.
    set_groups(&world, &names[3], &[STAFF]);
    world.directory.remove(&names[4]);

    let list = json!(list_leavers(&world.ports(), Actor::Realm).await.unwrap());
    let accounts = list["accounts"].as_array().unwrap();
    for (index, expected) in [
        (0, json!(["disabled", null])),
        (1, json!(["disabled", [LEFT]])),
        (3, json!(["enabled", null])),
        (4, json!(["missing", null])),
        (5, json!(["enabled", [LEFT]])),
    ] {
        let account = accounts.iter().find(|account| account["subject"] == ids[index]).unwrap();
        assert_eq!(json!([account["status"], account["member_of"]]), expected, "{}", names[index]);
    }
    let page = administrator(&world).await.get("/admin/tasks").await;
    assert!(page.html.contains(&format!("<li>enabled, in {LEFT}: 8</li>")), "{}", page.html);
    assert!(page.html.contains("Clear all these accounts"));
    let finding = unconfirmed_finding(&world).await;
    assert!(finding.ends_with(&format!("disabled for 30 days, or in {LEFT}.")), "{finding}");
}

fn refuse(reason: DirectoryErrorKind, users: Option<Vec<String>>) -> Refusal {
    Refusal { delay: Duration::ZERO, reason: Some(reason), users }
}

#[tokio::test]
async fn without_a_listing_no_cause_is_claimed_and_no_confirmation_offered() {
    let world = World::new();
    hire_many_leavers(&world).await;
    run_after(&world, 1).await;
    world.directory.set_relay(|operation| {
        (operation == "list users").then(|| refuse(DirectoryErrorKind::Unreachable, None))
    });
    let page = administrator(&world).await.get("/admin/tasks").await;
    assert!(page.html.contains("<li>unknown: 11</li>"), "{}", page.html);
    assert!(!page.html.contains("Clear all these accounts"));
}

/// The user and the note of each record.
fn failed_removals(world: &World) -> Vec<(KeyedHash, String)> {
    let state = world.consensus.state();
    let failures = state
        .audit()
        .filter(|record| matches!(record.event, AuditEvent::Unregistered(TicketResult::Failed { .. })));
    failures
        .map(|record| {
            let note =
                world.vault.open(KeyPurpose::AuditDetail, &[], record.detail.as_ref().unwrap()).unwrap();
            (record.subject.unwrap(), String::from_utf8_lossy(&note).into_owned())
        })
        .collect()
}

#[tokio::test]
async fn a_failed_removal_is_audited_with_its_user_and_reason() {
    let world = World::new();
    let names = hire_leavers(&world, 3).await;
    set_groups(&world, &names[2], &[STAFF, LEFT]);
    let refused = vec![names[1].clone()];
    world.directory.set_relay(move |operation| {
        (operation == "write profile")
            .then(|| refuse(DirectoryErrorKind::AccessDenied, Some(refused.clone())))
    });
    run_after(&world, 1).await;
    assert_eq!([0, 1, 2].map(|index| has_profile(&world, &names[index])), [false, true, true]);
    let failures = failed_removals(&world);
    assert_eq!(failures.len(), 1, "none about the member whom a policy serves: {failures:?}");
    assert_eq!(failures[0].0, subject(&world, &names[1]));
    assert!(failures[0].1.contains("write profile on dc1.example.com: "), "{failures:?}");
    let page = administrator(&world).await.get("/admin/tasks").await;
    assert!(page.html.contains("The page Audit names the users whose removal failed"), "{}", page.html);
}

#[tokio::test]
async fn an_outage_during_a_run_holds_it_and_fails_no_further_account() {
    let world = World::new();
    let names = hire_leavers(&world, 3).await;
    let is_down = AtomicBool::new(false);
    world.directory.set_relay(move |operation| {
        is_down.fetch_or(operation == "write profile", Ordering::SeqCst);
        is_down.load(Ordering::SeqCst).then(|| refuse(DirectoryErrorKind::Unreachable, None))
    });
    request_run(&world.ports(), &Actor::Realm, "leavers", None).await.unwrap();
    let (tasks, _leads) = leader(&world, 1);
    for _ in 0..2 {
        tasks.tick().await;
    }
    assert_eq!(failed_removals(&world).len(), 1);
    let state = world.consensus.state();
    assert!(state.task(DailyTask::AbsentAccounts).unwrap().active_run().unwrap().last_error.is_some());

    world.directory.set_relay(|_| None);
    run_after(&world, 0).await;
    assert!(!names.iter().any(|name| has_profile(&world, name)));
}

/// The commits, directory requests and listings with which a quarter of the users is found, listed, confirmed and cleared.
async fn count_costs(leavers: usize) -> [usize; 3] {
    let world = World::new();
    hire(&world, (0..3 * leavers).map(|number| format!("stays{number}")));
    // The other tasks of the day are not counted.
    run_after(&world, 1).await;
    let names = hire_leavers(&world, leavers).await;
    for name in &names {
        set_disabled(&world, name, true);
    }
    let counters = Arc::new([AtomicUsize::new(0), AtomicUsize::new(0)]);
    let shared = Arc::clone(&counters);
    world.directory.set_relay(move |operation| {
        shared[usize::from(operation == "list users")].fetch_add(1, Ordering::SeqCst);
        None
    });
    *world.consensus.commits_left.lock().unwrap() = Some(usize::MAX);

    let ports = world.ports();
    request_run(&ports, &Actor::Realm, "leavers", None).await.unwrap();
    run_after(&world, 0).await;
    list_leavers(&ports, Actor::Realm).await.unwrap();
    let list = list_leavers(&ports, Actor::Realm).await.unwrap();
    assert_eq!(confirm_leavers(&ports, &Actor::Realm, &list.id).await.unwrap(), leavers);
    run_after(&world, 0).await;

    assert!(!names.iter().any(|name| has_profile(&world, name)));
    let commits = usize::MAX - world.consensus.commits_left.lock().unwrap().unwrap();
    [commits, counters[0].load(Ordering::SeqCst), counters[1].load(Ordering::SeqCst)]
}

#[tokio::test]
async fn a_removal_by_group_costs_the_same_for_each_leaver() {
    const LEAVERS: usize = 11;
    let small = Box::pin(count_costs(LEAVERS)).await;
    let large = Box::pin(count_costs(3 * LEAVERS)).await;
    // Each leaver is checked three times, with two reads, and their profile is read and written.
    for (index, (name, per_leaver)) in
        [("commits", 4), ("requests", 8), ("listings", 0)].into_iter().enumerate()
    {
        assert!(large[index] <= small[index] + 2 * LEAVERS * per_leaver, "{name}: {small:?}, then {large:?}");
    }
    assert_eq!(large[2], 3, "each run lists once, and so does the node that shows the list");
}
