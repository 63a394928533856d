//! The node's way to RADIUS servers, message providers, identity providers and token servers: one HTTP request or one UDP socket at a time.

use super::client::{self, HttpEndpoint, OutsideCallLog, SendError};
use crate::config::OutgoingProxy;
use http::{HeaderMap, HeaderName, HeaderValue, Method, header};
use passquorum_async_methods::async_methods;
use passquorum_domain::config::factors::HttpMethod;
use passquorum_domain::ports::{DatagramSocket, ExternalServices, HttpRequest, HttpResponse, ServiceError};
use passquorum_domain::types::address::HostPort;
use passquorum_domain::types::time::Span;
use passquorum_domain::webhook::WebhookUrl;
use std::net::{Ipv4Addr, Ipv6Addr, SocketAddr};
use std::time::Duration;
use tokio::net::{UdpSocket, lookup_host};
use tokio::time::timeout;
use zeroize::Zeroizing;

/// The largest datagram of RADIUS.
const MAX_DATAGRAM_BYTES: usize = 4096;
const LOOKUP_TIMEOUT: Duration = Duration::from_secs(3);

#[derive(Clone, Default)]
pub(crate) struct NetworkServices {
    pub(crate) proxy: Option<OutgoingProxy>,
}

#[async_methods]
impl ExternalServices for NetworkServices {
    async fn send_http(&self, request: HttpRequest) -> Result<HttpResponse, ServiceError> {
        timeout(Duration::from_millis(request.timeout.0), send_http(request, self.proxy.as_ref()))
            .await
            .unwrap_or(Err(ServiceError::Timeout))
    }

    async fn connect_udp(&self, server: &HostPort) -> Result<Box<dyn DatagramSocket>, ServiceError> {
        let found = timeout(LOOKUP_TIMEOUT, lookup_host(server.as_str())).await;
        let address = found.map_err(|_| unreachable("no name server answers"))?.map_err(unreachable)?.next();
        let address = address.ok_or_else(|| unreachable("its host has no address"))?;
        let local: SocketAddr = if address.is_ipv4() {
            (Ipv4Addr::UNSPECIFIED, 0).into()
        } else {
            (Ipv6Addr::UNSPECIFIED, 0).into()
        };
        let socket = UdpSocket::bind(local).await.map_err(unreachable)?;
        socket.connect(address).await.map_err(unreachable)?;
        Ok(Box::new(ConnectedUdpSocket(socket)))
    }

    async fn check_http_server(&self, url: &WebhookUrl, ca_pem: &str) -> Result<(), ServiceError> {
        let server = endpoint(url, ca_pem, self.proxy.as_ref())?;
        server.check().await.map_err(to_service_error)
    }
}

fn endpoint(
    url: &WebhookUrl,
    ca_pem: &str,
    proxy: Option<&OutgoingProxy>,
) -> Result<HttpEndpoint, ServiceError> {
    let trusted = url.is_secure().then(|| match ca_pem.trim() {
        "" => client::system_roots(),
        pem => client::parse_roots(pem.as_bytes()),
    });
    let server = trusted.transpose().and_then(|trusted| HttpEndpoint::new(url.host(), url.port(), trusted));
    Ok(server.map_err(|error| ServiceError::Untrusted(error.to_string()))?.with_proxy(proxy))
}

fn to_service_error(error: SendError) -> ServiceError {
    match error {
        SendError::Unreachable(error) => unreachable(error),
        SendError::Untrusted(error) => ServiceError::Untrusted(client::describe_tls_error(&error)),
        error => ServiceError::Broken(error.to_string()),
    }
}

async fn send_http(
    request: HttpRequest,
    proxy: Option<&OutgoingProxy>,
) -> Result<HttpResponse, ServiceError> {
    let HttpRequest { method, url, headers, body, ca_pem, timeout: _ } = request;
    let server = endpoint(&url, &ca_pem, proxy)?;
    let method = match method {
        HttpMethod::Get => Method::GET,
        HttpMethod::Post => Method::POST,
        HttpMethod::Put => Method::PUT,
        HttpMethod::Patch => Method::PATCH,
    };
    let mut fields = HeaderMap::from_iter([(header::USER_AGENT, HeaderValue::from_static("passquorum"))]);
    for (name, value) in &headers {
        let field = HeaderName::try_from(name).ok().zip(HeaderValue::from_bytes(value.as_bytes()).ok());
        let (name, value) = field.ok_or_else(|| unreachable(format!("the header {name} is not valid")))?;
        fields.insert(name, value);
    }
    let mut response = server
        .send(method, url.authority(), &url.path(), fields, body.to_vec())
        .await
        .map_err(to_service_error)?;
    let mut body = Zeroizing::new(Vec::new());
    while let Some(chunk) =
        response.next_chunk().await.map_err(|error| ServiceError::Broken(error.to_string()))?
    {
        if body.len().saturating_add(chunk.len()) > HttpResponse::MAX_BODY_BYTES {
            return Err(ServiceError::Broken(format!(
                "it is longer than {} bytes",
                HttpResponse::MAX_BODY_BYTES
            )));
        }
        body.extend_from_slice(&chunk);
    }
    Ok(HttpResponse { status: response.status().as_u16(), body })
}

struct ConnectedUdpSocket(UdpSocket);

#[async_methods]
impl DatagramSocket for ConnectedUdpSocket {
    async fn send(&mut self, datagram: &[u8]) -> Result<(), ServiceError> {
        self.0.send(datagram).await.map(drop).map_err(unreachable)
    }

    async fn receive(&mut self, max_wait: Span) -> Result<Vec<u8>, ServiceError> {
        let mut datagram = vec![0; MAX_DATAGRAM_BYTES];
        let log = OutsideCallLog::start(self.0.peer_addr().map_err(unreachable)?.to_string(), "udp receive");
        let received = timeout(Duration::from_millis(max_wait.0), self.0.recv(&mut datagram)).await;
        let received = received.map_err(|_| ServiceError::Timeout)?;
        log.finish(received.as_ref().map(|_| "ok"));
        datagram.truncate(received.map_err(unreachable)?);
        Ok(datagram)
    }
}

fn unreachable(cause: impl ToString) -> ServiceError {
    ServiceError::Unreachable(cause.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_header_keeps_its_umlauts() {
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}/", listener.local_addr().unwrap());
        let echo = async |headers: HeaderMap| headers["x-sender"].as_bytes().to_vec();
        tokio::spawn(axum::serve(listener, axum::Router::new().fallback(echo)).into_future());
        let request = HttpRequest {
            method: HttpMethod::Get,
            url: url.parse().unwrap(),
            headers: vec![("X-Sender".to_owned(), "Müller AG".to_owned().into())],
            body: Zeroizing::default(),
            ca_pem: String::new(),
            timeout: Span::minutes(1),
        };
        assert_eq!(send_http(request, None).await.unwrap().body.as_slice(), "Müller AG".as_bytes());
    }
}
