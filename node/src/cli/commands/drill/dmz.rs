//! The drill that cuts a DMZ node off from the voters. The voters must not be affected. The node must
//! report what it cannot do, and catch up afterwards.

use super::STEP_TIMEOUT;
use super::cluster::DrillCluster;
use super::relay::TcpRelay;
use crate::cli::commands::CliError;
use crate::cli::commands::fleet::poll_until;
use crate::cli::commands::fleet::site::SiteClient;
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
    started_at: Instant,
    ended_at: Instant,
    outcome: PageProbeOutcome,
}

/// A simulated user who opens the same page again and again.
struct PageProber {
    probes: Arc<Mutex<Vec<PageProbe>>>,
    _task: JoinSet<()>,
}

impl PageProber {
    fn start(site: SiteClient) -> Self {
        let probes = Arc::new(Mutex::new(Vec::new()));
        let shared = Arc::clone(&probes);
        let mut task = JoinSet::new();
        task.spawn(async move {
            let mut ticks = interval(PROBE_INTERVAL);
            ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
            loop {
                ticks.tick().await;
                let started_at = Instant::now();
                let outcome = probe_page(&site).await;
                lock(&shared).push(PageProbe { started_at, ended_at: Instant::now(), outcome });
            }
        });
        Self { probes, _task: task }
    }

    /// Waits for a visit after this time with this result.
    async fn wait_for(&self, outcome: PageProbeOutcome, after: Instant) -> Result<PageProbe, CliError> {
        let found = poll_until(STEP_TIMEOUT, || async {
            lock(&self.probes)
                .iter()
                .find(|probe| probe.started_at >= after && probe.outcome == outcome)
                .copied()
        });
        let problem = if outcome == PageProbeOutcome::Page {
            "does not serve"
        } else {
            "does not report that it cannot serve"
        };
        found.await.ok_or_else(|| CliError::unavailable(format!("the DMZ site {problem}")))
    }

    fn count(&self, outcome: PageProbeOutcome) -> u64 {
        lock(&self.probes).iter().filter(|probe| probe.outcome == outcome).count() as u64
    }
}

async fn probe_page(site: &SiteClient) -> PageProbeOutcome {
    let Ok(response) = site.get(PROBE_PATH).await else { return PageProbeOutcome::Nothing };
    let has_code = |code: ErrorCode| String::from_utf8_lossy(response.body()).contains(&code.to_string());
    match response.status() {
        StatusCode::OK => PageProbeOutcome::Page,
        StatusCode::SERVICE_UNAVAILABLE if has_code(ErrorCode::NoVoter) => PageProbeOutcome::NoVoter,
        _ => PageProbeOutcome::Nothing,
    }
}

fn lock(probes: &Mutex<Vec<PageProbe>>) -> MutexGuard<'_, Vec<PageProbe>> {
    probes.lock().unwrap_or_else(PoisonError::into_inner)
}

pub(super) async fn partition(cluster: &mut DrillCluster) -> Result<(), CliError> {
    let node_id = cluster.voter_count().saturating_add(1);
    let relay = insert_relay(cluster, node_id).await?;
    cluster.start_all().await?;
    cluster.forbid_failures();
    cluster.start_local_load().await?;
    let prober = PageProber::start(SiteClient::for_node(&cluster.node(node_id)?.config)?);
    prober.wait_for(PageProbeOutcome::Page, Instant::now()).await?;

    relay.cut();
    let cut_at = Instant::now();
    cluster.journal.log_event(format!("node {node_id}, in the DMZ, is cut off from all voters"));
    let first_error = prober.wait_for(PageProbeOutcome::NoVoter, cut_at).await?;
    cluster.journal.log_event("its site reports that it cannot serve");
    cluster.wait_for_writes().await?;
    relay.restore();
    let restored_at = Instant::now();
    cluster.journal.log_event("the voters can reach it again");
    let first_page = prober.wait_for(PageProbeOutcome::Page, restored_at).await?;
    cluster.journal.log_event("its site serves again");
    cluster.wait_for_catch_up(node_id, 1).await?;
    cluster.journal.log_event("it has caught up");

    let journal = &mut cluster.journal;
    journal.record_duration("dmz_noticed_ms", first_error.ended_at.saturating_duration_since(cut_at));
    journal.record_duration(
        "dmz_unavailable_ms",
        first_page.ended_at.saturating_duration_since(first_error.ended_at),
    );
    journal.record_duration("dmz_back_ms", first_page.ended_at.saturating_duration_since(restored_at));
    journal.record_duration("dmz_caught_up_ms", restored_at.elapsed());
    journal.record_metric("dmz_pages", prober.count(PageProbeOutcome::Page));
    journal.record_metric("dmz_refused", prober.count(PageProbeOutcome::NoVoter));
    journal.record_metric("dmz_unanswered", prober.count(PageProbeOutcome::Nothing));
    Ok(())
}

/// Places a DMZ node, where the voters reach it through a relay.
async fn insert_relay(cluster: &mut DrillCluster, node_id: u64) -> Result<TcpRelay, CliError> {
    let listen_address = cluster.node(node_id)?.config.cluster_address;
    let relay = TcpRelay::start(listen_address.as_str().parse()?).await?;
    let relay_address = relay.address.to_string().parse()?;
    cluster.fleet.update_node(node_id, |node| {
        node.role = NodeRole::DmzLearner;
        node.config.cluster_listen = Some(listen_address);
        node.config.cluster_address = relay_address;
    });
    Ok(relay)
}
