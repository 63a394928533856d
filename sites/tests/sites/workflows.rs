//! Workflows beyond the default ones: several actions, agreements, restarts, selected questions, passcodes.

#![expect(clippy::unwrap_used, reason = "what a test reads must be there")]

use crate::browser::{ANSWERS, Browser, Page, STEP, register, start};
use crate::fakes::{Controller, World, policy};
use crate::staff::sign_in;
use http::StatusCode;
use passquorum_domain::config::ConfigChange;
use passquorum_domain::policy::workflow::*;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::state::ticket::{TicketKind, TicketResult, TicketState};
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::{QuestionId, Revision, WorkflowId};
use passquorum_domain::types::time::Span;
use std::collections::BTreeSet;
use uuid::Uuid;

const NEW: [(&str, &str); 2] = [("new", "Correct-Horse-7"), ("confirm", "Correct-Horse-7")];

fn question_authentication(selection: QuestionSelection) -> QuestionAuthentication {
    QuestionAuthentication::with_selection(selection)
}

fn questions(settings: QuestionAuthentication) -> Activity {
    Activity::AuthenticateWithQuestions(settings)
}

fn reset() -> Activity {
    Activity::ResetPassword(ResetPassword { unlock: true, must_change: false, offline: false, hooks: None })
}

fn enable() -> Activity {
    Activity::EnableAccount(EnableAccount::default())
}

fn done(world: &World) -> Vec<TicketKind> {
    let state = world.consensus.state();
    let is_done =
        |state: &TicketState| matches!(state, TicketState::Closed { result: TicketResult::Done, .. });
    let mut kinds: Vec<_> =
        state.tickets().filter(|ticket| is_done(&ticket.state)).map(|ticket| ticket.kind).collect();
    kinds.sort_unstable();
    kinds
}

async fn begin(world: &World) -> (Browser, Page) {
    let mut browser = Browser::new(world.node("n1"));
    let page = start(&mut browser, "forgot-password", "alice").await;
    (browser, page)
}

#[tokio::test]
async fn a_workflow_does_one_thing_after_the_other_each_under_a_ticket_of_its_own() {
    let agreement = Activity::AcceptAgreement(AcceptAgreement::new("First <rule>.\r\n\r\nSecond rule."));
    let world = World::with_steps(vec![
        agreement,
        questions(question_authentication(QuestionSelection::All)),
        reset(),
        enable(),
    ]);
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    world.directory.edit("alice", |user| user.record.status.disabled = true);
    let (mut browser, page) = begin(&world).await;
    assert_eq!(page.heading(), "Please read and accept");
    assert!(page.html.contains("<p>First &#60;rule&#62;.</p>\n<p>Second rule.</p>"), "{}", page.html);
    let page = browser.post(STEP, &[]).await;
    assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert!(page.html.contains("id=\"accept-wrong\""), "{}", page.html);
    let page = browser.post(STEP, &[("accept", "on")]).await;
    assert_eq!(page.heading(), "Answer your security questions");
    browser.post(STEP, &ANSWERS).await;
    let mut replay = browser.clone();
    let page = browser.post(STEP, &NEW).await;
    assert_eq!(page.heading(), "Enable your account");
    let user = world.directory.user("alice");
    assert!(user.password == "Correct-Horse-7" && user.record.status.disabled, "one after the other");
    let again = replay.post(STEP, &[("new", "Evil-Horse-9"), ("confirm", "Evil-Horse-9")]).await;
    assert_eq!(again.status, StatusCode::CONFLICT, "the ticket of the first is used up");
    let page = browser.post(STEP, &[]).await;
    assert_eq!(page.heading(), "Your password has been changed");
    let user = world.directory.user("alice");
    assert!(user.password == "Correct-Horse-7" && !user.record.status.disabled);
    assert_eq!(done(&world), [TicketKind::Reset, TicketKind::WriteProfile, TicketKind::Enable]);
}

#[tokio::test]
async fn a_failure_after_a_mark_leads_back_to_the_first_step() {
    let back = Activity::RestartOnError(RestartOnError {});
    let world =
        World::with_steps(vec![back, questions(question_authentication(QuestionSelection::All)), reset()]);
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    let (mut browser, page) = begin(&world).await;
    assert_eq!(page.heading(), "Answer your security questions", "the mark itself has no page");
    browser.post(STEP, &ANSWERS).await;
    world.directory.set_controller(Controller::Forbids);
    let page = browser.post(STEP, &NEW).await;
    assert_ne!(page.status, StatusCode::OK);
    let page = browser.get(STEP).await;
    assert_eq!(page.heading(), "Answer your security questions");
    browser.post(STEP, &ANSWERS).await;
    let page = browser.post(STEP, &NEW).await;
    assert_eq!(page.heading(), "Your password has been changed");
}

#[tokio::test]
async fn a_domain_that_cannot_be_reached_is_no_reason_to_begin_again() {
    let back = Activity::RestartOnError(RestartOnError {});
    let world =
        World::with_steps(vec![questions(question_authentication(QuestionSelection::All)), back, enable()]);
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    let (mut browser, _) = begin(&world).await;
    browser.post(STEP, &ANSWERS).await;
    world.directory.set_controller(Controller::Down);
    assert_ne!(browser.post(STEP, &[]).await.status, StatusCode::OK);
    world.directory.set_controller(Controller::Up);
    assert_eq!(browser.get(STEP).await.heading(), "Enable your account");
}

#[tokio::test]
async fn a_running_task_keeps_the_steps_it_began_with_by_their_revision() {
    let world = World::with_steps(vec![
        questions(question_authentication(QuestionSelection::All)),
        reset(),
        enable(),
    ]);
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    let (mut browser, _) = begin(&world).await;
    let mut changed = policy();
    changed.workflows.clear();
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(changed)));
    browser.post(STEP, &ANSWERS).await;
    assert_eq!(browser.post(STEP, &NEW).await.heading(), "Enable your account");
    let general = world.consensus.state().config().unwrap().general.clone();
    for number in 0..100 {
        let organisation = format!("Example {number}");
        let general = passquorum_domain::config::GeneralSettings { organisation, ..general.clone() };
        world.consensus.configure(ConfigChange::SetGeneral(general));
    }
    let page = browser.post(STEP, &[]).await;
    assert_eq!(page.status, StatusCode::GONE, "so many edits later its revision is not kept any more");
    assert!(page.html.contains("An administrator changed the settings"), "{}", page.html);
}

#[tokio::test]
async fn running_task_survives_a_feature_level_increase() {
    let world = World::at_level(crate::fakes::config(), FeatureLevel::FLOOR);
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    let (mut browser, _) = begin(&world).await;
    world.raise_to(FeatureLevel::CURRENT);
    browser.post(STEP, &ANSWERS).await;
    assert_eq!(browser.post(STEP, &NEW).await.heading(), "Your password has been changed");
}

const TOWN: QuestionId = QuestionId(Uuid::from_u128(1));
const PET: QuestionId = QuestionId(Uuid::from_u128(4));

#[tokio::test]
async fn selected_questions_are_required_of_every_user() {
    let ask = |ids: &[QuestionId]| {
        let settings = QuestionAuthentication {
            name_wrong: true,
            ..question_authentication(QuestionSelection::These(ids.to_vec()))
        };
        World::with_steps(vec![questions(settings), reset()])
    };
    let world = ask(&[TOWN]);
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    let (mut browser, known) = begin(&world).await;
    let mut outsider = Browser::new(world.node("n1"));
    let unknown = start(&mut outsider, "forgot-password", "nobody").await;
    let prompts =
        |page: &Page| (page.html.matches("name=\"answer-").count(), page.html.contains("Which town"));
    assert_eq!((prompts(&known), prompts(&unknown)), ((1, true), (1, true)));
    for visitor in [&mut browser, &mut outsider] {
        let page = visitor.post(STEP, &[("answer-0", "Somewhere")]).await;
        assert!(
            page.html.contains("id=\"answer-0-wrong\"") && page.html.contains("You have 4 attempts left.")
        );
    }
    assert_eq!(browser.post(STEP, &ANSWERS[..1]).await.heading(), "Choose a new password");

    // If the user has not registered one of the questions, no answer passes.
    let world = ask(&[TOWN, PET]);
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    let (mut browser, page) = begin(&world).await;
    assert_eq!(prompts(&page), (2, true));
    let page = browser.post(STEP, &[ANSWERS[0], ("answer-1", "Biscuit")]).await;
    assert!(page.html.contains("id=\"answer-0-wrong\"") && page.html.contains("id=\"answer-1-wrong\""));
}

#[tokio::test]
async fn random_questions_respect_configured_kinds_and_minimum() {
    let only = |category, count, too_few| {
        let settings = QuestionAuthentication {
            from: [category].into(),
            too_few,
            ..question_authentication(QuestionSelection::Random(count))
        };
        World::with_steps(vec![questions(settings), reset()])
    };
    let world = only(QuestionCategory::Own, 1, TooFewQuestions::Refuse);
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    let (mut browser, page) = begin(&world).await;
    assert!(
        page.html.contains("Where was the secret den?") && !page.html.contains("Which town"),
        "{}",
        page.html
    );
    assert_eq!(browser.post(STEP, &[("answer-0", ANSWERS[3].1)]).await.heading(), "Choose a new password");

    for (too_few, passes) in [(TooFewQuestions::AskAll, true), (TooFewQuestions::Refuse, false)] {
        let world = only(QuestionCategory::Mandatory, 3, too_few);
        register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
        let (mut browser, page) = begin(&world).await;
        assert_eq!(page.html.matches("name=\"answer-").count(), 2, "the policy has no more");
        let page = browser.post(STEP, &ANSWERS[..2]).await;
        assert_eq!(page.heading() == "Choose a new password", passes, "{too_few:?}");
    }
}

fn with_passcodes(world: &World) {
    let mut policy = policy();
    let mut id = 900;
    policy.workflows = Workflow::defaults(|| {
        id += 1;
        WorkflowId(Uuid::from_u128(id))
    });
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(policy)));
}

/// Gives alice a passcode through the helpdesk.
pub(crate) async fn assign(helpdesk: &mut Browser, hours: &str) -> (Page, String) {
    let page = helpdesk.submit("/helpdesk/find", &[("name", "alice")]).await;
    let guid = page.hidden("guid").unwrap();
    let fields = [("name", "EXAMPLE\\alice"), ("guid", guid.as_str()), ("length", "10"), ("hours", hours)];
    let page = helpdesk.submit("/helpdesk/passcode", &fields).await;
    let shown = page.html.split_once("<code class=\"passcode\">").map_or("", |(_, rest)| rest);
    let passcode = shown.split('<').next().unwrap().to_owned();
    (page, passcode)
}

/// The helpdesk's operator, signed in.
pub(crate) async fn helpdesk_browser(world: &World) -> Browser {
    let mut helpdesk = Browser::new(world.node("n1"));
    sign_in(&mut helpdesk, "helpdesk", "hilda", "Hilda-0ld-Secret").await;
    helpdesk.get("/helpdesk/").await;
    helpdesk
}

#[tokio::test]
async fn a_passcode_of_the_helpdesk_lets_its_owner_choose_new_questions_once() {
    let world = World::new();
    let mut helpdesk = helpdesk_browser(&world).await;
    let page = helpdesk.submit("/helpdesk/find", &[("name", "alice")]).await;
    assert!(!page.html.contains("/helpdesk/passcode"), "no task takes one yet");
    with_passcodes(&world);
    let (page, first) = assign(&mut helpdesk, "24").await;
    assert_eq!((page.status, first.len()), (StatusCode::OK, 11), "{}", page.html);
    let (_, passcode) = assign(&mut helpdesk, "24").await;
    assert_ne!(first, passcode);
    let page = helpdesk.submit("/helpdesk/find", &[("name", "alice")]).await;
    assert!(
        page.html.contains("Assigned, valid until") && !page.html.contains(&passcode),
        "it is shown once"
    );

    let mut browser = Browser::new(world.node("n1"));
    let page = start(&mut browser, "use-passcode", "alice").await;
    assert_eq!(page.heading(), "Enter your temporary access code");
    let page = browser.post(STEP, &[("passcode", "what?")]).await;
    assert!(page.html.contains("access code has 8 to 32 letters and digits"), "{}", page.html);
    let page = browser.post(STEP, &[("passcode", &first)]).await;
    assert!(page.html.contains("You have 4 attempts left."), "replaced by the second: {}", page.html);
    let typed = passcode.to_lowercase().replace('-', " ");
    let mut again = browser.clone();
    let page = browser.post(STEP, &[("passcode", &typed)]).await;
    assert_eq!(page.heading(), "Choose your security questions");
    // The same form again, as if the response had been lost. It uses up nothing and counts no attempt.
    again.node = world.node("n2");
    let page = again.post(STEP, &[("passcode", &passcode)]).await;
    assert_eq!(page.heading(), "Choose your security questions", "{}", page.html);
    let mut thief = Browser::new(world.node("n1"));
    start(&mut thief, "use-passcode", "alice").await;
    for left in ["4 attempts", "3 attempts"] {
        let page = thief.post(STEP, &[("passcode", &typed)]).await;
        assert!(page.has_message("wrong-name-or-code"), "in another run: {}", page.html);
        assert!(page.html.contains(left), "a wrong one counts each time: {}", page.html);
    }
    let fields = [
        ("question-2", "00000000-0000-0000-0000-000000000003"),
        ("question-3", "Where was the secret den?"),
        ANSWERS[0],
        ANSWERS[1],
        ANSWERS[2],
        ANSWERS[3],
    ];
    let page = browser.post(STEP, &fields).await;
    assert_eq!(page.heading(), "Choose a new password", "whoever needed a passcode has forgotten theirs");
    assert_eq!(browser.post(STEP, &NEW).await.heading(), "Your password has been changed");
    assert_eq!(world.directory.user("alice").password, NEW[0].1);
    let state = world.consensus.state();
    let count_events =
        |event: fn(&AuditEvent) -> bool| state.audit().filter(|record| event(&record.event)).count();
    assert_eq!(count_events(|event| matches!(event, AuditEvent::PasscodeAssigned { .. })), 2);
    assert_eq!(count_events(|event| matches!(event, AuditEvent::PasscodeSpent)), 1);
}

#[tokio::test]
async fn a_passcode_leads_to_no_new_password_where_that_takes_more_than_answers() {
    let password = Activity::AuthenticateWithPassword(PasswordAuthentication {});
    for (proofs, title) in [
        (vec![questions(question_authentication(QuestionSelection::All))], "Choose a new password"),
        (
            vec![questions(question_authentication(QuestionSelection::All)), password],
            "Your security questions have been saved",
        ),
    ] {
        let world = World::new();
        with_passcodes(&world);
        world.set_steps(proofs.into_iter().chain([reset()]).collect());
        let (_, passcode) = assign(&mut helpdesk_browser(&world).await, "24").await;
        let mut browser = Browser::new(world.node("n1"));
        start(&mut browser, "use-passcode", "alice").await;
        browser.post(STEP, &[("passcode", &passcode)]).await;
        let own = [
            ("question-2", "00000000-0000-0000-0000-000000000003"),
            ("question-3", "Where was the secret den?"),
        ];
        let page = browser.post(STEP, &[&own[..], &ANSWERS].concat()).await;
        assert_eq!(page.heading(), title, "{}", page.html);
    }
}

#[tokio::test]
async fn passcode_is_refused_for_staff_or_without_a_workflow() {
    let world = World::new();
    let mut helpdesk = helpdesk_browser(&world).await;
    let assign = |name: &'static str, guid: String| {
        [("name", name.to_owned()), ("guid", guid), ("length", "10".to_owned()), ("hours", "1".to_owned())]
    };
    for (name, without_a_task, status) in
        [("EXAMPLE\\alice", true, StatusCode::BAD_REQUEST), ("EXAMPLE\\root", false, StatusCode::FORBIDDEN)]
    {
        if !without_a_task {
            with_passcodes(&world);
        }
        let account = name.rsplit('\\').next().unwrap();
        let guid = world.directory.user(account).record.user.guid.to_string();
        let page = helpdesk.submit("/helpdesk/find", &[("name", name)]).await;
        assert!(!page.html.contains("/helpdesk/passcode"), "{name}");
        let fields = assign(name, guid);
        let fields: Vec<_> = fields.iter().map(|(field, value)| (*field, value.as_str())).collect();
        assert_eq!(helpdesk.submit("/helpdesk/passcode", &fields).await.status, status, "{name}");
    }
    let state = world.consensus.state();
    assert!(!state.audit().any(|record| matches!(record.event, AuditEvent::PasscodeAssigned { .. })));
}

#[tokio::test]
async fn surplus_answers_look_alike_for_all_users() {
    let settings =
        QuestionAuthentication { name_wrong: true, ..question_authentication(QuestionSelection::All) };
    let world = World::with_steps(vec![questions(settings), reset()]);
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    let fields: Vec<_> = (0..50).map(|index| (format!("answer-{index}"), "Somewhere")).collect();
    let fields: Vec<_> = fields.iter().map(|(field, value)| (field.as_str(), *value)).collect();
    let mut responses = Vec::new();
    for name in ["alice", "nobody", "bob"] {
        let mut browser = Browser::new(world.node("n1"));
        start(&mut browser, "forgot-password", name).await;
        let page = browser.post(STEP, &fields).await;
        responses.push((page.status, page.html.matches("This answer is incorrect.").count()));
    }
    assert!(responses[0].1 > 0 && responses.iter().all(|one| *one == responses[0]), "{responses:?}");
}

#[tokio::test]
async fn the_last_page_tells_what_was_done_whatever_the_workflow_is_called() {
    let world = World::with_steps(vec![questions(question_authentication(QuestionSelection::All)), enable()]);
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    world.directory.edit("alice", |user| user.record.status.disabled = true);
    let (mut browser, _) = begin(&world).await;
    browser.post(STEP, &ANSWERS).await;
    let page = browser.post(STEP, &[]).await;
    assert_eq!(page.heading(), "Done", "{}", page.html);
    assert!(!page.html.contains("new password"), "{}", page.html);
}

#[tokio::test]
async fn error_after_a_change_never_claims_no_changes() {
    let world = World::with_steps(vec![
        questions(question_authentication(QuestionSelection::All)),
        reset(),
        enable(),
    ]);
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    let (mut browser, _) = begin(&world).await;
    browser.post(STEP, &ANSWERS).await;
    browser.post(STEP, &NEW).await;
    world.directory.set_controller(Controller::Down);
    let page = browser.post(STEP, &[]).await;
    assert!(page.html.contains("The steps before it remain in effect."), "{}", page.html);
    assert!(!page.html.to_lowercase().contains("nothing was changed"), "{}", page.html);
    world.consensus.set_quorum(crate::fakes::Quorum::Lost);
    let page = browser.get(STEP).await;
    assert!(page.html.contains("Your password has been changed."), "{}", page.html);
}

#[tokio::test]
async fn a_passcode_ends_with_its_time_and_guesses_lock_their_run() {
    let world = World::new();
    with_passcodes(&world);
    let mut helpdesk = helpdesk_browser(&world).await;
    for hours in ["0", "169", "x"] {
        let (page, _) = assign(&mut helpdesk, hours).await;
        assert_eq!(page.status, StatusCode::BAD_REQUEST, "{hours}");
    }
    let (_, passcode) = assign(&mut helpdesk, "1").await;
    world.clock.forward(Span::hours(1));
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "use-passcode", "alice").await;
    let page = browser.post(STEP, &[("passcode", &passcode)]).await;
    assert!(page.html.contains("You have 4 attempts left."), "{}", page.html);
    for _ in 0..4 {
        browser.post(STEP, &[("passcode", "00000-00000")]).await;
    }
    assert!(browser.post(STEP, &[("passcode", "00000-00001")]).await.is_locked());
}

#[tokio::test]
async fn restarted_run_gets_the_same_questions() {
    let world =
        World::with_steps(vec![questions(question_authentication(QuestionSelection::Random(1))), reset()]);
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    let mut prompts = BTreeSet::new();
    for _ in 0..12 {
        let (_, page) = begin(&world).await;
        let (_, question) = page.html.split_once("for=\"answer-0\"").unwrap();
        prompts.insert(question.split("</label>").next().unwrap().to_owned());
    }
    assert_eq!(prompts.len(), 1, "nobody draws until it suits: {prompts:?}");
}

#[tokio::test]
async fn a_realm_that_was_restored_gives_no_number_out_twice() {
    let world = World::new();
    let before = world.consensus.state().config().unwrap().revision;
    world.consensus.begin_epoch(1_800_000_000);
    assert_eq!(world.consensus.state().config().unwrap().revision, before);
    with_passcodes(&world);
    let first = Revision(1_800_000_000);
    assert_eq!(world.consensus.state().config().unwrap().revision, first);
    assert_eq!(world.consensus.state().revision_before(first).unwrap().config.revision, before);
    with_passcodes(&world);
    assert_eq!(world.consensus.state().config().unwrap().revision, Revision(1_800_000_001));
}
