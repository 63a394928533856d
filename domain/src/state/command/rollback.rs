//! Which actions matter if all voters are set back in time.

use super::Action;
use crate::state::contact::ContactChange;
use crate::state::drill::DrillStep;

impl Action {
    /// Whether its loss could bring something back, such as a used code or a removed method. That is assumed of every action that
    /// is not listed.
    #[must_use]
    pub fn is_irreversible(&self) -> bool {
        !self.parts().all(Self::is_reversible)
    }

    fn is_reversible(&self) -> bool {
        matches!(
            self,
            // What any visitor causes.
            Self::CountAttempt { .. }
                | Self::DecideAttempt { .. }
                | Self::CountMethodAttempt(_)
                | Self::DecideMethodAttempt { .. }
                | Self::CountNamedAttempt(_)
                | Self::DecideNamedAttempt { .. }
                | Self::TakeBackAttempts { .. }
                | Self::RememberBrowser { .. }
                | Self::StoreCookie { .. }
                | Self::FinishRun { .. }
                | Self::SendMailCode(_)
                | Self::SendMailCodeAfterProof(_)
                | Self::BeginExchange { .. }
                | Self::EndExchange { .. }
                | Self::Record { .. }
                // What the realm does by itself.
                | Self::Sweep
                | Self::CloseTicket { .. }
                | Self::QueueMail { .. }
                | Self::QueuePromisedEmails(_)
                | Self::ClaimMail { .. }
                | Self::CloseMail { .. }
                | Self::PutOffMail { .. }
                | Self::DailyTask { .. }
                | Self::Contact(ContactChange::Notify(_))
                | Self::MoveWebhook { .. }
                | Self::NoteTokenUse(_)
                | Self::NoteRadiusServer { .. }
                | Self::RecordControllers { .. }
                | Self::RecordIdOwners(_)
                | Self::TrackObject(..)
                | Self::CertifyNode { .. }
                | Self::Backup(_)
                // What takes no right away.
                | Self::Drill(DrillStep::Write { .. })
| Self::PutLabel { .. }
                | Self::RemoveLabel { .. }
                | Self::CreateJoinToken(_)
                | Self::CreateApiToken(_)
        )
    }

    /// Whether it accepts a proof, or acts on one.
    #[must_use]
    pub fn relies_on_proof(&self) -> bool {
        self.parts().any(|part| {
            matches!(
                part,
                Self::UseCredential { .. }
                    | Self::SpendPasscode { .. }
                    | Self::SpendMailCode { .. }
                    | Self::SpendMailCodeAfterProof { .. }
                    | Self::OpenTicket { .. }
            )
        })
    }
}
