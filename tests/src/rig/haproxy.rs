//! HAProxy in front of the nodes (`ops/rig/haproxy.sh`), with the shipped configuration.

use std::net::{Ipv4Addr, SocketAddr};
use std::path::Path;

use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::UnixStream;

use super::RigError;
use super::script::Script;

/// The column of `show stat` with the number of active servers, counted after the names (HAProxy's management guide,
/// 9.1).
const ACTIVE: usize = 17;

/// A running HAProxy; it stops when dropped.
#[derive(Debug)]
pub struct HaProxy {
    script: Script,
    address: SocketAddr,
}

impl HaProxy {
    /// Starts HAProxy on 127.0.0.1:`port`, and without TLS on the next port, with its files in `dir`. `nodes` are the
    /// site addresses (`127.0.0.1:PORT`) of three nodes. HAProxy verifies their certificates against `node_authority`
    /// (a PEM file), and expects the names of the shipped configuration. Returns once a node is ready behind it.
    ///
    /// # Errors
    /// [`RigError::Failed`] with the script's output.
    pub async fn as_shipped(
        dir: &Path,
        port: u16,
        nodes: &[String; 3],
        node_authority: &Path,
    ) -> Result<Self, RigError> {
        Self::start_at(dir, (Ipv4Addr::LOCALHOST, port).into(), nodes, node_authority).await
    }

    /// As [`Self::as_shipped`], on another address of this host.
    ///
    /// # Errors
    /// [`RigError::Failed`] with the script's output.
    pub async fn start_at(
        dir: &Path,
        address: SocketAddr,
        nodes: &[String; 3],
        node_authority: &Path,
    ) -> Result<Self, RigError> {
        Self::start(dir, address, nodes, None, node_authority).await
    }

    /// As [`Self::as_shipped`], but the nodes' certificates must have these names.
    ///
    /// # Errors
    /// [`RigError::Failed`] with the script's output.
    pub async fn expecting(
        dir: &Path,
        port: u16,
        nodes: &[String; 3],
        names: [&str; 3],
        node_authority: &Path,
    ) -> Result<Self, RigError> {
        let address = (Ipv4Addr::LOCALHOST, port).into();
        Self::start(dir, address, nodes, Some(("RIG_NODE_NAMES", names.join(" "))), node_authority).await
    }

    /// As [`Self::as_shipped`], with another configuration file and any number of nodes.
    ///
    /// # Errors
    /// [`RigError::Failed`] with the script's output.
    pub async fn with_config(
        dir: &Path,
        port: u16,
        config: &Path,
        nodes: &[String],
        node_authority: &Path,
    ) -> Result<Self, RigError> {
        let setting = ("RIG_CONFIG", config.display().to_string());
        Self::start(dir, (Ipv4Addr::LOCALHOST, port).into(), nodes, Some(setting), node_authority).await
    }

    async fn start(
        dir: &Path,
        address: SocketAddr,
        nodes: &[String],
        setting: Option<(&'static str, String)>,
        node_authority: &Path,
    ) -> Result<Self, RigError> {
        let mut settings = vec![
            ("RIG_LISTEN", address.to_string()),
            ("RIG_PLAIN", format!("{}:{}", address.ip(), address.port() + 1)),
            ("RIG_NODES", nodes.join(" ")),
            ("RIG_NODE_CA", node_authority.display().to_string()),
        ];
        settings.extend(setting);
        let haproxy = Self { script: Script::new("haproxy.sh", dir, settings), address };
        haproxy.script.run("up").await?;
        Ok(haproxy)
    }

    /// The address that browsers open, without a trailing slash.
    pub fn url(&self) -> String {
        format!("https://{}", self.address)
    }

    /// The CA of its certificate, in PEM.
    ///
    /// # Errors
    /// [`RigError::Io`] when the file cannot be read.
    pub fn ca_pem(&self) -> Result<Vec<u8>, RigError> {
        let file = self.script.dir().join("ca.crt");
        std::fs::read(&file).map_err(RigError::io(file.display().to_string()))
    }

    /// Whether HAProxy reports at least one ready node.
    ///
    /// # Errors
    /// [`RigError::Io`] when HAProxy cannot be queried, [`RigError::Contract`] when its answer lacks the count.
    pub async fn sees_a_ready_node(&self) -> Result<bool, RigError> {
        Ok(self.ready_nodes().await? > 0)
    }

    /// How many ready nodes HAProxy reports.
    ///
    /// # Errors
    /// As [`Self::sees_a_ready_node`].
    pub async fn ready_nodes(&self) -> Result<usize, RigError> {
        let file = self.script.dir().join("stats.sock");
        let failed = RigError::io(file.display().to_string());
        let request = async {
            let mut socket = UnixStream::connect(&file).await?;
            socket.write_all(b"show stat nodes 2 -1\n").await?;
            let mut answer = String::new();
            socket.read_to_string(&mut answer).await.map(|_| answer)
        };
        let answer = request.await.map_err(failed)?;
        let backend = answer.lines().find_map(|line| line.strip_prefix("nodes,BACKEND,"));
        let active = backend.and_then(|line| line.split(',').nth(ACTIVE)?.parse().ok());
        active.ok_or(RigError::Contract { who: "HAProxy", answer })
    }

    /// Restarts it with a rule that refuses the requests for which this ACL holds.
    ///
    /// # Errors
    /// [`RigError::Failed`] with the script's output.
    pub async fn deny(&self, acl: &str) -> Result<(), RigError> {
        let file = self.script.dir().join("deny");
        std::fs::write(&file, acl).map_err(RigError::io(file.display().to_string()))?;
        self.script.run("down").await?;
        self.script.run("up").await
    }

    /// Stops it and proves that none of its processes is left.
    ///
    /// # Errors
    /// [`RigError::Failed`] when a process is left.
    pub async fn stop(self) -> Result<(), RigError> {
        self.script.run("down").await
    }
}

impl Drop for HaProxy {
    fn drop(&mut self) {
        // Stopping twice is harmless. An error is ignored: either `stop` has reported it, or the test has already
        // failed.
        let _ = self.script.run_blocking("down");
    }
}
