//! Join tokens and API tokens.

use super::ApplyContext;
use crate::state::audit::AuditEvent;
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::state::token::{ApiToken, JoinToken, TokenRecord};
use crate::types::feature_level::FeatureLevel;
use crate::types::ids::{ApiTokenId, JoinTokenId, NodeId};

impl ApplyContext<'_> {
    pub(super) fn create_join_token(&mut self, token: JoinToken) -> CommandOutcome {
        let id = token.id;
        let role = token.role;
        if self.state.join_tokens.contains_key(&id) {
            return Err(Rejection::TokenInvalid);
        }
        self.state.edit().join_tokens().insert(id, token);
        if let Some(record) = self.new_token_record() {
            self.state.edit().join_token_records().insert(id, record);
        }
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
        self.state.edit().api_tokens().insert(id, token);
        if let Some(record) = self.new_token_record() {
            self.state.edit().api_token_records().insert(id, record);
        }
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
    fn new_token_record(&self) -> Option<TokenRecord> {
        (self.state.level >= FeatureLevel::SEVENTH).then(|| TokenRecord {
            made_by: Some(self.actor.clone()),
            made_at: Some(self.at),
            last_used: None,
            creator_left: false,
        })
    }
}
