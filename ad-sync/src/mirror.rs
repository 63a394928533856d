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

use passquorum_domain::ports::{
    ChangeMarker, Clock, ConnectionPoints, ContainerError, Fence, LeaderRead, LeaderReads, Leadership,
    PointsError, StorageContainer,
};
use passquorum_domain::projections::mirror::{MirrorDocument, shows_the_same};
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
    fn container(&self, state: &RealmState) -> Result<Option<Arc<dyn StorageContainer>>, ContainerError>;

    /// The service connection points of the container's domain, or `None` when it cannot have any.
    fn points(&self, _: &RealmState) -> Result<Option<Arc<dyn ConnectionPoints>>, PointsError> {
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
    pub poll: Duration,
    /// How often the mirror reads everything again, changed or not.
    pub recheck: Duration,
}

impl Default for MirrorTiming {
    fn default() -> Self {
        Self {
            retry_min: Duration::from_secs(1),
            retry_max: Duration::from_secs(60),
            poll: Duration::from_secs(5),
            recheck: Duration::from_secs(60),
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
    pub points: watch::Sender<MirrorStatus>,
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
        let mut leadership = self.leadership.clone();
        loop {
            let term = leadership.borrow_and_update().term_of(self.node);
            let ended = match term {
                None => {
                    self.report(MirrorStatus::Waiting, MirrorStatus::Waiting);
                    leadership.changed().await.is_err()
                }
                Some(term) => {
                    let over = leadership.wait_for(|now| now.term_of(self.node) != Some(term));
                    let over = async { over.await.is_err() };
                    tokio::select! {
                        biased;
                        ended = over => ended,
                        () = self.keep_up_to_date(term) => true,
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
    async fn keep_up_to_date(&self, term: u64) {
        let mut states = self.states.clone();
        let mut pause = self.timing.retry_min;
        loop {
            let mut checked = MirrorCheckpoint::default();
            let mut failed = true;
            let shown = match self.reads.read_as_leader().await {
                Ok(read) if read.term == term => {
                    failed = !self.round(&read, &mut checked).await;
                    read.state
                }
                _ => {
                    self.report(MirrorStatus::unconfirmed(), MirrorStatus::unconfirmed());
                    states.borrow().clone()
                }
            };
            let wait = if failed { pause } else { self.timing.recheck };
            pause = if failed {
                pause.saturating_mul(2).min(self.timing.retry_max)
            } else {
                self.timing.retry_min
            };
            tokio::select! {
                biased;
                changed = states.wait_for(|now| !shows_the_same(now, &shown)) => if changed.is_err() { return },
                () = tokio::time::sleep(wait) => {}
                () = self.until_changed(&checked), if !failed => {}
            }
        }
    }

    /// Updates the container and the points to the state that was read. Returns whether both succeeded.
    async fn round(&self, read: &LeaderRead, checked: &mut MirrorCheckpoint) -> bool {
        let status = self.update_container(read, checked).await.unwrap_or_else(MirrorStatus::of);
        let points = match &status {
            MirrorStatus::Current { .. } => {
                self.update_points(read, checked).await.unwrap_or_else(MirrorStatus::of_points)
            }
            // An account that may not write the container may not write the points either.
            other => other.clone(),
        };
        let failed = |status: &MirrorStatus| matches!(status, MirrorStatus::Failing { .. });
        let done = !failed(&status) && !failed(&points);
        self.report(status, points);
        done
    }

    /// Updates the container to the state that was read.
    async fn update_container(
        &self,
        read: &LeaderRead,
        checked: &mut MirrorCheckpoint,
    ) -> Result<MirrorStatus, ContainerError> {
        let projection = MirrorDocument::of(&read.state, self.node);
        let (Some(container), Some(projection)) = (self.containers.container(&read.state)?, projection)
        else {
            return Ok(MirrorStatus::Off);
        };
        let document = projection.to_document();
        let own = Fence { term: read.term, index: read.index };
        // The mark is read before the content, so that the next check notices a change in between.
        let mark = container.mark().await?;
        let held = container.read().await?;
        checked.container = Some((Arc::clone(&container), mark));
        let seen = held.as_ref().map(|held| held.fence);
        if let Some(held) = held.filter(|held| held.fence.term == own.term && held.document == document) {
            return Ok(MirrorStatus::Current { fence: held.fence });
        }
        container.swap(seen, own, &document).await?;
        tracing::info!(fence = %own, bytes = document.as_bytes().len(), "updated the realm's mirror in the directory");
        Ok(MirrorStatus::Current { fence: own })
    }

    /// Updates the points to the state that was read.
    async fn update_points(
        &self,
        read: &LeaderRead,
        checked: &mut MirrorCheckpoint,
    ) -> Result<MirrorStatus, PointsError> {
        let (Some(realm), Some(points)) = (read.state.realm(), self.containers.points(&read.state)?) else {
            return Ok(MirrorStatus::Off);
        };
        let own = Fence { term: read.term, index: read.index };
        let mark = points.mark().await?;
        let found = points.list().await?;
        checked.points = Some((Arc::clone(&points), mark));
        let wanted = points::wanted(&read.state);
        let mut without_room = None;
        for step in points::plan(realm.id, wanted, &found, own, self.clock.now())? {
            match step {
                PointAction::Publish { seen, point, stamp } => {
                    points.publish(seen, &point, stamp, own).await?;
                    tracing::info!(node = %point.node, url = point.url, "wrote the service connection point of a node");
                }
                PointAction::Withdraw(point) => {
                    points.remove(point).await?;
                    tracing::info!(dn = %point.dn, "removed the service connection point of a node that left");
                }
                PointAction::GiveUp(node) => without_room = Some(PointsError::TooLong { node }),
            }
        }
        if let Some(error) = without_room {
            return Err(error);
        }
        Ok(MirrorStatus::Current { fence: own })
    }

    /// Waits until a mark has changed or cannot be read. A write of this node changes the mark too, which costs one
    /// more round without a write.
    async fn until_changed(&self, checked: &MirrorCheckpoint) {
        loop {
            tokio::time::sleep(self.timing.poll).await;
            if let Some((container, mark)) = &checked.container
                && container.mark().await.ok() != Some(*mark)
            {
                return;
            }
            if let Some((points, mark)) = &checked.points
                && points.mark().await.ok() != Some(*mark)
            {
                return;
            }
        }
    }

    fn report(&self, status: MirrorStatus, points: MirrorStatus) {
        let log = |what: &str, status: MirrorStatus| match status {
            MirrorStatus::Failing { error } => {
                tracing::warn!(error, "cannot write {what} to the directory now")
            }
            MirrorStatus::SteppedBack { found } => {
                tracing::warn!(%found, "a newer leader has written {what}; this node stops writing it");
            }
            MirrorStatus::Waiting | MirrorStatus::Off | MirrorStatus::Current { .. } => {}
        };
        let replace = |sender: &watch::Sender<MirrorStatus>, status: MirrorStatus| {
            sender.send_if_modified(|shown| std::mem::replace(shown, status.clone()) != *shown)
        };
        if replace(&self.status, status.clone()) {
            log("the storage container", status);
        }
        if replace(&self.points, points.clone()) {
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
    fn of(error: ContainerError) -> Self {
        match error {
            ContainerError::Stale { found, .. } => Self::SteppedBack { found },
            error => Self::Failing { error: error.to_string() },
        }
    }

    fn of_points(error: PointsError) -> Self {
        match error {
            PointsError::Stale { found, .. } => Self::SteppedBack { found },
            error => Self::Failing { error: error.to_string() },
        }
    }

    fn unconfirmed() -> Self {
        Self::Failing { error: "no quorum confirms that this node leads".to_owned() }
    }
}
