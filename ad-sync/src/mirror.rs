//! The mirror loop: the leading node keeps the storage container and the service connection points equal to the realm's
//! state.
//!
//! A node writes only while it leads, and only state that it has just read linearizably in its own term. The fence of
//! each write is that term and the state's log index. The loop writes nothing when the container already holds the
//! right document, except once in each term, to raise the fence above those of all former leaders. A higher fence in
//! the container means that another node leads, so this node steps back. After a write without an answer the loop reads
//! again. Such a write does no harm when it arrives late, since the fence that it expects is gone by then.
//!
//! The points are written after the container, and only when the container has a fence of this leader's term.
//!
//! So that the simulation can run it, the loop waits by tokio's clock only, reads the wall clock for time stamps only,
//! and uses no random numbers. It must not know Raft or LDAP.

mod observer;

pub use observer::MirrorRepair;

use observer::MirrorObserver;
use passquorum_domain::ports::{
    ChangeMarker, Clock, ConnectionPoints, ContainerError, Fence, LeaderRead, LeaderReads, Leadership,
    PointsError, ReadError, StorageContainer,
};
use passquorum_domain::projections::mirror::{MirrorDocument, has_same_projection};
use passquorum_domain::projections::points::{self, PointAction};
use passquorum_domain::state::RealmState;
use passquorum_domain::types::ids::NodeId;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::watch;

/// Opens the container and the points that the configuration names.
pub trait ContainerProvider: Send + Sync {
    /// The container, or `None` when the configuration names none.
    fn open_container(&self, state: &RealmState)
    -> Result<Option<Arc<dyn StorageContainer>>, ContainerError>;

    /// The service connection points of the container's domain, or `None` when it cannot have any.
    fn open_points(&self, _: &RealmState) -> Result<Option<Arc<dyn ConnectionPoints>>, PointsError> {
        Ok(None)
    }
}

/// How often the mirror acts without a change of the state.
#[derive(Debug, Clone, Copy)]
pub struct MirrorTiming {
    /// The pause after a first failure; it doubles with each further one.
    pub retry_min: Duration,
    /// The longest pause.
    pub retry_max: Duration,
    /// How often the mirror checks whether another writer has changed the container or the points.
    pub poll_interval: Duration,
    /// How often the mirror reads everything again, changed or not.
    pub recheck_interval: Duration,
}

impl Default for MirrorTiming {
    fn default() -> Self {
        Self {
            retry_min: Duration::from_secs(1),
            retry_max: Duration::from_secs(60),
            poll_interval: Duration::from_secs(5),
            recheck_interval: Duration::from_secs(60),
        }
    }
}

/// The status of the mirror on this node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "state", rename_all = "kebab-case")]
pub enum MirrorStatus {
    /// This node does not lead, or has only just become leader.
    Waiting,
    /// The configuration names no container.
    Off,
    /// The container shows this node's state.
    Current {
        /// The fence of the last write.
        fence: Fence,
    },
    /// A newer leader has written; this node has stepped back.
    SteppedBack {
        /// The fence that was found.
        found: Fence,
    },
    /// The container could not be read or written. The mirror will try again.
    Failing { error: String },
}

pub struct MirrorTask {
    pub node: NodeId,
    /// The present leader and term.
    pub leadership: watch::Receiver<Leadership>,
    /// The state after each applied batch.
    pub states: watch::Receiver<Arc<RealmState>>,
    /// The leader's own reads.
    pub reads: Arc<dyn LeaderReads>,
    pub containers: Arc<dyn ContainerProvider>,
    pub timing: MirrorTiming,
    /// For time stamps.
    pub clock: Arc<dyn Clock>,
    /// Publishes the container's status.
    pub status: watch::Sender<MirrorStatus>,
    /// Publishes the status of the service connection points.
    pub points_status: watch::Sender<MirrorStatus>,
}

/// The container and the points after the last round, with marks that change when another writer changes them.
#[derive(Default)]
struct MirrorCheckpoint {
    container: Option<(Arc<dyn StorageContainer>, ChangeMarker)>,
    points: Option<(Arc<dyn ConnectionPoints>, ChangeMarker)>,
}

impl MirrorTask {
    /// Runs until the cluster ends.
    pub async fn run(self) {
        self.run_reporting(|_| {}).await;
    }

    /// The same, and reports what others have written.
    pub async fn run_reporting(self, report: impl Fn(MirrorRepair) + Send + Sync) {
        let mut leadership = self.leadership.clone();
        loop {
            let term = leadership.borrow_and_update().term_of(self.node);
            let ended = match term {
                None => {
                    self.publish_status(MirrorStatus::Waiting, MirrorStatus::Waiting);
                    leadership.changed().await.is_err()
                }
                Some(term) => {
                    let term_ended = leadership.wait_for(|current| current.term_of(self.node) != Some(term));
                    let term_ended = async { term_ended.await.is_err() };
                    tokio::select! {
                        biased;
                        ended = term_ended => ended,
                        () = self.keep_up_to_date(term, MirrorObserver::new(&report)) => true,
                    }
                }
            };
            if ended {
                return;
            }
        }
    }

    /// Keeps the container and the points up to date for one term. Returns when the cluster ends. The caller drops this
    /// future as soon as the node stops leading.
    async fn keep_up_to_date(&self, term: u64, mut observer: MirrorObserver<'_>) {
        let mut states = self.states.clone();
        let mut backoff = self.timing.retry_min;
        loop {
            let mut checkpoint = MirrorCheckpoint::default();
            let mut failed = true;
            let mirrored = match self.reads.read_as_leader().await {
                Ok(read) if read.term == term => {
                    failed = !self.sync_once(&read, &mut checkpoint, &mut observer).await;
                    read.state
                }
                // The rollback has its own finding.
                Err(ReadError::RolledBack) => states.borrow().clone(),
                _ => {
                    self.publish_status(MirrorStatus::unconfirmed(), MirrorStatus::unconfirmed());
                    states.borrow().clone()
                }
            };
            let wait = if failed { backoff } else { self.timing.recheck_interval };
            backoff = if failed {
                backoff.saturating_mul(2).min(self.timing.retry_max)
            } else {
                self.timing.retry_min
            };
            tokio::select! {
                biased;
                changed = states.wait_for(|current| !has_same_projection(current, &mirrored)) => if changed.is_err() { return },
                () = tokio::time::sleep(wait) => {}
                () = self.wait_for_change(&checkpoint), if !failed => {}
            }
        }
    }

    /// Updates the container and the points to the state that was read. Returns whether both succeeded.
    async fn sync_once(
        &self,
        read: &LeaderRead,
        checkpoint: &mut MirrorCheckpoint,
        observer: &mut MirrorObserver<'_>,
    ) -> bool {
        observer.begin_round(&read.state);
        let status = self
            .update_container(read, checkpoint, observer)
            .await
            .unwrap_or_else(MirrorStatus::from_container_error);
        let points = match &status {
            MirrorStatus::Current { .. } => {
                observer.container_was_current = true;
                self.update_points(read, checkpoint, observer)
                    .await
                    .unwrap_or_else(MirrorStatus::from_points_error)
            }
            // An account that may not write the container may not write the points either.
            other => other.clone(),
        };
        let failed = |status: &MirrorStatus| matches!(status, MirrorStatus::Failing { .. });
        let done = !failed(&status) && !failed(&points);
        self.publish_status(status, points);
        done
    }

    /// Updates the container to the state that was read.
    async fn update_container(
        &self,
        read: &LeaderRead,
        checkpoint: &mut MirrorCheckpoint,
        observer: &MirrorObserver<'_>,
    ) -> Result<MirrorStatus, ContainerError> {
        let projection = MirrorDocument::from_state(&read.state, self.node);
        let (Some(container), Some(projection)) = (self.containers.open_container(&read.state)?, projection)
        else {
            return Ok(MirrorStatus::Off);
        };
        let document = projection.to_document();
        let fence = Fence { term: read.term, index: read.index };
        // The mark is read before the content, so that the next check notices a change in between.
        let marker = container.change_marker().await?;
        let content = container.read().await?;
        checkpoint.container = Some((Arc::clone(&container), marker));
        let expected = content.as_ref().map(|content| content.fence);
        if let Some(content) = content
            .as_ref()
            .filter(|content| content.fence.term == fence.term && content.document == document)
        {
            return Ok(MirrorStatus::Current { fence: content.fence });
        }
        container.compare_and_swap(expected, fence, &document).await?;
        observer.record_container_write(content.as_ref());
        tracing::info!(fence = %fence, bytes = document.as_bytes().len(), "updated the realm's mirror in the directory");
        Ok(MirrorStatus::Current { fence })
    }

    /// Updates the points to the state that was read.
    async fn update_points(
        &self,
        read: &LeaderRead,
        checkpoint: &mut MirrorCheckpoint,
        observer: &mut MirrorObserver<'_>,
    ) -> Result<MirrorStatus, PointsError> {
        let (Some(realm), Some(points)) = (read.state.realm(), self.containers.open_points(&read.state)?)
        else {
            return Ok(MirrorStatus::Off);
        };
        let fence = Fence { term: read.term, index: read.index };
        let marker = points.change_marker().await?;
        let found = points.list().await?;
        checkpoint.points = Some((Arc::clone(&points), marker));
        let desired = points::desired_points(&read.state);
        let mut too_long = None;
        for step in points::plan_actions(realm.id, desired, &found, fence, self.clock.now())? {
            match step {
                PointAction::Publish { existing, point, stamp } => {
                    points.publish(existing, &point, stamp, fence).await?;
                    observer.record_point_write(existing, &point);
                    tracing::info!(node = %point.node, url = point.url, "wrote the service connection point of a node");
                }
                PointAction::Withdraw(point) => {
                    points.remove(point).await?;
                    observer.record_point_removal(point);
                    tracing::info!(dn = %point.dn, "removed the service connection point of a node that left");
                }
                PointAction::GiveUp(node) => too_long = Some(PointsError::TooLong { node }),
            }
        }
        observer.points_were_current = true;
        if let Some(error) = too_long {
            return Err(error);
        }
        Ok(MirrorStatus::Current { fence })
    }

    /// Waits until a mark has changed or cannot be read. A write of this node changes the mark too, which costs one
    /// more round without a write.
    async fn wait_for_change(&self, checkpoint: &MirrorCheckpoint) {
        loop {
            tokio::time::sleep(self.timing.poll_interval).await;
            if let Some((container, marker)) = &checkpoint.container
                && container.change_marker().await.ok() != Some(*marker)
            {
                return;
            }
            if let Some((points, marker)) = &checkpoint.points
                && points.change_marker().await.ok() != Some(*marker)
            {
                return;
            }
        }
    }

    fn publish_status(&self, status: MirrorStatus, points: MirrorStatus) {
        let log = |target: &str, status: MirrorStatus| match status {
            MirrorStatus::Failing { error } => {
                tracing::warn!(error, "cannot write {target} to the directory now")
            }
            MirrorStatus::SteppedBack { found } => {
                tracing::warn!(%found, "a newer leader has written {target}; this node stops writing it");
            }
            MirrorStatus::Waiting | MirrorStatus::Off | MirrorStatus::Current { .. } => {}
        };
        let replace = |sender: &watch::Sender<MirrorStatus>, status: MirrorStatus| {
            sender.send_if_modified(|current| std::mem::replace(current, status.clone()) != *current)
        };
        if replace(&self.status, status.clone()) {
            log("the storage container", status);
        }
        if replace(&self.points_status, points.clone()) {
            log("the service connection points", points);
        }
    }
}

impl fmt::Display for MirrorStatus {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Waiting => f.write_str("written by the leader"),
            Self::Off => f.write_str("off"),
            Self::Current { fence } => write!(f, "current under fence {fence}"),
            Self::SteppedBack { found } => write!(f, "a newer leader has written under fence {found}"),
            Self::Failing { error } => write!(f, "FAILING: {error}"),
        }
    }
}

impl MirrorStatus {
    fn from_container_error(error: ContainerError) -> Self {
        match error {
            ContainerError::Stale { found, .. } => Self::SteppedBack { found },
            error => Self::Failing { error: error.to_string() },
        }
    }

    fn from_points_error(error: PointsError) -> Self {
        match error {
            PointsError::Stale { found, .. } => Self::SteppedBack { found },
            error => Self::Failing { error: error.to_string() },
        }
    }

    fn unconfirmed() -> Self {
        Self::Failing { error: "no quorum confirms that this node leads".to_owned() }
    }
}
