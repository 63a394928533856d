//! The fuzz targets for the envelope and the journal. They are built only for tests and under `cfg(fuzzing)`. A finding is a panic.

#![expect(clippy::expect_used, reason = "a finding is a panic")]

use crate::codec::{ENVELOPE_OVERHEAD, PayloadKind, decode, encode, parse_envelope};
use crate::engine::journal::record;
use std::collections::BTreeMap;

const FUZZ_KIND: PayloadKind = PayloadKind::new(900, 1);

type FuzzValue = (u8, bool, Option<i64>, String, Vec<u8>, BTreeMap<String, Vec<Option<char>>>);

/// Reads `data` as an envelope. Then puts it into a valid envelope and changes one byte.
pub fn envelopes(data: &[u8]) {
    if let Ok((kind, payload)) = parse_envelope(data) {
        assert_eq!(data.len(), payload.len() + ENVELOPE_OVERHEAD);
        drop(decode::<FuzzValue>(kind, data));
    }
    let Some(([index, flip], content)) = data.split_first_chunk::<2>() else { return };
    let envelope = encode(FUZZ_KIND, content).expect("a small value is encoded");
    let decoded: Vec<u8> = decode(FUZZ_KIND, &envelope).expect("what was encoded is decoded");
    assert_eq!(decoded, content);
    drop(decode::<FuzzValue>(FUZZ_KIND, &envelope));

    let mut changed = envelope;
    let index = usize::from(*index) % changed.len();
    if let Some(byte) = changed.get_mut(index).filter(|_| *flip != 0) {
        *byte ^= flip;
        assert!(parse_envelope(&changed).is_err(), "a changed byte is not noticed");
    }
}

/// Reads `data` as a record of the journal, and then as the changes in a record with a right checksum.
pub fn journal_records(data: &[u8]) {
    let Ok(length) = u32::try_from(data.len()) else { return };
    let checked = [&length.to_be_bytes(), data].concat();
    for bytes in [data, &[&crc32c::crc32c(&checked).to_be_bytes(), &checked[..]].concat()] {
        let Some(decoded) = record::decode(bytes) else { continue };
        let mut changes = Vec::new();
        for (key, value) in decoded.changes {
            assert!(
                value.is_none_or(|(offset, value)| bytes.get(offset..offset + value.len()) == Some(value))
            );
            changes.push((key.to_vec(), value.map(|(_, value)| value.to_vec())));
        }
        if let Ok(encoded) = record::encode(decoded.number, decoded.oldest_segment, &changes) {
            assert_eq!(Some(&encoded[..]), bytes.get(..decoded.length));
        }
    }
}

#[cfg(test)]
#[path = "../../tests/fuzz/replay.rs"]
mod replay;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_input_of_envelopes_passes() {
        let map = BTreeMap::from([("key".to_owned(), vec![Some('x'), None])]);
        let value: FuzzValue = (7, true, Some(-3), "text".to_owned(), vec![1, 2], map);
        let seeds = vec![
            ("value", encode(FUZZ_KIND, &value).unwrap()),
            ("bytes", encode(FUZZ_KIND, &[9_u8; 20]).unwrap()),
            ("flip", vec![20, 1, 2, 3, 4]),
        ];
        replay::replay("envelopes", envelopes, seeds);
    }

    /// The committed record also fixes the format on disk.
    #[test]
    fn every_input_of_journal_records_passes() {
        let record =
            record::encode(7, 1, &[(b"V".to_vec(), Some(b"vote".to_vec())), (b"C".to_vec(), None)]).unwrap();
        replay::replay(
            "journal_records",
            journal_records,
            vec![("changes", record[8..].to_vec()), ("record", record)],
        );
    }
}
