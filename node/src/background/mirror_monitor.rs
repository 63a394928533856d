//! Runs the mirror, and turns what it finds in the directory into findings and audit records: a rollback of the voters,
//! a newer epoch, and repaired changes of other writers.

use crate::host::data_dir::DataDir;
use crate::host::{bounded_file, secret_file};
use passquorum_ad_sync::mirror::{MirrorEvent, MirrorStatus, MirrorTask};
use passquorum_domain::ports::{Consensus as _, Fence};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::finding::Finding;
use passquorum_domain::types::finding_code::FindingCode;
use passquorum_domain::types::time::Span;
use passquorum_raft::{AppliedLogId, Cluster, EPOCH_TERM_BITS};
use passquorum_sites::Ports;
use serde::{Deserialize, Serialize};
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::{mpsc, watch};
use tokio::time::{sleep, timeout};

const CHECK_INTERVAL: Duration = Duration::from_secs(1);
/// How long the notice of a repair is shown.
const REPAIR_LIFE: Span = Span::hours(24);
/// For this long after `mirror rebuild`, a missing object is that command's work.
const REBUILD_GRACE: Span = Span::minutes(2);

/// Kept on disk, because the realm's term and index catch up with the fence.
#[derive(Serialize, Deserialize)]
struct RollbackEvidence {
    found: Fence,
    /// A voiding after this audit record ends the finding.
    audit_seq: u64,
}

/// The mirror with its monitor.
pub(crate) struct MonitoredMirror {
    task: MirrorTask,
    monitor: MirrorMonitor,
}

struct MirrorMonitor {
    cluster: Arc<Cluster>,
    ports: Ports,
    status: watch::Receiver<MirrorStatus>,
    evidence_file: PathBuf,
    evidence: Option<RollbackEvidence>,
}

impl MonitoredMirror {
    pub(crate) fn new(task: MirrorTask, cluster: Arc<Cluster>, ports: Ports, data: &DataDir) -> Self {
        let evidence_file = data.path().join("rolled-back.json");
        let evidence =
            bounded_file::read(&evidence_file).ok().and_then(|json| serde_json::from_slice(&json).ok());
        // The points step back also when the container does.
        let status = task.points_status.subscribe();
        Self { task, monitor: MirrorMonitor { cluster, ports, status, evidence_file, evidence } }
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
    async fn run(mut self, mut events: mpsc::UnboundedReceiver<MirrorEvent>) {
        loop {
            self.forget_accepted_rollback();
            let findings = self.rollback_finding().into_iter().chain(self.epoch_finding()).collect();
            self.cluster.board().set("mirror_monitor", findings);
            match timeout(CHECK_INTERVAL, events.recv()).await {
                Ok(Some(MirrorEvent::FenceAhead { found, audit_seq })) => {
                    self.check_rollback(RollbackEvidence { found, audit_seq }).await;
                }
                Ok(Some(MirrorEvent::Repaired { object, found })) => self.record_repair(object, found).await,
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

    async fn check_rollback(&mut self, evidence: RollbackEvidence) {
        // After this read, the node has applied all that a successor can have mirrored.
        self.wait_for_current_state().await;
        self.forget_accepted_rollback();
        let applied = self.cluster.progress().applied;
        if self.evidence.is_some() || !applied.is_some_and(|applied| proves_rollback(evidence.found, applied))
        {
            return;
        }
        tracing::error!(code = %ErrorCode::RolledBack, found = %evidence.found, "the voters were rolled back: the mirror is ahead of them");
        if let Ok(json) = serde_json::to_vec(&evidence)
            && let Err(error) = secret_file::write(&self.evidence_file, &json)
        {
            tracing::warn!(%error, "cannot save the evidence of the rollback");
        }
        self.evidence = Some(evidence);
    }

    fn forget_accepted_rollback(&mut self) {
        let Some(evidence) = &self.evidence else { return };
        let state = self.cluster.local_state();
        if state.audit_after(evidence.audit_seq).any(|record| record.event == AuditEvent::RollbackVoided) {
            self.evidence = None;
            if let Err(error) = std::fs::remove_file(&self.evidence_file) {
                tracing::warn!(%error, file = %self.evidence_file.display(), "cannot remove the evidence of the rollback");
            }
        }
    }

    fn rollback_finding(&self) -> Option<Finding> {
        let found = self.evidence.as_ref()?.found;
        let node = self.cluster.node_id();
        let what = format!(
            "The voters were rolled back: node {node} found the mirror under fence {found}, ahead of their log."
        );
        Some(Finding::new(FindingCode::RolledBack, what, ErrorCode::RolledBack.remedy()).about("mirror"))
    }

    fn epoch_finding(&self) -> Option<Finding> {
        let MirrorStatus::SteppedBack { found } = *self.status.borrow() else { return None };
        let epoch = epoch_of(found.term);
        let finding = Finding::new(
            FindingCode::NewerEpochSeen,
            format!(
                "The newer epoch {epoch} has written the mirror: the realm was recovered or restored elsewhere."
            ),
            "Decide which of the two clusters to keep, and stop the other. If this one stays, run \
             `passquorum directory mirror rebuild`.",
        );
        (epoch > epoch_of(self.cluster.status().term)).then(|| finding.about("mirror"))
    }

    async fn record_repair(&self, object: String, found: Option<String>) {
        let state = self.wait_for_current_state().await;
        let since = self.ports.now().minus(REBUILD_GRACE);
        let is_rebuilt =
            state.audit().any(|record| record.at >= since && record.event == AuditEvent::MirrorRebuilt);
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

/// A fence names a committed entry. Only the log of another epoch may lack it.
fn proves_rollback(found: Fence, applied: AppliedLogId) -> bool {
    epoch_of(found.term) == epoch_of(applied.term)
        && (found.term > applied.term || found.index > applied.index)
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_domain::types::ids::NodeId;

    #[test]
    fn only_a_fence_ahead_in_the_same_epoch_proves_a_rollback() {
        let term = (7 << EPOCH_TERM_BITS) + 5;
        let applied = AppliedLogId { term, leader: NodeId(1), index: 100 };
        let proves = |term, index| proves_rollback(Fence { term, index }, applied);
        assert!(proves(term + 1, 90));
        assert!(proves(term - 1, 101), "the terms have caught up");
        assert!(!proves(term, 100));
        assert!(!proves(9, 5000), "the realm was restored");
        assert!(!proves(8 << EPOCH_TERM_BITS, 101), "it was recovered elsewhere");
    }
}
