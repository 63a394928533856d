//! An HTTPS client for the tests: the one place that chooses its cryptography and whom it trusts.

use std::time::Duration;

use crate::rig::RigError;

/// Whose certificates a client accepts.
#[derive(Debug, Clone, Copy)]
pub enum Trust<'a> {
    /// Only servers with a certificate of this CA, in PEM.
    Ca(&'a [u8]),
    /// Any server: for asking whether a node is ready, not for sending secrets.
    Anyone,
}

/// A client that keeps connections and cookies, follows no redirect, and gives up after ten seconds.
///
/// # Errors
/// [`RigError::Http`] when the CA is not PEM.
pub fn client(trust: Trust<'_>) -> Result<reqwest::Client, RigError> {
    let builder = builder(trust)?.cookie_store(true).redirect(reqwest::redirect::Policy::none());
    Ok(builder.timeout(Duration::from_secs(10)).build()?)
}

/// For a client with other settings: sets only whom it trusts.
///
/// # Errors
/// As [`client`].
pub fn builder(trust: Trust<'_>) -> Result<reqwest::ClientBuilder, RigError> {
    // Fails only if a provider is already installed, and that provider is ring too.
    let _ = rustls::crypto::ring::default_provider().install_default();
    let builder = reqwest::Client::builder();
    Ok(match trust {
        Trust::Ca(pem) => builder.tls_certs_only([reqwest::Certificate::from_pem(pem)?]),
        Trust::Anyone => builder.danger_accept_invalid_certs(true),
    })
}
