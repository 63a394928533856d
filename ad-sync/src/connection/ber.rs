//! Reads the few values in BER that the LDAP library does not read for us.

use x509_parser::asn1_rs::{Any, FromDer as _};

pub(super) const INTEGER: u8 = 0x02;
pub(super) const OCTET_STRING: u8 = 0x04;
const ENUMERATED: u8 = 0x0a;
pub(super) const SEQUENCE: u8 = 0x30;
const EXTENDED_RESPONSE: u8 = 0x78;
const POLICY_WARNING: u8 = 0xa0;
const POLICY_ERROR: u8 = 0x81;

/// Whether a message is the successful answer to the extended request with id 1.
pub(crate) fn is_start_tls_success(message: &[u8]) -> bool {
    let code = || {
        let (id, rest) = split_element(split_element(message, SEQUENCE)?.0, INTEGER)?;
        Some((id, split_element(split_element(rest, EXTENDED_RESPONSE)?.0, ENUMERATED)?.0))
    };
    matches!(code(), Some(([1], [0])))
}

/// The error in the value of a password policy control: `SEQUENCE { [0] warning OPTIONAL, [1] ENUMERATED OPTIONAL }`.
pub(crate) fn parse_policy_error(value: &[u8]) -> Option<u8> {
    let (inner, _) = split_element(value, SEQUENCE)?;
    let rest = split_element(inner, POLICY_WARNING).map_or(inner, |(_, rest)| rest);
    match split_element(rest, POLICY_ERROR)?.0 {
        [code] => Some(*code),
        _ => None,
    }
}

/// The content of an element with this tag, and the bytes after it.
pub(super) fn split_element(bytes: &[u8], tag: u8) -> Option<(&[u8], &[u8])> {
    let (rest, element) = Any::from_der(bytes).ok()?;
    bytes.starts_with(&[tag]).then_some((element.data, rest))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_success_for_the_request_starts_tls() {
        let answer = |id, code| [0x30, 12, 2, 1, id, 0x78, 7, 10, 1, code, 4, 0, 4, 0];
        assert_eq!(
            [(1, 0), (1, 2), (0, 0)].map(|(id, code)| is_start_tls_success(&answer(id, code))),
            [true, false, false]
        );
        assert!(!is_start_tls_success(&answer(1, 0)[..9]));
    }

    #[test]
    fn the_error_of_a_policy_is_read_in_both_servers_notations_and_behind_a_warning() {
        assert_eq!(parse_policy_error(&[0x30, 3, 0x81, 1, 6]), Some(6));
        assert_eq!(parse_policy_error(&[0x30, 0x84, 0, 0, 0, 3, 0x81, 1, 5]), Some(5));
        assert_eq!(parse_policy_error(&[0x30, 8, 0xa0, 3, 0x80, 1, 9, 0x81, 1, 2]), Some(2));
        assert_eq!(parse_policy_error(&[0x30, 5, 0xa0, 3, 0x81, 1, 9]), None, "these are grace logins");
    }
}
