//! Webhooks over the API: a secret can be written but never read, and is valid for one webhook at one host.

use super::{Answer, Api};
use axum::body::Body;
use http::Request;
use passquorum_domain::ports::Vault;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::ticket::{TicketKind, TicketResult};
use passquorum_domain::state::token::ApiScope;
use passquorum_domain::state::webhook::{WebhookError, WebhookStep};
use passquorum_domain::types::ids::{KeyedHash, NodeId, TicketId};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Span;
use passquorum_domain::webhook::Webhook;
use serde_json::{Value, json};
use uuid::Uuid;

const SECRET: &str = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";

fn path(number: u128) -> String {
    format!("/api/v1/webhooks/{}", Uuid::from_u128(number))
}

fn body(url: &str, secret: Option<&str>) -> Value {
    json!({ "name": "SIEM", "url": url, "secret": secret, "events": ["sign-ins", "nodes"] })
}

impl Api {
    fn webhooks(&self) -> Vec<Webhook> {
        self.consensus.state().config().unwrap().general.webhooks.clone()
    }

    pub(super) async fn on_top(&self, method: &str, path: &str, body: &Value) -> Answer {
        let revision = self.consensus.state().config().unwrap().revision;
        self.call(method, path, &[("if-match", &format!("\"{revision}\""))], body.to_string()).await
    }
}

#[tokio::test]
async fn a_secret_is_sealed_for_its_webhook_and_host_and_is_in_no_answer() {
    let api = Api::new();
    let siem = "https://siem.corp.example/in";
    let refused = api.on_top("PUT", &path(1), &body(siem, None)).await;
    assert_eq!(refused.problem(422, "PQ-INVALID-CONFIG")["problems"][0]["field"], "secret");
    let refused = api.on_top("PUT", &path(1), &body(siem, Some("whsec_short"))).await;
    assert!(!refused.problem(422, "PQ-INVALID-CONFIG").to_string().contains("whsec_short"));
    assert_eq!(api.on_top("PUT", &path(1), &body(siem, Some(SECRET))).await.status, 200);
    let stored = api.webhooks().remove(0);
    let open = |context: &[u8]| api.world.vault.open(KeyPurpose::Webhook, context, &stored.secret);
    assert_eq!(open(&Webhook::context(stored.id, &stored.url)).unwrap().len(), 24);

    // The stored secret stays for the same host, but not for another.
    assert_eq!(api.on_top("PUT", &path(1), &body("https://SIEM.corp.example:8443/", None)).await.status, 200);
    assert_eq!(api.webhooks()[0].secret, stored.secret);
    api.on_top("PUT", &path(1), &body("https://other.example", None)).await.problem(422, "PQ-INVALID-CONFIG");
    api.on_top("PUT", &path(2), &body(siem, None)).await.problem(422, "PQ-INVALID-CONFIG");
    // Replacing the whole configuration cannot move the secret to another host either.
    let mut config = api.call("GET", "/api/v1/config", &[], "").await.json();
    config["general"]["webhooks"][0]["url"] = "https://other.example/".into();
    let refused = api.on_top("PUT", "/api/v1/config", &config).await.problem(422, "PQ-INVALID-CONFIG");
    assert_eq!(refused["problems"][0]["field"], "general.webhooks[0].secret");
}

#[tokio::test]
async fn the_path_of_an_address_is_sealed_on_every_way_in_and_stays_with_its_server() {
    let api = Api::new();
    let address = "https://siem.corp.example/T0KEN?key=T0KEN";
    let opened = || {
        let state = api.consensus.state();
        let revisions: Vec<_> = state.revisions().map(|stored| &stored.config).collect();
        assert!(!json!([state.config(), revisions]).to_string().contains("T0KEN"));
        let stored = api.webhooks().remove(0);
        let path = api.world.vault.open(KeyPurpose::Webhook, &stored.path_context(), stored.path.as_ref()?);
        Some(String::from_utf8(path.unwrap().to_vec()).unwrap())
    };
    assert_eq!(api.on_top("PUT", &path(1), &body(address, Some(SECRET))).await.status, 200);
    assert_eq!(opened().unwrap(), "/T0KEN?key=T0KEN");
    let first = api.webhooks();
    let revision = api.consensus.state().config().unwrap().revision;
    let reader = api.token(2, "reader", &[ApiScope::Read], None);
    let request =
        Request::get("/api/v1/config").header("authorization", &reader).body(Body::empty()).unwrap();
    for mut config in
        [api.send(request).await.json(), api.call("GET", "/api/v1/config", &[], "").await.json()]
    {
        assert_eq!(config["general"]["webhooks"][0]["url"], "https://siem.corp.example/(kept)");
        for unchanged in ["https://siem.corp.example/(kept)", address] {
            config["general"]["webhooks"][0]["url"] = unchanged.into();
            assert_eq!(api.on_top("PUT", "/api/v1/config", &config).await.status, 200);
            assert_eq!(api.on_top("PUT", &path(1), &body(unchanged, None)).await.status, 200);
            assert_eq!(api.webhooks(), first);
        }
        config["general"]["webhooks"][0]["url"] = "https://siem.corp.example:8443/(kept)".into();
        let refused = api.on_top("PUT", "/api/v1/config", &config).await.problem(422, "PQ-INVALID-CONFIG");
        assert_eq!(refused["problems"][0]["field"], "general.webhooks[0].url");
    }

    for (url, expected) in
        [("https://siem.corp.example/T0KEN2", Some("/T0KEN2")), ("https://siem.corp.example", None)]
    {
        let patch = json!({ "general": { "webhooks": { first[0].id.to_string(): { "url": url } } } });
        let answer = api.on_top("PATCH", "/api/v1/config", &patch).await.json();
        assert!(answer["warnings"].to_string().contains("another receiver"), "{answer}");
        assert!(!answer.to_string().contains("T0KEN"), "{answer}");
        assert_eq!(opened().as_deref(), expected);
    }
    let base = api.consensus.state().config().unwrap().revision;
    let rollback = api
        .call(
            "POST",
            "/api/v1/config/rollback",
            &[],
            json!({ "base": base, "revision": revision }).to_string(),
        )
        .await;
    assert_eq!(api.webhooks(), first, "{}", rollback.json());
}

#[tokio::test]
async fn webhook_status_shows_backlog_and_errors_until_removal() {
    let api = Api::new();
    api.on_top("PUT", &path(1), &body("https://siem.corp.example", Some(SECRET))).await;
    let id = api.webhooks()[0].id;
    let from = api.consensus.state().webhook_progress(id).unwrap().position;
    let step = WebhookStep::Failed(WebhookError::HttpStatus(503));
    api.consensus.apply(Action::MoveWebhook { webhook: id, from, step }).unwrap();
    let response = api.call("GET", "/api/v1/webhooks", &[], "").await.json();
    assert_eq!((&response[0]["name"], &response[0]["delivered_at"]), (&json!("SIEM"), &Value::Null));
    assert_eq!(response[0]["failure"]["fault"], json!({ "answered": 503 }));
    assert!(!response.to_string().contains("secret"), "{response}");
    assert_eq!(api.on_top("DELETE", &path(1), &json!({})).await.status, 200);
    assert!(api.webhooks().is_empty());
    api.on_top("DELETE", &path(1), &json!({})).await.problem(404, "PQ-NOT-FOUND");
}

#[tokio::test]
async fn a_syslog_webhook_survives_a_replacement_and_cannot_turn_into_http() {
    let api = Api::new();

    let syslog = json!({ "name": "Log", "url": "syslog+tls://log", "events": ["nodes"], "format": "cef", "details": ["note"] });

    assert_eq!(api.on_top("PUT", &path(1), &syslog).await.status, 200);
    let stored = api.webhooks();
    let mut config = api.call("GET", "/api/v1/config", &[], "").await.json();
    config["general"]["organisation"] = "Other".into();
    assert_eq!(api.on_top("PUT", "/api/v1/config", &config).await.status, 200);
    assert_eq!(api.webhooks(), stored);
    // The empty secret of syslog signs for no HTTP receiver.
    config["general"]["webhooks"][0]["url"] = "https://log".into();
    api.on_top("PUT", "/api/v1/config", &config).await.problem(422, "PQ-INVALID-CONFIG");
}

#[tokio::test]
async fn the_flat_audit_says_what_a_ticket_was_for_and_gives_no_token_the_note() {
    let api = Api::new();
    let ports = api.world.ports();
    let ticket = TicketId(Uuid::from_u128(1));
    let subject = KeyedHash([0xab; 32]);
    let open = Action::OpenTicket {
        ticket,
        subject,
        kind: TicketKind::Reset,
        node: NodeId(1),
        life: Span::seconds(30),
    };
    ports
        .commit_with_detail(Actor::User(subject), open, Some(ports.seal_detail("alice").unwrap()))
        .await
        .unwrap();
    ports
        .commit(Actor::User(subject), Action::CloseTicket { ticket, result: TicketResult::Done })
        .await
        .unwrap();
    let page = api.call("GET", "/api/v1/audit?form=flat", &[], "").await.json();
    let last = page["records"].as_array().unwrap().last().unwrap();
    let read = json!([last["event"], last["outcome"], last["node"], last["actor"], last["subject"]]);
    assert_eq!(read, json!(["password.reset", "success", 1, "user", "ab".repeat(32)]));
    assert!(!page.to_string().contains("alice"), "{page}");
    api.call("GET", "/api/v1/audit?form=xml", &[], "").await.problem(400, "PQ-BAD-INPUT");
}

#[tokio::test]
async fn a_credential_is_in_no_answer_and_does_not_follow_a_webhook_to_another_server() {
    let api = Api::new();
    let mut siem = body("https://siem.corp.example/in", Some(SECRET));
    siem["credential"] = "Splunk T0KEN".into();
    assert_eq!(api.on_top("PUT", &path(1), &siem).await.status, 200);
    for url in ["/api/v1/webhooks", "/api/v1/config", "/api/v1/config/revisions"] {
        assert!(!api.call("GET", url, &[], "").await.json().to_string().contains("T0KEN"), "{url}");
    }
    siem["credential"] = Value::Null;
    assert_eq!(api.on_top("PUT", &path(1), &siem).await.status, 200);
    let stored = api.webhooks().remove(0);
    let opened = api.world.vault.open(
        KeyPurpose::Webhook,
        &stored.credential_context(),
        stored.credential.as_ref().unwrap(),
    );
    assert_eq!(*opened.unwrap(), b"Splunk T0KEN");

    let other = [
        json!({ "url": "https://siem.corp.example:8443/" }),
        json!({ "token_url": "https://other.example/", "token_client": "a" }),
    ];
    for change in other {
        let mut moved = siem.clone();
        let mut config = api.call("GET", "/api/v1/config", &[], "").await.json();
        for webhook in [&mut moved, &mut config["general"]["webhooks"][0]] {
            webhook.as_object_mut().unwrap().extend(change.as_object().unwrap().clone());
        }
        for (url, body) in [(path(1), moved), ("/api/v1/config".to_owned(), config)] {
            let refused = api.on_top("PUT", &url, &body).await.problem(422, "PQ-INVALID-CONFIG");
            assert!(refused["problems"][0]["field"].as_str().unwrap().ends_with("credential"), "{refused}");
        }
    }
    siem["credential"] = "".into();
    assert_eq!(api.on_top("PUT", &path(1), &siem).await.status, 200);
    assert_eq!(api.webhooks()[0].credential, None);
}
