//! Draws access lists, and holds the report of who can take an account over against real attempts on a domain controller.

use crate::domain_controller::{BASE, DomainController};
use crate::ldaps::{SERVICE_PASSWORD, open};
use crate::people::{dn, first_password, one};
use crate::samba::settings;
use passquorum_domain::ports::takeover::TakeoverQuery;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::strategy::ValueTree as _;
use proptest::test_runner::TestRunner;
use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::net::Ipv4Addr;
use std::path::Path;

const CASES: usize = 400;
/// Carol is in SSPR-Staff, and so in SSPR-Users. Dave is in SSPR-Users only.
const ACTORS: [&str; 2] = ["carol", "dave"];
const TRUSTEES: [&str; 5] = ["carol", "dave", "SSPR-Staff", "SSPR-Users", "SSPR-Admins"];
/// In SDDL, with the attribute or extended right to which each is limited.
const RIGHTS: [(&str, &str); 11] = [
    ("CR", "00299570-246d-11d0-a768-00aa006e0529"), // Reset password
    ("CR", "ab721a53-1e2f-11d0-9819-00aa0040529b"), // Change password
    ("CR", ""),
    ("WP", "bf9679b5-0de6-11d0-a285-00aa003049e2"), // manager
    ("WP", "e48d0154-bcf8-11d1-8702-00c04fb96050"), // Public information, which has manager
    ("WP", "bf967a49-0de6-11d0-a285-00aa003049e2"), // telephoneNumber
    ("WP", ""),
    ("WD", ""),
    ("WO", ""),
    ("CRWPWDWO", ""),
    ("CRWPWDWOCCDCSDDTSW", ""),
];
/// Any, users and groups.
const HEIRS: [&str; 4] =
    ["", "", "bf967aba-0de6-11d0-a285-00aa003049e2", "bf967a9c-0de6-11d0-a285-00aa003049e2"];

/// In SDDL. Every account may read, so that the service account can.
fn descriptor(sids: &[String], is_ou: bool) -> impl Strategy<Value = String> + use<> {
    let trustees = [sids, &["DU".to_owned()]].concat();
    let flags = if is_ou { vec!["", "CI", "CI", "CIIO", "CINP"] } else { vec![""] };
    let entry = (any::<bool>(), select(flags), select(&RIGHTS[..]), select(&HEIRS[..]), select(trustees))
        .prop_map(|(allows, flags, (mask, object), heir, sid)| {
            let heir = if flags.is_empty() { "" } else { heir };
            let kind = format!(
                "{}{}",
                if object.is_empty() && heir.is_empty() { "" } else { "O" },
                if allows { "A" } else { "D" }
            );
            format!("({kind};{flags};{mask};{object};{heir};{sid})")
        });
    let owner = prop_oneof![12 => Just("DA".to_owned()), 1 => select(sids.to_vec())];
    (owner, prop::bool::weighted(0.15), prop::collection::vec(entry, 0..4)).prop_map(
        |(owner, is_protected, entries)| {
            format!(
                "O:{owner}G:DAD:{}{}(A;;RPLCLORC;;;AU)",
                if is_protected { "P" } else { "" },
                entries.concat()
            )
        },
    )
}

/// The outer OU, the inner OU and the user.
fn objects(case: usize) -> [String; 3] {
    let outer = format!("OU=Outer{case},{BASE}");
    let inner = format!("OU=Inner,{outer}");
    let user = format!("CN=target{case},{inner}");
    [outer, inner, user]
}

fn binary_sid(text: &str) -> Vec<u8> {
    let parts: Vec<u32> = text.split('-').skip(3).map(|part| part.parse().unwrap()).collect();
    let head = [1, u8::try_from(parts.len()).unwrap(), 0, 0, 0, 0, 0, 5];
    head.into_iter().chain(parts.into_iter().flat_map(u32::to_le_bytes)).collect()
}

/// LDIF that tries a reset and a new manager, takes each object from the top down as owner and by its list, and tries again.
fn attempts(folder: &Path, actor: &str, sid: &str, cases: impl Iterator<Item = usize>) -> String {
    let file = |name: &str, bytes: &[u8]| {
        let path = folder.join(format!("{actor}-{name}"));
        std::fs::write(&path, bytes).unwrap();
        format!("< file://{}", path.display())
    };
    let (sid, password) =
        (binary_sid(sid), Vec::from_iter("\"Taken-0ver-By-Test\"".encode_utf16().flat_map(u16::to_le_bytes)));
    let owned = [&[1, 0, 0, 0x80, 20, 0, 0, 0][..], &[0; 12], &sid].concat();
    let full_control = [4, 0, 44, 0, 1, 0, 0, 0, 0, 2, 36, 0, 0xFF, 0x01, 0x0F, 0];
    let granted = [&[1, 0, 4, 0x80][..], &[0; 12], &[20, 0, 0, 0], &full_control, &sid].concat();
    let uses =
        [("unicodePwd", file("password", &password)), ("manager", format!(" CN=bob,OU=People,{BASE}"))];
    // The control names the part of the descriptor: its owner, or its list.
    let takings = [("MAMCAQE=", file("owner", &owned)), ("MAMCAQQ=", file("list", &granted))];
    let change = |object: &str, control: &str, attribute: &str, value: &str| {
        format!("dn: {object}\n{control}changetype: modify\nreplace: {attribute}\n{attribute}:{value}\n\n")
    };
    let mut ldif = String::new();
    for objects in cases.map(objects) {
        let uses =
            uses.each_ref().map(|(attribute, value)| change(&objects[2], "", attribute, value)).concat();
        ldif.push_str(&uses);
        for object in &objects {
            for (part, value) in &takings {
                ldif.push_str(&change(
                    object,
                    &format!("control: 1.2.840.113556.1.4.801 true:: {part}\n"),
                    "nTSecurityDescriptor",
                    value,
                ));
            }
        }
        ldif.push_str(&uses);
    }
    ldif
}

async fn search(samba: &DomainController, filter: &str, attribute: &str) -> Vec<String> {
    let found = samba.tool("ldbsearch", &["-H", &samba.database(), filter, attribute]).await;
    found.lines().filter_map(|line| line.strip_prefix(&format!("{attribute}: "))).map(str::to_owned).collect()
}

#[tokio::test]
async fn the_report_names_an_account_exactly_if_it_can_take_the_user_over() {
    let (samba, folder) =
        (DomainController::start(Ipv4Addr::new(127, 0, 55, 96)).await, tempfile::tempdir().unwrap());
    let mut sids = Vec::new();
    for name in TRUSTEES {
        sids.extend(search(&samba, &format!("(sAMAccountName={name})"), "objectSid").await);
    }
    let (mut runner, lists) =
        (TestRunner::deterministic(), [true, true, false].map(|is_ou| descriptor(&sids, is_ou)));
    let drawn = Vec::from_iter(
        (0..CASES).map(|_| lists.each_ref().map(|list| list.new_tree(&mut runner).unwrap().current())),
    );
    let (mut ldif, file) = (String::new(), folder.path().join("changes.ldif").display().to_string());
    for (case, lists) in drawn.iter().enumerate() {
        let classes =
            ["organizationalUnit", "organizationalUnit", &format!("user\nsAMAccountName: target{case}")];
        for ((object, class), list) in objects(case).iter().zip(classes).zip(lists) {
            writeln!(ldif, "dn: {object}\nobjectClass: {class}\nnTSecurityDescriptor: {list}\n").unwrap();
        }
    }
    std::fs::write(&file, ldif).unwrap();
    samba.tool("ldbadd", &["-H", &samba.database(), &file]).await;

    let directory = open(&settings(&samba, &[&samba.url()]), SERVICE_PASSWORD);
    let mut users = Vec::new();
    for case in 0..CASES {
        users.push(one(directory.as_ref(), &format!("target{case}")).await.user.guid);
    }
    let query = TakeoverQuery {
        users: users.iter().copied().collect(),
        attributes: ["manager"].into(),
        operators: Vec::new(),
    };
    let report = directory.read_takeovers(&query).await.unwrap().unwrap();
    let is_reported = |case: usize| {
        let actor = dn(&format!("CN={},OU=People,{BASE}", ACTORS[case % 2]));
        let (_, grants) = report.grants.iter().find(|(sharers, _)| sharers.contains(&users[case])).unwrap();
        grants
            .iter()
            .flat_map(|grant| &grant.classes)
            .any(|class| report.classes[*class].accounts.contains(&actor))
    };

    for (index, actor) in ACTORS.into_iter().enumerate() {
        std::fs::write(&file, attempts(folder.path(), actor, &sids[index], (index..CASES).step_by(2)))
            .unwrap();
        samba.ldap("ldapmodify", (actor, &first_password(actor)), &["-c", "-f", &file]).await;
    }
    let taken = BTreeSet::from_iter(
        search(&samba, "(&(sAMAccountName=target*)(|(manager=*)(!(pwdLastSet=0))))", "sAMAccountName").await,
    );
    samba.stop().await;
    let describe = |case: usize| {
        format!("{} is reported: {}\n  {}", ACTORS[case % 2], is_reported(case), drawn[case].join("\n  "))
    };
    let mut wrong = Vec::from_iter(
        (0..CASES)
            .filter(|case| is_reported(*case) != taken.contains(&format!("target{case}")))
            .map(describe),
    )
    .join("\n");
    for (sid, name) in sids.iter().zip(TRUSTEES) {
        wrong = wrong.replace(sid, name);
    }
    assert!(wrong.is_empty(), "{wrong}");
    assert!((CASES / 4..CASES * 3 / 4).contains(&taken.len()), "{} were taken over", taken.len());
}
