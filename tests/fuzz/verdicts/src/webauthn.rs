//! What registration and assertion share: the relying party on both sides, and the differences in client and authenticator data.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ciborium::Value as Cbor;
use passquorum_factors::passkey::RelyingParty;
use serde_json::{Map, Value, json};
use std::time::Duration;
use webauthn_rs_core::WebauthnCore;
use webauthn_rs_core::proto::{COSEKey, COSEKeyType};

pub(crate) const CHALLENGE: &[u8] = b"thirty-two bytes of a challenge.";
const DOMAIN: &str = "corp.example";
const ORIGIN: &str = "https://pw.corp.example";

/// Places in authenticator data.
pub(crate) const FLAGS_AT: usize = 32;
const MODEL_AT: usize = 37;
const ID_AT: usize = 55;

pub(crate) const BACKUP_ELIGIBLE: u8 = 0x08;
pub(crate) const HAS_CREDENTIAL: u8 = 0x40;
const HAS_EXTENSIONS: u8 = 0x80;

pub(crate) fn our_party() -> RelyingParty {
    RelyingParty { id: DOMAIN.into(), name: String::new(), origins: vec![ORIGIN.into()] }
}

pub(crate) fn their_party() -> WebauthnCore {
    let origins = vec![ORIGIN.parse().unwrap()];
    WebauthnCore::new_unsafe_experts_only("", DOMAIN, origins, Duration::from_secs(60), None, None)
}

pub(crate) fn base64(bytes: &[u8]) -> String {
    URL_SAFE_NO_PAD.encode(bytes)
}

/// A browser's whole response.
pub(crate) fn credential(id: &[u8], response: &Value) -> Value {
    json!({ "id": base64(id), "rawId": base64(id), "type": "public-key", "response": response })
}

/// The library's key in the form in which we store a passkey.
pub(crate) fn stored_passkey(id: &[u8], key: &COSEKey) -> Value {
    let key = match &key.key {
        COSEKeyType::EC_EC2(key) => json!({ "Es256": base64(&[&[4][..], &key.x, &key.y].concat()) }),
        COSEKeyType::EC_OKP(key) => json!({ "Ed25519": base64(&key.x) }),
        COSEKeyType::RSA(key) => {
            json!({ "Rs256": { "modulus": base64(&key.n), "exponent": base64(&key.e) } })
        }
    };
    json!({ "id": base64(id), "key": key })
}

pub(crate) fn attested_id(data: &[u8]) -> Option<&[u8]> {
    let (length, rest) = data.get(ID_AT - 2..)?.split_first_chunk()?;
    rest.get(..usize::from(u16::from_be_bytes(*length)))
}

pub(crate) fn read_cbor(bytes: &mut &[u8]) -> Option<Cbor> {
    ciborium::from_reader(bytes).ok()
}

pub(crate) fn write_cbor(value: &Cbor) -> Vec<u8> {
    let mut bytes = Vec::new();
    ciborium::into_writer(value, &mut bytes).unwrap();
    bytes
}

pub(crate) fn plain_client_data(client: &[u8]) -> Option<Vec<u8>> {
    let mut members: Map<String, Value> = serde_json::from_slice(client).ok()?;
    // Difference: level 3 has dropped Token Binding. The library still checks the member's form.
    Some(match members.remove("tokenBinding") {
        Some(_) => serde_json::to_vec(&members).unwrap(),
        None => client.into(),
    })
}

/// Difference: `ciborium` reads more of CBOR's longer forms, such as a small number as a bignum. So each value is written again.
pub(crate) fn plain_authenticator_data(data: &[u8]) -> Option<Vec<u8>> {
    let flags = *data.get(FLAGS_AT)?;
    let has_credential = flags & HAS_CREDENTIAL != 0;
    let cbor_at = if has_credential { ID_AT + attested_id(data)?.len() } else { MODEL_AT };
    let (head, mut rest) = data.split_at_checked(cbor_at)?;
    let mut plain = head.to_vec();
    if has_credential {
        plain.extend(write_cbor(&read_cbor(&mut rest)?));
    }
    if flags & HAS_EXTENSIONS != 0 {
        // Difference: we request no extension and read no output. The library checks those that it knows.
        let outputs = read_cbor(&mut rest)?.into_map().ok()?;
        plain.extend(write_cbor(&Cbor::Map(
            outputs.into_iter().map(|(name, _)| (name, Cbor::Null)).collect(),
        )));
    }
    plain.extend(rest);
    Some(plain)
}

/// Inputs for the tests of both ceremonies.
#[cfg(test)]
pub(crate) mod inputs {
    use super::*;
    use crate::input::Input;
    use crate::key::Key;
    use ring::digest::{SHA256, digest};

    /// The user is present and verified, and the counter is 9.
    pub(crate) fn valid(key: Key, ceremony: &str, flags: u8, attested: &[u8]) -> Input {
        let challenge = base64(CHALLENGE);
        let client = format!(r#"{{"type":"{ceremony}","challenge":"{challenge}","origin":"{ORIGIN}"}}"#);
        let data =
            [digest(&SHA256, DOMAIN.as_bytes()).as_ref(), &[flags | 0x05, 0, 0, 0, 9], attested].concat();
        Input::new(key, [client.into(), data])
    }

    /// Flips bits of the authenticator data, and appends to it.
    pub(crate) fn changed(input: &Input, at: usize, bits: u8, appended: &[u8]) -> Input {
        let mut input = input.clone();
        input.parts[1][at] ^= bits;
        input.parts[1].extend(appended);
        input
    }

    /// A synced passkey with an extension, in a browser that says more.
    pub(crate) fn with_options(input: &Input) -> Input {
        changed(input, FLAGS_AT, 0x98, b"\xa1\x6bcredProtect\x02")
            .replaced("}", r#","crossOrigin":false,"x":[1]}"#)
    }

    pub(crate) fn refused(input: &Input) -> Vec<(&'static str, Input)> {
        let flipped = |bits, appended: &[u8]| changed(input, FLAGS_AT, bits, appended);
        let mut list = input.replaced(r#"{"type":"#, "[").replaced("}", "]");
        for name in [r#""challenge":"#, r#""origin":"#] {
            list = list.replaced(name, "");
        }
        vec![
            ("another type", input.replaced("webauthn.", "payment.")),
            ("another challenge", input.replaced("dGhp", "AAAA")),
            ("too much padding", input.replaced(r#"","origin"#, r#"====","origin"#)),
            ("another host", input.replaced("//pw.", "//evil.pw.")),
            ("another port", input.replaced(".example", ".example:8443")),
            ("no TLS", input.replaced("https", "http")),
            ("two origins", input.replaced(r#""origin""#, r#""origin":"https://evil.example","origin""#)),
            ("a list as client data", list),
            ("client data that is not UTF-8", input.replaced("}", b",\"x\":\"\xff\"}")),
            ("another domain", changed(input, 0, 1, b"")),
            ("no user present", flipped(0x01, b"")),
            ("no user verified", flipped(0x04, b"")),
            ("backed up but not eligible", flipped(0x10, b"")),
            ("a wrong flag for the credential", flipped(HAS_CREDENTIAL, b"")),
            ("missing extensions", flipped(HAS_EXTENSIONS, b"")),
            ("extensions that are no map", flipped(HAS_EXTENSIONS, b"\x01")),
            ("an extension without a name", flipped(HAS_EXTENSIONS, b"\xa1\x01\x01")),
        ]
    }

    pub(crate) fn listed(input: &Input) -> Vec<(&'static str, Input)> {
        let output = b"\xa1\x61x\x3b\xff\xff\xff\xff\xff\xff\xff\xff";
        vec![
            ("token binding", input.replaced("}", r#","tokenBinding":1}"#)),
            ("an extension's output", changed(input, FLAGS_AT, HAS_EXTENSIONS, output)),
        ]
    }
}
