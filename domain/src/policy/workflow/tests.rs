//! Which lists of activities are valid.

use super::*;
use crate::types::language::Language;
use crate::types::time::Span;
use uuid::Uuid;

fn defaults() -> Vec<Workflow> {
    Workflow::defaults(|| WorkflowId(Uuid::nil()))
}

fn problems(activities: Vec<Activity>) -> Vec<WorkflowConfigError> {
    Workflow { activities, ..defaults().remove(0) }.problems()
}

fn questions(selection: QuestionSelection) -> Activity {
    Activity::AuthenticateWithQuestions(QuestionAuthentication::with_selection(selection))
}

#[test]
fn the_default_workflows_keep_their_released_names() {
    let names: Vec<_> = defaults().into_iter().map(|workflow| workflow.name).collect();
    assert_eq!(
        names,
        [
            "Forgot My Password",
            "Unlock My Account",
            "Manage My Passwords",
            "Register",
            "Manage My Profile",
            "I Have a Passcode",
            "My Notifications"
        ]
    );
}

#[test]
fn the_default_workflows_are_valid() {
    for workflow in defaults() {
        assert_eq!(workflow.problems(), Vec::new(), "{}", workflow.name);
    }
}

#[test]
fn an_action_without_authentication_is_refused() {
    let reset = || {
        Activity::ResetPassword(ResetPassword {
            unlock: true,
            must_change: false,
            offline: false,
            hooks: None,
        })
    };
    let agreement = |text: &str| Activity::AcceptAgreement(AcceptAgreement::new(text));
    assert_eq!(problems(vec![reset()]), [WorkflowConfigError::ActsUnauthenticated(1)]);
    assert_eq!(
        problems(vec![agreement("Read this."), reset()]),
        [WorkflowConfigError::ActsUnauthenticated(2)]
    );
    for nothing in [QuestionSelection::Random(0), QuestionSelection::These(Vec::new())] {
        let problems = problems(vec![questions(nothing)]);
        assert_eq!(problems, [WorkflowConfigError::AsksNothing(1), WorkflowConfigError::NoAction]);
    }
    let empty = problems(vec![agreement(" "), questions(QuestionSelection::All), reset()]);
    assert_eq!(empty, [WorkflowConfigError::AgreementLength(1)]);
}

#[test]
fn an_administrators_own_step_is_for_who_is_proved_and_proves_nothing() {
    let own =
        || Activity::Custom(Box::new(CustomActivity { name: "Badge".into(), ..CustomActivity::default() }));
    let unlock = || Activity::UnlockAccount(UnlockAccount::default());
    let before = problems(vec![own(), questions(QuestionSelection::All), unlock()]);
    assert_eq!(before, [WorkflowConfigError::ActsUnauthenticated(1)]);
    let alone = problems(vec![own(), unlock()]);
    assert_eq!(
        alone,
        [WorkflowConfigError::ActsUnauthenticated(1), WorkflowConfigError::ActsUnauthenticated(2)]
    );
    assert_eq!(problems(vec![questions(QuestionSelection::All), own()]), []);
    let unnamed = problems(vec![questions(QuestionSelection::All), Activity::Custom(Box::default())]);
    assert_eq!(unnamed, [WorkflowConfigError::Custom(2, CustomActivityError::Name)]);
}

fn script_hooks(script: &str) -> Option<Box<ActivityHooks>> {
    Some(Box::new(ActivityHooks { script: script.to_owned(), ..ActivityHooks::default() }))
}

#[test]
fn hooks_are_limited_to_actions_after_authentication() {
    let unlock = |hooks| Activity::UnlockAccount(UnlockAccount { hooks });
    let asks = || questions(QuestionSelection::All);
    assert_eq!(problems(vec![asks(), unlock(script_hooks("fn pre_load(run) {}"))]), []);
    let before = problems(vec![unlock(script_hooks("fn pre_load(run) {}")), asks()]);
    assert_eq!(before, [WorkflowConfigError::ActsUnauthenticated(1)]);
    let command = Some("ask".parse().unwrap());
    let alone = Some(Box::new(ActivityHooks { command, ..ActivityHooks::default() }));
    assert_eq!(problems(vec![asks(), unlock(alone)]), []);
    for wrong in ["", " \n", &"x".repeat(CustomActivity::MAX_SCRIPT_LEN + 1)] {
        assert_eq!(
            problems(vec![asks(), unlock(script_hooks(wrong))]),
            [WorkflowConfigError::InvalidHooks(2)]
        );
    }

    let captcha = Activity::Captcha(Captcha::default());
    let agreement = Activity::AcceptAgreement(AcceptAgreement::new("Read this."));
    let address = Activity::RegisterPrivateAddress(RegisterPrivateAddress::default());
    let others = [captcha, agreement, address, Activity::Custom(Box::default())];
    for mut activity in defaults().into_iter().flat_map(|all| all.activities).chain(others) {
        let acts = activity.makes_change();
        assert_eq!(activity.hooks_mut().is_some(), acts, "{activity:?}");
        let Some(slot) = activity.hooks_mut() else { continue };
        *slot = script_hooks("fn pre_load(run) {}");
        assert_eq!(activity.hooks(), script_hooks("fn pre_load(run) {}").as_deref());
        let json = serde_json::to_string(&activity).unwrap();
        assert_eq!(serde_json::from_str::<Activity>(&json).unwrap(), activity);
    }
    let early = r#"{"AuthenticateWithPassword": {"around": {"script": "fn pre_load(run) {}"}}}"#;
    assert!(serde_json::from_str::<Activity>(early).is_err());
}

#[test]
fn changing_a_password_needs_the_old_one() {
    let change = Activity::ChangePassword(ChangePassword::default());
    assert_eq!(
        problems(vec![questions(QuestionSelection::All), change]),
        [WorkflowConfigError::NeedsPassword(2)]
    );
}

#[test]
fn a_way_back_stands_before_what_may_fail() {
    let back = Activity::RestartOnError(RestartOnError {});
    let unlock = Activity::UnlockAccount(UnlockAccount::default());
    let asks = questions(QuestionSelection::All);
    assert_eq!(problems(vec![asks.clone(), back.clone(), unlock.clone()]), []);
    assert_eq!(problems(vec![asks, unlock, back]), [WorkflowConfigError::RestartsNothing(3)]);
}

fn captcha(difficulty: u8, pause: Span) -> Activity {
    Activity::Captcha(Captcha { difficulty, pause })
}

fn email_code(digits: u8, lifetime: Span) -> AuthenticationMethod {
    AuthenticationMethod::MailCode(EmailCodeAuthentication {
        digits,
        life: lifetime,
        to: CodeAddress::Directory,
    })
}

#[test]
fn settings_out_of_their_bounds_are_refused_where_they_stand() {
    let unlock = || Activity::UnlockAccount(UnlockAccount::default());
    let asks = || questions(QuestionSelection::All);
    for (difficulty, pause, right) in [
        (8, Span(0), true),
        (22, Span::minutes(1), true),
        (7, Span(0), false),
        (23, Span(0), false),
        (16, Span(60_001), false),
    ] {
        let expected = if right { vec![] } else { vec![WorkflowConfigError::CaptchaBounds(1)] };
        assert_eq!(problems(vec![captcha(difficulty, pause), asks(), unlock()]), expected);
    }
    let minutes = Span::minutes;
    for (digits, lifetime, right) in
        [(6, minutes(1), true), (10, minutes(30), true), (5, minutes(9), false), (6, minutes(31), false)]
    {
        let expected = if right { vec![] } else { vec![WorkflowConfigError::MailCodeBounds(1)] };
        assert_eq!(problems(vec![email_code(digits, lifetime).to_activity(), unlock()]), expected);
    }
    let nothing = Activity::SubscribeToNotifications(SubscribeToNotifications::new([]));
    assert_eq!(problems(vec![asks(), nothing]), [WorkflowConfigError::NothingToTurnOff(2)]);
}

#[test]
fn methods_are_a_choice_among_different_ones_each_valid_and_prove_no_password() {
    let password = AuthenticationMethod::Password(PasswordAuthentication {});
    let asks = |selection| AuthenticationMethod::Questions(QuestionAuthentication::with_selection(selection));
    let of = |offered: &[&AuthenticationMethod], then: Activity| {
        let offered = offered.iter().map(|method| (*method).clone()).collect();
        problems(vec![Activity::AuthenticationMethods(AuthenticationMethods::any_of(offered)), then])
    };
    let unlock = || Activity::UnlockAccount(UnlockAccount::default());
    let all = asks(QuestionSelection::All);
    let none = asks(QuestionSelection::Random(0));
    let code = email_code(6, Span::minutes(5));
    assert_eq!(of(&[&all, &password, &code], unlock()), []);
    for too_few in [&[][..], &[&password], &[&all, &all]] {
        assert_eq!(of(too_few, unlock()), [WorkflowConfigError::NoChoice(1)]);
    }
    assert_eq!(of(&[&password, &none], unlock()), [WorkflowConfigError::AsksNothing(1)]);
    let short = email_code(4, Span::minutes(5));
    assert_eq!(of(&[&password, &short], unlock()), [WorkflowConfigError::MailCodeBounds(1)]);
    let change = Activity::ChangePassword(ChangePassword::default());
    assert_eq!(of(&[&password, &code], change), [WorkflowConfigError::NeedsPassword(2)]);
}

#[test]
fn the_compact_form_has_no_byte_of_what_came_later() {
    let bytes =
        |workflow: &Workflow| bincode::serde::encode_to_vec(workflow, bincode::config::standard()).unwrap();
    let plain =
        Workflow { activities: vec![Activity::EditProfile(EditProfile::default())], ..defaults().remove(0) };
    let later = Workflow {
        hidden: true,
        notices: Some(NoticeRecipients::default()),
        names: [(Language::german(), "Los")].into(),
        descriptions: [(Language::german(), "Los")].into(),
        activities: vec![Activity::EditProfile(EditProfile {
            only_when_out_of_date: true,
            hooks: script_hooks("fn pre_load(run) {}"),
        })],
        ..plain.clone()
    };
    assert_eq!(bytes(&plain), bytes(&later));
}

#[test]
fn a_code_to_the_address_of_the_directory_is_written_as_before() {
    let defaults = EmailCodeAuthentication::default();
    assert_eq!(serde_json::to_string(&defaults).unwrap(), r#"{"digits":6,"life":600000}"#);
    let private = EmailCodeAuthentication { to: CodeAddress::PrivateOrDirectory, ..defaults };
    let bytes = |code: &EmailCodeAuthentication| {
        bincode::serde::encode_to_vec(code, bincode::config::standard()).unwrap()
    };
    assert_eq!(bytes(&private), bytes(&defaults));
    let document = serde_json::to_string(&private).unwrap();
    assert_eq!(serde_json::from_str::<EmailCodeAuthentication>(&document).unwrap(), private);
}

#[test]
fn a_custom_activity_in_one_language_is_written_as_before() {
    let written = concat!(
        r#"{"name":"Badge","instruction":"Look.","controls":[{"id":"colour","label":"Colour","required":true,"#,
        r#""kind":{"Choice":["Red","Green"]}}],"reads":[],"script":""}"#
    );
    let read: CustomActivity = serde_json::from_str(written).unwrap();
    assert_eq!(serde_json::to_string(&read).unwrap(), written);
    let bytes =
        |own: &CustomActivity| bincode::serde::encode_to_vec(own, bincode::config::standard()).unwrap();
    let mut later = read.clone();
    later.names = [(Language::german(), "Ausweis")].into();
    later.instructions = [(Language::german(), "Schauen Sie.")].into();
    later.controls[0].labels = [(Language::german(), "Farbe")].into();
    later.controls[0].options.0.insert(Language::german(), vec!["Rot".into(), "Grün".into()]);
    assert_eq!(bytes(&later), bytes(&read));
    let document = serde_json::to_string(&later).unwrap();
    assert_eq!(serde_json::from_str::<CustomActivity>(&document).unwrap(), later);
}
