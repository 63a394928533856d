//! The form that a helpdesk workflow may begin with. An administrator defines it as a custom activity, as on the Self-Service site: a
//! script checks the input, then a command of the node may run.
//!
//! Invariants: the desk's check comes first; no task starts before script and command have let the operator continue; the command runs
//! under the workflow's ticket, so once for each form.

use super::operator::OperatorContext;
use super::person_status::PersonStatus;
use crate::activity::custom;
use crate::activity::script::{FormInput, PreparedScript, ScriptContext, refusal_error};
use crate::app::script_runs::ScriptLocation;
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::MessageKey;
use crate::run::RunValues;
use crate::visitor::FormData;
use crate::visitor::step_form::StepForm;
use futures::future::BoxFuture;
use passquorum_domain::policy::helpdesk::HelpdeskWorkflow;
use passquorum_domain::policy::workflow::{CustomActivity, Identifier};
use passquorum_domain::ports::{ExtensionError, ScriptPhase};
use passquorum_domain::types::error_code::ErrorCode;

/// The value that gives scripts and commands the operator's name.
const OPERATOR_KEY: &str = "operator";
/// The form field or script value that is written into the audit.
const NOTE_KEY: &str = "note";

/// A command that has not started yet.
type CommandFuture = BoxFuture<'static, Result<(Option<String>, RunValues), ExtensionError>>;

/// Input that the script accepted.
#[derive(Default)]
pub struct AcceptedInput {
    /// The note for the audit. May be empty.
    pub note: String,
    command: Option<CommandFuture>,
}

/// The form for the operator, with the values that they entered before.
pub async fn build_form(
    context: &OperatorContext,
    user: &PersonStatus,
    workflow: &HelpdeskWorkflow,
    form: Option<&FormData>,
) -> Result<Option<StepForm>, AppError> {
    let Some(activity) = &workflow.first else { return Ok(None) };
    let script_texts = prepare_script(context, user, workflow, activity).await?.pre_load().await?;
    let custom_form = custom::localize_form(activity, Some(context.texts.language()), script_texts, form);
    Ok(Some(custom::build_form(custom_form, &context.texts)))
}

/// Reads the valid fields and reports the others as problems.
pub fn parse_input(
    context: &OperatorContext,
    workflow: &HelpdeskWorkflow,
    form: &FormData,
    problems: &mut FieldErrors,
) -> FormInput {
    let language = Some(context.texts.language());
    workflow
        .first
        .as_ref()
        .map(|activity| custom::parse_input(activity, language, form, problems))
        .unwrap_or_default()
}

/// Runs the script on the input. Its refusal is a failure with the code of a forbidden request.
pub async fn validate_input(
    context: &OperatorContext,
    user: &PersonStatus,
    workflow: &HelpdeskWorkflow,
    input: FormInput,
) -> Result<AcceptedInput, AppError> {
    let Some(activity) = &workflow.first else { return Ok(AcceptedInput::default()) };
    let public_input = custom::without_secrets(activity, &input);
    let script = prepare_script(context, user, workflow, activity).await?;
    let values = script.pre_execute(&public_input).await?.map_err(refusal_error)?;
    let note: Identifier = NOTE_KEY.parse().map_err(AppError::internal)?;
    let note = values.as_map().get(&note).or_else(|| public_input.get(&note)).map_or("", String::as_str);
    let note = note.replace(char::is_control, " ");
    let prepare_command = |command| -> CommandFuture { Box::pin(script.run_command(command, input, values)) };
    Ok(AcceptedInput { note, command: activity.command.as_ref().map(prepare_command) })
}

impl AcceptedInput {
    /// Runs the command, if there is one.
    pub async fn run_command(self) -> Result<(), AppError> {
        let Some(command) = self.command else { return Ok(()) };
        match command.await {
            Ok((None, _)) => Ok(()),
            Ok((Some(reason), _)) => Err(refusal_error(reason)),
            Err(error @ ExtensionError::Unknown(_)) => {
                Err(AppError::from(error).with_message(MessageKey("workflow-first-unknown")))
            }
            Err(error) => Err(error.into()),
        }
    }
}

/// The failure as the workflow's ticket stores it. [`ErrorCode::Busy`] becomes [`ErrorCode::CommandFailed`], which only a command can
/// cause: a later task may be refused as busy too, and then earlier tasks are done.
pub fn to_ticket_error(error: AppError) -> AppError {
    let code = if error.code == ErrorCode::Busy { ErrorCode::CommandFailed } else { error.code };
    AppError { code, ..error }
}

/// Whether this code of a workflow's ticket means that its command did nothing. Then no task was started.
pub fn had_no_effect(code: &str) -> bool {
    [ErrorCode::CommandFailed, ErrorCode::CommandNotAllowed]
        .iter()
        .any(|candidate| candidate.as_str() == code)
}

async fn prepare_script<'a>(
    context: &'a OperatorContext,
    user: &'a PersonStatus,
    workflow: &HelpdeskWorkflow,
    activity: &'a CustomActivity,
) -> Result<PreparedScript<'a>, AppError> {
    let operator: Identifier = OPERATOR_KEY.parse().map_err(AppError::internal)?;
    let values = RunValues::default().with_updates([(operator, user.operator.clone())].into());
    let location = ScriptLocation {
        request: context.visitor.request_id(),
        policy: user.policy.id,
        workflow: Some(workflow.id),
        activity: activity.name.clone(),
        phase: ScriptPhase::PreLoad,
        is_private: false,
    };
    let script_context = ScriptContext {
        app: &context.app,
        user: &user.record.user,
        values: values.ok_or_else(|| AppError::internal("the operator's name is too long for a script"))?,
        location,
    };
    PreparedScript::new(script_context, &activity.script, &activity.reads).await
}
