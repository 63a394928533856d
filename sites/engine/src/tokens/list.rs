//! Lists the realm's tokens for the Admin site and the API: who created each, when it expires, and when it was last
//! used. The list contains no secret.

use crate::audit::audit_text;
use crate::audit::note::{AuditNote, split_detail};
use crate::ports::Ports;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::state::token::{ApiScope, ApiToken, JoinToken, TokenRecord};
use passquorum_domain::types::ids::{ApiTokenId, JoinTokenId, KeyedHash, NodeId};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// An API token.
#[derive(Serialize, Deserialize)]
pub struct ApiTokenView {
    pub id: ApiTokenId,
    pub name: String,
    pub scopes: BTreeSet<ApiScope>,
    #[serde(flatten)]
    pub origin: TokenOrigin,
    /// `None` if the token never expires.
    pub expires_at: Option<Timestamp>,
    /// Accurate to ten minutes.
    pub last_used_at: Option<Timestamp>,
    /// Whether the account of its creator is disabled or missing.
    #[serde(default)]
    pub creator_left: bool,
}

/// A token that lets a node join.
#[derive(Serialize, Deserialize)]
pub struct JoinTokenView {
    pub id: JoinTokenId,
    pub role: NodeRole,
    /// The node that the new node replaces.
    pub replaces: Option<NodeId>,
    #[serde(flatten)]
    pub origin: TokenOrigin,
    pub expires_at: Timestamp,
    /// The node that joined with this token.
    pub used_by: Option<NodeId>,
}

/// Who created a token and when, if the register or the audit records it.
#[derive(Default, Serialize, Deserialize)]
pub struct TokenOrigin {
    pub made_by: Option<String>,
    pub made_at: Option<Timestamp>,
}

/// The API tokens, by name.
pub fn api_tokens(ports: &Ports, state: &RealmState) -> Vec<ApiTokenView> {
    let entry = |token: &ApiToken| {
        let record = state.api_token_record(token.id);
        ApiTokenView {
            id: token.id,
            name: token.name.clone(),
            scopes: token.scopes.clone(),
            origin: find_origin(ports, state, record, |event| {
                *event == AuditEvent::ApiTokenCreated(token.id)
            }),
            expires_at: token.expires_at,
            last_used_at: record.and_then(|record| record.last_used),
            creator_left: state.has_creator_left(token.id),
        }
    };
    let mut entries: Vec<_> = state.api_tokens().map(entry).collect();
    entries.sort_by_cached_key(|entry| entry.name.to_lowercase());
    entries
}

/// The join tokens, latest expiry first.
pub fn join_tokens(ports: &Ports, state: &RealmState) -> Vec<JoinTokenView> {
    let entry = |token: &JoinToken| {
        let is_creation = |event: &AuditEvent| match event {
            AuditEvent::JoinTokenCreated(id, _) | AuditEvent::ReplacementTokenCreated(id, _) => {
                *id == token.id
            }
            _ => false,
        };
        JoinTokenView {
            id: token.id,
            role: token.role,
            replaces: state
                .replacements()
                .find(|(_, token_id, _)| *token_id == token.id)
                .map(|(node, ..)| node),
            origin: find_origin(ports, state, state.join_token_record(token.id), is_creation),
            expires_at: token.expires_at,
            used_by: token.used_by,
        }
    };
    let mut entries: Vec<_> = state.join_tokens().map(entry).collect();
    entries.sort_by_key(|entry| std::cmp::Reverse(entry.expires_at));
    entries
}

/// For a token that is older than the register, falls back to its audit record while that is kept.
fn find_origin(
    ports: &Ports,
    state: &RealmState,
    record: Option<&TokenRecord>,
    is_creation: impl Fn(&AuditEvent) -> bool,
) -> TokenOrigin {
    let from_record = record.and_then(|record| Some((record.made_by.as_ref()?, record.made_at?)));
    let from_audit = || {
        let record = state.audit().rev().find(|record| is_creation(&record.event))?;
        Some((&record.actor, record.at))
    };
    from_record.or_else(from_audit).map_or_else(TokenOrigin::default, |(actor, at)| TokenOrigin {
        made_by: Some(creator_name(ports, state, actor)),
        made_at: Some(at),
    })
}

/// Names the creator of a token. A person gets the name of their last sign-in, while the audit keeps it.
fn creator_name(ports: &Ports, state: &RealmState, actor: &Actor) -> String {
    let name = match actor {
        Actor::Administrator(person) | Actor::Helpdesk(person) | Actor::User(person) => {
            last_sign_in_name(ports, state, *person)
        }
        Actor::ApiToken(id) => state.api_token(*id).map(|token| format!("API token {}", token.name)),
        Actor::Realm | Actor::LocalOperator(_) | Actor::JoinToken(_) | Actor::Anonymous => None,
    };
    name.unwrap_or_else(|| audit_text::describe_actor(actor))
}

fn last_sign_in_name(ports: &Ports, state: &RealmState, person: KeyedHash) -> Option<String> {
    let mut records = state.audit_of(person);
    let signed_in = records.find(|record| matches!(record.event, AuditEvent::SignedIn(_)))?;
    let detail = ports.vault.open(KeyPurpose::AuditDetail, &[], state.readable_detail(signed_in)?).ok()?;
    let (note, _) = split_detail(&detail);
    AuditNote(&note).sign_in_name().map(str::to_owned)
}
