//! Finds the users of a bulk task, and what they would lose. It changes nothing.

use super::CONCURRENT_USERS;
use crate::error::AppError;
use crate::ports::Ports;
use crate::users;
use crate::visitor::session::StaffSession;
use futures::{StreamExt as _, stream};
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::directory::{DistinguishedName, LoginName, ObjectGuid};
use passquorum_domain::ports::ListedUser;
use passquorum_domain::ports::{Directory, DirectoryError, UserFilter, UserLookup};
use passquorum_domain::state::bulk_task::{BulkMeasures, BulkTask};
use passquorum_domain::types::ids::{ConnectionId, KeyedHash};
use passquorum_domain::types::sealed::KeyPurpose;
use std::collections::BTreeMap;

/// The users whom an administrator means, in one domain.
pub struct BulkSelection {
    pub names: Vec<String>,
    /// Their direct, nested and primary members.
    pub groups: Vec<DistinguishedName>,
    pub ous: Vec<DistinguishedName>,
}

pub struct SelectedUser {
    pub guid: ObjectGuid,
    pub account: String,
    /// How many credentials they have.
    pub methods: usize,
}

pub struct BulkDryRun {
    pub connection: ConnectionId,
    pub measures: BulkMeasures,
    /// The selection in words, without the name of any user.
    pub description: String,
    /// In the order of their logon names.
    pub users: Vec<SelectedUser>,
    /// The names that mean no user of the task, each with the cause.
    pub skipped: Vec<(String, &'static str)>,
}

impl BulkSelection {
    /// The most names. Each costs a search.
    pub const MAX_NAMES: usize = 1_000;
    /// The most groups, and the most OUs.
    pub const MAX_OBJECTS: usize = 20;

    fn describe(&self, alias: &str) -> String {
        let name_list =
            (!self.names.is_empty()).then(|| format!("a list of {} in {alias}", self.names.len()));
        let groups = self.groups.iter().map(|group| format!("members of {group}"));
        let ous = self.ous.iter().map(|ou| format!("users below {ou}"));
        name_list.into_iter().chain(groups).chain(ous).collect::<Vec<_>>().join("; ")
    }
}

impl BulkDryRun {
    /// Differs if the users or the measures do, so that a task starts only as the administrator has seen it.
    pub fn digest(&self, ports: &Ports) -> Result<KeyedHash, AppError> {
        let mut data = serde_json::to_vec(&(self.connection, self.measures)).map_err(AppError::internal)?;
        data.extend(self.users.iter().flat_map(|user| user.guid.0));
        Ok(ports.vault.keyed_hash(KeyPurpose::BulkUsers, &data)?)
    }
}

/// The administrator is left out of their own task, so that they can still sign in and stop it.
pub async fn dry_run(
    ports: &Ports,
    staff: &StaffSession,
    connection: &DomainConnection,
    selection: &BulkSelection,
    measures: BulkMeasures,
) -> Result<BulkDryRun, AppError> {
    let state = ports.current_state().await?;
    let config = ports.current_config().await?;
    let directory = ports.directories.open(connection.id).await?;
    let objects = [selection.groups.as_slice(), &selection.ous].concat();
    if let Some(missing) = directory.find_missing(&objects).await?.first() {
        return Err(AppError::bad_input(format!("{missing} does not exist in {}.", connection.alias)));
    }
    let mut matched = BTreeMap::new();
    let mut skipped = Vec::new();
    let find =
        async |input: String| (find_by_name(ports, &*directory, &config, connection, &input).await, input);
    let mut found = stream::iter(selection.names.clone()).map(find).buffered(CONCURRENT_USERS);
    while let Some((user, input)) = found.next().await {
        match user? {
            Ok(user) => drop(matched.insert(user.user.guid, user)),
            Err(reason) => skipped.push((input, reason)),
        }
    }
    let groups = selection
        .groups
        .iter()
        .map(|group| UserFilter { member_of: Some(group.clone()), ..UserFilter::default() });
    let ous = selection.ous.iter().map(|ou| UserFilter { base: Some(ou.clone()), ..UserFilter::default() });
    for filter in groups.chain(ous).collect::<Vec<_>>() {
        let mut pages = directory.list_users(&filter).await?;
        while let Some(page) = pages.next_page().await? {
            matched.extend(page.into_iter().map(|user| (user.user.guid, user)));
            if matched.len() > BulkTask::MAX_USERS {
                let max_users = BulkTask::MAX_USERS;
                let reason = format!("These are more than {max_users} users. Split them into several tasks.");
                return Err(AppError::bad_input(reason));
            }
        }
    }
    if config.user_id(&staff.user).directory == config.directory_of(connection) {
        skipped.extend(matched.remove(&staff.user.guid).map(|requester| {
            (config.logon_name(connection.id, &requester.account), "This is your own account.")
        }));
    }
    let mut users = Vec::new();
    for (guid, ListedUser { account, user, .. }) in matched {
        let methods = state.credentials(users::subject(ports, &user)?).count();
        users.push(SelectedUser { guid, account: config.logon_name(connection.id, &account), methods });
    }
    users.sort_by_cached_key(|user| user.account.to_lowercase());
    let description = selection.describe(&connection.alias);
    Ok(BulkDryRun { connection: connection.id, measures, description, users, skipped })
}

/// The user with this name, or why there is none.
pub(crate) async fn find_by_name(
    ports: &Ports,
    directory: &dyn Directory,
    config: &RealmConfig,
    connection: &DomainConnection,
    input: &str,
) -> Result<Result<ListedUser, &'static str>, DirectoryError> {
    // The backslash in `CN=Doe\, Jane` would be read as the end of a domain's name.
    if input.contains('=') && input.contains(',') {
        return Ok(Err("This is a distinguished name. Enter the logon name or email address."));
    }
    let Ok(name) = LoginName::parse(input) else {
        return Ok(Err("This is not a logon name, user principal name or email address."));
    };
    let is_this_domain = |domain: &str| {
        users::resolve_domain(ports, config, domain).iter().any(|other| other.id == connection.id)
    };
    // A quotation mark before `DOMAIN\name` is read as part of the domain.
    let name = if name.domain().is_none_or(is_this_domain) { name } else { name.without_decoration() };
    if !name.domain().is_none_or(is_this_domain) {
        return Ok(Err("This name belongs to another domain."));
    }
    Ok(match users::find_in_directory(directory, &name).await? {
        UserLookup::NotFound if input.contains(',') => {
            Err("No user has this name. Enter one logon name or email address per line, not a display name.")
        }
        UserLookup::NotFound => Err("No user has this name."),
        UserLookup::Ambiguous => Err("Several users have this name."),
        UserLookup::One(record) => Ok(ListedUser::from(*record)),
    })
}
