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

struct SearchBudget {
    paused_at: Instant,
    paused_until: Instant,
}

impl SearchBudget {
    fn spend(&mut self, searches: u32, started_at: Instant) {
        if started_at >= self.paused_until {
            (self.paused_at, self.paused_until) = (started_at, started_at);
        }
        self.paused_until = (self.paused_until + PAUSE_PER_SEARCH * searches).min(self.paused_at + MAX_PAUSE);
    }
}

/// Runs until it is dropped.
pub(crate) async fn run(rehearser: Rehearser) {
    let (mut repeater, mut loss_watcher) = rehearser.companions();
    let repeats = async {
        loop {
            repeater.run_due().await;
            sleep(2 * TICK).await;
        }
    };
    let losses = async {
        loop {
            loss_watcher.run_due().await;
            sleep(5 * TICK).await;
        }
    };
    tokio::join!(rehearse(rehearser), repeats, losses);
}

async fn rehearse(mut rehearser: Rehearser) {
    let mut budget = SearchBudget { paused_at: Instant::now(), paused_until: Instant::now() };
    loop {
        let now = Instant::now();
        budget.spend(count_searches(rehearser.run_due(now >= budget.paused_until)).await, now);
        sleep(TICK).await;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn searches_during_a_pause_lengthen_it_only_up_to_the_limit() {
        let start = Instant::now();
        let mut budget = SearchBudget { paused_at: start, paused_until: start };
        budget.spend(10, start);
        assert_eq!(budget.paused_until, start + PAUSE_PER_SEARCH * 10);
        for seconds in (30..240).step_by(30) {
            budget.spend(3, start + Duration::from_secs(seconds));
        }
        assert_eq!(budget.paused_until, start + MAX_PAUSE);
    }
}
