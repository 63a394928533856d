//! A policy's own sender, logo and texts.

use super::address::EmailAddress;
use super::settings::{EmailSettings, EmailText};
use super::template::EmailTemplate;
use crate::types::blob::Blob;
use serde::{Deserialize, Serialize};

/// What differs from the realm's settings in emails for the users of one policy.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct PolicyEmail {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sender: Option<EmailAddress>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sender_name: Option<String>,
    /// A PNG or JPEG image.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub logo: Option<Blob>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub texts: Vec<EmailText>,
}

impl PolicyEmail {
    #[must_use]
    pub fn is_default(&self) -> bool {
        *self == Self::default()
    }

    /// Whether a policy can change this email. Those to administrators are the realm's.
    #[must_use]
    pub fn applies_to(template: EmailTemplate) -> bool {
        !matches!(
            template,
            EmailTemplate::AdministratorDone
                | EmailTemplate::AdministratorFailed
                | EmailTemplate::AdministratorObjection
                | EmailTemplate::Test
        )
    }

    /// The realm's settings with this sender and these texts. They come first, since the first matching text is used.
    #[must_use]
    pub fn merge_with(&self, realm: &EmailSettings) -> EmailSettings {
        EmailSettings {
            servers: realm.servers.clone(),
            sender: self.sender.as_ref().unwrap_or(&realm.sender).clone(),
            sender_name: self.sender_name.as_ref().unwrap_or(&realm.sender_name).clone(),
            administrators: realm.administrators.clone(),
            language: realm.language.clone(),
            texts: self.texts.iter().chain(&realm.texts).cloned().collect(),
            max_per_minute: realm.max_per_minute,
            max_per_day: realm.max_per_day,
        }
    }
}
