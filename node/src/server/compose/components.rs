//! Builds the routes and the leader's duties of a node from its parts, by its role.

use super::leader_tasks::LeaderTasks;
use crate::background::backup::{BackupScheduler, RealmBackups, key_routes};
use crate::background::controllers::{ControllerMonitor, SharedBreachList};
use crate::background::directory_probe::DirectoryProber;
use crate::background::email::{EmailSender, ServicesWithMail, SmtpTransport};
use crate::background::epoch_watch::EpochWatcher;
use crate::background::extensions::{NoExtensions, NodeExtensions};
use crate::background::history::NodeHistory;
use crate::background::mirror_monitor::MonitoredMirror;
use crate::background::position_keeper::DirectoryPlaces;
use crate::background::service_probe::ServiceProbe;
use crate::background::webhooks::{WebhookSender, WebhookTiming};
use crate::breaches::BreachFile;
use crate::config::{NodeConfig, ServedSite};
use crate::host::env::NodeEnv;
use crate::http::services::NetworkServices;
use crate::keys::certifier::RealmCertifier;
use crate::keys::key_admin::NodeKeyAdmin;
use crate::keys::keyring::Keyring;
use crate::keys::node_keys::KeyFolder;
use crate::keys::renewal::CertificateRenewer;
use crate::keys::rotation::KeyRotation;
use crate::realm::admission::RealmAdmission;
use crate::realm::bundles::RealmBundles;
use crate::realm::directories::{NoDirectories, RealmDirectories};
use crate::realm::epoch_mark::EpochMark;
use crate::realm::gateway::{FailoverService, GatewayClient, GatewayServer};
use crate::realm::test_copy::{self, ReadOnlyDirectories};
use crate::telemetry::health::{self, HealthChecker};
use crate::telemetry::instrumented::directories::InstrumentedDirectories;
use crate::telemetry::metrics::Metrics;
use crate::telemetry::metrics::gauges::ScrapeContext;
use crate::telemetry::monitoring::{self, MonitoringState};
use axum::Router;
use axum::extract::Request;
use axum::middleware::{Next, from_fn};
use axum::response::Response;
use http::{HeaderValue, Method, header};
use passquorum_ad_sync::DnsResolver;
use passquorum_ad_sync::mirror::{MirrorStatus, MirrorTask, MirrorTiming};
use passquorum_domain::ports::history::{History, NoHistory};
use passquorum_domain::ports::history_admin::HistoryAdmin;
use passquorum_domain::ports::{BreachList, Consensus, DirectoryProvider, ExtensionRunner, MembershipAdmin};
use passquorum_raft::Cluster;
use passquorum_sites::api::dmz;
use passquorum_sites::{FloorGate, Locales, Ports, SiteSettings, Sites};
use passquorum_sites_engine::census::logon_names::CensusNames;
use std::sync::Arc;
use tokio::sync::watch;

/// The parts that the sites need.
pub(super) struct NodeComponents<'a> {
    pub(super) config: &'a NodeConfig,
    pub(super) cluster: &'a Arc<Cluster>,
    /// The same, with metrics and traces.
    pub(super) consensus: &'a Arc<dyn Consensus>,
    pub(super) metrics: &'a Arc<Metrics>,
    pub(super) keyring: &'a Arc<Keyring>,
    pub(super) certifier: &'a Arc<RealmCertifier>,
    pub(super) renewal: &'a Arc<CertificateRenewer>,
    pub(super) key_rotation: &'a Arc<KeyRotation>,
    pub(super) env: &'a NodeEnv,
    pub(super) locales: &'a Locales,
    pub(super) breaches: &'a Arc<dyn BreachList>,
    pub(super) extensions: &'a Arc<NodeExtensions>,
}

/// The routes of the node's port and of its local socket.
pub(super) struct NodeRouters {
    pub(super) health: Arc<HealthChecker>,
    pub(super) public: (Router, Option<FloorGate>),
    pub(super) local: (Router, Option<FloorGate>),
}

impl NodeComponents<'_> {
    fn ports(
        &self,
        directories: Arc<dyn DirectoryProvider>,
        extensions: Arc<dyn ExtensionRunner>,
        history: Arc<impl History + HistoryAdmin + 'static>,
        backups: Arc<RealmBackups>,
    ) -> Ports {
        let env = self.env;
        let is_test_copy = self.config.data.is_test_copy();
        let directories: Arc<dyn DirectoryProvider> =
            if is_test_copy { Arc::new(ReadOnlyDirectories::new(directories)) } else { directories };
        let ports = Ports {
            listings: Default::default(),
            consensus: Arc::clone(self.consensus),
            directories: Arc::new(InstrumentedDirectories {
                inner: directories,
                metrics: Arc::clone(self.metrics),
            }),
            vault: Arc::clone(self.keyring) as _,
            clock: Arc::clone(&env.clock),
            entropy: Arc::clone(&env.entropy),
            services: Arc::new(ServicesWithMail {
                network: self.services(),
                host: self.greeting_host(),
                keyring: Arc::clone(self.keyring),
            }),
            history: Arc::clone(&history) as _,
            history_admin: history,
            membership: Arc::clone(self.cluster) as Arc<dyn MembershipAdmin>,
            admission: Arc::new(RealmAdmission {
                consensus: Arc::clone(self.consensus),
                keyring: Arc::clone(self.keyring),
                certifier: Arc::clone(self.certifier),
                learners: Arc::clone(self.cluster) as _,
                clock: Arc::clone(&env.clock),
                entropy: Arc::clone(&env.entropy),
            }),
            backups,
            key_admin: Arc::new(NodeKeyAdmin {
                renewal: Arc::clone(self.renewal),
                keys: Arc::clone(self.key_rotation),
                entropy: Arc::clone(&env.entropy),
            }),
            upgrades: Arc::clone(self.cluster) as _,
            breaches: Arc::clone(self.breaches),
            extensions,
            bundles: Arc::new(RealmBundles {
                consensus: Arc::clone(self.consensus),
                certifier: Arc::clone(self.certifier),
            }),
        };
        if is_test_copy { test_copy::confine(ports) } else { ports }
    }

    fn backups(&self) -> RealmBackups {
        RealmBackups::new(
            Arc::clone(self.cluster),
            Arc::clone(self.keyring),
            Arc::clone(&self.env.clock),
            Arc::clone(&self.env.entropy),
            self.config.data.path().to_owned(),
        )
    }

    fn services(&self) -> NetworkServices {
        NetworkServices { proxy: self.config.proxy.clone() }
    }

    fn site_settings(&self) -> SiteSettings {
        let mut settings = SiteSettings::new(self.config.name.clone());
        settings.locales = self.locales.clone();
        settings.trusted_proxies = self.config.trusted_proxies.clone();
        settings.requests_per_source = self.config.site_connections.per_source;
        settings.has_site_certificate = self.config.site_certificate.is_some();
        let port = self.config.site_address.as_str().rsplit(':').next().and_then(|port| port.parse().ok());
        settings.site_port = port.unwrap_or(settings.site_port);
        settings.manual = self.env.manual;
        settings
    }

    fn monitoring_state(&self, health: &Arc<HealthChecker>) -> MonitoringState {
        let context = ScrapeContext { data: self.config.data.clone(), started_at: self.env.clock.now() };
        MonitoringState { health: Arc::clone(health), metrics: Arc::clone(self.metrics), context }
    }

    /// For a node that holds the realm key: all sites, the API, and the leader's duties.
    pub(super) fn build_internal(
        &self,
        health: Arc<HealthChecker>,
        status_senders: [watch::Sender<MirrorStatus>; 2],
    ) -> (NodeRouters, LeaderTasks) {
        let [status, points_status] = status_senders;
        let cluster = self.cluster;
        let resolver = match self.config.name_servers.as_slice() {
            [] => DnsResolver::from_system(),
            servers => DnsResolver::from_servers(servers),
        };
        let directories = Arc::new(RealmDirectories::new(
            Arc::clone(cluster) as _,
            Arc::clone(self.keyring) as _,
            self.config.demo_directory.clone(),
            resolver.with_site(self.config.directory_site.clone()),
        ));
        let prober = DirectoryProber::new(
            Arc::clone(&directories),
            &self.config.data,
            self.config.drill_clock_offset_ms,
        );
        let local = crate::realm::controller_check::router(Arc::clone(&directories));
        let mirror = MirrorTask {
            node: cluster.node_id(),
            leadership: cluster.leadership(),
            states: cluster.states(),
            reads: Arc::clone(cluster) as _,
            containers: Arc::clone(&directories) as _,
            timing: MirrorTiming::default(),
            clock: Arc::clone(&self.env.clock),
            status,
            points_status,
        };
        let epoch_watcher = EpochWatcher {
            cluster: Arc::clone(cluster),
            directories: Arc::clone(&directories),
            own_mark: EpochMark::load(&self.config.data.store_dir()),
        };
        let position_places = DirectoryPlaces {
            consensus: Arc::clone(cluster) as _,
            directories: Arc::clone(&directories),
            certifier: Arc::clone(self.certifier),
        };
        let controllers = self.controller_monitor(Arc::clone(&directories));
        let vault = Arc::clone(self.keyring);
        let clock = Arc::clone(&self.env.clock);
        let history = NodeHistory::new(Arc::clone(cluster), vault, clock, &self.config.data);
        let keys = KeyFolder { path: self.config.data.keys_dir(), protection: self.env.protection.clone() };
        let backups =
            Arc::new(self.backups().with_history(Arc::clone(&history)).with_key_folder(keys.clone()));
        let extensions = Arc::clone(self.extensions);
        let ports = self.ports(directories, extensions, Arc::clone(&history), Arc::clone(&backups));
        let backup_scheduler = BackupScheduler {
            ports: ports.clone(),
            source: backups,
            extensions: Arc::clone(self.extensions),
            data_dir: self.config.data.path().to_owned(),
        };
        let local = local.merge(crate::realm::rollback::router(ports.clone()));
        let local = local.merge(key_routes::router(ports.clone(), keys));
        let mirror = MonitoredMirror::new(mirror, Arc::clone(cluster), ports.clone());
        let webhook_sender = self.webhook_sender(&ports, Arc::clone(&history));
        let service_probe = ServiceProbe {
            ports: ports.clone(),
            leadership: cluster.leadership(),
            keyring: Arc::clone(self.keyring),
        };
        let notice_ports = ports.clone();
        let gate = FloorGate::new(ports.clone(), self.site_settings());
        let sites = Sites::new(ports, self.site_settings());
        let clock = Arc::clone(&self.env.clock);
        let engine = sites.self_service();
        let failover = Arc::new(FailoverService { cluster: Arc::clone(cluster), engine });
        let sites = sites.with_self_service(Arc::clone(&failover) as _);
        let gateway_health = Arc::clone(&health);
        let can_serve = move || gateway_health.accepts_forwarded_steps();
        cluster.open_gateway(Arc::new(GatewayServer::new(failover, can_serve, clock, cluster.refusals())));
        let daily = sites.daily_tasks(cluster.leadership(), Arc::clone(cluster) as _);
        let router = |served_sites: &[ServedSite]| {
            let monitoring = monitoring::router(self.monitoring_state(&health));
            sites
                .router_with_monitoring(served_sites, monitoring)
                .merge(health::probe_router(Arc::clone(&health)))
        };
        cluster.board().set_lacks_self_service(!self.config.served_sites.contains(&ServedSite::SelfService));
        let all = router(&ServedSite::ALL);
        let public = if self.config.served_sites == ServedSite::ALL {
            all.clone()
        } else {
            router(&self.config.served_sites)
        };
        let leader_tasks = LeaderTasks {
            epoch_watcher,
            position_places,
            mirror,
            daily,
            prober,
            backup_scheduler,
            rehearser: sites.rehearser(),
            notice_ports,
            data: self.config.data.clone(),
            email_sender: self.email_sender(),
            webhook_sender,
            service_probe,
            controllers,
            history,
        };
        (
            NodeRouters {
                health,
                public: (public, Some(gate.clone())),
                local: (all.merge(local), Some(gate)),
            },
            leader_tasks,
        )
    }

    /// For a DMZ node: the Self-Service site, whose work the voters do, and the health checks. Only the
    /// host's operator can read its status. Monitors can read its metrics.
    pub(super) fn build_dmz(&self, health: Arc<HealthChecker>) -> NodeRouters {
        let ports = self.ports(
            Arc::new(NoDirectories),
            Arc::new(NoExtensions),
            Arc::new(NoHistory),
            Arc::new(self.backups()),
        );
        let gateway = Arc::new(GatewayClient(Arc::clone(self.cluster)));
        let local = monitoring::router(self.monitoring_state(&health))
            .merge(health::probe_router(Arc::clone(&health)))
            .merge(dmz::renewal_router(&ports))
            .merge(passquorum_sites::dmz_api_router(&ports));
        let metrics = monitoring::metrics_router(self.monitoring_state(&health));
        let mut public =
            health::probe_router(Arc::clone(&health)).merge(dmz::restrict_to_monitors(metrics, &ports));
        let mut gate = None;
        if self.config.served_sites.contains(&ServedSite::SelfService) {
            gate = Some(FloorGate::new(ports.clone(), self.site_settings()));
            let site = passquorum_sites::dmz_router(ports, self.site_settings(), gateway);
            public = site.layer(from_fn(close_after_post)).merge(public);
        }
        NodeRouters { health, public: (public, gate), local: (local, None) }
    }
}

/// Closes the connection after a form, so that the buffers that held it are freed and overwritten.
async fn close_after_post(request: Request, next: Next) -> Response {
    let is_form = request.method() == Method::POST;
    let mut response = next.run(request).await;
    if is_form {
        response.headers_mut().insert(header::CONNECTION, HeaderValue::from_static("close"));
    }
    response
}

impl NodeComponents<'_> {
    fn greeting_host(&self) -> String {
        let site = self.config.site_url.as_str().parse::<http::Uri>().ok();
        site.as_ref().and_then(http::Uri::host).unwrap_or("localhost").to_owned()
    }

    fn email_sender(&self) -> EmailSender {
        let cluster = self.cluster;
        let env = self.env;
        EmailSender {
            node: cluster.node_id(),
            leadership: cluster.leadership(),
            states: cluster.states(),
            reads: Arc::clone(cluster) as _,
            consensus: Arc::clone(self.consensus),
            keyring: Arc::clone(self.keyring),
            clock: Arc::clone(&env.clock),
            entropy: Arc::clone(&env.entropy),
            transport: Arc::new(SmtpTransport::new(self.greeting_host(), self.services())),
        }
    }

    fn controller_monitor(&self, directories: Arc<RealmDirectories>) -> ControllerMonitor {
        let cluster = self.cluster;
        let env = self.env;
        ControllerMonitor {
            node: cluster.node_id(),
            leadership: cluster.leadership(),
            states: cluster.states(),
            reads: Arc::clone(cluster) as _,
            consensus: Arc::clone(self.consensus),
            directories,
            certifier: Arc::clone(self.certifier),
            breaches: SharedBreachList::new(self.config.breached_passwords.clone().map(BreachFile)),
            clock: Arc::clone(&env.clock),
            entropy: Arc::clone(&env.entropy),
        }
    }

    fn webhook_sender(&self, ports: &Ports, history: Arc<NodeHistory>) -> WebhookSender {
        let cluster = self.cluster;
        let env = self.env;
        WebhookSender {
            node: cluster.node_id(),
            leadership: cluster.leadership(),
            states: cluster.states(),
            reads: Arc::clone(cluster) as _,
            consensus: Arc::clone(self.consensus),
            keyring: Arc::clone(self.keyring),
            clock: Arc::clone(&env.clock),
            entropy: Arc::clone(&env.entropy),
            names: Arc::new(CensusNames::new(ports.clone())),
            history,
            services: self.services(),
            timing: WebhookTiming::default(),
        }
    }
}
