//! The table of findings: the code of each, how bad it usually is, what users notice, and its effect on resets.

use super::finding_effect::Effect;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::fmt;

/// How bad a finding is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Severity {
    /// Something does not work now.
    Bad,
    /// Something will not work after one more failure, or does not work on one node.
    Warning,
    /// Something could be better.
    Note,
}

const NO_IMPACT: &str = "Users are not affected at the moment.";
const NODE_IMPACT: &str = "Users who are sent to this node may be unable to reset.";
const DIRECTORY_IMPACT: &str = "Users of this directory cannot reset or sign in.";
const FORWARDED_IMPACT: &str = "Users notice nothing while another node reaches the directory.";
const CERTIFICATE_IMPACT: &str = "Users get a certificate warning, or do not reach this node.";

macro_rules! finding_codes {
    ($($(#[$attribute:meta])* $variant:ident, $name:literal, $severity:ident, $impact:expr $(, $effect:expr)?;)*) => {
        /// The kind of a finding. Monitoring systems compare the names, so they never change.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
        pub enum FindingCode {
            $($(#[$attribute])* $variant,)*
        }

        impl FindingCode {
            pub const ALL: &'static [Self] = &[$(Self::$variant,)*];

            #[must_use]
            pub fn as_str(self) -> &'static str {
                match self {
                    $(Self::$variant => $name,)*
                }
            }

            /// The severity of a finding that sets no other.
            #[must_use]
            pub fn severity(self) -> Severity {
                match self {
                    $(Self::$variant => Severity::$severity,)*
                }
            }

            /// What users notice.
            #[must_use]
            pub fn impact(self) -> &'static str {
                match self {
                    $(Self::$variant => $impact,)*
                }
            }

            /// The effect of a serious finding that sets no other.
            pub(super) fn effect(self) -> Effect {
                use Effect::*;
                match self {
                    $($(Self::$variant => $effect,)?)*
                    _ => None,
                }
            }
        }
    };
}

finding_codes! {
    NoQuorum, "no-quorum", Bad, "Users cannot reset on nodes that reach no majority.", StopsAll;
    LeaderUnreachable, "leader-unreachable", Bad, NODE_IMPACT, StopsAll;
    NoVoter, "no-voter", Bad, NODE_IMPACT, StopsAll;
    NotMember, "not-member", Bad, NODE_IMPACT;
    NotWelcomed, "not-welcomed", Bad, NODE_IMPACT, StopsNode;
    ClockSkew, "clock-skew", Bad, NODE_IMPACT, StopsNode;
    NodeUnresponsive, "node-unresponsive", Warning, NODE_IMPACT;
    NodeNotReached, "node-not-reached", Warning, NODE_IMPACT;
    NodeBehind, "node-behind", Warning, "Steps on this node may be slow or fail. Load balancers avoid it while it is not ready.", StopsNode;
    NoSpareVoter, "no-spare-voter", Warning, NO_IMPACT;
    NodeStopping, "node-stopping", Note, "Load balancers send users to the other nodes.";
    NodeUnknown, "node-unknown", Note, "It is not known what users notice on this node.";
    NodeNotReporting, "node-not-reporting", Note, "It is not known what users notice on this node.";
    VoterCount, "voter-count", Note, NO_IMPACT;
    UpgradeUnfinished, "upgrade-unfinished", Note, NO_IMPACT;
    SetupUnfinished, "setup-unfinished", Note, "No user is served yet.", NotInService;
    KeysUnavailable, "keys-unavailable", Bad, NODE_IMPACT, StopsAll;
    BreachListMissing, "breach-list-missing", Bad, "New passwords under that policy are refused on this node.", StopsAll;
    CertificateExpired, "certificate-expired", Bad, CERTIFICATE_IMPACT, StopsAll;
    CertificateNotYetValid, "certificate-not-yet-valid", Warning, CERTIFICATE_IMPACT;
    CertificateUnused, "certificate-unused", Warning, "Users notice nothing until the node restarts.";
    NodeCertificateExpired, "node-certificate-expired", Bad, NODE_IMPACT;
    CaRotation, "ca-rotation", Note, NO_IMPACT;
    MirrorFailing, "mirror-failing", Warning, "Clients keep outdated settings.";
    PointsFailing, "points-failing", Warning, "Logon screens may not find the site.";
    ControllerRules, "controller-rules", Warning, "Other password rules may apply when users change a password in Windows.";
    WeakFactor, "weak-factor", Warning, "This method may fail for users, or protect them less than it should.";
    Expiring, "expiring", Note, "Users notice nothing before that date.";
    PinnedCertificate, "pinned-certificate", Note, "Users notice nothing until the controllers renew their certificates.";
    UnusableText, "unusable-text", Note, "Users get the built-in text instead.";
    IdlePolicy, "idle-policy", Note, "The users for whom the policy is meant may not be served.";
    MissingGroup, "missing-group", Note, "Some users may not be served, and some administrators or operators may lack their role.";
    MissingScope, "missing-scope", Note, "The users of these groups and OUs may not be served.", StopsPolicy;
    ReusedName, "reused-name", Warning, "Members of the new object get no access through it, and may be unable to reset.";
    StrictLockout, "strict-lockout", Note, "All users get fewer password attempts on the sites, or wait longer.";
    SharedId, "shared-id", Note, "Users with duplicate ids cannot use their methods.";
    RegistrationDeadline, "registration-deadline", Note, "After the deadline, users need a temporary access code to register.";
    InvitationsHeld, "invitations-held", Note, "These users may not know that they have to register.";
    LeaversUnconfirmed, "leavers-unconfirmed", Note, "If these accounts return, their old methods still work.";
    TaskWaiting, "task-waiting", Warning, "Invitations, reminders and counts may be late.";
    TokenCreatorLeft, "token-creator-left", Note, NO_IMPACT;
    OneVisitorAddress, "one-visitor-address", Note, "Users outside the company network may be treated as inside it, or the reverse.";
    StaffUnprotected, "staff-unprotected", Note, "Ordinary users notice nothing.";
    OpenObjection, "open-objection", Note, "These users cannot use their suspended methods.";
    ContactObjection, "contact-objection", Note, "The recorded contacts of these users get no codes.";
    NoApprover, "no-approver", Note, "The helpdesk may be unable to help callers who have no method.";
    DirectoryDown, "directory-down", Bad, DIRECTORY_IMPACT, StopsDirectory;
    BindRefused, "bind-refused", Bad, DIRECTORY_IMPACT, StopsDirectory;
    ResetsRefused, "resets-refused", Note, "The resets of these accounts fail at the last step.", StopsDirectory;
    HiddenFlags, "hidden-flags", Warning, "Such a user cannot reset, since no node can tell whether the account is disabled.";
    RehearsalFailed, "rehearsal-failed", Bad, "Users of this policy cannot reset on this node.", StopsPolicy;
    RehearsalSlow, "rehearsal-slow", Note, "Users may wait long for each page.";
    NobodyRegistered, "nobody-registered", Note, "Users who have not registered need the helpdesk for a reset.";
    UsersLost, "users-lost", Warning, "These users need the helpdesk for a reset.";
    StepsFailing, "steps-failing", Bad, "Resets that need this step fail.", StopsSome;
    BalancerLost, "balancer-lost", Warning, "Users of this load balancer do not reach this node.";
    UntrustedProxy, "untrusted-proxy", Warning, "If it is a load balancer, all its users share one limit, and are refused now.";
    UnlistedProxy, "unlisted-proxy", Note, "Visitors who come through this proxy count as outside the company network.";
    ControllerClock, "controller-clock", Warning, "If the node's clock is the wrong one, valid codes from authenticator apps are rejected.", StopsFactor("app".to_owned());
    DirectoryUnreachable, "directory-unreachable", Warning, FORWARDED_IMPACT;
    DirectoryTls, "directory-tls", Warning, FORWARDED_IMPACT;
    DirectoryLookup, "directory-lookup", Warning, FORWARDED_IMPACT;
    ControllerDown, "controller-down", Note, "Users notice nothing while another controller answers.";
    Superseded, "superseded", Bad, NODE_IMPACT, StopsAll;
    NewerEpochSeen, "newer-epoch-seen", Bad, "Resets may fail halfway, and removed methods may work again.";
    NoEpochMark, "no-epoch-mark", Note, NO_IMPACT;
    RolledBack, "rolled-back", Bad, "New registrations are gone, and removed methods and used codes work again.", StopsNode;
    OldClusterRunning, "old-cluster-running", Warning, "Resets may fail if a load balancer still uses the old nodes.";
    OldDisk, "old-disk", Warning, NODE_IMPACT;
    Diverged, "diverged", Warning, NODE_IMPACT;
    TestCopy, "test-copy", Note, "This copy changes no password and sends no message.", NotInService;
    Repaired, "repaired", Note, "Clients may have used the changed values until the repair.";
    FileDamaged, "file-damaged", Bad, "This node fails once it needs the file, at its next start at the latest.";
    DiskFailed, "disk-failed", Bad, NODE_IMPACT, StopsWrites;
    DiskLow, "disk-low", Warning, "Users notice nothing until the disk is full.";
    InboundBlocked, "inbound-blocked", Warning, NODE_IMPACT;
    HistoryDamaged, "history-damaged", Warning, "Users notice nothing. Reports may be wrong.";
    SnapshotRewritten, "snapshot-rewritten", Note, NO_IMPACT;
    MailFailing, "mail-failing", Warning, "Users get no codes and no notifications by email.", StopsEmailCodes;
    ProviderFailing, "provider-failing", Warning, "Users cannot use the methods of this provider.";
    ConnectedSystemFailing, "connected-system-failing", Warning, "New passwords do not reach this system.";
    BackupFailing, "backup-failing", Warning, NO_IMPACT;
    BackupOld, "backup-old", Warning, NO_IMPACT;
    BackupLacksKey, "backup-lacks-key", Note, NO_IMPACT;
    WebhookFailing, "webhook-failing", Warning, NO_IMPACT;
    /// Also stands for the codes of newer programs.
    #[default]
    Other, "other", Note, "It is not known what users notice.";
}

impl FindingCode {
    /// Whether it says why a node does not answer.
    pub(crate) fn explains_silence(self) -> bool {
        matches!(
            self,
            Self::OldDisk
                | Self::Diverged
                | Self::DiskFailed
                | Self::FileDamaged
                | Self::InboundBlocked
                | Self::NodeCertificateExpired
                | Self::NodeStopping
        )
    }
}

impl fmt::Display for FindingCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

impl Serialize for FindingCode {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.as_str())
    }
}

impl<'de> Deserialize<'de> for FindingCode {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let name = String::deserialize(deserializer)?;
        Ok(Self::ALL.iter().copied().find(|code| code.as_str() == name).unwrap_or_default())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::{from_value, json};

    #[test]
    fn each_code_reads_back() {
        for code in FindingCode::ALL {
            assert_eq!(from_value::<FindingCode>(json!(code)).unwrap(), *code);
        }
    }

    #[test]
    fn a_code_of_a_newer_program_reads_as_other() {
        assert_eq!(from_value::<FindingCode>(json!("fan-stopped")).unwrap(), FindingCode::Other);
    }
}
