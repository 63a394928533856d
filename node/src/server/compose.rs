//! Connects all parts of a node, in this order: storage → cluster → key ring → admission and directories → sites, API
//! and health → listeners and the leader's duties. What a node serves depends on its role: see `NodeComponents::build_internal` and
//! `NodeComponents::build_dmz`.

mod components;
mod leader_tasks;
mod member;
mod middleware;

pub use member::start_cluster;

use crate::background::extensions::NodeExtensions;
use crate::background::file_check::FileChecker;
use crate::background::{handover, readiness_probe};
use crate::breaches::BreachFile;
use crate::config::NodeConfig;
use crate::host::data_dir::DataDir;
use crate::host::env::NodeEnv;
use crate::host::pid_file::{PidFile, PidFileError};
use crate::host::shutdown::{self, ShutdownTrigger};
use crate::http::connection_limiter::ConnectionLimiter;
use crate::http::listener::PortProtocol;
use crate::http::{admin_socket, listener};
use crate::keys::certifier::RealmCertifier;
use crate::keys::keyring::Keyring;
use crate::keys::node_keys::{KeyFolder, KeysError, NodeKeys};
use crate::keys::renewal::{CertificateRenewer, RenewalPlan};
use crate::keys::rotation::{KeyReceiver, KeyRotation};
use crate::keys::site_tls::{SiteTls, SiteTlsError};
use crate::realm::admission::LearnerMembership;
use crate::realm::test_copy;
use crate::server::local_storage;
use crate::server::systemd::{self, ProgressProbe};
use crate::telemetry::audit_log;
use crate::telemetry::health::HealthChecker;
use crate::telemetry::instrumented::consensus::InstrumentedConsensus;
use crate::telemetry::log::LogControl;
use crate::telemetry::metrics::Metrics;
use arc_swap::ArcSwap;

use components::{NodeComponents, NodeRouters};
use leader_tasks::Duties;
use passquorum_ad_sync::mirror::MirrorStatus;
use passquorum_async_methods::async_methods;
use passquorum_domain::ports::{BreachList, Consensus, MembershipError, NoBreachList};
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::feature_level::RealmTooOldError;
use passquorum_domain::types::ids::NodeId;
use passquorum_raft::{Cluster, PeerTls, format_with_code, storage_code};
use passquorum_sites::{LocaleError, Locales, mount_under_prefix};
use passquorum_storage::StoreError;
use std::io;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::{Mutex, watch};
use tokio::task::JoinSet;

/// Why a node did not start.
#[derive(Debug, thiserror::Error)]
pub enum StartError {
    #[error(transparent)]
    Claim(#[from] PidFileError),
    #[error(transparent)]
    Keys(#[from] KeysError),
    #[error("{}", format_with_code(.0))]
    Storage(#[from] StoreError),
    #[error(transparent)]
    PeerTls(#[from] passquorum_raft::PeerTlsError),
    #[error(transparent)]
    Cluster(#[from] passquorum_raft::ClusterStartError),
    /// The realm is older than the first release.
    #[error(transparent)]
    TooOld(#[from] RealmTooOldError),
    #[error(transparent)]
    Listen(#[from] listener::ListenError),
    #[error(transparent)]
    SiteTls(#[from] SiteTlsError),
    /// The operator's own texts for the pages.
    #[error("site.locales: {0}")]
    Locales(#[from] LocaleError),
    #[error(transparent)]
    Socket(#[from] admin_socket::SocketError),
}

impl StartError {
    #[must_use]
    pub fn is_temporary(&self) -> bool {
        match self {
            Self::Storage(error) | Self::Cluster(passquorum_raft::ClusterStartError::Storage(error)) => {
                storage_code(error) == Some(ErrorCode::DiskFailed)
            }
            _ => false,
        }
    }
}

pub struct Node {
    pub(crate) data: DataDir,
    pub(crate) cluster: Arc<Cluster>,
    pub(crate) health: Arc<HealthChecker>,
    pub(crate) shutdown: ShutdownTrigger,
    pub(crate) drain: Duration,
    /// The public half of the key in `keys/wrap.key`.
    pub(crate) wrap_key: [u8; 32],
    pub(crate) extensions: Arc<NodeExtensions>,
    pub(crate) tasks: JoinSet<&'static str>,
    pub(crate) _pid_file: PidFile,
}

impl Node {
    /// Starts a node that `init` or `join` has created. Returns as soon as the node listens. The node is ready once
    /// it knows a leader and has received the realm key through the log.
    ///
    /// # Errors
    /// Returns [`StartError`]. Nothing keeps running then.
    pub async fn start(config: NodeConfig, env: NodeEnv) -> Result<Self, StartError> {
        let pid_file = PidFile::acquire(&config.data.pid_file())?;
        let locales = config
            .site_locales
            .as_deref()
            .map_or_else(|| Ok(Locales::built_in()), Locales::with_directory)?;
        let key_folder = KeyFolder { path: config.data.keys_dir(), protection: env.protection.clone() };
        let keys = NodeKeys::load(&key_folder)?;
        let identity = keys.tls.identity;
        let chain = keys.tls.chain(&keys.ca_certificate);
        let site_tls = SiteTls::open(&chain, &keys.tls.key, config.site_certificate.as_ref())?;
        let tls = site_tls.server_config()?;
        let peer_tls = peer_tls(&keys)?;
        let site_listener = listener::bind(config.site_address.as_str()).await?;
        let plain_listener = match &config.plain_address {
            Some(address) => Some(listener::bind(address.as_str()).await?),
            None => None,
        };
        let socket = admin_socket::bind(&config.data.socket_path())?;

        let cluster = start_cluster(&config, Arc::clone(&peer_tls), &env).await?;
        listener::warn_if_loopback(&config).await;
        let metrics = Arc::new(Metrics::default());
        let consensus: Arc<dyn Consensus> = Arc::new(InstrumentedConsensus {
            inner: Arc::clone(&cluster) as _,
            metrics: Arc::clone(&metrics),
        });
        let keyring = Arc::new(Keyring::empty(Arc::clone(&env.entropy)));
        let certifier = Arc::new(RealmCertifier {
            keyring: Arc::clone(&keyring),
            clock: Arc::clone(&env.clock),
            entropy: Arc::clone(&env.entropy),
        });
        cluster.set_certificate_signer(Arc::clone(&certifier) as _);
        let renewal = Arc::new(CertificateRenewer {
            folder: key_folder,
            trust: ArcSwap::from_pointee(keys.trust),
            source: Arc::clone(&cluster) as _,
            peers: peer_tls,
            site: Arc::clone(&site_tls),
            clock: Arc::clone(&env.clock),
            plan: Mutex::new(RenewalPlan::new(keys.tls.validity, env.entropy.as_ref())),
            saved_pair: ArcSwap::from_pointee(keys.tls),
        });
        let key_rotation = Arc::new(KeyRotation {
            consensus: Arc::clone(&cluster) as _,
            keyring: Arc::clone(&keyring),
            clock: Arc::clone(&env.clock),
            entropy: Arc::clone(&env.entropy),
        });
        let (mirror_tx, mirror_rx) = watch::channel(MirrorStatus::Waiting);
        let (points_tx, points_rx) = watch::channel(MirrorStatus::Waiting);
        let health = HealthChecker::new(
            Arc::clone(&cluster) as _,
            Arc::clone(&keyring),
            identity.role,
            [mirror_rx, points_rx],
            cluster.refusals(),
            site_tls,
        );
        let breaches = open_breach_list(&config);
        let is_test_copy = config.data.is_test_copy();
        let mut commands = config.commands.clone();
        if is_test_copy {
            commands.clear();
            consensus.board().set("test_copy", vec![test_copy::finding()]);
        }
        let extensions = Arc::new(NodeExtensions::for_current_exe(commands));
        let components = NodeComponents {
            config: &config,
            cluster: &cluster,
            consensus: &consensus,
            metrics: &metrics,
            keyring: &keyring,
            certifier: &certifier,
            renewal: &renewal,
            key_rotation: &key_rotation,
            env: &env,
            locales: &locales,
            breaches: &breaches,
            extensions: &extensions,
        };
        let (routers, leader_tasks) = match identity.role {
            NodeRole::DmzLearner => (
                components.build_dmz(Arc::new(health.with_connected_voters(cluster.connected_voters()))),
                None,
            ),
            NodeRole::Voter | NodeRole::SiteLearner => {
                let (routers, leader_tasks) = components.build_internal(
                    Arc::new(health.with_breach_list(Arc::clone(&breaches))),
                    [mirror_tx, points_tx],
                );
                (routers, Some(leader_tasks))
            }
        };
        let NodeRouters { health, public, local } = routers;
        let trusted = config.trusted_proxies.clone();
        for problem in trusted.iter().filter_map(|network| network.host_bits_warning()) {
            tracing::warn!(problem, "site.trusted_proxies may trust more hosts than intended");
        }
        let limiter = ConnectionLimiter::new(config.site_connections, trusted, cluster.refusals());
        let wrap = |(router, gate)| {
            let (metrics, balancers) = (Arc::clone(&metrics), Arc::clone(&limiter.balancers));
            middleware::PortMiddleware { metrics, refusals: cluster.refusals(), balancers, gate }.wrap(router)
        };
        let (public, local) = (mount_under_prefix(wrap(public), &config.site_url), wrap(local));

        let (shutdown, stop) = shutdown::channel();
        let mut tasks = JoinSet::new();
        let wrap_key = keys.wrap.public_key().to_bytes();
        let files = FileChecker {
            consensus: Arc::clone(&cluster) as _,
            data: config.data.clone(),
            key_folder: renewal.folder.clone(),
            wrap_key,
        };
        spawn_named(&mut tasks, "the check of files", run_until_stopped(files.run(), stop.clone()));
        let probe = readiness_probe::run(Arc::clone(&cluster), config.data.store_dir());
        spawn_named(&mut tasks, "the readiness probe", run_until_stopped(probe, stop.clone()));
        let scrub = Arc::clone(&cluster).scrub_snapshots();
        spawn_named(&mut tasks, "the check of snapshots", run_until_stopped(scrub, stop.clone()));
        if identity.role.holds_keys() {
            let task = handover::run(Arc::clone(&cluster));
            spawn_named(&mut tasks, "the handover", run_until_stopped(task, stop.clone()));
        }
        let way_in = Arc::clone(&limiter.balancers).run(Arc::clone(&consensus));
        spawn_named(&mut tasks, "the load balancers", run_until_stopped(way_in, stop.clone()));
        if let Some(plain) = plain_listener {
            let server =
                listener::serve(plain, limiter.clone(), PortProtocol::Plain, public.clone(), stop.clone());
            spawn_named(&mut tasks, "the HTTP listener", server);
        }
        let tls = PortProtocol::Tls { config: tls, proxy_protocol_from: config.proxy_protocol_from.into() };
        spawn_named(
            &mut tasks,
            "the HTTPS listener",
            listener::serve(site_listener, limiter, tls, public, stop.clone()),
        );
        spawn_named(&mut tasks, "the local socket", admin_socket::serve(socket, local, stop.clone()));
        spawn_named(&mut tasks, "the metrics", run_metrics_upkeep(metrics, stop.clone()));
        let collector = Arc::clone(&health).run_collector();
        spawn_named(&mut tasks, "the findings", run_until_stopped(collector, stop.clone()));
        let exchange = {
            let cluster = Arc::clone(&cluster);
            async move { cluster.exchange_health().await }
        };
        spawn_named(&mut tasks, "the exchange of findings", run_until_stopped(exchange, stop.clone()));
        let upgrade = {
            let cluster = Arc::clone(&cluster);
            async move { cluster.follow_upgrade().await }
        };
        spawn_named(&mut tasks, "the upgrade", run_until_stopped(upgrade, stop.clone()));
        if let Some(path) = config.local_storage {
            let consensus = Arc::clone(&cluster) as _;
            let writer = local_storage::keep_updated(path, config.name.clone(), consensus, stop.clone());
            spawn_named(&mut tasks, "Local.storage", writer);
        }
        if let Some(leader_tasks) = leader_tasks {
            let mut duties = Duties { tasks: &mut tasks, states: cluster.states(), stop: &stop };
            if is_test_copy {
                // The other duties act outside the node.
                duties.spawn("the history", leader_tasks.history.run());
            } else {
                leader_tasks.spawn(&mut duties);
            }
            duties.spawn("the rotation of keys", Arc::clone(&key_rotation).run(cluster.leadership()));
            let key_receiver = KeyReceiver { realm: identity.realm, wrap_key: keys.wrap, keyring };
            let key_receiver = key_receiver.run(key_rotation, cluster.states(), stop.clone());
            spawn_named(&mut tasks, "the key ring", key_receiver);
        }
        spawn_named(&mut tasks, "the certificates", renewal.run(env.entropy, stop));
        let site = config.site_url.as_str();
        let peers = config.cluster_address.as_str();
        tracing::info!(node = %identity.node, role = %identity.role, site, peers, "the node is running");
        let drain = config.drain;
        Ok(Self {
            data: config.data,
            wrap_key,
            cluster,
            health,
            shutdown,
            drain,
            extensions,
            tasks,
            _pid_file: pid_file,
        })
    }

    /// Applies the realm's logging rules, and logs the audit.
    pub fn attach_logging(&mut self, log: LogControl) {
        let follow =
            log.follow_rules(self.cluster.node_id(), self.cluster.states(), self.shutdown.subscribe());
        spawn_named(&mut self.tasks, "the log", follow);
        let records =
            audit_log::follow(self.cluster.node_id(), self.cluster.states(), self.shutdown.subscribe());
        spawn_named(&mut self.tasks, "the audit's log", records);
    }

    /// Reports the node's status to systemd, if systemd started this process.
    ///
    /// # Errors
    /// systemd's socket cannot be reached.
    pub fn start_systemd_notifier(&mut self) -> io::Result<()> {
        if !systemd::notify_ready()? {
            return Ok(());
        }
        let health = Arc::clone(&self.health);
        let probe = ProgressProbe::new(Arc::clone(&self.cluster));
        let task = systemd::run_notifier(
            systemd::notify,
            sd_notify::watchdog_enabled(),
            health,
            probe,
            self.shutdown.subscribe(),
        );
        spawn_named(&mut self.tasks, "systemd's watch", task);
        Ok(())
    }
}

/// TLS between nodes with this node's keys.
pub fn peer_tls(keys: &NodeKeys) -> Result<Arc<PeerTls>, StartError> {
    let identity = keys.tls.identity;
    let chain = keys.tls.chain(&keys.ca_certificate);
    let tls = PeerTls::new(&chain, &keys.tls.key, &keys.trust.bundle(), identity.realm, identity.epoch)?;
    Ok(Arc::new(tls))
}

/// Opens the configured list of breached passwords. The node starts even if the list cannot be used, because the
/// realm needs its vote. Policies that require the list then accept no new password on this node.
fn open_breach_list(config: &NodeConfig) -> Arc<dyn BreachList> {
    let Some(path) = &config.breached_passwords else { return Arc::new(NoBreachList) };
    let list = BreachFile(path.clone());
    match list.count_entries() {
        Ok(count) => tracing::info!(known = count, "loaded the list of breached passwords"),
        Err(error) => {
            tracing::error!(
                %error,
                "cannot use the list of breached passwords; policies that require it accept no new password"
            )
        }
    }
    Arc::new(list)
}

/// Starts a task whose result is its name.
fn spawn_named(
    tasks: &mut JoinSet<&'static str>,
    name: &'static str,
    task: impl Future<Output = ()> + Send + 'static,
) {
    passquorum_spawn::spawn_in(tasks, async move {
        task.await;
        name
    });
}

/// Runs a leader's duty until the signal to stop, which cancels it.
async fn run_until_stopped(task: impl Future<Output = ()>, mut stop: shutdown::ShutdownSignal) {
    tokio::select! {
        biased;
        () = stop.stopped() => {}
        () = task => stop.stopped().await,
    }
}

/// Maintains the metrics until the signal to stop.
async fn run_metrics_upkeep(metrics: Arc<Metrics>, mut stop: shutdown::ShutdownSignal) {
    tokio::select! {
        () = stop.stopped() => {}
        () = metrics.run_upkeep() => {}
    }
}

#[async_methods]
impl LearnerMembership for Cluster {
    async fn add_learner(&self, node: NodeId, cluster_address: &str) -> Result<(), MembershipError> {
        Self::add_learner(self, node, cluster_address).await
    }
}
