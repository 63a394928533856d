//! What the flags and dates of an account say.

use crate::connection::{LdapConnection, LdapEntry};
use crate::error::LdapRequestError;
use crate::users::dialect::{AccountState, StatePart};
use crate::users::time::{from_file_time, parse_generalized, read_server_time};
use crate::users::{identity, versions};
use passquorum_domain::directory::{AccountStatus, AccountUse, ObjectGuid};
use passquorum_domain::ports::logon_state::AccountObstacles;

const ACCOUNT_CONTROL_ATTR: &str = "userAccountControl";
const COMPUTED_CONTROL_ATTR: &str = "msDS-User-Account-Control-Computed";
/// ADS_UF_ACCOUNTDISABLE (MS-ADTS 2.2.16).
pub(crate) const ACCOUNT_DISABLED: i64 = 0x2;
/// ADS_UF_DONT_EXPIRE_PASSWD and ADS_UF_SMARTCARD_REQUIRED. With either flag the domain never requires a new password,
/// whatever the value of `pwdLastSet` (MS-SAMR 3.1.5.14.4).
pub(crate) const NEVER_EXPIRES_FLAGS: i64 = 0x1_0000 | SMART_CARD_REQUIRED;
const SMART_CARD_REQUIRED: i64 = 0x4_0000;
/// ADS_UF_LOCKOUT, in the computed attribute.
const LOCKED_OUT: i64 = 0x10;
/// ADS_UF_PASSWORD_EXPIRED, in the computed attribute.
const PASSWORD_EXPIRED: i64 = 0x80_0000;
/// When a password expires under the present rules of the domain or of the PSO (MS-ADTS 3.1.1.4.5.38). The controller
/// computes it for each user, so it is read only on request.
const PASSWORD_EXPIRY_ATTR: &str = "msDS-UserPasswordExpiryTimeComputed";

pub(super) fn attributes(part: StatePart) -> &'static [&'static str] {
    match part {
        StatePart::Status => {
            &[ACCOUNT_CONTROL_ATTR, COMPUTED_CONTROL_ATTR, "accountExpires", "pwdLastSet", "lockoutTime"]
        }
        StatePart::Expiry => &[ACCOUNT_CONTROL_ATTR, PASSWORD_EXPIRY_ATTR, "accountExpires", "pwdLastSet"],
    }
}

pub(super) fn account_state(user: &LdapEntry, now: Option<i64>) -> AccountState {
    let has_flag = |attribute, flag| user.number(attribute).is_some_and(|bits| bits & flag != 0);
    let is_change_required =
        user.number("pwdLastSet") == Some(0) && !has_flag(ACCOUNT_CONTROL_ATTR, NEVER_EXPIRES_FLAGS);
    let locked = has_flag(COMPUTED_CONTROL_ATTR, LOCKED_OUT);
    AccountState {
        status: AccountStatus {
            locked,
            disabled: has_flag(ACCOUNT_CONTROL_ATTR, ACCOUNT_DISABLED),
            expired: has_expired(user, now),
            not_yet_valid: false,
            must_change_password: has_flag(COMPUTED_CONTROL_ATTR, PASSWORD_EXPIRED) || is_change_required,
            smart_card_required: has_flag(ACCOUNT_CONTROL_ATTR, SMART_CARD_REQUIRED),
            // Every account has both.
            is_hidden: [ACCOUNT_CONTROL_ATTR, "accountExpires"].iter().any(|name| user.text(name).is_none()),
        },
        locked_at: user.number("lockoutTime").and_then(from_file_time).filter(|_| locked),
        password_set: user.number("pwdLastSet").and_then(from_file_time),
        password_expires: user.number(PASSWORD_EXPIRY_ATTR).and_then(from_file_time),
        obstacles: AccountObstacles::default(),
        can_require_change: user
            .number(ACCOUNT_CONTROL_ATTR)
            .is_some_and(|bits| bits & NEVER_EXPIRES_FLAGS == 0),
    }
}

/// `accountExpires` counts 100 ns since 1601; 0 and the largest number mean never.
fn account_end(user: &LdapEntry) -> Option<i64> {
    user.number("accountExpires").filter(|ticks| *ticks != 0 && *ticks != i64::MAX)
}

/// The controller's time for [`has_expired`], if one of these accounts has an end.
pub(crate) async fn read_time_if_needed(
    connection: &LdapConnection,
    users: &[LdapEntry],
) -> Result<Option<i64>, LdapRequestError> {
    if users.iter().any(|user| account_end(user).is_some()) {
        read_server_time(connection).await
    } else {
        Ok(None)
    }
}

pub(crate) fn has_expired(user: &LdapEntry, now: Option<i64>) -> bool {
    account_end(user).zip(now).is_some_and(|(end, now)| end <= now)
}

/// `lastLogonTimestamp` is written at the first logon, and replicated. Its version is asked for, since a hidden attribute looks like one
/// that is not set. `logonCount` counts only at the controller that answers, but at once.
pub(crate) async fn account_use(
    connection: &LdapConnection,
    guid: ObjectGuid,
) -> Result<AccountUse, LdapRequestError> {
    let attributes = ["whenCreated", "logonCount", versions::METADATA_ATTR];
    let entry = identity::read_entry(connection, guid, &attributes).await?;
    let is_unwritten = versions::attribute_version(&entry, Some(versions::LAST_LOGON_TIMESTAMP)) == Some(0);
    Ok(AccountUse {
        created: entry.text("whenCreated").and_then(parse_generalized),
        has_logged_on: !is_unwritten || entry.number("logonCount").is_some_and(|count| count != 0),
    })
}
