//! The client's transport to a node on another host: HTTPS with an API token. Redirects are not followed.

use super::ClientError;
use crate::config::SiteUrl;
use crate::http::client::{HttpEndpoint, SendError};
use crate::http::connection::StreamingResponse;
use http::{HeaderValue, Request, header};
use std::sync::OnceLock;

/// It holds for the whole process, so that no command can overlook it and change this host's realm instead.
static SELECTED: OnceLock<RemoteNode> = OnceLock::new();

pub(crate) struct RemoteNode {
    pub(crate) url: SiteUrl,
    pub(crate) endpoint: HttpEndpoint,
    pub(crate) authorization: HeaderValue,
}

impl RemoteNode {
    /// Sends the requests of all clients to this node.
    pub(crate) fn select(self) {
        SELECTED.get_or_init(|| self);
    }

    pub(crate) fn selected() -> Option<&'static Self> {
        SELECTED.get()
    }

    pub(super) async fn send(&self, request: Request<Vec<u8>>) -> Result<StreamingResponse, ClientError> {
        let (mut head, body) = request.into_parts();
        head.headers.insert(header::AUTHORIZATION, self.authorization.clone());
        let origin = self.url.origin();
        let authority = origin.trim_start_matches("https://");
        let path = format!("{}{}", self.url.prefix(), head.uri);
        let result = self.endpoint.send(head.method, authority, &path, head.headers, body).await;
        result.map_err(|error| match error {
            SendError::Http(error) => ClientError::Http(error),
            SendError::Untrusted(_) => self.error(format!("{error}. --api-ca-file names the CA to trust")),
            _ => self.error(format!("{error}; check --api-url, and that the node runs")),
        })
    }

    fn error(&self, reason: String) -> ClientError {
        ClientError::Remote { url: self.url.to_string(), reason }
    }
}
