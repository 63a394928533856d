//! A run of a workflow: its progress, the configuration that applies to it, and the rules for its steps.
//!
//! The progress is in a sealed cookie, so any node can take any step. A run keeps the activities that it started with: the cookie
//! names the revision of the configuration that contains them. The policy's questions, rules and lockout are read again at each step,
//! since a stricter lockout must apply at once. If the policy is gone or the revision is too old to be stored, the user must start the
//! task again.
//!
//! Invariants: the position advances only when an activity is passed; only a known user who passed all earlier activities reaches an
//! action; each state of the cookie has one ticket, so replaying it acts at most once; no step of an ended run is shown or taken.

mod ability;
mod account;
pub(crate) mod added_proof;
pub(crate) mod after_link;
pub(crate) mod after_passcode;
mod attempt;
mod consent;
mod delivered_password;
mod delivery;
mod earlier_changes;
mod ending;
mod location;
mod method_age;
mod method_changes;
mod notification;
mod plan;
mod progress;
pub(crate) mod proof_basis;
mod step;
mod ticket;
mod unlock;
pub(crate) mod update;
mod values;

use crate::audit::note::AuditNote;
pub(crate) use ability::describe_ability;
pub use attempt::count_attempt;
use delivered_password::DeliveredPassword;
pub(crate) use delivery::PasswordDelivery;
pub use ending::{end, ended_error, replaced_error};
pub(crate) use ending::{find_finished_run, finish_step};
pub use plan::plan_steps;
pub use progress::ConsentPurpose;
pub use progress::ProofBasis;
pub use progress::RunOutcome;
pub use progress::{ActivityState, AddedProof, NestedDialogue, RunProgress, RunSubject, WorkflowRevision};
pub use step::{NextStep, StepCompletion, StepResult};
pub use ticket::{
    TicketFuture, TicketedChange, TicketedOutcome, execute_with_ticket, prepare_change,
    prepare_email_removal, prepare_pre_execute, prepare_unlock, remove_email_separately,
};
pub use unlock::UnlockOutcome;
pub use values::RunValues;

pub(crate) use self::progress::TicketPurpose;
use crate::app::App;
use crate::connected_systems::SystemAccount;
use crate::error::AppError;
use crate::locale::{Texts, text};
use crate::methods::{DialogueState, IdentityClaim};
use crate::users::standing::UserStanding;
use crate::visitor::Visitor;
use crate::visitor::origin::VisitorOrigin;
use crate::visitor::session::BrowserId;
use passquorum_domain::authentication::grant::{Basis, MethodId};
use passquorum_domain::authentication::lockout::AttemptTarget;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::UserRef;
use passquorum_domain::email::NoticeRecipients;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::policy::workflow::{Activity, Workflow};
use passquorum_domain::ports::PasswordOwner;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::command::SequenceStep;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::language::Language;
use passquorum_domain::types::time::Timestamp;
use passquorum_domain::types::translations::Translations;
use std::collections::BTreeSet;
use std::sync::Arc;
use tokio::sync::OnceCell;

/// Everything that an activity needs.
pub struct RunContext<'a> {
    pub app: &'a App,
    pub progress: &'a RunProgress,
    pub origin: VisitorOrigin,
    pub location: Location,
    /// The id of the request on error pages and in the log.
    pub request_id: uuid::Uuid,
    browser: Option<BrowserId>,
    run_config: &'a RunConfig,
    password_owner: OnceCell<PasswordOwner>,
    standing: OnceCell<UserStanding>,
    connected_accounts: OnceCell<Vec<SystemAccount>>,
}

/// The configuration that applies to a run at its present step.
pub struct RunConfig {
    pub(crate) config: Arc<RealmConfig>,
    pub(crate) activities: Vec<Activity>,
    /// The workflow's name in other languages.
    pub(crate) names: Translations,
    /// Who gets an email about the outcome, if the workflow does not leave that to the policy.
    pub(crate) recipients: Option<NoticeRecipients>,
    /// The language of the page, if it is known.
    pub(crate) language: Option<Language>,
    pub(crate) user: UserState,
    /// Whether the present step sets a password and has used its ticket, or the last page can give it to connected systems.
    /// It then changes nothing more, and says which password holds.
    pub(crate) has_set_password: bool,
    /// The command that finishes the run, if the present form does so by setting a password.
    pub(crate) finish: Option<SequenceStep>,
}

/// What the replicated state says about the user of a run.
#[derive(Default)]
pub(crate) struct UserState {
    /// When their lock ends, if they are locked.
    locked_until: Option<Timestamp>,
    /// The same, if an administrator has set the lock.
    admin_locked_until: Option<Timestamp>,
    objection_locked_until: Option<Timestamp>,
    /// The basis of the passcode or link that they have used last.
    spent_basis: Option<Basis>,
    suspended: BTreeSet<MethodId>,
}

impl RunConfig {
    /// Reads it from the linearizable state, for a page in this language. Fails if the run was ended.
    pub async fn load(
        app: &App,
        progress: &RunProgress,
        language: Option<Language>,
    ) -> Result<Self, AppError> {
        Self::from_state(app, &*app.ports.current_state().await?, progress, language)
    }

    pub(crate) fn from_state(
        app: &App,
        state: &RealmState,
        progress: &RunProgress,
        language: Option<Language>,
    ) -> Result<Self, AppError> {
        if state.is_session_ended(progress.session_id(&app.ports)?) {
            return Err(ended_error());
        }
        let config = state.config().cloned().ok_or(Rejection::NoRealm)?;
        let (mut activities, names, recipients) =
            match (workflow_snapshot(app, state, progress), progress.outcome) {
                (Some(snapshot), _) => snapshot,
                // The page about the outcome needs no activities.
                (None, Some(_)) => Default::default(),
                (None, None) => return Err(task_changed_error()),
            };
        if progress.must_update_questions {
            activities = update::insert_profile_step(activities);
        }
        if let Some((index, proof)) = progress.added_proof.filter(|(index, _)| *index <= activities.len()) {
            let policy = config.policy(progress.policy).ok_or_else(task_changed_error)?;
            activities.insert(index, proof.to_activity(&config, policy, app.ports.now()));
        }
        let subject = progress.subject.hash();
        let now = app.ports.now();
        let counter = state.counter(AttemptTarget::User(subject));
        let user = UserState {
            locked_until: counter.and_then(|counter| counter.lock_end(now)),
            admin_locked_until: counter.and_then(|counter| counter.admin_lock_end(now)),
            objection_locked_until: state.objection_lock_end(subject, now),
            spent_basis: state.spent_basis(subject).cloned(),
            suspended: state.suspended_methods(subject),
        };
        let has_set_password = (progress.outcome.is_some() && progress.delivered.is_some())
            || (activities.get(progress.position).is_some_and(proof_basis::sets_password)
                && state.ticket(progress.ticket_id(&app.ports, TicketPurpose::Change)?).is_some());
        let is_earlier_copy =
            progress.outcome.is_none() && state.is_session_ended(progress.finish_id(&app.ports)?);
        if is_earlier_copy && !has_set_password {
            return Err(ended_error());
        }
        Ok(Self { config, activities, names, recipients, language, user, has_set_password, finish: None })
    }

    /// Fails if the user is locked and the present step needs a proof: its page would refuse every answer.
    pub fn check_not_locked(&self, progress: &RunProgress) -> Result<(), AppError> {
        let needs_proof = !self.is_authenticated(progress)
            || self.current_activity(progress).is_some_and(Activity::authenticates);
        // A challenge or a push notification that was the last attempt may still succeed. Any further attempt is refused.
        match self.user.locked_until.filter(|_| needs_proof && progress.activity_state.pending.is_none()) {
            Some(until) => Err(AppError { until: Some(until), ..AppError::new(ErrorCode::Locked) }),
            None => Ok(()),
        }
    }

    /// The language of the page, if it is known.
    pub fn language(&self) -> Option<&Language> {
        self.language.as_ref()
    }

    /// The workflow's name in a language.
    pub fn task_name<'a>(&'a self, progress: &'a RunProgress, language: Option<&Language>) -> &'a str {
        self.names.localize(&progress.name, language)
    }

    /// The realm's present configuration.
    pub fn config(&self) -> &RealmConfig {
        &self.config
    }

    pub fn activities(&self) -> &[Activity] {
        &self.activities
    }

    /// The present activity. None at the end of the run.
    pub fn current_activity(&self, progress: &RunProgress) -> Option<&Activity> {
        self.activities.get(progress.position).filter(|_| progress.outcome.is_none())
    }

    /// Whether the user has passed a step that proves who they are. The change of a password includes such a proof.
    pub fn is_authenticated(&self, progress: &RunProgress) -> bool {
        let is_proof =
            |activity: &Activity| activity.authenticates() || matches!(activity, Activity::ChangePassword(_));
        self.earlier_activities(progress).iter().any(is_proof)
    }

    /// The same, or one of several methods that a step needs.
    pub(crate) fn has_proof(&self, progress: &RunProgress) -> bool {
        self.is_authenticated(progress) || progress.activity_state.passed_methods != 0
    }

    fn earlier_activities(&self, progress: &RunProgress) -> &[Activity] {
        self.activities.get(..progress.position).unwrap_or_default()
    }

    /// The progress at the next step with a page, or at the end of the run.
    pub(crate) fn advance(&self, mut progress: RunProgress) -> RunProgress {
        progress.activity_state = ActivityState::default();
        progress.position = first_step_from(&self.activities, progress.position.saturating_add(1));
        if progress.position >= self.activities.len() {
            progress.outcome = Some(RunOutcome::Done);
        }
        progress
    }

    /// The progress after a failure. It returns to the first step if the workflow says so and that can help. An accepted passcode is
    /// not requested again, since it can be used only once.
    pub(crate) fn progress_after_error(&self, mut progress: RunProgress, error: &AppError) -> RunProgress {
        let earlier = self.earlier_activities(&progress);
        let restarts = earlier.iter().any(|activity| matches!(activity, Activity::RestartOnError(_)));
        if restarts && !prevents_restart(error.code) {
            let passcode_index = earlier
                .iter()
                .rposition(|activity| matches!(activity, Activity::AuthenticateWithPasscode(_)));
            progress.activity_state = ActivityState::default();
            progress.skipped.clear();
            progress.position =
                first_step_from(&self.activities, passcode_index.map_or(0, |index| index.saturating_add(1)));
            // After a new proof it is checked again whether the user must choose new questions.
            progress.must_update_questions &= passcode_index.is_some();
            progress.added_proof = progress.added_proof.filter(|_| passcode_index.is_some());
        }
        progress
    }
}

/// The position of the first activity with a page, from this place on.
pub fn first_step_from(activities: &[Activity], index: usize) -> usize {
    let restart_markers =
        activities.iter().skip(index).take_while(|a| matches!(a, Activity::RestartOnError(_)));
    index.saturating_add(restart_markers.count())
}

/// Failures where a restart of the run cannot help: the user is locked, a system does not answer, or the change is in progress already.
fn prevents_restart(code: ErrorCode) -> bool {
    matches!(
        code,
        ErrorCode::Locked
            | ErrorCode::TicketUsed
            | ErrorCode::TooManyRequests
            | ErrorCode::DirectoryUnreachable
            | ErrorCode::NoQuorum
            | ErrorCode::RolledBack
            | ErrorCode::NoVoter
            | ErrorCode::NoBreachList
            | ErrorCode::UnknownOutcome
    )
}

pub fn task_changed_error() -> AppError {
    AppError::new(ErrorCode::SessionExpired).with_message(text::TASK_CHANGED)
}

/// The activities, names and notification settings of the workflow when the run started.
type WorkflowSnapshot = (Vec<Activity>, Translations, Option<NoticeRecipients>);

/// Finds the workflow as it was when the run started. Returns none if that revision is no longer stored.
fn workflow_snapshot(app: &App, state: &RealmState, progress: &RunProgress) -> Option<WorkflowSnapshot> {
    let WorkflowRevision { revision, workflow } = progress.plan?;
    let current = state.config().filter(|config| config.revision == revision);
    let config = current.or_else(|| state.revision(revision).map(|stored| &stored.config))?;
    let policy = config.policy(progress.policy)?;
    let location = if progress.has_outside_rules { Location::Outside } else { Location::Inside };
    if let Some(purpose) = progress.consent {
        return Some((
            consent::plan_steps(config, policy, location, purpose, app.ports.now())?,
            Translations::default(),
            None,
        ));
    }
    if progress.link.is_some() {
        return Some((
            after_link::plan_steps(config, policy, app.ports.now()),
            Translations::default(),
            None,
        ));
    }
    let workflow = policy.workflows.iter().find(|stored| stored.id == workflow)?;
    let mut activities =
        after_passcode::plan_after_passcode(config, policy, workflow, location, app.ports.now());
    // A node of the previous release may take the next step, and counts the places in the old order.
    if state.level().has_safe_defaults() {
        unlock::move_before_methods(&mut activities);
    }
    Some((activities, workflow.names.clone(), workflow.notices))
}

impl<'a> RunContext<'a> {
    pub(crate) fn new(
        app: &'a App,
        run_config: &'a RunConfig,
        progress: &'a RunProgress,
        visitor: &Visitor,
    ) -> Self {
        Self {
            app,
            progress,
            origin: visitor.origin(),
            location: visitor.location(&app.ports, &run_config.config),
            request_id: visitor.request_id(),
            browser: visitor.unique_browser(),
            run_config,
            password_owner: OnceCell::new(),
            standing: OnceCell::new(),
            connected_accounts: OnceCell::new(),
        }
    }

    /// The same request at another place within the present activity.
    pub(crate) fn with_progress<'p>(&'p self, progress: &'p RunProgress) -> RunContext<'p> {
        RunContext {
            progress,
            password_owner: OnceCell::new(),
            standing: OnceCell::new(),
            connected_accounts: OnceCell::new(),
            ..*self
        }
    }

    /// The present activity. None at the end of the run.
    pub fn activity(&self) -> Option<&Activity> {
        self.run_config.current_activity(self.progress)
    }

    /// The present version of the policy that serves the user.
    pub fn policy(&self) -> Result<&ManagementPolicy, AppError> {
        self.run_config.config.policy(self.progress.policy).ok_or_else(task_changed_error)
    }

    /// The user, if the typed name belongs to one.
    pub fn user(&self) -> Option<&UserRef> {
        match &self.progress.subject {
            RunSubject::User { user, .. } => Some(user),
            RunSubject::Decoy { .. } => None,
        }
    }

    /// The user, for an action: only a known user can have passed the activities before it.
    pub fn require_user(&self) -> Result<&UserRef, AppError> {
        self.user().ok_or_else(|| AppError::new(ErrorCode::SessionExpired))
    }

    /// The key of the user's counters and tickets.
    pub fn subject(&self) -> KeyedHash {
        self.progress.subject.hash()
    }

    /// The number of earlier steps that ask security questions.
    pub fn earlier_question_steps(&self) -> usize {
        let earlier = self.run_config.earlier_activities(self.progress);
        earlier.iter().filter(|activity| activity.question_settings().is_some()).count()
    }

    /// The realm's present configuration.
    pub fn config(&self) -> &RealmConfig {
        &self.run_config.config
    }

    /// The language of the page, if it is known.
    pub fn language(&self) -> Option<&Language> {
        self.run_config.language()
    }

    /// The task's name in a language.
    pub fn task_name(&self, language: Option<&Language>) -> &str {
        Workflow::current_wording(self.run_config.task_name(self.progress, language))
    }

    /// Whether the user has passed a step that proves who they are.
    pub fn is_authenticated(&self) -> bool {
        self.run_config.is_authenticated(self.progress)
    }

    pub(crate) fn idle_deadline(&self) -> Timestamp {
        self.run_config.idle_deadline(self.progress, self.app.ports.now())
    }

    /// Whether an earlier step has accepted a passcode, or a link for a first password.
    pub(crate) fn has_passcode(&self) -> bool {
        let earlier = self.run_config.earlier_activities(self.progress);
        earlier.iter().any(|activity| matches!(activity, Activity::AuthenticateWithPasscode(_)))
    }

    /// Whether the visitor has passed no method so far, not even one of several that a step needs.
    pub fn is_anonymous(&self) -> bool {
        !self.is_authenticated()
            && self.progress.activity_state.passed_methods == 0
            && self.progress.held_code().is_none()
    }

    /// Whether the visitor reads our pages, and not those of a program.
    pub(crate) fn is_in_browser(&self) -> bool {
        self.browser.is_some()
    }

    /// The texts in the language of the page.
    pub fn texts(&self) -> Texts {
        self.app.texts_in(self.language())
    }

    /// The user's claim at this step, for a dialogue about the method or credential that `method` names.
    pub fn identity_claim(&self, method: &dyn std::fmt::Display) -> IdentityClaim<'_> {
        self.claim_at(self.progress.tickets_used, method)
    }

    /// The claim of the dialogue that follows the present one in this step.
    pub(crate) fn next_identity_claim(&self, method: &dyn std::fmt::Display) -> IdentityClaim<'_> {
        self.claim_at(self.progress.tickets_used.saturating_add(1), method)
    }

    fn claim_at(&self, tickets_used: u32, method: &dyn std::fmt::Display) -> IdentityClaim<'_> {
        let RunProgress { run, position, activity_state, .. } = self.progress;
        IdentityClaim {
            app: self.app,
            config: self.config(),
            user: self.user(),
            subject: self.subject(),
            is_unverified: self.is_anonymous(),
            session: format!("run {run} at {position} {tickets_used} {:?}", activity_state.method),
            expires: self.progress.expires,
            position: DialogueState { tries: activity_state.tries, pending: activity_state.pending },
            claimant: self.claimant(),
            operator: None,
            origin: self.origin,
            request: self.request_id,
            note: format!("{}: {method}", self.audit_note()),
            texts: self.texts(),
        }
    }

    /// The note for the audit: the typed name and the origin.
    pub fn audit_note(&self) -> String {
        AuditNote::visit(&self.progress.login_name, self.origin)
    }

    pub(crate) fn remaining_activities(&self) -> &[Activity] {
        self.run_config.activities().get(self.progress.position..).unwrap_or_default()
    }
}
