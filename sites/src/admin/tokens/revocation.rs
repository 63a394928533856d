//! Revokes an API token, and finds its descendants: the tokens that it made, directly or through others.

use super::token_list::seal_revocation_note;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::ids::{ApiTokenId, JoinTokenId};
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::ports::Ports;
use serde::Serialize;
use std::collections::BTreeSet;
use uuid::Uuid;

/// An API token or an unused join token.
#[derive(Serialize)]
pub(crate) struct DescendantToken {
    pub(crate) id: Uuid,
    pub(crate) name: String,
}

/// Returns the descendants. They can still be revoked after the token itself is gone.
pub(crate) async fn revoke(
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
pub(super) async fn revoke_one(ports: &Ports, actor: &Actor, id: Uuid) -> Result<(), AppError> {
    let state = ports.current_state().await?;
    let (action, note) = match state.api_token(ApiTokenId(id)) {
        Some(token) => (Action::RevokeApiToken(token.id), seal_revocation_note(ports, token.id)?),
        None => (Action::RevokeJoinToken(JoinTokenId(id)), None),
    };
    ports.commit_with_detail(actor.clone(), action, note).await?;
    Ok(())
}

/// Adds all descendants to `known`, and returns those that can be revoked.
pub(super) fn find_descendants(
    state: &RealmState,
    root: Uuid,
    known: &mut BTreeSet<Uuid>,
) -> Vec<DescendantToken> {
    let creators = list_creators(state);
    let mut pending: Vec<Uuid> = known.iter().copied().chain([root]).collect();
    while let Some(parent) = pending.pop() {
        for &(id, creator) in &creators {
            if *creator == Actor::ApiToken(ApiTokenId(parent)) && known.insert(id) {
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

/// Only the audit knows who made a token that is already revoked.
fn list_creators(state: &RealmState) -> Vec<(Uuid, &Actor)> {
    let api = state.api_tokens().map(|token| (token.id.0, state.api_token_record(token.id)));
    let join = state.join_tokens().map(|token| (token.id.0, state.join_token_record(token.id)));
    let registered = api.chain(join).filter_map(|(id, record)| Some((id, record?.made_by.as_ref()?)));
    let audited = state.audit().filter_map(|record| match &record.event {
        AuditEvent::ApiTokenCreated(id) => Some((id.0, &record.actor)),
        AuditEvent::JoinTokenCreated(id, _) | AuditEvent::ReplacementTokenCreated(id, _) => {
            Some((id.0, &record.actor))
        }
        _ => None,
    });
    registered.chain(audited).collect()
}
