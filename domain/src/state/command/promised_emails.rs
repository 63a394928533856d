//! Emails that commit with the change that they report.

use super::Action;
use crate::authentication::email_code::SealedEmail;
use crate::types::document::JsonDocument;
use crate::types::ids::KeyedHash;
use serde::{Deserialize, Serialize};

/// Notifications and alerts. A full outbox takes them too, and no change fails because of them.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct PromisedEmails {
    /// The user whom they are about. Without one they are alerts, which the realm sends in its own name.
    pub subject: Option<KeyedHash>,
    pub emails: Vec<SealedEmail>,
}

impl PromisedEmails {
    #[must_use]
    pub fn attach_to(self, action: Action) -> Action {
        if self.emails.is_empty() { action } else { Action::WithEmails(Box::new(JsonDocument(action)), self) }
    }
}

impl Action {
    /// The action without its promised emails.
    #[must_use]
    pub fn bare(&self) -> &Self {
        match self {
            Self::WithEmails(action, _) => &action.0,
            _ => self,
        }
    }

    /// The leader's checks of these actions look at [`Self::bare`].
    pub(super) fn may_have_emails(&self) -> bool {
        matches!(
            self,
            Self::OpenTicket { .. }
                | Self::CloseTicket { .. }
                | Self::EditConfig { .. }
                | Self::Record { .. }
                | Self::LiftLock(_)
                | Self::Trust(..)
                | Self::CreateApiToken(_)
                | Self::TrackObject(..)
                | Self::Backup(_)
        )
    }
}
