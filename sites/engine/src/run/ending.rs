//! Ends a run: it has reached its last page, its user leaves the task, or they walk away from an open page.
//!
//! After a proof, the next person at the browser could continue the run from an open page. So when the user finishes or leaves such a run, the realm
//! remembers that it has ended, for every copy of its cookie. Without that it expires soon after its last step.

use super::{RunConfig, RunOutcome, RunProgress};
use crate::app::App;
use crate::error::AppError;
use crate::locale::MessageKey;
use crate::ports::Ports;
use crate::visitor::FormData;
use passquorum_domain::policy::workflow::{Activity, IdleTimeout};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{Actor, Site};
use passquorum_domain::state::command::Action;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::time::{Span, Timestamp};

const SHORT_IDLE_TIMEOUT: Span = Span::minutes(5);
const LONG_IDLE_TIMEOUT: Span = Span::minutes(10);
/// The clocks of two nodes differ by less than this. An end is remembered for so much longer.
const MAX_CLOCK_SKEW: Span = Span::minutes(5);

/// The failure for a run that its user left.
pub fn ended() -> AppError {
    AppError::new(ErrorCode::SessionExpired).saying(MessageKey("task-ended"))
}

/// The failure for a window whose run was replaced by one in another window.
pub fn replaced() -> AppError {
    AppError::new(ErrorCode::SessionExpired).saying(MessageKey("task-replaced"))
}

impl RunConfig {
    /// When the run expires unless the user takes the next step.
    pub fn awaits(&self, progress: &RunProgress, now: Timestamp) -> Timestamp {
        let present = self.present(progress).filter(|_| self.has_proved(progress));
        let patience = present.map(|activity| match activity.traits().idle_timeout {
            // A step to choose new questions may come first.
            IdleTimeout::Short if !progress.update => SHORT_IDLE_TIMEOUT,
            IdleTimeout::Short | IdleTimeout::Long => LONG_IDLE_TIMEOUT,
        });
        patience.map_or(progress.expires, |patience| progress.expires.min(now.plus(patience)))
    }

    /// Whether any copy of the run's cookie may contain a proof. An earlier copy may, if a failure sent the run back to its start.
    fn may_hold_proof(&self, progress: &RunProgress) -> bool {
        let leads_back = |activity: &Activity| matches!(activity, Activity::RestartOnError(_));
        let has_proof = self.has_proved(progress) || progress.within.passed != 0;
        progress.ending.is_none() && (has_proof || self.activities().iter().any(leads_back))
    }
}

/// Ends a run for every copy of its cookie. A run without a proof is worthless to others, so nothing is committed for it.
pub async fn end(app: &App, progress: &RunProgress) -> Result<(), AppError> {
    let stage = match RunConfig::of(app, progress, None).await {
        Ok(stage) => stage,
        // The run is over already.
        Err(failure) if failure.code == ErrorCode::SessionExpired => return Ok(()),
        Err(failure) => return Err(failure),
    };
    if !stage.may_hold_proof(progress) {
        return Ok(());
    }
    let subject = progress.subject.hash();
    let actor = if stage.has_proved(progress) { Actor::User(subject) } else { Actor::Anonymous };
    let session = progress.session(&app.ports)?;
    let site = Site::SelfService;
    let until = progress.expires.plus(MAX_CLOCK_SKEW);
    let end = Action::EndSession { session, site, subject: Some(subject), until };
    app.ports.commit(actor, end).await.map(drop)
}

/// Ends every earlier copy of a run that this form has finished. A failure is only logged, since the user's task is done.
pub(crate) async fn finish(ports: &Ports, progress: &RunProgress, form: &FormData, ending: RunOutcome) {
    let commit = async {
        let run = progress.finish_id(ports)?;
        let subject = progress.subject.hash();
        let until = progress.expires.plus(MAX_CLOCK_SKEW);
        let action = if ports.is_at(FeatureLevel::EIGHTH) {
            Action::FinishRun { run, until }
        } else {
            Action::EndSession { session: run, site: Site::SelfService, subject: Some(subject), until }
        };
        ports.commit_as(progress.finishing(ports, form, ending)?, Actor::User(subject), action, None).await
    };
    if ports.is_at(FeatureLevel::SEVENTH)
        && let Err(failure) = commit.await
    {
        tracing::warn!(%failure, "could not end a finished task; a copy of its cookie stays valid for some minutes");
    }
}

/// The finished run, if this very form has finished it before. Its answer may have been lost.
pub(crate) fn finished_by(
    app: &App,
    state: &RealmState,
    progress: &RunProgress,
    form: &FormData,
) -> Result<Option<RunProgress>, AppError> {
    if !state.has_ended(progress.finish_id(&app.ports)?) {
        return Ok(None);
    }
    for ending in [RunOutcome::Done, RunOutcome::Needless, RunOutcome::Unknown] {
        if state.answered(progress.finishing(&app.ports, form, ending)?).is_some() {
            let mut finished = RunProgress { ending: Some(ending), ..progress.clone() };
            if ending != RunOutcome::Unknown {
                finished.position = RunConfig::in_state(app, state, &finished, None)?.activities().len();
                finished.left_out.extend(progress.position.saturating_add(1)..finished.position);
            }
            return Ok(Some(finished));
        }
    }
    Ok(None)
}
