//! Reads the user's SID from the privilege attribute certificate in a ticket (MS-PAC).
//!
//! A client can ask the domain to put data of its own into a ticket. So a PAC counts only with the signature that the domain has made
//! with the service's key.

use super::der::{self, DerFields, INTEGER, OCTET_STRING, SEQUENCE};
use picky_krb::crypto::ChecksumSuite;
use std::ops::Range;
use subtle::ConstantTimeEq as _;

/// The types of authorization data (RFC 4120, 7.5.4), as the content of an integer.
pub(super) const IF_RELEVANT: &[u8] = &[1];
pub(super) const WIN2K_PAC: &[u8] = &[0, 128];

/// The types of buffers (MS-PAC 2.4).
pub(super) const LOGON_INFO: u32 = 1;
pub(super) const SERVER_SIGNATURE: u32 = 6;
pub(super) const KDC_SIGNATURE: u32 = 7;
/// KERB_NON_KERB_CKSUM_SALT.
pub(super) const KEY_USAGE_SIGNATURE: i32 = 17;

/// Places in the logon information (MS-PAC 2.5), after the 20 bytes with which NDR begins it.
pub(super) const USER_ID_OFFSET: usize = 20 + 100;
pub(super) const DOMAIN_ID_OFFSET: usize = 20 + 152;
pub(super) const FIXED_PART_LEN: usize = 20 + 216;
/// The pointers before that to the domain's SID, each with the size of an element of its array and the size of that array's head. A
/// string's head has three numbers, of which the last is its length.
const PRECEDING_POINTERS: [(usize, usize, usize); 9] = [
    (72, 2, 12),
    (80, 2, 12),
    (88, 2, 12),
    (96, 2, 12),
    (104, 2, 12),
    (112, 2, 12),
    (132, 8, 4),
    (160, 2, 12),
    (168, 2, 12),
];

pub(super) struct Pac<'a>(pub(super) &'a [u8]);

impl<'a> Pac<'a> {
    /// The PAC in a ticket's authorization data. None unless there is exactly one.
    pub(super) fn from_authorization_data(authorization: &'a [u8]) -> Option<Self> {
        let mut all =
            elements_of_type(authorization, IF_RELEVANT).flat_map(|inner| elements_of_type(inner, WIN2K_PAC));
        all.next().filter(|_| all.next().is_none()).map(Self)
    }

    /// Whether the domain has signed it with this key.
    pub(super) fn is_signed(&self, key: &[u8]) -> bool {
        let verify = || {
            let signature = self.0.get(self.buffer_range(SERVER_SIGNATURE)?)?;
            let suite = match (read_u32(signature, 0)?, key.len()) {
                (15, 16) => ChecksumSuite::HmacSha196Aes128,
                (16, 32) => ChecksumSuite::HmacSha196Aes256,
                _ => return None,
            };
            let mut signed = self.0.to_vec();
            for kind in [SERVER_SIGNATURE, KDC_SIGNATURE] {
                signed.get_mut(self.buffer_range(kind)?)?.get_mut(4..)?.fill(0);
            }
            let expected = suite.hasher().checksum(key, KEY_USAGE_SIGNATURE, &signed).ok()?;
            Some(bool::from(signature.get(4..4 + expected.len())?.ct_eq(&expected)))
        };
        verify() == Some(true)
    }

    /// The SID of the user, such as `S-1-5-21-1-2-3-1104`.
    pub(super) fn sid(&self) -> Option<String> {
        let info = self.0.get(self.buffer_range(LOGON_INFO)?)?;
        let mut rest = info.get(FIXED_PART_LEN..)?;
        for (pointer, element, head) in PRECEDING_POINTERS {
            if read_u32(info, pointer)? != 0 {
                let count = usize::try_from(read_u32(rest, head - 4)?).ok()?;
                rest =
                    rest.get(count.checked_mul(element)?.checked_add(head)?.checked_next_multiple_of(4)?..)?;
            }
        }
        // After the number of parts: revision 1, that number again, and the authority of Windows.
        let ([_, _, _, _, 1, count @ 1..=14, 0, 0, 0, 0, 0, 5], parts) = rest.split_first_chunk()? else {
            return None;
        };
        let user = read_u32(info, USER_ID_OFFSET)
            .filter(|id| *id != 0 && read_u32(info, DOMAIN_ID_OFFSET) != Some(0));
        let parts = (0..usize::from(*count)).map(|index| read_u32(parts, index * 4)).chain([user]);
        parts
            .map(|part| Some(format!("-{}", part?)))
            .collect::<Option<String>>()
            .map(|parts| format!("S-1-5{parts}"))
    }

    /// Where the first buffer of a type is. Later ones do not count (MS-PAC 2.4).
    fn buffer_range(&self, kind: u32) -> Option<Range<usize>> {
        let count = usize::try_from(read_u32(self.0, 0)?).ok()?;
        let entry = self
            .0
            .get(8..)?
            .as_chunks::<16>()
            .0
            .iter()
            .take(count)
            .find(|entry| read_u32(*entry, 0) == Some(kind))?;
        let [size, start] = [4, 8].map(|offset| usize::try_from(read_u32(entry, offset)?).ok());
        (read_u32(entry, 12)? == 0).then_some(start?..start?.checked_add(size?)?)
    }
}

/// The data of each element of this type in a list of authorization data.
fn elements_of_type<'a>(list: &'a [u8], kind: &'static [u8]) -> impl Iterator<Item = &'a [u8]> {
    let mut rest = der::content(list, SEQUENCE).unwrap_or_default();
    let entries = std::iter::from_fn(move || {
        let element = DerFields::from_sequence(rest)?;
        rest = der::split_value(rest)?.2;
        Some(element)
    });
    entries
        .filter(move |element| element.content(0, INTEGER) == Some(kind))
        .filter_map(|element| element.content(1, OCTET_STRING))
}

fn read_u32(bytes: &[u8], offset: usize) -> Option<u32> {
    bytes.get(offset..)?.first_chunk().copied().map(u32::from_le_bytes)
}
