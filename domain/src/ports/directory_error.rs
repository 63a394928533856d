//! Why the directory refused a request or did not answer, and whether the request may be repeated.

use super::directory_answer::{AnswerMeaning, CHECK_ACCOUNT, CHECK_SERVER, DirectoryAnswer};
use crate::directory::DirectoryKind;
use crate::types::error_code::ErrorCode;
use crate::types::tls_failure::TlsFailure;
use serde::{Deserialize, Serialize};

/// Whether a failed directory call may be tried again.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum RetrySafety {
    /// The request did not reach a domain controller; another try is safe.
    Safe,
    /// It was refused; the same request will be refused again.
    Pointless,
    /// It was sent and no answer came: it may have happened.
    Unknown,
}

/// A directory call that failed.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{operation} on {dc}: {}", self.explanation())]
pub struct DirectoryError {
    /// The domain controller, if one was chosen.
    pub dc: String,
    /// The operation, such as `reset password`.
    pub operation: &'static str,
    pub reason: DirectoryErrorKind,
    /// The directory's own code: the Win32 error of the message (`0x52D`), or the LDAP result code.
    pub ad_code: Option<u32>,
    /// Whether to try again.
    pub retry: RetrySafety,
}

impl DirectoryError {
    /// The reason, and why the directory refused the service account if it did.
    #[must_use]
    pub fn explanation(&self) -> String {
        match self.answer() {
            Some(answer) if self.is_server_trouble() => answer.cause.to_owned(),
            Some(answer) => format!("{}: {}", self.reason, answer.cause),
            None if self.is_server_trouble() => "it cannot serve requests at the moment".to_owned(),
            None => self.reason.to_string(),
        }
    }

    #[must_use]
    pub fn remedy(&self) -> &'static str {
        match self.answer() {
            Some(answer) => answer.remedy,
            None if self.is_server_trouble() => CHECK_SERVER,
            None => self.reason.remedy(),
        }
    }

    /// Whether a refused bind may count towards a lockout. A refusal for the account's state does not.
    #[must_use]
    pub fn may_lock_account(&self) -> bool {
        self.answer().is_none_or(|answer| answer.meaning == AnswerMeaning::WrongPassword)
    }

    /// Whether the server has answered that it cannot serve now.
    #[must_use]
    pub fn is_server_trouble(&self) -> bool {
        self.reason == DirectoryErrorKind::Unreachable && self.ad_code.is_some()
    }

    fn answer(&self) -> Option<&'static DirectoryAnswer> {
        DirectoryAnswer::find(self.ad_code?).filter(|answer| match answer.meaning {
            AnswerMeaning::ServerTrouble => self.is_server_trouble(),
            _ => self.reason == DirectoryErrorKind::BindRefused,
        })
    }
}

/// Why a directory call failed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum DirectoryErrorKind {
    /// No connection, or it broke. With a code, the server has reported trouble of its own.
    #[error("it cannot be reached")]
    Unreachable,
    #[error("{0}")]
    Tls(TlsFailure),
    /// It accepts no changes, and has changed nothing.
    #[error("it is read-only")]
    ReadOnly,
    /// [`DirectoryError::explanation`] adds the directory's reason.
    #[error("it does not accept the access account")]
    BindRefused,
    /// The service account lacks the right (LDAP 50).
    #[error("the access account may not do that")]
    AccessDenied,
    /// The password does not meet the domain's rules (0x52D): length, complexity or history.
    #[error("the password does not meet the domain's rules")]
    PasswordPolicy,
    /// The old password is wrong (0x56).
    #[error("the old password is wrong")]
    WrongPassword,
    /// The user's account is locked (775).
    #[error("the account is locked")]
    AccountLocked,
    /// The user's account is disabled (533).
    #[error("the account is disabled")]
    AccountDisabled,
    /// The user's account has expired (701).
    #[error("the account has expired")]
    AccountExpired,
    /// The domain never forces this account to change its password (MS-SAMR 3.1.5.14.4).
    #[error(
        "the domain demands no change of this password: it never expires, or the account needs a smart card"
    )]
    NeverDemanded,
    /// The account has *User cannot change password*. A demanded change would shut its user out.
    #[error("the account may not change its password (User cannot change password)")]
    CannotChange,
    /// The object is not there any more.
    #[error("the object does not exist")]
    NotFound,
    /// More than one user has this name.
    #[error("more than one user has this name")]
    Ambiguous,
    /// The value in the attribute changed meanwhile (compare-and-swap failed).
    #[error("the attribute was changed meanwhile")]
    Changed,
    /// The attribute holds a value that this product did not write; it is never overwritten.
    #[error("the attribute holds a value that does not belong to this realm")]
    ForeignValue,
    /// The value is larger than the attribute allows.
    #[error("the value is too large for the attribute")]
    TooLarge,
    /// Anything else; the code says what.
    #[error("it refused the request")]
    Refused,
    /// It was sent and no answer came.
    #[error("no answer came; it may have happened")]
    NoResponse,
    /// Only a check of the connection reports this.
    #[error("it has no object with the name of the search base, so no user can be found")]
    NoSuchBase,
    /// As [`Self::PasswordPolicy`], from a server that says which rule it is.
    #[error("the directory refuses the password: {0}")]
    PasswordRule(PasswordRuleError),
    #[error("it limits how many entries the access account may list")]
    SizeLimit,
    /// Its root entry shows another kind than the connection has.
    #[error("it is {0}, and the connection is of another kind")]
    KindMismatch(DirectoryKind),
    #[error("it refuses StartTLS, so no password was sent")]
    NoStartTls,
    #[error("a test copy of the realm may not do that")]
    TestCopy,
    #[error("this node cannot decrypt the access account's password")]
    PasswordSealed,
    #[error("it does not show its root entry (root DSE)")]
    RootDseHidden,
    #[error("the user's password policy refuses a new password without the old one (pwdSafeModify)")]
    OldPasswordRequired,
    #[error("the entry's object classes do not allow an attribute, or require another")]
    ObjectClassViolation,
}

/// A rule of the directory that a new password breaks.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum PasswordRuleError {
    #[error("it is too short")]
    TooShort,
    #[error("it is too simple")]
    TooSimple,
    #[error("the present one is too young")]
    TooYoung,
    #[error("it was used before")]
    UsedBefore,
    #[error("it is too long")]
    TooLong,
    #[error("it has {0} characters in a row from the user's names, department or email address")]
    NameToken(u32),
}

impl DirectoryErrorKind {
    /// Whether the new password breaks a rule, so that another one may be accepted.
    #[must_use]
    pub fn is_password_rejected(self) -> bool {
        matches!(self, Self::PasswordPolicy | Self::PasswordRule(_))
    }

    /// Whether the connection lacks a client certificate that the server accepts.
    #[must_use]
    pub fn needs_client_certificate(self) -> bool {
        matches!(
            self,
            Self::Tls(
                TlsFailure::ClientCertificate
                    | TlsFailure::ClientCertificateFile(_)
                    | TlsFailure::ClosedAfterCertificateRequest
            )
        )
    }

    /// Whether the controller's certificate was rejected.
    #[must_use]
    pub fn is_untrusted(self) -> bool {
        matches!(self, Self::Tls(failure) if failure.is_untrusted())
    }

    #[must_use]
    pub fn code(self) -> ErrorCode {
        match self {
            Self::Unreachable
            | Self::Tls(_)
            | Self::PasswordSealed
            | Self::ReadOnly
            | Self::KindMismatch(_)
            | Self::NoStartTls
            | Self::RootDseHidden
            | Self::BindRefused => ErrorCode::DirectoryUnreachable,
            Self::PasswordPolicy | Self::PasswordRule(_) => ErrorCode::PasswordPolicy,
            Self::WrongPassword => ErrorCode::WrongCredentials,
            Self::NoResponse => ErrorCode::UnknownOutcome,
            Self::NotFound => ErrorCode::NotFound,
            Self::CannotChange => ErrorCode::Forbidden,
            Self::TestCopy => ErrorCode::TestCopy,
            Self::ForeignValue => ErrorCode::ForeignValue,
            _ => ErrorCode::DirectoryRefused,
        }
    }

    /// Advice for the administrator. It is more specific than the error code's if that code has several causes.
    #[must_use]
    pub fn remedy(self) -> &'static str {
        match self {
            Self::BindRefused => CHECK_ACCOUNT,
            Self::Tls(failure) => failure.remedy(),
            Self::PasswordSealed => {
                "If passquorum status shows that the node has the realm's keys, enter the password again: passquorum \
                 directory set-account --domain ALIAS."
            }
            Self::NoSuchBase => {
                "Correct the search base of the connection, such as DC=corp,DC=example, and let the service account read it. \
                 On OpenLDAP, run the script of passquorum directory delegate on every server."
            }
            Self::SizeLimit => {
                "Run the script of passquorum directory delegate, which lifts the limit for the service account."
            }
            Self::KindMismatch(_) => {
                "Correct the kind of the connection: passquorum connection set --kind KIND."
            }
            Self::NoStartTls => "Give the server a certificate, or use ldaps://host.",
            Self::ReadOnly => "Name a writable controller: passquorum connection set.",
            Self::RootDseHidden => {
                "Let the service account read that entry. The set-up reads it anonymously: if the server forbids that, \
                 use passquorum connection set --kind KIND."
            }
            Self::OldPasswordRequired => "Turn off pwdSafeModify in the user's password policy.",
            Self::ObjectClassViolation => {
                "Give the user an object class that allows the profile attribute, or choose another attribute."
            }
            reason => reason.code().remedy(),
        }
    }
}
