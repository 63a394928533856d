//! Lists the members of the groups that have roles. They come from listings, since a census omits domains without a policy.

use crate::error::AppError;
use crate::ports::Ports;
use crate::users;
use crate::users::listing::{self, Freshness};
use passquorum_domain::config::RealmConfig;
use passquorum_reports::RoleHolder;

pub(super) async fn list(
    ports: &Ports,
    config: &RealmConfig,
    freshness: Freshness,
) -> Result<Vec<RoleHolder>, AppError> {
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
        let listing = listing::get_configured(ports, config, scope.connection, freshness).await?;
        for account in listing.members(&scope.group).into_iter().flatten() {
            let name = config.logon_name(scope.connection, account.name());
            holders.push(holder(
                users::subject(ports, &listing.user(account))?,
                Some(name),
                account.status.is_closed(),
            ));
        }
    }
    Ok(holders)
}
