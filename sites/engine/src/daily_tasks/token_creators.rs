//! Marks the API tokens whose creator's account is disabled or missing. They keep working, since programs may depend on them.

use super::accounts::AccountListing;
use crate::error::AppError;
use crate::ports::Ports;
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
