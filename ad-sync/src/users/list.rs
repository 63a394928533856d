//! Lists users page by page (RFC 2696), for tasks that process all users. Only one page is in memory at a time.
//!
//! All pages of a list come over one connection, since another controller cannot continue the list. When the list
//! breaks off, the caller starts a new one.

use super::dialect::{AccountState, GroupMembers, KnownMembers, LdapDialect, StatePart};
use crate::connection::{LdapConnection, LdapEntry, MAX_PAGE_SIZE, filter};
use crate::error::LdapRequestError;
use crate::users::profile::{self, ProfileAttributes};
use crate::users::time;
use passquorum_domain::directory::PersonQuery;
use passquorum_domain::directory::{DistinguishedName, ListedUser, UserRef};
use passquorum_domain::ports::{DirectoryErrorKind, ProfileFilter, UserFilter};
use passquorum_domain::types::ids::ConnectionId;
use std::collections::BTreeSet;

/// The most pages without a user in one list. Missing rights can make some pages empty; a broken controller could send
/// them endlessly.
const MAX_EMPTY_PAGES: u32 = 1000;

/// A list that is being read.
pub(crate) struct UserCursor {
    dialect: &'static dyn LdapDialect,
    /// The users to keep, if the filter finds more.
    members: Option<KnownMembers>,
    connection: LdapConnection,
    base: DistinguishedName,
    filter: String,
    /// The place where the next page begins.
    position: ListPosition,
    empty_pages: u32,
    /// Whether to read when each password was set and expires.
    with_expiry: bool,
    with_disabled_flag: bool,
    is_sample: bool,
    search_attributes: Vec<&'static str>,
}

enum ListPosition {
    Start,
    After(Vec<u8>),
    End,
}

impl UserCursor {
    /// Prepares a list. Asks the controller only for the groups that the list needs.
    pub(crate) async fn open(
        dialect: &'static dyn LdapDialect,
        connection: &LdapConnection,
        base: &DistinguishedName,
        user_filter: &UserFilter,
        profiles: &ProfileAttributes,
    ) -> Result<Self, LdapRequestError> {
        let mut conditions = Vec::new();
        let mut position = ListPosition::Start;
        let mut members = None;
        if let Some(group) = &user_filter.member_of {
            match dialect.group_members(connection, group).await? {
                GroupMembers::Filter(filter) => conditions.push(filter),
                GroupMembers::Known(group_members) => members = Some(group_members),
            }
        }
        match user_filter.profile {
            ProfileFilter::Any => {}
            ProfileFilter::InEitherAttribute => {
                conditions.push(filter::any_of(profiles.names().map(profile::presence_filter)));
            }
            ProfileFilter::InCurrentAttribute => {
                conditions.extend(profiles.names().next().map(profile::presence_filter));
            }
            ProfileFilter::InFormerAttribute => match profiles.former() {
                Some(former) => conditions.push(profile::presence_filter(former)),
                None => position = ListPosition::End,
            },
            ProfileFilter::DigestOtherThan(digest) => {
                let filters = profiles.names().map(|name| profile::other_digest_filter(name, digest));
                conditions.push(filter::any_of(filters));
            }
        }
        conditions.extend(user_filter.foreign_value_in.as_deref().map(profile::foreign_value_filter));
        let base = match &user_filter.base {
            Some(subtree) if !subtree.is_within(base) => {
                return Err(LdapRequestError::Reason(DirectoryErrorKind::NotFound));
            }
            Some(subtree) => subtree.clone(),
            None => base.clone(),
        };
        let filter = filter::users_where(connection.schema(), &conditions);
        let with_expiry = user_filter.with_expiry;
        let search_attributes = user_filter.search_attributes();
        Ok(Self {
            dialect,
            members,
            connection: connection.clone(),
            base,
            filter,
            position,
            empty_pages: 0,
            with_expiry,
            with_disabled_flag: user_filter.with_disabled_flag,
            is_sample: user_filter.is_sample,
            search_attributes,
        })
    }

    /// The next page; `None` after the last.
    pub(crate) async fn next_page(
        &mut self,
        connection: ConnectionId,
        dc: &str,
    ) -> Result<Option<Vec<ListedUser>>, LdapRequestError> {
        let cookie = match std::mem::replace(&mut self.position, ListPosition::End) {
            ListPosition::Start => Vec::new(),
            ListPosition::After(cookie) => cookie,
            ListPosition::End => return Ok(None),
        };
        let required = ["objectGUID", "sAMAccountName", "whenCreated"];
        // A computed attribute costs the controller time for each user.
        let is_needed =
            |name: &&str| self.with_expiry || (self.with_disabled_flag && !name.ends_with("Computed"));
        let optional = self.dialect.state_attributes(StatePart::Expiry).iter().copied().filter(is_needed);
        let optional = optional.chain(self.members.as_ref().map(|_| "gidNumber"));
        let attributes = required.into_iter().chain(optional).chain(self.search_attributes.iter().copied());
        let attributes = Vec::from_iter(attributes.collect::<BTreeSet<&str>>());
        let page = self
            .connection
            .search_page(self.base.as_str(), &self.filter, &attributes, MAX_PAGE_SIZE, cookie)
            .await?;
        if !page.cookie.is_empty() && !self.is_sample {
            self.connection.reserve();
            self.position = ListPosition::After(page.cookie);
        }
        if page.entries.is_empty() {
            self.empty_pages += 1;
        }
        if self.empty_pages > MAX_EMPTY_PAGES {
            return Err(LdapRequestError::NotDone);
        }
        let mut users = page.entries;
        users.retain(|user| self.members.as_ref().is_none_or(|members| is_member(user, members)));
        let states = if self.with_expiry || self.with_disabled_flag {
            self.dialect.account_states(&self.connection, &users).await?
        } else {
            vec![AccountState::default(); users.len()]
        };
        Ok(Some(
            users
                .iter()
                .zip(states)
                .filter_map(|(user, state)| {
                    to_listed_user(user, state, connection, dc, &self.search_attributes)
                })
                .collect(),
        ))
    }
}

fn is_member(user: &LdapEntry, members: &KnownMembers) -> bool {
    DistinguishedName::parse(user.dn()).is_ok_and(|dn| members.names.contains(&dn.normalized()))
        || user.texts("sAMAccountName").iter().any(|account| members.accounts.contains(account))
        || user.number("gidNumber").is_some_and(|number| members.gid_numbers.contains(&number))
}

/// Of the aliases it is all email addresses, with a space between two.
fn search_value(entry: &LdapEntry, name: &str) -> Option<String> {
    if name != PersonQuery::ALIAS_ATTRIBUTE {
        return entry.text(name).map(str::to_owned);
    }
    let aliases = entry.texts(name).iter().filter_map(|alias| alias.split_once(':'));
    let addresses: Vec<_> =
        aliases.filter(|(kind, _)| kind.eq_ignore_ascii_case("smtp")).map(|(_, address)| address).collect();
    (!addresses.is_empty()).then(|| addresses.join(" "))
}

/// Leaves out a user who cannot be read, so that one broken object does not end a task for all others.
fn to_listed_user(
    entry: &LdapEntry,
    state: AccountState,
    connection: ConnectionId,
    dc: &str,
    search_attributes: &[&'static str],
) -> Option<ListedUser> {
    let read = || {
        let user = UserRef { connection, guid: entry.guid()?, dc: dc.to_owned() };
        let dn = DistinguishedName::parse(entry.dn()).ok()?;
        let is_enabled = !state.status.disabled;
        Some(ListedUser {
            user,
            dn,
            account: entry.text("sAMAccountName")?.to_owned(),
            created: entry.text("whenCreated").and_then(time::parse_generalized),
            password_expires: state.password_expires.filter(|_| is_enabled),
            password_set: state.password_set.filter(|_| is_enabled && state.can_require_change),
            status: state.status,
            search_values: search_attributes
                .iter()
                .filter_map(|name| Some((*name, search_value(entry, name)?)))
                .collect(),
        })
    };
    let listed = read();
    if listed.is_none() {
        tracing::warn!(
            dn = entry.dn(),
            "left a user out of a list: their account name or GUID cannot be read"
        );
    }
    listed
}
