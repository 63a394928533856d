//! One domain in memory, which can be told to be down, to lose its answers, or to refuse a password.

#![expect(clippy::unwrap_used, reason = "a fake that is wrong must stop the test")]

use super::legacy_objects::Legacy;
use super::{FakeClock, FakeUser, lock};
use async_trait::async_trait;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::config::connected_systems::IdentifyingAttribute;
use passquorum_domain::directory::DomainPasswordAges;
use passquorum_domain::directory::*;
use passquorum_domain::policy::profile::{DirectoryProfile, ProfileValue};
use passquorum_domain::policy::scope::ScopeMemberships;
use passquorum_domain::policy::workflow::UserAttribute;
use passquorum_domain::ports::*;
use passquorum_domain::types::time::{Span, Timestamp};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex};

/// What happens to the next call that changes the directory.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Controller {
    Up,
    /// Cannot be reached.
    Down,
    /// Does what is asked, but its answer is lost.
    Mute,
    /// Refuses the next new password because it is in the password history.
    Remembers,
    /// Says that the access account may not do the next change.
    Forbids,
    /// Refuses the next change because the account cannot be made to change its password at logon.
    NeverDemands,
    /// Fails every call with this reason.
    Fails(DirectoryErrorKind),
}

pub(crate) struct FakeDirectory {
    pub(super) users: Mutex<BTreeMap<[u8; 16], FakeUser>>,
    pub(super) controller: Mutex<Controller>,
    /// Changing calls that reached the controller, in order.
    pub(crate) changes: Mutex<Vec<&'static str>>,
    /// The domain controllers that visitors' computers have named.
    pub(crate) near: Mutex<Vec<String>>,
    /// Groups that are gone.
    lost: Mutex<Vec<DistinguishedName>>,
    /// How many passwords were tried.
    tried: Mutex<usize>,
    /// What is kept for legacy clients.
    pub(crate) legacy: Arc<Legacy>,
    pub(crate) computers: Mutex<BTreeMap<ComputerName, ComputerAccount>>,
    /// Further attributes for the searches of operators, by account and attribute.
    pub(crate) details: Mutex<BTreeMap<(String, String), String>>,
    /// How many searches had no index.
    pub(crate) scans: Mutex<usize>,
    pub(crate) minimum_age: Mutex<Option<Span>>,
    pub(crate) minimum_length: Mutex<u32>,
    /// Whether users may write the attributes that identify them.
    pub(crate) is_self_written: Mutex<bool>,
    pub(crate) unproven_groups: Mutex<Vec<DistinguishedName>>,
    /// A clock that each of these moves forward by its time limit.
    pub(crate) slow_by: Mutex<Option<Arc<FakeClock>>>,
}

impl FakeDirectory {
    pub(super) fn of(users: impl IntoIterator<Item = FakeUser>) -> Self {
        Self {
            users: Mutex::new(users.into_iter().map(|user| (user.record.user.guid.0, user)).collect()),
            controller: Mutex::new(Controller::Up),
            changes: Mutex::new(Vec::new()),
            near: Mutex::default(),
            lost: Mutex::default(),
            tried: Mutex::default(),
            legacy: Arc::default(),
            computers: Mutex::default(),
            details: Mutex::default(),
            scans: Mutex::default(),
            minimum_age: Mutex::default(),
            minimum_length: Mutex::new(10),
            is_self_written: Mutex::default(),
            unproven_groups: Mutex::default(),
            slow_by: Mutex::default(),
        }
    }

    /// Removes a group.
    pub(crate) fn lose(&self, group: &str) {
        lock(&self.lost).push(DistinguishedName::parse(group).unwrap());
    }

    /// How many passwords were tried in the domain.
    pub(crate) fn passwords_tried(&self) -> usize {
        *lock(&self.tried)
    }

    /// Restores all removed groups.
    pub(crate) fn find_again(&self) {
        lock(&self.lost).clear();
    }

    pub(crate) fn add(&self, user: FakeUser) {
        lock(&self.users).insert(user.record.user.guid.0, user);
    }

    pub(crate) fn remove(&self, account: &str) {
        lock(&self.users).retain(|_, user| user.record.account != account);
    }

    pub(crate) fn set_controller(&self, controller: Controller) {
        *lock(&self.controller) = controller;
    }

    pub(crate) fn user(&self, account: &str) -> FakeUser {
        lock(&self.users).values().find(|user| user.record.account == account).cloned().unwrap()
    }

    pub(crate) fn edit(&self, account: &str, edit: impl FnOnce(&mut FakeUser)) {
        let mut users = lock(&self.users);
        let user = users.values_mut().find(|user| user.record.account == account).unwrap();
        let before = user.profile.clone();
        edit(user);
        user.profile_version += u32::from(user.profile != before);
    }

    pub(super) fn error(
        operation: &'static str,
        reason: DirectoryErrorKind,
        retry: RetrySafety,
    ) -> DirectoryError {
        DirectoryError { dc: "dc1.example.com".into(), operation, reason, ad_code: None, retry }
    }

    fn reach(&self, operation: &'static str) -> Result<(), DirectoryError> {
        match *lock(&self.controller) {
            Controller::Down => {
                Err(Self::error(operation, DirectoryErrorKind::Unreachable, RetrySafety::Safe))
            }
            Controller::Fails(reason) => Err(Self::error(operation, reason, RetrySafety::Pointless)),
            _ => Ok(()),
        }
    }

    fn change(
        &self,
        operation: &'static str,
        user: &UserRef,
        edit: impl FnOnce(&mut FakeUser) -> Result<(), DirectoryErrorKind>,
    ) -> Result<(), DirectoryError> {
        self.reach(operation)?;
        let refused = |reason| Self::error(operation, reason, RetrySafety::Pointless);
        let mut users = lock(&self.users);
        let user = users.get_mut(&user.guid.0).ok_or_else(|| refused(DirectoryErrorKind::NotFound))?;
        let mut controller = lock(&self.controller);
        let reason = match *controller {
            Controller::Remembers => Some(DirectoryErrorKind::PasswordPolicy),
            Controller::Forbids => Some(DirectoryErrorKind::AccessDenied),
            Controller::NeverDemands => Some(DirectoryErrorKind::NeverDemanded),
            Controller::Up | Controller::Down | Controller::Fails(_) | Controller::Mute => None,
        };
        if let Some(reason) = reason {
            *controller = Controller::Up;
            return Err(refused(reason));
        }
        edit(user).map_err(refused)?;
        lock(&self.changes).push(operation);
        match *controller {
            Controller::Mute => {
                Err(Self::error(operation, DirectoryErrorKind::NoResponse, RetrySafety::Unknown))
            }
            _ => Ok(()),
        }
    }

    fn get(&self, operation: &'static str, user: &UserRef) -> Result<FakeUser, DirectoryError> {
        self.reach(operation)?;
        let gone = || Self::error(operation, DirectoryErrorKind::NotFound, RetrySafety::Pointless);
        lock(&self.users).get(&user.guid.0).cloned().ok_or_else(gone)
    }
}

#[async_trait]
impl Directory for FakeDirectory {
    async fn strictest_lockout(&self) -> Result<Option<DomainLockout>, DirectoryError> {
        self.reach("read password rules")?;
        Ok(Some(DomainLockout { threshold: 5, window: Span::minutes(30) }))
    }

    async fn account_use(&self, user: &UserRef) -> Result<AccountUse, DirectoryError> {
        let FakeUser { created, has_logged_on, .. } = self.get("read attributes", user)?;
        Ok(AccountUse { created, has_logged_on })
    }

    async fn password_expiry(&self, user: &UserRef) -> Result<Option<Timestamp>, DirectoryError> {
        Ok(self.get("read attributes", user)?.password_expires)
    }

    async fn find_computer(
        &self,
        name: &ComputerName,
        _: &[DistinguishedName],
    ) -> Result<Option<ComputerAccount>, DirectoryError> {
        Ok(lock(&self.computers).get(name).cloned())
    }

    async fn enrolled_computers(
        &self,
        _: &[DistinguishedName],
    ) -> Result<Vec<ComputerAccount>, DirectoryError> {
        Ok(lock(&self.computers).values().cloned().collect())
    }

    async fn find_user(&self, name: &LoginName) -> Result<UserLookup, DirectoryError> {
        self.reach("find")?;
        let same = |left: &str, right: &str| left.to_lowercase() == right.to_lowercase();
        let matches = |user: &&FakeUser| match name {
            LoginName::Account { account, .. } => same(account, &user.record.account),
            LoginName::Address(address) => {
                let implicit = implicit_upn(&user.record.account, &user.record.dn);
                let own = [&user.record.upn, &user.record.email, &implicit];
                own.into_iter().flatten().any(|own| same(own, address))
            }
            LoginName::Value { attribute, value, .. } => match attribute.as_str() {
                "sAMAccountName" => same(&user.record.account, value),
                "mail" => user.record.email.as_ref().is_some_and(|own| same(own, value)),
                "employeeID" => user.employee.as_ref().is_some_and(|own| same(own, value)),
                "objectSid" => *value == format!("S-1-5-21-1-2-3-{}", user.record.user.guid.0[0]),
                _ => false,
            },
        };
        let users = lock(&self.users);
        let found: Vec<_> = users.values().filter(matches).collect();
        let implicit = |user: &&FakeUser| implicit_upn(&user.record.account, &user.record.dn);
        Ok(match name.best_matches(found, |user| user.record.upn.as_deref(), implicit).as_slice() {
            [] => UserLookup::NotFound,
            [user] => UserLookup::One(Box::new(user.record.clone())),
            _ => UserLookup::Ambiguous,
        })
    }

    async fn find_user_near(
        &self,
        name: &LoginName,
        near: &ClientController,
    ) -> Result<UserLookup, DirectoryError> {
        lock(&self.near).push(near.as_str().to_owned());
        self.find_user(name).await
    }

    async fn read_attributes(
        &self,
        user: &UserRef,
        requested: &BTreeSet<UserAttribute>,
    ) -> Result<BTreeMap<UserAttribute, String>, DirectoryError> {
        let record = self.read_user(user).await?;
        let detail = |name: &str| lock(&self.details).get(&(record.account.clone(), name.into())).cloned();
        let value = |name| record.attribute(name).map(str::to_owned).or_else(|| detail(name));
        Ok(requested.iter().filter_map(|attribute| Some((*attribute, value(attribute.name())?))).collect())
    }

    async fn password_ages(&self, _: &UserRef) -> Result<DomainPasswordAges, DirectoryError> {
        Ok(DomainPasswordAges { min_age: *lock(&self.minimum_age), ..DomainPasswordAges::default() })
    }

    async fn search_users(
        &self,
        query: &PersonQuery,
        attributes: &[&'static str],
        limit: u32,
    ) -> Result<Vec<UserCandidate>, DirectoryError> {
        self.reach("search")?;
        if matches!(query, PersonQuery::Substrings { .. }) {
            *lock(&self.scans) += 1;
            lock(&self.slow_by).iter().for_each(|clock| clock.forward(PersonQuery::SCAN_TIMEOUT));
        }
        let users = lock(&self.users);
        let details = lock(&self.details);
        let detail = |account: &str, name: &str| {
            details.get(&(account.to_owned(), name.to_owned())).map(String::as_str)
        };
        let is_meant = |record: &&UserRecord| {
            query.matches(|name| record.attribute(name).or(detail(&record.account, name)))
        };
        let candidate = |record: &UserRecord| {
            let value =
                |name: &&str| detail(&record.account, name).map_or_else(|| format!("{name}!"), str::to_owned);
            UserCandidate { record: record.clone(), attribute_values: attributes.iter().map(value).collect() }
        };
        Ok(users
            .values()
            .map(|user| &user.record)
            .filter(is_meant)
            .take(limit as usize)
            .map(candidate)
            .collect())
    }

    async fn read_user(&self, user: &UserRef) -> Result<UserRecord, DirectoryError> {
        self.get("read", user).map(|user| user.record)
    }

    async fn read_memberships(
        &self,
        user: &UserRecord,
        groups: &[DistinguishedName],
        containers: &[DistinguishedName],
    ) -> Result<ScopeMemberships, DirectoryError> {
        let account = self.get("belonging", &user.user)?;
        let own = account.groups;
        let is_there = |name: &DistinguishedName| !lock(&self.lost).contains(name);
        let mut belonging =
            ScopeMemberships { is_protected: account.is_protected, ..ScopeMemberships::default() };
        for group in groups {
            belonging.add(group, is_there(group).then(|| own.contains(group)));
        }
        belonging.unproven.clone_from(&belonging.member_of);
        belonging.unproven.retain(|group| lock(&self.unproven_groups).contains(group));
        for container in containers {
            belonging.add(container, is_there(container).then(|| user.dn.is_within(container)));
        }
        Ok(belonging)
    }

    async fn search_objects(
        &self,
        query: &ObjectQuery,
        limit: u32,
    ) -> Result<Vec<DistinguishedName>, DirectoryError> {
        self.reach("search groups and OUs")?;
        let users = lock(&self.users);
        let groups = users.values().flat_map(|user| &user.groups);
        Ok(query.find_matches(groups, users.values().map(|user| &user.record.dn), limit))
    }

    async fn find_missing(
        &self,
        names: &[DistinguishedName],
    ) -> Result<Vec<DistinguishedName>, DirectoryError> {
        self.reach("look for objects")?;
        Ok(names.iter().filter(|name| lock(&self.lost).contains(name)).cloned().collect())
    }

    async fn list_users(&self, filter: &UserFilter) -> Result<Box<dyn UserPages>, DirectoryError> {
        self.reach("list")?;
        if filter.member_of.as_ref().is_some_and(|group| lock(&self.lost).contains(group)) {
            return Err(Self::error("list", DirectoryErrorKind::NotFound, RetrySafety::Pointless));
        }
        let is_meant = |user: &&FakeUser| {
            (filter.foreign_value_in.is_none() || filter.foreign_value_in == user.foreign_in)
                && filter.base.as_ref().is_none_or(|below| user.record.dn.is_within(below))
                && filter.member_of.as_ref().is_none_or(|group| user.groups.contains(group))
                && match filter.profile {
                    ProfileFilter::Any => true,
                    ProfileFilter::InEitherAttribute | ProfileFilter::InCurrentAttribute => {
                        user.profile.is_some()
                    }
                    ProfileFilter::InFormerAttribute => user.has_former,
                    ProfileFilter::DigestOtherThan(digest) => {
                        let made = user.profile.as_ref().and_then(|profile| profile.digest);
                        made.is_some_and(|made| made != digest)
                    }
                }
        };
        let details = lock(&self.details).clone();
        let value = |UserRecord { account, .. }: &UserRecord, name: &str| {
            details.get(&(account.clone(), name.to_owned())).cloned()
        };
        let listed = |user: &FakeUser| ListedUser {
            user: user.record.user.clone(),
            dn: user.record.dn.clone(),
            account: user.record.account.clone(),
            created: user.created,
            password_expires: user.password_expires.filter(|_| filter.with_expiry),
            password_set: user.record.password_set.filter(|_| filter.with_expiry),
            search_values: (filter.search_attributes().into_iter())
                .filter_map(|name| {
                    let own = user.record.attribute(name).map(str::to_owned);
                    Some((name, own.or_else(|| value(&user.record, name))?))
                })
                .collect(),
        };
        let users: Vec<_> = lock(&self.users).values().filter(is_meant).map(listed).collect();
        Ok(Box::new(vec![users].into_iter()))
    }

    async fn check_password(
        &self,
        user: &UserRecord,
        password: &Password,
    ) -> Result<PasswordCheck, DirectoryError> {
        let user = self.get("check password", &user.user)?;
        *lock(&self.tried) += 1;
        Ok(if user.is_restricted && user.password == password.expose() {
            PasswordCheck::Barred(BarredReason::Restricted)
        } else if user.record.status.locked {
            PasswordCheck::Barred(BarredReason::Locked)
        } else if user.password == password.expose() {
            PasswordCheck::Right
        } else {
            PasswordCheck::Wrong
        })
    }

    async fn reset_password(
        &self,
        user: &UserRef,
        new: &Password,
        options: ResetOptions,
    ) -> Result<(), DirectoryError> {
        self.change("reset password", user, |user| {
            user.password = new.expose().to_owned();
            user.record.status.locked &= !options.unlock;
            user.record.status.must_change_password = options.must_change;
            Ok(())
        })
    }

    async fn change_password(
        &self,
        user: &UserRef,
        old: &Password,
        new: &Password,
    ) -> Result<(), DirectoryError> {
        self.change("change password", user, |user| {
            if user.password != old.expose() {
                return Err(DirectoryErrorKind::WrongPassword);
            }
            user.password = new.expose().to_owned();
            Ok(())
        })
    }

    async fn unlock(&self, user: &UserRef) -> Result<(), DirectoryError> {
        self.change("unlock", user, |user| {
            user.record.status.locked = false;
            Ok(())
        })
    }

    async fn enable(&self, user: &UserRef) -> Result<(), DirectoryError> {
        self.change("enable", user, |user| {
            user.record.status.disabled = false;
            Ok(())
        })
    }

    async fn set_must_change(&self, user: &UserRef) -> Result<(), DirectoryError> {
        self.change("must change", user, |user| {
            if !user.may_change_password {
                return Err(DirectoryErrorKind::CannotChange);
            }
            user.record.status.must_change_password = true;
            Ok(())
        })
    }

    async fn may_change_password(&self, user: &UserRef) -> Result<bool, DirectoryError> {
        self.get("read rights", user).map(|user| user.may_change_password)
    }

    async fn may_write_own_attribute(
        &self,
        _: &UserRef,
        _: Option<&Password>,
        _: IdentifyingAttribute,
    ) -> Result<bool, DirectoryError> {
        Ok(*lock(&self.is_self_written))
    }

    async fn password_rules(&self, _: &UserRef) -> Result<DomainPasswordRules, DirectoryError> {
        self.reach("password rules")?;
        Ok(DomainPasswordRules {
            source: RulesSource::Domain,
            min_length: *lock(&self.minimum_length),
            complexity: true,
            history: 24,
            further: Vec::new(),
        })
    }

    async fn read_profile(&self, user: &UserRef) -> Result<DirectoryProfile, DirectoryError> {
        let user = self.get("read profile", user)?;
        if user.has_note {
            Err(Self::error("read profile", DirectoryErrorKind::ForeignValue, RetrySafety::Pointless))
        } else {
            Ok(user.held_profile())
        }
    }

    async fn write_profile(
        &self,
        user: &UserRef,
        expected: &DirectoryProfile,
        new: Option<&ProfileValue>,
    ) -> Result<(), DirectoryError> {
        self.change("write profile", user, |user| {
            let held = user.held_profile();
            let moved_on = new.is_some() && held.write_to.version != expected.write_to.version;
            if held.value != expected.value || moved_on {
                return Err(DirectoryErrorKind::Changed);
            }
            user.profile = new.cloned();
            user.profile_version += 1;
            Ok(())
        })
    }

    async fn check_connection(&self) -> Result<(), DirectoryError> {
        self.reach("check")
    }
}
