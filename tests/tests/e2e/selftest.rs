//! `directory selftest` against a real domain controller, by an account that has rights in the test's OU only.

use crate::World;
use passquorum_tests::rig::samba::seeded_password;
use passquorum_tests::wait;
use serde_json::Value;
use std::time::Duration;
use tokio::process::Command;

const BASE: &str = "DC=corp,DC=example,DC=test";
/// Below the OU in which the access account has its rights.
const OU: &str = "OU=Test,OU=People,DC=corp,DC=example,DC=test";
const COMMAND: [&str; 8] =
    ["directory", "selftest", "--domain", "CORP", "--ou", OU, "--account", "hugo@corp.example.test"];
/// Each has a half of the mark.
const OTHERS: [&str; 2] = ["described", "pqtest-named"];

/// Runs a script with the domain's database in `$database`, and the function `sid ACCOUNT`.
async fn on_controller(world: &World, script: &str) {
    let before = r#"database=(-H "$0/private/sam.ldb" --configfile="$0/etc/smb.conf")
        sid() { ldbsearch "${database[@]}" "sAMAccountName=$1" objectSid | sed -n 's/^objectSid: //p'; }"#;
    let done = Command::new("bash")
        .arg("-ec")
        .arg(format!("{before}\n{script}"))
        .arg(world.domain.dir())
        .output()
        .await
        .unwrap();
    assert!(done.status.success(), "{}", String::from_utf8_lossy(&done.stderr));
}

async fn add_permission(world: &World, entry: &str) {
    on_controller(
        world,
        &format!(r#"samba-tool dsacl set "${{database[@]}}" --objectdn={OU} --sddl="{entry}""#),
    )
    .await;
}

async fn selftest(world: &World, node: u64, options: &[&str]) -> Result<String, String> {
    let arguments = [&COMMAND[..], options].concat();
    world
        .realm
        .passquorum_with_input(node, &arguments, &seeded_password("hugo"))
        .await
        .map_err(|error| error.to_string())
}

async fn accounts(world: &World) -> Vec<String> {
    let mut accounts = world.domain.accounts(OU, "(objectClass=*)").await.unwrap();
    accounts.sort();
    accounts
}

/// The checks that had this outcome.
fn checks(results: &str, outcome: &str) -> Vec<String> {
    let results: Value = serde_json::from_str(results).unwrap();
    let fitting = results["results"].as_array().unwrap().iter().filter(|result| result["outcome"] == outcome);
    fitting.map(|result| result["check"].as_str().unwrap().to_owned()).collect()
}

#[tokio::test]
async fn the_self_test_passes_leaves_nothing_after_a_kill_and_fails_without_a_right() {
    let mut world = World::start_with_own_domain().await;
    let objects = format!(
        "dn: {OU}\nchangetype: add\nobjectClass: organizationalUnit\n\n\
         dn: CN=pqtest-named,{OU}\nchangetype: add\nobjectClass: user\nsAMAccountName: pqtest-named\n\n\
         dn: CN=described,{OU}\nchangetype: add\nobjectClass: user\nsAMAccountName: described\n\
         description: Created by passquorum directory selftest, which also deletes it.\n"
    );
    world.domain.modify(&objects).await.unwrap();
    assert!(selftest(&world, 1, &[]).await.unwrap_err().contains("confirm with --yes"));
    let elsewhere = selftest(&world, 1, &["--yes", "--controller", "other.invalid"]).await.unwrap_err();
    assert!(elsewhere.contains("other.invalid"), "{elsewhere}");
    let without_rights = selftest(&world, 1, &["--yes"]).await.unwrap_err();
    assert!(without_rights.contains("may not create and delete users"), "{without_rights}");
    add_permission(&world, "(A;CI;GA;;;$(sid hugo))").await;

    // The node stands still during each look, so its test cannot end between the look and the kill.
    let killed = world.other_than(&[world.leader(1).await]);
    let stop_halfway = async {
        loop {
            world.realm.cluster.pause(killed).unwrap();
            if accounts(&world).await.len() > OTHERS.len() {
                break;
            }
            world.realm.cluster.resume(killed).unwrap();
            wait::last(Duration::from_millis(200)).await;
        }
    };
    tokio::select! {
        ended = selftest(&world, killed, &["--yes"]) => panic!("{ended:?}"),
        () = stop_halfway => {}
    }
    world.realm.cluster.kill9(killed).await.unwrap();
    let left = accounts(&world).await.into_iter().find(|name| !OTHERS.contains(&name.as_str())).unwrap();
    assert_ne!(world.domain.attribute(&left, "accountExpires").await.unwrap(), [i64::MAX.to_string()]);

    let node = world.other_than(&[killed]);
    let results = selftest(&world, node, &["--yes", "--json"]).await.unwrap();
    assert!(results.contains("of an earlier run were deleted"), "{results}");
    let skipped = ["fine-grained rules", "history of resets", "minimum age", "password filter"];
    assert_eq!(
        (checks(&results, "skipped"), checks(&results, "passed").len()),
        (skipped.map(str::to_owned).into(), 23)
    );
    assert_eq!(accounts(&world).await, OTHERS);

    // A domain as Windows sets it up, but with longer passwords; and the access account may not enable users.
    let rules = "--min-pwd-age=1 --min-pwd-length=14 --history-length=24 --account-lockout-threshold=0";
    on_controller(&world, &format!(r#"samba-tool domain passwordsettings set "${{database[@]}}" {rules}"#))
        .await;
    add_permission(&world, "(OD;CI;WP;bf967a68-0de6-11d0-a285-00aa003049e2;;$(sid svc-sspr))").await;
    let file = world.dir.path().join("report.txt");
    selftest(&world, node, &["--yes", "--report", file.to_str().unwrap()]).await.unwrap_err();
    let report = std::fs::read_to_string(file).unwrap();
    let row = |check: &str| {
        report.lines().find(|line| line.get(11..).is_some_and(|rest| rest.starts_with(check))).unwrap().trim()
    };
    assert!(
        row("disabled account").starts_with("FAILED") && row("disabled account").contains("may not do that"),
        "{report}"
    );
    assert!(
        row("minimum age").starts_with("passed") && row("lockout").ends_with("the domain locks no account"),
        "{report}"
    );
    assert!(report.ends_with("21 passed, 1 failed, 5 skipped\n"), "{report}");
    for name in ["corp", "hugo", "pqtest", "svc-sspr", BASE, &world.domain.address().to_string()] {
        assert!(!report.contains(name), "{name}: {report}");
    }
    assert_eq!(accounts(&world).await, OTHERS);
    let is_audited = async || {
        let audit = world.realm.passquorum(node, &["report", "show", "audit", "--json"]).await.unwrap();
        let counts = ["started", "passed", "failed"]
            .map(|end| audit.matches(&format!("Self-test of the directory {end}")).count());
        (counts == [5, 1, 3]).then_some(())
    };
    wait::until("each run is in the audit", Duration::from_secs(60), is_audited).await.unwrap();
    world.stop().await;
}
