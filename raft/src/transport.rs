//! The connections between members: mutual TLS 1.3, frames of limited size, and many concurrent calls over one
//! connection.
//!
//! The table in [`request`] defines which role may send which request. It is checked before a payload is read or
//! decoded. This module knows the kind of a request, but not its meaning.

pub(crate) mod address_overrides;
pub(crate) mod client;
pub(crate) mod frame;
pub(crate) mod gate;
pub(crate) mod handshake_limiter;
pub(crate) mod identity;
pub(crate) mod refuse;
pub(crate) mod request;
pub(crate) mod server;
pub(crate) mod tls;
