//! A client of OpenID Connect: discovery, the authorization code flow with PKCE, and the checks of an ID token.
//!
//! The issuer's keys are read for each token, after the issuer has accepted the code. So a new key works at once, and a
//! withdrawn one stops working at once.

mod error;
#[cfg(any(test, fuzzing))]
pub(crate) mod fuzzing;
pub(crate) mod keys;
mod request;
#[cfg(test)]
mod tests;
mod token;

pub use error::{IssuerEndpoint, OpenIdError};
pub use request::{AuthorizationFlow, AuthorizationGrant, AuthorizationResponse, with_redirect_uri};
pub use token::{IdToken, OpenIdIdentity};

use crate::oauth::basic_authorization;
use passquorum_domain::config::factors::{HttpMethod, OidcIssuer};
use passquorum_domain::ports::{ExternalServices, HttpRequest};
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_domain::webhook::WebhookUrl;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use token::IdTokenClaims;
use zeroize::Zeroizing;

/// The time for one request. [`OpenIdClient::redeem`] makes up to three.
pub const REQUEST_TIMEOUT: Span = Span::seconds(5);
/// How far the clocks of the issuer and the node may differ.
pub const MAX_CLOCK_SKEW: Span = Span::minutes(2);
/// How long before its token a fresh sign-in may have happened.
pub const MAX_AUTH_AGE: Span = Span::minutes(5);

const ENTRA_HOST_SUFFIXES: [&str; 7] = [
    ".login.microsoftonline.com",
    ".login.microsoftonline.us",
    ".login.partner.microsoftonline.cn",
    ".login.chinacloudapi.cn",
    ".sts.chinacloudapi.cn",
    ".sts.windows.net",
    ".ciamlogin.com",
];

/// What an issuer publishes about itself.
#[derive(Debug, Clone, Deserialize)]
pub struct IssuerMetadata {
    issuer: String,
    authorization_endpoint: WebhookUrl,
    token_endpoint: WebhookUrl,
    jwks_uri: WebhookUrl,
    userinfo_endpoint: Option<WebhookUrl>,
    end_session_endpoint: Option<WebhookUrl>,
    #[serde(default)]
    token_endpoint_auth_methods_supported: Vec<String>,
    #[serde(default)]
    authorization_response_iss_parameter_supported: bool,
}

impl IssuerMetadata {
    /// The address at which a user ends their session at the issuer, if it has one.
    #[must_use]
    pub fn sign_out_url(&self, issuer: &OidcIssuer, token: Option<&IdToken>) -> Option<String> {
        let mut fields = vec![("client_id", issuer.client.as_str())];
        fields.extend(token.map(|IdToken(token)| ("id_token_hint", token.as_str())));
        Some(with_query(self.end_session_endpoint.as_ref()?.as_str(), &fields))
    }

    fn requires_secret_in_form(&self) -> bool {
        let supports =
            |method| self.token_endpoint_auth_methods_supported.iter().any(|supported| supported == method);
        supports("client_secret_post") && !supports("client_secret_basic")
    }

    /// Whether an issuer on the network names an endpoint without TLS, which would be on the node's own host.
    fn has_insecure_endpoint(&self, issuer: &OidcIssuer) -> bool {
        let required = [&self.authorization_endpoint, &self.token_endpoint, &self.jwks_uri];
        let mut all = required.into_iter().chain(&self.userinfo_endpoint).chain(&self.end_session_endpoint);
        issuer.url.is_secure() && !all.all(WebhookUrl::is_secure)
    }
}

/// This realm as the client of one issuer.
pub struct OpenIdClient<'a> {
    pub services: &'a dyn ExternalServices,
    pub issuer: &'a OidcIssuer,
}

#[derive(Deserialize)]
struct IdTokenResponse {
    id_token: String,
    access_token: Option<String>,
}

/// The error of a token endpoint (RFC 6749, 5.2).
#[derive(Deserialize)]
struct TokenErrorResponse {
    error: String,
}

impl OpenIdClient<'_> {
    pub async fn discover(&self) -> Result<IssuerMetadata, OpenIdError> {
        let issuer_url = self.issuer.url.as_str();
        let mut url = format!("{}/.well-known/openid-configuration", issuer_url.trim_end_matches('/'));
        // Only then does Entra ID publish an application's own signing key, which mapped claims need.
        if ENTRA_HOST_SUFFIXES.iter().any(|domain| format!(".{}", self.issuer.url.host()).ends_with(domain)) {
            url = with_query(&url, &[("appid", &self.issuer.client)]);
        }
        let url = url.parse();
        let url = url.map_err(|cause| OpenIdError::unreadable(IssuerEndpoint::Discovery, cause))?;
        let metadata: IssuerMetadata =
            self.fetch_json(IssuerEndpoint::Discovery, self.get_request(&url)).await?;
        if metadata.issuer != issuer_url {
            return Err(OpenIdError::IssuerMismatch(error::quote_for_log(&metadata.issuer)));
        }
        if metadata.has_insecure_endpoint(self.issuer) {
            return Err(OpenIdError::NoTls);
        }
        Ok(metadata)
    }

    /// Redeems a code, and returns whom the issuer has signed in. `secret` is the client's, unless it is public.
    pub async fn redeem(
        &self,
        metadata: &IssuerMetadata,
        secret: Option<&str>,
        grant: &AuthorizationGrant,
        now: Timestamp,
    ) -> Result<OpenIdIdentity, OpenIdError> {
        // RFC 9207: otherwise one issuer could get the code of another.
        match &grant.issuer {
            Some(issuer) if *issuer != metadata.issuer => {
                return Err(OpenIdError::IssuerMismatch(error::quote_for_log(issuer)));
            }
            None if metadata.authorization_response_iss_parameter_supported => {
                return Err(OpenIdError::MissingIssuer);
            }
            _ => {}
        }
        let tokens: IdTokenResponse =
            self.fetch_json(IssuerEndpoint::Token, self.token_request(metadata, secret, grant)).await?;
        let keys: keys::JwkSet =
            self.fetch_json(IssuerEndpoint::Keys, self.get_request(&metadata.jwks_uri)).await?;
        let mut claims = IdTokenClaims::parse(&keys.verify_token(&tokens.id_token)?)?;
        let age = claims.check(self.issuer, &grant.flow, now)?;
        claims.check_groups(self.issuer)?;
        if claims.lacks_configured_claim(self.issuer)
            && let Some((url, token)) = metadata.userinfo_endpoint.as_ref().zip(tokens.access_token)
        {
            let mut request = self.get_request(url);
            request.headers.push(header("Authorization", format!("Bearer {token}")));
            match self.fetch_json(IssuerEndpoint::UserInfo, request).await {
                // AD FS leaves the groups claim out for a user without groups, and may refuse its own token here.
                Err(OpenIdError::Status(_, 401 | 403)) if claims.has(&self.issuer.claim) => {}
                user_info => claims.merge_user_info(user_info?)?,
            }
        }
        claims.identity(self.issuer, age, IdToken(tokens.id_token))
    }

    fn token_request(
        &self,
        metadata: &IssuerMetadata,
        secret: Option<&str>,
        grant: &AuthorizationGrant,
    ) -> HttpRequest {
        let client = self.issuer.client.as_str();
        let verifier = grant.flow.verifier();
        let mut request = self.get_request(&metadata.token_endpoint);
        let mut fields = vec![
            ("grant_type", "authorization_code"),
            ("code", grant.code()),
            ("redirect_uri", grant.redirect_uri()),
            ("code_verifier", &verifier),
        ];
        match secret {
            None => fields.push(("client_id", client)),
            Some(secret) if metadata.requires_secret_in_form() => {
                fields.extend([("client_id", client), ("client_secret", secret)]);
            }
            Some(secret) => {
                request.headers.push(("Authorization".to_owned(), basic_authorization(client, secret)))
            }
        }
        request.headers.push(header("Content-Type", "application/x-www-form-urlencoded".to_owned()));
        HttpRequest { method: HttpMethod::Post, body: form_encode(&fields).into_bytes().into(), ..request }
    }

    fn get_request(&self, url: &WebhookUrl) -> HttpRequest {
        HttpRequest {
            method: HttpMethod::Get,
            url: url.clone(),
            headers: vec![header("Accept", "application/json".to_owned())],
            body: Zeroizing::default(),
            ca_pem: self.issuer.authorities.clone(),
            timeout: REQUEST_TIMEOUT,
        }
    }

    async fn fetch_json<T: DeserializeOwned>(
        &self,
        endpoint: IssuerEndpoint,
        request: HttpRequest,
    ) -> Result<T, OpenIdError> {
        let response = self
            .services
            .send_http(request)
            .await
            .map_err(|cause| OpenIdError::Unreachable(endpoint, cause))?;
        if response.status == 200 {
            // The parser's own message may quote a token.
            return serde_json::from_slice(&response.body).map_err(|cause| {
                let cause = cause.to_string();
                let is_harmless = cause.starts_with("missing field") || endpoint == IssuerEndpoint::Discovery;
                OpenIdError::unreadable(
                    endpoint,
                    if is_harmless { &cause } else { "it is not the expected JSON" },
                )
            });
        }
        let refusal = serde_json::from_slice(&response.body).ok();
        Err(
            match refusal
                .filter(|_| endpoint == IssuerEndpoint::Token && (400..500).contains(&response.status))
            {
                // Some issuers have a word of their own for a wrong code.
                Some(TokenErrorResponse { error }) if error == "invalid_grant" || error == "invalid_code" => {
                    OpenIdError::CodeRefused
                }
                Some(TokenErrorResponse { error }) => {
                    OpenIdError::ClientRefused(error::quote_for_log(&error))
                }
                None => OpenIdError::Status(endpoint, response.status),
            },
        )
    }
}

fn header(name: &str, value: String) -> (String, Zeroizing<String>) {
    (name.to_owned(), Zeroizing::new(value))
}

fn form_encode(fields: &[(&str, &str)]) -> String {
    form_urlencoded::Serializer::new(String::new()).extend_pairs(fields).finish()
}

fn with_query(url: &str, fields: &[(&str, &str)]) -> String {
    format!("{url}{}{}", if url.contains('?') { '&' } else { '?' }, form_encode(fields))
}
