//! The fields of `--json` that the healthy node of `running.rs` does not show, and the check that no command is left out.

use super::mock_node::MockNode;
use super::running::{self, ANY};
use crate::golden::{fields, golden, hold};
use crate::program::{command, run};
use crate::realm::DEMO_PORT_COUNT;
use clap::CommandFactory as _;
use passquorum_node::cli::args::Cli;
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
    "access link",
    "access list",
    "access set --site helpdesk --domain CORP --group CN=Desk,DC=corp,DC=example",
    "backup list",
    "backup schedule off",
    "backup schedule show",
    "backup verify release/data/realm.backup --passphrase-file -",
    "computer list",
    "computer reinstate LAP1",
    "computer revoke LAP1",
    "computer show ID",
    "config diff release/config/full",
    "config export exported.json",
    "config import release/config/config.json",
    "config revisions",
    "config rollback 1",
    "config safeguards --apply --dry-run",
    "config safeguards --apply --yes",
    "config get general.organisation",
    "config safeguards",
    "config set general.session 20m",
    "config show",
    "config webhook list",
    "config webhook show SIEM",
    "connection list",
    "connection show CORP",
    "directory adopt --domain CORP --all",
    "directory check --domain CORP",
    "directory mirror rebuild",
    "directory mirror show",
    "directory point list",
    "directory point remove CN=Old,DC=corp --yes",
    "directory selftest --domain CORP --ou OU=Test,DC=corp,DC=example --account ada --yes",
    "directory set-account --domain CORP",
    "doctor --check --dir no-node",
    "factor list",
    "factor set-secret provider:text",
    "factor show provider:text",
    "history expire --now --yes",
    "history move --embedded",
    "history status",
    "history verify",
    "key offline retire 3fa4c2d1",
    "key offline rotate",
    "key offline status",
    "key retire 1 --lose-old-profiles",
    "key rotate",
    "key status",
    "mail queue",
    "mail retry ID",
    "mail servers",
    "mail set --server 127.0.0.1 --security none --sender it@corp.example",
    "mail test alice@corp.example",
    "node list",
    "node move 1 127.0.0.1:1",
    "node remove 1",
    "node renew",
    "node replace 1",
    "node set-role 1 voter",
    "node set-standby 1",
    "node set-tie-breaker 1",
    "node set-zone 1 berlin",
    "node show 1",
    "node switch --to 1",
    "node transfer-leader",
    "password breach build hashes.txt --out built",
    "password breach check breaches --hashes export.txt",
    "password breach find breaches",
    "password connected-system check wiki",
    "password connected-system list",
    "password connected-system remove wiki",
    "password connected-system set unix --label Unix --domain UNIX",
    "password connected-system show wiki",
    "password controllers",
    "password list",
    "password show Staff",
    "password what-if release/config/full --group CN=Staff,DC=corp,DC=example",
    "policy add --name Sales --domain CORP --ou OU=Sales,DC=corp,DC=example",
    "policy audit",
    "policy list",
    "policy show Everyone",
    "policy users --names",
    "policy workflow import release/written/workflows.toml --policy Everyone",
    "policy workflow list",
    "policy workflow show 00000000-0000-4000-8000-000000000009",
    "realm task leavers --confirm 3fa4c2d1",
    "realm task leavers",
    "realm task run statistics",
    "realm task show",
    "report list",
    "report methods",
    "report show resets",
    "report show served-users",
    "status --ready",
    "status",
    "token create --api --name reader --scope read",
    "token create --role voter",
    "token list",
    "token revoke ID",
    "token show ID",
    "upgrade finalise",
    "upgrade status",
    "user alice",
    "user clear-objection alice",
    "user data alice",
    "user erase alice --yes",
    "user erase-history alice --yes",
    "user first-password alice --to alice@home.example",
    "user forget-claim alice",
    "user import-contacts contacts.csv",
    "user import-profiles answers.csv",
    "user methods alice",
    "user passcode alice",
    "user password-rules alice",
    "user policy alice",
    "user remove-method alice --all",
    "user unlock alice",
    "user show alice",
    "user withdraw-passcode alice",
];

fn write_inputs(folder: &Path) {
    const NT_HASH: &str = "0123456789ABCDEF0123456789ABCDEF";
    let path = |name: &str| folder.join(name).to_str().unwrap().to_owned();
    std::os::unix::fs::symlink(golden().join("66eb5fee"), path("release")).unwrap();
    std::fs::write(path("input.txt"), "a long enough passphrase\n").unwrap();
    std::fs::write(path("answers.csv"), "user,question,answer\nalice,Which town?,Lakeford\n").unwrap();
    std::fs::write(path("contacts.csv"), "user,contact\nalice,alice@home.example\n").unwrap();
    std::fs::write(path("export.txt"), format!("alice:{NT_HASH}\n")).unwrap();
    std::fs::write(path("hashes.txt"), format!("{NT_HASH}:1\n")).unwrap();
    let built = run(&["password", "breach", "build", &path("hashes.txt"), "--out", &path("breaches")]);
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
        "key rotate-ca",
        "node rejoin",
        "connection set",
        "demo",
        "realm drill",
        "realm drill watch",
        "node set-peers",
        "node resume",
        "realm recover",
        "realm accept-rollback",
        "init",
        "join",
        "backup restore",
        "backup keygen",
        "backup key export",
        "backup key confirm",
    ];
    let covered = [COMMANDS, &running::COMMANDS, &running::WITHOUT_DIR, &unlisted].concat();
    let mut names = find_json_commands(&Cli::command());
    assert!(names.iter().any(|name| name == "directory point list"), "{names:?}");
    names.retain(|name| !covered.iter().any(|line| line == name || line.starts_with(&format!("{name} "))));
    assert!(names.is_empty(), "No test records the JSON of {names:?}. Add them to COMMANDS in {}.", file!());
}
