//! Ends a run: it has reached its last page, its user leaves the task, or they walk away from an open page.
//!
//! After a proof, the next person at the browser could continue the run from an open page. So when the user finishes or leaves such a run, the realm
//! remembers that it has ended, for every copy of its cookie. Without that it expires soon after its last step.

use super::{RunConfig, RunOutcome, RunProgress, first_step_from, proof_basis};
use crate::app::App;
use crate::error::AppError;
use crate::locale::MessageKey;
use crate::ports::Ports;
use crate::visitor::FormData;
use passquorum_domain::policy::workflow::{Activity, IdleTimeout};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{Actor, Site};
use passquorum_domain::state::command::{Action, SequenceStep};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::time::{Span, Timestamp};

const SHORT_IDLE_TIMEOUT: Span = Span::minutes(5);
const LONG_IDLE_TIMEOUT: Span = Span::minutes(10);
/// The clocks of two nodes differ by less than this. An end is remembered for so much longer.
const MAX_CLOCK_SKEW: Span = Span::minutes(5);

/// The failure for a run that its user left.
pub fn ended_error() -> AppError {
    AppError::new(ErrorCode::SessionExpired).with_message(MessageKey("task-ended"))
}

/// The failure for a window whose run was replaced by one in another window.
pub fn replaced_error() -> AppError {
    AppError::new(ErrorCode::SessionExpired).with_message(MessageKey("task-replaced"))
}

impl RunConfig {
    /// When the run expires unless the user takes the next step.
    pub fn idle_deadline(&self, progress: &RunProgress, now: Timestamp) -> Timestamp {
        let current = self.current_activity(progress).filter(|_| self.is_authenticated(progress));
        let timeout = current.map(|activity| match activity.traits().idle_timeout {
            // A step to choose new questions may come first.
            IdleTimeout::Short if !progress.must_update_questions => SHORT_IDLE_TIMEOUT,
            IdleTimeout::Short | IdleTimeout::Long => LONG_IDLE_TIMEOUT,
        });
        timeout.map_or(progress.expires, |timeout| progress.expires.min(now.plus(timeout)))
    }

    /// Whether a password that the present step sets is the last thing that the run does.
    pub(crate) fn ends_with_password(&self, progress: &RunProgress) -> bool {
        self.current_activity(progress).is_some_and(proof_basis::sets_password)
            && first_step_from(&self.activities, progress.position.saturating_add(1)) >= self.activities.len()
            && self.config.general.passwords.connected_systems.is_empty()
            && progress.offline.is_none()
    }

    /// Whether any copy of the run's cookie may contain a proof. An earlier copy may, if a failure sent the run back to its start.
    fn may_hold_proof(&self, progress: &RunProgress) -> bool {
        let is_restart = |activity: &Activity| matches!(activity, Activity::RestartOnError(_));
        progress.outcome.is_none() && (self.has_proof(progress) || self.activities().iter().any(is_restart))
    }
}

/// Ends a run for every copy of its cookie. A run without a proof is worthless to others, so nothing is committed for it.
pub async fn end(app: &App, progress: &RunProgress) -> Result<(), AppError> {
    let run_config = match RunConfig::load(app, progress, None).await {
        Ok(run_config) => run_config,
        // The run is over already.
        Err(error) if error.code == ErrorCode::SessionExpired => return Ok(()),
        Err(error) => return Err(error),
    };
    if !run_config.may_hold_proof(progress) {
        return Ok(());
    }
    let subject = progress.subject.hash();
    for connection in run_config.config().user_connections() {
        app.ports.consensus.board().confirm_failure(&connection.alias, subject, app.ports.now());
    }
    let actor = if run_config.is_authenticated(progress) { Actor::User(subject) } else { Actor::Anonymous };
    let session = progress.session_id(&app.ports)?;
    let site = Site::SelfService;
    let until = progress.expires.plus(MAX_CLOCK_SKEW);
    let action = Action::EndSession { session, site, subject: Some(subject), until };
    app.ports.commit(actor, action).await.map(drop)
}

/// Ends every earlier copy of a run that this form has finished.
pub(crate) fn finish_step(
    ports: &Ports,
    progress: &RunProgress,
    form: &FormData,
    outcome: RunOutcome,
) -> Result<SequenceStep, AppError> {
    Ok(SequenceStep {
        request: progress.finish_request_id(ports, form, outcome)?,
        actor: Actor::User(progress.subject.hash()),
        detail: None,
        action: Action::FinishRun {
            run: progress.finish_id(ports)?,
            until: progress.expires.plus(MAX_CLOCK_SKEW),
        },
    })
}

/// The finished run, if this very form has finished it before. Its answer may have been lost.
pub(crate) fn find_finished_run(
    app: &App,
    state: &RealmState,
    progress: &RunProgress,
    form: &FormData,
) -> Result<Option<RunProgress>, AppError> {
    if !state.is_session_ended(progress.finish_id(&app.ports)?) {
        return Ok(None);
    }
    for outcome in [RunOutcome::Done, RunOutcome::Needless, RunOutcome::Unknown] {
        if state.stored_outcome(progress.finish_request_id(&app.ports, form, outcome)?).is_some() {
            let mut finished = RunProgress { outcome: Some(outcome), ..progress.clone() };
            if outcome != RunOutcome::Unknown {
                let activities = RunConfig::from_state(app, state, &finished, None)?.activities;
                finished.position = activities.len();
                // The same form has taken an unlock, which has no page.
                let later = activities.iter().enumerate().skip(progress.position.saturating_add(1));
                let skipped = later.filter(|(_, step)| !matches!(step, Activity::UnlockAccount(_)));
                finished.skipped.extend(skipped.map(|(index, _)| index));
            }
            return Ok(Some(finished));
        }
    }
    Ok(None)
}
