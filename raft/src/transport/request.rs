//! The table of the peer protocol: every kind of request, which roles may send and receive it, and its largest size.

use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::health_report::HealthMessage;

/// A request to a peer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum PeerRequestKind {
    /// Raft: entries, or a heartbeat.
    Append,
    Vote,
    /// Raft: starts or resumes a snapshot.
    SnapshotBegin,
    SnapshotChunk,
    /// Raft: installs the snapshot after it was sent.
    SnapshotInstall,
    /// Asks a voter to start an election now.
    Elect,
    Membership,
    /// Sends a command to the leader.
    Propose,
    /// Asks the leader for the log index that a linearizable read must have applied.
    ReadIndex,
    /// Asks for the leader's view of the cluster.
    Report,
    /// Asks whether the connection still works. The answer names the storage engine.
    Ping,
    /// Asks for the digests of the state and the time.
    Digests,
    /// Reports the sender's identity and how much its disk holds, before it takes part.
    Introduce,
    /// Notifies the receiver that its disk is an old copy.
    Expel,
    /// Asks a voter whether it has also lost contact with the leader.
    PreVote,
    /// Reports the sender's new address to a voter.
    Announce,
    /// Asks the leader for a new certificate for the sender, or confirms a phase of the CA's replacement.
    Renew,
    /// Reverses the connection for a DMZ node, which opens none itself. From now on that node sends the
    /// requests, and the voter that opened the connection answers.
    ReverseStream,
    /// Sends a step of a Self-Service user to a voter.
    Gateway,
    /// Asks which feature level the receiver's program supports. It uses its own connection.
    Level,
    /// Asks a voter for a part of its history.
    History,
    /// Asks for the lists of members.
    Members,
    /// Exchanges findings.
    Health,
    /// Sends a user's step to a node that reaches the directory.
    ForwardStep,
    /// Asks whether the receiver reaches some nodes.
    Reach,
    /// Asks a site learner how far it has come.
    Position,
}

/// The connection for a request. Large requests use a different one, so that they do not delay urgent ones.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum ConnectionClass {
    Raft,
    Snapshot,
    /// Everything that nodes request from the leader.
    Forward,
}

/// A group of roles in the table.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum AllowedRoles {
    Voters,
    /// Voters and site learners.
    KeyHolders,
    Dmz,
    Everyone,
}

impl AllowedRoles {
    fn contains(self, role: NodeRole) -> bool {
        match self {
            Self::Voters => role == NodeRole::Voter,
            Self::KeyHolders => role.holds_keys(),
            Self::Dmz => role == NodeRole::DmzLearner,
            Self::Everyone => true,
        }
    }
}

/// Whether a node may connect to another. No node may connect from the DMZ to the inside, and only voters may
/// connect into the DMZ.
pub(crate) fn may_dial(from: NodeRole, to: NodeRole) -> bool {
    match (from, to) {
        (NodeRole::DmzLearner, _) => false,
        (from, NodeRole::DmzLearner) => from == NodeRole::Voter,
        _ => true,
    }
}

const KIB: usize = 1024;

/// The largest encoded command.
pub(crate) const MAX_COMMAND_BYTES: usize = 1024 * KIB;
/// The size of a snapshot piece in one request.
pub(crate) const SNAPSHOT_CHUNK_BYTES: usize = 256 * KIB;
/// The largest step of a user: a form of the Self-Service site, which has its own limit, and the data around it.
pub const MAX_STEP_BYTES: usize = 80 * KIB;
/// The largest answer.
pub(crate) const MAX_RESPONSE_BYTES: usize = 1024 * KIB;

impl PeerRequestKind {
    /// The columns are: request, number on the wire, class, roles of the sender, roles of the receiver, largest
    /// payload in bytes. A site learner answers what a start or an election needs: it may not know of its promotion yet.
    const TABLE: [(Self, u8, ConnectionClass, AllowedRoles, AllowedRoles, usize); 26] = {
        use AllowedRoles::{Dmz, Everyone, KeyHolders, Voters};
        use ConnectionClass::{Forward, Raft, Snapshot};
        [
            (Self::Append, 1, Raft, Voters, Everyone, 8 * 1024 * KIB),
            (Self::Vote, 2, Raft, Voters, KeyHolders, 4 * KIB),
            (Self::SnapshotBegin, 3, Snapshot, Voters, Everyone, 1024 * KIB),
            (Self::SnapshotChunk, 4, Snapshot, Voters, Everyone, SNAPSHOT_CHUNK_BYTES + KIB),
            (Self::SnapshotInstall, 5, Snapshot, Voters, Everyone, 4 * KIB),
            (Self::Elect, 6, Forward, Voters, Voters, KIB),
            (Self::Membership, 7, Forward, Voters, Voters, 16 * KIB),
            (Self::Propose, 8, Forward, KeyHolders, Voters, MAX_COMMAND_BYTES),
            (Self::ReadIndex, 9, Forward, KeyHolders, Voters, KIB),
            (Self::Report, 10, Forward, Everyone, Voters, KIB),
            (Self::Ping, 11, Forward, Everyone, Everyone, 0),
            (Self::Digests, 12, Forward, Everyone, KeyHolders, KIB),
            (Self::Introduce, 13, Forward, Everyone, KeyHolders, 16 * KIB),
            (Self::Expel, 14, Forward, Voters, Everyone, KIB),
            (Self::PreVote, 15, Raft, Voters, KeyHolders, KIB),
            (Self::Announce, 16, Forward, KeyHolders, Voters, KIB),
            (Self::Renew, 17, Forward, Everyone, Voters, 16 * KIB),
            (Self::ReverseStream, 18, Forward, Voters, Dmz, 0),
            (Self::Gateway, 19, Forward, Dmz, Voters, MAX_STEP_BYTES),
            (Self::Level, 20, Forward, Voters, Everyone, 0),
            (Self::History, 21, Forward, KeyHolders, KeyHolders, KIB),
            (Self::Health, 22, Forward, Voters, Everyone, HealthMessage::MAX_BYTES),
            (Self::ForwardStep, 23, Forward, KeyHolders, KeyHolders, MAX_STEP_BYTES),
            (Self::Reach, 24, Forward, Voters, KeyHolders, 64 * KIB),
            // A voter that was rolled back may be a site learner to the node that it asks.
            (Self::Position, 25, Forward, KeyHolders, KeyHolders, KIB),
            (Self::Members, 34, Forward, Everyone, KeyHolders, KIB),
        ]
    };

    #[expect(clippy::expect_used, reason = "a test goes through every variant and finds it in the table")]
    fn row(self) -> &'static (Self, u8, ConnectionClass, AllowedRoles, AllowedRoles, usize) {
        Self::TABLE.iter().find(|row| row.0 == self).expect("every request has a row")
    }

    pub(crate) fn number(self) -> u8 {
        self.row().1
    }

    pub(crate) fn from_number(number: u8) -> Option<Self> {
        Self::TABLE.iter().find(|row| row.1 == number).map(|row| row.0)
    }

    /// The connection that it uses. A [`PeerRequestKind::Ping`] checks the connection on which it is sent.
    pub(crate) fn class(self) -> ConnectionClass {
        self.row().2
    }

    /// Whether a node with one role may send it to a node with another role.
    pub(crate) fn is_allowed(self, from: NodeRole, to: NodeRole) -> bool {
        let (_, _, _, senders, receivers, _) = self.row();
        senders.contains(from) && receivers.contains(to)
    }

    pub(crate) fn max_payload_bytes(self) -> usize {
        self.row().5
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    const ROLES: [NodeRole; 3] = [NodeRole::Voter, NodeRole::SiteLearner, NodeRole::DmzLearner];

    #[test]
    fn every_request_has_one_row_and_one_number() {
        let variants = [
            PeerRequestKind::Append,
            PeerRequestKind::Vote,
            PeerRequestKind::SnapshotBegin,
            PeerRequestKind::SnapshotChunk,
            PeerRequestKind::SnapshotInstall,
            PeerRequestKind::Elect,
            PeerRequestKind::Membership,
            PeerRequestKind::Propose,
            PeerRequestKind::ReadIndex,
            PeerRequestKind::Report,
            PeerRequestKind::Ping,
            PeerRequestKind::Digests,
            PeerRequestKind::Introduce,
            PeerRequestKind::Expel,
            PeerRequestKind::PreVote,
            PeerRequestKind::Announce,
            PeerRequestKind::Renew,
            PeerRequestKind::ReverseStream,
            PeerRequestKind::Gateway,
            PeerRequestKind::Level,
            PeerRequestKind::History,
            PeerRequestKind::Members,
            PeerRequestKind::Health,
            PeerRequestKind::ForwardStep,
            PeerRequestKind::Reach,
            PeerRequestKind::Position,
        ];
        assert_eq!(variants.len(), PeerRequestKind::TABLE.len());
        for request in variants {
            assert_eq!(PeerRequestKind::from_number(request.number()), Some(request));
        }
        assert_eq!(PeerRequestKind::from_number(0), None);
    }

    /// The requests that a node with one role may send to a node with another role.
    fn allowed(from: NodeRole, to: NodeRole) -> BTreeSet<PeerRequestKind> {
        PeerRequestKind::TABLE
            .iter()
            .map(|row| row.0)
            .filter(|request| request.is_allowed(from, to))
            .collect()
    }

    #[test]
    fn a_learner_may_neither_lead_nor_change_the_membership() {
        use PeerRequestKind::*;
        let of_site_learners = BTreeSet::from([
            Members,
            Propose,
            ReadIndex,
            Report,
            Ping,
            Digests,
            Introduce,
            Announce,
            Renew,
            History,
            ForwardStep,
            Position,
        ]);
        assert_eq!(allowed(NodeRole::SiteLearner, NodeRole::Voter), of_site_learners);
        let of_the_perimeter = BTreeSet::from([Members, Report, Ping, Digests, Introduce, Renew, Gateway]);
        assert_eq!(allowed(NodeRole::DmzLearner, NodeRole::Voter), of_the_perimeter);
        for learner in [NodeRole::SiteLearner, NodeRole::DmzLearner] {
            for other in [NodeRole::SiteLearner, NodeRole::DmzLearner] {
                let mut expected = BTreeSet::from([Ping]);
                if other.holds_keys() {
                    expected.extend([Digests, Introduce, Members]);
                    expected.extend(
                        [History, ForwardStep, Position].into_iter().filter(|_| learner.holds_keys()),
                    );
                }
                assert_eq!(allowed(learner, other), expected, "{learner} of {other}");
            }
        }
    }

    #[test]
    fn voter_requests_are_restricted_by_target_role() {
        use PeerRequestKind::*;
        let mut follow = BTreeSet::from([
            Append,
            SnapshotBegin,
            SnapshotChunk,
            SnapshotInstall,
            Ping,
            Expel,
            Level,
            Health,
            ForwardStep,
        ]);
        let for_role_changes =
            BTreeSet::from([Vote, PreVote, Digests, Introduce, History, Members, Reach, Position]);
        assert_eq!(allowed(NodeRole::Voter, NodeRole::SiteLearner), &follow | &for_role_changes);
        follow.remove(&ForwardStep);
        follow.insert(ReverseStream);
        assert_eq!(allowed(NodeRole::Voter, NodeRole::DmzLearner), follow);
        let of_voters = allowed(NodeRole::Voter, NodeRole::Voter);
        assert!(
            PeerRequestKind::TABLE
                .iter()
                .all(|row| of_voters.contains(&row.0) != matches!(row.0, ReverseStream | Gateway))
        );
    }

    #[test]
    fn dmz_streams_are_opened_only_by_voters() {
        for to in ROLES {
            assert!(!may_dial(NodeRole::DmzLearner, to));
            assert!(may_dial(NodeRole::Voter, to));
            assert_eq!(may_dial(NodeRole::SiteLearner, to), to != NodeRole::DmzLearner);
        }
    }
}
