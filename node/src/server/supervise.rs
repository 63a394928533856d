//! Stops a node: in order after a signal, or with a clear error when a part fails.
//!
//! The order is: report not ready → keep serving until load balancers have noticed → let commands of workflows finish
//! → answer the open requests of nodes in the perimeter → transfer leadership → close the listeners and let open
//! requests end → commit the outcomes of this node's tickets → stop Raft → release the storage.

use crate::server::compose::Node;
use crate::server::evidence;
use passquorum_domain::ports::{Consensus as _, MembershipAdmin as _};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::ticket::{Ticket, TicketState};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::storage_engine::{JournalUnsupportedError, StorageEngine};
use passquorum_raft::{Cluster, MemberPhase};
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
        "this node was removed from the realm, and its id is never used again; empty its data directory and join again"
    )]
    Removed,
    /// The disk contains an old copy of the node's data.
    #[error("{}: {} {}", ErrorCode::OldDisk, ErrorCode::OldDisk.meaning(), ErrorCode::OldDisk.remedy())]
    Outdated,
    /// The node's state differs from the majority's.
    #[error(
        "{}: this node's state differs from the majority's, so the node has left the cluster for good; the evidence \
         is in {}; keep the data directory, remove the node, and join again with an empty directory",
        ErrorCode::Diverged,
        kept.display()
    )]
    Diverged { kept: PathBuf },
    #[error(
        "{}: {} {}",
        ErrorCode::ProgramTooOld,
        ErrorCode::ProgramTooOld.meaning(),
        ErrorCode::ProgramTooOld.remedy()
    )]
    ProgramTooOld,
    #[error(transparent)]
    Engine(#[from] JournalUnsupportedError),
    /// The disk refused an operation, or its data is damaged.
    #[error("{code}: {} ({why}) {}", code.meaning(), code.remedy())]
    Storage {
        code: ErrorCode,
        /// The error text of the storage.
        why: String,
    },
}

/// openraft passes on only the text of a storage error. The text of damaged data begins with the word that is
/// searched here.
fn storage_failed(why: String) -> FatalNodeError {
    let code = if why.contains("corrupt ") { ErrorCode::Corrupt } else { ErrorCode::DiskFailed };
    FatalNodeError::Storage { code, why }
}

impl FatalNodeError {
    #[must_use]
    pub fn is_temporary(&self) -> bool {
        matches!(self, Self::Storage { code: ErrorCode::DiskFailed, .. })
    }
}

/// Returns if the realm's feature level does not allow the chosen engine. A new node replays the realm's earlier levels, so the level
/// counts only once the node has applied its own admission, and while it has not moved its log.
async fn refused_engine(cluster: &Cluster, chosen: Option<StorageEngine>) -> JournalUnsupportedError {
    let mut states = cluster.states();
    let node = cluster.node();
    let level = states.wait_for(|state| state.instance(node).is_some()).await.map(|state| state.level());
    let is_in_use =
        cluster.status().members.iter().any(|member| member.id == node && member.engine == chosen);
    match level.ok().zip(chosen).map(|(level, engine)| engine.check(level)) {
        Some(Err(refusal)) if !is_in_use => refusal,
        _ => std::future::pending().await,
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
        let failed = tokio::select! {
            name = signal => {
                tracing::info!(signal = name, "the node stops");
                None
            }
            refused = refused_engine(&self.cluster, self.engine) => Some(refused.into()),
            ended = self.tasks.join_next() => Some(FatalNodeError::Task(match ended {
                Some(Ok(name)) => name.to_owned(),
                Some(Err(error)) => error.to_string(),
                None => "everything".to_owned(),
            })),
            ended = phase.wait_for(|phase| *phase != MemberPhase::Running) => Some(match ended.map(|phase| *phase) {
                Ok(MemberPhase::Removed) => FatalNodeError::Removed,
                Ok(MemberPhase::Outdated) => FatalNodeError::Outdated,
                Ok(MemberPhase::ProgramTooOld) => FatalNodeError::ProgramTooOld,
                Ok(MemberPhase::Diverged) => FatalNodeError::Diverged { kept: self.data.evidence() },
                _ => storage_failed(self.cluster.storage_failure().unwrap_or_default()),
            }),
        };
        if let Some(failed) = &failed {
            tracing::error!(%failed, "the node stops");
        }
        if let Some(evidence) = self.cluster.evidence() {
            match evidence::keep(&self.data, &evidence) {
                Ok(folder) => {
                    tracing::error!(folder = %folder.display(), "saved the evidence of the divergence; keep this folder")
                }
                Err(error) => tracing::error!(%error, "cannot save the evidence of the divergence"),
            }
        }
        self.health.drain();
        if failed.is_none() {
            if !self.drain.is_zero() {
                tracing::info!(
                    drain = ?self.drain,
                    "the node reports itself as not ready, and keeps serving until load balancers have noticed"
                );
                tokio::time::sleep(self.drain).await;
            }
            self.extensions.finish().await;
            // These requests are open at another node, so they are not among this node's tasks.
            if timeout(OPEN_REQUESTS_TIMEOUT, self.cluster.close_gateway()).await.is_err() {
                tracing::warn!("interrupted some requests that came through nodes in the perimeter");
            }
        }
        self.stop().await;
        failed.map_or(Ok(()), Err)
    }

    /// Stops in order.
    pub async fn stop(mut self) {
        self.health.drain();
        let status = self.cluster.status();
        if status.leader == Some(status.node) && status.quorum && status.members.len() > 1 {
            let actor = Actor::LocalOperator(status.node);
            match timeout(LEADER_TRANSFER_TIMEOUT, self.cluster.transfer_leader(None, actor)).await {
                Ok(Ok(leader)) => tracing::info!(%leader, "transferred leadership"),
                Ok(Err(error)) => tracing::warn!(%error, "could not transfer leadership"),
                Err(_) => tracing::warn!("could not transfer leadership in time"),
            }
        }
        self.stopper.stop();
        let ended =
            timeout(OPEN_REQUESTS_TIMEOUT, async { while self.tasks.join_next().await.is_some() {} }).await;
        if ended.is_err() {
            tracing::warn!("interrupted some requests that did not end in time");
            self.tasks.shutdown().await;
        }
        self.tell_outcomes().await;
        self.cluster.halt().await;
        tracing::info!("the node has stopped");
    }

    /// Commits the outcomes of the tickets that this node is still working on.
    async fn tell_outcomes(&self) {
        if *self.cluster.phase().borrow() != MemberPhase::Running {
            return;
        }
        let own = self.cluster.node();
        let is_open = |ticket: &Ticket| ticket.node == own && ticket.state == TicketState::Open;
        let mut states = self.cluster.states();
        let told = states.wait_for(|state| !state.tickets().any(is_open));
        if timeout(DETACHED_WORK_TIMEOUT, told).await.is_err() {
            tracing::warn!(
                "could not record how some directory changes ended; the audit will show them as unknown"
            );
        }
    }
}
