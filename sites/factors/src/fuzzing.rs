//! Fuzz targets for what browsers and outside services send. Built for tests and under `cfg(fuzzing)` only; each function takes any bytes,
//! and a finding is a panic.

#![expect(clippy::expect_used, reason = "a finding is a panic")]

use crate::kerberos::{self, KerberosService};
use crate::openid::{self, keys::JwkSet};
use crate::passkey::RelyingParty;
use crate::phone::PhoneNumber;
use crate::radius::packet::AccessRequest;
use crate::radius::{RadiusEndpoint, RadiusRequest};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use md5::{Digest as _, Md5};
use passquorum_domain::types::time::{Span, Timestamp};
use serde_json::json;

/// The attestation object of a new passkey, and its whole response. A passkey that is accepted can be stored and read again.
pub fn passkeys(data: &[u8]) {
    let origin = "https://corp.example";
    let party = RelyingParty { id: "corp.example".into(), name: String::new(), origins: vec![origin.into()] };
    let client = json!({ "type": "webauthn.create", "challenge": "AA", "origin": origin }).to_string();
    let client = URL_SAFE_NO_PAD.encode(client);
    let object = URL_SAFE_NO_PAD.encode(data);
    let credential =
        json!({ "id": "aWQ", "response": { "clientDataJSON": client, "attestationObject": object } });
    let text = String::from_utf8_lossy(data);
    for response in [&credential.to_string(), &*text] {
        let Ok((passkey, _)) = party.register(&[0], response) else { continue };
        let stored = serde_json::to_vec(&passkey).expect("a passkey is JSON");
        assert_eq!(serde_json::from_slice(&stored).ok().as_ref(), Some(&passkey));
        assert!(party.authenticate(&[0], &text, [((), &passkey)]).is_err());
    }
}

/// A RADIUS answer, a Kerberos request, a key set with a token on the next line, and a telephone number. Without the secret none is
/// accepted. The bytes are also read as what stands behind each right signature.
pub fn service_answers(data: &[u8]) {
    let secret = b"unknown to the fuzzer".to_vec().into();
    let password = "pin".to_owned().into();
    let address = "radius.example:1812".parse().expect("an address");
    let server =
        RadiusEndpoint { address, secret, timeout: Span(0), accept_unsigned: true, sends_push: false };
    let radius_request =
        RadiusRequest { user: "alice".into(), password, nas_identifier: "nas".into(), state: None };
    let request = AccessRequest::new(&radius_request, &server.secret, [0; 17]).expect("the question fits");
    assert!(request.parse_response(data, &server).is_err());
    if let Some((head, body)) = data.get(..4).zip(data.get(20..)) {
        let digest = Md5::digest([head, &[0; 16], body, &server.secret].concat());
        if let Ok(response) = request.parse_response(&[head, &digest, body].concat(), &server) {
            assert!(!response.message.contains(char::is_control));
        }
    }
    kerberos::fuzzing::ticket(data);
    kerberos::password_test::fuzz(data);
    if let Ok(request) = kerberos::KerberosRequest::parse(data) {
        // Without a name no key is derived, which would take most of the time.
        assert!(
            request
                .accept(&KerberosService { realm: "corp.example", names: &[], password: b"" }, Timestamp(0))
                .is_err()
        );
    }
    let text = String::from_utf8_lossy(data);
    openid::fuzzing::claims_and_return(&text);
    if let Some((keys, token)) = text.split_once('\n')
        && let Ok(keys) = serde_json::from_str::<JwkSet>(keys)
    {
        drop(keys.verify_token(token));
    }
    if let Ok(number) = PhoneNumber::parse(&text, Some(49)) {
        let reparsed = PhoneNumber::parse(&number.canonical(), None).expect("a number reads back");
        assert_eq!(reparsed.canonical(), number.canonical());
    }
}

#[cfg(test)]
#[path = "../../../tests/fuzz/replay.rs"]
mod replay;

#[cfg(test)]
mod tests {
    use super::replay::replay;
    use super::*;
    use crate::kerberos::FakeKerberosRequest;

    #[test]
    fn every_input_of_passkeys_passes() {
        replay("passkeys", passkeys, Vec::new());
    }

    #[test]
    fn every_input_of_service_answers_passes() {
        let sent_at = "20260921141320Z";
        let service_realm = "CORP.EXAMPLE";
        let realm = "CORP.EXAMPLE";
        let user = "alice";
        let request = FakeKerberosRequest {
            service_realm,
            salt: "",
            password: "",
            cipher: 18,
            flags: 0,
            realm,
            user,
            rids: &[1104],
            is_pac_forged: false,
            start: sent_at,
            end: sent_at,
            sender: user,
            sent_at,
        };
        let challenge = [&[11, 0, 0, 30][..], &[0; 16], &[18, 7], b"a\ncod", &[24, 3, 1]].concat();
        let seeds = vec![
            ("ticket-with-pac", request.ticket_content(&[7; 32], &[8; 32]).unwrap()),
            ("claims", openid::fuzzing::valid_claims()),
            (
                "return",
                format!("https://a.example/r?code=c&iss=i&state={}L3ggbQ#x", "s".repeat(43)).into_bytes(),
            ),
            ("radius-reply", challenge),
        ];
        replay("service_answers", service_answers, seeds);
    }
}
