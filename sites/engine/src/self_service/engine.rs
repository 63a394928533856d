//! Carries out the requests of the Self-Service site on a node with the realm key.

use super::admission::admit;
use super::outcome::RetryForm;
use super::run_page::{PageContent, ProofKind};
use super::tasks::{
    CONTROLLER_FIELD, DOMAIN_FIELD, LANGUAGE_FIELD, PAGE_LANGUAGE_FIELD, RequestedTask, offered,
};
use super::{
    CurrentStep, RunSummary, SearchOutcome, SelfService, StepState, SubmitResponse, search, steps, systems,
};
use crate::app::App;
use crate::error::AppError;
use crate::error::field_errors::{FieldErrors, RejectedForm};
use crate::first_password::{self, NewAccount};
use crate::locale::{Texts, text};
use crate::offline::spelling::SpelledResponse;
use crate::run::{
    self, NextStep, ProofBasis, RunConfig, RunContext, RunProgress, RunSubject, WorkflowRevision, after_link,
    plan,
};
use crate::users::UserMatch;
use crate::users::standing::{self, ServingPolicy};
use crate::visitor::origin::VisitorOrigin;
use crate::visitor::session::{SealedCookie, SealedRun, store};
use crate::visitor::{FormData, Visitor, csrf};
use crate::{activity, offline, users};
use async_trait::async_trait;
use passquorum_domain::authentication::lockout::AttemptTarget;
use passquorum_domain::config::{PersonalData, RealmConfig};
use passquorum_domain::directory::{ClientController, LoginName, UserRef};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::workflow::{Activity, Workflow, WorkflowKind};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{Actor, AuditEvent, Site};
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::WorkflowId;
use passquorum_domain::types::language::Language;
use passquorum_offline::code::ResponseCode;
use uuid::Uuid;

#[derive(Clone)]
pub struct Engine(pub App);

#[async_trait]
impl SelfService for Engine {
    async fn csrf_token(&self, visitor: &Visitor) -> Result<String, AppError> {
        self.token(visitor).map_err(|failure| failure.said_in(&self.texts_in(None)))
    }

    async fn start_run(
        &self,
        visitor: &Visitor,
        task: RequestedTask,
        form: FormData,
    ) -> Result<SealedRun, AppError> {
        let texts = self.page_texts(&form);
        self.begin(visitor, task, &form).await.map_err(|failure| failure.said_in(&texts))
    }

    async fn search(&self, visitor: &Visitor, form: FormData) -> Result<SearchOutcome, AppError> {
        let texts = self.page_texts(&form);
        self.check(visitor, &form).map_err(|failure| failure.said_in(&texts))?;
        Ok(
            match search::search(&self.0, visitor, &form).await.map_err(|failure| failure.said_in(&texts))? {
                SearchOutcome::Check { view, problems } => {
                    SearchOutcome::Check { view, problems: problems.said_in(&texts) }
                }
                other => other,
            },
        )
    }

    async fn show_step(
        &self,
        visitor: &Visitor,
        language: Language,
        run: SealedRun,
    ) -> Result<Box<CurrentStep>, AppError> {
        let texts = self.texts_in(Some(&language));
        let progress = self.read(visitor, &run).await.map_err(|failure| failure.said_in(&texts))?;
        self.show(visitor, &progress, Some(language), None).await.map_err(|failure| failure.said_in(&texts))
    }

    async fn submit_step(
        &self,
        visitor: &Visitor,
        only: Option<WorkflowKind>,
        run: SealedRun,
        form: FormData,
    ) -> Result<SubmitResponse, AppError> {
        let texts = self.page_texts(&form);
        Ok(
            match self.submit(visitor, only, &run, &form).await.map_err(|failure| failure.said_in(&texts))? {
                SubmitResponse::Retry { run, problems, shown } => SubmitResponse::Retry {
                    run,
                    problems: problems.said_in(&texts),
                    shown: shown.map_err(|failure| failure.said_in(&texts)),
                },
                SubmitResponse::Failed { run, failure } => {
                    SubmitResponse::Failed { run, failure: failure.said_in(&texts) }
                }
                other => other,
            },
        )
    }

    async fn end_run(&self, visitor: &Visitor, run: SealedRun) -> Result<(), AppError> {
        // A run that cannot be read has expired already.
        let Ok(progress) = self.read(visitor, &run).await else { return Ok(()) };
        run::end(&self.0, &progress).await.map_err(|failure| failure.said_in(&self.texts_in(None)))
    }
}

impl Engine {
    /// The texts in the language of the visitor's page.
    fn page_texts(&self, form: &FormData) -> Texts {
        self.texts_in(language_of(form, PAGE_LANGUAGE_FIELD).as_ref())
    }

    fn texts_in(&self, language: Option<&Language>) -> Texts {
        self.0.locales().first_of(language)
    }

    fn token(&self, visitor: &Visitor) -> Result<String, AppError> {
        Ok(csrf::token(&self.0.ports, visitor.browser())?)
    }

    fn check(&self, visitor: &Visitor, form: &FormData) -> Result<(), AppError> {
        csrf::check(&self.0.ports, visitor.browser(), form.text(csrf::TOKEN_FIELD))
    }

    async fn read(&self, visitor: &Visitor, run: &SealedRun) -> Result<RunProgress, AppError> {
        let whole = store::fetch(&self.0.ports, &run.0).await?.map(SealedRun);
        RunProgress::read(&self.0.ports, visitor.browser(), whole.as_ref().unwrap_or(run))
    }

    /// Seals the run for the browser until the next step.
    async fn keep(
        &self,
        visitor: &Visitor,
        stage: Option<&RunConfig>,
        progress: &RunProgress,
    ) -> Result<SealedRun, AppError> {
        let ports = &self.0.ports;
        if visitor.is_program() {
            return progress.keep(ports, visitor.browser(), progress.expires);
        }
        let until = stage.map_or(progress.expires, |stage| stage.awaits(progress, ports.now()));
        let SealedRun(whole) = progress.keep(ports, visitor.browser(), until)?;
        Ok(SealedRun(store::shorten(ports, SealedCookie::Progress, whole, progress.expires).await))
    }

    async fn begin(
        &self,
        visitor: &Visitor,
        task: RequestedTask,
        form: &FormData,
    ) -> Result<SealedRun, AppError> {
        self.check(visitor, form)?;
        if let Some(code) = form.text(first_password::CODE_FIELD) {
            let texts = self.page_texts(form);
            let mut progress = begin_by_link(&self.0, visitor.origin(), code, &texts).await?;
            progress.language = language_of(form, LANGUAGE_FIELD);
            return self.keep(visitor, None, &progress).await;
        }
        let (person, name) = search::chosen(&self.0, visitor.browser(), form)?.unzip();
        let asked = RequestedUser {
            typed: name.as_deref().or(form.text("name")).unwrap_or("").trim(),
            person,
            domain: form.text(DOMAIN_FIELD).filter(|domain| !domain.is_empty()),
            near: form.text(CONTROLLER_FIELD).and_then(ClientController::parse),
        };
        let mut problems = FieldErrors::default();
        let offline = offline::OfflineChallenge::read(form, &mut problems);
        if let Some((_, message)) = problems.all().first() {
            return Err(AppError::bad_input(message.clone()));
        }
        let mut progress = self.0.with_fixed_timing(begin(&self.0, visitor.origin(), task, &asked)).await?;
        progress.language = language_of(form, LANGUAGE_FIELD);
        progress.offline = offline;
        self.keep(visitor, None, &progress).await
    }

    async fn show(
        &self,
        visitor: &Visitor,
        progress: &RunProgress,
        language: Option<Language>,
        form: Option<&FormData>,
    ) -> Result<Box<CurrentStep>, AppError> {
        let stage = RunConfig::of(&self.0, progress, language).await?;
        let texts = self.texts_in(stage.language());
        let step = match progress.ending {
            Some(ending) => StepState::Ended(ending),
            None => {
                stage.admits(progress)?;
                let wrong = progress.within.wrong.as_ref();
                let entered = wrong.map(|wrong| FormData::from(wrong.entered.clone()));
                let showing =
                    steps::show(&self.0, &stage, progress, visitor, form.or(entered.as_ref()), &texts);
                let view = self.guarded(&stage, progress, showing).await?;
                StepState::Open { view, csrf: self.token(visitor)? }
            }
        };
        let called = called(&self.0, &stage, progress).await;
        let shown = CurrentStep { run: RunSummary::of(progress, &stage, called), step };
        if !self.0.ports.is_at(FeatureLevel::SEVENTH) {
            return Ok(Box::new(shown));
        }
        let run = RunSummary { activities: Vec::new(), ..shown.run.clone() };
        let wrong = progress.within.wrong.as_ref().map(|wrong| wrong.problems.clone()).unwrap_or_default();
        let mut page = shown.in_words(&texts)?;
        match &mut page.at {
            PageContent::Step { problems, proof, .. } => {
                let confirms = matches!(progress.within.detour, Some(run::NestedDialogue::Confirm(_)));
                (*problems, *proof) = (wrong, proof.or(confirms.then_some(ProofKind::Other)));
            }
            PageContent::End(end) => {
                end.response =
                    self.response(progress).await?.map(|response| SpelledResponse::of(response, &texts));
                if systems::report(&RunContext::new(&self.0, &stage, progress, visitor), end).await? {
                    end.retry = Some(RetryForm {
                        form: systems::retry_form(&texts).into(),
                        csrf: self.token(visitor)?,
                        problems: wrong,
                    });
                }
            }
        }
        // A node that does not know the activity can draw this.
        let step = StepState::Localized(serde_json::to_string(&page).map_err(AppError::internal)?);
        Ok(Box::new(CurrentStep { run, step }))
    }

    /// The response for the user's computer. The last page shows it.
    async fn response(&self, progress: &RunProgress) -> Result<Option<ResponseCode>, AppError> {
        if progress.ending.is_none() || progress.offline.is_none() {
            return Ok(None);
        }
        let ports = &self.0.ports;
        offline::kept(ports, &*ports.current().await?, progress.response_name(ports)?)
    }

    async fn submit(
        &self,
        visitor: &Visitor,
        only: Option<WorkflowKind>,
        run: &SealedRun,
        form: &FormData,
    ) -> Result<SubmitResponse, AppError> {
        self.check(visitor, form)?;
        let mut progress = self.read(visitor, run).await?;
        // A mail has the language of the page that caused it.
        progress.language = language_of(form, LANGUAGE_FIELD).or(progress.language);
        // These errors belong to the form before.
        progress.within.wrong = None;
        let progress = &progress;
        // A task that the user started at the full site continues there, not at a page that offers only one task.
        if only.is_some_and(|only| only != progress.kind) {
            return Err(AppError::new(ErrorCode::SessionExpired));
        }
        let step = form.text("step").unwrap_or("");
        if progress.is_not_in(step) {
            return Err(run::replaced());
        }
        let is_retry = progress.delivered.is_some() && form.text(systems::PASSWORD_FIELD).is_some();
        if (progress.ending.is_some() && !is_retry) || step != progress.marker() {
            return Ok(SubmitResponse::Stale);
        }
        let language = language_of(form, PAGE_LANGUAGE_FIELD);
        let state = self.0.ports.current().await?;
        if progress.ending.is_none()
            && let Some(mut finished) = run::finished_by(&self.0, &state, progress, form)?
        {
            if let Ok(stage) = RunConfig::in_state(&self.0, &state, progress, None) {
                finished.delivered =
                    RunContext::new(&self.0, &stage, progress, visitor).delivered_by(form)?;
            }
            return Ok(SubmitResponse::Continue(self.keep(visitor, None, &finished).await?));
        }
        let stage = RunConfig::in_state(&self.0, &state, progress, language.clone())?;
        let taking = steps::submit(&self.0, &stage, progress, visitor, form);
        let (next, destination) = self.guarded(&stage, progress, taking).await?;
        Ok(match destination {
            NextStep::Advance(_) | NextStep::Stay(_) | NextStep::End(_) => {
                if let Some(ending) = next.ending.filter(|_| progress.ending.is_none()) {
                    run::finish(&self.0.ports, progress, form, ending).await;
                }
                SubmitResponse::Continue(self.keep(visitor, Some(&stage), &next).await?)
            }
            NextStep::Retry(problems) => {
                // In the previous release all forms of a step have the same id, and errors are shown in the answer to the form.
                let is_known = self.0.ports.consensus.local().level() >= FeatureLevel::SEVENTH;
                let next = if is_known { next.tried() } else { next };
                let told = if is_known && !visitor.is_program() {
                    let entered = stage.present(&next).map(|activity| activity::shown_again(activity, form));
                    let problems = problems.clone().said_in(&self.texts_in(language.as_ref()));
                    // A long cookie is stored, and a stranger must not write to the log with each form.
                    let may_grow = stage.has_proved(&next) && self.0.ports.is_at(FeatureLevel::EIGHTH);
                    next.with_wrong(RejectedForm { problems, entered: entered.unwrap_or_default() }, may_grow)
                } else {
                    None
                };
                if let Some(told) = told {
                    return Ok(SubmitResponse::Continue(self.keep(visitor, Some(&stage), &told).await?));
                }
                // Even if the step cannot be shown again, the browser must learn that a ticket was used.
                let run = self.keep(visitor, Some(&stage), &next).await?;
                SubmitResponse::Retry {
                    run,
                    problems,
                    shown: self.show(visitor, &next, language, Some(form)).await,
                }
            }
            NextStep::Fail(failure) => {
                let failure = stage.told(progress, failure);
                SubmitResponse::Failed { run: self.keep(visitor, Some(&stage), &next).await?, failure }
            }
        })
    }

    /// Runs a step. As long as the user has not proved who they are, it ends at the time grid.
    async fn guarded<T>(
        &self,
        stage: &RunConfig,
        progress: &RunProgress,
        step: impl Future<Output = Result<T, AppError>>,
    ) -> Result<T, AppError> {
        if !stage.has_proved(progress) || stage.present(progress).is_some_and(Activity::authenticates) {
            self.0.with_fixed_timing(step).await
        } else {
            step.await
        }
    }
}

/// The name of the user on the pages of a run. Before a proof it depends only on the typed name, so that an unknown name looks like
/// any other.
async fn called(app: &App, stage: &RunConfig, progress: &RunProgress) -> String {
    let shown = stage.config().general.personal_data;
    let typed = shown.account(&progress.typed).into_owned();
    let RunSubject::User { user, .. } = &progress.subject else { return typed };
    if shown != PersonalData::DisplayName || progress.ending.is_some() || !stage.has_proved(progress) {
        return typed;
    }
    let record = match app.ports.directories.open(user.connection).await {
        Ok(directory) => directory.read(user).await,
        Err(error) => Err(error),
    };
    // If the domain does not answer, the typed name is good enough.
    record.map_or(typed, |record| record.display_name)
}

fn language_of(form: &FormData, field: &str) -> Option<Language> {
    form.text(field).and_then(|tag| tag.parse().ok())
}

/// The user for whom a visitor starts a run.
struct RequestedUser<'a> {
    typed: &'a str,
    /// The user whom the visitor chose from a search.
    person: Option<UserRef>,
    /// The domain that the visitor chose from the list.
    domain: Option<&'a str>,
    /// The domain controller that the visitor's computer uses.
    near: Option<ClientController>,
}

/// Starts a run: finds the user, the policy and the workflow by a linearizable read.
async fn begin(
    app: &App,
    origin: VisitorOrigin,
    task: RequestedTask,
    asked: &RequestedUser<'_>,
) -> Result<RunProgress, AppError> {
    let RequestedUser { typed, domain, .. } = asked;
    let ports = &app.ports;
    let state = ports.current().await?;
    let config = state.config().ok_or(Rejection::NoRealm)?;
    let name =
        &config.general.logon.name(typed, *domain).map_err(|_| AppError::bad_input(text::NAME_INVALID))?;
    let now = ports.now();
    admit(app, &state, config, origin)?;
    let (policy, workflow, subject) = match served(app, &state, config, task, name, asked).await? {
        Ok(served) => served,
        Err(why) => {
            not_served(app, origin, name, why).await?;
            let decoy = users::DecoyUser::new(ports, config, name)?;
            let own = decoy.policies().find_map(|policy| Some((policy, task.of(policy)?)));
            let (policy, workflow) = own.map_or_else(|| offered(config, task), Ok)?;
            (policy, workflow, RunSubject::Decoy { hash: decoy.subject })
        }
    };
    if let Some(until) = state.locked_until(AttemptTarget::User(subject.hash()), now) {
        return Err(AppError { until: Some(until), ..AppError::new(ErrorCode::Locked) });
    }
    let activities = plan(&workflow.activities);
    let typed = name.to_string();
    let plan = WorkflowRevision { revision: config.revision, workflow: workflow.id };
    Ok(RunProgress {
        kind: workflow.kind,
        name: workflow.name.clone(),
        position: run::step_from(&activities, 0),
        plan: Some(plan),
        ..RunProgress::new(ports, config, policy.id, subject, &typed)
    })
}

/// Starts the run of a link for a first password.
async fn begin_by_link(
    app: &App,
    origin: VisitorOrigin,
    code: &str,
    texts: &Texts,
) -> Result<RunProgress, AppError> {
    let ports = &app.ports;
    let state = app.ports.current().await?;
    let config = state.config().ok_or(Rejection::NoRealm)?;
    let (NewAccount { policy, record, subject: hash, .. }, link) =
        first_password::open(ports, &state, origin, code).await?;
    let basis =
        Some(ProofBasis { is_ordinary: true, ..ProofBasis::new(state.revocation(hash).mark, &record) });
    let plan = WorkflowRevision { revision: config.revision, workflow: WorkflowId(Uuid::nil()) };
    Ok(RunProgress {
        kind: WorkflowKind::UsePasscode,
        name: texts.text("link-title"),
        position: after_link::START_INDEX,
        left_out: (0..after_link::START_INDEX).collect(),
        link: Some(link),
        plan: Some(plan),
        ..RunProgress::new(
            ports,
            config,
            policy.id,
            RunSubject::User { user: record.user, hash, basis },
            &record.account,
        )
    })
}

/// Why a name gets a run that never passes a proof. Only the audit shows it.
#[derive(Debug, Clone, Copy)]
enum NotServedReason {
    NoSuchUser,
    Ambiguous,
    AccessAccount,
    PrivilegedInDelegatedPolicy,
    AdministratorGroupMissing,
    OutsideEveryScope,
    TaskNotOffered,
}

type ResolvedUser<'c> = (&'c ManagementPolicy, &'c Workflow, RunSubject);

async fn served<'c>(
    app: &App,
    state: &RealmState,
    config: &'c RealmConfig,
    task: RequestedTask,
    name: &LoginName,
    asked: &RequestedUser<'_>,
) -> Result<Result<ResolvedUser<'c>, NotServedReason>, AppError> {
    let found = match &asked.person {
        Some(user) => users::matches_of(&app.ports, config, user)
            .await
            .map(|matches| matches.map_or(UserMatch::NotFound, UserMatch::One)),
        None => users::find_near(&app.ports, config, name, asked.near.as_ref()).await,
    };
    let matches = match found.map_err(|error| users::cannot_ask(error, config, name))? {
        UserMatch::One(matches) => matches,
        UserMatch::NotFound => return Ok(Err(NotServedReason::NoSuchUser)),
        UserMatch::Ambiguous => return Ok(Err(NotServedReason::Ambiguous)),
    };
    let assessment = standing::assess(config, &matches).await?;
    let Some(ServingPolicy { policy, matched, .. }) = assessment.serving()? else {
        return Ok(Err(match assessment.skip_reason() {
            _ if assessment.standing.is_access_account() => NotServedReason::AccessAccount,
            Some(_) if assessment.standing.is_unknown() => NotServedReason::AdministratorGroupMissing,
            Some(_) => NotServedReason::PrivilegedInDelegatedPolicy,
            None => NotServedReason::OutsideEveryScope,
        }));
    };
    let Some(workflow) = task.of(policy) else { return Ok(Err(NotServedReason::TaskNotOffered)) };
    let hash = users::subject(&app.ports, matches.user())?;
    let is_ordinary = !assessment.standing.is_privileged();
    let basis =
        Some(ProofBasis { is_ordinary, ..ProofBasis::new(state.revocation(hash).mark, &matched.record) });
    Ok(Ok((policy, workflow, RunSubject::User { user: matched.record.user.clone(), hash, basis })))
}

async fn not_served(
    app: &App,
    origin: VisitorOrigin,
    name: &LoginName,
    why: NotServedReason,
) -> Result<(), AppError> {
    let note = format!("{name} from {origin}: {why:?}");
    app.ports.record(Actor::Anonymous, AuditEvent::NotServed(Site::SelfService), None, &note).await
}
