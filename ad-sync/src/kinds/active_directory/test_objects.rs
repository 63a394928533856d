//! The users and groups of a self-test.

use super::rights::RESET_PASSWORD_RIGHT;
use super::state::ACCOUNT_DISABLED;
use super::{password, security};
use crate::connection::LdapEntry;
use crate::connection::{AttributeChange, LdapConnection, filter};
use crate::error::LdapRequestError;
use crate::users::dialect::{NewAttributes, TestUser, single_valued};
use crate::users::{identity, time};
use ldap3::Scope;
use passquorum_domain::directory::{DistinguishedName, ObjectGuid};
use passquorum_domain::ports::DirectoryErrorKind;

/// One day in units of 100 ns. A user that a killed test leaves behind cannot log on after that.
const ACCOUNT_LIFETIME_TICKS: i64 = 24 * 60 * 60 * 10_000_000;
const NORMAL_ACCOUNT: i64 = 0x200;
const DOMAIN_USERS_RID: u32 = 513;
const EVERYONE_SID: [u8; 12] = [1, 1, 0, 0, 0, 0, 0, 1, 0, 0, 0, 0];
/// The start of an entry of a permission list that denies writing any property (MS-DTYP 2.4.4.4). A SID follows.
const DENY_WRITE_ACE: [u8; 8] = [1, 0, 20, 0, 0x20, 0, 0, 0];
/// The same for one extended right (MS-DTYP 2.4.4.5). Its GUID and a SID follow.
const DENY_RIGHT_ACE: [u8; 12] = [6, 0, 40, 0, 0, 1, 0, 0, 1, 0, 0, 0];

pub(super) async fn describe_server(connection: &LdapConnection) -> Result<String, LdapRequestError> {
    const FUNCTIONAL_LEVEL_ATTR: &str = "domainControllerFunctionality";
    let root = connection.read("", filter::ANY_OBJECT, &["vendorName", FUNCTIONAL_LEVEL_ATTR]).await?;
    let is_samba = root.as_ref().is_some_and(is_samba);
    let level = root.and_then(|root| root.number(FUNCTIONAL_LEVEL_ATTR)).unwrap_or_default();
    Ok(format!("{}, functional level {level}", if is_samba { "Samba" } else { "Windows" }))
}

pub(super) fn is_samba(root: &LdapEntry) -> bool {
    root.text("vendorName").is_some_and(|vendor| vendor.contains("Samba"))
}

/// The attributes that a user has in AD LDS too.
pub(crate) async fn logon_attributes(
    connection: &LdapConnection,
    user: &TestUser<'_>,
) -> Result<NewAttributes, LdapRequestError> {
    let now = time::read_server_time(connection)
        .await?
        .ok_or(LdapRequestError::Reason(DirectoryErrorKind::Refused))?;
    let expires = now.saturating_add(ACCOUNT_LIFETIME_TICKS).to_string();
    let mut attributes = single_valued([
        ("objectClass", "user"),
        ("userPrincipalName", user.upn),
        ("accountExpires", &expires),
    ]);
    attributes.extend(user.password.map(|new| ("unicodePwd", vec![password::encode_unicode_pwd(new)])));
    Ok(attributes)
}

pub(super) async fn add_user(
    connection: &LdapConnection,
    user: &TestUser<'_>,
    common: NewAttributes,
) -> Result<(), LdapRequestError> {
    let control = (NORMAL_ACCOUNT | if user.is_disabled { ACCOUNT_DISABLED } else { 0 }).to_string();
    let specific = single_valued([("sAMAccountName", user.account), ("userAccountControl", &control)]);
    connection
        .add(user.dn.as_str(), [common, specific, logon_attributes(connection, user).await?].concat())
        .await
}

pub(super) async fn primary_group(
    connection: &LdapConnection,
    guid: ObjectGuid,
) -> Result<DistinguishedName, LdapRequestError> {
    let unreadable = || LdapRequestError::Reason(DirectoryErrorKind::NotFound);
    let user = identity::read_entry(connection, guid, &["objectSid"]).await?;
    let (domain, _) = user
        .values("objectSid")
        .first()
        .and_then(|sid| sid.split_last_chunk::<4>())
        .ok_or_else(unreadable)?;
    let sid_filter = filter::with_sid(&[domain, &DOMAIN_USERS_RID.to_le_bytes()].concat());
    let groups =
        connection.search(connection.domain(), Scope::Subtree, &sid_filter, &["objectGUID"], 1).await?;
    groups.first().and_then(|group| DistinguishedName::parse(group.dn()).ok()).ok_or_else(unreadable)
}

/// Denies Everyone resetting the user's password and writing its properties. Deleting the user stays allowed.
pub(super) async fn deny_changes(
    connection: &LdapConnection,
    user: &DistinguishedName,
) -> Result<(), LdapRequestError> {
    let found = connection
        .search_with_controls(
            user.as_str(),
            Scope::Base,
            filter::USER,
            &[security::DESCRIPTOR_ATTR],
            1,
            vec![security::dacl_control()],
        )
        .await?;
    let no_reset = [&DENY_RIGHT_ACE[..], &RESET_PASSWORD_RIGHT.to_bytes_le(), &EVERYONE_SID].concat();
    let changed = found
        .first()
        .and_then(|user| {
            security::with_first_entry(user.values(security::DESCRIPTOR_ATTR).first()?, &no_reset)
        })
        .and_then(|changed| {
            security::with_first_entry(&changed, &[&DENY_WRITE_ACE[..], &EVERYONE_SID].concat())
        });
    let change = AttributeChange::Set(
        security::DESCRIPTOR_ATTR,
        changed.ok_or(LdapRequestError::Reason(DirectoryErrorKind::AccessDenied))?,
    );
    connection.modify(user.as_str(), vec![change], vec![security::dacl_control()]).await
}
