//! `doctor --check`, and the next steps that the commands name, on a realm's first day.

use crate::program::{Ran, free_address, run, run_with_input, start_node};
use crate::realm::{Realm, until};
use passquorum_tests::rig::process::{self, Group};
use reqwest::Method;
use rustix::process::Signal;
use serde_json::Value;
use std::io::{BufRead as _, BufReader, Write as _};
use std::net::TcpListener;
use std::path::PathBuf;
use std::sync::mpsc::{Receiver, channel};
use std::time::Duration;

/// The only node of a new realm. Dropping this kills its process.
struct First {
    process: Group,
    dir: PathBuf,
    _folder: tempfile::TempDir,
}

impl First {
    async fn start() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("node");
        std::fs::create_dir(&path).unwrap();
        let dir = path.to_str().unwrap();
        let made = run(&[
            "init",
            "--dir",
            dir,
            "--name",
            "n1",
            "--cluster-address",
            &free_address(),
            "--site-address",
            &free_address(),
        ]);
        assert_eq!(made.code, 0, "{made:?}");
        for term in [" realm", " voter", " token", "--role", "--recipient"] {
            assert!(!made.out.contains(term), "{term} means nothing to a new administrator: {made:?}");
        }
        let process = start_node(&path);
        let first = Self { process, dir: path, _folder: folder };
        until("the node is ready", || async { (first.typed("status --ready").code == 0).then_some(()) })
            .await;
        first
    }

    fn dir(&self) -> &str {
        self.dir.to_str().unwrap()
    }

    fn words<'a>(&'a self, line: &'a str) -> Vec<&'a str> {
        line.split(' ').chain(["--dir", self.dir()]).collect()
    }

    fn typed(&self, line: &str) -> Ran {
        run(&self.words(line))
    }

    fn done(&self, line: &str) -> Ran {
        let ran = self.typed(line);
        assert_eq!(ran.code, 0, "{line}: {ran:?}");
        ran
    }
}

/// The exit code and the report of `doctor --check`.
fn checked(dir: &str) -> (i32, Value) {
    let ran = run(&["doctor", "--check", "--json", "--dir", dir]);
    (ran.code, serde_json::from_str(&ran.out).unwrap_or_else(|_| panic!("{ran:?}")))
}

fn verdicts<'a>(report: &'a Value, area: &str) -> Vec<&'a str> {
    let checks = report["checks"].as_array().unwrap().iter().filter(|check| check["area"] == area);
    checks.map(|check| check["verdict"].as_str().unwrap()).collect()
}

/// The address of a server that hangs up at once.
fn mute_server() -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap().to_string();
    std::thread::spawn(move || listener.incoming().for_each(drop));
    address
}

/// The address of a mail server, and the verbs that it hears.
fn smtp_server() -> (String, Receiver<String>) {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap().to_string();
    let (hear, heard) = channel();
    std::thread::spawn(move || {
        for mut stream in listener.incoming().map_while(Result::ok) {
            // The leader probes too, and may hang up at any point.
            let _ = stream.write_all(b"220 mail\r\n");
            for line in BufReader::new(stream.try_clone().unwrap()).lines().map_while(Result::ok) {
                let _ = hear.send(line.split(' ').next().unwrap().to_owned());
                let _ = stream.write_all(b"250 mail\r\n");
            }
        }
    });
    (address, heard)
}

#[tokio::test]
async fn doctor_guides_setup_and_reports_an_invalid_controller() {
    let node = First::start().await;
    let next = || node.done("status").out.split_once("NEXT: ").map(|(_, step)| step.to_owned());
    assert!(next().unwrap().contains("passquorum connection set --domain"));

    let server = mute_server();
    let dir = node.dir();
    let line = format!(
        "connection set --domain CORP --server ldaps://{server} --base DC=a --account svc@a --authorities {dir}/keys/authority.crt"
    );
    let set = run_with_input(&node.words(&line), "planted-Passw0rd");
    assert!(set.code == 0 && set.err.contains("ERROR") && set.err.contains(&server), "{set:?}");
    assert!(next().unwrap().contains("passquorum policy add --name Everyone --domain CORP"));
    let (code, report) = checked(dir);
    assert_eq!((code, verdicts(&report, "directory")), (2, vec!["wrong"]), "{report}");
    assert!(verdicts(&report, "realm").contains(&"warning"), "{report}");

    let added = node.done("policy add --name Everyone --domain corp --ou OU=People,DC=a");
    assert!(added.err.contains("passquorum access set --site admin --domain CORP"), "{added:?}");
    node.done("access set --site admin --domain CORP --group CN=Admins,DC=a");
    assert_eq!(next(), None);
    let config = node.done("config show").out;
    assert!(config.contains("What is the middle name of your oldest cousin?"), "import files name it");
}

#[tokio::test]
async fn a_newcomers_mistake_is_answered_with_the_next_command() {
    let node = First::start().await;
    for (line, next) in [
        ("node remove 9", "passquorum node list"),
        ("node replace 9", "passquorum node list"),
        ("config rollback 99", "passquorum config revisions"),
        ("token revoke 00000000-0000-0000-0000-000000000001", "passquorum token list"),
        ("mail test alice@corp.example", "passquorum mail set"),
        ("run", "passquorum status"),
    ] {
        let ran = node.typed(line);
        assert!(ran.code == 1 && ran.err.contains(next), "{line}: {ran:?}");
    }
    let server = mute_server();
    let join = format!(
        "join --name n2 --cluster-address {server} --site-address {server} --server https://{server}"
    );
    let ran = run(&format!("{join} --dir {}/new", node.dir()).split(' ').collect::<Vec<_>>());
    assert!(ran.code == 64 && ran.err.contains("passquorum token create --role voter"), "{ran:?}");
}

#[tokio::test]
async fn doctor_tracks_backup_email_and_stopped_nodes() {
    let mut node = First::start().await;
    let dir = node.dir().to_owned();
    // A new key outdates the backups that the node has taken by itself.
    node.done("backup schedule run");
    node.done("backup schedule off");
    node.done("key offline rotate");
    let (_, report) = checked(&dir);
    assert_eq!((verdicts(&report, "backup"), verdicts(&report, "mail")), (vec!["warning"], vec!["note"]));
    assert_eq!(verdicts(&report, "certificates"), ["ok"; 3], "of the node, the site and the authority");

    let recipient = run(&["backup", "keygen", &format!("{dir}/key")]).out;
    node.done(&format!("backup {dir}/backup --recipient {}", recipient.trim()));
    let mute = mute_server();
    let (server, heard) = smtp_server();
    node.done(&format!(
        "mail set --security none --sender it@corp.example --server {mute} --server {server}"
    ));
    let (_, report) = checked(&dir);
    assert_eq!(verdicts(&report, "backup"), ["ok"]);
    assert_eq!(verdicts(&report, "mail")[..2], ["warning", "ok"], "{report}");
    let verbs: Vec<_> = heard.try_iter().collect();
    assert!(verbs.iter().any(|verb| verb == "EHLO") && verbs.iter().all(|verb| verb != "MAIL"), "{verbs:?}");

    node.done(&format!("mail set --security none --sender it@corp.example --server {mute}"));
    node.done("mail test alice@corp.example");
    let is_failing = || (verdicts(&checked(&dir).1, "mail") == ["wrong"]).then_some(());
    until("doctor names the server once", || async { is_failing() }).await;
    let is_error = || node.typed("status").out.contains("ERROR: The mail server").then_some(());
    until("status agrees", || async { is_error() }).await;

    process::signal(node.process.pid(), Signal::KILL);
    node.process.wait_for_exit(Duration::from_secs(60)).await.unwrap();
    let (code, report) = checked(&dir);
    assert_eq!((code, verdicts(&report, "disk").len()), (2, 1), "{report}");
    assert_eq!(report["checks"][0]["remedy"], format!("Start it with: passquorum run --dir {dir}"));
    assert_eq!(node.typed("status --ready").code, 1);
    assert_eq!(checked(&format!("{dir}/nothing")).0, 3);
}

#[tokio::test]
async fn a_wrong_clock_is_found_and_the_network_cannot_start_a_check() {
    let folder = tempfile::tempdir().unwrap();
    let mut realm = Realm::start(&folder.path().join("demo")).await;
    let well = realm.data_dir(1);
    let late = realm.data_dir(3);
    assert_eq!(verdicts(&checked(&well).1, "directory"), ["ok"]);
    let path = "/local/controller-check/00000000-0000-0000-0000-000000000001";
    assert_eq!(realm.send(Method::POST, 1, path, "").await.status(), 404);

    let is_right = || (verdicts(&checked(&late).1, "clock") == ["ok"]).then_some(());
    until("the clocks are compared", || async { is_right() }).await;
    realm.kill(3).await;
    let settings = format!("{late}/node.toml");
    let text = std::fs::read_to_string(&settings).unwrap();
    std::fs::write(&settings, format!("{text}\n[drill]\nclock_offset_ms = -120000\n")).unwrap();
    realm.cluster.launch(3).unwrap();
    for (dir, verdict) in [(&late, "wrong"), (&well, "ok")] {
        until(verdict, || async { (verdicts(&checked(dir).1, "clock") == [verdict]).then_some(()) }).await;
    }
    let ready = run(&["status", "--ready", "--dir", &late]);
    assert!(ready.code == 1 && ready.out.contains("PQ-CLOCK-SKEW"), "{ready:?}");
}

#[test]
fn a_stopped_node_with_a_damaged_store_is_not_told_to_start() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("node");
    let dir = path.to_str().unwrap();
    let init = format!(
        "init --name n1 --cluster-address {} --site-address {} --dir",
        free_address(),
        free_address()
    );
    assert_eq!(run(&init.split(' ').chain([dir]).collect::<Vec<_>>()).code, 0);
    std::fs::remove_dir_all(path.join("store")).unwrap();
    std::fs::create_dir_all(path.join("store/log")).unwrap();
    for command in ["status", "doctor"] {
        let ran = run(&[command, "--check", "--dir", dir]);
        let text = format!("{}{}", ran.out, ran.err);
        assert!(
            ran.code == 2 && text.contains("[file-damaged]") && !text.contains("passquorum run"),
            "{ran:?}"
        );
    }
}

#[tokio::test]
async fn a_running_nodes_settings_are_checked() {
    let node = First::start().await;
    let report = node.typed("doctor --check").out;
    assert!(report.starts_with("Users cannot reset\n") && !report.contains("cannot start"), "{report}");
    for settings in ["[site]\ntrusted_proxys = []\n", "[site", ""] {
        std::fs::write(node.dir.join("node.toml"), settings).unwrap();
        let ran = node.typed("doctor --check");
        assert!(ran.code == 2 && ran.out.contains("cannot start"), "{settings}: {ran:?}");
    }
}

#[tokio::test]
async fn status_gives_up_on_a_frozen_node() {
    let node = First::start().await;
    process::signal(node.process.pid(), Signal::STOP);
    for (line, code) in [("status --check", 2), ("status --ready", 1)] {
        let ran = node.typed(line);
        assert!(ran.code == code && ran.err.contains("within 5 seconds"), "{line}: {ran:?}");
    }
}

#[test]
fn a_closed_pipe_ends_a_command_without_a_message() {
    let (reader, writer) = std::io::pipe().unwrap();
    drop(reader);
    let output = crate::program::command().args(["doctor", "PQ-NO-QUORUM"]).stdout(writer).output().unwrap();
    assert!(output.stderr.is_empty(), "{output:?}");
}
