//! The drill that cuts a DMZ node off from the voters. The voters must not be affected. The node must
//! report what it cannot do, and catch up afterwards.

use super::STEP_TIMEOUT;
use super::cluster::DrillCluster;
use super::relay::TcpRelay;
use crate::cli::commands::CliError;
use crate::cli::commands::fleet::site::SiteClient;
use crate::cli::commands::fleet::until;
use http::StatusCode;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::error_code::ErrorCode;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::task::JoinSet;
use tokio::time::{Instant, MissedTickBehavior, interval};

/// A page that needs a voter.
const PROBE_PATH: &str = "/self-service/start/register";
const PROBE_INTERVAL: Duration = Duration::from_millis(250);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum PageProbeOutcome {
    Page,
    /// An error page with the code for a missing voter.
    NoVoter,
    /// No answer, or one without that code.
    Nothing,
}

#[derive(Debug, Clone, Copy)]
struct PageProbe {
    begun: Instant,
    ended: Instant,
    saw: PageProbeOutcome,
}

/// A simulated user who opens the same page again and again.
struct PageProber {
    visits: Arc<Mutex<Vec<PageProbe>>>,
    _opens: JoinSet<()>,
}

impl PageProber {
    fn begin(site: SiteClient) -> Self {
        let visits = Arc::new(Mutex::new(Vec::new()));
        let seen = Arc::clone(&visits);
        let mut opens = JoinSet::new();
        opens.spawn(async move {
            let mut ticks = interval(PROBE_INTERVAL);
            ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
            loop {
                ticks.tick().await;
                let begun = Instant::now();
                let saw = inspect(&site).await;
                locked(&seen).push(PageProbe { begun, ended: Instant::now(), saw });
            }
        });
        Self { visits, _opens: opens }
    }

    /// Waits for a visit after this time with this result.
    async fn sees(&self, saw: PageProbeOutcome, after: Instant) -> Result<PageProbe, CliError> {
        let seen = until(STEP_TIMEOUT, || async {
            locked(&self.visits).iter().find(|visit| visit.begun >= after && visit.saw == saw).copied()
        });
        let wanted = if saw == PageProbeOutcome::Page {
            "does not serve"
        } else {
            "does not report that it cannot serve"
        };
        seen.await.ok_or_else(|| CliError::not_now(format!("the DMZ site {wanted}")))
    }

    fn count(&self, saw: PageProbeOutcome) -> u64 {
        locked(&self.visits).iter().filter(|visit| visit.saw == saw).count() as u64
    }
}

async fn inspect(site: &SiteClient) -> PageProbeOutcome {
    let Ok(answer) = site.get(PROBE_PATH).await else { return PageProbeOutcome::Nothing };
    let says = |code: ErrorCode| String::from_utf8_lossy(answer.body()).contains(&code.to_string());
    match answer.status() {
        StatusCode::OK => PageProbeOutcome::Page,
        StatusCode::SERVICE_UNAVAILABLE if says(ErrorCode::NoVoter) => PageProbeOutcome::NoVoter,
        _ => PageProbeOutcome::Nothing,
    }
}

fn locked(visits: &Mutex<Vec<PageProbe>>) -> MutexGuard<'_, Vec<PageProbe>> {
    visits.lock().unwrap_or_else(PoisonError::into_inner)
}

pub(super) async fn partition(cluster: &mut DrillCluster) -> Result<(), CliError> {
    let place = cluster.size().saturating_add(1);
    let relay = stand_between(cluster, place).await?;
    cluster.begin().await?;
    cluster.none_may_fail();
    cluster.put_under_load().await?;
    let visitor = PageProber::begin(SiteClient::of(&cluster.node(place)?.config)?);
    visitor.sees(PageProbeOutcome::Page, Instant::now()).await?;

    relay.cut();
    let cut = Instant::now();
    cluster.journal.note(format!("node {place}, in the DMZ, is cut off from all voters"));
    let told = visitor.sees(PageProbeOutcome::NoVoter, cut).await?;
    cluster.journal.note("its site reports that it cannot serve");
    cluster.more_load().await?;
    relay.restore();
    let mended = Instant::now();
    cluster.journal.note("the voters can reach it again");
    let served = visitor.sees(PageProbeOutcome::Page, mended).await?;
    cluster.journal.note("its site serves again");
    cluster.catches_up(place, 1).await?;
    cluster.journal.note("it has caught up");

    let journal = &mut cluster.journal;
    journal.measure_time("dmz_noticed_ms", told.ended.saturating_duration_since(cut));
    journal.measure_time("dmz_unavailable_ms", served.ended.saturating_duration_since(told.ended));
    journal.measure_time("dmz_back_ms", served.ended.saturating_duration_since(mended));
    journal.measure_time("dmz_caught_up_ms", mended.elapsed());
    journal.measure("dmz_pages", visitor.count(PageProbeOutcome::Page));
    journal.measure("dmz_refused", visitor.count(PageProbeOutcome::NoVoter));
    journal.measure("dmz_unanswered", visitor.count(PageProbeOutcome::Nothing));
    Ok(())
}

/// Places a node in the perimeter, where the voters reach it through a relay.
async fn stand_between(cluster: &mut DrillCluster, place: u64) -> Result<TcpRelay, CliError> {
    let own = cluster.node(place)?.config.cluster_address;
    let relay = TcpRelay::begin(own.as_str().parse()?).await?;
    let reached = relay.address.to_string().parse()?;
    cluster.fleet.alter(place, |node| {
        node.role = NodeRole::DmzLearner;
        node.config.cluster_listen = Some(own);
        node.config.cluster_address = reached;
    });
    Ok(relay)
}
