//! Finds users by the name that the user typed, and reads them again by `objectGUID`.

use crate::connection::{Connection, Entry, dn_of, filter};
use crate::error::Fault;
use crate::users::versions;
use ldap3::Scope;
use passquorum_domain::directory::AccountUse;
use passquorum_domain::directory::{
    AccountStatus, DistinguishedName, LoginName, ObjectGuid, PersonQuery, UserRecord, UserRef, implicit_upn,
};
use passquorum_domain::policy::workflow::UserAttribute;
use passquorum_domain::ports::{Candidate, DirectoryReason, Found};
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::time::Timestamp;
use passquorum_rules::facts::Attribute;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

pub(super) const ATTRIBUTES: &[&str] = &[
    "objectGUID",
    "sAMAccountName",
    "userPrincipalName",
    "displayName",
    "mail",
    "userAccountControl",
    "msDS-User-Account-Control-Computed",
    "accountExpires",
    "pwdLastSet",
];

/// ADS_UF_ACCOUNTDISABLE (MS-ADTS 2.2.16).
pub(crate) const DISABLED: i64 = 0x2;
/// ADS_UF_DONT_EXPIRE_PASSWD and ADS_UF_SMARTCARD_REQUIRED. With either flag the domain never requires a new password,
/// whatever the value of `pwdLastSet` (MS-SAMR 3.1.5.14.4).
pub(crate) const NEVER_DEMANDED: i64 = 0x1_0000 | 0x4_0000;
/// ADS_UF_LOCKOUT, in the computed attribute.
const LOCKED_OUT: i64 = 0x10;
/// ADS_UF_PASSWORD_EXPIRED, in the computed attribute.
const PASSWORD_EXPIRED: i64 = 0x80_0000;
/// When a password expires under the present rules of the domain or of the PSO (MS-ADTS 3.1.1.4.5.38). The controller
/// computes it for each user, so it is read only on request.
pub(super) const EXPIRY: &str = "msDS-UserPasswordExpiryTimeComputed";

/// The most users with the same name to read, when looking for the one who owns it.
const NAMESAKES: i32 = 16;

/// The domain connection and the controller that an answer comes from.
#[derive(Clone, Copy)]
pub(crate) struct Origin<'a> {
    pub(crate) connection: ConnectionId,
    pub(crate) dc: &'a str,
}

/// Finds the user with this name below `base`.
pub(crate) async fn find(
    connection: &Connection,
    origin: Origin<'_>,
    base: &DistinguishedName,
    name: &LoginName,
) -> Result<Found, Fault> {
    let domain = dn(connection.domain()).and_then(|domain| domain.dns_domain());
    let filter = filter::user_named(name, domain.as_deref());
    let entries = connection.search(base.as_str(), Scope::Subtree, &filter, ATTRIBUTES, NAMESAKES).await?;
    let implicit = |entry: &Entry| implicit_upn(entry.text("sAMAccountName")?, &dn(entry.dn())?);
    match name.owners(entries, |entry| entry.text("userPrincipalName"), implicit).as_slice() {
        [] => Ok(Found::Nobody),
        [entry] => Ok(Found::One(Box::new(record(connection, origin, entry).await?))),
        _ => Ok(Found::Several),
    }
}

fn dn(text: &str) -> Option<DistinguishedName> {
    DistinguishedName::parse(text).ok()
}

/// Finds the users below `base` that match a search.
pub(crate) async fn search(
    connection: &Connection,
    origin: Origin<'_>,
    base: &DistinguishedName,
    (query, shown): (&PersonQuery, &[&'static str]),
    most: u32,
) -> Result<Vec<Candidate>, Fault> {
    let mut attributes: BTreeSet<&str> = ATTRIBUTES.iter().chain(shown).copied().collect();
    let most = i32::try_from(most).unwrap_or(i32::MAX);
    let filter = filter::users_like(query);
    let entries = if let PersonQuery::Parts { digits, .. } = query {
        attributes.extend(PersonQuery::SCANNED.into_iter().chain(PersonQuery::TELEPHONES));
        // No filter can say that only spaces and signs may stand between the digits of a number.
        let is_meant = |entry: &Entry| digits.is_none() || query.matches(|attribute| entry.text(attribute));
        let (attributes, limit) =
            (Vec::from_iter(attributes), Duration::from_millis(PersonQuery::SCAN_LIMIT.0));
        connection.scan((base.as_str(), &filter, &attributes), (most, limit), is_meant).await?
    } else {
        // Reads one page, since Samba ignores the size limit of a search.
        connection.page(base.as_str(), &filter, &Vec::from_iter(attributes), most, Vec::new()).await?.entries
    };
    let mut found = Vec::new();
    for entry in entries {
        let record = record(connection, origin, &entry).await?;
        let values = shown.iter().filter_map(|name| entry.text(name)).filter(|value| !value.is_empty());
        found.push(Candidate { record, shown: values.map(str::to_owned).collect() });
    }
    Ok(found)
}

pub(crate) async fn read(
    connection: &Connection,
    origin: Origin<'_>,
    guid: ObjectGuid,
) -> Result<UserRecord, Fault> {
    let entry = connection.read(&dn_of(guid), filter::USER, ATTRIBUTES).await?;
    record(connection, origin, &entry.ok_or(Fault::Because(DirectoryReason::NotFound))?).await
}

/// Reads the first value of each of these attributes.
pub(crate) async fn attributes(
    connection: &Connection,
    guid: ObjectGuid,
    wanted: &BTreeSet<UserAttribute>,
) -> Result<BTreeMap<UserAttribute, String>, Fault> {
    let names: Vec<_> = wanted.iter().map(|attribute| attribute.name()).collect();
    let entry = connection.read(&dn_of(guid), filter::USER, &names).await?;
    let entry = entry.ok_or(Fault::Because(DirectoryReason::NotFound))?;
    let value = |attribute: &UserAttribute| Some((*attribute, entry.text(attribute.name())?.to_owned()));
    Ok(wanted.iter().filter_map(value).collect())
}

/// Reads all values of these attributes that are text.
pub(crate) async fn values(
    connection: &Connection,
    guid: ObjectGuid,
    wanted: &BTreeSet<Attribute>,
) -> Result<BTreeMap<Attribute, Vec<String>>, Fault> {
    let names: Vec<_> = wanted.iter().map(Attribute::as_str).collect();
    let entry = connection.read(&dn_of(guid), filter::USER, &names).await?;
    let entry = entry.ok_or(Fault::Because(DirectoryReason::NotFound))?;
    let all = wanted.iter().map(|attribute| (attribute.clone(), entry.texts(attribute.as_str()).to_vec()));
    Ok(all.filter(|(_, values)| !values.is_empty()).collect())
}

/// `lastLogonTimestamp` is written at the first logon, and replicated. Its version is asked for, since a hidden attribute looks like one
/// that is not set. `logonCount` counts only at the controller that answers, but at once.
pub(crate) async fn account_use(connection: &Connection, guid: ObjectGuid) -> Result<AccountUse, Fault> {
    let wanted = ["whenCreated", "logonCount", versions::ATTRIBUTE];
    let entry = connection.read(&dn_of(guid), filter::USER, &wanted).await?;
    let entry = entry.ok_or(Fault::Because(DirectoryReason::NotFound))?;
    let is_unwritten = versions::of(&entry, Some(versions::LAST_LOGON_TIMESTAMP)) == Some(0);
    Ok(AccountUse {
        created: entry.text("whenCreated").and_then(instant),
        has_logged_on: !is_unwritten || entry.number("logonCount").is_some_and(|count| count != 0),
    })
}

pub(crate) async fn password_expiry(
    connection: &Connection,
    guid: ObjectGuid,
) -> Result<Option<Timestamp>, Fault> {
    let entry = connection.read(&dn_of(guid), filter::USER, &[EXPIRY]).await?;
    Ok(entry.ok_or(Fault::Because(DirectoryReason::NotFound))?.number(EXPIRY).and_then(instant_of))
}

pub(super) async fn record(
    connection: &Connection,
    origin: Origin<'_>,
    entry: &Entry,
) -> Result<UserRecord, Fault> {
    let unreadable = || Fault::Because(DirectoryReason::AccessDenied);
    let text = |attribute| entry.text(attribute).filter(|text| !text.is_empty()).map(str::to_owned);
    let account = text("sAMAccountName").ok_or_else(unreadable)?;
    let has = |attribute, flag| entry.number(attribute).is_some_and(|bits| bits & flag != 0);
    let computed = "msDS-User-Account-Control-Computed";
    let is_demanded = entry.number("pwdLastSet") == Some(0) && !has("userAccountControl", NEVER_DEMANDED);
    let status = AccountStatus {
        locked: has(computed, LOCKED_OUT),
        disabled: has("userAccountControl", DISABLED),
        expired: has_expired(connection, entry.number("accountExpires")).await?,
        must_change_password: has(computed, PASSWORD_EXPIRED) || is_demanded,
    };
    let guid = entry.guid().ok_or_else(unreadable)?;
    Ok(UserRecord {
        user: UserRef { connection: origin.connection, guid, dc: origin.dc.to_owned() },
        dn: DistinguishedName::parse(entry.dn()).map_err(|_| Fault::Because(DirectoryReason::Refused))?,
        display_name: text("displayName").unwrap_or_else(|| account.clone()),
        account,
        upn: text("userPrincipalName"),
        mail: text("mail"),
        status,
        password_set: entry.number("pwdLastSet").and_then(instant_of),
    })
}

/// Whether `accountExpires` is in the past. It counts 100 ns since 1601; 0 and the largest number mean never.
async fn has_expired(connection: &Connection, expires: Option<i64>) -> Result<bool, Fault> {
    let Some(expires) = expires.filter(|ticks| *ticks != 0 && *ticks != i64::MAX) else { return Ok(false) };
    Ok(now(connection).await?.is_some_and(|now| expires <= now))
}

/// The time of the controller's clock as a Windows FILETIME. The domain decides by this clock.
pub(crate) async fn now(connection: &Connection) -> Result<Option<i64>, Fault> {
    let root = connection.read("", filter::ANY, &["currentTime"]).await?;
    Ok(root.as_ref().and_then(|root| root.text("currentTime")).and_then(file_time))
}

/// The milliseconds between 1601 and 1970.
const TO_UNIX: i64 = 11_644_473_600_000;

/// Converts a generalized time.
pub(crate) fn instant(text: &str) -> Option<Timestamp> {
    file_time(text).and_then(instant_of)
}

/// Converts a Windows FILETIME; `None` when it means never.
pub(crate) fn instant_of(ticks: i64) -> Option<Timestamp> {
    let milliseconds = (0 < ticks && ticks < i64::MAX).then_some(ticks / 10_000 - TO_UNIX)?;
    u64::try_from(milliseconds).ok().map(Timestamp)
}

/// Converts a generalized time such as `20260102030405.0Z` to a Windows FILETIME: 100 ns since 1601-01-01.
fn file_time(text: &str) -> Option<i64> {
    let part = |range: std::ops::Range<usize>| text.get(range)?.parse::<i64>().ok();
    let (year, month, day) = (part(0..4)?, part(4..6)?, part(6..8)?);
    let (hour, minute, second) = (part(8..10)?, part(10..12)?, part(12..14)?);
    // Days from civil date: years are counted from March, so that the leap day is the last.
    let (y, m) = if month > 2 { (year, month - 3) } else { (year - 1, month + 9) };
    let days_from_0000_03_01 = 365 * y + y / 4 - y / 100 + y / 400 + (153 * m + 2) / 5 + day - 1;
    let days_to_1601 = 584_694;
    let seconds = ((days_from_0000_03_01 - days_to_1601) * 24 + hour) * 3600 + minute * 60 + second;
    Some(seconds * 10_000_000)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_controllers_clock_reads_as_file_time() {
        assert_eq!(file_time("16010101000000.0Z"), Some(0));
        assert_eq!(file_time("19700101000000.0Z"), Some(116_444_736_000_000_000));
        assert_eq!(file_time("20240229123456.0Z"), Some(133_536_836_960_000_000));
        assert_eq!(file_time("2024"), None);
        assert_eq!(file_time("é"), None);
    }

    #[test]
    fn a_time_that_means_never_has_no_instant() {
        assert_eq!(instant("19700101000001.0Z"), Some(Timestamp(1000)));
        assert_eq!(instant_of(116_444_736_000_010_000), Some(Timestamp(1)));
        assert_eq!([0, i64::MAX, -1, 1].map(instant_of), [None; 4]);
    }
}
