//! The leader's work for the domain controllers: it keeps the signed password rules in each domain, asks the controllers
//! whether they enforce them, and commits what changes.
//!
//! As for the mirror, a node writes only what it has just read linearizably in its own term, under that fence.
//!
//! The leader asks, because a heartbeat in the directory would be replicated all day.

mod breach_list;
mod publish;

pub use breach_list::SharedBreachList;

use crate::keys::ca::has_signed;
use crate::keys::certifier::RealmCertifier;
use crate::realm::directories::{ControllerDomain, RealmDirectories};
use futures::future::join_all;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::passwords::{ControllerSettings, empty_rule_set};
use passquorum_domain::ports::{
    Clock, Consensus, Entropy, Fence, LeaderRead, LeaderReads, Leadership, random_uuid,
};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::state::controllers::DomainStatus;
use passquorum_domain::state::{Realm, RealmState};
use passquorum_domain::types::document::JsonDocument;
use passquorum_domain::types::ids::{ConnectionId, NodeId, RequestId};
use passquorum_domain::types::time::Timestamp;
use passquorum_rules::controller::published::{PublishedRules, RuleSet, SIGNATURE_PURPOSE};
use passquorum_rules::rule::Rule;
use publish::{RulesSigner, publish};
use rustls_pki_types::CertificateDer;
use rustls_pki_types::pem::PemObject as _;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::watch;

/// The pause between two looks at a domain. With an agent's heartbeat of 20 s, a fault shows within a minute.
const POLL_INTERVAL: Duration = Duration::from_secs(15);

pub struct ControllerMonitor {
    pub node: NodeId,
    pub leadership: watch::Receiver<Leadership>,
    pub states: watch::Receiver<Arc<RealmState>>,
    pub reads: Arc<dyn LeaderReads>,
    pub consensus: Arc<dyn Consensus>,
    pub directories: Arc<RealmDirectories>,
    pub certifier: Arc<RealmCertifier>,
    pub breaches: SharedBreachList,
    pub clock: Arc<dyn Clock>,
    pub entropy: Arc<dyn Entropy>,
}

/// Signs rules with the key that the agents know.
struct RealmSigner<'a> {
    certifier: &'a RealmCertifier,
    state: &'a RealmState,
}

impl RulesSigner for RealmSigner<'_> {
    fn sign(&self, text: &str) -> Result<Vec<u8>, String> {
        self.certifier.sign_rules(self.state, text).map_err(|error| error.to_string())
    }

    fn verify(&self, text: &str, signature: &[u8]) -> bool {
        let ca = self
            .state
            .rules_ca()
            .and_then(|ca| CertificateDer::from_pem_slice(ca.certificate.as_bytes()).ok());
        ca.is_some_and(|ca| has_signed(&ca, SIGNATURE_PURPOSE, text, signature))
    }
}

fn has_work(state: &RealmState) -> bool {
    let is_configured = state.config().is_some_and(|config| !config.general.passwords.controllers.is_empty());
    is_configured || state.controllers().next().is_some()
}

impl ControllerMonitor {
    /// Runs until the cluster ends. A change of the configuration or of the leader starts a new round at once.
    pub async fn run(self) {
        let mut leadership = self.leadership.clone();
        let mut states = self.states.clone();
        let revision = |state: &RealmState| state.config().map(|config| config.revision);
        loop {
            let term = leadership.borrow_and_update().term_of(self.node);
            let state = Arc::clone(&states.borrow());
            let last_revision = revision(&state);
            let term_with_work = term.filter(|_| has_work(&state));
            drop(state);
            let round = async {
                if let Some(term) = term_with_work {
                    self.run_round(term).await;
                }
                tokio::time::sleep(POLL_INTERVAL).await;
            };
            let config_changed =
                async { states.wait_for(|current| revision(current) != last_revision).await.is_ok() };
            let term_changed =
                async { leadership.wait_for(|current| current.term_of(self.node) != term).await.is_ok() };
            let should_continue = tokio::select! {
                should_continue = term_changed => should_continue,
                should_continue = config_changed => should_continue,
                () = round => true,
            };
            if !should_continue {
                return;
            }
        }
    }

    async fn run_round(&self, term: u64) {
        let Some(read) = self.reads.read_as_leader().await.ok().filter(|read| read.term == term) else {
            return;
        };
        let (Some(realm), Some(config)) = (read.state.realm(), read.state.config()) else { return };
        let domains = &config.general.passwords.controllers;
        join_all(domains.iter().map(|domain| self.sync_domain(&read, realm, config, domain))).await;
        for (connection, status) in read.state.controllers() {
            if domains.iter().all(|domain| domain.connection != connection) {
                self.withdraw_rules(&read, realm, config, connection, status).await;
            }
        }
    }

    async fn sync_domain(
        &self,
        read: &LeaderRead,
        realm: &Realm,
        config: &RealmConfig,
        settings: &ControllerSettings,
    ) {
        let previous =
            read.state.controllers().find(|(id, _)| *id == settings.connection).map(|(_, status)| status);
        let mut status =
            previous.cloned().unwrap_or_else(|| DomainStatus::unknown(settings.container.clone()));
        status.container = settings.container.clone();
        status.last_error = self.publish_and_probe(read, realm, config, settings, &mut status).await.err();
        if previous != Some(&status) {
            if let Some(error) = &status.last_error {
                tracing::warn!(container = %status.container, trouble = error, "the domain controllers do not get the password rules");
            }
            self.commit_status(settings.connection, Some(status)).await;
        }
    }

    /// Writes the rules, and then looks at the controllers even if that has failed.
    async fn publish_and_probe(
        &self,
        read: &LeaderRead,
        realm: &Realm,
        config: &RealmConfig,
        settings: &ControllerSettings,
        status: &mut DomainStatus,
    ) -> Result<(), String> {
        let domain =
            self.directories.controller_domain(realm.id, config, settings.connection, &settings.container);
        let domain = domain.map_err(|error| error.to_string())?;
        let mut rules = read.state.with_present_names(config).rule_set(realm.id, settings);
        let written = async {
            if rules
                .policies
                .iter()
                .flat_map(|policy| &policy.rules)
                .any(|rule| matches!(rule, Rule::Breached(_)))
            {
                rules.breaches =
                    Some(self.breaches.publish(settings.connection, &*domain.breaches, fence(read)).await?);
            }
            self.publish_rules(read, &domain, &rules, status.issued).await
        };
        let written = written.await;
        if let Ok(published) = &written {
            (status.version, status.issued) =
                (Some(published.version.clone()), Some(Timestamp(published.issued)));
        }
        // Without a write, the controllers are judged by the rules that they could have got.
        let version = status.version.clone().unwrap_or_else(|| rules.version());
        let probe_version = (!settings.without_proof).then_some(&version);
        let observations =
            domain.controllers.observe_all(probe_version, &*self.entropy).await.map(|observations| {
                status.controllers = observations
                    .into_iter()
                    .map(|observation| observation.into_status(&version, self.clock.now()))
                    .collect();
            });
        written.and(observations.map_err(|error| error.to_string()))
    }

    async fn publish_rules(
        &self,
        read: &LeaderRead,
        domain: &ControllerDomain,
        rules: &RuleSet,
        last: Option<Timestamp>,
    ) -> Result<PublishedRules, String> {
        // Agents take no document that is older than theirs, and the last leader's clock may have been ahead.
        let earliest = self.clock.now().0.max(last.map_or(0, |last| last.0.saturating_add(1)));
        publish(
            &*domain.rules,
            fence(read),
            rules,
            earliest,
            &RealmSigner { certifier: &self.certifier, state: &read.state },
        )
        .await
    }

    /// Gives the controllers of a domain that was turned off an empty set of rules. Their agents would keep the last one.
    async fn withdraw_rules(
        &self,
        read: &LeaderRead,
        realm: &Realm,
        config: &RealmConfig,
        connection: ConnectionId,
        status: &DomainStatus,
    ) {
        let mut others = config.general.passwords.controllers.iter();
        let is_taken_over = others.any(|other| other.container.is_same(&status.container));
        if status.version.is_some()
            && !is_taken_over
            && let Ok(domain) =
                self.directories.controller_domain(realm.id, config, connection, &status.container)
            && let Err(error) = self
                .publish_rules(read, &domain, &empty_rule_set(realm.id, &status.container), status.issued)
                .await
        {
            if status.last_error.as_ref() != Some(&error) {
                self.commit_status(
                    connection,
                    Some(DomainStatus { last_error: Some(error), ..status.clone() }),
                )
                .await;
            }
            return;
        }
        self.directories.close_controller_domain(connection);
        self.commit_status(connection, None).await;
    }

    /// The next round commits it again if this fails.
    async fn commit_status(&self, connection: ConnectionId, status: Option<DomainStatus>) {
        let action = Action::RecordControllers { connection, status: status.map(JsonDocument) };
        let at = self.clock.now();
        let request = RequestId::internal(at, random_uuid(&*self.entropy));
        let command = Command { request, at, actor: Actor::Realm, detail: None, action };
        if let Err(error) = self.consensus.propose(command).await {
            tracing::warn!(%error, "could not record the state of the domain controllers");
        }
    }
}

fn fence(read: &LeaderRead) -> Fence {
    Fence { term: read.term, index: read.index }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::host::env::{SystemClock, SystemEntropy};
    use crate::keys::bootstrap::{FIRST_NODE, RealmBootstrap};
    use crate::keys::ca::NewCa;
    use crate::keys::certifier::ca_key_context;
    use crate::keys::node_keys::NewKeys;
    use passquorum_domain::ports::Vault as _;
    use passquorum_domain::state::apply::{FirstNode, NewEpoch};
    use passquorum_domain::state::ca_rotation::SealedCa;
    use passquorum_domain::state::command::NewNode;
    use passquorum_domain::types::sealed::KeyPurpose;

    #[test]
    fn rules_keep_their_signer_until_a_ca_is_stolen() {
        let entropy: Arc<dyn Entropy> = Arc::new(SystemEntropy);
        let keys = NewKeys::generate(&SystemEntropy).unwrap();
        let first = NewNode {
            name: "one".to_owned(),
            cluster_address: "one.example:7400".to_owned(),
            site_url: "https://one.example:8443".to_owned(),
            wrap_key: keys.wrap.public_key().to_bytes(),
        };
        let bootstrap =
            RealmBootstrap::prepare(&keys, None, first, RealmConfig::empty(), &SystemClock, &entropy)
                .unwrap();
        let now = bootstrap.command.at;
        let mut state = RealmState::default();
        state.apply(bootstrap.command).outcome.unwrap();
        let founder = FirstNode::Recovered(FIRST_NODE);
        state.begin_epoch(NewEpoch { epoch: 2, founder, at: now, index: 1 }).unwrap();
        let realm = state.realm().unwrap().id;
        let certifier =
            RealmCertifier { keyring: Arc::new(bootstrap.keyring), clock: Arc::new(SystemClock), entropy };

        let mut pinned = bootstrap.ca_certificate;
        for is_stolen in [false, false, true, false] {
            let earlier = certifier.sign_rules(&state, "rules").unwrap();
            let NewCa { certificate, key } = NewCa::create(realm, now).unwrap();
            let key = certifier.keyring.seal(KeyPurpose::AuthorityKey, &ca_key_context(realm), &key).unwrap();
            if is_stolen {
                pinned.clone_from(&certificate);
            }
            state.replace_ca(SealedCa { certificate, key }, is_stolen, FIRST_NODE, now);
            let signer = RealmSigner { certifier: &certifier, state: &state };
            let agent = CertificateDer::from_pem_slice(pinned.as_bytes()).unwrap();
            assert!(has_signed(&agent, SIGNATURE_PURPOSE, "rules", &signer.sign("rules").unwrap()));
            assert_eq!(signer.verify("rules", &earlier), !is_stolen);
        }
    }
}
