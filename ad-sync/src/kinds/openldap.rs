//! OpenLDAP with the overlay ppolicy.
//!
//! One attribute holds both a lock and the mark of a disabled account, and a new password removes it. So a disabled account is never
//! reset, and an unlock deletes only the value that it has read.

use super::standard::server::{
    CONTAINER_SCHEMA, GROUP_SCHEMA, ServerPolicy, StandardServer, USER_POLICY_ATTR, duration, positive,
};
use crate::connection::schema::{GuidFormat, LdapSchema};
use crate::connection::{AttributeChange, LdapConnection, LdapEntry, filter};
use crate::error::LdapRequestError;
use crate::users::dialect::AccountState;
use crate::users::{scope, time};
use async_trait::async_trait;
use ldap3::Scope;
use passquorum_domain::directory::{
    AccountStatus, DirectoryKind, DistinguishedName, DomainLockout, DomainPasswordRules, RulesSource,
};
use passquorum_domain::ports::DirectoryErrorKind;
use passquorum_domain::types::time::{Span, Timestamp};

const LOCKED_TIME_ATTR: &str = "pwdAccountLockedTime";
/// The value of [`LOCKED_TIME_ATTR`] for a disabled account.
const PERMANENT_LOCK: &str = "000001010000Z";
/// A value that no lock has.
const NO_LOCK: &str = "197001010000Z";
const MUST_CHANGE_ATTR: &str = "pwdReset";

const SCHEMA: LdapSchema = LdapSchema {
    kind: DirectoryKind::Openldap,
    users: "(&(objectClass=inetOrgPerson)(uid=*))",
    groups: GROUP_SCHEMA,
    containers: CONTAINER_SCHEMA,
    renamed: &[
        ("objectGUID", "entryUUID"),
        ("sAMAccountName", "uid"),
        ("whenCreated", "createTimestamp"),
        ("department", "departmentNumber"),
        ("employeeID", "employeeNumber"),
    ],
    identity: GuidFormat::Text(&[8, 12, 16, 20]),
};

const POLICY_ATTRS: &[&str] = &[
    "pwdCheckQuality",
    "pwdMinLength",
    "pwdInHistory",
    "pwdMinAge",
    "pwdMaxAge",
    "pwdLockout",
    "pwdMaxFailure",
    "pwdFailureCountInterval",
    "pwdLockoutDuration",
    "pwdMustChange",
    "pwdAllowUserChange",
    "pwdSafeModify",
];

pub(super) struct OpenLdap;

#[async_trait]
impl StandardServer for OpenLdap {
    fn schema(&self) -> &'static LdapSchema {
        &SCHEMA
    }

    fn state_attributes(&self) -> &'static [&'static str] {
        &[
            "cn",
            USER_POLICY_ATTR,
            LOCKED_TIME_ATTR,
            MUST_CHANGE_ATTR,
            "pwdChangedTime",
            "pwdStartTime",
            "pwdEndTime",
        ]
    }

    fn written_attributes(&self) -> &'static [(&'static str, &'static str)] {
        &[(LOCKED_TIME_ATTR, NO_LOCK), (MUST_CHANGE_ATTR, "FALSE")]
    }

    fn policies(&self) -> (&'static str, &'static [&'static str]) {
        ("(objectClass=pwdPolicy)", POLICY_ATTRS)
    }

    fn policy(&self, entry: &LdapEntry, source: RulesSource) -> ServerPolicy {
        let min_length = positive(entry, "pwdCheckQuality").and(positive(entry, "pwdMinLength")).unwrap_or(0);
        let history = positive(entry, "pwdInHistory").unwrap_or(0);
        // Without an interval only a successful bind clears the failures.
        let window = duration(entry, "pwdFailureCountInterval").unwrap_or(Span::hours(24 * 30));
        ServerPolicy {
            rules: DomainPasswordRules {
                source,
                min_length,
                complexity: false,
                history,
                further: Vec::new(),
            },
            minimum_age: duration(entry, "pwdMinAge"),
            maximum_age: duration(entry, "pwdMaxAge"),
            lockout: positive(entry, "pwdMaxFailure")
                .filter(|_| entry.is_true("pwdLockout"))
                .map(|threshold| DomainLockout { threshold, window }),
            lock_duration: duration(entry, "pwdLockoutDuration"),
            demands_change: entry.is_true("pwdMustChange"),
            users_may_change: entry.text("pwdAllowUserChange").is_none()
                || entry.is_true("pwdAllowUserChange"),
            forbids_resets: entry.is_true("pwdSafeModify"),
            allows_own: true,
        }
    }

    /// Only the server's configuration names it: in the overlay of the users' database, or in a global one.
    async fn default_policy(&self, connection: &LdapConnection) -> Result<ServerPolicy, LdapRequestError> {
        const DEFAULT_POLICY_ATTR: &str = "olcPPolicyDefault";
        let wanted = "(|(olcSuffix=*)(olcPPolicyDefault=*))";
        let settings = match connection
            .search("cn=config", Scope::Subtree, wanted, &["olcSuffix", DEFAULT_POLICY_ATTR], 100)
            .await
        {
            Err(LdapRequestError::Refused(_)) => Vec::new(),
            found => found?,
        };
        let name = |text: &str| DistinguishedName::parse(text).ok();
        let is_ours = |suffix: &String| {
            name(suffix).zip(name(connection.domain())).is_some_and(|(one, other)| one.is_same(&other))
        };
        let Some(database) = settings.iter().find(|entry| entry.texts("olcSuffix").iter().any(is_ours))
        else {
            return Ok(ServerPolicy::UNREADABLE);
        };
        let below = |parent: &str| {
            settings
                .iter()
                .filter(|entry| entry.dn().ends_with(parent))
                .find_map(|entry| name(entry.text(DEFAULT_POLICY_ATTR)?))
        };
        let Some(default) = below(database.dn()).or_else(|| below("olcDatabase={-1}frontend,cn=config"))
        else {
            let rules =
                DomainPasswordRules { source: RulesSource::Domain, ..DomainPasswordRules::UNREADABLE };
            return Ok(ServerPolicy { rules, demands_change: false, ..ServerPolicy::UNREADABLE });
        };
        let entry =
            scope::object(connection, &default, &filter::is_visible("pwdMinLength"), POLICY_ATTRS).await?;
        Ok(entry.map_or(ServerPolicy::UNREADABLE, |entry| self.policy(&entry, RulesSource::Domain)))
    }

    fn state(&self, user: &LdapEntry, policy: &ServerPolicy, now: Timestamp) -> AccountState {
        let at = |attribute| user.text(attribute).and_then(time::instant);
        let disabled = is_disabled(user);
        let has_ended = at(LOCKED_TIME_ATTR)
            .zip(policy.lock_duration)
            .is_some_and(|(since, duration)| since.plus(duration) <= now);
        let password_set = at("pwdChangedTime");
        let password_expires = password_set.zip(policy.maximum_age).map(|(set, age)| set.plus(age));
        let status = AccountStatus {
            locked: user.text(LOCKED_TIME_ATTR).is_some() && !disabled && !has_ended,
            disabled,
            expired: at("pwdEndTime").is_some_and(|end| end <= now)
                || at("pwdStartTime").is_some_and(|start| now < start),
            must_change_password: (policy.demands_change && user.is_true(MUST_CHANGE_ATTR))
                || password_expires.is_some_and(|end| end <= now),
        };
        AccountState {
            status,
            password_set,
            password_expires,
            can_be_demanded: policy.demands_change && policy.users_may_change,
        }
    }

    /// The server is asked once more, by a filter: an attribute that the access account may not see would look empty.
    async fn guard_reset(
        &self,
        connection: &LdapConnection,
        user: &LdapEntry,
    ) -> Result<(), LdapRequestError> {
        if is_disabled(user) {
            return Err(LdapRequestError::Reason(DirectoryErrorKind::AccountDisabled));
        }
        let is_enabled = format!("(!{})", filter::equal(LOCKED_TIME_ATTR, PERMANENT_LOCK));
        if connection.offers_password_policy()
            && connection.read(user.dn(), &is_enabled, &["1.1"]).await?.is_none()
        {
            return Err(LdapRequestError::Reason(DirectoryErrorKind::AccessDenied));
        }
        Ok(())
    }

    fn unlocking(&self, user: &LdapEntry) -> Vec<AttributeChange<'static>> {
        vec![AttributeChange::Delete(
            LOCKED_TIME_ATTR,
            user.text(LOCKED_TIME_ATTR).filter(|_| !is_disabled(user)).unwrap_or(NO_LOCK).into(),
        )]
    }

    fn enabling(&self) -> AttributeChange<'static> {
        AttributeChange::SetAll(LOCKED_TIME_ATTR, Vec::new())
    }

    fn disabling(&self) -> AttributeChange<'static> {
        AttributeChange::Set(LOCKED_TIME_ATTR, PERMANENT_LOCK.into())
    }

    fn demanding(&self) -> AttributeChange<'static> {
        AttributeChange::Set(MUST_CHANGE_ATTR, b"TRUE".to_vec())
    }

    fn not_demanding(&self, _: &ServerPolicy, _: Timestamp) -> AttributeChange<'static> {
        AttributeChange::SetAll(MUST_CHANGE_ATTR, Vec::new())
    }

    fn minimum_age_exemption(&self) -> (&'static str, Vec<Vec<u8>>) {
        (MUST_CHANGE_ATTR, vec![b"TRUE".to_vec()])
    }
}

/// Tools write the mark with or without seconds.
fn is_disabled(user: &LdapEntry) -> bool {
    user.text(LOCKED_TIME_ATTR).is_some_and(|since| since.starts_with("00000101"))
}
