//! One node as a service: its notifications to systemd, its log, the logging rules, and watching its status.

use crate::{LIMIT, TURN, demo, shipped};
use passquorum_tests::rig::cluster::binary;
use passquorum_tests::rig::https::Trust;
use passquorum_tests::rig::process::{Group, Output, signal};
use passquorum_tests::rig::{command_line, https};
use passquorum_tests::{ports, wait};
use rustix::process::Signal;
use serde_json::{Value, json};
use std::os::linux::net::SocketAddrExt as _;
use std::os::unix::fs::MetadataExt as _;
use std::os::unix::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::SystemTime;
use tokio::io::{AsyncBufReadExt as _, AsyncReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::net::UnixDatagram;
use tokio::sync::mpsc;

/// A single node whose output goes to files.
struct Service {
    url: String,
    /// The notifications that the node sends to systemd.
    heard: mpsc::UnboundedReceiver<String>,
    process: Group,
    /// The last field, so that the folder is removed after the processes in it have ended.
    folder: tempfile::TempDir,
}

impl Service {
    async fn start() -> Self {
        Self::start_with_socket_prefix("").await
    }

    async fn start_with_socket_prefix(prefix: &str) -> Self {
        let folder = tempfile::Builder::new().prefix("passquorum-ops-").tempdir().unwrap();
        let port = ports::block(2).unwrap();
        let site = format!("127.0.0.1:{port}");
        let peers = format!("127.0.0.1:{}", port + 1);
        let init = ["init", "--name", "one", "--cluster-address", &peers, "--site-address", &site];
        passquorum(folder.path(), &init).await;
        let settings = folder.path().join("node/node.toml");
        let text = std::fs::read_to_string(&settings).unwrap();
        let log = folder.path().join("node.log");
        let status = folder.path().join("Local.storage");
        let added = format!(
            "format = \"json\"\nfile = {:?}\nfile_mib = 1\nfiles_kept = 1\n",
            log.display().to_string()
        );
        let changed = text.replace("format = \"text\"\n", &added);
        assert_ne!(changed, text);
        let legacy = format!("\n[legacy]\nlocal_storage = {:?}\n", status.display().to_string());
        std::fs::write(&settings, changed + &legacy).unwrap();
        let socket = format!("{prefix}{}/notify", folder.path().display());
        let address = socket
            .strip_prefix('@')
            .map_or_else(|| SocketAddr::from_pathname(&socket), SocketAddr::from_abstract_name);
        let bound = std::os::unix::net::UnixDatagram::bind_addr(&address.unwrap()).unwrap();
        bound.set_nonblocking(true).unwrap();
        let heard = listen(UnixDatagram::from_std(bound).unwrap());
        let mut command = Command::new(binary().unwrap());
        command.arg("run").env("PASSQUORUM_DIR", folder.path().join("node"));
        command.env("NOTIFY_SOCKET", &socket).env("WATCHDOG_USEC", "3000000");
        let process = Group::start(command, &folder.path().join("stderr"), Output::Log).unwrap();
        Self { url: format!("https://{site}"), heard, process, folder }
    }

    /// Waits until the node sends this notification to systemd.
    async fn hears(&mut self, news: &str) {
        let listening = async { while self.heard.recv().await.unwrap() != news {} };
        wait::within(&format!("systemd hears {news}"), LIMIT, listening).await.unwrap();
    }

    fn read(&self, file: &str) -> String {
        std::fs::read_to_string(self.folder.path().join(file)).unwrap_or_default()
    }

    async fn reads(&self, file: &str, what: &str, times: usize) {
        let found = || async { (self.read(file).matches(what).count() >= times).then_some(()) };
        wait::until(&format!("{file} holds {what:?} {times} times"), LIMIT, found).await.unwrap();
    }

    async fn set_rules(&self, rules: &[&str]) {
        let file: PathBuf = self.folder.path().join("config.json");
        let path = file.display().to_string();
        passquorum(self.folder.path(), &["config", "export", &path]).await;
        let mut config: Value = command_line::parse(&std::fs::read_to_string(&file).unwrap()).unwrap();
        config["general"]["logging"] = json!(rules);
        std::fs::write(&file, config.to_string()).unwrap();
        passquorum(self.folder.path(), &["config", "import", &path]).await;
    }
}

/// Reads each message at once, as systemd does. The socket holds only ten.
fn listen(socket: UnixDatagram) -> mpsc::UnboundedReceiver<String> {
    let (sender, heard) = mpsc::unbounded_channel();
    tokio::spawn(async move {
        let mut buffer = [0; 512];
        while let Ok(length) = socket.recv(&mut buffer).await {
            if sender.send(String::from_utf8_lossy(&buffer[..length]).trim_end().to_owned()).is_err() {
                return;
            }
        }
    });
    heard
}

async fn passquorum(folder: &Path, arguments: &[&str]) -> String {
    let mut command = tokio::process::Command::new(binary().unwrap());
    command.args(arguments).env("PASSQUORUM_DIR", folder.join("node"));
    command_line::run(command, arguments[0], None).await.unwrap()
}

#[tokio::test]
async fn a_node_tells_systemd_how_it_is_and_logs_what_the_realm_says_while_it_runs() {
    let _guard = TURN.lock().await;
    let mut service = Service::start().await;
    service.hears("READY=1").await;
    service.hears("STATUS=ready").await;
    service.hears("WATCHDOG=1").await;
    service.hears("WATCHDOG=1").await;
    service.reads("Local.storage", "<setting name=\"role\" value=\"Primary\" />", 1).await;

    // The node logs a request for a missing page at debug level, before it answers.
    let client = https::client(Trust::Anyone).unwrap();
    let noted = || async {
        let notes = || service.read("node.log").matches("request refused").count();
        let before = notes();
        assert_eq!(client.get(format!("{}/nothing", service.url)).send().await.unwrap().status(), 404);
        notes() > before
    };
    assert!(!noted().await, "not before the rule");
    // The node logs new rules just before they take effect.
    service.set_rules(&["sites=debug", "2:sites=error"]).await;
    service.reads("node.log", "applying the realm's logging rules", 1).await;
    wait::until("it is noted", LIMIT, || async { noted().await.then_some(()) }).await.unwrap();
    service.set_rules(&[]).await;
    service.reads("node.log", "applying the realm's logging rules", 2).await;
    wait::until("it is noted no more", LIMIT, || async { (!noted().await).then_some(()) }).await.unwrap();
    let log = service.read("node.log");
    let lines: Vec<Value> = log.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    assert!(lines.iter().all(|line| line["timestamp"].is_string() && line["level"].is_string()));
    assert_eq!(service.read("stderr"), "", "all of it is in the file");

    passquorum(service.folder.path(), &["node", "set-url", "1", "https://pw.example.test", "--force"]).await;
    assert!(passquorum(service.folder.path(), &["node", "list"]).await.contains(" https://pw.example.test"));

    looks_on_line_by_line(&service).await;
    looks_on_at_a_terminal(&service).await;

    signal(service.process.pid(), Signal::TERM);
    service.hears("STOPPING=1\nSTATUS=the node is stopping").await;
    service.reads("Local.storage", "<setting name=\"role\" value=\"Secondary\" />", 1).await;
    service.process.stop().await.unwrap();
}

async fn looks_on_line_by_line(service: &Service) {
    let mut watch = tokio::process::Command::new(binary().unwrap())
        .args(["status", "--watch", "--json"])
        .env("PASSQUORUM_DIR", service.folder.path().join("node"))
        .stdout(Stdio::piped())
        .kill_on_drop(true)
        .spawn()
        .unwrap();
    let mut lines = BufReader::new(watch.stdout.take().unwrap()).lines();
    for _ in 0..2 {
        let line = wait::within("a line comes", LIMIT, lines.next_line()).await.unwrap().unwrap().unwrap();
        let status: Value = serde_json::from_str(&line).unwrap();
        assert_eq!((&status["leader"], &status["quorum"]), (&json!(1), &json!(true)), "{status}");
    }
    watch.kill().await.unwrap();
}

async fn looks_on_at_a_terminal(service: &Service) {
    // Without "exec" some shells keep running, and the signal then ends the shell itself.
    let command = format!("exec {} status --watch", binary().unwrap().display());
    let mut terminal = tokio::process::Command::new("script")
        .args(["--quiet", "--return", "--command", &command, "/dev/null"])
        .env("PASSQUORUM_DIR", service.folder.path().join("node"))
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .kill_on_drop(true)
        .spawn()
        .unwrap();
    let mut keyboard = terminal.stdin.take().unwrap();
    let mut screen = terminal.stdout.take().unwrap();
    let mut shown = String::new();
    let watching = async {
        let mut buffer = [0; 4096];
        while !shown.contains("Ctrl-C ends") {
            let length = screen.read(&mut buffer).await.unwrap();
            shown.push_str(&String::from_utf8_lossy(&buffer[..length]));
        }
        keyboard.write_all(b"\x03").await.unwrap();
        screen.read_to_string(&mut shown).await.unwrap();
        terminal.wait().await.unwrap()
    };
    let ended = wait::within("the view is shown and ends", LIMIT, watching).await.unwrap();
    assert_eq!(ended.code(), Some(0), "{shown}");
    for part in ["\x1b[?1049h", "leader 1   quorum", "NOTE: The cluster depends on", "\x1b[?1049l"] {
        assert!(shown.contains(part), "{part:?} is not in {shown:?}");
    }
}

/// Every file below a folder, and when it was written last.
fn written(folder: &Path) -> Vec<(PathBuf, SystemTime)> {
    let mut found = Vec::new();
    for entry in std::fs::read_dir(folder).unwrap().map(Result::unwrap) {
        let path = entry.path();
        let metadata = entry.metadata().unwrap();
        if metadata.is_dir() {
            found.extend(written(&path));
        }
        found.push((path, metadata.modified().unwrap()));
    }
    found.sort();
    found
}

#[tokio::test]
async fn root_gets_instructions_for_another_users_node() {
    let folder = tempfile::Builder::new().prefix("passquorum-ops-").tempdir().unwrap();
    let port = ports::block(2).unwrap();
    let site = format!("127.0.0.1:{port}");
    let peers = format!("127.0.0.1:{}", port + 1);
    let node = ["--name", "one", "--cluster-address", &peers, "--site-address", &site];
    passquorum(folder.path(), &[&["init"][..], &node].concat()).await;
    let data = folder.path().join("node");
    let chown = Command::new("chown").arg("-R").arg("65534").arg(&data).status().unwrap();
    assert!(chown.success(), "cannot change the owner of a directory; run this suite as root");
    let before = written(&data);
    let output = Command::new(binary().unwrap()).arg("run").arg("--dir").arg(&data).output().unwrap();
    let stderr = String::from_utf8_lossy(&output.stderr);
    assert_eq!(output.status.code(), Some(1), "{stderr}");
    let start = format!("passquorum run --dir {}", data.display());
    assert!(
        stderr.contains("belongs to the user ") && stderr.contains("sudo -u ") && stderr.contains(&start),
        "{stderr}"
    );
    assert!(!stderr.contains("chown"), "{stderr}");
    assert_eq!(written(&data), before);
}

#[tokio::test]
async fn a_live_drill_by_root_gives_its_folder_to_the_nodes_user() {
    let _guard = TURN.lock().await;
    let folder = tempfile::Builder::new().prefix("passquorum-ops-").tempdir().unwrap();
    let realm = demo(folder.path()).await;
    let data = folder.path().join("demo/node-1");
    std::os::unix::fs::chown(&data, Some(65_534), None).unwrap();
    let mut drill = Command::new(binary().unwrap());
    // The refused report ends the drill as soon as it has made its folder.
    drill
        .args(["realm", "drill", "kill-leader", "--live", "--yes", "--dir"])
        .arg(&data)
        .arg("--report")
        .arg(&data);
    let drills = wait::until("the realm is healthy enough for a drill", LIMIT, || {
        drill.output().unwrap();
        std::future::ready(data.join("drills").metadata().ok())
    });
    assert_eq!(drills.await.unwrap().uid(), 65_534);
    realm.stop().await.unwrap();
}

#[test]
fn the_unit_is_as_closed_as_systemd_can_tell() {
    let unit = shipped("systemd/passquorum.service");
    let output = Command::new("systemd-analyze")
        // In tenths: exposure 1.5 of 10 at most.
        .args(["--offline=true", "--threshold=15", "--no-pager", "security"])
        .arg(unit)
        .output()
        .unwrap();
    let stdout = String::from_utf8_lossy(&output.stdout);
    assert!(output.status.success(), "{stdout}{}", String::from_utf8_lossy(&output.stderr));
    assert!(stdout.contains("Overall exposure level for passquorum.service: 1.2 OK"), "{stdout}");
}

#[tokio::test]
async fn a_node_notifies_an_abstract_socket() {
    let mut service = Service::start_with_socket_prefix("@").await;
    service.hears("READY=1").await;
    service.hears("WATCHDOG=1").await;
}
