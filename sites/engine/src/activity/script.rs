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
    pub place: ScriptLocation,
}

/// The place of the run's present activity, before its script has received any input.
fn place(context: &RunContext<'_>) -> ScriptLocation {
    let progress = context.progress;
    let activity = match context.activity() {
        Some(Activity::Custom(own)) => own.name.clone(),
        Some(built_in) => label(built_in).to_owned(),
        None => String::new(),
    };
    ScriptLocation {
        request: context.request,
        policy: progress.policy,
        workflow: progress.plan.map(|plan| plan.workflow),
        activity,
        phase: ScriptPhase::PreLoad,
        is_private: false,
    }
}

/// A script with the input that it receives in every phase.
pub struct PreparedScript<'a> {
    scene: ScriptContext<'a>,
    text: &'a str,
    user: BTreeMap<String, String>,
}

impl<'a> PreparedScript<'a> {
    /// Prepares the script for the user of this run. Fails for an unknown name.
    pub(super) async fn of(
        context: &'a RunContext<'_>,
        text: &'a str,
        reads: &BTreeSet<UserAttribute>,
    ) -> Result<Self, AppError> {
        let app = context.app;
        let user = context.known_user()?;
        let values = context.progress.values.clone();
        Self::at(ScriptContext { app, user, values, place: place(context) }, text, reads).await
    }

    /// Prepares the script for a scene, and reads the attributes that it declares.
    pub async fn at(
        scene: ScriptContext<'a>,
        text: &'a str,
        reads: &BTreeSet<UserAttribute>,
    ) -> Result<Self, AppError> {
        let ScriptContext { app, user, .. } = scene;
        let mut found = if reads.is_empty() {
            BTreeMap::new()
        } else {
            app.ports.directories.open(user.connection).await?.attributes(user, reads).await?
        };
        let mut value = |attribute| found.remove(attribute).unwrap_or_default();
        let user = reads.iter().map(|attribute| (attribute.name().to_owned(), value(attribute))).collect();
        Ok(Self { scene, text, user })
    }

    fn told(&self, phase: ScriptPhase, form: FormInput, values: &RunValues) -> ScriptInput {
        let ports = &self.scene.app.ports;
        ScriptInput {
            phase,
            time: Some(ports.now().into()),
            person: None,
            user: self.user.clone(),
            form,
            values: values.all().clone(),
        }
    }

    /// Runs one phase. Returns the script's answer and the run's new values.
    async fn answer(
        &self,
        phase: ScriptPhase,
        form: &FormInput,
        values: &RunValues,
    ) -> Result<(ScriptOutput, RunValues), AppError> {
        if self.text.trim().is_empty() {
            return Ok((ScriptOutput::default(), values.clone()));
        }
        let app = self.scene.app;
        let told = self.told(phase, form.clone(), values);
        let asked = app.ports.extensions.script(self.text, &told);
        Ok(follow(app, self.scene.place.told(&told), values, asked).await?)
    }

    /// The texts that the script adds to the page. Fails if the script refuses the user.
    pub async fn before_page(&self) -> Result<Vec<String>, AppError> {
        let (answered, _) = self.answer(ScriptPhase::PreLoad, &FormInput::new(), &self.scene.values).await?;
        match answered.refuse {
            Some(why) => Err(refusal(why)),
            None => Ok(answered.show),
        }
    }

    /// Runs the script for a valid form. Returns the run's new values, or the reason why the script refuses.
    pub async fn before_deed(&self, form: &FormInput) -> Result<Result<RunValues, String>, AppError> {
        // The user may have been refused the page, or may have opened it long ago, and can still send its form.
        self.before_page().await?;
        let mut values = self.scene.values.clone();
        for phase in [ScriptPhase::PostLoad, ScriptPhase::PreExecuting] {
            let (answered, kept) = self.answer(phase, form, &values).await?;
            if let Some(why) = answered.refuse {
                return Ok(Err(why));
            }
            values = kept;
        }
        Ok(Ok(values))
    }

    /// A future that runs a command. It returns the reason for a refusal, if any, and the run's new values.
    pub fn command(
        &self,
        command: &Identifier,
        form: FormInput,
        values: RunValues,
    ) -> impl Future<Output = Result<(Option<String>, RunValues), ExtensionError>> + Send + use<> {
        let mut told = self.told(ScriptPhase::Executing, form, &values);
        told.person = Some(self.scene.user.guid.to_string());
        let place = self.scene.place.told(&told);
        let app = self.scene.app.clone();
        let command = command.clone();
        async move {
            let asked = app.ports.extensions.command(&command, &told);
            let (answered, kept) = follow(&app, place, &values, asked).await?;
            Ok((answered.refuse, kept))
        }
    }
}

/// Waits for a script or command, and records the outcome for administrators. Unless it refuses, the values that it
/// sets are added to the run's.
async fn follow(
    app: &App,
    place: ScriptLocation,
    values: &RunValues,
    asked: impl Future<Output = ExtensionOutcome>,
) -> Result<(ScriptOutput, RunValues), ExtensionError> {
    let at = app.ports.now();
    let ExtensionOutcome { answer, printed } = asked.await;
    let ended = answer.and_then(|mut answered| {
        let set = std::mem::take(&mut answered.set);
        let kept = if answered.refuse.is_some() { Some(values.clone()) } else { values.with(set) };
        kept.map(|kept| (answered, kept)).ok_or_else(|| too_much(place.phase))
    });
    let outcome = match &ended {
        Ok((ScriptOutput { refuse: None, .. }, _)) => ScriptOutcome::WentOn,
        Ok(_) => ScriptOutcome::Refused,
        Err(error) => ScriptOutcome::Failed(error.to_string()),
    };
    app.script_runs.keep(ScriptRun { place, at, took: app.ports.now().since(at), outcome, printed });
    ended
}

/// The error for values that do not fit into a run. A command has already had its effects by then.
fn too_much(phase: ScriptPhase) -> ExtensionError {
    let message = "it stores more values than a run can hold".to_owned();
    match phase {
        ScriptPhase::Executing => ExtensionError::Unknown(message),
        ScriptPhase::PreLoad | ScriptPhase::PostLoad | ScriptPhase::PreExecuting => {
            ScriptError { line: 0, column: 0, message }.into()
        }
    }
}

/// A refusal that the user reads instead of the page.
pub fn refusal(why: String) -> AppError {
    AppError::new(ErrorCode::Forbidden).saying(why)
}

/// A refusal that the user reads as an error of the form, on the same page.
pub(super) fn refused(why: String) -> FieldErrors {
    let mut problems = FieldErrors::default();
    problems.add("", why);
    problems
}
