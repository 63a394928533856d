//! Keeps rehearsing resets, as fast as the budget for searches allows.

use passquorum_ad_sync::metering::count_searches;
use passquorum_sites_engine::self_service::rehearsal::Rehearser;
use std::time::Duration;
use tokio::time::{Instant, sleep};

const TICK: Duration = Duration::from_secs(1);
/// With the probes, this keeps an idle node below 30 searches a minute, however many policies and groups the realm has.
const PAUSE_PER_SEARCH: Duration = Duration::from_secs(12);
/// A round or a failure must not stop the rehearsals until their results are too old.
const MAX_PAUSE: Duration = Duration::from_secs(240);

/// Runs until it is dropped.
pub(crate) async fn run(mut rehearser: Rehearser) {
    let mut paused_until = Instant::now();
    loop {
        let searches = count_searches(rehearser.run_due(Instant::now() >= paused_until)).await;
        let now = Instant::now();
        paused_until = (paused_until.max(now) + PAUSE_PER_SEARCH * searches).min(now + MAX_PAUSE);
        sleep(TICK).await;
    }
}
