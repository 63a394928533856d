//! Implements the `Directory` port for the simulated directory.

use super::account::{PasswordVerdict, SimulatedAccount};
use super::{AccessKind, ChangeRecorder, SimulatedDirectory, SimulatedDomain};
use crate::fact_log::AppliedChange;
use async_trait::async_trait;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::config::DomainConnection;
use passquorum_domain::directory::DomainLockout;
use passquorum_domain::directory::{
    ComputerAccount, ComputerName, DistinguishedName, DomainPasswordRules, ListedUser, LoginName, ObjectGuid,
    PersonQuery, UserRecord, UserRef, implicit_upn,
};
use passquorum_domain::policy::profile::{DirectoryProfile, ProfileValue};
use passquorum_domain::policy::scope::ScopeMemberships;
use passquorum_domain::ports::{
    Directory, DirectoryError, DirectoryErrorKind, DirectoryProvider, ObjectQuery, PasswordCheck,
    ProfileFilter, ResetOptions, UserCandidate, UserFilter, UserLookup, UserPages,
};
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::time::Timestamp;
use std::sync::Arc;

impl SimulatedDirectory {
    fn reference(&self, guid: ObjectGuid) -> UserRef {
        UserRef { connection: self.connection, guid, dc: super::DC_HOST.to_owned() }
    }

    /// The object that a reset changes. It is `guid`, unless a bug is planted.
    fn target_of_reset(&self, guid: ObjectGuid) -> ObjectGuid {
        if !self.controller.by_name {
            return guid;
        }
        self.controller.with(|domain| {
            let name = domain.found_by.get(&guid);
            let now = name.and_then(|name| domain.users.iter().find(|(_, user)| user.account == *name));
            now.map_or(guid, |(now, _)| *now)
        })
    }

    /// Changes one user with the rights of the access account.
    async fn change(
        &self,
        operation: &'static str,
        guid: ObjectGuid,
        change: AppliedChange,
        act: impl FnOnce(&mut SimulatedAccount, &SimulatedDomain, Timestamp) -> Result<(), DirectoryErrorKind>
        + Send
        + 'static,
    ) -> Result<(), DirectoryError> {
        self.call(operation, AccessKind::Write(guid), move |domain, now, note: ChangeRecorder<'_>| {
            let mut user = domain.users.get(&guid).cloned().ok_or(DirectoryErrorKind::NotFound)?;
            user.must_be_served()?;
            act(&mut user, domain, now)?;
            domain.users.insert(guid, user);
            note.made(guid, change);
            Ok(())
        })
        .await
    }
}

#[async_trait]
impl Directory for SimulatedDirectory {
    async fn strictest_lockout(&self) -> Result<Option<DomainLockout>, DirectoryError> {
        self.call("read password rules", AccessKind::Read, |domain, _, _| {
            let threshold = domain.rules.lockout_threshold;
            let window = domain.rules.lockout_duration;
            Ok(Some(DomainLockout::new(threshold, Some(window))))
        })
        .await
    }

    async fn find_user(&self, name: &LoginName) -> Result<UserLookup, DirectoryError> {
        let this = self.clone();
        let name = name.clone();
        self.call("find user", AccessKind::Read, move |domain, now, _| {
            let found = domain.called(&name).into_iter();
            let record = |(guid, user): (ObjectGuid, &SimulatedAccount)| {
                user.record(this.reference(guid), &domain.rules, now)
            };
            let mut records = name.best_matches(
                found.map(record).collect(),
                |record| record.upn.as_deref(),
                |record| implicit_upn(&record.account, &record.dn),
            );
            Ok(match (records.pop(), records.is_empty()) {
                (None, _) => UserLookup::NotFound,
                (Some(record), true) => {
                    domain.found_by.insert(record.user.guid, record.account.clone());
                    UserLookup::One(Box::new(record))
                }
                _ => UserLookup::Ambiguous,
            })
        })
        .await
    }

    async fn search_users(
        &self,
        query: &PersonQuery,
        attributes: &[&'static str],
        limit: u32,
    ) -> Result<Vec<UserCandidate>, DirectoryError> {
        let this = self.clone();
        let query = query.clone();
        let shown = attributes.contains(&"mail");
        self.call("search users", AccessKind::Read, move |domain, now, _| {
            let records = domain
                .users
                .iter()
                .map(|(guid, user)| user.record(this.reference(*guid), &domain.rules, now));
            let found = records
                .filter(|record| query.matches_name_or_email(&record.display_name, record.email.as_deref()));
            let candidate = |record: UserRecord| UserCandidate {
                attribute_values: record.email.clone().filter(|_| shown).into_iter().collect(),
                record,
            };
            Ok(found.take(limit as usize).map(candidate).collect())
        })
        .await
    }

    async fn find_computer(
        &self,
        name: &ComputerName,
        _: &[DistinguishedName],
    ) -> Result<Option<ComputerAccount>, DirectoryError> {
        let name = name.clone();
        self.call("find computer", AccessKind::Read, move |domain, _, _| {
            Ok(domain.computers.get(&name).cloned())
        })
        .await
    }

    async fn list_users(&self, filter: &UserFilter) -> Result<Box<dyn UserPages>, DirectoryError> {
        let this = self.clone();
        let filter = filter.clone();
        let users = self.call("list users", AccessKind::Read, move |domain, now, _| {
            let group = match &filter.member_of {
                Some(group) => Some(domain.group(group).ok_or(DirectoryErrorKind::NotFound)?),
                None => None,
            };
            let has_profile = |user: &SimulatedAccount| match filter.profile {
                ProfileFilter::Any => true,
                ProfileFilter::InEitherAttribute | ProfileFilter::InCurrentAttribute => {
                    user.profile.is_some()
                }
                ProfileFilter::InFormerAttribute => false,
                ProfileFilter::DigestOtherThan(digest) => {
                    let made = user.profile.as_ref().and_then(|profile| profile.digest);
                    made.is_some_and(|made| made != digest)
                }
            };
            let listed = domain
                .users
                .iter()
                .filter(|(_, user)| group.is_none_or(|group| domain.groups_of(user).contains(group)))
                .filter(|(_, user)| has_profile(user))
                .map(|(guid, user)| user.record(this.reference(*guid), &domain.rules, now))
                .filter(|_| filter.foreign_value_in.is_none())
                .filter(|record| filter.base.as_ref().is_none_or(|below| record.dn.is_within(below)))
                .map(|record| {
                    let value = |name| Some((name, record.attribute(name)?.to_owned()));
                    let search_values = filter.search_attributes().into_iter().filter_map(value).collect();
                    ListedUser { search_values, ..record.into() }
                });
            Ok(listed.collect::<Vec<_>>())
        });
        Ok(Box::new(vec![users.await?].into_iter()))
    }

    async fn read_user(&self, user: &UserRef) -> Result<UserRecord, DirectoryError> {
        let guid = user.guid;
        let reference = self.reference(user.guid);
        self.call("read user", AccessKind::Read, move |domain, now, _| {
            let user = domain.users.get(&guid).ok_or(DirectoryErrorKind::NotFound)?;
            Ok(user.record(reference, &domain.rules, now))
        })
        .await
    }

    async fn read_memberships(
        &self,
        user: &UserRecord,
        groups: &[DistinguishedName],
        containers: &[DistinguishedName],
    ) -> Result<ScopeMemberships, DirectoryError> {
        let user = user.clone();
        let groups = groups.to_vec();
        let containers = containers.to_vec();
        self.call("read groups", AccessKind::Read, move |domain, _, _| {
            let known = domain.users.get(&user.user.guid).ok_or(DirectoryErrorKind::NotFound)?;
            let own = domain.groups_of(known);
            let mut belonging = ScopeMemberships::default();
            for group in &groups {
                belonging.add(group, domain.group(group).map(|known| own.contains(known)));
            }
            for container in &containers {
                belonging.add(container, domain.holds(container).then(|| user.dn.is_within(container)));
            }
            Ok(belonging)
        })
        .await
    }

    async fn search_objects(
        &self,
        query: &ObjectQuery,
        limit: u32,
    ) -> Result<Vec<DistinguishedName>, DirectoryError> {
        let query = query.clone();
        self.call("search groups and OUs", AccessKind::Read, move |domain, _, _| {
            Ok(query.find_matches(domain.groups.keys(), domain.users.values().map(|user| &user.dn), limit))
        })
        .await
    }

    async fn find_missing(
        &self,
        names: &[DistinguishedName],
    ) -> Result<Vec<DistinguishedName>, DirectoryError> {
        let names = names.to_vec();
        self.call("look for objects", AccessKind::Read, move |domain, _, _| {
            let is_there = |name: &DistinguishedName| domain.group(name).is_some() || domain.holds(name);
            Ok(names.into_iter().filter(|name| !is_there(name)).collect())
        })
        .await
    }

    async fn check_password(
        &self,
        user: &UserRecord,
        password: &Password,
    ) -> Result<PasswordCheck, DirectoryError> {
        let guid = user.user.guid;
        let password = password.expose().to_owned();
        self.call("check password", AccessKind::Read, move |domain, now, _| {
            let user = domain.users.get_mut(&guid).ok_or(DirectoryErrorKind::NotFound)?;
            let verdict = user.try_password(&password, &domain.rules, now);
            Ok(user.logon(verdict))
        })
        .await
    }

    async fn reset_password(
        &self,
        user: &UserRef,
        new: &Password,
        options: ResetOptions,
    ) -> Result<(), DirectoryError> {
        let new = new.expose().to_owned();
        let change = AppliedChange::Reset(new.clone());
        self.change("reset password", self.target_of_reset(user.guid), change, move |user, domain, now| {
            user.set_password(&new, &domain.rules, now)?;
            if options.unlock {
                user.unlock();
            }
            user.password_set = user.password_set.filter(|_| !options.must_change);
            Ok(())
        })
        .await
    }

    async fn change_password(
        &self,
        user: &UserRef,
        old: &Password,
        new: &Password,
    ) -> Result<(), DirectoryError> {
        let guid = user.guid;
        let old = old.expose().to_owned();
        let new = new.expose().to_owned();
        self.call("change password", AccessKind::Write(guid), move |domain, now, note: ChangeRecorder<'_>| {
            let user = domain.users.get_mut(&guid).ok_or(DirectoryErrorKind::NotFound)?;
            match user.try_password(&old, &domain.rules, now) {
                PasswordVerdict::Correct => user.set_password(&new, &domain.rules, now)?,
                PasswordVerdict::Wrong => return Err(DirectoryErrorKind::WrongPassword),
                PasswordVerdict::Locked => return Err(DirectoryErrorKind::AccountLocked),
            }
            note.made(guid, AppliedChange::Replaced(new));
            Ok(())
        })
        .await
    }

    async fn unlock(&self, user: &UserRef) -> Result<(), DirectoryError> {
        self.change("unlock account", user.guid, AppliedChange::Unlocked, |user, _, _| {
            user.unlock();
            Ok(())
        })
        .await
    }

    async fn enable(&self, user: &UserRef) -> Result<(), DirectoryError> {
        self.change("enable account", user.guid, AppliedChange::Enabled, |user, _, _| {
            user.disabled = false;
            Ok(())
        })
        .await
    }

    async fn set_must_change(&self, user: &UserRef) -> Result<(), DirectoryError> {
        self.change("require a new password", user.guid, AppliedChange::MustChange, |user, _, _| {
            user.password_set = None;
            Ok(())
        })
        .await
    }

    async fn password_rules(&self, user: &UserRef) -> Result<DomainPasswordRules, DirectoryError> {
        let guid = user.guid;
        self.call("read password rules", AccessKind::Read, move |domain, _, _| {
            let user = domain.users.get(&guid).ok_or(DirectoryErrorKind::NotFound)?;
            Ok(user.password_rules(&domain.rules))
        })
        .await
    }

    async fn read_profile(&self, user: &UserRef) -> Result<DirectoryProfile, DirectoryError> {
        let guid = user.guid;
        self.call("read profile", AccessKind::Read, move |domain, _, _| {
            domain.users.get(&guid).map(SimulatedAccount::held_profile).ok_or(DirectoryErrorKind::NotFound)
        })
        .await
    }

    async fn write_profile(
        &self,
        user: &UserRef,
        expected: &DirectoryProfile,
        new: Option<&ProfileValue>,
    ) -> Result<(), DirectoryError> {
        let expected = expected.clone();
        let new = new.cloned();
        self.change("write profile", user.guid, AppliedChange::Profile, move |user, _, _| {
            let held = user.held_profile();
            let moved_on = new.is_some() && held.write_to.version != expected.write_to.version;
            if held.value != expected.value || moved_on {
                return Err(DirectoryErrorKind::Changed);
            }
            user.put_profile(new);
            Ok(())
        })
        .await
    }

    async fn check_connection(&self) -> Result<(), DirectoryError> {
        self.call("reach the domain", AccessKind::Read, |_, _, _| Ok(())).await
    }
}

#[async_trait]
impl DirectoryProvider for SimulatedDirectory {
    async fn open(&self, connection: ConnectionId) -> Result<Arc<dyn Directory>, DirectoryError> {
        if connection == self.connection {
            return Ok(Arc::new(self.clone()));
        }
        Err(super::error("open", DirectoryErrorKind::NotFound))
    }

    async fn test_connection(&self, _: &DomainConnection) -> Result<(), DirectoryError> {
        self.check_connection().await
    }
}
