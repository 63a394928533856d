//! Reads the cookie of a paged results control (RFC 2696): `SEQUENCE { INTEGER size, OCTET STRING cookie }` in BER.
//!
//! The library's own parser panics on malformed values.

use super::ber::{INTEGER, OCTET_STRING, SEQUENCE, split_element};

/// The cookie, or `None` when the value is malformed.
pub(crate) fn parse_cookie(value: &[u8]) -> Option<&[u8]> {
    let (inner, rest) = split_element(value, SEQUENCE)?;
    let (_, inner) = split_element(inner, INTEGER)?;
    let (cookie, end) = split_element(inner, OCTET_STRING)?;
    (rest.is_empty() && end.is_empty()).then_some(cookie)
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn the_cookie_is_found_in_short_and_long_forms() {
        assert_eq!(parse_cookie(&[0x30, 5, 2, 1, 0, 4, 0]), Some(&[][..]));
        assert_eq!(parse_cookie(&[0x30, 7, 2, 1, 0, 4, 2, 8, 9]), Some(&[8, 9][..]));
        assert_eq!(parse_cookie(&[0x30, 0x84, 0, 0, 0, 9, 2, 1, 0, 4, 0x82, 0, 2, 8, 9]), Some(&[8, 9][..]));
    }

    #[test]
    fn truncated_or_overlong_paging_cookie_is_rejected() {
        let whole = [0x30, 7, 2, 1, 0, 4, 2, 8, 9];
        for length in 0..whole.len() {
            assert_eq!(parse_cookie(&whole[..length]), None);
        }
        assert_eq!(parse_cookie(&[&whole[..], &[0]].concat()), None);
        assert_eq!(parse_cookie(&[0x30, 0x88, 255, 255, 255, 255, 255, 255, 255, 255]), None);
    }

    proptest! {
        #[test]
        fn any_bytes_are_read_without_a_panic(bytes in any::<Vec<u8>>()) {
            parse_cookie(&bytes);
        }
    }
}
