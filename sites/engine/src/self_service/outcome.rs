//! The texts at the end of a run.

use super::RunSummary;
use crate::connected_systems::results::SystemReport;
use crate::error::field_errors::FieldErrors;
use crate::locale::{MessageKey, Texts};
use crate::offline::spelling::SpelledResponse;
use crate::run::RunOutcome;
use crate::visitor::step_form::StepForm;
use passquorum_domain::policy::workflow::{Activity, WorkflowKind};
use serde::{Deserialize, Serialize};

#[derive(Default, Serialize, Deserialize)]
pub struct EndPage {
    /// False if the directory did not answer.
    pub is_certain: bool,
    /// Whether the directory shows the changes of the account, if the run made any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub is_confirmed: Option<bool>,
    /// Whether the user may still be unable to log on.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_warning: bool,
    pub title: String,
    pub text: Vec<String>,
    /// What the user types at a computer that is away from the network.
    #[serde(default)]
    pub response: Option<SpelledResponse>,
    /// What became of a new password in the connected systems.
    #[serde(default)]
    pub systems: Vec<SystemReport>,
    #[serde(default)]
    pub retry: Option<RetryForm>,
    /// Whether the page leads on to the registration.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub offers_registration: bool,
    /// Whether it links to the list of methods, which the run has skipped.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub links_to_methods: bool,
}

/// The form that tries the failed systems again.
#[derive(Serialize, Deserialize)]
pub struct RetryForm {
    pub form: Box<StepForm>,
    pub csrf: String,
    pub problems: FieldErrors,
}

impl EndPage {
    pub fn new(run: &RunSummary, outcome: RunOutcome, texts: &Texts) -> Self {
        let kind = effective_kind(run, outcome);
        let is_registration = matches!(kind, WorkflowKind::Register | WorkflowKind::Custom)
            && run.activities.iter().any(|activity| matches!(activity, Activity::RegisterMethods(_)));
        if is_registration && outcome != RunOutcome::Unknown {
            let title = texts.text("done-title-methods");
            let text = vec![texts.text("done-methods")];
            return Self { is_certain: true, title, text, ..Self::default() };
        }
        Self {
            is_certain: outcome != RunOutcome::Unknown,
            title: texts.text(end_title(kind, outcome).0),
            text: end_texts(kind, outcome).into_iter().map(|text| texts.text(text.0)).collect(),
            ..Self::default()
        }
    }
}

/// The kind of task that the texts describe. It depends on what was done, not on the kind of the workflow. If several things were done, the
/// most important one for the user counts.
fn effective_kind(run: &RunSummary, outcome: RunOutcome) -> WorkflowKind {
    let completed = match outcome {
        RunOutcome::Done | RunOutcome::Needless => &run.activities[..],
        RunOutcome::Unknown => {
            run.activities.get(run.position..).and_then(|rest| rest.get(..1)).unwrap_or_default()
        }
    };
    let any = |predicate: fn(&Activity) -> bool| completed.iter().any(predicate);
    if any(|activity| matches!(activity, Activity::ResetPassword(_))) {
        WorkflowKind::ForgotPassword
    } else if any(|activity| matches!(activity, Activity::ChangePassword(_))) {
        WorkflowKind::ManagePasswords
    } else if any(|activity| matches!(activity, Activity::UnlockAccount(_))) {
        WorkflowKind::UnlockAccount
    } else if any(|activity| matches!(activity, Activity::EditProfile(_))) {
        WorkflowKind::Register
    } else if any(|activity| matches!(activity, Activity::SubscribeToNotifications(_))) {
        WorkflowKind::Notifications
    } else if completed.is_empty() {
        run.kind
    } else {
        WorkflowKind::Custom
    }
}

fn end_title(kind: WorkflowKind, outcome: RunOutcome) -> MessageKey {
    match kind {
        _ if outcome == RunOutcome::Unknown => MessageKey("title-unknown-outcome"),
        WorkflowKind::UnlockAccount if outcome == RunOutcome::Needless => MessageKey("done-title-not-locked"),
        WorkflowKind::Register | WorkflowKind::ManageProfile | WorkflowKind::UsePasscode => {
            MessageKey("done-title-questions")
        }
        WorkflowKind::ForgotPassword | WorkflowKind::ManagePasswords => MessageKey("done-title-password"),
        WorkflowKind::UnlockAccount => MessageKey("done-title-unlock"),
        WorkflowKind::Notifications => MessageKey("done-title-notifications"),
        WorkflowKind::Custom => MessageKey("done-title-custom"),
    }
}

fn end_texts(kind: WorkflowKind, outcome: RunOutcome) -> Vec<MessageKey> {
    match (outcome, kind) {
        (RunOutcome::Needless, WorkflowKind::UnlockAccount) => vec![MessageKey("done-not-locked")],
        (RunOutcome::Needless, _) => end_texts(kind, RunOutcome::Done),
        (
            RunOutcome::Done,
            WorkflowKind::Register | WorkflowKind::ManageProfile | WorkflowKind::UsePasscode,
        ) => {
            vec![MessageKey("done-questions")]
        }
        (RunOutcome::Done, WorkflowKind::ForgotPassword | WorkflowKind::ManagePasswords) => {
            vec![MessageKey("done-password")]
        }
        (RunOutcome::Done, WorkflowKind::UnlockAccount) => vec![MessageKey("done-unlock")],
        (RunOutcome::Done, WorkflowKind::Notifications) => vec![MessageKey("done-notifications")],
        (RunOutcome::Done, WorkflowKind::Custom) => vec![MessageKey("done-custom")],
        (RunOutcome::Unknown, WorkflowKind::ForgotPassword | WorkflowKind::ManagePasswords) => {
            vec![MessageKey("unknown-outcome"), MessageKey("unknown-password")]
        }
        (RunOutcome::Unknown, WorkflowKind::UnlockAccount) => {
            vec![MessageKey("unknown-outcome"), MessageKey("unknown-unlock")]
        }
        (RunOutcome::Unknown, WorkflowKind::Custom) => {
            vec![MessageKey("happened-unknown-outcome"), MessageKey("unknown-other")]
        }
        (
            RunOutcome::Unknown,
            WorkflowKind::Register
            | WorkflowKind::ManageProfile
            | WorkflowKind::UsePasscode
            | WorkflowKind::Notifications,
        ) => vec![MessageKey("unknown-outcome"), MessageKey("unknown-other")],
    }
}
