//! Active Directory Domain Services, and Samba.

pub(crate) mod computers;
pub(super) mod groups;
pub(super) mod own_rights;
pub(super) mod password;
mod password_rules;
pub(super) mod rights;
pub(crate) mod security;
pub(super) mod state;
pub(super) mod test_objects;

use crate::connection::schema::Schema;
use crate::connection::{Connection, Entry};
use crate::error::Fault;
use crate::pool::ControllerLease;
use crate::users::dialect::{
    AccountState, Dialect, GroupMembers, NewAttributes, Origin, RightsQuestion, StatePart, TestAccounts,
    TestUser, member_values, single,
};
use async_trait::async_trait;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::directory::{
    AccountUse, DistinguishedName, DomainLockout, DomainPasswordAges, DomainPasswordRules, ObjectGuid,
    UserRecord,
};
use passquorum_domain::policy::scope::Belonging;
use passquorum_domain::ports::{PasswordCheck, PasswordOwner, ResetOptions, RightsReport};

pub(super) struct ActiveDirectory;

#[async_trait]
impl Dialect for ActiveDirectory {
    fn schema(&self) -> &'static Schema {
        &Schema::ACTIVE_DIRECTORY
    }

    fn state_attributes(&self, part: StatePart) -> &'static [&'static str] {
        state::attributes(part)
    }

    async fn states(&self, connection: &Connection, users: &[Entry]) -> Result<Vec<AccountState>, Fault> {
        let mut states = Vec::new();
        for user in users {
            states.push(state::of(connection, user).await?);
        }
        Ok(states)
    }

    async fn groups_of(
        &self,
        connection: &Connection,
        guid: ObjectGuid,
        groups: &[DistinguishedName],
    ) -> Result<Belonging, Fault> {
        groups::of_user(connection, guid, groups).await
    }

    async fn members(
        &self,
        connection: &Connection,
        group: &DistinguishedName,
    ) -> Result<GroupMembers, Fault> {
        groups::members(connection, group).await.map(GroupMembers::Filter)
    }

    async fn check_password(
        &self,
        lease: &ControllerLease<'_>,
        guid: ObjectGuid,
        password: &Password,
    ) -> Result<PasswordCheck, Fault> {
        password::check(lease, guid, password).await
    }

    async fn reset(
        &self,
        connection: &Connection,
        guid: ObjectGuid,
        new: &Password,
        options: ResetOptions,
    ) -> Result<(), Fault> {
        password::reset(connection, guid, new, options).await
    }

    async fn change(
        &self,
        lease: &ControllerLease<'_>,
        guid: ObjectGuid,
        old: &Password,
        new: &Password,
    ) -> Result<(), Fault> {
        password::change(&lease.connection, guid, old, new).await
    }

    async fn unlock(&self, connection: &Connection, guid: ObjectGuid) -> Result<(), Fault> {
        password::unlock(connection, guid).await
    }

    async fn may_change(&self, connection: &Connection, guid: ObjectGuid) -> Result<bool, Fault> {
        password::may_change(connection, guid).await
    }

    async fn may_write_own(
        &self,
        lease: &ControllerLease<'_>,
        guid: ObjectGuid,
        _: Option<&Password>,
        attribute: &str,
    ) -> Result<bool, Fault> {
        own_rights::may_write(&lease.connection, guid, attribute).await
    }

    async fn enable(&self, connection: &Connection, guid: ObjectGuid) -> Result<(), Fault> {
        password::enable(connection, guid).await
    }

    async fn set_must_change(&self, connection: &Connection, guid: ObjectGuid) -> Result<(), Fault> {
        password::set_must_change(connection, guid).await
    }

    async fn rules(&self, connection: &Connection, guid: ObjectGuid) -> Result<DomainPasswordRules, Fault> {
        password_rules::read(connection, guid).await
    }

    async fn owner(
        &self,
        connection: &Connection,
        origin: Origin<'_>,
        guid: ObjectGuid,
    ) -> Result<PasswordOwner, Fault> {
        password::owner(self, connection, origin, guid).await
    }

    async fn ages(&self, connection: &Connection, guid: ObjectGuid) -> Result<DomainPasswordAges, Fault> {
        password_rules::ages(connection, guid).await
    }

    async fn strictest_lockout(&self, connection: &Connection) -> Result<Option<DomainLockout>, Fault> {
        password_rules::strictest_lockout(connection).await
    }

    async fn account_use(&self, connection: &Connection, guid: ObjectGuid) -> Result<AccountUse, Fault> {
        state::account_use(connection, guid).await
    }

    async fn rights(
        &self,
        connection: &Connection,
        origin: Origin<'_>,
        question: &RightsQuestion<'_>,
    ) -> Result<RightsReport, Fault> {
        rights::check(self, connection, origin, question).await
    }
}

#[async_trait]
impl TestAccounts for ActiveDirectory {
    fn group(&self, name: &str, _: &DistinguishedName, members: &[DistinguishedName]) -> NewAttributes {
        [single([("objectClass", "group"), ("sAMAccountName", name)]), member_values(members)].concat()
    }

    async fn describe(&self, connection: &Connection) -> Result<String, Fault> {
        test_objects::describe(connection).await
    }

    async fn add_user(
        &self,
        connection: &Connection,
        user: &TestUser<'_>,
        common: NewAttributes,
    ) -> Result<(), Fault> {
        test_objects::add_user(connection, user, common).await
    }

    async fn lockout_threshold(&self, connection: &Connection, guid: ObjectGuid) -> Result<u32, Fault> {
        password_rules::lockout_threshold(connection, guid).await
    }

    async fn primary_group(
        &self,
        connection: &Connection,
        user: &UserRecord,
    ) -> Result<Option<DistinguishedName>, Fault> {
        test_objects::primary_group(connection, user.user.guid).await.map(Some)
    }

    async fn protect(&self, connection: &Connection, user: &DistinguishedName) -> Result<(), Fault> {
        test_objects::protect(connection, user).await
    }
}
