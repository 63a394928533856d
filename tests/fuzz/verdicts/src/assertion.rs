//! The target for signatures of passkeys. Its parts are client data and authenticator data; its fields are those and the signature.
//! Both sides must read the same counter. Whether it has risen is a rule of `domain`.

#[cfg(test)]
mod tests;

use crate::comparison::{Comparison, Verdict};
use crate::input::Fields;
use crate::key::{Key, PublicKey};
use crate::webauthn::{self, BACKUP_ELIGIBLE, CHALLENGE, FLAGS_AT, base64};
use jsonwebtoken::{Algorithm, DecodingKey};
use passquorum_factors::passkey::Passkey;
use ring::digest::{SHA256, digest};
use serde_json::{Value, json};
use webauthn_rs_core::error::WebauthnError;
use webauthn_rs_core::internals::AuthenticatorData;
use webauthn_rs_core::proto::{
    Authentication, COSEAlgorithm, COSEEC2Key, COSEKey, COSEKeyType, COSEOKPKey, COSERSAKey, Credential,
    CredentialV3, ECDSACurve, EDDSACurve, UserVerificationPolicy,
};

const ID: &[u8] = b"id";
const COMPARISON: Comparison = Comparison { is_signed: true, build, ours, theirs, without_differences };

pub fn fuzz(data: &[u8]) {
    COMPARISON.fuzz(data);
}

fn signed_bytes(client: &[u8], data: &[u8]) -> Vec<u8> {
    [data, digest(&SHA256, client).as_ref()].concat()
}

fn build(key: Key, [client, data]: &[Vec<u8>; 2]) -> Fields {
    [client.clone(), data.clone(), key.sign_assertion(&signed_bytes(client, data))]
}

fn registered_key(key: Key) -> COSEKey {
    let (type_, key) = match key.public() {
        PublicKey::P256 { x, y } => {
            (COSEAlgorithm::ES256, COSEKeyType::EC_EC2(COSEEC2Key { curve: ECDSACurve::SECP256R1, x, y }))
        }
        PublicKey::Ed25519 { x } => {
            (COSEAlgorithm::EDDSA, COSEKeyType::EC_OKP(COSEOKPKey { curve: EDDSACurve::ED25519, x }))
        }
        PublicKey::Rsa { n, e } => {
            (COSEAlgorithm::RS256, COSEKeyType::RSA(COSERSAKey { n, e: e.try_into().unwrap() }))
        }
    };
    COSEKey { type_, key }
}

fn response([client, data, signature]: &Fields) -> Value {
    let response = json!({
        "clientDataJSON": base64(client), "authenticatorData": base64(data), "signature": base64(signature), "userHandle": null,
    });
    webauthn::credential(ID, &response)
}

fn ours(key: Key, fields: &Fields) -> Verdict {
    let passkey: Passkey =
        serde_json::from_value(webauthn::stored_passkey(ID, &registered_key(key))).unwrap();
    let result =
        webauthn::our_party().authenticate(CHALLENGE, &response(fields).to_string(), [((), &passkey)]);
    result.map(|((), counter)| json!(counter)).into()
}

fn theirs(key: Key, fields: &Fields) -> Verdict {
    let [client, data, signature] = fields;
    let mut credential = Credential::from(CredentialV3 {
        cred_id: ID.into(),
        cred: registered_key(key),
        counter: 0,
        verified: true,
        registration_policy: UserVerificationPolicy::Required,
    });
    // Difference: we do not store whether a passkey can be backed up, since no rule depends on it. So that may change.
    credential.backup_eligible = data.get(FLAGS_AT).is_some_and(|flags| flags & BACKUP_ELIGIBLE != 0);
    let state = json!({
        "credentials": [], "policy": "required", "challenge": base64(CHALLENGE), "allow_backup_eligible_upgrade": false,
    });
    let state = serde_json::from_value(state).unwrap();
    let response = serde_json::from_value(response(fields)).unwrap();
    let result = webauthn::their_party().authenticate_single_credential(&response, &state, &credential);
    let counter = match (result, key.public()) {
        // The signature is the library's last check, and it has no Ed25519. The other library has.
        (Err(WebauthnError::SshPublicKeyEDUnsupported), PublicKey::Ed25519 { x }) => {
            let (key, signed) = (DecodingKey::from_ed_der(&x), signed_bytes(client, data));
            if jsonwebtoken::crypto::verify(&base64(signature), &signed, &key, Algorithm::EdDSA).unwrap() {
                AuthenticatorData::<Authentication>::try_from(data.as_slice()).map(|data| data.counter)
            } else {
                Err(WebauthnError::AuthenticationFailure)
            }
        }
        (result, _) => result.map(|result| result.counter()),
    };
    counter.map(Value::from).into()
}

fn without_differences(key: Key, [client, data, _]: &Fields) -> Option<Fields> {
    Some(build(key, &[webauthn::plain_client_data(client)?, webauthn::plain_authenticator_data(data)?]))
}
