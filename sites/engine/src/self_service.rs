//! The requests of the Self-Service site, and the port that carries them out: everything that an anonymous visitor may do, and nothing
//! else.
//!
//! A node with the realm key does the work itself ([`Engine`](crate::self_service::engine::Engine)). A DMZ node draws the pages and
//! forwards the requests to a voter. It cannot open the values that the browser carries, and it stores no input of visitors.

mod admission;
pub mod api;
mod approval;
mod call;
mod confirmation;
mod consent;
pub mod drill;
pub mod dry_run;
pub mod engine;
mod objection;
pub mod outcome;
pub mod refusal;
pub mod rehearsal;
pub mod run_page;
mod search;
pub mod step_json;
mod steps;
mod systems;
pub mod tasks;
mod vouching;
pub mod wire;

use crate::activity::CaptchaView;
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::run::{RunConfig, RunProgress};
use crate::visitor::session::SealedRun;
use crate::visitor::variant_index::VariantIndex;
use crate::visitor::{FormData, Visitor};
use drill::DrillAnswer;
use passquorum_async_methods::async_methods;
use passquorum_domain::policy::workflow::{Activity, RestartOnError, WorkflowKind};
use passquorum_domain::types::ids::WorkflowId;
use passquorum_domain::types::language::Language;
use serde::{Deserialize, Serialize};
use tasks::RequestedTask;

#[async_methods]
pub trait SelfService: Send + Sync {
    /// The token for forms outside a run.
    async fn csrf_token(&self, visitor: &Visitor) -> Result<String, AppError>;

    /// Starts a task for the user whom the form names.
    async fn start_run(
        &self,
        visitor: &Visitor,
        task: RequestedTask,
        form: FormData,
    ) -> Result<SealedRun, AppError>;

    /// Searches for the visitor's own account by name.
    async fn search(&self, visitor: &Visitor, form: FormData) -> Result<SearchOutcome, AppError>;

    /// Confirms "This was not me". The form has the link from the notice.
    async fn submit_objection(&self, visitor: &Visitor, form: FormData)
    -> Result<ObjectionOutcome, AppError>;

    /// The present step of a run.
    async fn show_step(
        &self,
        visitor: &Visitor,
        language: Language,
        run: SealedRun,
    ) -> Result<Box<CurrentStep>, AppError>;

    /// Submits the present step.
    async fn submit_step(
        &self,
        visitor: &Visitor,
        run: SealedRun,
        form: FormData,
    ) -> Result<SubmitResponse, AppError>;

    /// Ends a run for every copy of its cookie.
    async fn end_run(&self, visitor: &Visitor, run: SealedRun) -> Result<(), AppError>;

    /// Probes the realm for a drill. The form has its pass.
    async fn probe(&self, visitor: &Visitor, form: FormData) -> Result<DrillAnswer, AppError>;
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ObjectionOutcome {
    Locked,
    OnlyAlerted,
    ContactSuspended,
}

/// What the visitor gets for a submitted step.
pub enum SubmitResponse {
    /// The form belongs to another step than the present one.
    Stale,
    /// The run's present page follows.
    Continue(SealedRun),
    /// The input has errors.
    Retry {
        run: SealedRun,
        problems: FieldErrors,
        /// The same step again, or why it cannot be shown.
        step: Result<Box<CurrentStep>, AppError>,
    },
    /// The step failed. The browser must store the run, which has changed.
    Failed { run: SealedRun, error: AppError },
}

/// A call of [`SelfService`] on the [`wire`]. The binary format counts the variants, so their order must not change.
#[derive(Serialize, Deserialize)]
pub enum SelfServiceRequest {
    /// Get the token for the form with the user name.
    Enter,
    /// Start a task.
    Begin {
        task: WorkflowKind,
        /// Has the user name and the CSRF token.
        form: FormData,
    },
    /// No longer used. It keeps the places of the variants behind it in the binary format.
    Former,
    /// Submit the present step.
    Submit { run: SealedRun, form: FormData },
    /// No longer used either.
    FormerSubmit,
    /// Start a workflow that an administrator defined.
    BeginCustom {
        workflow: WorkflowId,
        /// Has the user name and the CSRF token.
        form: FormData,
    },
    /// Search for the visitor's own account by name. The form has the name and the answer to the check.
    Search { form: FormData },
    /// Show the present step of a run.
    ShowIn {
        /// The language of the page.
        language: Language,
        run: SealedRun,
    },
    /// End a run for every copy of its cookie.
    End { run: SealedRun },
    /// Confirm "This was not me".
    Object { form: FormData },
    /// Probe the realm for a drill.
    Probe { form: FormData },
}

impl SelfServiceRequest {
    /// Whether a repetition changes nothing more.
    #[must_use]
    pub fn is_idempotent(&self) -> bool {
        matches!(self, Self::Enter | Self::ShowIn { .. } | Self::Object { .. } | Self::End { .. })
    }
}

/// The result of a call on the [`wire`]. The order of its variants must not change either.
#[derive(Serialize, Deserialize)]
pub enum SelfServiceResponse {
    Entered {
        csrf: String,
    },
    #[serde(rename = "Begun")]
    Started(SealedRun),
    /// The present step.
    #[serde(rename = "Shown")]
    Step(Box<CurrentStep>),
    /// The form belongs to another step than the present one.
    Elsewhere,
    /// The step was accepted.
    #[serde(rename = "Moved")]
    Advanced(SealedRun),
    /// The input has errors.
    #[serde(rename = "Again")]
    Retry {
        run: SealedRun,
        problems: FieldErrors,
        /// The same step again, or why it cannot be shown.
        #[serde(rename = "shown")]
        step: Result<Box<CurrentStep>, AppError>,
    },
    /// The step failed. The browser must store the run, which has changed.
    Failed {
        run: SealedRun,
        #[serde(rename = "failure")]
        error: AppError,
    },
    Searched(SearchResponse),
    Ended,
    Objected {
        /// Always false. It keeps the bytes of the binary format.
        has_spared_passcode: bool,
    },
    /// The objection set no lock.
    OnlyAlerted,
    ContactSuspended,
    Probed(DrillAnswer),
}

#[derive(Serialize, Deserialize)]
pub struct SearchResponse(pub SearchOutcome);

/// The result of a search by name.
#[derive(Serialize, Deserialize)]
pub enum SearchOutcome {
    /// The visitor has to pass a check first.
    Check {
        view: CaptchaView,
        /// The errors in the last answer.
        problems: FieldErrors,
    },
    /// The users with a matching name.
    People(Vec<FoundPerson>),
    /// More users match than the page may show.
    TooMany,
}

#[derive(Serialize, Deserialize)]
pub struct FoundPerson {
    pub name: String,
    /// Attributes that distinguish the user from others with the same name.
    pub about: Vec<String>,
    /// The user's identity, sealed for this browser's next step.
    pub person: String,
}

/// A run and the step that it is at, for a page.
#[derive(Debug, Serialize, Deserialize)]
pub struct CurrentStep {
    pub run: RunSummary,
    variant: VariantIndex<2>,
    /// The page as JSON with all texts, so that a node can show steps that it does not know.
    pub page: String,
}

/// What a page shows of a run.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct RunSummary {
    /// The workflow's name, in the page's language if an administrator translated it.
    pub name: String,
    pub kind: WorkflowKind,
    /// Empty in a [`CurrentStep`], since scripts and commands must not reach the DMZ.
    pub activities: Vec<Activity>,
    pub position: usize,
    /// The typed user name, or the display name if pages may show it.
    #[serde(rename = "typed")]
    pub user_name: String,
    /// The id of the step in its form.
    pub marker: String,
}

impl RunSummary {
    pub fn new(progress: &RunProgress, run_config: &RunConfig, user_name: String) -> Self {
        Self {
            name: run_config.task_name(progress, run_config.language()).to_owned(),
            kind: progress.kind,
            activities: (0..)
                .zip(run_config.activities())
                .map(|(index, activity)| {
                    if progress.skipped.contains(&index) {
                        // Pages skip this activity, since it has no page.
                        Activity::RestartOnError(RestartOnError {})
                    } else {
                        activity.clone()
                    }
                })
                .collect(),
            position: progress.position,
            user_name,
            marker: progress.step_marker(),
        }
    }
}
