//! Keyed hashes of one user's secrets. From feature level 12 on only the beginning of each is kept: without the realm's key nobody can
//! aim at it, so a guess matches by chance alone.

use crate::types::blob::Blob;
use crate::types::ids::KeyedHash;
use serde::{Deserialize, Serialize};
use subtle::ConstantTimeEq as _;

const WHOLE: usize = size_of::<KeyedHash>();

/// Its serialized form is that of whole hashes. A short list has a cell format of its own.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "Vec<KeyedHash>", into = "Vec<KeyedHash>")]
pub struct HashList<const SHORT: usize> {
    bytes: Box<[u8]>,
    /// Never for an empty list.
    is_short: bool,
}

impl<const SHORT: usize> HashList<SHORT> {
    fn new(bytes: Vec<u8>, is_short: bool) -> Self {
        Self { is_short: is_short && !bytes.is_empty(), bytes: bytes.into() }
    }

    fn hashes(&self) -> std::slice::ChunksExact<'_, u8> {
        self.bytes.chunks_exact(if self.is_short { SHORT } else { WHOLE })
    }

    #[must_use]
    pub fn len(&self) -> usize {
        self.hashes().len()
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.bytes.is_empty()
    }

    /// The first place of this hash. Compares all in constant time.
    #[must_use]
    pub fn position(&self, hash: KeyedHash) -> Option<usize> {
        let places = self.hashes().enumerate();
        places.filter(|(_, stored)| matches(stored, hash)).map(|(place, _)| place).min()
    }

    pub(crate) fn without(&self, hash: KeyedHash) -> Self {
        Self::new(
            self.hashes().filter(|stored| !matches(stored, hash)).flatten().copied().collect(),
            self.is_short,
        )
    }

    #[must_use]
    pub fn shortened(&self) -> Self {
        Self::new(self.hashes().flat_map(|hash| hash.iter().take(SHORT)).copied().collect(), true)
    }

    /// The first `limit` different hashes of both lists, which must be both whole or both short.
    pub(crate) fn followed_by(&self, earlier: &Self, limit: usize) -> Self {
        let mut kept = Vec::new();
        for hash in self.hashes().chain(earlier.hashes()) {
            if kept.len() < limit && !kept.contains(&hash) {
                kept.push(hash);
            }
        }
        Self::new(kept.concat(), self.is_short || earlier.is_short)
    }

    pub(crate) fn short_bytes(&self) -> Option<Blob> {
        self.is_short.then(|| Blob::from(&*self.bytes))
    }

    pub(crate) fn from_short_bytes(bytes: &Blob) -> Option<Self> {
        let bytes = bytes.as_bytes();
        (!bytes.is_empty() && bytes.len().is_multiple_of(SHORT)).then(|| Self::new(bytes.to_vec(), true))
    }
}

fn matches(stored: &[u8], hash: KeyedHash) -> bool {
    hash.0.get(..stored.len()).is_some_and(|start| start.ct_eq(stored).into())
}

impl<const SHORT: usize> From<Vec<KeyedHash>> for HashList<SHORT> {
    fn from(hashes: Vec<KeyedHash>) -> Self {
        Self::new(hashes.iter().flat_map(|hash| hash.0).collect(), false)
    }
}

/// A short hash ends with zeros.
impl<const SHORT: usize> From<HashList<SHORT>> for Vec<KeyedHash> {
    fn from(list: HashList<SHORT>) -> Self {
        list.hashes()
            .map(|hash| KeyedHash(std::array::from_fn(|index| hash.get(index).copied().unwrap_or(0))))
            .collect()
    }
}
