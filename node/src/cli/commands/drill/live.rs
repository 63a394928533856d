//! Drills on the real realm, for what is safe there. No process is ended and no disk is touched. Leadership is
//! transferred to another node and back; the leader is not killed. A program on one host cannot start another host's
//! node again, and the realm would be one voter short until an administrator does.
//!
//! A drill starts only on a healthy realm, and only one runs at a time. It stops when writes are no longer
//! acknowledged. However it ends, it undoes its changes and deletes its labels.

use super::conditions::{LiveRealm, broken, gone};
use super::journal::DrillJournal;
use super::load::{LoadGenerator, LoadResults, LoadSettings, LoadTarget, finds};
use super::lock::DrillLock;
use super::{STEP_TIMEOUT, failed, first_line, keep, restore_check, rotation};
use crate::cli::args::{DrillArgs, DrillName};
use crate::cli::client::LocalClient;
use crate::cli::commands::fleet::until;
use crate::cli::commands::{CliError, confirm, data_dir, log};
use crate::host::data_dir::DataDir;
use crate::host::env::SystemEntropy;
use crate::server::supervise;
use http::Method;
use passquorum_domain::ports::{ClusterStatus, fresh_uuid};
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
fn refused(drill: DrillName) -> Option<&'static str> {
    match drill {
        DrillName::KillLeader | DrillName::RotateKeys | DrillName::RestoreBackup => None,
        DrillName::LoseQuorum => Some("it destroys disks, and data that only they hold is lost"),
        DrillName::PartitionDmz => Some(
            "users would lose the Self-Service site, and the relay that cuts the connection exists only in a temporary cluster",
        ),
        DrillName::FullDisk => Some("it fills the leader's disk, which other programs also use"),
        DrillName::RollingUpgrade => {
            Some("a program on one host cannot restart the nodes of other hosts; ops/runbooks has the steps")
        }
    }
}

fn node_dir(args: &DrillArgs) -> PathBuf {
    let given = args.dir.clone().or_else(|| std::env::var_os("PASSQUORUM_DIR").map(PathBuf::from));
    given.unwrap_or_else(|| PathBuf::from("/var/lib/passquorum"))
}

pub(super) async fn run(args: DrillArgs) -> Result<(), CliError> {
    let drill = args.drill;
    if let Some(why) = refused(drill) {
        return Err(CliError::usage(format!("{} is not allowed with --live: {why}", drill.as_str())));
    }
    let signal = supervise::stop_signal()?;
    // The hangup signal comes when the terminal is closed.
    let mut hangup = unix::signal(unix::SignalKind::hangup())?;
    let data = data_dir(&node_dir(&args))?;
    let client = LocalClient::of(data.clone());
    let realm = LiveRealm::inspect(&client).await?;
    let objections = realm.objections();
    if !objections.is_empty() {
        return Err(CliError::not_now(format!("nothing was done:\n  {}", objections.join("\n  "))));
    }
    log(&format!("{}: {}", drill.as_str(), what_it_does(drill)));
    if !args.yes {
        confirm::by_name("the realm's name", &realm.name, "--yes")?;
    }
    let claim = DrillLock::take(&client, drill, realm.status.node).await?;
    let mut journal = DrillJournal::begin();
    let begun = json!({ "event": "begun", "drill": drill.as_str() });
    let in_audit = record(&client, &begun, &mut journal).await;
    let load = LoadGenerator::begin(vec![LoadTarget::Node(client.clone())], pace());
    let rehearsed = tokio::select! {
        done = perform(drill, &client, &data, &load, &mut journal) => done,
        why = broken(&load, &client, Duration::from_millis(args.abort_after.0)) => Err(why),
        _ = signal => Err(CliError::not_now("stopped by a signal")),
        _ = hangup.recv() => Err(CliError::not_now("stopped by a signal")),
    };
    if let Err(why) = rehearsed {
        log(&why.message);
        journal.note(why.message.clone());
        journal.fault(why.message);
        remedy(drill, &client, &realm, &load, &mut journal).await;
    }
    let past = load.end().await;
    let lost = clear_away(&client, &past, &mut journal).await;
    let ended = json!({ "event": "ended", "drill": drill.as_str(), "ok": journal.is_clean() });
    if in_audit {
        record(&client, &ended, &mut journal).await;
    }
    if claim.release().await.is_err() {
        journal.remark("the label of this drill is still in the realm; it blocks other drills for an hour");
    }
    if let Ok(status) = client.get::<ClusterStatus>("/api/v1/status").await
        && let Some(voter) = gone(&status)
    {
        journal.remark(format!("node {voter} did not answer the last check"));
    }
    let report = journal.report(drill, true, realm.voters(), past, lost);
    DataDir::at(&data.drills()).create()?;
    keep(&report, &data.drills().join(report.file_name()), &args)?;
    if report.ok() { Ok(()) } else { Err(failed("the drill failed".to_owned())) }
}

/// Adds a record to the audit and returns whether that worked.
async fn record(client: &LocalClient, event: &Value, journal: &mut DrillJournal) -> bool {
    let body = event.to_string().into_bytes();
    match client.send(Method::POST, "/api/v1/drills", &[], body).await {
        Ok(_) => true,
        Err(error) => {
            journal.remark(format!("not in the audit: {}", first_line(&error)));
            false
        }
    }
}

fn what_it_does(drill: DrillName) -> &'static str {
    match drill {
        DrillName::KillLeader => "transfers leadership to another voter and back, under a light load",
        DrillName::RotateKeys => {
            "renews this node's certificate and replaces the realm's data key, under a light load; older keys are kept"
        }
        _ => "takes a backup, restores it beside the realm and compares the two, under a light load",
    }
}

fn pace() -> LoadSettings {
    let name = fresh_uuid(&SystemEntropy).simple().to_string();
    let prefix = format!("drill-live-{}", name.get(..8).unwrap_or(&name));
    LoadSettings { writers: 1, between: WRITE_INTERVAL, prefix }
}

async fn perform(
    drill: DrillName,
    client: &LocalClient,
    data: &DataDir,
    load: &LoadGenerator,
    journal: &mut DrillJournal,
) -> Result<(), CliError> {
    load.goes_on(WRITES_PER_STEP).await?;
    match drill {
        DrillName::RotateKeys => {
            rotation::renew(client, journal).await?;
            rotation::replace_data_key(client, journal).await?;
            journal.remark("to renew the certificates of other nodes, run passquorum node renew on each");
        }
        DrillName::RestoreBackup => restore_check::restore(client, data, load, journal).await?,
        _ => hand_over_and_back(client, load, journal).await?,
    }
    load.goes_on(WRITES_PER_STEP).await
}

async fn hand_over_and_back(
    client: &LocalClient,
    load: &LoadGenerator,
    journal: &mut DrillJournal,
) -> Result<(), CliError> {
    let status: ClusterStatus = client.get("/api/v1/status").await?;
    let first = status.leader.ok_or_else(|| CliError::not_now("the realm has no leader"))?;
    let next = hand_to(client, None).await?;
    journal.note(format!("node {first} transferred leadership to node {next}"));
    load.goes_on(WRITES_PER_STEP).await?;
    hand_to(client, Some(first)).await?;
    journal.note(format!("node {first} is the leader again"));
    journal.remark("leadership was transferred; no process was stopped");
    Ok(())
}

async fn hand_to(client: &LocalClient, to: Option<NodeId>) -> Result<NodeId, CliError> {
    let body = to.map_or_else(|| json!({}), |to| json!({ "to": to }));
    let moved: Value = client.post("/api/v1/leader/transfer", &body).await?;
    let leader = moved.get("leader").and_then(Value::as_u64).map(NodeId);
    leader.ok_or_else(|| CliError::not_now("the node's answer names no leader"))
}

/// Transfers leadership to a node, unless it already leads.
async fn leads_again(client: &LocalClient, first: NodeId) -> Option<()> {
    let status: ClusterStatus = client.get("/api/v1/status").await.ok()?;
    if status.leader != Some(first) {
        hand_to(client, Some(first)).await.ok()?;
    }
    Some(())
}

/// Returns the realm to its earlier state, as far as possible.
async fn remedy(
    drill: DrillName,
    client: &LocalClient,
    before: &LiveRealm,
    load: &LoadGenerator,
    journal: &mut DrillJournal,
) {
    let served = load.serves_again().await.is_ok();
    if served {
        journal.note("writes are acknowledged");
    }
    if drill == DrillName::KillLeader
        && served
        && let Some(first) = before.status.leader
    {
        match until(STEP_TIMEOUT, || leads_again(client, first)).await {
            Some(()) => journal.note(format!("node {first} is the leader")),
            None => journal.remark("leadership could not be transferred back"),
        }
    }
    if drill == DrillName::RotateKeys {
        journal.remark(
            "a data key replacement that has started completes by itself; see passquorum keys status",
        );
    }
}

/// Checks that every acknowledged write is still there, then deletes the labels of the drill. Returns how many writes
/// are lost.
async fn clear_away(client: &LocalClient, past: &LoadResults, journal: &mut DrillJournal) -> usize {
    let mut lost = 0_usize;
    for outcome in past.outcomes.iter().filter(|outcome| outcome.is_acknowledged()) {
        match finds(client, Method::GET, &past.pace.path(outcome.key)).await {
            Ok(true) => {}
            Ok(false) => lost = lost.saturating_add(1),
            Err(error) => {
                journal.fault(format!("the written labels could not be checked: {}", error.message));
                journal.remark(format!("labels {}* are still in the realm", past.pace.prefix));
                return lost;
            }
        }
    }
    if lost > 0 {
        journal.fault(format!("{lost} acknowledged writes are lost"));
    }
    for key in 0..past.keys {
        if let Err(error) = finds(client, Method::DELETE, &past.pace.path(key)).await {
            journal.remark(format!("labels {}* are still in the realm: {}", past.pace.prefix, error.message));
            return lost;
        }
    }
    lost
}
