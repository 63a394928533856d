//! Fuzz targets for data from peers and from the disk. Built only for tests and under `cfg(fuzzing)`. Each function
//! accepts any bytes, and a panic is a finding.
//!
//! A checksum would stop a fuzzer early, so most targets first put the bytes into valid envelopes.

#![expect(clippy::expect_used, reason = "a finding is a panic")]

mod disk;
mod peer;
mod sequence;

pub use disk::{snapshots, stored_state};
pub use peer::{identities, peer_frames, peer_messages};
pub use sequence::commands;

use passquorum_storage::codec::{self, PayloadKind};
use serde::ser::SerializeTuple;
use serde::{Serialize, Serializer};

/// Bytes that are encoded unchanged: a tuple has no length in front.
struct RawBytes<'a>(&'a [u8]);

impl Serialize for RawBytes<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut tuple = serializer.serialize_tuple(self.0.len())?;
        self.0.iter().try_for_each(|byte| tuple.serialize_element(byte))?;
        tuple.end()
    }
}

/// A valid envelope with any payload.
fn wrap_in_envelope(kind: PayloadKind, payload: &[u8]) -> Vec<u8> {
    codec::encode(kind, &RawBytes(payload)).expect("a fuzzer's input is small")
}

/// Splits an input into parts, each after its length (u16, little-endian). The last one may be shorter.
fn split_parts(mut data: &[u8]) -> impl Iterator<Item = &[u8]> {
    std::iter::from_fn(move || {
        let (length, rest) = data.split_first_chunk::<2>()?;
        let (part, rest) = rest.split_at(rest.len().min(usize::from(u16::from_le_bytes(*length))));
        data = rest;
        Some(part)
    })
}

#[cfg(test)]
#[path = "../../tests/fuzz/replay.rs"]
mod replay;

#[cfg(test)]
mod tests;
