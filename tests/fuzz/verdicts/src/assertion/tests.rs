//! Shows that the comparison of passkeys' signatures can pass and can fail.

use super::*;
use crate::input::Input;
use crate::replay::replay;
use crate::webauthn::inputs;

const KEYS: [Key; 3] = [Key::Es256, Key::Ed25519, Key::Rs256];

fn valid(key: Key) -> Input {
    inputs::valid(key, "webauthn.get", 0, b"")
}

#[test]
fn both_accept_a_valid_assertion() {
    for key in KEYS {
        COMPARISON.assert_accepted("plain", &valid(key));
        COMPARISON.assert_accepted("with options", &inputs::with_options(&valid(key)));
    }
}

#[test]
fn both_refuse_each_known_bad_assertion() {
    for input in KEYS.map(valid) {
        let own = [
            ("the other ceremony", input.replaced("get", "create")),
            ("another padding than the key's", valid(Key::Ps256)),
            ("client data changed after signing", input.spliced(0, -1, 0, b" ")),
            ("a counter changed after signing", input.spliced(1, -2, 1, b"\x0a")),
            ("a short signature", input.spliced(2, -2, 1, b"")),
            ("a long signature", input.spliced(2, -1, 0, b"\0")),
        ];
        for (name, input) in inputs::refused(&input).into_iter().chain(own) {
            COMPARISON.assert_refused(name, &input);
        }
    }
}

#[test]
fn each_listed_difference_exists() {
    for (name, input) in inputs::listed(&valid(Key::Es256)) {
        COMPARISON.assert_listed(name, &input);
    }
}

#[test]
fn every_input_of_assertion_verdicts_passes() {
    let seeds = [
        ("es256", valid(Key::Es256)),
        ("ed25519", valid(Key::Ed25519)),
        ("rs256", valid(Key::Rs256)),
        ("with-options", inputs::with_options(&valid(Key::Es256))),
        ("changed-signature", valid(Key::Es256).spliced(2, -1, 0, b"\0")),
    ];
    replay("assertion_verdicts", fuzz, seeds.map(|(name, input)| (name, input.to_bytes())).into());
}
