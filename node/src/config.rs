//! The settings of this host: addresses, timing, logging. Everything about the realm is replicated instead.
//!
//! The file is `node.toml` in the data directory; [`mod@file`] reads and writes it. The identity of the node is in
//! its certificate, not here.

pub mod file;

mod collector;
mod outgoing_proxy;

pub use collector::{CollectorUrl, OtlpSettings, OtlpSignals, ParseCollectorUrlError};
pub use outgoing_proxy::{OutgoingProxy, ProxyAccount, ProxyException};
pub use passquorum_domain::directory::AdSite;
pub use passquorum_domain::types::address::{HostPort, IpNetwork, ParseAddressError, SiteUrl};
pub use passquorum_sites::ServedSite;

use crate::host::data_dir::DataDir;
use passquorum_domain::policy::workflow::Identifier;
use passquorum_domain::state::placement::Zone;
use passquorum_domain::types::storage_engine::StorageEngine;
use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::path::PathBuf;
use std::time::Duration;

/// Longer than the shipped load balancers take to notice that a node stops.
const DEFAULT_DRAIN: Duration = Duration::from_secs(5);

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NodeConfig {
    pub data: DataDir,
    /// The name that the operator chose.
    pub name: String,
    /// The address at which peers reach the node.
    pub cluster_address: HostPort,
    /// The address on which it listens for peers, if that is different.
    pub cluster_listen: Option<HostPort>,
    /// The `--zone` of a new node. The realm keeps it, so `node.toml` does not.
    pub initial_zone: Option<Zone>,
    /// The address on which it listens for browsers, operators and health checks.
    pub site_address: HostPort,
    /// The URL at which browsers reach the node.
    pub site_url: SiteUrl,
    /// A certificate for browsers to use instead of the node's own.
    pub site_certificate: Option<SiteCertificate>,
    /// Proxies whose `X-Forwarded-For` header is trusted.
    pub trusted_proxies: Vec<IpNetwork>,
    /// Where those proxies may connect without TLS.
    pub plain_address: Option<HostPort>,
    /// Load balancers that begin each connection to `site_address` with the PROXY protocol.
    pub proxy_protocol_from: Vec<IpNetwork>,
    /// What the node serves to the network, as far as its role allows it.
    pub served_sites: Vec<ServedSite>,
    /// The proxy for HTTPS requests to providers, issuers, webhooks and token servers.
    pub proxy: Option<OutgoingProxy>,
    /// A directory with the operator's own texts for the pages.
    pub site_locales: Option<PathBuf>,
    pub breached_passwords: Option<PathBuf>,
    /// The limits of site connections.
    pub site_connections: SiteConnectionLimits,
    /// How long a stopping node keeps serving while it reports that it is not ready, so that load balancers notice
    /// before it is gone.
    pub drain: Duration,
    pub timing: RaftTiming,
    /// Without a choice the log is in the journal.
    pub engine: Option<StorageEngine>,
    /// What this node does about other nodes by itself while it leads.
    pub voters: VoterPolicy,
    pub log: LogSettings,
    /// A collector that also receives the log and traces.
    pub otlp: Option<OtlpSettings>,
    /// DNS servers that know the domains, if the host's own do not.
    pub name_servers: Vec<SocketAddr>,
    /// The AD site of this host.
    pub directory_site: Option<AdSite>,
    /// The commands that custom activities may run on this host.
    pub commands: BTreeMap<Identifier, AllowedCommand>,
    /// The file of the demo's embedded directory.
    pub demo_directory: Option<PathBuf>,
    /// Where to write the status file of the replaced product, for scripts that read it.
    pub local_storage: Option<PathBuf>,
    /// For drills only: how far this node's clock is set wrong, in milliseconds.
    pub drill_clock_offset_ms: i64,
}

impl NodeConfig {
    /// The settings with which `init` and `join` start.
    #[must_use]
    pub fn new(
        data: DataDir,
        name: String,
        cluster: HostPort,
        site: HostPort,
        site_url: Option<SiteUrl>,
    ) -> Self {
        let default_url = SiteUrl::from(&advertised_address(&site, &cluster));
        Self {
            data,
            name,
            cluster_address: cluster,
            cluster_listen: None,
            initial_zone: None,
            site_address: site,
            site_url: site_url.unwrap_or(default_url),
            site_certificate: None,
            trusted_proxies: Vec::new(),
            plain_address: None,
            proxy_protocol_from: Vec::new(),
            served_sites: ServedSite::ALL.into(),
            proxy: None,
            site_locales: None,
            breached_passwords: None,
            site_connections: SiteConnectionLimits::default(),
            drain: DEFAULT_DRAIN,
            timing: RaftTiming::default(),
            engine: None,
            voters: VoterPolicy::default(),
            log: LogSettings::default(),
            otlp: None,
            name_servers: Vec::new(),
            directory_site: None,
            commands: BTreeMap::new(),
            demo_directory: None,
            local_storage: None,
            drill_clock_offset_ms: 0,
        }
    }

    /// The URL at which browsers reach this node without a load balancer.
    pub(crate) fn direct_url(&self) -> SiteUrl {
        SiteUrl::from(&advertised_address(&self.site_address, &self.cluster_address))
    }
}

/// The address at which others reach the node. It may listen on all addresses of the host, and nobody can connect to
/// such a wildcard address.
fn advertised_address(listen: &HostPort, cluster: &HostPort) -> HostPort {
    let is_wildcard = listen.ip().is_some_and(|ip| ip.is_unspecified());
    let parts = cluster.as_str().rsplit_once(':').zip(listen.as_str().rsplit_once(':'));
    let advertised = parts
        .filter(|_| is_wildcard)
        .and_then(|((host, _), (_, port))| format!("{host}:{port}").parse().ok());
    advertised.unwrap_or_else(|| listen.clone())
}

/// A certificate and its key for browsers. Both may be the same PKCS#12 file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SiteCertificate {
    /// The certificate, followed by its intermediate certificates.
    pub certificate: PathBuf,
    /// The private key, with mode 0600.
    pub key: PathBuf,
    /// The password of a PKCS#12 file, with mode 0600.
    pub key_password_file: Option<PathBuf>,
}

/// A program that custom activities may run on this host.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AllowedCommand {
    /// The absolute path.
    pub program: PathBuf,
    /// Arguments that are always passed.
    pub arguments: Vec<String>,
}

/// Limits for concurrent connections to the HTTPS port.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SiteConnectionLimits {
    /// In total. Further connections have to wait.
    pub total: usize,
    /// For one address that is not a trusted proxy. Also the limit of concurrent requests of one client behind a
    /// trusted proxy.
    pub per_source: usize,
}

impl Default for SiteConnectionLimits {
    fn default() -> Self {
        Self { total: 4096, per_source: 512 }
    }
}

/// Raft timing. A leader sends heartbeats. A voter that receives none for the election time starts an election.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RaftTiming {
    /// The time between heartbeats.
    pub heartbeat: Duration,
    /// The shortest time without a leader before an election.
    pub election_min: Duration,
    /// The longest such time.
    pub election_max: Duration,
}

impl Default for RaftTiming {
    fn default() -> Self {
        Self {
            heartbeat: Duration::from_millis(150),
            election_min: Duration::from_millis(500),
            election_max: Duration::from_millis(1000),
        }
    }
}

/// What a leader does about other nodes by itself. Each leader uses its own settings, so all nodes should have the
/// same ones.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct VoterPolicy {
    /// How long a new node must keep up with the leader before it gets its vote.
    pub stabilisation: Duration,
    /// A voter that is silent for this long is removed. Without a value, none is removed.
    pub dead_voter_after: Option<Duration>,
    /// The same for a node without a vote.
    pub dead_learner_after: Option<Duration>,
    /// The fewest voters that a removal for silence may leave.
    pub min_voters: usize,
}

impl Default for VoterPolicy {
    fn default() -> Self {
        Self {
            stabilisation: Duration::from_secs(2),
            dead_voter_after: None,
            dead_learner_after: None,
            min_voters: 3,
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LogSettings {
    pub format: LogFormat,
    /// A `tracing` filter such as `info,openraft=error`. The realm's own rules take precedence.
    pub filter: String,
    /// Files to write to instead of standard error.
    pub file: Option<LogFileSettings>,
}

impl Default for LogSettings {
    fn default() -> Self {
        Self { format: LogFormat::Text, filter: "info,openraft=error".to_owned(), file: None }
    }
}

/// Where the log is written, and its size limit: `max_bytes` in each of `keep + 1` files.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LogFileSettings {
    /// The current file. Older ones have `.1`, `.2`, … after their name.
    pub path: PathBuf,
    /// The size limit of each file in bytes.
    pub max_bytes: u64,
    /// How many older files are kept.
    pub max_old_files: usize,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LogFormat {
    Text,
    /// One JSON object on each line.
    Json,
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::path::Path;

    #[test]
    fn a_node_that_listens_everywhere_is_reached_at_the_host_that_its_peers_know() {
        let url = |cluster: &str, site: &str| {
            let data = DataDir::new(Path::new("d"));
            let config =
                NodeConfig::new(data, "n".to_owned(), cluster.parse().unwrap(), site.parse().unwrap(), None);
            config.site_url.to_string()
        };
        assert_eq!(url("n1.corp.example:7400", "0.0.0.0:8443"), "https://n1.corp.example:8443");
        assert_eq!(url("[fd00::1]:7400", "[::]:8443"), "https://[fd00::1]:8443");
        assert_eq!(url("n1.corp.example:7400", "10.0.0.1:443"), "https://10.0.0.1:443");
    }
}
