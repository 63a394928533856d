//! Tells the board how the steps of real resets end. What a stranger can do ends no streak, and counts only once a rehearsal repeats it.

use crate::activity;
use crate::app::App;
use crate::app::follow_ups::{FailedRequest, Requester};
use crate::error::AppError;
use crate::outcomes::{self, LOOKUP};
use crate::run::{NextStep, RunConfig, RunOutcome, RunProgress, RunSubject};
use crate::visitor::Visitor;
use crate::visitor::origin::Intermediary;
use passquorum_domain::policy::workflow::WorkflowKind;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::finding_board::FindingBoard;
use passquorum_domain::types::health_report::UserSuccess;
use passquorum_domain::types::outcome_streak::UserFailure;

fn reset_step(run_config: &RunConfig, progress: &RunProgress) -> Option<&'static str> {
    run_config
        .current_activity(progress)
        .filter(|_| progress.kind == WorkflowKind::ForgotPassword)
        .map(activity::label)
}

pub(super) fn record_failure(app: &App, run_config: &RunConfig, progress: &RunProgress, error: &AppError) {
    let Some(step) = reset_step(run_config, progress).filter(|_| outcomes::counts(error)) else { return };
    let (has_proof, now) = (run_config.has_proof(progress), app.ports.now());
    let user = if let RunSubject::User { user, .. } = &progress.subject { Some(user) } else { None };
    if has_proof {
        let finding = outcomes::step_finding(&app.ports, step, user, error);
        app.ports
            .consensus
            .board()
            .record_failed_step(UserFailure::new(progress.subject.hash(), finding, now), now);
    }
    let user = user.cloned().map_or(Requester::Unknown, Requester::Found);
    app.follow_ups.failed.push(FailedRequest { step, user, error: error.clone(), has_proof });
}

pub(super) fn record_submission(
    app: &App,
    visitor: &Visitor,
    run_config: &RunConfig,
    progress: &RunProgress,
    result: Result<&(RunProgress, NextStep), &AppError>,
) {
    let (updated, next) = match result {
        Ok(result) => result,
        Err(error) => return record_failure(app, run_config, progress, error),
    };
    match next {
        NextStep::Stay(_) | NextStep::Retry(_) => {}
        NextStep::End(RunOutcome::Unknown) => {
            record_failure(app, run_config, progress, &AppError::new(ErrorCode::UnknownOutcome))
        }
        // A step without a page may have followed.
        NextStep::Fail(error) => record_failure(
            app,
            run_config,
            if updated.position > progress.position { updated } else { progress },
            error,
        ),
        NextStep::Advance(_) | NextStep::End(_)
            if run_config.has_proof(updated) || updated.outcome.is_some() =>
        {
            record_success(app, visitor, run_config, progress, updated)
        }
        NextStep::Advance(_) | NextStep::End(_) => {}
    }
}

fn record_success(
    app: &App,
    visitor: &Visitor,
    run_config: &RunConfig,
    progress: &RunProgress,
    updated: &RunProgress,
) {
    let RunSubject::User { user, .. } = &progress.subject else { return };
    let (board, is_reset) = (app.ports.consensus.board(), progress.kind == WorkflowKind::ForgotPassword);
    if is_reset {
        let passed =
            run_config.activities().iter().enumerate().take(updated.position.max(progress.position + 1));
        let passed = passed
            .filter(|(index, _)| !updated.skipped.contains(index))
            .map(|(_, step)| activity::label(step));
        passed.chain([LOOKUP]).for_each(|step| outcomes::record_success(&app.ports, step));
    }
    if progress.outcome.is_none() && updated.outcome == Some(RunOutcome::Done) {
        let successes = site_url(app, visitor)
            .map(UserSuccess::TaskAt)
            .into_iter()
            .chain(is_reset.then_some(UserSuccess::Reset));
        successes.for_each(|success| board.record_success(success));
        if is_reset {
            outcomes::record_success(&app.ports, FindingBoard::ANY_STEP);
            app.follow_ups.begun.lock().retain(|(_, other)| other.guid != user.guid);
        }
    }
}

fn site_url(app: &App, visitor: &Visitor) -> Option<String> {
    let state = app.ports.consensus.local_state();
    let node = match visitor.origin().via {
        Some(Intermediary::Node(node)) => state.instance(node),
        Some(Intermediary::Program(_)) => None,
        None => state.instances().find(|node| !node.is_removed() && visitor.has_come_through(&node.site_url)),
    };
    node.map(|node| node.site_url.clone())
}
