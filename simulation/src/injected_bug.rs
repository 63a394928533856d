//! Planted bugs, which test that the simulation notices such a bug. Each is in the crate whose bug it imitates, behind a feature that
//! only this crate enables, or in the simulation.

use passquorum_domain::planted as domain;
use passquorum_raft::planted as raft;
use passquorum_storage::planted as storage;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum InjectedBug {
    /// The simulated domain controller accepts the mirror's writes without comparing the fence.
    MirrorWithoutFence,
    /// A voter leaves out an entry when another node copies its history.
    CopySkipsEntry,
    Storage(storage::StorageBug),
    Domain(domain::PlantedBug),
    Raft(raft::RaftBug),
    /// A bug in the ports of the sites.
    Sites(SitesBug),
}

impl InjectedBug {
    pub const ALL: [(&'static str, Self); 45] = [
        ("ack-before-flush", Self::Storage(storage::StorageBug::AckBeforeFlush)),
        ("mirror-without-fence", Self::MirrorWithoutFence),
        ("skip-vote-flush", Self::Storage(storage::StorageBug::SkipVoteFlush)),
        ("lose-log-tail", Self::Storage(storage::StorageBug::LoseLogTail)),
        ("snapshot-without-membership", Self::Storage(storage::StorageBug::SnapshotWithoutMembership)),
        ("apply-reads-clock", Self::Domain(domain::PlantedBug::ApplyReadsClock)),
        ("no-request-dedup", Self::Domain(domain::PlantedBug::NoRequestDedup)),
        ("replay-ticket", Self::Domain(domain::PlantedBug::ReplayTicket)),
        ("reuse-code", Self::Domain(domain::PlantedBug::ReuseCode)),
        ("reuse-passcode", Self::Domain(domain::PlantedBug::ReusePasscode)),
        ("endless-codes", Self::Domain(domain::PlantedBug::EndlessCodes)),
        ("reuse-app-code", Self::Domain(domain::PlantedBug::ReuseAppCode)),
        ("reuse-recovery-code", Self::Domain(domain::PlantedBug::ReuseRecoveryCode)),
        ("repeat-exchange", Self::Domain(domain::PlantedBug::RepeatExchange)),
        ("answer-again", Self::Domain(domain::PlantedBug::AnswerAgain)),
        ("approve-own-task", Self::Domain(domain::PlantedBug::ApproveOwnTask)),
        ("bulk-skips-user", Self::Domain(domain::PlantedBug::BulkSkipsUser)),
        ("keep-erased-notes", Self::Domain(domain::PlantedBug::KeepErasedNotes)),
        ("keep-revoked-proofs", Self::Domain(domain::PlantedBug::KeepRevokedProofs)),
        ("copy-skips-entry", Self::CopySkipsEntry),
        ("forget-passwords", Self::Sites(SitesBug::ForgetPasswords)),
        ("challenge-of-any-run", Self::Sites(SitesBug::ChallengeOfAnyRun)),
        ("count-after-check", Self::Sites(SitesBug::CountAfterCheck)),
        ("reset-by-name", Self::Sites(SitesBug::ResetByName)),
        ("code-of-any-run", Self::Sites(SitesBug::CodeOfAnyRun)),
        ("any-code", Self::Sites(SitesBug::AnyCode)),
        ("lose-mail", Self::Sites(SitesBug::LoseEmail)),
        ("send-unclaimed", Self::Sites(SitesBug::SendUnclaimed)),
        ("forget-ends", Self::Sites(SitesBug::ForgetEndedRuns)),
        ("panic-in-request", Self::Sites(SitesBug::PanicInRequest)),
        ("read-without-read-index", Self::Raft(raft::RaftBug::ReadWithoutReadIndex)),
        ("ignore-learner-role", Self::Raft(raft::RaftBug::IgnoreLearnerRole)),
        ("promote-learner", Self::Raft(raft::RaftBug::PromoteLearner)),
        ("stop-before-demotion", Self::Raft(raft::RaftBug::StopBeforeDemotion)),
        ("vote-for-the-leaving", Self::Raft(raft::RaftBug::PromoteLeavingNode)),
        ("forget-epoch-mark", Self::Raft(raft::RaftBug::ForgetEpochMark)),
        ("demote-keeps-vote", Self::Raft(raft::RaftBug::DemoteKeepsVote)),
        ("ignore-recovered-learner", Self::Raft(raft::RaftBug::IgnoreRecoveredLearner)),
        ("follow-leader-without-quorum", Self::Raft(raft::RaftBug::FollowLeaderWithoutQuorum)),
        ("forget-newer-copy", Self::Raft(raft::RaftBug::ForgetNewerCopy)),
        ("compare-only-index", Self::Raft(raft::RaftBug::CompareOnlyIndex)),
        ("prove-before-comparison", Self::Raft(raft::RaftBug::ProveBeforeComparison)),
        ("drop-ca-early", Self::Domain(domain::PlantedBug::DropCaEarly)),
        ("ignore-premise", Self::Domain(domain::PlantedBug::IgnorePremise)),
        ("go-on-after-refusal", Self::Domain(domain::PlantedBug::GoOnAfterRefusal)),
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
        let mut storage = None;
        let mut domain = None;
        let mut raft = None;
        match plant {
            Some(Self::Storage(plant)) => storage = Some(plant),
            Some(Self::Domain(plant)) => domain = Some(plant),
            Some(Self::Raft(plant)) => raft = Some(plant),
            Some(Self::MirrorWithoutFence | Self::CopySkipsEntry | Self::Sites(_)) | None => {}
        }
        storage::set(storage);
        domain::set(domain);
        raft::set(raft);
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SitesBug {
    /// An attempt is counted after the answer is checked.
    CountAfterCheck,
    /// A reset changes the account that has the name now, not the object that was found.
    ResetByName,
    /// A code by email is valid in every run of its user.
    CodeOfAnyRun,
    /// Any text is accepted as a code.
    AnyCode,
    /// An email that a server refused for now is reported as sent.
    LoseEmail,
    /// Emails are sent without a claim.
    SendUnclaimed,
    /// The realm does not remember that a run has ended.
    ForgetEndedRuns,
    /// The challenge for a passkey is the same in every run.
    ChallengeOfAnyRun,
    /// The realm confirms that it remembers a password, and does not.
    ForgetPasswords,
    /// A request panics while it opens a ticket.
    PanicInRequest,
}
