//! One batch as a segment holds it. Numbers are big-endian.
//!
//! | bytes | content |
//! |---|---|
//! | 4 | CRC-32C of all that follows |
//! | 4 | the length of all that follows |
//! | 8 | the number of the record, one more than that of the record before |
//! | 4 | the oldest segment that the journal needs after this record |
//! | 2, 2, … | for each change: the lengths of key and value, the key, the value. The length 65,535 deletes the key |

use crate::engine::MAX_VALUE_BYTES;
use crate::error::StoreError;

const TOMBSTONE_LEN: u16 = u16::MAX;
const HEADER_LEN: usize = 20;

/// A value, after its offset in the record.
type RecordValue<'a> = (usize, &'a [u8]);

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct JournalRecord<'a> {
    pub(crate) number: u64,
    pub(crate) oldest_segment: u32,
    /// Each key with its value. None deletes the key.
    pub(crate) changes: Vec<(&'a [u8], Option<RecordValue<'a>>)>,
    pub(crate) length: usize,
}

pub(crate) fn encode(
    number: u64,
    oldest_segment: u32,
    changes: &[(Vec<u8>, Option<Vec<u8>>)],
) -> Result<Vec<u8>, StoreError> {
    let too_large =
        |label: &str, bytes: usize| StoreError::Refused(format!("{label} of {bytes} bytes is too large"));
    let checked_len = |label, bytes: &[u8]| {
        let length = u16::try_from(bytes.len()).ok().filter(|_| bytes.len() <= MAX_VALUE_BYTES);
        length.ok_or_else(|| too_large(label, bytes.len()))
    };
    let body_len = HEADER_LEN - 8
        + changes
            .iter()
            .map(|(key, value)| 4 + key.len() + value.as_ref().map_or(0, Vec::len))
            .sum::<usize>();
    let mut bytes = Vec::with_capacity(8 + body_len);
    bytes.extend([0; 4]);
    bytes.extend(u32::try_from(body_len).map_err(|_| too_large("a batch", body_len))?.to_be_bytes());
    bytes.extend(number.to_be_bytes());
    bytes.extend(oldest_segment.to_be_bytes());
    for (key, value) in changes {
        bytes.extend(checked_len("a key", key)?.to_be_bytes());
        bytes.extend(
            value.as_ref().map_or(Ok(TOMBSTONE_LEN), |value| checked_len("a value", value))?.to_be_bytes(),
        );
        bytes.extend_from_slice(key);
        bytes.extend_from_slice(value.as_deref().unwrap_or_default());
    }
    if let Some((checksum, checked)) = bytes.split_first_chunk_mut::<4>() {
        *checksum = crc32c::crc32c(checked).to_be_bytes();
    }
    Ok(bytes)
}

/// The record at the beginning of these bytes, if it is whole.
pub(crate) fn decode(bytes: &[u8]) -> Option<JournalRecord<'_>> {
    let (checksum, checked) = bytes.split_first_chunk::<4>()?;
    let body_len = usize::try_from(u32::from_be_bytes(*checked.first_chunk()?)).ok()?;
    let checked = checked.get(..body_len.checked_add(4)?)?;
    if crc32c::crc32c(checked) != u32::from_be_bytes(*checksum) {
        return None;
    }
    let (number, after) = checked.get(4..)?.split_first_chunk::<8>()?;
    let (oldest_segment, mut remaining) = after.split_first_chunk::<4>()?;
    let length = 8 + body_len;
    let mut changes = Vec::new();
    while !remaining.is_empty() {
        let ([k0, k1, v0, v1], after) = remaining.split_first_chunk::<4>()?;
        let (key, after) = after.split_at_checked(u16::from_be_bytes([*k0, *k1]).into())?;
        let size = Some(u16::from_be_bytes([*v0, *v1])).filter(|size| *size != TOMBSTONE_LEN);
        let offset = length - after.len();
        let (value, after) = after.split_at_checked(size.unwrap_or(0).into())?;
        changes.push((key, size.map(|_| (offset, value))));
        remaining = after;
    }
    Some(JournalRecord {
        number: u64::from_be_bytes(*number),
        oldest_segment: u32::from_be_bytes(*oldest_segment),
        changes,
        length,
    })
}
