//! The group of each audit event, by which webhooks select events.

use super::AuditEvent;
use crate::state::contact::ContactEvent;
use crate::state::outcome::Rejection;
use crate::webhook::EventGroup;

impl AuditEvent {
    /// The group by which webhooks can select it. Each new event needs its group here.
    #[must_use]
    pub fn group(&self) -> EventGroup {
        match self {
            Self::SignedIn(_)
            | Self::SignInRefused(_)
            | Self::NotServed(_)
            | Self::AccessRefused(_)
            | Self::SessionEnded(_)
            | Self::PeopleSearched => EventGroup::SignIns,
            Self::TicketOpened(..)
            | Self::TicketClosed(..)
            | Self::ProfilesBegun(_)
            | Self::ProfilesEnded { .. }
            | Self::ProfileTaken(_)
            | Self::ProfilesTaken { .. }
            | Self::ProfileRewritten
            | Self::ResetElsewhere { .. }
            | Self::UserRenamed
            | Self::BulkTaskRequested { .. }
            | Self::BulkTaskApproved(_)
            | Self::BulkTaskStopped(_)
            | Self::BulkTaskEnded { .. }
            | Self::PasswordChangeForced(_)
            | Self::Unregistered(_)
            | Self::PasscodeAssigned { .. }
            | Self::PasscodeSpent
            | Self::FirstPasswordLinkSent { .. }
            | Self::FirstPasswordLinkUsed
            | Self::PasscodeWithdrawn
            | Self::EarlierPasswordTyped
            | Self::MailCodeSent { .. }
            | Self::MailCodeSpent
            | Self::CallerVerified { .. }
            | Self::Call(_)
            | Self::CallerVerifiedAnotherWay { .. }
            | Self::Approval(_)
            | Self::CredentialAdded(_)
            | Self::CredentialRemoved(_)
            | Self::CredentialUsed(_)
            | Self::ExchangeBegun(_)
            | Self::ExchangeFailed(_)
            | Self::PasswordWouldBeRefused(_)
            | Self::ChallengeAnswered
            | Self::ChallengeRefused
            | Self::UnlockRefused
            | Self::AnswersShown { .. }
            | Self::Contact(ContactEvent::Recorded(_) | ContactEvent::Notified(_))
            | Self::NotificationsChosen => EventGroup::Accounts,
            Self::AttemptCounted { .. }
            | Self::AttemptSucceeded
            | Self::AttemptFailed
            | Self::LockLifted
            | Self::Objected { .. }
            | Self::ObjectionCleared
            | Self::Contact(ContactEvent::Suspended)
            | Self::SelfServiceLocked { .. }
            | Self::Refused(Rejection::Locked { .. } | Rejection::MethodOff) => EventGroup::Lockouts,
            Self::ConfigChanged(_)
            | Self::ConfigRefused(..)
            | Self::ConfigExported
            | Self::WorkflowsExported(_)
            | Self::ApiTokenCreated(_)
            | Self::ApiTokenRevoked(_)
            | Self::PointRemoved
            | Self::RetentionHoldEnded
            | Self::MirrorRebuilt
            | Self::ObjectAdopted
            | Self::OutsideChangeRepaired
            | Self::SelfTestBegun
            | Self::IdOwnersRecorded
            | Self::ClaimedStaffForgotten
            | Self::SelfTestEnded { .. }
            | Self::ComputerRevoked
            | Self::ComputerReinstated
            | Self::ReportRead
            | Self::SetupLinkMade
            | Self::PersonErased
            | Self::NotesErased(_)
            | Self::HistoryMoved
            | Self::WebhookTested(_)
            | Self::WorkflowRehearsed(_) => EventGroup::Configuration,
            Self::RealmCreated
            | Self::JoinTokenCreated(..)
            | Self::ReplacementTokenCreated(..)
            | Self::JoinTokenRevoked(_)
            | Self::NodeAdmitted(..)
            | Self::NodeRoleChanged(..)
            | Self::NodeLeaving(_)
            | Self::NodeRemoved(_)
            | Self::NodeMoved(_)
            | Self::NodePlaced(..)
            | Self::SiteUrlChanged(_)
            | Self::NodeCertified(..)
            | Self::LeadershipTransferred(_)
            | Self::Backup(_)
            | Self::BackupBegun
            | Self::RollbackVoided
            | Self::RealmRestored { .. }
            | Self::RealmRecovered { .. }
            | Self::KeyRotationBegun(_)
            | Self::KeyInUse(_)
            | Self::KeyRetired(_)
            | Self::CaRotation(_)
            | Self::OfflineKeyMade(_)
            | Self::OfflineKeyRetired(_)
            | Self::LevelRaised(_)
            | Self::ControllerChanged { .. }
            | Self::RadiusServerChanged { .. }
            | Self::DrillBegun { .. }
            | Self::DrillEnded { .. } => EventGroup::Nodes,
            Self::Refused(_)
            | Self::LabelWritten(..)
            | Self::LabelRemoved(_)
            | Self::MailQueued(_)
            | Self::MailClosed(..)
            | Self::MailReleased(_)
            | Self::DailyTaskAsked(_)
            | Self::LossesAccepted
            | Self::PeopleReminded { .. }
            | Self::DailyTaskEnded { .. } => EventGroup::Everything,
        }
    }
}
