//! A RADIUS client for one request to one server (RFC 2865): PAP, challenges, and `Message-Authenticator` (RFC 3579).

pub(crate) mod packet;
#[cfg(test)]
mod tests;

use packet::AccessRequest;
use passquorum_domain::ports::{ExternalServices, ServiceError};
use passquorum_domain::types::address::HostPort;
use passquorum_domain::types::time::Span;
use serde::{Deserialize, Serialize};
use zeroize::Zeroizing;

/// The longest password, in bytes.
pub const MAX_PASSWORD_BYTES: usize = 128;
/// The longest time between two copies of a request.
const MAX_RETRANSMIT_INTERVAL: Span = Span::seconds(3);
/// How many unusable datagrams are skipped before the request is sent again.
const MAX_INVALID_DATAGRAMS: usize = 8;

pub struct RadiusEndpoint {
    pub address: HostPort,
    pub secret: Zeroizing<Vec<u8>>,
    pub timeout: Span,
    pub accept_unsigned: bool,
    /// It gets one copy of a request, since it might take another for a new one.
    pub sends_push: bool,
}

pub struct RadiusRequest {
    pub user: String,
    pub password: Zeroizing<String>,
    pub nas_identifier: String,
    /// The `State` of the challenge that this answers.
    pub state: Option<Vec<u8>>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RadiusResponse {
    pub verdict: RadiusResponseCode,
    /// The text of `Reply-Message`, on one line.
    pub message: String,
    pub state: Option<Vec<u8>>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum RadiusResponseCode {
    Accept,
    Reject,
    Challenge,
}

#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum RadiusError {
    #[error(transparent)]
    Service(#[from] ServiceError),
    #[error(
        "it did not answer in time; a server also stays silent if the shared secret is wrong, or if this node is not among its clients"
    )]
    Timeout,
    #[error("its answer was made with another shared secret; enter the same one on both sides")]
    WrongSecret,
    #[error("its answer has no Message-Authenticator; update the server, or set accept_unsigned for it")]
    Unsigned,
    #[error("its answer is no RADIUS answer to this request")]
    Malformed,
    #[error("the user name or the password does not fit into a request")]
    InvalidLength,
}

/// Asks one server. Every copy of the request is the same packet, so the server checks it once. `random` must be unpredictable
/// and new.
pub async fn authenticate(
    services: &dyn ExternalServices,
    server: &RadiusEndpoint,
    request: &RadiusRequest,
    random: [u8; 17],
) -> Result<RadiusResponse, RadiusError> {
    let packet = AccessRequest::new(request, &server.secret, random)?;
    let mut socket = services.connect_udp(&server.address).await?;
    let attempts =
        if server.sends_push { 1 } else { server.timeout.0.div_ceil(MAX_RETRANSMIT_INTERVAL.0).max(2) };
    let mut last_error = RadiusError::Timeout;
    for _ in 0..attempts {
        socket.send(packet.as_bytes()).await?;
        for _ in 0..MAX_INVALID_DATAGRAMS {
            let datagram = match socket.receive(Span(server.timeout.0 / attempts)).await {
                Err(ServiceError::Timeout) => break,
                other => other?,
            };
            match packet.parse_response(&datagram, server) {
                // Anybody can send these, so the real answer may still follow.
                Err(error @ (RadiusError::Malformed | RadiusError::WrongSecret)) => last_error = error,
                other => return other,
            }
        }
    }
    Err(last_error)
}
