//! Commits several commands in one round of consensus. Below feature level 12 each takes a round of its own.

use super::Ports;
use crate::error::AppError;
use passquorum_domain::ports::random_uuid;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, Sequence, SequenceStep};
use passquorum_domain::state::outcome::{CommandEffect, step_outcomes};
use passquorum_domain::types::ids::RequestId;
use std::cell::RefCell;

/// The steps before this one are committed, and those after it are not. Without an answer, a merged sequence fails at its first.
pub(crate) struct StepError {
    pub(crate) step: usize,
    pub(crate) error: AppError,
}

tokio::task_local! {
    static DEFERRED: RefCell<Vec<SequenceStep>>;
}

/// Returns the result of `work`, and the steps that it has deferred.
pub(crate) async fn collect_deferred<F: Future>(work: F) -> (F::Output, Vec<SequenceStep>) {
    DEFERRED.scope(RefCell::default(), async { (work.await, DEFERRED.with(RefCell::take)) }).await
}

impl Ports {
    /// A step under a fresh request id.
    pub(crate) fn step(&self, actor: Actor, action: Action) -> SequenceStep {
        let request = RequestId::internal(self.now(), random_uuid(&*self.entropy));
        SequenceStep { request, actor, detail: None, action }
    }

    pub(crate) async fn commit_step(&self, step: SequenceStep) -> Result<CommandEffect, AppError> {
        self.commit_with_id(step.request, step.actor, step.action, step.detail).await
    }

    /// Within the work of a ticket, the step commits with its closing. Elsewhere it commits now.
    pub(crate) async fn defer(&self, step: SequenceStep) -> Result<(), AppError> {
        if self.has_safe_defaults()
            && DEFERRED.try_with(|steps| steps.borrow_mut().push(step.clone())).is_ok()
        {
            return Ok(());
        }
        self.commit_step(step).await.map(drop)
    }

    /// Returns the effect of the last step.
    pub(crate) async fn commit_in_order(&self, steps: Vec<SequenceStep>) -> Result<CommandEffect, StepError> {
        let mut effect = CommandEffect::Done;
        if steps.len() > 1 && self.has_safe_defaults() {
            let merged = self.commit(Actor::Anonymous, Sequence { premise: None, steps }.into()).await;
            let merged = Ok(merged.map_err(|error| StepError { step: 0, error })?);
            for (step, outcome) in step_outcomes(&merged).into_iter().enumerate() {
                effect = outcome.map_err(|refusal| StepError { step, error: refusal.into() })?;
            }
        } else {
            for (step, command) in steps.into_iter().enumerate() {
                effect = self.commit_step(command).await.map_err(|error| StepError { step, error })?;
            }
        }
        Ok(effect)
    }
}
