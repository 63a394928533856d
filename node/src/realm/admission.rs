//! Admits nodes to the realm and creates tokens: implements [`NodeAdmission`].
//!
//! A committed command uses the token up before anything is signed. So a token admits only one node, even if two
//! nodes present it to two voters at once. A node that never received its certificate stays registered and appears in
//! `node list`; the operator removes it and creates a new token. The secret of a token is neither stored nor logged.

use crate::keys::ca::{CaError, pin_of_pem};
use crate::keys::certifier::{CertificateSubject, CertifyError, RealmCertifier};
use crate::keys::keyring::{Keyring, WrapPublicKey};
use crate::keys::token::{JoinTokenText, TokenSecret, reveal_api_token};
use passquorum_async_methods::async_methods;
use passquorum_domain::ports::{
    AdmissionError, Clock, Consensus, Consistency, Entropy, JoinGrant, JoinRequest, MembershipError,
    NodeAdmission, ProposeError, Vault, VaultError, random_uuid,
};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, AdmitNode, Command, NewNode, PromisedEmails};
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::state::outcome::{CommandEffect, Rejection};
use passquorum_domain::state::placement::PlacementChange;
use passquorum_domain::state::token::{ApiScope, ApiToken, JoinToken};
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::{ApiTokenId, JoinTokenId, KeyedHash, NodeId, RequestId};
use passquorum_domain::types::sealed::{KeyPurpose, Sealed};
use passquorum_domain::types::time::Span;
use passquorum_raft::SignedCertificate;
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::timeout;

/// How long to wait for keys of a rotation that the realm has already started.
const KEY_WAIT_TIMEOUT: Duration = Duration::from_secs(5);

/// Adds an admitted node to the Raft membership. May be called on any node.
#[async_methods]
pub trait LearnerMembership: Send + Sync {
    /// Adds the node as a learner, which then receives the log.
    async fn add_learner(&self, node: NodeId, cluster_address: &str) -> Result<(), MembershipError>;
}

/// Admits nodes, as long as this node has the realm key.
pub struct RealmAdmission {
    pub consensus: Arc<dyn Consensus>,
    pub keyring: Arc<Keyring>,
    pub certifier: Arc<RealmCertifier>,
    pub learners: Arc<dyn LearnerMembership>,
    pub clock: Arc<dyn Clock>,
    pub entropy: Arc<dyn Entropy>,
}

impl RealmAdmission {
    async fn propose(
        &self,
        actor: Actor,
        action: Action,
    ) -> Result<Result<CommandEffect, Rejection>, ProposeError> {
        self.propose_with_detail(actor, action, None).await
    }

    /// Does the same with an encrypted note for the audit.
    async fn propose_with_detail(
        &self,
        actor: Actor,
        action: Action,
        detail: Option<Sealed>,
    ) -> Result<Result<CommandEffect, Rejection>, ProposeError> {
        let at = self.clock.now();
        let request = RequestId::internal(at, random_uuid(self.entropy.as_ref()));
        self.consensus.propose(Command { request, at, actor, detail, action }).await
    }

    async fn read_state(&self) -> Result<Arc<RealmState>, AdmissionError> {
        let result = self.consensus.read(Consistency::Linearizable).await;
        result.map_err(|error| ProposeError::from(error).into())
    }

    /// Creates a join token, and the record that the realm stores of it.
    fn new_join_token(
        &self,
        state: &RealmState,
        role: NodeRole,
        lifetime: Span,
    ) -> Result<(JoinTokenText, JoinToken), AdmissionError> {
        let realm = state.realm().ok_or(VaultError::NoKey)?;
        let pin = pin_of_pem(&realm.authority).map_err(|_| VaultError::DoesNotOpen)?;
        let entropy = self.entropy.as_ref();
        let text = JoinTokenText {
            id: JoinTokenId(random_uuid(entropy)),
            secret: TokenSecret::generate(entropy),
            pin,
        };
        let token = JoinToken {
            id: text.id,
            secret: self.keyring.keyed_hash(KeyPurpose::Token, text.secret.as_bytes())?,
            role,
            expires_at: self.clock.now().plus(lifetime),
            used_by: None,
        };
        Ok((text, token))
    }

    /// Commits the admission of a node and returns its id. During a key rotation this node may not have the newest
    /// keys yet. It then waits for them, since the token is still valid.
    async fn register(
        &self,
        token: JoinTokenId,
        secret: KeyedHash,
        role: NodeRole,
        node: &NewNode,
    ) -> Result<NodeId, AdmissionError> {
        loop {
            let wrap = self.wrap_keys(role, node)?;
            let generation = wrap.as_ref().map(|wrap| wrap.generation);
            let admit = AdmitNode { token, secret, node: node.clone(), wrap };
            match (
                self.propose(Actor::JoinToken(token), Action::AdmitNode(Box::new(admit))).await?,
                generation,
            ) {
                (Ok(CommandEffect::Admitted(node)), _) => return Ok(node),
                (Err(Rejection::KeysChanged), Some(generation)) => {
                    let result =
                        timeout(KEY_WAIT_TIMEOUT, self.keyring.wait_for_generation_change(generation)).await;
                    result.map_err(|_| ProposeError::Busy)?;
                }
                (outcome, _) => {
                    map_rejection(outcome)?;
                    return Err(bad_request("request", "the cluster gave an unexpected answer".to_owned()));
                }
            }
        }
    }

    fn wrap_keys(
        &self,
        role: NodeRole,
        node: &NewNode,
    ) -> Result<Option<passquorum_domain::state::instance::KeyWrap>, AdmissionError> {
        if !role.holds_keys() {
            return Ok(None);
        }
        let invalid_key = || bad_request("node.wrap_key", "this is not an X25519 public key".to_owned());
        let public = WrapPublicKey::from_bytes(&node.wrap_key).ok_or_else(invalid_key)?;
        match self.keyring.wrap_for(&public) {
            Ok(wrap) => Ok(Some(wrap)),
            Err(VaultError::NoKey) => Err(VaultError::NoKey.into()),
            Err(VaultError::DoesNotOpen) => Err(invalid_key()),
        }
    }
}

fn bad_request(field: &'static str, message: String) -> AdmissionError {
    AdmissionError::BadRequest { field, message }
}

fn map_rejection<T>(outcome: Result<T, Rejection>) -> Result<T, AdmissionError> {
    outcome.map_err(|rejection| match rejection {
        Rejection::TokenInvalid => AdmissionError::TokenInvalid,
        other => bad_request("request", other.to_string()),
    })
}

fn validate_node(node: &NewNode) -> Result<(), AdmissionError> {
    let name = node.name.trim();
    if name.is_empty() || name.chars().nth(100).is_some() || name.chars().any(char::is_control) {
        return Err(bad_request(
            "node.name",
            "use 1 to 100 characters, none of them control characters".to_owned(),
        ));
    }
    if let Err(error) = node.cluster_address.parse::<crate::config::HostPort>() {
        return Err(bad_request("node.cluster_address", error.to_string()));
    }
    let site_url = node.site_url.parse::<crate::config::SiteUrl>();
    site_url.map(drop).map_err(|error| bad_request("node.site_url", error.to_string()))
}

#[async_methods]
impl NodeAdmission for RealmAdmission {
    async fn admit(
        &self,
        request: JoinRequest,
        supported_level: FeatureLevel,
    ) -> Result<JoinGrant, AdmissionError> {
        let token = JoinTokenText::parse(&request.token).map_err(|_| AdmissionError::TokenInvalid)?;
        let secret = self.keyring.keyed_hash(KeyPurpose::Token, token.secret.as_bytes())?;
        let state = self.read_state().await?;
        let stored = state.join_token(token.id).filter(|stored| stored.secret.matches(&secret));
        let role = stored.ok_or(AdmissionError::TokenInvalid)?.role;
        // Checked only now, so that a caller without a valid token learns nothing.
        let level = state.level();
        if supported_level < level {
            return Err(AdmissionError::ProgramTooOld { level, supports: supported_level });
        }
        if request.dmz_only && role.holds_keys() {
            let message = format!(
                "it is for a {role}, and a DMZ node must not get the realm's keys. It is not used up, so revoke it; then \
                 run on a voter: passquorum token create --role dmz-learner"
            );
            return Err(bad_request("token", message));
        }
        validate_node(&request.node)?;
        let realm = state.realm().ok_or(VaultError::NoKey)?;
        self.wrap_keys(role, &request.node)?;
        let NewNode { cluster_address, site_url, .. } = &request.node;
        let sign = |node| {
            let signed = self.certifier.sign_verified(
                &state,
                &CertificateSubject { node, role, cluster_address, site_url },
                &request.csr,
            );
            signed.map_err(|error| match error {
                CertifyError::Vault(error) => error.into(),
                CertifyError::Ca(CaError::BadRequest(_)) | CertifyError::Request(_) => {
                    bad_request("csr", error.to_string())
                }
                CertifyError::Ca(_) => bad_request("node", error.to_string()),
            })
        };
        // A trial signature first, so that a bad request does not use the token up.
        let last_id = state.instances().map(|instance| instance.id.0).max().unwrap_or_default();
        sign(NodeId(last_id.saturating_add(1)))?;
        let address = request.node.cluster_address.clone();
        let node = self.register(token.id, secret, role, &request.node).await?;
        let SignedCertificate { certificate, expires_at } = sign(node)?;
        let certify = Action::CertifyNode { node, until: expires_at };
        // The token is used up now. An error saying that nothing was changed would make the caller try again with it.
        let certified = self.propose(Actor::JoinToken(token.id), certify).await;
        map_rejection(certified.map_err(|_| ProposeError::Unknown)?)?;
        if let Some(zone) = request.zone.clone() {
            let place = Action::PlaceNode(node, PlacementChange::Zone(zone));
            // The node needs its certificate more than its zone, whose lack `status` shows.
            if let Err(error) = self.propose(Actor::JoinToken(token.id), place).await {
                tracing::warn!(%node, %error, "the new node may lack its zone; set it with `node set-zone`");
            }
        }
        if let Err(error) = self.learners.add_learner(node, &address).await {
            // The leader adds registered nodes to the membership by itself.
            tracing::warn!(%node, %error, "admitted a node, but could not add it to the cluster yet; the leader will");
        }
        tracing::info!(%node, %role, name = %request.node.name, "admitted a node");
        Ok(JoinGrant { realm: realm.id, node, role, certificate, authority: realm.authority.clone() })
    }

    async fn create_join_token(
        &self,
        actor: Actor,
        role: NodeRole,
        lifetime: Span,
    ) -> Result<String, AdmissionError> {
        let state = self.read_state().await?;
        let (text, token) = self.new_join_token(&state, role, lifetime)?;
        map_rejection(self.propose(actor, Action::CreateJoinToken(token)).await?)?;
        Ok(text.reveal())
    }

    async fn create_replacement_token(
        &self,
        actor: Actor,
        replaces: NodeId,
        lifetime: Span,
    ) -> Result<String, AdmissionError> {
        let state = self.read_state().await?;
        let instance = state.instance(replaces).filter(|instance| instance.is_active());
        let role = instance.ok_or(MembershipError::NoSuchNode(replaces))?.role;
        let (text, token) = self.new_join_token(&state, role, lifetime)?;
        match self.propose(actor, Action::CreateReplacement { token, replaces }).await? {
            Err(Rejection::NotFound) => Err(MembershipError::NoSuchNode(replaces).into()),
            outcome => map_rejection(outcome).map(|_| text.reveal()),
        }
    }

    async fn create_api_token(
        &self,
        actor: Actor,
        name: &str,
        scopes: BTreeSet<ApiScope>,
        lifetime: Option<Span>,
        alerts: PromisedEmails,
    ) -> Result<String, AdmissionError> {
        let id = ApiTokenId(random_uuid(self.entropy.as_ref()));
        let secret = TokenSecret::generate(self.entropy.as_ref());
        let token = ApiToken {
            id,
            secret: self.keyring.keyed_hash(KeyPurpose::Token, secret.as_bytes())?,
            name: name.to_owned(),
            scopes,
            expires_at: lifetime.map(|lifetime| self.clock.now().plus(lifetime)),
        };
        let detail = self.keyring.seal(KeyPurpose::AuditDetail, &[], token.audit_description().as_bytes())?;
        let action = alerts.attach_to(Action::CreateApiToken(token));
        map_rejection(self.propose_with_detail(actor, action, Some(detail)).await?)?;
        Ok(reveal_api_token(id, &secret))
    }
}

#[cfg(test)]
mod tests;
