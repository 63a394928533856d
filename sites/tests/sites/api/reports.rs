//! Reports through the API: as JSON and as files, with the filters of the Admin site.

use super::Api;
use crate::browser::register;
use crate::daily_tasks::hire;
use crate::notify::enable_email;
use axum::body::Body;
use http::Request;
use passquorum_domain::config::ReportKind;
use passquorum_domain::email::NoticeRecipients;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::types::time::Span;
use passquorum_sites::LocalOperator;
use passquorum_sites_engine::users;
use serde_json::{Value, json};
use std::time::Duration;
use tower::ServiceExt as _;

#[tokio::test]
async fn every_report_can_be_read_filtered_by_names_and_saved_and_each_reading_is_audited() {
    let api = Api::new();
    register(&api.world.node("n1"), "alice", "Alice-0ld-Secret").await;
    let run = async |body: Value| api.call("POST", "/api/v1/reports/run", &[], body.to_string()).await;
    let table = async |body| serde_json::from_slice::<Value>(&run(body).await.body).unwrap();
    for kind in ReportKind::ALL {
        assert_eq!(table(json!({ "report": kind })).await["report"], kind.name());
    }
    let read =
        || api.consensus.state().audit().filter(|record| record.event == AuditEvent::ReportRead).count();
    assert_eq!(read(), ReportKind::ALL.len());

    let one = json!({ "report": "user-actions", "policy": " everyone", "domain": "example", "name": "ALICE", "action": "Registration" });
    let one = table(one).await;
    assert_eq!(
        (one["rows"].as_array().unwrap().len(), &one["rows"][0][1]),
        (1, &json!("EXAMPLE\\alice")),
        "{one}"
    );
    let file = run(json!({ "report": "policies", "file": "csv" })).await;
    assert!(str::from_utf8(&file.body).unwrap().contains("\"Everyone\",\"3\",\"1\""));
    for (field, value) in
        [("policy", "Nobody"), ("from", "1.2.2026"), ("action", "dance"), ("name", "nobody-at-all")]
    {
        let refused = table(json!({ "report": "audit", field: value })).await;
        assert_eq!(
            (&refused["code"], &refused["problems"][0]["field"]),
            (&json!("PQ-BAD-INPUT"), &json!(field)),
            "{refused}"
        );
    }
}

#[tokio::test]
async fn a_program_invites_one_user_now() {
    let api = Api::new();
    let remind = async |report: &str, name: &str| {
        let body = json!({ "report": report, "name": name });
        api.call("POST", "/api/v1/reports/remind", &[], body.to_string()).await
    };
    enable_email(&api.world, NoticeRecipients::default());
    remind("audit", "alice").await.problem(400, "PQ-BAD-INPUT");
    remind("must-register", "nobody-at-all").await.problem(400, "PQ-BAD-INPUT");
    assert_eq!(remind("must-register", "alice").await.status, 202);
    remind("must-register", "alice").await.problem(503, "PQ-BUSY");
    let alice = users::subject(&api.world.ports(), &api.world.directory.user("alice").record.user).unwrap();
    let state = api.consensus.state();
    let selected = state.tasks().find_map(|(_, task)| task.run.as_ref()?.selection.as_ref()?.user);
    assert_eq!(selected, Some(alice));
}

#[tokio::test]
async fn a_user_who_has_just_registered_leaves_the_report() {
    let api = Api::new();
    let is_listed = async || {
        let body = json!({ "report": "must-register" }).to_string();
        let response = api.call("POST", "/api/v1/reports/run", &[], body).await;
        String::from_utf8_lossy(&response.body).contains("alice")
    };
    assert!(is_listed().await);
    api.world.clock.forward(Span::minutes(1));
    register(&api.world.node("n1"), "alice", "Alice-0ld-Secret").await;
    assert!(!is_listed().await);
}

async fn lists(api: &Api, name: &str) -> bool {
    let response = api.call("POST", "/api/v1/reports/run", &[], r#"{"report": "served-users"}"#).await;
    response.json()["rows"].to_string().contains(name)
}

#[tokio::test]
async fn a_report_has_the_users_of_the_last_hour_and_those_who_have_registered_since() {
    let api = Api::new();
    assert!(lists(&api, "alice").await);
    let forward = |minutes| api.world.clock.forward(Span::minutes(minutes));
    forward(1);
    hire(&api.world, ["newcomer".to_owned()]);
    forward(58);
    assert!(!lists(&api, "newcomer").await);
    forward(1);
    assert!(lists(&api, "newcomer").await);

    let bob = api.world.directory.user("bob");
    api.world.directory.remove("bob");
    forward(60);
    assert!(!lists(&api, "bob").await);
    api.world.directory.add(bob);
    forward(1);
    register(&api.world.node("n1"), "bob", "Bob-0ld-Secret").await;
    assert!(lists(&api, "bob").await);
}

#[tokio::test(start_paused = true)]
async fn a_caller_who_sees_the_progress_of_a_listing_waits_for_it() {
    for (path, body, answer) in [
        ("/api/v1/reports/run", r#"{"report": "served-users"}"#, "alice"),
        ("/api/v1/users/count", "", r#""done":true"#),
        ("/api/v1/methods/report", "", r#""seen":"#),
    ] {
        let api = Api::new();
        *api.world.directory.0.listing_delay.lock().unwrap() = Some(Duration::from_secs(302));
        let request = Request::builder().method(if body.is_empty() { "GET" } else { "POST" }).uri(path);
        let request = request.header("prefer", "progress").extension(LocalOperator).body(Body::from(body));
        let response = api.router.clone().oneshot(request.unwrap()).await.unwrap();
        let text = axum::body::to_bytes(response.into_body(), usize::MAX).await.unwrap();
        let lines: Vec<_> = text.split(|byte| *byte == b'\n').map(String::from_utf8_lossy).collect();
        assert_eq!(lines[..60], [r#"{"progress":"reading the users of EXAMPLE, 0 so far"}"#; 60], "{path}");
        assert!(lines[60].contains(r#""status":200"#) && lines[61].contains(answer), "{:?}", &lines[60..]);
    }
}
