//! Checks and sets passwords by a bind and by Password Modify (RFC 3062). The password policy control says why a server refuses.
//!
//! That operation changes nothing else, so a reset takes several requests. Once the password is set, no failure lets the pool run the
//! request again.

use super::name_tokens;
use super::policies::{PolicyUser, now};
use super::server::StandardServer;
use crate::connection::bind_answer::{BindAnswer, policy_error};
use crate::connection::{AttributeChange, LdapConnection};
use crate::error::LdapRequestError;
use crate::pool::ControllerLease;
use ldap3::exop::PasswordModify;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::ports::{BarredReason, DirectoryErrorKind, PasswordCheck, PasswordRuleError};

/// The errors of the control (draft-behera-ldap-password-policy, 6.2).
const MUST_SUPPLY_OLD_PASSWORD: u8 = 4;
const TOO_SIMPLE: u8 = 5;
const TOO_SHORT: u8 = 6;
const TOO_YOUNG: u8 = 7;
const PASSWORD_IN_HISTORY: u8 = 8;
const TOO_LONG: u8 = 9;

const CONSTRAINT_VIOLATION: u32 = 19;
/// What 389 answers for a user without a password.
const INAPPROPRIATE_AUTHENTICATION: u32 = 48;

/// Binds as the user. The connection comes only with a bind that has succeeded.
pub(super) async fn bind_as_user(
    lease: &ControllerLease<'_>,
    user: &PolicyUser,
    password: &Password,
) -> Result<(PasswordCheck, Option<LdapConnection>), LdapRequestError> {
    let (response, connection) = lease.bind_as(user.entry.dn(), password.expose()).await?;
    let status = user.state.status;
    let is_bound = response.rc == 0;
    let check = match BindAnswer::parse(&response).to_password_check()? {
        _ if status.disabled => PasswordCheck::Barred(BarredReason::Disabled),
        _ if status.expired => PasswordCheck::Barred(BarredReason::Expired),
        // OpenLDAP tells of a lock only with ppolicy_use_lockout.
        PasswordCheck::Wrong if status.locked => PasswordCheck::Barred(BarredReason::Locked),
        _ if response.rc == INAPPROPRIATE_AUTHENTICATION => PasswordCheck::Wrong,
        check => check,
    };
    Ok((check, is_bound.then_some(connection)))
}

/// With the old password, `connection` is the user's own.
async fn set_password(
    connection: &LdapConnection,
    user: &PolicyUser,
    old: Option<&Password>,
    new: &Password,
) -> Result<(), LdapRequestError> {
    let user_id = old.is_none().then(|| user.entry.dn());
    let request =
        PasswordModify { user_id, old_pass: old.map(Password::expose), new_pass: Some(new.expose()) };
    let result = match connection.modify_password(request).await {
        Err(LdapRequestError::Refused(result)) => result,
        outcome => return outcome,
    };
    let is_short = new.expose().chars().count() < user.policy.rules.min_length as usize;
    let rule = match (policy_error(&result), result.rc) {
        // 389 has one error for all its rules on the text of a password.
        (Some(TOO_SIMPLE), _) if is_short => PasswordRuleError::TooShort,
        (Some(TOO_SIMPLE), _) => PasswordRuleError::TooSimple,
        (Some(TOO_SHORT), _) => PasswordRuleError::TooShort,
        (Some(TOO_LONG), _) => PasswordRuleError::TooLong,
        (Some(MUST_SUPPLY_OLD_PASSWORD), _) => {
            return Err(LdapRequestError::Reason(DirectoryErrorKind::OldPasswordRequired));
        }
        (Some(TOO_YOUNG), _) => PasswordRuleError::TooYoung,
        (Some(PASSWORD_IN_HISTORY), _) => PasswordRuleError::UsedBefore,
        (_, CONSTRAINT_VIOLATION) => {
            return Err(LdapRequestError::Reason(DirectoryErrorKind::PasswordPolicy));
        }
        _ => return Err(LdapRequestError::Refused(result)),
    };
    Err(LdapRequestError::Reason(DirectoryErrorKind::PasswordRule(rule)))
}

pub(super) async fn reset(
    server: &dyn StandardServer,
    connection: &LdapConnection,
    user: &PolicyUser,
    new: &Password,
    must_change: bool,
) -> Result<(), LdapRequestError> {
    if user.state.obstacles.refuses_reset {
        return Err(LdapRequestError::Reason(DirectoryErrorKind::AccountDisabled));
    }
    server.ensure_resettable(connection, &user.entry).await?;
    let outcome = set_ignoring_min_age(server, connection, user, new).await;
    name_tokens::explain_refusal(outcome, connection, user, new).await?;
    // With a policy that demands changes, the server may have set the mark itself.
    if !user.policy.enforces_must_change {
        return Ok(());
    }
    let flag_change = if must_change {
        server.set_must_change_flag()
    } else {
        server.clear_must_change_flag(&user.policy, now())
    };
    match connection.modify(user.entry.dn(), vec![flag_change], Vec::new()).await {
        Ok(()) => Ok(()),
        Err(error) => {
            tracing::warn!(
                dn = user.entry.dn(),
                fault = ?error,
                "a password was set, but not whether it must be changed; see passquorum directory check"
            );
            // The password is in force. Reading the state back shows whether the mark is.
            Ok(())
        }
    }
}

/// These servers hold a reset to the minimum age too. A user who has forgotten a young password could not get any new one.
async fn set_ignoring_min_age(
    server: &dyn StandardServer,
    connection: &LdapConnection,
    user: &PolicyUser,
    new: &Password,
) -> Result<(), LdapRequestError> {
    let dn = user.entry.dn();
    let (attribute, exempt) = server.minimum_age_exemption();
    let has_min_age = user.policy.minimum_age.is_some();
    match set_password(connection, user, None, new).await {
        Err(LdapRequestError::Reason(DirectoryErrorKind::PasswordRule(PasswordRuleError::TooYoung))) => {}
        // 389 does not always say which rule it is.
        Err(LdapRequestError::Reason(DirectoryErrorKind::PasswordPolicy)) if has_min_age => {}
        outcome => return outcome,
    }
    connection.modify(dn, vec![AttributeChange::SetAll(attribute, exempt)], Vec::new()).await?;
    let outcome = set_password(connection, user, None, new).await;
    let before = user.entry.values(attribute).into_iter().map(<[u8]>::to_vec).collect();
    if matches!(outcome, Err(LdapRequestError::Reason(_) | LdapRequestError::Refused(_)))
        && let Err(error) =
            connection.modify(dn, vec![AttributeChange::SetAll(attribute, before)], Vec::new()).await
    {
        tracing::warn!(dn, attribute, fault = ?error, "could not restore an attribute after a refused reset");
    }
    outcome
}

pub(super) async fn change(
    server: &dyn StandardServer,
    lease: &ControllerLease<'_>,
    user: &PolicyUser,
    old: &Password,
    new: &Password,
) -> Result<(), LdapRequestError> {
    Err(LdapRequestError::Reason(match bind_as_user(lease, user, old).await? {
        (PasswordCheck::Wrong, _) => DirectoryErrorKind::WrongPassword,
        (PasswordCheck::Barred(BarredReason::Locked), _) => DirectoryErrorKind::AccountLocked,
        (PasswordCheck::Barred(BarredReason::Expired), _) => DirectoryErrorKind::AccountExpired,
        (PasswordCheck::Barred(_), _) => DirectoryErrorKind::AccountDisabled,
        _ if !user.policy.users_may_change => DirectoryErrorKind::CannotChange,
        (_, Some(user_connection)) => {
            let outcome = set_password(&user_connection, user, Some(old), new).await;
            return name_tokens::explain_refusal(outcome, &lease.connection, user, new).await;
        }
        // An expired password is known to be right, but opens no connection.
        (_, None) => return reset(server, &lease.connection, user, new, false).await,
    }))
}
