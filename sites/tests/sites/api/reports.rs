//! Reports through the API: as JSON and as files, with the filters of the Admin site.

use super::Api;
use crate::browser::register;
use crate::notify::enable_email;
use passquorum_domain::config::ReportKind;
use passquorum_domain::email::NoticeRecipients;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_sites_engine::users;
use serde_json::{Value, json};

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
    api.world.clock.forward(passquorum_domain::types::time::Span::minutes(1));
    register(&api.world.node("n1"), "alice", "Alice-0ld-Secret").await;
    assert!(!is_listed().await);
}
