//! The servers that follow the LDAP standards: users of RFC 2798, groups of RFC 4519 and RFC 2307, Password Modify and password
//! policies.

mod classes;
mod groups;
mod inactivity;
mod name_tokens;
mod password;
mod policies;
mod rights;
pub(super) mod server;
mod unix;

use crate::connection::schema::LdapSchema;
use crate::connection::{LdapConnection, LdapEntry, filter};
use crate::error::LdapRequestError;
use crate::pool::ControllerLease;
use crate::users::dialect::{
    AccountState, DirectMembers, LdapDialect, NewAttributes, ResponseOrigin, RightsCheckParams, StatePart,
    TestAccounts, TestUser, member_values, single_valued,
};
use crate::users::find;
use passquorum_async_methods::async_methods;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::directory::{
    DistinguishedName, DomainLockout, DomainPasswordAges, DomainPasswordRules, ObjectGuid, UserRecord,
};
use passquorum_domain::policy::scope::ScopeMemberships;
use passquorum_domain::ports::{
    DirectoryErrorKind, PasswordCheck, PasswordOwner, ResetOptions, RightStatus, RightsReport,
};
use policies::{PolicyUser, ServerPolicyCache, complete_states, now};
use server::StandardServer;

pub(super) struct StandardDialect(pub(super) &'static dyn StandardServer);

#[async_methods]
impl LdapDialect for StandardDialect {
    fn schema(&self) -> &'static LdapSchema {
        self.0.schema()
    }

    fn state_attributes(&self, _: StatePart) -> &'static [&'static str] {
        self.0.state_attributes()
    }

    async fn account_states(
        &self,
        connection: &LdapConnection,
        users: &[LdapEntry],
    ) -> Result<Vec<AccountState>, LdapRequestError> {
        let mut policies = ServerPolicyCache::read(self.0, connection).await?;
        let mut states = Vec::new();
        for user in users {
            states.push(self.0.account_state(user, &policies.policy_for(user).await?, now()));
        }
        complete_states(connection, users, &mut states).await?;
        Ok(states)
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

    async fn check_password(
        &self,
        lease: &ControllerLease<'_>,
        guid: ObjectGuid,
        password: &Password,
    ) -> Result<PasswordCheck, LdapRequestError> {
        let user = PolicyUser::read(self.0, &lease.connection, guid, &[]).await?;
        Ok(password::bind_as_user(lease, &user, password).await?.0)
    }

    async fn reset_password(
        &self,
        connection: &LdapConnection,
        guid: ObjectGuid,
        new: &Password,
        options: ResetOptions,
    ) -> Result<(), LdapRequestError> {
        let user = PolicyUser::read(self.0, connection, guid, &[]).await?;
        password::reset(self.0, connection, &user, new, options.must_change).await
    }

    async fn change_password(
        &self,
        lease: &ControllerLease<'_>,
        guid: ObjectGuid,
        old: &Password,
        new: &Password,
    ) -> Result<(), LdapRequestError> {
        let user = PolicyUser::read(self.0, &lease.connection, guid, &[]).await?;
        password::change(self.0, lease, &user, old, new).await
    }

    async fn unlock(&self, connection: &LdapConnection, guid: ObjectGuid) -> Result<(), LdapRequestError> {
        let user = PolicyUser::read(self.0, connection, guid, &[]).await?;
        match connection.modify(user.entry.dn(), self.0.changes_to_unlock(&user.entry), Vec::new()).await {
            // It is not locked, or not any more, or the server has no locks.
            Err(LdapRequestError::Refused(result))
                if matches!(result.rc, rights::NO_SUCH_ATTRIBUTE | rights::UNDEFINED_ATTRIBUTE) =>
            {
                Ok(())
            }
            outcome => outcome,
        }
    }

    async fn enable(&self, connection: &LdapConnection, guid: ObjectGuid) -> Result<(), LdapRequestError> {
        let user = PolicyUser::read(self.0, connection, guid, &[]).await?;
        if !user.state.status.disabled {
            return Ok(());
        }
        if user.state.obstacles.is_disabled_by_filter {
            return Err(LdapRequestError::Reason(DirectoryErrorKind::AccountDisabled));
        }
        connection.modify(user.entry.dn(), vec![self.0.change_to_enable()], Vec::new()).await?;
        // A role can disable its members, whatever their own entries say.
        if PolicyUser::read(self.0, connection, guid, &[]).await?.state.status.disabled {
            return Err(LdapRequestError::Reason(DirectoryErrorKind::AccountDisabled));
        }
        Ok(())
    }

    async fn set_must_change(
        &self,
        connection: &LdapConnection,
        guid: ObjectGuid,
    ) -> Result<(), LdapRequestError> {
        let user = PolicyUser::read(self.0, connection, guid, &[]).await?;
        if !user.policy.enforces_must_change {
            return Err(LdapRequestError::Reason(DirectoryErrorKind::NeverDemanded));
        }
        if !user.policy.users_may_change {
            return Err(LdapRequestError::Reason(DirectoryErrorKind::CannotChange));
        }
        connection.modify(user.entry.dn(), vec![self.0.set_must_change_flag()], Vec::new()).await
    }

    async fn may_change_password(
        &self,
        connection: &LdapConnection,
        guid: ObjectGuid,
    ) -> Result<bool, LdapRequestError> {
        let user = PolicyUser::read(self.0, connection, guid, &[]).await?;
        Ok(user.policy.users_may_change)
    }

    async fn may_write_own_attribute(
        &self,
        lease: &ControllerLease<'_>,
        guid: ObjectGuid,
        password: Option<&Password>,
        attribute: &str,
    ) -> Result<bool, LdapRequestError> {
        let Some(password) = password else { return Ok(false) };
        let user = PolicyUser::read(self.0, &lease.connection, guid, &[]).await?;
        // A user who must change the password is refused everything, whatever their rights.
        let (PasswordCheck::Right, Some(user_connection)) =
            password::bind_as_user(lease, &user, password).await?
        else {
            return Err(LdapRequestError::Reason(DirectoryErrorKind::WrongPassword));
        };
        Ok(rights::probe_write(&user_connection, user.entry.dn(), attribute, rights::PROBE_VALUE).await?
            != RightStatus::Missing)
    }

    async fn password_rules(
        &self,
        connection: &LdapConnection,
        guid: ObjectGuid,
    ) -> Result<DomainPasswordRules, LdapRequestError> {
        let user = PolicyUser::read(self.0, connection, guid, &[]).await?;
        Ok(user.policy.rules)
    }

    async fn password_owner(
        &self,
        connection: &LdapConnection,
        origin: ResponseOrigin<'_>,
        guid: ObjectGuid,
    ) -> Result<PasswordOwner, LdapRequestError> {
        let PolicyUser { entry, policy, state } =
            PolicyUser::read(self.0, connection, guid, &find::record_attributes(self)).await?;
        Ok(PasswordOwner {
            record: find::build_record(origin, &entry, state)?,
            may_change: policy.users_may_change,
            rules: policy.rules,
        })
    }

    async fn password_ages(
        &self,
        connection: &LdapConnection,
        guid: ObjectGuid,
    ) -> Result<DomainPasswordAges, LdapRequestError> {
        let user = PolicyUser::read(self.0, connection, guid, &[]).await?;
        Ok(DomainPasswordAges {
            min_age: user.policy.minimum_age,
            max_age: user.policy.maximum_age,
            resets_obey_history: true,
        })
    }

    async fn strictest_lockout(
        &self,
        connection: &LdapConnection,
    ) -> Result<Option<DomainLockout>, LdapRequestError> {
        ServerPolicyCache::read(self.0, connection).await?.strictest_lockout().await
    }

    async fn check_rights(
        &self,
        connection: &LdapConnection,
        origin: ResponseOrigin<'_>,
        params: &RightsCheckParams<'_>,
    ) -> Result<RightsReport, LdapRequestError> {
        let mut report = rights::check(self, self.0, connection, origin, params).await?;
        report.warnings.extend(unix::warnings(connection, params.base.as_str()).await?);
        Ok(report)
    }
}

#[async_methods]
impl TestAccounts for StandardDialect {
    /// Such a group needs a member, so an empty one holds itself.
    fn group_attributes(
        &self,
        name: &str,
        dn: &DistinguishedName,
        members: &[DistinguishedName],
    ) -> NewAttributes {
        let members = if members.is_empty() { std::slice::from_ref(dn) } else { members };
        [single_valued([("objectClass", "groupOfNames"), ("cn", name)]), member_values(members)].concat()
    }

    async fn describe_server(&self, connection: &LdapConnection) -> Result<String, LdapRequestError> {
        let root = connection.read("", filter::ANY_OBJECT, &["vendorVersion"]).await?;
        Ok(root
            .as_ref()
            .and_then(|root| root.text("vendorVersion"))
            .map_or_else(|| self.schema().kind.to_string(), str::to_owned))
    }

    async fn add_user(
        &self,
        connection: &LdapConnection,
        user: &TestUser<'_>,
        common: NewAttributes,
    ) -> Result<(), LdapRequestError> {
        let dn = user.dn.as_str();
        let name = user.account;
        let specific =
            single_valued([("objectClass", "inetOrgPerson"), ("cn", name), ("sn", name), ("uid", name)]);
        connection.add(dn, [common, specific].concat()).await?;
        if let Some(new) = user.password {
            let added = connection
                .read(dn, filter::ANY_OBJECT, &["objectGUID"])
                .await?
                .and_then(|added| added.guid());
            let guid = added.ok_or(LdapRequestError::Reason(DirectoryErrorKind::AccessDenied))?;
            self.reset_password(connection, guid, new, ResetOptions { unlock: false, must_change: false })
                .await?;
        }
        if user.is_disabled && !connection.lacks_ppolicy().await? {
            connection.modify(dn, vec![self.0.change_to_disable()], Vec::new()).await?;
        }
        Ok(())
    }

    async fn lockout_threshold(
        &self,
        connection: &LdapConnection,
        guid: ObjectGuid,
    ) -> Result<u32, LdapRequestError> {
        let user = PolicyUser::read(self.0, connection, guid, &[]).await?;
        Ok(user.policy.lockout.map_or(0, |lockout| lockout.threshold))
    }
}
