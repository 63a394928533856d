//! The status of a user as JSON for an operator's program. It holds what the Helpdesk page shows and no more, with texts in the operator's
//! language.

use super::approval_status::{OtherRequest, OwnApproval};
use super::caller::{self, CallerStatus};
use super::caller_dialogue::CallerPrompt;
use super::objection::ObjectionStatus;
use super::operator::OperatorContext;
use super::outcome;
use super::outcome::{AssignedPasscode, OneTimeSecrets, StepStatus, TaskReport};
use super::person_status::{MethodOption, PersonRegistration, PersonStatus};
use super::workflow::WorkflowOffer;
use crate::activity::custom;
use crate::connected_systems::results::SystemReport;
use crate::self_service::step_json::StepJson;
use crate::user_methods::CredentialJson;
use passquorum_domain::authentication::method_attempt::GuessableMethod;
use passquorum_domain::directory::AccountStatus;
use passquorum_domain::policy::helpdesk::{HelpdeskTask, HelpdeskWorkflow, MustChangeMode};
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{PolicyId, WorkflowId};
use passquorum_domain::types::time::Timestamp;
use serde::Serialize;

/// The status of a user, and what the operator may do for them now.
#[derive(Serialize)]
pub struct PersonJson {
    name: String,
    guid: String,
    display_name: String,
    dn: String,
    policy: PolicyJson,
    registration: PersonRegistration,
    can_reset: bool,
    credentials: Vec<CredentialJson>,
    /// When the lock after wrong answers ends.
    locked_until: Option<Timestamp>,
    /// Wrong or undecided attempts that count towards a lock.
    attempts: u32,
    /// The methods that only a passcode turns on again.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    methods_off: Vec<GuessableMethod>,
    passcode_until: Option<Timestamp>,
    #[serde(skip_serializing_if = "Option::is_none")]
    passcode_from: Option<Timestamp>,
    #[serde(skip_serializing_if = "Option::is_none")]
    first_password_link_until: Option<Timestamp>,
    #[serde(skip_serializing_if = "Option::is_none")]
    objection: Option<ObjectionStatus>,
    account: AccountStatus,
    is_staff: bool,
    caller: CallerJson,
    tasks: Vec<HelpdeskTask>,
    workflows: Vec<WorkflowJson>,
    /// Present if the operator may set a new password.
    #[serde(skip_serializing_if = "Option::is_none")]
    new_password: Option<NewPasswordJson>,
    events: Vec<EventJson>,
}

#[derive(Serialize)]
struct PolicyJson {
    id: PolicyId,
    name: String,
}

/// Whether the caller is verified, or how to verify them.
#[derive(Serialize)]
struct CallerJson {
    #[serde(flatten)]
    check: VerificationJson,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    methods: Vec<MethodOption>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    by_number: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    number: Option<String>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    in_browser: bool,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    another_way: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    approvable_tasks: Option<Vec<HelpdeskTask>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    approval: Option<OwnApproval>,
    #[serde(skip_serializing_if = "Option::is_none")]
    other_request: Option<OtherRequest>,
}

/// The state of the verification, with its questions.
#[derive(Serialize)]
#[serde(tag = "state", rename_all = "kebab-case")]
enum VerificationJson {
    /// The policy leaves that to the operator.
    #[serde(rename = "not-asked")]
    NotRequired,
    Verified {
        until: Timestamp,
    },
    /// The program sends the caller's answers to these questions.
    ToVerify {
        day: u64,
        questions: Vec<QuestionJson>,
    },
    /// The program requests the answers, and the operator compares them with what the caller says.
    ToCompare,
    Shown {
        answers: Vec<RevealedAnswerJson>,
    },
    /// Neither questions nor methods verify a caller while the user is locked.
    Locked,
    /// There are no questions to ask, but a method or another way.
    ToChoose,
    /// The user has registered nothing that the policy accepts.
    Impossible,
}

#[derive(Serialize)]
struct QuestionJson {
    name: String,
    label: String,
    /// The requested characters of the answer. Empty for the whole answer.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    characters: Vec<usize>,
}

#[derive(Serialize)]
struct RevealedAnswerJson {
    question: String,
    answer: String,
}

#[derive(Serialize)]
struct WorkflowJson {
    id: WorkflowId,
    name: String,
    description: String,
    tasks: Vec<HelpdeskTask>,
    /// The form that it begins with, without the texts that a script adds.
    #[serde(skip_serializing_if = "Option::is_none")]
    first: Option<StepJson>,
}

#[derive(Serialize)]
struct NewPasswordJson {
    rules: Vec<String>,
    must_change: MustChangeMode,
}

#[derive(Serialize)]
struct EventJson {
    at: Timestamp,
    who: String,
    what: String,
}

/// The result of an operator's request, with the present status of the user.
#[derive(Serialize)]
pub struct OutcomeJson {
    outcome: OutcomeKind,
    /// Whether the directory shows the changes of the account.
    #[serde(skip_serializing_if = "Option::is_none")]
    confirmed: Option<bool>,
    /// Why the task failed or may have failed.
    #[serde(skip_serializing_if = "Option::is_none")]
    code: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    text: Option<String>,
    /// The tasks of a workflow.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    steps: Vec<StepReportJson>,
    /// A generated password.
    #[serde(skip_serializing_if = "Option::is_none")]
    password: Option<String>,
    /// What the caller types at the computer of an offline reset.
    #[serde(skip_serializing_if = "Option::is_none")]
    response: Option<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    systems: Vec<SystemReport>,
    #[serde(skip_serializing_if = "Option::is_none")]
    passcode: Option<PasscodeJson>,
    /// The proof about the caller that the program has to send from now on.
    #[serde(skip_serializing_if = "Option::is_none")]
    proof: Option<String>,
    /// The next page of the method that verifies the caller.
    #[serde(skip_serializing_if = "Option::is_none")]
    step: Option<StepJson>,
    /// What the program sends back with the fields of that page.
    #[serde(skip_serializing_if = "Option::is_none")]
    run: Option<String>,
    person: PersonJson,
}

#[derive(Serialize)]
#[serde(rename_all = "kebab-case")]
enum OutcomeKind {
    Done,
    /// A task of a workflow failed.
    Stopped,
    /// The directory gave no answer.
    Unknown,
    /// A method asks for more.
    Step,
}

#[derive(Serialize)]
struct StepReportJson {
    task: HelpdeskTask,
    end: StepStatus,
    text: String,
}

#[derive(Serialize)]
struct PasscodeJson {
    text: String,
    until: Timestamp,
}

impl PersonJson {
    pub fn new(context: &OperatorContext, user: &PersonStatus) -> Self {
        let texts = &context.texts;
        let workflow = |workflow: &HelpdeskWorkflow| {
            let WorkflowOffer { id, name, description, tasks: _ } =
                WorkflowOffer::new(workflow, &context.texts);
            let first = workflow.first.as_ref().map(|first| {
                let custom_form = custom::localize_form(first, Some(texts.language()), Vec::new(), None);
                custom::build_form(custom_form, texts).into()
            });
            WorkflowJson { id, name, description, tasks: workflow.tasks.iter().collect(), first }
        };
        let event = |(at, who, what): &(Timestamp, String, String)| EventJson {
            at: *at,
            who: who.clone(),
            what: what.clone(),
        };
        let tasks: Vec<_> = HelpdeskTask::ALL.into_iter().filter(|task| user.offers(*task)).collect();
        let workflows: Vec<_> = user.offered_workflows().map(workflow).collect();
        let mut offered = tasks.iter().chain(workflows.iter().flat_map(|workflow| &workflow.tasks));
        let new_password =
            offered.any(|task| *task == HelpdeskTask::ResetPassword).then(|| NewPasswordJson {
                rules: user.rule_texts(texts).into_iter().map(|rule| rule.text).collect(),
                must_change: user.policy.helpdesk.must_change,
            });
        Self {
            name: user.name.clone(),
            guid: user.guid.clone(),
            display_name: user.record.display_name.clone(),
            dn: user.record.dn.to_string(),
            policy: PolicyJson { id: user.policy.id, name: user.policy.name.clone() },
            registration: user.registration,
            can_reset: user.ability.can_reset(Location::Inside),
            credentials: user.credentials.iter().map(CredentialJson::from).collect(),
            first_password_link_until: user.link_validity.map(|(_, until)| until),
            methods_off: user.methods_off.clone(),
            locked_until: user.locked.as_ref().map(|(_, until)| *until),
            attempts: user.failures,
            passcode_until: user.passcode_until,
            passcode_from: user.passcode_from,
            objection: user.objection.clone(),
            account: user.record.status,
            is_staff: user.is_own_account || user.standing.is_staff(),
            caller: CallerJson {
                check: VerificationJson::new(context, user),
                methods: user.caller_methods.clone(),
                by_number: user.offers_number(),
                number: user.call_number().map(str::to_owned),
                in_browser: user.is_verified_by_number(),
                another_way: user.offers_manual_verification(),
                approvable_tasks: (user.offers_manual_verification() && user.needs_approval())
                    .then(|| user.approvable_tasks()),
                approval: user.approval.clone(),
                other_request: user.other_request.clone(),
            },
            tasks,
            workflows,
            new_password,
            events: user.history.iter().map(event).collect(),
        }
    }
}

impl VerificationJson {
    fn new(context: &OperatorContext, user: &PersonStatus) -> Self {
        let texts = &context.texts;
        let question = |(index, caller_question): (usize, &caller::CallerQuestion)| QuestionJson {
            name: format!("answer-{index}"),
            label: caller_question.label(texts),
            characters: caller_question.char_positions.clone(),
        };
        match &user.caller {
            CallerStatus::VerificationNotRequired => Self::NotRequired,
            CallerStatus::Verified(until) => Self::Verified { until: *until },
            _ if user.is_blocked_by_lock() => Self::Locked,
            CallerStatus::Unverified(challenge) if challenge.reveals_answers() => Self::ToCompare,
            CallerStatus::Unverified(challenge) => Self::ToVerify {
                day: challenge.day,
                questions: challenge.questions.iter().enumerate().map(question).collect(),
            },
            CallerStatus::AnswersRevealed(answers) => Self::Shown {
                answers: answers
                    .iter()
                    .map(|(question, answer)| RevealedAnswerJson {
                        question: texts.translate_default(question),
                        answer: answer.to_string(),
                    })
                    .collect(),
            },
            CallerStatus::NoQuestions
                if user.offers_manual_verification()
                    || !user.caller_methods.is_empty()
                    || user.offers_number() =>
            {
                Self::ToChoose
            }
            CallerStatus::NoQuestions => Self::Impossible,
        }
    }
}

impl OutcomeJson {
    pub fn new(context: &OperatorContext, user: &PersonStatus, report: TaskReport) -> Self {
        let texts = &context.texts;
        let TaskReport {
            has_obstacle: _,
            notice,
            run,
            prompt,
            secrets: OneTimeSecrets { passcode, password, response, systems, is_confirmed },
            code,
            proof,
            problems: _,
        } = report;
        let step = |outcome::StepReport { task, status, message }| StepReportJson {
            task,
            end: status,
            text: texts.format(&message),
        };
        let (page, sealed) = prompt.map(|CallerPrompt { form, run }| (form.into(), run)).unzip();
        Self {
            outcome: match code {
                None if page.is_some() => OutcomeKind::Step,
                None => OutcomeKind::Done,
                Some(ErrorCode::UnknownOutcome) => OutcomeKind::Unknown,
                Some(_) => OutcomeKind::Stopped,
            },
            confirmed: is_confirmed.map(|is_confirmed| is_confirmed && code.is_none()),
            code: code.map(ErrorCode::as_str),
            text: notice.map(|notice| texts.format(&notice)),
            steps: run.into_iter().flat_map(|run| run.steps).map(step).collect(),
            password: password.map(|password| password.to_string()),
            response: response.map(|response| response.code()),
            passcode: passcode
                .map(|AssignedPasscode { text, until, .. }| PasscodeJson { text: text.to_string(), until }),
            proof: proof.map(|(_, sealed)| sealed),
            systems,
            step: page,
            run: sealed,
            person: PersonJson::new(context, user),
        }
    }
}
