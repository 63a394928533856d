//! Self-Service for programs through which users talk to passquorum: an intranet portal, a chat bot, a telephone system. They use the same
//! engine as the pages, so limits, refusals and audit records are the same.
//!
//! Invariants: a program learns no more than a browser would; no run is stored here, since the program carries it, sealed.

use super::run_page::PageContent;
use super::step_json::{EndJson, StepJson};
use super::tasks::{DOMAIN_FIELD, LANGUAGE_FIELD, ManagerTask, PAGE_LANGUAGE_FIELD, RequestedTask};
use crate::app::App;

use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{Texts, text};
use crate::offline::{CHALLENGE_FIELD, COMPUTER_FIELD};
use crate::run::RunProgress;
use crate::self_service::refusal::ApiRefusal;
use crate::self_service::{CurrentStep, SelfService, SubmitResponse};
use crate::visitor::session::SealedRun;
use crate::visitor::{FormData, Visitor, csrf};
use passquorum_domain::config::ConfigProblem;
use passquorum_domain::policy::workflow::WorkflowKind;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::language::Language;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::sync::Arc;

/// A request to start a workflow.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct StartRunRequest {
    /// The name in the URL of its first page, such as `forgot-password`, or the id of a workflow that an administrator defined.
    workflow: String,
    /// The user name, as a visitor would type it at the site.
    pub name: String,
    /// The domain, if the site has a list of domains.
    #[serde(default)]
    domain: Option<String>,
    /// The language of all texts for the user, including emails.
    #[serde(default)]
    language: Option<Language>,
    /// What the user's computer shows, for an offline reset.
    #[serde(default)]
    computer: Option<String>,
    #[serde(default)]
    challenge: Option<String>,
}

/// A request to submit or show the present step.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct StepRequest {
    run: SealedRun,
    /// The user's input. Without it the present step is only shown.
    #[serde(default)]
    fields: Option<BTreeMap<String, String>>,
}

/// The present place of a run.
#[derive(Serialize)]
pub struct RunPosition {
    run: SealedRun,
    #[serde(flatten)]
    position: PositionJson,
    /// The errors in the input. If there are any, the step is the same as before.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    problems: Vec<ConfigProblem>,
}

#[derive(Serialize)]
#[serde(rename_all = "kebab-case")]
enum PositionJson {
    Step(StepJson),
    End(EndJson),
}

/// A user who talks to a program.
pub struct ApiUser {
    app: App,
    engine: Arc<dyn SelfService>,
    visitor: Visitor,
    texts: Texts,
}

impl ApiUser {
    /// Starts a run and returns its first step.
    pub async fn start_run(
        app: &App,
        engine: Arc<dyn SelfService>,
        visitor: Visitor,
        request: StartRunRequest,
    ) -> Result<RunPosition, ApiRefusal> {
        let StartRunRequest { workflow, name, domain, language, computer, challenge } = request;
        let user = Self::new(app, engine, visitor, language.as_ref());
        let manager_task = ManagerTask::ALL.into_iter().find(|task| task.slug() == workflow);
        let fields = manager_task
            .map(|task| (task.slug().to_owned(), String::new()))
            .into_iter()
            .chain([("name".to_owned(), name)]);
        let form = FormData::from(Vec::from_iter(fields))
            .with_field(DOMAIN_FIELD, domain)
            .with_field(COMPUTER_FIELD, computer)
            .with_field(CHALLENGE_FIELD, challenge)
            .with_field(LANGUAGE_FIELD, language.map(String::from));
        let start = async {
            let task = RequestedTask::from_slug(&workflow)
                .or(manager_task.map(|_| RequestedTask::Kind(WorkflowKind::ForgotPassword)))
                .ok_or_else(|| AppError::new(ErrorCode::NotFound).with_message(text::TASK_NOT_OFFERED))?;
            user.engine.start_run(&user.visitor, task, user.add_hidden_fields(form)?).await
        };
        match start.await {
            Ok(run) => user.show_step(run).await,
            Err(error) => Err(user.to_refusal(error, None)),
        }
    }

    /// Submits or shows a step, and returns the place of the run after it.
    pub async fn continue_run(
        app: &App,
        engine: Arc<dyn SelfService>,
        visitor: Visitor,
        request: StepRequest,
    ) -> Result<RunPosition, ApiRefusal> {
        let StepRequest { run, fields } = request;
        let progress = RunProgress::open(&app.ports, visitor.browser(), &run);
        let language = progress.as_ref().ok().and_then(|progress| progress.language.as_ref());
        let user = Self::new(app, engine, visitor, language);
        let progress = progress.map_err(|error| user.to_refusal(error, None))?;
        let Some(fields) = fields else { return user.show_step(run).await };
        let form = FormData::from(fields.into_iter().collect::<Vec<_>>())
            .with_field("step", Some(progress.step_marker()))
            .with_field(LANGUAGE_FIELD, None);
        let submit = async {
            let form = user.add_hidden_fields(form)?;
            user.engine.submit_step(&user.visitor, run.clone(), form).await
        };
        match submit.await {
            Ok(SubmitResponse::Continue(run)) => user.show_step(run).await,
            // The run had ended before.
            Ok(SubmitResponse::Stale) => user.show_step(run).await,
            Ok(SubmitResponse::Retry { run, problems, step: Ok(step) }) => {
                user.build_position(run, *step, &problems)
            }
            Ok(
                SubmitResponse::Retry { run, step: Err(error), .. } | SubmitResponse::Failed { run, error },
            ) => Err(user.to_refusal(error, Some(run))),
            Err(error) => Err(user.to_refusal(error, None)),
        }
    }

    fn new(app: &App, engine: Arc<dyn SelfService>, visitor: Visitor, language: Option<&Language>) -> Self {
        Self { app: app.clone(), engine, visitor, texts: app.texts_in(language) }
    }

    /// Adds the CSRF token and the language, as a page would.
    fn add_hidden_fields(&self, form: FormData) -> Result<FormData, AppError> {
        let token = csrf::token(&self.app.ports, self.visitor.browser())?;
        let language = self.texts.language().to_string();
        Ok(form.with_field(csrf::TOKEN_FIELD, Some(token)).with_field(PAGE_LANGUAGE_FIELD, Some(language)))
    }

    async fn show_step(&self, run: SealedRun) -> Result<RunPosition, ApiRefusal> {
        let language = self.texts.language().clone();
        match self.engine.show_step(&self.visitor, language, run.clone()).await {
            Ok(step) => self.build_position(run, *step, &FieldErrors::default()),
            Err(error) => Err(self.to_refusal(error, Some(run))),
        }
    }

    fn build_position(
        &self,
        run: SealedRun,
        step: CurrentStep,
        problems: &FieldErrors,
    ) -> Result<RunPosition, ApiRefusal> {
        let page = step.into_page().map_err(|error| self.to_refusal(error, None))?;
        let position = match page.content {
            PageContent::Step { form, .. } => PositionJson::Step(form.into()),
            PageContent::End(end) => PositionJson::End(end.into()),
        };
        let problem = |(field, message): &(String, _)| ConfigProblem {
            field: field.clone(),
            message: self.texts.format(message),
        };
        Ok(RunPosition { run, position, problems: problems.all().iter().map(problem).collect() })
    }

    fn to_refusal(&self, error: AppError, run: Option<SealedRun>) -> ApiRefusal {
        let now = self.app.ports.now();
        ApiRefusal { run, ..ApiRefusal::from_error(&error, self.visitor.request_id(), &self.texts, now) }
    }
}
