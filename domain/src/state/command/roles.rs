//! Which nodes may propose an action.

use super::{Action, SequenceStep};
use crate::state::backups::{BackupChange, BackupKeyStep};
use crate::state::bulk_task::BulkStep;
use crate::state::contact::ContactChange;
use crate::state::id_owner::OwnerRecord;
use crate::state::instance::NodeRole;
use crate::state::offline::OfflineChange;

impl Action {
    /// A site learner may commit what users and the helpdesk need, but no tokens, nodes or configuration, which would give
    /// somebody rights. A DMZ node commits nothing: voters do the work for its users.
    #[must_use]
    pub fn is_allowed_for(&self, role: NodeRole) -> bool {
        if let Self::WithEmails(action, _) = self {
            return action.0.may_have_emails() && action.0.is_allowed_for(role);
        }
        if let Self::Sequence(sequence) = self {
            let is_allowed =
                |step: &SequenceStep| step.action.may_be_step() && step.action.is_allowed_for(role);
            return role != NodeRole::DmzLearner && sequence.0.steps.iter().all(is_allowed);
        }
        match role {
            NodeRole::Voter => !self.is_leader_only(),
            NodeRole::SiteLearner => matches!(
                self,
                Self::CountAttempt { .. }
                    | Self::DecideAttempt { .. }
                    | Self::LiftLock(_)
                    | Self::AssignPasscode { .. }
                    | Self::SpendPasscode { .. }
                    | Self::SendMailCode(_)
                    | Self::SpendMailCode { .. }
                    | Self::TurnOffNotifications { .. }
                    | Self::OpenTicket { .. }
                    | Self::CloseTicket { .. }
                    | Self::PutLabel { .. }
                    | Self::RemoveLabel { .. }
                    | Self::Record { .. }
                    | Self::ConfirmKey { .. }
                    | Self::EndSession { .. }
                    | Self::NoteTokenUse(_)
                    | Self::QueueMail { .. }
                    | Self::QueuePromisedEmails(_)
                    | Self::AddCredential { .. }
                    | Self::RemoveCredential { .. }
                    | Self::ChangeCredential { .. }
                    | Self::UseCredential { .. }
                    | Self::ReviewRecoveryCodes(_)
                    | Self::BeginExchange { .. }
                    | Self::EndExchange { .. }
                    | Self::RememberPasswords { .. }
                    | Self::RevokeProofs { .. }
                    | Self::IssuePasscode { .. }
                    | Self::IssueHelpdeskPasscode(_)
                    | Self::WithdrawPasscode(_)
                    | Self::FinishRun { .. }
                    | Self::StoreCookie { .. }
                    | Self::IssueFirstPasswordLink(_)
                    | Self::IssueLimitedLink(_)
                    | Self::CountMethodAttempt(_)
                    | Self::CountNamedAttempt(_)
                    | Self::DecideNamedAttempt { .. }
                    | Self::DecideMethodAttempt { .. }
                    | Self::RememberBrowser { .. }
                    | Self::TakeBackAttempts { .. }
                    | Self::SendMailCodeAfterProof(_)
                    | Self::SpendMailCodeAfterProof { .. }
                    | Self::NoteRadiusServer { .. }
                    | Self::RecordIdOwners(OwnerRecord::Owned { .. })
                    | Self::Object(_)
                    | Self::Contact(ContactChange::Object(_))
                    | Self::RememberClaimedStaff { .. }
                    | Self::Backup(
                        BackupChange::Manual { .. }
                            | BackupChange::Scheduled { .. }
                            | BackupChange::Key {
                                step: BackupKeyStep::Exported | BackupKeyStep::Confirmed,
                                ..
                            }
                    )
                    | Self::Drill(_)
                    | Self::Call(..)
                    | Self::Approval(_)
                    | Self::Trust(..)
                    | Self::MarkHadFactor(_)
                    | Self::Offline(OfflineChange::Answer { .. })
                    | Self::RemovePersonalData(_)
                    | Self::BulkTask { step: BulkStep::Announce { .. }, .. }
            ),
            NodeRole::DmzLearner => false,
        }
    }

    /// Whether it changes a node's role, status or address, or the feature level. Only the leader proposes these
    /// actions, in step with Raft's membership.
    fn is_leader_only(&self) -> bool {
        matches!(
            self,
            Self::SetNodeRole(..)
                | Self::RemoveNode(_)
                | Self::BeginRemoval(_)
                | Self::MoveNode(..)
                | Self::RaiseLevel { .. }
        )
    }
}
