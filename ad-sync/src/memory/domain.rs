//! The content of a domain, and the searches in it.

use super::MemoryResult;
use super::account::{MemoryPolicy, MemoryUser, StoredPassword};
use super::objects::{DirectoryEvent, ObjectTree, follow_rename};
use passquorum_async_methods::async_methods;
use passquorum_domain::directory::{
    ComputerAccount, ComputerName, DistinguishedName, ForeignMembers, LockoutPolicy, LoginName, ObjectGuid,
    PersonQuery, UserRecord, implicit_upn,
};
use passquorum_domain::policy::scope::ScopeMemberships;
use passquorum_domain::ports::takeover::{AccountClass, PendingResets, TakeoverGrant};
use passquorum_domain::ports::{
    DirectoryError, DirectoryErrorKind, ListedUser, ObjectKind, ProfileFilter, UserFilter, UserLookup,
    UserPages,
};
use passquorum_domain::types::time::{Span, Timestamp};
use std::collections::{BTreeMap, BTreeSet};

pub struct MemoryDomain<P = String> {
    pub policy: MemoryPolicy,
    /// In the order in which searches return them.
    pub users: Vec<MemoryUser<P>>,
    pub objects: ObjectTree,
    /// A computer that is not marked as a member of all groups has those of the account `NAME$`.
    pub computers: BTreeMap<ComputerName, ComputerAccount>,
    /// Further values, by account and attribute. That of `manager` is an account name.
    pub attributes: BTreeMap<(String, String), String>,
    /// The only profile attribute, whatever name the domain connection gives it.
    pub profile_attribute: &'static str,
    /// Whether users may write their own attributes.
    pub is_self_written: bool,
    /// Groups whose membership rests on a value that users may write.
    pub unproven_groups: Vec<DistinguishedName>,
    pub foreign_members: ForeignMembers,
    /// Reported, but not enforced.
    pub min_password_age: Option<Span>,
    /// Reported, but not enforced.
    pub pso_lockouts: Vec<LockoutPolicy>,
    /// Reported for every user, but not enforced.
    pub takeovers: Option<(Vec<AccountClass>, Vec<TakeoverGrant>)>,
    /// Reported as they are set.
    pub resets: Option<PendingResets>,
}

impl<P: StoredPassword> MemoryDomain<P> {
    #[must_use]
    pub fn new(policy: MemoryPolicy) -> Self {
        Self {
            policy,
            users: Vec::new(),
            objects: ObjectTree::default(),
            computers: BTreeMap::new(),
            attributes: BTreeMap::new(),
            profile_attribute: "profile",
            is_self_written: false,
            unproven_groups: Vec::new(),
            foreign_members: ForeignMembers::default(),
            min_password_age: None,
            pso_lockouts: Vec::new(),
            takeovers: None,
            resets: None,
        }
    }

    /// Adds or replaces a user, in the order of ids. Creates their OU and their groups.
    pub fn put_user(&mut self, user: MemoryUser<P>) {
        self.objects.add_parents(&user.record.dn);
        for group in &user.groups {
            self.objects.add(group, ObjectKind::Group);
        }
        let guid = user.record.user.guid;
        self.remove_user(guid);
        let index = self.users.partition_point(|other| other.record.user.guid < guid);
        self.users.insert(index, user);
    }

    pub fn remove_user(&mut self, guid: ObjectGuid) {
        self.users.retain(|user| user.record.user.guid != guid);
    }

    pub fn user(&self, guid: ObjectGuid) -> MemoryResult<&MemoryUser<P>> {
        self.users.iter().find(|user| user.record.user.guid == guid).ok_or(DirectoryErrorKind::NotFound)
    }

    /// The user, and the policy that a change must obey.
    pub fn user_mut(&mut self, guid: ObjectGuid) -> MemoryResult<(&mut MemoryUser<P>, &MemoryPolicy)> {
        let user = self.users.iter_mut().find(|user| user.record.user.guid == guid);
        Ok((user.ok_or(DirectoryErrorKind::NotFound)?, &self.policy))
    }

    #[must_use]
    pub fn user_named(&self, account: &str) -> Option<&MemoryUser<P>> {
        self.users.iter().find(|user| user.record.account == account)
    }

    pub fn apply(&mut self, event: &DirectoryEvent) {
        match event {
            DirectoryEvent::CreateOu(dn) => self.objects.add(dn, ObjectKind::Ou),
            DirectoryEvent::CreateGroup { dn, members } => {
                self.objects.add(dn, ObjectKind::Group);
                for member in members {
                    match self.users.iter_mut().find(|user| user.record.dn.is_same(member)) {
                        Some(user) => user.groups.push(dn.clone()),
                        None => self.objects.nest(member, dn),
                    }
                }
            }
            DirectoryEvent::Rename { from, to } => {
                self.objects.rename(from, to);
                for user in &mut self.users {
                    for dn in user.groups.iter_mut().chain([&mut user.record.dn]) {
                        follow_rename(dn, from, to);
                    }
                }
            }
            DirectoryEvent::Delete(dn) => {
                self.objects.delete(dn);
                for user in &mut self.users {
                    user.groups.retain(|group| !group.is_same(dn));
                }
            }
        }
    }

    pub(super) fn attribute<'a>(&'a self, user: &'a MemoryUser<P>, name: &str) -> Option<&'a str> {
        let record = &user.record;
        let value = match name.to_ascii_lowercase().as_str() {
            "samaccountname" => Some(&record.account),
            "userprincipalname" => record.upn.as_ref(),
            "displayname" => Some(&record.display_name),
            "mail" => record.email.as_ref(),
            "employeeid" => user.employee.as_ref(),
            _ => None,
        };
        let value = value.or_else(|| {
            self.attributes
                .range((record.account.clone(), String::new())..)
                .take_while(|((account, _), _)| *account == record.account)
                .find(|((_, attribute), _)| attribute.eq_ignore_ascii_case(name))
                .map(|(_, value)| value)
        });
        value.map(String::as_str)
    }

    /// Here the attribute holds an account name.
    pub(super) fn manager(&self, user: &MemoryUser<P>) -> Option<&MemoryUser<P>> {
        self.user_named(self.attribute(user, "manager")?)
    }

    fn has_value(&self, user: &MemoryUser<P>, attribute: &str, value: &str) -> bool {
        self.attribute(user, attribute).is_some_and(|stored| stored.to_lowercase() == value.to_lowercase())
    }

    fn has_name(&self, user: &MemoryUser<P>, name: &LoginName) -> bool {
        match name {
            LoginName::Account { account, .. } => self.has_value(user, "sAMAccountName", account),
            LoginName::Address(address) => {
                self.has_value(user, "userPrincipalName", address)
                    || self.has_value(user, "mail", address)
                    || implicit_upn(&user.record.account, &user.record.dn) == Some(address.to_lowercase())
            }
            LoginName::Value { attribute, value, .. } => self.has_value(user, attribute, value),
        }
    }

    #[must_use]
    pub fn find_user(&self, name: &LoginName, now: Timestamp) -> UserLookup {
        let found: Vec<_> = self
            .users
            .iter()
            .filter(|user| self.has_name(user, name))
            .map(|user| user.to_record(&self.policy, now))
            .collect();
        let owners = name.best_matches(
            found,
            |record| record.upn.as_deref(),
            |record| implicit_upn(&record.account, &record.dn),
        );
        match owners.as_slice() {
            [] => UserLookup::NotFound,
            [record] => UserLookup::One(Box::new(record.clone())),
            _ => UserLookup::Ambiguous,
        }
    }

    pub(super) fn find_accounts(&self, name: &LoginName, now: Timestamp) -> Vec<UserRecord> {
        let is_address = matches!(name, LoginName::Address(_));
        let alias = format!("smtp:{name}");
        self.users
            .iter()
            .filter(|user| {
                self.has_name(user, name)
                    || (is_address && self.has_value(user, PersonQuery::ALIAS_ATTRIBUTE, &alias))
            })
            .take(LoginName::MAX_MATCHES)
            .map(|user| user.to_record(&self.policy, now))
            .collect()
    }

    pub(super) fn exists(&self, dn: &DistinguishedName) -> bool {
        self.objects.contains(dn, None) || self.users.iter().any(|user| user.record.dn.is_same(dn))
    }

    pub(super) fn memberships(
        &self,
        record: &UserRecord,
        groups: &[DistinguishedName],
        containers: &[DistinguishedName],
    ) -> MemoryResult<ScopeMemberships> {
        let user = self.user(record.user.guid)?;
        let user_groups = self.objects.expand(&user.groups);
        let mut memberships =
            ScopeMemberships { is_protected: user.is_protected, ..ScopeMemberships::default() };
        for group in groups {
            let exists = self.objects.contains(group, Some(ObjectKind::Group));
            memberships.add(group, exists.then(|| user_groups.contains(&group.normalized())));
        }
        memberships.unproven.clone_from(&memberships.member_of);
        memberships.unproven.retain(|group| self.unproven_groups.contains(group));
        for container in containers {
            memberships.add(container, self.exists(container).then(|| record.dn.is_within(container)));
        }
        let names = groups.iter().chain(containers);
        memberships.ids = names.filter_map(|name| Some((name.clone(), self.objects.id_of(name)?))).collect();
        Ok(memberships)
    }

    pub(super) fn with_membership(
        &self,
        computer: &ComputerAccount,
        groups: &[DistinguishedName],
    ) -> ComputerAccount {
        let account = self.user_named(&format!("{}$", computer.name));
        let own_groups = account.map(|account| self.objects.expand(&account.groups)).unwrap_or_default();
        let is_member =
            computer.is_member || groups.iter().any(|group| own_groups.contains(&group.normalized()));
        ComputerAccount { is_member, ..computer.clone() }
    }

    pub(super) fn list_users(&self, filter: &UserFilter, now: Timestamp) -> MemoryResult<MemoryPages> {
        if filter
            .member_of
            .as_ref()
            .is_some_and(|group| !self.objects.contains(group, Some(ObjectKind::Group)))
        {
            return Err(DirectoryErrorKind::NotFound);
        }
        let group = filter.member_of.as_ref().map(DistinguishedName::normalized);
        let users = self.users.iter().filter(|user| {
            (filter.foreign_value_in.is_none() || filter.foreign_value_in == user.foreign_in)
                && filter.base.as_ref().is_none_or(|base| user.record.dn.is_within(base))
                && group.as_ref().is_none_or(|group| self.objects.expand(&user.groups).contains(group))
                && match filter.profile {
                    ProfileFilter::Any => true,
                    ProfileFilter::InEitherAttribute | ProfileFilter::InCurrentAttribute => {
                        user.profile.is_some()
                    }
                    ProfileFilter::InFormerAttribute => user.has_former,
                }
        });
        let page = Some(users.map(|user| self.to_listed(user, filter, now)).collect());
        let mut unknown_groups = filter.groups.clone();
        unknown_groups.retain(|group| !self.objects.contains(group, Some(ObjectKind::Group)));
        Ok(MemoryPages { page, unknown_groups })
    }

    fn to_listed(&self, user: &MemoryUser<P>, filter: &UserFilter, now: Timestamp) -> ListedUser {
        let record = user.to_record(&self.policy, now);
        let user_groups =
            if filter.groups.is_empty() { BTreeSet::new() } else { self.objects.expand(&user.groups) };
        let values =
            filter.attributes.iter().filter_map(|name| Some((*name, self.attribute(user, name)?.to_owned())));
        ListedUser {
            created: user.created,
            password_expires: user.password_expires.filter(|_| filter.with_details),
            password_set: record.password_set.filter(|_| filter.with_details),
            status: if filter.with_details { record.status } else { Default::default() },
            is_protected: user.is_protected && filter.with_details,
            profile: user.profile.clone().filter(|_| filter.with_details),
            relative_id: record.user.guid.0.first_chunk().copied().map(u32::from_le_bytes),
            values: values.collect(),
            groups: filter
                .groups
                .iter()
                .filter(|group| user_groups.contains(&group.normalized()))
                .cloned()
                .collect(),
            ..ListedUser::from(record)
        }
    }
}

/// A list with one page.
pub(super) struct MemoryPages {
    page: Option<Vec<ListedUser>>,
    unknown_groups: Vec<DistinguishedName>,
}

#[async_methods]
impl UserPages for MemoryPages {
    async fn next_page(&mut self) -> Result<Option<Vec<ListedUser>>, DirectoryError> {
        Ok(self.page.take())
    }

    fn unknown_groups(&self) -> &[DistinguishedName] {
        &self.unknown_groups
    }
}
