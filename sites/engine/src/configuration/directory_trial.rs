//! Tries changed filters, groups and OUs in the directory, to see whether they leave any user and any administrator.

use super::directory_names::served_ous;
use super::safeguards::lost_resets::PLAN_FRESHNESS;
use crate::ports::Ports;
use crate::ports::listings::{ListedAccount, Listing};
use crate::users::listing;
use crate::users::objects::ListedMemberships;
use crate::users::roles::is_claimable;
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::policy::scope::UserScope;
use passquorum_domain::ports::{Directory, DirectoryError, RightStatus, RightsQuery, UserFilter};
use passquorum_domain::types::ids::ConnectionId;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::timeout;

const TRIAL_TIMEOUT: Duration = Duration::from_secs(5);
const DRAFT_TIMEOUT: Duration = Duration::from_secs(20);
pub(super) const FILTER_REMEDY: &str = "Correct the user filter or the filter for disabled accounts, and let the service account read the attributes that they name.";
const NO_ADMINISTRATOR_WARNING: &str = "No administrator with the full role could sign in: the directory shows no enabled member of their groups.";

/// The first failure ends the trial, so that a refused bind is not repeated.
pub(super) async fn warnings(ports: &Ports, current: &RealmConfig, next: &RealmConfig) -> Vec<String> {
    let state = ports.consensus.local_state();
    let configured = next;
    let renamed = &state.with_present_names(current);
    let next = &state.with_present_names(next);
    let (opened, listings) = Default::default();
    let mut trial = DirectoryTrial { ports, current: renamed, next, configured, opened, listings };
    let mut warnings = Vec::new();
    match trial.run(current, &mut warnings).await {
        Ok(()) => {
            // The tests of servers report one that fails.
            timeout(TRIAL_TIMEOUT, trial.check_ids(&mut warnings)).await.ok();
            timeout(TRIAL_TIMEOUT, trial.check_rights(&mut warnings)).await.ok();
        }
        Err(cause) => warnings.push(format!(
            "The realm could not check whether the filters, groups and OUs leave any user: {cause}."
        )),
    }
    warnings
}

pub(super) fn has_filter(connection: &DomainConnection) -> bool {
    connection.ldaps().is_some_and(|ldaps| ldaps.user_filter.is_some() || ldaps.disabled_filter.is_some())
}

pub(super) async fn has_enabled_user(
    directory: &dyn Directory,
    connection: &DomainConnection,
) -> Result<bool, DirectoryError> {
    // It may read all of its own entry, and so pass a filter that hides everybody else.
    let access_account = connection.ldaps().and_then(|ldaps| DistinguishedName::parse(&ldaps.bind_name).ok());
    let mut pages = directory.list_users(&UserFilter { with_details: true, ..UserFilter::default() }).await?;
    while let Some(users) = pages.next_page().await? {
        if users.iter().any(|user| {
            !user.status.is_closed() && access_account.as_ref().is_none_or(|dn| !dn.is_same(&user.dn))
        }) {
            return Ok(true);
        }
    }
    Ok(false)
}

fn is_usable(account: &ListedAccount) -> bool {
    !account.status.is_closed() && !account.is_access_account
}

/// Empty if an identity provider can give the full role, since the directory does not know to whom.
fn administrator_scopes(config: &RealmConfig) -> Vec<UserScope> {
    let groups = config.administrators.iter().filter(|group| group.role.is_full());
    if groups.clone().any(|group| is_claimable(config, &group.members())) {
        return Vec::new();
    }
    groups
        .map(|group| UserScope {
            allowed_groups: vec![group.group.clone()],
            ..UserScope::empty(group.connection)
        })
        .collect()
}

struct DirectoryTrial<'a> {
    ports: &'a Ports,
    current: &'a RealmConfig,
    next: &'a RealmConfig,
    /// The next version with the names as they are written.
    configured: &'a RealmConfig,
    opened: BTreeMap<ConnectionId, Arc<dyn Directory>>,
    listings: BTreeMap<ConnectionId, Arc<Listing>>,
}

impl DirectoryTrial<'_> {
    async fn run(&mut self, current: &RealmConfig, warnings: &mut Vec<String>) -> Result<(), String> {
        let next = self.configured;
        for connection in &next.connections {
            if has_filter(connection) && self.changes_users(connection.id) {
                let listing = self.list(current, connection).await?;
                if !listing.accounts.iter().any(|account| is_usable(account)) {
                    warnings.push(format!(
                        "The filters of {} leave no enabled user. {FILTER_REMEDY}",
                        connection.alias
                    ));
                }
            }
        }
        if self.leaves_nobody(current, &administrator_scopes(current), &administrator_scopes(next)).await? {
            warnings.push(NO_ADMINISTRATOR_WARNING.to_owned());
        }
        for policy in &next.policies {
            let before = current.policy(policy.id).map(|before| before.scope.as_slice()).unwrap_or_default();
            if self.leaves_nobody(current, before, &policy.scope).await? {
                warnings.push(format!(
                    "The policy {} would serve nobody: its groups and OUs admit no enabled user.",
                    policy.name
                ));
            }
        }
        Ok(())
    }

    /// Warns if a connection gets servers that lack the recorded groups and OUs.
    async fn check_ids(&mut self, warnings: &mut Vec<String>) {
        let next = self.next;
        for connection in &next.connections {
            let before = self.current.connection(connection.id).and_then(DomainConnection::ldaps);
            if before.map(|ldaps| &ldaps.servers) == connection.ldaps().map(|ldaps| &ldaps.servers) {
                continue;
            }
            let known = self.ports.consensus.local_state().known_objects(connection.id);
            let mut ids = Vec::new();
            for named in self.configured.named_objects() {
                if let Some(object) = known.get(named.name)
                    && named.connection == connection.id
                    && !object.is_deleted
                {
                    ids.push(object.id);
                }
            }
            if ids.is_empty() {
                continue;
            }
            let Ok(directory) = self.open(connection).await else { return };
            let Ok(found) = directory.locate_objects(&ids, None).await else { return };
            if ids.iter().any(|id| !found.contains_key(id)) {
                let alias = &connection.alias;
                warnings.push(format!(
                    "The new servers of {alias} lack groups or OUs that the settings use. Others with the same names give no role and no access. If the directory was rebuilt, save and then run on a voter: passquorum directory adopt --alias {alias} --all"
                ));
            }
        }
    }

    /// Warns of rights that the service account lacks in newly served OUs.
    async fn check_rights(&mut self, warnings: &mut Vec<String>) {
        let next = self.next;
        for connection in &next.connections {
            let mut added = served_ous(next, connection.id);
            let known = served_ous(self.current, connection.id);
            added.retain(|ou| !known.contains(ou));
            for ou in added {
                let Ok(directory) = self.open(connection).await else { return };
                let query = RightsQuery { user_containers: vec![ou.clone()], ..RightsQuery::default() };
                let Ok(Some(report)) = directory.check_rights(&query).await else { break };
                let mut missing = Vec::new();
                for check in report.checks {
                    if check.status == RightStatus::Missing && check.object.is_within(&ou) {
                        missing.push(check.right.to_string());
                    }
                }
                if !missing.is_empty() {
                    warnings.push(format!(
                        "In {ou}, the service account cannot: {}. To get a script that grants the rights, run passquorum directory delegate.",
                        missing.join("; ")
                    ));
                }
            }
        }
    }

    /// Whether the connection is new, or selects its users in another way.
    fn changes_users(&self, id: ConnectionId) -> bool {
        let [before, after] = [self.current, self.next].map(|config| {
            let ldaps = config.connection(id)?.ldaps()?;
            Some((&ldaps.base, &ldaps.user_filter, &ldaps.disabled_filter))
        });
        before != after
    }

    async fn open(&mut self, connection: &DomainConnection) -> Result<Arc<dyn Directory>, DirectoryError> {
        if let Some(directory) = self.opened.get(&connection.id) {
            return Ok(Arc::clone(directory));
        }
        let directory = if self.current.connection(connection.id) == Some(connection) {
            self.ports.directories.open(connection.id).await?
        } else {
            self.ports.directories.open_draft(connection).await?
        };
        self.opened.insert(connection.id, Arc::clone(&directory));
        Ok(directory)
    }

    /// A changed connection gets a listing of its own.
    async fn list(
        &mut self,
        current: &RealmConfig,
        connection: &DomainConnection,
    ) -> Result<Arc<Listing>, String> {
        if let Some(listing) = self.listings.get(&connection.id) {
            return Ok(Arc::clone(listing));
        }
        let content = listing::configured_content(self.configured, connection.id);
        let result = if current.connection(connection.id) == Some(connection) {
            listing::get(self.ports, connection, content, PLAN_FRESHNESS).await
        } else {
            let reading = async {
                let directory = self.open(self.next.connection(connection.id).unwrap_or(connection)).await?;
                listing::read_listing(self.ports, connection, &*directory, content, None).await.map(Arc::new)
            };
            timeout(DRAFT_TIMEOUT, Box::pin(reading))
                .await
                .map_err(|_| "the directory showed none in time")?
        };
        let listing = result.map_err(|error| error.to_string())?;
        self.listings.insert(connection.id, Arc::clone(&listing));
        Ok(listing)
    }

    /// Scopes that the change does not touch are not tried.
    async fn leaves_nobody(
        &mut self,
        current: &RealmConfig,
        before: &[UserScope],
        after: &[UserScope],
    ) -> Result<bool, String> {
        let is_changed = before != after || after.iter().any(|scope| self.changes_users(scope.connection));
        if !is_changed || !after.iter().any(UserScope::allows_any) {
            return Ok(false);
        }
        let next = self.configured;
        for scope in after.iter().filter(|scope| scope.allows_any()) {
            let Some(connection) = next.connection(scope.connection) else { continue };
            let listing = self.list(current, connection).await?;
            let memberships = ListedMemberships::new(&listing, next);
            if listing
                .accounts
                .iter()
                .any(|account| is_usable(account) && scope.includes(&memberships.of(account)))
            {
                return Ok(false);
            }
        }
        Ok(true)
    }
}
