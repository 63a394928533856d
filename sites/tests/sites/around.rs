//! Scripts and commands around built-in activities: when they run, what they receive, and what a refusal or failure
//! stops.

#![expect(clippy::unwrap_used, reason = "what a test reads must be there")]

use crate::browser::{Browser, Page, STEP, start};
use crate::fakes::{Controller, FakeExtensions, POLICY, World};
use crate::perimeter::Wire;
use crate::staff::{administrator, fields_of, location, send, set};
use http::StatusCode;
use passquorum_domain::policy::workflow::*;
use passquorum_domain::ports::{ExtensionError, ScriptError, ScriptInput, ScriptOutput, ScriptPhase};
use passquorum_domain::state::ticket::TicketKind;
use passquorum_domain::types::ids::WorkflowId;
use std::sync::{Arc, OnceLock};
use tokio::task::AbortHandle;
use uuid::Uuid;

const FORGOT: WorkflowId = WorkflowId(Uuid::from_u128(101));
const NEW: [(&str, &str); 2] = [("new", "Correct-Horse-7"), ("confirm", "Correct-Horse-7")];

fn test_hooks(command: Option<&str>) -> Option<Box<ActivityHooks>> {
    Some(Box::new(ActivityHooks {
        script: "fn pre_load(run) {}".into(),
        reads: ["department".parse().unwrap()].into(),
        command: command.map(|name| name.parse().unwrap()),
    }))
}

fn password() -> Activity {
    Activity::AuthenticateWithPassword(PasswordAuthentication {})
}

fn reset(command: Option<&str>) -> Activity {
    let hooks = test_hooks(command);
    Activity::ResetPassword(ResetPassword { unlock: true, must_change: false, offline: false, hooks })
}

/// Alice's browser and the next page, after she has entered her password.
async fn proved(world: &World) -> (Browser, Page) {
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "forgot-password", "alice").await;
    assert_eq!(world.extensions.take_inputs(), [""; 0], "nothing is asked about somebody who is not proved");
    let page = browser.post(STEP, &[("password", "Alice-0ld-Secret")]).await;
    (browser, page)
}

fn refusing(at: ScriptPhase) -> impl Fn(&ScriptInput) -> Result<ScriptOutput, ExtensionError> {
    move |input| {
        let refuse = (input.phase == at).then(|| "Not <now>.".to_owned());
        Ok(ScriptOutput { refuse, ..ScriptOutput::default() })
    }
}

fn has_new_password(world: &World) -> bool {
    world.directory.user("alice").password == "Correct-Horse-7"
}

fn tickets(world: &World) -> Vec<TicketKind> {
    let mut kinds: Vec<_> = world.consensus.state().tickets().map(|ticket| ticket.kind).collect();
    kinds.sort_unstable();
    kinds
}

#[tokio::test]
async fn script_keeps_values_across_its_phases() {
    let own =
        CustomActivity { name: "Badge".into(), script: "fn pre_load(run) {}".into(), ..Default::default() };
    let world = World::with_steps(vec![password(), reset(None), Activity::Custom(Box::new(own))]);
    world.extensions.answer(|input| {
        Ok(match input.phase {
            ScriptPhase::PreLoad => {
                ScriptOutput { show: vec!["Office <hours> only.".into()], ..ScriptOutput::default() }
            }
            _ => ScriptOutput {
                set: [("seen".parse().unwrap(), "yes".to_owned())].into(),
                ..ScriptOutput::default()
            },
        })
    });
    let (mut browser, page) = proved(&world).await;
    assert_eq!(page.heading(), "Choose a new password");
    assert!(page.html.contains("<p>Office &#60;hours&#62; only.</p>"), "{}", page.html);
    // The run continues at a DMZ node, which passes its steps to another node.
    browser.node = world.dmz_router(Wire::to(&world));
    assert!(browser.get(STEP).await.html.contains("<p>Office &#60;hours&#62; only.</p>"));
    world.extensions.take_inputs();
    let page = browser.post(STEP, &[NEW[0], ("confirm", "Other-Horse-7")]).await;
    assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY);
    let input = world.extensions.take_inputs();
    assert!(
        input.len() == 1 && input[0].contains("pre_load"),
        "a form that is wrong asks for nothing: {input:?}"
    );
    let page = browser.post(STEP, &NEW).await;
    assert!(page.heading() == "Badge" && has_new_password(&world), "{}", page.html);
    let input = world.extensions.take_inputs();
    let [again, after, before, next] = input.as_slice() else { panic!("{input:?}") };
    assert!(again.contains("pre_load"), "{again}");
    assert!(after.contains("post_load") && before.contains("pre_executing"), "{input:?}");
    assert!(after.contains(r#""time":{"date":"2026-09-21","weekday":1,"hour":14"#), "{after}");
    assert!(after.contains(r#""user":{"department":"#) && after.contains(r#""form":{}"#), "{after}");
    assert!(next.contains(r#""values":{"seen":"yes"}"#), "{next}");
    assert!(
        !input.concat().contains("Horse") && !input.concat().contains("0ld"),
        "a script is told a secret"
    );
}

#[tokio::test]
async fn a_long_value_of_a_script_is_kept_in_the_realm_and_reaches_the_next_step_through_a_dmz_node() {
    let own =
        CustomActivity { name: "Badge".into(), script: "fn pre_load(run) {}".into(), ..Default::default() };
    let world = World::with_steps(vec![password(), reset(None), Activity::Custom(Box::new(own))]);
    world.extensions.answer(|input| {
        let set = (input.phase != ScriptPhase::PreLoad).then(|| ("long".parse().unwrap(), "x".repeat(780)));
        Ok(ScriptOutput { set: set.into_iter().collect(), ..ScriptOutput::default() })
    });
    let (mut browser, _) = proved(&world).await;
    browser.node = world.dmz_router(Wire::to(&world));
    assert_eq!(browser.post(STEP, &NEW).await.heading(), "Badge");
    assert!(world.extensions.take_inputs().last().unwrap().contains(&"x".repeat(780)));
    assert!(browser.cookies.values().all(|value| value.len() < 100), "{:?}", browser.cookies);
}

#[tokio::test]
async fn script_refusal_is_shown_and_prevents_the_action() {
    let world = World::with_steps(vec![password(), reset(None)]);
    for phase in [ScriptPhase::PostLoad, ScriptPhase::PreExecuting] {
        world.extensions.answer(refusing(phase));
        let (mut browser, _) = proved(&world).await;
        let page = browser.post(STEP, &NEW).await;
        assert_eq!(
            (page.status, page.heading()),
            (StatusCode::UNPROCESSABLE_ENTITY, "Choose a new password")
        );
        assert!(page.html.contains("Not &#60;now&#62;.") && !has_new_password(&world), "{}", page.html);
        world.extensions.take_inputs();
    }
    world.extensions.answer(|_| Ok(ScriptOutput::default()));
    let (mut browser, _) = proved(&world).await;
    world.extensions.answer(refusing(ScriptPhase::PreLoad));
    world.extensions.take_inputs();
    let sent = browser.post(STEP, &NEW).await;
    world.extensions.take_inputs();
    let (mut browser, never_shown) = proved(&world).await;
    // A post is refused like the page itself, whether its form was opened earlier or never shown.
    for page in [sent, never_shown] {
        assert!(page.status == StatusCode::FORBIDDEN, "{}", page.html);
        assert!(page.html.contains("Not &#60;now&#62;.") && !has_new_password(&world), "{}", page.html);
    }
    assert_eq!(tickets(&world), []);
    world.extensions.answer(|_| Ok(ScriptOutput::default()));
    browser.get(STEP).await;
    assert_eq!(browser.post(STEP, &NEW).await.heading(), "Your password has been changed");
}

#[tokio::test]
async fn hook_failure_stops_the_activity() {
    let fault = ScriptError { line: 3, column: 1, message: "secret detail".into() };
    for (at, error, code) in [
        (ScriptPhase::PreLoad, ExtensionError::Script(fault.clone()), "PQ-SCRIPT-FAILED"),
        (ScriptPhase::PostLoad, ExtensionError::Script(fault), "PQ-SCRIPT-FAILED"),
        (ScriptPhase::PreExecuting, ExtensionError::Stopped("secret detail".into()), "PQ-SCRIPT-FAILED"),
        (ScriptPhase::PreExecuting, ExtensionError::Busy, "PQ-BUSY"),
        (ScriptPhase::Executing, ExtensionError::Failed("secret detail".into()), "PQ-COMMAND-FAILED"),
        (ScriptPhase::Executing, ExtensionError::Unknown("secret detail".into()), "PQ-COMMAND-FAILED"),
    ] {
        let world = World::with_steps(vec![password(), reset(Some(FakeExtensions::COMMAND))]);
        world.extensions.answer(move |input| {
            if input.phase == at { Err(error.clone()) } else { Ok(ScriptOutput::default()) }
        });
        let (mut browser, mut page) = proved(&world).await;
        if at != ScriptPhase::PreLoad {
            page = browser.post(STEP, &NEW).await;
        }
        assert!(page.html.contains(code) && !page.html.contains("secret detail"), "{}", page.html);
        assert!(!has_new_password(&world) && !tickets(&world).contains(&TicketKind::Reset), "{at:?}");
        // Once the script answers again, the same run continues.
        world.extensions.answer(|_| Ok(ScriptOutput::default()));
        browser.get(STEP).await;
        assert_eq!(browser.post(STEP, &NEW).await.heading(), "Your password has been changed", "{at:?}");
    }
    let world = World::with_steps(vec![password(), reset(Some("other"))]);
    let page = proved(&world).await.0.post(STEP, &NEW).await;
    assert!(page.html.contains("PQ-COMMAND-NOT-ALLOWED") && !has_new_password(&world), "{}", page.html);
}

#[tokio::test]
async fn command_runs_first_under_a_separate_ticket() {
    let world = World::with_steps(vec![password(), reset(Some(FakeExtensions::COMMAND))]);
    world.extensions.answer(refusing(ScriptPhase::Executing));
    let (mut browser, _) = proved(&world).await;
    let page = browser.post(STEP, &NEW).await;
    assert!(page.html.contains("Not &#60;now&#62;.") && !has_new_password(&world), "{}", page.html);
    let input = world.extensions.take_inputs().concat();
    assert!(input.contains(r#""person":""#) && !input.contains("Horse"), "{input}");
    assert_eq!(tickets(&world), [TicketKind::RunCommand]);

    world.extensions.answer(|_| Ok(ScriptOutput::default()));
    world.directory.set_controller(Controller::Remembers);
    let page = browser.post(STEP, &NEW).await;
    assert!(page.status == StatusCode::UNPROCESSABLE_ENTITY && !has_new_password(&world), "{}", page.html);
    world.directory.set_controller(Controller::Up);
    let mut replay = browser.clone();
    assert_eq!(browser.post(STEP, &NEW).await.heading(), "Your password has been changed");
    world.extensions.take_inputs();
    let again = replay.post(STEP, &[("new", "Evil-Horse-9"), ("confirm", "Evil-Horse-9")]).await;
    assert_eq!(again.status, StatusCode::CONFLICT);
    assert!(!world.extensions.take_inputs().concat().contains(r#""phase":"executing""#), "asked once");
    assert!(has_new_password(&world));
}

#[tokio::test]
async fn reset_completes_despite_disconnect_during_the_command() {
    let world = World::with_steps(vec![password(), reset(Some(FakeExtensions::COMMAND))]);
    let (mut browser, _) = proved(&world).await;
    let request = Arc::new(OnceLock::<AbortHandle>::new());
    let asking = Arc::clone(&request);
    world.extensions.answer(move |input| {
        if input.phase == ScriptPhase::Executing {
            asking.get().unwrap().abort();
        }
        Ok(ScriptOutput::default())
    });
    let sent = tokio::spawn(async move { browser.post(STEP, &NEW).await });
    request.set(sent.abort_handle()).unwrap();
    assert!(sent.await.unwrap_err().is_cancelled());
    // No request waits for the remaining work, so yield until its task is done.
    for _ in 0..1000 {
        if !has_new_password(&world) {
            tokio::task::yield_now().await;
        }
    }
    assert!(has_new_password(&world));
}

#[tokio::test]
async fn a_changed_password_is_proved_on_a_page_before_its_script() {
    let change = Activity::ChangePassword(ChangePassword { hooks: test_hooks(None) });
    let world = World::with_steps(vec![password(), change]);
    world.extensions.answer(refusing(ScriptPhase::PreLoad));
    for (name, typed) in [("nobody", "Alice-0ld-Secret"), ("alice", "Wrong-0ld-Secret")] {
        let mut browser = Browser::new(world.node("n1"));
        start(&mut browser, "forgot-password", name).await;
        let page = browser.post(STEP, &[("password", typed)]).await;
        assert_eq!((page.status, page.heading()), (StatusCode::UNPROCESSABLE_ENTITY, "Enter your password"));
        assert_eq!(world.extensions.take_inputs(), [""; 0], "{name}");
    }
    assert_eq!(proved(&world).await.1.status, StatusCode::FORBIDDEN);
}

#[tokio::test]
async fn an_administrator_writes_one_in_the_designer_and_tries_it() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let path = format!("/admin/policies/{POLICY}/workflows/{FORGOT}");
    let mut fields = fields_of(&browser.get(&path).await);
    assert!(fields.iter().any(|(name, _)| name == "a.1.around.script"));
    assert!(!fields.iter().any(|(name, _)| name == "a.0.around.script"), "not around a proof");
    for (name, value) in [
        ("a.1.around.reads", "mail"),
        ("a.1.around.command", "other"),
        ("a.1.around.script", "fn pre_load(run) {\r\n  show((((;\r\n}"),
        ("do", "save"),
    ] {
        set(&mut fields, name, value);
    }
    let refused = send(&mut browser, &path, &fields).await;
    let expected = "id=\"f-a-1-around-script-problem\">line 2, column 7: a bracket too many";
    assert!(refused.html.contains(expected), "{}", refused.html);
    set(&mut fields, "a.1.around.script", "fn pre_load(run) {}");
    let saved = send(&mut browser, &path, &fields).await;
    assert_eq!(location(&saved), format!("{path}?saved=1"), "{}", saved.html);

    set(&mut fields, "tester", "alice");
    set(&mut fields, "do", "try");
    world.extensions.answer(|_| Ok(ScriptOutput { show: vec!["Hello.".into()], ..ScriptOutput::default() }));
    let tried = send(&mut browser, &path, &fields).await;
    for text in [
        "<li>Hello.</li>",
        "Would first run the command other on the node. Would set",
        "The settings of this node do not allow",
    ] {
        assert!(tried.html.contains(text), "{text} is missing in {}", tried.html);
    }
    set(&mut fields, "a.1.around.command", "");
    world.extensions.answer(refusing(ScriptPhase::PreExecuting));
    let tried = send(&mut browser, &path, &fields).await;
    assert!(tried.html.contains("<p class=\"wrong\">Not &#60;now&#62;.</p>"), "{}", tried.html);
    set(&mut fields, "do", "preview.2");
    let shown = send(&mut browser, &path, &fields).await;
    assert!(shown.html.contains("The text that the script of this activity shows"), "{}", shown.html);
}
