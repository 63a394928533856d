//! The dry run of a workflow for a user: what each step would show, whether the user could pass it, and what it would change. It only
//! reads the directory; it counts no attempt and opens no ticket.

use crate::activity;
use crate::app::App;
use crate::app::script_runs::ScriptRun;
use crate::error::AppError;
use crate::locale::Texts;
use crate::run::{RunConfig, RunContext, RunProgress, RunSubject, UserState, after_passcode, plan, update};
use crate::visitor::Visitor;
use crate::visitor::step_form::StepForm;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::UserRef;
use passquorum_domain::policy::workflow::{Activity, Workflow};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{KeyedHash, PolicyId};
use passquorum_domain::types::language::Language;
use std::sync::Arc;

/// The result for one activity.
pub struct DryRunStep {
    pub activity: Activity,
    /// Whether the user would reach it.
    pub reached: bool,
    /// Whether the run skips it because the user does not need it.
    pub left_out: bool,
    /// The page that the user would see. None if the activity has no page.
    pub view: Option<Result<StepForm, AppError>>,
    /// Why the user could not pass it with any input.
    pub obstacle: Option<String>,
    /// The runs of its script, one for each phase.
    pub script: Vec<ScriptRun>,
}

/// The workflow, the user and the administrator of a dry run.
pub struct DryRunRequest<'a> {
    /// The configuration with the administrator's draft.
    pub config: Arc<RealmConfig>,
    pub policy: PolicyId,
    pub workflow: &'a Workflow,
    pub user: &'a UserRef,
    pub subject: KeyedHash,
    /// The typed name.
    pub typed: String,
    /// The language of the pages. None for the original texts.
    pub language: Option<Language>,
    /// The administrator who started the dry run.
    pub visitor: Visitor,
    /// Whether the user could start the workflow.
    pub begins: bool,
}

pub async fn rehearse(
    app: &App,
    trial: DryRunRequest<'_>,
    texts: &Texts,
) -> Result<Vec<DryRunStep>, AppError> {
    // The output of scripts goes to this administrator only, not into the list of users' runs.
    let app = &app.with_own_runs();
    let ports = &app.ports;
    let activities = match trial.config.policy(trial.policy) {
        Some(policy) => after_passcode::steps(
            &trial.config,
            policy,
            trial.workflow,
            ports.consensus.local().level(),
            ports.now(),
        ),
        None => plan(&trial.workflow.activities),
    };
    let subject = RunSubject::User { user: trial.user.clone(), hash: trial.subject, basis: None };
    let mut progress = RunProgress {
        kind: trial.workflow.kind,
        name: trial.workflow.name.clone(),
        ..RunProgress::new(ports, &trial.config, trial.policy, subject, &trial.typed)
    };
    let names = trial.workflow.names.clone();
    let mut stage = RunConfig {
        has_set_password: false,
        config: trial.config,
        activities,
        names,
        notices: None,
        language: trial.language,
        user: UserState::default(),
    };
    let mut tried = Vec::new();
    let mut reached = trial.begins;
    while let Some(activity) = stage.present(&progress).cloned() {
        let context = RunContext::new(app, &stage, &progress, &trial.visitor);
        if activity::is_needless(&context, &activity, false).await {
            let view = None;
            let obstacle = None;
            let script = Vec::new();
            tried.push(DryRunStep { activity, reached, left_out: true, view, obstacle, script });
            progress.left_out.push(progress.position);
            progress.position = progress.position.saturating_add(1);
            continue;
        }
        // These calls only read. Attempts, mails and changes happen only when a step is submitted.
        let view = match &activity {
            Activity::RestartOnError(_) => None,
            shown => Some(activity::show(&context, shown, None, texts).await),
        };
        let obstacle = match &view {
            Some(Err(failure)) => Some(why(failure)),
            _ => activity::obstacle(&context, &activity).await?.map(str::to_owned),
        };
        let (obstacle, values) = match activity::would_keep(&context, &activity).await {
            Ok(values) => (obstacle, values),
            Err(failure) => (obstacle.or_else(|| Some(why(&failure))), progress.values.clone()),
        };
        let passes = obstacle.is_none();
        if passes && !progress.update && update::is_due(&context).await {
            stage.activities = update::inserted(stage.activities);
            progress.update = true;
        }
        let mut script = Vec::from(app.script_runs.take());
        // The script runs once more for its page when the form is submitted.
        script.dedup_by_key(|run| run.place.phase);
        tried.push(DryRunStep { activity, reached, left_out: false, view, obstacle, script });
        reached &= passes;
        progress.values = values;
        progress.position = progress.position.saturating_add(1);
    }
    Ok(tried)
}

/// The text of a failure for the administrator. For a failed script it says where it failed.
fn why(failure: &AppError) -> String {
    match &failure.cause {
        Some(cause) if failure.code == ErrorCode::ScriptFailed => cause.clone(),
        _ => failure.what().to_string(),
    }
}
