//! Notes whether a server asks for a client certificate. OpenLDAP sends no alert when it misses one: it only closes the connection.

use rustls::client::ResolvesClientCert;
use rustls::sign::CertifiedKey;
use rustls::{ClientConfig, SignatureScheme};
use std::cell::Cell;
use std::sync::Arc;

// A resolver for each connection would keep rustls from resuming sessions.
tokio::task_local! {
    static IS_REQUESTED: Cell<bool>;
}

#[derive(Debug)]
struct RequestRecorder(Arc<dyn ResolvesClientCert>);

impl ResolvesClientCert for RequestRecorder {
    fn resolve(&self, issuers: &[&[u8]], schemes: &[SignatureScheme]) -> Option<Arc<CertifiedKey>> {
        IS_REQUESTED.try_with(|is_requested| is_requested.set(true)).ok();
        self.0.resolve(issuers, schemes)
    }

    fn has_certs(&self) -> bool {
        self.0.has_certs()
    }
}

pub(crate) fn record_requests(config: Arc<ClientConfig>) -> Arc<ClientConfig> {
    let mut config = Arc::unwrap_or_clone(config);
    config.client_auth_cert_resolver = Arc::new(RequestRecorder(config.client_auth_cert_resolver));
    Arc::new(config)
}

/// The result of the handshake, and whether the server asked for a certificate in it.
pub(super) async fn observe<T>(handshake: impl Future<Output = T>) -> (T, bool) {
    IS_REQUESTED.scope(Cell::new(false), async { (handshake.await, IS_REQUESTED.with(Cell::get)) }).await
}
