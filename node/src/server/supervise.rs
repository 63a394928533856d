//! Stops a node: in order after a signal, or with a clear error when a part fails.
//!
//! The order is: report not ready → keep serving until load balancers have noticed, and meanwhile switch to the standby
//! → let commands of workflows finish → answer the open requests of DMZ nodes → transfer leadership
//! → close the listeners and let open requests end → commit the outcomes of this node's tickets → stop Raft
//! → release the storage.

use crate::server::compose::Node;
use crate::server::evidence;
use passquorum_domain::ports::{Consensus as _, MembershipAdmin as _};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::ticket::{Ticket, TicketState};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_raft::{Cluster, MemberPhase, SupersededError};
use std::io;
use std::path::PathBuf;
use std::time::Duration;
use tokio::signal::unix::{SignalKind, signal};
use tokio::time::timeout;

/// The time limit for transferring leadership.
const LEADER_TRANSFER_TIMEOUT: Duration = Duration::from_secs(5);
/// The time limit for open requests.
const OPEN_REQUESTS_TIMEOUT: Duration = Duration::from_secs(10);
/// The time limit for work that continues after its browser has disconnected.
const DETACHED_WORK_TIMEOUT: Duration = Duration::from_secs(5);

/// Why the node stopped without a signal.
#[derive(Debug, thiserror::Error)]
pub enum FatalNodeError {
    /// A part of the node ended.
    #[error("{0} ended unexpectedly; the log says why")]
    Task(String),
    #[error(
        "this node was removed from the realm, and its id is never used again; run `passquorum node rejoin --force` with a new token"
    )]
    Removed,
    /// The disk contains an old copy of the node's data.
    #[error("{}: {} {}", ErrorCode::OldDisk, ErrorCode::OldDisk.meaning(), ErrorCode::OldDisk.remedy())]
    Outdated,
    #[error(transparent)]
    Superseded(SupersededError),
    /// The node's state differs from the majority's.
    #[error(
        "{}: this node's state differs from the majority's, so the node has left the cluster for good; the evidence \
         is in {}; run `passquorum node rejoin` with a token from `passquorum node replace`",
        ErrorCode::Diverged,
        evidence_dir.display()
    )]
    Diverged { evidence_dir: PathBuf },
    #[error(
        "{}: {} {}",
        ErrorCode::ProgramTooOld,
        ErrorCode::ProgramTooOld.meaning(),
        ErrorCode::ProgramTooOld.remedy()
    )]
    ProgramTooOld,
    /// The disk refused an operation, or its data is damaged.
    #[error("{code}: {} ({reason}) {}", code.meaning(), crate::host::own_files::storage_remedy(*code, reason))]
    Storage {
        code: ErrorCode,
        /// The error text of the storage.
        reason: String,
    },
}

/// openraft passes on only the text of a storage error. The text of damaged data begins with the word that is
/// searched here.
fn storage_error(reason: String) -> FatalNodeError {
    let code = if reason.contains("corrupt ") { ErrorCode::Corrupt } else { ErrorCode::DiskFailed };
    FatalNodeError::Storage { code, reason }
}

impl FatalNodeError {
    #[must_use]
    pub fn is_temporary(&self) -> bool {
        matches!(self, Self::Storage { code: ErrorCode::DiskFailed, .. })
    }
}

/// Returns if the realm's keys are wrapped for another key than this node has. It could never open them.
async fn wait_for_wrong_wrap_key(cluster: &Cluster, wrap_key: [u8; 32]) -> FatalNodeError {
    let mut states = cluster.states();
    let node = cluster.node_id();
    let is_wrong = states
        .wait_for(|state| state.key_wrap(node).is_some())
        .await
        .is_ok_and(|state| state.instance(node).is_some_and(|instance| instance.wrap_key != wrap_key));
    if !is_wrong {
        return std::future::pending().await;
    }
    let reason = "keys/wrap.key is damaged: it does not open the realm's keys".to_owned();
    FatalNodeError::Storage { code: ErrorCode::Corrupt, reason }
}

async fn switch_to_standby(cluster: &Cluster) {
    match cluster.switch_before_stop().await {
        Ok(Some(voter)) => tracing::info!(%voter, "switched to the standby; this node is the standby now"),
        Ok(None) => {}
        Err(error) => {
            tracing::error!(%error, "could not switch to the standby; resets may fail until this node runs again")
        }
    }
}

/// Returns at the first SIGTERM or SIGINT after this call.
pub fn stop_signal() -> io::Result<impl Future<Output = &'static str> + Send> {
    let mut terminate = signal(SignalKind::terminate())?;
    let mut interrupt = signal(SignalKind::interrupt())?;
    Ok(async move {
        tokio::select! {
            _ = terminate.recv() => "SIGTERM",
            _ = interrupt.recv() => "SIGINT",
        }
    })
}

impl Node {
    /// Runs until the signal and then stops in order, or until a part fails.
    ///
    /// # Errors
    /// Returns the first failure.
    pub async fn run_until(
        mut self,
        signal: impl Future<Output = &'static str>,
    ) -> Result<(), FatalNodeError> {
        let mut phase = self.cluster.phase();
        let failure = tokio::select! {
            name = signal => {
                tracing::info!(signal = name, "the node stops");
                None
            }
            error = wait_for_wrong_wrap_key(&self.cluster, self.wrap_key) => Some(error),
            result = self.tasks.join_next() => Some(FatalNodeError::Task(match result {
                Some(Ok(name)) => name.to_owned(),
                Some(Err(error)) => error.to_string(),
                None => "everything".to_owned(),
            })),
            result = phase.wait_for(|phase| *phase != MemberPhase::Running) => Some(match result.map(|phase| *phase) {
                Ok(MemberPhase::Removed) => FatalNodeError::Removed,
                Ok(MemberPhase::Outdated) => FatalNodeError::Outdated,
                Ok(MemberPhase::Superseded) => FatalNodeError::Superseded(self.cluster.supersession()),
                Ok(MemberPhase::ProgramTooOld) => FatalNodeError::ProgramTooOld,
                Ok(MemberPhase::Diverged) => FatalNodeError::Diverged { evidence_dir: self.data.evidence_dir() },
                _ => self.cluster.storage_failure().map_or_else(|| FatalNodeError::Task("Raft".to_owned()), storage_error),
            }),
        };
        if let Some(failure) = &failure {
            tracing::error!(failed = %failure, "the node stops");
        }
        if let Some(evidence) = self.cluster.evidence() {
            match evidence::save(&self.data, &evidence) {
                Ok(folder) => {
                    tracing::error!(folder = %folder.display(), "saved the evidence of the divergence; keep this folder")
                }
                Err(error) => tracing::error!(%error, "cannot save the evidence of the divergence"),
            }
        }
        self.health.start_draining();
        if failure.is_none() {
            if !self.drain.is_zero() {
                tracing::info!(
                    drain = ?self.drain,
                    "the node reports itself as not ready, and keeps serving until load balancers have noticed"
                );
            }
            // DMZ nodes need the next voter before this one closes its gateway.
            tokio::join!(switch_to_standby(&self.cluster), tokio::time::sleep(self.drain));
            self.extensions.drain().await;
            // These requests are open at another node, so they are not among this node's tasks.
            if timeout(OPEN_REQUESTS_TIMEOUT, self.cluster.close_gateway()).await.is_err() {
                tracing::warn!("interrupted some requests that came through nodes in the perimeter");
            }
        }
        self.stop().await;
        failure.map_or(Ok(()), Err)
    }

    /// Stops in order.
    pub async fn stop(mut self) {
        self.health.start_draining();
        let status = self.cluster.status();
        if status.leader == Some(status.node) && status.quorum && status.members.len() > 1 {
            let actor = Actor::LocalOperator(status.node);
            match timeout(LEADER_TRANSFER_TIMEOUT, self.cluster.transfer_leader(None, actor)).await {
                Ok(Ok(leader)) => tracing::info!(%leader, "transferred leadership"),
                Ok(Err(error)) => tracing::warn!(%error, "could not transfer leadership"),
                Err(_) => tracing::warn!("could not transfer leadership in time"),
            }
        }
        self.shutdown.stop();
        let result =
            timeout(OPEN_REQUESTS_TIMEOUT, async { while self.tasks.join_next().await.is_some() {} }).await;
        if result.is_err() {
            tracing::warn!("interrupted some requests that did not end in time");
            self.tasks.shutdown().await;
        }
        self.wait_for_open_tickets().await;
        self.cluster.halt().await;
        tracing::info!("the node has stopped");
    }

    /// Commits the outcomes of the tickets that this node is still working on.
    async fn wait_for_open_tickets(&self) {
        if *self.cluster.phase().borrow() != MemberPhase::Running {
            return;
        }
        let node = self.cluster.node_id();
        let is_open = |ticket: &Ticket| ticket.node == node && ticket.state == TicketState::Open;
        let mut states = self.cluster.states();
        let all_closed = states.wait_for(|state| !state.tickets().any(is_open));
        if timeout(DETACHED_WORK_TIMEOUT, all_closed).await.is_err() {
            tracing::warn!(
                "could not record how some directory changes ended; the audit will show them as unknown"
            );
        }
    }
}
