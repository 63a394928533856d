//! Remembers the incarnations of the other members, and the most that each of them has confirmed to this one.
//!
//! The information is stored in memory before Raft acts on an answer, and on disk with the next durable write of the
//! log.

use crate::wire::incarnation::Incarnation;
use crate::wire::introduction::{HighWaterMark, IntroductionRefusal, IntroductionRequest};
use passquorum_domain::types::ids::NodeId;
use passquorum_storage::codec::PayloadKind;
use passquorum_storage::raft_types::{LogId, Vote};
use passquorum_storage::{Durability, MemberRecords, StoreError};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Mutex, MutexGuard, PoisonError};

const PEERS_KIND: PayloadKind = PayloadKind::new(142, 1);
const PEERS_NAME: &str = "peers";

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
struct PeerRecord {
    incarnation: Option<Incarnation>,
    #[serde(rename = "reach")]
    high_water_mark: HighWaterMark,
}

#[derive(Debug, Default)]
pub(crate) struct WitnessTable(Mutex<WitnessTableState>);

#[derive(Debug, Default)]
struct WitnessTableState {
    peers: BTreeMap<NodeId, PeerRecord>,
    unsaved: bool,
    /// The peers that have shown an old disk since this member started.
    outdated: BTreeSet<NodeId>,
}

impl WitnessTable {
    /// Reads what was on disk when this member started.
    pub(crate) fn load(records: &MemberRecords) -> Result<Self, StoreError> {
        let peers = records.read(PEERS_KIND, PEERS_NAME)?.unwrap_or_default();
        Ok(Self(Mutex::new(WitnessTableState { peers, ..WitnessTableState::default() })))
    }

    /// The write of new information, if there is any. The next durable write of the log includes it.
    pub(crate) fn prepare_save(
        &self,
    ) -> Option<impl FnOnce(&MemberRecords) -> Result<(), StoreError> + use<>> {
        let mut state = self.lock();
        let peers = std::mem::take(&mut state.unsaved).then(|| state.peers.clone())?;
        Some(move |records: &MemberRecords| {
            records.write(PEERS_KIND, PEERS_NAME, &peers, Durability::Buffered)
        })
    }

    fn lock(&self) -> MutexGuard<'_, WitnessTableState> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Checks a member that introduces itself, and remembers its incarnation if there is no objection.
    pub(crate) fn check_introduction(
        &self,
        node: NodeId,
        introduction: &IntroductionRequest,
    ) -> Result<(), IntroductionRefusal> {
        let mut state = self.lock();
        let record = state.peers.entry(node).or_default();
        if record.incarnation.is_some_and(|incarnation| !introduction.incarnations.descends_from(incarnation))
        {
            state.outdated.insert(node);
            return Err(IntroductionRefusal::IncarnationMismatch);
        }
        if introduction.high_water_mark < record.high_water_mark {
            state.outdated.insert(node);
            return Err(IntroductionRefusal::Behind);
        }
        record.incarnation = introduction.incarnations.last();
        state.outdated.remove(&node);
        state.unsaved = true;
        Ok(())
    }

    pub(crate) fn outdated_peers(&self) -> BTreeSet<NodeId> {
        self.lock().outdated.clone()
    }

    /// Records the vote of a peer.
    pub(crate) fn record_vote(&self, node: NodeId, vote: &Vote) {
        self.raise_mark(node, HighWaterMark { leader: *vote.leader_id(), log: None });
    }

    /// Records that a peer leads, and how far its log is committed. A leader reports only commits that are durable on
    /// its own disk.
    pub(crate) fn record_leader(&self, node: NodeId, vote: Vote, commit: Option<LogId>) {
        self.raise_mark(node, HighWaterMark { leader: *vote.leader_id(), log: commit });
    }

    /// Records that a peer has this leader's log up to an entry.
    pub(crate) fn record_append(&self, node: NodeId, vote: Vote, log: Option<LogId>) {
        self.raise_mark(node, HighWaterMark { leader: vote.leader_id, log });
    }

    /// Whether a peer has confirmed an entry to this very leader.
    pub(crate) fn has_confirmed(&self, node: NodeId, vote: Vote, entry: Option<LogId>) -> bool {
        let known = self.lock().peers.get(&node).map(|record| record.high_water_mark);
        known.is_some_and(|known| known.leader == vote.leader_id && known.log >= entry)
    }

    pub(crate) fn mark_outdated(&self, node: NodeId) {
        self.lock().outdated.insert(node);
    }

    fn raise_mark(&self, node: NodeId, mark: HighWaterMark) {
        let mut state = self.lock();
        let record = state.peers.entry(node).or_default();
        if mark > record.high_water_mark {
            record.high_water_mark = mark;
            state.unsaved = true;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::wire::incarnation::IncarnationHistory;
    use passquorum_storage::raft_types::log_id;

    fn log(term: u64, index: u64) -> Option<LogId> {
        Some(log_id(term, 1, index))
    }

    fn introduce(witnesses: &WitnessTable, term: u64, log: Option<LogId>) -> Result<(), IntroductionRefusal> {
        let mark = HighWaterMark::from_disk(Some(Vote::new(term, 1)), log, None);
        witnesses.check_introduction(
            NodeId(2),
            &IntroductionRequest { incarnations: IncarnationHistory::default(), high_water_mark: mark },
        )
    }

    #[test]
    fn a_member_that_lacks_what_it_confirmed_is_recognised() {
        let all = WitnessTable::default();
        all.record_append(NodeId(2), Vote::new_committed(3, 1), log(3, 10));
        assert_eq!(introduce(&all, 3, log(3, 9)), Err(IntroductionRefusal::Behind), "its log is shorter");
        assert_eq!(introduce(&all, 2, log(3, 10)), Err(IntroductionRefusal::Behind), "its vote is older");
        assert_eq!(introduce(&all, 3, log(3, 10)), Ok(()));
        assert_eq!(introduce(&all, 3, log(3, 11)), Ok(()));
        assert_eq!(introduce(&all, 4, log(2, 5)), Ok(()), "a later leader may have cut its log");
        all.record_vote(NodeId(2), &Vote::new(5, 1));
        assert_eq!(introduce(&all, 4, log(3, 11)), Err(IntroductionRefusal::Behind), "it forgot a vote");
    }

    #[test]
    fn snapshot_entries_count_towards_a_shorter_log() {
        let vote = Some(Vote::new(3, 1));
        let confirmed = HighWaterMark { leader: *Vote::new(3, 1).leader_id(), log: log(3, 10) };
        assert!(HighWaterMark::from_disk(vote, log(3, 7), log(3, 10)) >= confirmed);
        assert!(HighWaterMark::from_disk(vote, log(3, 10), log(3, 7)) >= confirmed);
        assert!(HighWaterMark::from_disk(vote, log(3, 7), log(3, 9)) < confirmed);
    }

    #[test]
    fn a_confirmation_counts_only_for_its_leader_and_entries() {
        let all = WitnessTable::default();
        let leader = Vote::new_committed(3, 1);
        assert!(!all.has_confirmed(NodeId(2), leader, log(2, 7)));
        all.record_append(NodeId(2), leader, log(2, 7));
        assert!(all.has_confirmed(NodeId(2), leader, log(2, 7)));
        assert!(!all.has_confirmed(NodeId(2), leader, log(3, 10)));
        assert!(!all.has_confirmed(NodeId(2), Vote::new_committed(4, 1), log(2, 7)));
    }
}
