//! The `Directory` port of a domain in memory. Each call is one request to its host.

use super::{DomainHost, MemoryDirectory, ReadKind, WriteKind};
use passquorum_async_methods::async_methods;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::directory::{
    AccountUse, ClientController, ComputerAccount, ComputerName, DistinguishedName, DomainLockout,
    DomainPasswordAges, DomainPasswordRules, ForeignMembers, LockoutPolicy, LoginName, ObjectGuid,
    PersonQuery, SecurityId, UserRecord, UserRef,
};
use passquorum_domain::policy::profile::{AttributeVersion, DirectoryProfile, ProfileValue};
use passquorum_domain::policy::scope::ScopeMemberships;
use passquorum_domain::policy::workflow::UserAttribute;
use passquorum_domain::ports::epoch_marks::EpochMarkStore;
use passquorum_domain::ports::logon_state::{AccountObstacles, ExpectedState, LogonState};
use passquorum_domain::ports::takeover::{PendingResets, TakeoverQuery, Takeovers};
use passquorum_domain::ports::{
    Directory, DirectoryError, DirectoryErrorKind, MissingRights, ObjectQuery, PasswordCheck, PasswordOwner,
    ResetOptions, UserCandidate, UserFilter, UserLookup, UserPages,
};
use passquorum_domain::types::time::Timestamp;
use passquorum_rules::context::AttributeName;
use std::collections::{BTreeMap, BTreeSet};

#[async_methods]
impl<H: DomainHost> Directory for MemoryDirectory<H> {
    async fn find_user(&self, name: &LoginName) -> Result<UserLookup, DirectoryError> {
        let name = name.clone();
        let kind = ReadKind::Lookup { name: name.clone(), near: None };
        self.read("find user", kind, move |domain, now| Ok(domain.find_user(&name, now))).await
    }

    async fn find_accounts(
        &self,
        name: &LoginName,
        near: Option<&ClientController>,
    ) -> Result<Vec<UserRecord>, DirectoryError> {
        let name = name.clone();
        let kind = ReadKind::Lookup { name: name.clone(), near: near.cloned() };
        self.read("find user", kind, move |domain, now| Ok(domain.find_accounts(&name, now))).await
    }

    async fn search_users(
        &self,
        query: &PersonQuery,
        attributes: &[&'static str],
        limit: u32,
    ) -> Result<Vec<UserCandidate>, DirectoryError> {
        let query = query.clone();
        let attributes = attributes.to_vec();
        let kind =
            if matches!(query, PersonQuery::Substrings { .. }) { ReadKind::Scan } else { ReadKind::Plain };
        self.read("search users", kind, move |domain, now| {
            let found = domain.users.iter().filter(|user| {
                query.matches(|name| match name {
                    "manager" => domain.manager(user).map(|manager| manager.record.dn.as_str()),
                    _ => domain.attribute(user, name),
                })
            });
            let candidates = found.take(limit as usize).map(|user| UserCandidate {
                record: user.to_record(&domain.policy, now),
                attribute_values: attributes
                    .iter()
                    .filter_map(|name| domain.attribute(user, name))
                    .map(str::to_owned)
                    .collect(),
            });
            Ok(candidates.collect())
        })
        .await
    }

    async fn read_manager(&self, user: &UserRef) -> Result<Option<UserRecord>, DirectoryError> {
        let guid = user.guid;
        self.read("read user", ReadKind::Plain, move |domain, now| {
            Ok(domain.manager(domain.user(guid)?).map(|manager| manager.to_record(&domain.policy, now)))
        })
        .await
    }

    async fn read_user(&self, user: &UserRef) -> Result<UserRecord, DirectoryError> {
        let guid = user.guid;
        self.read("read user", ReadKind::Plain, move |domain, now| {
            Ok(domain.user(guid)?.to_record(&domain.policy, now))
        })
        .await
    }

    async fn read_attributes(
        &self,
        user: &UserRef,
        requested: &BTreeSet<UserAttribute>,
    ) -> Result<BTreeMap<UserAttribute, String>, DirectoryError> {
        let guid = user.guid;
        let requested = requested.clone();
        self.read("read user", ReadKind::Plain, move |domain, _| {
            let user = domain.user(guid)?;
            Ok(requested
                .into_iter()
                .filter_map(|key| Some((key, domain.attribute(user, key.name())?.to_owned())))
                .collect())
        })
        .await
    }

    async fn read_attribute_values(
        &self,
        user: &UserRef,
        requested: &BTreeSet<AttributeName>,
    ) -> Result<BTreeMap<AttributeName, Vec<String>>, DirectoryError> {
        let (guid, requested) = (user.guid, requested.clone());
        self.read("read user", ReadKind::Plain, move |domain, _| {
            let user = domain.user(guid)?;
            let values = |name: &AttributeName| Some(vec![domain.attribute(user, name.as_str())?.to_owned()]);
            Ok(requested.iter().filter_map(|name| Some((name.clone(), values(name)?))).collect())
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
        self.read("read groups", ReadKind::Plain, move |domain, _| {
            domain.memberships(&user, &groups, &containers)
        })
        .await
    }

    async fn read_foreign_members(
        &self,
        groups: &[DistinguishedName],
    ) -> Result<ForeignMembers, DirectoryError> {
        let groups = groups.to_vec();
        self.read("read groups", ReadKind::Plain, move |domain, _| {
            let mut members = domain.foreign_members.clone();
            members.by_group.retain(|group, _| groups.contains(group));
            Ok(members)
        })
        .await
    }

    async fn read_security_ids(&self, user: &UserRef) -> Result<BTreeSet<SecurityId>, DirectoryError> {
        let guid = user.guid;
        self.read("read groups", ReadKind::Plain, move |domain, _| {
            domain.user(guid).map(|_| BTreeSet::from([SecurityId(guid.0.to_vec())]))
        })
        .await
    }

    async fn find_missing(
        &self,
        names: &[DistinguishedName],
    ) -> Result<Vec<DistinguishedName>, DirectoryError> {
        let names = names.to_vec();
        self.read("look for objects", ReadKind::Plain, move |domain, _| {
            Ok(names.into_iter().filter(|name| !domain.exists(name)).collect())
        })
        .await
    }

    async fn read_object_ids(
        &self,
        names: &[DistinguishedName],
    ) -> Result<BTreeMap<DistinguishedName, ObjectGuid>, DirectoryError> {
        let names = names.to_vec();
        self.read("look for objects", ReadKind::Plain, move |domain, _| {
            Ok(names
                .into_iter()
                .filter_map(|name| domain.objects.id_of(&name).map(|id| (name, id)))
                .collect())
        })
        .await
    }

    async fn locate_objects(
        &self,
        ids: &[ObjectGuid],
        _: Option<&str>,
    ) -> Result<BTreeMap<ObjectGuid, DistinguishedName>, DirectoryError> {
        let ids = ids.to_vec();
        self.read("look for objects", ReadKind::Plain, move |domain, _| {
            Ok(ids.into_iter().filter_map(|id| Some((id, domain.objects.name_of(id)?.clone()))).collect())
        })
        .await
    }

    async fn search_objects(
        &self,
        query: &ObjectQuery,
        limit: u32,
    ) -> Result<Vec<DistinguishedName>, DirectoryError> {
        let query = query.clone();
        self.read("search groups and OUs", ReadKind::Plain, move |domain, _| {
            let users = domain.users.iter().map(|user| &user.record.dn);
            Ok(query.find_matches(domain.objects.groups(), users, limit))
        })
        .await
    }

    async fn check_password(
        &self,
        user: &UserRecord,
        password: &Password,
    ) -> Result<PasswordCheck, DirectoryError> {
        let guid = user.user.guid;
        let password = password.clone();
        let check = self
            .read("check password", ReadKind::Plain, move |domain, now| {
                let (user, policy) = domain.user_mut(guid)?;
                Ok(user.bind(&password, policy, now))
            })
            .await?;
        self.answer_bind(check)
    }

    async fn reset_password(
        &self,
        user: &UserRef,
        new: &Password,
        options: ResetOptions,
    ) -> Result<(), DirectoryError> {
        let new = new.clone();
        self.write(user.guid, WriteKind::ResetPassword(new.clone()), move |user, policy, now| {
            user.ensure_writable()?;
            if options.first_used(&user.missing_rights).is_some() {
                return Err(DirectoryErrorKind::AccessDenied);
            }
            user.set_password(&new, policy, now)?;
            if options.unlock {
                user.unlock();
            }
            user.record.status.must_change_password = options.must_change;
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
        let old = old.clone();
        let new = new.clone();
        self.write(user.guid, WriteKind::ChangePassword(new.clone()), move |user, policy, now| {
            user.change_password(&old, &new, policy, now)
        })
        .await
    }

    async fn unlock(&self, user: &UserRef) -> Result<(), DirectoryError> {
        self.write(user.guid, WriteKind::Unlock, move |user, _, _| {
            user.ensure_writable()?;
            user.unlock();
            Ok(())
        })
        .await
    }

    async fn enable(&self, user: &UserRef) -> Result<(), DirectoryError> {
        self.write(user.guid, WriteKind::Enable, move |user, _, _| {
            if user.record.status.disabled {
                user.ensure_writable()?;
                user.record.status.disabled = false;
            }
            Ok(())
        })
        .await
    }

    async fn set_must_change(&self, user: &UserRef) -> Result<(), DirectoryError> {
        self.write(user.guid, WriteKind::MustChange, move |user, _, _| {
            user.ensure_writable()?;
            if !user.may_change_password {
                return Err(DirectoryErrorKind::CannotChange);
            }
            user.record.status.must_change_password = true;
            Ok(())
        })
        .await
    }

    async fn logon_state(&self, user: &UserRef, _: ExpectedState) -> Result<LogonState, DirectoryError> {
        let guid = user.guid;
        self.read("read user", ReadKind::Plain, move |domain, now| {
            let user = domain.user(guid)?;
            let status = user.to_record(&domain.policy, now).status;
            let mut state = LogonState {
                status,
                locked_at: user.locked_at.filter(|_| status.locked),
                is_complete: true,
                enforces_change: Some(true),
                obstacles: AccountObstacles { is_kerberos_only: user.is_restricted, ..Default::default() },
            };
            (user.edit_logon_state)(&mut state);
            Ok(state)
        })
        .await
    }

    async fn read_takeovers(&self, query: &TakeoverQuery) -> Result<Option<Takeovers>, DirectoryError> {
        let users = Vec::from_iter(query.users.iter().copied());
        self.read("read rights", ReadKind::Plain, move |domain, _| {
            Ok(domain.takeovers.clone().map(|(classes, grants)| Takeovers {
                classes,
                grants: vec![(users, grants)],
                ..Takeovers::default()
            }))
        })
        .await
    }

    async fn read_pending_resets(
        &self,
        users: &[ObjectGuid],
    ) -> Result<Option<PendingResets>, DirectoryError> {
        let users = users.to_vec();
        self.read("read attributes", ReadKind::Plain, move |domain, _| {
            let mut resets = domain.resets.clone();
            resets.iter_mut().for_each(|resets| resets.reset_at.retain(|user, _| users.contains(user)));
            Ok(resets)
        })
        .await
    }

    async fn missing_rights(&self, users: &[UserRef]) -> Result<MissingRights, DirectoryError> {
        let guids: Vec<_> = users.iter().map(|user| user.guid).collect();
        self.read("read rights", ReadKind::Plain, move |domain, _| {
            let rights = guids.into_iter().filter_map(|guid| {
                let user = domain.user(guid).ok()?;
                Some((
                    guid,
                    if user.is_read_only { ResetOptions::ALL.rights() } else { user.missing_rights.clone() },
                ))
            });
            Ok(rights.collect())
        })
        .await
    }

    async fn may_change_password(&self, user: &UserRef) -> Result<bool, DirectoryError> {
        Ok(self.password_owner(user).await?.may_change)
    }

    async fn may_write_own_attribute(
        &self,
        _: &UserRef,
        _: Option<&Password>,
        _: &str,
    ) -> Result<bool, DirectoryError> {
        self.read("read rights", ReadKind::Plain, move |domain, _| Ok(domain.is_self_written)).await
    }

    async fn password_rules(&self, user: &UserRef) -> Result<DomainPasswordRules, DirectoryError> {
        Ok(self.password_owner(user).await?.rules)
    }

    async fn password_owner(&self, user: &UserRef) -> Result<PasswordOwner, DirectoryError> {
        let guid = user.guid;
        self.read("read password rules", ReadKind::Plain, move |domain, now| {
            let user = domain.user(guid)?;
            Ok(PasswordOwner {
                record: user.to_record(&domain.policy, now),
                may_change: user.may_change_password,
                rules: user.password_rules(&domain.policy),
            })
        })
        .await
    }

    async fn password_ages(&self, _: &UserRef) -> Result<DomainPasswordAges, DirectoryError> {
        self.read("read password rules", ReadKind::Plain, move |domain, _| {
            Ok(DomainPasswordAges {
                min_age: domain.min_password_age,
                max_age: None,
                resets_obey_history: true,
            })
        })
        .await
    }

    async fn lockouts(&self) -> Result<Vec<LockoutPolicy>, DirectoryError> {
        self.read("read password rules", ReadKind::Plain, move |domain, _| {
            let lockout =
                DomainLockout::new(domain.policy.lockout_threshold, Some(domain.policy.lockout_window));
            Ok([vec![LockoutPolicy::from(lockout)], domain.pso_lockouts.clone()].concat())
        })
        .await
    }

    async fn account_use(&self, user: &UserRef) -> Result<AccountUse, DirectoryError> {
        let guid = user.guid;
        self.read("read user", ReadKind::Plain, move |domain, _| {
            let user = domain.user(guid)?;
            Ok(AccountUse { created: user.created, has_logged_on: user.has_logged_on })
        })
        .await
    }

    async fn password_expiry(&self, user: &UserRef) -> Result<Option<Timestamp>, DirectoryError> {
        let guid = user.guid;
        self.read("read user", ReadKind::Plain, move |domain, _| Ok(domain.user(guid)?.password_expires))
            .await
    }

    async fn read_profile(&self, user: &UserRef) -> Result<DirectoryProfile, DirectoryError> {
        let guid = user.guid;
        self.read("read profile", ReadKind::Plain, move |domain, _| {
            let user = domain.user(guid)?;
            if user.has_note {
                return Err(DirectoryErrorKind::ForeignValue);
            }
            let attribute = domain.profile_attribute.to_owned();
            let version = AttributeVersion { attribute, version: Some(user.profile_version) };
            Ok(DirectoryProfile::in_single_attribute(user.profile.clone(), version))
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
        self.write(user.guid, WriteKind::Profile, move |user, _, _| {
            user.ensure_writable()?;
            let version_changed = new.is_some() && expected.write_to.version != Some(user.profile_version);
            if user.profile != expected.value || version_changed {
                return Err(DirectoryErrorKind::Changed);
            }
            user.profile = new;
            user.profile_version = user.profile_version.saturating_add(1);
            Ok(())
        })
        .await
    }

    async fn list_users(&self, filter: &UserFilter) -> Result<Box<dyn UserPages>, DirectoryError> {
        let filter = filter.clone();
        let operation = if filter.member_of.is_some() { "list members" } else { "list users" };
        let users =
            self.read(operation, ReadKind::Plain, move |domain, now| domain.list_users(&filter, now)).await?;
        Ok(Box::new(users))
    }

    async fn find_computer(
        &self,
        name: &ComputerName,
        groups: &[DistinguishedName],
    ) -> Result<Option<ComputerAccount>, DirectoryError> {
        let groups = groups.to_vec();
        let name = name.clone();
        self.read("find computer", ReadKind::Plain, move |domain, _| {
            Ok(domain.computers.get(&name).map(|computer| domain.with_membership(computer, &groups)))
        })
        .await
    }

    async fn enrolled_computers(
        &self,
        groups: &[DistinguishedName],
    ) -> Result<Vec<ComputerAccount>, DirectoryError> {
        let groups = groups.to_vec();
        self.read("list computers", ReadKind::Plain, move |domain, _| {
            Ok(domain.computers.values().map(|computer| domain.with_membership(computer, &groups)).collect())
        })
        .await
    }

    fn epoch_marks(&self) -> Option<&dyn EpochMarkStore> {
        self.0.epoch_marks()
    }

    async fn check_connection(&self) -> Result<(), DirectoryError> {
        self.read("reach the domain", ReadKind::Plain, move |_, _| Ok(())).await
    }
}
