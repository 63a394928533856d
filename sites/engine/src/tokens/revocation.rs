//! Revokes a token, and finds its descendants: the tokens that it made, directly or through others.

use crate::error::AppError;
use crate::ports::Ports;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{ApiTokenId, JoinTokenId};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use uuid::Uuid;

/// An API token or an unused join token.
#[derive(Serialize, Deserialize)]
pub struct DescendantToken {
    pub id: Uuid,
    pub name: String,
}

/// Returns the descendants. They can still be revoked after the token itself is gone.
pub async fn revoke(
    ports: &Ports,
    actor: &Actor,
    id: Uuid,
    with_descendants: bool,
) -> Result<Vec<DescendantToken>, AppError> {
    let is_present = ports.current_state().await?.api_token(ApiTokenId(id)).is_some();
    if is_present {
        revoke_one(ports, actor, id).await?;
    } else if !with_descendants {
        return Err(Rejection::NotFound.into());
    }
    let mut known = BTreeSet::new();
    let mut descendants = Vec::new();
    // A descendant may create another token before its own turn comes.
    loop {
        let state = ports.current_state().await?;
        let found = find_descendants(&state, id, &mut known);
        if !with_descendants {
            return Ok(found);
        }
        if found.is_empty() {
            break;
        }
        for token in found {
            revoke_one(ports, actor, token.id).await?;
            descendants.push(token);
        }
    }
    if is_present || !descendants.is_empty() { Ok(descendants) } else { Err(Rejection::NotFound.into()) }
}

/// Revokes a token of either kind.
pub async fn revoke_one(ports: &Ports, actor: &Actor, id: Uuid) -> Result<(), AppError> {
    if ports.current_state().await?.api_token(ApiTokenId(id)).is_some() {
        revoke_api_token(ports, actor, ApiTokenId(id)).await
    } else {
        revoke_join_token(ports, actor, JoinTokenId(id)).await
    }
}

pub async fn revoke_api_token(ports: &Ports, actor: &Actor, id: ApiTokenId) -> Result<(), AppError> {
    let state = ports.current_state().await?;
    let note = state.api_token(id).map(|token| ports.seal_detail(&token.audit_description())).transpose()?;
    ports.commit_with_detail(actor.clone(), Action::RevokeApiToken(id), note).await.map(drop)
}

pub async fn revoke_join_token(ports: &Ports, actor: &Actor, id: JoinTokenId) -> Result<(), AppError> {
    if let Some(node) = ports.current_state().await?.join_token(id).and_then(|token| token.used_by) {
        let reason = format!("node {node} has already joined with this token, so no other node can use it");
        let message = format!("Nothing was revoked: {reason}.");
        return Err(AppError::new(ErrorCode::ConditionFailed).with_message(message).with_cause(reason));
    }
    ports.commit(actor.clone(), Action::RevokeJoinToken(id)).await.map(drop)
}

/// Adds all descendants to `known`, and returns those that can be revoked.
pub fn find_descendants(state: &RealmState, root: Uuid, known: &mut BTreeSet<Uuid>) -> Vec<DescendantToken> {
    let ancestors = list_ancestors(state);
    let mut pending: Vec<Uuid> = known.iter().copied().chain([root]).collect();
    while let Some(parent) = pending.pop() {
        for &(id, ancestor) in &ancestors {
            if ancestor.0 == parent && known.insert(id) {
                pending.push(id);
            }
        }
    }
    let api = state.api_tokens().map(|token| DescendantToken { id: token.id.0, name: token.name.clone() });
    let unused = state.join_tokens().filter(|token| token.used_by.is_none());
    let join = unused
        .map(|token| DescendantToken { id: token.id.0, name: format!("join token for a {}", token.role) });
    api.chain(join).filter(|token| known.contains(&token.id)).collect()
}

/// Pairs of a token and one that led to it. For a token from below feature level 11 only the audit knows who made a revoked maker.
fn list_ancestors(state: &RealmState) -> Vec<(Uuid, ApiTokenId)> {
    let api = state.api_tokens().map(|token| (token.id.0, state.api_token_record(token.id)));
    let join = state.join_tokens().map(|token| (token.id.0, state.join_token_record(token.id)));
    let records = api.chain(join).filter_map(|(id, record)| Some((id, record?)));
    let token_of = |actor: &Actor| if let Actor::ApiToken(id) = *actor { Some(id) } else { None };
    let registered = records.flat_map(|(id, record)| {
        let maker = record.made_by.as_ref().and_then(token_of);
        record.ancestors.iter().copied().chain(maker).map(move |ancestor| (id, ancestor))
    });
    let audited = state.audit().filter_map(|record| match record.event {
        AuditEvent::ApiTokenCreated(ApiTokenId(id)) | AuditEvent::JoinTokenCreated(JoinTokenId(id), _) => {
            Some((id, token_of(&record.actor)?))
        }
        _ => None,
    });
    registered.chain(audited).collect()
}
