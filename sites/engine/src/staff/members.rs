//! Lists the people in a group that gives a role.

use crate::error::AppError;
use crate::ports::Ports;
use crate::users::group_members;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::scope::RoleScope;
use passquorum_domain::ports::ListedUser;

use tokio::time::{Instant, timeout_at};

const MAX_MEMBERS: usize = 200;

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
        let reading = group_members::read(ports, scope.connection, &scope.group, MAX_MEMBERS + 1);
        let mut names = Vec::new();
        let problem = match timeout_at(deadline, reading).await {
            Ok(Ok(Some(members))) => {
                names.extend(members.iter().take(MAX_MEMBERS).map(|member| describe(config, member)));
                names.sort();
                (members.len() > MAX_MEMBERS)
                    .then(|| format!("Only {MAX_MEMBERS} members are listed. The group has more."))
            }
            Ok(Ok(None)) => Some("The directory no longer has this group.".to_owned()),
            Ok(Err(error)) => {
                Some(format!("The group cannot be read. {}", AppError::from(error).user_message()))
            }
            Err(_) => Some("The directory did not answer in time. Reload this page.".to_owned()),
        };
        Self { names, problem, claimed_count }
    }
}

fn describe(config: &RealmConfig, member: &ListedUser) -> String {
    let remark = if member.status.disabled {
        " (disabled)"
    } else if member.status.has_ended() {
        " (expired)"
    } else {
        ""
    };
    let name = config.logon_name(member.user.connection, &member.account);
    config.general.personal_data.account_name(&name).into_owned() + remark
}
