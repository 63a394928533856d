//! The format of a list of breached passwords, and the lookup in it. The caller reads the bytes.
//!
//! The file stores three bytes of each password's hash, in a bucket that the first bits of the hash select. A lookup
//! takes two small reads and no memory, however long the list is. The price: at most one in 65,000 passwords that are
//! not on the list is reported as being on it.
//!
//! The file begins with a head of 32 bytes. The buckets follow one after the other, and then the number of the first
//! entry of each bucket.

use md4::Md4;
use sha1::{Digest as _, Sha1};
use std::io::{self, Read, Seek, SeekFrom};
use zeroize::Zeroizing;

const MAGIC: [u8; 8] = *b"PQBREACH";
const FORMAT_VERSION: u8 = 1;
/// The bytes of the head.
pub const HEADER_BYTES: u64 = 32;
/// The bytes of an entry.
const ENTRY_BYTES: u64 = 3;
/// The average number of entries in a bucket lies between half of this and this.
const TARGET_BUCKET_LEN: u64 = 256;
/// No complete file has a larger bucket, because hashes are spread evenly.
const MAX_BUCKET_LEN: u64 = 1 << 20;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HashAlgorithm {
    /// SHA-1 of the password in UTF-8.
    Sha1,
    /// The hash that Windows stores: MD4 of the password in UTF-16.
    Ntlm,
}

impl HashAlgorithm {
    fn id(self) -> u8 {
        match self {
            Self::Sha1 => 1,
            Self::Ntlm => 2,
        }
    }

    /// The first eight bytes of the hash.
    #[must_use]
    pub fn hash_prefix(self, password: &str) -> u64 {
        match self {
            Self::Sha1 => leading_u64(&Sha1::digest(password)),
            Self::Ntlm => {
                let mut wide = Zeroizing::new(Vec::with_capacity(password.len().saturating_mul(2)));
                wide.extend(password.encode_utf16().flat_map(u16::to_le_bytes));
                leading_u64(&Md4::digest(&*wide))
            }
        }
    }
}

fn leading_u64(hash: &[u8]) -> u64 {
    hash.first_chunk().map_or(0, |first| u64::from_be_bytes(*first))
}

/// The description at the beginning of a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct BreachListHeader {
    pub hash: HashAlgorithm,
    /// How many bits of a hash select the bucket.
    pub bucket_bits: u32,
    pub entries: u64,
}

impl BreachListHeader {
    const MAX_BITS: u32 = 28;

    /// The number of bits for about this many passwords.
    #[must_use]
    pub fn bucket_bits_for(passwords: u64) -> u32 {
        passwords.div_ceil(TARGET_BUCKET_LEN).next_power_of_two().ilog2().min(Self::MAX_BITS)
    }

    #[must_use]
    pub fn to_bytes(self) -> [u8; HEADER_BYTES as usize] {
        let mut bytes = [0; HEADER_BYTES as usize];
        let fields =
            MAGIC.into_iter().chain([FORMAT_VERSION, self.hash.id(), self.bucket_bits.to_le_bytes()[0]]);
        let fields = fields.chain([0; 5]).chain(self.entries.to_be_bytes());
        bytes.iter_mut().zip(fields).for_each(|(byte, field)| *byte = field);
        bytes
    }

    fn from_bytes(bytes: &[u8; HEADER_BYTES as usize]) -> Option<Self> {
        let (magic, rest) = bytes.split_first_chunk::<8>()?;
        let ([format, hash, bits, ..], rest) = rest.split_first_chunk::<8>()?;
        let hash = [HashAlgorithm::Sha1, HashAlgorithm::Ntlm]
            .into_iter()
            .find(|candidate| candidate.id() == *hash)?;
        let entries = u64::from_be_bytes(*rest.first_chunk()?);
        let bucket_bits = u32::from(*bits);
        let is_valid = *magic == MAGIC
            && *format == FORMAT_VERSION
            && bucket_bits <= Self::MAX_BITS
            && entries < 1 << 40;
        is_valid.then_some(Self { hash, bucket_bits, entries })
    }

    /// The bucket of a hash, and its entry there.
    #[must_use]
    pub fn locate(self, prefix: u64) -> (u64, [u8; 3]) {
        let bucket = prefix.checked_shr(64 - self.bucket_bits).unwrap_or(0);
        let [.., a, b, c] = ((prefix << self.bucket_bits) >> 40).to_be_bytes();
        (bucket, [a, b, c])
    }

    /// The position of the list of first entries.
    fn index_offset(self) -> u64 {
        HEADER_BYTES + ENTRY_BYTES * self.entries
    }

    /// The length of the whole file.
    #[must_use]
    pub fn file_len(self) -> u64 {
        self.index_offset() + 8 * ((1 << self.bucket_bits) + 1)
    }
}

/// An open list.
#[derive(Debug)]
pub struct BreachedPasswords<F> {
    file: F,
    header: BreachListHeader,
}

impl<F: Read + Seek> BreachedPasswords<F> {
    /// Reads the head and checks that the file is complete.
    pub fn open(mut file: F) -> io::Result<Self> {
        let mut header = [0; HEADER_BYTES as usize];
        let format_error = || io::Error::other("passquorum password breach build did not write this file");
        read_at(&mut file, 0, &mut header).map_err(|_| format_error())?;
        let header = BreachListHeader::from_bytes(&header).ok_or_else(format_error)?;
        if file.seek(SeekFrom::End(0))? != header.file_len() {
            return Err(io::Error::other("a part of the file is missing; build it again"));
        }
        Ok(Self { file, header })
    }

    #[must_use]
    pub fn header(&self) -> BreachListHeader {
        self.header
    }

    pub fn contains(&mut self, password: &str) -> io::Result<bool> {
        self.contains_prefix(self.header.hash.hash_prefix(password))
    }

    /// Whether it holds the password whose hash begins with these eight bytes.
    pub fn contains_prefix(&mut self, prefix: u64) -> io::Result<bool> {
        let (bucket, entry) = self.header.locate(prefix);
        let mut bounds = [0; 16];
        read_at(&mut self.file, self.header.index_offset() + 8 * bucket, &mut bounds)?;
        let (first, end) = bounds.split_at(8);
        let first = leading_u64(first);
        let end = leading_u64(end);
        let count =
            end.checked_sub(first).filter(|count| *count < MAX_BUCKET_LEN && end <= self.header.entries);
        let count = count.ok_or_else(|| io::Error::other("the file is damaged; build it again"))?;
        let mut entries = vec![0; usize::try_from(count * ENTRY_BYTES).map_err(io::Error::other)?];
        read_at(&mut self.file, HEADER_BYTES + ENTRY_BYTES * first, &mut entries)?;
        Ok(entries.chunks_exact(entry.len()).any(|candidate| candidate == entry))
    }
}

fn read_at(file: &mut (impl Read + Seek), position: u64, bytes: &mut [u8]) -> io::Result<()> {
    file.seek(SeekFrom::Start(position))?;
    file.read_exact(bytes)
}

/// A list of a few passwords in one bucket, for tests of its readers.
#[must_use]
pub fn build_test_list<'a>(passwords: impl IntoIterator<Item = &'a str>) -> Vec<u8> {
    let header = BreachListHeader { hash: HashAlgorithm::Sha1, bucket_bits: 0, entries: 0 };
    let entries: Vec<_> =
        passwords.into_iter().map(|password| header.locate(header.hash.hash_prefix(password)).1).collect();
    let header = BreachListHeader { entries: entries.len() as u64, ..header };
    [&header.to_bytes()[..], entries.as_flattened(), &0_u64.to_be_bytes(), &header.entries.to_be_bytes()]
        .concat()
}
