//! The dry run of a workflow for a user: what each step would show, whether the user could pass it, and what it would change. It only
//! reads the directory; it counts no attempt and opens no ticket.

use crate::activity;
use crate::app::App;
use crate::app::script_runs::ScriptRun;
use crate::error::AppError;
use crate::locale::Texts;
use crate::run::{
    RunConfig, RunContext, RunProgress, RunSubject, UserState, after_passcode, plan_steps, update,
};
use crate::visitor::Visitor;
use crate::visitor::step_form::StepForm;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::UserRef;
use passquorum_domain::policy::safeguards::Location;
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
    pub skipped: bool,
    /// The page that the user would see. None if the activity has no page.
    pub view: Option<Result<StepForm, AppError>>,
    /// Why the user could not pass it with any input.
    pub blocker: Option<String>,
    /// The runs of its script, one for each phase.
    pub script_runs: Vec<ScriptRun>,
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
    pub login_name: String,
    /// The language of the pages. None for the original texts.
    pub language: Option<Language>,
    /// The administrator who started the dry run.
    pub visitor: Visitor,
    /// Whether the user could start the workflow.
    pub can_start: bool,
}

pub async fn simulate_run(
    app: &App,
    request: DryRunRequest<'_>,
    texts: &Texts,
) -> Result<Vec<DryRunStep>, AppError> {
    // The output of scripts goes to this administrator only, not into the list of users' runs.
    let app = &app.with_empty_script_runs();
    let ports = &app.ports;
    let activities = match request.config.policy(request.policy) {
        Some(policy) => after_passcode::plan_after_passcode(
            &request.config,
            policy,
            request.workflow,
            Location::Inside,
            ports.now(),
        ),
        None => plan_steps(&request.workflow.activities),
    };
    let subject = RunSubject::User { user: request.user.clone(), hash: request.subject, basis: None };
    let mut progress = RunProgress {
        kind: request.workflow.kind,
        name: request.workflow.name.clone(),
        ..RunProgress::new(ports, &request.config, request.policy, subject, &request.login_name)
    };
    let names = request.workflow.names.clone();
    let mut run_config = RunConfig {
        has_set_password: false,
        finish: None,
        config: request.config,
        activities,
        names,
        recipients: None,
        language: request.language,
        user: UserState::default(),
    };
    let mut steps = Vec::new();
    let mut reached = request.can_start;
    while let Some(activity) = run_config.current_activity(&progress).cloned() {
        let context = RunContext::new(app, &run_config, &progress, &request.visitor);
        if activity::should_skip(&context, &activity).await {
            let view = None;
            let blocker = None;
            let script_runs = Vec::new();
            steps.push(DryRunStep { activity, reached, skipped: true, view, blocker, script_runs });
            progress.skipped.push(progress.position);
            progress.position = progress.position.saturating_add(1);
            continue;
        }
        // These calls only read. Attempts, emails and changes happen only when a step is submitted.
        let view = match &activity {
            Activity::RestartOnError(_) => None,
            other => Some(activity::show(&context, other, None, texts).await),
        };
        let blocker = match &view {
            Some(Err(error)) => Some(describe_error(error)),
            _ => activity::find_blocker(&context, &activity).await?.map(str::to_owned),
        };
        let (blocker, values) = match activity::dry_run_values(&context, &activity).await {
            Ok(values) => (blocker, values),
            Err(error) => (blocker.or_else(|| Some(describe_error(&error))), progress.values.clone()),
        };
        let passes = blocker.is_none();
        if passes && !progress.must_update_questions && update::is_due(&context).await {
            run_config.activities = update::insert_profile_step(run_config.activities);
            progress.must_update_questions = true;
        }
        let mut script_runs = Vec::from(app.script_runs.take_all());
        // The script runs once more for its page when the form is submitted.
        script_runs.dedup_by_key(|run| run.location.phase);
        steps.push(DryRunStep { activity, reached, skipped: false, view, blocker, script_runs });
        reached &= passes;
        progress.values = values;
        progress.position = progress.position.saturating_add(1);
    }
    Ok(steps)
}

/// The text of a failure for the administrator. For a failed script it says where it failed.
fn describe_error(error: &AppError) -> String {
    match &error.cause {
        Some(cause) if error.code == ErrorCode::ScriptFailed => cause.clone(),
        _ => error.user_message().to_string(),
    }
}
