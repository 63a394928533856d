//! One trial: a realm under load, one fault, and the checks. All faults follow the same schedule, so that their figures
//! are comparable: a fifth of the time before the fault, three fifths during it, and a fifth after it. Then the load
//! stops, and all nodes must become ready and equal. Finally the trial reads every label from each node and runs the
//! checker.

use std::path::Path;
use std::time::{Duration, Instant};

use serde::Serialize;
use serde_json::Value;
use tokio::process::Command;

use super::api::Api;
use super::audit;
use super::editor::{Edit, Editor};
use super::history::{self, Operation};
use super::kinds::Kind;
use super::network::Network;
use super::nodes::{self, Nodes};
use super::verdict;
use super::workload::{self, Course, Workload};
use super::world::World;
use crate::rig::RigError;
use crate::rig::command_line;
use crate::wait;

const SOON: Duration = Duration::from_secs(20);
/// The size of a small disk.
const SMALL_DISK: &str = "size=48m";

/// The parameters of a trial.
#[derive(Debug, Clone, Copy)]
pub struct Plan {
    pub kind: &'static Kind,
    /// The number of nodes.
    pub nodes: u64,
    /// How long the load lasts, the time for recovery not counted.
    pub length: Duration,
    /// Chooses what the clients do.
    pub seed: u64,
}

/// The result of a trial.
#[derive(Debug, Serialize)]
pub struct Report {
    /// The fault.
    pub fault: &'static str,
    /// The number of nodes.
    pub nodes: u64,
    /// How long the load lasted.
    pub seconds: u64,
    /// Operations of all clients, the last reads included.
    pub operations: usize,
    /// Writes whose outcome no client learned.
    pub unknown: usize,
    /// Operations that the realm refused, with the assurance that they had no effect.
    pub refused: usize,
    /// The longest time without an acknowledged write.
    pub max_gap_ms: u128,
    /// From the end of the fault until every node was ready.
    pub recovered_ms: u128,
    /// The checker's verdict.
    pub checker: String,
    /// What else is wrong: nodes or state digests that differ, acknowledged writes or edits that the audit lacks.
    pub problems: Vec<String>,
    /// Observations that do not fail the trial.
    pub notes: Vec<String>,
}

impl Report {
    /// Whether the trial passed.
    pub fn is_good(&self) -> bool {
        self.checker == verdict::LINEARIZABLE && self.problems.is_empty()
    }
}

/// Creates a realm in `dir`, injects the fault and checks the result. Leaves the history and the logs in `dir`.
///
/// # Errors
/// A [`RigError`] when the trial itself cannot be carried out. Wrong behaviour of the realm goes into the report.
pub async fn run(plan: Plan, dir: &Path) -> Result<Report, RigError> {
    let network = Network::lay(plan.nodes, dir).await?;
    if plan.kind.small_disks {
        mount_small_disks(plan.nodes, dir).await?;
    }
    let (nodes, api) = Nodes::start(dir, network, plan.nodes).await?;
    run_on(plan, dir, nodes, api).await
}

/// As [`run`], on a realm that the caller has created in `dir`.
///
/// # Errors
/// As [`run`].
pub async fn run_on(plan: Plan, dir: &Path, nodes: Nodes, api: Api) -> Result<Report, RigError> {
    let length = plan.length * 3 / 5;
    let mut world = World { nodes, api, length, notes: Vec::new(), problems: Vec::new() };
    world.all_equal().await?;
    let first_term = world.term().await;

    let prefix = format!("{}-{}", plan.kind.name, plan.seed);
    let slots = world.nodes.slots();
    let course = Course { api: world.api.clone(), slots, prefix, begin: Instant::now() };
    let load = Workload::start(&course, plan.seed);
    let editor = Editor::start(&course);
    wait::last(plan.length / 5).await;
    (plan.kind.strike)(&mut world).await?;
    let healed = Instant::now();
    let mut problems = std::mem::take(&mut world.problems);
    let ready = world.all_ready().await;
    let recovered = healed.elapsed();
    wait::last(plan.length / 5).await;
    let mut history = load.stop().await?;
    let figures = history::figures(&history, course.begin.elapsed());
    let edits = editor.stop().await?;

    match ready {
        Ok(()) => problems.extend(judge_realm(&world, &course, &mut history, &edits).await),
        // The remaining checks need all nodes.
        Err(error) => problems.push(error.to_string()),
    }
    let file = dir.join("history.jsonl");
    history::write(&history, &file)?;
    let checker = verdict::of(&file).await?;
    let terms = world.term().await.saturating_sub(first_term);
    world.note(format!("{} configuration edits, {terms} new terms", edits.len()));
    let notes = std::mem::take(&mut world.notes);
    world.nodes.cluster.stop().await?;
    Ok(Report {
        fault: plan.kind.name,
        nodes: plan.nodes,
        seconds: plan.length.as_secs(),
        operations: history.len(),
        unknown: figures.unknown,
        refused: figures.refused,
        max_gap_ms: figures.max_gap.as_millis(),
        recovered_ms: recovered.as_millis(),
        checker,
        problems,
        notes,
    })
}

/// Returns the realm's problems, once all nodes are ready again and the load has stopped. Adds the final reads to the
/// history.
async fn judge_realm(
    world: &World,
    course: &Course,
    history: &mut Vec<Operation>,
    edits: &[Edit],
) -> Vec<String> {
    let mut problems = Vec::new();
    note_failure(&mut problems, world.all_equal().await);
    note_failure(&mut problems, world.all_compared().await);
    match workload::read_all(course).await {
        Ok(last) => history.extend(last),
        Err(error) => problems.push(error.to_string()),
    }
    match audit_problems(world, history, edits).await {
        Ok(found) => problems.extend(found),
        Err(error) => problems.push(error.to_string()),
    }
    problems
}

fn note_failure(problems: &mut Vec<String>, result: Result<(), RigError>) {
    problems.extend(result.err().map(|error| error.to_string()));
}

/// Waits until the audit is the same on every node, and checks it for missing records.
async fn audit_problems(
    world: &World,
    history: &[Operation],
    edits: &[Edit],
) -> Result<Vec<String>, RigError> {
    let alike = || async {
        let mut first: Option<Vec<Value>> = None;
        for slot in world.nodes.slots() {
            let records = audit::records(&world.api, slot).await.ok()?;
            let same = first.as_ref().is_none_or(|first| *first == records);
            same.then_some(())?;
            first = Some(records);
        }
        first
    };
    let records = wait::until("the audit is alike on every node", SOON, alike).await?;
    Ok(audit::problems(&records, history, edits))
}

/// Mounts a small tmpfs for each node. The mounts disappear with the sandbox.
async fn mount_small_disks(nodes: u64, dir: &Path) -> Result<(), RigError> {
    for slot in 1..=nodes {
        let data = nodes::data(dir, slot);
        std::fs::create_dir_all(&data).map_err(RigError::io(data.display().to_string()))?;
        let mut mount = Command::new("mount");
        mount.args(["-t", "tmpfs", "-o", SMALL_DISK, "small-disk"]).arg(&data);
        command_line::run(mount, "mount -t tmpfs", None).await?;
    }
    Ok(())
}
