//! An operator passes a second factor through the API.

use super::*;
use crate::factors::code;
use crate::sign_in::enrolment::passcode;
use crate::sign_in::second_factor::demand;
use passquorum_domain::config::factors::StaffRole;
use passquorum_factors::totp;

async fn step(helpdesk: &HelpdeskClient, run: &Value, fields: Value) -> Answer {
    helpdesk.post("sign-in/factor", "", json!({ "run": run, "fields": fields })).await
}

#[tokio::test]
async fn an_operator_registers_an_app_and_signs_in_with_it_once_for_each_code() {
    let mut helpdesk = HelpdeskClient::of(World::new()).await;
    demand(helpdesk.world(), StaffRole::Helpdesk);
    let refused = helpdesk.sign_in("hilda", "Hilda-0ld-Secret").await.problem(403, "PQ-FORBIDDEN");
    let typed = passcode(helpdesk.world(), "hilda").await;
    let shown = step(&helpdesk, &refused["run"], json!({ "passcode": typed })).await.turn();
    let key =
        shown["step"]["fields"].as_array().unwrap().iter().find(|field| field["name"] == "key").unwrap();
    let key = totp::TotpKey::parse(key["value"].as_str().unwrap()).unwrap();
    let first =
        step(&helpdesk, &shown["run"], json!({ "code": code(helpdesk.world(), &key, 0) })).await.turn();
    assert_eq!(first["display_name"], helpdesk.world().directory.user("hilda").record.display_name);

    let refused = helpdesk.sign_in("hilda", "Hilda-0ld-Secret").await.json();
    assert_eq!(
        step(&helpdesk, &refused["run"], Value::Null).await.turn()["step"]["fields"][0]["name"],
        "code"
    );
    let used = step(&helpdesk, &refused["run"], json!({ "code": code(helpdesk.world(), &key, 0) })).await;
    let run = used.problem(400, "PQ-WRONG-CREDENTIALS")["run"].take();
    let fields = json!({ "code": code(helpdesk.world(), &key, 1) });
    helpdesk.session = step(&helpdesk, &run, fields.clone()).await.turn()["session"].take();
    helpdesk.find("alice").await.turn();
    assert_eq!(step(&helpdesk, &run, fields).await.turn()["session"], helpdesk.session, "a repetition");
}
