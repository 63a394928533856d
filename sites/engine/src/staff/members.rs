//! Lists the people in a group that gives a role.

use crate::error::AppError;
use crate::ports::Ports;
use crate::users::objects::present_names;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::scope::RoleScope;
use passquorum_domain::ports::UserFilter;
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
        let mut members = Self { names: Vec::new(), problem: None, claimed_count };
        let result = timeout_at(deadline, Box::pin(members.add_names(ports, config, scope))).await;
        match result {
            Ok(Ok(())) => {}
            Ok(Err(error)) => {
                members.problem = Some(format!("The group cannot be read. {}", error.user_message()))
            }
            Err(_) => members.problem = Some("The directory did not answer in time. Try again.".to_owned()),
        }
        members.names.sort();
        members
    }

    async fn add_names(
        &mut self,
        ports: &Ports,
        config: &RealmConfig,
        scope: &RoleScope,
    ) -> Result<(), AppError> {
        let directory = ports.directories.open(scope.connection).await?;
        let known = ports.consensus.local_state().known_objects(scope.connection);
        let member_of = present_names(&known, &*directory, std::slice::from_ref(&scope.group)).await?.pop();
        if member_of.is_none() {
            self.problem = Some("The directory no longer has this group.".to_owned());
            return Ok(());
        }
        let filter = UserFilter { member_of, with_disabled_flag: true, ..UserFilter::default() };
        let mut pages = directory.list_users(&filter).await?;
        while let Some(users) = pages.next_page().await? {
            for user in users {
                if self.names.len() == MAX_MEMBERS {
                    self.problem =
                        Some(format!("Only {MAX_MEMBERS} members are listed. The group has more."));
                    return Ok(());
                }
                let remark = if user.status.disabled { " (disabled)" } else { "" };
                let name = config.logon_name(scope.connection, &user.account);
                self.names.push(config.general.personal_data.account_name(&name).into_owned() + remark);
            }
        }
        Ok(())
    }
}
