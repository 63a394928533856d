//! The header `Authorization` of a webhook: the stored value, or a token by client credentials.

use super::{WebhookSendError, WebhookSender};
use http::HeaderValue;
use passquorum_domain::ports::Vault as _;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::webhook::Webhook;
use passquorum_factors::oauth::{AccessTokenCache, ClientCredentials};
use zeroize::Zeroizing;

impl WebhookSender {
    pub(super) async fn authorization_header(
        &self,
        webhook: &Webhook,
        tokens: &AccessTokenCache,
    ) -> Result<Option<HeaderValue>, WebhookSendError> {
        let Some(sealed) = &webhook.credential else { return Ok(None) };
        let mut value = self.keyring.open(KeyPurpose::Webhook, &webhook.credential_context(), sealed)?;
        if let Some(token_url) = &webhook.token_url {
            let credentials = ClientCredentials {
                token_url,
                client_id: &webhook.token_client,
                secret: std::str::from_utf8(&value).map_err(|_| WebhookSendError::Header)?,
                scope: &webhook.token_scope,
                uses_basic_auth: false,
                ca_pem: &webhook.authorities,
            };
            let token = tokens.get(&self.services, &credentials, self.clock.now()).await?;
            value = Zeroizing::new([b"Bearer ", token.as_bytes()].concat());
        }
        HeaderValue::from_bytes(&value).map(Some).map_err(|_| WebhookSendError::Header)
    }
}
