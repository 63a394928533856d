//! Builds the page of a run's present step, or its last page.

use super::{Engine, own_state};
use crate::app::App;
use crate::error::AppError;
use crate::offline;
use crate::offline::spelling::SpelledResponse;
use crate::ports::request_state;
use crate::run::{self, RunConfig, RunContext, RunOutcome, RunProgress, RunSubject};
use crate::self_service::outcome::{EndPage, RetryForm};
use crate::self_service::run_page::{PageContent, ProofKind, RunPage, TimeLeft, progress_bar};
use crate::self_service::{CurrentStep, RunSummary, approval, call, confirmation, steps, systems, vouching};
use crate::visitor::step_form::Paragraph;
use crate::visitor::{FormData, Visitor};
use passquorum_domain::config::PersonalData;
use passquorum_domain::policy::workflow::{Activity, RegistrationGoal, WorkflowKind};
use passquorum_domain::ports::Consistency;
use passquorum_domain::state::RealmState;
use passquorum_domain::types::language::Language;
use passquorum_domain::types::time::Timestamp;
use passquorum_offline::code::ResponseCode;
use std::sync::Arc;

impl Engine {
    /// The cookie says how a run ended, and its last page decides nothing. That page asks the cluster only for what it shows.
    async fn read_page_state(
        &self,
        progress: &RunProgress,
        is_browser: bool,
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
        if let Some(state) = own_state::for_page(&self.0, progress).filter(|_| is_browser) {
            request_state::assume(Arc::clone(&state));
            return Ok((state, Consistency::Local));
        }
        match self.read_state(progress).await {
            Ok(state) => Ok((state, Consistency::Linearizable)),
            Err(_) if progress.outcome.is_some() => Ok((local, Consistency::Local)),
            Err(error) => Err(error),
        }
    }

    pub(super) async fn build_step(
        &self,
        visitor: &Visitor,
        progress: &RunProgress,
        deadline: Timestamp,
        language: Option<Language>,
        form: Option<&FormData>,
    ) -> Result<Box<CurrentStep>, AppError> {
        let (state, consistency) = self.read_page_state(progress, !visitor.is_program()).await?;
        let run_config = RunConfig::from_state(&self.0, &state, progress, language)?;
        let texts = self.texts_in(run_config.language());
        let rejected_form = progress.activity_state.rejected_form.as_ref();
        let rejected = rejected_form.map(|rejected| rejected.problems.clone()).unwrap_or_default();
        let mut run = RunSummary::new(progress, &run_config, String::new());
        let last = run.activities.len().saturating_add(1);
        let (mut content, current) = match progress.outcome {
            Some(outcome) => (PageContent::End(EndPage::new(&run, outcome, &texts)), last),
            None => {
                run_config.check_not_locked(progress)?;
                let last_input = rejected_form.map(|rejected| FormData::from(rejected.entered.clone()));
                let render = steps::show(
                    &self.0,
                    &run_config,
                    progress,
                    visitor,
                    form.or(last_input.as_ref()),
                    &texts,
                );
                let form = if !visitor.is_program() && own_state::is_same_for_everybody(&run_config, progress)
                {
                    render.await
                } else {
                    self.with_timing_guard(&run_config, progress, render).await
                };
                let form = form.inspect_err(|error| {
                    super::outcome::record_failure(&self.0, &run_config, progress, error)
                });
                let step = PageContent::Step {
                    form: form.map_err(|error| run_config.reword_error(progress, error))?,
                    problems: rejected.clone(),
                    csrf: self.derive_csrf_token(visitor)?,
                    proof: run.activities.get(run.position).and_then(ProofKind::for_activity),
                };
                (step, run.position.saturating_add(1).min(last))
            }
        };
        run.user_name = display_name(&self.0, &run_config, progress).await;
        let time_left = Some(TimeLeft {
            minutes: deadline.since(self.0.ports.now()).0.saturating_add(30_000) / 60_000,
            can_extend: deadline < progress.expires,
        });
        match &mut content {
            PageContent::Step { form, proof, .. } => {
                if !run_config.is_authenticated(progress)
                    && is_closed_to_some(&self.0, &run_config, progress, visitor)
                {
                    form.notes.push(Paragraph::muted([texts.text("task-inside-for-some")]));
                }
                let is_confirming =
                    matches!(progress.activity_state.nested_dialogue, Some(run::NestedDialogue::Confirm(_)));
                *proof = proof.or(is_confirming.then_some(ProofKind::Other));
            }
            PageContent::End(end) if progress.consent == Some(run::ConsentPurpose::Approval) => {
                approval::describe_decision(progress, &texts, end);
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
                confirmation::add_reset_ability(&context, run_config.activities(), end).await;
                confirmation::add_skipped_reset(&context, run_config.activities(), end).await;
                end.text.extend(vouching::describe_voucher(&context, &texts).await);
                end.offers_registration = progress.kind == WorkflowKind::ManagePasswords
                    && end.is_certain
                    && context.is_in_browser()
                    && context.should_register().await.unwrap_or(false);
                end.links_to_methods = end.is_certain
                    && has_skipped_method_list(&run_config, progress)
                    && context.can_start_registration();
                if systems::add_results(&context, &state, consistency, end)? {
                    end.retry = Some(RetryForm {
                        form: systems::retry_form(&texts).into(),
                        csrf: self.derive_csrf_token(visitor)?,
                        problems: rejected,
                    });
                }
            }
        }
        let mut bar = progress_bar(&run.activities, current, &texts);
        if progress.consent == Some(run::ConsentPurpose::Vouching)
            && let [.., consent, _] = bar.as_mut_slice()
        {
            consent.label = texts.text("part-passcode");
        }
        let page = RunPage { bar, content, time_left };
        CurrentStep::new(run, &page).map(Box::new)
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
}

fn has_skipped_method_list(run_config: &RunConfig, progress: &RunProgress) -> bool {
    let mut skipped = progress.skipped.iter().filter_map(|index| run_config.activities().get(*index));
    skipped.any(|step| matches!(step, Activity::RegisterMethods(list) if list.goal == RegistrationGoal::PassListAgain))
}

/// Whether any policy closes the task here. Its users are treated as unknown names, so every name gets the explanation.
fn is_closed_to_some(app: &App, run_config: &RunConfig, progress: &RunProgress, visitor: &Visitor) -> bool {
    let config = run_config.config();
    let location = visitor.location(&app.ports, config);
    progress.kind != WorkflowKind::Custom
        && config.policies.iter().filter(|policy| policy.has_allowed_scope()).any(|policy| {
            policy.workflow(progress.kind).is_some_and(|workflow| !policy.is_open(workflow, location))
        })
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
