//! A file that only its recipient can read. Encrypting it needs no secret, so a node can seal a backup for a
//! passphrase that it never sees.
//!
//! ```text
//! "PQSEALED" | u16 format | u32 length | header (an envelope) | encapsulated key, 32 bytes
//! chunks:    u8 0 (more) or 1 (last) | u32 length | ciphertext, at most 64 KiB and its tag
//! ```
//! Numbers are big-endian. The chunks are the messages of one HPKE context (RFC 9180: X25519, HKDF-SHA-256,
//! ChaCha20-Poly1305). Its info string is every byte before the encapsulated key, so that a header belongs to one
//! file. Each chunk opens only in its position, and its authenticated data says whether it is the last. So a file
//! that was cut, changed, extended or put together from two files fails to open. Reading needs the memory of one
//! chunk. This module does not know what a file contains.

mod chunks;
mod recipient;

pub(crate) use chunks::ReadBackKey;
pub use chunks::{PlaintextReader, SealedFileWriter};
pub use recipient::{
    ParseRecipientError, Recipient, RecipientSecret, WeakPassphraseError, generate_passphrase, key_text,
};

use crate::keys::keyring::WrapKey;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::feature_level::{FeatureLevel, RealmTooOldError};
use passquorum_domain::types::ids::RealmId;
use passquorum_domain::types::time::Timestamp;
use passquorum_storage::codec::{self, CodecError, PayloadKind};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::io::{self, Read};

const MAGIC: [u8; 8] = *b"PQSEALED";
const FORMAT_VERSION: u16 = 1;
const HEADER_KIND: PayloadKind = PayloadKind::new(160, 1);
const MAX_HEADER_BYTES: usize = 4096;

/// The kind of contents.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum SealedFileKind {
    Backup,
    Configuration,
}

impl fmt::Display for SealedFileKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Backup => "a backup",
            Self::Configuration => "a portable configuration",
        })
    }
}

/// The unencrypted description at the beginning of a file.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SealedFileHeader {
    pub contents: SealedFileKind,
    pub program: String,
    /// The realm that it belongs to.
    pub realm: RealmId,
    /// The realm's epoch at that time.
    pub epoch: u32,
    /// The term of the last log entry that it includes.
    pub term: u64,
    /// The index of that entry.
    pub index: u64,
    /// The time of writing, by the clock of the node that wrote it.
    pub at: Timestamp,
    pub recipient: Recipient,
}

/// Why a file cannot be used. In that case nothing of it was used.
#[derive(Debug, thiserror::Error)]
pub enum SealedFileError {
    #[error("it cannot be read: {0}")]
    Io(#[from] io::Error),
    /// The file is something else.
    #[error("{code}: it is not an encrypted file of passquorum", code = ErrorCode::FileVersion)]
    NotSealed,
    /// The file has another format.
    #[error(
        "{code}: it has format {0}, and this release reads format {FORMAT_VERSION}; use the release that wrote it, or a newer one",
        code = ErrorCode::FileVersion
    )]
    Format(u16),
    /// The realm was at a feature level that this program does not support.
    #[error(
        "{code}: it comes from a realm at feature level {0}, and this program supports {supported}; use the release \
         that wrote it, or a newer one",
        code = ErrorCode::ProgramTooOld, supported = FeatureLevel::CURRENT
    )]
    LevelTooHigh(FeatureLevel),
    /// The realm is older than the first release.
    #[error(transparent)]
    TooOld(#[from] RealmTooOldError),
    /// The file has other contents than the caller wants.
    #[error("{code}: it contains {found}, not {expected}", code = ErrorCode::FileVersion)]
    WrongKind { found: SealedFileKind, expected: SealedFileKind },
    #[error("{code}: its header is damaged: {0}", code = ErrorCode::FileDamaged)]
    Header(CodecError),
    #[error("{code}: its header would be {0} bytes long", code = ErrorCode::FileDamaged)]
    HeaderSize(u32),
    #[error("{code}: the passphrase is wrong", code = ErrorCode::FileKey)]
    WrongPassphrase,
    #[error("{code}: it is encrypted for {0}, and the key file contains another key", code = ErrorCode::FileKey)]
    WrongKey(Recipient),
    #[error("{code}: it is encrypted for {0}, not with a passphrase; give the key file with --key", code = ErrorCode::FileKey)]
    NeedsKey(Recipient),
    #[error("{code}: it is encrypted with a passphrase, not for a key", code = ErrorCode::FileKey)]
    NeedsPassphrase,
    #[error("{code}: the file is cut short, in chunk {0}", code = ErrorCode::FileDamaged)]
    Truncated(u64),
    /// A chunk was changed, or belongs to another file or position.
    #[error("{code}: chunk {0} was changed, or belongs to another file or place", code = ErrorCode::FileDamaged)]
    Damaged(u64),
    #[error("{code}: there is more data after its end", code = ErrorCode::FileDamaged)]
    TrailingBytes,
    /// The contents cannot be parsed.
    #[error("{code}: {0}", code = ErrorCode::FileVersion)]
    Unreadable(String),
    /// The contents do not match their manifest.
    #[error("{code}: {0}", code = ErrorCode::FileDamaged)]
    Inconsistent(String),
}

/// All bytes up to the end of the header.
fn encode_preamble(header: &SealedFileHeader) -> Result<Vec<u8>, CodecError> {
    let header = codec::encode(HEADER_KIND, header)?;
    let length = u32::try_from(header.len()).unwrap_or(u32::MAX);
    Ok([MAGIC.as_slice(), &FORMAT_VERSION.to_be_bytes(), &length.to_be_bytes(), &header].concat())
}

/// A file whose header was read.
pub struct SealedFile<R> {
    header: SealedFileHeader,
    preamble: Vec<u8>,
    input: R,
}

impl<R: Read> SealedFile<R> {
    /// Reads the header.
    ///
    /// # Errors
    /// The input is not a sealed file, has another format, or is damaged.
    pub fn read(mut input: R) -> Result<Self, SealedFileError> {
        let mut magic = [0; MAGIC.len()];
        read_exact_or(&mut input, &mut magic, SealedFileError::NotSealed)?;
        if magic != MAGIC {
            return Err(SealedFileError::NotSealed);
        }
        let mut format = [0; 2];
        read_exact_or(&mut input, &mut format, SealedFileError::Truncated(0))?;
        if format != FORMAT_VERSION.to_be_bytes() {
            return Err(SealedFileError::Format(u16::from_be_bytes(format)));
        }
        let mut length = [0; 4];
        read_exact_or(&mut input, &mut length, SealedFileError::Truncated(0))?;
        let size = u32::from_be_bytes(length);
        let checked_size = usize::try_from(size).ok().filter(|size| *size <= MAX_HEADER_BYTES);
        let mut envelope = vec![0; checked_size.ok_or(SealedFileError::HeaderSize(size))?];
        read_exact_or(&mut input, &mut envelope, SealedFileError::Truncated(0))?;
        let header = codec::decode(HEADER_KIND, &envelope).map_err(SealedFileError::Header)?;
        let preamble = [magic.as_slice(), &format, &length, &envelope].concat();
        Ok(Self { header, preamble, input })
    }

    /// The unencrypted description. It is not verified before the file was opened.
    pub fn header(&self) -> &SealedFileHeader {
        &self.header
    }

    /// The private key that opens the file. For a passphrase this takes a moment.
    ///
    /// # Errors
    /// The secret is wrong.
    pub fn private_key(&self, secret: RecipientSecret) -> Result<WrapKey, SealedFileError> {
        self.header.recipient.private_key(secret)
    }

    /// Opens the file with the key of [`SealedFile::private_key`].
    ///
    /// # Errors
    /// The file is cut short or damaged, or has other contents than `expected`.
    pub fn open(
        mut self,
        key: &WrapKey,
        expected: SealedFileKind,
    ) -> Result<PlaintextReader<R>, SealedFileError> {
        let found = self.header.contents;
        if found != expected {
            return Err(SealedFileError::WrongKind { found, expected });
        }
        let mut encapped = [0; 32];
        read_exact_or(&mut self.input, &mut encapped, SealedFileError::Truncated(0))?;
        let stream = key.open_stream(&self.preamble, &encapped).map_err(|_| SealedFileError::Damaged(0))?;
        Ok(PlaintextReader::new(self.input, stream))
    }
}

/// Fills the buffer. An earlier end of the input gives the error `eof_error`.
fn read_exact_or(
    input: &mut impl Read,
    buffer: &mut [u8],
    eof_error: SealedFileError,
) -> Result<(), SealedFileError> {
    input.read_exact(buffer).map_err(|error| match error.kind() {
        io::ErrorKind::UnexpectedEof => eof_error,
        _ => SealedFileError::Io(error),
    })
}

#[cfg(test)]
mod tests;
