//! Join tokens and API tokens.

use super::ApplyContext;
use crate::authentication::grant::{Basis, GrantKind, TokenRoot};
use crate::state::RealmState;
use crate::state::audit::{Actor, AuditEvent};
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::state::token::{ApiToken, JoinToken, TokenRecord};
use crate::types::feature_level::FeatureLevel;
use crate::types::ids::{ApiTokenId, JoinTokenId, KeyedHash, NodeId};

impl RealmState {
    /// The administrator who created a token, directly or through other tokens.
    #[must_use]
    pub fn token_creator(&self, id: ApiTokenId) -> Option<KeyedHash> {
        Some(self.token_root(self.api_token_record(id)?)?.person)
    }

    /// None for a token from a node's host, or from before its record. Below feature level 11 a revoked maker hides the root too.
    fn token_root(&self, record: &TokenRecord) -> Option<TokenRoot> {
        let chain = std::iter::successors(Some(record), |record| match record.made_by {
            Some(Actor::ApiToken(maker)) => self.api_token_record(maker),
            _ => None,
        });
        // The id of a revoked token could be used again, and close a cycle.
        chain.take(self.api_tokens.len() + 1).find_map(|record| match record.made_by {
            Some(Actor::Administrator(person)) => Some(TokenRoot { person, at: record.made_at? }),
            _ => record.root,
        })
    }

    /// The token's root, if the token no longer holds.
    fn lost_root(&self, record: &TokenRecord) -> Option<TokenRoot> {
        self.token_root(record).filter(|root| {
            !self.basis_holds(
                GrantKind::Token,
                &Basis { token_root: Some(*root), ..self.party(root.person).into() },
            )
        })
    }
}

impl ApplyContext<'_> {
    pub(super) fn create_join_token(&mut self, token: JoinToken) -> CommandOutcome {
        let id = token.id;
        let role = token.role;
        if self.state.join_tokens.contains_key(&id) {
            return Err(Rejection::TokenInvalid);
        }
        if let Some(record) = self.new_token_record()? {
            self.state.edit().join_token_records().insert(id, record);
        }
        self.state.edit().join_tokens().insert(id, token);
        self.audit(AuditEvent::JoinTokenCreated(id, role), None);
        Ok(CommandEffect::Done)
    }

    pub(super) fn create_replacement(&mut self, token: JoinToken, replaces: NodeId) -> CommandOutcome {
        let instance = self.state.instances.get(&replaces).filter(|instance| instance.is_active());
        let role = instance.ok_or(Rejection::NotFound)?.role;
        let id = token.id;
        self.create_join_token(JoinToken { role, ..token })?;
        self.state.edit().replacements().insert(id, replaces);
        self.audit(AuditEvent::ReplacementTokenCreated(id, replaces), None);
        Ok(CommandEffect::Done)
    }

    /// A removed node no longer needs replacing. Its replacement tokens still admit a node.
    pub(super) fn remove_replacements_of(&mut self, node: NodeId) {
        let replacements = self.state.replacements.iter().filter(|(_, replaces)| **replaces == node);
        for token in replacements.map(|(token, _)| *token).collect::<Vec<_>>() {
            self.state.edit().replacements().remove(&token);
        }
    }

    pub(super) fn create_api_token(&mut self, token: ApiToken) -> CommandOutcome {
        let id = token.id;
        if self.state.api_tokens.contains_key(&id) {
            return Err(Rejection::TokenInvalid);
        }
        if let Some(record) = self.new_token_record()? {
            self.state.edit().api_token_records().insert(id, record);
        }
        self.state.edit().api_tokens().insert(id, token);
        self.audit(AuditEvent::ApiTokenCreated(id), None);
        Ok(CommandEffect::Done)
    }

    pub(super) fn revoke_api_token(&mut self, id: ApiTokenId) -> CommandOutcome {
        self.state.edit().api_tokens().remove(&id).ok_or(Rejection::NotFound)?;
        self.state.edit().api_token_records().remove(&id);
        self.audit(AuditEvent::ApiTokenRevoked(id), None);
        Ok(CommandEffect::Done)
    }

    /// A used token stays: it records the origin of a node.
    pub(super) fn revoke_join_token(&mut self, id: JoinTokenId) -> CommandOutcome {
        let token = self.state.join_tokens.get(&id).ok_or(Rejection::NotFound)?;
        if token.used_by.is_some() {
            return Err(Rejection::ConditionFailed { current: None });
        }
        self.state.edit().join_tokens().remove(&id);
        self.state.edit().replacements().remove(&id);
        self.state.edit().join_token_records().remove(&id);
        self.audit(AuditEvent::JoinTokenRevoked(id), None);
        Ok(CommandEffect::Done)
    }

    /// Tokens from before the seventh level get a record at their next use, which does not name who created
    /// them.
    pub(super) fn record_token_use(&mut self, id: ApiTokenId) -> CommandOutcome {
        if !self.state.api_tokens.contains_key(&id) {
            return Err(Rejection::NotFound);
        }
        let record = self.state.api_token_records.get(&id).cloned().unwrap_or_default();
        // Several nodes may note the same use.
        if record.is_stale(self.at) {
            self.state
                .edit()
                .api_token_records()
                .insert(id, TokenRecord { last_used: Some(self.at), ..record });
        }
        Ok(CommandEffect::Done)
    }

    /// The record of a token that is created now.
    fn new_token_record(&self) -> Result<Option<TokenRecord>, Rejection> {
        let mut record = TokenRecord {
            made_by: Some(self.actor.clone()),
            made_at: Some(self.at),
            root: self.acting_root()?,
            ..TokenRecord::default()
        };
        if let Some(maker) = self.acting_token() {
            let earlier = self.state.api_token_record(maker).into_iter().flat_map(|record| &record.ancestors);
            record.ancestors = earlier.copied().chain([maker]).collect();
            record.ancestors.retain(|id| self.state.api_tokens.contains_key(id));
        }
        Ok((self.state.level >= FeatureLevel::SEVENTH).then_some(record))
    }

    /// Below feature level 11 a token passes nothing on.
    fn acting_token(&self) -> Option<ApiTokenId> {
        match self.actor {
            Actor::ApiToken(id) if self.state.level >= FeatureLevel::ELEVENTH => Some(id),
            _ => None,
        }
    }

    /// The root of the token that acts. Fails if that was revoked while its request was under way.
    pub(super) fn acting_root(&self) -> Result<Option<TokenRoot>, Rejection> {
        let Some(id) = self.acting_token() else { return Ok(None) };
        self.state.api_token(id).ok_or(Rejection::TokenInvalid)?;
        Ok(self.state.api_token_record(id).and_then(|record| self.state.token_root(record)))
    }

    /// Stores the roots of the tokens from below feature level 11, while their makers still show them.
    pub(super) fn store_token_roots(&mut self) {
        for (id, record) in self.state.api_token_records.clone() {
            let root = self.state.token_root(&record);
            self.state.edit().api_token_records().insert(id, TokenRecord { root, ..record });
        }
    }

    /// Revokes the tokens that an objection disputes, and withdraws the passcodes and links that they made.
    pub(super) fn revoke_lost_tokens(&mut self) {
        if self.state.level < FeatureLevel::ELEVENTH {
            return;
        }
        // The note names the user who has objected, and an erasure would not find it in these records.
        let detail = self.detail.take();
        for (id, record) in self.state.join_token_records.clone() {
            if self.state.lost_root(&record).is_some() {
                // Fails for a used one, which stays.
                let _ = self.revoke_join_token(id);
            }
        }
        for (id, record) in self.state.api_token_records.clone() {
            if let Some(root) = self.state.lost_root(&record) {
                let name = self.state.api_token(id).map(|token| token.name.clone());
                self.state.edit().objections().get_or_default(root.person).revoked_tokens.extend(name);
                // Cannot fail: a record has its token.
                let _ = self.revoke_api_token(id);
            }
        }
        for (subject, record) in self.state.trust.clone() {
            if record.bases.values().any(|basis| basis.token_root.is_some()) {
                self.remove_lost_grants(subject);
            }
        }
        self.detail = detail;
    }
}
