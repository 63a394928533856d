//! Decides which pages and steps of a run may begin on this node's own state, without a linearizable read.

use crate::activity::code_page;
use crate::app::App;
use crate::run::{RunConfig, RunProgress, TicketPurpose};
use passquorum_domain::policy::workflow::Activity;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::command::{Premise, RunKeys};
use passquorum_domain::types::ids::RequestId;
use std::sync::Arc;

/// The state, if it has all that the run has committed.
fn find_state(app: &App, progress: &RunProgress) -> Option<(Arc<RealmState>, RunConfig)> {
    let consensus = &app.ports.consensus;
    let state = consensus.local_state();
    let run_config = RunConfig::from_state(app, &state, progress, None).ok()?;
    let has_commit = |id| state.has_applied(RequestId::Internal(id));
    let is_current = state.level().has_safe_defaults()
        && progress.last_commit.map_or(!run_config.has_proof(progress), has_commit);
    (is_current
        && is_plain_step(&run_config, progress)
        && !run_config.has_set_password
        && consensus.is_keeping_up())
    .then_some((state, run_config))
}

/// Whether the step needs nothing that a premise leaves out: no script, connected system, passcode or other person.
pub(super) fn is_plain_step(run_config: &RunConfig, progress: &RunProgress) -> bool {
    let is_special = |step: &Activity| {
        step.hooks().is_some() || matches!(step, Activity::Custom(_) | Activity::AuthenticateWithPasscode(_))
    };
    let is_plain = match run_config.current_activity(progress) {
        Some(
            Activity::AuthenticateWithPassword(_)
            | Activity::AuthenticateWithQuestions(_)
            | Activity::AuthenticationMethods(_)
            | Activity::AuthenticateWithFactor(_)
            | Activity::UnlockAccount(_),
        ) => true,
        Some(Activity::ResetPassword(_) | Activity::ChangePassword(_)) => {
            run_config.config().general.passwords.connected_systems.is_empty()
        }
        _ => false,
    };
    let is_alone =
        progress.consent.is_none() && progress.offline.is_none() && progress.activity_state.pending.is_none();
    is_plain && is_alone && !run_config.activities().iter().any(is_special)
}

/// The state for a form, and what its first commit must check.
pub(super) fn for_form(app: &App, progress: &RunProgress) -> Option<(Arc<RealmState>, Premise)> {
    let ((state, _), ports) = (find_state(app, progress)?, &app.ports);
    let premise = state.premise(RunKeys {
        subject: progress.subject.hash(),
        sessions: [progress.session_id(ports).ok()?, progress.finish_id(ports).ok()?],
        ticket: progress.ticket_id(ports, TicketPurpose::Change).ok()?,
        at: ports.now(),
    });
    Some((state, premise))
}

/// Such a page decides nothing, and shows nothing that the state holds about the user but a lock.
pub(super) fn for_page(app: &App, progress: &RunProgress) -> Option<Arc<RealmState>> {
    let (state, run_config) = find_state(app, progress)?;
    let asks_for_password = run_config.has_proof(progress)
        && matches!(
            run_config.current_activity(progress)?,
            Activity::ResetPassword(_) | Activity::ChangePassword(_)
        );
    let may_use = asks_for_password || is_same_for_everybody(&run_config, progress);
    (may_use && run_config.check_not_locked(progress).is_ok()).then_some(state)
}

/// Whether a browser's page reads nothing about the user, so that its time shows nothing either.
pub(super) fn is_same_for_everybody(run_config: &RunConfig, progress: &RunProgress) -> bool {
    let is_first_page = !run_config.has_proof(progress)
        && progress.held_code().is_none()
        && progress.activity_state.method.is_none()
        && progress.consent.is_none();
    is_first_page
        && match run_config.current_activity(progress) {
            Some(
                Activity::AuthenticateWithPassword(_)
                | Activity::AuthenticationMethods(_)
                | Activity::ChangePassword(_),
            ) => true,
            Some(Activity::AuthenticateWithFactor(step)) => code_page::takes(&step.factor),
            _ => false,
        }
}
