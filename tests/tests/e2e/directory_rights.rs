//! Operators have *Reset password* on Samba: the audit says so, and their resets there are recorded once, and no other change is.

use crate::World;
use crate::journey::ANSWERS;
use crate::visitor::Visitor;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use passquorum_tests::rig::samba::{BASE, seeded_password};
use passquorum_tests::wait;
use serde_json::Value;
use std::time::Duration;

const TIMEOUT: Duration = Duration::from_secs(60);
/// The passwords of a younger account count as its first.
const NEW_ACCOUNT: Duration = Duration::from_secs(62);
/// Writes that are this far apart do not belong together.
const APART: Duration = Duration::from_secs(4);
const FORCE: &str = "replace: pwdLastSet\npwdLastSet: 0";
pub(crate) const RESET_RIGHT: &str =
    "OA;CIIO;CR;00299570-246d-11d0-a768-00aa006e0529;bf967aba-0de6-11d0-a285-00aa003049e2";

fn encode(password: &str) -> String {
    STANDARD.encode(Vec::from_iter(format!("\"{password}\"").encode_utf16().flat_map(u16::to_le_bytes)))
}

fn change(user: &str, what: &str) -> String {
    format!("dn: CN={user},OU=People,{BASE}\nchangetype: modify\n{what}\n\n")
}

fn reset(user: &str) -> String {
    change(
        user,
        &format!("replace: unicodePwd\nunicodePwd:: {}", encode(&format!("Tide-7-{}", uuid::Uuid::new_v4()))),
    )
}

/// Runs the daily check, and returns the users of all its events so far.
async fn check(world: &World, node: u64) -> Vec<String> {
    let run = async |arguments: &[&str]| {
        serde_json::from_str::<Value>(&world.realm.passquorum(node, arguments).await.ok()?).ok()
    };
    wait::last(APART).await;
    world.realm.passquorum(node, &["realm", "task", "run", "statistics"]).await.unwrap();
    let has_ended = || async {
        let shown = run(&["realm", "task", "show", "--json"]).await?;
        let task = shown["tasks"].as_array()?.iter().find(|task| task["task"] == "statistics")?;
        (task["asked"] != true && !task["run"]["ended_at"].is_null()).then_some(())
    };
    wait::until("the check ends", TIMEOUT, has_ended).await.unwrap();
    wait::last(APART).await;
    let report =
        world.realm.passquorum(node, &["report", "show", "audit", "--action", "reset"]).await.unwrap();
    let events = report.lines().filter(|line| line.contains("not through passquorum"));
    let mut users = Vec::from_iter(
        events.map(|line| line.split_once("CORP\\").unwrap().1.split([' ', ')']).next().unwrap().to_owned()),
    );
    users.sort();
    users
}

#[tokio::test]
async fn operators_rights_are_reported_and_only_resets_elsewhere_are_recorded_once() {
    let mut world = World::start_with_own_domain().await;
    let newcomer = format!(
        "dn: CN=newcomer,OU=People,{BASE}\nchangetype: add\nobjectClass: user\nsAMAccountName: newcomer\n"
    );
    world.domain.modify(&newcomer).await.unwrap();

    let audit = async || world.realm.passquorum(1, &["policy", "audit"]).await.unwrap();
    let before = audit().await;
    assert!(
        before.contains("No other group or account has such a right.") && before.contains("svc-sspr"),
        "{before}"
    );
    let group = world.domain.sid("SSPR-Helpdesk").await.unwrap();
    world
        .domain
        .add_access_entry(&format!("OU=People,{BASE}"), &format!("({RESET_RIGHT};{group})"))
        .await
        .unwrap();
    let after = audit().await;
    let row = after.lines().find(|line| line.trim_start().starts_with("SSPR-Helpdesk"));
    assert!(
        row.is_some_and(|row| ["Reset password", "OU=People", "hugo (operator)"]
            .iter()
            .all(|text| row.contains(text))),
        "{after}"
    );
    assert!(after.contains("Users on whom operators have rights in the directory"), "{after}");

    let (base, mut alice) = (world.base(1), Visitor::new());
    alice.register(&base, "alice", &seeded_password("alice"), ANSWERS).await;
    wait::last(NEW_ACCOUNT).await;
    world.domain.modify(&[reset("grace"), change("grace", FORCE)].concat()).await.unwrap();
    assert_eq!(check(&world, 1).await, [""; 0], "the first check only sets the start");

    alice.identify(&base, "forgot-password", "alice").await;
    alice.answer(&base, ANSWERS).await;
    assert!(
        alice
            .step(&base, &[("new", "Marble-Lantern-88"), ("confirm", "Marble-Lantern-88")])
            .await
            .is_success()
    );
    let (old, new) = (encode(&seeded_password("carol")), encode("Own-Choice-Of-88"));
    let own_change = change(
        "carol",
        &format!("delete: unicodePwd\nunicodePwd:: {old}\n-\nadd: unicodePwd\nunicodePwd:: {new}"),
    );
    let enable = change("newcomer", "replace: userAccountControl\nuserAccountControl: 512");
    let changes = [
        change("alice", FORCE),
        reset("bob"),
        change("bob", FORCE),
        own_change,
        change("dave", FORCE),
        reset("newcomer"),
        change("newcomer", FORCE),
        enable,
    ];
    world.domain.modify(&changes.concat()).await.unwrap();
    wait::last(APART).await;
    world.domain.modify(&change("carol", FORCE)).await.unwrap();
    assert_eq!(check(&world, 1).await, ["bob"]);

    let leader = world.leader(1).await;
    let other = world.other_than(&[leader]);
    world.realm.cluster.kill9(leader).await.unwrap();
    let is_led = || async { world.realm.leader(other).await.filter(|new| *new != leader) };
    wait::until("another node leads", TIMEOUT, is_led).await.unwrap();
    assert_eq!(check(&world, other).await, ["bob"]);
    world
        .domain
        .modify(&["bob", "frank"].map(|user| reset(user) + &change(user, FORCE)).concat())
        .await
        .unwrap();
    assert_eq!(check(&world, other).await, ["bob", "bob", "frank"]);
    world.stop().await;
}
