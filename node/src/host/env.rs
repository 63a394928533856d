//! The environment of a node: time, randomness and the network between peers. The simulation provides its own.

use crate::host::key_protection::{KeyProtection, ProtectionError};
use passquorum_domain::ports::{Clock, Entropy};
use passquorum_domain::types::time::Timestamp;
use passquorum_raft::net::{Net, TcpNet};
use passquorum_sites::ManualPage;
use rand::Rng as _;
use std::sync::Arc;
use std::time::{SystemTime, UNIX_EPOCH};

/// The argument of `Node::start`.
#[derive(Clone)]
pub struct NodeEnv {
    pub clock: Arc<dyn Clock>,
    /// Randomness for keys, nonces and ids.
    pub entropy: Arc<dyn Entropy>,
    pub net: Arc<dyn Net>,
    /// How the host protects the node's private keys.
    pub protection: KeyProtection,
    /// The pages that the Admin site shows.
    pub manual: &'static [ManualPage],
}

impl NodeEnv {
    /// The real environment, with the credential that the host gives this process, if any.
    ///
    /// # Errors
    /// The credential cannot be used.
    pub fn system() -> Result<Self, ProtectionError> {
        let entropy: Arc<dyn Entropy> = Arc::new(SystemEntropy);
        let credentials = std::env::var_os("CREDENTIALS_DIRECTORY");
        let protection = KeyProtection::from_credentials_dir(credentials.as_deref(), Arc::clone(&entropy))?;
        Ok(Self { clock: Arc::new(SystemClock), entropy, net: Arc::new(TcpNet), protection, manual: &[] })
    }
}

impl NodeEnv {
    /// The same environment with a clock that is wrong, for drills.
    #[must_use]
    pub fn with_clock_offset(self, offset_ms: i64) -> Self {
        if offset_ms == 0 {
            return self;
        }
        tracing::warn!(milliseconds = offset_ms, "a drill: this node's clock is set wrong on purpose");
        Self { clock: Arc::new(OffsetClock { inner: self.clock, offset_ms }), ..self }
    }
}

struct OffsetClock {
    inner: Arc<dyn Clock>,
    offset_ms: i64,
}

impl Clock for OffsetClock {
    fn now(&self) -> Timestamp {
        Timestamp(self.inner.now().0.saturating_add_signed(self.offset_ms))
    }
}

#[derive(Debug, Clone, Copy)]
pub struct SystemClock;

impl Clock for SystemClock {
    fn now(&self) -> Timestamp {
        let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
        Timestamp(u64::try_from(since.as_millis()).unwrap_or(u64::MAX))
    }
}

/// The randomness of the operating system.
#[derive(Debug, Clone, Copy)]
pub struct SystemEntropy;

impl Entropy for SystemEntropy {
    fn fill(&self, buffer: &mut [u8]) {
        rand::rand_core::UnwrapErr(rand::rngs::SysRng).fill_bytes(buffer);
    }
}
