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
    async fn run<T: Send + 'static>(
        &self,
        operation: &'static str,
        act: impl FnOnce(&mut DemoDomain, Timestamp) -> Result<T, DirectoryErrorKind> + Send + 'static,
    ) -> Result<T, DirectoryError> {
        let store = Arc::clone(&self.store);
        let clock = Arc::clone(&self.clock);
        let work = move || store.transact(|domain| act(domain, clock.now()));
        let failed = |reason| crate::error::because(DC_NAME, operation, reason);
        match tokio::task::spawn_blocking(work).await {
            Ok(Ok(outcome)) => {
                outcome.map_err(|reason| DirectoryError { ad_code: win32(reason), ..failed(reason) })
            }
            Ok(Err(DemoStoreError::NotDone(problem))) => {
                tracing::warn!(%problem, operation, "the demonstration directory cannot be used");
                Err(failed(DirectoryErrorKind::Unreachable))
            }
            Ok(Err(DemoStoreError::Unknown(problem))) => {
                tracing::warn!(%problem, operation, "the demonstration directory may have lost a change");
                Err(failed(DirectoryErrorKind::NoResponse))
            }
            Err(_) => Err(failed(DirectoryErrorKind::NoResponse)),
        }
    }

    /// As [`Self::run`], on one user.
    async fn on_user<T: Send + 'static>(
        &self,
        operation: &'static str,
        user: ObjectGuid,
        act: impl FnOnce(&mut DemoUser, &domain::DemoPolicy, Timestamp) -> Result<T, DirectoryErrorKind>
        + Send
        + 'static,
    ) -> Result<T, DirectoryError> {
        self.run(operation, move |domain, now| {
            let DemoDomain { rules, users, .. } = domain;
            let user = users.iter_mut().find(|known| known.guid() == user);
            act(user.ok_or(DirectoryErrorKind::NotFound)?, rules, now)
        })
        .await
    }

    fn reference(connection: ConnectionId, guid: ObjectGuid) -> UserRef {
        UserRef { connection, guid, dc: DC_NAME.to_owned() }
    }
}

/// The code that Active Directory returns for this reason.
fn win32(reason: DirectoryErrorKind) -> Option<u32> {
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
    async fn find(&self, name: &LoginName) -> Result<UserLookup, DirectoryError> {
        let name = name.clone();
        let connection = self.connection;
        self.run("find user", move |domain, now| {
            let found: Vec<_> = domain.users.iter().filter(|user| user.is_called(&name)).collect();
            let owners = name.owners(
                found,
                |user| Some(user.upn.as_str()),
                |user| implicit_upn(&user.account, &user.dn),
            );
            Ok(match owners.as_slice() {
                [] => UserLookup::NotFound,
                [user] => {
                    let reference = Self::reference(connection, user.guid());
                    UserLookup::One(Box::new(user.record(reference, &domain.rules, now)))
                }
                _ => UserLookup::Ambiguous,
            })
        })
        .await
    }

    async fn search(
        &self,
        query: &PersonQuery,
        shown: &[&'static str],
        most: u32,
    ) -> Result<Vec<UserCandidate>, DirectoryError> {
        let query = query.clone();
        let shown = shown.to_vec();
        let connection = self.connection;
        self.run("search users", move |domain, now| {
            let means = |user: &&DemoUser| query.matches(|attribute| user.value(attribute));
            let candidate = |user: &DemoUser| UserCandidate {
                record: user.record(Self::reference(connection, user.guid()), &domain.rules, now),
                shown: shown.iter().filter_map(|name| user.value(name)).map(str::to_owned).collect(),
            };
            Ok(domain.users.iter().filter(means).take(most as usize).map(candidate).collect())
        })
        .await
    }

    async fn read(&self, user: &UserRef) -> Result<UserRecord, DirectoryError> {
        let reference = Self::reference(self.connection, user.guid);
        self.on_user("read user", user.guid, move |user, rules, now| Ok(user.record(reference, rules, now)))
            .await
    }

    async fn belonging(
        &self,
        user: &UserRecord,
        groups: &[DistinguishedName],
        containers: &[DistinguishedName],
    ) -> Result<ScopeMemberships, DirectoryError> {
        let user = user.clone();
        let groups = groups.to_vec();
        let containers = containers.to_vec();
        self.run("read groups", move |domain, _| {
            let known = domain.users.iter().find(|known| known.guid() == user.user.guid);
            let own = domain.groups_of(known.ok_or(DirectoryErrorKind::NotFound)?);
            let mut belonging = ScopeMemberships::default();
            for group in &groups {
                belonging.add(group, domain.group(group).map(|known| own.contains(&known)));
            }
            for container in &containers {
                belonging.add(container, domain.holds(container).then(|| user.dn.is_within(container)));
            }
            Ok(belonging)
        })
        .await
    }

    async fn objects(
        &self,
        query: &ObjectQuery,
        most: u32,
    ) -> Result<Vec<DistinguishedName>, DirectoryError> {
        let query = query.clone();
        self.run("search groups and OUs", move |domain, _| {
            let groups = domain.groups.iter().map(|group| &group.dn);
            Ok(query.among(groups, domain.users.iter().map(|user| &user.dn), most))
        })
        .await
    }

    async fn missing(&self, names: &[DistinguishedName]) -> Result<Vec<DistinguishedName>, DirectoryError> {
        let names = names.to_vec();
        self.run("look for objects", move |domain, _| {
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
        let password = password.clone();
        self.on_user("check password", user.user.guid, move |user, rules, now| {
            Ok(user.try_password(&password, rules, now).logon(user, now))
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
        self.on_user("reset password", user.guid, move |user, rules, now| {
            user.must_be_served()?;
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
            .on_user("change password", user.guid, move |user, rules, now| {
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
            ad_code: win32(reason),
            ..crate::error::because(DC_NAME, "change password", reason)
        })
    }

    async fn unlock(&self, user: &UserRef) -> Result<(), DirectoryError> {
        self.on_user("unlock account", user.guid, |user, _, _| {
            user.must_be_served()?;
            user.unlock();
            Ok(())
        })
        .await
    }

    async fn enable(&self, user: &UserRef) -> Result<(), DirectoryError> {
        self.on_user("enable account", user.guid, |user, _, _| {
            if user.disabled {
                user.must_be_served()?;
                user.disabled = false;
            }
            Ok(())
        })
        .await
    }

    async fn set_must_change(&self, user: &UserRef) -> Result<(), DirectoryError> {
        self.on_user("require a new password", user.guid, |user, _, _| {
            user.must_be_served()?;
            user.must_change = true;
            Ok(())
        })
        .await
    }

    async fn password_rules(&self, user: &UserRef) -> Result<DomainPasswordRules, DirectoryError> {
        self.on_user("read password rules", user.guid, |user, rules, _| Ok(user.password_rules(rules))).await
    }

    async fn strictest_lockout(&self) -> Result<Option<DomainLockout>, DirectoryError> {
        self.run("read password rules", |DemoDomain { rules, .. }, _| {
            Ok(Some(DomainLockout { threshold: rules.lockout_threshold, window: rules.lockout_window }))
        })
        .await
    }

    async fn read_profile(&self, user: &UserRef) -> Result<DirectoryProfile, DirectoryError> {
        self.on_user("read profile", user.guid, |user, _, _| Ok(user.held_profile())).await
    }

    async fn write_profile(
        &self,
        user: &UserRef,
        expected: &DirectoryProfile,
        new: Option<&ProfileValue>,
    ) -> Result<(), DirectoryError> {
        let expected = expected.clone();
        let new = new.cloned();
        self.on_user("write profile", user.guid, move |user, _, _| {
            user.must_be_served()?;
            let held = user.held_profile();
            let moved_on = new.is_some() && held.next.version != expected.next.version;
            if held.value != expected.value || moved_on {
                return Err(DirectoryErrorKind::Changed);
            }
            user.put_profile(new);
            Ok(())
        })
        .await
    }

    async fn list(&self, listing: &UserFilter) -> Result<Box<dyn UserPages>, DirectoryError> {
        let listing = listing.clone();
        let connection = self.connection;
        let users = self.run("list users", move |domain, _| {
            let group = match &listing.member_of {
                Some(group) => Some(domain.group(group).ok_or(DirectoryErrorKind::NotFound)?),
                None => None,
            };
            let is_meant = |user: &&DemoUser| {
                // This directory has no values of other programs.
                listing.foreign_in.is_none()
                    && listing.below.as_ref().is_none_or(|below| user.dn.is_within(below))
                    && group.as_ref().is_none_or(|group| domain.groups_of(user).contains(group))
                    && match listing.profile {
                        ProfileFilter::Any => true,
                        ProfileFilter::InEitherAttribute | ProfileFilter::InCurrentAttribute => {
                            user.profile.is_some()
                        }
                        ProfileFilter::InFormerAttribute => false,
                        ProfileFilter::DigestOtherThan(digest) => {
                            user.profile_digest.is_some_and(|made| made != digest)
                        }
                    }
            };
            let listed = |user: &DemoUser| ListedUser {
                user: Self::reference(connection, user.guid()),
                dn: user.dn.clone(),
                account: user.account.clone(),
                created: None,
                password_expires: None,
                password_set: None,
                searched: (listing.searched_attributes().into_iter())
                    .filter_map(|name| Some((name, user.value(name)?.to_owned())))
                    .collect(),
            };
            Ok(domain.users.iter().filter(is_meant).map(listed).collect::<Vec<_>>())
        });
        Ok(Box::new(vec![users.await?].into_iter()))
    }

    async fn check(&self) -> Result<(), DirectoryError> {
        self.run("reach the domain", |_, _| Ok(())).await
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
