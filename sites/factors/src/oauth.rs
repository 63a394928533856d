//! Access tokens by the client credentials grant (RFC 6749, 4.4), kept in memory until shortly before they expire.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use futures::lock::Mutex as AsyncMutex;
use passquorum_domain::config::factors::HttpMethod;
use passquorum_domain::ports::{ExternalServices, HttpRequest, ServiceError};
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_domain::webhook::WebhookUrl;
use ring::digest::{SHA256, digest};
use serde::Deserialize;
use serde_json::Value;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};
use zeroize::Zeroizing;

/// The time for a request to a token server.
pub const REQUEST_TIMEOUT: Span = Span::seconds(5);
/// A token that expires sooner than this is no longer used.
const EXPIRY_MARGIN: Span = Span::minutes(1);
/// The assumed life of a token if the server does not give one, in seconds.
const DEFAULT_TTL_SECS: u64 = 300;
const MAX_TTL_SECS: u64 = 3600;
/// The most clients whose tokens are kept. A realm has far fewer at a time.
const MAX_CLIENTS: usize = 64;

pub struct ClientCredentials<'a> {
    pub token_url: &'a WebhookUrl,
    pub client_id: &'a str,
    pub secret: &'a str,
    /// Not sent if it is empty.
    pub scope: &'a str,
    /// Whether client and secret go by basic authentication instead of in the form.
    pub uses_basic_auth: bool,
    /// PEM certificates of the CAs that may sign the server's certificate; when empty those of the host.
    pub ca_pem: &'a str,
}

#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum AccessTokenError {
    #[error("the OAuth token server: {0}")]
    Service(#[from] ServiceError),
    /// The answer may quote the request, so only its status is reported.
    #[error("the OAuth token server refused the client with {0}; check the client's id, secret and scope")]
    Refused(u16),
    #[error("the OAuth token server sent an answer that is not OAuth 2.0")]
    Malformed,
}

#[derive(Deserialize)]
struct TokenResponse {
    access_token: String,
    /// Entra ID's first version writes it as text.
    #[serde(default)]
    expires_in: Value,
}

type TokenSlot = Arc<AsyncMutex<Option<(Zeroizing<String>, Timestamp)>>>;

#[derive(Clone, Default)]
pub struct AccessTokenCache(Arc<Mutex<BTreeMap<Vec<u8>, TokenSlot>>>);

impl AccessTokenCache {
    /// A valid token. Callers with the same credentials wait for one request.
    pub async fn get(
        &self,
        services: &dyn ExternalServices,
        credentials: &ClientCredentials<'_>,
        now: Timestamp,
    ) -> Result<Zeroizing<String>, AccessTokenError> {
        let slot = self.slot(credentials);
        let mut cached = slot.lock().await;
        if let Some((token, _)) = cached.as_ref().filter(|(_, until)| now < *until) {
            return Ok(token.clone());
        }
        let response = services.send_http(credentials.token_request()).await?;
        if !(200..300).contains(&response.status) {
            return Err(AccessTokenError::Refused(response.status));
        }
        let TokenResponse { access_token, expires_in } =
            serde_json::from_slice(&response.body).map_err(|_| AccessTokenError::Malformed)?;
        let token = Zeroizing::new(access_token);
        if token.is_empty() || !token.bytes().all(|byte| byte.is_ascii_graphic()) {
            return Err(AccessTokenError::Malformed);
        }
        let ttl_secs =
            expires_in.as_u64().or_else(|| expires_in.as_str()?.parse().ok()).unwrap_or(DEFAULT_TTL_SECS);
        *cached =
            Some((token.clone(), now.plus(Span::seconds(ttl_secs.min(MAX_TTL_SECS))).minus(EXPIRY_MARGIN)));
        Ok(token)
    }

    /// Makes the next [`Self::get`] request a new token.
    pub async fn invalidate(&self, credentials: &ClientCredentials<'_>) {
        *self.slot(credentials).lock().await = None;
    }

    /// The secret is part of the key, so that only who knows it gets the token.
    fn slot(&self, credentials: &ClientCredentials<'_>) -> TokenSlot {
        let ClientCredentials { token_url, client_id, secret, scope, .. } = credentials;
        let key = Zeroizing::new(format!("{:?}", (token_url.as_str(), client_id, secret, scope)));
        let mut slots = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if slots.len() > MAX_CLIENTS {
            slots.clear();
        }
        Arc::clone(slots.entry(digest(&SHA256, key.as_bytes()).as_ref().to_vec()).or_default())
    }
}

impl ClientCredentials<'_> {
    fn token_request(&self) -> HttpRequest {
        let mut form = form_urlencoded::Serializer::new(String::new());
        form.append_pair("grant_type", "client_credentials");
        let content_type = "application/x-www-form-urlencoded".to_owned();
        let mut headers = vec![("Content-Type".to_owned(), content_type.into())];
        if self.uses_basic_auth {
            headers.push(("Authorization".to_owned(), basic_authorization(self.client_id, self.secret)));
        } else {
            form.append_pair("client_id", self.client_id).append_pair("client_secret", self.secret);
        }
        if !self.scope.is_empty() {
            form.append_pair("scope", self.scope);
        }
        HttpRequest {
            method: HttpMethod::Post,
            url: self.token_url.clone(),
            headers,
            body: form.finish().into_bytes().into(),
            ca_pem: self.ca_pem.to_owned(),
            timeout: REQUEST_TIMEOUT,
        }
    }
}

/// The value of `Authorization` for a client, whose id and secret are encoded as in a form (RFC 6749, 2.3.1).
pub(crate) fn basic_authorization(client: &str, secret: &str) -> Zeroizing<String> {
    let escape = |text: &str| form_urlencoded::byte_serialize(text.as_bytes()).collect::<String>();
    let pair = Zeroizing::new(format!("{}:{}", escape(client), escape(secret)));
    format!("Basic {}", STANDARD.encode(&*pair)).into()
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_async_methods::async_methods;
    use passquorum_domain::ports::{DatagramSocket, HttpResponse};
    use passquorum_domain::types::address::HostPort;

    /// Numbers its tokens, and knows one secret.
    #[derive(Default)]
    struct TokenServer(Mutex<Vec<String>>);

    #[async_methods]
    impl ExternalServices for TokenServer {
        async fn send_http(&self, request: HttpRequest) -> Result<HttpResponse, ServiceError> {
            let mut forms = self.0.lock().unwrap();
            let form = String::from_utf8(request.body.to_vec()).unwrap();
            let status = if form.contains("s%26cret") { 200 } else { 401 };
            forms.push(form);
            let body = format!(r#"{{"access_token":"t{}","expires_in":"600"}}"#, forms.len());
            Ok(HttpResponse { status, body: body.into_bytes().into() })
        }

        async fn connect_udp(&self, _: &HostPort) -> Result<Box<dyn DatagramSocket>, ServiceError> {
            Err(ServiceError::Timeout)
        }
    }

    #[tokio::test]
    async fn a_token_is_kept_for_its_secret_until_shortly_before_it_expires_or_is_refused() {
        let server = TokenServer::default();
        let tokens = AccessTokenCache::default();
        let token_url = &"https://id.example/token".parse().unwrap();
        let own = ClientCredentials {
            token_url,
            client_id: "a b",
            secret: "s&cret",
            scope: "mail/.default",
            uses_basic_auth: false,
            ca_pem: "",
        };
        let at = async |seconds: u64| {
            tokens.get(&server, &own, Timestamp(seconds * 1000)).await.unwrap().to_string()
        };
        assert_eq!([at(0).await, at(539).await, at(540).await], ["t1", "t1", "t2"]);
        tokens.invalidate(&own).await;
        assert_eq!(at(541).await, "t3");
        let form = "grant_type=client_credentials&client_id=a+b&client_secret=s%26cret&scope=mail%2F.default";
        assert_eq!(*server.0.lock().unwrap(), [form; 3]);
        let guessed = ClientCredentials { secret: "other", ..own };
        assert_eq!(
            tokens.get(&server, &guessed, Timestamp(542_000)).await,
            Err(AccessTokenError::Refused(401))
        );
    }
}
