//! Helpdesk workflows: a whole run, a run that stops midway, the form that comes first, who may use a workflow, and how
//! administrators define one.

use super::*;
use crate::fakes::FakeExtensions;
use crate::staff::{administrator, fields_of, save, send, set};
use passquorum_domain::policy::helpdesk::{HelpdeskWorkflow, TaskOrder};
use passquorum_domain::policy::workflow::{ControlKind, CustomActivity, FormControl, TextBounds};
use passquorum_domain::ports::{ExtensionError, ScriptOutput, ScriptPhase};
use passquorum_domain::state::ticket::TicketResult;
use passquorum_domain::types::translations::Translations;
use passquorum_sites_engine::audit::note::split_detail;
use std::assert_matches;

const FORM: &str = "/helpdesk/workflow";
const RUN: &str = "/helpdesk/workflow/run";
const ID: Uuid = Uuid::from_u128(500);

fn workflow(tasks: &[HelpdeskTask]) -> HelpdeskWorkflow {
    HelpdeskWorkflow {
        id: WorkflowId(ID),
        name: "Back to work".into(),
        names: [("de".parse().unwrap(), "Wieder da")].into(),
        description: "After a long time away.".into(),
        descriptions: [].into(),
        enabled: true,
        tasks: TaskOrder::try_from(tasks.to_vec()).unwrap(),
        first: None,
    }
}

/// A policy that allows only a workflow of these tasks, and no single task.
fn only(tasks: &[HelpdeskTask]) -> HelpdeskPolicy {
    HelpdeskPolicy { tasks: [].into(), workflows: vec![workflow(tasks)], ..HelpdeskPolicy::default() }
}

/// A policy whose only workflow unlocks the account after a script and a command have checked a ticket number.
pub(crate) fn asking_first() -> HelpdeskPolicy {
    let control = |id: &str, kind| FormControl {
        id: id.parse().unwrap(),
        label: format!("The {id}"),
        labels: [].into(),
        required: true,
        kind,
        options: Translations::default(),
    };
    let bounds = TextBounds::default();
    let first = CustomActivity {
        name: "Which ticket?".into(),
        controls: vec![
            control("note", ControlKind::Text(bounds)),
            control("pin", ControlKind::Secret(bounds)),
        ],
        script: "fn post_load(run) {}".into(),
        command: Some(FakeExtensions::COMMAND.parse().unwrap()),
        ..CustomActivity::default()
    };
    let mut policy = only(&[HelpdeskTask::UnlockAccount]);
    policy.workflows[0].first = Some(Box::new(first));
    policy
}

const TICKET: [(&str, &str); 2] = [("own-note", "INC-4711"), ("own-pin", "Pin-Planted")];

const ALL: [HelpdeskTask; 7] = [
    HelpdeskTask::UnlockAccount,
    HelpdeskTask::ResetPassword,
    HelpdeskTask::EnableAccount,
    HelpdeskTask::ForceChange,
    HelpdeskTask::UnlockProfile,
    HelpdeskTask::EnforceUpdate,
    HelpdeskTask::AssignPasscode,
];

const FILLED: [(&str, &str); 3] = [("how", "made"), ("length", "10"), ("hours", "1")];

/// The fields of the form for a workflow.
fn form(world: &World, once: &str) -> Vec<(&'static str, String)> {
    let mut fields = named(world, "alice", once);
    fields.push(("workflow", ID.to_string()));
    fields
}

fn shut_out(world: &World) {
    world.directory.edit("alice", |user| {
        (user.record.status.locked, user.record.status.disabled) = (true, true);
    });
    world.directory.changes.lock().unwrap().clear();
}

/// How each run of a workflow ended.
fn ends(world: &World) -> Vec<TicketResult> {
    let state = world.consensus.state();
    let runs = state.tickets().filter(|ticket| ticket.kind == TicketKind::HelpdeskWorkflow);
    let ended = runs.map(|ticket| match &ticket.state {
        TicketState::Closed { result, .. } => Some(result.clone()),
        TicketState::Open => None,
    });
    ended.map(Option::unwrap).collect()
}

#[tokio::test]
async fn one_form_does_all_tasks_in_their_order_and_once() {
    let world = World::new();
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    configure(&world, only(&ALL));
    lock_out(&world, "alice").await;
    shut_out(&world);
    let mut browser = hilda(&world).await;
    let page = find(&mut browser, "alice").await;
    assert!(page.html.contains("Back to work") && page.html.contains("After a long time away."));
    assert!(!page.html.contains("/helpdesk/reset"), "no task by itself: {}", page.html);
    let page = act(&mut browser, FORM, &form(&world, ""), &[]).await;
    assert_eq!((page.status, page.heading()), (StatusCode::OK, "Back to work"), "{}", page.html);
    for field in ["how", "new", "confirm", "length", "hours"] {
        assert!(page.html.contains(&format!("name=\"{field}\"")), "{field}: {}", page.html);
    }
    let once = page.hidden("once").unwrap();
    browser.node = world.node("n2");
    let page = act(&mut browser, RUN, &form(&world, &once), &FILLED).await;
    assert_eq!(page.status, StatusCode::OK, "{}", page.html);
    let expected = [
        "The workflow is done",
        "The account is unlocked.",
        "The new password is set.",
        "The account is enabled.",
        "There was nothing to do.",
        "Self-service is unlocked.",
        "The user must choose new security questions",
        "Assigned, valid until",
    ];
    let positions: Vec<_> = expected
        .iter()
        .map(|expected| page.html.find(expected).unwrap_or_else(|| panic!("{expected}")))
        .collect();
    assert!(positions.is_sorted(), "{positions:?}: {}", page.html);
    let shown: Vec<_> = page.html.split("<code class=\"passcode\">").skip(1).collect();
    let password = world.directory.user("alice").password;
    assert!(shown.len() == 2 && shown[0].starts_with(&password), "{}", page.html);
    let changes = ["unlock", "reset password", "enable", "write profile"];
    assert_eq!(*world.directory.changes.lock().unwrap(), changes);
    assert_eq!(ends(&world), [TicketResult::Done]);

    let again = act(&mut browser, RUN, &form(&world, &once), &FILLED).await;
    assert_eq!(again.status, StatusCode::CONFLICT, "{}", again.html);
    let state = world.consensus.state();
    let passcodes =
        state.audit().filter(|record| matches!(record.event, AuditEvent::PasscodeAssigned { .. }));
    assert_eq!(passcodes.count(), 1);
    assert_eq!(world.directory.changes.lock().unwrap().len(), changes.len());
    assert_eq!(world.directory.user("alice").password, password);
    let whole: Vec<_> = form(&world, "").into_iter().filter(|(name, _)| *name != "once").collect();
    assert_eq!(act(&mut browser, RUN, &whole, &FILLED).await.status, StatusCode::BAD_REQUEST);
}

#[tokio::test]
async fn workflow_stops_at_the_first_failed_task() {
    let world = World::new();
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    let tasks = [HelpdeskTask::UnlockProfile, HelpdeskTask::ResetPassword, HelpdeskTask::EnableAccount];
    configure(&world, only(&tasks));
    lock_out(&world, "alice").await;
    shut_out(&world);
    let mut browser = hilda(&world).await;
    let new = |new: &'static str| [("how", "typed"), ("new", new), ("confirm", new)];
    let page = act(&mut browser, RUN, &form(&world, "1"), &new("short")).await;
    assert_eq!((page.status, page.heading()), (StatusCode::UNPROCESSABLE_ENTITY, "Back to work"));
    assert!(page.html.contains("Use at least 10 characters."), "{}", page.html);
    assert!(world.directory.changes.lock().unwrap().is_empty(), "nothing is begun with a form to be mended");

    world.directory.set_controller(Controller::Remembers);
    let page = act(&mut browser, RUN, &form(&world, "1"), &new("Correct-Horse-7")).await;
    assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY);
    for expected in
        ["The workflow stopped.", "Self-service is unlocked.", "used before", "Not started.", "PQ-"]
    {
        assert!(page.html.contains(expected), "{expected}: {}", page.html);
    }
    assert!(world.directory.changes.lock().unwrap().is_empty());
    assert!(world.directory.user("alice").record.status.disabled);
    assert_matches!(ends(&world)[..], [TicketResult::Failed { .. }]);
}

#[tokio::test]
async fn initial_form_reaches_script_command_and_audit() {
    let world = World::new();
    configure(&world, asking_first());
    shut_out(&world);
    world.extensions.answer(|expected| {
        let show = (expected.phase == ScriptPhase::PreLoad).then(|| "Ask for it.".to_owned());
        Ok(ScriptOutput { show: show.into_iter().collect(), ..ScriptOutput::default() })
    });
    let mut browser = hilda(&world).await;
    let page = act(&mut browser, FORM, &form(&world, ""), &[]).await;
    for text in ["<legend>Which ticket?</legend>", "Ask for it.", "name=\"own-note\"", "name=\"own-pin\""] {
        assert!(page.html.contains(text), "{text}: {}", page.html);
    }
    let page = act(&mut browser, RUN, &form(&world, "1"), &TICKET[..1]).await;
    assert_eq!((page.status, page.heading()), (StatusCode::UNPROCESSABLE_ENTITY, "Back to work"));
    assert!(page.html.contains("The pin: Fill in this field."), "{}", page.html);
    assert!(page.html.contains("value=\"INC-4711\""), "{}", page.html);
    assert_eq!(ends(&world), []);

    world.extensions.take_inputs();
    let page = act(&mut browser, RUN, &form(&world, "1"), &TICKET).await;
    assert!(page.html.contains("The account is unlocked."), "{}", page.html);
    let expected = world.extensions.take_inputs();
    let (command, scripts) = expected.split_last().unwrap();
    assert!(command.contains("Pin-Planted") && command.contains("INC-4711"), "{command}");
    assert_eq!(scripts.len(), 3, "{scripts:?}");
    for expected in scripts {
        assert!(
            !expected.contains("Pin-Planted") && expected.contains(r#""operator":"EXAMPLE\\hilda""#),
            "{expected}"
        );
    }
    assert_eq!(ends(&world), [TicketResult::Done]);
    let state = world.consensus.state();
    let details = state.audit().filter_map(|record| record.detail.as_ref());
    let notes = details.map(|detail| world.vault.open(KeyPurpose::AuditDetail, &[], detail).unwrap());
    let notes: Vec<_> = notes.map(|note| split_detail(&note).0).collect();
    assert!(notes.iter().any(|note| note.ends_with("Back to work; INC-4711")), "{notes:?}");
    assert!(!notes.iter().any(|note| note.contains("Pin-Planted")), "{notes:?}");
}

#[tokio::test]
async fn failed_initial_activity_prevents_all_tasks() {
    let refuses = Ok(ScriptOutput { refuse: Some("Not <yours>.".into()), ..ScriptOutput::default() });
    let silent = Err(ExtensionError::Unknown("secret detail".into()));
    let refused = TicketResult::Failed { code: "PQ-FORBIDDEN".into() };
    for (at, result, ended) in [
        (ScriptPhase::PostLoad, refuses.clone(), None),
        (ScriptPhase::Executing, refuses, Some(refused)),
        (ScriptPhase::Executing, silent, Some(TicketResult::Unknown)),
    ] {
        let world = World::new();
        configure(&world, asking_first());
        shut_out(&world);
        let (status, text) = match result {
            Ok(_) => (StatusCode::UNPROCESSABLE_ENTITY, "Not &#60;yours&#62;."),
            Err(_) => (StatusCode::GATEWAY_TIMEOUT, "No action was started."),
        };
        world.extensions.answer(move |expected| {
            if expected.phase == at { result.clone() } else { Ok(ScriptOutput::default()) }
        });
        let mut browser = hilda(&world).await;
        let page = act(&mut browser, RUN, &form(&world, "1"), &TICKET).await;
        assert_eq!(page.status, status, "{}", page.html);
        assert!(page.html.contains(text) && !page.html.contains("secret detail"), "{}", page.html);
        assert!(world.directory.changes.lock().unwrap().is_empty());
        assert_eq!(ends(&world), Vec::from_iter(ended));
    }
}

#[tokio::test]
async fn workflow_permissions_do_not_extend_beyond_it() {
    let world = World::new();
    let tasks = [HelpdeskTask::UnlockProfile, HelpdeskTask::ResetPassword];
    configure(&world, only(&tasks));
    let mut browser = hilda(&world).await;
    let reset = act(&mut browser, "/helpdesk/reset", &named(&world, "alice", "1"), &FILLED).await;
    assert_eq!(reset.status, StatusCode::FORBIDDEN, "by itself it may not be done");
    let mut staff = named(&world, "root", "2");
    staff.push(("workflow", ID.to_string()));
    for path in [FORM, RUN] {
        let page = act(&mut browser, path, &staff, &FILLED).await;
        assert_eq!(page.status, StatusCode::FORBIDDEN, "{path}: {}", page.html);
    }
    assert!(!find(&mut browser, "root").await.html.contains("Back to work"));

    let off = HelpdeskWorkflow { enabled: false, ..workflow(&tasks) };
    let off = HelpdeskPolicy { workflows: vec![off], ..all() };
    let unverified = HelpdeskPolicy { verification: Some(VERIFIED), ..only(&tasks) };
    for helpdesk in [all(), off, unverified] {
        configure(&world, helpdesk);
        assert!(!find(&mut browser, "alice").await.html.contains("Back to work"));
        for path in [FORM, RUN] {
            let page = act(&mut browser, path, &form(&world, "3"), &FILLED).await;
            assert_eq!(page.status, StatusCode::FORBIDDEN, "{path}: {}", page.html);
        }
    }
    assert!(world.directory.changes.lock().unwrap().is_empty());
}

#[tokio::test]
async fn administrators_write_workflows_in_the_policys_form() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let path = format!("/admin/policies/{}", policy().id);
    let kept = || world.consensus.state().config().unwrap().policies[0].helpdesk.workflows.clone();
    let mut fields = fields_of(&browser.get(&path).await);
    let at = |name: &str| format!("helpdesk.workflows[0].{name}");
    set(&mut fields, &at("name"), "Back to work");
    set(&mut fields, &at("names.de"), "Wieder da");
    set(&mut fields, &at("description"), "After a long time away.");
    for (wrong, expected) in [
        ("Force change at next logon\r\nReset password", "after Reset password"),
        ("Reset password\r\nreset password", "is listed twice"),
        ("Reset the password", "is not one of these actions"),
        ("", "name at least one action"),
    ] {
        set(&mut fields, &at("tasks"), wrong);
        let page = send(&mut browser, &path, &fields).await;
        assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY, "{wrong}");
        assert!(page.html.contains(expected), "{expected}: {}", page.html);
        assert!(page.html.contains("id=\"f-helpdesk-workflows-0--tasks-problem\""), "{}", page.html);
    }
    set(&mut fields, &at("tasks"), "reset password\r\nEnable account\r\n");
    assert_eq!(send(&mut browser, &path, &fields).await.status, StatusCode::SEE_OTHER);
    let [written] = <[_; 1]>::try_from(kept()).unwrap();
    let tasks = [HelpdeskTask::ResetPassword, HelpdeskTask::EnableAccount];
    assert_eq!(written, HelpdeskWorkflow { id: written.id, ..workflow(&tasks) });

    let mut fields = fields_of(&browser.get(&path).await);
    set(&mut fields, &at("first"), "on");
    assert_eq!(send(&mut browser, &path, &fields).await.status, StatusCode::SEE_OTHER);
    let mut fields = fields_of(&browser.get(&path).await);
    set(&mut fields, &at("first.field.0.label"), "Ticket");
    set(&mut fields, &at("first.field.0.id"), "note");
    set(&mut fields, &at("first.script"), FakeExtensions::SLIP);
    let page = send(&mut browser, &path, &fields).await;
    assert!(page.html.contains("id=\"f-helpdesk-workflows-0--first-script-problem\""), "{}", page.html);
    set(&mut fields, &at("first.script"), "");
    assert_eq!(send(&mut browser, &path, &fields).await.status, StatusCode::SEE_OTHER);
    let first = kept()[0].first.clone().unwrap();
    assert_eq!((first.name.as_str(), first.controls[0].id.as_str()), ("Back to work", "note"));

    let found = browser.get("/admin/search?q=offered+to+operators").await;
    assert!(
        found.html.contains(&format!("href=\"{path}#f-helpdesk-workflows-0--enabled\"")),
        "{}",
        found.html
    );
    let mut fields = fields_of(&browser.get(&path).await);
    set(&mut fields, &at("name"), "");
    set(&mut fields, &at("tasks"), "");
    let fields: Vec<_> = fields.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
    assert_eq!(save(&mut browser, &path, &fields).await.status, StatusCode::SEE_OTHER);
    assert_eq!(kept(), []);
}
