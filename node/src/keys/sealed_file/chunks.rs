//! Writes and reads the encrypted chunks of a sealed file.

use super::{SealedFileError, SealedFileHeader, encode_preamble, read_exact_or};
use crate::keys::keyring::{OpenStream, SealStream};
use passquorum_domain::ports::Entropy;
use std::io::{self, Read, Write};
use zeroize::Zeroizing;

/// The most bytes of clear text in a chunk.
const MAX_CHUNK_BYTES: usize = 64 << 10;
const TAG_LEN: usize = 16;
const FLAG_MORE: u8 = 0;
const FLAG_LAST: u8 = 1;

/// Writes a file. Without [`SealedFileWriter::finish`] the last chunk is missing, and readers refuse the file.
pub struct SealedFileWriter<W> {
    output: W,
    stream: SealStream,
    chunk: Zeroizing<Vec<u8>>,
}

impl<W: Write> SealedFileWriter<W> {
    /// Starts a file for the recipient in its header.
    ///
    /// # Errors
    /// The output cannot be written, or the header or its recipient cannot be used.
    pub fn new(output: W, header: &SealedFileHeader, entropy: &dyn Entropy) -> io::Result<Self> {
        Self::with_read_back(output, header, entropy).map(|(file, _)| file)
    }

    /// The same, with the key that opens this one file.
    pub(crate) fn with_read_back(
        mut output: W,
        header: &SealedFileHeader,
        entropy: &dyn Entropy,
    ) -> io::Result<(Self, ReadBackKey)> {
        let preamble = encode_preamble(header).map_err(io::Error::other)?;
        let (encapped, stream, open_stream) =
            header.recipient.public_key().begin_stream(&preamble, entropy).map_err(io::Error::other)?;
        let prefix = [preamble.as_slice(), &encapped].concat();
        output.write_all(&prefix)?;
        let file = Self { output, stream, chunk: Zeroizing::new(Vec::with_capacity(MAX_CHUNK_BYTES)) };
        Ok((file, ReadBackKey { header: header.clone(), prefix, stream: open_stream }))
    }

    /// Completes the file.
    ///
    /// # Errors
    /// The output cannot be written.
    pub fn finish(mut self) -> io::Result<W> {
        self.write_chunk(FLAG_LAST)?;
        self.output.flush()?;
        Ok(self.output)
    }

    fn write_chunk(&mut self, flag: u8) -> io::Result<()> {
        let sealed = self.stream.seal(&self.chunk, &[flag]).map_err(io::Error::other)?;
        self.chunk.clear();
        let length = u32::try_from(sealed.len()).map_err(io::Error::other)?;
        self.output.write_all(&[flag])?;
        self.output.write_all(&length.to_be_bytes())?;
        self.output.write_all(&sealed)
    }
}

impl<W: Write> Write for SealedFileWriter<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        // A full chunk waits until more data arrives, since it may be the last one.
        if self.chunk.len() == MAX_CHUNK_BYTES {
            self.write_chunk(FLAG_MORE)?;
        }
        let free = MAX_CHUNK_BYTES.saturating_sub(self.chunk.len()).min(bytes.len());
        let (accepted, _) = bytes.split_at_checked(free).unwrap_or((bytes, &[]));
        self.chunk.extend_from_slice(accepted);
        Ok(accepted.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.output.flush()
    }
}

/// Lets the writer of a file read it once, without the recipient's private key.
pub(crate) struct ReadBackKey {
    pub(crate) header: SealedFileHeader,
    /// All bytes before the first chunk.
    prefix: Vec<u8>,
    stream: OpenStream,
}

impl ReadBackKey {
    pub(crate) fn open<R: Read>(self, mut input: R) -> Result<PlaintextReader<R>, SealedFileError> {
        let mut prefix = vec![0; self.prefix.len()];
        read_exact_or(&mut input, &mut prefix, SealedFileError::Truncated(0))?;
        if prefix != self.prefix {
            return Err(SealedFileError::Damaged(0));
        }
        Ok(PlaintextReader::new(input, self.stream))
    }
}

/// The clear text of a file. Callers may use what they read only after [`PlaintextReader::finish`] has confirmed that the file is
/// complete.
pub struct PlaintextReader<R> {
    input: R,
    stream: OpenStream,
    chunk: Zeroizing<Vec<u8>>,
    offset: usize,
    chunk_count: u64,
    is_last: bool,
}

impl<R: Read> PlaintextReader<R> {
    pub(super) fn new(input: R, stream: OpenStream) -> Self {
        Self { input, stream, chunk: Zeroizing::default(), offset: 0, chunk_count: 0, is_last: false }
    }

    /// Fills the buffer with the next bytes.
    ///
    /// # Errors
    /// The file is damaged, or has fewer bytes.
    pub fn read_exact(&mut self, mut buffer: &mut [u8]) -> Result<(), SealedFileError> {
        while !buffer.is_empty() {
            let available = self.chunk.get(self.offset..).unwrap_or_default();
            if available.is_empty() {
                if self.is_last {
                    return Err(SealedFileError::Inconsistent(
                        "it ends in the middle of a record".to_owned(),
                    ));
                }
                self.next_chunk()?;
                continue;
            }
            let length = available.len().min(buffer.len());
            let (destination, rest) = buffer.split_at_mut(length);
            destination.copy_from_slice(available.get(..length).unwrap_or_default());
            buffer = rest;
            self.offset = self.offset.saturating_add(length);
        }
        Ok(())
    }

    /// Reads everything up to the end of the file.
    ///
    /// # Errors
    /// The file is damaged, or has more than `max_len` bytes left.
    pub fn read_all(mut self, max_len: usize) -> Result<Zeroizing<Vec<u8>>, SealedFileError> {
        let mut plaintext = Zeroizing::new(Vec::new());
        loop {
            plaintext.extend_from_slice(self.chunk.get(self.offset..).unwrap_or_default());
            if plaintext.len() > max_len {
                return Err(SealedFileError::Inconsistent(format!("it holds more than {max_len} bytes")));
            }
            self.offset = self.chunk.len();
            if self.is_last {
                self.finish()?;
                return Ok(plaintext);
            }
            self.next_chunk()?;
        }
    }

    /// Verifies that the file ends here.
    ///
    /// # Errors
    /// More data follows, or the end is missing.
    pub fn finish(mut self) -> Result<(), SealedFileError> {
        if self.offset < self.chunk.len() {
            return Err(SealedFileError::TrailingBytes);
        }
        if !self.is_last {
            self.next_chunk()?;
            if !self.is_last || !self.chunk.is_empty() {
                return Err(SealedFileError::TrailingBytes);
            }
        }
        match self.input.read(&mut [0])? {
            0 => Ok(()),
            _ => Err(SealedFileError::TrailingBytes),
        }
    }

    fn next_chunk(&mut self) -> Result<(), SealedFileError> {
        self.chunk_count = self.chunk_count.saturating_add(1);
        let number = self.chunk_count;
        let mut head = [0; 5];
        read_exact_or(&mut self.input, &mut head, SealedFileError::Truncated(number))?;
        let [flag, l0, l1, l2, l3] = head;
        let length = usize::try_from(u32::from_be_bytes([l0, l1, l2, l3])).unwrap_or(usize::MAX);
        if flag > FLAG_LAST || !(TAG_LEN..=MAX_CHUNK_BYTES + TAG_LEN).contains(&length) {
            return Err(SealedFileError::Damaged(number));
        }
        let mut sealed = vec![0; length];
        read_exact_or(&mut self.input, &mut sealed, SealedFileError::Truncated(number))?;
        let opened = self.stream.open(&sealed, &[flag]);
        self.chunk = opened.map_err(|_| SealedFileError::Damaged(number))?;
        self.offset = 0;
        self.is_last = flag == FLAG_LAST;
        Ok(())
    }
}
