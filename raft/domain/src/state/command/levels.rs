//! The feature level from which each action may be proposed.

use super::Action;
use crate::authentication::credential::{CredentialChange, CredentialKind};
use crate::authentication::exchange::ExchangeKind;
use crate::state::daily_task::{DailyTask, TaskStep};
use crate::state::placement::PlacementChange;
use crate::state::ticket::TicketKind;
use crate::types::document::JsonDocument;
use crate::types::feature_level::FeatureLevel;

impl Action {
    /// The lowest feature level that allows this action.
    #[must_use]
    pub fn required_level(&self) -> FeatureLevel {
        match self {
            Self::Record { event, .. } => event.required_level(),
            Self::ChangeConfig { change, .. } | Self::EditConfig { change: JsonDocument(change), .. } => {
                change.required_level()
            }
            // This cannot require the new level. Instead, the leader asks every node whether it supports it.
            Self::RaiseLevel { from, .. } => *from,
            Self::SetSiteUrl { url, .. } => url.required_level(),
            Self::MoveWebhook { step, .. } => step.required_level(),
            Self::BulkTask { step, .. } => step.required_level(),
            Self::DailyTask {
                step: TaskStep::Invite(..) | TaskStep::UpdateAbsences(_) | TaskStep::MarkToken { .. },
                ..
            }
            | Self::DailyTask { task: DailyTask::AbsentAccounts, .. } => FeatureLevel::TENTH,
            Self::DailyTask { step: TaskStep::Remind(JsonDocument(selection)), .. }
                if selection.only_held || selection.restart_period =>
            {
                FeatureLevel::TENTH
            }
            Self::DailyTask { step: TaskStep::Remind(_) | TaskStep::Skip { .. }, .. } => FeatureLevel::NINTH,
            Self::AddCredential { credential, .. }
            | Self::ChangeCredential { change: CredentialChange::Add(credential), .. }
                if credential.kind == CredentialKind::PrivateAddress =>
            {
                FeatureLevel::ELEVENTH
            }
            Self::CreateApiToken(token) => {
                token.scopes.iter().map(|scope| scope.required_level()).fold(FeatureLevel::START, Ord::max)
            }
            Self::BeginExchange { kind: ExchangeKind::MessageAfterProof, .. }
            | Self::OpenTicket { kind: TicketKind::ConnectedPassword, .. } => FeatureLevel::EIGHTH,
            Self::EndSession { .. }
            | Self::RevokeJoinToken(_)
            | Self::NoteTokenUse(_)
            | Self::PutOffMail { .. }
            | Self::ReleaseMail(_)
            | Self::AddCredential { .. }
            | Self::RemoveCredential { .. }
            | Self::UseCredential { .. }
            | Self::ResealCredentials(_)
            | Self::BeginExchange { .. }
            | Self::EndExchange { .. }
            | Self::DailyTask { task: DailyTask::PasswordAge(_) | DailyTask::Reports, .. }
            | Self::RememberPasswords { .. }
            | Self::Offline(_)
            | Self::RecordControllers { .. } => FeatureLevel::SEVENTH,
            Self::RevokeProofs { .. }
            | Self::ChangeCredential { .. }
            | Self::IssuePasscode { .. }
            | Self::WithdrawPasscode(_)
            | Self::FinishRun { .. }
            | Self::StoreCookie { .. }
            | Self::IssueFirstPasswordLink(_)
            | Self::CountMethodAttempt(_)
            | Self::DecideMethodAttempt { .. }
            | Self::RememberBrowser { .. }
            | Self::TakeBackAttempts { .. }
            | Self::SendMailCodeAfterProof(_)
            | Self::SpendMailCodeAfterProof { .. }
            | Self::NoteRadiusServer { .. } => FeatureLevel::EIGHTH,
            Self::PlaceNode(_, PlacementChange::NoZone | PlacementChange::Standby(_)) => FeatureLevel::TENTH,
            Self::RecordIdOwners(_)
            | Self::RememberClaimedStaff { .. }
            | Self::Backup(_)
            | Self::ForgetClaimedStaff(_)
            | Self::RotateCa(_)
            | Self::IssueLimitedLink(_)
            | Self::Object(_)
            | Self::Approval(_)
            | Self::Call(..)
            | Self::PlaceNode(..)
            | Self::IssueHelpdeskPasscode(_)
            | Self::VoidAfterRollback { .. }
            | Self::MarkHadFactor(_) => FeatureLevel::NINTH,
            Self::Trust(..) | Self::TrackObject(..) | Self::RemovePersonalData(_) => FeatureLevel::TENTH,
            Self::CreateRealm(_)
            | Self::CreateJoinToken(_)
            | Self::AdmitNode(_)
            | Self::SetNodeRole(..)
            | Self::RemoveNode(_)
            | Self::RevokeApiToken(_)
            | Self::CountAttempt { .. }
            | Self::DecideAttempt { .. }
            | Self::LiftLock(_)
            | Self::OpenTicket { .. }
            | Self::CloseTicket { .. }
            | Self::Sweep
            | Self::PutLabel { .. }
            | Self::RemoveLabel { .. }
            | Self::BeginRemoval(_)
            | Self::CreateReplacement { .. }
            | Self::MoveNode(..)
            | Self::CertifyNode { .. }
            | Self::BeginRotation(_)
            | Self::ConfirmKey { .. }
            | Self::Reseal { .. }
            | Self::RetireKey { .. }
            | Self::AssignPasscode { .. }
            | Self::SpendPasscode { .. }
            | Self::QueueMail { .. }
            | Self::ClaimMail { .. }
            | Self::CloseMail { .. }
            | Self::SendMailCode(_)
            | Self::SpendMailCode { .. }
            | Self::TurnOffNotifications { .. }
            | Self::DailyTask {
                step:
                    TaskStep::Request
                    | TaskStep::Begin(_)
                    | TaskStep::Advance(_)
                    | TaskStep::Hold { .. }
                    | TaskStep::End { .. },
                ..
            } => FeatureLevel::START,
        }
    }
}
