//! Active Directory Domain Services, and Samba.

pub(crate) mod computers;
pub(crate) mod foreign_members;
pub(super) mod groups;
mod lockouts;
pub(super) mod password;
mod password_rules;
pub(crate) mod pending_resets;
pub(super) mod rights;
mod schema_ids;
pub(crate) mod security;
pub(super) mod self_rights;
pub(super) mod state;
pub(crate) mod takeover;
pub(super) mod test_objects;

use crate::connection::schema::LdapSchema;
use crate::connection::{LdapConnection, LdapEntry};
use crate::error::LdapRequestError;
use crate::pool::ControllerLease;
use crate::users::dialect::{
    AccountState, DirectMembers, LdapDialect, NewAttributes, ResponseOrigin, RightsCheckParams, StatePart,
    TestAccounts, TestUser, member_values, single_valued,
};
use crate::users::versions;
use passquorum_async_methods::async_methods;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::directory::{
    AccountUse, DistinguishedName, DomainLockout, DomainPasswordAges, DomainPasswordRules, LockoutPolicy,
    ObjectGuid, UserRecord, UserRef,
};
use passquorum_domain::policy::scope::ScopeMemberships;
use passquorum_domain::ports::{MissingRights, PasswordCheck, PasswordOwner, ResetOptions, RightsReport};

pub(super) struct ActiveDirectory;

#[async_methods]
impl LdapDialect for ActiveDirectory {
    fn schema(&self) -> &'static LdapSchema {
        &LdapSchema::ACTIVE_DIRECTORY
    }

    fn state_attributes(&self, part: StatePart) -> &'static [&'static str] {
        state::attributes(part)
    }

    fn further_attributes(&self) -> &'static [&'static str] {
        &[
            "adminCount",
            "logonCount",
            "logonHours",
            "objectSid",
            "primaryGroupID",
            "userWorkstations",
            "whenCreated",
            groups::TOKEN_GROUPS,
            password_rules::RESULTANT_PSO,
            security::DESCRIPTOR_ATTR,
            versions::METADATA_ATTR,
        ]
    }

    async fn account_states(
        &self,
        connection: &LdapConnection,
        users: &[LdapEntry],
    ) -> Result<Vec<AccountState>, LdapRequestError> {
        let now = state::read_time_if_needed(connection, users).await?;
        Ok(users.iter().map(|user| state::account_state(user, now)).collect())
    }

    async fn read_memberships(
        &self,
        connection: &LdapConnection,
        user: &UserRecord,
        groups: &[DistinguishedName],
        containers: &[DistinguishedName],
    ) -> Result<ScopeMemberships, LdapRequestError> {
        groups::read_memberships(connection, user, groups, containers).await
    }

    async fn direct_members(
        &self,
        connection: &LdapConnection,
        group: &DistinguishedName,
    ) -> Result<Option<DirectMembers>, LdapRequestError> {
        groups::read_members(connection, group).await
    }

    async fn member_conditions(
        &self,
        connection: &LdapConnection,
        group: &DistinguishedName,
    ) -> Result<Option<Vec<String>>, LdapRequestError> {
        groups::member_conditions(connection, group).await.map(Some)
    }

    fn is_protected(&self, entry: &LdapEntry) -> bool {
        groups::is_protected(entry)
    }

    async fn check_password(
        &self,
        lease: &ControllerLease<'_>,
        guid: ObjectGuid,
        password: &Password,
    ) -> Result<PasswordCheck, LdapRequestError> {
        password::check(lease, guid, password).await
    }

    async fn reset_password(
        &self,
        connection: &LdapConnection,
        guid: ObjectGuid,
        new: &Password,
        options: ResetOptions,
    ) -> Result<(), LdapRequestError> {
        password::reset(connection, guid, new, options).await
    }

    async fn change_password(
        &self,
        lease: &ControllerLease<'_>,
        guid: ObjectGuid,
        old: &Password,
        new: &Password,
    ) -> Result<(), LdapRequestError> {
        password::change(&lease.connection, guid, old, new).await
    }

    async fn unlock(&self, connection: &LdapConnection, guid: ObjectGuid) -> Result<(), LdapRequestError> {
        password::unlock(connection, guid).await
    }

    async fn missing_rights(
        &self,
        connection: &LdapConnection,
        users: &[UserRef],
    ) -> Result<MissingRights, LdapRequestError> {
        rights::reset::find_missing(connection, users).await
    }

    async fn may_change_password(
        &self,
        connection: &LdapConnection,
        guid: ObjectGuid,
    ) -> Result<bool, LdapRequestError> {
        password::may_change(connection, guid).await
    }

    async fn may_write_own_attribute(
        &self,
        lease: &ControllerLease<'_>,
        guid: ObjectGuid,
        _: Option<&Password>,
        attribute: &str,
    ) -> Result<bool, LdapRequestError> {
        self_rights::may_write(&lease.connection, guid, attribute).await
    }

    async fn enable(&self, connection: &LdapConnection, guid: ObjectGuid) -> Result<(), LdapRequestError> {
        password::enable(connection, guid).await
    }

    async fn set_must_change(
        &self,
        connection: &LdapConnection,
        guid: ObjectGuid,
    ) -> Result<(), LdapRequestError> {
        password::set_must_change(connection, guid).await
    }

    async fn password_rules(
        &self,
        connection: &LdapConnection,
        guid: ObjectGuid,
    ) -> Result<DomainPasswordRules, LdapRequestError> {
        password_rules::read(connection, guid).await
    }

    async fn password_owner(
        &self,
        connection: &LdapConnection,
        origin: ResponseOrigin<'_>,
        guid: ObjectGuid,
    ) -> Result<PasswordOwner, LdapRequestError> {
        password::read_owner(self, connection, origin, guid).await
    }

    async fn password_ages(
        &self,
        connection: &LdapConnection,
        guid: ObjectGuid,
    ) -> Result<DomainPasswordAges, LdapRequestError> {
        password_rules::read_ages(connection, guid).await
    }

    async fn strictest_lockout(
        &self,
        connection: &LdapConnection,
    ) -> Result<Option<DomainLockout>, LdapRequestError> {
        lockouts::read_strictest(connection).await
    }

    async fn lockouts(
        &self,
        connection: &LdapConnection,
        origin: ResponseOrigin<'_>,
    ) -> Result<Vec<LockoutPolicy>, LdapRequestError> {
        lockouts::read_policies(connection, origin).await
    }

    async fn account_use(
        &self,
        connection: &LdapConnection,
        guid: ObjectGuid,
    ) -> Result<AccountUse, LdapRequestError> {
        state::account_use(connection, guid).await
    }

    async fn check_rights(
        &self,
        connection: &LdapConnection,
        origin: ResponseOrigin<'_>,
        params: &RightsCheckParams<'_>,
    ) -> Result<RightsReport, LdapRequestError> {
        rights::check(self, connection, origin, params).await
    }
}

#[async_methods]
impl TestAccounts for ActiveDirectory {
    fn group_attributes(
        &self,
        name: &str,
        _: &DistinguishedName,
        members: &[DistinguishedName],
    ) -> NewAttributes {
        [single_valued([("objectClass", "group"), ("sAMAccountName", name)]), member_values(members)].concat()
    }

    async fn describe_server(&self, connection: &LdapConnection) -> Result<String, LdapRequestError> {
        test_objects::describe_server(connection).await
    }

    async fn add_user(
        &self,
        connection: &LdapConnection,
        user: &TestUser<'_>,
        common: NewAttributes,
    ) -> Result<(), LdapRequestError> {
        test_objects::add_user(connection, user, common).await
    }

    async fn lockout_threshold(
        &self,
        connection: &LdapConnection,
        guid: ObjectGuid,
    ) -> Result<u32, LdapRequestError> {
        password_rules::lockout_threshold(connection, guid).await
    }

    async fn primary_group(
        &self,
        connection: &LdapConnection,
        user: &UserRecord,
    ) -> Result<Option<DistinguishedName>, LdapRequestError> {
        test_objects::primary_group(connection, user.user.guid).await.map(Some)
    }

    async fn deny_changes(
        &self,
        connection: &LdapConnection,
        user: &DistinguishedName,
    ) -> Result<(), LdapRequestError> {
        test_objects::deny_changes(connection, user).await
    }
}
