//! Lists the members of the groups that have roles. They come from the directory, since a census omits domains without a policy.

use crate::error::AppError;
use crate::ports::Ports;
use crate::users::{self, group_members};
use passquorum_domain::config::RealmConfig;
use passquorum_reports::RoleHolder;

pub(super) async fn list(ports: &Ports, config: &RealmConfig) -> Result<Vec<RoleHolder>, AppError> {
    let state = ports.consensus.local_state();
    let mut holders = Vec::new();
    for (role, scope) in config.role_assignments() {
        let holder = |subject, name, is_disabled| RoleHolder {
            role: role.clone(),
            group: scope.group.clone(),
            subject,
            name,
            is_disabled,
        };
        for subject in state.claimed_members(&scope, ports.now()) {
            holders.push(holder(subject, None, false));
        }
        for member in group_members::read(ports, scope.connection, &scope.group, usize::MAX)
            .await?
            .into_iter()
            .flatten()
        {
            let name = config.logon_name(scope.connection, &member.account);
            holders.push(holder(users::subject(ports, &member.user)?, Some(name), member.status.is_closed()));
        }
    }
    Ok(holders)
}
