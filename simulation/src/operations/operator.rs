//! The steps that the scripts of all operations share.

use crate::admission::{self, CHECK_INTERVAL};
use crate::clients::{LabelClient, label_key};
use crate::context::node::SimulatedNode;
use crate::context::{FaultOrder, SimContext};
use crate::invariant::InvariantError;
use crate::trace::TraceEventKind;
use passquorum_domain::ports::{Consensus as _, Consistency};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::state::label::LabelCondition;
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::ids::NodeId;
use passquorum_raft::Cluster;
use rand::RngExt as _;
use rand::rngs::SmallRng;
use rand::seq::IndexedRandom as _;
use std::collections::BTreeSet;
use std::fmt::Debug;
use std::sync::Arc;
use std::time::Duration;
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep, timeout_at};

/// Longer than a step's faults and the longest pause between a node's retries together.
pub(super) const STEP_TIMEOUT: Duration = Duration::from_secs(90);
/// How long a write is tried that must not succeed.
const REFUSAL_TIME: Duration = Duration::from_secs(3);

pub(super) struct RealmOperator {
    pub(super) stage: Arc<SimContext>,
    pub(super) rng: SmallRng,
    pub(super) clients: JoinSet<()>,
}

pub(super) fn step_error(step: &str, result: impl Debug) -> InvariantError {
    InvariantError::new("liveness", format!("could not {step}: {result:?}"))
}

pub(super) fn put_label(key: &str) -> Action {
    Action::PutLabel { key: label_key(key), value: Blob::from(vec![1]), condition: LabelCondition::Always }
}

/// Returns whether the condition came true in time.
pub(super) async fn wait_until(condition: impl Fn() -> bool) -> bool {
    let deadline = Instant::now() + STEP_TIMEOUT;
    while !condition() && Instant::now() < deadline {
        sleep(CHECK_INTERVAL).await;
    }
    condition()
}

impl RealmOperator {
    pub(super) fn start_clients(&mut self) {
        for client in 0..self.stage.plan.clients {
            self.clients.spawn(LabelClient::new(Arc::clone(&self.stage), client).work());
        }
    }

    pub(super) fn record(&self, step: &str) {
        self.stage.surroundings.trace.record(TraceEventKind::Operator(step.to_owned()));
    }

    /// Chooses a node that joined with this role.
    pub(super) fn pick(
        &mut self,
        role: NodeRole,
        except: &[NodeId],
    ) -> Result<Arc<SimulatedNode>, InvariantError> {
        let mut nodes = self.stage.nodes();
        nodes.retain(|node| node.role == role && !except.contains(&node.id));
        nodes.choose(&mut self.rng).cloned().ok_or_else(|| step_error("find a node", role))
    }

    /// Orders a crash or a partition at some moment of about this many commits.
    pub(super) fn strike_within(&mut self, commits: u32) {
        let plan = &self.stage.plan;
        let commit_time = plan.latency.1 / 2 + plan.disk_latency + plan.tick * 2;
        self.stage.order(FaultOrder::Strike((commit_time * commits).mul_f64(self.rng.random())));
    }

    /// Cuts the power of nodes, or else their links to the others. Returns whether it was the power.
    pub(super) async fn lose(&mut self, nodes: &[NodeId]) -> bool {
        let is_power_cut = self.rng.random_bool(0.5);
        if is_power_cut {
            for node in nodes {
                self.stage.order(FaultOrder::PowerOff(*node));
            }
        } else {
            self.stage.order(FaultOrder::Isolate(nodes.to_vec()));
        }
        sleep(CHECK_INTERVAL).await;
        is_power_cut
    }

    pub(super) async fn end_faults(&self) {
        self.stage.order(FaultOrder::EndAll);
        sleep(CHECK_INTERVAL).await;
    }

    /// Repeats a job on any node that holds keys, until it succeeds.
    pub(super) async fn repeat<T, E, F>(
        &mut self,
        step: &str,
        job: impl FnOnce(Arc<Cluster>) -> F + Copy + Send + 'static,
    ) -> Result<T, InvariantError>
    where
        T: Send + 'static,
        E: Debug + Send + 'static,
        F: Future<Output = Result<T, E>> + Send + 'static,
    {
        self.record(step);
        let deadline = Instant::now() + STEP_TIMEOUT;
        let mut errors = BTreeSet::new();
        while Instant::now() < deadline {
            let mut nodes = self.stage.nodes();
            nodes.retain(|node| node.is_up() && node.role.holds_keys());
            if let Some(node) = nodes.choose(&mut self.rng) {
                let error = match timeout_at(deadline, node.run_job(move |ports| job(ports.cluster))).await {
                    Ok(Ok(Ok(value))) => return Ok(value),
                    Ok(Ok(Err(error))) => format!("{error:?}"),
                    Ok(Err(_)) | Err(_) => "no answer".to_owned(),
                };
                errors.insert(format!("node {}: {error}", node.id));
            }
            sleep(CHECK_INTERVAL).await;
        }
        Err(step_error(step, errors))
    }

    pub(super) async fn read(&mut self) -> Result<Arc<RealmState>, InvariantError> {
        self.repeat("read the state", |cluster| async move { cluster.read(Consistency::Linearizable).await })
            .await
    }

    pub(super) async fn commit(
        &mut self,
        step: &str,
        node: &SimulatedNode,
        action: Action,
    ) -> Result<(), InvariantError> {
        let step = format!("{step} through node {}", node.id);
        self.record(&step);
        match admission::commit(node, &mut self.rng, action, Instant::now() + STEP_TIMEOUT).await {
            Some(Ok(_)) => Ok(()),
            other => Err(step_error(&step, other)),
        }
    }

    pub(super) async fn can_write(&mut self, node: &SimulatedNode) -> bool {
        self.record(&format!("try a write through node {}", node.id));
        admission::commit(node, &mut self.rng, put_label("probe"), Instant::now() + REFUSAL_TIME)
            .await
            .is_some()
    }
}
