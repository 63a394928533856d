//! The helpdesk in the replicated state: which settings are valid, and which actions a lock blocks.

use crate::commands::{START, close_ticket, command, create_realm, open_ticket, user};
use passquorum_domain::authentication::lockout::{AttemptTarget, LockoutSettings};
use passquorum_domain::config::{ConfigChange, ConnectionUse, RealmConfig};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::email::NoticeRecipients;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::helpdesk::{
    CallerCheck, CallerQuestions, CallerVerification, HelpdeskPolicy, HelpdeskTask, HelpdeskWorkflow,
    TaskOrder, TaskOrderError,
};
use passquorum_domain::policy::qa::{QaPolicy, QuestionKind, SecurityQuestion};
use passquorum_domain::policy::scope::RoleScope;
use passquorum_domain::policy::workflow::{
    Activity, QuestionAuthentication, QuestionSelection, Workflow, WorkflowKind,
};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use passquorum_domain::state::ticket::{TicketKind, TicketResult};
use passquorum_domain::types::ids::{AttemptId, ConnectionId, PolicyId, QuestionId, Revision, WorkflowId};
use passquorum_domain::types::time::Span;
use uuid::Uuid;

fn policy(helpdesk: HelpdeskPolicy) -> ManagementPolicy {
    let question = SecurityQuestion::new(QuestionId(Uuid::nil()), QuestionKind::Mandatory, "Where?");
    ManagementPolicy {
        id: PolicyId(Uuid::from_u128(7)),
        name: "Everyone".to_owned(),
        scope: Vec::new(),
        qa: QaPolicy {
            questions: vec![question],
            optional_to_register: 0,
            user_defined_to_register: 0,
            min_question_length: 10,
            min_answer_length: 3,
            reject_same_answer: true,
            reject_answer_in_question: true,
            keep_mandatory_answers: false,
        },
        lockout: LockoutSettings { threshold: 1, ..LockoutSettings::DEFAULT },
        password_rules: Vec::new(),
        workflows: Vec::new(),
        notices: NoticeRecipients::default(),
        helpdesk,
        enforcement: passquorum_domain::policy::enforcement::EnforcementRules::default(),
        methods: None,
        safeguards: Default::default(),
        first_password: Default::default(),
        email: Default::default(),
        connected_systems: Vec::new(),
    }
}

fn helpers() -> HelpdeskPolicy {
    let group = DistinguishedName::parse("CN=Desk,DC=x").unwrap();
    let groups = vec![RoleScope { connection: ConnectionId(Uuid::nil()), group }];
    HelpdeskPolicy { groups, ..HelpdeskPolicy::default() }
}

#[test]
fn compact_encoding_omits_the_helpdesk_policy() {
    let others = [
        helpers(),
        HelpdeskPolicy { tasks: HelpdeskTask::ALL.into(), ..HelpdeskPolicy::default() },
        HelpdeskPolicy { verification: Some(CallerVerification::FORM_DEFAULT), ..HelpdeskPolicy::default() },
    ];
    let compact = |policy: &ManagementPolicy| {
        bincode::serde::encode_to_vec(policy, bincode::config::standard()).unwrap()
    };
    let plain = policy(HelpdeskPolicy::default());
    assert!(!serde_json::to_string(&plain).unwrap().contains("helpdesk"));
    for helpdesk in others {
        let configured = policy(helpdesk);
        assert_eq!(compact(&configured), compact(&plain));
        let document = serde_json::to_string(&configured).unwrap();
        assert_eq!(serde_json::from_str::<ManagementPolicy>(&document).unwrap(), configured);
    }
}

#[test]
fn invalid_helpdesk_settings_are_reported_by_field() {
    let wrong = |helpdesk| {
        let mut config = RealmConfig::empty();
        config.policies.push(policy(helpdesk));
        config.problems().into_iter().map(|problem| problem.field).collect::<Vec<_>>()
    };
    assert_eq!(wrong(HelpdeskPolicy::default()), Vec::<String>::new());
    assert_eq!(wrong(helpers()), ["policies[0].helpdesk.groups[0].connection"]);
    let denied = HelpdeskPolicy { denied: helpers().groups, ..HelpdeskPolicy::default() };
    assert_eq!(wrong(denied), ["policies[0].helpdesk.denied[0].connection"]);
    let verified = |questions, valid_for| {
        wrong(HelpdeskPolicy {
            verification: Some(CallerVerification::with_mandatory_questions(questions, valid_for)),
            ..HelpdeskPolicy::default()
        })
    };
    assert_eq!(verified(1, Span::minutes(1)), Vec::<String>::new());
    for questions in [0, 2] {
        let field = "policies[0].helpdesk.verification.questions";
        assert_eq!(verified(questions, Span::hours(1)), [field], "there is one to ask");
    }
    for valid_for in [Span::seconds(59), Span::minutes(61)] {
        assert_eq!(verified(1, valid_for), ["policies[0].helpdesk.verification.valid_for"]);
    }
    let mut config = RealmConfig::empty();
    config.policies.push(policy(helpers()));
    let uses = config.connection_uses(ConnectionId(Uuid::nil()));
    assert_eq!(uses, [ConnectionUse::Policy(PolicyId(Uuid::from_u128(7)), "Everyone")]);
}

#[test]
fn answers_that_operators_see_have_to_be_kept_and_prove_nothing_to_visitors() {
    let question = |number, kind| SecurityQuestion::new(QuestionId(Uuid::from_u128(number)), kind, "Where?");
    let verifies = |from, check| {
        let verification = Some(CallerVerification { from, check, ..CallerVerification::FORM_DEFAULT });
        let mut policy = policy(HelpdeskPolicy { verification, ..HelpdeskPolicy::default() });
        policy.qa.questions.push(question(77, QuestionKind::Helpdesk));
        policy
    };
    let problems = |policy: &ManagementPolicy| {
        let mut config = RealmConfig::empty();
        config.policies.push(policy.clone());
        config.problems().into_iter().map(|problem| problem.field).collect::<Vec<_>>()
    };
    let how = "policies[0].helpdesk.verification.how";
    for (from, check, expected) in [
        (CallerQuestions::Helpdesk, CallerCheck::OperatorSees, vec![]),
        (CallerQuestions::Helpdesk, CallerCheck::Characters(8), vec![]),
        (CallerQuestions::Helpdesk, CallerCheck::Characters(9), vec![how]),
        (CallerQuestions::Helpdesk, CallerCheck::Characters(0), vec![how]),
        (CallerQuestions::Mandatory, CallerCheck::OperatorSees, vec![how]),
        (CallerQuestions::Both, CallerCheck::Characters(2), vec![how]),
        (CallerQuestions::Both, CallerCheck::OperatorTypes, vec![]),
    ] {
        let mut policy = verifies(from, check);
        assert_eq!(problems(&policy), expected, "{from:?} {check:?}");
        let compact = bincode::serde::encode_to_vec(&policy, bincode::config::standard());
        assert!(compact.is_ok());
        let document = serde_json::to_string(&policy).unwrap();
        assert_eq!(serde_json::from_str::<ManagementPolicy>(&document).unwrap(), policy);
        if expected == [how] && !matches!(check, CallerCheck::Characters(0 | 9)) {
            policy.qa.keep_mandatory_answers = true;
            assert_eq!(problems(&policy), Vec::<String>::new(), "they are kept");
        }
    }
    let mut policy = verifies(CallerQuestions::Mandatory, CallerCheck::OperatorTypes);
    policy.workflows.push(asking(QuestionId(Uuid::from_u128(77))));
    let found = problems(&policy);
    assert_eq!(found, ["policies[0].workflows[0].activities[0].ask"]);
}

/// A workflow that asks one question.
fn asking(question: QuestionId) -> Workflow {
    let defaults = Workflow::defaults(|| WorkflowId(Uuid::from_u128(9)));
    let mut workflow =
        defaults.into_iter().find(|workflow| workflow.kind == WorkflowKind::UnlockAccount).unwrap();
    let ask = QuestionAuthentication::with_selection(QuestionSelection::These(vec![question]));
    workflow.activities[0] = Activity::AuthenticateWithQuestions(ask);
    workflow
}

#[test]
fn a_lock_keeps_the_person_from_acting_but_not_the_helpdesk() {
    let mut state = RealmState::default();
    let mut number = 0;
    let mut act = |state: &mut RealmState, actor: Actor, action| -> CommandOutcome {
        number += 1;
        let command = command(number, START, action);
        state.apply(Command { actor, ..command }).outcome
    };
    let person = || Actor::User(user(3));
    act(&mut state, Actor::Realm, create_realm()).unwrap();
    let put = ConfigChange::PutPolicy(Box::new(policy(HelpdeskPolicy::default())));
    act(&mut state, Actor::Realm, Action::change_config(Revision(0), put)).unwrap();
    let guess = Action::CountAttempt {
        attempt: AttemptId(Uuid::from_u128(1)),
        target: AttemptTarget::User(user(3)),
        policy: Some(PolicyId(Uuid::from_u128(7))),
    };
    act(&mut state, Actor::Anonymous, guess).unwrap();
    let locked = |outcome: CommandOutcome| matches!(outcome, Err(Rejection::Locked { .. }));
    let helpdesk = || Actor::Helpdesk(user(9));
    assert!(locked(act(&mut state, person(), open_ticket(2, 3))));
    assert_eq!(act(&mut state, helpdesk(), open_ticket(3, 3)), Ok(CommandEffect::Done));
    assert_eq!(act(&mut state, helpdesk(), open_ticket(4, 3)), Err(Rejection::TicketUsed), "one at a time");
    assert_eq!(act(&mut state, helpdesk(), close_ticket(3, TicketResult::Done)), Ok(CommandEffect::Done));
    assert_eq!(act(&mut state, helpdesk(), open_ticket(3, 3)), Err(Rejection::TicketUsed), "it is used up");
}

fn workflow(tasks: &[HelpdeskTask]) -> HelpdeskWorkflow {
    HelpdeskWorkflow {
        id: WorkflowId(Uuid::from_u128(5)),
        name: "Back to work".to_owned(),
        names: [].into(),
        description: String::new(),
        descriptions: [].into(),
        enabled: true,
        tasks: TaskOrder::try_from(tasks.to_vec()).unwrap(),
        first: None,
    }
}

#[test]
fn tasks_stand_in_an_order_that_makes_sense_or_are_no_workflow() {
    use HelpdeskTask::{
        AssignPasscode, EnableAccount, ForceChange, ResetPassword, UnlockAccount, UnlockProfile,
    };
    let read = |tasks: &[HelpdeskTask]| {
        let json = serde_json::to_string(tasks).unwrap();
        let read = serde_json::from_str::<TaskOrder>(&json);
        let order = TaskOrder::try_from(tasks.to_vec());
        assert_eq!(read.is_ok(), order.is_ok(), "no other way around it: {tasks:?}");
        order.map(|order| assert_eq!(order.iter().collect::<Vec<_>>(), tasks))
    };
    for tasks in [
        &[ForceChange][..],
        &[ResetPassword, ForceChange, EnableAccount],
        &[UnlockAccount, ResetPassword, EnableAccount, ForceChange],
        &[UnlockProfile, ResetPassword, AssignPasscode],
    ] {
        assert_eq!(read(tasks), Ok(()));
    }
    assert_eq!(read(&[]), Err(TaskOrderError::Empty));
    assert_eq!(
        read(&[UnlockAccount, ForceChange, UnlockAccount]),
        Err(TaskOrderError::Duplicate(UnlockAccount))
    );
    for (first, later) in
        [(ResetPassword, ForceChange), (ResetPassword, EnableAccount), (UnlockProfile, AssignPasscode)]
    {
        let refused = read(&[later, UnlockAccount, first]).unwrap_err();
        let is_reported = matches!(refused, TaskOrderError::TooEarly { later: one, first: other, .. } if (one, other) == (later, first));
        assert!(is_reported, "{refused}");
        assert!(refused.to_string().starts_with(&format!("put {later} after {first}: ")), "{refused}");
    }
}

#[test]
fn a_workflow_permits_its_tasks_and_changes_nothing_of_policies_without_one() {
    let defaults = HelpdeskPolicy::default();
    let without = serde_json::to_string(&helpers()).unwrap();
    assert!(!without.contains("workflows"), "{without}");
    let reset = workflow(&[HelpdeskTask::ResetPassword]);
    let with = HelpdeskPolicy { workflows: vec![reset.clone()], ..defaults.clone() };
    let compact =
        |helpdesk| bincode::serde::encode_to_vec(policy(helpdesk), bincode::config::standard()).unwrap();
    assert_eq!(compact(with.clone()), compact(defaults));
    let document = serde_json::to_string(&policy(with.clone())).unwrap();
    assert_eq!(serde_json::from_str::<ManagementPolicy>(&document).unwrap(), policy(with.clone()));

    let task = HelpdeskTask::ResetPassword;
    assert!(with.permits(task, Some(reset.id)) && !with.permits(task, None));
    assert!(
        !with.permits(HelpdeskTask::UnlockProfile, Some(reset.id))
            && with.permits(HelpdeskTask::UnlockProfile, None)
    );
    let off =
        HelpdeskPolicy { workflows: vec![HelpdeskWorkflow { enabled: false, ..reset.clone() }], ..with };
    assert!(!off.permits(task, Some(reset.id)));

    let nameless = HelpdeskWorkflow { name: String::new(), first: Some(Box::default()), ..reset.clone() };
    let mut config = RealmConfig::empty();
    config.policies.push(policy(HelpdeskPolicy { workflows: vec![reset, nameless], ..off }));
    let wrong: Vec<_> = config.problems().into_iter().map(|problem| problem.field).collect();
    assert_eq!(
        wrong,
        ["name", "first.name", "id"].map(|field| format!("policies[0].helpdesk.workflows[1].{field}"))
    );
}

#[test]
fn workflow_ticket_spans_its_tasks_and_excludes_others() {
    let mut state = RealmState::default();
    let mut number = 0;
    let mut act = |state: &mut RealmState, action| -> CommandOutcome {
        number += 1;
        let command = command(number, START, action);
        state.apply(Command { actor: Actor::Helpdesk(user(9)), ..command }).outcome
    };
    act(&mut state, create_realm()).unwrap();
    let open = |id, kind| match open_ticket(id, 3) {
        Action::OpenTicket { ticket, subject, node, life: lifetime, .. } => {
            Action::OpenTicket { ticket, subject, kind, node, life: lifetime }
        }
        other => other,
    };
    assert_eq!(act(&mut state, open(1, TicketKind::HelpdeskWorkflow)), Ok(CommandEffect::Done));
    assert_eq!(act(&mut state, open(2, TicketKind::HelpdeskWorkflow)), Err(Rejection::TicketUsed));
    assert_eq!(act(&mut state, open(3, TicketKind::Unlock)), Ok(CommandEffect::Done));
    assert_eq!(act(&mut state, open(4, TicketKind::Reset)), Err(Rejection::TicketUsed), "one at a time");
    assert_eq!(act(&mut state, close_ticket(3, TicketResult::Done)), Ok(CommandEffect::Done));
    assert_eq!(act(&mut state, open(4, TicketKind::Reset)), Ok(CommandEffect::Done));
    assert_eq!(act(&mut state, close_ticket(1, TicketResult::Done)), Ok(CommandEffect::Done));
}
