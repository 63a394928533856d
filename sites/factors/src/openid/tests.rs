//! Tests the client against an issuer in memory.

use super::keys::JwkSet;
use super::*;
use base64::Engine as _;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD as BASE64};
use passquorum_async_methods::async_methods;
use passquorum_domain::ports::{DatagramSocket, HttpResponse, ServiceError};
use passquorum_domain::types::address::HostPort;
use proptest::prelude::*;
use ring::rand::SystemRandom;
use ring::signature::{ECDSA_P256_SHA256_FIXED_SIGNING, EcdsaKeyPair, Ed25519KeyPair, KeyPair as _};
use serde_json::{Value, json};
use std::assert_matches;
use std::sync::Mutex;

const URL: &str = "https://id.example.com/corp";
const BACK: &str = "https://pw.example.com/back";
const NOW: u64 = 1_790_000_000;

fn key() -> Ed25519KeyPair {
    Ed25519KeyPair::from_seed_unchecked(&[1; 32]).unwrap()
}

fn keys() -> Value {
    json!({ "keys": [7, { "kty": "OKP", "crv": "Ed25519", "kid": "a", "x": BASE64.encode(key().public_key()) }] })
}

fn token(header: &Value, claims: &Value, sign: impl Fn(&[u8]) -> Vec<u8>) -> String {
    let signed = format!("{}.{}", BASE64.encode(header.to_string()), BASE64.encode(claims.to_string()));
    format!("{signed}.{}", BASE64.encode(sign(signed.as_bytes())))
}

fn signed(header: &Value, claims: &Value) -> String {
    token(header, claims, |message| key().sign(message).as_ref().to_vec())
}

fn open(keys: Value, token: &str) -> Result<Vec<u8>, OpenIdError> {
    serde_json::from_value::<JwkSet>(keys).unwrap().verify_token(token)
}

/// Replaces members of an object, and removes those that are null.
fn changed(mut object: Value, changes: &Value) -> Value {
    let members = object.as_object_mut().unwrap();
    members.extend(changes.as_object().unwrap().clone());
    members.retain(|_, value| !value.is_null());
    object
}

struct Played {
    issuer: OidcIssuer,
    flow: AuthorizationFlow,
    metadata: Value,
    claims: Value,
    userinfo: Value,
    /// The token request's `Authorization` header and body.
    last_request: Mutex<(Option<String>, String)>,
}

impl Played {
    fn at(url: &str) -> Self {
        let flow = AuthorizationFlow::forced_sign_in([3; 32]);
        let issuer = json!({ "name": "corp", "label": "Corp", "url": url, "client": "pq", "claim": "email", "attribute": "mail" });
        Self {
            issuer: serde_json::from_value(issuer).unwrap(),
            metadata: json!({
                "issuer": url, "authorization_endpoint": format!("{url}/auth?p=1"), "jwks_uri": format!("{url}/keys"),
                "token_endpoint": format!("{url}/token"), "userinfo_endpoint": format!("{url}/userinfo"),
            }),
            claims: json!({
                "iss": url, "sub": "1", "aud": "pq", "nonce": flow.nonce(), "iat": NOW, "exp": NOW + 600,
                "auth_time": NOW - 5, "email": "a@example.com",
            }),
            userinfo: json!({ "sub": "1" }),
            flow,
            last_request: Mutex::default(),
        }
    }

    fn claiming(changes: &Value) -> Self {
        let played = Self::at(URL);
        Self { claims: changed(played.claims.clone(), changes), ..played }
    }

    fn publishing(changes: &Value) -> Self {
        let played = Self::at(URL);
        Self { metadata: changed(played.metadata.clone(), changes), ..played }
    }

    async fn sign_in(&self, secret: Option<&str>, more: &str) -> Result<OpenIdIdentity, OpenIdError> {
        let client = OpenIdClient { services: self, issuer: &self.issuer };
        let metadata = client.discover().await?;
        let link = self.flow.authorization_url(&metadata, &self.issuer, BACK);
        let state = link.rsplit_once("&state=").unwrap().1;
        let grant = self
            .flow
            .accept(AuthorizationResponse::parse(&format!("{BACK}?code=c%261&state={state}{more}")))?;
        client.redeem(&metadata, secret, &grant, Timestamp(NOW * 1000)).await
    }
}

#[async_methods]
impl ExternalServices for Played {
    async fn send_http(&self, request: HttpRequest) -> Result<HttpResponse, ServiceError> {
        let body = match request.url.as_str().rsplit('/').next().unwrap() {
            "openid-configuration" if !self.issuer.url.host().contains("microsoft") => self.metadata.clone(),
            "openid-configuration?appid=pq" => self.metadata.clone(),
            "userinfo" if self.userinfo.is_null() => {
                return Ok(HttpResponse { status: 401, body: Vec::new().into() });
            }
            "keys" => keys(),
            "userinfo" => self.userinfo.clone(),
            _ => {
                let header = request.headers.iter().find(|(name, _)| name == "Authorization");
                let body = String::from_utf8(request.body.to_vec()).unwrap();
                *self.last_request.lock().unwrap() = (header.map(|(_, value)| value.to_string()), body);
                json!({ "access_token": "t", "id_token": signed(&json!({ "alg": "EdDSA" }), &self.claims) })
            }
        };
        Ok(HttpResponse { status: 200, body: body.to_string().into_bytes().into() })
    }

    async fn connect_udp(&self, _: &HostPort) -> Result<Box<dyn DatagramSocket>, ServiceError> {
        Err(ServiceError::Timeout)
    }
}

#[test]
fn each_of_the_four_algorithms_opens_its_own_token_and_no_changed_one() {
    let rsa: Value = serde_json::from_str(include_str!("signed_by_openssl.json")).unwrap();
    let random = SystemRandom::new();
    let curve = &ECDSA_P256_SHA256_FIXED_SIGNING;
    let pair = EcdsaKeyPair::generate_pkcs8(curve, &random).unwrap();
    let pair = EcdsaKeyPair::from_pkcs8(curve, pair.as_ref(), &random).unwrap();
    let (x, y) = pair.public_key().as_ref()[1..].split_at(32);
    let ec =
        json!({ "keys": [{ "kty": "EC", "crv": "P-256", "x": BASE64.encode(x), "y": BASE64.encode(y) }] });
    let sign = |message: &[u8]| pair.sign(&random, message).unwrap().as_ref().to_vec();
    for (keys, token) in [
        (rsa.clone(), rsa["tokens"][0].as_str().unwrap().to_owned()),
        (rsa.clone(), rsa["tokens"][1].as_str().unwrap().to_owned()),
        (ec, token(&json!({ "alg": "ES256" }), &json!({}), sign)),
        (keys(), signed(&json!({ "alg": "EdDSA", "kid": "a" }), &json!({}))),
        (keys(), signed(&json!({ "alg": "Ed25519" }), &json!({}))),
    ] {
        assert_eq!(open(keys.clone(), &token), Ok(b"{}".to_vec()), "{token}");
        assert_eq!(open(keys, &token.replace(".e30.", ".W10.")), Err(OpenIdError::Signature), "{token}");
    }
}

#[test]
fn a_token_without_a_signature_or_with_a_shared_secret_is_refused() {
    let refused = |header: Value| open(keys(), &signed(&header, &json!({}))).unwrap_err();
    assert_matches!(refused(json!({ "alg": "none" })), OpenIdError::Algorithm(_));
    assert_matches!(refused(json!({ "alg": "HS256" })), OpenIdError::Algorithm(_));
    assert_eq!(refused(json!({ "alg": "ES256" })), OpenIdError::Signature);
    assert_eq!(refused(json!({ "alg": "EdDSA", "kid": "b" })), OpenIdError::Signature);
    assert_eq!(refused(json!({ "alg": "EdDSA", "crit": ["b64"] })), OpenIdError::Malformed);
}

#[test]
fn a_token_needs_an_object_as_header_and_no_padding() {
    let padded = signed(&json!({ "alg": "EdDSA" }), &json!({})) + "==";
    for token in [padded, signed(&json!(["EdDSA", null, null]), &json!({}))] {
        assert_eq!(open(keys(), &token), Err(OpenIdError::Malformed), "{token}");
    }
}

#[tokio::test]
async fn each_wrong_claim_is_refused_with_its_cause() {
    let no = |name: &str| OpenIdError::NoClaim(format!("{name:?}"));
    for (changes, cause) in [
        (
            json!({ "iss": "https://id.example.com" }),
            OpenIdError::IssuerMismatch("\"https://id.example.com\"".into()),
        ),
        (json!({ "sub": null }), no("sub")),
        (json!({ "aud": "other" }), OpenIdError::Audience),
        (json!({ "aud": "other", "azp": "pq" }), OpenIdError::Audience),
        (json!({ "aud": ["pq", "other"] }), OpenIdError::Audience),
        (json!({ "aud": ["pq", 1] }), OpenIdError::Audience),
        (json!({ "azp": "other" }), OpenIdError::Audience),
        (json!({ "nonce": null }), OpenIdError::Nonce),
        (json!({ "exp": NOW - 121 }), OpenIdError::Expired(121)),
        (json!({ "exp": null }), no("exp")),
        (json!({ "iat": NOW + 300 }), OpenIdError::ClockSkew(300)),
        (json!({ "iat": NOW - 600 }), OpenIdError::ClockSkew(300)),
        (json!({ "nbf": NOW + 121 }), OpenIdError::ClockSkew(121)),
        (json!({ "nbf": (NOW + 121).to_string() }), no("nbf")),
        (json!({ "auth_time": NOW - 301 }), OpenIdError::NotFresh(301)),
        (json!({ "auth_time": null }), no("auth_time")),
        (json!({ "email": null }), no("email")),
        (json!({ "email": "a@example.com " }), no("email")),
        (json!({ "email_verified": false }), OpenIdError::Unverified("\"email\"".into())),
        (json!({ "email_verified": "false" }), OpenIdError::Unverified("\"email\"".into())),
    ] {
        assert_eq!(Played::claiming(&changes).sign_in(None, "").await, Err(cause), "{changes}");
    }
    for changes in [
        json!({ "aud": ["pq", "other"], "azp": "pq" }),
        json!({ "nbf": 0 }),
        json!({ "iat": NOW + 120 }),
        json!({ "iat": NOW - 420 }),
    ] {
        assert_eq!(Played::claiming(&changes).sign_in(None, "").await.unwrap().value, "a@example.com");
    }
}

#[tokio::test]
async fn entra_application_keys_and_group_overage_are_handled() {
    let mut played = Played::at("https://login.microsoftonline.com/tenant/v2.0");
    played.claims["_claim_names"] = json!({ "groups": "src1" });
    assert!(played.sign_in(None, "").await.is_ok());
    played.issuer.groups_claim = Some("groups".into());
    assert_eq!(played.sign_in(None, "").await, Err(OpenIdError::TooManyGroups));
}

#[tokio::test]
async fn a_refusal_of_userinfo_leaves_a_user_without_groups_but_none_without_a_name() {
    let mut played = Played { userinfo: Value::Null, ..Played::at(URL) };
    played.issuer.groups_claim = Some("groups".into());
    assert_eq!(played.sign_in(None, "").await.unwrap().groups, [].into());
    played.claims = changed(played.claims, &json!({ "email": null }));
    assert_matches!(played.sign_in(None, "").await, Err(OpenIdError::Status(_, 401)));
}

#[tokio::test]
async fn userinfo_adds_claims_about_the_same_subject_only() {
    let mut played = Played::claiming(&json!({ "email": null, "email_verified": true }));
    played.issuer.groups_claim = Some("groups".into());
    played.userinfo = json!({ "sub": "1", "email": "b@example.com", "groups": ["admins"] });
    let identity = played.sign_in(None, "").await.unwrap();
    assert_eq!((identity.value.as_str(), identity.groups), ("b@example.com", ["admins".to_owned()].into()));
    played.userinfo["email_verified"] = json!(false);
    assert_matches!(played.sign_in(None, "").await, Err(OpenIdError::Unverified(_)));
    played.userinfo["sub"] = json!("2");
    assert_eq!(played.sign_in(None, "").await, Err(OpenIdError::SubjectMismatch));
}

#[tokio::test]
async fn the_issuer_must_be_the_same_everywhere_and_keep_to_tls() {
    let other = Played::publishing(&json!({ "issuer": format!("{URL}/") }));
    assert_matches!(other.sign_in(None, "").await, Err(OpenIdError::IssuerMismatch(_)));
    let plain = Played::publishing(&json!({ "token_endpoint": "http://127.0.0.1/token" }));
    assert_eq!(plain.sign_in(None, "").await, Err(OpenIdError::NoTls));
    let naming = Played::publishing(&json!({ "authorization_response_iss_parameter_supported": true }));
    assert_eq!(naming.sign_in(None, "").await, Err(OpenIdError::MissingIssuer));
    assert_matches!(naming.sign_in(None, "&iss=other").await, Err(OpenIdError::IssuerMismatch(_)));
    assert_eq!(naming.last_request.lock().unwrap().1, "", "the code was not sent");
    assert!(naming.sign_in(None, &format!("&iss={URL}")).await.is_ok());
}

#[tokio::test]
async fn the_secret_goes_where_the_issuer_takes_it() {
    let token_request = async |methods: Value, secret| {
        let played = Played::publishing(&json!({ "token_endpoint_auth_methods_supported": methods }));
        played.sign_in(secret, "").await.unwrap();
        played.last_request.into_inner().unwrap()
    };
    let (header, body) = token_request(Value::Null, Some("a:b")).await;
    assert_eq!(header, Some(format!("Basic {}", STANDARD.encode("pq:a%3Ab"))));
    assert!(body.contains("&code=c%261&") && !body.contains("client_"), "{body}");
    let (header, body) = token_request(json!(["client_secret_post"]), Some("a:b")).await;
    assert!(header.is_none() && body.ends_with("&client_id=pq&client_secret=a%3Ab"), "{body}");
    let (header, body) = token_request(Value::Null, None).await;
    assert!(header.is_none() && body.ends_with("&client_id=pq"), "{body}");
}

proptest! {
    #[test]
    fn any_token_is_refused_without_a_panic(text in "[A-Za-z0-9_.=-]{0,60}|\\PC{0,60}") {
        prop_assert!(open(keys(), &text).is_err());
        let _ = IdTokenClaims::parse(text.as_bytes());
    }

    #[test]
    fn any_time_is_judged_without_a_panic(iat in any::<f64>(), exp in any::<f64>(), signed_in in any::<i64>()) {
        let played = Played::claiming(&json!({ "iat": iat, "exp": exp, "auth_time": signed_in }));
        let claims = IdTokenClaims::parse(played.claims.to_string().as_bytes()).unwrap();
        let _ = claims.check(&played.issuer, &played.flow, Timestamp(NOW * 1000));
    }

    #[test]
    fn no_other_return_is_accepted(state in "\\PC{0,60}") {
        let response = AuthorizationResponse::parse(&format!("{BACK}?code=1&state={state}"));
        let _ = response.note();
        prop_assert!(AuthorizationFlow::forced_sign_in([3; 32]).accept(response).is_err());
    }

    #[test]
    fn a_note_comes_back_with_the_state(note in "\\PC{0,40}") {
        let Played { flow, issuer, metadata, .. } = Played::at(URL);
        let link = flow.authorization_url(&serde_json::from_value(metadata).unwrap(), &issuer, BACK);
        let link = with_redirect_uri(&link, "https://other.example.com/back", &note).unwrap();
        prop_assert!(link.contains("/auth?p=1&response_type=code&") && !link.contains("pw.example.com"));
        let response = AuthorizationResponse::parse(&format!("{link}&code=1"));
        prop_assert_eq!(response.note(), Some(note));
        prop_assert!(flow.accept(response).is_ok());
    }
}
