//! How many reads and commits each request of a reset waits for, one after another. Only they advance the paused clock.

use super::lost_factors::assign_passcode;
use super::{alice, config, start, world};
use crate::browser::{Browser, STEP};
use crate::factors::{add_app, code};
use crate::fakes::{FakeConsensus, Quorum, World};
use crate::helpdesk_tasks::by_method::{edit_policy, subject};
use passquorum_domain::config::ConfigChange;
use passquorum_domain::policy::preset::PolicyPreset;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::ids::KeyedHash;
use tokio::time::Instant;

const START: &str = "/self-service/start/forgot-password";

async fn far_browser(world: &World) -> Browser {
    let mut browser = Browser::new(world.node("n1"));
    browser.get(START).await;
    world.consensus.set_quorum(Quorum::Far);
    browser
}

/// The rounds of a form, and of the page to which it redirects.
async fn rounds(browser: &mut Browser, path: &str, fields: &[(&str, &str)]) -> [u128; 2] {
    let started_at = Instant::now();
    assert!(browser.submit(path, fields).await.status.is_redirection());
    let form = started_at.elapsed();
    browser.get(STEP).await;
    [form, started_at.elapsed() - form].map(|time| time.as_millis() / FakeConsensus::ROUND_TRIP.as_millis())
}

#[tokio::test(start_paused = true)]
async fn each_step_of_a_reset_waits_for_a_fixed_number_of_rounds() {
    let world = world(PolicyPreset::Standard);
    let mut general = config(&world).general;
    general.attempts.source_counts_only_failures = true;
    world.consensus.configure(ConfigChange::SetGeneral(general));
    let key = add_app(&world, &mut alice(&world).await, 0).await;
    let mut browser = far_browser(&world).await;
    let new = "Tide lamp cork 7";
    let counts = [
        rounds(&mut browser, START, &[("name", "alice")]).await,
        rounds(&mut browser, STEP, &[("code", &code(&world, &key, 0))]).await,
        rounds(&mut browser, STEP, &[("new", new), ("confirm", new)]).await,
    ];
    assert_eq!(world.directory.user("alice").password, new);
    assert_eq!(counts, [[1, 0], [2, 0], [2, 0]], "docs/data-centres.md explains each");
}

#[tokio::test(start_paused = true)]
async fn an_unknown_name_takes_as_many_rounds_as_a_known_one() {
    let world = world(PolicyPreset::Standard);
    let known = rounds(&mut far_browser(&world).await, START, &[("name", "alice")]).await;
    let unknown = rounds(&mut far_browser(&world).await, START, &[("name", "nobody")]).await;
    assert_eq!(known, unknown);
}

#[tokio::test(start_paused = true)]
async fn a_passcode_is_read_counted_and_spent_in_three_rounds() {
    let world = world(PolicyPreset::Standard);
    let passcode = assign_passcode(&world).await;
    let mut browser = far_browser(&world).await;
    start(&mut browser, "use-passcode", "alice").await;
    assert_eq!(rounds(&mut browser, STEP, &[("passcode", &passcode)]).await[0], 3);
}

#[tokio::test]
async fn a_node_that_lags_acts_on_nothing_that_has_changed_since() {
    type Change = fn(&World, KeyedHash);
    let changes: [(Change, bool); 4] = [
        (|world, subject| drop(world.consensus.apply(Action::RevokeProofs { subject, by: None })), false),
        (
            |world, subject| {
                let id = world.consensus.state().credentials(subject).next().unwrap().id;
                world.consensus.apply(Action::RemoveCredential { subject, id }).unwrap();
            },
            false,
        ),
        (
            |world, _| {
                edit_policy(world, |policy| {
                    policy.scope[0].denied_groups = policy.scope[0].allowed_groups.clone()
                })
            },
            false,
        ),
        (|world, _| edit_policy(world, |policy| policy.name = "Renamed".into()), true),
    ];
    for (number, (change, may_reset)) in changes.into_iter().enumerate() {
        for changes_before_code in [true, false] {
            let world = world(PolicyPreset::Standard);
            let key = add_app(&world, &mut alice(&world).await, 0).await;
            let subject = subject(&world, "alice");
            let mut browser = Browser::new(world.node("n1"));
            start(&mut browser, "forgot-password", "alice").await;
            let lag = || {
                *world.consensus.catches_up.lock().unwrap() = true;
                world.consensus.fall_behind();
                change(&world, subject);
            };
            let new = "Tide lamp cork 7";
            changes_before_code.then(lag);
            browser.post(STEP, &[("code", &code(&world, &key, 0))]).await;
            (!changes_before_code).then(lag);
            browser.post(STEP, &[("new", new), ("confirm", new)]).await;
            assert_eq!(
                world.directory.user("alice").password == new,
                may_reset,
                "{number} {changes_before_code}"
            );
        }
    }
}
