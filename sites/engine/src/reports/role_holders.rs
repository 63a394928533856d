//! Lists the members of the groups that have roles. The directory is asked, since a census omits domains without a policy.

use crate::error::AppError;
use crate::ports::Ports;
use crate::users::{self, objects};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::ports::UserFilter;
use passquorum_reports::RoleHolder;
use std::slice;

pub(super) async fn list(ports: &Ports, config: &RealmConfig) -> Result<Vec<RoleHolder>, AppError> {
    let state = ports.consensus.local_state();
    let mut holders = Vec::new();
    for (role, scope) in config.role_assignments() {
        let holder = |subject, name, is_disabled| RoleHolder {
            role: role.clone(),
            group: scope.group.to_string(),
            subject,
            name,
            is_disabled,
        };
        for subject in state.claimed_members(&scope, ports.now()) {
            holders.push(holder(subject, None, false));
        }
        let directory = ports.directories.open(scope.connection).await?;
        let known = state.known_objects(scope.connection);
        let present = objects::locate(&known, &*directory, slice::from_ref(&scope.group)).await?;
        let Some(group) = present.get(&scope.group) else { continue };
        if !directory.find_missing(slice::from_ref(group)).await?.is_empty() {
            continue;
        }
        let filter =
            UserFilter { member_of: Some(group.clone()), with_disabled_flag: true, ..UserFilter::default() };
        let mut pages = directory.list_users(&filter).await?;
        while let Some(page) = pages.next_page().await? {
            for listed in page {
                let name = config.logon_name(scope.connection, &listed.account);
                holders.push(holder(
                    users::subject(ports, &listed.user)?,
                    Some(name),
                    listed.status.disabled,
                ));
            }
        }
    }
    Ok(holders)
}
