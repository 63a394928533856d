//! `demo`: starts three nodes and an embedded directory on loopback, to try everything out.
//!
//! The nodes are separate processes (`run --dir …`), created in the same steps that an operator takes: `init`,
//! tokens, `join`. The parent stays in the foreground and stops all nodes when it ends, including those that the user
//! started again. It does not restart nodes, so that a killed node stays down until the user starts it.

mod realm;
mod report;
mod tour;

#[cfg(any(test, fuzzing))]
pub(crate) use tour::mailbox::Mailbox;

use super::fleet::{self, DIRECTORY_FILE, DemoNode, NodeFleet};
use super::{CliError, eprint_line, init, print_line};
use crate::cli::args::DemoArgs;
use crate::cli::client::LocalClient;
use crate::host::env::SystemEntropy;
use crate::host::pid_file::{self, PidFile, PidFileError};
use crate::server::supervise;
use passquorum_domain::ports::{ClusterStatus, MemberRole, random_uuid};
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::state::token::ApiScope;
use report::DemoReport;
use serde_json::{Value, json};
use std::fs::DirEntry;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Mutex;
use tour::Tour;

/// The time limit from the start of the last node until all nodes vote and are ready.
const STARTUP_TIMEOUT: Duration = Duration::from_secs(60);
/// The file with the process id of the demo.
const PID_FILE: &str = "demo.pid";

pub(super) async fn run(args: DemoArgs) -> Result<(), CliError> {
    let signal = supervise::stop_signal()?;
    tokio::pin!(signal);
    let dir = prepare_dir(args.dir.as_deref())?;
    let _pid_file = lock_pid_file(&dir)?;
    let fleet = NodeFleet::plan(&dir, args.nodes, args.base_port)?;
    ensure_not_running(&dir, &fleet)?;
    let fleet = Arc::new(Mutex::new(fleet));
    let tour =
        if args.tour { Some(Tour::bind(&dir, Arc::clone(&fleet), args.listen_all).await?) } else { None };
    if !args.json {
        eprint_line(&format!("Starting {} nodes in {} …", args.nodes, dir.display()));
    }
    let started = tokio::select! {
        started = start(&fleet, tour.as_ref()) => Some(started),
        _ = signal.as_mut() => None,
    };
    let result = match started {
        Some(Ok(report)) => {
            let result =
                print_line(&if args.json { report.to_json() } else { report.to_text(args.listen_all) });
            signal.await;
            result
        }
        Some(Err(failure)) => Err(failure),
        None => Ok(()),
    };
    if !args.json {
        eprint_line("Stopping the nodes …");
    }
    drop(tour);
    fleet.lock().await.stop_all().await;
    result
}

fn prepare_dir(requested: Option<&Path>) -> Result<PathBuf, CliError> {
    let dir = match requested {
        Some(dir) => std::path::absolute(dir)?,
        None => {
            let name = random_uuid(&SystemEntropy).simple().to_string();
            std::env::temp_dir().join(format!("passquorum-demo-{}", name.get(..8).unwrap_or(&name)))
        }
    };
    std::fs::create_dir_all(&dir)?;
    let files = dir.read_dir()?.collect::<Result<Vec<_>, _>>()?;
    // A directory of a node may be the mount point of a disk.
    let is_demo_file = |file: &DirEntry| {
        let name = file.file_name();
        [DIRECTORY_FILE, PID_FILE, tour::MARKER_FILE].iter().any(|demo_file| name == *demo_file)
            || name.to_string_lossy().starts_with("node-")
    };
    if !files.is_empty() && !files.iter().any(is_demo_file) {
        return Err(CliError::usage(format!(
            "{} contains other files and no demo; choose an empty or new directory",
            dir.display()
        )));
    }
    Ok(dir)
}

/// Held while this process runs the demo of a directory.
fn lock_pid_file(dir: &Path) -> Result<PidFile, CliError> {
    let path = dir.join(PID_FILE);
    PidFile::acquire(&path).map_err(|error| match error {
        PidFileError::Running(_) => {
            let process = pid_file::running_pid(&path).map_or_else(String::new, |pid| format!(" (process {pid})"));
            CliError::unavailable(format!(
                "the demo in {} is already running{process}; nothing was changed. Its first lines show the addresses, and Ctrl-C there \
                 ends it",
                dir.display()
            ))
        }
        error @ PidFileError::Io { .. } => error.into(),
    })
}

/// Fails if nodes of another demo are still running, because that demo was killed.
fn ensure_not_running(dir: &Path, fleet: &NodeFleet) -> Result<(), CliError> {
    let running: Vec<_> = fleet.nodes().iter().filter_map(DemoNode::pid).map(|pid| pid.to_string()).collect();
    if running.is_empty() {
        return Ok(());
    }
    Err(CliError::unavailable(format!(
        "nodes of the demo in {} are already running; nothing was changed. To stop them: kill {}",
        dir.display(),
        running.join(" ")
    )))
}

async fn start(fleet: &Mutex<NodeFleet>, tour: Option<&Tour>) -> Result<DemoReport, CliError> {
    let fleet = &mut *fleet.lock().await;
    let Some(tour) = tour else {
        let api_token = start_nodes(fleet).await?;
        return DemoReport::new(fleet, api_token);
    };
    tour.create_realm(fleet).await?;
    let api_token = start_nodes(fleet).await?;
    tour.start(fleet).await?;
    Ok(DemoReport::new(fleet, api_token)?.with_tour(tour.address()))
}

/// Starts every node. New nodes create the realm and join it. Returns an API token for all that the demo can do.
pub(super) async fn start_nodes(fleet: &mut NodeFleet) -> Result<String, CliError> {
    let first = fleet.first().clone();
    if !first.exists() {
        realm::seed_directory(&fleet.directory)?;
        let (config, policy) = realm::build_config()?;
        let keyring = init::create_realm(&first.config, config, None).await?;
        realm::register_profile(&fleet.directory, &keyring, &policy).await?;
    }
    let (existing, missing): (Vec<_>, Vec<_>) = fleet.nodes().into_iter().partition(DemoNode::exists);
    for node in &existing {
        fleet.spawn(node)?;
    }
    for node in &existing {
        fleet.wait_until_ready(node, STARTUP_TIMEOUT).await?;
    }
    let client = LocalClient::new(first.config.data.clone());
    for node in &missing {
        let body = json!({ "role": node.role, "life_seconds": 600 });
        let token = extract_token(client.post("/api/v1/join-tokens", &body).await?)?;
        super::join::join(&node.config, std::slice::from_ref(&first.config.site_url), &token).await?;
        fleet.spawn(node)?;
        fleet.wait_until_ready(node, STARTUP_TIMEOUT).await?;
    }
    let voters = fleet.nodes().into_iter().filter(|node| node.role == NodeRole::Voter).count();
    wait_until_all_vote(&client, voters).await?;
    let scopes = json!({ "name": "demo", "scopes": ApiScope::ALL });
    extract_token(client.post("/api/v1/api-tokens", &scopes).await?)
}

fn extract_token(response: Value) -> Result<String, CliError> {
    let text = response.get("token").and_then(Value::as_str).map(str::to_owned);
    text.ok_or_else(|| CliError::unavailable("the node's answer contains no token"))
}

/// Waits until this many nodes vote.
pub(super) async fn wait_until_all_vote(client: &LocalClient, nodes: usize) -> Result<(), CliError> {
    let all_vote = fleet::poll_until(STARTUP_TIMEOUT, || async {
        let status: ClusterStatus = client.get("/api/v1/status").await.ok()?;
        let voters = status.members.iter().filter(|member| member.role == MemberRole::Voter).count();
        (voters == nodes && status.quorum).then_some(())
    });
    all_vote.await.ok_or_else(|| CliError::unavailable("the nodes did not all become voters in time"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_directory_is_taken_when_it_is_empty_new_or_a_demos() {
        let folder = tempfile::tempdir().unwrap();
        let of = |names: &[&str]| {
            let dir = tempfile::tempdir_in(folder.path()).unwrap();
            names.iter().for_each(|name| std::fs::write(dir.path().join(name), "").unwrap());
            prepare_dir(Some(dir.path())).is_ok()
        };
        assert!(of(&[]) && of(&["demo.pid"]) && of(&["directory.json", "node-1.log", "notes.txt"]));
        assert!(!of(&["notes.txt"]) && !of(&[".git"]) && !of(&["node.toml", "keys"]));
        assert!(prepare_dir(Some(&folder.path().join("new"))).is_ok());
    }

    #[test]
    fn a_demo_that_runs_is_named_and_left_alone() {
        let folder = tempfile::tempdir().unwrap();
        let running = lock_pid_file(folder.path()).unwrap();
        let Err(refused) = lock_pid_file(folder.path()) else { panic!("two demos run in one directory") };
        assert_eq!(refused.exit.code(), 2);
        let expected = format!("already running (process {}); nothing was changed", std::process::id());
        assert!(refused.message.contains(&expected), "{}", refused.message);
        drop(running);
    }
}
