//! The ports to everything outside, the node's settings for its sites, and the few calls that every page makes.

pub mod listings;
pub mod request_state;
pub(crate) mod sequence;

use crate::error::AppError;
use crate::hashing::HashingMode;
use crate::locale::Locales;
use passquorum_domain::authentication::lockout::AttemptTarget;
use passquorum_domain::config::clock_zone::ClockZone;
use passquorum_domain::config::{PersonalData, RealmConfig};
use passquorum_domain::policy::qa::HashCost;
use passquorum_domain::ports::history::History;
use passquorum_domain::ports::history_admin::HistoryAdmin;
use passquorum_domain::ports::{
    BackupService, BreachList, BundleService, Clock, Consensus, Consistency, DirectoryProvider, Entropy,
    ExtensionRunner, ExternalServices, KeyAdmin, MembershipAdmin, NodeAdmission, ProposeError, UpgradeAdmin,
    Vault, VaultError, random_uuid,
};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::state::outcome::{CommandEffect, Rejection};
use passquorum_domain::types::address::IpNetwork;
use passquorum_domain::types::ids::{KeyedHash, RequestId};
use passquorum_domain::types::sealed::{KeyPurpose, Sealed};
use passquorum_domain::types::time::Timestamp;
use std::fmt;
use std::sync::Arc;
use std::time::Duration;

/// The ports that the node gives to its sites.
#[derive(Clone)]
pub struct Ports {
    /// The replicated state.
    pub consensus: Arc<dyn Consensus>,
    /// The users' domains.
    pub directories: Arc<dyn DirectoryProvider>,
    /// What they have listed for this node.
    pub listings: listings::Listings,
    /// Encryption and hashing with the realm key.
    pub vault: Arc<dyn Vault>,
    pub clock: Arc<dyn Clock>,
    pub entropy: Arc<dyn Entropy>,
    /// Changes to the cluster's nodes.
    pub membership: Arc<dyn MembershipAdmin>,
    /// Tokens and joins.
    pub admission: Arc<dyn NodeAdmission>,
    /// Backups of the realm.
    pub backups: Arc<dyn BackupService>,
    /// Certificates and keys.
    pub key_admin: Arc<dyn KeyAdmin>,
    /// The end of an upgrade.
    pub upgrades: Arc<dyn UpgradeAdmin>,
    /// The list of breached passwords.
    pub breaches: Arc<dyn BreachList>,
    /// Scripts and commands of administrators.
    pub extensions: Arc<dyn ExtensionRunner>,
    /// Import and export of workflows.
    pub bundles: Arc<dyn BundleService>,
    /// RADIUS servers, message providers and identity providers.
    pub services: Arc<dyn ExternalServices>,
    /// Audit records beyond the window, and the census.
    pub history: Arc<dyn History>,
    /// The stores behind the history.
    pub history_admin: Arc<dyn HistoryAdmin>,
}

/// The node's settings for its sites.
#[derive(Debug, Clone)]
pub struct SiteSettings {
    /// The node's name. Each page shows it at the bottom, so that a user can tell it to the helpdesk.
    pub node_name: String,
    /// The languages of the pages.
    pub locales: Locales,
    /// Proxies whose `X-Forwarded-For` the node trusts.
    pub trusted_proxies: Vec<IpNetwork>,
    /// Whether `site.certificate` is set.
    pub has_site_certificate: bool,
    /// Where the node itself listens for browsers.
    pub site_port: u16,
    /// How many requests of one source are answered at the same time. All clients behind an untrusted proxy are one source.
    pub requests_per_source: usize,
    /// Where answers are hashed.
    pub hashing: HashingMode,
    /// The cost of hashing an answer.
    pub answer_cost: HashCost,
    /// Steps that look a user up or check a secret are answered only at multiples of this time, so that the duration does not reveal
    /// whether the user exists. Zero turns this off.
    pub response_time_step: Duration,
    /// The first page is for the parts of the Admin site that no other explains.
    pub manual: &'static [ManualPage],
}

/// What a node may serve to the network, or leave to other nodes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ServedSite {
    SelfService,
    Helpdesk,
    Admin,
    Api,
}

impl ServedSite {
    pub const ALL: [Self; 4] = [Self::SelfService, Self::Helpdesk, Self::Admin, Self::Api];
}

/// Its name in `node.toml`, which is also the first segment of its paths.
impl fmt::Display for ServedSite {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::SelfService => "self-service",
            Self::Helpdesk => "helpdesk",
            Self::Admin => "admin",
            Self::Api => "api",
        })
    }
}

/// A page of the manual that the Admin site shows.
#[derive(Debug)]
pub struct ManualPage {
    /// Its path in the source tree, such as `docs/install.md`.
    pub path: &'static str,
    /// Its Markdown.
    pub text: &'static str,
    /// Its pictures and the text files that it links to, by file name.
    pub files: &'static [(&'static str, &'static [u8])],
}

impl SiteSettings {
    /// The default settings of a node with this name. No proxy is trusted.
    #[must_use]
    pub fn new(node_name: impl Into<String>) -> Self {
        Self {
            node_name: node_name.into(),
            locales: Locales::built_in(),
            trusted_proxies: Vec::new(),
            has_site_certificate: false,
            site_port: 8443,
            requests_per_source: 512,
            hashing: HashingMode::threads(),
            answer_cost: HashCost::STANDARD,
            response_time_step: Duration::from_millis(250),
            manual: &[],
        }
    }
}

impl Ports {
    #[must_use]
    pub fn now(&self) -> Timestamp {
        self.clock.now()
    }

    /// Commits one action under a fresh request id.
    pub async fn commit(&self, actor: Actor, action: Action) -> Result<CommandEffect, AppError> {
        self.commit_with_detail(actor, action, None).await
    }

    /// Commits one action with a sealed note for the audit record.
    pub async fn commit_with_detail(
        &self,
        actor: Actor,
        action: Action,
        detail: Option<Sealed>,
    ) -> Result<CommandEffect, AppError> {
        let at = self.now();
        let request = RequestId::internal(at, random_uuid(&*self.entropy));
        let command = Command { request, at, actor, detail, action };
        request_state::record_proposal(request);
        Ok(self.consensus.propose(command).await??)
    }

    /// The same under a given request id: a repetition changes nothing and gets the same answer.
    pub async fn commit_with_id(
        &self,
        request: RequestId,
        actor: Actor,
        action: Action,
        detail: Option<Sealed>,
    ) -> Result<CommandEffect, AppError> {
        let command = Command { request, at: self.now(), actor, detail, action };
        request_state::record_proposal(request);
        Ok(self.consensus.propose(command).await??)
    }

    /// When the lock of a target ends, if it is locked. This writes nothing to the log. The cluster is asked only if this node knows
    /// of a lock, which may have ended since.
    pub async fn locked_until(&self, target: AttemptTarget) -> Result<Option<Timestamp>, AppError> {
        let now = self.now();
        if self.consensus.local_state().locked_until(target, now).is_none() {
            return Ok(None);
        }
        Ok(self.current_state().await?.locked_until(target, now))
    }

    /// Refuses on a learner before the work has any effect, and names the voters.
    pub fn require_voter(&self) -> Result<(), ProposeError> {
        let state = self.consensus.local_state();
        match state.instance(self.consensus.node_id()) {
            Some(node) if node.role == NodeRole::Voter => Ok(()),
            _ => Err(ProposeError::Forbidden { voters: state.voter_sites() }),
        }
    }

    /// Writes an audit record. `note` (names, addresses) is sealed, so that only nodes with the realm key can read it.
    pub async fn record_audit(
        &self,
        actor: Actor,
        event: AuditEvent,
        subject: Option<KeyedHash>,
        note: &str,
    ) -> Result<(), AppError> {
        let detail = Some(self.seal_detail(note)?);
        self.commit_with_detail(actor, Action::Record { event, subject }, detail).await.map(drop)
    }

    /// Seals a note for an audit record. The context of [`KeyPurpose::AuditDetail`] is empty.
    pub fn seal_detail(&self, note: &str) -> Result<Sealed, VaultError> {
        self.vault.seal(KeyPurpose::AuditDetail, &[], note.as_bytes())
    }

    /// The state, linearizable: for every decision about access.
    pub async fn current_state(&self) -> Result<Arc<RealmState>, AppError> {
        if request_state::reads_once()
            && let Some(state) = request_state::find(&*self.consensus)
        {
            return Ok(state);
        }
        let state = self.consensus.read(Consistency::Linearizable).await?;
        request_state::record_read(&state);
        Ok(state)
    }

    /// The state with all that was acknowledged before the present request began, and with the request's own commits. A step of a run
    /// mostly has it without a round trip. It may lack what others have committed since.
    pub(crate) async fn request_state(&self) -> Result<Arc<RealmState>, AppError> {
        match request_state::find(&*self.consensus) {
            Some(state) => Ok(state),
            None => self.current_state().await,
        }
    }

    /// The same for a fact that no premise covers, so it is never this node's own state.
    pub(crate) async fn confirmed_state(&self) -> Result<Arc<RealmState>, AppError> {
        if request_state::is_assumed() { self.current_state().await } else { self.request_state().await }
    }

    /// The configuration, linearizable.
    pub async fn current_config(&self) -> Result<Arc<RealmConfig>, AppError> {
        let state = self.current_state().await?;
        Ok(state.config().cloned().ok_or(Rejection::NoRealm)?)
    }

    /// Whether the upgrade to feature level 12 is finalised, as far as this node knows.
    pub fn has_safe_defaults(&self) -> bool {
        self.consensus.local_state().level().has_safe_defaults()
    }

    /// The configuration as this node knows it: for texts, never for decisions.
    #[must_use]
    pub fn local_config(&self) -> Option<Arc<RealmConfig>> {
        self.consensus.local_state().config().cloned()
    }

    /// The organisation's name, for the head of each page.
    #[must_use]
    pub fn organisation(&self) -> String {
        self.local_config()
            .map_or_else(|| "passquorum".to_owned(), |config| config.general.organisation.clone())
    }

    /// Which personal data pages show of a signed-in user.
    #[must_use]
    pub fn personal_data(&self) -> PersonalData {
        self.local_config().map(|config| config.general.personal_data).unwrap_or_default()
    }

    /// The realm's time zone.
    pub fn zone(&self) -> ClockZone {
        self.local_config().map_or(ClockZone::UTC, |config| config.general.daily_tasks.zone())
    }
}
