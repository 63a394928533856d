//! Connected systems over the API: a token can be written but never read, and is valid for one URL.

use super::Api;
use crate::fakes::POLICY;
use passquorum_async_methods::async_methods;
use passquorum_domain::ports::{
    DatagramSocket, ExternalServices, HttpRequest, HttpResponse, ServiceError, Vault,
};
use passquorum_domain::types::address::HostPort;
use passquorum_domain::types::sealed::KeyPurpose;
use serde_json::{Value, json};
use std::sync::Arc;

const PATH: &str = "/api/v1/connected-systems/wiki";
const URL: &str = "https://scim.example/v2";

fn body(url: &str, token: Option<&str>) -> Value {
    json!({ "label": "Wiki", "target": { "scim": { "url": url, "token": token, "excluded_groups": ["admins"] } } })
}

fn token(api: &Api) -> Vec<u8> {
    let state = api.consensus.state();
    let scim = state.config().unwrap().general.passwords.connected_systems[0].scim().unwrap();
    api.world.vault.open(KeyPurpose::ServiceSecret, &scim.context(), &scim.token).unwrap().to_vec()
}

async fn with_wiki() -> Api {
    let api = Api::new();
    assert_eq!(api.on_top("PUT", PATH, &body(URL, Some("T0KEN"))).await.status, 200);
    api
}

#[tokio::test]
async fn a_token_is_in_no_answer_and_does_not_follow_a_system_to_another_url() {
    let api = with_wiki().await;
    for url in ["/api/v1/config", "/api/v1/config/revisions", "/api/v1/audit"] {
        assert!(!api.call("GET", url, &[], "").await.json().to_string().contains("T0KEN"), "{url}");
    }
    assert_eq!(api.on_top("PUT", PATH, &body(URL, None)).await.status, 200);
    assert_eq!(token(&api), b"T0KEN");

    let mut config = api.call("GET", "/api/v1/config", &[], "").await.json();
    config["general"]["passwords"]["connected_systems"][0]["target"]["scim"]["url"] =
        "https://other.example".into();
    for (url, body) in [(PATH, body("https://other.example", None)), ("/api/v1/config", config)] {
        let refused = api.on_top("PUT", url, &body).await.problem(422, "PQ-INVALID-CONFIG");
        assert!(
            refused["problems"][0]["field"].as_str().unwrap().ends_with("target.scim.token"),
            "{refused}"
        );
    }
}

struct HtmlService(Result<u16, ServiceError>);

#[async_methods]
impl ExternalServices for HtmlService {
    async fn send_http(&self, _: HttpRequest) -> Result<HttpResponse, ServiceError> {
        self.0.clone().map(|status| HttpResponse { status, body: b"<html>".to_vec().into() })
    }

    async fn connect_udp(&self, _: &HostPort) -> Result<Box<dyn DatagramSocket>, ServiceError> {
        Err(ServiceError::Timeout)
    }
}

#[tokio::test]
async fn saving_names_why_a_service_cannot_be_used() {
    for (response, cause) in [
        (Ok(401), "does not accept the token"),
        (Ok(404), "check the URL"),
        (Ok(200), "its answer for Users"),
        (Err(ServiceError::Untrusted("unknown CA".to_owned())), "unknown CA"),
    ] {
        let api = Api::new();
        *api.world.services.0.lock().unwrap() = Some(Arc::new(HtmlService(response)));
        let saved = api.on_top("PUT", PATH, &body(URL, Some("T0KEN"))).await.json();
        assert!(saved["warnings"].to_string().contains(cause), "{saved}");
    }
}

#[tokio::test]
async fn a_portable_import_keeps_the_token_of_a_known_url_only() {
    let api = with_wiki().await;
    let mut config = api.call("GET", "/api/v1/config", &[], "").await.json();
    for (url, is_kept) in [(URL, true), ("https://other.example", false)] {
        config["general"]["passwords"]["connected_systems"][0]["target"]["scim"]["url"] = url.into();
        let portable = json!({ "config": config, "passwords": {} });
        let saved = api.on_top("PUT", "/api/v1/config/portable", &portable).await;
        assert_eq!(saved.status, 200);
        assert_ne!(saved.json()["warnings"].to_string().contains("needs its token"), is_kept);
        assert_eq!(token(&api) == b"T0KEN", is_kept);
    }
}

#[tokio::test]
async fn policies_keep_a_system_until_it_is_removed() {
    let api = with_wiki().await;
    let count = || api.consensus.state().config().unwrap().policy(POLICY).unwrap().connected_systems.len();
    let mut used = body(URL, None);
    used["policies"] = json!([POLICY]);
    used["target"]["scim"]["excluded_groups"] = json!([]);
    let warnings = api.on_top("PUT", PATH, &used).await.json()["warnings"].to_string();
    assert!(warnings.contains("wiki excludes no group"), "{warnings}");
    assert_eq!(api.on_top("PUT", PATH, &body(URL, None)).await.status, 200);
    assert_eq!(count(), 1);

    let check = format!("{PATH}/check");
    let checked = api.call("POST", &check, &[], r#"{"user": "nobody-at-all"}"#).await.json();
    assert_eq!(checked, json!({ "ok": false, "text": "No user in any domain has this name." }));

    assert_eq!(api.on_top("DELETE", PATH, &json!({})).await.status, 200);
    assert_eq!(count(), 0);
    api.call("POST", &check, &[], "{}").await.problem(404, "PQ-NOT-FOUND");
}

#[tokio::test]
async fn the_check_refuses_an_attribute_that_the_user_may_write() {
    let world = crate::delivery::world().await;
    *world.directory.is_self_written.lock().unwrap() = true;
    let api = Api { router: world.sites("n1", 100).api_router(), consensus: world.consensus.clone(), world };
    api.token(1, "all", &super::ApiScope::ALL, None);
    let path = "/api/v1/connected-systems/other/check";
    let response = api.call("POST", path, &[], r#"{"user": "alice"}"#).await.json();
    assert_eq!(response["ok"], false);
    assert!(response["text"].to_string().contains("may write their own sAMAccountName"), "{response}");
}
