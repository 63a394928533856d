//! The target for new passkeys. Its parts are client data and authenticator data; its fields are id, client data and attestation
//! object. Nothing is signed, since we request no attestation.

#[cfg(test)]
mod tests;

use crate::comparison::{Comparison, Verdict};
use crate::input::Fields;
use crate::key::Key;
use crate::webauthn::{self, CHALLENGE, base64, read_cbor, write_cbor};
use ciborium::Value as Cbor;
use serde_json::{Value, json};
use webauthn_rs_core::error::WebauthnError;

const COMPARISON: Comparison = Comparison { is_signed: false, build, ours, theirs, without_differences };

pub fn fuzz(data: &[u8]) {
    COMPARISON.fuzz(data);
}

fn build(_: Key, [client, data]: &[Vec<u8>; 2]) -> Fields {
    let id = webauthn::attested_id(data).unwrap_or_default();
    [id.into(), client.clone(), attestation_object(vec![data.clone()])]
}

/// A right one has the authenticator data once.
fn attestation_object(data: Vec<Vec<u8>>) -> Vec<u8> {
    let mut members = vec![("fmt".into(), "none".into()), ("attStmt".into(), Cbor::Map(Vec::new()))];
    members.extend(data.into_iter().map(|data| ("authData".into(), Cbor::Bytes(data))));
    write_cbor(&Cbor::Map(members))
}

fn response([id, client, object]: &Fields) -> Value {
    webauthn::credential(
        id,
        &json!({ "clientDataJSON": base64(client), "attestationObject": base64(object) }),
    )
}

fn ours(_: Key, fields: &Fields) -> Verdict {
    let result = webauthn::our_party().register(CHALLENGE, &response(fields).to_string());
    result.map(|(passkey, counter)| json!([passkey, counter])).into()
}

fn theirs(_: Key, fields: &Fields) -> Verdict {
    // The library draws its challenges, so its state is given as it would be stored.
    let state = json!({
        "policy": "required", "challenge": base64(CHALLENGE), "credential_algorithms": ["ES256", "EDDSA", "RS256"],
        "exclude_credentials": [], "require_resident_key": true, "extensions": {}, "allow_synchronised_authenticators": true,
    });
    let state = serde_json::from_value(state).unwrap();
    let response = serde_json::from_value(response(fields)).unwrap();
    match webauthn::their_party().register_credential(&response, &state, None) {
        // Difference: the library has no Ed25519, and RSA only with 2,048 bits and an exponent of three bytes.
        Err(WebauthnError::SshPublicKeyEDUnsupported | WebauthnError::COSEKeyRSANEInvalid) => {
            Verdict::Undecided
        }
        // Difference: `ring` checks a key's numbers only with a signature. So we store such a key, and it never signs.
        Err(WebauthnError::EcdsaPointInvalid | WebauthnError::RsaParametersInvalid) => Verdict::Undecided,
        result => {
            result.map(|new| json!([webauthn::stored_passkey(&new.cred_id, &new.cred), new.counter])).into()
        }
    }
}

fn without_differences(_: Key, [id, client, object]: &Fields) -> Option<Fields> {
    let mut rest = object.as_slice();
    // Difference: we trust no authenticator more than another, so we read neither the attestation's format nor its statement.
    let members = read_cbor(&mut rest)?.into_map().ok()?;
    let data = members.iter().filter(|(name, _)| name.as_text() == Some("authData"));
    let data = data.map(|(_, data)| webauthn::plain_authenticator_data(data.as_bytes()?));
    let mut object = attestation_object(data.collect::<Option<_>>()?);
    object.extend(rest);
    Some([id.clone(), webauthn::plain_client_data(client)?, object])
}
