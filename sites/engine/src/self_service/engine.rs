//! Carries out the requests of the Self-Service site on a node with the realm key.

mod start;

use super::call;
use super::outcome::RetryForm;
use super::run_page::{PageContent, ProofKind};
use super::tasks::{CONTROLLER_FIELD, DOMAIN_FIELD, LANGUAGE_FIELD, PAGE_LANGUAGE_FIELD, RequestedTask};
use super::{
    CurrentStep, RunSummary, SearchOutcome, SelfService, StepState, SubmitResponse, confirmation, search,
    steps, systems,
};
use crate::app::App;
use crate::approvals::{self, MANAGER_TASK};
use crate::error::AppError;
use crate::error::field_errors::{FieldErrors, RejectedForm};
use crate::first_password;
use crate::locale::Texts;
use crate::methods::calls::NUMBER_FIELD;
use crate::offline::spelling::SpelledResponse;
use crate::ports::request_state;
use crate::run::{self, NextStep, RunConfig, RunContext, RunOutcome, RunProgress, RunSubject};
use crate::visitor::session::{SealedCookie, SealedRun, store};
use crate::visitor::{FormData, Visitor, csrf};
use crate::{activity, offline, request_log};
use async_trait::async_trait;
use passquorum_domain::config::PersonalData;
use passquorum_domain::directory::ClientController;
use passquorum_domain::policy::workflow::{Activity, WorkflowKind};
use passquorum_domain::ports::Consistency;
use passquorum_domain::state::RealmState;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::language::Language;
use passquorum_offline::code::ResponseCode;
use start::{RequestedUser, begin_run, begin_run_from_link};
use std::sync::Arc;

#[derive(Clone)]
pub struct Engine(pub App);

#[async_trait]
impl SelfService for Engine {
    async fn csrf_token(&self, visitor: &Visitor) -> Result<String, AppError> {
        self.derive_csrf_token(visitor).map_err(|error| error.localize(&self.texts_in(None)))
    }

    async fn start_run(
        &self,
        visitor: &Visitor,
        task: RequestedTask,
        form: FormData,
    ) -> Result<SealedRun, AppError> {
        let texts = self.page_texts(&form);
        let work = Box::pin(self.begin(visitor, task, &form));
        request_log::step(visitor.request_id(), "start", work).await.map_err(|error| error.localize(&texts))
    }

    async fn search(&self, visitor: &Visitor, form: FormData) -> Result<SearchOutcome, AppError> {
        let texts = self.page_texts(&form);
        self.check_csrf(visitor, &form).map_err(|error| error.localize(&texts))?;
        let work = Box::pin(search::search(&self.0, visitor, &form));
        let outcome = request_log::step(visitor.request_id(), "search", work).await;
        Ok(match outcome.map_err(|error| error.localize(&texts))? {
            SearchOutcome::Check { view, problems } => {
                SearchOutcome::Check { view, problems: problems.localize(&texts) }
            }
            other => other,
        })
    }

    async fn show_step(
        &self,
        visitor: &Visitor,
        language: Language,
        run: SealedRun,
    ) -> Result<Box<CurrentStep>, AppError> {
        let texts = self.texts_in(Some(&language));
        let work = Box::pin(async {
            let progress = self.open_run(visitor, &run).await?;
            self.build_step(visitor, &progress, Some(language), None).await
        });
        let work = Box::pin(request_state::scope(work));
        request_log::step(visitor.request_id(), "show", work).await.map_err(|error| error.localize(&texts))
    }

    async fn submit_step(
        &self,
        visitor: &Visitor,
        only_task: Option<WorkflowKind>,
        run: SealedRun,
        form: FormData,
    ) -> Result<SubmitResponse, AppError> {
        let texts = self.page_texts(&form);
        let work = Box::pin(self.process_step(visitor, only_task, &run, &form));
        let work = Box::pin(request_state::scope(work));
        let response = request_log::step(visitor.request_id(), "submit", work).await;
        Ok(match response.map_err(|error| error.localize(&texts))? {
            SubmitResponse::Retry { run, problems, step } => SubmitResponse::Retry {
                run,
                problems: problems.localize(&texts),
                step: step.map_err(|error| error.localize(&texts)),
            },
            SubmitResponse::Failed { run, error } => {
                SubmitResponse::Failed { run, error: error.localize(&texts) }
            }
            other => other,
        })
    }

    async fn submit_objection(&self, visitor: &Visitor, form: FormData) -> Result<bool, AppError> {
        let texts = self.page_texts(&form);
        self.check_csrf(visitor, &form).map_err(|error| error.localize(&texts))?;
        let work = Box::pin(super::objection::submit(&self.0.ports, visitor, &form));
        request_log::step(visitor.request_id(), "object", work).await.map_err(|error| error.localize(&texts))
    }

    async fn end_run(&self, visitor: &Visitor, run: SealedRun) -> Result<(), AppError> {
        // A run that cannot be read has expired already.
        let Ok(progress) = self.open_run(visitor, &run).await else { return Ok(()) };
        let work = Box::pin(run::end(&self.0, &progress));
        request_log::step(visitor.request_id(), "leave", work)
            .await
            .map_err(|error| error.localize(&self.texts_in(None)))
    }
}

impl Engine {
    /// The texts in the language of the visitor's page.
    fn page_texts(&self, form: &FormData) -> Texts {
        self.texts_in(parse_language(form, PAGE_LANGUAGE_FIELD).as_ref())
    }

    fn texts_in(&self, language: Option<&Language>) -> Texts {
        self.0.locales().first_available(language)
    }

    fn derive_csrf_token(&self, visitor: &Visitor) -> Result<String, AppError> {
        Ok(csrf::token(&self.0.ports, visitor.browser())?)
    }

    fn check_csrf(&self, visitor: &Visitor, form: &FormData) -> Result<(), AppError> {
        csrf::check(&self.0.ports, visitor.browser(), form.text(csrf::TOKEN_FIELD))
    }

    async fn open_run(&self, visitor: &Visitor, run: &SealedRun) -> Result<RunProgress, AppError> {
        let sealed = store::fetch(&self.0.ports, &run.0).await?.map(SealedRun);
        RunProgress::open(&self.0.ports, visitor.browser(), sealed.as_ref().unwrap_or(run))
    }

    /// Seals the run for the browser until the next step.
    async fn seal_run(
        &self,
        visitor: &Visitor,
        run_config: Option<&RunConfig>,
        progress: &RunProgress,
    ) -> Result<SealedRun, AppError> {
        let ports = &self.0.ports;
        if visitor.is_program() {
            return progress.seal(ports, visitor.browser(), progress.expires);
        }
        let until =
            run_config.map_or(progress.expires, |run_config| run_config.idle_deadline(progress, ports.now()));
        let SealedRun(sealed) = progress.seal(ports, visitor.browser(), until)?;
        Ok(SealedRun(store::store_if_long(ports, SealedCookie::Progress, sealed, progress.expires).await))
    }

    async fn begin(
        &self,
        visitor: &Visitor,
        task: RequestedTask,
        form: &FormData,
    ) -> Result<SealedRun, AppError> {
        self.check_csrf(visitor, form)?;
        if let Some(code) = form.text(first_password::CODE_FIELD) {
            let texts = self.page_texts(form);
            let mut progress = begin_run_from_link(&self.0, visitor.origin(), code, &texts).await?;
            progress.language = parse_language(form, LANGUAGE_FIELD);
            return self.seal_run(visitor, None, &progress).await;
        }
        let (search_result, name) = search::selected_user(&self.0, visitor.browser(), form)?.unzip();
        let requested = RequestedUser {
            visitor,
            login_name: name.as_deref().or(form.text("name")).unwrap_or("").trim(),
            search_result,
            domain: form.text(DOMAIN_FIELD).filter(|domain| !domain.is_empty()),
            client_dc: form.text(CONTROLLER_FIELD).and_then(ClientController::parse),
        };
        if form.text(MANAGER_TASK).is_some() {
            let config = self.0.ports.current_config().await?;
            approvals::ensure_managers_approve(&config)?;
            let task = RequestedTask::Kind(WorkflowKind::ForgotPassword);
            let start = Box::pin(begin_run(&self.0, visitor.origin(), task, &requested));
            let mut progress = self.0.with_fixed_timing(start).await?;
            progress.language = parse_language(form, LANGUAGE_FIELD);
            let progress =
                progress.for_consent(run::ConsentPurpose::Approval, self.page_texts(form).text("approvals"));
            return self.seal_run(visitor, None, &progress).await;
        }
        if let Some(number) = form.text(NUMBER_FIELD) {
            let texts = self.page_texts(form);
            let start = Box::pin(async {
                let task = RequestedTask::Kind(WorkflowKind::ForgotPassword);
                let progress = begin_run(&self.0, visitor.origin(), task, &requested).await?;
                call::enter_number(&self.0.ports, visitor.origin(), progress, number, &texts).await
            });
            let progress = self.0.with_fixed_timing(start).await?;
            return self.seal_run(visitor, None, &progress).await;
        }
        let mut problems = FieldErrors::default();
        let offline = offline::OfflineChallenge::from_form(form, &mut problems);
        if let Some((_, message)) = problems.all().first() {
            return Err(AppError::bad_input(message.clone()));
        }
        let mut progress =
            self.0.with_fixed_timing(begin_run(&self.0, visitor.origin(), task, &requested)).await?;
        progress.language = parse_language(form, LANGUAGE_FIELD);
        progress.offline = offline;
        self.seal_run(visitor, None, &progress).await
    }

    async fn read_state(&self, progress: &RunProgress) -> Result<Arc<RealmState>, AppError> {
        let state = self.0.ports.request_state().await;
        state.map_err(|error| RunConfig::reword_read_error(&self.0, progress, error))
    }

    /// The cookie says how a run ended, and its last page decides nothing. That page asks the cluster only for what it shows.
    async fn read_page_state(
        &self,
        progress: &RunProgress,
    ) -> Result<(Arc<RealmState>, Consistency), AppError> {
        let local = self.0.ports.consensus.local_state();
        let has_workflow = progress
            .plan
            .zip(local.config())
            .is_some_and(|(plan, config)| plan.revision.0 <= config.revision.0);
        let shows_results = progress.delivered.is_some() || progress.offline.is_some();
        if progress.outcome.is_some() && has_workflow && !shows_results {
            return Ok((local, Consistency::Local));
        }
        match self.read_state(progress).await {
            Ok(state) => Ok((state, Consistency::Linearizable)),
            Err(_) if progress.outcome.is_some() => Ok((local, Consistency::Local)),
            Err(error) => Err(error),
        }
    }

    async fn build_step(
        &self,
        visitor: &Visitor,
        progress: &RunProgress,
        language: Option<Language>,
        form: Option<&FormData>,
    ) -> Result<Box<CurrentStep>, AppError> {
        let (state, consistency) = self.read_page_state(progress).await?;
        let run_config = RunConfig::from_state(&self.0, &state, progress, language)?;
        let texts = self.texts_in(run_config.language());
        let step = match progress.outcome {
            Some(outcome) => StepState::Ended(outcome),
            None => {
                run_config.check_not_locked(progress)?;
                let rejected = progress.activity_state.rejected_form.as_ref();
                let last_input = rejected.map(|rejected| FormData::from(rejected.entered.clone()));
                let render = steps::show(
                    &self.0,
                    &run_config,
                    progress,
                    visitor,
                    form.or(last_input.as_ref()),
                    &texts,
                );
                let view = self.with_timing_guard(&run_config, progress, render).await;
                let view = view.map_err(|error| run_config.reword_error(progress, error))?;
                StepState::Open { view, csrf: self.derive_csrf_token(visitor)? }
            }
        };
        let user_name = display_name(&self.0, &run_config, progress).await;
        let current = CurrentStep { run: RunSummary::new(progress, &run_config, user_name), step };
        if !self.0.ports.has_level(FeatureLevel::SEVENTH) {
            return Ok(Box::new(current));
        }
        let run = RunSummary { activities: Vec::new(), ..current.run.clone() };
        let rejected = progress
            .activity_state
            .rejected_form
            .as_ref()
            .map(|rejected| rejected.problems.clone())
            .unwrap_or_default();
        let mut page = current.into_page(&texts)?;
        match &mut page.content {
            PageContent::Step { problems, proof, .. } => {
                let is_confirming =
                    matches!(progress.activity_state.nested_dialogue, Some(run::NestedDialogue::Confirm(_)));
                (*problems, *proof) = (rejected, proof.or(is_confirming.then_some(ProofKind::Other)));
            }
            PageContent::End(end) if progress.consent == Some(run::ConsentPurpose::Approval) => {
                super::approval::describe_decision(progress, &texts, end);
            }
            PageContent::End(end)
                if progress.consent == Some(run::ConsentPurpose::Call)
                    && progress.outcome == Some(RunOutcome::Needless) =>
            {
                call::describe_decline(&texts, end);
            }
            PageContent::End(end) => {
                end.response = self
                    .offline_response(progress)
                    .await?
                    .map(|response| SpelledResponse::new(response, &texts));
                let context = RunContext::new(&self.0, &run_config, progress, visitor);
                confirmation::add_account_state(&context, run_config.activities(), end).await;
                if systems::add_results(&context, &state, consistency, end)? {
                    end.retry = Some(RetryForm {
                        form: systems::retry_form(&texts).into(),
                        csrf: self.derive_csrf_token(visitor)?,
                        problems: rejected,
                    });
                }
            }
        }
        // A node that does not know the activity can draw this.
        let step = StepState::Localized(serde_json::to_string(&page).map_err(AppError::internal)?);
        Ok(Box::new(CurrentStep { run, step }))
    }

    /// The response for the user's computer. The last page shows it.
    async fn offline_response(&self, progress: &RunProgress) -> Result<Option<ResponseCode>, AppError> {
        if progress.outcome.is_none() || progress.offline.is_none() {
            return Ok(None);
        }
        let ports = &self.0.ports;
        offline::stored_response(
            ports,
            &*self.read_state(progress).await?,
            progress.offline_response_key(ports)?,
        )
    }

    async fn process_step(
        &self,
        visitor: &Visitor,
        only_task: Option<WorkflowKind>,
        run: &SealedRun,
        form: &FormData,
    ) -> Result<SubmitResponse, AppError> {
        self.check_csrf(visitor, form)?;
        let mut progress = self.open_run(visitor, run).await?;
        // An email has the language of the page that caused it.
        progress.language = parse_language(form, LANGUAGE_FIELD).or(progress.language);
        // These errors belong to the form before.
        progress.activity_state.rejected_form = None;
        let progress = &progress;
        // A task that the user started at the full site continues there, not at a page that offers only one task.
        if only_task.is_some_and(|only_task| only_task != progress.kind) {
            return Err(AppError::new(ErrorCode::SessionExpired));
        }
        let marker = form.text("step").unwrap_or("");
        if progress.is_foreign_marker(marker) {
            return Err(run::replaced_error());
        }
        let is_retry = progress.delivered.is_some() && form.text(systems::PASSWORD_FIELD).is_some();
        if (progress.outcome.is_some() && !is_retry) || marker != progress.step_marker() {
            return Ok(SubmitResponse::Stale);
        }
        let language = parse_language(form, PAGE_LANGUAGE_FIELD);
        let state = self.read_state(progress).await?;
        if progress.outcome.is_none()
            && let Some(mut finished) = run::find_finished_run(&self.0, &state, progress, form)?
        {
            if let Ok(run_config) = RunConfig::from_state(&self.0, &state, progress, None) {
                finished.delivered =
                    RunContext::new(&self.0, &run_config, progress, visitor).delivered_password(form)?;
            }
            return Ok(SubmitResponse::Continue(self.seal_run(visitor, None, &finished).await?));
        }
        let run_config = RunConfig::from_state(&self.0, &state, progress, language.clone())?;
        let submission = steps::submit(&self.0, &run_config, progress, visitor, form);
        let submitted = self.with_timing_guard(&run_config, progress, submission).await;
        log_activity(run_config.current_activity(progress), submitted.as_ref().map(|(_, next)| next));
        let (updated, next) = submitted?;
        Ok(match next {
            NextStep::Advance(_) | NextStep::Stay(_) | NextStep::End(_) => {
                if let Some(outcome) = updated.outcome.filter(|_| progress.outcome.is_none()) {
                    run::finish(&self.0.ports, progress, form, outcome).await;
                }
                SubmitResponse::Continue(self.seal_run(visitor, Some(&run_config), &updated).await?)
            }
            NextStep::Retry(problems) => {
                // At feature level 6 all forms of a step have the same id, and errors are shown in the answer to the form.
                let counts_tries = self.0.ports.consensus.local_state().level() >= FeatureLevel::SEVENTH;
                let updated = if counts_tries { updated.with_next_try() } else { updated };
                let with_errors = if counts_tries && !visitor.is_program() {
                    let last_input = run_config
                        .current_activity(&updated)
                        .map(|activity| activity::retained_fields(activity, form));
                    let problems = problems.clone().localize(&self.texts_in(language.as_ref()));
                    // A long cookie is stored, and a stranger must not write to the log with each form.
                    let may_grow =
                        run_config.is_authenticated(&updated) && self.0.ports.has_level(FeatureLevel::EIGHTH);
                    updated.with_rejected_form(
                        RejectedForm { problems, entered: last_input.unwrap_or_default() },
                        may_grow,
                    )
                } else {
                    None
                };
                if let Some(with_errors) = with_errors {
                    return Ok(SubmitResponse::Continue(
                        self.seal_run(visitor, Some(&run_config), &with_errors).await?,
                    ));
                }
                // Even if the step cannot be shown again, the browser must learn that a ticket was used.
                let run = self.seal_run(visitor, Some(&run_config), &updated).await?;
                SubmitResponse::Retry {
                    run,
                    problems,
                    step: self.build_step(visitor, &updated, language, Some(form)).await,
                }
            }
            NextStep::Fail(error) => {
                let error = run_config.reword_error(progress, error);
                SubmitResponse::Failed {
                    run: self.seal_run(visitor, Some(&run_config), &updated).await?,
                    error,
                }
            }
        })
    }

    /// Runs a step. As long as the user has not proved who they are, it ends at the time grid.
    async fn with_timing_guard<T>(
        &self,
        run_config: &RunConfig,
        progress: &RunProgress,
        step: impl Future<Output = Result<T, AppError>>,
    ) -> Result<T, AppError> {
        if !run_config.is_authenticated(progress)
            || run_config.current_activity(progress).is_some_and(Activity::authenticates)
        {
            self.0.with_fixed_timing(step).await
        } else {
            step.await
        }
    }
}

/// The name of the user on the pages of a run. Before a proof it depends only on the typed name, so that an unknown name looks like
/// any other.
async fn display_name(app: &App, run_config: &RunConfig, progress: &RunProgress) -> String {
    let personal_data = run_config.config().general.personal_data;
    let login_name = personal_data.account_name(&progress.login_name).into_owned();
    let RunSubject::User { user, .. } = &progress.subject else { return login_name };
    if personal_data != PersonalData::DisplayName
        || progress.outcome.is_some()
        || !run_config.is_authenticated(progress)
    {
        return login_name;
    }
    let record = match app.ports.directories.open(user.connection).await {
        Ok(directory) => directory.read_user(user).await,
        Err(error) => Err(error),
    };
    // If the domain does not answer, the typed name is good enough.
    record.map_or(login_name, |record| record.display_name)
}

fn log_activity(current: Option<&Activity>, next: Result<&NextStep, &AppError>) {
    let result = match next {
        Ok(NextStep::Advance(_)) => "passed",
        Ok(NextStep::Stay(_)) => "continues",
        Ok(NextStep::Retry(_)) => "input refused",
        Ok(NextStep::End(RunOutcome::Unknown)) => ErrorCode::UnknownOutcome.as_str(),
        Ok(NextStep::End(_)) => "ended",
        Ok(NextStep::Fail(error)) | Err(error) => error.code.as_str(),
    };
    tracing::debug!(kind = current.map(activity::key), result, "activity");
}

fn parse_language(form: &FormData, field: &str) -> Option<Language> {
    form.text(field).and_then(|tag| tag.parse().ok())
}
