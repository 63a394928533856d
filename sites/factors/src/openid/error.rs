//! Why a sign-in at an issuer proves nothing, in words for the log and the audit. They hold no code, token or secret.

use super::{MAX_AUTH_AGE, MAX_CLOCK_SKEW};
use passquorum_domain::ports::ServiceError;
use std::fmt;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum IssuerEndpoint {
    Discovery,
    Token,
    Keys,
    UserInfo,
}

impl fmt::Display for IssuerEndpoint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Discovery => "the issuer's discovery document",
            Self::Token => "the issuer's token endpoint",
            Self::Keys => "the issuer's key set",
            Self::UserInfo => "the issuer's userinfo endpoint",
        })
    }
}

#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum OpenIdError {
    #[error("{0}: {1}")]
    Unreachable(IssuerEndpoint, ServiceError),
    #[error("{0}: the answer has the HTTP status {1}")]
    Status(IssuerEndpoint, u16),
    #[error("{0}: the answer cannot be read: {1}")]
    Unreadable(IssuerEndpoint, String),
    #[error(
        "the answer names another issuer, {0}; the setting `url` must be exactly the issuer's identifier"
    )]
    IssuerMismatch(String),
    #[error("the return lacks the parameter `iss`, which this issuer always sends")]
    MissingIssuer,
    #[error("the issuer's discovery document names an endpoint without TLS")]
    NoTls,
    #[error("the return does not belong to this sign-in: its state differs, or it has no code")]
    State,
    #[error("the issuer has not signed the user in: {0}")]
    Declined(String),
    #[error("the issuer refuses the code: it is wrong, used or too old")]
    CodeRefused,
    #[error(
        "the issuer refuses this client with {0}; check the client's id, its secret and its return address"
    )]
    ClientRefused(String),
    #[error("the ID token is not a signed JSON Web Token")]
    Malformed,
    #[error("the ID token is signed with {0}; let the issuer use RS256, PS256, ES256 or EdDSA")]
    Algorithm(String),
    #[error("none of the keys that the issuer publishes has signed the ID token")]
    Signature,
    #[error("the ID token is for another audience than this client")]
    Audience,
    #[error("the ID token belongs to another sign-in: its nonce differs")]
    Nonce,
    #[error("the ID token expired {0} seconds ago; compare the clocks of the issuer and this node")]
    Expired(u64),
    #[error(
        "the clocks of the issuer and this node differ by {0} seconds, and {max} are allowed; set both clocks",
        max = MAX_CLOCK_SKEW.0 / 1000
    )]
    ClockSkew(u64),
    #[error(
        "the user's sign-in at the issuer is {0} seconds old, and {max} are allowed; the issuer must obey `prompt=login`",
        max = MAX_AUTH_AGE.0 / 1000
    )]
    NotFresh(u64),
    #[error(
        "the issuer sends no usable claim {0}; check the scopes, and the claims that the issuer gives this client"
    )]
    NoClaim(String),
    #[error(
        "the ID token has none of the required values in {0}, but {1}; let the issuer demand a stronger sign-in for this client"
    )]
    InsufficientAssurance(&'static str, String),
    #[error(
        "the ID token names only a password in amr; let the issuer demand a stronger sign-in, in Entra ID by a Conditional Access policy"
    )]
    PasswordOnly,
    #[error("the issuer has not verified the claim {0}")]
    Unverified(String),
    #[error("the issuer's userinfo endpoint describes another user than the ID token")]
    SubjectMismatch,
    #[error(
        "the user has too many groups for an ID token; let the issuer send application roles, or only the groups that are assigned to this application"
    )]
    TooManyGroups,
}

impl OpenIdError {
    pub(super) fn unreadable(endpoint: IssuerEndpoint, cause: impl fmt::Display) -> Self {
        Self::Unreadable(endpoint, quote_for_log(&cause.to_string()))
    }
}

/// A text from outside, cut short and escaped, so that it cannot forge a line of the log.
pub(super) fn quote_for_log(text: &str) -> String {
    format!("{:?}", text.chars().take(200).collect::<String>())
}
