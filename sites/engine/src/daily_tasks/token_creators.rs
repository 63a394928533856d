//! Marks the API tokens whose creator's account is disabled or missing. They keep working, since programs may depend on them.

use super::accounts::AccountListing;
use crate::error::AppError;
use crate::ports::Ports;
use crate::users::listing::Freshness;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::daily_task::{DailyTask, TaskStep};

pub(super) async fn mark_tokens(ports: &Ports) -> Result<(), AppError> {
    let state = ports.consensus.local_state();
    let Some(config) = state.config() else { return Ok(()) };
    let creators: Vec<_> =
        state.api_tokens().filter_map(|token| Some((token.id, state.token_creator(token.id)?))).collect();
    if creators.is_empty() {
        return Ok(());
    }
    let mut accounts = AccountListing::read(ports, config, Freshness::RECENT).await?;
    // An account that seems to be gone cannot be read again by its key.
    if creators
        .iter()
        .any(|(id, creator)| !accounts.enabled.contains(creator) && !state.has_creator_left(*id))
    {
        accounts = AccountListing::read(ports, config, Freshness::Fresh).await?;
    }
    for (id, creator) in creators {
        let creator_left = !accounts.enabled.contains(&creator);
        if creator_left != state.has_creator_left(id) {
            let step = TaskStep::MarkToken { id, creator_left };
            ports.commit(Actor::Realm, Action::DailyTask { task: DailyTask::Statistics, step }).await?;
        }
    }
    Ok(())
}
