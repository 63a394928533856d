//! The cluster, for one step of a run. The step may begin on this node's own state: its first commit then carries the premise.
//!
//! Invariant: nothing is committed on an outdated premise, whichever task of the request proposes it.

use crate::ports::Ports;
use passquorum_async_methods::async_methods;
use passquorum_domain::ports::{ClusterStatus, Consensus, Consistency, ProposeError, ReadError, random_uuid};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::command::{Action, Command, Premise, Sequence, SequenceStep};
use passquorum_domain::state::outcome::{CommandOutcome, Rejection, step_outcomes};
use passquorum_domain::types::finding_board::FindingBoard;
use passquorum_domain::types::ids::{NodeId, RequestId};
use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use uuid::Uuid;

pub(super) struct StepConsensus {
    inner: Ports,
    progress: Mutex<StepProgress>,
}

#[derive(Default)]
struct StepProgress {
    /// Until the cluster has judged it.
    premise: Option<Premise>,
    is_outdated: bool,
    has_proposed: bool,
    last_commit: Option<RequestId>,
    /// The steps that sequences have applied. This node's state may not show them yet.
    accepted: BTreeSet<RequestId>,
}

impl StepConsensus {
    pub(super) fn new(inner: Ports, premise: Option<Premise>) -> Self {
        Self { inner, progress: Mutex::new(StepProgress { premise, ..StepProgress::default() }) }
    }

    fn progress(&self) -> MutexGuard<'_, StepProgress> {
        self.progress.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Whether the step must be taken again. It has then committed nothing.
    pub(super) fn is_outdated(&self) -> bool {
        self.progress().is_outdated
    }

    pub(super) fn last_commit(&self) -> Option<Uuid> {
        self.progress().last_commit.map(|(RequestId::Internal(id) | RequestId::Client(id))| id)
    }

    pub(super) fn has_accepted(&self, step: RequestId) -> bool {
        self.progress().accepted.contains(&step)
    }

    /// For the end of a step. After a proposal without an answer a read could not tell others' changes from the step's own.
    pub(super) async fn confirm(&self) -> Result<(), ReadError> {
        if self.progress().premise.is_some() && !self.progress().has_proposed {
            self.read(Consistency::Linearizable).await?;
        }
        Ok(())
    }

    async fn send(&self, command: Command) -> Result<CommandOutcome, ProposeError> {
        let request = command.request;
        let steps: Vec<_> = match &command.action {
            Action::Sequence(sequence) => sequence.0.steps.iter().map(|step| step.request).collect(),
            _ => Vec::new(),
        };
        self.progress().has_proposed = true;
        let outcome = self.inner.consensus.propose(command).await?;
        let accepted = steps.into_iter().zip(step_outcomes(&outcome)).filter(|(_, outcome)| outcome.is_ok());
        let mut progress = self.progress();
        progress.last_commit = Some(request);
        progress.accepted.extend(accepted.map(|(step, _)| step));
        Ok(outcome)
    }

    async fn send_with_premise(
        &self,
        premise: Premise,
        command: Command,
    ) -> Result<CommandOutcome, ProposeError> {
        let Command { request, at, actor, detail, action } = command;
        let (own_request, steps, is_single) = match action {
            Action::Sequence(sequence) => (request, sequence.0.steps, false),
            action => {
                let step = SequenceStep { request, actor: actor.clone(), detail, action };
                (RequestId::internal(at, random_uuid(&*self.inner.entropy)), vec![step], true)
            }
        };
        let action = Sequence { premise: Some(premise), steps }.into();
        let outcome = self.send(Command { request: own_request, at, actor, detail: None, action }).await?;
        match outcome {
            Ok(_) => self.progress().premise = None,
            Err(Rejection::ConditionFailed { .. }) => {
                self.progress().is_outdated = true;
                return Err(ProposeError::Busy);
            }
            Err(_) => {}
        }
        Ok(step_outcomes(&outcome).pop().filter(|_| is_single).unwrap_or(outcome))
    }
}

#[async_methods]
impl Consensus for StepConsensus {
    async fn propose(&self, command: Command) -> Result<CommandOutcome, ProposeError> {
        let premise = self.progress().premise.clone();
        match premise {
            _ if self.is_outdated() => {}
            Some(premise) if command.action.parts().all(Action::may_be_step) => {
                return self.send_with_premise(premise, command).await;
            }
            Some(_) => match self.read(Consistency::Linearizable).await {
                Ok(_) => {}
                Err(ReadError::Busy) => return Err(ProposeError::Busy),
                Err(ReadError::RolledBack) => return Err(ProposeError::RolledBack),
                Err(_) => return Err(ProposeError::NoQuorum),
            },
            None => {}
        }
        if self.is_outdated() { Err(ProposeError::Busy) } else { self.send(command).await }
    }

    async fn read(&self, consistency: Consistency) -> Result<Arc<RealmState>, ReadError> {
        let state = self.inner.consensus.read(consistency).await?;
        let mut progress = self.progress();
        if let Some(premise) = progress.premise.take_if(|_| consistency == Consistency::Linearizable) {
            progress.is_outdated |= !premise.holds(&state);
        }
        if progress.is_outdated { Err(ReadError::Busy) } else { Ok(state) }
    }

    fn local_state(&self) -> Arc<RealmState> {
        self.inner.consensus.local_state()
    }

    fn node_id(&self) -> NodeId {
        self.inner.consensus.node_id()
    }

    fn status(&self) -> ClusterStatus {
        self.inner.consensus.status()
    }

    fn is_keeping_up(&self) -> bool {
        self.inner.consensus.is_keeping_up()
    }

    fn is_rolled_back(&self) -> bool {
        self.inner.consensus.is_rolled_back()
    }

    fn board(&self) -> Arc<FindingBoard> {
        self.inner.consensus.board()
    }
}
