//! Drills on the real realm, for what is safe there. No process is ended and no disk is touched. Leadership is
//! transferred to another node and back; the leader is not killed. A program on one host cannot start another host's
//! node again, and the realm would be one voter short until an administrator does.
//!
//! A drill starts only on a healthy realm, and only one runs at a time. It stops when writes are no longer
//! acknowledged. However it ends, it undoes its changes and deletes its labels.

use super::conditions::{LiveRealm, unreachable_voter, wait_for_abort};
use super::journal::DrillJournal;
use super::load::{LoadGenerator, LoadResults, LoadSettings, LoadTarget, send_with_retry};
use super::lock::DrillLock;
use super::node_log::NodeLog;
use super::report_file::ReportOutput;
use super::{STEP_TIMEOUT, first_line, realm_record, restore_check, rotation};
use crate::cli::args::{DrillArgs, DrillName};
use crate::cli::client::LocalClient;
use crate::cli::commands::fleet::poll_until;
use crate::cli::commands::{CliError, confirm, data_dir, eprint_line};
use crate::host::data_dir::DataDir;
use crate::host::env::SystemEntropy;
use crate::server::supervise;
use http::Method;
use passquorum_domain::ports::{ClusterStatus, random_uuid};
use passquorum_domain::types::ids::NodeId;
use serde_json::{Value, json};
use std::path::PathBuf;
use std::time::Duration;
use tokio::signal::unix;

/// The time between two writes. It is not shorter, because each write and each deletion adds a record to the audit.
const WRITE_INTERVAL: Duration = Duration::from_millis(100);
/// Acknowledged writes before and after each step.
const WRITES_PER_STEP: usize = 20;

/// Why a drill is not allowed on a real realm.
fn refusal_reason(drill: DrillName) -> Option<&'static str> {
    match drill {
        DrillName::KillLeader | DrillName::RotateKeys | DrillName::RestoreBackup => None,
        DrillName::LoseQuorum => Some("it destroys disks, and data that only they hold is lost"),
        DrillName::PartitionDmz => Some(
            "users would lose the Self-Service site, and the relay that cuts the connection exists only in a temporary cluster",
        ),
        DrillName::LoseSite => Some("it kills every voter, and a recovery voids the users' recovery codes"),
        DrillName::RotateCa => Some("a drill cannot give your load balancers and clients the new CA"),
        DrillName::FullDisk => Some("it fills the leader's disk, which other programs also use"),
        DrillName::RollingUpgrade => {
            Some("a program on one host cannot restart the nodes of other hosts; ops/runbooks has the steps")
        }
    }
}

fn node_dir(args: &DrillArgs) -> PathBuf {
    let dir = args.dir.clone().or_else(|| std::env::var_os("PASSQUORUM_DIR").map(PathBuf::from));
    dir.unwrap_or_else(|| PathBuf::from("/var/lib/passquorum"))
}

pub(super) async fn run(args: DrillArgs) -> Result<(), CliError> {
    let drill = args.drill;
    if let Some(reason) = refusal_reason(drill) {
        return Err(CliError::usage(format!("{} is not allowed with --live: {reason}", drill.as_str())));
    }
    let signal = supervise::stop_signal()?;
    // The hangup signal comes when the terminal is closed.
    let mut hangup = unix::signal(unix::SignalKind::hangup())?;
    let data = data_dir(&node_dir(&args))?;
    let client = LocalClient::new(data.clone());
    let realm = LiveRealm::fetch(&client).await?;
    let blockers = realm.blockers(drill);
    if !blockers.is_empty() {
        return Err(CliError::unavailable(format!("nothing was done:\n  {}", blockers.join("\n  "))));
    }
    eprint_line(&format!("{}: {}", drill.as_str(), description(drill)));
    if !args.yes {
        confirm::require_name("the realm's name", &realm.name, "--yes")?;
    }
    let output = ReportOutput::of_node(&data, args.report.as_deref(), args.json)?;
    let lock = DrillLock::acquire(&client, drill, realm.status.node).await?;
    let mut journal = DrillJournal::default();
    journal.nodes = NodeLog::of_realm(&client, &realm.status);
    journal.add_untested(
        "resets, the directory and the load balancer: the load only writes labels, through this node",
    );
    journal.add_untested(match drill {
DrillName::KillLeader => "the crash of a leader",
DrillName::RotateKeys => "the renewal of the other nodes' certificates",
_ => "your backup files and their key, and the start of a restored node: the drill took a backup of its own",
});
    let start_event = json!({ "event": "begun", "drill": drill.as_str() }).to_string();
    if let Err(error) = client.send(Method::POST, "/api/v1/drills", &[], start_event.into_bytes()).await {
        journal.add_remark(format!("not in the audit log: {}", first_line(&error)));
    }
    let load = LoadGenerator::start(vec![LoadTarget::Node(client.clone())], load_settings());
    let result = tokio::select! {
        result = run_drill(drill, &client, &data, &load, &mut journal) => result,
        reason = wait_for_abort(&load, &client, Duration::from_millis(args.abort_after.0)) => Err(reason),
        _ = signal => Err(CliError::unavailable("stopped by a signal")),
        _ = hangup.recv() => Err(CliError::unavailable("stopped by a signal")),
    };
    if let Err(reason) = result {
        eprint_line(&reason.message);
        journal.log_event(reason.message.clone());
        journal.add_violation(reason.message);
        roll_back(drill, &client, &realm, &load, &mut journal).await;
    }
    let results = load.stop().await;
    let lost = verify_and_clean_up(&client, &results, &mut journal).await;
    if lock.release().await.is_err() {
        journal
            .add_remark("the label of this drill is still in the realm; it blocks other drills for an hour");
    }
    if let Ok(status) = client.get::<ClusterStatus>("/api/v1/status").await
        && let Some(voter) = unreachable_voter(&status)
    {
        journal.add_remark(format!("node {voter} did not answer the last check"));
    }
    let report = journal.into_load_report(drill.as_str(), realm.subject(), results, lost);
    let result = output.write(&report);
    realm_record::send_report(&client, &report, None).await;
    result
}

fn description(drill: DrillName) -> &'static str {
    match drill {
        DrillName::KillLeader => "transfers leadership to another voter and back, under a light load",
        DrillName::RotateKeys => {
            "renews this node's certificate and replaces the realm's data key, under a light load; older keys are kept"
        }
        _ => "takes a backup, restores it beside the realm and compares the two, under a light load",
    }
}

fn load_settings() -> LoadSettings {
    let name = random_uuid(&SystemEntropy).simple().to_string();
    let prefix = format!("drill-live-{}", name.get(..8).unwrap_or(&name));
    LoadSettings { writers: 1, interval: WRITE_INTERVAL, prefix }
}

async fn run_drill(
    drill: DrillName,
    client: &LocalClient,
    data: &DataDir,
    load: &LoadGenerator,
    journal: &mut DrillJournal,
) -> Result<(), CliError> {
    load.wait_for_writes(WRITES_PER_STEP).await?;
    match drill {
        DrillName::RotateKeys => {
            rotation::renew_certificate(client, journal).await?;
            rotation::replace_data_key(client, journal).await?;
            journal.add_remark("to renew the certificates of other nodes, run passquorum node renew on each");
        }
        DrillName::RestoreBackup => restore_check::restore_and_compare(client, data, load, journal).await?,
        _ => transfer_leader_and_back(client, load, journal).await?,
    }
    load.wait_for_writes(WRITES_PER_STEP).await
}

async fn transfer_leader_and_back(
    client: &LocalClient,
    load: &LoadGenerator,
    journal: &mut DrillJournal,
) -> Result<(), CliError> {
    let status: ClusterStatus = client.get("/api/v1/status").await?;
    let first = status.leader.ok_or_else(|| CliError::unavailable("the realm has no leader"))?;
    let next = transfer_leader(client, None).await?;
    journal.log_event(format!("node {first} transferred leadership to node {next}"));
    load.wait_for_writes(WRITES_PER_STEP).await?;
    transfer_leader(client, Some(first)).await?;
    journal.log_event(format!("node {first} is the leader again"));
    journal.add_remark("leadership was transferred; no process was stopped");
    Ok(())
}

async fn transfer_leader(client: &LocalClient, to: Option<NodeId>) -> Result<NodeId, CliError> {
    let body = to.map_or_else(|| json!({}), |to| json!({ "to": to }));
    let response: Value = client.post("/api/v1/leader/transfer", &body).await?;
    let leader = response.get("leader").and_then(Value::as_u64).map(NodeId);
    leader.ok_or_else(|| CliError::unavailable("the node's answer names no leader"))
}

/// Transfers leadership to a node, unless it already leads.
async fn restore_leader(client: &LocalClient, first: NodeId) -> Option<()> {
    let status: ClusterStatus = client.get("/api/v1/status").await.ok()?;
    if status.leader != Some(first) {
        transfer_leader(client, Some(first)).await.ok()?;
    }
    Some(())
}

/// Returns the realm to its earlier state, as far as possible.
async fn roll_back(
    drill: DrillName,
    client: &LocalClient,
    realm: &LiveRealm,
    load: &LoadGenerator,
    journal: &mut DrillJournal,
) {
    let is_writable = load.wait_until_writable().await.is_ok();
    if is_writable {
        journal.log_event("writes are acknowledged");
    }
    if drill == DrillName::KillLeader
        && is_writable
        && let Some(first) = realm.status.leader
    {
        match poll_until(STEP_TIMEOUT, || restore_leader(client, first)).await {
            Some(()) => journal.log_event(format!("node {first} is the leader")),
            None => journal.add_remark("leadership could not be transferred back"),
        }
    }
    if drill == DrillName::RotateKeys {
        journal.add_remark(
            "a data key replacement that has started completes by itself; see passquorum key status",
        );
    }
}

/// Checks that every acknowledged write is still there, then deletes the labels of the drill. Returns how many writes
/// are lost, if that is known.
async fn verify_and_clean_up(
    client: &LocalClient,
    results: &LoadResults,
    journal: &mut DrillJournal,
) -> Option<usize> {
    let mut lost = 0_usize;
    for outcome in results.outcomes.iter().filter(|outcome| outcome.is_acknowledged()) {
        match send_with_retry(client, Method::GET, &results.settings.path(outcome.key)).await {
            Ok(true) => {}
            Ok(false) => lost = lost.saturating_add(1),
            Err(error) => {
                journal.add_violation(format!("the written labels could not be checked: {}", error.message));
                journal.add_remark(format!("labels {}* are still in the realm", results.settings.prefix));
                return None;
            }
        }
    }
    if lost > 0 {
        journal.add_violation(format!("{lost} acknowledged writes are lost"));
    }
    for key in 0..results.key_count {
        if let Err(error) = send_with_retry(client, Method::DELETE, &results.settings.path(key)).await {
            journal.add_remark(format!(
                "labels {}* are still in the realm: {}",
                results.settings.prefix, error.message
            ));
            break;
        }
    }
    Some(lost)
}
