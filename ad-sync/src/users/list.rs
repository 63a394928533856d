//! Lists users page by page (RFC 2696), for tasks that process all users. Only one page is in memory at a time.
//!
//! All pages of a list come over one connection, since another controller cannot continue the list. When the list
//! breaks off, the caller starts a new one.

use super::dialect::{AccountState, LdapDialect, ResponseOrigin, StatePart};
use super::members::{self, GroupMembers, GroupTree, Member};
use crate::connection::{LdapConnection, LdapEntry, MAX_PAGE_SIZE, filter};
use crate::error::LdapRequestError;
use crate::users::profile::{self, ProfileAttributes};
use crate::users::time;
use passquorum_domain::directory::{DistinguishedName, ObjectGuid, PersonQuery, UserRef};
use passquorum_domain::ports::{DirectoryErrorKind, ListedUser, ProfileFilter, UserFilter};
use std::collections::BTreeSet;
use std::slice;

/// The most pages without a user in one list. Missing rights can make some pages empty; a broken controller could send
/// them endlessly.
const MAX_EMPTY_PAGES: u32 = 1000;

/// A list that is being read.
pub(crate) struct UserCursor {
    dialect: &'static dyn LdapDialect,
    /// The users to keep, if the filter finds more.
    members: Option<GroupMembers>,
    groups: Vec<(DistinguishedName, GroupMembers)>,
    pub(crate) unknown_groups: Vec<DistinguishedName>,
    protected: GroupMembers,
    connection: LdapConnection,
    base: DistinguishedName,
    /// The searches that are left, the present one last.
    filters: Vec<String>,
    /// The controller's bookmark for its next page.
    cookie: Vec<u8>,
    /// The users so far, if several searches may find one.
    seen: Option<BTreeSet<ObjectGuid>>,
    empty_pages: u32,
    with_details: bool,
    values: BTreeSet<&'static str>,
    profiles: ProfileAttributes,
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
        let connection = &connection.with_deadline(None);
        let mut conditions = Vec::new();
        let mut alternatives = vec![String::new()];
        let mut members = None;
        if let Some(group) = &user_filter.member_of {
            if let Some(found) = dialect.member_conditions(connection, group).await? {
                alternatives = found;
            } else {
                let found =
                    GroupTree::read(dialect, connection).await?.members(slice::from_ref(group)).await?;
                members = Some(found.ok_or(LdapRequestError::Reason(DirectoryErrorKind::NotFound))?);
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
                None => alternatives.clear(),
            },
        }
        conditions.extend(user_filter.foreign_value_in.as_deref().map(profile::foreign_value_filter));
        let base = match &user_filter.base {
            Some(subtree) if !subtree.is_within(base) => {
                return Err(LdapRequestError::Reason(DirectoryErrorKind::NotFound));
            }
            Some(subtree) => subtree.clone(),
            None => base.clone(),
        };
        let to_filter =
            |one| filter::users_where(connection.schema(), &[vec![one], conditions.clone()].concat());
        let mut cursor = Self {
            dialect,
            members,
            groups: Vec::new(),
            unknown_groups: Vec::new(),
            protected: GroupMembers::default(),
            connection: connection.clone(),
            base,
            seen: (alternatives.len() > 1).then(BTreeSet::new),
            filters: alternatives.into_iter().map(to_filter).collect(),
            cookie: Vec::new(),
            empty_pages: 0,
            with_details: user_filter.with_details,
            values: user_filter.attributes.clone(),
            profiles: profiles.clone(),
        };
        let shows_protection =
            user_filter.with_details && user_filter.member_of.is_none() && connection.schema().is_microsoft();
        if shows_protection || !user_filter.groups.is_empty() {
            let tree = GroupTree::read(dialect, connection).await?;
            for group in &user_filter.groups {
                match tree.members(slice::from_ref(group)).await? {
                    Some(members) => cursor.groups.push((group.clone(), members)),
                    None => cursor.unknown_groups.push(group.clone()),
                }
            }
            cursor.protected = tree.members(&tree.protected).await?.unwrap_or_default();
        }
        Ok(cursor)
    }

    fn attributes(&self) -> Vec<&str> {
        let mut attributes = BTreeSet::from(["objectGUID", "sAMAccountName", "whenCreated"]);
        attributes.extend(&self.values);
        if self.with_details {
            attributes.extend(self.dialect.state_attributes(StatePart::Expiry));
            attributes.extend(self.profiles.names());
            attributes.extend(
                ["objectSid", "adminCount"].iter().filter(|_| self.connection.schema().is_microsoft()),
            );
        }
        if self.with_details || self.members.is_some() || !self.groups.is_empty() {
            attributes.extend(members::user_attributes(&self.connection));
        }
        Vec::from_iter(attributes)
    }

    /// The next page; `None` after the last.
    pub(crate) async fn next_page(
        &mut self,
        origin: ResponseOrigin<'_>,
    ) -> Result<Option<Vec<ListedUser>>, LdapRequestError> {
        let Some(filter) = self.filters.pop() else { return Ok(None) };
        let cookie = std::mem::take(&mut self.cookie);
        let page = self
            .connection
            .search_page(self.base.as_str(), &filter, &self.attributes(), MAX_PAGE_SIZE, cookie)
            .await?;
        if !page.cookie.is_empty() {
            self.connection.reserve();
            self.empty_pages += u32::from(page.entries.is_empty());
            self.filters.push(filter);
            self.cookie = page.cookie;
        }
        if self.empty_pages > MAX_EMPTY_PAGES {
            return Err(LdapRequestError::NotDone);
        }
        let mut users = page.entries;
        if let Some(members) = &self.members {
            users.retain(|user| {
                DistinguishedName::parse(user.dn()).is_ok_and(|dn| members.contains(&Member::new(user, &dn)))
            });
        }
        if let Some(seen) = &mut self.seen {
            users.retain(|user| user.guid().is_none_or(|guid| seen.insert(guid)));
        }
        let states = if self.with_details {
            self.dialect.account_states(&self.connection, &users).await?
        } else {
            vec![AccountState::default(); users.len()]
        };
        let mut listed = Vec::new();
        for (user, state) in users.iter().zip(states) {
            // One broken object must not end a task for all others.
            match self.to_listed_user(user, state, origin) {
                Some(user) => listed.push(user),
                None => tracing::warn!(
                    dn = user.dn(),
                    "left a user out of a list: their account name or GUID cannot be read"
                ),
            }
        }
        Ok(Some(listed))
    }

    fn to_listed_user(
        &self,
        entry: &LdapEntry,
        state: AccountState,
        origin: ResponseOrigin<'_>,
    ) -> Option<ListedUser> {
        let dn = DistinguishedName::parse(entry.dn()).ok()?;
        let member = Member::new(entry, &dn);
        let groups = self.groups.iter().filter(|(_, members)| members.contains(&member));
        let is_enabled = !state.status.disabled;
        Some(ListedUser {
            user: UserRef { connection: origin.connection, guid: entry.guid()?, dc: origin.dc.to_owned() },
            dn,
            account: entry.text("sAMAccountName")?.to_owned(),
            created: entry.text("whenCreated").and_then(time::parse_generalized),
            password_expires: state.password_expires.filter(|_| is_enabled),
            password_set: state.password_set.filter(|_| is_enabled && state.can_require_change),
            status: state.status,
            is_protected: self.dialect.is_protected(entry) || self.protected.contains(&member),
            profile: self.profiles.find_in(entry),
            relative_id: entry
                .values("objectSid")
                .pop()
                .and_then(<[u8]>::last_chunk)
                .copied()
                .map(u32::from_le_bytes),
            values: self.values.iter().filter_map(|name| Some((*name, value(entry, name)?))).collect(),
            groups: groups.map(|(name, _)| name.clone()).collect(),
        })
    }
}

/// Of the aliases it is all email addresses, with a space between two.
fn value(entry: &LdapEntry, name: &str) -> Option<String> {
    match name {
        "mail" => entry.email(),
        PersonQuery::ALIAS_ATTRIBUTE => {
            let aliases = entry.texts(name).iter().filter_map(|alias| alias.split_once(':'));
            let smtp = aliases.filter(|(kind, _)| kind.eq_ignore_ascii_case("smtp"));
            let addresses: Vec<_> = smtp.map(|(_, address)| address).collect();
            (!addresses.is_empty()).then(|| addresses.join(" "))
        }
        _ => entry.text(name).map(str::to_owned),
    }
}
