//! The `Directory` port over LDAPS. It picks the domain controller for each task; the tasks themselves are in `users`
//! and `kinds`.

mod checks;
mod clock;
pub mod controllers;
mod logon_state;

mod probe;
mod push;
mod rights;
pub(crate) mod service_account;
mod setup;
mod user_pages;
mod user_requests;

use crate::connection::shared_reads::{SharedReads, record_change};
use crate::kinds::active_directory::{computers, foreign_members};
use crate::ldaps::push::{ChangePusher, PushKind};
use crate::pool::{
    CHANGE_PASSWORD, CHECK_PASSWORD, ControllerLease, ControllerPreference, FIND_USER, LdapPool,
};
use crate::users::dialect::{LdapDialect, ResponseOrigin};

use crate::users::profile::ProfileAttributes;
use crate::users::{find, objects, profile, scope, versions};
use passquorum_async_methods::async_methods;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::directory::{AccountUse, ForeignMembers, LockoutPolicy, SecurityId};
use passquorum_domain::directory::{
    AdSite, ClientController, ComputerAccount, ComputerName, DistinguishedName, DomainPasswordAges,
    DomainPasswordRules, LoginName, ObjectGuid, PersonQuery, UserRecord, UserRef,
};
use passquorum_domain::policy::profile::{DirectoryProfile, ProfileValue};
use passquorum_domain::policy::scope::ScopeMemberships;
use passquorum_domain::policy::workflow::UserAttribute;
use passquorum_domain::ports::directory_probe::DirectoryProbe;
use passquorum_domain::ports::epoch_marks::EpochMarkStore;
use passquorum_domain::ports::logon_state::{ExpectedState, LogonState};
use passquorum_domain::ports::takeover::{PendingResets, TakeoverQuery, Takeovers};
use passquorum_domain::ports::{
    ControllerCheck, Directory, DirectoryError, MissingRights, ObjectQuery, PasswordCheck, PasswordOwner,
    PushReport, ResetOptions, RightsQuery, RightsReport, UserCandidate, UserFilter, UserLookup, UserPages,
};
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::time::Timestamp;
use passquorum_rules::context::AttributeName;
pub(crate) use setup::from_pool;
pub use setup::open;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use user_pages::LdapsUserPages;

struct LdapsDirectory {
    dialect: &'static dyn LdapDialect,
    connection: ConnectionId,
    base: DistinguishedName,
    attributes: ProfileAttributes,
    shared_reads: Arc<SharedReads>,
    pool: Arc<LdapPool>,
    push_sites: Vec<AdSite>,
    pusher: Option<Arc<ChangePusher>>,
    /// Whether the last probe found no fault.
    was_probed: AtomicBool,
}

#[async_methods]
impl Directory for LdapsDirectory {
    async fn find_user(&self, name: &LoginName) -> Result<UserLookup, DirectoryError> {
        self.pool
            .run(FIND_USER, ControllerPreference::First, |lease| async move {
                let origin = ResponseOrigin { connection: self.connection, dc: lease.dc() };
                find::find_user(self.dialect, &lease.connection, origin, &self.base, name).await
            })
            .await
    }

    async fn find_accounts(
        &self,
        name: &LoginName,
        near: Option<&ClientController>,
    ) -> Result<Vec<UserRecord>, DirectoryError> {
        let preference = near.map_or(ControllerPreference::First, ControllerPreference::Client);
        self.pool
            .run(FIND_USER, preference, |lease| async move {
                let origin = ResponseOrigin { connection: self.connection, dc: lease.dc() };
                find::find_accounts(self.dialect, &lease.connection, origin, &self.base, name).await
            })
            .await
    }

    async fn search_users(
        &self,
        query: &PersonQuery,
        attributes: &[&'static str],
        limit: u32,
    ) -> Result<Vec<UserCandidate>, DirectoryError> {
        self.pool
            .run("search users", ControllerPreference::First, |lease| async move {
                let origin = ResponseOrigin { connection: self.connection, dc: lease.dc() };
                find::search_users(
                    self.dialect,
                    &lease.connection,
                    origin,
                    &self.base,
                    query,
                    attributes,
                    limit,
                )
                .await
            })
            .await
    }

    async fn read_manager(&self, user: &UserRef) -> Result<Option<UserRecord>, DirectoryError> {
        self.read_shared("read user", user, |lease| async move {
            let origin = ResponseOrigin { connection: self.connection, dc: lease.dc() };
            let manager = find::read_manager(self.dialect, &lease.connection, origin, user.guid).await?;
            if manager.is_some()
                && self.dialect.may_write_own_attribute(&lease, user.guid, None, "manager").await?
            {
                tracing::warn!(
                    "a user can write their own attribute manager, so it is ignored; remove that right"
                );
                return Ok(None);
            }
            Ok(manager)
        })
        .await
    }

    async fn read_user(&self, user: &UserRef) -> Result<UserRecord, DirectoryError> {
        self.read_shared("read user", user, |lease| async move {
            let origin = ResponseOrigin { connection: self.connection, dc: lease.dc() };
            find::read_user(self.dialect, &lease.connection, origin, user.guid).await
        })
        .await
    }

    async fn read_attributes(
        &self,
        user: &UserRef,
        requested: &BTreeSet<UserAttribute>,
    ) -> Result<BTreeMap<UserAttribute, String>, DirectoryError> {
        self.read_shared("read attributes", user, |lease| async move {
            find::read_attributes(&lease.connection, user.guid, requested).await
        })
        .await
    }

    async fn read_attribute_values(
        &self,
        user: &UserRef,
        requested: &BTreeSet<AttributeName>,
    ) -> Result<BTreeMap<AttributeName, Vec<String>>, DirectoryError> {
        self.read_shared("read attributes", user, |lease| async move {
            find::read_attribute_values(&lease.connection, user.guid, requested).await
        })
        .await
    }

    async fn read_memberships(
        &self,
        user: &UserRecord,
        groups: &[DistinguishedName],
        containers: &[DistinguishedName],
    ) -> Result<ScopeMemberships, DirectoryError> {
        self.read_shared("read groups", &user.user, |lease| async move {
            self.dialect.read_memberships(&lease.connection, user, groups, containers).await
        })
        .await
    }

    async fn search_objects(
        &self,
        query: &ObjectQuery,
        limit: u32,
    ) -> Result<Vec<DistinguishedName>, DirectoryError> {
        self.pool
            .run("search groups and OUs", ControllerPreference::First, |lease| async move {
                objects::search(&lease.connection, query, limit).await
            })
            .await
    }

    async fn read_object_ids(
        &self,
        names: &[DistinguishedName],
    ) -> Result<BTreeMap<DistinguishedName, ObjectGuid>, DirectoryError> {
        self.pool
            .run("look for objects", ControllerPreference::First, |lease| async move {
                objects::read_ids(&lease.connection, names).await
            })
            .await
    }

    async fn locate_objects(
        &self,
        ids: &[ObjectGuid],
        dc: Option<&str>,
    ) -> Result<BTreeMap<ObjectGuid, DistinguishedName>, DirectoryError> {
        let preference = dc.map_or(ControllerPreference::First, ControllerPreference::Named);
        self.pool
            .run("look for objects", preference, |lease| async move {
                objects::locate(&lease.connection, ids).await
            })
            .await
    }

    async fn read_foreign_members(
        &self,
        groups: &[DistinguishedName],
    ) -> Result<ForeignMembers, DirectoryError> {
        let request = |lease: ControllerLease<'_>| async move {
            foreign_members::read(&lease.connection, groups).await
        };
        self.pool.run("read groups", ControllerPreference::First, request).await
    }

    async fn read_security_ids(&self, user: &UserRef) -> Result<BTreeSet<SecurityId>, DirectoryError> {
        let request = |lease: ControllerLease<'_>| async move {
            foreign_members::read_security_ids(&lease.connection, user.guid).await
        };
        self.read_shared("read groups", user, request).await
    }

    async fn find_missing(
        &self,
        names: &[DistinguishedName],
    ) -> Result<Vec<DistinguishedName>, DirectoryError> {
        if names.is_empty() {
            return Ok(Vec::new());
        }
        self.pool
            .run("look for objects", ControllerPreference::First, |lease| async move {
                scope::find_missing(&lease.connection, names).await
            })
            .await
    }

    async fn unknown_attributes(&self, names: &[String]) -> Result<Vec<String>, DirectoryError> {
        let request = |lease: ControllerLease<'_>| async move {
            versions::unknown_attributes(&lease.connection, names).await
        };
        self.pool.run("read the schema", ControllerPreference::First, request).await
    }

    async fn find_computer(
        &self,
        name: &ComputerName,
        groups: &[DistinguishedName],
    ) -> Result<Option<ComputerAccount>, DirectoryError> {
        self.pool
            .run("find computer", ControllerPreference::First, |lease| async move {
                computers::find(&lease.connection, name, groups).await
            })
            .await
    }

    async fn enrolled_computers(
        &self,
        groups: &[DistinguishedName],
    ) -> Result<Vec<ComputerAccount>, DirectoryError> {
        self.pool
            .run("list computers", ControllerPreference::First, |lease| async move {
                computers::list_enrolled(&lease.connection, groups).await
            })
            .await
    }

    async fn check_password(
        &self,
        user: &UserRecord,
        password: &Password,
    ) -> Result<PasswordCheck, DirectoryError> {
        let user = &user.user;
        let check = self
            .read_shared(CHECK_PASSWORD, user, |lease| async move {
                self.dialect.check_password(&lease, user.guid, password).await
            })
            .await;
        // It may have locked the account.
        if check != Ok(PasswordCheck::Right) {
            record_change();
        }
        check
    }

    async fn reset_password(
        &self,
        user: &UserRef,
        new: &Password,
        options: ResetOptions,
    ) -> Result<(), DirectoryError> {
        self.modify_and_push("reset password", user, PushKind::Password, |lease| async move {
            self.dialect.reset_password(&lease.connection, user.guid, new, options).await
        })
        .await?;
        if options.unlock {
            self.unlock_replicas(user.guid).await;
        }
        Ok(())
    }

    async fn change_password(
        &self,
        user: &UserRef,
        old: &Password,
        new: &Password,
    ) -> Result<(), DirectoryError> {
        self.modify_and_push(CHANGE_PASSWORD, user, PushKind::Password, |lease| async move {
            self.dialect.change_password(&lease, user.guid, old, new).await
        })
        .await
    }

    async fn unlock(&self, user: &UserRef) -> Result<(), DirectoryError> {
        self.modify_and_push("unlock account", user, PushKind::Other, |lease| async move {
            self.dialect.unlock(&lease.connection, user.guid).await
        })
        .await?;
        self.unlock_replicas(user.guid).await;
        Ok(())
    }

    async fn enable(&self, user: &UserRef) -> Result<(), DirectoryError> {
        self.modify_and_push("enable account", user, PushKind::Other, |lease| async move {
            self.dialect.enable(&lease.connection, user.guid).await
        })
        .await
    }

    async fn set_must_change(&self, user: &UserRef) -> Result<(), DirectoryError> {
        self.modify_and_push("require a new password", user, PushKind::Other, |lease| async move {
            self.dialect.set_must_change(&lease.connection, user.guid).await
        })
        .await
    }

    async fn logon_state(
        &self,
        user: &UserRef,
        expected: ExpectedState,
    ) -> Result<LogonState, DirectoryError> {
        self.read_logon_state(user, expected).await
    }

    async fn missing_rights(&self, users: &[UserRef]) -> Result<MissingRights, DirectoryError> {
        let Some(first) = users.first() else { return Ok(MissingRights::new()) };
        self.read_shared("read rights", first, |lease| async move {
            self.dialect.missing_rights(&lease.connection, users).await
        })
        .await
    }

    async fn read_takeovers(&self, query: &TakeoverQuery) -> Result<Option<Takeovers>, DirectoryError> {
        self.report_takeovers(query).await
    }

    async fn read_pending_resets(
        &self,
        users: &[ObjectGuid],
    ) -> Result<Option<PendingResets>, DirectoryError> {
        self.report_pending_resets(users).await
    }

    async fn may_change_password(&self, user: &UserRef) -> Result<bool, DirectoryError> {
        self.read_shared("read rights", user, |lease| async move {
            self.dialect.may_change_password(&lease.connection, user.guid).await
        })
        .await
    }

    async fn may_write_own_attribute(
        &self,
        user: &UserRef,
        password: Option<&Password>,
        attribute: &str,
    ) -> Result<bool, DirectoryError> {
        let request = |lease| async move {
            self.dialect.may_write_own_attribute(&lease, user.guid, password, attribute).await
        };
        let binds_as_user = password.is_some() && !self.dialect.schema().is_microsoft();
        self.read_shared(if binds_as_user { CHECK_PASSWORD } else { "read rights" }, user, request).await
    }

    async fn password_rules(&self, user: &UserRef) -> Result<DomainPasswordRules, DirectoryError> {
        self.read_shared("read password rules", user, |lease| async move {
            self.dialect.password_rules(&lease.connection, user.guid).await
        })
        .await
    }

    async fn password_owner(&self, user: &UserRef) -> Result<PasswordOwner, DirectoryError> {
        self.read_shared("read user", user, |lease| async move {
            let origin = ResponseOrigin { connection: self.connection, dc: lease.dc() };
            self.dialect.password_owner(&lease.connection, origin, user.guid).await
        })
        .await
    }

    async fn password_ages(&self, user: &UserRef) -> Result<DomainPasswordAges, DirectoryError> {
        self.read_shared("read password rules", user, |lease| async move {
            self.dialect.password_ages(&lease.connection, user.guid).await
        })
        .await
    }

    async fn lockouts(&self) -> Result<Vec<LockoutPolicy>, DirectoryError> {
        self.pool
            .run("read password rules", ControllerPreference::First, |lease| async move {
                let origin = ResponseOrigin { connection: self.connection, dc: lease.dc() };
                self.dialect.lockouts(&lease.connection, origin).await
            })
            .await
    }

    async fn account_use(&self, user: &UserRef) -> Result<AccountUse, DirectoryError> {
        self.read_shared("read attributes", user, |lease| async move {
            self.dialect.account_use(&lease.connection, user.guid).await
        })
        .await
    }

    async fn password_expiry(&self, user: &UserRef) -> Result<Option<Timestamp>, DirectoryError> {
        self.read_shared("read attributes", user, |lease| async move {
            find::password_expiry(self.dialect, &lease.connection, user.guid).await
        })
        .await
    }

    async fn read_profile(&self, user: &UserRef) -> Result<DirectoryProfile, DirectoryError> {
        self.read_shared("read profile", user, |lease| async move {
            profile::read(&lease.connection, user.guid, &self.attributes).await
        })
        .await
    }

    async fn write_profile(
        &self,
        user: &UserRef,
        expected: &DirectoryProfile,
        new: Option<&ProfileValue>,
    ) -> Result<(), DirectoryError> {
        self.modify_and_push("write profile", user, PushKind::Other, |lease| async move {
            profile::write(&lease.connection, user.guid, &self.attributes, expected, new).await
        })
        .await
    }

    async fn list_users(&self, filter: &UserFilter) -> Result<Box<dyn UserPages>, DirectoryError> {
        let request = self.pool.run("list users", ControllerPreference::First, |lease| {
            LdapsUserPages::open(self, lease, filter)
        });
        Ok(Box::new(request.await?))
    }

    async fn check_connection(&self) -> Result<(), DirectoryError> {
        self.pool.check_connection("reach the domain").await?;
        self.check_base().await
    }

    async fn check_rights(&self, query: &RightsQuery) -> Result<Option<RightsReport>, DirectoryError> {
        self.report_rights(query).await.map(Some)
    }

    async fn probe(&self, with_lockout: bool) -> DirectoryProbe {
        self.probe_controllers(with_lockout).await
    }

    fn epoch_marks(&self) -> Option<&dyn EpochMarkStore> {
        Some(self)
    }

    fn push_report(&self) -> Option<PushReport> {
        self.pusher.as_ref().map(|pusher| pusher.report())
    }

    async fn check_controllers(&self) -> Vec<ControllerCheck> {
        self.check_each_controller().await
    }
}

#[cfg(test)]
mod tests;
