//! What the guard demands before a user changes their methods.

use passquorum_domain::policy::workflow::Factor;
use passquorum_sites_engine::methods::guard::decision::{GuardFacts, ShownProof};

fn user(shown: ShownProof, factors: &[Factor]) -> GuardFacts {
    GuardFacts {
        shown,
        owes_passkey: false,
        has_usable_passkey: factors.contains(&Factor::Passkey),
        has_other_factor: factors.iter().any(|factor| !matches!(factor, Factor::Provider(_))),
        accepted_factors: factors.to_vec(),
        number_factors: factors
            .iter()
            .filter(|factor| matches!(factor, Factor::Provider(_)))
            .cloned()
            .collect(),
        may_write_number: false,
        needs_passcode: false,
        may_register_first: factors.is_empty(),
    }
}

#[test]
fn a_change_needs_a_proof_as_strong_as_the_users_methods() {
    use Factor::{App, Passkey};
    use ShownProof::{DirectoryNumber, Nothing, PasskeyOrPasscode};
    let sms = || Factor::Provider("sms".parse().unwrap());
    let writable = |facts| GuardFacts { may_write_number: true, ..facts };
    let cases = [
        ("first factor", user(Nothing, &[]), None),
        ("lost factor", GuardFacts { may_register_first: false, ..user(Nothing, &[]) }, Some(vec![])),
        ("first factor of staff", GuardFacts { needs_passcode: true, ..user(Nothing, &[]) }, Some(vec![])),
        ("passcode", GuardFacts { needs_passcode: true, ..user(PasskeyOrPasscode, &[]) }, None),
        ("app not shown", user(Nothing, &[App]), Some(vec![App])),
        ("app shown", user(ShownProof::Factor, &[App]), None),
        ("app not accepted", GuardFacts { accepted_factors: vec![], ..user(Nothing, &[App]) }, Some(vec![])),
        (
            "app for a passkey",
            GuardFacts { owes_passkey: true, ..user(ShownProof::Factor, &[App, Passkey]) },
            Some(vec![Passkey]),
        ),
        (
            "suspended passkey",
            GuardFacts { owes_passkey: true, ..user(ShownProof::Factor, &[App]) },
            Some(vec![]),
        ),
        ("protected number", user(DirectoryNumber, &[App, sms()]), None),
        ("writable number alone", writable(user(DirectoryNumber, &[sms()])), None),
        ("writable number beside an app", writable(user(DirectoryNumber, &[App, sms()])), Some(vec![App])),
        ("writable number not shown", writable(user(Nothing, &[App, sms()])), Some(vec![App])),
        (
            "writable number of staff",
            GuardFacts { needs_passcode: true, ..writable(user(DirectoryNumber, &[sms()])) },
            Some(vec![]),
        ),
    ];
    for (case, facts, expected) in cases {
        assert_eq!(facts.demanded_factors(), expected, "{case}");
    }
}
