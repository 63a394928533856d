//! Asks a domain controller whether it would accept a password, without setting one (`SamrValidatePassword`).
//!
//! This is a DCE/RPC client for that one call: [`find_port`] asks the endpoint mapper, and [`SamrClient`] makes the call,
//! signed and encrypted with NTLMv2. The caller supplies connections, randomness and time limits. No answer panics,
//! and none makes this crate allocate more than a few packets.
//!
//! The only other crate for this is young, and made for attacks.

#[cfg(any(test, fuzzing))]
#[doc(hidden)]
pub mod fuzzing;

mod endpoint_mapper;
mod ntlm;
mod rpc;
mod validation;
mod wire;

pub use endpoint_mapper::{ENDPOINT_MAPPER_PORT, find_port};
pub use ntlm::NtlmCredentials;
pub use validation::{SamrClient, ValidationStatus};

/// Why a controller gave no verdict. After an error, drop the connection.
#[derive(Debug, thiserror::Error)]
pub enum RpcError {
    #[error("the RPC connection to the controller failed: {0}; check the firewall between them")]
    Connection(#[from] std::io::Error),
    #[error(
        "the controller denied access: check the account's name and password, and that the controller allows it \
         NTLM and remote calls to SAM"
    )]
    AccessDenied,
    #[error("the endpoint mapper knows no TCP port for SAMR: check that this host is a domain controller")]
    NoEndpoint,
    #[error(
        "the server refused the RPC binding (reason {0}): check that it is a domain controller and allows NTLM"
    )]
    BindRefused(u16),
    #[error("the server does not offer {0}, so no credentials were sent: check its NTLM security settings")]
    Downgrade(&'static str),
    #[error(
        "the answer is not signed by the controller: check what lies between this node and the controller"
    )]
    BadSignature,
    #[error("the controller failed the call with status {0:#010x}: look into its log")]
    Failed(u32),
    #[error("the server sent a malformed {0}: check that a domain controller answers at this port")]
    Malformed(&'static str),
    #[error("a name or password is too long for an RPC request: use at most 256 characters")]
    TooLong,
}
