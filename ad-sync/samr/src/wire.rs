//! Reads and writes the little-endian fields of RPC and NTLM.

use crate::RpcError;
use zeroize::Zeroizing;

/// Reads a message from its start. Reading past its end is an error that names the message.
pub(crate) struct WireReader<'a> {
    name: &'static str,
    length: usize,
    rest: &'a [u8],
}

impl<'a> WireReader<'a> {
    pub(crate) fn new(name: &'static str, bytes: &'a [u8]) -> Self {
        Self { name, length: bytes.len(), rest: bytes }
    }

    pub(crate) fn malformed(&self) -> RpcError {
        RpcError::Malformed(self.name)
    }

    pub(crate) fn require(&self, condition: bool) -> Result<(), RpcError> {
        if condition { Ok(()) } else { Err(self.malformed()) }
    }

    pub(crate) fn take(&mut self, count: usize) -> Result<&'a [u8], RpcError> {
        self.rest.split_off(..count).ok_or_else(|| self.malformed())
    }

    pub(crate) fn array<const N: usize>(&mut self) -> Result<[u8; N], RpcError> {
        self.take(N)?.try_into().map_err(|_| self.malformed())
    }

    pub(crate) fn u16(&mut self) -> Result<u16, RpcError> {
        self.array().map(u16::from_le_bytes)
    }

    pub(crate) fn u32(&mut self) -> Result<u32, RpcError> {
        self.array().map(u32::from_le_bytes)
    }

    /// Reads a length of two bytes, and then that many bytes.
    pub(crate) fn take_length_prefixed(&mut self) -> Result<&'a [u8], RpcError> {
        let length = self.u16()?;
        self.take(length.into())
    }

    pub(crate) fn align(&mut self, alignment: usize) -> Result<(), RpcError> {
        let read = self.length - self.rest.len();
        self.take(read.next_multiple_of(alignment) - read).map(drop)
    }

    /// Reads the last four bytes, where each call has its status.
    pub(crate) fn status(&mut self) -> Result<u32, RpcError> {
        let (rest, status) = self.rest.split_last_chunk().ok_or_else(|| self.malformed())?;
        self.rest = rest;
        self.length -= status.len();
        Ok(u32::from_le_bytes(*status))
    }

    pub(crate) fn rest(self) -> &'a [u8] {
        self.rest
    }
}

pub(crate) fn length_u16(bytes: usize) -> Result<u16, RpcError> {
    u16::try_from(bytes).map_err(|_| RpcError::TooLong)
}

pub(crate) fn pad(bytes: &mut Vec<u8>, alignment: usize) {
    bytes.resize(bytes.len().next_multiple_of(alignment), 0);
}

pub(crate) fn utf16(text: &str) -> Zeroizing<Vec<u8>> {
    // A vector that grows would leave copies of a password behind.
    let mut bytes = Zeroizing::new(Vec::with_capacity(2 * text.len()));
    bytes.extend(text.encode_utf16().flat_map(u16::to_le_bytes));
    bytes
}
