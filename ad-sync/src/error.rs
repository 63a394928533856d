//! Translates the answers of a domain controller into `DirectoryErrorKind`, code and retry class. The input is the LDAP
//! result code (RFC 4511, appendix A) and the Win32 error (MS-ERREF 2.2) with which Active Directory begins its
//! message.

use ldap3::LdapResult;
use passquorum_domain::ports::directory_answer::AnswerMeaning;
use passquorum_domain::ports::{DirectoryError, DirectoryErrorKind, RetrySafety};

/// Why a request on one connection failed.
#[derive(Debug)]
pub(crate) enum LdapRequestError {
    /// No answer came, and the request cannot have changed anything. The caller may try another controller.
    NotDone,
    /// No answer came to a request that changes something, so the change may have happened.
    NoResponse,
    /// The controller refused the request.
    Refused(LdapResult),
    /// The controller answered a user's bind with trouble of its own, which has this code.
    ServerTrouble(u32),
    /// This program refused the request, for this reason.
    Reason(DirectoryErrorKind),
}

/// The LDAP result codes that this module distinguishes.
mod ldap_code {
    pub(super) const ADMIN_LIMIT_EXCEEDED: u32 = 11;
    pub(super) const NO_SUCH_ATTRIBUTE: u32 = 16;
    pub(super) const ATTRIBUTE_OR_VALUE_EXISTS: u32 = 20;
    pub(super) const NO_SUCH_OBJECT: u32 = 32;
    pub(super) const INSUFFICIENT_ACCESS_RIGHTS: u32 = 50;
    pub(super) const BUSY: u32 = 51;
    pub(super) const UNAVAILABLE: u32 = 52;
    pub(super) const UNWILLING_TO_PERFORM: u32 = 53;
    pub(super) const OBJECT_CLASS_VIOLATION: u32 = 65;
}

/// The error for a reason that this program or the network gave.
pub(crate) fn from_kind(dc: &str, operation: &'static str, reason: DirectoryErrorKind) -> DirectoryError {
    let retry = match reason {
        DirectoryErrorKind::Unreachable
        | DirectoryErrorKind::NoStartTls
        | DirectoryErrorKind::RootDseHidden
        | DirectoryErrorKind::KindMismatch(_)
        | DirectoryErrorKind::ReadOnly => RetrySafety::Safe,
        DirectoryErrorKind::Tls(failure) if !failure.is_untrusted() => RetrySafety::Safe,
        DirectoryErrorKind::NoResponse => RetrySafety::Unknown,
        _ => RetrySafety::Pointless,
    };
    DirectoryError { dc: dc.to_owned(), operation, reason, ad_code: None, retry }
}

/// The error for a failed request.
pub(crate) fn from_request_error(
    dc: &str,
    operation: &'static str,
    error: LdapRequestError,
) -> DirectoryError {
    match error {
        LdapRequestError::Refused(result) => from_ldap_result(dc, operation, &result),
        LdapRequestError::ServerTrouble(code) => DirectoryError {
            ad_code: Some(code),
            ..from_kind(dc, operation, DirectoryErrorKind::Unreachable)
        },
        LdapRequestError::Reason(reason) => from_kind(dc, operation, reason),
        LdapRequestError::NoResponse => from_kind(dc, operation, DirectoryErrorKind::NoResponse),
        LdapRequestError::NotDone => from_kind(dc, operation, DirectoryErrorKind::Unreachable),
    }
}

/// The error for a controller's refusal.
pub(crate) fn from_ldap_result(dc: &str, operation: &'static str, result: &LdapResult) -> DirectoryError {
    let win32 = win32_code(&result.text);
    let ad_code = Some(win32.unwrap_or(result.rc));
    DirectoryError { ad_code, ..from_kind(dc, operation, classify_refusal(result.rc, win32)) }
}

/// The server's own words, cut to a length that fits a line.
pub(crate) fn diagnostic(result: &LdapResult) -> String {
    let text: String = result.text.chars().filter(|c| !c.is_control()).take(250).collect();
    format!("LDAP result {} {text}", result.rc).trim_end().to_owned()
}

/// The error for a refused change. Only the text tells a read-only server from one that is unwilling for another reason.
pub(crate) fn from_refused_write(result: LdapResult) -> LdapRequestError {
    // An OpenLDAP consumer, OpenLDAP with olcReadOnly, and 389 with nsslapd-readonly.
    let texts = ["shadow context", "operation restricted", "database is read-only", "server is read-only"];
    let message = result.text.to_ascii_lowercase();
    if result.rc == ldap_code::UNWILLING_TO_PERFORM && texts.iter().any(|text| message.contains(text)) {
        LdapRequestError::Reason(DirectoryErrorKind::ReadOnly)
    } else {
        LdapRequestError::Refused(result)
    }
}

/// What an LDAP result code means, with the Win32 error of its text.
#[must_use]
pub fn classify_refusal(ldap: u32, win32: Option<u32>) -> DirectoryErrorKind {
    let meaning = match win32 {
        Some(code) if !matches!(ldap, ldap_code::BUSY | ldap_code::UNAVAILABLE) => {
            AnswerMeaning::from_win32(code)
        }
        // An LDAP result code speaks of the account only in the answer to a bind.
        _ => AnswerMeaning::from_code(ldap).filter(|meaning| *meaning == AnswerMeaning::ServerTrouble),
    };
    match meaning {
        Some(AnswerMeaning::ServerTrouble) => DirectoryErrorKind::Unreachable,
        Some(AnswerMeaning::Locked) => DirectoryErrorKind::AccountLocked,
        Some(AnswerMeaning::Disabled) => DirectoryErrorKind::AccountDisabled,
        Some(AnswerMeaning::Expired) => DirectoryErrorKind::AccountExpired,
        _ => classify_request_fault(ldap, win32),
    }
}

/// What is wrong with the request itself.
fn classify_request_fault(ldap: u32, win32: Option<u32>) -> DirectoryErrorKind {
    match (ldap, win32) {
        // A password filter may answer with ERROR_ILL_FORMED_PASSWORD.
        (_, Some(0x52C | 0x52D)) => DirectoryErrorKind::PasswordPolicy,
        (_, Some(0x56)) => DirectoryErrorKind::WrongPassword,
        // ERROR_DS_RANGE_CONSTRAINT
        (_, Some(0x2082)) | (ldap_code::ADMIN_LIMIT_EXCEEDED, _) => DirectoryErrorKind::TooLarge,
        // ERROR_DS_SINGLE_VALUE_CONSTRAINT: another writer has set a value first.
        (_, Some(0x2081)) | (ldap_code::NO_SUCH_ATTRIBUTE | ldap_code::ATTRIBUTE_OR_VALUE_EXISTS, _) => {
            DirectoryErrorKind::Changed
        }
        (ldap_code::INSUFFICIENT_ACCESS_RIGHTS, _) => DirectoryErrorKind::AccessDenied,
        (ldap_code::NO_SUCH_OBJECT, _) => DirectoryErrorKind::NotFound,
        (ldap_code::OBJECT_CLASS_VIOLATION, None) => DirectoryErrorKind::ObjectClassViolation,
        _ => DirectoryErrorKind::Refused,
    }
}

/// The eight hexadecimal digits with which Active Directory begins its messages.
fn win32_code(message: &str) -> Option<u32> {
    let digits = message.get(..8)?;
    let ends = !message.get(8..9).is_some_and(|next| next.starts_with(|c: char| c.is_ascii_alphanumeric()));
    if ends && digits.bytes().all(|byte| byte.is_ascii_hexdigit()) {
        u32::from_str_radix(digits, 16).ok()
    } else {
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_domain::types::tls_failure::TlsFailure;
    use proptest::prelude::*;

    fn answer(rc: u32, text: &str) -> LdapResult {
        LdapResult { rc, matched: String::new(), text: text.to_owned(), refs: Vec::new(), ctrls: Vec::new() }
    }

    #[test]
    fn every_known_answer_has_its_reason_and_code() {
        let table = [
            // Active Directory and Samba use different LDAP codes for the same failure, so the Win32 error decides.
            (
                53,
                "0000052D: SvcErr: DSID-031A12D2, problem 5003 (WILL_NOT_PERFORM), data 0",
                "PasswordPolicy",
                0x52D,
            ),
            (
                19,
                "0000052D: Constraint violation - check_password_restrictions: the password is too short",
                "PasswordPolicy",
                0x52D,
            ),
            (53, "0000052C: SvcErr: DSID-031A12D2, problem 5003", "PasswordPolicy", 0x52C),
            (19, "00000056: AtrErr: DSID-03191083, #1: 0: 00000056", "WrongPassword", 0x56),
            (19, "00000775: AtrErr: DSID-0, #1", "AccountLocked", 0x775),
            (
                50,
                "00002098: SecErr: DSID-03150F94, problem 4003 (INSUFF_ACCESS_RIGHTS), data 0",
                "AccessDenied",
                0x2098,
            ),
            (50, "", "AccessDenied", 50),
            (32, "0000208D: NameErr: DSID-0310028B, problem 2001 (NO_OBJECT), data 0", "NotFound", 0x208D),
            (16, "00002085: AtrErr: DSID-03190F80, #1:", "Changed", 0x2085),
            (20, "00002083: AtrErr: DSID-031519D8, #1:", "Changed", 0x2083),
            (19, "00002081: AtrErr: DSID-031519D8, #1:", "Changed", 0x2081),
            (19, "00002082: AtrErr: DSID-03191041, #1:", "TooLarge", 0x2082),
            (11, "00002024: SvcErr", "TooLarge", 0x2024),
            (53, "unwilling", "Refused", 53),
            (65, "attribute 'carLicense' not allowed", "ObjectClassViolation", 65),
        ];
        for (rc, text, reason, code) in table {
            let error = from_ldap_result("dc1", "reset password", &answer(rc, text));
            assert_eq!(format!("{:?}", error.reason), reason, "{rc} {text}");
            assert_eq!(error.ad_code, Some(code), "{rc} {text}");
            assert_eq!(error.retry, RetrySafety::Pointless);
        }
        assert_eq!(from_ldap_result("dc1", "find", &answer(51, "")).retry, RetrySafety::Safe);
    }

    #[test]
    fn a_request_that_was_not_sent_is_safe_to_retry_and_one_without_an_answer_is_not() {
        assert_eq!(from_kind("", "find", DirectoryErrorKind::Unreachable).retry, RetrySafety::Safe);
        assert_eq!(from_kind("", "find", DirectoryErrorKind::ReadOnly).retry, RetrySafety::Safe);
        assert_eq!(from_kind("", "find", DirectoryErrorKind::NoResponse).retry, RetrySafety::Unknown);
        assert_eq!(
            from_kind("", "find", DirectoryErrorKind::Tls(TlsFailure::UnknownCa)).retry,
            RetrySafety::Pointless
        );
    }

    #[test]
    fn only_the_text_shows_that_an_unwilling_server_is_read_only() {
        for (rc, text, retry) in [
            (53, "shadow context; no update referral", RetrySafety::Safe),
            (53, "operation restricted", RetrySafety::Safe),
            (53, "Server is read-only", RetrySafety::Safe),
            (53, "unwilling to verify old password", RetrySafety::Pointless),
            (53, "0000052D: SvcErr", RetrySafety::Pointless),
            (50, "operation restricted", RetrySafety::Pointless),
        ] {
            let error = from_request_error("dc1", "reset", from_refused_write(answer(rc, text)));
            assert_eq!(error.retry, retry, "{rc} {text}");
        }
    }

    proptest! {
        #[test]
        fn any_message_is_read_without_a_panic(rc in any::<u32>(), text in any::<String>()) {
            from_ldap_result("dc", "find", &answer(rc, &text));
        }
    }
}
