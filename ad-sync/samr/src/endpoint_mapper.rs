//! Asks a host at which TCP port it serves SAMR (`ept_map`, C706 appendices L and O).

use crate::RpcError;
use crate::rpc::{NDR_SYNTAX, RpcConnection, SAMR_SYNTAX, SyntaxId};
use crate::wire::{WireReader, length_u16, pad};
use tokio::io::{AsyncRead, AsyncWrite};

/// The TCP port of the endpoint mapper.
pub const ENDPOINT_MAPPER_PORT: u16 = 135;

/// e1af8308-5d1f-11c9-91a4-08002b14a0fa, version 3.0.
const EPM_INTERFACE: SyntaxId =
    *b"\x08\x83\xaf\xe1\x1f\x5d\xc9\x11\x91\xa4\x08\x00\x2b\x14\xa0\xfa\x03\0\0\0";
const OPNUM_EPT_MAP: u16 = 3;
const NOT_REGISTERED: u32 = 0x16c9_a0d6;

/// The protocols on the floors of a tower, which is how the mapper describes an endpoint.
const PROTOCOL_UUID: u8 = 0x0d;
const PROTOCOL_NCACN: u8 = 0x0b;
const PROTOCOL_TCP: u8 = 0x07;
const PROTOCOL_IP: u8 = 0x09;

const CONTEXT_HANDLE_LEN: usize = 20;

/// Returns the port of SAMR on the host whose endpoint mapper `stream` is connected to. The answer is not
/// authenticated, so the address in it is ignored.
///
/// # Errors
/// [`RpcError::NoEndpoint`] when the host does not serve SAMR over TCP.
pub async fn find_port(stream: impl AsyncRead + AsyncWrite + Unpin + Send) -> Result<u16, RpcError> {
    let mut connection = RpcConnection::new(stream);
    connection.bind_anonymously(&EPM_INTERFACE).await?;
    parse_port(&connection.call(OPNUM_EPT_MAP, &encode_request()?).await?)
}

fn encode_request() -> Result<Vec<u8>, RpcError> {
    let syntax =
        |[id @ .., low, high]: SyntaxId| ([[PROTOCOL_UUID].as_slice(), &id].concat(), vec![low, high]);
    let any = |protocol, size| (vec![protocol], vec![0; size]);
    let floors = [
        syntax(SAMR_SYNTAX),
        syntax(NDR_SYNTAX),
        any(PROTOCOL_NCACN, 2),
        any(PROTOCOL_TCP, 2),
        any(PROTOCOL_IP, 4),
    ];
    let mut tower = length_u16(floors.len())?.to_le_bytes().to_vec();
    for side in floors.into_iter().flat_map(<[_; 2]>::from) {
        tower.extend(length_u16(side.len())?.to_le_bytes());
        tower.extend(side);
    }
    let size = u32::from(length_u16(tower.len())?).to_le_bytes();
    let object_pointer = [1, 0, 0, 0];
    let no_object = [0; 16];
    let tower_pointer = [2, 0, 0, 0];
    let mut arguments =
        [object_pointer.as_slice(), &no_object, &tower_pointer, &size, &size, &tower].concat();
    pad(&mut arguments, 4);
    arguments.extend([0; CONTEXT_HANDLE_LEN]);
    let max_towers = 1_u32;
    arguments.extend(max_towers.to_le_bytes());
    Ok(arguments)
}

pub(crate) fn parse_port(results: &[u8]) -> Result<u16, RpcError> {
    let mut reader = WireReader::new("answer of the endpoint mapper", results);
    let status = reader.status()?;
    let _handle = reader.take(CONTEXT_HANDLE_LEN)?;
    let towers = reader.u32()?;
    match (status, towers) {
        (NOT_REGISTERED, _) | (0, 0) => return Err(RpcError::NoEndpoint),
        (0, towers) => reader.require(towers == 1)?,
        (status, _) => return Err(RpcError::Failed(status)),
    }
    let _array_bounds = reader.take(12)?;
    let _pointer = reader.take(4)?;
    let _tower_sizes = reader.take(8)?;
    for _ in 0..reader.u16()? {
        if let ([PROTOCOL_TCP], &[high, low]) =
            (reader.take_length_prefixed()?, reader.take_length_prefixed()?)
        {
            return Some(u16::from_be_bytes([high, low]))
                .filter(|port| *port != 0)
                .ok_or(RpcError::NoEndpoint);
        }
    }
    Err(RpcError::NoEndpoint)
}
