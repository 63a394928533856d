//! The format of a snapshot file.
//!
//! Numbers are big-endian. Each cell appears once, in key order. The envelope has the version of the format. The bytes
//! depend only on the state, so equal states have equal snapshots. The digest is that of the writer's machine. The code
//! that restores a machine from the cells compares the machine's digest with it.

use sha2::{Digest, Sha256};

use crate::codec::{self, PayloadKind};
use crate::digest::CellsDigest;
use crate::engine::KeyValue;
use crate::error::StoreError;
use crate::raft_format::RaftFormat as _;
use crate::raft_types::SnapshotMeta;
use crate::snapshot::SnapshotBody;

const META_KIND: PayloadKind = PayloadKind::new(6, 2);
const META_KIND_WITHOUT_DIGEST: PayloadKind = PayloadKind::new(6, 1);
const DIGEST_LEN: usize = 32;
const END_MARKER: u32 = u32::MAX;
const BUFFER_BYTES: usize = 256 << 10;

pub(crate) fn write(
    body: &mut SnapshotBody,
    meta: &SnapshotMeta,
    cells: impl Iterator<Item = KeyValue>,
    machine_digest: CellsDigest,
) -> Result<(), StoreError> {
    let mut output = SnapshotWriter { body, buffer: Vec::with_capacity(BUFFER_BYTES), digest: Sha256::new() };
    let header = meta
        .encode(META_KIND)
        .map_err(|e| StoreError::Refused(format!("the snapshot header cannot be stored: {e}")))?;
    output.put(&checked_len(&header)?.to_be_bytes())?;
    output.put(&header)?;
    let mut count = 0_u64;
    let mut last_key = None;
    for (key, value) in cells {
        // Such a snapshot could not be read, and must not replace one that can.
        if last_key.is_some_and(|last| last >= key) {
            return Err(StoreError::Refused("the cells of the state are not in key order".into()));
        }
        output.put(&checked_len(&key)?.to_be_bytes())?;
        output.put(&checked_len(&value)?.to_be_bytes())?;
        output.put(&key)?;
        output.put(&value)?;
        count += 1;
        last_key = Some(key);
    }
    output.put(&END_MARKER.to_be_bytes())?;
    output.put(&count.to_be_bytes())?;
    output.put(&machine_digest.to_bytes())?;
    output.finish()
}

/// The content of a snapshot.
pub(crate) struct SnapshotContents<T> {
    pub(crate) meta: SnapshotMeta,
    /// What was made of the cells.
    pub(crate) value: T,
    /// The digest of the writer's machine; absent in version 1.
    pub(crate) digest: Option<CellsDigest>,
}

/// Passes the cells to `build` one by one, so that they are never all in memory. Returns the result only if the whole
/// snapshot is intact.
pub(crate) fn read<T>(
    body: &SnapshotBody,
    build: impl FnOnce(&mut dyn Iterator<Item = KeyValue>) -> T,
) -> Result<SnapshotContents<T>, StoreError> {
    let mut input = SnapshotReader::new(body);
    let header = input.read_header()?;
    let meta = decode_meta(&header)?;
    let mut cells = CellReader::new(input);
    let value = build(&mut cells);
    Ok(SnapshotContents { meta, value, digest: cells.finish(has_digest(&header)?)? })
}

pub(crate) fn read_meta(body: &SnapshotBody) -> Result<SnapshotMeta, StoreError> {
    decode_meta(&SnapshotReader::new(body).read_header()?)
}

/// Verifies the whole snapshot without keeping its content.
pub(crate) fn verify(body: &SnapshotBody) -> Result<(), StoreError> {
    let mut input = SnapshotReader::new(body);
    let header = input.read_header()?;
    CellReader::new(input).finish(has_digest(&header)?).map(drop)
}

fn has_digest(header: &[u8]) -> Result<bool, StoreError> {
    let (kind, _) = codec::parse_envelope(header).map_err(|e| corrupt(&e.to_string()))?;
    Ok(kind != META_KIND_WITHOUT_DIGEST)
}

fn decode_meta(header: &[u8]) -> Result<SnapshotMeta, StoreError> {
    let kind = if has_digest(header)? { META_KIND } else { META_KIND_WITHOUT_DIGEST };
    SnapshotMeta::decode(kind, header).map_err(|e| corrupt(&e.to_string()))
}

fn corrupt(detail: &str) -> StoreError {
    StoreError::corrupt("snapshot", detail)
}

fn checked_len(bytes: &[u8]) -> Result<u32, StoreError> {
    match u32::try_from(bytes.len()) {
        Ok(length) if length < END_MARKER => Ok(length),
        _ => Err(StoreError::Refused(format!("a snapshot cell of {} bytes", bytes.len()))),
    }
}

struct SnapshotWriter<'a> {
    body: &'a mut SnapshotBody,
    buffer: Vec<u8>,
    digest: Sha256,
}

impl SnapshotWriter<'_> {
    fn put(&mut self, bytes: &[u8]) -> Result<(), StoreError> {
        self.digest.update(bytes);
        self.buffer.extend_from_slice(bytes);
        if self.buffer.len() < BUFFER_BYTES {
            return Ok(());
        }
        let previous_len = self.body.len();
        self.flush()?;
        self.body.throttle(previous_len)
    }

    fn flush(&mut self) -> Result<(), StoreError> {
        self.body.append(self.body.len(), &self.buffer)?;
        self.buffer.clear();
        Ok(())
    }

    fn finish(mut self) -> Result<(), StoreError> {
        let digest = self.digest.clone().finalize();
        self.buffer.extend_from_slice(&digest);
        self.flush()
    }
}

struct SnapshotReader<'a> {
    body: &'a SnapshotBody,
    offset: u64,
    buffer: Vec<u8>,
    consumed: usize,
    digest: Sha256,
}

impl<'a> SnapshotReader<'a> {
    fn new(body: &'a SnapshotBody) -> Self {
        Self { body, offset: 0, buffer: Vec::new(), consumed: 0, digest: Sha256::new() }
    }

    /// The next `size` bytes. A size beyond the end is refused before any memory is allocated.
    fn read_slice(&mut self, size: usize) -> Result<&[u8], StoreError> {
        let buffered = self.buffer.len().saturating_sub(self.consumed);
        if size > buffered {
            let remaining = self.body.len().saturating_sub(self.offset);
            if (size - buffered) as u64 > remaining {
                return Err(corrupt(&format!("it ends early, at byte {}", self.body.len())));
            }
            self.buffer.drain(..self.consumed);
            self.consumed = 0;
            let chunk = self.body.read_at(self.offset, (size - buffered).max(BUFFER_BYTES))?;
            self.offset += chunk.len() as u64;
            self.buffer.extend_from_slice(&chunk);
        }
        let bytes = self.buffer.get(self.consumed..self.consumed + size);
        let bytes = bytes.ok_or_else(|| corrupt("it was cut short while it was read"))?;
        self.consumed += size;
        self.digest.update(bytes);
        Ok(bytes)
    }

    fn read_array<const N: usize>(&mut self) -> Result<[u8; N], StoreError> {
        self.read_slice(N)?.try_into().map_err(|_| corrupt("it was cut short while it was read"))
    }

    fn read_header(&mut self) -> Result<Vec<u8>, StoreError> {
        let size = u32::from_be_bytes(self.read_array()?);
        Ok(self.read_slice(size as usize)?.to_vec())
    }
}

/// The cells of a snapshot. They end at the first error, which [`CellReader::finish`] returns.
struct CellReader<'a> {
    input: SnapshotReader<'a>,
    count: u64,
    last_key: Vec<u8>,
    end: Option<Result<(), StoreError>>,
}

impl<'a> CellReader<'a> {
    fn new(input: SnapshotReader<'a>) -> Self {
        Self { input, count: 0, last_key: Vec::new(), end: None }
    }

    fn read_cell(&mut self) -> Result<Option<KeyValue>, StoreError> {
        let key = u32::from_be_bytes(self.input.read_array()?);
        if key == END_MARKER {
            return Ok(None);
        }
        let value = u32::from_be_bytes(self.input.read_array()?);
        let key = self.input.read_slice(key as usize)?.to_vec();
        let value = self.input.read_slice(value as usize)?.to_vec();
        if self.count > 0 && self.last_key >= key {
            return Err(corrupt("a cell is duplicate or out of order"));
        }
        self.last_key.clone_from(&key);
        self.count += 1;
        Ok(Some((key, value)))
    }

    /// Reads to the end, verifies everything, and returns the digest of the writer's machine.
    fn finish(mut self, with_digest: bool) -> Result<Option<CellsDigest>, StoreError> {
        self.by_ref().for_each(drop);
        let Self { mut input, count, end, .. } = self;
        end.transpose()?;
        let stored_count = u64::from_be_bytes(input.read_array()?);
        let digest =
            with_digest.then(|| input.read_array::<DIGEST_LEN>()).transpose()?.map(CellsDigest::from_bytes);
        let computed = input.digest.clone().finalize();
        if input.read_slice(computed.len())? != computed.as_slice() {
            return Err(corrupt("its checksum is wrong"));
        }
        if stored_count != count {
            return Err(corrupt(&format!("it has {count} cells where {stored_count} were written")));
        }
        if input.consumed < input.buffer.len() || input.offset < input.body.len() {
            return Err(corrupt("bytes follow its end"));
        }
        Ok(digest)
    }
}

impl Iterator for CellReader<'_> {
    type Item = KeyValue;

    fn next(&mut self) -> Option<KeyValue> {
        if self.end.is_some() {
            return None;
        }
        match self.read_cell() {
            Ok(Some(cell)) => Some(cell),
            result => {
                self.end = Some(result.map(drop));
                None
            }
        }
    }
}
