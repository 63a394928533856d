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
pub use request::{AuthorizationFlow, AuthorizationGrant, AuthorizationResponse, returning_to};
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
    pub fn sign_out_address(&self, issuer: &OidcIssuer, token: Option<&IdToken>) -> Option<String> {
        let mut fields = vec![("client_id", issuer.client.as_str())];
        fields.extend(token.map(|IdToken(token)| ("id_token_hint", token.as_str())));
        Some(with_query(self.end_session_endpoint.as_ref()?.as_str(), &fields))
    }

    fn takes_secret_in_form_only(&self) -> bool {
        let takes = |method| self.token_endpoint_auth_methods_supported.iter().any(|one| one == method);
        takes("client_secret_post") && !takes("client_secret_basic")
    }

    /// Whether an issuer on the network names an endpoint without TLS, which would be on the node's own host.
    fn leaves_tls(&self, issuer: &OidcIssuer) -> bool {
        let always = [&self.authorization_endpoint, &self.token_endpoint, &self.jwks_uri];
        let mut all = always.into_iter().chain(&self.userinfo_endpoint).chain(&self.end_session_endpoint);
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
        let own = self.issuer.url.as_str();
        let mut url = format!("{}/.well-known/openid-configuration", own.trim_end_matches('/'));
        // Only then does Entra ID publish an application's own signing key, which mapped claims need.
        if ENTRA_HOST_SUFFIXES.iter().any(|domain| format!(".{}", self.issuer.url.host()).ends_with(domain)) {
            url = with_query(&url, &[("appid", &self.issuer.client)]);
        }
        let url = url.parse();
        let url = url.map_err(|cause| OpenIdError::unreadable(IssuerEndpoint::Discovery, cause))?;
        let metadata: IssuerMetadata = self.ask(IssuerEndpoint::Discovery, self.request(&url)).await?;
        if metadata.issuer != own {
            return Err(OpenIdError::IssuerMismatch(error::quoted(&metadata.issuer)));
        }
        if metadata.leaves_tls(self.issuer) {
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
            Some(named) if *named != metadata.issuer => {
                return Err(OpenIdError::IssuerMismatch(error::quoted(named)));
            }
            None if metadata.authorization_response_iss_parameter_supported => {
                return Err(OpenIdError::MissingIssuer);
            }
            _ => {}
        }
        let tokens: IdTokenResponse =
            self.ask(IssuerEndpoint::Token, self.token_request(metadata, secret, grant)).await?;
        let keys: keys::JwkSet = self.ask(IssuerEndpoint::Keys, self.request(&metadata.jwks_uri)).await?;
        let mut claims = IdTokenClaims::parse(&keys.open(&tokens.id_token)?)?;
        let age = claims.check(self.issuer, &grant.flow, now)?;
        claims.check_groups(self.issuer)?;
        if claims.lacks_any_of(self.issuer)
            && let Some((url, token)) = metadata.userinfo_endpoint.as_ref().zip(tokens.access_token)
        {
            let mut request = self.request(url);
            request.headers.push(header("Authorization", format!("Bearer {token}")));
            match self.ask(IssuerEndpoint::UserInfo, request).await {
                // AD FS leaves the groups claim out for a user without groups, and may refuse its own token here.
                Err(OpenIdError::Status(_, 401 | 403)) if claims.has(&self.issuer.claim) => {}
                more => claims.add(more?)?,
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
        let mut request = self.request(&metadata.token_endpoint);
        let mut fields = vec![
            ("grant_type", "authorization_code"),
            ("code", grant.code()),
            ("redirect_uri", grant.address()),
            ("code_verifier", &verifier),
        ];
        match secret {
            None => fields.push(("client_id", client)),
            Some(secret) if metadata.takes_secret_in_form_only() => {
                fields.extend([("client_id", client), ("client_secret", secret)]);
            }
            Some(secret) => {
                request.headers.push(("Authorization".to_owned(), basic_authorization(client, secret)))
            }
        }
        request.headers.push(header("Content-Type", "application/x-www-form-urlencoded".to_owned()));
        HttpRequest { method: HttpMethod::Post, body: encoded(&fields).into_bytes().into(), ..request }
    }

    fn request(&self, url: &WebhookUrl) -> HttpRequest {
        HttpRequest {
            method: HttpMethod::Get,
            url: url.clone(),
            headers: vec![header("Accept", "application/json".to_owned())],
            body: Zeroizing::default(),
            authorities: self.issuer.authorities.clone(),
            timeout: REQUEST_TIMEOUT,
        }
    }

    async fn ask<T: DeserializeOwned>(
        &self,
        at: IssuerEndpoint,
        request: HttpRequest,
    ) -> Result<T, OpenIdError> {
        let answer =
            self.services.http(request).await.map_err(|cause| OpenIdError::Unreachable(at, cause))?;
        if answer.status == 200 {
            // The parser's own message may quote a token.
            return serde_json::from_slice(&answer.body).map_err(|cause| {
                let cause = cause.to_string();
                let is_harmless = cause.starts_with("missing field") || at == IssuerEndpoint::Discovery;
                OpenIdError::unreadable(at, if is_harmless { &cause } else { "it is not the expected JSON" })
            });
        }
        let refusal = serde_json::from_slice(&answer.body).ok();
        Err(match refusal.filter(|_| at == IssuerEndpoint::Token && (400..500).contains(&answer.status)) {
            // Some issuers have a word of their own for a wrong code.
            Some(TokenErrorResponse { error }) if error == "invalid_grant" || error == "invalid_code" => {
                OpenIdError::CodeRefused
            }
            Some(TokenErrorResponse { error }) => OpenIdError::ClientRefused(error::quoted(&error)),
            None => OpenIdError::Status(at, answer.status),
        })
    }
}

fn header(name: &str, value: String) -> (String, Zeroizing<String>) {
    (name.to_owned(), Zeroizing::new(value))
}

fn encoded(fields: &[(&str, &str)]) -> String {
    form_urlencoded::Serializer::new(String::new()).extend_pairs(fields).finish()
}

fn with_query(address: &str, fields: &[(&str, &str)]) -> String {
    format!("{address}{}{}", if address.contains('?') { '&' } else { '?' }, encoded(fields))
}
