//! The browser's part of the flow: the request that it takes to the issuer, and what it brings back.

use super::error::quote_for_log;
use super::{IssuerMetadata, MAX_AUTH_AGE, OpenIdError, with_query};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use passquorum_domain::config::factors::{AssuranceClaim, OidcIssuer};
use ring::{digest, hmac};
use serde_json::json;
use subtle::ConstantTimeEq as _;
use zeroize::Zeroizing;

/// The length of a flow's own part of the state: 32 bytes in base64.
const STATE_LEN: usize = 43;

/// One sign-in at an issuer. Its state, nonce and PKCE verifier derive from one secret.
#[derive(Clone)]
pub struct AuthorizationFlow {
    secret: Zeroizing<[u8; 32]>,
    /// Whether the user must sign in again, even if the issuer has a session for them.
    pub(super) forces_sign_in: bool,
    pub(super) is_strong_method: bool,
}

impl AuthorizationFlow {
    /// A flow in which the user must sign in at the issuer now.
    #[must_use]
    pub fn forced_sign_in(secret: [u8; 32]) -> Self {
        Self { secret: secret.into(), forces_sign_in: true, is_strong_method: false }
    }

    /// A forced sign-in that counts as a strong method.
    #[must_use]
    pub fn strong_method(secret: [u8; 32]) -> Self {
        Self { is_strong_method: true, ..Self::forced_sign_in(secret) }
    }

    /// A flow for which a session at the issuer is enough.
    #[must_use]
    pub fn single_sign_on(secret: [u8; 32]) -> Self {
        Self { secret: secret.into(), forces_sign_in: false, is_strong_method: false }
    }

    /// The address at which the user signs in. The issuer then sends the browser to `redirect_uri`.
    #[must_use]
    pub fn authorization_url(
        &self,
        metadata: &IssuerMetadata,
        issuer: &OidcIssuer,
        redirect_uri: &str,
    ) -> String {
        let others = issuer.scopes.iter().map(String::as_str).filter(|scope| *scope != "openid");
        let scope = std::iter::once("openid").chain(others).collect::<Vec<_>>().join(" ");
        let challenge = URL_SAFE_NO_PAD.encode(digest::digest(&digest::SHA256, self.verifier().as_bytes()));
        let state = self.derive("state");
        let nonce = self.nonce();
        let max_age = (MAX_AUTH_AGE.0 / 1000).to_string();
        let mut fields = vec![
            ("response_type", "code"),
            ("client_id", &issuer.client),
            ("scope", &scope),
            ("nonce", &nonce),
            ("code_challenge", &challenge),
            ("code_challenge_method", "S256"),
        ];
        if self.forces_sign_in {
            // `max_age` makes the issuer send `auth_time`. Some issuers refuse or ignore a zero.
            fields.extend([("prompt", "login"), ("max_age", &max_age)]);
        }
        let assurance = assurance_parameter(issuer);
        fields.extend(assurance.as_ref().map(|(name, value)| (*name, value.as_str())));
        // `with_redirect_uri` relies on this end.
        fields.extend([("redirect_uri", redirect_uri), ("state", &state)]);
        with_query(metadata.authorization_endpoint.as_str(), &fields)
    }

    /// Accepts the return of this flow's own request.
    pub fn accept(&self, response: AuthorizationResponse) -> Result<AuthorizationGrant, OpenIdError> {
        let state = response.state.get(..STATE_LEN).unwrap_or_default();
        if !bool::from(state.as_bytes().ct_eq(self.derive("state").as_bytes())) {
            return Err(OpenIdError::State);
        }
        let AuthorizationResponse { redirect_uri, code, error, issuer, state: _ } = response;
        match error {
            Some(error) => Err(OpenIdError::Declined(quote_for_log(&error))),
            None if code.is_empty() => Err(OpenIdError::State),
            None => Ok(AuthorizationGrant { flow: self.clone(), redirect_uri, code, issuer }),
        }
    }

    pub(super) fn nonce(&self) -> String {
        self.derive("nonce")
    }

    pub(super) fn verifier(&self) -> Zeroizing<String> {
        self.derive("verifier").into()
    }

    fn derive(&self, purpose: &str) -> String {
        let key = hmac::Key::new(hmac::HMAC_SHA256, &*self.secret);
        URL_SAFE_NO_PAD.encode(hmac::sign(&key, purpose.as_bytes()))
    }
}

/// The parameter that asks for a sign-in as strong as the settings require (OpenID Connect Core, 3.1.2.1 and 5.5.1).
fn assurance_parameter(issuer: &OidcIssuer) -> Option<(&'static str, String)> {
    let claim_request = match (issuer.assurance_claim, issuer.assurance_values.as_slice()) {
        (_, []) => return None,
        (AssuranceClaim::Acr, values) => return Some(("acr_values", values.join(" "))),
        (_, [value]) => json!({ "essential": true, "value": value }),
        (_, values) => json!({ "essential": true, "values": values }),
    };
    Some(("claims", json!({ "id_token": { issuer.assurance_claim.name(): claim_request } }).to_string()))
}

/// Changes a link of [`AuthorizationFlow::authorization_url`], so that the browser returns to `redirect_uri` and brings `note` along. This needs no secret.
/// Returns none for any other link.
#[must_use]
pub fn with_redirect_uri(link: &str, redirect_uri: &str, note: &str) -> Option<String> {
    let (start, end) = link.rsplit_once("&redirect_uri=")?;
    let state = end.split_once("&state=").map(|(_, state)| state).filter(|state| state.len() == STATE_LEN)?;
    let state = format!("{state}{}", URL_SAFE_NO_PAD.encode(note));
    Some(with_query(start, &[("redirect_uri", redirect_uri), ("state", &state)]))
}

/// What a browser brings back from the issuer. Nothing of it is checked yet.
#[derive(Default)]
pub struct AuthorizationResponse {
    redirect_uri: String,
    state: String,
    code: Zeroizing<String>,
    error: Option<String>,
    issuer: Option<String>,
}

impl AuthorizationResponse {
    /// Reads the whole URL to which the issuer has sent the browser.
    #[must_use]
    pub fn parse(url: &str) -> Self {
        let url = url.split('#').next().unwrap_or_default();
        let (redirect_uri, query) = url.split_once('?').unwrap_or((url, ""));
        let fields: Vec<_> = form_urlencoded::parse(query.as_bytes()).collect();
        Self::from_fields(redirect_uri, |name| {
            fields.iter().find(|(key, _)| key == name).map(|(_, value)| &**value)
        })
    }

    /// Reads the parameters of a return to this address.
    pub fn from_fields<'f>(redirect_uri: &str, field: impl Fn(&str) -> Option<&'f str>) -> Self {
        let field = |name| field(name).filter(|value| !value.is_empty()).map(str::to_owned);
        Self {
            redirect_uri: redirect_uri.to_owned(),
            state: field("state").unwrap_or_default(),
            code: field("code").unwrap_or_default().into(),
            error: field("error").map(|error| match field("error_description") {
                Some(description) => format!("{error}: {description}"),
                None => error,
            }),
            issuer: field("iss"),
        }
    }

    /// The URL without its query.
    #[must_use]
    pub fn redirect_uri(&self) -> &str {
        &self.redirect_uri
    }

    /// The note of [`with_redirect_uri`]. Anyone can forge it.
    #[must_use]
    pub fn note(&self) -> Option<String> {
        String::from_utf8(URL_SAFE_NO_PAD.decode(self.state.get(STATE_LEN..)?).ok()?).ok()
    }
}

/// An authorization code that came back with the state of its flow.
pub struct AuthorizationGrant {
    pub(super) flow: AuthorizationFlow,
    redirect_uri: String,
    code: Zeroizing<String>,
    pub(super) issuer: Option<String>,
}

impl AuthorizationGrant {
    /// Everything from the browser that decides the result of redeeming it.
    #[must_use]
    pub fn values(&self) -> [&str; 3] {
        [&self.code, &self.redirect_uri, self.issuer.as_deref().unwrap_or_default()]
    }

    pub(super) fn code(&self) -> &str {
        &self.code
    }

    pub(super) fn redirect_uri(&self) -> &str {
        &self.redirect_uri
    }
}
