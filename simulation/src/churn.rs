//! Simulated operators who change the cluster during faults: nodes join, are promoted and removed, and leadership is transferred.

use crate::admission;
use crate::context::node::SimulatedNode;
use crate::context::{SimContext, SimPhase};
use passquorum_domain::ports::{MembershipAdmin as _, MembershipError, RemovalMode};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::ids::NodeId;
use rand::RngExt as _;
use rand::rngs::SmallRng;
use rand::seq::IndexedRandom as _;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, sleep, timeout};

/// How long an operator waits for a command.
const COMMAND_TIMEOUT: Duration = Duration::from_secs(20);
/// The most nodes at the same time.
const MAX_NODES: usize = 7;

/// Runs until the faults end.
pub async fn work(stage: Arc<SimContext>) {
    let mut rng = stage.generator();
    while stage.act() == SimPhase::Faults {
        sleep(stage.plan.churn_every.mul_f64(rng.random_range(0.2..1.8))).await;
        let voters: Vec<_> = stage.nodes().into_iter().filter(|node| node.role == NodeRole::Voter).collect();
        let Some(through) =
            voters.iter().filter(|node| node.is_up()).collect::<Vec<_>>().choose(&mut rng).copied()
        else {
            continue;
        };
        match rng.random_range(0..6) {
            0 if stage.nodes().len() < MAX_NODES => {
                let roles = [NodeRole::Voter, NodeRole::Voter, NodeRole::SiteLearner, NodeRole::DmzLearner];
                let role = roles.choose(&mut rng).copied().unwrap_or(NodeRole::Voter);
                let deadline = Instant::now() + Duration::from_secs(10);
                let replaces = voters.choose(&mut rng).filter(|_| rng.random_bool(0.4));
                let replaces = replaces.filter(|_| role == NodeRole::Voter).map(|node| node.id);
                admission::admit(&stage, through, &mut rng, role, replaces, deadline).await;
            }
            1 => remove(&stage, through, voters.len(), &mut rng).await,
            _ => {
                let to = voters.choose(&mut rng).map(|node| node.id).filter(|_| rng.random());
                let transfer = through.run_job(move |ports| async move {
                    ports.cluster.transfer_leader(to, Actor::Realm).await
                });
                // The cluster may accept or refuse it.
                drop(timeout(COMMAND_TIMEOUT, transfer).await);
            }
        }
    }
}

async fn remove(stage: &SimContext, through: &SimulatedNode, voters: usize, rng: &mut SmallRng) {
    let nodes = stage.nodes();
    let removable: Vec<NodeId> =
        nodes.iter().filter(|node| voters > 3 || node.role != NodeRole::Voter).map(|node| node.id).collect();
    let Some(node) = removable.choose(rng).copied() else { return };
    let removal = if rng.random() { RemovalMode::Safe } else { RemovalMode::Forced };
    let removed =
        through.run_job(move |ports| async move { ports.cluster.remove(node, removal, Actor::Realm).await });
    if let Ok(Ok(Ok(()) | Err(MembershipError::NoSuchNode(_)))) = timeout(COMMAND_TIMEOUT, removed).await {
        stage.take_off(node);
    }
}
