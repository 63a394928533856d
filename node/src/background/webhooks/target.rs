//! Where a webhook's messages go.

use super::WebhookSendError;
use super::syslog::SyslogServer;
use crate::config::OutgoingProxy;
use crate::http::client::{self, HttpEndpoint, TrustError};
use crate::keys::keyring::Keyring;
use passquorum_domain::ports::Vault as _;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::webhook::{ReceiverUrl, Webhook};
use passquorum_factors::oauth::AccessTokenCache;
use rustls::RootCertStore;
use zeroize::Zeroizing;

/// A receiver, with the CAs that may sign its certificate.
pub(super) enum WebhookTarget {
    /// A failure drops it with its token, so the next attempt gets a new one.
    Http {
        server: HttpEndpoint,
        authority: String,
        path: Zeroizing<String>,
        tokens: AccessTokenCache,
    },
    Syslog(SyslogServer),
}

impl WebhookTarget {
    pub(super) fn for_webhook(
        webhook: &Webhook,
        keyring: &Keyring,
        proxy: Option<&OutgoingProxy>,
    ) -> Result<Self, WebhookSendError> {
        let host = webhook.url.host();
        let port = webhook.url.port();
        Ok(match &webhook.url {
            ReceiverUrl::Http(url) => {
                let server = HttpEndpoint::new(
                    host,
                    port,
                    url.is_secure().then(|| trusted_roots(webhook)).transpose()?,
                )?;
                let authority = url.authority().to_owned();
                let path = Zeroizing::new(match &webhook.path {
                    Some(sealed) => String::from_utf8_lossy(&keyring.open(
                        KeyPurpose::Webhook,
                        &webhook.path_context(),
                        sealed,
                    )?)
                    .into_owned(),
                    None => url.path(),
                });
                let tokens = AccessTokenCache::default();
                Self::Http { server: server.with_proxy(proxy), authority, path, tokens }
            }
            ReceiverUrl::Syslog(_) => Self::Syslog(SyslogServer::new(host, port, trusted_roots(webhook)?)?),
        })
    }
}

fn trusted_roots(webhook: &Webhook) -> Result<RootCertStore, TrustError> {
    match webhook.authorities.trim() {
        "" => client::system_roots(),
        pem => client::parse_roots(pem.as_bytes()),
    }
}
