//! Tests passkeys against an authenticator that follows the specification, and against its answers with one thing changed.

use super::*;
use proptest::prelude::*;
use ring::rand::SystemRandom;
use ring::signature::{ECDSA_P256_SHA256_ASN1_SIGNING as ES256, EcdsaKeyPair, Ed25519KeyPair, KeyPair as _};

const CHALLENGE: &[u8] = b"thirty-two bytes of a challenge.";

fn party() -> RelyingParty {
    let origins = vec!["https://pw.corp.example".to_owned()];
    RelyingParty { id: "corp.example".into(), name: "Corp".into(), origins }
}

enum Pair {
    Es256(EcdsaKeyPair),
    Ed25519(Ed25519KeyPair),
}

/// What browser and authenticator put into a response.
#[derive(Clone)]
struct Response {
    id: &'static [u8],
    client: serde_json::Value,
    party: &'static str,
    flags: u8,
    extensions: &'static [u8],
}

fn valid_response(ceremony: &str) -> Response {
    let challenge = URL_SAFE_NO_PAD.encode(CHALLENGE);
    let client = json!({ "type": ceremony, "challenge": challenge, "origin": "https://pw.corp.example" });
    let credential = if ceremony == "webauthn.create" { HAS_CREDENTIAL } else { 0 };
    let flags = USER_PRESENT | USER_VERIFIED | credential;
    Response { id: b"one", client, party: "corp.example", flags, extensions: b"" }
}

fn encoded(value: &Value) -> Vec<u8> {
    let mut bytes = Vec::new();
    ciborium::into_writer(value, &mut bytes).unwrap();
    bytes
}

impl Pair {
    fn both() -> [Self; 2] {
        let random = SystemRandom::new();
        let document = EcdsaKeyPair::generate_pkcs8(&ES256, &random).unwrap();
        let elliptic = EcdsaKeyPair::from_pkcs8(&ES256, document.as_ref(), &random).unwrap();
        [Self::Es256(elliptic), Self::Ed25519(Ed25519KeyPair::from_seed_unchecked(&[7; 32]).unwrap())]
    }

    fn cose(&self) -> Vec<u8> {
        let entries: Vec<(i64, Value)> = match self {
            Self::Es256(pair) => {
                let (x, y) = pair.public_key().as_ref()[1..].split_at(32);
                vec![(1, 2.into()), (3, (-7).into()), (-1, 1.into()), (-2, x.into()), (-3, y.into())]
            }
            Self::Ed25519(pair) => {
                vec![(1, 1.into()), (3, (-8).into()), (-1, 6.into()), (-2, pair.public_key().as_ref().into())]
            }
        };
        encoded(&Value::Map(entries.into_iter().map(|(label, value)| (label.into(), value)).collect()))
    }

    fn asserts(&self, response: &Response) -> String {
        let data = [&response.head(), response.extensions].concat();
        let client = response.client.to_string().into_bytes();
        let signed = [&data, digest(&SHA256, &client).as_ref()].concat();
        let signature = match self {
            Self::Es256(pair) => pair.sign(&SystemRandom::new(), &signed).unwrap(),
            Self::Ed25519(pair) => pair.sign(&signed),
        };
        let signature = Base64UrlBytes(signature.as_ref().into());
        let data = Base64UrlBytes(data);
        let client = Base64UrlBytes(client);
        let inner = json!({ "clientDataJSON": client, "authenticatorData": data, "signature": signature });
        json!({ "id": Base64UrlBytes(response.id.into()), "response": inner }).to_string()
    }
}

impl Response {
    fn add_extensions(&mut self, extensions: &'static [u8]) {
        self.flags |= HAS_EXTENSIONS;
        self.extensions = extensions;
    }

    fn head(&self) -> Vec<u8> {
        [digest(&SHA256, self.party.as_bytes()).as_ref(), &[self.flags], &9_u32.to_be_bytes()].concat()
    }

    fn attests(&self, key: &[u8]) -> String {
        let length = u16::try_from(self.id.len()).unwrap().to_be_bytes();
        let data = [&self.head(), [0; 16].as_slice(), &length, self.id, key, self.extensions].concat();
        self.with_object(encoded(&Value::Map(vec![
            ("fmt".into(), "none".into()),
            ("authData".into(), data.into()),
        ])))
    }

    fn with_object(&self, object: Vec<u8>) -> String {
        let client = Base64UrlBytes(self.client.to_string().into_bytes());
        let inner = json!({ "clientDataJSON": client, "attestationObject": Base64UrlBytes(object) });
        json!({ "id": Base64UrlBytes(self.id.into()), "response": inner }).to_string()
    }
}

fn registered(pair: &Pair) -> Passkey {
    party().register(CHALLENGE, &valid_response("webauthn.create").attests(&pair.cose())).unwrap().0
}

#[test]
fn a_passkey_is_registered_stored_and_signs_for_itself_only() {
    let [one, other] = Pair::both();
    for (pair, other_pair) in [(&one, &other), (&other, &one)] {
        let passkey: Passkey =
            serde_json::from_str(&serde_json::to_string(&registered(pair)).unwrap()).unwrap();
        let by = |pair: &Pair, response| {
            party().authenticate(CHALLENGE, &pair.asserts(&response), [(3, &passkey)])
        };
        assert_eq!(by(pair, valid_response("webauthn.get")), Ok((3, 9)));
        assert_eq!(by(other_pair, valid_response("webauthn.get")), Err(PasskeyError::WrongSignature));
        assert_eq!(
            by(pair, Response { id: b"two", ..valid_response("webauthn.get") }),
            Err(PasskeyError::Unknown)
        );
    }
}

#[test]
fn both_ceremonies_take_a_synced_passkey_with_extensions_and_more_client_data() {
    let [pair, _] = Pair::both();
    let [created, asserted] = ["webauthn.create", "webauthn.get"].map(|ceremony| {
        let mut response = valid_response(ceremony);
        response.flags |= BACKUP_ELIGIBLE | BACKED_UP;
        response.add_extensions(b"\xa1\x6bcredProtect\x02");
        response.client["challenge"] = format!("{}=", URL_SAFE_NO_PAD.encode(CHALLENGE)).into();
        response.client["other"] = json!([1]);
        response
    });
    let (passkey, _) = party().register(CHALLENGE, &created.attests(&pair.cose())).unwrap();
    assert_eq!(party().authenticate(CHALLENGE, &pair.asserts(&asserted), [((), &passkey)]), Ok(((), 9)));
}

#[test]
fn a_new_passkey_has_one_reading_only() {
    let [pair, _] = Pair::both();
    let response = valid_response("webauthn.create");
    let refusal = |text: String| party().register(CHALLENGE, &text).err();
    let with_entry = |entry: &[u8]| response.attests(&[&[0xa6][..], &pair.cose()[1..], entry].concat());
    assert_eq!(refusal(with_entry(b"\x02\x40")), None);
    assert_eq!(refusal(with_entry(b"\x03\x27")), Some(PasskeyError::UnsupportedKey), "a second algorithm");
    assert_eq!(refusal(with_entry(b"\xc6\x03\x27")), Some(PasskeyError::Malformed), "one under a tag");

    let data = [&response.head(), [0; 16].as_slice(), b"\0\x03one", &pair.cose()].concat();
    let object = |copies| encoded(&Value::Map(vec![("authData".into(), data.clone().into()); copies]));
    assert_eq!(refusal(response.with_object(object(1))), None);
    for object in [object(2), [object(1), vec![0]].concat()] {
        assert_eq!(refusal(response.with_object(object)), Some(PasskeyError::Malformed));
    }
}

#[test]
fn both_ceremonies_refuse_each_wrong_part_with_its_cause() {
    type Change = fn(&mut Response);
    let changes: [(Change, PasskeyError); 16] = [
        (|response| response.client["challenge"] = "AAAA".into(), PasskeyError::ChallengeMismatch),
        (|response| response.client["type"] = "payment.get".into(), PasskeyError::ChallengeMismatch),
        (
            |response| response.client["origin"] = "https://evil-pw.corp.example".into(),
            PasskeyError::OriginMismatch,
        ),
        (
            |response| response.client["origin"] = "https://pw.corp.example:8443".into(),
            PasskeyError::OriginMismatch,
        ),
        (
            |response| response.client["origin"] = "http://pw.corp.example".into(),
            PasskeyError::OriginMismatch,
        ),
        (|response| response.client["crossOrigin"] = true.into(), PasskeyError::OriginMismatch),
        (|response| response.party = "pw.corp.example", PasskeyError::RelyingPartyMismatch),
        (|response| response.flags &= !USER_VERIFIED, PasskeyError::NotVerified),
        (|response| response.flags &= !USER_PRESENT, PasskeyError::NotVerified),
        (|response| response.flags |= BACKED_UP, PasskeyError::Malformed),
        (|response| response.flags ^= HAS_CREDENTIAL, PasskeyError::Malformed),
        (|response| response.add_extensions(b""), PasskeyError::Malformed),
        (|response| response.add_extensions(b"\x01"), PasskeyError::Malformed),
        (|response| response.add_extensions(b"\xa1\x01\x01"), PasskeyError::Malformed),
        (
            |response| {
                response.client["challenge"] = format!("{}====", URL_SAFE_NO_PAD.encode(CHALLENGE)).into()
            },
            PasskeyError::Malformed,
        ),
        (
            |response| {
                response.client = ["type", "challenge", "origin"]
                    .iter()
                    .map(|name| response.client[*name].clone())
                    .collect()
            },
            PasskeyError::Malformed,
        ),
    ];
    let [pair, _] = Pair::both();
    let passkey = registered(&pair);
    for (change, error) in changes {
        let mut created = valid_response("webauthn.create");
        let mut asserted = valid_response("webauthn.get");
        change(&mut created);
        change(&mut asserted);
        assert_eq!(party().register(CHALLENGE, &created.attests(&pair.cose())), Err(error));
        assert_eq!(party().authenticate(CHALLENGE, &pair.asserts(&asserted), [((), &passkey)]), Err(error));
    }
}

fn rsa(modulus: &[u8]) -> Result<Passkey, PasskeyError> {
    let entries: [(i64, Value); 4] =
        [(1, 3.into()), (3, (-257).into()), (-1, modulus.into()), (-2, vec![1_u8, 0, 1].into())];
    let key = encoded(&Value::Map(entries.map(|(label, value)| (label.into(), value)).into()));
    party().register(CHALLENGE, &valid_response("webauthn.create").attests(&key)).map(|(passkey, _)| passkey)
}

#[test]
fn an_rsa_key_needs_2048_bits_and_signs_for_itself_only() {
    assert_eq!(rsa(&[0xc1; 128]), Err(PasskeyError::UnsupportedKey));
    let assertion = include_str!("signed_by_openssl.json");
    let file: serde_json::Value = serde_json::from_str(assertion).unwrap();
    let own = rsa(&URL_SAFE_NO_PAD.decode(file["modulus"].as_str().unwrap()).unwrap()).unwrap();
    let signs = |passkey: &Passkey| party().authenticate(CHALLENGE, assertion, [((), passkey)]).map(drop);
    assert_eq!(
        (signs(&own), signs(&rsa(&[0xc1; 256]).unwrap())),
        (Ok(()), Err(PasskeyError::WrongSignature))
    );
}

proptest! {
    #[test]
    fn arbitrary_bytes_are_no_passkey(bytes in prop::collection::vec(any::<u8>(), 0..200)) {
        let response = valid_response("webauthn.create");
        prop_assert!(party().register(CHALLENGE, &response.attests(&bytes)).is_err());
        prop_assert!(party().register(CHALLENGE, &response.with_object(bytes)).is_err());
    }
}
