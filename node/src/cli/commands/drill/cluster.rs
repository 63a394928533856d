//! The temporary cluster of a drill, and the steps that drills take on it. What an operator would do is done with the
//! program's own commands.

use super::journal::DrillJournal;
use super::load::{LoadGenerator, LoadSettings, LoadTarget, LoadWrite, finds};
use super::report::DrillReport;
use super::{STEP_TIMEOUT, own_command};
use crate::cli::args::DrillName;
use crate::cli::client::LocalClient;
use crate::cli::commands::fleet::balancer::LoadBalancer;
use crate::cli::commands::fleet::site::SiteClient;
use crate::cli::commands::fleet::{DemoNode, NodeFleet, until};
use crate::cli::commands::{CliError, demo};
use crate::config::file;
use crate::host::env::SystemEntropy;
use crate::host::secret_file;
use crate::keys::sealed_file::generate_passphrase;
use crate::telemetry::health::NodeStatus;
use passquorum_domain::ports::{ClusterStatus, Entropy as _};
use passquorum_domain::state::instance::NodeRole;
use secrecy::ExposeSecret as _;
use std::collections::BTreeSet;
use std::net::{SocketAddr, TcpListener};
use std::path::{Path, PathBuf};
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
    losses: Option<(Instant, Option<Instant>)>,
    /// Whether a write that fails is a fault.
    spotless: bool,
}

impl DrillCluster {
    /// Plans the cluster on free ports: so many voters, and places for other nodes.
    pub(super) fn plan(dir: &Path, voters: u16, others: u16) -> Result<Self, CliError> {
        let nodes = voters.saturating_add(others);
        let fleet = NodeFleet::plan(dir, nodes, free_base_port(nodes)?)?;
        let token = String::new();
        let journal = DrillJournal::begin();
        Ok(Self {
            dir: dir.to_owned(),
            fleet,
            voters,
            token,
            journal,
            load: None,
            losses: None,
            spotless: false,
        })
    }

    pub(super) async fn begin(&mut self) -> Result<(), CliError> {
        self.token = demo::bring_up(&mut self.fleet).await?;
        Ok(())
    }

    /// Starts writing over the nodes' local sockets, and waits until writes are acknowledged.
    pub(super) async fn put_under_load(&mut self) -> Result<(), CliError> {
        let destinations =
            self.voters().into_iter().map(|node| LoadTarget::Node(LocalClient::of(node.config.data)));
        self.load = Some(LoadGenerator::begin(destinations.collect(), LoadSettings::full()));
        self.more_load().await
    }

    /// Starts writing as clients behind a load balancer do. None of them may see a failure.
    pub(super) async fn put_clients_to_work(&mut self) -> Result<(), CliError> {
        let sites =
            self.voters().iter().map(|node| SiteClient::of(&node.config)).collect::<Result<_, _>>()?;
        let balancer = LoadBalancer::begin(sites);
        self.load = Some(LoadGenerator::begin(
            vec![LoadTarget::Balancer(balancer, self.token.clone())],
            LoadSettings::full(),
        ));
        self.spotless = true;
        self.more_load().await
    }

    /// Makes each failed write a fault.
    pub(super) fn none_may_fail(&mut self) {
        self.spotless = true;
    }

    fn voters(&self) -> Vec<DemoNode> {
        self.fleet.nodes().into_iter().filter(|node| node.role == NodeRole::Voter).collect()
    }

    /// Waits for many more acknowledged writes.
    pub(super) async fn more_load(&self) -> Result<(), CliError> {
        self.load()?.goes_on(WARMUP_WRITES).await
    }

    /// Waits for the acknowledgement of a write that starts after this call.
    pub(super) async fn serves_again(&self) -> Result<(), CliError> {
        self.load()?.serves_again().await
    }

    fn load(&self) -> Result<&LoadGenerator, CliError> {
        self.load.as_ref().ok_or_else(|| CliError::not_now("there is no load"))
    }

    /// The number of voters. Their ids start at 1.
    pub(super) fn size(&self) -> u64 {
        u64::from(self.voters)
    }

    /// Writes that are acknowledged after this time may be lost.
    pub(super) fn may_lose_from(&mut self, at: Instant) {
        self.losses = Some((at, None));
    }

    /// Writes that are acknowledged from now on must not be lost.
    pub(super) fn loses_nothing_from_now(&mut self) {
        if let Some((_, until)) = &mut self.losses {
            *until = Some(Instant::now());
        }
    }

    pub(super) fn node(&self, place: u64) -> Result<DemoNode, CliError> {
        let node = self.fleet.nodes().into_iter().find(|node| node.id == place);
        node.ok_or_else(|| CliError::not_now(format!("there is no node {place}")))
    }

    /// The number of the leader.
    pub(super) async fn leader(&self) -> Result<u64, CliError> {
        let leader = until(STEP_TIMEOUT, || async {
            let status = self.status(1).await.ok()?;
            status.leader.map(|leader| leader.0)
        });
        leader.await.ok_or_else(|| CliError::not_now("the cluster has no leader"))
    }

    pub(super) async fn status(&self, place: u64) -> Result<ClusterStatus, CliError> {
        let told: NodeStatus = LocalClient::of(self.node(place)?.config.data).get("/status").await?;
        Ok(told.cluster)
    }

    /// Waits until a node has applied everything that another node has applied by now.
    pub(super) async fn catches_up(&self, place: u64, with: u64) -> Result<(), CliError> {
        let goal = self.applied(with).await;
        let goal = goal.ok_or_else(|| {
            CliError::not_now(format!("node {with} does not report its position in the log"))
        })?;
        let there = until(STEP_TIMEOUT, || async { (self.applied(place).await? >= goal).then_some(()) });
        there.await.ok_or_else(|| CliError::not_now(format!("node {place} did not catch up in time")))
    }

    async fn applied(&self, place: u64) -> Option<u64> {
        let status = self.status(place).await.ok()?;
        status.members.iter().find(|member| member.id == status.node)?.applied
    }

    /// Kills a node, as a power failure would.
    pub(super) async fn kill(&mut self, place: u64) {
        if let Ok(node) = self.node(place) {
            self.fleet.kill(&node).await;
        }
    }

    /// Deletes the disk of a killed node.
    pub(super) fn destroy(&self, place: u64) -> Result<(), CliError> {
        Ok(std::fs::remove_dir_all(self.node(place)?.config.data.path())?)
    }

    /// Stops a node in good order.
    pub(super) async fn end(&mut self, place: u64) -> Result<(), CliError> {
        let node = self.node(place)?;
        self.fleet.end(&node).await;
        Ok(())
    }

    pub(super) async fn start(&mut self, place: u64) -> Result<(), CliError> {
        let node = self.node(place)?;
        self.fleet.spawn(&node)?;
        self.fleet.wait_until_ready(&node, STEP_TIMEOUT).await
    }

    /// Runs a command of this program on the node's data directory.
    pub(super) async fn passquorum(&self, place: u64, arguments: &[&str]) -> Result<String, CliError> {
        own_command(self.node(place)?.config.data.path(), arguments).await
    }

    pub(super) async fn all_ready(&self) -> Result<(), CliError> {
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
    pub(super) async fn join(&mut self, place: u64, server: u64) -> Result<(), CliError> {
        let token = self.passquorum(server, &["token", "create", "--role", "voter"]).await?;
        let node = self.node(place)?;
        let server = self.node(server)?;
        crate::cli::commands::join::join(&node.config, std::slice::from_ref(&server.config.site_url), &token)
            .await?;
        self.start(place).await
    }

    /// Waits until every node has a vote.
    pub(super) async fn all_vote(&self, place: u64) -> Result<(), CliError> {
        demo::wait_until_all_vote(&LocalClient::of(self.node(place)?.config.data), usize::from(self.voters))
            .await
    }

    /// The paths of the backup and of the file with its passphrase.
    pub(super) fn backup_files(&self) -> Result<(String, String), CliError> {
        let file = self.dir.join("realm.backup");
        let passphrase = self.dir.join("passphrase");
        let text = generate_passphrase(&SystemEntropy);
        secret_file::write(&passphrase, text.expose_secret().as_bytes())?;
        Ok((file.display().to_string(), passphrase.display().to_string()))
    }

    pub(super) async fn restore(&self, place: u64, file: &str, passphrase: &str) -> Result<(), CliError> {
        let node = self.node(place)?;
        let name = node.config.name.clone();
        let site = node.config.site_address.to_string();
        let peers = node.config.cluster_address.to_string();
        let own = ["--name", &name, "--site-address", &site, "--cluster-address", &peers];
        let restore = [["restore", file, "--passphrase-file", passphrase].as_slice(), &own].concat();
        self.passquorum(place, &restore).await?;
        secret_file::write(&node.config.data.settings(), file::render(&node.config).as_bytes())?;
        Ok(())
    }

    /// Stops the load and checks that the acknowledged writes are still there.
    pub(super) async fn judge(&mut self, drill: DrillName) -> Result<DrillReport, CliError> {
        let load = self.load.take().ok_or_else(|| CliError::not_now("there is no load"))?;
        let past = load.end().await;
        let client = LocalClient::of(self.fleet.first().config.data.clone());
        let mut lost = BTreeSet::new();
        for LoadWrite { key, ended, .. } in past.outcomes.iter().filter(|outcome| outcome.is_acknowledged()) {
            if !finds(&client, http::Method::GET, &past.pace.path(*key)).await? {
                lost.insert((*ended, *key));
            }
        }
        let may_be_lost = |at: Instant| {
            self.losses.is_some_and(|(from, until)| at > from && until.is_none_or(|until| at < until))
        };
        let wrongly = lost.iter().filter(|(at, _)| !may_be_lost(*at)).count();
        if wrongly > 0 {
            self.journal.fault(format!("{wrongly} acknowledged writes are lost that had to be kept"));
        }
        let failed = past.outcomes.iter().filter(|outcome| !outcome.is_acknowledged()).count();
        if self.spotless && failed > 0 {
            self.journal.fault(format!("{failed} requests failed, and none was allowed to"));
        }
        let journal = std::mem::replace(&mut self.journal, DrillJournal::begin());
        Ok(journal.report(drill, false, self.size(), past, lost.len()))
    }

    pub(super) async fn stop(mut self) {
        drop(self.load);
        self.fleet.stop().await;
    }
}

/// Finds a free port, with free ports beside it for the other nodes. The range lies below the ports that the system
/// gives to outgoing connections: one of those could take the port while a node is down.
pub(super) fn free_base_port(nodes: u16) -> Result<u16, CliError> {
    let is_free = |port: u16| TcpListener::bind(("127.0.0.1", port)).is_ok();
    for _ in 0..100 {
        let mut drawn = [0; 2];
        SystemEntropy.fill(&mut drawn);
        let port = 10_000 + u16::from_be_bytes(drawn) % 20_000;
        if (0..nodes).all(|n| is_free(port + n) && is_free(port + 100 + n)) {
            return Ok(port);
        }
    }
    Err(CliError::not_now("no ports are free on loopback"))
}
