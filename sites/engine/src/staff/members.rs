//! Lists the people in a group that gives a role.

use crate::ports::Ports;
use crate::ports::listings::Listing;
use crate::users::listing::{self, Freshness};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::scope::RoleScope;
use std::time::Duration;
use tokio::time::{Instant, timeout_at};

const MAX_MEMBERS: usize = 200;
/// After this the last listing is used.
const FRESH_TIMEOUT: Duration = Duration::from_secs(7);

pub struct RoleMembers {
    /// Logon names, masked as in reports, with a remark for a disabled account.
    pub names: Vec<String>,
    /// Why the list may be incomplete.
    pub problem: Option<String>,
    /// How many people have the role by the claim of an identity provider.
    pub claimed_count: usize,
}

impl RoleMembers {
    pub async fn read(ports: &Ports, config: &RealmConfig, scope: &RoleScope, deadline: Instant) -> Self {
        let claimed_count = ports.consensus.local_state().claimed_members(scope, ports.now()).len();
        let reading =
            listing::get_configured(ports, config, scope.connection, Freshness::FreshWithin(FRESH_TIMEOUT));
        let mut names = Vec::new();
        let problem = match timeout_at(deadline, reading).await {
            Ok(Ok(listing)) => {
                add_names(&mut names, config, &listing, scope).or_else(|| listing::describe_age(ports))
            }
            Ok(Err(error)) => Some(format!("The group cannot be read. {}", error.user_message())),
            Err(_) => Some("The directory is still being read. Reload this page in a minute.".to_owned()),
        };
        Self { names, problem, claimed_count }
    }
}

/// Returns why names are missing.
fn add_names(
    names: &mut Vec<String>,
    config: &RealmConfig,
    listing: &Listing,
    scope: &RoleScope,
) -> Option<String> {
    let Some(mut members) = listing.members(&scope.group) else {
        return Some("The directory no longer has this group.".to_owned());
    };
    for account in members.by_ref().take(MAX_MEMBERS) {
        let remark = if account.status.disabled {
            " (disabled)"
        } else if account.status.has_ended() {
            " (expired)"
        } else {
            ""
        };
        let name = config.logon_name(scope.connection, account.name());
        names.push(config.general.personal_data.account_name(&name).into_owned() + remark);
    }
    names.sort();
    members.next().map(|_| format!("Only {MAX_MEMBERS} members are listed. The group has more."))
}
