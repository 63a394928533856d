//! Checks, resets and changes passwords, unlocks and enables accounts, and requires a change at the next logon.
//!
//! `unicodePwd` accepts the password in quotes, in UTF-16LE, over an encrypted connection only (MS-ADTS 3.1.1.3.1.5).
//! Replacing the value is a reset. Deleting the old and adding the new value in one modification is a change.

use super::password_rules;
use super::security::{self, AccessDecision, CONTROL_ACCESS, SecurityDescriptor};
use super::state::{ACCOUNT_DISABLED, NEVER_EXPIRES_FLAGS};
use crate::connection::bind_answer::BindAnswer;
use crate::connection::{AttributeChange, LdapConnection, LdapEntry, POLICY_HINTS_OID, guid_dn};
use crate::error::LdapRequestError;
use crate::pool::ControllerLease;
use crate::users::dialect::{LdapDialect, ResponseOrigin};
use crate::users::{find, identity};
use futures::future::{join, ready};

use ldap3::controls::RawControl;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::directory::ObjectGuid;
use passquorum_domain::ports::directory_answer::AnswerMeaning;
use passquorum_domain::ports::{DirectoryErrorKind, PasswordCheck, PasswordOwner, ResetOptions};
use uuid::{Uuid, uuid};

const ACCOUNT_CONTROL_ATTR: &str = "userAccountControl";

/// User-Change-Password.
pub(crate) const CHANGE_PASSWORD_RIGHT: Uuid = uuid!("ab721a53-1e2f-11d0-9819-00aa0040529b");
/// Everyone, Principal Self and Authenticated Users (MS-DTYP 2.4.2.4).
pub(super) const ANY_USER_SIDS: [[u8; 12]; 3] = [
    [1, 1, 0, 0, 0, 0, 0, 1, 0, 0, 0, 0],
    [1, 1, 0, 0, 0, 0, 0, 5, 10, 0, 0, 0],
    [1, 1, 0, 0, 0, 0, 0, 5, 11, 0, 0, 0],
];

/// `SEQUENCE { INTEGER 1 }`: the reset must obey the history and the minimum age too.
const POLICY_HINTS_ENFORCE: [u8; 5] = [0x30, 0x03, 0x02, 0x01, 0x01];

/// Checks a password by a bind as the user, with the present DN of the user's object.
///
/// For an hour after a reset or a change, a controller may also accept the former password
/// (`OldPasswordAllowedPeriod`). So a right password is not always the latest one.
pub(crate) async fn check(
    lease: &ControllerLease<'_>,
    guid: ObjectGuid,
    password: &Password,
) -> Result<PasswordCheck, LdapRequestError> {
    let entry = identity::read_entry(&lease.connection, guid, &["objectGUID"]).await?;
    let (response, _) = lease.bind_as(entry.dn(), password.expose()).await?;
    let answer = BindAnswer::parse(&response);
    if answer.meaning == Some(AnswerMeaning::LogonLimit)
        && lease.proves_password(entry.dn(), answer.code).await
    {
        return Ok(PasswordCheck::RightButRestricted);
    }
    answer.to_password_check()
}

pub(crate) async fn reset(
    connection: &LdapConnection,
    guid: ObjectGuid,
    new: &Password,
    options: ResetOptions,
) -> Result<(), LdapRequestError> {
    let mut controls = Vec::new();
    if connection.offers_policy_hints() && obeys_history(connection, guid, options).await? {
        let value = Some(POLICY_HINTS_ENFORCE.to_vec());
        controls.push(RawControl { ctype: POLICY_HINTS_OID.to_owned(), crit: true, val: value });
    }
    replace(connection, guid, new, options, controls).await
}

/// Sets a new password together with the options, in one modification, so that all of it happens or nothing.
pub(crate) async fn replace(
    connection: &LdapConnection,
    guid: ObjectGuid,
    new: &Password,
    options: ResetOptions,
    controls: Vec<RawControl>,
) -> Result<(), LdapRequestError> {
    let mut changes = vec![AttributeChange::Set("unicodePwd", encode_unicode_pwd(new))];
    if options.unlock {
        changes.push(clear_lockout_time());
    }
    if options.must_change {
        changes.push(clear_pwd_last_set());
    }
    connection.modify(&guid_dn(guid), changes, controls).await
}

/// Whether a reset must obey the password history. The control for this also enforces the minimum age (KB2386717): a
/// user who changed the password today and forgot it could not get any new one. So young passwords are reset without
/// the control. So are temporary ones: at the next logon the user chooses a new password under all rules.
async fn obeys_history(
    connection: &LdapConnection,
    guid: ObjectGuid,
    options: ResetOptions,
) -> Result<bool, LdapRequestError> {
    Ok(!options.must_change && !password_rules::is_below_min_age(connection, guid).await?)
}

/// Changes the password. The controller checks the old password and every rule.
pub(crate) async fn change(
    connection: &LdapConnection,
    guid: ObjectGuid,
    old: &Password,
    new: &Password,
) -> Result<(), LdapRequestError> {
    let changes = vec![
        AttributeChange::Delete("unicodePwd", encode_unicode_pwd(old)),
        AttributeChange::Add("unicodePwd", encode_unicode_pwd(new)),
    ];
    connection.modify(&guid_dn(guid), changes, Vec::new()).await
}

pub(crate) async fn unlock(connection: &LdapConnection, guid: ObjectGuid) -> Result<(), LdapRequestError> {
    connection.modify(&guid_dn(guid), vec![clear_lockout_time()], Vec::new()).await
}

/// Enables a disabled account. The value is replaced, as Windows' own tools do. A compare-and-swap would be safer, but
/// no document says that a controller accepts one for this attribute. So the value is read right before.
pub(crate) async fn enable(connection: &LdapConnection, guid: ObjectGuid) -> Result<(), LdapRequestError> {
    let bits = read_account_control(connection, guid).await?;
    if bits & ACCOUNT_DISABLED == 0 {
        return Ok(());
    }
    let enabled =
        AttributeChange::Set(ACCOUNT_CONTROL_ATTR, (bits & !ACCOUNT_DISABLED).to_string().into_bytes());
    connection.modify(&guid_dn(guid), vec![enabled], Vec::new()).await
}

/// Requires a password change at the next logon. Fails for accounts from which the domain never requires one, and
/// for those that could not make it.
pub(crate) async fn set_must_change(
    connection: &LdapConnection,
    guid: ObjectGuid,
) -> Result<(), LdapRequestError> {
    if read_account_control(connection, guid).await? & NEVER_EXPIRES_FLAGS != 0 {
        return Err(LdapRequestError::Reason(DirectoryErrorKind::NeverDemanded));
    }
    require_change(connection, guid).await
}

pub(crate) async fn require_change(
    connection: &LdapConnection,
    guid: ObjectGuid,
) -> Result<(), LdapRequestError> {
    if !may_change(connection, guid).await? {
        return Err(LdapRequestError::Reason(DirectoryErrorKind::CannotChange));
    }
    connection.modify(&guid_dn(guid), vec![clear_pwd_last_set()], Vec::new()).await
}

/// False if the account has *User cannot change password*. That box is no flag: it denies the extended right to the user. True if
/// the access account may not read the user's rights.
pub(crate) async fn may_change(
    connection: &LdapConnection,
    guid: ObjectGuid,
) -> Result<bool, LdapRequestError> {
    Ok(has_right_to_change(&identity::read_entry(connection, guid, &[security::DESCRIPTOR_ATTR]).await?))
}

fn has_right_to_change(user: &LdapEntry) -> bool {
    let descriptor =
        user.values(security::DESCRIPTOR_ATTR).first().and_then(|bytes| SecurityDescriptor::parse(bytes));
    let token = ANY_USER_SIDS.map(|sid| sid.to_vec()).into();
    descriptor.is_none_or(|rights| {
        rights.check_access(&token, CONTROL_ACCESS, &[CHANGE_PASSWORD_RIGHT]) != AccessDecision::Denied
    })
}

/// Sends the search for the user together with that for the domain's rules, so that both wait only once.
pub(crate) async fn read_owner(
    dialect: &dyn LdapDialect,
    connection: &LdapConnection,
    origin: ResponseOrigin<'_>,
    guid: ObjectGuid,
) -> Result<PasswordOwner, LdapRequestError> {
    let attributes = [
        find::record_attributes(dialect).as_slice(),
        &[security::DESCRIPTOR_ATTR, password_rules::RESULTANT_PSO],
    ]
    .concat();
    let user = identity::read_entry(connection, guid, &attributes);
    let (user, domain_rules) = join(user, password_rules::read_for_domain(connection)).await;
    let user = user?;
    Ok(PasswordOwner {
        record: find::load_record(dialect, connection, origin, &user).await?,
        may_change: has_right_to_change(&user),
        rules: password_rules::read_for_user(connection, &user, ready(domain_rules)).await?,
    })
}

async fn read_account_control(
    connection: &LdapConnection,
    guid: ObjectGuid,
) -> Result<i64, LdapRequestError> {
    let entry = identity::read_entry(connection, guid, &[ACCOUNT_CONTROL_ATTR]).await?;
    entry.number(ACCOUNT_CONTROL_ATTR).ok_or(LdapRequestError::Reason(DirectoryErrorKind::AccessDenied))
}

fn clear_lockout_time() -> AttributeChange<'static> {
    AttributeChange::Set("lockoutTime", b"0".to_vec())
}

fn clear_pwd_last_set() -> AttributeChange<'static> {
    AttributeChange::Set("pwdLastSet", b"0".to_vec())
}

pub(crate) fn encode_unicode_pwd(password: &Password) -> Vec<u8> {
    let quote = std::iter::once(u16::from(b'"'));
    quote.clone().chain(password.expose().encode_utf16()).chain(quote).flat_map(u16::to_le_bytes).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_password_is_quoted_utf_16_little_endian() {
        let password = Password::parse("né\"🔑".to_owned()).unwrap();
        let expected = [0x22, 0, 0x6e, 0, 0xe9, 0, 0x22, 0, 0x3d, 0xd8, 0x11, 0xdd, 0x22, 0];
        assert_eq!(encode_unicode_pwd(&password), expected);
    }
}
