//! A RADIUS server and a provider of messages. Both are slow at times and lose answers. Neither notices a repeated request, so only
//! the realm keeps one from being sent twice.

use super::realm;
use crate::fact_log::{Fact, FactLog};
use md5::{Digest as _, Md5};
use passquorum_async_methods::async_methods;
use passquorum_domain::directory::ObjectGuid;
use passquorum_domain::ports::{DatagramSocket, ExternalServices, HttpRequest, HttpResponse, ServiceError};
use passquorum_domain::types::address::HostPort;
use passquorum_domain::types::time::Span;
use rand::RngExt as _;
use rand::rngs::SmallRng;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::time::sleep;

pub(super) const RADIUS_SECRET: &[u8] = b"shared with the simulated server";
/// The server accepts a response that ends like this.
pub(super) const VALID_RESPONSE_SUFFIX: &str = "-right";

const ATTR_USER_NAME: u8 = 1;
const ATTR_USER_PASSWORD: u8 = 2;
const ATTR_STATE: u8 = 24;
const ACCESS_ACCEPT: u8 = 2;
const ACCESS_REJECT: u8 = 3;
const ACCESS_CHALLENGE: u8 = 11;

#[derive(Clone)]
pub(super) struct SimulatedServices {
    ledger: Arc<FactLog>,
    inner: Arc<Mutex<SimulatedServicesState>>,
}

struct SimulatedServicesState {
    rng: SmallRng,
    /// The codes that reached telephones, the oldest first.
    codes: Vec<(ObjectGuid, String)>,
}

impl SimulatedServices {
    pub(super) fn new(ledger: Arc<FactLog>, rng: SmallRng) -> Self {
        Self { ledger, inner: Arc::new(Mutex::new(SimulatedServicesState { rng, codes: Vec::new() })) }
    }

    /// The codes on a user's telephone, the oldest first.
    pub(super) fn codes(&self, user: ObjectGuid) -> Vec<String> {
        self.lock().codes.iter().filter(|(owner, _)| *owner == user).map(|(_, code)| code.clone()).collect()
    }

    /// Waits for the answer's way back. Fails if it is lost.
    async fn way_back(&self, within: Span) -> Result<(), ServiceError> {
        let (is_lost, millis) = {
            let rng = &mut self.lock().rng;
            (rng.random_bool(0.1), rng.random_range(1..300).min(within.0))
        };
        sleep(Duration::from_millis(if is_lost { within.0 } else { millis })).await;
        if is_lost { Err(ServiceError::Timeout) } else { Ok(()) }
    }

    fn lock(&self) -> MutexGuard<'_, SimulatedServicesState> {
        self.inner.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Challenges every first request, and judges the response.
    fn answer(&self, request: &[u8]) -> Option<Vec<u8>> {
        let (&[_, id, _, _], rest) = request.split_first_chunk()?;
        let (authenticator, mut rest) = rest.split_first_chunk::<16>()?;
        let mut name = String::new();
        let mut password = String::new();
        let mut state = None;
        while let Some((&[kind, length], after)) = rest.split_first_chunk() {
            let value;
            (value, rest) = after.split_at_checked(usize::from(length).checked_sub(2)?)?;
            match kind {
                ATTR_USER_NAME => name = String::from_utf8_lossy(value).into_owned(),
                ATTR_USER_PASSWORD => password = revealed(value, authenticator),
                ATTR_STATE => state = Some(value),
                _ => {}
            }
        }
        // A challenge may be answered once, whatever the answer is.
        let what = state
            .map_or_else(|| format!("{password} of {name}"), |state| format!("the response to {state:02x?}"));
        self.ledger.note(Fact::ServiceCalled(what, u128::from_be_bytes(*authenticator)));
        let (code, attributes) = match state {
            None => (ACCESS_CHALLENGE, [[ATTR_STATE, 18].as_slice(), authenticator].concat()),
            Some(_) => (
                if password.ends_with(VALID_RESPONSE_SUFFIX) { ACCESS_ACCEPT } else { ACCESS_REJECT },
                Vec::new(),
            ),
        };
        let head = [code, id, 0, u8::try_from(20 + attributes.len()).ok()?];
        let digest = Md5::digest([&head[..], authenticator, &attributes, RADIUS_SECRET].concat());
        Some([&head[..], &digest, &attributes].concat())
    }
}

/// Decrypts `User-Password` (RFC 2865, section 5.2).
fn revealed(hidden: &[u8], authenticator: &[u8]) -> String {
    let before = std::iter::once(authenticator).chain(hidden.chunks(16));
    let blocks = hidden
        .chunks(16)
        .zip(before)
        .map(|(block, before)| (block, Md5::digest([RADIUS_SECRET, before].concat())));
    let bytes = blocks.flat_map(|(block, pad)| block.iter().zip(pad).map(|(byte, pad)| byte ^ pad));
    bytes.take_while(|byte| *byte != 0).map(char::from).collect()
}

#[async_methods]
impl ExternalServices for SimulatedServices {
    async fn send_http(&self, request: HttpRequest) -> Result<HttpResponse, ServiceError> {
        let body = String::from_utf8_lossy(&request.body).into_owned();
        let &[account, code, id] = body.split(' ').collect::<Vec<_>>().as_slice() else {
            return Err(ServiceError::Broken("the request is not of the template".into()));
        };
        let copy = self.lock().rng.random();
        self.ledger.note(Fact::ServiceCalled(format!("the message {id}"), copy));
        self.lock().codes.extend(realm::owner(account).map(|owner| (owner, code.to_owned())));
        self.way_back(request.timeout).await?;
        Ok(HttpResponse { status: 200, body: Vec::new().into() })
    }

    async fn connect_udp(&self, _: &HostPort) -> Result<Box<dyn DatagramSocket>, ServiceError> {
        Ok(Box::new(SimulatedSocket { services: self.clone(), answer: None }))
    }
}

struct SimulatedSocket {
    services: SimulatedServices,
    answer: Option<Vec<u8>>,
}

#[async_methods]
impl DatagramSocket for SimulatedSocket {
    async fn send(&mut self, datagram: &[u8]) -> Result<(), ServiceError> {
        self.answer = self.services.answer(datagram);
        Ok(())
    }

    async fn receive(&mut self, timeout: Span) -> Result<Vec<u8>, ServiceError> {
        self.services.way_back(timeout).await?;
        self.answer.take().ok_or(ServiceError::Timeout)
    }
}
