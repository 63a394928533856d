//! Marks the API tokens whose creator's account is disabled or missing. They keep working, since programs may depend on them.

use super::accounts::AccountListing;
use crate::error::AppError;
use crate::ports::Ports;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::daily_task::{DailyTask, TaskStep};
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::{ApiTokenId, KeyedHash};

pub(super) async fn mark_tokens(ports: &Ports) -> Result<(), AppError> {
    let state = ports.consensus.local_state();
    let Some(config) = state.config() else { return Ok(()) };
    let creators: Vec<_> =
        state.api_tokens().filter_map(|token| Some((token.id, find_creator(&state, token.id)?))).collect();
    if creators.is_empty() || state.level() < FeatureLevel::TENTH {
        return Ok(());
    }
    let accounts = AccountListing::read(ports, config).await?;
    for (id, creator) in creators {
        let creator_left = !accounts.enabled.contains(&creator);
        if creator_left != state.has_creator_left(id) {
            let step = TaskStep::MarkToken { id, creator_left };
            ports.commit(Actor::Realm, Action::DailyTask { task: DailyTask::Statistics, step }).await?;
        }
    }
    Ok(())
}

/// The administrator who created a token, directly or through other tokens.
fn find_creator(state: &RealmState, mut id: ApiTokenId) -> Option<KeyedHash> {
    // No chain is longer than the list of tokens.
    for _ in state.api_tokens() {
        match state.api_token_record(id)?.made_by.as_ref()? {
            Actor::Administrator(subject) => return Some(*subject),
            Actor::ApiToken(parent) => id = *parent,
            _ => return None,
        }
    }
    None
}
