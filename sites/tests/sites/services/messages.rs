//! Codes by text message, and registered telephone numbers.

use super::*;
use passquorum_domain::policy::workflow::{PasswordAuthentication, RegisterMethods, RegistrableMethod};

fn registration() -> Activity {
    Activity::RegisterMethods(RegisterMethods {
        offered: [RegistrableMethod::Phone].into(),
        min_count: 0,
        ..RegisterMethods::with_defaults()
    })
}

fn other_than(code: &str) -> &'static str {
    if code == "000000" { "111111" } else { "000000" }
}

#[tokio::test(start_paused = true)]
async fn three_nodes_send_one_message_whose_code_lets_only_its_run_in() {
    let (world, played) = world("provider:sms");
    let mut browser = begin(&world, "alice").await;
    for page in thrice(&world, &mut browser, &SEND).await {
        assert_contains(&page, "If we can reach your phone");
        assert!(!page.html.contains("•••"));
    }
    let code = played.code(0).await;
    assert_eq!(played.body(0).await["messages"][0]["destinations"][0]["to"], "491713920012");
    played::pass(Span::seconds(30)).await;
    world.clock.forward(Span::seconds(30));
    let mut thief = begin(&world, "alice").await;
    thief.post(STEP, &SEND).await;
    assert_contains(&thief.post(STEP, &[("code", &code)]).await, "You have 4 attempts left.");
    let mut repeated = browser.clone();
    for page in thrice(&world, &mut browser, &[("code", &code)]).await {
        assert_eq!(page.heading(), PASSED);
    }
    assert_eq!(repeated.post(STEP, &[("code", &code)]).await.heading(), PASSED);
    assert_eq!(played.script().requests.len(), 2);
}

#[tokio::test(start_paused = true)]
async fn messages_are_few_and_their_codes_end_with_their_time() {
    let (world, played) = world("provider:sms");
    let mut browser = begin(&world, "alice").await;
    browser.post(STEP, &SEND).await;
    assert_contains(&browser.post(STEP, &SEND).await, "You can request another one in 1 minute.");
    for _ in 0..5 {
        world.clock.forward(Span::seconds(30));
        browser.post(STEP, &SEND).await;
    }
    browser.post(STEP, &[("code", &played.code(3).await)]).await.assert_message("wrong-name-or-code");
    world.clock.forward(Span::minutes(5));
    assert_contains(
        &browser.post(STEP, &[("code", &played.code(4).await)]).await,
        "The request has expired.",
    );
    assert_eq!(played.script().requests.len(), 5);
}

#[tokio::test(start_paused = true)]
async fn unauthenticated_page_hides_the_delivery_result() {
    let (world, played) = world("provider:sms");
    let forms: [&[_]; 4] = [&SEND, &SEND, &[("code", "12")], &[("code", "000000")]];
    let real = seen(&world, "alice", &forms).await;
    played.body(0).await;
    played.script().broken = Some(500);
    world.directory.edit("root", |user| user.record.email = Some("+49 171 3920013".into()));
    world.directory.edit("olga", |user| user.record.email = Some("+49 171 3920014".into()));
    for name in ["nobody", "bob", "olga", "root"] {
        assert_eq!(seen(&world, name, &forms).await, real, "{name}");
    }
    assert_ne!(played.body(1).await["messages"][0]["destinations"][0]["to"], "491713920014");
    assert_eq!(played.script().requests.len(), 2);
}

#[tokio::test(start_paused = true)]
async fn code_from_a_failed_message_is_rejected() {
    let (world, played) = world("provider:sms");
    played.script().broken = Some(500);
    let mut browser = begin(&world, "alice").await;
    browser.post(STEP, &SEND).await;
    assert_contains(&browser.post(STEP, &[("code", &played.code(0).await)]).await, FAILED);
    assert_eq!(audited(&world, |event| matches!(event, AuditEvent::ExchangeFailed(_))), 1);
}

#[tokio::test(start_paused = true)]
async fn failed_texts_to_three_users_lower_the_verdict_in_an_outage_until_one_of_them_gets_one() {
    use passquorum_domain::projections::findings::{self, VerdictState};
    for (status, is_outage) in
        [(400, false), (404, false), (401, true), (402, true), (429, true), (503, true)]
    {
        let (world, played) = world("provider:sms");
        let groups = world.directory.user("alice").groups;
        for (name, number) in [("bob", "+49 171 3920013"), ("olga", "+49 171 3920014")] {
            world.directory.edit(name, |user| {
                user.groups.clone_from(&groups);
                user.record.email = Some(number.into());
            });
        }
        world.consensus.set_quorum(Quorum::Whole);
        let send_to = async |name, broken| {
            played.script().broken = broken;
            world.clock.forward(Span::minutes(1));
            let mut browser = Browser::new(world.node("n1"));
            start(&mut browser, "forgot-password", name).await;
            browser.post(STEP, &SEND).await;
            played::pass(Span::seconds(30)).await;
            let consensus = world.ports().consensus;
            let is_partial = findings::assess(&*consensus).verdict.state == VerdictState::SomeCannotReset;
            (consensus.board().list().len(), is_partial)
        };
        for name in ["alice", "alice", "bob"] {
            assert_eq!(send_to(name, Some(status)).await, (0, false));
        }
        assert_eq!(send_to("olga", Some(status)).await, (1, is_outage), "{status}");
        assert_eq!(send_to("bob", None).await, (0, false));
    }
}

#[tokio::test(start_paused = true)]
async fn mistyped_numbers_raise_no_finding() {
    let (world, played) = world("provider:sms");
    let password = Activity::AuthenticateWithPassword(PasswordAuthentication {});
    world.set_steps(vec![password, registration(), reset()]);
    let groups = world.directory.user("alice").groups;
    world.directory.edit("olga", |user| user.groups.clone_from(&groups));
    played.script().broken = Some(400);
    let node = world.node("n1");
    for name in ["alice", "bob", "olga"] {
        let password = world.directory.user(name).password;
        let mut browser = Browser::new(node.clone());
        start(&mut browser, "forgot-password", name).await;
        browser.post(STEP, &[("password", &password)]).await;
        browser.post(STEP, &[("add-phone", "on")]).await;
        browser.post(STEP, &[("number", "+49 171 3920099")]).await;
    }
    assert_eq!(world.ports().consensus.board().list(), []);
}

#[tokio::test(start_paused = true)]
async fn a_number_is_registered_by_its_code_and_then_comes_before_that_of_the_directory() {
    let (world, played) = world("provider:sms");
    let password = Activity::AuthenticateWithPassword(PasswordAuthentication {});
    world.set_steps(vec![password, registration(), reset()]);
    let mut browser = begin(&world, "alice").await;
    browser.post(STEP, &[("password", "Alice-0ld-Secret")]).await;
    browser.post(STEP, &[("add-phone", "on")]).await;
    assert_contains(&browser.post(STEP, &[("number", "0171 3920099")]).await, "not a complete phone number");
    assert_contains(
        &browser.post(STEP, &[("number", "+44 7700 900123")]).await,
        "We cannot contact this number.",
    );
    assert_contains(&browser.post(STEP, &[("number", "0049 (0)171 3920099")]).await, "+491713920099");
    let code = played.code(0).await;
    assert_contains(&browser.post(STEP, &[("code", other_than(&code))]).await, "This code is incorrect");
    assert_eq!(world.consensus.state().all_credentials().count(), 0);
    let page = browser.post(STEP, &[("code", &code)]).await;
    assert_contains(&page, "Change the number");
    assert!(page.html.contains("•••099") && !page.html.contains("3920099"));

    world.set_steps(vec![proof("provider:sms"), registration(), reset()]);
    world.clock.forward(Span::seconds(30));
    let mut browser = begin(&world, "alice").await;
    browser.post(STEP, &SEND).await;
    assert_eq!(played.body(1).await["messages"][0]["destinations"][0]["to"], "491713920099");
    assert_contains(&browser.post(STEP, &[("code", &played.code(1).await)]).await, "Change the number");
    assert_eq!(audited(&world, |event| matches!(event, AuditEvent::CredentialUsed(_))), 1);
}

#[tokio::test(start_paused = true)]
async fn a_provider_checks_a_typed_code_once_and_every_no_looks_the_same() {
    let (world, played) = world("provider:token");
    let forms: [&[_]; 1] = [&[("code", "1234567")]];
    let real = seen(&world, "alice", &forms).await;
    assert!(real[0].1.contains("You have 4 attempts left."));
    assert_eq!(seen(&world, "nobody", &forms).await, real);
    played.script().broken = Some(500);
    assert_eq!(seen(&world, "bob", &forms).await, real);
    played.script().broken = None;
    let mut browser = begin(&world, "alice").await;
    for page in thrice(&world, &mut browser, &[("code", "765 4321")]).await {
        assert_eq!(page.heading(), PASSED);
    }
    assert_eq!(played.script().requests.len(), 3);
}

#[tokio::test(start_paused = true)]
async fn a_link_for_a_first_password_goes_to_a_phone_once_and_is_withdrawn_if_the_provider_fails() {
    use crate::method_list::first_password::{allow_links, link_in, open, send_link};
    let (world, played) = world("provider:sms");
    allow_links(&world);
    crate::helpdesk_tasks::by_method::edit_policy(&world, |policy| {
        policy.first_password.provider = "sms".parse().ok()
    });
    let link =
        async |index| link_in(played.body(index).await["messages"][0]["content"]["text"].as_str().unwrap());
    assert_contains(
        &send_link(&world, "1", &[("to", "+1 202 555 0100")]).await,
        "that the provider may contact",
    );
    for _ in 0..2 {
        assert_contains(&send_link(&world, "2", &[("to", NUMBER)]).await, "on its way to +491713920012");
    }
    assert_eq!(played.script().requests.len(), 1);
    assert_eq!(open(&world, &link(0).await).await.1.heading(), PASSED);
    played.script().broken = Some(500);
    world.clock.forward(Span::seconds(30));
    send_link(&world, "3", &[("to", NUMBER)]).await;
    assert_contains(&open(&world, &link(1).await).await.1, "This link no longer works");
}

#[tokio::test(start_paused = true)]
async fn strangers_do_not_use_up_the_messages_of_a_user_who_has_passed_a_proof() {
    let (world, played) = world("provider:sms");
    for _ in 0..6 {
        begin(&world, "alice").await.post(STEP, &SEND).await;
        world.clock.forward(Span::seconds(30));
    }
    world.set_steps(vec![
        Activity::AuthenticateWithPassword(PasswordAuthentication {}),
        proof("provider:sms"),
        reset(),
    ]);
    let mut browser = begin(&world, "alice").await;
    browser.post(STEP, &[("password", "Alice-0ld-Secret")]).await;
    browser.post(STEP, &SEND).await;
    assert_eq!(browser.post(STEP, &[("code", &played.code(5).await)]).await.heading(), PASSED);
}
