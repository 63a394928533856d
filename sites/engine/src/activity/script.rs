//! Runs an administrator's script and command for one user: in a custom activity, around a built-in one, or before a
//! helpdesk workflow.
//!
//! Invariants: a script receives the declared attributes, the input of the administrator's form, the time and the run's
//! values, but no secret. Its answer goes only to the page for which it ran, into that run, and into the note of a
//! helpdesk workflow. Its printed output goes to administrators, never to a user's page.

use super::label;
use crate::app::App;
use crate::app::script_runs::{ScriptLocation, ScriptOutcome, ScriptRun};
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::run::{RunContext, RunValues};
use passquorum_domain::directory::UserRef;
use passquorum_domain::policy::workflow::{Activity, Identifier, UserAttribute};
use passquorum_domain::ports::{
    ExtensionError, ExtensionOutcome, ScriptError, ScriptInput, ScriptOutput, ScriptPhase,
};
use passquorum_domain::types::error_code::ErrorCode;
use std::collections::{BTreeMap, BTreeSet};

/// The input of a form that an administrator defined.
pub type FormInput = BTreeMap<Identifier, String>;

/// The user for whom a script or command runs, and the place where it runs.
pub struct ScriptContext<'a> {
    pub app: &'a App,
    pub user: &'a UserRef,
    /// The values stored so far.
    pub values: RunValues,
    pub location: ScriptLocation,
}

/// The place of the run's present activity, before its script has received any input.
fn current_location(context: &RunContext<'_>) -> ScriptLocation {
    let progress = context.progress;
    let activity = match context.activity() {
        Some(Activity::Custom(custom)) => custom.name.clone(),
        Some(built_in) => label(built_in).to_owned(),
        None => String::new(),
    };
    ScriptLocation {
        request: context.request_id,
        policy: progress.policy,
        workflow: progress.plan.map(|plan| plan.workflow),
        activity,
        phase: ScriptPhase::PreLoad,
        is_private: false,
    }
}

/// A script with the input that it receives in every phase.
pub struct PreparedScript<'a> {
    context: ScriptContext<'a>,
    text: &'a str,
    user: BTreeMap<String, String>,
}

impl<'a> PreparedScript<'a> {
    /// Prepares the script for the user of this run. Fails for an unknown name.
    pub(super) async fn for_run(
        context: &'a RunContext<'_>,
        text: &'a str,
        reads: &BTreeSet<UserAttribute>,
    ) -> Result<Self, AppError> {
        let app = context.app;
        let user = context.require_user()?;
        let values = context.progress.values.clone();
        Self::new(ScriptContext { app, user, values, location: current_location(context) }, text, reads).await
    }

    /// Prepares the script for a scene, and reads the attributes that it declares.
    pub async fn new(
        context: ScriptContext<'a>,
        text: &'a str,
        reads: &BTreeSet<UserAttribute>,
    ) -> Result<Self, AppError> {
        let ScriptContext { app, user, .. } = context;
        let mut found = if reads.is_empty() {
            BTreeMap::new()
        } else {
            app.ports.directories.open(user.connection).await?.read_attributes(user, reads).await?
        };
        let mut value = |attribute| found.remove(attribute).unwrap_or_default();
        let user = reads.iter().map(|attribute| (attribute.name().to_owned(), value(attribute))).collect();
        Ok(Self { context, text, user })
    }

    fn build_input(&self, phase: ScriptPhase, form: FormInput, values: &RunValues) -> ScriptInput {
        let ports = &self.context.app.ports;
        ScriptInput {
            phase,
            time: Some(ports.now().into()),
            person: None,
            user: self.user.clone(),
            form,
            values: values.as_map().clone(),
        }
    }

    /// Runs one phase. Returns the script's answer and the run's new values.
    async fn run_phase(
        &self,
        phase: ScriptPhase,
        form: &FormInput,
        values: &RunValues,
    ) -> Result<(ScriptOutput, RunValues), AppError> {
        if self.text.trim().is_empty() {
            return Ok((ScriptOutput::default(), values.clone()));
        }
        let app = self.context.app;
        let input = self.build_input(phase, form.clone(), values);
        let call = app.ports.extensions.run_script(self.text, &input);
        Ok(run_and_record(app, self.context.location.with_input(&input), values, call).await?)
    }

    /// The texts that the script adds to the page. Fails if the script refuses the user.
    pub async fn pre_load(&self) -> Result<Vec<String>, AppError> {
        let (output, _) =
            self.run_phase(ScriptPhase::PreLoad, &FormInput::new(), &self.context.values).await?;
        match output.refuse {
            Some(reason) => Err(refusal_error(reason)),
            None => Ok(output.show),
        }
    }

    /// Runs the script for a valid form. Returns the run's new values, or the reason why the script refuses.
    pub async fn pre_execute(&self, form: &FormInput) -> Result<Result<RunValues, String>, AppError> {
        // The user may have been refused the page, or may have opened it long ago, and can still send its form.
        self.pre_load().await?;
        let mut values = self.context.values.clone();
        for phase in [ScriptPhase::PostLoad, ScriptPhase::PreExecuting] {
            let (output, new_values) = self.run_phase(phase, form, &values).await?;
            if let Some(reason) = output.refuse {
                return Ok(Err(reason));
            }
            values = new_values;
        }
        Ok(Ok(values))
    }

    /// A future that runs a command. It returns the reason for a refusal, if any, and the run's new values.
    pub fn run_command(
        &self,
        command: &Identifier,
        form: FormInput,
        values: RunValues,
    ) -> impl Future<Output = Result<(Option<String>, RunValues), ExtensionError>> + Send + use<> {
        let mut input = self.build_input(ScriptPhase::Executing, form, &values);
        input.person = Some(self.context.user.guid.to_string());
        let location = self.context.location.with_input(&input);
        let app = self.context.app.clone();
        let command = command.clone();
        async move {
            let call = app.ports.extensions.run_command(&command, &input);
            let (output, new_values) = run_and_record(&app, location, &values, call).await?;
            Ok((output.refuse, new_values))
        }
    }
}

/// Waits for a script or command, and records the outcome for administrators. Unless it refuses, the values that it
/// sets are added to the run's.
async fn run_and_record(
    app: &App,
    location: ScriptLocation,
    values: &RunValues,
    call: impl Future<Output = ExtensionOutcome>,
) -> Result<(ScriptOutput, RunValues), ExtensionError> {
    let at = app.ports.now();
    let ExtensionOutcome { result, log } = call.await;
    let finished = result.and_then(|mut output| {
        let set = std::mem::take(&mut output.set);
        let new_values =
            if output.refuse.is_some() { Some(values.clone()) } else { values.with_updates(set) };
        new_values.map(|new_values| (output, new_values)).ok_or_else(|| too_many_values_error(location.phase))
    });
    let outcome = match &finished {
        Ok((ScriptOutput { refuse: None, .. }, _)) => ScriptOutcome::WentOn,
        Ok(_) => ScriptOutcome::Refused,
        Err(error) => ScriptOutcome::Failed(error.to_string()),
    };
    app.script_runs.record(ScriptRun {
        location,
        at,
        took: app.ports.now().since(at),
        outcome,
        printed: log,
    });
    finished
}

/// The error for values that do not fit into a run. A command has already had its effects by then.
fn too_many_values_error(phase: ScriptPhase) -> ExtensionError {
    let message = "it stores more values than a run can hold".to_owned();
    match phase {
        ScriptPhase::Executing => ExtensionError::Unknown(message),
        ScriptPhase::PreLoad | ScriptPhase::PostLoad | ScriptPhase::PreExecuting => {
            ScriptError { line: 0, column: 0, message }.into()
        }
    }
}

/// A refusal that the user reads instead of the page.
pub fn refusal_error(reason: String) -> AppError {
    AppError::new(ErrorCode::Forbidden).with_message(reason)
}

/// A refusal that the user reads as an error of the form, on the same page.
pub(super) fn refusal_field_errors(reason: String) -> FieldErrors {
    let mut problems = FieldErrors::default();
    problems.add("", reason);
    problems
}
