//! Carries out the requests of the Self-Service site on a node with the realm key.

mod outcome;
mod own_state;
mod page;
pub(super) mod start;
mod step_consensus;

use super::call;
use super::drill::{self, DrillAnswer};
use super::tasks::{
    CONTROLLER_FIELD, DOMAIN_FIELD, LANGUAGE_FIELD, ManagerTask, PAGE_LANGUAGE_FIELD, RequestedTask,
};
use super::{
    CurrentStep, ObjectionOutcome, SearchOutcome, SelfService, SubmitResponse, search, steps, systems,
};
use crate::app::App;

use crate::error::AppError;
use crate::error::field_errors::{FieldErrors, RejectedForm};
use crate::first_password;
use crate::locale::Texts;
use crate::methods::calls::NUMBER_FIELD;

use crate::ports::request_state;
use crate::run::{self, NextStep, RunConfig, RunContext, RunOutcome, RunProgress};
use crate::visitor::session::{SealedCookie, SealedRun, store};
use crate::visitor::{FormData, Visitor, csrf};
use crate::{activity, offline, request_log};
use passquorum_async_methods::async_methods;
use passquorum_domain::directory::ClientController;
use passquorum_domain::policy::workflow::{Activity, WorkflowKind};
use passquorum_domain::state::RealmState;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::language::Language;
use passquorum_domain::types::time::Timestamp;
use start::{RequestedUser, begin_run, begin_run_from_link};

use std::sync::Arc;
use step_consensus::StepConsensus;

/// The marker of the form that asks for more time. It names no step.
const EXTEND_MARKER: &str = "extend";

#[derive(Clone)]
pub struct Engine(pub App);

#[async_methods]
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
            let (progress, deadline) = self.open_run(visitor, &run).await?;
            self.build_step(visitor, &progress, deadline, Some(language), None).await
        });
        let work = Box::pin(request_state::scope(crate::users::share_reads(work)));
        request_log::step(visitor.request_id(), "show", work).await.map_err(|error| error.localize(&texts))
    }

    async fn submit_step(
        &self,
        visitor: &Visitor,
        run: SealedRun,
        form: FormData,
    ) -> Result<SubmitResponse, AppError> {
        let texts = self.page_texts(&form);
        let work = Box::pin(crate::users::share_reads(self.process_step(visitor, &run, &form)));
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

    async fn submit_objection(
        &self,
        visitor: &Visitor,
        form: FormData,
    ) -> Result<ObjectionOutcome, AppError> {
        let texts = self.page_texts(&form);
        self.check_csrf(visitor, &form).map_err(|error| error.localize(&texts))?;
        let work = Box::pin(super::objection::submit(&self.0.ports, visitor, &form));
        request_log::step(visitor.request_id(), "object", work).await.map_err(|error| error.localize(&texts))
    }

    async fn end_run(&self, visitor: &Visitor, run: SealedRun) -> Result<(), AppError> {
        // A run that cannot be read has expired already.
        let Ok((progress, _)) = self.open_run(visitor, &run).await else { return Ok(()) };
        let work = Box::pin(run::end(&self.0, &progress));
        request_log::step(visitor.request_id(), "leave", work)
            .await
            .map_err(|error| error.localize(&self.texts_in(None)))
    }

    async fn probe(&self, visitor: &Visitor, form: FormData) -> Result<DrillAnswer, AppError> {
        request_log::step(visitor.request_id(), "probe", Box::pin(drill::probe(&self.0.ports, &form))).await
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

    async fn open_run(
        &self,
        visitor: &Visitor,
        run: &SealedRun,
    ) -> Result<(RunProgress, Timestamp), AppError> {
        let sealed = store::fetch(&self.0.ports, &run.0).await?.map(SealedRun);
        RunProgress::open_with_deadline(&self.0.ports, visitor.browser(), sealed.as_ref().unwrap_or(run))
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
        if let Some(manager_task) = ManagerTask::ALL.into_iter().find(|task| form.text(task.slug()).is_some())
        {
            manager_task.require_offer(&*self.0.ports.current_config().await?)?;
            let task = RequestedTask::Kind(WorkflowKind::ForgotPassword);
            let start = Box::pin(begin_run(&self.0, visitor.origin(), task, &requested));
            let mut progress = self.0.with_fixed_timing(start).await?;
            progress.language = parse_language(form, LANGUAGE_FIELD);
            let progress = progress
                .for_consent(manager_task.purpose(), self.page_texts(form).text(manager_task.title().0));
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

    async fn process_step(
        &self,
        visitor: &Visitor,
        run: &SealedRun,
        form: &FormData,
    ) -> Result<SubmitResponse, AppError> {
        self.check_csrf(visitor, form)?;
        let (mut progress, _) = self.open_run(visitor, run).await?;
        // An email has the language of the page that caused it.
        progress.language = parse_language(form, LANGUAGE_FIELD).or(progress.language);
        // These errors belong to the form before.
        progress.activity_state.rejected_form = None;
        let progress = &progress;
        let marker = form.text("step").unwrap_or("");
        if marker == EXTEND_MARKER {
            let run_config = RunConfig::load(&self.0, progress, None).await?;
            // Only a verified user has an idle timeout.
            if !run_config.is_authenticated(progress) {
                return Ok(SubmitResponse::Stale);
            }
            return Ok(SubmitResponse::Continue(self.seal_run(visitor, Some(&run_config), progress).await?));
        }
        if progress.is_foreign_marker(marker) {
            return Err(run::replaced_error());
        }
        let is_retry = progress.delivered.is_some() && form.text(systems::PASSWORD_FIELD).is_some();
        if (progress.outcome.is_some() && !is_retry) || marker != progress.step_marker() {
            return Ok(SubmitResponse::Stale);
        }
        let mut assumption = own_state::for_form(&self.0, progress);
        loop {
            let (state, premise) = assumption.take().unzip();
            let consensus = Arc::new(StepConsensus::new(self.0.ports.clone(), premise));
            let engine = Self(self.0.with_consensus(consensus.clone()));
            let step = request_state::scope(async {
                if let Some(state) = state {
                    request_state::assume(state);
                }
                Box::pin(engine.take_step(&consensus, visitor, progress, form)).await
            });
            if let Some(response) = step.await? {
                return Ok(response);
            }
        }
    }

    /// None if this node's own state was outdated, so that nothing was done.
    async fn take_step(
        &self,
        consensus: &StepConsensus,
        visitor: &Visitor,
        progress: &RunProgress,
        form: &FormData,
    ) -> Result<Option<SubmitResponse>, AppError> {
        let ports = &self.0.ports;
        let language = parse_language(form, PAGE_LANGUAGE_FIELD);
        let state = self.read_state(progress).await?;
        if progress.outcome.is_none()
            && let Some(mut finished) = run::find_finished_run(&self.0, &state, progress, form)?
        {
            if let Ok(run_config) = RunConfig::from_state(&self.0, &state, progress, None) {
                finished.delivered =
                    RunContext::new(&self.0, &run_config, progress, visitor).delivered_password(form)?;
            }
            return Ok(Some(SubmitResponse::Continue(self.seal_run(visitor, None, &finished).await?)));
        }
        let mut run_config = RunConfig::from_state(&self.0, &state, progress, language.clone())?;
        if run_config.ends_with_password(progress) && state.level().has_safe_defaults() {
            run_config.finish = Some(run::finish_step(ports, progress, form, RunOutcome::Done)?);
        }
        let submission = Box::pin(async {
            let result = steps::submit(&self.0, &run_config, progress, visitor, form).await;
            consensus
                .confirm()
                .await
                .map_err(|error| RunConfig::reword_read_error(&self.0, progress, error.into()))?;
            Ok(steps::take_automatic_steps(&self.0, &state, visitor, language.as_ref(), result?).await)
        });
        let submitted = self.with_timing_guard(&run_config, progress, submission).await;
        if consensus.is_outdated() {
            return Ok(None);
        }
        log_activity(run_config.current_activity(progress), submitted.as_ref().map(|(_, next)| next));
        outcome::record_submission(&self.0, visitor, &run_config, progress, submitted.as_ref());
        let (mut updated, next) = submitted?;
        // Other steps need the room in the cookie.
        updated.last_commit = consensus
            .last_commit()
            .or(progress.last_commit)
            .filter(|_| own_state::is_plain_step(&run_config, &updated));
        if let Some(outcome) = updated
            .outcome
            .filter(|_| progress.outcome.is_none() && !matches!(next, NextStep::Fail(_) | NextStep::Retry(_)))
        {
            let finish = run::finish_step(ports, progress, form, outcome)?;
            // The user's task is done, so a failure is only logged.
            if !consensus.has_accepted(finish.request)
                && let Err(error) = ports.commit_step(finish).await
            {
                tracing::warn!(failure = %error, "could not end a finished task; a copy of its cookie stays valid for some minutes");
            }
        }
        self.respond(visitor, &run_config, progress, form, (updated, next)).await.map(Some)
    }

    async fn respond(
        &self,
        visitor: &Visitor,
        run_config: &RunConfig,
        progress: &RunProgress,
        form: &FormData,
        (updated, next): (RunProgress, NextStep),
    ) -> Result<SubmitResponse, AppError> {
        let language = parse_language(form, PAGE_LANGUAGE_FIELD);
        Ok(match next {
            NextStep::Advance(_) | NextStep::Stay(_) | NextStep::End(_) => {
                SubmitResponse::Continue(self.seal_run(visitor, Some(run_config), &updated).await?)
            }
            NextStep::Retry(problems) => {
                let updated = updated.with_next_try();
                let with_errors = if !visitor.is_program() {
                    let last_input = run_config
                        .current_activity(&updated)
                        .map(|activity| activity::retained_fields(activity, form));
                    let problems = problems.clone().localize(&self.texts_in(language.as_ref()));
                    // A long cookie is stored, and a stranger must not write to the log with each form.
                    let may_grow = run_config.is_authenticated(&updated);
                    updated.with_rejected_form(
                        RejectedForm { problems, entered: last_input.unwrap_or_default() },
                        may_grow,
                    )
                } else {
                    None
                };
                if let Some(with_errors) = with_errors {
                    return Ok(SubmitResponse::Continue(
                        self.seal_run(visitor, Some(run_config), &with_errors).await?,
                    ));
                }
                // Even if the step cannot be shown again, the browser must learn that a ticket was used.
                let run = self.seal_run(visitor, Some(run_config), &updated).await?;
                let deadline = run_config.idle_deadline(&updated, self.0.ports.now());
                SubmitResponse::Retry {
                    run,
                    problems,
                    step: self.build_step(visitor, &updated, deadline, language, Some(form)).await,
                }
            }
            NextStep::Fail(error) => {
                let error = run_config.reword_error(progress, error);
                SubmitResponse::Failed {
                    run: self.seal_run(visitor, Some(run_config), &updated).await?,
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
