//! Drills on a real realm: which are allowed, which are refused, and how they stop early.

use crate::golden::hold_drill;
use crate::host::Host;
use crate::program::{Ran, command, run};
use crate::realm::{Realm, until};
use reqwest::Method;
use rustix::process::{Pid, Signal, kill_process};
use serde_json::{Value, json};
use std::cell::RefCell;
use std::io::{BufRead as _, BufReader};
use std::process::{Child, Stdio};

fn drill(name: &str, dir: &str, more: &[&str]) -> Ran {
    run(&[&["realm", "drill", name, "--live", "--json", "--dir", dir], more].concat())
}

/// Repeats the drill until the realm counts as healthy. For a moment it may not, such as right after a new leader was
/// elected.
async fn drill_when_healthy(name: &str, dir: &str, more: &[&str]) -> Ran {
    until(name, || async {
        let ran = drill(name, dir, more);
        (!ran.err.contains("nothing was done:")).then_some(ran)
    })
    .await
}

/// A realm whose nodes have all checked each other, so that it counts as healthy.
async fn healthy(folder: &std::path::Path) -> Realm {
    let realm = Realm::start(&folder.join("d")).await;
    for id in 1..=3 {
        until(&format!("node {id} knows of all"), || async {
            let ran = run(&["status", "--json", "--dir", &realm.data_dir(id)]);
            let status: Value = serde_json::from_str(&ran.out).ok()?;
            let members = status["members"].as_array()?;
            members.iter().all(|member| member["answers"] == true && member["lag"].is_u64()).then_some(())
        })
        .await;
    }
    realm
}

fn labels(folder: &std::path::Path, dir: &str) -> u64 {
    let file = folder.join("count.backup");
    let ran = run(&[
        "backup",
        file.to_str().unwrap(),
        "--json",
        "--passphrase-file",
        &passphrase(folder),
        "--dir",
        dir,
    ]);
    assert_eq!(ran.code, 0, "{}", ran.err);
    std::fs::remove_file(&file).unwrap();
    let described: Value = serde_json::from_str(&ran.out).unwrap();
    described["sections"]["labels"]["records"].as_u64().unwrap_or(0)
}

fn passphrase(folder: &std::path::Path) -> String {
    use std::os::unix::fs::OpenOptionsExt as _;
    let file = folder.join("passphrase");
    let mut options = std::fs::OpenOptions::new();
    let mut open = options.create(true).truncate(true).write(true).mode(0o600).open(&file).unwrap();
    std::io::Write::write_all(&mut open, b"a passphrase that is long enough for a backup").unwrap();
    file.to_str().unwrap().to_owned()
}

/// Starts a live drill and waits until it is under way. A drill that ended because the realm was not yet healthy is
/// started again.
async fn start_drill(realm: &Realm, arguments: &[&str]) -> Child {
    let begin = || {
        let mut drill = command();
        drill.args(["realm", "drill"]).args(arguments).args(["--live", "--yes", "--json"]);
        drill.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap()
    };
    let child = RefCell::new(begin());
    until("the drill begins", || async {
        let has_ended = child.borrow_mut().try_wait().unwrap().is_some();
        if has_ended {
            *child.borrow_mut() = begin();
        }
        (realm.request(Method::GET, 1, "/api/v1/labels/drill", "").await.0 == 200).then_some(())
    })
    .await;
    child.into_inner()
}

#[tokio::test]
async fn live_drills_leave_the_realm_as_it_was() {
    let folder = tempfile::tempdir().unwrap();
    let mut realm = healthy(folder.path()).await;
    let dir = realm.data_dir(2);
    realm.put(1, "mine", "stays").await;

    for (name, why) in [
        ("lose-quorum", "data that only they hold is lost"),
        ("lose-site", "kills every voter"),
        ("rotate-ca", "your load balancers"),
        ("full-disk", "other programs also use"),
        ("partition-dmz", "would lose the Self-Service site"),
        ("rolling-upgrade", "a program on one host cannot"),
    ] {
        let ran = drill(name, &dir, &["--yes"]);
        assert_eq!(ran.code, 64, "{name}: {}", ran.err);
        assert!(ran.err.contains(why), "{name}: {}", ran.err);
    }
    let unconfirmed = drill_when_healthy("kill-leader", &dir, &[]).await;
    assert_eq!(unconfirmed.code, 64, "{}", unconfirmed.err);
    assert!(unconfirmed.err.contains("nothing was changed; confirm with --yes"), "{}", unconfirmed.err);

    // A folder at the name of the temporary file blocks writing, also for root.
    let obstacle = std::path::Path::new(&dir).join("drills/report.json.new");
    std::fs::create_dir_all(&obstacle).unwrap();
    let unwritable = drill_when_healthy("rotate-keys", &dir, &["--yes"]).await;
    assert_eq!((unwritable.code, unwritable.out.as_str()), (1, ""), "{}", unwritable.err);
    assert!(unwritable.err.contains(&format!("Make {dir}/drills a folder")), "{}", unwritable.err);
    std::fs::remove_dir(&obstacle).unwrap();

    // The label says that another drill is running.
    let now = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH).unwrap().as_millis() as u64;
    let mark = |until: u64| json!({ "drill": "rotate-keys", "node": 3, "until": until }).to_string();
    realm.put(1, "drill", &mark(now + 600_000)).await;
    let second = drill_when_healthy("kill-leader", &dir, &["--yes"]).await;
    assert_eq!(second.code, 2, "{}", second.err);
    assert!(second.err.contains("drill rotate-keys started on node 3"), "{}", second.err);
    // That drill was interrupted long ago.
    realm.put(1, "drill", &mark(now - 1)).await;

    for (name, note) in [
        ("kill-leader", "is the leader again"),
        ("rotate-keys", "all values are encrypted with data key 2"),
        ("restore-backup", "is compared with the realm"),
    ] {
        let ran = drill_when_healthy(name, &dir, &["--yes"]).await;
        assert_eq!(ran.code, 0, "{name}: {}{}", ran.err, ran.out);
        let report: Value = serde_json::from_str(&ran.out).unwrap();
        assert_eq!(
            (&report["ok"], &report["live"], &report["rpo_writes"]),
            (&json!(true), &json!(true), &json!(0))
        );
        assert!(report["timeline"].to_string().contains(note), "{report}");
        hold_drill(&format!("live-{name}"), &report);
        assert!(!report["remarks"].to_string().contains("not in the audit"), "{report}");
        assert_eq!(labels(folder.path(), &dir), 1, "{name} leaves labels behind");
    }
    let kept = std::fs::read_dir(format!("{dir}/drills")).unwrap().map(|entry| entry.unwrap().file_name());
    let mut kept: Vec<_> = kept.map(|name| name.into_string().unwrap()).collect();
    kept.sort();
    let drills: Vec<_> = kept.iter().map(|name| name.split_once("Z-").unwrap().1).collect();
    let expected = ["kill-leader", "rotate-keys", "restore-backup"]
        .map(|name| [format!("{name}.html"), format!("{name}.json")]);
    assert_eq!(drills, expected.concat(), "{kept:?}");

    let audit = realm.request(Method::GET, 1, "/api/v1/audit?limit=1000", "").await.1;
    for event in ["DrillBegun", "DrillEnded"] {
        assert_eq!(audit.matches(event).count(), 3, "{event}: {audit}");
    }

    // A drill also cleans up when its terminal is closed.
    let child = start_drill(&realm, &["restore-backup", "--dir", &dir]).await;
    kill_process(Pid::from_child(&child), Signal::HUP).unwrap();
    let output = child.wait_with_output().unwrap();
    let report: Value = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!(report["faults"], json!(["stopped by a signal"]), "{report}");
    assert_eq!(labels(folder.path(), &dir), 1, "labels are left behind: {report}");

    // No drill runs on a realm that lacks a voter.
    realm.kill(3).await;
    until("node 3 is missed", || async {
        run(&["status", "--dir", &dir]).out.contains("does not answer").then_some(())
    })
    .await;
    let short = drill("kill-leader", &dir, &["--yes"]);
    assert_eq!(short.code, 2, "{}", short.err);
    assert!(short.err.contains("nothing was done") && short.err.contains("does not answer"), "{}", short.err);
    assert_eq!(realm.get(2, "mine").await, "stays");
    assert_eq!(realm.stop().await, 0);
}

#[tokio::test]
async fn two_servers_can_drill_a_restore_and_learn_what_it_did_not_test() {
    let folder = tempfile::tempdir().unwrap();
    let voter = Host::create(folder.path(), "voter", "init");
    let _voter_process = voter.start().await;
    let standby = Host::create(folder.path(), "standby", &voter.invite("join", "site-learner"));
    let _standby_process = standby.start().await;
    voter.must("node set-standby 2");

    let ran = drill_when_healthy("restore-backup", voter.dir.to_str().unwrap(), &["--yes"]).await;
    assert_eq!(ran.code, 0, "{}{}", ran.err, ran.out);
    let untested = serde_json::from_str::<Value>(&ran.out).unwrap()["not_tested"].to_string();
    assert!(untested.contains("resets") && untested.contains("your backup files"), "{untested}");
}

#[tokio::test]
async fn a_live_drill_gives_up_cleans_up_and_reports_it_when_writes_are_no_longer_acknowledged() {
    let folder = tempfile::tempdir().unwrap();
    let mut realm = healthy(folder.path()).await;
    let dir = realm.data_dir(1);
    let mut child = start_drill(&realm, &["kill-leader", "--abort-after", "1s", "--dir", &dir]).await;
    // Both fail at once, however long the first takes to end.
    realm.cluster.pause(3).unwrap();
    realm.kill(2).await;
    realm.kill(3).await;
    let mut stderr = BufReader::new(child.stderr.take().unwrap()).lines().map(Result::unwrap);
    assert!(stderr.any(|line| line.contains("given up: ")), "it does not give up");
    realm.restart(2).await;
    let output = child.wait_with_output().unwrap();
    assert_eq!(output.status.code(), Some(1));
    let report: Value = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!((&report["ok"], &report["rpo_writes"]), (&json!(false), &json!(0)), "{report}");
    assert!(report["faults"][0].as_str().unwrap().starts_with("given up"), "{report}");
    assert!(report["timeline"].to_string().contains("writes are acknowledged"), "{report}");
    assert_eq!(labels(folder.path(), &dir), 0, "labels are left behind: {report}");
    realm.kill(2).await;
    assert_eq!(realm.stop().await, 0);
}
