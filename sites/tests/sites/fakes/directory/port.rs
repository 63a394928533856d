//! The `Directory` port of the domain in memory.

use super::FakeDirectory;
use crate::fakes::{FakeUser, lock};
use async_trait::async_trait;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::directory::DomainPasswordAges;
use passquorum_domain::directory::*;
use passquorum_domain::policy::profile::{DirectoryProfile, ProfileValue};
use passquorum_domain::policy::scope::ScopeMemberships;
use passquorum_domain::policy::workflow::UserAttribute;
use passquorum_domain::ports::logon_state::{AccountObstacles, ExpectedState, LogonState};
use passquorum_domain::ports::*;
use passquorum_domain::types::time::{Span, Timestamp};
use std::collections::{BTreeMap, BTreeSet};

#[async_trait]
impl Directory for FakeDirectory {
    async fn strictest_lockout(&self) -> Result<Option<DomainLockout>, DirectoryError> {
        self.reach("read password rules")?;
        Ok(Some(DomainLockout::new(5, Some(Span::minutes(30)))))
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

    async fn read_manager(&self, user: &UserRef) -> Result<Option<UserRecord>, DirectoryError> {
        let account = self.get("read", user)?.record.account;
        let manager = lock(&self.details).get(&(account, "manager".into())).cloned();
        Ok(manager.map(|manager| self.user(&manager).record))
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
            is_disabled: filter.with_disabled_flag && user.record.status.disabled,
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

    async fn logon_state(&self, user: &UserRef, _: ExpectedState) -> Result<LogonState, DirectoryError> {
        let user = self.get("read", user)?;
        let mut state = LogonState {
            status: user.record.status,
            is_complete: true,
            enforces_change: Some(true),
            obstacles: AccountObstacles::default(),
        };
        (user.edit_logon_state)(&mut state);
        Ok(state)
    }

    async fn may_change_password(&self, user: &UserRef) -> Result<bool, DirectoryError> {
        self.get("read rights", user).map(|user| user.may_change_password)
    }

    async fn may_write_own_attribute(
        &self,
        _: &UserRef,
        _: Option<&Password>,
        _: &str,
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
