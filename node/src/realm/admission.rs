//! Admits nodes to the realm and creates tokens: implements [`NodeAdmission`].
//!
//! A committed command uses the token up before anything is signed. So a token admits only one node, even if two
//! nodes present it to two voters at once. A node that never received its certificate stays registered and appears in
//! `node list`; the operator removes it and creates a new token. The secret of a token is neither stored nor logged.

use crate::keys::ca::{CaError, pin_of_pem};
use crate::keys::certifier::{CertificateSubject, CertifyError, RealmCertifier};
use crate::keys::keyring::{Keyring, WrapPublicKey};
use crate::keys::token::{JoinTokenText, TokenSecret, reveal_api_token};
use async_trait::async_trait;
use passquorum_domain::ports::{
    AdmissionError, Clock, Consensus, Consistency, Entropy, JoinGrant, JoinRequest, MembershipError,
    NodeAdmission, ProposeError, ReadError, Vault, VaultError, fresh_uuid,
};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, AdmitNode, Command, NewNode};
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::state::outcome::{CommandEffect, Rejection};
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
#[async_trait]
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
        self.propose_noted(actor, action, None).await
    }

    /// Does the same with an encrypted note for the audit.
    async fn propose_noted(
        &self,
        actor: Actor,
        action: Action,
        detail: Option<Sealed>,
    ) -> Result<Result<CommandEffect, Rejection>, ProposeError> {
        let at = self.clock.now();
        let request = RequestId::internal(at, fresh_uuid(self.entropy.as_ref()));
        self.consensus.propose(Command { request, at, actor, detail, action }).await
    }

    async fn state(&self) -> Result<Arc<RealmState>, AdmissionError> {
        let read = self.consensus.read(Consistency::Linearizable).await;
        read.map_err(|error| match error {
            ReadError::NoQuorum => ProposeError::NoQuorum.into(),
            ReadError::Busy => ProposeError::Busy.into(),
        })
    }

    /// Creates a join token, and the record that the realm stores of it.
    fn fresh_token(
        &self,
        state: &RealmState,
        role: NodeRole,
        life: Span,
    ) -> Result<(JoinTokenText, JoinToken), AdmissionError> {
        let realm = state.realm().ok_or(VaultError::NoKey)?;
        let pin = pin_of_pem(&realm.authority).map_err(|_| VaultError::DoesNotOpen)?;
        let entropy = self.entropy.as_ref();
        let text =
            JoinTokenText { id: JoinTokenId(fresh_uuid(entropy)), secret: TokenSecret::draw(entropy), pin };
        let token = JoinToken {
            id: text.id,
            secret: self.keyring.keyed_hash(KeyPurpose::Token, text.secret.as_bytes())?,
            role,
            expires_at: self.clock.now().plus(life),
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
            let wrap = self.wrap(role, node)?;
            let generation = wrap.as_ref().map(|wrap| wrap.generation);
            let admit = AdmitNode { token, secret, node: node.clone(), wrap };
            match (
                self.propose(Actor::JoinToken(token), Action::AdmitNode(Box::new(admit))).await?,
                generation,
            ) {
                (Ok(CommandEffect::Admitted(node)), _) => return Ok(node),
                (Err(Rejection::KeysChanged), Some(generation)) => {
                    let moved_on = timeout(KEY_WAIT_TIMEOUT, self.keyring.moved_on_from(generation)).await;
                    moved_on.map_err(|_| ProposeError::Busy)?;
                }
                (outcome, _) => {
                    done(outcome)?;
                    return Err(bad("request", "the cluster gave an unexpected answer".to_owned()));
                }
            }
        }
    }

    fn wrap(
        &self,
        role: NodeRole,
        node: &NewNode,
    ) -> Result<Option<passquorum_domain::state::instance::KeyWrap>, AdmissionError> {
        if !role.holds_keys() {
            return Ok(None);
        }
        let bad = || bad("node.wrap_key", "this is not an X25519 public key".to_owned());
        let public = WrapPublicKey::from_bytes(&node.wrap_key).ok_or_else(bad)?;
        match self.keyring.wrap_for(&public) {
            Ok(wrap) => Ok(Some(wrap)),
            Err(VaultError::NoKey) => Err(VaultError::NoKey.into()),
            Err(VaultError::DoesNotOpen) => Err(bad()),
        }
    }
}

fn bad(field: &'static str, message: String) -> AdmissionError {
    AdmissionError::BadRequest { field, message }
}

fn done<T>(outcome: Result<T, Rejection>) -> Result<T, AdmissionError> {
    outcome.map_err(|rejection| match rejection {
        Rejection::TokenInvalid => AdmissionError::TokenInvalid,
        other => bad("request", other.to_string()),
    })
}

fn check(node: &NewNode, level: FeatureLevel) -> Result<(), AdmissionError> {
    let name = node.name.trim();
    if name.is_empty() || name.chars().nth(100).is_some() || name.chars().any(char::is_control) {
        return Err(bad("node.name", "use 1 to 100 characters, none of them control characters".to_owned()));
    }
    if let Err(error) = node.cluster_address.parse::<crate::config::HostPort>() {
        return Err(bad("node.cluster_address", error.to_string()));
    }
    match node.site_url.parse::<crate::config::SiteUrl>() {
        Ok(url) if url.needs() <= level => Ok(()),
        Ok(_) => {
            Err(bad("node.site_url", "a path needs feature level 8; finish the upgrade first".to_owned()))
        }
        Err(error) => Err(bad("node.site_url", error.to_string())),
    }
}

#[async_trait]
impl NodeAdmission for RealmAdmission {
    async fn admit(&self, request: JoinRequest, supports: FeatureLevel) -> Result<JoinGrant, AdmissionError> {
        let token = JoinTokenText::parse(&request.token).map_err(|_| AdmissionError::TokenInvalid)?;
        let secret = self.keyring.keyed_hash(KeyPurpose::Token, token.secret.as_bytes())?;
        let state = self.state().await?;
        let known = state.join_token(token.id).filter(|known| known.secret.matches(&secret));
        let role = known.ok_or(AdmissionError::TokenInvalid)?.role;
        // Checked only now, so that a caller without a valid token learns nothing.
        let level = state.level();
        if supports < level {
            return Err(AdmissionError::ProgramTooOld { level, supports });
        }
        check(&request.node, level)?;
        let realm = state.realm().ok_or(VaultError::NoKey)?;
        self.wrap(role, &request.node)?;
        let NewNode { cluster_address, site_url, .. } = &request.node;
        let sign = |node| {
            let signed = self.certifier.sign(
                &state,
                &CertificateSubject { node, role, cluster_address, site_url },
                &request.csr,
            );
            signed.map_err(|error| match error {
                CertifyError::Vault(error) => error.into(),
                CertifyError::Ca(CaError::BadRequest(_)) | CertifyError::Request(_) => {
                    bad("csr", error.to_string())
                }
                CertifyError::Ca(_) => bad("node", error.to_string()),
            })
        };
        // A trial signature first, so that a bad request does not use the token up.
        sign(NodeId(0))?;
        let address = request.node.cluster_address.clone();
        let node = self.register(token.id, secret, role, &request.node).await?;
        let SignedCertificate { certificate, until } = sign(node)?;
        let certify = Action::CertifyNode { node, until };
        // The token is used up now. An error saying that nothing was changed would make the caller try again with it.
        let certified = self.propose(Actor::JoinToken(token.id), certify).await;
        done(certified.map_err(|_| ProposeError::Unknown)?)?;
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
        life: Span,
    ) -> Result<String, AdmissionError> {
        let state = self.state().await?;
        let (text, token) = self.fresh_token(&state, role, life)?;
        done(self.propose(actor, Action::CreateJoinToken(token)).await?)?;
        Ok(text.reveal())
    }

    async fn create_replacement_token(
        &self,
        actor: Actor,
        replaces: NodeId,
        life: Span,
    ) -> Result<String, AdmissionError> {
        let state = self.state().await?;
        let instance = state.instance(replaces).filter(|instance| instance.is_active());
        let role = instance.ok_or(MembershipError::NoSuchNode(replaces))?.role;
        let (text, token) = self.fresh_token(&state, role, life)?;
        match self.propose(actor, Action::CreateReplacement { token, replaces }).await? {
            Err(Rejection::NotFound) => Err(MembershipError::NoSuchNode(replaces).into()),
            outcome => done(outcome).map(|_| text.reveal()),
        }
    }

    async fn create_api_token(
        &self,
        actor: Actor,
        name: &str,
        scopes: BTreeSet<ApiScope>,
        life: Option<Span>,
    ) -> Result<String, AdmissionError> {
        let id = ApiTokenId(fresh_uuid(self.entropy.as_ref()));
        let secret = TokenSecret::draw(self.entropy.as_ref());
        let token = ApiToken {
            id,
            secret: self.keyring.keyed_hash(KeyPurpose::Token, secret.as_bytes())?,
            name: name.to_owned(),
            scopes,
            expires_at: life.map(|life| self.clock.now().plus(life)),
        };
        let detail = self.keyring.seal(KeyPurpose::AuditDetail, &[], token.described().as_bytes())?;
        done(self.propose_noted(actor, Action::CreateApiToken(token), Some(detail)).await?)?;
        Ok(reveal_api_token(id, &secret))
    }
}

#[cfg(test)]
mod tests;
