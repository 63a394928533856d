//! Answers of a SCIM service that the real one in the end-to-end tests does not give.

use super::*;
use async_trait::async_trait;
use passquorum_domain::config::factors::HttpMethod;
use passquorum_domain::ports::{DatagramSocket, ExternalServices, HttpRequest, HttpResponse, ServiceError};
use passquorum_domain::types::address::HostPort;
use serde_json::{Value, json};
use std::sync::{Arc, Mutex};

struct ScimService {
    users: Value,
    patch: Result<u16, ServiceError>,
    /// The URL and the body of each PATCH.
    patched: Mutex<Vec<(String, Value)>>,
}

#[async_trait]
impl ExternalServices for ScimService {
    async fn send_http(&self, request: HttpRequest) -> Result<HttpResponse, ServiceError> {
        assert!(
            request.headers.iter().any(|(name, value)| name == "Authorization" && **value == "Bearer token")
        );
        if request.method == HttpMethod::Get {
            return Ok(HttpResponse { status: 200, body: self.users.to_string().into_bytes().into() });
        }
        self.patched
            .lock()
            .unwrap()
            .push((request.url.to_string(), serde_json::from_slice(&request.body).unwrap()));
        self.patch.clone().map(|status| HttpResponse { status, body: Vec::new().into() })
    }

    async fn connect_udp(&self, _: &HostPort) -> Result<Box<dyn DatagramSocket>, ServiceError> {
        Err(ServiceError::Timeout)
    }
}

async fn connect(users: Value, patch: Result<u16, ServiceError>) -> (World, Arc<ScimService>) {
    let world = world().await;
    let url = "https://scim.example.com/v2/".parse().unwrap();
    let token =
        world.vault.seal(KeyPurpose::ServiceSecret, b"scim https://scim.example.com/v2", b"token").unwrap();
    let target = ScimTarget {
        url,
        token,
        authorities: String::new(),
        attribute: ScimAttribute::UserName,
        excluded_groups: Vec::new(),
    };
    reconfigure(&world, |config| {
        config.general.passwords.connected_systems = vec![system(SystemTarget::Scim(target))]
    });
    let service = Arc::new(ScimService { users, patch, patched: Mutex::default() });
    *world.services.0.lock().unwrap() = Some(service.clone());
    (world, service)
}

async fn reset_with(users: Value, patch: Result<u16, ServiceError>) -> (Page, Vec<(String, Value)>) {
    let (world, service) = connect(users, patch).await;
    let (_, page) = reset(&world).await;
    (page, service.patched.lock().unwrap().clone())
}

fn list(users: &[Value]) -> Value {
    json!({ "totalResults": users.len(), "Resources": users })
}

#[tokio::test]
async fn only_a_clear_answer_counts_as_set_or_refused() {
    for (answer, words) in [
        (Ok(200), SET),
        (Ok(400), "It refused"),
        (Ok(307), "It refused"),
        (Ok(503), "did not reach it"),
        (Ok(202), "did not answer"),
        (Ok(502), "did not answer"),
        (Err(ServiceError::Timeout), "did not answer"),
    ] {
        let (page, patched) = reset_with(list(&[json!({ "id": "a/b?", "userName": "ALICE" })]), answer).await;
        assert_contains(&page, words);
        let [(url, body)] = &patched[..] else { unreachable!("{patched:?}") };
        assert_eq!(url, "https://scim.example.com/v2/Users/a%2Fb%3F");
        assert_eq!(body["Operations"], json!([{ "op": "replace", "path": "password", "value": NEW }]));
    }
}

#[tokio::test]
async fn a_service_that_ignores_the_filter_or_hides_a_match_gets_no_password() {
    let alice = json!({ "id": "1", "userName": "alice" });
    let bob = json!({ "id": "2", "userName": "bob" });
    for (users, words) in [
        (list(std::slice::from_ref(&bob)), "No account was found"),
        (list(&[alice.clone(), bob]), NOT_ALLOWED),
        (json!({ "totalResults": 2, "Resources": [alice] }), "It refused"),
        (json!("<html>"), "It refused"),
    ] {
        let (page, patched) = reset_with(users, Ok(204)).await;
        assert_contains(&page, words);
        assert_eq!(patched, []);
    }
}

#[tokio::test]
async fn a_link_sets_no_scim_account() {
    let (world, service) = connect(list(&[json!({ "id": "1", "userName": "alice" })]), Ok(204)).await;
    assert_contains(&choose(&mut links::open_link(&world).await, NEW).await, NOT_ALLOWED);
    assert!(service.patched.lock().unwrap().is_empty());
}
