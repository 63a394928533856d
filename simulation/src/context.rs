//! The shared state of a run's tasks: the phase, the nodes, the history of the clients, and the nodes that the simulation has to start
//! or stop.

pub mod node;

use crate::history::ClientOperation;
use crate::scenario::Scenario;
use crate::time::NodeClock;
use node::{SimEnvironment, SimulatedNode};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::ids::{NodeId, PolicyId};
use rand::rngs::SmallRng;
use rand::{RngExt as _, SeedableRng as _};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum SimPhase {
    /// The realm is created.
    Bootstrap,
    /// Clients work during faults.
    Faults,
    /// The faults are over, and the cluster has to recover.
    Recovery,
}

/// What the script of an operation asks of the faults.
#[derive(Debug, Clone)]
pub enum FaultOrder {
    /// Starts one of the plan's faults after this time. It ends by itself.
    Strike(Duration),
    /// Cuts a node's power until another order.
    PowerOff(NodeId),
    PowerOn(NodeId),
    /// Cuts these nodes off from the others until all faults end.
    Isolate(Vec<NodeId>),
    /// Cuts the links between these pairs until all faults end.
    Cut(Vec<(NodeId, NodeId)>),
    EndAll,
}

pub struct SimContext {
    pub plan: Scenario,
    pub surroundings: Arc<SimEnvironment>,
    inner: Mutex<SimState>,
}

struct SimState {
    act: SimPhase,
    rng: SmallRng,
    nodes: BTreeMap<NodeId, Arc<SimulatedNode>>,
    /// New nodes that are not in the simulated network yet.
    arriving: Vec<Arc<SimulatedNode>>,
    /// Removed nodes whose processes still run.
    leaving: Vec<Arc<SimulatedNode>>,
    orders: Vec<FaultOrder>,
    hosts: u32,
    policy: Option<PolicyId>,
    /// The final state of all nodes.
    last: Option<Arc<RealmState>>,
    history: Vec<ClientOperation>,
}

impl SimContext {
    #[must_use]
    pub fn new(plan: Scenario, surroundings: Arc<SimEnvironment>) -> Self {
        let inner = SimState {
            act: SimPhase::Bootstrap,
            rng: SmallRng::seed_from_u64(plan.seed ^ 0x57a6e),
            nodes: BTreeMap::new(),
            arriving: Vec::new(),
            leaving: Vec::new(),
            orders: Vec::new(),
            hosts: 0,
            policy: None,
            last: None,
            history: Vec::new(),
        };
        Self { plan, surroundings, inner: Mutex::new(inner) }
    }

    #[must_use]
    pub fn act(&self) -> SimPhase {
        self.inner().act
    }

    pub fn enter(&self, act: SimPhase) {
        self.inner().act = act;
    }

    /// Takes effect at the next step of the simulation.
    pub fn order(&self, order: FaultOrder) {
        self.inner().orders.push(order);
    }

    #[must_use]
    pub fn take_orders(&self) -> Vec<FaultOrder> {
        std::mem::take(&mut self.inner().orders)
    }

    /// A new random generator for a task.
    #[must_use]
    pub fn generator(&self) -> SmallRng {
        SmallRng::seed_from_u64(self.inner().rng.random())
    }

    /// The name of the next host.
    #[must_use]
    pub fn next_host(&self) -> String {
        let mut inner = self.inner();
        inner.hosts += 1;
        format!("host-{}", inner.hosts)
    }

    /// Adds a node with an empty disk. Its process starts at the next step of the simulation.
    pub fn bring_on(&self, id: NodeId, role: NodeRole, host: String) -> Arc<SimulatedNode> {
        let mut inner = self.inner();
        let drift = inner.rng.random_range(-self.plan.drift..=self.plan.drift);
        let seed = inner.rng.random();
        let surroundings = Arc::clone(&self.surroundings);
        let clock = NodeClock::new(drift + surroundings.clock_gain());
        let node = Arc::new(SimulatedNode::new(id, role, host, clock, seed, surroundings));
        node.disk().raft.set_latency(self.plan.disk_latency);
        inner.nodes.insert(id, Arc::clone(&node));
        inner.arriving.push(Arc::clone(&node));
        node
    }

    /// Returns the new nodes that have to be added to the simulated network.
    #[must_use]
    pub fn take_arriving(&self) -> Vec<Arc<SimulatedNode>> {
        std::mem::take(&mut self.inner().arriving)
    }

    /// Removes a node for good.
    pub fn take_off(&self, id: NodeId) {
        let mut inner = self.inner();
        if let Some(node) = inner.nodes.remove(&id) {
            inner.arriving.retain(|arriving| arriving.id != id);
            inner.leaving.push(node);
        }
    }

    /// Returns the removed nodes whose processes have to be stopped.
    #[must_use]
    pub fn take_leaving(&self) -> Vec<Arc<SimulatedNode>> {
        std::mem::take(&mut self.inner().leaving)
    }

    #[must_use]
    pub fn policy(&self) -> Option<PolicyId> {
        self.inner().policy
    }

    pub fn set_policy(&self, policy: Option<PolicyId>) {
        self.inner().policy = policy;
    }

    /// The final state of all nodes.
    #[must_use]
    pub fn last(&self) -> Option<Arc<RealmState>> {
        self.inner().last.clone()
    }

    pub fn set_last(&self, state: Arc<RealmState>) {
        self.inner().last = Some(state);
    }

    /// All nodes that were not removed.
    #[must_use]
    pub fn nodes(&self) -> Vec<Arc<SimulatedNode>> {
        self.inner().nodes.values().cloned().collect()
    }

    #[must_use]
    pub fn node(&self, id: NodeId) -> Option<Arc<SimulatedNode>> {
        self.inner().nodes.get(&id).cloned()
    }

    /// Adds an operation to the history.
    pub fn note(&self, operation: ClientOperation) {
        self.inner().history.push(operation);
    }

    #[must_use]
    pub fn history(&self) -> Vec<ClientOperation> {
        self.inner().history.clone()
    }

    fn inner(&self) -> MutexGuard<'_, SimState> {
        self.inner.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
