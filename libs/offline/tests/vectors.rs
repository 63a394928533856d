//! The test vectors of the manual, from both sides of the protocol.

use passquorum_offline::keys::SecretKey;
use passquorum_offline::pairing::{PairingKey, WeakKeyError};
use uuid::{Uuid, uuid};

const MANUAL: &str = include_str!("../../../docs/offline-protocol.md");
const COMPUTER: Uuid = uuid!("00112233-4455-6677-8899-aabbccddeeff");
const USER: Uuid = uuid!("ffeeddcc-bbaa-9988-7766-554433221100");

#[test]
fn realm_and_computer_calculate_what_the_manual_says() {
    let [realm, computer] = [1, 2].map(|byte| SecretKey::from_bytes([byte; 32]));
    let at_realm = PairingKey::for_realm(COMPUTER, &realm, &computer.public_key()).unwrap();
    let at_computer = PairingKey::for_computer(COMPUTER, &computer, &realm.public_key()).unwrap();
    for pairing in [at_realm, at_computer] {
        let challenge = pairing.derive_challenge(123_456_789);
        let mut rows = vec![
            format!("| realm's public key | `{}` |", realm.public_key()),
            format!("| computer's public key | `{}` |", computer.public_key()),
            format!("| challenge | `{challenge}` |"),
        ];
        for password in ["Sommer-am-See-7", "pässwörd 密码"] {
            let response = pairing.derive_response(challenge, USER, password).unwrap();
            rows.push(format!("| response for `{password}` | `{response}` |"));
        }
        let rows = rows.join("\n");
        assert!(MANUAL.contains(&rows), "the manual lacks\n{rows}");
    }
}

#[test]
fn a_public_key_of_low_order_is_refused() {
    let zero = "A".repeat(43).parse().unwrap();
    assert_eq!(
        PairingKey::for_realm(COMPUTER, &SecretKey::from_bytes([1; 32]), &zero).err(),
        Some(WeakKeyError)
    );
}
