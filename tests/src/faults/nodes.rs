//! The node processes of a run, created with `init` and `join` as an operator would. Each runs at a place: a numbered
//! slot in the network. A place keeps its address and directory when its node is replaced.
#![allow(clippy::indexing_slicing, reason = "indexing a JSON value by a name gives null, it does not panic")]

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::Duration;

use tokio::process::Command;

use super::api::{Api, PORT};
use super::network::{self, Network};
use crate::rig::RigError;
use crate::rig::cluster::{self, Cluster, NodeInfo};
use crate::rig::command_line;
use crate::wait;

const REMOVAL: Duration = Duration::from_secs(60);

/// A running realm.
#[derive(Debug)]
pub struct Nodes {
    pub cluster: Cluster,
    pub network: Network,
    dir: PathBuf,
    count: u64,
    default_program: PathBuf,
    /// The places that have changed their program.
    programs: BTreeMap<u64, PathBuf>,
}

impl Nodes {
    /// Creates a realm of `count` voters in `dir` on this network. Also returns a client for its API.
    ///
    /// # Errors
    /// [`RigError::Failed`] with the output of the failed command.
    pub async fn start(dir: &Path, network: Network, count: u64) -> Result<(Self, Api), RigError> {
        Self::start_with(cluster::binary()?, dir, network, count).await
    }

    /// As [`Nodes::start`], with the program of another release.
    ///
    /// # Errors
    /// As [`Nodes::start`].
    pub async fn start_with(
        default_program: PathBuf,
        dir: &Path,
        network: Network,
        count: u64,
    ) -> Result<(Self, Api), RigError> {
        let cluster = Cluster::start(dir, Vec::new()).await?;
        let mut nodes = Self {
            cluster,
            network,
            dir: dir.to_owned(),
            count: 1,
            default_program,
            programs: BTreeMap::new(),
        };
        nodes.command(1, &with_own(&["init"], 1), None).await?;
        nodes.disable_drain(1)?;
        nodes.cluster.add(nodes.info(1)?).await?;
        for _ in 1..count {
            nodes.add("voter").await?;
        }
        let scopes = "read,labels,config,nodes";
        let create = ["token", "create", "--api", "--name", "faults", "--scope", scopes, "--json"];
        let token = command_line::field(&nodes.command(1, &create, None).await?, "token")?;
        let api = Api::new(&nodes.data(1).join("keys").join("authority.crt"), token)?;
        Ok((nodes, api))
    }

    /// Lets a node with this role join at the next place, and waits until it is ready.
    ///
    /// # Errors
    /// As [`Nodes::start`].
    pub async fn add(&mut self, role: &str) -> Result<(), RigError> {
        self.count += 1;
        self.join(self.count, 1, role).await?;
        self.cluster.add(self.info(self.count)?).await
    }

    /// Starts a stopped node with another program, which its place keeps from then on.
    ///
    /// # Errors
    /// As [`Cluster::restart`].
    pub async fn restart_with(&mut self, slot: u64, program: PathBuf) -> Result<(), RigError> {
        self.programs.insert(slot, program);
        self.cluster.add(self.info(slot)?).await
    }

    fn program(&self, slot: u64) -> &Path {
        self.programs.get(&slot).unwrap_or(&self.default_program)
    }

    pub fn slots(&self) -> Vec<u64> {
        (1..=self.count).collect()
    }

    /// The directory of the node at a place.
    pub fn data(&self, slot: u64) -> PathBuf {
        data(&self.dir, slot)
    }

    /// What the node at a place has written to its log from `from` bytes on.
    pub fn log(&self, slot: u64, from: usize) -> String {
        let text = std::fs::read(self.dir.join(format!("node-{slot}.log"))).unwrap_or_default();
        String::from_utf8_lossy(text.get(from..).unwrap_or_default()).into_owned()
    }

    /// Removes the node at `slot` with a command on the node at `by`, deletes its disk, and starts a node with a new
    /// id there. The old process must have ended.
    ///
    /// # Errors
    /// [`RigError::Elapsed`] when the node is not removed, [`RigError::Failed`] with the output of any other command
    /// that fails.
    pub async fn replace(&mut self, slot: u64, by: u64) -> Result<(), RigError> {
        let nodes = &*self;
        wait::until("the old node is removed", REMOVAL, || nodes.remove(slot, by)).await??;
        let data = self.data(slot);
        std::fs::remove_dir_all(&data).map_err(RigError::io(data.display().to_string()))?;
        self.join(slot, by, "voter").await?;
        self.cluster.launch(slot)
    }

    /// Removes the node at `slot` if it is still a member. Returns `None` if the realm refused for now, or the outcome
    /// is unknown.
    async fn remove(&self, slot: u64, by: u64) -> Option<Result<(), RigError>> {
        let removed = async {
            let status = command_line::parse(&self.command(by, &["status", "--json"], None).await?)?;
            let mut members = status["members"].as_array().into_iter().flatten();
            let old = members.find(|member| member["name"] == name(slot).as_str());
            let Some(id) = old.and_then(|old| old["id"].as_u64()) else { return Ok(()) };
            self.command(by, &["node", "remove", &id.to_string()], None).await.map(drop)
        };
        match removed.await {
            Err(RigError::Failed { output, .. })
                if command_line::is_put_off(&output) || output.contains("PQ-UNKNOWN-OUTCOME") =>
            {
                None
            }
            ended => Some(ended),
        }
    }

    async fn join(&self, slot: u64, by: u64, role: &str) -> Result<(), RigError> {
        let create = ["token", "create", "--role", role, "--json"];
        let token = command_line::field(&self.command(by, &create, None).await?, "token")?;
        let server = format!("https://{}:{PORT}", network::address(by));
        let join = with_own(&["join", "--token", "-", "--server", &server], slot);
        self.command(slot, &join, Some(&token)).await?;
        self.disable_drain(slot)
    }

    fn disable_drain(&self, slot: u64) -> Result<(), RigError> {
        let file = self.data(slot).join("node.toml");
        let settings = std::fs::read_to_string(&file).map_err(RigError::io("node.toml"))?;
        std::fs::write(file, settings.replace("drain = \"5s\"", "drain = \"0s\""))
            .map_err(RigError::io("node.toml"))
    }

    /// Runs a command of the product in the network of a place, for the node there.
    ///
    /// # Errors
    /// [`RigError::Failed`] with the command's output.
    pub async fn command<T: AsRef<str>>(
        &self,
        slot: u64,
        arguments: &[T],
        input: Option<&str>,
    ) -> Result<String, RigError> {
        let arguments: Vec<&str> = arguments.iter().map(T::as_ref).collect();
        let mut command = Command::new("env");
        command.args(self.network.enter(slot)?).arg(self.program(slot)).args(&arguments);
        command.env("PASSQUORUM_DIR", self.data(slot));
        command_line::run(command, &format!("passquorum {}", arguments.join(" ")), input).await
    }

    fn info(&self, slot: u64) -> Result<NodeInfo, RigError> {
        let url = format!("https://{}:{PORT}", network::address(slot));
        let mut restart = self.network.enter(slot)?;
        restart.push(self.program(slot).display().to_string());
        restart.extend(["run", "--dir"].map(str::to_owned));
        restart.push(self.data(slot).display().to_string());
        Ok(NodeInfo {
            id: slot,
            pid: 0,
            self_service: format!("{url}/self-service/"),
            admin: format!("{url}/admin/"),
            helpdesk: format!("{url}/helpdesk/"),
            api: format!("{url}/api/v1"),
            health: url,
            restart,
        })
    }
}

/// The directory of the node at a place of a run in `dir`.
pub fn data(dir: &Path, slot: u64) -> PathBuf {
    dir.join(name(slot))
}

/// The name of the node at a place.
pub fn name(slot: u64) -> String {
    format!("node-{slot}")
}

/// A command of the product with the name and addresses of the node at a place.
fn with_own(command: &[&str], slot: u64) -> Vec<String> {
    let at = |port: u16| format!("{}:{port}", network::address(slot));
    let sites = at(PORT);
    let peers = at(PORT + 1);
    let own = ["--name", &name(slot), "--site-address", &sites, "--cluster-address", &peers];
    command.iter().chain(&own).map(|word| (*word).to_owned()).collect()
}
