//! Decides which member is wrong when state digests differ. The code is pure, so that tests can cover every case.
//!
//! Only voters count. If they differ at an index, the digest of a majority of all voters is right. Without a
//! majority, the leader's digest counts as right. If every voter has answered (two voters that differ), this is
//! decided at once. Otherwise it is decided only after several rounds, since a voter that is away for a moment could
//! still give a majority.

use crate::wire::digests::StateDigests;
use passquorum_domain::types::ids::NodeId;
use passquorum_storage::CellsDigest;
use std::collections::{BTreeMap, BTreeSet};

impl StateDigests {
    fn digest_at(&self, index: u64) -> Option<CellsDigest> {
        let mut all = self.checkpoints.iter().chain([&self.tip]);
        all.find(|checkpoint| checkpoint.index == index).map(|checkpoint| checkpoint.digest)
    }

    fn indexes(&self) -> BTreeSet<u64> {
        self.checkpoints.iter().chain([&self.tip]).map(|checkpoint| checkpoint.index).collect()
    }
}

/// A difference between this member and the majority.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct DigestMismatch {
    pub(crate) index: u64,
    pub(crate) ours: CellsDigest,
    pub(crate) theirs: CellsDigest,
}

/// The result of a comparison.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct DigestVerdict {
    /// The highest index at which this member agrees with a majority of voters.
    pub(crate) agreed: Option<u64>,
    /// Voters that differ from this member while this member is right.
    pub(crate) others_wrong: BTreeSet<NodeId>,
    /// A difference for which there is no majority yet.
    pub(crate) undecided: Option<u64>,
    /// Set if this member is wrong.
    pub(crate) mismatch: Option<DigestMismatch>,
}

/// The digests of all members, as one of them knows them.
pub(crate) struct DigestComparison<'a> {
    pub(crate) local_node: NodeId,
    pub(crate) digests: &'a StateDigests,
    pub(crate) voters: &'a BTreeSet<NodeId>,
    pub(crate) leader: Option<NodeId>,
    /// The digests of the other members.
    pub(crate) reported: &'a BTreeMap<NodeId, StateDigests>,
    /// Whether to decide without the voters that have not answered.
    pub(crate) must_decide: bool,
}

impl DigestComparison<'_> {
    /// Compares this member with the voters at every common index, oldest first.
    pub(crate) fn evaluate(&self) -> DigestVerdict {
        let mut verdict = DigestVerdict::default();
        for index in self.digests.indexes() {
            let Some(ours) = self.digests.digest_at(index) else { continue };
            let mut ballots: BTreeMap<NodeId, CellsDigest> = BTreeMap::new();
            for (node, digests) in self.reported {
                if self.voters.contains(node) && digests.scheme == self.digests.scheme {
                    ballots.extend(digests.digest_at(index).map(|digest| (*node, digest)));
                }
            }
            if self.voters.contains(&self.local_node) {
                ballots.insert(self.local_node, ours);
            }
            self.evaluate_at(index, ours, &ballots, &mut verdict);
            if verdict.mismatch.is_some() {
                break;
            }
        }
        verdict
    }

    fn evaluate_at(
        &self,
        index: u64,
        ours: CellsDigest,
        ballots: &BTreeMap<NodeId, CellsDigest>,
        verdict: &mut DigestVerdict,
    ) {
        let votes = |digest: CellsDigest| ballots.values().filter(|ballot| **ballot == digest).count();
        let is_majority = |digest: &CellsDigest| votes(*digest) * 2 > self.voters.len();
        let others = || ballots.iter().filter(|(_, ballot)| **ballot != ours).map(|(node, _)| *node);
        if is_majority(&ours) {
            verdict.agreed = Some(index);
            verdict.others_wrong.extend(others());
            return;
        }
        if let Some(theirs) = ballots.values().copied().find(is_majority) {
            verdict.mismatch = Some(DigestMismatch { index, ours, theirs });
            return;
        }
        if others().next().is_none() {
            return;
        }
        let all_responded = ballots.len() == self.voters.len();
        let leader_digest = self.leader.and_then(|leader| ballots.get(&leader)).copied();
        match leader_digest {
            Some(theirs) if all_responded || self.must_decide => {
                if theirs == ours {
                    verdict.others_wrong.extend(others());
                } else {
                    verdict.mismatch = Some(DigestMismatch { index, ours, theirs });
                }
            }
            _ => verdict.undecided = verdict.undecided.or(Some(index)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::wire::digests::DigestCheckpoint;

    fn digest(number: u8) -> CellsDigest {
        let mut digest = CellsDigest::default();
        digest.add(b"number", &[number]);
        digest
    }

    fn digests_at(points: &[(u64, u8)]) -> StateDigests {
        let mut checkpoints: Vec<_> =
            points.iter().map(|(index, n)| DigestCheckpoint { index: *index, digest: digest(*n) }).collect();
        let tip = checkpoints.pop().unwrap();
        StateDigests { scheme: [1; 3], tip, checkpoints }
    }

    /// The verdict of each member that answers, with voters 1 to `voters` and leader 1.
    fn verdicts(voters: u64, timed_out: bool, members: &[(u64, &[(u64, u8)])]) -> Vec<DigestVerdict> {
        let voters: BTreeSet<_> = (1..=voters).map(NodeId).collect();
        let all: BTreeMap<_, _> =
            members.iter().map(|(node, points)| (NodeId(*node), digests_at(points))).collect();
        let judge = |own: &NodeId| {
            let mut heard = all.clone();
            let digests = heard.remove(own).unwrap();
            let leader = Some(NodeId(1));
            let court = DigestComparison {
                local_node: *own,
                digests: &digests,
                voters: &voters,
                leader,
                reported: &heard,
                must_decide: timed_out,
            };
            court.evaluate()
        };
        all.keys().map(judge).collect()
    }

    fn wrong(verdicts: &[DigestVerdict]) -> Vec<Option<u64>> {
        verdicts.iter().map(|verdict| verdict.mismatch.map(|finding| finding.index)).collect()
    }

    #[test]
    fn equal_members_agree_at_the_highest_index_that_a_majority_shares() {
        let found = verdicts(
            3,
            true,
            &[(1, &[(256, 1), (512, 2), (600, 3)]), (2, &[(256, 1), (512, 2), (590, 7)]), (3, &[(100, 9)])],
        );
        assert_eq!(wrong(&found), [None; 3]);
        assert_eq!(found.iter().map(|v| v.agreed).collect::<Vec<_>>(), [Some(512), Some(512), None]);
        assert!(found.iter().all(|v| v.undecided.is_none() && v.others_wrong.is_empty()));
    }

    #[test]
    fn the_minority_leaves_also_when_it_leads() {
        let good: &[(u64, u8)] = &[(256, 1), (512, 2)];
        let bad: &[(u64, u8)] = &[(256, 1), (512, 9)];
        let found = verdicts(3, false, &[(1, good), (2, bad), (3, good)]);
        assert_eq!(wrong(&found), [None, Some(512), None]);
        assert_eq!(found[0].others_wrong, BTreeSet::from([NodeId(2)]));
        assert_eq!(wrong(&verdicts(3, false, &[(1, bad), (2, good), (3, good)])), [Some(512), None, None]);
    }

    #[test]
    fn a_difference_that_later_changes_hid_is_found() {
        let found = verdicts(
            3,
            false,
            &[(1, &[(256, 1), (512, 2)]), (2, &[(256, 9), (512, 2)]), (3, &[(256, 1), (512, 2)])],
        );
        assert_eq!(wrong(&found), [None, Some(256), None]);
    }

    #[test]
    fn of_two_that_differ_the_one_that_does_not_lead_leaves() {
        assert_eq!(wrong(&verdicts(2, false, &[(1, &[(256, 1)]), (2, &[(256, 2)])])), [None, Some(256)]);
    }

    #[test]
    fn a_voter_that_was_not_heard_is_waited_for_but_not_for_ever() {
        let members: &[(u64, &[(u64, u8)])] = &[(1, &[(256, 1)]), (2, &[(256, 2)])];
        let found = verdicts(3, false, members);
        assert_eq!(wrong(&found), [None; 2]);
        assert!(found.iter().all(|verdict| verdict.undecided == Some(256)));
        assert_eq!(wrong(&verdicts(3, true, members)), [None, Some(256)]);
    }

    #[test]
    fn only_voters_count_towards_a_verdict() {
        let good: &[(u64, u8)] = &[(256, 1)];
        let bad: &[(u64, u8)] = &[(256, 9)];
        let found = verdicts(2, true, &[(1, good), (2, good), (3, bad), (4, bad), (5, bad)]);
        assert_eq!(wrong(&found), [None, None, Some(256), Some(256), Some(256)]);
        assert!(found[0].others_wrong.is_empty(), "{:?}", found[0]);
    }

    #[test]
    fn digests_that_were_made_in_another_way_are_not_compared() {
        let voters: BTreeSet<_> = [NodeId(1), NodeId(2)].into();
        let newer = StateDigests { scheme: [2; 3], ..digests_at(&[(256, 2)]) };
        let heard = BTreeMap::from([(NodeId(1), newer)]);
        let court = DigestComparison {
            local_node: NodeId(2),
            digests: &digests_at(&[(256, 1)]),
            voters: &voters,
            leader: Some(NodeId(1)),
            reported: &heard,
            must_decide: true,
        };
        assert_eq!(court.evaluate(), DigestVerdict::default());
    }
}
