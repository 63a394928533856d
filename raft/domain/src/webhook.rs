//! The settings of webhooks: other systems that receive audit records by HTTP or syslog.
//! [`crate::state::webhook`] tracks their progress.
//!
//! Invariant: a webhook's secret opens for no other webhook and no other host. Nothing here sends.

mod event_group;
mod format;
mod receiver;
mod signing_key;
mod url;

pub use event_group::EventGroup;
pub use format::{RecordDetail, RecordFormat};
pub use receiver::{NotAReceiverUrl, ReceiverUrl, SyslogUrl};
pub use signing_key::{NotASigningKey, SigningKey};
pub use url::{NotAWebhookUrl, WebhookUrl};

use crate::types::blob::Blob;
use crate::types::feature_level::FeatureLevel;
use crate::types::ids::WebhookId;
use crate::types::sealed::Sealed;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::sync::LazyLock;

/// What a syslog receiver has in place of a secret. The API promises the field for every webhook.
static NO_SECRET: LazyLock<Sealed> = LazyLock::new(|| Sealed(Blob::from(Vec::new())));

/// A system that receives audit records.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Webhook {
    /// Its id. With another id it is a new webhook, which starts at the latest record.
    pub id: WebhookId,
    /// Its name; at most 100 characters.
    pub name: String,
    pub url: ReceiverUrl,
    /// The bytes of its [`SigningKey`], sealed under [`crate::types::sealed::Purpose::Webhook`] with
    /// [`Webhook::context`]. Empty for syslog.
    #[serde(default = "Webhook::no_secret")]
    pub secret: Sealed,
    /// The events that it receives.
    pub events: BTreeSet<EventGroup>,
    /// PEM certificates of the authorities that may sign its certificate; when empty those that the node's host trusts.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub authorities: String,
    #[serde(default, skip_serializing_if = "RecordFormat::is_native")]
    pub format: RecordFormat,
    /// The personal data that its records hold.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub details: BTreeSet<RecordDetail>,
}

impl Webhook {
    /// The maximum number of webhooks. Each costs the leader a connection and a check of every audit record.
    pub const MAX_PER_REALM: usize = 8;

    /// What the secret is bound to.
    #[must_use]
    pub fn context(id: WebhookId, url: &ReceiverUrl) -> Vec<u8> {
        format!("{id} {}", url.host().to_lowercase()).into_bytes()
    }

    /// The stored secret of a webhook, as long as its host stays the same. Syslog needs none, and always gets the empty one.
    #[must_use]
    pub fn kept_secret<'a>(webhooks: &'a [Self], id: WebhookId, url: &ReceiverUrl) -> Option<&'a Sealed> {
        if url.is_syslog() {
            return Some(&NO_SECRET);
        }
        let context = Self::context(id, url);
        let kept = webhooks.iter().find(|webhook| Self::context(webhook.id, &webhook.url) == context);
        kept.filter(|webhook| webhook.has_secret()).map(|webhook| &webhook.secret)
    }

    fn no_secret() -> Sealed {
        NO_SECRET.clone()
    }

    /// Whether `secret` is a value that the realm must be able to open.
    #[must_use]
    pub fn has_secret(&self) -> bool {
        !self.url.is_syslog() || self.secret != *NO_SECRET
    }

    /// The lowest feature level that allows this webhook.
    #[must_use]
    pub fn needs(&self) -> FeatureLevel {
        let is_of_first_release = self.format.is_native() && self.details.is_empty() && !self.url.is_syslog();
        if is_of_first_release { FeatureLevel::START } else { FeatureLevel::SEVENTH }
    }
}
