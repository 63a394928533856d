//! The settings of webhooks: other systems that receive audit records by HTTP. [`crate::state::webhook`] tracks their
//! progress.
//!
//! Invariant: a webhook's secret opens for no other webhook and no other host. Nothing here sends.

mod event_group;
mod signing_key;
mod url;

pub use event_group::EventGroup;
pub use signing_key::{NotASigningKey, SigningKey};
pub use url::{NotAWebhookUrl, WebhookUrl};

use crate::types::ids::WebhookId;
use crate::types::sealed::Sealed;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// A system that receives audit records.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Webhook {
    /// Its id. With another id it is a new webhook, which starts at the latest record.
    pub id: WebhookId,
    /// Its name; at most 100 characters.
    pub name: String,
    pub url: WebhookUrl,
    /// The bytes of its [`SigningKey`], sealed under [`crate::types::sealed::Purpose::Webhook`] with
    /// [`Webhook::context`].
    pub secret: Sealed,
    /// The events that it receives.
    pub events: BTreeSet<EventGroup>,
    /// PEM certificates of the authorities that may sign its certificate; when empty those that the node's host trusts.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub authorities: String,
}

impl Webhook {
    /// The maximum number of webhooks. Each costs the leader a connection and a check of every audit record.
    pub const MOST: usize = 8;

    /// What the secret is bound to.
    #[must_use]
    pub fn context(id: WebhookId, url: &WebhookUrl) -> Vec<u8> {
        format!("{id} {}", url.host().to_lowercase()).into_bytes()
    }

    /// The stored secret of a webhook, as long as its host stays the same.
    #[must_use]
    pub fn kept_secret<'a>(webhooks: &'a [Self], id: WebhookId, url: &WebhookUrl) -> Option<&'a Sealed> {
        let context = Self::context(id, url);
        let kept = webhooks.iter().find(|webhook| Self::context(webhook.id, &webhook.url) == context);
        kept.map(|webhook| &webhook.secret)
    }
}
