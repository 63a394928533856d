//! Shows that the comparison of ID tokens can pass and can fail.

use super::*;
use crate::input::Input;
use crate::replay::replay;

const EXPIRY: &str = r#""exp":3000000600"#;
const START: &str = r#""nbf":3000000000"#;

fn valid(key: Key) -> Input {
    let (algorithm, id) = match key {
        Key::Es256 => ("ES256", "ec"),
        Key::Ed25519 => ("EdDSA", "ed"),
        Key::Rs256 => ("RS256", "rsa"),
        Key::Ps256 => ("PS256", "rsa"),
    };
    let nonce = SignIn::new(String::new()).parameter("nonce");
    let header = format!(r#"{{"alg":"{algorithm}","kid":"{id}"}}"#);
    let claims = format!(
        r#"{{"iss":"{ISSUER}","sub":"a","aud":"{CLIENT}","nonce":"{nonce}","iat":{NOW},{START},{EXPIRY}}}"#
    );
    Input::new(key, [header.into(), claims.into()])
}

fn with_options(input: &Input) -> Input {
    input.replaced("}", r#","typ":"JWT","crit":null}"#).replaced(r#""pq""#, r#"["pq","other"],"azp":"pq""#)
}

#[test]
fn both_accept_a_valid_token() {
    for input in Key::ALL.map(valid) {
        for (name, input) in [
            ("with options", with_options(&input)),
            ("without a key's id", input.replaced("kid", "x")),
            ("in its last second", input.replaced(EXPIRY, r#""exp":2999999880"#)),
            ("in its first second", input.replaced(START, r#""nbf":3000000120"#)),
            ("plain", input),
        ] {
            COMPARISON.assert_accepted(name, &input);
        }
    }
}

#[test]
fn both_refuse_each_known_bad_token() {
    let input = valid(Key::Es256);
    for (name, input) in [
        ("no algorithm", input.replaced("ES256", "none")),
        ("a shared secret", input.replaced("ES256", "HS256")),
        ("the algorithm of another key", input.replaced("ES256", "EdDSA")),
        ("another padding", valid(Key::Ps256).replaced("PS256", "RS256")),
        ("the id of another key", input.replaced(r#""ec""#, r#""rsa""#)),
        ("a critical extension", input.replaced("}", r#","crit":["x"],"x":1}"#)),
        ("no critical extension", input.replaced("}", r#","crit":[]}"#)),
        ("a list as header", input.replaced(r#"{"alg":"ES256","kid":"ec"}"#, r#"["ES256","ec",null]"#)),
        ("a header that is not UTF-8", input.replaced("}", b",\"x\":\"\xff\"}")),
        ("another issuer", input.replaced(ISSUER, "https://id.example/")),
        ("another issuer after ours", input.replaced(START, r#""iss":"other""#)),
        ("no subject", input.replaced(r#""sub""#, r#""x""#)),
        ("no audience", input.replaced(r#""aud""#, r#""x""#)),
        ("another audience", input.replaced(r#""pq""#, r#""other""#)),
        ("a number as audience", input.replaced(r#""pq""#, r#"["pq",1]"#)),
        ("no expiry", input.replaced(EXPIRY, r#""x":1"#)),
        ("expired", input.replaced(EXPIRY, r#""exp":2999999879"#)),
        ("an expiry as text", input.replaced(EXPIRY, r#""exp":"3000000600""#)),
        ("early", input.replaced(START, r#""nbf":3000000121"#)),
        ("a start as text", input.replaced(START, r#""nbf":"4000000000""#)),
        ("claims changed after signing", input.spliced(1, 0, 0, b"ICAg")),
        ("no signature", input.spliced(2, 0, u8::MAX, b"")),
        ("a padded signature", input.spliced(2, -1, 0, b"==")),
        ("a fourth piece", input.spliced(2, -1, 0, b".")),
    ] {
        COMPARISON.assert_refused(name, &input);
    }
}

#[test]
fn each_listed_difference_exists() {
    let input = valid(Key::Ed25519);
    for (name, input) in [
        ("two subjects", input.replaced(START, r#""sub":"b""#)),
        ("another member of the header", input.replaced("}", r#","jwk":1}"#)),
        ("the algorithm's second name", input.replaced("EdDSA", "Ed25519")),
        ("a late expiry", input.replaced(EXPIRY, r#""exp":1e30"#)),
        ("an early start", input.replaced(START, r#""nbf":-1"#)),
    ] {
        COMPARISON.assert_listed(name, &input);
    }
}

#[test]
fn every_input_of_token_verdicts_passes() {
    let seeds = [
        ("es256", valid(Key::Es256)),
        ("ed25519", valid(Key::Ed25519)),
        ("rs256", valid(Key::Rs256)),
        ("ps256", valid(Key::Ps256)),
        ("with-options", with_options(&valid(Key::Ed25519))),
        ("padded-signature", valid(Key::Ed25519).spliced(2, -1, 0, b"==")),
    ];
    replay("token_verdicts", fuzz, seeds.map(|(name, input)| (name, input.to_bytes())).into());
}
