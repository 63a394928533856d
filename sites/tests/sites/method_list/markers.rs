//! Whom the markers list, and when the leader publishes them.

use super::*;
use crate::browser::register;
use crate::daily_tasks::hire;
use crate::helpdesk_tasks::by_method;
use passquorum_domain::config::factors::StaffRole;
use passquorum_domain::config::{GeneralSettings, MirrorSettings};
use passquorum_domain::policy::workflow::{Factor, WorkflowKind};
use passquorum_domain::ports::{
    Consensus as _, ContainerContent, DirectoryError, DirectoryErrorKind, Fence, RetrySafety,
};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::utc::Date;
use passquorum_sites_engine::survey::markers::MarkerPublisher;
use std::collections::BTreeSet;

const SERVED: [&str; 3] = ["alice", "bob", "root"];
const NOBODY: [&str; 0] = [];

fn edit_general(world: &World, edit: impl FnOnce(&mut GeneralSettings)) {
    let mut general = config(world).general;
    edit(&mut general);
    world.consensus.configure(ConfigChange::SetGeneral(general));
}

fn write_mirror(world: &World, term: u64) {
    let content = ContainerContent { fence: Fence { term, index: 1 }, document: Blob::from(&b""[..]) };
    *world.directory.legacy.held.lock().unwrap() = Some(content);
}

/// Turns the mirror on.
fn publisher(world: &World) -> MarkerPublisher {
    let container = DistinguishedName::parse("CN=Mirror,DC=example,DC=com").unwrap();
    edit_general(world, |general| {
        general.mirror = Some(MirrorSettings { connection: CONNECTION, container })
    });
    *world.directory.legacy.is_mirrored.lock().unwrap() = true;
    write_mirror(world, world.consensus.status().term);
    MarkerPublisher::new(world.ports())
}

fn published(world: &World) -> Vec<Vec<BTreeSet<u32>>> {
    world.directory.legacy.markers.lock().unwrap().clone()
}

async fn listed(world: &World, publisher: &mut MarkerPublisher) -> Vec<&'static str> {
    publisher.update().await;
    let members = BTreeSet::from_iter(published(world).pop().unwrap().into_iter().flatten());
    let id = |name| u32::from_le_bytes(*world.directory.user(name).record.user.guid.0.first_chunk().unwrap());
    ["alice", "bob", "hilda", "olga", "root"]
        .into_iter()
        .filter(|name| members.contains(&id(*name)))
        .collect()
}

#[tokio::test]
async fn the_first_method_ends_the_reminder_under_every_preset() {
    for preset in [PolicyPreset::Standard, PolicyPreset::Strict] {
        let world = world(preset);
        let mut publisher = publisher(&world);
        assert_eq!(listed(&world, &mut publisher).await, SERVED);
        let (mut browser, _) = overview(&world, "alice", "Alice-0ld-Secret").await;
        add_passkey(&mut browser, 1).await;
        assert_eq!(listed(&world, &mut publisher).await, ["bob", "root"]);
    }
}

#[tokio::test]
async fn answers_end_the_reminder_without_a_new_listing_unless_the_policy_takes_none() {
    let world = world(PolicyPreset::Classic);
    let mut publisher = publisher(&world);
    assert_eq!(listed(&world, &mut publisher).await, SERVED);
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    // Only a new listing would show this.
    world.directory.edit("bob", |user| user.record.status.disabled = true);
    world.clock.forward(Span::hours(47));
    assert_eq!(listed(&world, &mut publisher).await, ["bob", "root"]);
    world.clock.forward(Span::hours(3));
    assert_eq!(listed(&world, &mut publisher).await, ["root"]);
    edit_policy(&world, |policy| PolicyPreset::Standard.apply(policy, true));
    assert_eq!(listed(&world, &mut publisher).await, ["alice", "root"]);
}

#[tokio::test]
async fn a_holder_of_existing_mfa_is_listed_if_there_is_something_to_register() {
    let world = world(PolicyPreset::Standard);
    crate::services::play(&world);
    edit_policy(&world, |policy| policy.methods.as_mut().unwrap().privileged = None);
    let mut publisher = publisher(&world);
    let offer = |factors: &[Factor]| {
        let offered = factors.iter().cloned().map(ListedMethod::Factor).collect();
        edit_policy(&world, |policy| policy.methods.as_mut().unwrap().offered = offered);
    };
    offer(&[Factor::Radius, Factor::App]);
    assert_eq!(listed(&world, &mut publisher).await, SERVED);
    offer(&[Factor::Radius]);
    assert_eq!(listed(&world, &mut publisher).await, NOBODY);
}

#[tokio::test]
async fn nobody_is_listed_whom_the_registration_would_refuse() {
    let world = world(PolicyPreset::Standard);
    let mut publisher = publisher(&world);
    edit_policy(&world, |policy| policy.safeguards.registration_inside_only = true);
    assert_eq!(listed(&world, &mut publisher).await, SERVED);

    edit_general(&world, |general| {
        general.factors.staff.second_factor_roles = [StaffRole::Full].into();
        general.factors.staff.second_factors = vec![Factor::App];
        general.factors.staff.first_factor_needs_passcode = true;
    });
    assert_eq!(listed(&world, &mut publisher).await, ["alice", "bob"]);

    let subject = by_method::subject(&world, "bob");
    let lost = passquorum_domain::state::command::Action::MarkHadFactor(subject);
    world.ports().commit(Actor::Realm, lost).await.unwrap();
    assert_eq!(listed(&world, &mut publisher).await, ["alice"]);

    let past = Date::try_from("2020-01-01".to_owned()).unwrap();
    edit_policy(&world, |policy| policy.safeguards.registration_until = Some(past));
    assert_eq!(listed(&world, &mut publisher).await, NOBODY);

    edit_policy(&world, |policy| {
        policy.safeguards.registration_until = None;
        policy.workflows.retain(|workflow| workflow.kind != WorkflowKind::Register);
    });
    assert_eq!(listed(&world, &mut publisher).await, NOBODY);
}

#[tokio::test]
async fn the_number_of_markers_depends_only_on_the_number_of_accounts() {
    let world = world(PolicyPreset::Standard);
    hire(&world, (0..2_000).map(|number| format!("user{number}")));
    let mut publisher = publisher(&world);
    let sizes = || Vec::from_iter(published(&world).pop().unwrap().iter().map(BTreeSet::len));
    publisher.update().await;
    assert!(sizes().len() == 4 && sizes().iter().all(|size| (400..600).contains(size)), "{:?}", sizes());
    edit_policy(&world, |policy| policy.workflows.retain(|workflow| workflow.kind != WorkflowKind::Register));
    publisher.update().await;
    assert_eq!(sizes(), [0; 4]);
}

#[tokio::test]
async fn unchanged_markers_are_compared_hourly_and_removed_with_the_mirror() {
    let world = world(PolicyPreset::Standard);
    MarkerPublisher::new(world.ports()).update().await;
    let mut publisher = publisher(&world);
    write_mirror(&world, 99);
    publisher.update().await;
    assert!(published(&world).is_empty(), "without a mirror, or with another leader's, it writes nothing");

    write_mirror(&world, world.consensus.status().term);
    for (minutes, requests) in [(0, 1), (59, 1), (1, 2)] {
        world.clock.forward(Span::minutes(minutes));
        publisher.update().await;
        assert_eq!(published(&world).len(), requests);
    }
    edit_general(&world, |general| general.mirror = None);
    publisher.update().await;
    publisher.update().await;
    assert_eq!(published(&world).split_off(2), [Vec::new()]);
}

#[tokio::test]
async fn a_marker_that_waits_or_fails_is_tried_again_and_a_failure_is_a_finding() {
    let world = world(PolicyPreset::Standard);
    let mut publisher = publisher(&world);
    let (reason, retry) = (DirectoryErrorKind::AccessDenied, RetrySafety::Pointless);
    let denied = DirectoryError { dc: "dc1".into(), operation: "write marker", reason, ad_code: None, retry };
    for (answer, is_reported) in [(Ok(false), false), (Err(denied), true), (Ok(true), false)] {
        *world.directory.legacy.markers_answer.lock().unwrap() = Some(answer);
        publisher.update().await;
        assert_eq!(world.consensus.board().has_findings("markers"), is_reported);
    }
    assert_eq!(published(&world).len(), 3);
}
