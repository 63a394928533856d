//! The temporary cluster of a drill, and the steps that drills take on it. What an operator would do is done with the
//! program's own commands.

use super::journal::{DrillJournal, DrillSubject};
use super::load::{Attempt, LoadGenerator, LoadSettings, LoadTarget, SharedBalancer, send_with_retry};
use super::node_log::NodeLog;
use super::ports::PortReservation;
use super::{STEP_TIMEOUT, run_cli_for_node, run_program};
use crate::cli::args::DrillName;
use crate::cli::client::LocalClient;
use crate::cli::commands::fleet::balancer::LoadBalancer;
use crate::cli::commands::fleet::site::SiteClient;
use crate::cli::commands::fleet::{DemoNode, NodeFleet, poll_until};
use crate::cli::commands::{CliError, demo};
use crate::config::file;
use crate::host::env::SystemEntropy;
use crate::host::secret_file;
use crate::keys::sealed_file::generate_passphrase;
use crate::telemetry::health::NodeStatus;
use passquorum_domain::config::clock_zone::ClockZone;
use passquorum_domain::ports::ClusterStatus;
use passquorum_sites::drill_report::DrillReport;
use secrecy::ExposeSecret as _;
use std::collections::BTreeSet;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use tokio::process::Command;
use tokio::sync::RwLock;
use tokio::time::Instant;

/// Acknowledged writes before anything is broken, and between a backup and the loss of the nodes.
const WARMUP_WRITES: usize = 200;

pub(super) struct DrillCluster {
    pub(super) dir: PathBuf,
    pub(super) fleet: NodeFleet,
    voters: u16,
    /// A token for the operators' API over the network.
    pub(super) token: String,
    pub(super) journal: DrillJournal,
    load: Option<LoadGenerator>,
    /// The period in which acknowledged writes may be lost.
    loss_window: Option<(Instant, Option<Instant>)>,
    /// Whether a write that fails is a fault.
    forbids_failures: bool,
    _ports: PortReservation,
}

impl DrillCluster {
    /// Plans the cluster on free ports: so many voters, and places for other nodes.
    pub(super) fn plan(dir: &Path, voters: u16, extra_nodes: u16) -> Result<Self, CliError> {
        let nodes = voters.saturating_add(extra_nodes);
        let ports = PortReservation::acquire(nodes)?;
        let fleet = NodeFleet::plan(dir, nodes, ports.base_port)?;
        let token = String::new();
        let mut journal = DrillJournal::default();
        journal.nodes = NodeLog::of_fleet(fleet.nodes());
        journal.add_untested(
            "your realm, directory, network and load balancer: the drill ran on a cluster of its own",
        );
        Ok(Self {
            dir: dir.to_owned(),
            fleet,
            voters,
            token,
            journal,
            load: None,
            loss_window: None,
            forbids_failures: false,
            _ports: ports,
        })
    }

    pub(super) async fn start_all(&mut self) -> Result<(), CliError> {
        self.token = demo::start_nodes(&mut self.fleet).await?;
        Ok(())
    }

    /// Starts writing over the nodes' local sockets, and waits until writes are acknowledged.
    pub(super) async fn start_local_load(&mut self) -> Result<(), CliError> {
        let destinations =
            self.key_holders().into_iter().map(|node| LoadTarget::Node(LocalClient::new(node.config.data)));
        self.load = Some(LoadGenerator::start(destinations.collect(), LoadSettings::full()));
        self.wait_for_writes().await
    }

    /// Starts writing as clients behind a load balancer do. None of them may see a failure.
    pub(super) async fn start_balanced_load(&mut self) -> Result<SharedBalancer, CliError> {
        let balancer = Arc::new(RwLock::new(self.new_balancer()?));
        self.load = Some(LoadGenerator::start(
            vec![LoadTarget::Balancer(Arc::clone(&balancer), self.token.clone())],
            LoadSettings::full(),
        ));
        self.forbids_failures = true;
        self.wait_for_writes().await?;
        Ok(balancer)
    }

    /// A load balancer that trusts the CAs which the nodes have now.
    pub(super) fn new_balancer(&self) -> Result<LoadBalancer, CliError> {
        let sites = self
            .key_holders()
            .iter()
            .map(|node| SiteClient::for_node(&node.config))
            .collect::<Result<_, _>>()?;
        Ok(LoadBalancer::start(sites))
    }

    /// Makes each failed write a fault.
    pub(super) fn forbid_failures(&mut self) {
        self.forbids_failures = true;
    }

    fn key_holders(&self) -> Vec<DemoNode> {
        self.fleet.nodes().into_iter().filter(|node| node.role.holds_keys()).collect()
    }

    /// Waits for many more acknowledged writes.
    pub(super) async fn wait_for_writes(&self) -> Result<(), CliError> {
        self.load()?.wait_for_writes(WARMUP_WRITES).await
    }

    /// Waits for the acknowledgement of a write that starts after this call.
    pub(super) async fn wait_until_writable(&self) -> Result<(), CliError> {
        self.load()?.wait_until_writable().await
    }

    fn load(&self) -> Result<&LoadGenerator, CliError> {
        self.load.as_ref().ok_or_else(|| CliError::unavailable("there is no load"))
    }

    /// The number of voters. Their ids start at 1.
    pub(super) fn voter_count(&self) -> u64 {
        u64::from(self.voters)
    }

    /// Writes that are acknowledged after this time may be lost.
    pub(super) fn open_loss_window(&mut self, at: Instant) {
        self.loss_window = Some((at, None));
    }

    /// Writes that are acknowledged from now on must not be lost.
    pub(super) fn close_loss_window(&mut self) {
        if let Some((_, until)) = &mut self.loss_window {
            *until = Some(Instant::now());
        }
    }

    pub(super) fn node(&self, node_id: u64) -> Result<DemoNode, CliError> {
        let node = self.fleet.nodes().into_iter().find(|node| node.id == node_id);
        node.ok_or_else(|| CliError::unavailable(format!("there is no node {node_id}")))
    }

    /// The number of the leader.
    pub(super) async fn wait_for_leader(&self) -> Result<u64, CliError> {
        let leader = poll_until(STEP_TIMEOUT, || async {
            let status = self.status(1).await.ok()?;
            status.leader.map(|leader| leader.0)
        });
        leader.await.ok_or_else(|| CliError::unavailable("the cluster has no leader"))
    }

    pub(super) async fn status(&self, node_id: u64) -> Result<ClusterStatus, CliError> {
        let status: NodeStatus = LocalClient::new(self.node(node_id)?.config.data).get("/status").await?;
        Ok(status.cluster)
    }

    /// Waits until a node has applied everything that another node has applied by now.
    pub(super) async fn wait_for_catch_up(&self, node_id: u64, reference_id: u64) -> Result<(), CliError> {
        let target = self.applied_index(reference_id).await;
        let target = target.ok_or_else(|| {
            CliError::unavailable(format!("node {reference_id} does not report its position in the log"))
        })?;
        let caught_up = poll_until(STEP_TIMEOUT, || async {
            (self.applied_index(node_id).await? >= target).then_some(())
        });
        caught_up
            .await
            .ok_or_else(|| CliError::unavailable(format!("node {node_id} did not catch up in time")))
    }

    async fn applied_index(&self, node_id: u64) -> Option<u64> {
        let status = self.status(node_id).await.ok()?;
        status.members.iter().find(|member| member.id == status.node)?.applied
    }

    /// Kills a node, as a power failure would.
    pub(super) async fn kill(&mut self, node_id: u64) {
        if let Ok(node) = self.node(node_id) {
            self.fleet.kill(&node).await;
        }
    }

    /// Deletes the disk of a killed node.
    pub(super) fn delete_data(&self, node_id: u64) -> Result<(), CliError> {
        Ok(std::fs::remove_dir_all(self.node(node_id)?.config.data.path())?)
    }

    /// Stops a node in good order.
    pub(super) async fn stop_node(&mut self, node_id: u64) -> Result<(), CliError> {
        let node = self.node(node_id)?;
        self.fleet.stop_node(&node).await;
        Ok(())
    }

    pub(super) async fn start_node(&mut self, node_id: u64) -> Result<(), CliError> {
        let node = self.node(node_id)?;
        self.fleet.spawn(&node)?;
        self.fleet.wait_until_ready(&node, STEP_TIMEOUT).await
    }

    /// Runs a command of this program on the node's data directory.
    pub(super) async fn run_cli(&self, node_id: u64, arguments: &[&str]) -> Result<String, CliError> {
        run_cli_for_node(self.node(node_id)?.config.data.path(), arguments).await
    }

    pub(super) async fn wait_until_all_ready(&self) -> Result<(), CliError> {
        for node in self.fleet.nodes() {
            self.fleet.wait_until_ready(&node, STEP_TIMEOUT).await?;
        }
        Ok(())
    }

    /// The port of the first node's sites.
    pub(super) fn base_port(&self) -> Result<u16, CliError> {
        Ok(self.fleet.first().config.site_address.as_str().parse::<SocketAddr>()?.port())
    }

    /// Lets a new node join in place of a lost one.
    pub(super) async fn join(&mut self, node_id: u64, server: u64) -> Result<(), CliError> {
        let token = self.run_cli(server, &["token", "create", "--role", "voter"]).await?;
        let node = self.node(node_id)?;
        let server = self.node(server)?;
        crate::cli::commands::join::join(&node.config, std::slice::from_ref(&server.config.site_url), &token)
            .await?;
        self.start_node(node_id).await
    }

    /// Lets a stopped node from before a recovery rejoin as a voter.
    pub(super) async fn rejoin(&mut self, node_id: u64, server: u64) -> Result<(), CliError> {
        let token = self.run_cli(server, &["token", "create", "--role", "voter"]).await?;
        let url = format!("https://{}", self.node(server)?.config.site_address);
        let mut program = Command::new(std::env::current_exe()?);
        // Other users of the host can read a command line.
        program.env("PASSQUORUM_JOIN_TOKEN", token);
        run_program(
            &mut program,
            self.node(node_id)?.config.data.path(),
            &["node", "rejoin", "--server", &url],
        )
        .await?;
        self.start_node(node_id).await
    }

    /// Waits until every node has a vote.
    pub(super) async fn wait_until_all_vote(&self, node_id: u64) -> Result<(), CliError> {
        demo::wait_until_all_vote(
            &LocalClient::new(self.node(node_id)?.config.data),
            usize::from(self.voters),
        )
        .await
    }

    /// The paths of the backup and of the file with its passphrase.
    pub(super) fn prepare_backup_files(&self) -> Result<(String, String), CliError> {
        let file = self.dir.join("realm.backup");
        let passphrase = self.dir.join("passphrase");
        let text = generate_passphrase(&SystemEntropy);
        secret_file::write(&passphrase, text.expose_secret().as_bytes())?;
        Ok((file.display().to_string(), passphrase.display().to_string()))
    }

    pub(super) async fn restore(&self, node_id: u64, file: &str, passphrase: &str) -> Result<(), CliError> {
        let node = self.node(node_id)?;
        let name = node.config.name.clone();
        let site = node.config.site_address.to_string();
        let peers = node.config.cluster_address.to_string();
        let node_args = ["--name", &name, "--site-address", &site, "--cluster-address", &peers];
        let restore = [
            ["backup", "restore", file, "--replace", "--passphrase-file", passphrase].as_slice(),
            &node_args,
        ]
        .concat();
        self.run_cli(node_id, &restore).await?;
        secret_file::write(&node.config.data.config_file(), file::render(&node.config).as_bytes())?;
        Ok(())
    }

    /// Stops the load and checks that the acknowledged writes are still there.
    pub(super) async fn verify_and_report(&mut self, drill: DrillName) -> Result<DrillReport, CliError> {
        let load = self.load.take().ok_or_else(|| CliError::unavailable("there is no load"))?;
        let results = load.stop().await;
        let client = LocalClient::new(self.fleet.first().config.data.clone());
        let mut lost = BTreeSet::new();
        for Attempt { key, ended_at, .. } in
            results.outcomes.iter().filter(|outcome| outcome.is_acknowledged())
        {
            if !send_with_retry(&client, http::Method::GET, &results.settings.path(*key)).await? {
                lost.insert((*ended_at, *key));
            }
        }
        let may_be_lost = |at: Instant| {
            self.loss_window.is_some_and(|(from, until)| at > from && until.is_none_or(|until| at < until))
        };
        let unexpected_losses = lost.iter().filter(|(at, _)| !may_be_lost(*at)).count();
        if unexpected_losses > 0 {
            self.journal.add_violation(format!(
                "{unexpected_losses} acknowledged writes are lost that had to be kept"
            ));
        }
        let failed = results.outcomes.iter().filter(|outcome| !outcome.is_acknowledged()).count();
        if self.forbids_failures && failed > 0 {
            self.journal.add_violation(format!("{failed} requests failed, and none was allowed to"));
        }
        let (realm, voters) = ("a temporary cluster".to_owned(), self.voter_count());
        let subject = DrillSubject { realm, is_live: false, voters, zone: ClockZone::UTC };
        Ok(std::mem::take(&mut self.journal).into_load_report(
            drill.as_str(),
            subject,
            results,
            Some(lost.len()),
        ))
    }

    pub(super) async fn stop(mut self) {
        drop(self.load);
        self.fleet.stop_all().await;
    }
}
