//! Limits how many tasks and searches one origin may start.

use crate::app::App;
use crate::attempt::limits;
use crate::error::AppError;
use crate::visitor::origin::VisitorOrigin;
use passquorum_domain::authentication::lockout::AttemptTarget;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::state::RealmState;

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
