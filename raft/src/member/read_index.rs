//! Linearizable reads. The leader confirms its leadership and names a log index, and the reader waits until this node
//! has applied that entry. All waiting readers share one round, so the cost depends on the number of rounds and not
//! of reads. The number of waiting readers is limited; further ones are refused at once.

use crate::member::{LeaderLocation, Member};
use crate::planted::{self, RaftBug};
use crate::replication::state_machine::Replica;
use crate::transport::refuse::record_refusal;
use crate::transport::request::PeerRequestKind;
use crate::wire::{EmptyMessage, ReadIndexResponse};
use openraft::ReadPolicy;
use passquorum_domain::ports::{LeaderRead, ReadError};
use passquorum_domain::rate_limit::{LimitKind, RefusalCounters};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_storage::PublishedState;
use std::sync::atomic::Ordering;
use std::sync::{Arc, Weak};
use std::time::Duration;
use tokio::sync::mpsc::error::TrySendError;
use tokio::sync::{mpsc, oneshot};
use tokio::task::JoinSet;
use tokio::time::{Instant, timeout, timeout_at};

/// The time limit for one round to the leader before the next attempt.
const ROUND_TIMEOUT: Duration = Duration::from_secs(1);
/// The most readers that wait for a round.
const MAX_QUEUED_READS: usize = 8192;
/// If a round takes longer, the next one starts beside it. Otherwise a reader far from the quorum would wait for two rounds.
const OVERLAP_DELAY: Duration = Duration::from_millis(5);
const MAX_CONCURRENT_ROUNDS: usize = 8;

type PendingRead = oneshot::Sender<Result<Option<u64>, ReadError>>;

/// Where readers wait for the next round.
pub(crate) struct ReadQueue {
    waiters: mpsc::Sender<PendingRead>,
    refusals: Arc<RefusalCounters>,
}

/// The end of the queue where rounds are run.
pub(crate) struct ReadBatcher(mpsc::Receiver<PendingRead>);

pub(crate) fn channel(refusals: Arc<RefusalCounters>) -> (ReadQueue, ReadBatcher) {
    let (waiters, rounds) = mpsc::channel(MAX_QUEUED_READS);
    (ReadQueue { waiters, refusals }, ReadBatcher(rounds))
}

impl ReadQueue {
    /// Waits for the next round together with other readers.
    fn enqueue(&self) -> Result<oneshot::Receiver<Result<Option<u64>, ReadError>>, ReadError> {
        let (waiter, read_index) = oneshot::channel();
        match self.waiters.try_send(waiter) {
            Ok(()) => Ok(read_index),
            Err(TrySendError::Full(_)) => {
                record_refusal(&self.refusals, LimitKind::Reads);
                Err(ReadError::Busy)
            }
            Err(TrySendError::Closed(_)) => Err(ReadError::NoQuorum),
        }
    }
}

impl ReadBatcher {
    /// Runs rounds as long as the member lives. A reader that arrives during a round waits for the next one, because
    /// the round may have started before a write that the reader must see.
    pub(crate) async fn run(mut self, member: Weak<Member>) {
        let mut rounds = JoinSet::new();
        while let Some(first) = self.0.recv().await {
            let mut waiting = vec![first];
            while let Ok(next) = self.0.try_recv() {
                waiting.push(next);
            }
            waiting.retain(|waiter| !waiter.is_closed());
            if waiting.is_empty() {
                continue;
            }
            let Some(member) = member.upgrade() else { return };
            while rounds.try_join_next().is_some() {}
            rounds.spawn(async move {
                let read_index =
                    member.wait_for_read_index(Instant::now() + member.tuning.request_timeout).await;
                for waiter in waiting {
                    // The reader may have gone.
                    waiter.send(read_index).ok();
                }
            });
            if rounds.len() < MAX_CONCURRENT_ROUNDS {
                drop(timeout(OVERLAP_DELAY, rounds.join_next()).await);
            } else {
                rounds.join_next().await;
            }
        }
    }
}

impl Member {
    /// The state with everything that was acknowledged before this call.
    pub(crate) async fn read_linearizable(&self) -> Result<Arc<RealmState>, ReadError> {
        Ok(self.read_current().await?.machine.state())
    }

    /// Does the same, but only while this node leads. A node that has lost a term never leads it again. So if it
    /// leads the same term before and after the round, it led all the time, and the round was its own.
    pub(crate) async fn read_as_leader(&self) -> Result<LeaderRead, ReadError> {
        let term = self.leading_term().ok_or(ReadError::NoQuorum)?;
        let read = self.read_current().await?;
        let index = read.last_applied.map_or(0, |id| id.index);
        match self.leading_term() {
            Some(current) if current == term => Ok(LeaderRead { term, index, state: read.machine.state() }),
            _ => Err(ReadError::NoQuorum),
        }
    }

    async fn read_current(&self) -> Result<Arc<PublishedState<Replica>>, ReadError> {
        let current = self.catch_up().await;
        if self.is_rolled_back() { Err(ReadError::RolledBack) } else { current }
    }

    /// Waits until this node has applied all that the voters have committed.
    pub(crate) async fn catch_up(&self) -> Result<Arc<PublishedState<Replica>>, ReadError> {
        // A DMZ node sends whole steps to voters and never decides anything itself.
        if !self.integrity.is_serving() || !self.role().holds_keys() {
            return Err(ReadError::NoQuorum);
        }
        let deadline = Instant::now() + self.tuning.request_timeout;
        let read_index = timeout_at(deadline, self.reads.enqueue()?).await;
        let Ok(Ok(index)) = read_index else { return Err(ReadError::NoQuorum) };
        let index = index?;
        let mut published = self.published.clone();
        let applied = published.wait_for(|current| current.last_applied.map(|id| id.index) >= index);
        let Ok(Ok(current)) = timeout_at(deadline, applied).await else { return Err(ReadError::NoQuorum) };
        Ok(Arc::clone(&current))
    }

    async fn wait_for_read_index(&self, deadline: Instant) -> Result<Option<u64>, ReadError> {
        loop {
            match self.request_read_index().await {
                ReadIndexResponse::At(index) => return Ok(index),
                ReadIndexResponse::AtAfterRollback { index, accepted_at } => {
                    self.stop_behind_directory(accepted_at).await;
                    return Ok(index);
                }
                ReadIndexResponse::NotHere => {}
            }
            if !self.wait_to_retry(deadline).await {
                return Err(ReadError::NoQuorum);
            }
        }
    }

    async fn request_read_index(&self) -> ReadIndexResponse {
        match self.leader_location() {
            LeaderLocation::Local => self.read_index_as_leader().await,
            LeaderLocation::Unknown => ReadIndexResponse::NotHere,
            LeaderLocation::Remote { node, address } => {
                let response = self
                    .peer(node, address)
                    .send(PeerRequestKind::ReadIndex, &EmptyMessage, ROUND_TIMEOUT)
                    .await;
                response.unwrap_or(ReadIndexResponse::NotHere)
            }
        }
    }

    /// Answers a peer's request for a read index. It shares the rounds of this node's own readers.
    pub(crate) async fn read_index_for_peer(&self, role: NodeRole) -> ReadIndexResponse {
        // After a rollback, other voters still need reads to find the newer copy themselves.
        if !self.is_leader() || role != NodeRole::Voter && self.is_rolled_back() {
            return ReadIndexResponse::NotHere;
        }
        let Ok(read_index) = self.reads.enqueue() else { return ReadIndexResponse::NotHere };
        let Ok(Ok(Ok(index))) = timeout(ROUND_TIMEOUT, read_index).await else {
            return ReadIndexResponse::NotHere;
        };
        // Read first: a rollback that is accepted meanwhile must end the follower's stop too.
        let state = self.state();
        if state.level() >= FeatureLevel::TWELFTH && self.is_behind_directory() {
            ReadIndexResponse::AtAfterRollback { index, accepted_at: state.rollback_accepted_at() }
        } else {
            ReadIndexResponse::At(index)
        }
    }

    async fn read_index_as_leader(&self) -> ReadIndexResponse {
        if !self.is_leader() {
            return ReadIndexResponse::NotHere;
        }
        if planted::is_active(RaftBug::ReadWithoutReadIndex) {
            return ReadIndexResponse::At(self.published.borrow().last_applied.map(|id| id.index));
        }
        // To the followers a round counts as contact with the leader. A leader that stopped its heartbeats because of
        // its disk must not renew that contact only because clients read.
        if !self.has_quorum() || (self.is_disk_stalled.load(Ordering::SeqCst) && self.voters().len() > 1) {
            return ReadIndexResponse::NotHere;
        }
        match self.raft.get_read_log_id(ReadPolicy::ReadIndex).await {
            Ok((read, _applied)) => ReadIndexResponse::At(Some(read.index())),
            Err(error) => {
                tracing::debug!(%error, "leadership could not be confirmed for a read");
                ReadIndexResponse::NotHere
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::transport::refuse::tests::Hand;

    #[test]
    fn blocked_gate_refuses_readers_over_the_limit() {
        let refusals = RefusalCounters::new(Arc::new(Hand::default()));
        let (gate, mut rounds) = channel(Arc::clone(&refusals));
        let waiting: Vec<_> = (0..MAX_QUEUED_READS).map(|_| gate.enqueue().unwrap()).collect();
        assert_eq!(gate.enqueue().err(), Some(ReadError::Busy));
        assert_eq!(refusals.count(LimitKind::Reads), 1);
        drop(rounds.0.try_recv().unwrap());
        assert!(gate.enqueue().is_ok());
        drop(waiting);
    }
}
