//! Who may still reset their password after a bulk task has removed their methods.

use super::dry_run::BulkDryRun;
use super::user_ref;
use crate::error::AppError;
use crate::ports::Ports;
use crate::profiles::profile_store::{self, StoredProfile};
use crate::reset_ability::verdict;
use crate::users;
use crate::users::standing::{self, ServingPolicy};
use passquorum_domain::directory::ObjectGuid;
use passquorum_domain::state::outcome::Rejection;

/// Each user costs several searches.
const MAX_CHECKED_USERS: usize = 20;

#[derive(Default)]
pub struct RemainingResets {
    pub accounts: Vec<String>,
    pub unchecked_count: usize,
}

impl RemainingResets {
    /// A failure only ends the check: it must not hold up the response to a breach.
    pub async fn find(ports: &Ports, dry_run: &BulkDryRun) -> Self {
        if !dry_run.measures.unregister && !dry_run.measures.end_methods {
            return Self::default();
        }
        let mut found = Self { accounts: Vec::new(), unchecked_count: dry_run.users.len() };
        for user in dry_run.users.iter().take(MAX_CHECKED_USERS) {
            match Box::pin(may_reset(ports, dry_run, user.guid)).await {
                Ok(true) => found.accounts.push(user.account.clone()),
                Ok(false) => {}
                Err(error) => {
                    tracing::warn!(failure = %error, "could not check who can reset after a bulk task");
                    break;
                }
            }
            found.unchecked_count -= 1;
        }
        found
    }
}

async fn may_reset(ports: &Ports, dry_run: &BulkDryRun, guid: ObjectGuid) -> Result<bool, AppError> {
    let state = ports.current_state().await?;
    let config = state.config().ok_or(Rejection::NoRealm)?;
    let user = user_ref(dry_run.connection, guid);
    let Some(found) = users::find_by_ref(ports, config, &user).await? else { return Ok(false) };
    let assessment = standing::assess(config, &found).await?;
    let Some(ServingPolicy { policy, matched, .. }) = assessment.serving_policy()? else { return Ok(false) };
    let stored = if dry_run.measures.unregister {
        StoredProfile::Empty
    } else {
        profile_store::read(ports, &*matched.directory, &matched.record.user).await?
    };
    verdict::may_reset_without_credentials(ports, &state, policy, matched, &stored).await
}
