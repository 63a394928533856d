//! The target for ID tokens. Its parts are header and claims; its fields are the three pieces of the token. Our side is a whole
//! redemption of a code, at an issuer in memory.

#[cfg(test)]
mod tests;

use crate::comparison::{Comparison, Verdict};
use crate::input::Fields;
use crate::key::{Key, PublicKey};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;
use futures::FutureExt as _;
use jsonwebtoken::errors::{Error, ErrorKind};
use jsonwebtoken::jwk::JwkSet;
use jsonwebtoken::{DecodingKey, Validation, decode, decode_header, get_current_timestamp};
use passquorum_async_methods::async_methods;
use passquorum_domain::config::factors::OidcIssuer;
use passquorum_domain::ports::{DatagramSocket, ExternalServices, HttpRequest, HttpResponse, ServiceError};
use passquorum_domain::types::address::HostPort;
use passquorum_domain::types::time::Timestamp;
use passquorum_factors::openid::{AuthorizationFlow, AuthorizationResponse, IssuerMetadata, OpenIdClient};
use serde_json::{Map, Value, json};
use std::sync::LazyLock;

const ISSUER: &str = "https://id.example";
const CLIENT: &str = "pq";
const REDIRECT_URI: &str = "https://pw.example/back";
/// The time at which each token is judged. `validation` needs it to lie ahead: it is in 2065.
const NOW: u64 = 3_000_000_000;
const CLOCK_SKEW_SECS: u64 = 120;
const COMPARISON: Comparison = Comparison { is_signed: true, build, ours, theirs, without_differences };

static KEYS: LazyLock<Value> = LazyLock::new(|| {
    let keys = [Key::Es256, Key::Ed25519, Key::Rs256].map(|key| match key.public() {
        PublicKey::P256 { x, y } => {
            json!({ "kid": "ec", "kty": "EC", "crv": "P-256", "x": BASE64.encode(x), "y": BASE64.encode(y) })
        }
        PublicKey::Ed25519 { x } => {
            json!({ "kid": "ed", "kty": "OKP", "crv": "Ed25519", "x": BASE64.encode(x) })
        }
        PublicKey::Rsa { n, e } => {
            json!({ "kid": "rsa", "kty": "RSA", "n": BASE64.encode(n), "e": BASE64.encode(e) })
        }
    });
    json!({ "keys": keys })
});

pub fn fuzz(data: &[u8]) {
    COMPARISON.fuzz(data);
}

fn build(key: Key, parts: &[Vec<u8>; 2]) -> Fields {
    let [header, claims] = parts.each_ref().map(|part| BASE64.encode(part));
    let signature = BASE64.encode(key.sign_token(format!("{header}.{claims}").as_bytes()));
    [header, claims, signature].map(String::into_bytes)
}

fn token(fields: &Fields) -> String {
    String::from_utf8_lossy(&fields.join(&b'.')).into_owned()
}

/// One sign-in, at an issuer that answers with this token.
struct SignIn {
    issuer: OidcIssuer,
    metadata: IssuerMetadata,
    flow: AuthorizationFlow,
    token: String,
}

impl SignIn {
    fn new(token: String) -> Self {
        let issuer = json!({ "name": "i", "label": "i", "url": ISSUER, "client": CLIENT, "claim": "sub", "attribute": "mail" });
        let metadata = json!({
            "issuer": ISSUER, "authorization_endpoint": format!("{ISSUER}/auth"),
            "token_endpoint": format!("{ISSUER}/token"), "jwks_uri": format!("{ISSUER}/keys"),
        });
        Self {
            issuer: serde_json::from_value(issuer).unwrap(),
            metadata: serde_json::from_value(metadata).unwrap(),
            flow: AuthorizationFlow::single_sign_on([0; 32]),
            token,
        }
    }

    /// A parameter of the request that the browser takes to the issuer.
    fn parameter(&self, name: &str) -> String {
        let url = self.flow.authorization_url(&self.metadata, &self.issuer, REDIRECT_URI);
        url.split('&').find_map(|pair| pair.strip_prefix(name)?.strip_prefix('=')).unwrap().to_owned()
    }
}

#[async_methods]
impl ExternalServices for SignIn {
    async fn send_http(&self, request: HttpRequest) -> Result<HttpResponse, ServiceError> {
        let is_for_keys = request.url.as_str().ends_with("/keys");
        let body = if is_for_keys { KEYS.to_string() } else { json!({ "id_token": self.token }).to_string() };
        Ok(HttpResponse { status: 200, body: body.into_bytes().into() })
    }

    async fn connect_udp(&self, _: &HostPort) -> Result<Box<dyn DatagramSocket>, ServiceError> {
        Err(ServiceError::Timeout)
    }
}

fn ours(_: Key, fields: &Fields) -> Verdict {
    let sign_in = SignIn::new(token(fields));
    let back = format!("{REDIRECT_URI}?code=c&state={}", sign_in.parameter("state"));
    let grant = sign_in.flow.accept(AuthorizationResponse::parse(&back)).unwrap();
    let client = OpenIdClient { services: &sign_in, issuer: &sign_in.issuer };
    let result =
        client.redeem(&sign_in.metadata, None, &grant, Timestamp(NOW * 1000)).now_or_never().unwrap();
    result.map(|identity| Value::String(identity.value)).into()
}

fn theirs(_: Key, fields: &Fields) -> Verdict {
    loop {
        let clock = get_current_timestamp();
        let result = read_subject(&token(fields), clock);
        // The library reads the clock itself, and must have seen the same second.
        if clock == get_current_timestamp() {
            return result.into();
        }
    }
}

fn read_subject(token: &str, clock: u64) -> Result<Value, Error> {
    let id = decode_header(token)?.kid;
    let set: JwkSet = serde_json::from_value(KEYS.clone()).unwrap();
    let mut result = Err(ErrorKind::InvalidSignature.into());
    for key in set.keys.iter().filter(|key| id.is_none() || key.common.key_id == id) {
        let key = DecodingKey::from_jwk(key).unwrap();
        result = result.or_else(|_| decode::<Value>(token, &key, &validation(&key, clock)));
    }
    result.map(|token| token.claims["sub"].clone())
}

fn validation(key: &DecodingKey, clock: u64) -> Validation {
    let mut validation = Validation::new_for_family(key.family());
    validation.set_required_spec_claims(&["iss", "sub", "aud", "exp"]);
    validation.set_issuer(&[ISSUER]);
    validation.set_audience(&[CLIENT]);
    validation.validate_nbf = true;
    // These move the library's limits from the clock to `NOW`. The leeway raises that of `nbf`, but lowers that of `exp`.
    validation.leeway = NOW - clock + CLOCK_SKEW_SECS;
    validation.reject_tokens_expiring_in_less_than = 2 * (NOW - clock);
    validation
}

fn without_differences(key: Key, [header, claims, _]: &Fields) -> Option<Fields> {
    // Difference: of two members with one name the last counts, as RFC 7519, 4 allows. The library refuses some such pairs.
    let read = |piece: &[u8]| serde_json::from_slice::<Map<String, Value>>(&BASE64.decode(piece).ok()?).ok();
    let (mut header, mut claims) = (read(header)?, read(claims)?);
    // Difference: we ignore the other members, such as keys in the header. The library checks their form.
    header.retain(|name, _| ["alg", "kid", "crit"].contains(&name.as_str()));
    // Difference: the library lacks this name, which is from RFC 9864.
    if let Some(algorithm) = header.get_mut("alg").filter(|algorithm| **algorithm == "Ed25519") {
        *algorithm = "EdDSA".into();
    }
    // Difference: a time may be any number (RFC 7519, 2). The library needs one that fits 64 bits without a sign.
    for name in ["exp", "nbf"] {
        if let Some(time) = claims.get(name).and_then(Value::as_f64) {
            claims.insert(name.into(), time.clamp(0.0, 1e18).into());
        }
    }
    Some(build(key, &[header, claims].map(|members| serde_json::to_vec(&members).unwrap())))
}
