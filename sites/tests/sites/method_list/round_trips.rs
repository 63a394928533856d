//! How many reads and commits each request of a reset waits for, one after another. Only they advance the paused clock.

use super::lost_factors::assign_passcode;
use super::{APP, alice, config, start, world};
use crate::browser::{Browser, STEP};
use crate::factors::{add_app, code};
use crate::fakes::{FakeConsensus, Quorum, World};
use passquorum_domain::config::ConfigChange;
use passquorum_domain::policy::preset::PolicyPreset;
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
        rounds(&mut browser, STEP, &[("method", APP)]).await,
        rounds(&mut browser, STEP, &[("code", &code(&world, &key, 0))]).await,
        rounds(&mut browser, STEP, &[("new", new), ("confirm", new)]).await,
    ];
    assert_eq!(world.directory.user("alice").password, new);
    assert_eq!(counts, [[2, 1], [1, 1], [5, 1], [4, 0]], "docs/data-centres.md explains each");
}

#[tokio::test(start_paused = true)]
async fn an_unknown_name_takes_as_many_rounds_as_a_known_one() {
    let world = world(PolicyPreset::Standard);
    let known = rounds(&mut far_browser(&world).await, START, &[("name", "alice")]).await;
    let unknown = rounds(&mut far_browser(&world).await, START, &[("name", "nobody")]).await;
    assert_eq!(known, unknown);
}

#[tokio::test(start_paused = true)]
async fn a_passcode_takes_as_many_rounds_as_the_code_of_an_app() {
    let world = world(PolicyPreset::Standard);
    let passcode = assign_passcode(&world).await;
    let mut browser = far_browser(&world).await;
    start(&mut browser, "use-passcode", "alice").await;
    assert_eq!(rounds(&mut browser, STEP, &[("passcode", &passcode)]).await[0], 5);
}
