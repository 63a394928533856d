//! Answers of a SCIM service that the real one in the end-to-end tests does not give.

use super::*;
use passquorum_async_methods::async_methods;
use passquorum_domain::config::factors::HttpMethod;
use passquorum_domain::ports::{DatagramSocket, ExternalServices, HttpRequest, HttpResponse, ServiceError};
use passquorum_domain::types::address::HostPort;
use serde_json::{Value, json};
use std::sync::{Arc, Mutex};

const ACCEPTED: &str = "It accepted the new password.";

type Route = (&'static str, u16, Value);

struct ScimService {
    /// The first entry whose text is in a URL gives the response. Other searches get `users`.
    routes: Mutex<Vec<Route>>,
    users: Value,
    patch: Result<u16, ServiceError>,
    /// The URL and the body of each PATCH.
    patched: Mutex<Vec<(String, Value)>>,
}

#[async_methods]
impl ExternalServices for ScimService {
    async fn send_http(&self, request: HttpRequest) -> Result<HttpResponse, ServiceError> {
        assert!(
            request.headers.iter().any(|(name, value)| name == "Authorization" && **value == "Bearer token")
        );
        let routes = self.routes.lock().unwrap();
        if let Some((_, status, body)) = routes.iter().find(|(text, ..)| request.url.as_str().contains(text))
        {
            return Ok(HttpResponse { status: *status, body: body.to_string().into_bytes().into() });
        }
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
    let service = Arc::new(ScimService { routes: Mutex::default(), users, patch, patched: Mutex::default() });
    *world.services.0.lock().unwrap() = Some(service.clone());
    (world, service)
}

async fn reset_with(users: Value, patch: Result<u16, ServiceError>) -> (Page, Vec<(String, Value)>) {
    let (world, service) = connect(users, patch).await;
    let (_, page) = reset(&world).await;
    (page, service.patched.lock().unwrap().clone())
}

/// Resets the password of account 1, at a service whose group `owners` is excluded.
async fn assert_result(mut routes: Vec<Route>, words: &str) {
    let (world, service) = connect(list(&[json!({ "id": "1", "userName": "alice" })]), Ok(204)).await;
    reconfigure(&world, |config| {
        for system in &mut config.general.passwords.connected_systems {
            if let SystemTarget::Scim(target) = &mut system.target {
                target.excluded_groups = vec!["Owners".to_owned()];
            }
        }
    });
    routes.extend([("%22Owners", 200, list(&[json!({ "id": "owners" })])), ("Groups?", 200, list(&[]))]);
    *service.routes.lock().unwrap() = routes;
    let (_, page) = reset(&world).await;
    assert_contains(&page, words);
    assert_eq!(service.patched.lock().unwrap().len(), usize::from(words == ACCEPTED));
}

fn list(users: &[Value]) -> Value {
    json!({ "totalResults": users.len(), "Resources": users })
}

#[tokio::test]
async fn only_a_clear_answer_counts_as_set_or_refused() {
    for (answer, words) in [
        (Ok(200), ACCEPTED),
        (Ok(400), "It refused"),
        (Ok(405), NOT_ALLOWED),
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
async fn a_service_without_support_gets_no_password() {
    for (status, config, words) in [
        (200, json!({ "changePassword": { "supported": false } }), NOT_ALLOWED),
        (200, json!({ "Patch": { "supported": "False" } }), NOT_ALLOWED),
        (503, Value::Null, "did not reach it"),
        (404, Value::Null, ACCEPTED),
    ] {
        assert_result(vec![("ServiceProviderConfig", status, config)], words).await;
    }
    assert_result(vec![("Users/1", 400, json!({ "scimType": "invalidPath" }))], NOT_ALLOWED).await;
}

#[tokio::test]
async fn groups_are_read_from_every_page() {
    let page = |total: u8, id: &str| json!({ "totalResults": total, "Resources": [{ "id": id }] });
    for (second, words) in [
        (page(2, "b"), ACCEPTED),
        (page(2, "owners"), NOT_ALLOWED),
        (page(2, "a"), "It refused"),
        (page(3, "b"), "It refused"),
        (json!({ "totalResults": 2 }), "It refused"),
    ] {
        assert_result(vec![("startIndex=2", 200, second), ("%221%22", 200, page(2, "a"))], words).await;
    }
}

#[tokio::test]
async fn loose_types_are_read_and_admit_no_barred_account() {
    for (user, words) in [
        (json!({ "id": 7, "username": "alice", "active": "True" }), ACCEPTED),
        (json!({ "id": 7, "userName": "alice", "Active": "False" }), NOT_ALLOWED),
        (json!({ "id": 7, "userName": "alice", "groups": { "value": "owners" } }), NOT_ALLOWED),
        (json!({ "id": 7, "userName": "alice", "active": "suspended" }), "It refused"),
    ] {
        assert_result(vec![("Users?", 200, list(&[user]))], words).await;
    }
}

#[tokio::test]
async fn status_404_is_an_empty_result_only_if_another_request_confirms_that() {
    for (paths, words) in [
        (vec!["Users?filter"], "No account was found"),
        (vec!["/v2/"], "It refused"),
        (vec!["members.value"], "It refused"),
        (vec!["members.value", "passquorum"], ACCEPTED),
    ] {
        assert_result(paths.into_iter().map(|path| (path, 404, Value::Null)).collect(), words).await;
    }
}

#[tokio::test]
async fn a_link_sets_no_scim_account() {
    let (world, service) = connect(list(&[json!({ "id": "1", "userName": "alice" })]), Ok(204)).await;
    assert_contains(&choose(&mut links::open_link(&world).await, NEW).await, NOT_ALLOWED);
    assert!(service.patched.lock().unwrap().is_empty());
}
