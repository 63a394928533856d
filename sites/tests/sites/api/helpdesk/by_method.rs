//! A program verifies a caller by a method or in another way, and removes a lost method.

use super::*;
use crate::helpdesk_tasks::by_method::{add_app, by_factors, next_code, take_methods};

fn realm() -> World {
    let world = World::raised();
    configure(&world, HelpdeskPolicy { another_way: true, ..by_factors() });
    take_methods(&world, 1);
    world
}

#[tokio::test]
async fn a_method_is_a_step_as_data_and_its_proof_lets_the_operator_remove_it() {
    let world = realm();
    let key = add_app(&world, "alice").await;
    let mut desk = ServiceDesk::of(world).await;
    let person = desk.find("alice").await.turn();
    let methods = json!([{ "method": "app", "label": "Type a code from my authenticator app" }]);
    assert_eq!(person["caller"], json!({ "state": "to-choose", "methods": methods, "another_way": true }));
    let credential = &person["credentials"][0];
    assert_eq!((&credential["kind"], &credential["name"]), (&json!("app"), &json!("Work <phone>")));
    assert_eq!(person["registration"], "other-methods");

    let told = desk.about("alice", "verify", "", json!({ "method": "app" })).await.turn();
    assert_eq!((&told["outcome"], &told["step"]["fields"][0]["name"]), (&json!("step"), &json!("code")));
    let wrong = json!({ "run": told["run"], "fields": { "code": "000000" } });
    let refused = desk.about("alice", "verify", "", wrong).await.problem(400, "PQ-WRONG-CREDENTIALS");
    assert_eq!(refused["problems"][0]["field"], "code");
    let remove = json!({ "task": "remove-method", "fields": { "credential": credential["id"] } });
    desk.about("alice", "task", "", remove.clone()).await.problem(403, "PQ-FORBIDDEN");
    let right = json!({ "run": refused["run"], "fields": { "code": next_code(desk.world(), &key) } });
    let told = desk.about("alice", "verify", "", right).await.turn();
    assert_eq!(told["person"]["caller"].as_object().unwrap().len(), 2, "only its state and its end: {told}");
    desk.proof = told["proof"].clone();
    let told = desk.about("alice", "task", "", remove).await.turn();
    assert!(told["text"].as_str().unwrap().starts_with("The method is removed."), "{told}");
    assert_eq!(told["person"]["credentials"], json!([]));
}

#[tokio::test]
async fn a_program_gives_the_reason_for_another_way() {
    let mut desk = ServiceDesk::of(realm()).await;
    let refused =
        desk.about("alice", "verify", "", json!({ "reason": "ok" })).await.problem(400, "PQ-BAD-INPUT");
    assert_eq!(refused["problems"][0]["field"], "reason");
    let reason = json!({ "reason": "She stands at the desk with her badge." });
    desk.about("root", "verify", "", reason.clone()).await.problem(403, "PQ-FORBIDDEN");
    assert_eq!(desk.find("root").await.turn()["caller"], json!({ "state": "impossible" }));
    desk.proof = desk.about("alice", "verify", "", reason).await.turn()["proof"].clone();
    desk.act(HelpdeskTask::AssignPasscode, "").await.turn();
}
