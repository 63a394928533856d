//! Checks invariants during a run. Each node reports every state and leader that it sees, and the first broken invariant is stored.

use crate::ca::FIRST_EPOCH;
use crate::invariant::commit_durable::NewCommit;
use crate::invariant::election_safety::ElectionSafetyChecker;
use crate::invariant::membership::RemovalChecker;
use crate::invariant::state_match::StateMatchChecker;
use crate::invariant::{InvariantError, membership};
use crate::trace::{Trace, TraceEventKind};
use passquorum_domain::types::ids::NodeId;
use passquorum_raft::{AppliedLogId, Cluster, Leadership, MemberProgress};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

#[derive(Default)]
pub struct InvariantMonitor(Mutex<MonitorState>);

#[derive(Default)]
struct MonitorState {
    broken: Option<InvariantError>,
    terms: ElectionSafetyChecker,
    /// By epoch: after a recovery, two logs have other entries at the same index.
    logs: BTreeMap<u32, LogCheckers>,
    leader: Option<NodeId>,
    ended: Vec<(NodeId, String)>,
    new_commit: Option<NewCommit>,
}

#[derive(Default)]
struct LogCheckers {
    leaders: ElectionSafetyChecker,
    states: StateMatchChecker,
    leavers: RemovalChecker,
    highest_applied: u64,
}

impl InvariantMonitor {
    /// The first broken invariant.
    #[must_use]
    pub fn broken(&self) -> Option<InvariantError> {
        self.seen().broken.clone()
    }

    /// Stores a broken invariant, unless there is an earlier one.
    pub fn breaks(&self, broken: InvariantError) {
        self.seen().broken.get_or_insert(broken);
    }

    /// The last known leader.
    #[must_use]
    pub fn leader(&self) -> Option<NodeId> {
        self.seen().leader
    }

    /// After a rollback of all voters, their terms and log positions are used a second time.
    pub(crate) fn forget_logs(&self) {
        let mut seen = self.seen();
        seen.terms = ElectionSafetyChecker::default();
        seen.logs.clear();
    }

    /// Records that a node's process ended by itself.
    pub fn ended(&self, node: NodeId, why: &str) {
        self.seen().ended.push((node, why.to_owned()));
    }

    /// Returns the processes that ended by themselves since the last call.
    #[must_use]
    pub fn take_ended(&self) -> Vec<(NodeId, String)> {
        std::mem::take(&mut self.seen().ended)
    }

    /// Returns the newest entry that was first applied since the last call.
    #[must_use]
    pub fn take_new_commit(&self) -> Option<NewCommit> {
        self.seen().new_commit.take()
    }

    /// Checks the report of a node. Returns the index and digest of a new state.
    fn observe(
        &self,
        node: NodeId,
        belief: Leadership,
        fresh: Option<&MemberProgress>,
    ) -> Option<(u64, u64)> {
        let mut seen = self.seen();
        let looked = seen.observe(node, belief, fresh);
        match looked {
            Ok(state) => state,
            Err(broken) => {
                seen.broken.get_or_insert(broken);
                None
            }
        }
    }

    fn seen(&self) -> MutexGuard<'_, MonitorState> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl MonitorState {
    fn observe(
        &mut self,
        node: NodeId,
        belief: Leadership,
        fresh: Option<&MemberProgress>,
    ) -> Result<Option<(u64, u64)>, InvariantError> {
        if belief.leader == Some(node) {
            self.leader = Some(node);
        }
        self.terms.observe_term(node, belief.term)?;
        let Some(progress) = fresh else { return Ok(None) };
        let log =
            self.logs.entry(progress.state.realm().map_or(FIRST_EPOCH, |realm| realm.epoch)).or_default();
        if let Some(AppliedLogId { term, leader, index }) = progress.applied {
            log.leaders.observe_entry(node, index, (term, leader))?;
            if index > log.highest_applied {
                log.highest_applied = index;
                self.new_commit = Some(NewCommit { index, voters: progress.voters.clone() });
            }
        }
        membership::check(node, belief, progress)?;
        log.leavers.observe(node, progress)?;
        log.states.observe(node, progress)
    }
}

/// Reports the states and leaders of a node as long as its process runs.
pub async fn follow(cluster: Arc<Cluster>, watch: Arc<InvariantMonitor>, trace: Arc<Trace>) {
    let node = passquorum_domain::ports::Consensus::node_id(cluster.as_ref());
    let mut states = cluster.states();
    let mut leadership = cluster.leadership();
    let mut led = None;
    let mut applied = None;
    let mut term = 0;
    loop {
        let current = *leadership.borrow_and_update();
        states.borrow_and_update();
        if current.term != term {
            term = current.term;
            trace.record(TraceEventKind::Term(node, term));
        }
        let leads = (current.leader == Some(node)).then_some(current.term);
        if leads != led {
            trace.record(match leads {
                Some(term) => TraceEventKind::BecameLeader(node, term),
                None => TraceEventKind::BecameFollower(node),
            });
            led = leads;
        }
        let progress = cluster.progress();
        let fresh = progress.applied != applied;
        applied = progress.applied;
        if let Some((index, digest)) = watch.observe(node, current, fresh.then_some(&progress)) {
            trace.record(TraceEventKind::Applied(node, index, digest));
        }
        let gone = tokio::select! {
            biased;
            changed = leadership.changed() => changed.is_err(),
            changed = states.changed() => changed.is_err(),
        };
        if gone {
            return;
        }
    }
}
