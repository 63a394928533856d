//! What differs between the kinds of server. Each file of `kinds` implements it.

use super::profile::ProfileAttributes;
use crate::connection::schema::Schema;
use crate::connection::{Connection, Entry};
use crate::error::Fault;
use crate::pool::ControllerLease;
use async_trait::async_trait;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::directory::{
    AccountStatus, AccountUse, AdSite, DistinguishedName, DomainLockout, DomainPasswordAges,
    DomainPasswordRules, NormalName, ObjectGuid, UserRecord,
};
use passquorum_domain::policy::scope::Belonging;
use passquorum_domain::ports::{
    DirectoryReason, PasswordCheck, PasswordOwner, ResetOptions, RightsAsked, RightsReport,
};
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::time::Timestamp;
use std::collections::BTreeSet;

/// The domain connection and the controller that an answer comes from.
#[derive(Clone, Copy)]
pub(crate) struct Origin<'a> {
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
    pub(crate) password_set: Option<Timestamp>,
    pub(crate) password_expires: Option<Timestamp>,
    /// Whether the server would make the user change the password on request.
    pub(crate) can_be_demanded: bool,
}

/// The members of a group, with those of the groups in it.
pub(crate) enum GroupMembers {
    /// The server finds them by this filter.
    Filter(String),
    Known(KnownMembers),
}

#[derive(Default)]
pub(crate) struct KnownMembers {
    pub(crate) names: BTreeSet<NormalName>,
    /// Account names in small letters.
    pub(crate) accounts: BTreeSet<String>,
    /// The values of `gidNumber` that make one of the groups a user's primary group.
    pub(crate) numbers: BTreeSet<i64>,
}

/// The account and the objects whose rights to check.
pub(crate) struct RightsQuestion<'a> {
    pub(crate) account: &'a str,
    pub(crate) is_global_catalog: bool,
    pub(crate) base: &'a DistinguishedName,
    pub(crate) profiles: &'a ProfileAttributes,
    /// The AD sites to which changes are pushed.
    pub(crate) push_sites: &'a [AdSite],
    pub(crate) asked: &'a RightsAsked,
}

/// The methods are those of the `Directory` port, on one connection.
#[async_trait]
pub(crate) trait Dialect: TestAccounts + Send + Sync {
    fn schema(&self) -> &'static Schema;

    /// The attributes that [`Self::states`] needs.
    fn state_attributes(&self, part: StatePart) -> &'static [&'static str];

    /// One for each user, in their order.
    async fn states(&self, connection: &Connection, users: &[Entry]) -> Result<Vec<AccountState>, Fault>;

    async fn groups_of(
        &self,
        connection: &Connection,
        guid: ObjectGuid,
        groups: &[DistinguishedName],
    ) -> Result<Belonging, Fault>;

    async fn members(
        &self,
        connection: &Connection,
        group: &DistinguishedName,
    ) -> Result<GroupMembers, Fault>;

    async fn check_password(
        &self,
        lease: &ControllerLease<'_>,
        guid: ObjectGuid,
        password: &Password,
    ) -> Result<PasswordCheck, Fault>;

    async fn reset(
        &self,
        connection: &Connection,
        guid: ObjectGuid,
        new: &Password,
        options: ResetOptions,
    ) -> Result<(), Fault>;

    async fn change(
        &self,
        lease: &ControllerLease<'_>,
        guid: ObjectGuid,
        old: &Password,
        new: &Password,
    ) -> Result<(), Fault>;

    async fn unlock(&self, connection: &Connection, guid: ObjectGuid) -> Result<(), Fault>;

    async fn enable(&self, connection: &Connection, guid: ObjectGuid) -> Result<(), Fault>;

    async fn set_must_change(&self, connection: &Connection, guid: ObjectGuid) -> Result<(), Fault>;

    async fn may_change(&self, connection: &Connection, guid: ObjectGuid) -> Result<bool, Fault>;

    async fn may_write_own(
        &self,
        lease: &ControllerLease<'_>,
        guid: ObjectGuid,
        password: Option<&Password>,
        attribute: &str,
    ) -> Result<bool, Fault>;

    async fn rules(&self, connection: &Connection, guid: ObjectGuid) -> Result<DomainPasswordRules, Fault>;

    async fn owner(
        &self,
        connection: &Connection,
        origin: Origin<'_>,
        guid: ObjectGuid,
    ) -> Result<PasswordOwner, Fault>;

    async fn ages(&self, connection: &Connection, guid: ObjectGuid) -> Result<DomainPasswordAges, Fault>;

    async fn strictest_lockout(&self, connection: &Connection) -> Result<Option<DomainLockout>, Fault>;

    /// Only Active Directory shows for certain that an account has never logged on.
    async fn account_use(&self, _: &Connection, _: ObjectGuid) -> Result<AccountUse, Fault> {
        Ok(AccountUse { created: None, has_logged_on: true })
    }

    async fn rights(
        &self,
        connection: &Connection,
        origin: Origin<'_>,
        question: &RightsQuestion<'_>,
    ) -> Result<RightsReport, Fault>;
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
#[async_trait]
pub(crate) trait TestAccounts {
    /// The server's product and version, for a bug report.
    async fn describe(&self, connection: &Connection) -> Result<String, Fault>;

    /// `common` has the attributes that every kind gets.
    async fn add_user(
        &self,
        connection: &Connection,
        user: &TestUser<'_>,
        common: NewAttributes,
    ) -> Result<(), Fault>;

    /// The attributes of a group, apart from its description.
    fn group(&self, name: &str, dn: &DistinguishedName, members: &[DistinguishedName]) -> NewAttributes;

    /// How many wrong passwords lock this user; 0 if none do, or if the server does not say.
    async fn lockout_threshold(&self, connection: &Connection, guid: ObjectGuid) -> Result<u32, Fault>;

    async fn primary_group(
        &self,
        _: &Connection,
        _: &UserRecord,
    ) -> Result<Option<DistinguishedName>, Fault> {
        Ok(None)
    }

    /// Keeps everybody from changing the user.
    async fn protect(&self, _: &Connection, _: &DistinguishedName) -> Result<(), Fault> {
        Err(Fault::Because(DirectoryReason::Refused))
    }
}

/// Attributes with one value each.
pub(crate) fn single<const N: usize>(values: [(&'static str, &str); N]) -> NewAttributes {
    values.into_iter().map(|(attribute, value)| (attribute, vec![value.into()])).collect()
}

/// The attribute `member` with these values; nothing if there are none.
pub(crate) fn member_values(members: &[DistinguishedName]) -> NewAttributes {
    let values: Vec<_> = members.iter().map(|member| member.as_str().into()).collect();
    Vec::from_iter((!values.is_empty()).then_some(("member", values)))
}
