//! Finds the answer to a bind in the table of answers, for the access account and for users.

use super::{PASSWORD_POLICY_OID, ber};
use crate::error::{self, LdapRequestError};
use ldap3::LdapResult;
use ldap3::controls::Control;
use passquorum_domain::ports::directory_answer::AnswerMeaning;
use passquorum_domain::ports::{BarredReason, DirectoryError, DirectoryErrorKind, PasswordCheck};

const INVALID_CREDENTIALS: u32 = 49;
/// Errors of the password policy control (draft-behera-ldap-password-policy, 6.2).
const PASSWORD_EXPIRED: u8 = 0;
const ACCOUNT_LOCKED: u8 = 1;
pub(super) const CHANGE_AFTER_RESET: u8 = 2;

pub(crate) struct BindAnswer {
    /// An error of the password policy control has the Win32 error of the same meaning.
    pub(crate) code: u32,
    /// `None` for a success, and for a code that the table lacks.
    pub(crate) meaning: Option<AnswerMeaning>,
}

impl BindAnswer {
    pub(crate) fn parse(result: &LdapResult) -> Self {
        let win32 = match (result.rc, policy_error(result)) {
            (0 | INVALID_CREDENTIALS, Some(PASSWORD_EXPIRED)) => Some(0x532),
            (0, Some(CHANGE_AFTER_RESET)) => Some(0x773),
            (1.., Some(ACCOUNT_LOCKED)) => Some(0x775),
            (INVALID_CREDENTIALS, _) => data_code(&result.text),
            _ => None,
        };
        match win32 {
            Some(code) => Self { code, meaning: AnswerMeaning::from_win32(code) },
            None => Self { code: result.rc, meaning: AnswerMeaning::from_code(result.rc) },
        }
    }

    /// For a refusal of the access account. An unknown one is no verdict on the account, so it pauses no binds.
    pub(crate) fn to_error(&self, dc: &str, operation: &'static str) -> DirectoryError {
        let reason = match self.meaning {
            None | Some(AnswerMeaning::ServerTrouble) => DirectoryErrorKind::Unreachable,
            Some(_) => DirectoryErrorKind::BindRefused,
        };
        DirectoryError { ad_code: Some(self.code), ..error::from_kind(dc, operation, reason) }
    }

    /// For a user. An unknown refusal may have counted, so the guess goes to no other controller.
    pub(crate) fn to_password_check(&self) -> Result<PasswordCheck, LdapRequestError> {
        Ok(match self.meaning {
            None if self.code == 0 => PasswordCheck::Right,
            Some(AnswerMeaning::WrongPassword) => PasswordCheck::Wrong,
            Some(AnswerMeaning::MustChange) => PasswordCheck::RightButMustChange,
            Some(AnswerMeaning::Locked) => PasswordCheck::Barred(BarredReason::Locked),
            Some(AnswerMeaning::Disabled) => PasswordCheck::Barred(BarredReason::Disabled),
            Some(AnswerMeaning::Expired) => PasswordCheck::Barred(BarredReason::Expired),
            None | Some(AnswerMeaning::LogonLimit | AnswerMeaning::Restricted) => {
                tracing::info!("the directory refused a user's bind with code {:#x}", self.code);
                PasswordCheck::Barred(BarredReason::Restricted)
            }
            Some(AnswerMeaning::ServerTrouble) => return Err(LdapRequestError::ServerTrouble(self.code)),
        })
    }
}

pub(crate) fn policy_error(result: &LdapResult) -> Option<u8> {
    let control = result.ctrls.iter().find(|Control(_, control)| control.ctype == PASSWORD_POLICY_OID)?;
    ber::parse_policy_error(control.1.val.as_deref()?)
}

/// The `data 52e` in Active Directory's message.
fn data_code(message: &str) -> Option<u32> {
    let (_, rest) = message.split_once("data ")?;
    let digits = rest.split(|c: char| !c.is_ascii_hexdigit()).next()?;
    u32::from_str_radix(digits, 16).ok().filter(|code| *code != 0)
}
