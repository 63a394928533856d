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
pub use receiver::{ParseReceiverUrlError, ReceiverUrl, SyslogUrl};
pub use signing_key::{ParseSigningKeyError, SigningKey};
pub use url::{ParseWebhookUrlError, WebhookUrl};

use crate::types::blob::Blob;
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
    /// With a sealed `path`, it ends in a placeholder.
    pub url: ReceiverUrl,
    /// Path and query of the address, from feature level 12. They are sealed like `secret`, with [`Webhook::path_context`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub path: Option<Sealed>,
    /// The bytes of its [`SigningKey`], sealed under [`crate::types::sealed::KeyPurpose::Webhook`] with
    /// [`Webhook::context`]. Empty for syslog.
    #[serde(default = "Webhook::no_secret")]
    pub secret: Sealed,
    /// The events that it receives.
    pub events: BTreeSet<EventGroup>,
    /// PEM certificates of the CAs that may sign its certificate; when empty those that the node's host trusts.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub authorities: String,
    #[serde(default, skip_serializing_if = "RecordFormat::is_native")]
    pub format: RecordFormat,
    /// The personal data that its records hold.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub details: BTreeSet<RecordDetail>,
    /// The value of the header `Authorization`, or with `token_url` the client's secret. It is sealed like `secret`, with
    /// [`Webhook::credential_context`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub credential: Option<Sealed>,
    /// Where it gets bearer tokens by client credentials.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub token_url: Option<WebhookUrl>,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub token_client: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub token_scope: String,
    /// Syslog messages end with a line feed, and have no length before them (RFC 6587, 3.4.2).
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub line_feed: bool,
}

impl Webhook {
    /// The maximum number of webhooks. Each costs the leader a connection and a check of every audit record.
    pub const MAX_PER_REALM: usize = 8;

    /// A webhook in the native format, without a secret and without events.
    #[must_use]
    pub fn new(id: WebhookId, name: String, url: ReceiverUrl) -> Self {
        Self {
            id,
            name,
            url,
            path: None,
            secret: Self::no_secret(),
            events: BTreeSet::new(),
            authorities: String::new(),
            format: RecordFormat::Native,
            details: BTreeSet::new(),
            credential: None,
            token_url: None,
            token_client: String::new(),
            token_scope: String::new(),
            line_feed: false,
        }
    }

    /// What the path is bound to: the webhook, and the scheme, host and port of its address.
    #[must_use]
    pub fn path_context(&self) -> Vec<u8> {
        format!("path {} {}", self.id, self.url.without_path()).into_bytes()
    }

    /// The stored path of this webhook, as long as its server stays the same.
    #[must_use]
    pub fn stored_path(&self, webhooks: &[Self]) -> Option<Sealed> {
        let context = self.path_context();
        webhooks.iter().find(|stored| stored.path_context() == context)?.path.clone()
    }

    /// What the credential is bound to: every server that gets it, or a token for it.
    #[must_use]
    pub fn credential_context(&self) -> Vec<u8> {
        let Self { id, url, token_url, token_client, .. } = self;
        let host = url.host().to_lowercase();
        let token_url = token_url.as_ref().map_or("", WebhookUrl::as_str);
        format!("credential {id} {host} {} {token_url} {token_client}", url.port()).into_bytes()
    }

    /// The stored credential of this webhook, as long as its servers stay the same.
    #[must_use]
    pub fn stored_credential(&self, webhooks: &[Self]) -> Option<Sealed> {
        let context = self.credential_context();
        webhooks.iter().find(|stored| stored.credential_context() == context)?.credential.clone()
    }

    /// Takes the sealed values that are stored for it. Returns whether they are all there.
    pub fn adopt_secrets(&mut self, stored: &[Self]) -> bool {
        let Some(url) = Self::resolve_redacted_url(stored, self.id, &self.url) else { return false };
        self.url = url;
        self.path = self.stored_path(stored).filter(|_| self.url.is_redacted());
        let credential = self.credential.as_ref().map(|_| self.stored_credential(stored));
        match (Self::stored_secret(stored, self.id, &self.url), credential) {
            (None, _) | (_, Some(None)) => return false,
            (Some(secret), credential) => {
                (self.secret, self.credential) = (secret.clone(), credential.flatten())
            }
        }
        true
    }

    /// Each sealed value, with the name of its field and its context.
    pub fn sealed_values(&self) -> impl Iterator<Item = (&'static str, Vec<u8>, &Sealed)> {
        let secret = self.has_secret().then(|| ("secret", Self::context(self.id, &self.url), &self.secret));
        let credential =
            self.credential.iter().map(|sealed| ("credential", self.credential_context(), sealed));
        let path = self.path.iter().map(|sealed| ("path", self.path_context(), sealed));
        secret.into_iter().chain(credential).chain(path)
    }

    /// What the secret is bound to.
    #[must_use]
    pub fn context(id: WebhookId, url: &ReceiverUrl) -> Vec<u8> {
        format!("{id} {}", url.host().to_lowercase()).into_bytes()
    }

    /// The stored secret of a webhook, as long as its host stays the same. Syslog needs none, and always gets the empty one.
    #[must_use]
    pub fn stored_secret<'a>(webhooks: &'a [Self], id: WebhookId, url: &ReceiverUrl) -> Option<&'a Sealed> {
        if url.is_syslog() {
            return Some(&NO_SECRET);
        }
        let context = Self::context(id, url);
        let stored = webhooks.iter().find(|webhook| Self::context(webhook.id, &webhook.url) == context);
        stored.filter(|webhook| webhook.has_secret()).map(|webhook| &webhook.secret)
    }

    fn no_secret() -> Sealed {
        NO_SECRET.clone()
    }

    /// Whether `secret` is a value that the realm must be able to open.
    #[must_use]
    pub fn has_secret(&self) -> bool {
        !self.url.is_syslog() || self.secret != *NO_SECRET
    }
}
