//! Workflow bundles over the API: one realm signs them, and another previews them and saves them like any other change.

use super::Api;
use crate::fakes::POLICY;
use serde_json::{Value, json};
use uuid::Uuid;

const PLAN: &str = "/api/v1/workflows/plan";

#[tokio::test]
async fn exported_bundle_is_planned_and_applied_elsewhere() {
    let test = Api::new();
    let production = Api::new();
    let config = async |api: &Api| api.call("GET", "/api/v1/config", &[], "").await.json();
    let mut theirs = config(&test).await["policies"][0].clone();
    theirs["workflows"][0]["name"] = json!("Lost it");
    let change = json!({ "base": 0, "change": { "PutPolicy": theirs } });
    let change = |base: &Value| json!({ "base": base, "change": change["change"] }).to_string();
    let base = config(&test).await["revision"].clone();
    assert_eq!(test.call("POST", "/api/v1/config/changes", &[], change(&base)).await.status.as_u16(), 200);

    let export = async |policy: Value, workflows: Value| {
        let body = json!({ "policy": policy, "workflows": workflows }).to_string();
        test.call("POST", "/api/v1/workflows/export", &[], body).await
    };
    let which = theirs["workflows"][0]["id"].clone();
    let signed = export(json!(POLICY), json!([which])).await;
    assert_eq!((signed.status.as_u16(), signed.content_type.as_str()), (200, "application/toml"));
    export(json!(POLICY), json!([])).await.problem(400, "PQ-BAD-INPUT");
    export(json!(POLICY), json!([Uuid::nil()])).await.problem(404, "PQ-NOT-FOUND");
    export(json!(Uuid::nil()), json!([which])).await.problem(404, "PQ-NOT-FOUND");

    let signed = String::from_utf8(signed.body).unwrap().replacen("this realm", "the test realm", 1);
    let plan = async |bundle: &str, trust: Option<String>| {
        let body = json!({ "policy": POLICY, "bundle": bundle, "trust": trust }).to_string();
        production.call("POST", PLAN, &[], body).await
    };
    let untrusted = plan(&signed, None).await.problem(400, "PQ-BAD-INPUT");
    assert_eq!(untrusted["problems"][0]["field"], "trust");
    let damaged = plan("the test realm\n[", Some("0e".repeat(32))).await.problem(400, "PQ-BAD-INPUT");
    assert_eq!(damaged["problems"][0]["field"], "bundle");

    let before = config(&production).await;
    let planned = plan(&signed, Some("0E".repeat(32))).await.json();
    assert_eq!(planned["signer"], json!({ "name": "the test realm", "fingerprint": "0e".repeat(32) }));
    assert_eq!(planned["base"], before["revision"]);
    let dry_run =
        json!({ "base": planned["base"], "change": planned["change"], "dry_run": true }).to_string();
    let dry_run = production.call("POST", "/api/v1/config/changes", &[], dry_run).await.json();
    assert_eq!(planned["warnings"], dry_run.get("warnings").cloned().unwrap_or(json!([])));
    let field = &planned["differences"][0]["fields"][0];
    assert_eq!((&field["field"], &field["after"]), (&json!("name"), &json!("Lost it")), "{planned}");
    assert_eq!(config(&production).await, before);

    let change = json!({ "base": planned["base"], "change": planned["change"] }).to_string();
    let changed = production.call("POST", "/api/v1/config/changes", &[], change.clone()).await;
    assert_eq!(changed.status.as_u16(), 200);
    assert_eq!(config(&production).await["policies"][0]["workflows"][0]["name"], "Lost it");
    production.call("POST", "/api/v1/config/changes", &[], change).await.problem(412, "PQ-STALE-REVISION");
}
