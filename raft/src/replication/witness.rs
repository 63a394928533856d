//! Remembers the incarnations of the other members, and the most that each of them has confirmed to this one.
//!
//! The information is stored in memory before Raft acts on an answer, and on disk with the next durable write of the
//! log.

use crate::types::TypeConfig;
use crate::wire::incarnation::Incarnation;
use crate::wire::introduction::{HighWaterMark, IntroductionRefusal, IntroductionRequest};
use openraft::raft::{AppendEntriesRequest, AppendEntriesResponse};
use openraft::{LogId, Vote};
use passquorum_domain::types::ids::NodeId;
use passquorum_storage::codec::PayloadKind;
use passquorum_storage::{Durability, MemberRecords, StoreError};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

const PEERS_KIND: PayloadKind = PayloadKind::new(142, 1);
const PEERS_NAME: &str = "peers";

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
struct PeerRecord {
    incarnation: Option<Incarnation>,
    reach: HighWaterMark,
}

#[derive(Debug, Default)]
pub(crate) struct WitnessTable(Mutex<WitnessTableState>);

#[derive(Debug, Default)]
struct WitnessTableState {
    peers: BTreeMap<NodeId, PeerRecord>,
    unsaved: bool,
}

impl WitnessTable {
    /// Reads what was on disk when this member started.
    pub(crate) fn load(records: &MemberRecords) -> Result<Self, StoreError> {
        let peers = records.read(PEERS_KIND, PEERS_NAME)?.unwrap_or_default();
        Ok(Self(Mutex::new(WitnessTableState { peers, unsaved: false })))
    }

    /// Writes new information. The next durable write of the log includes it.
    pub(crate) fn save(&self, records: &MemberRecords) -> Result<(), StoreError> {
        let peers = {
            let mut book = self.book();
            if !std::mem::take(&mut book.unsaved) {
                return Ok(());
            }
            book.peers.clone()
        };
        records.write(PEERS_KIND, PEERS_NAME, &peers, Durability::Buffered)
    }

    fn book(&self) -> MutexGuard<'_, WitnessTableState> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Checks a member that introduces itself, and remembers its incarnation if there is no objection.
    pub(crate) fn recognise(
        &self,
        node: NodeId,
        introduction: &IntroductionRequest,
    ) -> Result<(), IntroductionRefusal> {
        let mut book = self.book();
        let memory = book.peers.entry(node).or_default();
        if memory.incarnation.is_some_and(|incarnation| !introduction.incarnations.follow(incarnation)) {
            return Err(IntroductionRefusal::IncarnationMismatch);
        }
        if introduction.reach < memory.reach {
            return Err(IntroductionRefusal::Behind);
        }
        memory.incarnation = introduction.incarnations.last();
        book.unsaved = true;
        Ok(())
    }

    /// Records the vote of a peer.
    pub(crate) fn voted(&self, node: NodeId, vote: &Vote<u64>) {
        self.reached(node, HighWaterMark { leader: *vote.leader_id(), log: None });
    }

    /// Records that a peer leads, and how far its log is committed. A leader reports only commits that are durable on
    /// its own disk.
    pub(crate) fn led(&self, node: NodeId, vote: Vote<u64>, commit: Option<LogId<u64>>) {
        self.reached(node, HighWaterMark { leader: *vote.leader_id(), log: commit });
    }

    /// Records a peer's answer to an append. Returns false if the peer lacks entries that it had confirmed to this
    /// very leader. Raft must not see such an answer, because openraft assumes that it cannot happen.
    pub(crate) fn appended(
        &self,
        node: NodeId,
        request: &AppendEntriesRequest<TypeConfig>,
        answer: &AppendEntriesResponse<u64>,
    ) -> bool {
        let leader = *request.vote.leader_id();
        let log = match answer {
            AppendEntriesResponse::Success => {
                request.entries.last().map_or(request.prev_log_id, |entry| Some(entry.log_id))
            }
            AppendEntriesResponse::PartialSuccess(log) => *log,
            AppendEntriesResponse::Conflict => {
                let known = self.book().peers.get(&node).map(|memory| memory.reach);
                return !known
                    .is_some_and(|known| known.leader == leader && known.log >= request.prev_log_id);
            }
            AppendEntriesResponse::HigherVote(_) => return true,
        };
        self.reached(node, HighWaterMark { leader, log });
        true
    }

    fn reached(&self, node: NodeId, reach: HighWaterMark) {
        let mut book = self.book();
        let memory = book.peers.entry(node).or_default();
        if reach > memory.reach {
            memory.reach = reach;
            book.unsaved = true;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::wire::incarnation::IncarnationHistory;
    use openraft::CommittedLeaderId;

    fn log(term: u64, index: u64) -> Option<LogId<u64>> {
        Some(LogId::new(CommittedLeaderId::new(term, 1), index))
    }

    fn introduce(
        witnesses: &WitnessTable,
        term: u64,
        log: Option<LogId<u64>>,
    ) -> Result<(), IntroductionRefusal> {
        let reach = HighWaterMark::of_disk(Some(Vote::new(term, 1)), log, None);
        witnesses
            .recognise(NodeId(2), &IntroductionRequest { incarnations: IncarnationHistory::default(), reach })
    }

    fn append(prev: Option<LogId<u64>>) -> AppendEntriesRequest<TypeConfig> {
        AppendEntriesRequest {
            vote: Vote::new_committed(3, 1),
            prev_log_id: prev,
            entries: Vec::new(),
            leader_commit: None,
        }
    }

    #[test]
    fn a_member_that_lacks_what_it_confirmed_is_recognised() {
        let all = WitnessTable::default();
        assert!(all.appended(NodeId(2), &append(log(3, 10)), &AppendEntriesResponse::Success));
        assert_eq!(introduce(&all, 3, log(3, 9)), Err(IntroductionRefusal::Behind), "its log is shorter");
        assert_eq!(introduce(&all, 2, log(3, 10)), Err(IntroductionRefusal::Behind), "its vote is older");
        assert_eq!(introduce(&all, 3, log(3, 10)), Ok(()));
        assert_eq!(introduce(&all, 3, log(3, 11)), Ok(()));
        assert_eq!(introduce(&all, 4, log(2, 5)), Ok(()), "a later leader may have cut its log");
        all.voted(NodeId(2), &Vote::new(5, 1));
        assert_eq!(introduce(&all, 4, log(3, 11)), Err(IntroductionRefusal::Behind), "it forgot a vote");
    }

    #[test]
    fn what_a_snapshot_holds_is_not_missing_from_a_log_that_ends_before_it() {
        let vote = Some(Vote::new(3, 1));
        let confirmed = HighWaterMark { leader: *Vote::new(3, 1).leader_id(), log: log(3, 10) };
        assert!(HighWaterMark::of_disk(vote, log(3, 7), log(3, 10)) >= confirmed);
        assert!(HighWaterMark::of_disk(vote, log(3, 10), log(3, 7)) >= confirmed);
        assert!(HighWaterMark::of_disk(vote, log(3, 7), log(3, 9)) < confirmed);
    }

    #[test]
    fn a_conflict_is_possible_only_where_nothing_was_confirmed_to_the_same_leader() {
        let all = WitnessTable::default();
        let conflict = AppendEntriesResponse::Conflict;
        assert!(all.appended(NodeId(2), &append(log(3, 10)), &conflict));
        assert!(all.appended(NodeId(2), &append(log(2, 7)), &AppendEntriesResponse::Success));
        assert!(
            all.appended(NodeId(2), &append(log(3, 10)), &conflict),
            "openraft searches between 7 and 10"
        );
        assert!(!all.appended(NodeId(2), &append(log(2, 7)), &conflict));
    }
}
