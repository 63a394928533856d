//! Planted bugs, which test that the simulation notices such a bug. Each is in the crate whose bug it imitates, behind a feature that
//! only this crate enables, or in the simulation.

use crate::people;
use passquorum_domain::planted as domain;
use passquorum_raft::planted as raft;
use passquorum_storage::planted as storage;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Plant {
    /// The simulated domain controller accepts the mirror's writes without comparing the fence.
    MirrorWithoutFence,
    /// A voter leaves out an entry when another node copies its history.
    CopySkipsEntry,
    Storage(storage::Plant),
    Domain(domain::Plant),
    Raft(raft::Plant),
    /// A bug in the ports of the sites.
    People(people::Plant),
}

impl Plant {
    pub const ALL: [(&'static str, Self); 32] = [
        ("ack-before-flush", Self::Storage(storage::Plant::AckBeforeFlush)),
        ("mirror-without-fence", Self::MirrorWithoutFence),
        ("skip-vote-flush", Self::Storage(storage::Plant::SkipVoteFlush)),
        ("lose-log-tail", Self::Storage(storage::Plant::LoseLogTail)),
        ("snapshot-without-membership", Self::Storage(storage::Plant::SnapshotWithoutMembership)),
        ("apply-reads-clock", Self::Domain(domain::Plant::ApplyReadsClock)),
        ("no-request-dedup", Self::Domain(domain::Plant::NoRequestDedup)),
        ("replay-ticket", Self::Domain(domain::Plant::ReplayTicket)),
        ("reuse-code", Self::Domain(domain::Plant::ReuseCode)),
        ("reuse-passcode", Self::Domain(domain::Plant::ReusePasscode)),
        ("endless-codes", Self::Domain(domain::Plant::EndlessCodes)),
        ("reuse-app-code", Self::Domain(domain::Plant::ReuseAppCode)),
        ("reuse-recovery-code", Self::Domain(domain::Plant::ReuseRecoveryCode)),
        ("repeat-exchange", Self::Domain(domain::Plant::RepeatExchange)),
        ("answer-again", Self::Domain(domain::Plant::AnswerAgain)),
        ("approve-own-task", Self::Domain(domain::Plant::ApproveOwnTask)),
        ("bulk-skips-user", Self::Domain(domain::Plant::BulkSkipsUser)),
        ("keep-erased-notes", Self::Domain(domain::Plant::KeepErasedNotes)),
        ("copy-skips-entry", Self::CopySkipsEntry),
        ("forget-passwords", Self::People(people::Plant::ForgetPasswords)),
        ("challenge-of-any-run", Self::People(people::Plant::ChallengeOfAnyRun)),
        ("count-after-check", Self::People(people::Plant::CountAfterCheck)),
        ("reset-by-name", Self::People(people::Plant::ResetByName)),
        ("code-of-any-run", Self::People(people::Plant::CodeOfAnyRun)),
        ("any-code", Self::People(people::Plant::AnyCode)),
        ("lose-mail", Self::People(people::Plant::LoseMail)),
        ("send-unclaimed", Self::People(people::Plant::SendUnclaimed)),
        ("forget-ends", Self::People(people::Plant::ForgetEnds)),
        ("read-without-read-index", Self::Raft(raft::Plant::ReadWithoutReadIndex)),
        ("ignore-learner-role", Self::Raft(raft::Plant::IgnoreLearnerRole)),
        ("promote-learner", Self::Raft(raft::Plant::PromoteLearner)),
        ("vote-for-the-leaving", Self::Raft(raft::Plant::VoteForTheLeaving)),
    ];

    /// Finds a bug by its name.
    pub fn parse(text: &str) -> Result<Self, String> {
        let found = Self::ALL.iter().find(|(name, _)| *name == text).map(|(_, plant)| *plant);
        let names = || Self::ALL.map(|(name, _)| name).join(", ");
        found.ok_or_else(|| format!("one of {}", names()))
    }

    #[must_use]
    pub fn name(self) -> &'static str {
        Self::ALL.iter().find(|(_, plant)| *plant == self).map_or("", |(name, _)| name)
    }

    /// Plants the bug for this thread, and removes an earlier one.
    pub(crate) fn put(plant: Option<Self>) {
        let (mut storage, mut domain, mut raft) = (None, None, None);
        match plant {
            Some(Self::Storage(plant)) => storage = Some(plant),
            Some(Self::Domain(plant)) => domain = Some(plant),
            Some(Self::Raft(plant)) => raft = Some(plant),
            Some(Self::MirrorWithoutFence | Self::CopySkipsEntry | Self::People(_)) | None => {}
        }
        storage::set(storage);
        domain::set(domain);
        raft::set(raft);
    }
}
