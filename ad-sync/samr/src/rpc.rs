//! Connection-oriented DCE/RPC (C706 chapter 12, MS-RPCE 2.2.2), for calls and answers that fit into one fragment.

use crate::RpcError;
use crate::ntlm::{NtlmSession, SIGNATURE_LENGTH};
use crate::wire::{WireReader, length_u16};
use tokio::io::{AsyncRead, AsyncReadExt as _, AsyncWrite, AsyncWriteExt as _};
use zeroize::Zeroizing;

/// An interface or an encoding, as on the wire: its UUID, its major and its minor version.
pub(crate) type SyntaxId = [u8; 20];

/// 12345778-1234-abcd-ef00-0123456789ac, version 1.0.
pub(crate) const SAMR_SYNTAX: SyntaxId =
    *b"\x78\x57\x34\x12\x34\x12\xcd\xab\xef\x00\x01\x23\x45\x67\x89\xac\x01\0\0\0";
/// 8a885d04-1ceb-11c9-9fe8-08002b104860, version 2.0.
pub(crate) const NDR_SYNTAX: SyntaxId =
    *b"\x04\x5d\x88\x8a\xeb\x1c\xc9\x11\x9f\xe8\x08\x00\x2b\x10\x48\x60\x02\0\0\0";

const PDU_REQUEST: u8 = 0;
const PDU_RESPONSE: u8 = 2;
const PDU_FAULT: u8 = 3;
const PDU_BIND: u8 = 11;
const PDU_BIND_ACK: u8 = 12;
const PDU_BIND_NAK: u8 = 13;
const PDU_AUTH3: u8 = 16;

const RPC_VERSION: u8 = 5;
const FIRST_AND_LAST_FRAGMENT: u8 = 3;
const LITTLE_ENDIAN: u8 = 0x10;
const AUTH_TYPE_NTLM: u8 = 10;
const PACKET_PRIVACY: u8 = 6;

const HEADER_LEN: usize = 16;
/// What a request or a response has between the header and its arguments.
const CALL_HEADER_LEN: usize = 8;
const TRAILER_LEN: usize = 8;
const MAX_FRAGMENT_LEN: u16 = 4280;

const FAULT_ACCESS_DENIED: u32 = 5;
const FAULT_PROTOCOL_ERROR: u32 = 0x1c01_000b;

/// A packet from the server.
struct RpcPacket {
    kind: u8,
    header: [u8; HEADER_LEN],
    body: Vec<u8>,
    /// The security trailer and its token, or nothing.
    verifier: Vec<u8>,
}

impl RpcPacket {
    /// Returns the length of the body's padding, and the NTLM token.
    fn token(&self) -> Result<(usize, &[u8]), RpcError> {
        match self.verifier.split_first_chunk::<TRAILER_LEN>() {
            Some(([AUTH_TYPE_NTLM, PACKET_PRIVACY, padding, ..], token)) => Ok(((*padding).into(), token)),
            _ => Err(RpcError::Downgrade("packet privacy")),
        }
    }
}

/// The security trailer before each token (MS-RPCE 2.2.2.11).
fn trailer(padding: u8) -> [u8; TRAILER_LEN] {
    [AUTH_TYPE_NTLM, PACKET_PRIVACY, padding, 0, 0, 0, 0, 0]
}

pub(crate) struct RpcConnection<S> {
    stream: S,
    call_id: u32,
}

impl<S: AsyncRead + AsyncWrite + Unpin + Send> RpcConnection<S> {
    pub(crate) fn new(stream: S) -> Self {
        Self { stream, call_id: 1 }
    }

    pub(crate) async fn bind_anonymously(&mut self, interface: &SyntaxId) -> Result<(), RpcError> {
        self.bind(interface, None).await.map(drop)
    }

    /// Sends NTLM's first message, and returns the server's challenge.
    pub(crate) async fn bind_with_token(
        &mut self,
        interface: &SyntaxId,
        token: &[u8],
    ) -> Result<Vec<u8>, RpcError> {
        Ok(self.bind(interface, Some(token)).await?.token()?.1.to_vec())
    }

    /// Sends NTLM's last message, which the server does not answer.
    pub(crate) async fn authenticate(&mut self, token: &[u8]) -> Result<(), RpcError> {
        self.send(PDU_AUTH3, &[0; 4], Some(token)).await
    }

    pub(crate) async fn call(&mut self, operation: u16, arguments: &[u8]) -> Result<Vec<u8>, RpcError> {
        let start = self.next_call(operation, arguments)?;
        self.send(PDU_REQUEST, &[&start, arguments].concat(), None).await?;
        let response = self.receive_response().await?;
        let mut reader = WireReader::new("RPC response", &response.body);
        reader.take(CALL_HEADER_LEN)?;
        Ok(reader.rest().to_vec())
    }

    pub(crate) async fn call_sealed(
        &mut self,
        session: &mut NtlmSession,
        operation: u16,
        arguments: &[u8],
    ) -> Result<Vec<u8>, RpcError> {
        let start = self.next_call(operation, arguments)?;
        let padding = vec![0; arguments.len().next_multiple_of(16) - arguments.len()];
        let mut body = Zeroizing::new([arguments, &padding].concat());
        let header = self.header(PDU_REQUEST, CALL_HEADER_LEN + body.len(), Some(SIGNATURE_LENGTH))?;
        let before = [header, start].concat();
        let after = trailer(padding.len() as u8);
        let signature = session.seal(&before, &mut body, &after);
        self.write(&[&before, &body, &after, &signature]).await?;

        let response = match self.receive_response().await {
            // Samba answers the first call in this way when the logon has failed.
            Err(RpcError::Failed(FAULT_PROTOCOL_ERROR)) if self.call_id == 2 => Err(RpcError::AccessDenied),
            response => response,
        }?;
        let (padding, signature) = response.token().map_err(|_| RpcError::BadSignature)?;
        let mut reader = WireReader::new("RPC response", &response.body);
        let before = [&response.header, reader.take(CALL_HEADER_LEN)?].concat();
        let after = response.verifier.get(..TRAILER_LEN).unwrap_or_default();
        let mut results = reader.rest().to_vec();
        session.unseal(&before, &mut results, after, signature)?;
        results.truncate(results.len().saturating_sub(padding));
        Ok(results)
    }

    async fn bind(&mut self, interface: &SyntaxId, token: Option<&[u8]>) -> Result<RpcPacket, RpcError> {
        let size = MAX_FRAGMENT_LEN.to_le_bytes();
        let new_group = [0; 4];
        let one_context = [1, 0, 0, 0];
        let with_one_encoding = [0, 0, 1, 0];
        let body =
            [size.as_slice(), &size, &new_group, &one_context, &with_one_encoding, interface, &NDR_SYNTAX];
        self.send(PDU_BIND, &body.concat(), token).await?;
        let response = self.receive().await?;
        let mut reader = WireReader::new("answer to the RPC binding", &response.body);
        if response.kind == PDU_BIND_NAK {
            return Err(RpcError::BindRefused(reader.u16()?));
        }
        reader.require(response.kind == PDU_BIND_ACK)?;
        let _sizes_and_group = reader.take(8)?;
        let _address = reader.take_length_prefixed()?;
        reader.align(4)?;
        let [contexts, _, _, _] = reader.array()?;
        let result = reader.u16()?;
        let reason = reader.u16()?;
        if result != 0 {
            return Err(RpcError::BindRefused(reason));
        }
        let encoding = reader.array()?;
        reader.require(contexts == 1 && encoding == NDR_SYNTAX)?;
        Ok(response)
    }

    /// Starts a call, and returns what stands between its header and its arguments.
    fn next_call(&mut self, operation: u16, arguments: &[u8]) -> Result<Vec<u8>, RpcError> {
        self.call_id = self.call_id.wrapping_add(1);
        let size = u32::from(length_u16(arguments.len())?);
        let context = [0; 2];
        Ok([size.to_le_bytes().as_slice(), &context, &operation.to_le_bytes()].concat())
    }

    fn header(&self, kind: u8, body: usize, token: Option<usize>) -> Result<Vec<u8>, RpcError> {
        let size = length_u16(HEADER_LEN + body + token.map_or(0, |token| TRAILER_LEN + token))?;
        let token = length_u16(token.unwrap_or(0))?;
        let start = [RPC_VERSION, 0, kind, FIRST_AND_LAST_FRAGMENT, LITTLE_ENDIAN, 0, 0, 0];
        Ok([start.as_slice(), &size.to_le_bytes(), &token.to_le_bytes(), &self.call_id.to_le_bytes()]
            .concat())
    }

    async fn send(&mut self, kind: u8, body: &[u8], token: Option<&[u8]>) -> Result<(), RpcError> {
        let header = self.header(kind, body.len(), token.map(<[u8]>::len))?;
        match token {
            Some(token) => self.write(&[&header, body, &trailer(0), token]).await,
            None => self.write(&[&header, body]).await,
        }
    }

    async fn write(&mut self, parts: &[&[u8]]) -> Result<(), RpcError> {
        self.stream.write_all(&parts.concat()).await?;
        Ok(self.stream.flush().await?)
    }

    async fn receive_response(&mut self) -> Result<RpcPacket, RpcError> {
        let packet = self.receive().await?;
        if packet.kind == PDU_RESPONSE { Ok(packet) } else { Err(RpcError::Malformed("RPC response")) }
    }

    /// Reads the answer to the present call. A fault is not signed, so it only ever becomes an error.
    async fn receive(&mut self) -> Result<RpcPacket, RpcError> {
        let mut header = [0; HEADER_LEN];
        self.stream.read_exact(&mut header).await?;
        let mut reader = WireReader::new("RPC header", &header);
        let [version, _, kind, flags, encoding, _, _, _] = reader.array()?;
        let size = reader.u16()?;
        let token = usize::from(reader.u16()?);
        let call_id = reader.u32()?;
        let verifier = if token == 0 { 0 } else { TRAILER_LEN + token };
        reader.require(version == RPC_VERSION && encoding == LITTLE_ENDIAN && call_id == self.call_id)?;
        reader.require(
            flags & FIRST_AND_LAST_FRAGMENT == FIRST_AND_LAST_FRAGMENT && size <= MAX_FRAGMENT_LEN,
        )?;
        let body = usize::from(size).checked_sub(HEADER_LEN + verifier).ok_or_else(|| reader.malformed())?;
        let mut packet = RpcPacket { kind, header, body: vec![0; body], verifier: vec![0; verifier] };
        self.stream.read_exact(&mut packet.body).await?;
        self.stream.read_exact(&mut packet.verifier).await?;
        if kind != PDU_FAULT {
            return Ok(packet);
        }
        let mut reader = WireReader::new("RPC fault", &packet.body);
        reader.take(CALL_HEADER_LEN)?;
        Err(match reader.u32()? {
            FAULT_ACCESS_DENIED => RpcError::AccessDenied,
            status => RpcError::Failed(status),
        })
    }
}
