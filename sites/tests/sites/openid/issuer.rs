//! An issuer that the tests play. Like a real one it redeems a code once, and checks the secret, the verifier and the return address.

#![expect(clippy::unwrap_used, clippy::indexing_slicing, reason = "a fake that is wrong must stop the test")]

use crate::fakes::{FakeClock, World};
use base64::Engine as _;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD as BASE64};
use passquorum_async_methods::async_methods;
use passquorum_domain::config::ConfigChange;
use passquorum_domain::config::factors::{FactorSettings, OidcIssuer};
use passquorum_domain::ports::{
    Clock as _, DatagramSocket, ExternalServices, HttpRequest, HttpResponse, ServiceError, Vault as _,
};
use passquorum_domain::types::address::HostPort;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_sites_engine::visitor::FormData;
use ring::signature::{Ed25519KeyPair, KeyPair as _};
use serde_json::{Value, json};
use sha2::{Digest as _, Sha256};
use std::sync::{Arc, Mutex, MutexGuard};

pub(crate) const URL: &str = "https://id.example.com";
pub(crate) const SITE: &str = "https://pw.example.com";
const SECRET: &str = "planted-client-secret";

pub(crate) struct Played {
    clock: Arc<FakeClock>,
    state: Mutex<State>,
}

#[derive(Default)]
pub(crate) struct State {
    pub(crate) is_away: bool,
    /// The numbers of the key that signs and of the key that is published.
    pub(crate) keys: (u8, u8),
    /// The last part of the path of each request.
    requests: Vec<String>,
    /// The request and the claims of each code, until it is redeemed.
    codes: Vec<Option<(FormData, Value)>>,
}

pub(crate) fn configure(world: &World, change: impl FnOnce(&mut FactorSettings)) {
    let mut general = world.consensus.state().config().unwrap().general.clone();
    change(&mut general.factors);
    world.consensus.configure(ConfigChange::SetGeneral(general));
}

pub(crate) fn query(url: &str) -> FormData {
    FormData::parse(url.split_once('?').unwrap().1.as_bytes()).unwrap()
}

impl Played {
    /// Adds the issuer `corp` to a realm, and gives its users email addresses.
    pub(crate) fn serving(world: &World) -> Arc<Self> {
        let issuer = json!({ "name": "corp", "label": "Corp <ID>", "url": URL, "client": "pq", "claim": "email", "attribute": "mail" });
        let mut issuer: OidcIssuer = serde_json::from_value(issuer).unwrap();
        issuer.secret =
            Some(world.vault.seal(KeyPurpose::ServiceSecret, &issuer.context(), SECRET.as_bytes()).unwrap());
        configure(world, |factors| {
            factors.sites = [SITE, "https://dmz.example.com:8443"].map(|site| site.parse().unwrap()).into();
            factors.issuers = vec![issuer];
        });
        for name in ["alice", "bob", "root", "hilda"] {
            world.directory.edit(name, |user| user.record.email = Some(format!("{name}@mail.example")));
        }
        let played = Arc::new(Self { clock: world.clock.clone(), state: Mutex::default() });
        *world.services.0.lock().unwrap() = Some(played.clone());
        played
    }

    pub(crate) fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap()
    }

    pub(crate) fn request_count(&self, endpoint: &str) -> usize {
        self.state().requests.iter().filter(|one| *one == endpoint).count()
    }

    /// In seconds.
    pub(crate) fn now(&self) -> u64 {
        self.clock.now().0 / 1000
    }

    /// Signs a user in for a link, and returns the URL to which the browser goes next. `changes` replace claims of the token.
    pub(crate) fn sign_in(&self, link: &str, name: &str, changes: &Value) -> String {
        assert!(link.starts_with(&format!("{URL}/authorize?")), "{link}");
        let request = query(link);
        let now = self.now();
        let mut claims = json!({
            "iss": URL, "sub": name, "aud": "pq", "nonce": request.text("nonce"), "email": format!("{name}@mail.example"),
            "iat": now, "exp": now + 600, "auth_time": now,
        });
        claims.as_object_mut().unwrap().extend(changes.as_object().cloned().unwrap_or_default());
        let mut state = self.state();
        let back = request.text("redirect_uri").unwrap();
        let own = request.text("state").unwrap();
        let url = format!("{back}?state={own}&code=code-{}", state.codes.len());
        state.codes.push(Some((request, claims)));
        url
    }
}

fn key(number: u8) -> Ed25519KeyPair {
    Ed25519KeyPair::from_seed_unchecked(&[number; 32]).unwrap()
}

impl State {
    fn redeem(&mut self, request: &HttpRequest) -> Option<Value> {
        let basic = format!("Basic {}", STANDARD.encode(format!("pq:{SECRET}")));
        assert!(request.headers.iter().any(|(_, value)| **value == basic));
        let form = FormData::parse(&request.body).unwrap();
        let index: usize = form.text("code")?.strip_prefix("code-")?.parse().ok()?;
        let (auth_request, claims) = self.codes.get_mut(index)?.take()?;
        let challenge = BASE64.encode(Sha256::digest(form.text("code_verifier")?));
        if auth_request.text("code_challenge")? != challenge
            || auth_request.text("redirect_uri") != form.text("redirect_uri")
        {
            return None;
        }
        let header = json!({ "alg": "EdDSA", "kid": self.keys.0.to_string() });
        let signed = [header, claims].map(|part| BASE64.encode(part.to_string())).join(".");
        let signature = BASE64.encode(key(self.keys.0).sign(signed.as_bytes()));
        Some(json!({ "id_token": format!("{signed}.{signature}") }))
    }
}

#[async_methods]
impl ExternalServices for Played {
    async fn send_http(&self, request: HttpRequest) -> Result<HttpResponse, ServiceError> {
        // Other requests run meanwhile.
        tokio::task::yield_now().await;
        let mut state = self.state();
        let endpoint = request.url.as_str().rsplit('/').next().unwrap();
        state.requests.push(endpoint.to_owned());
        if state.is_away {
            return Err(ServiceError::Unreachable("connection refused".into()));
        }
        let (status, body) = match endpoint {
            "token" => state
                .redeem(&request)
                .map_or((400, json!({ "error": "invalid_grant" })), |tokens| (200, tokens)),
            "keys" => {
                let kid = state.keys.1.to_string();
                let x = BASE64.encode(key(state.keys.1).public_key());
                (200, json!({ "keys": [{ "kty": "OKP", "crv": "Ed25519", "kid": kid, "x": x }] }))
            }
            _ => {
                let mut document = json!({ "issuer": URL, "jwks_uri": format!("{URL}/keys") });
                for (name, path) in
                    [("authorization", "authorize"), ("token", "token"), ("end_session", "end")]
                {
                    document[format!("{name}_endpoint")] = json!(format!("{URL}/{path}"));
                }
                (200, document)
            }
        };
        Ok(HttpResponse { status, body: body.to_string().into_bytes().into() })
    }

    async fn connect_udp(&self, _: &HostPort) -> Result<Box<dyn DatagramSocket>, ServiceError> {
        Err(ServiceError::Timeout)
    }
}
