//! Administrators and users' credentials: list and remove them, the report, the count, and the removal of profiles.

use super::{Answer, Api};
use crate::browser::{Browser, STEP, register, start};
use crate::factors::{add_codes, reset};
use crate::fakes::Controller;
use crate::helpdesk_tasks::by_method::{add_app, at_methods, subject, take_methods};
use crate::notify::{enable_email, queued_emails};
use crate::services::{NUMBER, play, proof};
use passquorum_domain::email::NoticeRecipients;
use passquorum_domain::policy::methods::ListedMethod;
use passquorum_domain::policy::workflow::{
    Activity, AuthenticationMethod, AuthenticationMethods, Factor, PasscodeAuthentication, RegisterMethods,
};
use passquorum_domain::state::audit::{Actor, AuditEvent};
use serde_json::{Value, json};
use std::assert_matches;

/// alice has questions and an app, bob only questions, and root only an app.
async fn realm() -> Api {
    let api = Api::new();
    let world = &api.world;
    for (account, password) in [("alice", "Alice-0ld-Secret"), ("bob", "Bob-0ld-Secret")] {
        register(&world.node("n1"), account, password).await;
    }
    take_methods(world, 1);
    for account in ["alice", "root"] {
        add_app(world, account).await;
    }
    api
}

async fn post(api: &Api, path: &str, body: Value) -> Answer {
    api.call("POST", &format!("/api/v1/{path}"), &[], body.to_string()).await
}

fn lines(answer: &Answer) -> Vec<Value> {
    str::from_utf8(&answer.body).unwrap().lines().map(|line| serde_json::from_str(line).unwrap()).collect()
}

/// The users of the report, and its last line.
async fn report(api: &Api) -> (Vec<Value>, Value) {
    let mut lines = lines(&api.call("GET", "/api/v1/methods/report", &[], "").await);
    let users = lines.iter().filter_map(|line| line["users"].as_array()).flatten();
    (users.map(|user| user["user"].clone()).collect(), lines.pop().unwrap())
}

fn credentials(api: &Api, account: &str) -> usize {
    api.consensus.state().credentials(subject(&api.world, account)).count()
}

#[tokio::test]
async fn an_administrators_passcode_lets_staff_register_without_their_factor_until_it_is_withdrawn() {
    let api = realm().await;
    let passcode = Activity::AuthenticateWithPasscode(PasscodeAuthentication {});
    api.world.set_steps(vec![passcode, Activity::RegisterMethods(RegisterMethods::with_defaults())]);
    for is_withdrawn in [true, false] {
        let given = post(&api, "methods/passcode", json!({ "name": "root" })).await.json();
        if is_withdrawn {
            post(&api, "methods/withdraw-passcode", json!({ "name": "root" })).await;
        }
        let mut browser = Browser::new(api.world.node("n2"));
        start(&mut browser, "forgot-password", "root").await;
        let page = browser.post(STEP, &[("passcode", given["passcode"].as_str().unwrap())]).await;
        assert_eq!(page.html.contains("name=\"add-app\""), !is_withdrawn, "{}", page.html);
    }
}

#[tokio::test]
async fn removing_a_staff_method_sends_an_email() {
    let api = realm().await;
    enable_email(&api.world, NoticeRecipients::default());
    api.world.directory.edit("root", |user| user.record.email = Some("root@corp.example".into()));
    let listed = post(&api, "methods/list", json!({ "name": " Root@example.com " })).await.turn();
    assert_eq!(
        (&listed["user"], &listed["credentials"][0]["kind"]),
        (&json!("EXAMPLE\\root"), &json!("app"))
    );
    let id = &listed["credentials"][0]["id"];
    for body in [json!({ "name": "root" }), json!({ "name": "root", "id": id, "all": true })] {
        post(&api, "methods/remove", body).await.problem(400, "PQ-BAD-INPUT");
    }
    for name in ["alice", "nobody"] {
        post(&api, "methods/remove", json!({ "name": name, "id": id })).await.problem(404, "PQ-NOT-FOUND");
    }
    assert_eq!(post(&api, "methods/remove", json!({ "name": "root", "id": id })).await.turn(), listed);
    let again = post(&api, "methods/remove", json!({ "name": "root", "all": true })).await.turn();
    assert_eq!(
        (&again["credentials"], credentials(&api, "root"), credentials(&api, "alice")),
        (&json!([]), 0, 1)
    );
    let sent: Vec<_> =
        queued_emails(&api.world).into_iter().map(|(to, _, subject)| format!("{to}: {subject}")).collect();
    assert_eq!(sent, ["root@corp.example: A method was removed from your account"]);
    let state = api.consensus.state();
    let record = state.audit().find(|one| matches!(one.event, AuditEvent::CredentialRemoved(_))).unwrap();
    assert_matches!(record.actor, Actor::ApiToken(_), "{record:?}");
}

#[tokio::test]
async fn the_report_names_the_users_who_have_questions_and_nothing_else() {
    let api = realm().await;
    let (users, last) = report(&api).await;
    assert_eq!(users, ["EXAMPLE\\bob"]);
    assert_eq!(
        last,
        json!({ "seen": 2, "found": 1, "failed": 0, "listed_at": api.world.ports().now(), "done": true })
    );
    post(&api, "methods/remove", json!({ "name": "alice", "all": true })).await.turn();
    assert_eq!(report(&api).await.0, ["EXAMPLE\\alice", "EXAMPLE\\bob"]);
    api.world.directory.set_controller(Controller::Down);

    api.world.clock.forward(passquorum_domain::types::time::Span::hours(1));
    let (users, last) = report(&api).await;
    assert_eq!(
        (users.len(), &last["failed"], &last["problems"][0]["user"]),
        (0, &json!(1), &json!("EXAMPLE"))
    );
}

#[tokio::test]
async fn a_user_with_enough_credentials_counts_as_registered() {
    let api = realm().await;
    for (min_methods, registered) in [(1, 3), (2, 2)] {
        take_methods(&api.world, min_methods);
        let last = lines(&api.call("GET", "/api/v1/users/count", &[], "").await).pop().unwrap();
        assert_eq!(last["policies"][0]["registered"], registered, "with at least {min_methods}");
    }
}

#[tokio::test]
async fn removing_profiles_removes_credentials_also_of_users_without_a_profile() {
    for who in
        [json!({ "below": "OU=Users,DC=example,DC=com" }), json!({ "users": ["alice", "bob", "root"] })]
    {
        let api = realm().await;
        for (dry_run, left) in [(true, 1), (false, 0)] {
            let body = json!({ "domain": "EXAMPLE", "who": who, "dry_run": dry_run });
            let last = lines(&post(&api, "profiles/unregister", body).await).pop().unwrap();
            assert_eq!([&last["of"], &last["seen"], &last["changed"]], [&json!(3); 3], "{last}");
            assert_eq!((credentials(&api, "alice"), credentials(&api, "root")), (left, left), "{who}");
        }
    }
}

async fn count(api: &Api, field: &str) -> Value {
    let last = lines(&api.call("GET", "/api/v1/users/count", &[], "").await).pop().unwrap();
    last["policies"][0][field].clone()
}

#[tokio::test]
async fn the_report_leaves_out_users_with_an_outside_factor() {
    let api = realm().await;
    play(&api.world);
    api.world.set_steps(vec![proof("provider:sms"), reset()]);
    assert_eq!(report(&api).await.0, ["EXAMPLE\\bob"]);
    api.world.directory.edit("bob", |user| user.record.email = Some(NUMBER.into()));
    let last =
        json!({ "seen": 2, "found": 0, "failed": 0, "listed_at": api.world.ports().now(), "done": true });
    assert_eq!(report(&api).await.1, last);
}

#[tokio::test]
async fn the_count_presumes_a_token_for_each_user_with_its_attribute() {
    let api = realm().await;
    play(&api.world);
    api.world.set_steps(vec![proof("radius"), reset()]);
    assert_eq!(count(&api, "can_reset").await, count(&api, "users").await);
}

#[tokio::test]
async fn the_count_fades_answers_only_for_users_who_had_a_factor() {
    let api = realm().await;
    let offered =
        vec![ListedMethod::Questions.to_authentication_method(), AuthenticationMethod::Factor(Factor::App)];
    let choice = AuthenticationMethods { questions_fade: true, ..AuthenticationMethods::any_of(offered) };
    api.world.set_steps(vec![Activity::AuthenticationMethods(choice), reset()]);
    assert_eq!(count(&api, "can_reset").await, 3);
    post(&api, "methods/remove", json!({ "name": "alice", "all": true })).await.turn();
    assert_eq!(count(&api, "can_reset").await, 2);
}

#[tokio::test]
async fn the_report_names_the_users_whose_recovery_codes_were_voided() {
    let api = Api::new();
    take_methods(&api.world, 1);
    add_app(&api.world, "alice").await;
    add_codes(&mut at_methods(&api.world, "bob").await).await;
    api.world.directory.edit("bob", |user| user.record.email = Some("bob@corp.example".into()));
    let path = "/api/v1/methods/report?users=no-recovery-codes";
    assert_eq!(lines(&api.call("GET", path, &[], "").await).pop().unwrap()["found"], 0);
    api.world.consensus.begin_epoch(9);
    let lines = lines(&api.call("GET", path, &[], "").await);
    let users = lines.iter().filter_map(|line| line["users"].as_array()).flatten();
    let users: Vec<_> = users.map(|user| json!([user["email"], user["other_methods"]])).collect();
    assert_eq!(users, [json!(["bob@corp.example", false])]);
}

#[tokio::test]
async fn a_passcode_response_reports_a_disabled_account() {
    let api = realm().await;
    let passcode = Activity::AuthenticateWithPasscode(PasscodeAuthentication {});
    api.world.set_steps(vec![passcode, Activity::RegisterMethods(RegisterMethods::with_defaults())]);
    for is_disabled in [false, true] {
        api.world.directory.edit("alice", |user| user.record.status.disabled = is_disabled);
        let given = post(&api, "methods/passcode", json!({ "name": "alice" })).await.json();
        assert_eq!(given["is_account_disabled"].as_bool(), is_disabled.then_some(true), "{given}");
    }
}

#[tokio::test]
async fn unregistering_ends_the_passcode_of_a_user_without_a_profile() {
    let api = Api::new();
    crate::helpdesk_tasks::configure(&api.world, crate::helpdesk_tasks::all());
    for who in [json!({ "users": ["bob"] }), json!({ "group": "CN=Staff,DC=example,DC=com" })] {
        assert_eq!(post(&api, "methods/passcode", json!({ "name": "bob" })).await.status, 200);
        for dry_run in [true, false] {
            let body = json!({ "domain": "EXAMPLE", "who": who, "dry_run": dry_run });
            let last = lines(&post(&api, "profiles/unregister", body).await).pop().unwrap();
            assert_eq!(last["changed"], 1, "{who}: {last}");
        }
        post(&api, "methods/withdraw-passcode", json!({ "name": "bob" })).await.problem(404, "PQ-NOT-FOUND");
    }
}

#[tokio::test]
async fn unregistering_an_ou_ends_the_proofs_of_users_who_never_registered() {
    let api = Api::new();
    let ou = "OU=Users,DC=example,DC=com";
    let bob = subject(&api.world, "bob");
    let before = api.consensus.state().revocation(bob).mark;
    for dry_run in [true, false] {
        let body = json!({ "domain": "EXAMPLE", "who": { "below": ou }, "dry_run": dry_run });
        post(&api, "profiles/unregister", body).await;
        assert_eq!(api.consensus.state().revocation(bob).mark == before, dry_run);
    }
    api.world.directory.lose(ou);
    let body = json!({ "domain": "EXAMPLE", "who": { "below": ou } });
    let last = lines(&post(&api, "profiles/unregister", body).await).pop().unwrap();
    assert_eq!(last["problem"]["code"], "PQ-NOT-FOUND", "{last}");
}
