//! Adds the check of mail servers to the node's way to outside services.

use super::decrypt_account;
use super::smtp::{NO_AUTH_MECHANISM, SmtpTransport};
use crate::http::services::NetworkServices;
use crate::keys::keyring::Keyring;
use passquorum_async_methods::async_methods;
use passquorum_containment::contain_async;
use passquorum_domain::email::{EmailDeliveryError, SmtpServer};
use passquorum_domain::ports::{
    DatagramSocket, ExternalServices, HttpRequest, HttpResponse, ServiceCheckFailure, ServiceError,
};
use passquorum_domain::types::address::HostPort;
use passquorum_domain::webhook::WebhookUrl;
use std::sync::Arc;

pub(crate) struct ServicesWithMail {
    pub(crate) network: NetworkServices,
    /// The host name in this node's greeting.
    pub(crate) host: String,
    pub(crate) keyring: Arc<Keyring>,
}

#[async_methods]
impl ExternalServices for ServicesWithMail {
    async fn send_http(&self, request: HttpRequest) -> Result<HttpResponse, ServiceError> {
        self.network.send_http(request).await
    }

    async fn connect_udp(&self, server: &HostPort) -> Result<Box<dyn DatagramSocket>, ServiceError> {
        self.network.connect_udp(server).await
    }

    async fn check_http_server(&self, url: &WebhookUrl, ca_pem: &str) -> Result<(), ServiceError> {
        self.network.check_http_server(url, ca_pem).await
    }

    async fn check_mail_server(&self, server: &SmtpServer) -> Result<(), ServiceCheckFailure> {
        let account = decrypt_account(&self.keyring, server).map_err(ServiceCheckFailure::new)?;
        let has_password = account.as_ref().is_some_and(|account| account.oauth.is_none());
        // A new transport has no token from before the client's secret expired.
        let smtp = SmtpTransport::new(self.host.clone(), self.network.clone());
        let result =
            contain_async(smtp.test_account(server, account)).await.map_err(ServiceCheckFailure::new)?;
        result.map_err(|error| ServiceCheckFailure {
            is_password_refused: has_password
                && error.kind == EmailDeliveryError::Account
                && error.reason != NO_AUTH_MECHANISM,
            cause: error.reason,
            diagnostic: error.diagnostic,
        })
    }
}
