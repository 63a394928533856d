//! Planted bugs, which test that the simulation notices such a bug. Each is in the crate whose bug it imitates, behind a feature that
//! only this crate enables, or in the simulation.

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
    People(SitesPlant),
}

impl Plant {
    pub const ALL: [(&'static str, Self); 34] = [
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
        ("keep-revoked-proofs", Self::Domain(domain::Plant::KeepRevokedProofs)),
        ("copy-skips-entry", Self::CopySkipsEntry),
        ("forget-passwords", Self::People(SitesPlant::ForgetPasswords)),
        ("challenge-of-any-run", Self::People(SitesPlant::ChallengeOfAnyRun)),
        ("count-after-check", Self::People(SitesPlant::CountAfterCheck)),
        ("reset-by-name", Self::People(SitesPlant::ResetByName)),
        ("code-of-any-run", Self::People(SitesPlant::CodeOfAnyRun)),
        ("any-code", Self::People(SitesPlant::AnyCode)),
        ("lose-mail", Self::People(SitesPlant::LoseMail)),
        ("send-unclaimed", Self::People(SitesPlant::SendUnclaimed)),
        ("forget-ends", Self::People(SitesPlant::ForgetEnds)),
        ("panic-in-request", Self::People(SitesPlant::PanicInRequest)),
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
        let mut storage = None;
        let mut domain = None;
        let mut raft = None;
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

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SitesPlant {
    /// An attempt is counted after the answer is checked.
    CountAfterCheck,
    /// A reset changes the account that has the name now, not the object that was found.
    ResetByName,
    /// A code by mail is valid in every run of its user.
    CodeOfAnyRun,
    /// Any text is accepted as a code.
    AnyCode,
    /// A mail that a server refused for now is reported as sent.
    LoseMail,
    /// Mails are sent without a claim.
    SendUnclaimed,
    /// The realm does not remember that a run has ended.
    ForgetEnds,
    /// The challenge for a passkey is the same in every run.
    ChallengeOfAnyRun,
    /// The realm confirms that it remembers a password, and does not.
    ForgetPasswords,
    /// A request panics while it opens a ticket.
    PanicInRequest,
}
