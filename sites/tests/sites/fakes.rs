//! Ports without a cluster or a domain: a consensus of one that applies commands to a real state, a directory in
//! memory, and a vault with a fixed key. Each can be told to fail.

#![expect(clippy::unwrap_used, clippy::indexing_slicing, reason = "a fake that is wrong must stop the test")]

// Named by path, so that the preview finds them too.
#[path = "fakes/bundles.rs"]
mod bundles;
#[path = "fakes/consensus.rs"]
mod consensus;
#[path = "fakes/directories.rs"]
mod directories;
#[path = "fakes/directory.rs"]
mod directory;
#[path = "fakes/extensions.rs"]
mod extensions;
#[path = "fakes/history.rs"]
mod history;
#[path = "fakes/host.rs"]
mod host;
#[path = "fakes/legacy_objects.rs"]
mod legacy_objects;
#[path = "fakes/realm.rs"]
mod realm;
#[path = "fakes/services.rs"]
mod services;
#[path = "fakes/verbs.rs"]
mod verbs;

pub(crate) use bundles::signed;
pub(crate) use consensus::{FakeConsensus, Quorum};
pub(crate) use directory::{Controller, FakeDirectory, FakeHost, FakeUser, Refusal};
pub(crate) use extensions::FakeExtensions;
pub(crate) use history::FakeHistory;
pub(crate) use host::{FakeBreaches, FakeClock, FakeVault};
pub(crate) use realm::{config, policy};
pub(crate) use services::FakeServices;

use bundles::FakeBundles;
use directories::OneDomain;
use host::{NoVault, RealEntropy};
use passquorum_domain::config::{ConfigChange, RealmConfig};
use passquorum_domain::policy::qa::HashCost;
use passquorum_domain::policy::workflow::{Activity, WorkflowKind};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, Command, CreateRealm, NewNode};
use passquorum_domain::state::config_history::StoredRevision;
use passquorum_domain::state::instance::KeyWrap;
use passquorum_domain::state::{CellKey, StateCell};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::document::JsonDocument;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::{ConnectionId, NodeId, PolicyId, RealmId, RequestId};
use passquorum_domain::types::sealed::Sealed;
use passquorum_domain::types::time::Timestamp;
use passquorum_sites::{HashingMode, ManualPage, Ports, SiteSettings, Sites};
use passquorum_sites_engine::self_service::SelfService;
use realm::user;
use std::sync::atomic::AtomicU64;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;
use uuid::Uuid;
use verbs::{Admission, Verbs};

pub(crate) const CONNECTION: ConnectionId = ConnectionId(Uuid::from_u128(0xc0));
/// Another connection to the same domain, which a configuration may name.
pub(crate) const SECOND: ConnectionId = ConnectionId(Uuid::from_u128(0xc2));
pub(crate) const POLICY: PolicyId = PolicyId(Uuid::from_u128(0xb0));

/// A realm of one node with a few users.
pub(crate) struct World {
    pub(crate) consensus: Arc<FakeConsensus>,
    pub(crate) directory: Arc<FakeDirectory>,
    /// The domain as the second connection sees it. It starts without users.
    pub(crate) second: Arc<FakeDirectory>,
    pub(crate) clock: Arc<FakeClock>,
    pub(crate) vault: Arc<FakeVault>,
    pub(crate) breaches: Arc<FakeBreaches>,
    pub(crate) extensions: Arc<FakeExtensions>,
    pub(crate) services: Arc<FakeServices>,
    pub(crate) history: Arc<FakeHistory>,
    /// The peer of all requests to the nodes that are made from now on.
    pub(crate) peer: Mutex<Option<std::net::IpAddr>>,
}

/// Not in the consensus' own `drop`: a task may hold that last, and the runtime would swallow its panic.
impl Drop for World {
    fn drop(&mut self) {
        if !std::thread::panicking() {
            self.consensus.assert_changes_are_marked();
        }
    }
}

impl World {
    pub(crate) fn new() -> Self {
        Self::with(config())
    }

    pub(crate) fn with(config: RealmConfig) -> Self {
        Self::at_level(config, FeatureLevel::CURRENT)
    }

    /// For tests of an upgrade. The sites serve it only from the floor on.
    pub(crate) fn at_level(config: RealmConfig, level: FeatureLevel) -> Self {
        let at = Timestamp(1_790_000_000_000);
        let mut state = RealmState::default();
        let create = CreateRealm {
            realm: RealmId(Uuid::from_u128(1)),
            authority: String::new(),
            authority_key: Sealed(Blob::from(&b""[..])),
            first: NewNode {
                name: "node-1".into(),
                cluster_address: "127.0.0.1:1".into(),
                site_url: "https://node-1.example.com".into(),
                wrap_key: [0; 32],
            },
            wrap: KeyWrap { generation: 1, wrapped: Blob::from(&b""[..]) },
            config,
        };
        let request = RequestId::Internal(Uuid::from_u128(1));
        let action = Action::CreateRealm(Box::new(create));
        let command = Command { request, at, actor: Actor::Realm, detail: None, action };
        state.apply(command).outcome.unwrap();
        let users = [
            user(1, "alice", "Alice Ames", "Alice-0ld-Secret", &["CN=Staff,DC=example,DC=com"]),
            user(2, "bob", "Bob Burns", "Bob-0ld-Secret", &["CN=Staff,DC=example,DC=com"]),
            user(3, "olga", "Olga Outside", "Olga-0ld-Secret", &[]),
            user(
                4,
                "root",
                "Rita Root",
                "Rita-0ld-Secret",
                &["CN=Staff,DC=example,DC=com", "CN=PQ Admins,DC=example,DC=com"],
            ),
            user(5, "hilda", "Hilda Help", "Hilda-0ld-Secret", &["CN=PQ Helpdesk,DC=example,DC=com"]),
        ];
        let consensus = Arc::new(FakeConsensus {
            marked: Mutex::new(state.clone()),
            state: Mutex::new(Arc::new(state)),
            quorum: Mutex::new(Quorum::Whole),
            commits_left: Mutex::default(),
            is_alone: Mutex::new(false),
            behind: Mutex::default(),
            catches_up: Mutex::default(),
            term: Mutex::new(1),
            board: Mutex::default(),
        });
        let vault = Arc::new(FakeVault(AtomicU64::new(0)));
        let world = Self {
            history: Arc::new(FakeHistory::of(consensus.clone(), vault.clone())),
            consensus,
            directory: Arc::new(FakeHost::of(users)),
            second: Arc::new(FakeHost::of([])),
            clock: Arc::new(FakeClock(AtomicU64::new(at.0))),
            vault,
            breaches: Arc::default(),
            extensions: Arc::default(),
            services: Arc::default(),
            peer: Mutex::default(),
        };
        if world.consensus.state().config().unwrap().connections.is_empty() || !level.has_safe_defaults() {
            world.raise_to(level);
        } else {
            world.raise_to(FeatureLevel::FLOOR);
            world.keep_choices();
        }
        world
    }

    /// Makes it a new realm at the current level whose first revision says "off" to each safeguard that the test has not chosen.
    pub(crate) fn keep_choices(&self) {
        let mut state = self.consensus.state();
        self.raise_to(FeatureLevel::CURRENT);
        let raised = self.consensus.state();
        for key in
            raised.cell_keys().filter(|key| matches!(key, CellKey::Objection(_) | CellKey::RecentEvents(..)))
        {
            state.restore_cell(key.clone(), raised.cell(&key).unwrap()).unwrap();
        }
        let mut config = RealmConfig::clone(state.config().unwrap());
        config.turn_protections_on();
        if config.administrators.is_empty() {
            config = config.with_safe_defaults();
        }
        let revision = config.revision;
        let config = Arc::new(config);
        if let Some(stored) = state.revision(revision).cloned() {
            let stored = StoredRevision { config: Arc::clone(&config), ..stored };
            state
                .restore_cell(CellKey::Revision(revision), StateCell::RevisionDocument(JsonDocument(stored)))
                .unwrap();
        }
        state.restore_cell(CellKey::Config, StateCell::ConfigDocument(JsonDocument(config))).unwrap();
        state.restore_cell(CellKey::Level, StateCell::Level(FeatureLevel::CURRENT)).unwrap();
        self.consensus.set_state(state);
    }

    /// A realm with these steps in *Forgot my password*.
    pub(crate) fn with_steps(activities: Vec<Activity>) -> Self {
        let world = Self::new();
        world.set_steps(activities);
        world
    }

    /// Puts these steps into *Forgot my password*.
    pub(crate) fn set_steps(&self, activities: Vec<Activity>) {
        let mut policy = self.consensus.state().config().unwrap().policies[0].clone();
        let forgot =
            policy.workflows.iter_mut().find(|workflow| workflow.kind == WorkflowKind::ForgotPassword);
        forgot.unwrap().activities = activities;
        self.consensus.configure(ConfigChange::PutPolicy(Box::new(policy)));
    }

    pub(crate) fn raise_to(&self, level: FeatureLevel) {
        for from in self.consensus.state().level().number()..level.number() {
            let from = FeatureLevel::from(from);
            let polled_nodes = vec![NodeId(1)];
            self.consensus
                .apply(Action::RaiseLevel { from, to: from.next(), confirmed_nodes: polled_nodes })
                .unwrap();
        }
    }

    pub(crate) fn ports(&self) -> Ports {
        Ports {
            listings: Default::default(),
            consensus: self.consensus.clone(),
            directories: Arc::new(OneDomain(self.directory.clone(), self.second.clone())),
            vault: self.vault.clone(),
            clock: self.clock.clone(),
            entropy: Arc::new(RealEntropy),
            membership: Arc::new(Verbs),
            admission: Arc::new(Admission(self.consensus.clone())),
            backups: Arc::new(Verbs),
            key_admin: Arc::new(Verbs),
            upgrades: Arc::new(Verbs),
            breaches: self.breaches.clone(),
            extensions: self.extensions.clone(),
            bundles: Arc::new(FakeBundles),
            services: self.services.clone(),
            history: self.history.clone(),
            history_admin: Arc::new(passquorum_domain::ports::history::NoHistory),
        }
    }

    /// The sites of one node of this world; call it twice for two nodes.
    pub(crate) fn node(&self, name: &str) -> axum::Router {
        self.node_for(name, 512)
    }

    /// The sites of one node, with this limit on concurrent requests from one source.
    pub(crate) fn node_for(&self, name: &str, requests_per_source: usize) -> axum::Router {
        let router = self.sites(name, requests_per_source).router();
        match *lock(&self.peer) {
            Some(peer) => router.layer(axum::Extension(passquorum_sites::PeerAddress(peer))),
            None => router,
        }
    }

    /// Later browsers come from this address.
    pub(crate) fn visit_from(&self, address: &str) {
        *lock(&self.peer) = Some(address.parse().unwrap());
    }

    pub(crate) fn sites(&self, name: &str, requests_per_source: usize) -> Sites {
        Sites::new(self.ports(), settings(name, requests_per_source))
    }

    /// The site of a DMZ node that passes its steps to this port.
    pub(crate) fn dmz_router(&self, work: Arc<dyn SelfService>) -> axum::Router {
        passquorum_sites::dmz_router(self.ports_without_keys(), settings("perimeter", 512), work)
    }

    pub(crate) fn ports_without_keys(&self) -> Ports {
        Ports { vault: Arc::new(NoVault), ..self.ports() }
    }
}

fn settings(name: &str, requests_per_source: usize) -> SiteSettings {
    let mut settings = SiteSettings::new(name);
    settings.requests_per_source = requests_per_source;
    settings.response_time_step = Duration::ZERO;
    settings.answer_cost = HashCost::MIN;
    settings.hashing = HashingMode::Inline;
    settings.manual = &[
        ManualPage {
            path: "docs/admin-site.md",
            text: include_str!("../../../docs/admin-site.md"),
            files: &[("diagram-concepts.svg", b"<svg/>")],
        },
        ManualPage { path: "docs/roles.md", text: include_str!("../../../docs/roles.md"), files: &[] },
    ];
    settings.trusted_proxies = vec!["192.0.2.1".parse().unwrap()];
    settings
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap()
}
