//! The feature level from which each event may be recorded.

use super::AuditEvent;
use crate::state::placement::PlacementChange;
use crate::types::feature_level::FeatureLevel;

impl AuditEvent {
    /// The lowest feature level that allows this event.
    #[must_use]
    pub fn required_level(&self) -> FeatureLevel {
        match self {
            Self::LevelRaised(level) => *level,
            Self::SessionEnded(_)
            | Self::JoinTokenRevoked(_)
            | Self::MailReleased(_)
            | Self::CredentialAdded(_)
            | Self::CredentialRemoved(_)
            | Self::CredentialUsed(_)
            | Self::ExchangeBegun(_)
            | Self::ExchangeFailed(_)
            | Self::PasswordWouldBeRefused(_)
            | Self::ControllerChanged { .. }
            | Self::OfflineKeyMade(_)
            | Self::OfflineKeyRetired(_)
            | Self::ComputerRevoked
            | Self::ComputerReinstated
            | Self::ChallengeAnswered
            | Self::ChallengeRefused
            | Self::ReportRead
            | Self::SetupLinkMade
            | Self::PersonErased
            | Self::HistoryMoved
            | Self::WebhookTested(_)
            | Self::BulkTaskRequested { .. }
            | Self::BulkTaskApproved(_)
            | Self::BulkTaskStopped(_)
            | Self::BulkTaskEnded { .. }
            | Self::SelfServiceLocked { .. }
            | Self::PasswordChangeForced(_)
            | Self::Unregistered(_)
            | Self::CallerVerifiedAnotherWay { .. } => FeatureLevel::SEVENTH,
            Self::FirstPasswordLinkSent { .. }
            | Self::FirstPasswordLinkUsed
            | Self::SelfTestBegun
            | Self::SelfTestEnded { .. }
            | Self::PasscodeWithdrawn
            | Self::EarlierPasswordTyped
            | Self::RadiusServerChanged { .. } => FeatureLevel::EIGHTH,
            Self::NodePlaced(_, PlacementChange::NoZone | PlacementChange::Standby(_)) => FeatureLevel::TENTH,
            Self::UserRenamed | Self::RetentionHoldEnded => FeatureLevel::TENTH,
            Self::IdOwnersRecorded
            | Self::ClaimedStaffForgotten
            | Self::Objected { .. }
            | Self::CaRotation(_)
            | Self::Approval(_)
            | Self::Call(_)
            | Self::NodePlaced(..)
            | Self::Backup(_)
            | Self::RollbackVoided
            | Self::OutsideChangeRepaired => FeatureLevel::NINTH,
            Self::ObjectionCleared | Self::ObjectAdopted | Self::NotesErased(_) => FeatureLevel::TENTH,
            Self::RealmCreated
            | Self::JoinTokenCreated(..)
            | Self::NodeAdmitted(..)
            | Self::NodeRoleChanged(..)
            | Self::NodeRemoved(..)
            | Self::ApiTokenCreated(..)
            | Self::ApiTokenRevoked(..)
            | Self::ConfigChanged(..)
            | Self::LabelWritten(..)
            | Self::LabelRemoved(..)
            | Self::AttemptCounted { .. }
            | Self::AttemptSucceeded
            | Self::AttemptFailed
            | Self::LockLifted
            | Self::TicketOpened(..)
            | Self::TicketClosed(..)
            | Self::SignedIn(..)
            | Self::SignInRefused(..)
            | Self::NotServed(..)
            | Self::ConfigRefused(..)
            | Self::Refused(..)
            | Self::LeadershipTransferred(..)
            | Self::NodeLeaving(..)
            | Self::ReplacementTokenCreated(..)
            | Self::NodeMoved(..)
            | Self::SiteUrlChanged(..)
            | Self::BackupBegun
            | Self::ConfigExported
            | Self::RealmRestored { .. }
            | Self::RealmRecovered { .. }
            | Self::NodeCertified(..)
            | Self::KeyRotationBegun(..)
            | Self::KeyInUse(..)
            | Self::KeyRetired(..)
            | Self::DrillBegun { .. }
            | Self::DrillEnded { .. }
            | Self::ProfilesBegun(..)
            | Self::ProfilesEnded { .. }
            | Self::ProfileTaken(..)
            | Self::PointRemoved
            | Self::MirrorRebuilt
            | Self::PasscodeAssigned { .. }
            | Self::PasscodeSpent
            | Self::ProfilesTaken { .. }
            | Self::ProfileRewritten
            | Self::MailQueued(..)
            | Self::MailClosed(..)
            | Self::CallerVerified { .. }
            | Self::AnswersShown { .. }
            | Self::MailCodeSent { .. }
            | Self::MailCodeSpent
            | Self::NotificationsChosen
            | Self::WorkflowRehearsed(..)
            | Self::AccessRefused(..)
            | Self::DailyTaskAsked(..)
            | Self::PeopleReminded { .. }
            | Self::DailyTaskEnded { .. }
            | Self::PeopleSearched
            | Self::WorkflowsExported(..) => FeatureLevel::START,
        }
    }
}
