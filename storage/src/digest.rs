//! A digest of a set of cells. Adding or removing a cell updates it without reading the others.
//!
//! The digest is the sum of the cells' SHA-256 hashes, in four lanes of 64 bits. It does not depend on the order of the
//! cells. Equal sets have equal digests, and a difference of one bit changes it. It detects faults, but not cells that
//! were chosen to collide. Only members of the cluster could choose them.
//!
//! A changed cell is encoded twice, old and new, because a stored hash for each cell would cost memory.

use std::fmt;

use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};

/// The version of this method.
pub const SCHEME_VERSION: u16 = 1;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Serialize, Deserialize)]
pub struct CellsDigest([u64; 4]);

impl CellsDigest {
    /// Calculates the digest of these cells.
    #[must_use]
    pub fn from_cells(cells: impl Iterator<Item = (Vec<u8>, Vec<u8>)>) -> Self {
        let mut digest = Self::default();
        for (key, value) in cells {
            digest.add(&key, &value);
        }
        digest
    }

    /// Adds a cell.
    pub fn add(&mut self, key: &[u8], value: &[u8]) {
        for (lane, part) in self.0.iter_mut().zip(hash_cell(key, value)) {
            *lane = lane.wrapping_add(part);
        }
    }

    /// Removes a cell, which must have this value.
    pub fn remove(&mut self, key: &[u8], value: &[u8]) {
        for (lane, part) in self.0.iter_mut().zip(hash_cell(key, value)) {
            *lane = lane.wrapping_sub(part);
        }
    }

    /// The digest in its stored form.
    #[must_use]
    pub fn to_bytes(self) -> [u8; 32] {
        let mut bytes = [0; 32];
        for (chunk, lane) in bytes.as_chunks_mut().0.iter_mut().zip(self.0) {
            *chunk = lane.to_be_bytes();
        }
        bytes
    }

    /// Reads the stored form.
    #[must_use]
    pub fn from_bytes(bytes: [u8; 32]) -> Self {
        Self(split_lanes(&bytes))
    }
}

impl fmt::Display for CellsDigest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|lane| write!(f, "{lane:016x}"))
    }
}

fn hash_cell(key: &[u8], value: &[u8]) -> [u64; 4] {
    let mut hash = Sha256::new();
    hash.update((key.len() as u64).to_be_bytes());
    hash.update(key);
    hash.update(value);
    split_lanes(&hash.finalize().into())
}

fn split_lanes(bytes: &[u8; 32]) -> [u64; 4] {
    let mut lanes = [0; 4];
    for (lane, chunk) in lanes.iter_mut().zip(bytes.as_chunks().0) {
        *lane = u64::from_be_bytes(*chunk);
    }
    lanes
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn after_changes_the_digest_is_that_of_the_remaining_cells() {
        let mut followed = CellsDigest::default();
        followed.add(b"a", b"1");
        followed.add(b"b", b"2");
        followed.remove(b"a", b"1");
        followed.add(b"a", b"3");
        let cell = |key: &[u8], value: &[u8]| (key.to_vec(), value.to_vec());
        assert_eq!(followed, CellsDigest::from_cells([cell(b"a", b"3"), cell(b"b", b"2")].into_iter()));
        assert_eq!(CellsDigest::from_bytes(followed.to_bytes()), followed);
    }

    #[test]
    fn moving_a_byte_between_key_and_value_changes_the_digest() {
        let cell =
            |key: &[u8], value: &[u8]| CellsDigest::from_cells([(key.to_vec(), value.to_vec())].into_iter());
        assert_ne!(cell(b"ab", b"c"), cell(b"a", b"bc"));
        assert_ne!(cell(b"a", b"b"), CellsDigest::default());
    }
}
