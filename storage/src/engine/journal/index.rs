//! Where the present value of each key lies, and how much of each segment is still in use.

use std::collections::BTreeMap;
use std::fs::File;
use std::ops::Bound;
use std::sync::Arc;

use super::record::JournalRecord;

#[derive(Debug, Clone, Copy)]
struct ValueLocation {
    segment: u32,
    offset: u64,
    length: usize,
}

#[derive(Debug)]
struct JournalSegment {
    file: Arc<File>,
    /// The bytes of its present keys and values.
    live_bytes: usize,
}

/// A key, and where to read its value. The file stays readable after its segment is deleted.
pub(super) struct ValueHandle {
    pub(super) key: Vec<u8>,
    pub(super) file: Arc<File>,
    pub(super) offset: u64,
    pub(super) length: usize,
}

#[derive(Debug, Default)]
pub(super) struct JournalIndex {
    locations: BTreeMap<Box<[u8]>, ValueLocation>,
    segments: BTreeMap<u32, JournalSegment>,
}

impl JournalIndex {
    pub(super) fn add_segment(&mut self, number: u32, file: Arc<File>) {
        self.segments.insert(number, JournalSegment { file, live_bytes: 0 });
    }

    pub(super) fn remove_segment(&mut self, number: u32) {
        self.segments.remove(&number);
    }

    /// Takes note of a record that begins at this offset of a segment.
    pub(super) fn apply(&mut self, record: &JournalRecord<'_>, segment: u32, record_offset: u64) {
        for (key, value) in &record.changes {
            let location = value.map(|(offset, value)| ValueLocation {
                segment,
                offset: record_offset + offset as u64,
                length: value.len(),
            });
            let previous = match location {
                Some(location) => self.locations.insert((*key).into(), location),
                None => self.locations.remove(*key),
            };
            if let Some((segment, location)) = self.segments.get_mut(&segment).zip(location) {
                segment.live_bytes += key.len() + location.length;
            }
            if let Some(previous) = previous
                && let Some(segment) = self.segments.get_mut(&previous.segment)
            {
                segment.live_bytes -= key.len() + previous.length;
            }
        }
    }

    pub(super) fn live_bytes(&self, segment: u32) -> usize {
        self.segments.get(&segment).map_or(0, |segment| segment.live_bytes)
    }

    fn resolve(&self, key: &[u8], location: ValueLocation) -> Option<ValueHandle> {
        let file = Arc::clone(&self.segments.get(&location.segment)?.file);
        Some(ValueHandle { key: key.to_vec(), file, offset: location.offset, length: location.length })
    }

    pub(super) fn get(&self, key: &[u8]) -> Option<ValueHandle> {
        self.resolve(key, *self.locations.get(key)?)
    }

    /// The keys in `from..to`, in order.
    pub(super) fn range<'a>(
        &'a self,
        from: &'a [u8],
        to: &'a [u8],
    ) -> impl Iterator<Item = ValueHandle> + 'a {
        let locations =
            self.locations.range::<[u8], _>((Bound::Included(from), Bound::Excluded(to.max(from))));
        locations.filter_map(|(key, location)| self.resolve(key, *location))
    }

    pub(super) fn segment_entries(&self, segment: u32) -> Vec<ValueHandle> {
        let entries = self.locations.iter().filter(|(_, location)| location.segment == segment);
        entries.filter_map(|(key, location)| self.resolve(key, *location)).collect()
    }
}
