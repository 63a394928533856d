//! OpenLDAP with the overlay ppolicy.
//!
//! One attribute holds both a lock and the mark of a disabled account, and a new password removes it. So a disabled account is never
//! reset, and an unlock deletes only the value that it has read.

use super::standard::server::{
    CONTAINER_SCHEMA, GROUP_SCHEMA, ServerPolicy, StandardServer, USER_POLICY_ATTR, parse_duration,
    parse_positive,
};
use crate::connection::schema::{CustomFilters, GuidFormat, LdapSchema};
use crate::connection::{AttributeChange, LdapConnection, LdapEntry, filter};
use crate::error::LdapRequestError;
use crate::users::dialect::AccountState;
use crate::users::{scope, time};
use ldap3::Scope;
use passquorum_async_methods::async_methods;
use passquorum_domain::directory::{
    AccountStatus, DirectoryKind, DistinguishedName, DomainLockout, DomainPasswordRules, RulesSource,
};
use passquorum_domain::ports::DirectoryErrorKind;
use passquorum_domain::ports::logon_state::AccountObstacles;
use passquorum_domain::types::time::Timestamp;
use passquorum_rules::rule::{LengthRule, Rule};

const LOCKED_TIME_ATTR: &str = "pwdAccountLockedTime";
/// The value of [`LOCKED_TIME_ATTR`] for a disabled account.
const PERMANENT_LOCK: &str = "000001010000Z";
/// A value that no lock has.
const NO_LOCK: &str = "197001010000Z";
const MUST_CHANGE_ATTR: &str = "pwdReset";

const SCHEMA: LdapSchema = LdapSchema {
    kind: DirectoryKind::Openldap,
    custom_filters: CustomFilters::NONE,
    user_filter: "(&(objectClass=inetOrgPerson)(uid=*))",
    groups: GROUP_SCHEMA,
    containers: CONTAINER_SCHEMA,
    attribute_map: &[
        ("objectGUID", "entryUUID"),
        ("sAMAccountName", "uid"),
        ("whenCreated", "createTimestamp"),
        ("department", "departmentNumber"),
        ("employeeID", "employeeNumber"),
    ],
    guid_format: GuidFormat::Text(&[8, 12, 16, 20]),
};

const POLICY_ATTRS: &[&str] = &[
    "pwdCheckQuality",
    "pwdMinLength",
    "pwdMaxLength",
    "pwdInHistory",
    "pwdMinAge",
    "pwdMaxAge",
    "pwdMaxIdle",
    "pwdLockout",
    "pwdMaxFailure",
    "pwdFailureCountInterval",
    "pwdLockoutDuration",
    "pwdMustChange",
    "pwdAllowUserChange",
    "pwdSafeModify",
];

pub(super) struct OpenLdap;

#[async_methods]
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
            "pwdLastSuccess",
            "shadowExpire",
            "shadowLastChange",
            "shadowMax",
        ]
    }

    fn written_attributes(&self) -> &'static [(&'static str, &'static str)] {
        &[(LOCKED_TIME_ATTR, NO_LOCK), (MUST_CHANGE_ATTR, "FALSE")]
    }

    fn policy_search(&self) -> (&'static str, &'static [&'static str]) {
        ("(objectClass=pwdPolicy)", POLICY_ATTRS)
    }

    fn parse_policy(&self, entry: &LdapEntry, source: RulesSource) -> ServerPolicy {
        let min_length =
            parse_positive(entry, "pwdCheckQuality").and(parse_positive(entry, "pwdMinLength")).unwrap_or(0);
        let max_length = parse_positive(entry, "pwdCheckQuality").and(parse_positive(entry, "pwdMaxLength"));
        let length_rule = max_length.map(|max| Rule::Length(LengthRule { min: min_length.max(1), max }));
        let history = parse_positive(entry, "pwdInHistory").unwrap_or(0);
        // Without an interval only a successful bind clears the failures.
        let window = parse_duration(entry, "pwdFailureCountInterval");
        ServerPolicy {
            rules: DomainPasswordRules {
                resets_skip_history: false,
                source,
                min_length,
                complexity: false,
                history,
                further: Vec::from_iter(length_rule),
            },
            minimum_age: parse_duration(entry, "pwdMinAge"),
            maximum_age: parse_duration(entry, "pwdMaxAge"),
            lockout: parse_positive(entry, "pwdMaxFailure")
                .filter(|_| entry.is_true("pwdLockout"))
                .map(|threshold| DomainLockout::new(threshold, window)),
            lock_duration: parse_duration(entry, "pwdLockoutDuration"),
            max_idle: parse_duration(entry, "pwdMaxIdle").filter(|_| entry.is_true("pwdLockout")),
            records_binds: false,
            enforces_must_change: entry.is_true("pwdMustChange"),
            users_may_change: entry.text("pwdAllowUserChange").is_none()
                || entry.is_true("pwdAllowUserChange"),
            forbids_resets: entry.is_true("pwdSafeModify"),
            name_token_length: None,
            allows_user_policy: true,
        }
    }

    /// Only the server's configuration names it: in the overlay of the users' database, or in a global one.
    async fn default_policy(&self, connection: &LdapConnection) -> Result<ServerPolicy, LdapRequestError> {
        const DEFAULT_POLICY_ATTR: &str = "olcPPolicyDefault";
        let config_filter = "(|(olcSuffix=*)(olcPPolicyDefault=*))";
        let settings = match connection
            .search(
                "cn=config",
                Scope::Subtree,
                config_filter,
                &["olcSuffix", "olcLastBind", DEFAULT_POLICY_ATTR],
                100,
            )
            .await
        {
            Err(LdapRequestError::Refused(_)) => Vec::new(),
            found => found?,
        };
        let parse_dn = |text: &str| DistinguishedName::parse(text).ok();
        let is_user_suffix = |suffix: &String| {
            parse_dn(suffix)
                .zip(parse_dn(connection.domain()))
                .is_some_and(|(one, other)| one.is_same(&other))
        };
        let Some(database) =
            settings.iter().find(|entry| entry.texts("olcSuffix").iter().any(is_user_suffix))
        else {
            let lacks_overlay = connection.lacks_ppolicy().await?;
            return Ok(if lacks_overlay { absent_policy() } else { ServerPolicy::UNREADABLE });
        };
        let records_binds = database.is_true("olcLastBind");
        let policy_under = |parent: &str| {
            settings
                .iter()
                .filter(|entry| entry.dn().ends_with(parent))
                .find_map(|entry| parse_dn(entry.text(DEFAULT_POLICY_ATTR)?))
        };
        let Some(default) =
            policy_under(database.dn()).or_else(|| policy_under("olcDatabase={-1}frontend,cn=config"))
        else {
            return Ok(ServerPolicy { records_binds, ..absent_policy() });
        };
        let entry =
            scope::read_object(connection, &default, &filter::visibility_probe("pwdMinLength"), POLICY_ATTRS)
                .await?;
        let policy =
            entry.map_or(ServerPolicy::UNREADABLE, |entry| self.parse_policy(&entry, RulesSource::Domain));
        Ok(ServerPolicy { records_binds, ..policy })
    }

    fn account_state(&self, user: &LdapEntry, policy: &ServerPolicy, now: Timestamp) -> AccountState {
        let time_of = |attribute| user.text(attribute).and_then(time::parse_generalized);
        let disabled = is_disabled(user);
        let has_ended = time_of(LOCKED_TIME_ATTR)
            .zip(policy.lock_duration)
            .is_some_and(|(since, duration)| since.plus(duration) <= now);
        let password_set = time_of("pwdChangedTime");
        let last_use = time_of("pwdLastSuccess").or(password_set).filter(|_| policy.records_binds);
        let is_idle = last_use.zip(policy.max_idle).is_some_and(|(last, max)| last.plus(max) < now);
        let password_expires = password_set.zip(policy.maximum_age).map(|(set, age)| set.plus(age));
        let is_over = time_of("pwdEndTime").is_some_and(|end| end <= now);
        let not_yet_valid = !is_over && time_of("pwdStartTime").is_some_and(|start| now < start);
        let status = AccountStatus {
            smart_card_required: false,
            is_hidden: false,
            locked: !disabled && (is_idle || (user.text(LOCKED_TIME_ATTR).is_some() && !has_ended)),
            disabled,
            expired: is_over || not_yet_valid,
            not_yet_valid,
            must_change_password: (policy.enforces_must_change && user.is_true(MUST_CHANGE_ATTR))
                || password_expires.is_some_and(|end| end <= now),
        };
        AccountState {
            status,
            locked_at: time_of(LOCKED_TIME_ATTR).filter(|_| status.locked && !has_ended),
            password_set,
            password_expires,
            obstacles: AccountObstacles { refuses_reset: disabled, ..AccountObstacles::default() },
            can_require_change: policy.enforces_must_change && policy.users_may_change,
        }
    }

    /// The server is asked once more, by a filter: an attribute that the access account may not see would look empty.
    async fn ensure_resettable(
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

    fn changes_to_unlock(&self, user: &LdapEntry) -> Vec<AttributeChange<'static>> {
        vec![AttributeChange::Delete(
            LOCKED_TIME_ATTR,
            user.text(LOCKED_TIME_ATTR).filter(|_| !is_disabled(user)).unwrap_or(NO_LOCK).into(),
        )]
    }

    fn change_to_enable(&self) -> AttributeChange<'static> {
        AttributeChange::SetAll(LOCKED_TIME_ATTR, Vec::new())
    }

    fn change_to_disable(&self) -> AttributeChange<'static> {
        AttributeChange::Set(LOCKED_TIME_ATTR, PERMANENT_LOCK.into())
    }

    fn set_must_change_flag(&self) -> AttributeChange<'static> {
        AttributeChange::Set(MUST_CHANGE_ATTR, b"TRUE".to_vec())
    }

    fn clear_must_change_flag(&self, _: &ServerPolicy, _: Timestamp) -> AttributeChange<'static> {
        AttributeChange::SetAll(MUST_CHANGE_ATTR, Vec::new())
    }

    fn minimum_age_exemption(&self) -> (&'static str, Vec<Vec<u8>>) {
        (MUST_CHANGE_ATTR, vec![b"TRUE".to_vec()])
    }
}

fn absent_policy() -> ServerPolicy {
    let rules = DomainPasswordRules { source: RulesSource::Domain, ..DomainPasswordRules::UNREADABLE };
    ServerPolicy { rules, enforces_must_change: false, ..ServerPolicy::UNREADABLE }
}

/// Tools write the mark with or without seconds.
fn is_disabled(user: &LdapEntry) -> bool {
    user.text(LOCKED_TIME_ATTR).is_some_and(|since| since.starts_with("00000101"))
}
