//! Disabled and missing accounts, and the API tokens that they created.

use super::*;
use crate::helpdesk_tasks::by_method::{add_app, subject, take_methods};
use passquorum_domain::config::PersonalData;
use passquorum_domain::projections::findings::FindingCode;
use passquorum_domain::state::token::{ApiScope, ApiToken};
use passquorum_domain::types::ids::{ApiTokenId, KeyedHash};
use passquorum_sites_engine::configuration::notices;
use passquorum_sites_engine::daily_tasks::{confirm_leavers, list_leavers};
use uuid::Uuid;

pub(super) fn edit_general(world: &World, edit: impl FnOnce(&mut GeneralSettings)) {
    let mut general = world.consensus.state().config().unwrap().general.clone();
    edit(&mut general);
    world.consensus.configure(ConfigChange::SetGeneral(general));
}

/// Alice and Bob have an app, and accounts are cleared after 30 days.
pub(super) async fn world_with_apps() -> (World, [KeyedHash; 2]) {
    let world = World::new();
    take_methods(&world, 1);
    add_app(&world, "alice").await;
    add_app(&world, "bob").await;
    edit_general(&world, |general| general.leaver_days = Some(30));
    run_after(&world, 1).await;
    let subjects = [subject(&world, "alice"), subject(&world, "bob")];
    (world, subjects)
}

pub(super) async fn run_after(world: &World, days: u32) {
    let (tasks, _leads) = leader(world, 1);
    world.clock.forward(Span::days(days));
    Box::pin(finish(world, &tasks)).await;
}

pub(super) fn set_disabled(world: &World, account: &str, is_disabled: bool) {
    world.directory.edit(account, |user| user.record.status.disabled = is_disabled);
}

pub(super) fn have_apps(world: &World, subjects: [KeyedHash; 2]) -> [bool; 2] {
    let state = world.consensus.state();
    subjects.map(|user| state.credentials(user).next().is_some())
}

async fn count_notices(world: &World, code: FindingCode) -> usize {
    notices::list(&world.ports()).await.iter().filter(|notice| notice.code == code).count()
}

pub(super) async fn unconfirmed_finding(world: &World) -> String {
    let notices = notices::list(&world.ports()).await;
    notices.into_iter().find(|notice| notice.code == FindingCode::LeaversUnconfirmed).unwrap().what
}

#[tokio::test]
async fn only_an_unbroken_period_clears_a_disabled_account() {
    let (world, users) = world_with_apps().await;
    set_disabled(&world, "alice", true);
    for (is_disabled, days) in [(true, 1), (false, 1), (true, 28)] {
        set_disabled(&world, "bob", is_disabled);
        run_after(&world, days).await;
    }
    assert_eq!(have_apps(&world, users), [true, true]);
    run_after(&world, 1).await;
    assert_eq!(have_apps(&world, users), [false, true]);
    assert!(world.consensus.state().had_factor(users[0]), "the password alone must not register again");

    for days in [None, Some(30)] {
        edit_general(&world, |general| general.leaver_days = days);
        run_after(&world, 40).await;
    }
    assert_eq!(have_apps(&world, users), [false, true], "the time without the setting does not count");
}

#[tokio::test]
async fn members_of_a_group_to_keep_are_not_cleared() {
    let (world, users) = world_with_apps().await;
    let [left, on_leave] = ["OU=Left,DC=example,DC=com", "CN=On leave,DC=example,DC=com"]
        .map(|name| DistinguishedName::parse(name).unwrap());
    world.directory.create_ou(left.as_str());
    world.directory.edit("bob", |user| user.groups.push(on_leave.clone()));
    let scope =
        UserScope { allowed_ous: vec![left], denied_groups: vec![on_leave], ..UserScope::empty(CONNECTION) };
    edit_general(&world, |general| general.leavers = vec![scope]);
    set_disabled(&world, "alice", true);
    set_disabled(&world, "bob", true);
    run_after(&world, 1).await;
    run_after(&world, 30).await;
    assert_eq!(have_apps(&world, users), [false, true]);
}

#[tokio::test]
async fn a_missing_account_is_cleared_only_if_confirmed_and_still_missing() {
    let (world, users) = world_with_apps().await;
    let hidden = world.directory.user("bob");
    world.directory.remove("alice");
    run_after(&world, 1).await;
    world.directory.remove("bob");
    run_after(&world, 30).await;
    let outdated = list_leavers(&world.ports(), Actor::Realm).await.unwrap();
    assert_eq!(outdated.accounts.len(), 1);
    run_after(&world, 30).await;
    assert!(confirm_leavers(&world.ports(), &Actor::Realm, &outdated.id).await.is_err());
    run_after(&world, 1).await;
    assert_eq!(have_apps(&world, users), [true, true]);
    let finding = unconfirmed_finding(&world).await;
    assert!(finding.ends_with("Deleted or hidden: 2."), "{finding}");

    let mut browser = administrator(&world).await;
    let page = browser.get("/admin/tasks").await;
    assert!(page.html.contains("alice"), "{}", page.html);
    let id = page.hidden("list").unwrap();
    browser.submit("/admin/tasks/leavers", &[("list", id.as_str())]).await;
    world.directory.add(hidden);
    run_after(&world, 0).await;
    assert_eq!(have_apps(&world, users), [false, true]);
    assert!(world.consensus.state().stored_subjects().all(|user| user != users[0]));
    assert_eq!(world.consensus.state().absences().count(), 0);
}

#[tokio::test]
async fn an_outage_makes_nobody_missing() {
    let (world, _) = world_with_apps().await;
    let (tasks, _leads) = leader(&world, 1);
    world.directory.set_controller(Controller::Down);
    world.clock.forward(DAY);
    tasks.tick().await;
    let state = world.consensus.state();
    assert!(state.task(DailyTask::AbsentAccounts).unwrap().active_run().unwrap().last_error.is_some());
    assert_eq!(state.absences().count(), 0);
}

#[tokio::test]
async fn a_large_removal_waits_for_confirmation() {
    let world = World::new();
    let names: Vec<_> = (0..11).map(|number| format!("user{number}")).collect();
    hire(&world, names.clone());
    for name in &names {
        register(&world.node("n1"), name, "Bob-0ld-Secret").await;
        set_disabled(&world, name, true);
    }
    let count_profiles = || names.iter().filter(|name| world.directory.user(name).profile.is_some()).count();
    edit_general(&world, |general| general.leaver_days = Some(30));
    for days in [1, 30, 1] {
        run_after(&world, days).await;
    }
    assert_eq!(count_profiles(), 11);
    let list = list_leavers(&world.ports(), Actor::Realm).await.unwrap();
    assert_eq!(confirm_leavers(&world.ports(), &Actor::Realm, &list.id).await.unwrap(), 11);
    run_after(&world, 0).await;
    assert_eq!(count_profiles(), 0);
}

#[tokio::test]
async fn a_leavers_token_and_its_descendant_are_marked() {
    let world = World::new();
    let mut creator = Actor::Administrator(subject(&world, "bob"));
    for name in ["laptop", "pipeline"] {
        let id = ApiTokenId(Uuid::new_v4());
        let token = ApiToken {
            id,
            secret: KeyedHash([1; 32]),
            name: name.to_owned(),
            scopes: [ApiScope::Nodes].into(),
            expires_at: None,
        };
        world.ports().commit(creator, Action::CreateApiToken(token)).await.unwrap();
        creator = Actor::ApiToken(id);
    }
    set_disabled(&world, "bob", true);
    run_after(&world, 1).await;
    assert_eq!(count_notices(&world, FindingCode::TokenCreatorLeft).await, 2);
    let page = administrator(&world).await.get("/admin/tokens").await;
    assert_eq!(page.html.matches("Creator has left").count(), 2);

    set_disabled(&world, "bob", false);
    run_after(&world, 1).await;
    assert_eq!(count_notices(&world, FindingCode::TokenCreatorLeft).await, 0);
}

#[tokio::test]
async fn the_list_of_leavers_is_masked_and_audited() {
    let (world, _) = world_with_apps().await;
    world.directory.remove("alice");
    run_after(&world, 1).await;
    run_after(&world, 30).await;
    edit_general(&world, |general| general.personal_data = PersonalData::Hidden);
    let list = list_leavers(&world.ports(), Actor::Realm).await.unwrap();
    assert_eq!(list.accounts[0].label(), "EXAMPLE\\a****");
    assert_eq!(world.consensus.state().audit().next_back().unwrap().event, AuditEvent::ReportRead);
}
