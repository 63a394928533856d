//! Tries changed servers and OUs in the directory, for ids and rights that they lack.

use super::directory_names::served_ous;
use crate::ports::Ports;
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::{Directory, DirectoryError, RightStatus, RightsQuery, UserFilter};
use passquorum_domain::types::ids::ConnectionId;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::timeout;

const TRIAL_TIMEOUT: Duration = Duration::from_secs(5);
pub(super) const FILTER_REMEDY: &str = "Correct the user filter or the filter for disabled accounts, and let the service account read the attributes that they name.";

/// The tests of servers report one that fails.
pub(super) async fn warnings(ports: &Ports, current: &RealmConfig, next: &RealmConfig) -> Vec<String> {
    let state = ports.consensus.local_state();
    let configured = next;
    let [current, next] = &[current, next].map(|config| state.with_present_names(config));
    let mut trial = DirectoryTrial { ports, current, next, configured, opened: BTreeMap::new() };
    let mut warnings = Vec::new();
    timeout(TRIAL_TIMEOUT, trial.check_ids(&mut warnings)).await.ok();
    timeout(TRIAL_TIMEOUT, trial.check_rights(&mut warnings)).await.ok();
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

struct DirectoryTrial<'a> {
    ports: &'a Ports,
    current: &'a RealmConfig,
    next: &'a RealmConfig,
    /// The next version with the names as they are written.
    configured: &'a RealmConfig,
    opened: BTreeMap<ConnectionId, Arc<dyn Directory>>,
}

impl DirectoryTrial<'_> {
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
                    "The new servers of {alias} lack groups or OUs that the settings use. Others with the same names give no role and no access. If the directory was rebuilt, save and then run on a voter: passquorum directory adopt --domain {alias} --all"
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
}
