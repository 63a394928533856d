//! The drill that cuts a DMZ node off from the voters. The voters must not be affected. The node must
//! report what it cannot do, and catch up afterwards.

use super::STEP;
use super::cluster::DrillCluster;
use super::relay::Relay;
use crate::cli::commands::Failure;
use crate::cli::commands::fleet::site::Site;
use crate::cli::commands::fleet::until;
use http::StatusCode;
use passquorum_domain::state::instance::Role;
use passquorum_domain::types::error_code::ErrorCode;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::task::JoinSet;
use tokio::time::{Instant, MissedTickBehavior, interval};

/// A page that needs a voter.
const PAGE: &str = "/self-service/start/register";
const BETWEEN_VISITS: Duration = Duration::from_millis(250);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Saw {
    Page,
    /// An error page with the code for a missing voter.
    NoVoter,
    /// No answer, or one without that code.
    Nothing,
}

#[derive(Debug, Clone, Copy)]
struct Visit {
    begun: Instant,
    ended: Instant,
    saw: Saw,
}

/// A simulated user who opens the same page again and again.
struct Visitor {
    visits: Arc<Mutex<Vec<Visit>>>,
    _opens: JoinSet<()>,
}

impl Visitor {
    fn begin(site: Site) -> Self {
        let visits = Arc::new(Mutex::new(Vec::new()));
        let seen = Arc::clone(&visits);
        let mut opens = JoinSet::new();
        opens.spawn(async move {
            let mut ticks = interval(BETWEEN_VISITS);
            ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
            loop {
                ticks.tick().await;
                let begun = Instant::now();
                let saw = inspect(&site).await;
                locked(&seen).push(Visit { begun, ended: Instant::now(), saw });
            }
        });
        Self { visits, _opens: opens }
    }

    /// Waits for a visit after this time with this result.
    async fn sees(&self, saw: Saw, after: Instant) -> Result<Visit, Failure> {
        let seen = until(STEP, || async {
            locked(&self.visits).iter().find(|visit| visit.begun >= after && visit.saw == saw).copied()
        });
        let wanted = if saw == Saw::Page { "does not serve" } else { "does not report that it cannot serve" };
        seen.await.ok_or_else(|| Failure::not_now(format!("the DMZ site {wanted}")))
    }

    fn count(&self, saw: Saw) -> u64 {
        locked(&self.visits).iter().filter(|visit| visit.saw == saw).count() as u64
    }
}

async fn inspect(site: &Site) -> Saw {
    let Ok(answer) = site.get(PAGE).await else { return Saw::Nothing };
    let says = |code: ErrorCode| String::from_utf8_lossy(answer.body()).contains(&code.to_string());
    match answer.status() {
        StatusCode::OK => Saw::Page,
        StatusCode::SERVICE_UNAVAILABLE if says(ErrorCode::NoVoter) => Saw::NoVoter,
        _ => Saw::Nothing,
    }
}

fn locked(visits: &Mutex<Vec<Visit>>) -> MutexGuard<'_, Vec<Visit>> {
    visits.lock().unwrap_or_else(PoisonError::into_inner)
}

pub(super) async fn partition(cluster: &mut DrillCluster) -> Result<(), Failure> {
    let place = cluster.size().saturating_add(1);
    let relay = stand_between(cluster, place).await?;
    cluster.begin().await?;
    cluster.none_may_fail();
    cluster.put_under_load().await?;
    let visitor = Visitor::begin(Site::of(&cluster.node(place)?.config)?);
    visitor.sees(Saw::Page, Instant::now()).await?;

    relay.cut();
    let cut = Instant::now();
    cluster.journal.note(format!("node {place}, in the DMZ, is cut off from all voters"));
    let told = visitor.sees(Saw::NoVoter, cut).await?;
    cluster.journal.note("its site reports that it cannot serve");
    cluster.more_load().await?;
    relay.restore();
    let mended = Instant::now();
    cluster.journal.note("the voters can reach it again");
    let served = visitor.sees(Saw::Page, mended).await?;
    cluster.journal.note("its site serves again");
    cluster.catches_up(place, 1).await?;
    cluster.journal.note("it has caught up");

    let journal = &mut cluster.journal;
    journal.measure_time("dmz_noticed_ms", told.ended.saturating_duration_since(cut));
    journal.measure_time("dmz_unavailable_ms", served.ended.saturating_duration_since(told.ended));
    journal.measure_time("dmz_back_ms", served.ended.saturating_duration_since(mended));
    journal.measure_time("dmz_caught_up_ms", mended.elapsed());
    journal.measure("dmz_pages", visitor.count(Saw::Page));
    journal.measure("dmz_refused", visitor.count(Saw::NoVoter));
    journal.measure("dmz_unanswered", visitor.count(Saw::Nothing));
    Ok(())
}

/// Places a node in the perimeter, where the voters reach it through a relay.
async fn stand_between(cluster: &mut DrillCluster, place: u64) -> Result<Relay, Failure> {
    let own = cluster.node(place)?.config.cluster_address;
    let relay = Relay::begin(own.as_str().parse()?).await?;
    let reached = relay.address.to_string().parse()?;
    cluster.fleet.alter(place, |node| {
        node.role = Role::DmzLearner;
        node.config.cluster_listen = Some(own);
        node.config.cluster_address = reached;
    });
    Ok(relay)
}
