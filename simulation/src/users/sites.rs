//! Builds the sites of each node from real ports, as the node's program does, and the email sender if the realm sends email. Requests
//! run as jobs on the node and end with its process.

use super::injected_bugs::{BuggyVault, with_bug};
use super::mailer::SimulatedMailer;
use super::realm::CONNECTION_ID;
use super::recording_consensus::RecordingConsensus;
use super::services::SimulatedServices;
use crate::context::node;
use crate::directory::SimulatedController;
use crate::fact_log::FactLog;
use crate::injected_bug::SitesBug;
use crate::keys::SimulatedKeys;
use axum::Router;
use passquorum_async_methods::async_methods;
use passquorum_domain::policy::qa::HashCost;
use passquorum_domain::ports::history::NoHistory;
use passquorum_domain::ports::{
    CaRequest, Consensus, KeyAdmin, KeyAdminError, NoBreachList, Vault, VaultError,
};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::time::Timestamp;
use passquorum_node::background::backup::RealmBackups;
use passquorum_node::background::email::EmailSender;
use passquorum_node::background::extensions::NoExtensions;
use passquorum_node::keys::certifier::RealmCertifier;
use passquorum_node::realm::admission::RealmAdmission;
use passquorum_node::realm::bundles::RealmBundles;
use passquorum_sites::{DailyTasks, HashingMode, Ports, SiteSettings};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

pub(super) struct SimulatedSites {
    pub(super) controller: Arc<SimulatedController>,
    pub(super) ledger: Arc<FactLog>,
    pub(super) keys: SimulatedKeys,
    /// The mail servers, if the realm sends email.
    pub(super) post: Option<Arc<SimulatedMailer>>,
    pub(super) services: SimulatedServices,
    pub(super) plant: Option<SitesBug>,
    /// A router is built at its first request, since many processes end before they get one.
    routers: Mutex<BTreeMap<NodeId, (passquorum_sites::Sites, Option<Router>)>>,
}

/// Keys and certificates do not change in a run.
struct NoKeyAdmin;

#[async_methods]
impl KeyAdmin for NoKeyAdmin {
    async fn renew_certificate(&self, _: Actor) -> Result<Timestamp, KeyAdminError> {
        Err(VaultError::NoKey.into())
    }

    async fn rotate(&self, _: Actor) -> Result<u32, KeyAdminError> {
        Err(VaultError::NoKey.into())
    }

    async fn rotate_ca(&self, _: CaRequest, _: Actor) -> Result<(), KeyAdminError> {
        Err(VaultError::NoKey.into())
    }

    async fn retire(&self, _: u32, _: Actor) -> Result<(), KeyAdminError> {
        Err(VaultError::NoKey.into())
    }
}

impl SimulatedSites {
    #[must_use]
    pub(super) fn new(
        controller: Arc<SimulatedController>,
        ledger: Arc<FactLog>,
        keys: SimulatedKeys,
        post: Option<Arc<SimulatedMailer>>,
        services: SimulatedServices,
        plant: Option<SitesBug>,
    ) -> Self {
        Self { controller, ledger, keys, post, services, plant, routers: Mutex::default() }
    }

    /// The sites of a node's present process. Use them only in a job on this node.
    #[must_use]
    pub(super) fn of(&self, node: NodeId) -> Option<Router> {
        let mut routers = self.routers.lock().unwrap_or_else(PoisonError::into_inner);
        let (sites, router) = routers.get_mut(&node)?;
        Some(router.get_or_insert_with(|| sites.router()).clone())
    }

    /// Opens the sites of a new process, and returns its email sender and its tasks. Without the realm key there is none of these.
    pub(super) fn open(&self, ports: &node::SimPorts) -> (Option<EmailSender>, Option<DailyTasks>) {
        let (sites, postman) = self.build(ports).ok().unzip();
        let leadership = ports.cluster.leadership();
        let reads = Arc::clone(&ports.cluster);
        let tasks = sites.as_ref().map(|sites| sites.daily_tasks(leadership, reads));
        let mut routers = self.routers.lock().unwrap_or_else(PoisonError::into_inner);
        routers.remove(&ports.node);
        routers.extend(sites.map(|sites| (ports.node, (sites, None))));
        (postman.flatten(), tasks)
    }

    fn build(
        &self,
        ports: &node::SimPorts,
    ) -> Result<(passquorum_sites::Sites, Option<EmailSender>), VaultError> {
        let keyring = Arc::new(self.keys.ring(&ports.entropy)?);
        let consensus: Arc<dyn Consensus> = Arc::new(RecordingConsensus {
            barred: Default::default(),
            inner: with_bug(Arc::clone(&ports.cluster) as _, self.plant),
            ledger: Arc::clone(&self.ledger),
            vault: Arc::clone(&keyring) as _,
        });
        let postman = self.post.as_ref().map(|post| EmailSender {
            node: ports.node,
            leadership: ports.cluster.leadership(),
            states: ports.cluster.states(),
            reads: Arc::clone(&ports.cluster) as _,
            consensus: with_bug(Arc::clone(&consensus), self.plant),
            keyring: Arc::clone(&keyring),
            clock: Arc::clone(&ports.clock),
            entropy: Arc::clone(&ports.entropy),
            transport: Arc::clone(post) as _,
        });
        let certifier = Arc::new(RealmCertifier {
            keyring: Arc::clone(&keyring),
            clock: Arc::clone(&ports.clock),
            entropy: Arc::clone(&ports.entropy),
        });
        let admission = Arc::new(RealmAdmission {
            consensus: Arc::clone(&consensus),
            keyring: Arc::clone(&keyring),
            certifier: Arc::clone(&certifier),
            learners: Arc::clone(&ports.cluster) as _,
            clock: Arc::clone(&ports.clock),
            entropy: Arc::clone(&ports.entropy),
        });
        let backups = Arc::new(RealmBackups::new(
            Arc::clone(&ports.cluster),
            Arc::clone(&keyring),
            Arc::clone(&ports.clock),
            Arc::clone(&ports.entropy),
            std::path::PathBuf::new(),
        ));
        let bundles = Arc::new(RealmBundles { consensus: Arc::clone(&consensus), certifier });
        let mut vault: Arc<dyn Vault> = keyring;
        if let Some(plant @ (SitesBug::CodeOfAnyRun | SitesBug::ChallengeOfAnyRun)) = self.plant {
            vault = Arc::new(BuggyVault(vault, plant));
        }
        let sites = Ports {
            listings: Default::default(),
            consensus,
            upgrades: Arc::clone(&ports.cluster) as _,
            directories: Arc::new(self.controller.seen_by(ports.node, CONNECTION_ID)),
            vault,
            clock: Arc::clone(&ports.clock),
            entropy: Arc::clone(&ports.entropy),
            membership: Arc::clone(&ports.cluster) as _,
            admission,
            backups,
            key_admin: Arc::new(NoKeyAdmin),
            breaches: Arc::new(NoBreachList),
            extensions: Arc::new(NoExtensions),
            bundles,
            services: Arc::new(self.services.clone()),
            history: Arc::new(NoHistory),
            history_admin: Arc::new(NoHistory),
        };
        let mut settings = SiteSettings::new(format!("node-{}", ports.node));
        settings.hashing = HashingMode::Inline;
        settings.answer_cost = HashCost::MIN;
        settings.response_time_step = Duration::from_millis(20);
        Ok((passquorum_sites::Sites::new(sites, settings), postman))
    }
}
