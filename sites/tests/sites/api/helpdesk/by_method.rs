//! A program verifies a caller by a method or in another way, and removes a lost method.

use super::*;
use crate::helpdesk_tasks::by_method::{add_app, by_factors, next_code, take_methods};
use crate::helpdesk_tasks::by_number;

fn realm() -> World {
    let world = World::new();
    configure(&world, HelpdeskPolicy { another_way: true, ..by_factors() });
    take_methods(&world, 1);
    world
}

#[tokio::test]
async fn a_method_is_a_step_as_data_and_its_proof_lets_the_operator_remove_it() {
    let world = realm();
    let key = add_app(&world, "alice").await;
    let mut helpdesk = HelpdeskClient::of(world).await;
    let person = helpdesk.find("alice").await.turn();
    let methods = json!([{ "method": "app", "label": "Type a code from my authenticator app" }]);
    assert_eq!(person["caller"], json!({ "state": "to-choose", "methods": methods, "another_way": true }));
    let credential = &person["credentials"][0];
    assert_eq!((&credential["kind"], &credential["name"]), (&json!("app"), &json!("Work <phone>")));
    assert_eq!(person["registration"], "other-methods");

    let response = helpdesk.about("alice", "verify", "", json!({ "method": "app" })).await.turn();
    assert_eq!(
        (&response["outcome"], &response["step"]["fields"][0]["name"]),
        (&json!("step"), &json!("code"))
    );
    let wrong = json!({ "run": response["run"], "fields": { "code": "000000" } });
    let refused = helpdesk.about("alice", "verify", "", wrong).await.problem(400, "PQ-WRONG-CREDENTIALS");
    assert_eq!(refused["problems"][0]["field"], "code");
    let remove = json!({ "task": "remove-method", "fields": { "credential": credential["id"] } });
    helpdesk.about("alice", "task", "", remove.clone()).await.problem(403, "PQ-FORBIDDEN");
    let right = json!({ "run": refused["run"], "fields": { "code": next_code(helpdesk.world(), &key) } });
    let response = helpdesk.about("alice", "verify", "", right).await.turn();
    assert_eq!(
        response["person"]["caller"].as_object().unwrap().len(),
        2,
        "only its state and its end: {response}"
    );
    helpdesk.proof = response["proof"].clone();
    let response = helpdesk.about("alice", "task", "", remove).await.turn();
    assert!(response["text"].as_str().unwrap().starts_with("The method is removed."), "{response}");
    assert_eq!(response["person"]["credentials"], json!([]));
}

#[tokio::test]
async fn a_program_gets_the_number_and_no_passcode() {
    let (world, key) = by_number::realm().await;
    let helpdesk = HelpdeskClient::of(world).await;
    let response = helpdesk.about("alice", "verify", "", json!({ "by_number": true })).await.turn();
    by_number::confirm(helpdesk.world(), &key, response["person"]["caller"]["number"].as_str().unwrap())
        .await;
    let response = helpdesk.act(HelpdeskTask::AssignPasscode, "").await.turn();
    assert_eq!(response["person"]["caller"]["in_browser"], true);
    assert!(response.get("passcode").is_none(), "{response}");
}

#[tokio::test]
async fn a_program_gives_the_reason_for_another_way() {
    let mut helpdesk = HelpdeskClient::of(realm()).await;
    let refused =
        helpdesk.about("alice", "verify", "", json!({ "reason": "ok" })).await.problem(400, "PQ-BAD-INPUT");
    assert_eq!(refused["problems"][0]["field"], "reason");
    let reason = json!({ "reason": "She stands at the desk with her badge." });
    helpdesk.about("root", "verify", "", reason.clone()).await.problem(403, "PQ-FORBIDDEN");
    assert_eq!(helpdesk.find("root").await.turn()["caller"], json!({ "state": "impossible" }));
    helpdesk.proof = helpdesk.about("alice", "verify", "", reason).await.turn()["proof"].clone();
    helpdesk.act(HelpdeskTask::AssignPasscode, "").await.turn();
}
