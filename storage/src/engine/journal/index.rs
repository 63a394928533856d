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
    live: usize,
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
    places: BTreeMap<Box<[u8]>, ValueLocation>,
    segments: BTreeMap<u32, JournalSegment>,
}

impl JournalIndex {
    pub(super) fn add_segment(&mut self, number: u32, file: Arc<File>) {
        self.segments.insert(number, JournalSegment { file, live: 0 });
    }

    pub(super) fn remove_segment(&mut self, number: u32) {
        self.segments.remove(&number);
    }

    /// Takes note of a record that begins at this offset of a segment.
    pub(super) fn apply(&mut self, record: &JournalRecord<'_>, segment: u32, begin: u64) {
        for (key, value) in &record.changes {
            let place = value.map(|(offset, value)| ValueLocation {
                segment,
                offset: begin + offset as u64,
                length: value.len(),
            });
            let before = match place {
                Some(place) => self.places.insert((*key).into(), place),
                None => self.places.remove(*key),
            };
            if let Some((segment, place)) = self.segments.get_mut(&segment).zip(place) {
                segment.live += key.len() + place.length;
            }
            if let Some(before) = before
                && let Some(segment) = self.segments.get_mut(&before.segment)
            {
                segment.live -= key.len() + before.length;
            }
        }
    }

    pub(super) fn live_bytes(&self, segment: u32) -> usize {
        self.segments.get(&segment).map_or(0, |segment| segment.live)
    }

    fn located(&self, key: &[u8], place: ValueLocation) -> Option<ValueHandle> {
        let file = Arc::clone(&self.segments.get(&place.segment)?.file);
        Some(ValueHandle { key: key.to_vec(), file, offset: place.offset, length: place.length })
    }

    pub(super) fn get(&self, key: &[u8]) -> Option<ValueHandle> {
        self.located(key, *self.places.get(key)?)
    }

    /// The keys in `from..to`, in order.
    pub(super) fn range<'a>(
        &'a self,
        from: &'a [u8],
        to: &'a [u8],
    ) -> impl Iterator<Item = ValueHandle> + 'a {
        let places = self.places.range::<[u8], _>((Bound::Included(from), Bound::Excluded(to.max(from))));
        places.filter_map(|(key, place)| self.located(key, *place))
    }

    pub(super) fn in_segment(&self, segment: u32) -> Vec<ValueHandle> {
        let own = self.places.iter().filter(|(_, place)| place.segment == segment);
        own.filter_map(|(key, place)| self.located(key, *place)).collect()
    }
}
