//! Custom activities, which are forms with a script and a command: from the designer to the user who fills them in.

#![expect(clippy::unwrap_used, clippy::panic, reason = "what a test reads must be there")]

use crate::browser::{Browser, Page, STEP, start};
use crate::fakes::{FakeExtensions, POLICY, World};
use crate::perimeter::Wire;
use crate::staff::{administrator, fields_of, location, send, set};
use http::StatusCode;
use passquorum_domain::policy::workflow::*;
use passquorum_domain::ports::{ExtensionError, ScriptError, ScriptOutput, ScriptPhase};
use passquorum_domain::state::ticket::{TicketKind, TicketResult, TicketState};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::WorkflowId;
use passquorum_domain::types::translations::Translations;
use uuid::Uuid;

pub(crate) const FORGOT: WorkflowId = WorkflowId(Uuid::from_u128(101));
pub(crate) const FILLED: [(&str, &str); 3] =
    [("own-badge", "123456"), ("own-pin", "Pin-Planted"), ("own-colour", "Red")];

pub(crate) fn badge() -> CustomActivity {
    let control = |id: &str, kind| FormControl {
        id: id.parse().unwrap(),
        label: format!("Your {id}"),
        labels: Translations::default(),
        required: true,
        kind,
        options: Translations::default(),
    };
    CustomActivity {
        name: "Tell us your badge".into(),
        names: Translations::default(),
        instruction: "It is <blue>.\n\nLook at its back.".into(),
        instructions: Translations::default(),
        controls: vec![
            control("badge", ControlKind::Text(TextBounds { min_len: 6, max_len: 6 })),
            control("pin", ControlKind::Secret(TextBounds::default())),
            control("colour", ControlKind::Choice(vec!["Red".into(), "Green".into()])),
        ],
        reads: ["userPrincipalName", "department"].map(|name| name.parse().unwrap()).into(),
        script: "fn post_load(run) {}".into(),
        command: Some(FakeExtensions::COMMAND.parse().unwrap()),
    }
}

pub(crate) fn world(steps: Vec<CustomActivity>) -> World {
    let password = Activity::AuthenticateWithPassword(PasswordAuthentication {});
    let own = steps.into_iter().map(|step| Activity::Custom(Box::new(step)));
    let reset = Activity::UnlockAccount(UnlockAccount::default());
    World::with_steps(std::iter::once(password).chain(own).chain([reset]).collect())
}

/// Alice at the first of the activities.
pub(crate) async fn at_the_form(world: &World) -> (Browser, Page) {
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "forgot-password", "alice").await;
    let page = browser.post(STEP, &[("password", "Alice-0ld-Secret")]).await;
    (browser, page)
}

fn set_value(name: &str, value: &str) -> ScriptOutput {
    ScriptOutput { set: [(name.parse().unwrap(), value.to_owned())].into(), ..ScriptOutput::default() }
}

fn commands(world: &World) -> Vec<TicketResult> {
    let state = world.consensus.state();
    let tickets = state.tickets().filter(|ticket| ticket.kind == TicketKind::RunCommand);
    let result = |state: &TicketState| match state {
        TicketState::Closed { result, .. } => result.clone(),
        TicketState::Open => panic!("a ticket stays open"),
    };
    tickets.map(|ticket| result(&ticket.state)).collect()
}

#[tokio::test]
async fn a_form_is_shown_filled_in_and_given_to_script_and_command() {
    let world = world(vec![badge(), CustomActivity { command: None, controls: Vec::new(), ..badge() }]);
    world.extensions.answer(|input| {
        Ok(match input.phase {
            ScriptPhase::PreLoad => {
                ScriptOutput { show: vec!["Hello <b>Alice</b>.".into()], ..ScriptOutput::default() }
            }
            ScriptPhase::PostLoad => set_value("seen", "yes"),
            ScriptPhase::PreExecuting => ScriptOutput::default(),
            ScriptPhase::Executing => set_value("ticket", "T-7"),
        })
    });
    let (mut browser, page) = at_the_form(&world).await;
    assert_eq!(page.heading(), "Tell us your badge", "{}", page.html);
    for text in [
        "It is &#60;blue&#62;.",
        "Look at its back.",
        "Hello &#60;b&#62;Alice",
        "Your colour",
        "maxlength=\"6\"",
    ] {
        assert!(page.html.contains(text), "{text} is missing in {}", page.html);
    }
    // The run continues at a DMZ node, which passes its steps to another node.
    browser.node = world.dmz_router(Wire::to(&world));
    let page = browser.post(STEP, &[("own-badge", "12"), FILLED[1]]).await;
    assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert!(page.html.contains("Your badge: Use 6 to 6 characters.") && page.html.contains("value=\"12\""));
    assert!(page.html.contains("Your colour: Fill in this field.") && !page.html.contains("Pin-Planted"));
    world.extensions.take_inputs();
    let page = browser.post(STEP, &FILLED).await;
    assert!(page.heading() == "Tell us your badge" && !page.html.contains("own-badge"), "{}", page.html);
    let input = world.extensions.take_inputs();
    let [again, after, before, command, next] = input.as_slice() else { panic!("{input:?}") };
    assert!(again.contains("pre_load") && !again.contains("123456"), "{again}");
    assert!(after.contains("post_load") && after.contains("123456") && after.contains("alice@example.com"));
    assert!(before.contains(r#""values":{"seen":"yes"}"#), "{before}");
    assert!(![after, before].iter().any(|input| input.contains("Pin-Planted")), "a script is told a secret");
    assert!(
        command.contains(r#""person":""#) && !after.contains("person"),
        "only a command is told who it is"
    );
    assert!(command.contains("Pin-Planted") && next.contains(r#""ticket":"T-7""#), "{command} {next}");
    assert_eq!(commands(&world), [TicketResult::Done]);
    assert_eq!(browser.post(STEP, &[]).await.heading(), "Your account was not locked");
}

#[tokio::test]
async fn refused_user_sees_the_reason_on_the_form() {
    let world = world(vec![badge()]);
    let refusing = |at: ScriptPhase| {
        move |input: &passquorum_domain::ports::ScriptInput| {
            let refuse = (input.phase == at).then(|| "Not <you>.".to_owned());
            Ok(ScriptOutput { refuse, ..ScriptOutput::default() })
        }
    };
    for phase in
        [ScriptPhase::PostLoad, ScriptPhase::PreExecuting, ScriptPhase::Executing, ScriptPhase::Executing]
    {
        world.extensions.answer(refusing(phase));
        let (mut browser, _) = at_the_form(&world).await;
        let page = browser.post(STEP, &FILLED).await;
        assert_eq!((page.status, page.heading()), (StatusCode::UNPROCESSABLE_ENTITY, "Tell us your badge"));
        assert!(page.html.contains("Not &#60;you&#62;."), "{}", page.html);
    }
    assert_eq!(commands(&world).len(), 2);
    world.extensions.answer(|_| Ok(ScriptOutput::default()));
    let (mut browser, _) = at_the_form(&world).await;
    world.extensions.answer(refusing(ScriptPhase::PreLoad));
    // A post is refused like the page itself, whether its form was opened earlier or never shown.
    for page in [browser.post(STEP, &FILLED).await, at_the_form(&world).await.1] {
        assert!(page.status == StatusCode::FORBIDDEN, "{}", page.html);
        assert!(page.html.contains("Not &#60;you&#62;."), "{}", page.html);
    }
    assert_eq!(commands(&world).len(), 2);
}

#[tokio::test]
async fn extension_failures_map_to_error_codes() {
    let fails = [
        (
            ExtensionError::Script(ScriptError { line: 3, column: 1, message: "secret detail".into() }),
            "PQ-SCRIPT-FAILED",
        ),
        (ExtensionError::Stopped("secret detail".into()), "PQ-SCRIPT-FAILED"),
        (ExtensionError::Failed("secret detail".into()), "PQ-COMMAND-FAILED"),
        (ExtensionError::Busy, "PQ-BUSY"),
        (ExtensionError::Unknown("secret detail".into()), "PQ-UNKNOWN-OUTCOME"),
    ];
    for (error, code) in fails {
        let is_script = matches!(error, ExtensionError::Script(_) | ExtensionError::Stopped(_));
        let at = if is_script { ScriptPhase::PostLoad } else { ScriptPhase::Executing };
        let world = world(vec![badge()]);
        let answer = error.clone();
        world.extensions.answer(move |input| {
            if input.phase == at { Err(answer.clone()) } else { Ok(ScriptOutput::default()) }
        });
        let (mut browser, _) = at_the_form(&world).await;
        let page = browser.post(STEP, &FILLED).await;
        assert!(page.html.contains(code) && !page.html.contains("secret detail"), "{}", page.html);
        let expected = match error.code() {
            _ if is_script => Vec::new(),
            ErrorCode::UnknownOutcome => vec![TicketResult::Unknown],
            code => vec![TicketResult::Failed { code: code.as_str().to_owned() }],
        };
        assert_eq!(commands(&world), expected, "{error}");
        if error.code() == ErrorCode::UnknownOutcome {
            assert_eq!(page.heading(), "We do not know the outcome");
        }
    }
    let elsewhere = CustomActivity { command: Some("other".parse().unwrap()), ..badge() };
    let (mut browser, _) = at_the_form(&world(vec![elsewhere])).await;
    let page = browser.post(STEP, &FILLED).await;
    assert!(page.html.contains("PQ-COMMAND-NOT-ALLOWED"), "{}", page.html);
}

#[tokio::test]
async fn an_activity_that_keeps_too_much_fails_and_a_command_that_does_is_not_known() {
    for (at, code) in
        [(ScriptPhase::PostLoad, "PQ-SCRIPT-FAILED"), (ScriptPhase::Executing, "PQ-UNKNOWN-OUTCOME")]
    {
        let world = world(vec![badge()]);
        world.extensions.answer(move |input| {
            Ok(if input.phase == at { set_value("much", &"x".repeat(900)) } else { ScriptOutput::default() })
        });
        let (mut browser, _) = at_the_form(&world).await;
        assert!(browser.post(STEP, &FILLED).await.html.contains(code), "{code}");
    }
}

#[tokio::test]
async fn an_administrator_makes_one_in_the_designer_and_tries_it() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let path = format!("/admin/policies/{POLICY}/workflows/{FORGOT}");
    let page = browser.get(&path).await;
    let mut fields = fields_of(&page);
    set(&mut fields, "do", "add.custom.0");
    let page = send(&mut browser, &path, &fields).await;
    let mut fields = fields_of(&page);
    set(&mut fields, "do", "move.0.1");
    let page = send(&mut browser, &path, &fields).await;
    let mut fields = fields_of(&page);
    for (name, value) in [
        ("a.1.name", "Badge"),
        ("a.1.field.0.label", "Your badge"),
        ("a.1.field.0.id", "Badge No"),
        ("a.1.field.1.label", "Colour"),
        ("a.1.field.1.id", "colour"),
        ("a.1.field.1.kind", "choice"),
        ("a.1.field.1.options", "Red\r\nGreen"),
        ("a.1.script", "fn pre_load(run) {\r\n  show((((;\r\n}"),
        ("a.1.reads", "mail\r\nunicodePwd"),
        ("a.1.command", "other"),
        ("do", "save"),
    ] {
        set(&mut fields, name, value);
    }
    let refused = send(&mut browser, &path, &fields).await;
    for text in [
        "id=\"f-a-1-field-0-id-problem\"",
        "value=\"Badge No\"",
        "entry 2 cannot be read: unicodePwd is not one",
    ] {
        assert!(refused.html.contains(text), "{text} is missing in {}", refused.html);
    }
    set(&mut fields, "a.1.field.0.id", "badge");
    set(&mut fields, "a.1.reads", "mail");
    let refused = send(&mut browser, &path, &fields).await;
    assert!(
        refused.html.contains("id=\"f-a-1-script-problem\">line 2, column 7: a bracket too many"),
        "{}",
        refused.html
    );
    set(&mut fields, "a.1.script", "fn pre_load(run) {}");
    let saved = send(&mut browser, &path, &fields).await;
    assert_eq!(location(&saved), format!("{path}?saved=1"), "{}", saved.html);

    set(&mut fields, "tester", "alice");
    set(&mut fields, "do", "try");
    let fault = ScriptError { line: 1, column: 5, message: "it gives up".into() };
    world.extensions.answer(move |_| Err(fault.clone().into()));
    let tried = send(&mut browser, &path, &fields).await;
    assert!(tried.html.contains("the script fails: line 1, column 5: it gives up"), "{}", tried.html);
    world.extensions.answer(|_| Ok(ScriptOutput { show: vec!["Hello.".into()], ..ScriptOutput::default() }));
    let tried = send(&mut browser, &path, &fields).await;
    for text in
        ["<li>Hello.</li>", "run the command other", "The settings of this node do not allow a command"]
    {
        assert!(tried.html.contains(text), "{text} is missing in {}", tried.html);
    }
    set(&mut fields, "do", "preview.2");
    let shown = send(&mut browser, &path, &fields).await;
    assert!(
        shown.heading() == "Badge" && shown.html.contains("<option value=\"Green\">Green</option>"),
        "{}",
        shown.html
    );
}
