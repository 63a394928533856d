//! The encoding of all data that is stored or sent: bincode inside a checked envelope.
//!
//! Numbers are big-endian; the checksum covers every byte before it. A reader accepts only the kind and version that it
//! expects, and no extra byte. So data of another release or of a damaged disk causes an error instead of a wrong
//! value. bincode is not self-describing: when a stored type changes, its kind needs a new version. No other module in
//! the workspace calls bincode.

use bincode::config::{Configuration, Limit};
use serde::Serialize;
use serde::de::DeserializeOwned;
use thiserror::Error;

/// The largest payload in bytes. A greater length is refused before any memory is allocated.
pub const MAX_PAYLOAD_BYTES: usize = 16 << 20;
/// Bytes that the envelope adds to a payload.
pub const ENVELOPE_OVERHEAD: usize = HEADER_LEN + CHECKSUM_LEN;

const MAGIC: u16 = 0x5051;
const FORMAT_VERSION: u8 = 1;
const FLAGS: u8 = 0;
const HEADER_LEN: usize = 12;
const CHECKSUM_LEN: usize = 4;
const LENGTH_OFFSET: usize = 8;

const BINCODE_CONFIG: Configuration<
    bincode::config::LittleEndian,
    bincode::config::Varint,
    Limit<MAX_PAYLOAD_BYTES>,
> = bincode::config::standard().with_limit::<MAX_PAYLOAD_BYTES>();

/// The kind of a payload and the version of its type. This crate uses the identifiers 1 to 99; other crates use 100 and
/// above.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PayloadKind {
    pub id: u16,
    /// The version of the type, counted from 1.
    pub version: u16,
}

impl PayloadKind {
    #[must_use]
    pub const fn new(id: u16, version: u16) -> Self {
        Self { id, version }
    }
}

impl std::fmt::Display for PayloadKind {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "kind {} version {}", self.id, self.version)
    }
}

/// Why bytes could not be decoded, or a value could not be encoded.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum CodecError {
    /// The value is larger than [`MAX_PAYLOAD_BYTES`].
    #[error("a payload of {size} bytes is over the limit of {MAX_PAYLOAD_BYTES}")]
    TooLarge { size: u64 },
    /// There are fewer bytes than the envelope announces.
    #[error("{actual} bytes of an envelope of {expected}")]
    Truncated { actual: usize, expected: usize },
    /// There are more bytes than the envelope announces.
    #[error("{extra} bytes follow the value")]
    TrailingBytes { extra: usize },
    /// The bytes do not begin with the magic number.
    #[error("not an envelope: it begins with {found:#06x}")]
    NotAnEnvelope { found: u16 },
    /// The envelope has an unknown format.
    #[error("envelope format {found} is not known; a newer release may have written it")]
    UnknownFormat { found: u8 },
    /// The envelope has unknown flags.
    #[error("envelope flags {found:#04x} are not known; a newer release may have written them")]
    UnknownFlags { found: u8 },
    /// The envelope contains another kind of value.
    #[error("expected {expected}, found {found}")]
    WrongKind { expected: PayloadKind, found: PayloadKind },
    /// The envelope contains the right kind in an unknown version.
    #[error("expected {expected}, found version {}; another release may have written it", found.version)]
    UnknownVersion { expected: PayloadKind, found: PayloadKind },
    /// The checksum does not match: the bytes are damaged.
    #[error("checksum {computed:#010x} where {stored:#010x} is stored: the bytes are damaged")]
    Checksum {
        /// The checksum of the present bytes.
        computed: u32,
        /// The checksum in the envelope.
        stored: u32,
    },
    #[error("{kind} cannot be encoded: {reason}")]
    Encode { kind: PayloadKind, reason: String },
    /// The payload is intact, but is no value of the type.
    #[error("{kind} cannot be decoded: {reason}")]
    Decode {
        kind: PayloadKind,
        /// The reason from bincode. It never contains the data.
        reason: String,
    },
}

/// Encodes `value` in an envelope.
///
/// # Errors
/// [`CodecError::TooLarge`] above [`MAX_PAYLOAD_BYTES`]; [`CodecError::Encode`] if serialization fails.
pub fn encode<T: Serialize + ?Sized>(kind: PayloadKind, value: &T) -> Result<Vec<u8>, CodecError> {
    let mut bytes = Vec::with_capacity(256);
    bytes.extend_from_slice(&MAGIC.to_be_bytes());
    bytes.push(FORMAT_VERSION);
    bytes.extend_from_slice(&kind.id.to_be_bytes());
    bytes.extend_from_slice(&kind.version.to_be_bytes());
    bytes.push(FLAGS);
    bytes.extend_from_slice(&[0; HEADER_LEN - LENGTH_OFFSET]);
    bincode::serde::encode_into_std_write(value, &mut bytes, BINCODE_CONFIG)
        .map_err(|e| CodecError::Encode { kind, reason: e.to_string() })?;
    let size = bytes.len().saturating_sub(HEADER_LEN);
    let length = match u32::try_from(size) {
        Ok(length) if size <= MAX_PAYLOAD_BYTES => length,
        _ => return Err(CodecError::TooLarge { size: size as u64 }),
    };
    if let Some(field) = bytes.get_mut(LENGTH_OFFSET..HEADER_LEN) {
        field.copy_from_slice(&length.to_be_bytes());
    }
    let checksum = crc32c::crc32c(&bytes);
    bytes.extend_from_slice(&checksum.to_be_bytes());
    Ok(bytes)
}

/// Decodes exactly one value of `kind`.
///
/// # Errors
/// Each possible defect of the bytes has its own [`CodecError`].
pub fn decode<T: DeserializeOwned>(kind: PayloadKind, bytes: &[u8]) -> Result<T, CodecError> {
    let (found, payload) = parse_envelope(bytes)?;
    if found.id != kind.id {
        return Err(CodecError::WrongKind { expected: kind, found });
    }
    if found.version != kind.version {
        return Err(CodecError::UnknownVersion { expected: kind, found });
    }
    let (value, consumed) = bincode::serde::decode_from_slice(payload, BINCODE_CONFIG)
        .map_err(|e| CodecError::Decode { kind, reason: e.to_string() })?;
    match payload.len().saturating_sub(consumed) {
        0 => Ok(value),
        extra => Err(CodecError::TrailingBytes { extra }),
    }
}

/// Checks an envelope and returns its kind and payload, for a reader that accepts several kinds or versions.
///
/// # Errors
/// As [`decode`], without the kind.
pub fn parse_envelope(bytes: &[u8]) -> Result<(PayloadKind, &[u8]), CodecError> {
    let (header, rest) = bytes
        .split_first_chunk::<HEADER_LEN>()
        .ok_or(CodecError::Truncated { actual: bytes.len(), expected: ENVELOPE_OVERHEAD })?;
    let [m0, m1, format, k0, k1, v0, v1, flags, l0, l1, l2, l3] = *header;
    let magic = u16::from_be_bytes([m0, m1]);
    if magic != MAGIC {
        return Err(CodecError::NotAnEnvelope { found: magic });
    }
    if format != FORMAT_VERSION {
        return Err(CodecError::UnknownFormat { found: format });
    }
    if flags != FLAGS {
        return Err(CodecError::UnknownFlags { found: flags });
    }
    let length = u32::from_be_bytes([l0, l1, l2, l3]);
    let size = length as usize;
    if size > MAX_PAYLOAD_BYTES {
        return Err(CodecError::TooLarge { size: length.into() });
    }
    let expected = size + ENVELOPE_OVERHEAD;
    let (payload, rest) =
        rest.split_at_checked(size).ok_or(CodecError::Truncated { actual: bytes.len(), expected })?;
    let (stored, rest) = rest
        .split_first_chunk::<CHECKSUM_LEN>()
        .ok_or(CodecError::Truncated { actual: bytes.len(), expected })?;
    if !rest.is_empty() {
        return Err(CodecError::TrailingBytes { extra: rest.len() });
    }
    let stored = u32::from_be_bytes(*stored);
    let computed = crc32c::crc32c_append(crc32c::crc32c(header), payload);
    if computed != stored {
        return Err(CodecError::Checksum { computed, stored });
    }
    Ok((PayloadKind::new(u16::from_be_bytes([k0, k1]), u16::from_be_bytes([v0, v1])), payload))
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use std::assert_matches;

    const NOTE: PayloadKind = PayloadKind::new(900, 3);

    #[test]
    fn the_bytes_of_an_envelope_are_fixed() {
        let bytes = encode(NOTE, &(7_u64, "raft")).unwrap();
        let body: &[u8] = &[0x50, 0x51, 1, 0x03, 0x84, 0, 3, 0, 0, 0, 0, 6, 7, 4, b'r', b'a', b'f', b't'];
        assert_eq!(&bytes[..body.len()], body);
        assert_eq!(bytes[body.len()..], crc32c::crc32c(body).to_be_bytes());
    }

    #[test]
    fn each_kind_of_wrong_bytes_has_its_own_error() {
        let good = encode(NOTE, &1_u8).unwrap();
        let with = |at: usize, value: u8| {
            let mut bytes = good.clone();
            bytes[at] = value;
            let body = bytes.len() - CHECKSUM_LEN;
            let checksum = crc32c::crc32c(&bytes[..body]).to_be_bytes();
            bytes[body..].copy_from_slice(&checksum);
            decode::<u8>(NOTE, &bytes).unwrap_err()
        };
        assert_matches!(with(0, 0), CodecError::NotAnEnvelope { .. });
        assert_eq!(with(2, 9), CodecError::UnknownFormat { found: 9 });
        assert_matches!(with(3, 0), CodecError::WrongKind { .. });
        assert_matches!(with(6, 4), CodecError::UnknownVersion { .. });
        assert_eq!(with(7, 1), CodecError::UnknownFlags { found: 1 });
        assert_matches!(with(8, 0xff), CodecError::TooLarge { .. });
        assert_matches!(with(11, 2), CodecError::Truncated { .. });
        assert_eq!(with(11, 0), CodecError::TrailingBytes { extra: 1 });

        let mut damaged = good.clone();
        damaged[HEADER_LEN] ^= 0x10;
        assert_matches!(decode::<u8>(NOTE, &damaged), Err(CodecError::Checksum { .. }));
        let mut longer = good.clone();
        longer.push(0);
        assert_eq!(decode::<u8>(NOTE, &longer), Err(CodecError::TrailingBytes { extra: 1 }));
        let two = encode(NOTE, &(1_u8, 2_u8)).unwrap();
        assert_eq!(decode::<u8>(NOTE, &two), Err(CodecError::TrailingBytes { extra: 1 }));
        assert_matches!(decode::<(u8, u8)>(NOTE, &good), Err(CodecError::Decode { .. }));
    }

    #[test]
    fn a_claimed_size_beyond_the_data_allocates_nothing() {
        let hostile = encode(NOTE, &(u64::MAX - 1)).unwrap();
        assert_matches!(decode::<Vec<u64>>(NOTE, &hostile), Err(CodecError::Decode { .. }));
    }

    #[test]
    fn a_payload_over_the_limit_is_refused() {
        let large = "x".repeat(MAX_PAYLOAD_BYTES + 1);
        assert_matches!(encode(NOTE, &large), Err(CodecError::TooLarge { .. }));
    }

    proptest! {
        #[test]
        fn what_was_encoded_is_decoded(value: (u64, Vec<u8>, Option<String>)) {
            let bytes = encode(NOTE, &value).unwrap();
            prop_assert_eq!(decode::<(u64, Vec<u8>, Option<String>)>(NOTE, &bytes), Ok(value));
        }

        #[test]
        fn a_flipped_bit_is_never_accepted(value: Vec<u8>, at: prop::sample::Index, bit in 0..8_u32) {
            let mut bytes = encode(NOTE, &value).unwrap();
            let at = at.index(bytes.len());
            bytes[at] ^= 1 << bit;
            prop_assert!(decode::<Vec<u8>>(NOTE, &bytes).is_err());
        }

        #[test]
        fn arbitrary_bytes_never_panic(bytes: Vec<u8>) {
            prop_assert!(decode::<Vec<String>>(NOTE, &bytes).is_err());
        }
    }
}
