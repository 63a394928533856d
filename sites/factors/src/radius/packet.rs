//! Writes an Access-Request, and verifies and reads its answer.

use super::{
    MAX_PASSWORD_BYTES, RadiusEndpoint, RadiusError, RadiusRequest, RadiusResponse, RadiusResponseCode,
};
use hmac::{Hmac, KeyInit as _, Mac as _};
use md5::{Digest as _, Md5};
use subtle::ConstantTimeEq as _;

const ACCESS_REQUEST: u8 = 1;
const ACCESS_ACCEPT: u8 = 2;
const ACCESS_REJECT: u8 = 3;
const ACCESS_CHALLENGE: u8 = 11;

const USER_NAME: u8 = 1;
const USER_PASSWORD: u8 = 2;
const REPLY_MESSAGE: u8 = 18;
const STATE: u8 = 24;
const NAS_IDENTIFIER: u8 = 32;
const MESSAGE_AUTHENTICATOR: u8 = 80;

const HEADER_LEN: usize = 20;
const BLOCK_LEN: usize = 16;
/// In characters.
const MAX_MESSAGE_LEN: usize = 500;

pub(crate) struct AccessRequest {
    identifier: u8,
    authenticator: [u8; BLOCK_LEN],
    bytes: Vec<u8>,
}

impl AccessRequest {
    pub(crate) fn new(request: &RadiusRequest, secret: &[u8], random: [u8; 17]) -> Result<Self, RadiusError> {
        let [identifier, authenticator @ ..] = random;
        let password = hide_password(request.password.as_bytes(), secret, authenticator)?;
        let values = [
            (USER_NAME, request.user.as_bytes()),
            (USER_PASSWORD, &password),
            (NAS_IDENTIFIER, request.nas_identifier.as_bytes()),
        ];
        let mut attributes = Vec::new();
        for (kind, value) in values.into_iter().chain(request.state.as_deref().map(|state| (STATE, state))) {
            attributes.extend([kind, u8::try_from(value.len() + 2).map_err(|_| RadiusError::InvalidLength)?]);
            attributes.extend(value);
        }
        let length = u16::try_from(HEADER_LEN + 2 + BLOCK_LEN + attributes.len())
            .map_err(|_| RadiusError::InvalidLength)?;
        let [high, low] = length.to_be_bytes();
        // The signature comes first, as the advice against Blast-RADIUS has it.
        let head =
            [&[ACCESS_REQUEST, identifier, high, low][..], &authenticator, &[MESSAGE_AUTHENTICATOR, 18]]
                .concat();
        let signature = message_authenticator(secret, &[&head, &[0; BLOCK_LEN], &attributes])?;
        Ok(Self { identifier, authenticator, bytes: [&head[..], &signature, &attributes].concat() })
    }

    pub(crate) fn as_bytes(&self) -> &[u8] {
        &self.bytes
    }

    pub(crate) fn parse_response(
        &self,
        datagram: &[u8],
        server: &RadiusEndpoint,
    ) -> Result<RadiusResponse, RadiusError> {
        let packet = RadiusPacket::parse(datagram).ok_or(RadiusError::Malformed)?;
        let verdict = match packet.head {
            [_, identifier, ..] if *identifier != self.identifier => return Err(RadiusError::Malformed),
            [ACCESS_ACCEPT, ..] => RadiusResponseCode::Accept,
            [ACCESS_REJECT, ..] => RadiusResponseCode::Reject,
            [ACCESS_CHALLENGE, ..] => RadiusResponseCode::Challenge,
            _ => return Err(RadiusError::Malformed),
        };
        self.verify(&packet, server)?;
        let text = packet.values(REPLY_MESSAGE).map(String::from_utf8_lossy).collect::<Vec<_>>().join(" ");
        let words = text.split(|character: char| character.is_whitespace() || character.is_control());
        let line = words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ");
        let state = packet.values(STATE).next().map(<[u8]>::to_vec);
        Ok(RadiusResponse { verdict, message: line.chars().take(MAX_MESSAGE_LEN).collect(), state })
    }

    fn verify(&self, packet: &RadiusPacket<'_>, server: &RadiusEndpoint) -> Result<(), RadiusError> {
        let digest = Md5::new().chain_update(packet.head).chain_update(self.authenticator);
        let digest = digest.chain_update(packet.body).chain_update(&*server.secret).finalize();
        if !bool::from(digest[..].ct_eq(packet.authenticator)) {
            return Err(RadiusError::WrongSecret);
        }
        let Some(received) =
            packet.attributes.iter().find(|attribute| attribute.kind == MESSAGE_AUTHENTICATOR)
        else {
            return if server.accept_unsigned { Ok(()) } else { Err(RadiusError::Unsigned) };
        };
        let (before, rest) = packet.body.split_at_checked(received.offset).ok_or(RadiusError::Malformed)?;
        let after = rest.get(received.value.len()..).ok_or(RadiusError::Malformed)?;
        let expected = message_authenticator(
            &server.secret,
            &[packet.head, &self.authenticator, before, &[0; BLOCK_LEN], after],
        )?;
        if expected[..].ct_eq(received.value).into() { Ok(()) } else { Err(RadiusError::WrongSecret) }
    }
}

struct RadiusPacket<'d> {
    /// Code, identifier and length.
    head: &'d [u8; 4],
    authenticator: &'d [u8; BLOCK_LEN],
    body: &'d [u8],
    attributes: Vec<RadiusAttribute<'d>>,
}

struct RadiusAttribute<'d> {
    kind: u8,
    /// Where its value begins in the body.
    offset: usize,
    value: &'d [u8],
}

impl<'d> RadiusPacket<'d> {
    fn parse(datagram: &'d [u8]) -> Option<Self> {
        let (head @ [_, _, high, low], rest) = datagram.split_first_chunk::<4>()?;
        let (authenticator, rest) = rest.split_first_chunk()?;
        // Bytes beyond the length are padding.
        let body = rest.get(..usize::from(u16::from_be_bytes([*high, *low])).checked_sub(HEADER_LEN)?)?;
        let mut attributes = Vec::new();
        let mut remaining = body;
        while !remaining.is_empty() {
            let ([kind, length], rest) = remaining.split_first_chunk::<2>()?;
            let (value, after) = rest.split_at_checked(usize::from(length.checked_sub(2)?))?;
            attributes.push(RadiusAttribute { kind: *kind, offset: body.len() - rest.len(), value });
            remaining = after;
        }
        Some(Self { head, authenticator, body, attributes })
    }

    fn values(&self, kind: u8) -> impl Iterator<Item = &'d [u8]> {
        self.attributes
            .iter()
            .filter(move |attribute| attribute.kind == kind)
            .map(|attribute| attribute.value)
    }
}

fn message_authenticator(secret: &[u8], parts: &[&[u8]]) -> Result<[u8; BLOCK_LEN], RadiusError> {
    let mut mac = Hmac::<Md5>::new_from_slice(secret).map_err(|_| RadiusError::InvalidLength)?;
    parts.iter().for_each(|part| mac.update(part));
    Ok(mac.finalize().into_bytes().into())
}

/// RFC 2865, section 5.2.
fn hide_password(
    password: &[u8],
    secret: &[u8],
    authenticator: [u8; BLOCK_LEN],
) -> Result<Vec<u8>, RadiusError> {
    if !(1..=MAX_PASSWORD_BYTES).contains(&password.len()) {
        return Err(RadiusError::InvalidLength);
    }
    let mut hidden = Vec::new();
    let mut block = authenticator;
    for chunk in password.chunks(BLOCK_LEN) {
        block = Md5::new().chain_update(secret).chain_update(block).finalize().into();
        block.iter_mut().zip(chunk).for_each(|(byte, clear)| *byte ^= clear);
        hidden.extend(block);
    }
    Ok(hidden)
}
