//! The fields of `--json` that the healthy node of `running.rs` does not show, and the check that no command is left out.

use super::mock_node::MockNode;
use super::running::{self, ANY};
use crate::golden::{fields, golden, hold};
use crate::program::{command, run};
use crate::realm::DEMO_PORT_COUNT;
use clap::CommandFactory as _;
use passquorum_node::cli::args::{Cli, spelling};
use passquorum_tests::ports;
use rustix::process::{Pid, Signal, kill_process};
use serde_json::Value;
use std::collections::BTreeSet;
use std::fs::File;
use std::io::{BufRead as _, BufReader};
use std::path::Path;
use std::process::{Command, Stdio};

/// These run beside a mock node, in the folder that `write_inputs` fills. ID stands for any id.
const COMMANDS: &[&str] = &[
    "access list",
    "access link",
    "access set --site helpdesk --domain CORP --group CN=Desk,DC=corp,DC=example",
    "backup list",
    "backup schedule off",
    "backup schedule show",
    "backup verify release/data/realm.backup --passphrase-file -",
    "breaches check breaches --hashes export.txt",
    "breaches build hashes.txt --out built",
    "breaches find breaches",
    "computers list",
    "computers reinstate LAP1",
    "computers revoke LAP1",
    "computers show ID",
    "config diff release/config/full",
    "config export exported.json",
    "config history",
    "config import release/config/config.json",
    "config rollback 1",
    "config set general.session 20m",
    "config show",
    "connected-system check wiki",
    "connected-system list",
    "connected-system remove wiki",
    "connected-system set unix --label Unix --connection UNIX",
    "connected-system show wiki",
    "connection list",
    "connection show CORP",
    "directory adopt --domain CORP --all",
    "directory check --alias CORP",
    "directory mirror rebuild",
    "directory mirror show",
    "directory points list",
    "directory points remove CN=Old,DC=corp --yes",
    "directory selftest --alias CORP --ou OU=Test,DC=corp,DC=example --account ada --yes",
    "directory set-account --alias CORP",
    "doctor --check --dir no-node",
    "factors list",
    "factors set-secret provider:text",
    "factors show provider:text",
    "history erase alice --yes",
    "history expire --now --yes",
    "history move --embedded",
    "history status",
    "history verify",
    "keys retire 1 --lose-old-profiles",
    "keys rotate",
    "keys status",
    "mail queue",
    "mail retry ID",
    "mail servers",
    "mail set --server 127.0.0.1 --security none --sender it@corp.example",
    "mail test alice@corp.example",
    "methods clear alice",
    "methods first-password alice --to alice@home.example",
    "methods list alice",
    "methods passcode alice",
    "methods remove alice --all",
    "methods report",
    "methods withdraw-passcode alice",
    "node list",
    "node move 1 127.0.0.1:1",
    "node remove 1",
    "node renew",
    "node set-role 1 voter",
    "node set-standby 1",
    "node set-tie-breaker 1",
    "node set-zone 1 berlin",
    "node show 1",
    "node switch --to 1",
    "node transfer-leader",
    "offline retire 3fa4c2d1",
    "offline rotate",
    "offline status",
    "passwords controllers",
    "passwords explain alice",
    "passwords list",
    "passwords show Staff",
    "passwords what-if release/config/full --group CN=Staff,DC=corp,DC=example",
    "person erase alice --yes",
    "person show alice",
    "policy add --name Sales --domain CORP --ou OU=Sales,DC=corp,DC=example",
    "policy audit",
    "policy explain alice",
    "policy list",
    "policy show Everyone",
    "policy users --names",
    "profiles import answers.csv",
    "profiles list",
    "profiles show alice",
    "replace 1",
    "reports list",
    "reports show resets",
    "safeguards",
    "safeguards --apply --dry-run",
    "safeguards --apply --yes",
    "status",
    "status --ready",
    "tasks leavers",
    "tasks leavers --confirm 3fa4c2d1",
    "tasks run statistics",
    "tasks show",
    "token create --api --name reader --scope read",
    "token create --role voter",
    "token list",
    "token revoke ID",
    "token show ID",
    "upgrade finalise",
    "upgrade status",
    "user alice",
    "user forget-claim alice",
    "webhooks list",
    "webhooks show SIEM",
    "workflows import release/written/workflows.toml --policy Everyone",
    "workflows list",
    "workflows show 00000000-0000-4000-8000-000000000009",
];

fn write_inputs(folder: &Path) {
    const NT_HASH: &str = "0123456789ABCDEF0123456789ABCDEF";
    let path = |name: &str| folder.join(name).to_str().unwrap().to_owned();
    std::os::unix::fs::symlink(golden().join("66eb5fee"), path("release")).unwrap();
    std::fs::write(path("input.txt"), "a long enough passphrase\n").unwrap();
    std::fs::write(path("answers.csv"), "user,question,answer\nalice,Which town?,Lakeford\n").unwrap();
    std::fs::write(path("export.txt"), format!("alice:{NT_HASH}\n")).unwrap();
    std::fs::write(path("hashes.txt"), format!("{NT_HASH}:1\n")).unwrap();
    let built = run(&["breaches", "build", &path("hashes.txt"), "--to", &path("breaches")]);
    assert_eq!(built.code, 0, "{}", built.err);
}

fn prepare_command(line: &str, folder: &Path) -> Command {
    let mut command = command();
    command.args(line.replace("ID", ANY).split(' ')).arg("--json");
    command.current_dir(folder).env("PASSQUORUM_DIR", folder);
    command.stdin(File::open(folder.join("input.txt")).unwrap());
    command
}

/// For commands that run until they are stopped.
fn read_first_line(line: &str, folder: &Path) -> Value {
    let mut process = prepare_command(line, folder).stdout(Stdio::piped()).spawn().unwrap();
    let first = BufReader::new(process.stdout.as_mut().unwrap()).lines().next();
    kill_process(Pid::from_child(&process), Signal::TERM).unwrap();
    process.wait().unwrap();
    serde_json::from_str(&first.unwrap().unwrap()).unwrap()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 1)]
async fn each_command_prints_the_fields_of_each_release() {
    let folder = tempfile::tempdir().unwrap();
    write_inputs(folder.path());
    let node = MockNode::start(folder.path());
    let mut offered = BTreeSet::new();
    let mut failures = BTreeSet::new();
    for line in COMMANDS {
        node.for_each_variant(|| {
            let output = prepare_command(line, folder.path()).output().unwrap();
            match serde_json::from_slice(&output.stdout) {
                Ok(value) => fields(&format!("{line}:"), &value, &mut offered),
                Err(_) => {
                    failures.insert(format!("{line}: {}", String::from_utf8_lossy(&output.stderr)));
                }
            }
        });
    }
    assert!(failures.is_empty(), "These commands printed no JSON: {failures:#?}");

    for line in ["status --watch", "status --watch --dir no-node"] {
        node.for_each_variant(|| {
            fields(&format!("{line}:"), &read_first_line(line, folder.path()), &mut offered)
        });
    }
    let tour =
        format!("demo --tour --nodes 1 --dir tour --base-port {}", ports::block(DEMO_PORT_COUNT).unwrap());
    fields("demo --tour:", &read_first_line(&tour, folder.path()), &mut offered);
    hold("outputs.txt", &offered);
}

/// The names of all commands below this one that take `--json`.
fn find_json_commands(parent: &clap::Command) -> Vec<String> {
    let mut names = Vec::new();
    for command in parent.get_subcommands() {
        let name = command.get_name();
        if command.get_arguments().any(|argument| argument.get_long() == Some("json")) {
            names.push(name.to_owned());
        }
        names.extend(find_json_commands(command).iter().map(|inner| format!("{name} {inner}")));
    }
    names
}

#[test]
fn each_command_with_json_is_covered() {
    // `running.rs` and the tests of backups, keys, drills and recovery have these outside their lists.
    let unlisted = [
        "backup schedule run",
        "backup schedule set",
        "keys rotate-ca",
        "rejoin",
        "connection set",
        "demo",
        "drill",
        "node set-peers",
        "node resume",
        "recover",
        "rollback accept",
        "init",
        "join",
        "restore",
        "backup keygen",
    ];
    let covered = [COMMANDS, &running::COMMANDS, &running::WITHOUT_DIR, &unlisted].concat();
    let mut names = find_json_commands(&Cli::command());
    assert!(names.iter().any(|name| name == "directory point list"), "{names:?}");
    let present = |line: &&str| {
        let words =
            spelling::normalize(["passquorum"].into_iter().chain(line.split(' ')).map(Into::into).collect());
        words[1..].iter().map(|word| word.to_str().unwrap()).collect::<Vec<_>>().join(" ")
    };
    let covered: Vec<_> = covered.iter().map(present).collect();
    names.retain(|name| !covered.iter().any(|line| line == name || line.starts_with(&format!("{name} "))));
    assert!(names.is_empty(), "No test records the JSON of {names:?}. Add them to COMMANDS in {}.", file!());
}
