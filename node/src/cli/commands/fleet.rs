//! The node processes of a demo or a drill. They are started here, and stopped by process id even if the user started
//! them.

pub(super) mod balancer;
pub(super) mod site;

use crate::cli::client::LocalClient;
use crate::cli::commands::CliError;
use crate::config::{NodeConfig, file};
use crate::host::data_dir::DataDir;
use crate::host::pid_file;
use http::Method;
use passquorum_domain::state::instance::NodeRole;
use rustix::process::{Pid, Signal, kill_process};
use std::collections::BTreeMap;
use std::fs::File;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::Duration;
use tokio::process::Command;
use tokio::task::JoinHandle;
use tokio::time::{Instant, timeout};

/// A node that has not stopped within this time is killed.
const STOP_TIMEOUT: Duration = Duration::from_secs(20);
pub(super) const PEER_PORT_OFFSET: u16 = 100;
/// The file of the embedded directory, which exists before any node.
pub(super) const DIRECTORY_FILE: &str = "directory.json";

#[derive(Debug, Clone)]
pub(super) struct DemoNode {
    /// Counted from 1. It is also the Raft id, since the nodes join in order.
    pub(super) id: u64,
    pub(super) config: NodeConfig,
    pub(super) role: NodeRole,
    program: PathBuf,
    log: PathBuf,
}

impl DemoNode {
    /// Starts the node with another program from now on.
    pub(super) fn set_program(&mut self, program: &Path) {
        program.clone_into(&mut self.program);
    }

    /// Whether the node was created earlier.
    pub(super) fn exists(&self) -> bool {
        self.config.data.config_file().exists()
    }

    pub(super) fn command_line(&self) -> Result<Vec<String>, CliError> {
        let program = self.program.to_string_lossy().into_owned();
        let dir = self.config.data.path().to_string_lossy().into_owned();
        Ok(vec![program, "run".to_owned(), "--dir".to_owned(), dir])
    }

    pub(super) fn pid(&self) -> Option<u32> {
        pid_file::running_pid(&self.config.data.pid_file())
    }

    /// The last lines of the node's log, for an error text.
    pub(super) fn log_tail(&self) -> String {
        let log = std::fs::read_to_string(&self.log).unwrap_or_default();
        let lines: Vec<&str> = log.lines().rev().take(3).collect();
        lines.into_iter().rev().collect::<Vec<_>>().join("\n")
    }
}

struct NodeProcess {
    pid: u32,
    reaper: JoinHandle<()>,
}

/// All nodes, and the processes that this program started.
pub(super) struct NodeFleet {
    nodes: Vec<DemoNode>,
    children: BTreeMap<u64, NodeProcess>,
    /// The embedded directory that all nodes share.
    pub(super) directory: PathBuf,
}

impl NodeFleet {
    /// Plans voters below a directory. Nodes that exist keep their settings.
    pub(super) fn plan(dir: &Path, node_count: u16, base_port: u16) -> Result<Self, CliError> {
        let directory = dir.join(DIRECTORY_FILE);
        let program = std::env::current_exe()?;
        let node = |number: u16| {
            let data = DataDir::new(&dir.join(format!("node-{number}")));
            let config = if data.config_file().exists() {
                file::load(&data)?
            } else {
                let site = base_port.saturating_add(number - 1);
                let peers = site.saturating_add(PEER_PORT_OFFSET);
                let site = format!("127.0.0.1:{site}").parse()?;
                let peers = format!("127.0.0.1:{peers}").parse()?;
                let mut config = NodeConfig::new(data, format!("node-{number}"), peers, site, None);
                config.demo_directory = Some(directory.clone());
                // All nodes are on one host and a user is waiting, so a new voter need not prove itself first.
                config.voters.stabilisation = Duration::ZERO;
                config.drain = Duration::ZERO;
                config
            };
            let log = dir.join(format!("node-{number}.log"));
            let id = u64::from(number);
            let program = program.clone();
            Ok::<_, CliError>(DemoNode { id, config, role: NodeRole::Voter, program, log })
        };
        let nodes = (1..=node_count).map(node).collect::<Result<Vec<_>, _>>()?;
        Ok(Self { nodes, children: BTreeMap::new(), directory })
    }

    pub(super) fn nodes(&self) -> Vec<DemoNode> {
        self.nodes.clone()
    }

    /// Changes the settings of a node that does not exist yet or is not running.
    pub(super) fn update_node(&mut self, id: u64, change: impl FnOnce(&mut DemoNode)) {
        if let Some(node) = self.nodes.iter_mut().find(|node| node.id == id) {
            change(node);
        }
    }

    /// The node that creates the realm.
    #[expect(clippy::indexing_slicing, reason = "the command line takes no fewer than one node")]
    pub(super) fn first(&self) -> &DemoNode {
        &self.nodes[0]
    }

    /// Starts a node's process and writes its log to a file.
    pub(super) fn spawn(&mut self, node: &DemoNode) -> Result<(), CliError> {
        let log = File::options().create(true).append(true).open(&node.log)?;
        let argv = node.command_line()?;
        let (program, arguments) =
            argv.split_first().ok_or_else(|| CliError::unavailable("the program has no name"))?;
        let mut child = Command::new(program)
            .args(arguments)
            .stdin(Stdio::null())
            .stdout(log.try_clone()?)
            .stderr(log)
            .spawn()?;
        let pid = child.id().ok_or_else(|| CliError::unavailable("the node stopped at once"))?;
        // Waiting also reaps the process, so that a killed node leaves no zombie behind.
        let reaper = tokio::spawn(async move { drop(child.wait().await) });
        self.children.insert(node.id, NodeProcess { pid, reaper });
        Ok(())
    }

    /// Starts a node and waits until it has written its process id, so that a second call finds it running.
    pub(super) async fn start_unless_running(&mut self, node: &DemoNode) -> Result<(), CliError> {
        if node.pid().is_none() {
            self.spawn(node)?;
        }
        let failed = || {
            CliError::unavailable(format!(
                "node {} did not start; its log is {}",
                node.id,
                node.log.display()
            ))
        };
        poll_until(STOP_TIMEOUT, || async { node.pid().map(drop) }).await.ok_or_else(failed)
    }

    pub(super) async fn wait_until_ready(
        &self,
        node: &DemoNode,
        time_limit: Duration,
    ) -> Result<(), CliError> {
        let client = LocalClient::new(node.config.data.clone());
        let child = self.children.get(&node.id);
        let failed = |reason: &str| {
            let id = node.id;
            let log = node.log.display();
            CliError::unavailable(format!("node {id} {reason}; its log is {log}\n{}", node.log_tail()))
        };
        let ready = poll_until(time_limit, || async {
            if child.is_some_and(|child| child.reaper.is_finished()) {
                return Some(Err(failed("ended")));
            }
            client.send(Method::GET, "/ready", &[], Vec::new()).await.ok().map(|_| Ok(()))
        });
        ready.await.unwrap_or_else(|| Err(failed("is not ready in time")))
    }

    /// Kills a node, as a power failure would, and waits until it is gone.
    pub(super) async fn kill(&mut self, node: &DemoNode) {
        if let Some(child) = self.children.remove(&node.id) {
            send_signal(child.pid, Signal::KILL);
            drop(child.reaper.await);
        }
    }

    /// Stops a node in good order, as its supervisor would, and waits until it is gone.
    pub(super) async fn stop_node(&mut self, node: &DemoNode) {
        let child = self.children.remove(&node.id);
        terminate(node.clone(), child).await;
    }

    pub(super) async fn exits_within(&self, node: &DemoNode, time_limit: Duration) -> bool {
        let child = self.children.get(&node.id);
        let ended = poll_until(time_limit, || async { child?.reaper.is_finished().then_some(()) });
        ended.await.is_some()
    }

    /// Stops every node, including those that another process started, and waits until all are gone.
    pub(super) async fn stop_all(&mut self) {
        let stops = self.nodes().into_iter().map(|node| {
            let child = self.children.remove(&node.id);
            tokio::spawn(terminate(node, child))
        });
        for stopped in stops.collect::<Vec<_>>() {
            drop(stopped.await);
        }
    }
}

async fn terminate(node: DemoNode, child: Option<NodeProcess>) {
    let running = child.filter(|child| !child.reaper.is_finished());
    let pids = || node.pid().into_iter().chain(running.as_ref().map(|child| child.pid));
    pids().for_each(|pid| send_signal(pid, Signal::TERM));
    // A suspended node handles the signal only after it continues.
    pids().for_each(|pid| send_signal(pid, Signal::CONT));
    if timeout(STOP_TIMEOUT, wait_for_exit(&node)).await.is_err() {
        pids().for_each(|pid| send_signal(pid, Signal::KILL));
        wait_for_exit(&node).await;
    }
    if let Some(child) = running
        && timeout(STOP_TIMEOUT, child.reaper).await.is_err()
    {
        send_signal(child.pid, Signal::KILL);
    }
}

async fn wait_for_exit(node: &DemoNode) {
    let path = node.config.data.pid_file();
    drop(tokio::task::spawn_blocking(move || pid_file::wait_for_release(&path)).await);
}

fn send_signal(pid: u32, signal: Signal) {
    let pid = i32::try_from(pid).ok().and_then(Pid::from_raw);
    if let Some(Err(error)) = pid.map(|pid| kill_process(pid, signal)) {
        tracing::debug!(%error, "could not send a signal to a process");
    }
}

/// Repeats a request until it gives an answer. Returns `None` at the deadline.
pub(super) async fn poll_until<T, F: Future<Output = Option<T>>>(
    time_limit: Duration,
    mut probe: impl FnMut() -> F,
) -> Option<T> {
    let deadline = Instant::now().checked_add(time_limit)?;
    let mut ticks = tokio::time::interval(Duration::from_millis(50));
    while Instant::now() < deadline {
        ticks.tick().await;
        if let Some(value) = probe().await {
            return Some(value);
        }
    }
    None
}
