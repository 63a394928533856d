//! The table of the peer protocol: every kind of request, which roles may send and receive it, and its largest size.

use passquorum_domain::state::instance::Role;

/// A request to a peer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Request {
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
    /// Asks the leader for a new certificate for the sender.
    Renew,
    /// Reverses the connection for a node in the perimeter, which opens none itself. From now on that node sends the
    /// requests, and the voter that opened the connection answers.
    Lend,
    /// Sends a step of a Self-Service user to a voter.
    Gateway,
    /// Asks which feature level the receiver's program supports. It uses its own connection.
    Level,
    /// Asks a voter for a part of its history.
    History,
}

/// The connection for a request. Large requests use a different one, so that they do not delay urgent ones.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Class {
    Raft,
    Snapshot,
    /// Everything that nodes request from the leader.
    Forward,
}

/// A group of roles in the table.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Roles {
    Voters,
    /// Voters and site learners.
    KeyHolders,
    Perimeter,
    Everyone,
}

impl Roles {
    fn hold(self, role: Role) -> bool {
        match self {
            Self::Voters => role == Role::Voter,
            Self::KeyHolders => role.holds_keys(),
            Self::Perimeter => role == Role::DmzLearner,
            Self::Everyone => true,
        }
    }
}

/// Whether a node may connect to another. No node may connect from the perimeter to the inside, and only voters may
/// connect into the perimeter.
pub(crate) fn may_dial(from: Role, to: Role) -> bool {
    match (from, to) {
        (Role::DmzLearner, _) => false,
        (from, Role::DmzLearner) => from == Role::Voter,
        _ => true,
    }
}

const KIB: usize = 1024;

/// The largest encoded command.
pub(crate) const MAX_COMMAND: usize = 1024 * KIB;
/// The size of a snapshot piece in one request.
pub(crate) const SNAPSHOT_CHUNK: usize = 256 * KIB;
/// The largest step of a user: a form of the Self-Service site, which has its own limit, and the data around it.
pub const MAX_STEP: usize = 80 * KIB;
/// The largest answer.
pub(crate) const MAX_ANSWER: usize = 1024 * KIB;

impl Request {
    /// The columns are: request, number on the wire, class, roles of the sender, roles of the receiver, largest
    /// payload in bytes.
    const TABLE: [(Self, u8, Class, Roles, Roles, usize); 21] = {
        use Class::{Forward, Raft, Snapshot};
        use Roles::{Everyone, KeyHolders, Perimeter, Voters};
        [
            (Self::Append, 1, Raft, Voters, Everyone, 8 * 1024 * KIB),
            (Self::Vote, 2, Raft, Voters, Voters, 4 * KIB),
            (Self::SnapshotBegin, 3, Snapshot, Voters, Everyone, 1024 * KIB),
            (Self::SnapshotChunk, 4, Snapshot, Voters, Everyone, SNAPSHOT_CHUNK + KIB),
            (Self::SnapshotInstall, 5, Snapshot, Voters, Everyone, 4 * KIB),
            (Self::Elect, 6, Forward, Voters, Voters, KIB),
            (Self::Membership, 7, Forward, Voters, Voters, 16 * KIB),
            (Self::Propose, 8, Forward, KeyHolders, Voters, MAX_COMMAND),
            (Self::ReadIndex, 9, Forward, KeyHolders, Voters, KIB),
            (Self::Report, 10, Forward, Everyone, Voters, KIB),
            (Self::Ping, 11, Forward, Everyone, Everyone, 0),
            (Self::Digests, 12, Forward, Everyone, Voters, KIB),
            (Self::Introduce, 13, Forward, Everyone, Voters, 16 * KIB),
            (Self::Expel, 14, Forward, Voters, Everyone, KIB),
            (Self::PreVote, 15, Raft, Voters, Voters, KIB),
            (Self::Announce, 16, Forward, KeyHolders, Voters, KIB),
            (Self::Renew, 17, Forward, Everyone, Voters, 16 * KIB),
            (Self::Lend, 18, Forward, Voters, Perimeter, 0),
            (Self::Gateway, 19, Forward, Perimeter, Voters, MAX_STEP),
            (Self::Level, 20, Forward, Voters, Everyone, 0),
            (Self::History, 21, Forward, KeyHolders, Voters, KIB),
        ]
    };

    #[expect(clippy::expect_used, reason = "a test goes through every variant and finds it in the table")]
    fn row(self) -> &'static (Self, u8, Class, Roles, Roles, usize) {
        Self::TABLE.iter().find(|row| row.0 == self).expect("every request has a row")
    }

    pub(crate) fn number(self) -> u8 {
        self.row().1
    }

    pub(crate) fn of(number: u8) -> Option<Self> {
        Self::TABLE.iter().find(|row| row.1 == number).map(|row| row.0)
    }

    /// The connection that it uses. A [`Request::Ping`] checks the connection on which it is sent.
    pub(crate) fn class(self) -> Class {
        self.row().2
    }

    /// Whether a node with one role may send it to a node with another role.
    pub(crate) fn may_pass(self, from: Role, to: Role) -> bool {
        let (_, _, _, senders, asked, _) = self.row();
        senders.hold(from) && asked.hold(to)
    }

    pub(crate) fn limit(self) -> usize {
        self.row().5
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    const ROLES: [Role; 3] = [Role::Voter, Role::SiteLearner, Role::DmzLearner];

    #[test]
    fn every_request_has_one_row_and_one_number() {
        let variants = [
            Request::Append,
            Request::Vote,
            Request::SnapshotBegin,
            Request::SnapshotChunk,
            Request::SnapshotInstall,
            Request::Elect,
            Request::Membership,
            Request::Propose,
            Request::ReadIndex,
            Request::Report,
            Request::Ping,
            Request::Digests,
            Request::Introduce,
            Request::Expel,
            Request::PreVote,
            Request::Announce,
            Request::Renew,
            Request::Lend,
            Request::Gateway,
            Request::Level,
            Request::History,
        ];
        assert_eq!(variants.len(), Request::TABLE.len());
        for request in variants {
            assert_eq!(Request::of(request.number()), Some(request));
        }
        assert_eq!(Request::of(0), None);
    }

    /// The requests that a node with one role may send to a node with another role.
    fn allowed(from: Role, to: Role) -> BTreeSet<Request> {
        Request::TABLE.iter().map(|row| row.0).filter(|request| request.may_pass(from, to)).collect()
    }

    #[test]
    fn a_learner_may_neither_lead_nor_change_the_membership() {
        use Request::*;
        let of_site_learners =
            BTreeSet::from([Propose, ReadIndex, Report, Ping, Digests, Introduce, Announce, Renew, History]);
        assert_eq!(allowed(Role::SiteLearner, Role::Voter), of_site_learners);
        let of_the_perimeter = BTreeSet::from([Report, Ping, Digests, Introduce, Renew, Gateway]);
        assert_eq!(allowed(Role::DmzLearner, Role::Voter), of_the_perimeter);
        for learner in [Role::SiteLearner, Role::DmzLearner] {
            for other in [Role::SiteLearner, Role::DmzLearner] {
                assert_eq!(allowed(learner, other), BTreeSet::from([Ping]), "{learner} of {other}");
            }
        }
    }

    #[test]
    fn a_voter_asks_learners_only_to_follow_or_leave_and_lends_to_the_perimeter() {
        use Request::*;
        let mut follow =
            BTreeSet::from([Append, SnapshotBegin, SnapshotChunk, SnapshotInstall, Ping, Expel, Level]);
        assert_eq!(allowed(Role::Voter, Role::SiteLearner), follow);
        follow.insert(Lend);
        assert_eq!(allowed(Role::Voter, Role::DmzLearner), follow);
        let of_voters = allowed(Role::Voter, Role::Voter);
        assert!(
            Request::TABLE.iter().all(|row| of_voters.contains(&row.0) != matches!(row.0, Lend | Gateway))
        );
    }

    #[test]
    fn no_stream_leads_out_of_the_perimeter_and_only_voters_open_one_into_it() {
        for to in ROLES {
            assert!(!may_dial(Role::DmzLearner, to));
            assert!(may_dial(Role::Voter, to));
            assert_eq!(may_dial(Role::SiteLearner, to), to != Role::DmzLearner);
        }
    }
}
