//! The keys and values of the log in its engine.
//!
//! | key | value |
//! |---|---|
//! | `L`, index (u64), part (u16) | one part of an entry's envelope |
//! | `V` | the vote |
//! | `P` | the id of the last purged entry |
//! | `C` | the id of the last committed entry |
//!
//! Numbers are big-endian, so that the order of the keys is the order of the log.

use crate::RaftConfig;
use crate::codec::PayloadKind;
use crate::engine::{KeyValue, KvEngine, MAX_VALUE_BYTES};
use crate::error::StoreError;
use crate::raft_format::RaftFormat;
use crate::raft_types::Entry;

pub(crate) const ENTRY_KIND: PayloadKind = PayloadKind::new(1, 1);
pub(crate) const VOTE_KIND: PayloadKind = PayloadKind::new(2, 1);
pub(crate) const PURGED_KIND: PayloadKind = PayloadKind::new(3, 1);
pub(crate) const COMMITTED_KIND: PayloadKind = PayloadKind::new(4, 1);

pub(crate) const VOTE_KEY: &[u8] = b"V";
pub(crate) const PURGED_KEY: &[u8] = b"P";
pub(crate) const COMMITTED_KEY: &[u8] = b"C";
/// The first key after all entries.
pub(crate) const ENTRIES_END: &[u8] = b"M";

const ENTRY_TAG: u8 = b'L';

/// The key for one part of an entry. Part 0 has the smallest key of its index.
pub(crate) fn entry_key(index: u64, part: u16) -> Vec<u8> {
    let mut key = Vec::with_capacity(11);
    key.push(ENTRY_TAG);
    key.extend_from_slice(&index.to_be_bytes());
    key.extend_from_slice(&part.to_be_bytes());
    key
}

pub(crate) fn parse_key(key: &[u8]) -> Option<(u64, u16)> {
    let (tag, rest) = key.split_first()?;
    let (index, rest) = rest.split_first_chunk::<8>()?;
    let part = <[u8; 2]>::try_from(rest).ok()?;
    (*tag == ENTRY_TAG).then(|| (u64::from_be_bytes(*index), u16::from_be_bytes(part)))
}

/// Encodes an entry as keys and values. Returns them with the size in bytes.
pub(crate) fn encode_entry<C: RaftConfig>(entry: &Entry<C::D>) -> Result<(Vec<KeyValue>, usize), StoreError> {
    let index = entry.log_id.index;
    let bytes = entry
        .encode(ENTRY_KIND)
        .map_err(|e| StoreError::Refused(format!("log entry {index} cannot be stored: {e}")))?;
    let size = bytes.len();
    if size <= MAX_VALUE_BYTES {
        return Ok((vec![(entry_key(index, 0), bytes)], size));
    }
    let parts = (0_u16..).zip(bytes.chunks(MAX_VALUE_BYTES));
    Ok((parts.map(|(part, chunk)| (entry_key(index, part), chunk.to_vec())).collect(), size))
}

/// Joins the parts that a scan visits to whole entries, in order and without a gap.
struct EntryAssembler {
    /// The index of the present entry, with its bytes and number of parts so far.
    next: u64,
    parts: u16,
    bytes: Vec<u8>,
}

impl EntryAssembler {
    /// Adds one part. Returns the former entry if this part starts a new one.
    fn push_part(&mut self, key: &[u8], value: &[u8]) -> Result<Option<(u64, Vec<u8>)>, StoreError> {
        let (index, part) =
            parse_key(key).ok_or_else(|| StoreError::corrupt("log", format!("key {key:02x?}")))?;
        let mut completed = None;
        if part == 0 && self.parts > 0 {
            completed = Some((self.next, std::mem::take(&mut self.bytes)));
            self.next += 1;
            self.parts = 0;
        }
        if (index, part) != (self.next, self.parts) {
            return Err(StoreError::corrupt(
                "log",
                format!("entry {} part {} is missing: found {index} part {part}", self.next, self.parts),
            ));
        }
        self.parts += 1;
        self.bytes.extend_from_slice(value);
        Ok(completed)
    }

    fn finish(self) -> Option<(u64, Vec<u8>)> {
        (self.parts > 0).then_some((self.next, self.bytes))
    }
}

/// Visits the encoded entries in `start..end` until `visit` returns `false`. They must begin at `start` and have no
/// gap. Returns the index after the last visited entry.
pub(crate) fn scan_entries(
    engine: &dyn KvEngine,
    start: u64,
    end: u64,
    mut visit: impl FnMut(u64, &[u8]) -> Result<bool, StoreError>,
) -> Result<u64, StoreError> {
    let mut assembly = EntryAssembler { next: start, parts: 0, bytes: Vec::new() };
    let mut should_continue = true;
    engine.scan(&entry_key(start, 0), &entry_key(end, 0), &mut |key, value| {
        if let Some((index, bytes)) = assembly.push_part(key, value)? {
            should_continue = visit(index, &bytes)?;
        }
        Ok(should_continue)
    })?;
    let next = assembly.next;
    match assembly.finish() {
        Some((index, bytes)) if should_continue => {
            visit(index, &bytes)?;
            Ok(index + 1)
        }
        _ => Ok(next),
    }
}

/// Decodes an entry, and checks that its index is that of its key.
pub(crate) fn decode_entry<C: RaftConfig>(index: u64, bytes: &[u8]) -> Result<Entry<C::D>, StoreError> {
    let entry: Entry<C::D> = Entry::decode(ENTRY_KIND, bytes)
        .map_err(|e| StoreError::corrupt("log", format!("entry {index}: {e}")))?;
    if entry.log_id.index == index {
        Ok(entry)
    } else {
        Err(StoreError::corrupt("log", format!("entry {} is stored as {index}", entry.log_id.index)))
    }
}

/// Reads the vote, the purge record or the commit record.
pub(crate) fn read_record<T: RaftFormat>(
    engine: &dyn KvEngine,
    component: &'static str,
    kind: PayloadKind,
    key: &[u8],
) -> Result<Option<T>, StoreError> {
    engine
        .get(key)?
        .map(|bytes| T::decode(kind, &bytes).map_err(|e| StoreError::corrupt(component, e.to_string())))
        .transpose()
}
