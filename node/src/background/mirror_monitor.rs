//! Runs the mirror, and turns what it finds in the directory into findings and audit records: a fence that is ahead of the leader,
//! and repaired changes of other writers.

use passquorum_ad_sync::mirror::{MirrorRepair, MirrorStatus, MirrorTask};
use passquorum_domain::ports::Consensus as _;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::recent_events::EventKind;
use passquorum_domain::types::finding::Finding;
use passquorum_domain::types::finding_code::FindingCode;
use passquorum_domain::types::time::Span;
use passquorum_raft::{Cluster, EPOCH_TERM_BITS};
use passquorum_sites::Ports;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::{mpsc, watch};
use tokio::time::{sleep, timeout};

const CHECK_INTERVAL: Duration = Duration::from_secs(1);
/// How long the notice of a repair is shown.
const REPAIR_LIFE: Span = Span::hours(24);

/// The mirror with its monitor.
pub(crate) struct MonitoredMirror {
    task: MirrorTask,
    monitor: MirrorMonitor,
}

struct MirrorMonitor {
    cluster: Arc<Cluster>,
    ports: Ports,
    status: watch::Receiver<MirrorStatus>,
}

impl MonitoredMirror {
    pub(crate) fn new(task: MirrorTask, cluster: Arc<Cluster>, ports: Ports) -> Self {
        // The points step back also when the container does.
        let status = task.points_status.subscribe();
        Self { task, monitor: MirrorMonitor { cluster, ports, status } }
    }

    /// Runs until the cluster ends.
    pub(crate) async fn run(self) {
        // The queue stays short: the monitor waits only for a quorum, without which the mirror finds nothing.
        let (sender, events) = mpsc::unbounded_channel();
        tokio::join!(
            self.task.run_reporting(move |event| drop(sender.send(event))),
            self.monitor.run(events)
        );
    }
}

impl MirrorMonitor {
    async fn run(self, mut events: mpsc::UnboundedReceiver<MirrorRepair>) {
        loop {
            self.cluster.board().set("mirror_monitor", Vec::from_iter(self.fence_finding()));
            match timeout(CHECK_INTERVAL, events.recv()).await {
                Ok(Some(MirrorRepair { object, found })) => self.record_repair(object, found).await,
                Ok(None) => return,
                Err(_) => {}
            }
        }
    }

    async fn wait_for_current_state(&self) -> Arc<RealmState> {
        loop {
            if let Ok(state) = self.ports.current_state().await {
                return state;
            }
            sleep(CHECK_INTERVAL).await;
        }
    }

    fn fence_finding(&self) -> Option<Finding> {
        let MirrorStatus::SteppedBack { found } = *self.status.borrow() else { return None };
        let (status, epoch) = (self.cluster.status(), epoch_of(found.term));
        let finding = if epoch > epoch_of(status.term) {
            Finding::new(
                FindingCode::NewerEpochSeen,
                format!(
                    "The newer epoch {epoch} has written the mirror: the realm was recovered or restored elsewhere."
                ),
                "Decide which of the two clusters to keep, and stop the other. If this one stays, run \
                 `passquorum directory mirror rebuild`.",
            )
        } else if status.quorum && found.term > status.term && !self.cluster.is_rolled_back() {
            Finding::new(
                FindingCode::MirrorFailing,
                format!(
                    "The leader does not write the mirror, whose fence {found} has a later term than its own."
                ),
                "If the voters were reverted to snapshots, run `passquorum realm accept-rollback`. Otherwise run \
                 `passquorum directory mirror rebuild`.",
            )
        } else {
            return None;
        };
        Some(finding.about("mirror"))
    }

    async fn record_repair(&self, object: String, found: Option<String>) {
        let state = self.wait_for_current_state().await;
        // Just after `mirror rebuild`, a missing object is that command's work.
        let is_rebuilt = state.live_events(None, EventKind::MirrorRebuilt, self.ports.now()).next().is_some();
        if found.is_none() && is_rebuilt {
            return;
        }
        let found = found.unwrap_or_else(|| "it was deleted".to_owned());
        tracing::warn!(object, found, "repaired a change in the directory that this realm did not make");
        let event = AuditEvent::OutsideChangeRepaired;
        if let Err(error) =
            self.ports.record_audit(Actor::Realm, event, None, &format!("{object}: {found}")).await
        {
            tracing::error!(%error, object, "cannot audit the repair");
        }
        let finding = Finding::new(
            FindingCode::Repaired,
            format!("The {object} was changed from outside, and the leader has repaired it."),
            "Find out from the directory's audit who changed it, and check who may write it.",
        );
        self.cluster.board().raise_for(finding.about(object).with_diagnostic(&found), REPAIR_LIFE);
    }
}

fn epoch_of(term: u64) -> u64 {
    term >> EPOCH_TERM_BITS
}
