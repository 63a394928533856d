//! Writes `cookies.json` of a new release.

use super::{
    FACTOR, alice, call, eleventh_level, enter_app_code, fields, golden, ninth_level, tenth_level, typed,
};
use crate::browser::{ANSWERS, Browser, STEP, register, start};
use crate::factors::{add_app, add_codes, code, overview, registering};
use crate::fakes::World;
use crate::helpdesk_tasks::{VERIFIED, act, all, configure, hilda, named};
use crate::method_list::first_password::{hiring, link_in, open, send_link};
use crate::notify::letters;
use crate::sign_in::second_factor::demand;
use crate::staff::sign_in;
use passquorum_domain::config::factors::StaffRole;
use passquorum_domain::policy::helpdesk::HelpdeskPolicy;
use passquorum_domain::ports::{Clock as _, Vault as _};
use passquorum_domain::types::sealed::KeyPurpose;
use serde_json::{Value, json};
use uuid::Uuid;

const PASSWORD: &str = "Rita-0ld-Secret";

pub(super) fn held(browser: &Browser) -> Value {
    json!([browser.cookies, browser.csrf, browser.step])
}

/// Alice's answer to the one question in this text.
fn answer(question: &str) -> [(&'static str, &'static str); 1] {
    [("answer-0", ANSWERS[usize::from(!question.contains("Which town were you born in?"))].1)]
}

async fn of_the_api(world: &World) -> Value {
    let id = Uuid::from_u128(7);
    let secret = world.vault.keyed_hash(KeyPurpose::Token, b"desk").unwrap();
    let token = json!({ "id": id, "secret": secret, "name": "desk", "scopes": ["workflows", "helpdesk"] });
    world.consensus.apply(typed(&json!({ "CreateApiToken": token }))).unwrap();
    let token = json!(format!("Bearer pqa1.{id}.desk"));
    let call = async |path: &str, body: Value| call(world, &token, path, body).await;

    let turn = call("workflows/run", json!({ "workflow": "forgot-password", "name": "alice" })).await;
    let turn = call("workflows/step", json!({ "run": turn["run"], "fields": fields(&ANSWERS) })).await;
    let signed_in =
        call("helpdesk/sign-in", json!({ "name": "hilda", "password": "Hilda-0ld-Secret" })).await;
    let session = &signed_in["session"];
    let found = call("helpdesk/person", json!({ "session": session, "name": "alice" })).await;
    let answers = fields(&answer(&found["caller"].to_string()));
    let person = alice(world, &Value::Null);
    let verify =
        json!({ "session": session, "person": person, "day": found["caller"]["day"], "answers": answers });
    let verified = call("helpdesk/verify", verify).await;
    json!({ "token": token, "run": turn["run"], "session": session, "proof": verified["proof"] })
}

pub(super) async fn write_if_requested() {
    let Ok(release) = std::env::var("PASSQUORUM_RELEASE") else { return };
    let world = registering();
    let codes = add_codes(&mut overview(&world, "root", PASSWORD).await.0).await;
    demand(&world, StaffRole::Full);
    configure(&world, HelpdeskPolicy { verification: Some(VERIFIED), ..all() });
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    let mut all = json!({ "code": codes[1], "api": of_the_api(&world).await });

    for (name, is_proved) in [("before the proof", false), ("after the proof", true)] {
        let mut browser = Browser::new(world.node("n1"));
        start(&mut browser, "forgot-password", "alice").await;
        if is_proved {
            browser.post(STEP, &ANSWERS).await;
        }
        all[name] = held(&browser);
    }
    for (name, is_proved) in [("pending sign-in", false), ("administrator", true)] {
        let mut browser = Browser::new(world.node("n1"));
        sign_in(&mut browser, "admin", "root", PASSWORD).await;
        browser.get(FACTOR).await;
        if is_proved {
            browser.post(FACTOR, &[("code", &codes[0])]).await;
        }
        all[name] = held(&browser);
    }
    all["operator"] = held(&hilda(&world).await);
    let mut browser = hilda(&world).await;
    let page = browser.submit("/helpdesk/find", &[("name", "alice")]).await;
    act(&mut browser, "/helpdesk/verify", &named(&world, "alice", "1"), &answer(&page.html)).await;
    all["verified caller"] = held(&browser);

    all["first password"] = record_first_password().await;
    all["known browser"] = record_known_browser().await;
    all["level 9"] = ninth_level::record().await;
    all["level 10"] = tenth_level::record().await;
    all["level 11"] = eleventh_level::record().await;
    std::fs::write(golden(&release), add_realm(&world, all).to_string() + "\n").unwrap();
}

async fn record_first_password() -> Value {
    const ADDRESS: &str = "alice@home.example";
    let world = hiring();
    send_link(&world, "1", &[("to", ADDRESS)]).await;
    let link = link_in(&letters(&world).iter().find(|email| email.to.to_string() == ADDRESS).unwrap().text);
    let (browser, _) = open(&world, &link).await;
    add_realm(&world, json!({ "link": link, "run": held(&browser) }))
}

async fn record_known_browser() -> Value {
    let world = hiring();
    let (mut own, _) = overview(&world, "alice", "Alice-0ld-Secret").await;
    let key = add_app(&world, &mut own, 0).await;
    let mut outsider = Browser::new(world.node("n1"));
    for _ in 0..5 {
        enter_app_code(&mut outsider, "000000").await;
    }
    add_realm(
        &world,
        json!({ "code": code(&world, &key, 0), "own": held(&own), "stranger": held(&outsider) }),
    )
}

pub(super) fn add_realm(world: &World, mut record: Value) -> Value {
    let state = world.consensus.state();
    record["state"] = state.cell_keys().map(|key| json!([key, state.cell(&key)])).collect();
    record["now"] = json!(world.clock.now());
    record["profile"] =
        json!(world.directory.user("alice").profile.map(|profile| (profile.sealed, profile.digest)));
    record
}
