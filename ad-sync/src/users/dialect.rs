//! What differs between the kinds of server. Each file of `kinds` implements it.

use super::profile::ProfileAttributes;
use crate::connection::schema::LdapSchema;
use crate::connection::{LdapConnection, LdapEntry};
use crate::error::LdapRequestError;
use crate::pool::ControllerLease;
use passquorum_async_methods::async_methods;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::directory::{
    AccountStatus, AccountUse, AdSite, DistinguishedName, DomainLockout, DomainPasswordAges,
    DomainPasswordRules, LockoutPolicy, ObjectGuid, UserRecord, UserRef,
};
use passquorum_domain::policy::scope::ScopeMemberships;
use passquorum_domain::ports::logon_state::AccountObstacles;
use passquorum_domain::ports::{
    DirectoryErrorKind, MissingRights, PasswordCheck, PasswordOwner, ResetOptions, RightsQuery, RightsReport,
};
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::time::Timestamp;

/// The domain connection and the controller that an answer comes from.
#[derive(Clone, Copy)]
pub(crate) struct ResponseOrigin<'a> {
    pub(crate) connection: ConnectionId,
    pub(crate) dc: &'a str,
}

/// Which part of an [`AccountState`] is wanted. The other may cost the server work.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum StatePart {
    Status,
    Expiry,
}

#[derive(Clone, Copy, Default)]
pub(crate) struct AccountState {
    pub(crate) status: AccountStatus,
    /// When the present lock began.
    pub(crate) locked_at: Option<Timestamp>,
    pub(crate) password_set: Option<Timestamp>,
    pub(crate) password_expires: Option<Timestamp>,
    /// Whether the server would make the user change the password on request.
    pub(crate) can_require_change: bool,
    pub(crate) obstacles: AccountObstacles,
}

/// What a group's own entry says of its members.
#[derive(Default)]
pub(crate) struct DirectMembers {
    /// Users and groups.
    pub(crate) names: Vec<String>,
    /// The values of `memberUid`, which servers compare with case (RFC 2307).
    pub(crate) accounts: Vec<String>,
    /// The value of `primaryGroupID` or `gidNumber` that makes it a user's primary group.
    pub(crate) number: Option<i64>,
}

/// The account and the objects whose rights to check.
pub(crate) struct RightsCheckParams<'a> {
    pub(crate) account: &'a str,
    pub(crate) is_global_catalog: bool,
    pub(crate) base: &'a DistinguishedName,
    pub(crate) profiles: &'a ProfileAttributes,
    /// The AD sites to which changes are pushed.
    pub(crate) push_sites: &'a [AdSite],
    pub(crate) query: &'a RightsQuery,
}

/// The methods are those of the `Directory` port, on one connection.
#[async_methods]
pub(crate) trait LdapDialect: TestAccounts + Send + Sync {
    fn schema(&self) -> &'static LdapSchema;

    /// The attributes that [`Self::account_states`] needs.
    fn state_attributes(&self, part: StatePart) -> &'static [&'static str];

    /// What else the tasks of this kind read of a user.
    fn further_attributes(&self) -> &'static [&'static str] {
        &[]
    }

    /// One for each user, in their order.
    async fn account_states(
        &self,
        connection: &LdapConnection,
        users: &[LdapEntry],
    ) -> Result<Vec<AccountState>, LdapRequestError>;

    async fn read_memberships(
        &self,
        connection: &LdapConnection,
        user: &UserRecord,
        groups: &[DistinguishedName],
        containers: &[DistinguishedName],
    ) -> Result<ScopeMemberships, LdapRequestError>;

    /// `None` if the group is missing, or its members cannot be read.
    async fn direct_members(
        &self,
        connection: &LdapConnection,
        group: &DistinguishedName,
    ) -> Result<Option<DirectMembers>, LdapRequestError>;

    /// Each member of the group meets one of these. `None` if the server cannot search for them.
    async fn member_conditions(
        &self,
        _: &LdapConnection,
        _group: &DistinguishedName,
    ) -> Result<Option<Vec<String>>, LdapRequestError> {
        Ok(None)
    }

    /// Whether the server protects this user, or the members of this group. The entry has `objectSid` and `adminCount`.
    fn is_protected(&self, _: &LdapEntry) -> bool {
        false
    }

    async fn check_password(
        &self,
        lease: &ControllerLease<'_>,
        guid: ObjectGuid,
        password: &Password,
    ) -> Result<PasswordCheck, LdapRequestError>;

    async fn reset_password(
        &self,
        connection: &LdapConnection,
        guid: ObjectGuid,
        new: &Password,
        options: ResetOptions,
    ) -> Result<(), LdapRequestError>;

    async fn change_password(
        &self,
        lease: &ControllerLease<'_>,
        guid: ObjectGuid,
        old: &Password,
        new: &Password,
    ) -> Result<(), LdapRequestError>;

    async fn unlock(&self, connection: &LdapConnection, guid: ObjectGuid) -> Result<(), LdapRequestError>;

    async fn enable(&self, connection: &LdapConnection, guid: ObjectGuid) -> Result<(), LdapRequestError>;

    async fn set_must_change(
        &self,
        connection: &LdapConnection,
        guid: ObjectGuid,
    ) -> Result<(), LdapRequestError>;

    async fn missing_rights(
        &self,
        _: &LdapConnection,
        _: &[UserRef],
    ) -> Result<MissingRights, LdapRequestError> {
        Ok(MissingRights::new())
    }

    async fn may_change_password(
        &self,
        connection: &LdapConnection,
        guid: ObjectGuid,
    ) -> Result<bool, LdapRequestError>;

    async fn may_write_own_attribute(
        &self,
        lease: &ControllerLease<'_>,
        guid: ObjectGuid,
        password: Option<&Password>,
        attribute: &str,
    ) -> Result<bool, LdapRequestError>;

    async fn password_rules(
        &self,
        connection: &LdapConnection,
        guid: ObjectGuid,
    ) -> Result<DomainPasswordRules, LdapRequestError>;

    async fn password_owner(
        &self,
        connection: &LdapConnection,
        origin: ResponseOrigin<'_>,
        guid: ObjectGuid,
    ) -> Result<PasswordOwner, LdapRequestError>;

    async fn password_ages(
        &self,
        connection: &LdapConnection,
        guid: ObjectGuid,
    ) -> Result<DomainPasswordAges, LdapRequestError>;

    async fn strictest_lockout(
        &self,
        connection: &LdapConnection,
    ) -> Result<Option<DomainLockout>, LdapRequestError>;

    async fn lockouts(
        &self,
        connection: &LdapConnection,
        _origin: ResponseOrigin<'_>,
    ) -> Result<Vec<LockoutPolicy>, LdapRequestError> {
        Ok(Vec::from_iter(self.strictest_lockout(connection).await?.map(LockoutPolicy::from)))
    }

    /// Only Active Directory shows for certain that an account has never logged on.
    async fn account_use(&self, _: &LdapConnection, _: ObjectGuid) -> Result<AccountUse, LdapRequestError> {
        Ok(AccountUse { created: None, has_logged_on: true })
    }

    async fn check_rights(
        &self,
        connection: &LdapConnection,
        origin: ResponseOrigin<'_>,
        params: &RightsCheckParams<'_>,
    ) -> Result<RightsReport, LdapRequestError>;
}

/// The attributes of an object that is to be created.
pub(crate) type NewAttributes = Vec<(&'static str, Vec<Vec<u8>>)>;

/// A throw-away user of a self-test.
pub(crate) struct TestUser<'a> {
    pub(crate) dn: &'a DistinguishedName,
    pub(crate) account: &'a str,
    pub(crate) upn: &'a str,
    /// Without one the user is disabled.
    pub(crate) password: Option<&'a Password>,
    pub(crate) is_disabled: bool,
}

/// How a self-test creates its objects.
#[async_methods]
pub(crate) trait TestAccounts {
    /// The server's product and version, for a bug report.
    async fn describe_server(&self, connection: &LdapConnection) -> Result<String, LdapRequestError>;

    /// `common` has the attributes that every kind gets.
    async fn add_user(
        &self,
        connection: &LdapConnection,
        user: &TestUser<'_>,
        common: NewAttributes,
    ) -> Result<(), LdapRequestError>;

    /// The attributes of a group, apart from its description.
    fn group_attributes(
        &self,
        name: &str,
        dn: &DistinguishedName,
        members: &[DistinguishedName],
    ) -> NewAttributes;

    /// How many wrong passwords lock this user; 0 if none do, or if the server does not say.
    async fn lockout_threshold(
        &self,
        connection: &LdapConnection,
        guid: ObjectGuid,
    ) -> Result<u32, LdapRequestError>;

    async fn primary_group(
        &self,
        _: &LdapConnection,
        _: &UserRecord,
    ) -> Result<Option<DistinguishedName>, LdapRequestError> {
        Ok(None)
    }

    /// Keeps everybody from changing the user.
    async fn deny_changes(&self, _: &LdapConnection, _: &DistinguishedName) -> Result<(), LdapRequestError> {
        Err(LdapRequestError::Reason(DirectoryErrorKind::Refused))
    }
}

/// Attributes with one value each.
pub(crate) fn single_valued<const N: usize>(values: [(&'static str, &str); N]) -> NewAttributes {
    values.into_iter().map(|(attribute, value)| (attribute, vec![value.into()])).collect()
}

/// The attribute `member` with these values; nothing if there are none.
pub(crate) fn member_values(members: &[DistinguishedName]) -> NewAttributes {
    let values: Vec<_> = members.iter().map(|member| member.as_str().into()).collect();
    Vec::from_iter((!values.is_empty()).then_some(("member", values)))
}
