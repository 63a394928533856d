//! The audit notes that name people: their wording, and reading the names back.

#![expect(clippy::unwrap_used, reason = "the addresses and parts are fixed")]

use passquorum_domain::types::ids::NodeId;
use passquorum_sites_engine::audit::note::AuditNote;
use passquorum_sites_engine::visitor::origin::{Intermediary, VisitorOrigin};
use rand::rngs::SmallRng;
use rand::seq::IndexedRandom as _;
use rand::{RngExt as _, SeedableRng as _};

const PARTS: [&str; 22] = [
    "jdoe",
    "CORP\\",
    "\\",
    "\"",
    "'",
    " ",
    ",",
    ":",
    ": ",
    " (",
    ")",
    "\n",
    "\0",
    "e\u{301}",
    "\\u{41}",
    " from 192.0.2.9",
    " from ",
    ", by ",
    " by way of ",
    ", for the computer ",
    ": requested by ",
    " users, the first of them ",
];
const DMZ: Option<Intermediary> = Some(Intermediary::Node(NodeId(4)));

fn origin(address: &str, via: Option<Intermediary>) -> VisitorOrigin {
    VisitorOrigin { address: address.parse().unwrap(), via }
}

/// A name of separators and other awkward parts, without those that its form cannot hold.
fn name(rng: &mut SmallRng, banned: &[&str]) -> String {
    loop {
        let name: String = (0..rng.random_range(1..5)).map(|_| *PARTS.choose(rng).unwrap()).collect();
        if !banned.iter().any(|part| name.contains(part)) {
            return name;
        }
    }
}

#[test]
fn released_notes_keep_their_wording() {
    let from = origin("192.0.2.1", DMZ);
    assert_eq!(AuditNote::visit(r"CORP\jdoe", from), r#""CORP\\jdoe" from 192.0.2.1 by way of node 4"#);
    assert_eq!(AuditNote::sign_in(&r"CORP\jdoe", origin("::1", None)), r"CORP\jdoe from ::1");
    assert_eq!(AuditNote::search("Doe", "Olga"), r#""Doe", by Olga"#);
    let task = AuditNote::task("jdoe", "Olga", DMZ);
    assert_eq!(AuditNote(&task).for_computer(&"PC1"), "jdoe, by Olga by way of node 4, for the computer PC1");
    let decision = AuditNote::decision("jdoe", "Ann", &AuditNote::requester("Olga", "oberg"));
    assert_eq!(decision, "jdoe, by Ann: requested by Olga (oberg)");
    let list = |count| AuditNote::user_list(&vec!["a".to_owned(); count]);
    assert_eq!(list(20), format!("users {}a", "a, ".repeat(19)));
    assert_eq!(list(21), format!("21 users, the first of them {}a", "a, ".repeat(19)));
}

#[test]
fn names_are_read_as_they_were_written() {
    for seed in 0..2_000 {
        let rng = &mut SmallRng::seed_from_u64(seed);
        let via = *[None, DMZ].choose(rng).unwrap();
        let from = origin(["192.0.2.1", "2001:db8::", "::1"].choose(rng).unwrap(), via);
        let details = *["", ": a code from an app", ": ticket 7, by phone"].choose(rng).unwrap();
        let typed = name(rng, &[]);
        let user = name(rng, &[",", ":", "\"", "192"]);
        let operator = name(rng, &[":", " by way of ", ", for the computer "]);

        for note in [AuditNote::visit(&typed, from) + details, AuditNote::search(&typed, &operator)] {
            assert_eq!(AuditNote(&note).logon_names(), [typed.as_str()], "{note}");
        }
        let note = AuditNote::sign_in(&typed, from) + details;
        assert_eq!(AuditNote(&note).sign_in_name(), Some(typed.as_str()), "{note}");

        let task = AuditNote::task(&user, &operator, via);
        let decision = AuditNote::decision(&user, &operator, &AuditNote::requester(&typed, &user));
        assert_eq!(AuditNote(&decision).requester_logon_name(&typed), Some(user.as_str()), "{decision}");
        for note in [AuditNote(&task).for_computer(&"PC1"), task + details, decision] {
            let read = (AuditNote(&note).task_subject(), AuditNote(&note).operator());
            assert_eq!(read, (Some(user.as_str()), Some(operator.as_str())), "{note}");
            assert_eq!(AuditNote(&note).logon_names()[0], user, "{note}");
        }
        let note = AuditNote::sign_in(&user, from) + details;
        assert_eq!(AuditNote(&note).logon_names(), [user.as_str()], "{note}");
        let note = AuditNote::task(&typed, &user, None);
        assert_eq!(AuditNote(&note).author(), Some(user.as_str()), "{note}");

        let users: Vec<_> = (0..rng.random_range(1..30)).map(|_| name(rng, &[",", ":"])).collect();
        let note = format!("domain CORP: {}", AuditNote::user_list(&users));
        assert_eq!(AuditNote(&note).logon_names()[1..], users[..users.len().min(20)], "{note}");
    }
}
