//! All voters go back to old copies of their disks, and the site learner has the newer data. They commit nothing until the operator
//! has chosen a copy, also after a restart.

use super::operator::{RealmOperator, put_label, step_error};
use super::recover::restart_recovered;
use crate::admission::CHECK_INTERVAL;
use crate::clients::label_key;
use crate::context::FaultOrder;
use crate::context::node::SimulatedNode;
use crate::invariant::InvariantError;
use passquorum_domain::ports::{Consensus as _, MembershipAdmin as _, RemovalMode};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::ids::NodeId;
use passquorum_raft::Cluster;
use rand::RngExt as _;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::sleep;

/// Enough for every voter to ask the learner, and to sync what it has found.
const SETTLE_TIME: Duration = Duration::from_secs(3);

pub(super) async fn run(operator: &mut RealmOperator) -> Result<(), InvariantError> {
    let learner = operator.pick(NodeRole::SiteLearner, &[])?;
    let voter = operator.pick(NodeRole::Voter, &[])?;
    let mut voters = operator.stage.nodes();
    voters.retain(|node| node.role == NodeRole::Voter);
    operator.commit("write before the snapshots", &voter, put_label("older")).await?;
    sleep(SETTLE_TIME).await;
    let snapshots: Vec<_> = voters.iter().map(|node| node.disk().deep_clone()).collect();
    write_newer(operator, &voter, &learner).await?;

    switch_power(operator, &voters, FaultOrder::PowerOff).await;
    for (node, snapshot) in voters.iter().zip(snapshots) {
        node.replace_disk(snapshot);
    }
    operator.stage.surroundings.watch.forget_logs();
    switch_power(operator, &voters, FaultOrder::PowerOn).await;
    check_stopped(operator, &voters, "after the rollback").await?;
    sleep(SETTLE_TIME).await;

    let is_learner_gone = operator.stage.plan.seed % 3 != 2;
    if is_learner_gone {
        operator.stage.order(FaultOrder::PowerOff(learner.id));
    }
    switch_power(operator, &voters, FaultOrder::PowerOff).await;
    switch_power(operator, &voters, FaultOrder::PowerOn).await;
    check_stopped(operator, &voters, "after a restart").await?;

    let keeps_newer = operator.stage.plan.seed % 3 == 1;
    if keeps_newer {
        voters.iter().for_each(|node| operator.stage.take_off(node.id));
        restart_recovered(operator, &learner).await?;
    } else {
        accept(operator, &voters, &learner).await?;
    }
    if operator.read().await?.label(&label_key("newer")).is_some() != keeps_newer {
        return Err(InvariantError::new("newer-copy-wins", "the realm has the copy that was not chosen"));
    }
    Ok(())
}

/// A fault may give the lost entries a later term than the voters will have.
async fn write_newer(
    operator: &mut RealmOperator,
    voter: &SimulatedNode,
    learner: &SimulatedNode,
) -> Result<(), InvariantError> {
    let count = operator.rng.random_range(2..20);
    operator.strike_within(count);
    for _ in 0..count {
        operator.commit("write after the snapshots", voter, put_label("newer")).await?;
    }
    operator.end_faults().await;
    operator.commit("write the last entry", voter, put_label("last")).await?;
    let id = learner.id;
    let has_all = move |cluster: Arc<Cluster>| async move {
        let has_all = cluster.node_id() == id && cluster.local_state().label(&label_key("last")).is_some();
        has_all.ok_or("not the learner, or behind")
    };
    operator.repeat("see the learner follow", has_all).await?;
    sleep(SETTLE_TIME).await;
    Ok(())
}

pub(super) async fn switch_power(
    operator: &RealmOperator,
    nodes: &[Arc<SimulatedNode>],
    order: fn(NodeId) -> FaultOrder,
) {
    nodes.iter().for_each(|node| operator.stage.order(order(node.id)));
    sleep(CHECK_INTERVAL).await;
}

async fn check_stopped(
    operator: &mut RealmOperator,
    voters: &[Arc<SimulatedNode>],
    moment: &str,
) -> Result<(), InvariantError> {
    // The first try begins before the voters have a leader.
    for voter in voters.iter().chain(voters.first()) {
        if operator.can_write(voter).await {
            let what = format!("node {} wrote {moment}, although the learner has a newer copy", voter.id);
            return Err(InvariantError::new("newer-copy-wins", what));
        }
    }
    Ok(())
}

async fn accept(
    operator: &mut RealmOperator,
    voters: &[Arc<SimulatedNode>],
    learner: &SimulatedNode,
) -> Result<(), InvariantError> {
    let first = voters.first().ok_or_else(|| step_error("find a voter", ()))?;
    operator
        .commit("accept the rollback", first, Action::VoidAfterRollback { keep_api_tokens: false })
        .await?;
    operator.start_clients();
    sleep(SETTLE_TIME).await;
    switch_power(operator, voters, FaultOrder::PowerOff).await;
    switch_power(operator, voters, FaultOrder::PowerOn).await;
    for voter in voters {
        operator.commit("write after the choice", voter, put_label("accepted")).await?;
    }
    let id = learner.id;
    operator.stage.take_off(id);
    operator
        .repeat("remove the learner", move |cluster| async move {
            cluster.remove(id, RemovalMode::Forced, Actor::Realm).await
        })
        .await
}
