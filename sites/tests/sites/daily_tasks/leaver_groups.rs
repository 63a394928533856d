//! The members of a group of leavers.

use super::absences::{edit_general, have_apps, run_after, set_disabled, world_with_apps};
use super::*;
use crate::fakes::{self, FakeUser};
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_sites_engine::daily_tasks::{confirm_leavers, list_leavers, request_run};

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
    name_leaver_groups(world);
    let names: Vec<_> = (0..11).map(|number| format!("user{number}")).collect();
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
