//! Clients that write and read labels through any node, like the API. A write with an unknown outcome is repeated with the same request id,
//! possibly at another node. The history records every operation and its answer.

use crate::context::node::SimulatedNode;
use crate::context::{SimContext, SimPhase};
use crate::history::{
    ClientOperation, CurrentRevision, DeleteOutcome, LabelOp, OpResponse, PutOutcome, WriteCondition,
};
use crate::time;
use crate::trace::TraceEventKind;
use passquorum_domain::ports::{Clock as _, Consensus as _, Consistency, ProposeError, ReadError};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::state::label::{LabelCondition, LabelKey};
use passquorum_domain::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::ids::RequestId;
use rand::rngs::SmallRng;
use rand::seq::IndexedRandom as _;
use rand::{Rng as _, RngExt as _};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{sleep, timeout};
use uuid::Uuid;

/// How long a client waits for an answer.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(8);
/// How often a write with an unknown outcome is sent at most.
const MAX_ATTEMPTS: u32 = 3;

pub struct LabelClient {
    stage: Arc<SimContext>,
    id: u32,
    rng: SmallRng,
    /// The last known revision of each label, for conditional writes.
    seen_revisions: Vec<Option<u64>>,
    written: u32,
}

impl LabelClient {
    #[must_use]
    pub fn new(stage: Arc<SimContext>, id: u32) -> Self {
        let rng = stage.generator();
        let seen = vec![None; stage.plan.labels as usize];
        Self { stage, id, rng, seen_revisions: seen, written: 0 }
    }

    /// Runs until the faults end.
    pub async fn work(mut self) {
        while self.stage.act() == SimPhase::Faults {
            let pause = self.stage.plan.pause.mul_f64(self.rng.random());
            sleep(pause).await;
            let label = self.rng.random_range(0..self.seen_revisions.len());
            let op = self.draw(label);
            let Some(node) = self.pick() else { continue };
            self.perform(label, op, node).await;
        }
    }

    /// Reads every label through one node.
    pub async fn read_all(&mut self, node: &Arc<SimulatedNode>) {
        for label in 0..self.seen_revisions.len() {
            self.perform(label, LabelOp::Get { key: key_of(label) }, Arc::clone(node)).await;
        }
    }

    /// Writes one label through one node. Returns whether the write was acknowledged.
    pub async fn write_one(&mut self, node: &Arc<SimulatedNode>) -> bool {
        let op = self.put(0, WriteCondition::Always);
        let answer = self.perform(0, op, Arc::clone(node)).await;
        matches!(answer, Some(OpResponse::Put(PutOutcome::Ok { .. })))
    }

    fn pick(&mut self) -> Option<Arc<SimulatedNode>> {
        let up: Vec<_> = self.stage.nodes().into_iter().filter(|node| node.is_up()).collect();
        up.choose(&mut self.rng).cloned()
    }

    fn draw(&mut self, label: usize) -> LabelOp {
        let seen = self.seen_revisions.get(label).copied().flatten();
        let condition = match self.rng.random_range(0..10) {
            0 => WriteCondition::Absent,
            1..=4 => seen.map_or(WriteCondition::Absent, WriteCondition::Revision),
            _ => WriteCondition::Always,
        };
        match self.rng.random_range(0..10) {
            0..=3 => LabelOp::Get { key: key_of(label) },
            4 if condition != WriteCondition::Absent => LabelOp::Delete { key: key_of(label), condition },
            _ => self.put(label, condition),
        }
    }

    fn put(&mut self, label: usize, condition: WriteCondition) -> LabelOp {
        self.written += 1;
        LabelOp::Put { key: key_of(label), value: format!("c{}-{}", self.id, self.written), condition }
    }

    async fn perform(&mut self, label: usize, op: LabelOp, node: Arc<SimulatedNode>) -> Option<OpResponse> {
        let trace = Arc::clone(&self.stage.surroundings.trace);
        let invoked = time::stamp();
        trace.record(TraceEventKind::Client(self.id, format!("{op:?} on {}", node.id)));
        let answer = match &op {
            LabelOp::Get { key } => read(&node, key).await,
            LabelOp::Put { key, value, condition } => {
                let action = Action::PutLabel {
                    key: label_key(key),
                    value: Blob::from(value.as_bytes()),
                    condition: label_condition(*condition),
                };
                self.write(action, &node).await.map(put_answer)
            }
            LabelOp::Delete { key, condition } => {
                let action =
                    Action::RemoveLabel { key: label_key(key), condition: label_condition(*condition) };
                self.write(action, &node).await.map(delete_answer)
            }
        };
        let answer = answer.flatten();
        if let Some(seen) = self.seen_revisions.get_mut(label) {
            match answer {
                Some(OpResponse::Put(PutOutcome::Ok { revision })) => *seen = Some(revision),
                Some(
                    OpResponse::Get { revision, .. }
                    | OpResponse::Put(PutOutcome::Refused(CurrentRevision { revision: Some(revision) })),
                ) => *seen = revision,
                Some(OpResponse::Delete(_)) => *seen = None,
                _ => {}
            }
        }
        let returned = answer.is_some().then(time::stamp);
        trace.record(TraceEventKind::Client(self.id, format!("was told {answer:?}")));
        self.stage.note(ClientOperation { client: self.id, invoked, returned, op, result: answer.clone() });
        answer
    }

    /// Sends a write until its outcome is known, but at most [`MAX_ATTEMPTS`] times. `Some(None)` means that nothing was written.
    async fn write(&mut self, action: Action, first: &Arc<SimulatedNode>) -> Option<Option<CommandOutcome>> {
        let uuid = uuid(&mut self.rng);
        let request = if self.rng.random() { RequestId::Internal(uuid) } else { RequestId::Client(uuid) };
        let at = first.clock.now();
        let command = Command { request, at, actor: Actor::Anonymous, detail: None, action };
        let mut node = Arc::clone(first);
        let mut in_doubt = false;
        for _ in 0..MAX_ATTEMPTS {
            match propose(&node, command.clone()).await {
                Some(Ok(Err(Rejection::TooOld))) => return None,
                Some(Ok(outcome)) => return Some(Some(outcome)),
                Some(Err(ProposeError::Unknown)) | None => in_doubt = true,
                Some(Err(_)) if !in_doubt => return Some(None),
                Some(Err(_)) => {}
            }
            sleep(Duration::from_millis(self.rng.random_range(0..300))).await;
            node = self.pick().unwrap_or(node);
        }
        None
    }
}

/// Proposes a command at a node. Returns none if the node went down or did not answer.
pub async fn propose(node: &SimulatedNode, command: Command) -> Option<Result<CommandOutcome, ProposeError>> {
    let answer = node.run_job(move |ports| async move { ports.cluster.propose(command).await });
    timeout(RESPONSE_TIMEOUT, answer).await.ok()?.ok()
}

/// Reads the linearizable state at a node. Returns none if the node went down or did not answer.
pub async fn linearizable(node: &SimulatedNode) -> Option<Result<Arc<RealmState>, ReadError>> {
    let answer = node.run_job(|ports| async move { ports.cluster.read(Consistency::Linearizable).await });
    timeout(RESPONSE_TIMEOUT, answer).await.ok()?.ok()
}

async fn read(node: &SimulatedNode, key: &str) -> Option<Option<OpResponse>> {
    let Ok(state) = linearizable(node).await? else { return Some(Some(OpResponse::NothingDone)) };
    let label = state.label(&label_key(key));
    let value = label.map(|label| String::from_utf8_lossy(label.value.as_bytes()).into_owned());
    Some(Some(OpResponse::Get { value, revision: label.map(|label| label.revision) }))
}

fn put_answer(outcome: Option<CommandOutcome>) -> Option<OpResponse> {
    match outcome {
        None => Some(OpResponse::NothingDone),
        Some(Ok(CommandEffect::Label(revision))) => Some(OpResponse::Put(PutOutcome::Ok { revision })),
        Some(Err(Rejection::ConditionFailed { current })) => {
            Some(OpResponse::Put(PutOutcome::Refused(CurrentRevision { revision: Some(current) })))
        }
        Some(_) => None,
    }
}

fn delete_answer(outcome: Option<CommandOutcome>) -> Option<OpResponse> {
    match outcome {
        None => Some(OpResponse::NothingDone),
        Some(Ok(CommandEffect::Label(_))) => Some(OpResponse::Delete(DeleteOutcome::Ok(()))),
        Some(Err(Rejection::ConditionFailed { current })) => {
            Some(OpResponse::Delete(DeleteOutcome::Refused(CurrentRevision { revision: Some(current) })))
        }
        Some(Err(Rejection::NotFound)) => {
            Some(OpResponse::Delete(DeleteOutcome::Refused(CurrentRevision { revision: Some(None) })))
        }
        Some(_) => None,
    }
}

/// A random id from the seed.
pub fn uuid(rng: &mut SmallRng) -> Uuid {
    let mut bytes = [0; 16];
    rng.fill_bytes(&mut bytes);
    uuid::Builder::from_random_bytes(bytes).into_uuid()
}

fn key_of(label: usize) -> String {
    format!("label-{label}")
}

/// The key with this name, which must be valid.
pub(crate) fn label_key(key: &str) -> LabelKey {
    // All names in the simulation are valid keys.
    LabelKey::parse(key).unwrap_or_else(|_| unreachable!("a valid key"))
}

fn label_condition(condition: WriteCondition) -> LabelCondition {
    match condition {
        WriteCondition::Always => LabelCondition::Always,
        WriteCondition::Absent => LabelCondition::Absent,
        WriteCondition::Revision(revision) => LabelCondition::Revision(revision),
    }
}
