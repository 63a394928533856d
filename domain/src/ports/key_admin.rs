//! What operators can do about certificates and keys.

use super::{MembershipError, ProposeError, VaultError};
use crate::state::audit::Actor;
use crate::state::outcome::Rejection;
use crate::types::error_code::ErrorCode;
use crate::types::time::Timestamp;
use passquorum_async_methods::async_methods;
use zeroize::Zeroizing;

/// What an operator asks of the CA's replacement.
pub enum CaRequest {
    /// Makes the nodes trust this CA too, or a generated one. After a theft it must be repeated once there is a new data key.
    Begin {
        ca: Option<CompanyCa>,
        is_stolen: bool,
    },
    /// Lets the new CA sign.
    Continue,
    Cancel,
}

/// A CA that an operator provides, in PEM.
pub struct CompanyCa {
    pub certificate: String,
    pub key: Zeroizing<String>,
}

/// Why an operation on certificates or keys failed.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum KeyAdminError {
    /// This node cannot use the realm key.
    #[error(transparent)]
    Vault(#[from] VaultError),
    /// The proposal failed, or its outcome is unknown.
    #[error(transparent)]
    Propose(#[from] ProposeError),
    /// The realm issued no certificate.
    #[error(transparent)]
    Membership(#[from] MembershipError),
    /// The realm refused it.
    #[error(transparent)]
    Rejected(#[from] Rejection),
    /// One more data key would be too many.
    #[error("{}", ErrorCode::TooManyKeys.meaning())]
    TooManyKeys,
    /// This node cannot use what the realm returned.
    #[error("{0}")]
    Failed(String),
    #[error("{0}")]
    UnsuitableCa(String),
    /// The CA's replacement cannot take this step now.
    #[error("{0}")]
    WrongCaPhase(String),
}

impl KeyAdminError {
    #[must_use]
    pub fn code(&self) -> ErrorCode {
        match self {
            Self::Vault(VaultError::NoKey) => ErrorCode::Forbidden,
            Self::Vault(VaultError::DoesNotOpen) | Self::Failed(_) => ErrorCode::Internal,
            Self::Propose(error) => error.code(),
            Self::Membership(error) => error.code(),
            Self::Rejected(rejection) => rejection.code(),
            Self::TooManyKeys => ErrorCode::TooManyKeys,
            Self::UnsuitableCa(_) => ErrorCode::BadInput,
            Self::WrongCaPhase(_) => ErrorCode::KeysChanged,
        }
    }
}

/// Operations on certificates and keys. Each takes an actor for the audit.
#[async_methods]
pub trait KeyAdmin: Send + Sync {
    /// Renews this node's certificate and returns the new expiry time.
    async fn renew_certificate(&self, actor: Actor) -> Result<Timestamp, KeyAdminError>;

    /// Starts a rotation of the realm's data key; returns the new generation. The leader completes it.
    async fn rotate(&self, actor: Actor) -> Result<u32, KeyAdminError>;

    /// Takes a step of the CA's replacement, unless it is taken already. The nodes do the rest.
    async fn rotate_ca(&self, request: CaRequest, actor: Actor) -> Result<(), KeyAdminError>;

    /// Removes an older data key that the realm's state no longer needs. Profiles in the directory that were
    /// last written under it become unreadable.
    async fn retire(&self, generation: u32, actor: Actor) -> Result<(), KeyAdminError>;
}
