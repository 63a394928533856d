//! Limits how many tasks and searches one origin may start, and from where a task may continue.

use crate::app::App;
use crate::attempt::{failure, limits};
use crate::error::AppError;
use crate::run::RunContext;
use crate::visitor::origin::VisitorOrigin;
use passquorum_domain::authentication::lockout::AttemptTarget;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::state::RealmState;

/// Fails if the run may not continue from where this request comes.
pub(super) async fn check_location(context: &RunContext<'_>) -> Result<(), AppError> {
    let Some(reason) = context.location_refusal()? else { return Ok(()) };
    let app = context.app;
    // A refusal counts as a start, so that one cookie cannot fill the audit log.
    check_start_limit(app, &app.ports.consensus.local_state(), context.config(), context.origin)?;
    context.audit_location_refusal(failure::OUTSIDE).await?;
    Err(AppError::excused(reason))
}

/// Counts a started task or search against its origin. Fails if the origin has reached its limit.
pub(super) fn check_start_limit(
    app: &App,
    state: &RealmState,
    config: &RealmConfig,
    origin: VisitorOrigin,
) -> Result<(), AppError> {
    let now = app.ports.now();
    let source = limits::source_hash(&app.ports, origin)?;
    if let Some(until) = state.locked_until(AttemptTarget::Source(source), now) {
        return Err(limits::rate_limit_error(until));
    }
    // Each node counts the starts for itself, and a task may succeed at another node. So successes raise the limit instead.
    let max_starts =
        config.general.source_limit.threshold.saturating_add(state.successful_attempts(source, now));
    app.sources
        .count_task_start(origin, max_starts, now)
        .map_err(|wait| limits::rate_limit_error(now.plus(wait)))
}
