//! The texts at the end of a run.

use super::RunSummary;
use crate::connected_systems::results::SystemReport;
use crate::failure::problems::Problems;
use crate::locale::{Key, Texts};
use crate::offline::spelling::Spelled;
use crate::run::Ending;
use crate::visitor::step_form::StepForm;
use passquorum_domain::policy::workflow::{Activity, WorkflowKind};
use serde::{Deserialize, Serialize};

#[derive(Serialize, Deserialize)]
pub struct End {
    /// False if the directory did not answer.
    pub is_certain: bool,
    pub title: String,
    pub text: Vec<String>,
    /// What the user types at a computer that is away from the network.
    #[serde(default)]
    pub response: Option<Spelled>,
    /// What became of a new password in the connected systems.
    #[serde(default)]
    pub systems: Vec<SystemReport>,
    #[serde(default)]
    pub retry: Option<RetryForm>,
}

/// The form that tries the failed systems again.
#[derive(Serialize, Deserialize)]
pub struct RetryForm {
    pub form: Box<StepForm>,
    pub csrf: String,
    pub problems: Problems,
}

impl End {
    pub fn of(run: &RunSummary, ending: Ending, texts: &Texts) -> Self {
        let about = what_it_was(run, ending);
        let is_registration = matches!(about, WorkflowKind::Register | WorkflowKind::Custom)
            && run.activities.iter().any(|activity| matches!(activity, Activity::RegisterMethods(_)));
        if is_registration && ending != Ending::Unknown {
            let title = texts.text("done-title-methods");
            let text = vec![texts.text("done-methods")];
            return Self { is_certain: true, title, text, response: None, systems: Vec::new(), retry: None };
        }
        Self {
            is_certain: ending != Ending::Unknown,
            title: texts.text(end_title(about, ending).0),
            text: end_texts(about, ending).into_iter().map(|text| texts.text(text.0)).collect(),
            response: None,
            systems: Vec::new(),
            retry: None,
        }
    }
}

/// The kind of task that the texts describe. It depends on what was done, not on the kind of the workflow. If several things were done, the
/// most important one for the user counts.
fn what_it_was(run: &RunSummary, ending: Ending) -> WorkflowKind {
    let done = match ending {
        Ending::Done | Ending::Needless => &run.activities[..],
        Ending::Unknown => {
            run.activities.get(run.position..).and_then(|rest| rest.get(..1)).unwrap_or_default()
        }
    };
    let any = |is_it: fn(&Activity) -> bool| done.iter().any(is_it);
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
    } else if done.is_empty() {
        run.kind
    } else {
        WorkflowKind::Custom
    }
}

fn end_title(about: WorkflowKind, ending: Ending) -> Key {
    match about {
        _ if ending == Ending::Unknown => Key("title-unknown-outcome"),
        WorkflowKind::UnlockAccount if ending == Ending::Needless => Key("done-title-not-locked"),
        WorkflowKind::Register | WorkflowKind::ManageProfile | WorkflowKind::UsePasscode => {
            Key("done-title-questions")
        }
        WorkflowKind::ForgotPassword | WorkflowKind::ManagePasswords => Key("done-title-password"),
        WorkflowKind::UnlockAccount => Key("done-title-unlock"),
        WorkflowKind::Notifications => Key("done-title-notifications"),
        WorkflowKind::Custom => Key("done-title-custom"),
    }
}

fn end_texts(about: WorkflowKind, ending: Ending) -> Vec<Key> {
    match (ending, about) {
        (Ending::Needless, WorkflowKind::UnlockAccount) => vec![Key("done-not-locked")],
        (Ending::Needless, _) => end_texts(about, Ending::Done),
        (Ending::Done, WorkflowKind::Register | WorkflowKind::ManageProfile | WorkflowKind::UsePasscode) => {
            vec![Key("done-questions")]
        }
        (Ending::Done, WorkflowKind::ForgotPassword | WorkflowKind::ManagePasswords) => {
            vec![Key("done-password")]
        }
        (Ending::Done, WorkflowKind::UnlockAccount) => vec![Key("done-unlock")],
        (Ending::Done, WorkflowKind::Notifications) => vec![Key("done-notifications")],
        (Ending::Done, WorkflowKind::Custom) => vec![Key("done-custom")],
        (Ending::Unknown, WorkflowKind::ForgotPassword | WorkflowKind::ManagePasswords) => {
            vec![Key("unknown-outcome"), Key("unknown-password")]
        }
        (Ending::Unknown, WorkflowKind::UnlockAccount) => {
            vec![Key("unknown-outcome"), Key("unknown-unlock")]
        }
        (Ending::Unknown, WorkflowKind::Custom) => {
            vec![Key("happened-unknown-outcome"), Key("unknown-other")]
        }
        (
            Ending::Unknown,
            WorkflowKind::Register
            | WorkflowKind::ManageProfile
            | WorkflowKind::UsePasscode
            | WorkflowKind::Notifications,
        ) => vec![Key("unknown-outcome"), Key("unknown-other")],
    }
}
