//! The pass of a drill that watches a failover, and the reports that the realm keeps.

use super::Api;
use crate::browser::Browser;
use crate::fakes::Quorum;
use crate::perimeter::Wire;
use crate::staff::administrator;
use axum::Router;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::types::time::Span;
use passquorum_sites::drill_report::DrillReport;
use serde_json::{Value, json};

const PROBE: &str = "/self-service/start/probe";

/// Returns the id and the pass of a new watch.
async fn begin(api: &Api) -> (Value, String) {
    let watch = api.call("POST", "/api/v1/drills/watches", &[], "").await.json();
    assert_eq!(watch["entrances"][0]["url"], "https://node-1.example.com");
    (watch["id"].clone(), watch["entrances"][0]["pass"].as_str().unwrap().to_owned())
}

async fn probe(node: &Router, fields: &str) -> Value {
    let form = format!("fill={}&pass={fields}", "x".repeat(2000));
    let page = Browser::new(node.clone()).post_raw(PROBE, form.into_bytes()).await;
    serde_json::from_str::<Value>(&page.html).unwrap()["result"].take()
}

async fn end(api: &Api, report: &DrillReport, watch: Option<&Value>) -> u16 {
    let body = json!({ "event": "ended", "drill": "watch", "ok": true, "report": report, "watch": watch });
    api.call("POST", "/api/v1/drills", &[], body.to_string()).await.status.as_u16()
}

#[tokio::test]
async fn a_pass_makes_two_writes_a_second_on_all_nodes_together_until_its_drill_ends() {
    let api = Api::new();
    let nodes = [api.world.node("n1"), api.world.dmz_router(Wire::to(&api.world))];
    let (_, pass) = begin(&api).await;
    let audit_seq = api.consensus.state().totals().audit_seq;
    let mut written = Vec::new();
    for turn in 0..20 {
        let answer = probe(&nodes[turn % 2], &pass).await;
        match answer["Ok"].get("written") {
            Some(write) => written.push(write["number"].clone()),
            None => assert_eq!(answer["Ok"], "too-soon"),
        }
        api.world.clock.forward(Span(100));
    }
    assert_eq!(written.len(), 4);
    assert_eq!(api.consensus.state().totals().audit_seq, audit_seq, "the probes fill the audit log");

    api.fail(Quorum::Lost);
    assert_eq!(probe(&nodes[1], &pass).await["Err"], "PQ-NO-QUORUM");
    api.fail(Quorum::Whole);
    for _ in 0..2 {
        assert_eq!(probe(&nodes[1], &format!("{pass}&end=on")).await["Ok"]["ended"], json!(written));
    }
    assert_eq!(probe(&nodes[0], &pass).await["Err"], "PQ-TOKEN-INVALID");
}

#[tokio::test]
async fn nothing_but_the_pass_of_a_running_drill_causes_a_write() {
    let api = Api::new();
    let node = api.world.node("n1");
    let (_, expired) = begin(&api).await;
    api.world.clock.forward(Span::hours(5));
    let (id, reported) = begin(&api).await;
    assert_eq!(end(&api, &DrillReport::default(), Some(&id)).await, 204);
    let (_, pass) = begin(&api).await;

    let before = api.consensus.state();
    let other_entrance = pass.replacen(".0.", ".1.", 1);
    for wrong in ["", "x", &pass[..pass.len() - 1], &other_entrance, &expired, &reported] {
        assert_eq!(probe(&node, wrong).await["Err"], "PQ-TOKEN-INVALID", "{wrong}");
    }
    assert!(before == api.consensus.state());
    let as_token = http::Request::get("/api/v1/status").header("authorization", format!("Bearer {pass}"));
    api.send(as_token.body("".into()).unwrap()).await.problem(401, "PQ-UNAUTHENTICATED");
    assert!(probe(&node, &pass).await["Ok"]["written"].is_object());
}

#[tokio::test]
async fn the_admin_site_has_the_last_fifty_reports_once_each() {
    let api = Api::new();
    let report = |number: u64| DrillReport {
        operator: format!("<b>operator {number}."),
        at_ms: u64::MAX - number,
        duration_ms: u64::MAX * (number % 2),
        utc_offset_minutes: i16::MAX,
        ..DrillReport::default()
    };
    for number in (0..=50).chain([50]) {
        assert_eq!(end(&api, &report(number), None).await, 204);
    }
    let too_long = DrillReport { remarks: vec!["x".repeat(300_000)], ..report(51) };
    assert_eq!(end(&api, &too_long, None).await, 413);
    let state = api.consensus.state();
    assert_eq!(
        state.audit().filter(|record| matches!(record.event, AuditEvent::DrillEnded { .. })).count(),
        51
    );

    let mut browser = administrator(&api.world).await;
    let list = browser.get("/admin/nodes").await.html;
    assert_eq!(list.matches("operator ").count(), 50);
    assert!(!list.contains("operator 0.") && !list.contains("<b>"), "{list}");
    for ((id, _), number) in state.drill_reports().zip([50, 49]) {
        let page = browser.get(&format!("/admin/drills/{id}")).await.html;
        assert!(page.contains(&format!("&#60;b&#62;operator {number}.")), "{page}");
        let json = browser.get(&format!("/admin/drills/{id}/json")).await.html;
        assert_eq!(serde_json::from_str::<DrillReport>(&json).unwrap(), report(number));
    }
    assert_eq!(browser.get("/admin/drills/0").await.status, 404);
}
