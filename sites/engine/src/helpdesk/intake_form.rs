//! The form that a helpdesk workflow may begin with. An administrator defines it as a custom activity, as on the Self-Service site: a
//! script checks the input, then a command of the node may run.
//!
//! Invariants: the desk's check comes first; no task starts before script and command have let the operator continue; the command runs
//! under the workflow's ticket, so once for each form.

use super::operator::OperatorContext;
use super::person_status::PersonStatus;
use crate::activity::custom;
use crate::activity::script::{FormInput, PreparedScript, ScriptContext, refusal};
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
pub async fn page(
    context: &OperatorContext,
    user: &PersonStatus,
    workflow: &HelpdeskWorkflow,
    form: Option<&FormData>,
) -> Result<Option<StepForm>, AppError> {
    let Some(first) = &workflow.first else { return Ok(None) };
    let shown = script(context, user, workflow, first).await?.before_page().await?;
    let own = custom::own_form(first, Some(context.texts.language()), shown, form);
    Ok(Some(custom::form(own, &context.texts)))
}

/// Reads the valid fields and reports the others as problems.
pub fn entered(
    context: &OperatorContext,
    workflow: &HelpdeskWorkflow,
    form: &FormData,
    problems: &mut FieldErrors,
) -> FormInput {
    let language = Some(context.texts.language());
    workflow.first.as_ref().map(|first| custom::entered(first, language, form, problems)).unwrap_or_default()
}

/// Runs the script on the input. Its refusal is a failure with the code of a forbidden request.
pub async fn judge(
    context: &OperatorContext,
    user: &PersonStatus,
    workflow: &HelpdeskWorkflow,
    entered: FormInput,
) -> Result<AcceptedInput, AppError> {
    let Some(first) = &workflow.first else { return Ok(AcceptedInput::default()) };
    let open = custom::without_secrets(first, &entered);
    let script = script(context, user, workflow, first).await?;
    let values = script.before_deed(&open).await?.map_err(refusal)?;
    let note: Identifier = NOTE_KEY.parse().map_err(AppError::internal)?;
    let note = values.all().get(&note).or_else(|| open.get(&note)).map_or("", String::as_str);
    let note = note.replace(char::is_control, " ");
    let ask = |command| -> CommandFuture { Box::pin(script.command(command, entered, values)) };
    Ok(AcceptedInput { note, command: first.command.as_ref().map(ask) })
}

impl AcceptedInput {
    /// Runs the command, if there is one.
    pub async fn ask(self) -> Result<(), AppError> {
        let Some(command) = self.command else { return Ok(()) };
        match command.await {
            Ok((None, _)) => Ok(()),
            Ok((Some(why), _)) => Err(refusal(why)),
            Err(error @ ExtensionError::Unknown(_)) => {
                Err(AppError::from(error).saying(MessageKey("workflow-first-unknown")))
            }
            Err(error) => Err(error.into()),
        }
    }
}

/// The failure as the workflow's ticket stores it. [`ErrorCode::Busy`] becomes [`ErrorCode::CommandFailed`], which only a command can
/// cause: a later task may be refused as busy too, and then earlier tasks are done.
pub fn for_the_ticket(failure: AppError) -> AppError {
    let code = if failure.code == ErrorCode::Busy { ErrorCode::CommandFailed } else { failure.code };
    AppError { code, ..failure }
}

/// Whether this code of a workflow's ticket means that its command did nothing. Then no task was started.
pub fn did_nothing(code: &str) -> bool {
    [ErrorCode::CommandFailed, ErrorCode::CommandNotAllowed].iter().any(|one| one.as_str() == code)
}

async fn script<'a>(
    context: &'a OperatorContext,
    user: &'a PersonStatus,
    workflow: &HelpdeskWorkflow,
    first: &'a CustomActivity,
) -> Result<PreparedScript<'a>, AppError> {
    let operator: Identifier = OPERATOR_KEY.parse().map_err(AppError::internal)?;
    let values = RunValues::default().with([(operator, user.operator.clone())].into());
    let place = ScriptLocation {
        request: context.visitor.request(),
        policy: user.policy.id,
        workflow: Some(workflow.id),
        activity: first.name.clone(),
        phase: ScriptPhase::PreLoad,
        is_private: false,
    };
    let scene = ScriptContext {
        app: &context.app,
        user: &user.record.user,
        values: values.ok_or_else(|| AppError::internal("the operator's name is too long for a script"))?,
        place,
    };
    PreparedScript::at(scene, &first.script, &first.reads).await
}
