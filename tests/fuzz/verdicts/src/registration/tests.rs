//! Shows that the comparison of new passkeys can pass and can fail.

use super::*;
use crate::input::Input;
use crate::key::PublicKey;
use crate::replay::replay;
use crate::webauthn::{HAS_CREDENTIAL, inputs};

fn valid(key: Key) -> Input {
    let parameters: Vec<(i64, Cbor)> = match key.public() {
        PublicKey::P256 { x, y } => {
            vec![(1, 2.into()), (3, (-7).into()), (-1, 1.into()), (-2, x.into()), (-3, y.into())]
        }
        PublicKey::Ed25519 { x } => vec![(1, 1.into()), (3, (-8).into()), (-1, 6.into()), (-2, x.into())],
        PublicKey::Rsa { n, e } => vec![(1, 3.into()), (3, (-257).into()), (-1, n.into()), (-2, e.into())],
    };
    let cose = Cbor::Map(parameters.into_iter().map(|(label, value)| (label.into(), value)).collect());
    let attested = [&[0; 16][..], b"\0\x02id", &write_cbor(&cose)].concat();
    inputs::valid(key, "webauthn.create", HAS_CREDENTIAL, &attested)
}

#[test]
fn both_accept_a_valid_registration() {
    for key in [Key::Es256, Key::Rs256] {
        COMPARISON.assert_accepted("plain", &valid(key));
        COMPARISON.assert_accepted("with options", &inputs::with_options(&valid(key)));
    }
}

#[test]
fn both_refuse_each_known_bad_registration() {
    let input = valid(Key::Es256);
    let second_algorithm = inputs::changed(&input.replaced(b"id\xa5", b"id\xa6"), 0, 0, b"\x03\x27");
    let own = [
        ("the other ceremony", input.replaced("create", "get")),
        ("a frame of another site", input.replaced("}", r#","crossOrigin":true}"#)),
        ("the algorithm of another type of key", input.replaced(b"\x03\x26", b"\x03\x27")),
        ("an algorithm that was not offered", input.replaced(b"\x03\x26", b"\x03\x38\x22")),
        ("another curve", input.replaced(b"\x20\x01\x21", b"\x20\x02\x21")),
        ("two algorithms", second_algorithm),
        ("a wrong length of the id", input.replaced(b"\0\x02id", b"\0\0id")),
        ("two authenticator data", input.spliced(2, 0, 1, b"\xa4").spliced(2, -1, 0, b"\x68authData\x40")),
        ("bytes after the object", input.spliced(2, -1, 0, b"\0")),
    ];
    for (name, input) in inputs::refused(&input).into_iter().chain(own) {
        COMPARISON.assert_refused(name, &input);
    }
}

#[test]
fn each_listed_difference_exists() {
    let input = valid(Key::Es256);
    let own = [
        ("Ed25519", valid(Key::Ed25519)),
        ("a short exponent", valid(Key::Rs256).replaced(b"\x21\x43\x01\0\x01", b"\x21\x41\x03")),
        ("a point beside the curve", inputs::changed(&input, input.parts[1].len() - 1, 1, b"")),
        ("a bignum", input.replaced(b"\xa5\x01\x02", b"\xa5\x01\xc2\x41\x02")),
        ("an unknown format", input.spliced(2, 6, 4, b"some")),
    ];
    for (name, input) in inputs::listed(&input).into_iter().chain(own) {
        COMPARISON.assert_listed(name, &input);
    }
}

#[test]
fn every_input_of_registration_verdicts_passes() {
    let seeds = [
        ("es256", valid(Key::Es256)),
        ("ed25519", valid(Key::Ed25519)),
        ("rs256", valid(Key::Rs256)),
        ("with-options", inputs::with_options(&valid(Key::Es256))),
        ("changed-object", valid(Key::Es256).spliced(2, 6, 4, b"some")),
    ];
    replay("registration_verdicts", fuzz, seeds.map(|(name, input)| (name, input.to_bytes())).into());
}
