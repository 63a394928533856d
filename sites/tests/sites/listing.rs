//! Callers share one listing of the directory, and say when they use an old one.

#![expect(clippy::unwrap_used, clippy::indexing_slicing, reason = "what a test reads must be there")]

use crate::browser::register;
use crate::fakes::{Controller, World};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::DistinguishedName;
use passquorum_sites_engine::configuration::plan::ChangePlan;
use passquorum_sites_engine::ports::Ports;
use passquorum_sites_engine::user_count::take_census;
use passquorum_sites_engine::users::share_reads;
use std::time::Duration;
use tokio::time::{Instant, sleep, timeout};

const LISTING_TIME: Duration = Duration::from_secs(100);

fn slow_world() -> World {
    let world = World::new();
    *world.directory.0.listing_delay.lock().unwrap() = Some(LISTING_TIME);
    world
}

async fn count(ports: &Ports) -> u64 {
    take_census(ports, &ports.local_config().unwrap()).await.unwrap().0.users
}

async fn plan(ports: &Ports, denied: &str) -> ChangePlan {
    let current = ports.local_config().unwrap();
    let mut next = RealmConfig::clone(&current);
    next.policies[0].scope[0].denied_groups.push(DistinguishedName::parse(denied).unwrap());
    share_reads(Box::pin(ChangePlan::between(ports, &current, &next, |_, _| String::new()))).await
}

#[tokio::test(start_paused = true)]
async fn callers_who_come_during_a_listing_share_the_next_one() {
    let world = slow_world();
    let (ports, started_at) = (world.ports(), Instant::now());
    let late = |seconds| {
        let ports = &ports;
        async move {
            sleep(Duration::from_secs(seconds)).await;
            count(ports).await;
            started_at.elapsed().as_secs() / LISTING_TIME.as_secs()
        }
    };
    assert_eq!(futures::future::join_all([0, 1, 30, 99].map(late)).await, [1, 2, 2, 2]);
}

#[tokio::test(start_paused = true)]
async fn a_listing_outlives_its_caller_and_a_plan_says_how_old_it_is() {
    const GROUP: &str = "CN=Denied,DC=example,DC=com";
    let world = slow_world();
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    world.directory.create_group(GROUP);
    world.directory.edit("alice", |user| user.groups.push(DistinguishedName::parse(GROUP).unwrap()));
    let ports = world.ports();
    assert!(
        timeout(Duration::from_secs(30), plan(&ports, GROUP)).await.is_err(),
        "without a listing it waits"
    );
    sleep(LISTING_TIME).await;

    let ChangePlan { warnings, notes, .. } =
        timeout(Duration::from_secs(30), plan(&ports, GROUP)).await.unwrap();
    assert!(warnings.iter().any(|warning| warning.contains("EXAMPLE\\alice")), "{warnings:?}");
    assert!(notes.iter().any(|note| note.contains("still being read")), "{notes:?}");
    let other_group = timeout(Duration::from_secs(30), plan(&ports, "CN=Other,DC=example,DC=com")).await;
    assert!(other_group.is_err(), "a group that the last listing lacks does not count as empty");
}

#[tokio::test(start_paused = true)]
async fn a_failed_listing_is_no_empty_one() {
    let world = slow_world();
    let ports = world.ports();
    let users = count(&ports).await;
    world.directory.set_controller(Controller::Down);
    assert!(take_census(&ports, &ports.local_config().unwrap()).await.is_err());
    world.directory.set_controller(Controller::Up);
    assert_eq!(count(&ports).await, users);
}
