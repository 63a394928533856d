//! The cookies of a browser: its random id, and sealed values that are bound to this id. Any node can open them, so any node can
//! serve any step. Values that are too long for a cookie are [`store`].
//!
//! Invariants: a sealed value opens only with the browser id for which it was sealed, and only before it expires; the size of a value
//! that a stranger gets does not depend on the user.

mod staff;
pub mod store;

pub use staff::{GroupHash, OperatorSession, STAFF_SESSION_TTL, SignInMethod, SignInProof, StaffSession};

use crate::error::AppError;
use crate::ports::Ports;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use passquorum_domain::ports::{Entropy, VaultError};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::sealed::{KeyPurpose, Sealed};
use passquorum_domain::types::time::Timestamp;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use uuid::Uuid;
use zeroize::Zeroizing;

/// The maximum length of a value before encryption. Sealed and in base64 it stays below the 4,096 bytes that browsers accept.
pub const MAX_PLAINTEXT_LEN: usize = 3_020;
/// The maximum length of the part of a value that depends on the user.
pub const MAX_HIDDEN_LEN: usize = 620;

/// A browser's random id.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct BrowserId([u8; 16]);

impl BrowserId {
    /// Creates a browser id and a request id with one call to the system's random source.
    pub fn generate_with_request_id(entropy: &dyn Entropy) -> (Uuid, Self) {
        let mut random = [[0_u8; 16]; 2];
        entropy.fill(random.as_flattened_mut());
        let [request, browser] = random;
        (uuid::Builder::from_random_bytes(request).into_uuid(), Self(browser))
    }

    /// The browser id of visitors who talk to a program. No browser or other program can present it.
    pub fn for_program(ports: &Ports, program: Uuid) -> Result<Self, VaultError> {
        let data = [b"passquorum program: ".as_slice(), program.as_bytes()].concat();
        Self::derive(ports, &data)
    }

    /// One browser id for all who present this passcode.
    pub(crate) fn for_passcode(ports: &Ports, secret: KeyedHash) -> Result<Self, VaultError> {
        Self::derive(ports, &[b"passquorum passcode holder: ".as_slice(), &secret.0].concat())
    }

    fn derive(ports: &Ports, data: &[u8]) -> Result<Self, VaultError> {
        let KeyedHash(hash) = ports.vault.keyed_hash(KeyPurpose::Session, data)?;
        let mut id = [0; 16];
        id.iter_mut().zip(hash).for_each(|(byte, hash_byte)| *byte = hash_byte);
        Ok(Self(id))
    }

    /// Parses the value of the cookie.
    pub fn parse(cookie: &str) -> Option<Self> {
        URL_SAFE_NO_PAD.decode(cookie).ok()?.try_into().ok().map(Self)
    }

    /// The value of the cookie.
    pub fn encode(&self) -> String {
        URL_SAFE_NO_PAD.encode(self.0)
    }

    pub fn as_bytes(&self) -> &[u8] {
        &self.0
    }
}

/// A kind of sealed value.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SealedCookie {
    /// The progress of a Self-Service workflow.
    Progress,
    /// The signed-in administrator.
    Admin,
    /// The signed-in operator.
    Helpdesk,
    /// A sign-in of staff that waits for a factor.
    SignIn,
    /// The caller whom an operator has verified.
    VerifiedCaller,
    /// The user whose answers an operator saw, until the operator decides whether the caller knows them.
    RevealedAnswers,
    /// Where an operator stands in verifying a caller by a method. Never a cookie.
    CallerDialogue,
    /// A secret that an administrator typed, which a form carries on. Never a cookie.
    FormInput,
    /// A user whom a search found. Never a cookie.
    SearchResult,
    /// An operator who is signed in through a program. Never a cookie.
    Operator,
    /// The browser that has used the link of the set-up.
    Setup,
}

impl SealedCookie {
    /// The name of the cookie. It is part of the seal, so a value of one kind does not open as another.
    pub fn name(self) -> &'static str {
        match self {
            Self::Progress => "__Host-pq-progress",
            Self::Admin => "__Host-pq-admin",
            Self::Helpdesk => "__Host-pq-helpdesk",
            Self::SignIn => "__Host-pq-sign-in",
            Self::VerifiedCaller => "__Host-pq-verified",
            Self::RevealedAnswers => "__Host-pq-shown",
            Self::CallerDialogue => "__Host-pq-asking",
            Self::FormInput => "__Host-pq-typed",
            Self::SearchResult => "__Host-pq-found",
            Self::Operator => "__Host-pq-operator",
            Self::Setup => "__Host-pq-setup",
        }
    }

    /// The minimum length before encryption. Cookies stay small, since a browser sends all of them with each request, and proxies
    /// limit the size of headers.
    pub(crate) fn padded_len(self) -> usize {
        match self {
            Self::Progress => 1_324,
            Self::FormInput | Self::Operator => 2_800,
            Self::CallerDialogue | Self::SearchResult => 1_100,
            Self::Admin
            | Self::Helpdesk
            | Self::SignIn
            | Self::VerifiedCaller
            | Self::RevealedAnswers
            | Self::Setup => 0,
        }
    }

    fn associated_data(self, browser: BrowserId) -> Vec<u8> {
        [self.name().as_bytes(), &browser.0].concat()
    }

    /// Seals a value for a cookie.
    pub fn seal<T: Serialize>(
        self,
        ports: &Ports,
        browser: BrowserId,
        expires: Timestamp,
        value: &T,
    ) -> Result<String, AppError> {
        self.seal_padded(ports, browser, &(expires, value), self.padded_len())
    }

    /// The same for a stranger. `hidden` is the part of the value that depends on the user: its length does not show.
    pub(crate) fn seal_hiding_length(
        self,
        ports: &Ports,
        browser: BrowserId,
        expires: Timestamp,
        value: &impl Serialize,
        hidden: &impl Serialize,
    ) -> Result<String, AppError> {
        let length = worst_case_len(&(expires, value), hidden)?.max(self.padded_len());
        self.seal_padded(ports, browser, &(expires, value), length)
    }

    fn seal_padded(
        self,
        ports: &Ports,
        browser: BrowserId,
        value: &impl Serialize,
        length: usize,
    ) -> Result<String, AppError> {
        let mut plaintext = serde_json::to_vec(value).map_err(AppError::internal)?;
        plaintext.resize(length.max(plaintext.len()), b' ');
        if plaintext.len() > MAX_PLAINTEXT_LEN {
            return Err(AppError::internal("a session value is larger than a cookie can hold"));
        }
        let Sealed(sealed) =
            ports.vault.seal(KeyPurpose::Session, &self.associated_data(browser), &plaintext)?;
        Ok(URL_SAFE_NO_PAD.encode(sealed.as_bytes()))
    }

    /// Opens the value of a cookie. Returns none if it belongs to another browser, is damaged or has expired.
    pub fn open<T: DeserializeOwned>(self, ports: &Ports, browser: BrowserId, cookie: &str) -> Option<T> {
        parse_unexpired(&self.unseal(ports, browser, cookie)?, ports.now())
    }

    /// Opens the value even if it has expired, and returns its expiry time too.
    pub fn open_ignoring_expiry<T: DeserializeOwned>(
        self,
        ports: &Ports,
        browser: BrowserId,
        cookie: &str,
    ) -> Option<(Timestamp, T)> {
        serde_json::from_slice(&self.unseal(ports, browser, cookie)?).ok()
    }

    fn unseal(self, ports: &Ports, browser: BrowserId, cookie: &str) -> Option<Zeroizing<Vec<u8>>> {
        ports.vault.open(KeyPurpose::Session, &self.associated_data(browser), &decode_sealed(cookie)?).ok()
    }
}

/// The length of a value in JSON, if its `hidden` part were as long as it can be.
pub(crate) fn worst_case_len(value: &impl Serialize, hidden: &impl Serialize) -> Result<usize, AppError> {
    let total_len = serde_json::to_vec(value).map_err(AppError::internal)?.len();
    let hidden = serde_json::to_vec(hidden).map_err(AppError::internal)?.len();
    Ok(total_len.saturating_sub(hidden).saturating_add(MAX_HIDDEN_LEN))
}

/// The sealed progress of a run, which only nodes with the realm key can open.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SealedRun(pub String);

impl SealedRun {
    /// The maximum size of a cookie.
    const MAX_LEN: usize = 4096;

    /// Whether it has the form of a sealed value and fits into a cookie.
    pub fn is_well_formed(&self) -> bool {
        self.0.len() <= Self::MAX_LEN && decode_sealed(&self.0).is_some()
    }
}

/// Decodes the value of a cookie without opening it.
pub fn decode_sealed(cookie: &str) -> Option<Sealed> {
    URL_SAFE_NO_PAD.decode(cookie).ok().map(|sealed| Sealed(Blob::from(sealed)))
}

/// Parses the decrypted content of a cookie. Returns none if it has expired.
pub fn parse_unexpired<T: DeserializeOwned>(plaintext: &[u8], now: Timestamp) -> Option<T> {
    let (expires, value): (Timestamp, T) = serde_json::from_slice(plaintext).ok()?;
    (now < expires).then_some(value)
}
