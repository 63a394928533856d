//! The demonstration directory: a small domain in a JSON file that several processes on one host can share.
//!
//! It imitates Active Directory as far as the `Directory` port shows it: password rules and history, lockout, disabled
//! accounts, a required password change, nested and primary groups, a stricter PSO, and users whom the access account
//! may not change. It is not for real accounts: anyone who can write the file controls the domain.

mod account;
mod container;
mod domain;
mod password;
mod seed;
mod store;

pub use container::DemoContainer;
pub use seed::{
    ADMIN_GROUP, BASE_DN, DemoSeed, GROUPS_OU, HELPDESK_GROUP, STRICT_MIN_LENGTH, SeedUser, USERS_GROUP,
    USERS_OU, seed,
};

use account::LogonOutcome;
use async_trait::async_trait;
use domain::{DemoDomain, DemoUser};
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::directory::DomainLockout;
use passquorum_domain::directory::{
    DistinguishedName, DomainPasswordRules, ListedUser, LoginName, ObjectGuid, PersonQuery, UserRecord,
    UserRef, implicit_upn,
};
use passquorum_domain::policy::profile::{DirectoryProfile, ProfileValue};
use passquorum_domain::policy::scope::ScopeMemberships;
use passquorum_domain::ports::{
    Clock, Directory, DirectoryError, DirectoryErrorKind, ObjectQuery, PasswordCheck, ProfileFilter,
    ResetOptions, UserCandidate, UserFilter, UserLookup, UserPages,
};
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::time::Timestamp;
use std::path::PathBuf;
use std::sync::Arc;
use store::{DemoStore, DemoStoreError};

/// The name that stands for a domain controller's.
const DC_NAME: &str = "demo";

/// The directory in one file. Clones share it, and so do other processes.
#[derive(Clone)]
pub struct DemoDirectory {
    connection: ConnectionId,
    store: Arc<DemoStore>,
    clock: Arc<dyn Clock>,
}

impl DemoDirectory {
    /// Opens the directory in a file that [`seed()`] has created. Reads nothing yet.
    #[must_use]
    pub fn open(path: impl Into<PathBuf>, connection: ConnectionId) -> Self {
        Self::open_with_clock(path, connection, Arc::new(SystemClock))
    }

    /// The same with another clock, so that tests can let a lockout end.
    #[must_use]
    pub fn open_with_clock(
        path: impl Into<PathBuf>,
        connection: ConnectionId,
        clock: Arc<dyn Clock>,
    ) -> Self {
        Self { connection, store: Arc::new(DemoStore::new(path.into())), clock }
    }

    /// Runs one operation with exclusive access to the domain, on a blocking thread. Saves the changes if the operation
    /// succeeds.
    async fn with_domain<T: Send + 'static>(
        &self,
        operation: &'static str,
        action: impl FnOnce(&mut DemoDomain, Timestamp) -> Result<T, DirectoryErrorKind> + Send + 'static,
    ) -> Result<T, DirectoryError> {
        let store = Arc::clone(&self.store);
        let clock = Arc::clone(&self.clock);
        let work = move || store.transact(|domain| action(domain, clock.now()));
        let to_error = |reason| crate::error::from_kind(DC_NAME, operation, reason);
        match tokio::task::spawn_blocking(work).await {
            Ok(Ok(outcome)) => {
                outcome.map_err(|reason| DirectoryError { ad_code: win32_code(reason), ..to_error(reason) })
            }
            Ok(Err(DemoStoreError::NotDone(problem))) => {
                tracing::warn!(%problem, operation, "the demonstration directory cannot be used");
                Err(to_error(DirectoryErrorKind::Unreachable))
            }
            Ok(Err(DemoStoreError::Unknown(problem))) => {
                tracing::warn!(%problem, operation, "the demonstration directory may have lost a change");
                Err(to_error(DirectoryErrorKind::NoResponse))
            }
            Err(_) => Err(to_error(DirectoryErrorKind::NoResponse)),
        }
    }

    /// As [`Self::with_domain`], on one user.
    async fn with_user<T: Send + 'static>(
        &self,
        operation: &'static str,
        user: ObjectGuid,
        action: impl FnOnce(&mut DemoUser, &domain::DemoPolicy, Timestamp) -> Result<T, DirectoryErrorKind>
        + Send
        + 'static,
    ) -> Result<T, DirectoryError> {
        self.with_domain(operation, move |domain, now| {
            let DemoDomain { rules, users, .. } = domain;
            let user = users.iter_mut().find(|stored| stored.guid() == user);
            action(user.ok_or(DirectoryErrorKind::NotFound)?, rules, now)
        })
        .await
    }

    fn user_ref(connection: ConnectionId, guid: ObjectGuid) -> UserRef {
        UserRef { connection, guid, dc: DC_NAME.to_owned() }
    }
}

/// The code that Active Directory returns for this reason.
fn win32_code(reason: DirectoryErrorKind) -> Option<u32> {
    match reason {
        DirectoryErrorKind::PasswordPolicy => Some(0x52D),
        DirectoryErrorKind::WrongPassword => Some(0x56),
        DirectoryErrorKind::AccountLocked => Some(0x775),
        DirectoryErrorKind::AccessDenied => Some(50),
        _ => None,
    }
}

#[async_trait]
impl Directory for DemoDirectory {
    async fn find_user(&self, name: &LoginName) -> Result<UserLookup, DirectoryError> {
        let name = name.clone();
        let connection = self.connection;
        self.with_domain("find user", move |domain, now| {
            let found: Vec<_> = domain.users.iter().filter(|user| user.matches_name(&name)).collect();
            let owners = name.best_matches(
                found,
                |user| Some(user.upn.as_str()),
                |user| implicit_upn(&user.account, &user.dn),
            );
            Ok(match owners.as_slice() {
                [] => UserLookup::NotFound,
                [user] => {
                    let reference = Self::user_ref(connection, user.guid());
                    UserLookup::One(Box::new(user.to_record(reference, &domain.rules, now)))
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
        let query = query.clone();
        let attributes = attributes.to_vec();
        let connection = self.connection;
        self.with_domain("search users", move |domain, now| {
            let matches = |user: &&DemoUser| query.matches(|attribute| user.attribute_value(attribute));
            let candidate = |user: &DemoUser| UserCandidate {
                record: user.to_record(Self::user_ref(connection, user.guid()), &domain.rules, now),
                attribute_values: attributes
                    .iter()
                    .filter_map(|name| user.attribute_value(name))
                    .map(str::to_owned)
                    .collect(),
            };
            Ok(domain.users.iter().filter(matches).take(limit as usize).map(candidate).collect())
        })
        .await
    }

    async fn read_user(&self, user: &UserRef) -> Result<UserRecord, DirectoryError> {
        let reference = Self::user_ref(self.connection, user.guid);
        self.with_user("read user", user.guid, move |user, rules, now| {
            Ok(user.to_record(reference, rules, now))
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
        self.with_domain("read groups", move |domain, _| {
            let stored = domain.users.iter().find(|stored| stored.guid() == user.user.guid);
            let user_groups = domain.groups_of(stored.ok_or(DirectoryErrorKind::NotFound)?);
            let mut memberships = ScopeMemberships::default();
            for group in &groups {
                memberships.add(group, domain.find_group(group).map(|stored| user_groups.contains(&stored)));
            }
            for container in &containers {
                memberships
                    .add(container, domain.has_container(container).then(|| user.dn.is_within(container)));
            }
            Ok(memberships)
        })
        .await
    }

    async fn search_objects(
        &self,
        query: &ObjectQuery,
        limit: u32,
    ) -> Result<Vec<DistinguishedName>, DirectoryError> {
        let query = query.clone();
        self.with_domain("search groups and OUs", move |domain, _| {
            let groups = domain.groups.iter().map(|group| &group.dn);
            Ok(query.find_matches(groups, domain.users.iter().map(|user| &user.dn), limit))
        })
        .await
    }

    async fn find_missing(
        &self,
        names: &[DistinguishedName],
    ) -> Result<Vec<DistinguishedName>, DirectoryError> {
        let names = names.to_vec();
        self.with_domain("look for objects", move |domain, _| {
            let exists =
                |name: &DistinguishedName| domain.find_group(name).is_some() || domain.has_container(name);
            Ok(names.into_iter().filter(|name| !exists(name)).collect())
        })
        .await
    }

    async fn check_password(
        &self,
        user: &UserRecord,
        password: &Password,
    ) -> Result<PasswordCheck, DirectoryError> {
        let password = password.clone();
        self.with_user("check password", user.user.guid, move |user, rules, now| {
            Ok(user.try_password(&password, rules, now).to_password_check(user, now))
        })
        .await
    }

    async fn reset_password(
        &self,
        user: &UserRef,
        new: &Password,
        options: ResetOptions,
    ) -> Result<(), DirectoryError> {
        let new = new.clone();
        self.with_user("reset password", user.guid, move |user, rules, now| {
            user.ensure_writable()?;
            user.set_password(&new, rules, now)?;
            if options.unlock {
                user.unlock();
            }
            user.must_change = options.must_change;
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
        let outcome = self
            .with_user("change password", user.guid, move |user, rules, now| {
                // The outer result is a success even when the old password is wrong, so that the domain's file keeps
                // the count of wrong passwords.
                Ok(match user.try_password(&old, rules, now) {
                    LogonOutcome::Correct => {
                        user.set_password(&new, rules, now).map(|()| user.must_change = false)
                    }
                    LogonOutcome::Wrong => Err(DirectoryErrorKind::WrongPassword),
                    LogonOutcome::Locked => Err(DirectoryErrorKind::AccountLocked),
                })
            })
            .await?;
        outcome.map_err(|reason| DirectoryError {
            ad_code: win32_code(reason),
            ..crate::error::from_kind(DC_NAME, "change password", reason)
        })
    }

    async fn unlock(&self, user: &UserRef) -> Result<(), DirectoryError> {
        self.with_user("unlock account", user.guid, |user, _, _| {
            user.ensure_writable()?;
            user.unlock();
            Ok(())
        })
        .await
    }

    async fn enable(&self, user: &UserRef) -> Result<(), DirectoryError> {
        self.with_user("enable account", user.guid, |user, _, _| {
            if user.disabled {
                user.ensure_writable()?;
                user.disabled = false;
            }
            Ok(())
        })
        .await
    }

    async fn set_must_change(&self, user: &UserRef) -> Result<(), DirectoryError> {
        self.with_user("require a new password", user.guid, |user, _, _| {
            user.ensure_writable()?;
            user.must_change = true;
            Ok(())
        })
        .await
    }

    async fn password_rules(&self, user: &UserRef) -> Result<DomainPasswordRules, DirectoryError> {
        self.with_user("read password rules", user.guid, |user, rules, _| Ok(user.password_rules(rules)))
            .await
    }

    async fn strictest_lockout(&self) -> Result<Option<DomainLockout>, DirectoryError> {
        self.with_domain("read password rules", |DemoDomain { rules, .. }, _| {
            Ok(Some(DomainLockout::new(rules.lockout_threshold, Some(rules.lockout_window))))
        })
        .await
    }

    async fn read_profile(&self, user: &UserRef) -> Result<DirectoryProfile, DirectoryError> {
        self.with_user("read profile", user.guid, |user, _, _| Ok(user.stored_profile())).await
    }

    async fn write_profile(
        &self,
        user: &UserRef,
        expected: &DirectoryProfile,
        new: Option<&ProfileValue>,
    ) -> Result<(), DirectoryError> {
        let expected = expected.clone();
        let new = new.cloned();
        self.with_user("write profile", user.guid, move |user, _, _| {
            user.ensure_writable()?;
            let stored = user.stored_profile();
            let version_changed = new.is_some() && stored.write_to.version != expected.write_to.version;
            if stored.value != expected.value || version_changed {
                return Err(DirectoryErrorKind::Changed);
            }
            user.store_profile(new);
            Ok(())
        })
        .await
    }

    async fn list_users(&self, filter: &UserFilter) -> Result<Box<dyn UserPages>, DirectoryError> {
        let filter = filter.clone();
        let connection = self.connection;
        let users = self.with_domain("list users", move |domain, _| {
            let group = match &filter.member_of {
                Some(group) => Some(domain.find_group(group).ok_or(DirectoryErrorKind::NotFound)?),
                None => None,
            };
            let matches = |user: &&DemoUser| {
                // This directory has no values of other programs.
                filter.foreign_value_in.is_none()
                    && filter.base.as_ref().is_none_or(|base| user.dn.is_within(base))
                    && group.as_ref().is_none_or(|group| domain.groups_of(user).contains(group))
                    && match filter.profile {
                        ProfileFilter::Any => true,
                        ProfileFilter::InEitherAttribute | ProfileFilter::InCurrentAttribute => {
                            user.profile.is_some()
                        }
                        ProfileFilter::InFormerAttribute => false,
                        ProfileFilter::DigestOtherThan(digest) => {
                            user.profile_digest.is_some_and(|stored| stored != digest)
                        }
                    }
            };
            let listed = |user: &DemoUser| ListedUser {
                user: Self::user_ref(connection, user.guid()),
                dn: user.dn.clone(),
                account: user.account.clone(),
                created: None,
                password_expires: None,
                password_set: None,
                is_disabled: filter.with_disabled_flag && user.disabled,
                search_values: (filter.search_attributes().into_iter())
                    .filter_map(|name| Some((name, user.attribute_value(name)?.to_owned())))
                    .collect(),
            };
            Ok(domain.users.iter().filter(matches).map(listed).collect::<Vec<_>>())
        });
        Ok(Box::new(vec![users.await?].into_iter()))
    }

    async fn check_connection(&self) -> Result<(), DirectoryError> {
        self.with_domain("reach the domain", |_, _| Ok(())).await
    }
}

struct SystemClock;

impl Clock for SystemClock {
    fn now(&self) -> Timestamp {
        let since_epoch = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH);
        let milliseconds = since_epoch.map_or(0, |span| span.as_millis());
        Timestamp(u64::try_from(milliseconds).unwrap_or(u64::MAX))
    }
}
