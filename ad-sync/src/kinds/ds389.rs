//! 389 Directory Server, which Red Hat Directory Server is built from.
//!
//! The server writes the date on which a password expires into the user's entry. The first second of 1970 there demands a change.

use super::standard::server::{
    CONTAINER_SCHEMA, GROUP_SCHEMA, ServerPolicy, StandardServer, USER_POLICY_ATTR, parse_duration,
    parse_positive,
};
use crate::connection::schema::{CustomFilters, GuidFormat, LdapSchema};
use crate::connection::{AttributeChange, LdapConnection, LdapEntry, filter};
use crate::error::LdapRequestError;
use crate::users::dialect::AccountState;
use crate::users::time;
use passquorum_async_methods::async_methods;
use passquorum_domain::directory::{
    AccountStatus, DirectoryKind, DomainLockout, DomainPasswordRules, RulesSource,
};
use passquorum_domain::ports::logon_state::AccountObstacles;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_rules::rule::{RepetitionRule, RequiredRule, Rule};

const DISABLED_ATTR: &str = "nsAccountLock";
const RETRY_COUNT_ATTR: &str = "passwordRetryCount";
const UNLOCK_TIME_ATTR: &str = "accountUnlockTime";
const EXPIRATION_TIME_ATTR: &str = "passwordExpirationTime";
const ALLOW_CHANGE_TIME_ATTR: &str = "passwordAllowChangeTime";
/// In [`UNLOCK_TIME_ATTR`] it means for good.
const EPOCH_TIME: &str = "19700101000000Z";
/// In [`EXPIRATION_TIME_ATTR`] it means never.
const END_OF_TIME: &str = "20380119031407Z";

const SCHEMA: LdapSchema = LdapSchema {
    kind: DirectoryKind::Ds389,
    custom_filters: CustomFilters::NONE,
    user_filter: "(&(|(objectClass=inetOrgPerson)(objectClass=nsOrgPerson))(uid=*))",
    groups: GROUP_SCHEMA,
    containers: CONTAINER_SCHEMA,
    // Entries that are older than the plug-in for entryUUID lack that attribute, and every entry has nsUniqueId.
    attribute_map: &[
        ("objectGUID", "nsUniqueId"),
        ("sAMAccountName", "uid"),
        ("whenCreated", "createTimestamp"),
        ("department", "departmentNumber"),
        ("employeeID", "employeeNumber"),
    ],
    guid_format: GuidFormat::Text(&[8, 16, 24]),
};

const POLICY_ATTRS: &[&str] = &[
    "passwordCheckSyntax",
    "passwordMinLength",
    "passwordMinCategories",
    "passwordMinDigits",
    "passwordMinAlphas",
    "passwordMinUppers",
    "passwordMinLowers",
    "passwordMinSpecials",
    "passwordMaxRepeats",
    "passwordMinTokenLength",
    "passwordHistory",
    "passwordInHistory",
    "passwordMinAge",
    "passwordExp",
    "passwordMaxAge",
    "passwordLockout",
    "passwordMaxFailure",
    "passwordResetFailureCount",
    "passwordMustChange",
    "passwordChange",
    "nsslapd-pwpolicy-local",
];

pub(super) struct Ds389;

#[async_methods]
impl StandardServer for Ds389 {
    fn schema(&self) -> &'static LdapSchema {
        &SCHEMA
    }

    fn state_attributes(&self) -> &'static [&'static str] {
        &[
            "cn",
            USER_POLICY_ATTR,
            DISABLED_ATTR,
            RETRY_COUNT_ATTR,
            UNLOCK_TIME_ATTR,
            EXPIRATION_TIME_ATTR,
            ALLOW_CHANGE_TIME_ATTR,
            "pwdUpdateTime",
            "lastLoginTime",
            "createTimestamp",
            "acctPolicySubentry",
            "shadowExpire",
            "shadowLastChange",
            "shadowMax",
        ]
    }

    fn written_attributes(&self) -> &'static [(&'static str, &'static str)] {
        &[
            (DISABLED_ATTR, "false"),
            (RETRY_COUNT_ATTR, "0"),
            (UNLOCK_TIME_ATTR, EPOCH_TIME),
            (EXPIRATION_TIME_ATTR, EPOCH_TIME),
            (ALLOW_CHANGE_TIME_ATTR, EPOCH_TIME),
        ]
    }

    fn policy_search(&self) -> (&'static str, &'static [&'static str]) {
        ("(&(objectClass=ldapSubEntry)(objectClass=passwordPolicy))", POLICY_ATTRS)
    }

    /// What a policy of a subtree or a user leaves out has the server's default.
    fn parse_policy(&self, entry: &LdapEntry, source: RulesSource) -> ServerPolicy {
        let count = |switch, attribute, default: u32| {
            let number = if entry.text(attribute).is_some() {
                parse_positive(entry, attribute)
            } else {
                Some(default).filter(|number| *number > 0)
            };
            number.filter(|_| entry.is_true(switch))
        };
        let syntax = |attribute, default| count("passwordCheckSyntax", attribute, default);
        let required = RequiredRule {
            capitals: syntax("passwordMinUppers", 0),
            small: syntax("passwordMinLowers", 0),
            letters: syntax("passwordMinAlphas", 0),
            digits: syntax("passwordMinDigits", 0),
            others: syntax("passwordMinSpecials", 0),
            ..RequiredRule::default()
        };
        let repetition = RepetitionRule {
            in_a_row: syntax("passwordMaxRepeats", 0),
            anywhere: None,
            case_sensitive: true,
        };
        let further = [Rule::Required(required), Rule::Repetition(repetition)]
            .into_iter()
            .filter(|rule| !rule.requirements().is_empty());
        let window = parse_duration(entry, "passwordResetFailureCount").unwrap_or(Span::minutes(10));
        ServerPolicy {
            rules: DomainPasswordRules {
                resets_skip_history: false,
                source,
                min_length: syntax("passwordMinLength", 8).unwrap_or(0),
                complexity: syntax("passwordMinCategories", 3).is_some_and(|kinds| kinds >= 3),
                history: count("passwordHistory", "passwordInHistory", 6).unwrap_or(0),
                further: further.collect(),
            },
            minimum_age: parse_duration(entry, "passwordMinAge"),
            maximum_age: entry
                .is_true("passwordExp")
                .then(|| parse_duration(entry, "passwordMaxAge").unwrap_or(Span::hours(24 * 100))),
            lockout: count("passwordLockout", "passwordMaxFailure", 3)
                .map(|threshold| DomainLockout::new(threshold, Some(window))),
            lock_duration: None,
            max_idle: None,
            records_binds: false,
            forbids_resets: false,
            name_token_length: syntax("passwordMinTokenLength", 3),
            enforces_must_change: entry.is_true("passwordMustChange"),
            users_may_change: entry.text("passwordChange").is_none() || entry.is_true("passwordChange"),
            allows_user_policy: entry.is_true("nsslapd-pwpolicy-local"),
        }
    }

    async fn default_policy(&self, connection: &LdapConnection) -> Result<ServerPolicy, LdapRequestError> {
        let entry = connection
            .read("cn=config", filter::ANY_OBJECT, POLICY_ATTRS)
            .await?
            .filter(|entry| entry.text("passwordCheckSyntax").is_some());
        Ok(entry.map_or(ServerPolicy::UNREADABLE, |entry| self.parse_policy(&entry, RulesSource::Domain)))
    }

    fn account_state(&self, user: &LdapEntry, policy: &ServerPolicy, now: Timestamp) -> AccountState {
        let time_of = |attribute| user.text(attribute).and_then(time::parse_generalized);
        let is_epoch = |attribute| user.text(attribute) == Some(EPOCH_TIME);
        let threshold = policy.lockout.map_or(1, |lockout| lockout.threshold);
        let password_expires = time_of(EXPIRATION_TIME_ATTR)
            .filter(|_| user.text(EXPIRATION_TIME_ATTR) != Some(END_OF_TIME))
            .filter(|_| policy.maximum_age.is_some() && !is_epoch(EXPIRATION_TIME_ATTR));
        let status = AccountStatus {
            smart_card_required: false,
            is_hidden: false,
            locked: parse_positive(user, RETRY_COUNT_ATTR).is_some_and(|failures| failures >= threshold)
                && (is_epoch(UNLOCK_TIME_ATTR) || time_of(UNLOCK_TIME_ATTR).is_some_and(|end| now < end)),
            disabled: user.is_true(DISABLED_ATTR),
            expired: false,
            not_yet_valid: false,
            must_change_password: (policy.enforces_must_change && is_epoch(EXPIRATION_TIME_ATTR))
                || password_expires.is_some_and(|end| end <= now),
        };
        AccountState {
            status,
            locked_at: None,
            password_set: time_of("pwdUpdateTime"),
            password_expires,
            obstacles: AccountObstacles::default(),
            can_require_change: policy.enforces_must_change && policy.users_may_change,
        }
    }

    fn changes_to_unlock(&self, _: &LdapEntry) -> Vec<AttributeChange<'static>> {
        vec![
            AttributeChange::Set(RETRY_COUNT_ATTR, b"0".to_vec()),
            AttributeChange::SetAll(UNLOCK_TIME_ATTR, Vec::new()),
        ]
    }

    fn change_to_enable(&self) -> AttributeChange<'static> {
        AttributeChange::SetAll(DISABLED_ATTR, Vec::new())
    }

    fn change_to_disable(&self) -> AttributeChange<'static> {
        AttributeChange::Set(DISABLED_ATTR, b"true".to_vec())
    }

    fn set_must_change_flag(&self) -> AttributeChange<'static> {
        AttributeChange::Set(EXPIRATION_TIME_ATTR, EPOCH_TIME.into())
    }

    /// Without a date the server writes one at the next bind.
    fn clear_must_change_flag(&self, policy: &ServerPolicy, now: Timestamp) -> AttributeChange<'static> {
        AttributeChange::SetAll(
            EXPIRATION_TIME_ATTR,
            Vec::from_iter(
                policy.maximum_age.map(|age| time::format_generalized(now.plus(age)).into_bytes()),
            ),
        )
    }

    fn minimum_age_exemption(&self) -> (&'static str, Vec<Vec<u8>>) {
        (ALLOW_CHANGE_TIME_ATTR, Vec::new())
    }
}
