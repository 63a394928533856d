//! Remembers who is staff by an issuer's claim, which the directory does not show. The memory protects a user, and gives no role.

use super::staff_groups;
use crate::error::AppError;
use crate::ports::Ports;
use crate::users::{self, DirectoryMatches, UserMatch};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::LoginName;
use passquorum_domain::policy::scope::RoleScope;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::error_code::ErrorCode;

/// Adds the claimed groups that have a role. Earlier ones stay, since another issuer may still claim them.
pub(crate) async fn remember(
    ports: &Ports,
    config: &RealmConfig,
    matches: &DirectoryMatches,
    claimed: &[RoleScope],
) -> Result<(), AppError> {
    let staff = staff_groups(config);
    if !claimed.iter().any(|group| is_among(group, &staff)) {
        return Ok(());
    }
    let mut groups = Vec::new();
    for group in claimed.iter().chain(&matches.claimed_groups) {
        if is_among(group, &staff) && !is_among(group, &groups) {
            groups.push(group.clone());
        }
    }
    let subject = users::subject(ports, matches.user())?;
    ports.commit(Actor::User(subject), Action::RememberClaimedStaff { subject, groups }).await.map(drop)
}

/// Removes the memory of a user who has lost their role at the issuer.
pub async fn forget(ports: &Ports, actor: Actor, name: &LoginName) -> Result<(), AppError> {
    let not_found = |message: &'static str| Err(AppError::new(ErrorCode::NotFound).with_message(message));
    let config = ports.current_config().await?;
    let matches = match users::find(ports, &config, name).await? {
        UserMatch::One(matches) => matches,
        UserMatch::NotFound => return not_found("No user has this name."),
        UserMatch::Ambiguous => {
            return not_found("Several users have this name. Use DOMAIN\\name or the user principal name.");
        }
    };
    if matches.claimed_groups.is_empty() {
        return not_found("The realm remembers no claimed role of this user.");
    }
    let action = Action::ForgetClaimedStaff(users::subject(ports, matches.user())?);
    let detail = ports.seal_detail(&name.to_string())?;
    ports.commit_with_detail(actor, action, Some(detail)).await.map(drop)
}

fn is_among(group: &RoleScope, groups: &[RoleScope]) -> bool {
    groups.iter().any(|other| other.connection == group.connection && other.group.is_same(&group.group))
}
