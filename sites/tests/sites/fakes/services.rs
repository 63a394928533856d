//! Outside services that a test plays itself. Any other cannot be reached.

use super::lock;
use passquorum_async_methods::async_methods;
use passquorum_domain::ports::{DatagramSocket, ExternalServices, HttpRequest, HttpResponse, ServiceError};
use passquorum_domain::types::address::HostPort;
use std::sync::{Arc, Mutex};

/// The test's services, once it has set them.
#[derive(Default)]
pub(crate) struct FakeServices(pub(crate) Mutex<Option<Arc<dyn ExternalServices>>>);

impl FakeServices {
    fn played(&self) -> Result<Arc<dyn ExternalServices>, ServiceError> {
        lock(&self.0).clone().ok_or_else(|| ServiceError::Unreachable("the test plays no service".into()))
    }
}

#[async_methods]
impl ExternalServices for FakeServices {
    async fn send_http(&self, request: HttpRequest) -> Result<HttpResponse, ServiceError> {
        self.played()?.send_http(request).await
    }

    async fn connect_udp(&self, server: &HostPort) -> Result<Box<dyn DatagramSocket>, ServiceError> {
        self.played()?.connect_udp(server).await
    }
}
