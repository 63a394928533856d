//! One message to a webhook: its body, and the headers that prove its origin and age (Standard Webhooks).

use super::WebhookSendError;
use super::batch::OutgoingBatch;
use super::body::WebhookBody;
use crate::keys::keyring::Keyring;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use hmac::{Hmac, KeyInit as _, Mac as _};
use http::{HeaderMap, HeaderName, HeaderValue, header};
use passquorum_domain::ports::Vault as _;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Timestamp;
use passquorum_domain::webhook::Webhook;
use sha2::Sha256;

const ID_HEADER: HeaderName = HeaderName::from_static("webhook-id");
const TIMESTAMP_HEADER: HeaderName = HeaderName::from_static("webhook-timestamp");
const SIGNATURE_HEADER: HeaderName = HeaderName::from_static("webhook-signature");

/// A message. It has the same id and records each time its batch is sent.
pub(super) struct WebhookMessage {
    id: String,
    body: WebhookBody,
}

impl WebhookMessage {
    /// The message of a batch. Its id names the range of the audit and the epoch, since a new epoch may have other
    /// records under the same numbers.
    pub(super) fn new(webhook: &Webhook, epoch: u32, batch: &OutgoingBatch, body: WebhookBody) -> Self {
        let OutgoingBatch { after, to, .. } = batch;
        Self { id: format!("{}-{epoch}-{after}-{to}", webhook.id), body }
    }

    pub(super) fn signed_headers(
        &self,
        webhook: &Webhook,
        keyring: &Keyring,
        now: Timestamp,
    ) -> Result<HeaderMap, WebhookSendError> {
        let context = Webhook::context(webhook.id, &webhook.url);
        let key = keyring.open(KeyPurpose::Webhook, &context, &webhook.secret)?;
        let time = (now.0 / 1000).to_string();
        let signature = sign(&key, &self.id, &time, &self.body.bytes);
        let mut headers = HeaderMap::new();
        headers.insert(header::CONTENT_TYPE, HeaderValue::from_static(self.body.media_type));
        for (name, value) in
            [(ID_HEADER, &self.id), (TIMESTAMP_HEADER, &time), (SIGNATURE_HEADER, &signature)]
        {
            // Digits, hyphens and base64 are always valid in a header.
            if let Ok(value) = HeaderValue::from_str(value) {
                headers.insert(name, value);
            }
        }
        Ok(headers)
    }

    pub(super) fn into_body(self) -> Vec<u8> {
        self.body.bytes
    }
}

fn sign(key: &[u8], id: &str, time: &str, body: &[u8]) -> String {
    // HMAC takes a key of any length.
    let mac = Hmac::<Sha256>::new_from_slice(key);
    let signed = mac.map(|mac| {
        let head = format!("{id}.{time}.");
        mac.chain_update(head).chain_update(body).finalize().into_bytes()
    });
    format!("v1,{}", signed.map(|bytes| STANDARD.encode(bytes)).unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_domain::webhook::SigningKey;

    #[test]
    fn a_message_is_signed_as_the_standards_own_example_is() {
        let key = SigningKey::parse("whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw").unwrap();
        let id = "msg_p5jXN8AQM9LWM0D4loKWxJek";
        let body = br#"{"test": 2432232314}"#;
        let signed = sign(key.as_bytes(), id, "1614265330", body);
        assert_eq!(signed, "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=");
    }
}
