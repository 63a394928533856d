//! An authenticator and its browser in software, for tests and the simulation. It holds one Ed25519 passkey.

use super::{Base64UrlBytes, HAS_CREDENTIAL, USER_PRESENT, USER_VERIFIED};
use ciborium::Value;
use ring::digest::{SHA256, digest};
use ring::signature::{Ed25519KeyPair, KeyPair as _};
use serde_json::json;

#[derive(Debug, Clone)]
pub struct SoftwareAuthenticator {
    /// The private key derives from it, and the credential id is its hash.
    pub seed: [u8; 32],
    /// The origin of the page.
    pub origin: String,
    /// The signature counter of the next response.
    pub counter: u32,
}

impl SoftwareAuthenticator {
    /// The response to creation options.
    #[must_use]
    pub fn create(&self, options: &str) -> Option<String> {
        let options: serde_json::Value = serde_json::from_str(options).ok()?;
        let pair = Ed25519KeyPair::from_seed_unchecked(&self.seed).ok()?;
        let id = self.id();
        let key: [(i64, Value); 4] =
            [(1, 1.into()), (3, (-8).into()), (-1, 6.into()), (-2, pair.public_key().as_ref().into())];
        let mut data = self.authenticator_data(options.pointer("/rp/id")?.as_str()?, HAS_CREDENTIAL);
        data.extend([[0; 16].as_slice(), &u16::try_from(id.0.len()).ok()?.to_be_bytes(), &id.0].concat());
        ciborium::into_writer(&Value::Map(key.map(|(label, value)| (label.into(), value)).into()), &mut data)
            .ok()?;
        let mut object = Vec::new();
        ciborium::into_writer(&Value::Map(vec![("authData".into(), data.into())]), &mut object).ok()?;
        let client = self.client_data("webauthn.create", &options)?;
        let response = json!({ "clientDataJSON": client, "attestationObject": Base64UrlBytes(object) });
        Some(json!({ "id": id, "response": response }).to_string())
    }

    /// The response to request options.
    #[must_use]
    pub fn get(&self, options: &str) -> Option<String> {
        let options: serde_json::Value = serde_json::from_str(options).ok()?;
        let data = self.authenticator_data(options.get("rpId")?.as_str()?, 0);
        let client = self.client_data("webauthn.get", &options)?;
        let signed = [&data, digest(&SHA256, &client.0).as_ref()].concat();
        let signature = Base64UrlBytes(
            Ed25519KeyPair::from_seed_unchecked(&self.seed).ok()?.sign(&signed).as_ref().into(),
        );
        let response = json!({ "clientDataJSON": client, "authenticatorData": Base64UrlBytes(data), "signature": signature });
        Some(json!({ "id": self.id(), "response": response }).to_string())
    }

    fn id(&self) -> Base64UrlBytes {
        Base64UrlBytes(digest(&SHA256, &self.seed).as_ref().into())
    }

    fn authenticator_data(&self, party: &str, flags: u8) -> Vec<u8> {
        let flags = [flags | USER_PRESENT | USER_VERIFIED];
        [digest(&SHA256, party.as_bytes()).as_ref(), &flags, &self.counter.to_be_bytes()].concat()
    }

    fn client_data(&self, ceremony: &str, options: &serde_json::Value) -> Option<Base64UrlBytes> {
        let client =
            json!({ "type": ceremony, "challenge": options.get("challenge")?, "origin": self.origin });
        Some(Base64UrlBytes(client.to_string().into_bytes()))
    }
}
