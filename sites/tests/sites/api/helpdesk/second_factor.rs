//! An operator passes a second factor through the API.

use super::*;
use crate::factors::code;
use crate::sign_in::enrolment::passcode;
use crate::sign_in::second_factor::demand;
use passquorum_domain::config::factors::StaffRole;
use passquorum_factors::totp;

async fn step(desk: &ServiceDesk, run: &Value, fields: Value) -> Answer {
    desk.ask("sign-in/factor", "", json!({ "run": run, "fields": fields })).await
}

#[tokio::test]
async fn an_operator_registers_an_app_and_signs_in_with_it_once_for_each_code() {
    let mut desk = ServiceDesk::of(World::raised()).await;
    demand(desk.world(), StaffRole::Helpdesk);
    let refused = desk.sign_in("hilda", "Hilda-0ld-Secret").await.problem(403, "PQ-FORBIDDEN");
    let typed = passcode(desk.world(), "hilda").await;
    let shown = step(&desk, &refused["run"], json!({ "passcode": typed })).await.turn();
    let key =
        shown["step"]["fields"].as_array().unwrap().iter().find(|field| field["name"] == "key").unwrap();
    let key = totp::TotpKey::parse(key["value"].as_str().unwrap()).unwrap();
    let first = step(&desk, &shown["run"], json!({ "code": code(desk.world(), &key, 0) })).await.turn();
    assert_eq!(first["display_name"], desk.world().directory.user("hilda").record.display_name);

    let refused = desk.sign_in("hilda", "Hilda-0ld-Secret").await.json();
    assert_eq!(step(&desk, &refused["run"], Value::Null).await.turn()["step"]["fields"][0]["name"], "code");
    let used = step(&desk, &refused["run"], json!({ "code": code(desk.world(), &key, 0) })).await;
    let run = used.problem(400, "PQ-WRONG-CREDENTIALS")["run"].take();
    let fields = json!({ "code": code(desk.world(), &key, 1) });
    desk.session = step(&desk, &run, fields.clone()).await.turn()["session"].take();
    desk.find("alice").await.turn();
    assert_eq!(step(&desk, &run, fields).await.turn()["session"], desk.session, "a repetition");
}
