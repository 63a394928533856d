//! What differs between the servers that follow the standards: how each writes a password policy and the state of an account.

use crate::connection::schema::LdapSchema;
use crate::connection::{AttributeChange, LdapConnection, LdapEntry};
use crate::error::LdapRequestError;
use crate::users::dialect::AccountState;
use passquorum_async_methods::async_methods;
use passquorum_domain::directory::{DomainLockout, DomainPasswordRules, RulesSource};
use passquorum_domain::types::time::{Span, Timestamp};

/// The attribute of a user that names a policy of their own.
pub(crate) const USER_POLICY_ATTR: &str = "pwdPolicySubentry";

pub(crate) const GROUP_SCHEMA: (&str, &str) = (
    "(|(objectClass=groupOfNames)(objectClass=groupOfUniqueNames)(objectClass=groupOfMembers)(objectClass=posixGroup))",
    "cn",
);
pub(crate) const CONTAINER_SCHEMA: (&str, &str) = ("(objectClass=organizationalUnit)", "ou");

#[derive(Clone)]
pub(crate) struct ServerPolicy {
    pub(crate) rules: DomainPasswordRules,
    pub(crate) minimum_age: Option<Span>,
    pub(crate) maximum_age: Option<Span>,
    pub(crate) lockout: Option<DomainLockout>,
    /// `None` if a lock lasts until an administrator ends it.
    pub(crate) lock_duration: Option<Span>,
    /// An account is locked this long after its last bind, until it gets a new password.
    pub(crate) max_idle: Option<Span>,
    /// Whether the database has `lastbind` on. OpenLDAP ignores [`Self::max_idle`] otherwise.
    pub(crate) records_binds: bool,
    /// Whether the server obeys the mark that a password must be changed.
    pub(crate) enforces_must_change: bool,
    pub(crate) users_may_change: bool,
    /// Whether the server takes no new password without the old one.
    pub(crate) forbids_resets: bool,
    /// A password must not have this many characters in a row from the user's names.
    pub(crate) name_token_length: Option<u32>,
    /// Whether [`USER_POLICY_ATTR`] counts.
    pub(crate) allows_user_policy: bool,
}

impl ServerPolicy {
    /// For a policy that the access account may not read.
    pub(crate) const UNREADABLE: Self = Self {
        rules: DomainPasswordRules::UNREADABLE,
        minimum_age: None,
        maximum_age: None,
        lockout: None,
        lock_duration: None,
        max_idle: None,
        records_binds: false,
        enforces_must_change: true,
        users_may_change: true,
        forbids_resets: false,
        name_token_length: None,
        allows_user_policy: true,
    };
}

#[async_methods]
pub(crate) trait StandardServer: Sync {
    fn schema(&self) -> &'static LdapSchema;

    /// The attributes of a user that [`Self::account_state`] reads, with `cn` and [`USER_POLICY_ATTR`].
    fn state_attributes(&self) -> &'static [&'static str];

    /// Those that the access account writes, each with any valid value.
    fn written_attributes(&self) -> &'static [(&'static str, &'static str)];

    /// The filter for password policies, and their attributes.
    fn policy_search(&self) -> (&'static str, &'static [&'static str]);

    fn parse_policy(&self, entry: &LdapEntry, source: RulesSource) -> ServerPolicy;

    async fn default_policy(&self, connection: &LdapConnection) -> Result<ServerPolicy, LdapRequestError>;

    fn account_state(&self, user: &LdapEntry, policy: &ServerPolicy, now: Timestamp) -> AccountState;

    /// Fails if a reset would do more than set the password and unlock the account.
    async fn ensure_resettable(&self, _: &LdapConnection, _user: &LdapEntry) -> Result<(), LdapRequestError> {
        Ok(())
    }

    /// Never enables the account.
    fn changes_to_unlock(&self, user: &LdapEntry) -> Vec<AttributeChange<'static>>;

    fn change_to_enable(&self) -> AttributeChange<'static>;

    fn change_to_disable(&self) -> AttributeChange<'static>;

    /// Sets the mark that the password must be changed.
    fn set_must_change_flag(&self) -> AttributeChange<'static>;

    /// Removes it from a password that was set just now.
    fn clear_must_change_flag(&self, policy: &ServerPolicy, now: Timestamp) -> AttributeChange<'static>;

    /// The attribute that keeps a young password from being replaced, and the values with which it does not.
    fn minimum_age_exemption(&self) -> (&'static str, Vec<Vec<u8>>);
}

/// A count; `None` if it is 0 or not set.
pub(crate) fn parse_positive(entry: &LdapEntry, attribute: &str) -> Option<u32> {
    entry.number(attribute).and_then(|number| u32::try_from(number).ok()).filter(|number| *number > 0)
}

/// Seconds, or a number with the unit `m`, `h` or `d`, as 389 allows; `None` if it is 0 or not set.
pub(crate) fn parse_duration(entry: &LdapEntry, attribute: &str) -> Option<Span> {
    let text = entry.text(attribute)?.to_lowercase();
    let units = [("d", 86_400), ("h", 3600), ("m", 60), ("s", 1), ("", 1)];
    let (number, seconds) =
        units.into_iter().find_map(|(unit, seconds)| Some((text.strip_suffix(unit)?, seconds)))?;
    number
        .parse::<u64>()
        .ok()
        .filter(|number| *number > 0)
        .map(|number| Span(number.saturating_mul(seconds * 1000)))
}
