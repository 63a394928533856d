//! All voters are lost, and the site learner brings the realm back. It keeps all that it had. The old voters return and stop, and
//! new nodes take their places.

use super::mark;
use super::operator::{RealmOperator, STEP_TIMEOUT, put_label, step_error, wait_until};
use crate::admission::{CHECK_INTERVAL, admit};
use crate::ca::{CERTIFIED_UNTIL, FIRST_EPOCH};
use crate::clients::label_key;
use crate::context::FaultOrder;
use crate::context::node::SimulatedNode;
use crate::invariant::InvariantError;
use crate::scenario::RealmOperation;
use passquorum_domain::ports::{Clock as _, Consensus as _};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::apply::{FirstNode, NewEpoch};
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::ids::NodeId;
use passquorum_raft::{MemberStore, RecoveredState, fill_store, recover_store};
use passquorum_storage::MemoryDisk;
use rand::RngExt as _;
use std::error::Error;
use std::time::Duration;
use tokio::time::{Instant, sleep};

const NEW_EPOCH: u32 = FIRST_EPOCH + 1;

pub(super) async fn run(operator: &mut RealmOperator) -> Result<(), InvariantError> {
    let learner = operator.pick(NodeRole::SiteLearner, &[])?;
    let voter = operator.pick(NodeRole::Voter, &[])?;
    let mut lost = operator.stage.nodes();
    lost.retain(|node| node.id != learner.id);
    let lost_ids: Vec<NodeId> = lost.iter().map(|node| node.id).collect();

    let mut kept = write_before_loss(operator, &voter, &learner).await?;
    let uses_mark = operator.stage.plan.operation == Some(RealmOperation::Mark);
    let is_power_cut = if uses_mark {
        mark::isolate(operator, &lost).await;
        false
    } else {
        operator.lose(&lost_ids).await
    };
    // By then the learner has synced what it has applied.
    sleep(Duration::from_secs(1)).await;
    restart_recovered(operator, &learner).await?;
    operator.commit("write in the new epoch", &learner, put_label("recovered")).await?;
    kept.push("recovered".to_owned());
    if !is_power_cut {
        operator.commit("write in the old epoch", &voter, put_label("abandoned")).await?;
    }
    if uses_mark {
        mark::stop_old_voters(operator, &learner, NEW_EPOCH, &lost).await?;
    }

    operator.end_faults().await;
    if is_power_cut && operator.can_write(&voter).await {
        let what = format!("node {} started within reach of the recovered node, and wrote", voter.id);
        return Err(InvariantError::new("one-realm", what));
    }
    if !wait_until(|| lost.iter().all(|node| !node.role.holds_keys() || node.is_superseded())).await {
        return Err(InvariantError::new(
            "one-realm",
            "an old voter within reach of the recovered node has not stopped as superseded",
        ));
    }
    for id in lost_ids {
        operator.stage.take_off(id);
    }

    // A recovery may lose writes, so the history that must be linearizable starts here.
    operator.start_clients();
    for old in lost {
        operator.strike_within(30);
        let deadline = Instant::now() + STEP_TIMEOUT;
        let new = admit(&operator.stage, &learner, &mut operator.rng, old.role, None, deadline).await;
        let new = new.ok_or_else(|| step_error("admit a node in the new epoch", old.role))?;
        new.certify(old.role, NEW_EPOCH).map_err(|error| step_error("certify a node", error))?;
        sleep(Duration::from_secs(1)).await;
    }
    let state = operator.read().await?;
    let has_label = |key: &str| state.label(&label_key(key)).is_some();
    if has_label("abandoned") {
        return Err(InvariantError::new("one-realm", "a later write of the old epoch is in the new one"));
    }
    kept.retain(|key| !has_label(key));
    if kept.is_empty() {
        Ok(())
    } else {
        Err(InvariantError::new("recovery-complete", format!("the learner had {kept:?}, which are gone")))
    }
}

/// Returns the labels that the learner is known to have.
async fn write_before_loss(
    operator: &mut RealmOperator,
    voter: &SimulatedNode,
    learner: &SimulatedNode,
) -> Result<Vec<String>, InvariantError> {
    let count: u32 = operator.rng.random_range(5..60);
    let keys: Vec<String> = (0..count).map(|number| format!("before-{number}")).collect();
    operator.strike_within(count);
    for key in &keys {
        operator.commit("write before the loss", voter, put_label(key)).await?;
    }
    operator.end_faults().await;
    let id = learner.id;
    let state = operator
        .repeat("see the learner follow", move |cluster| async move {
            let state = cluster.local_state();
            let has_begun = cluster.node_id() == id && state.label(&label_key("before-0")).is_some();
            if has_begun { Ok(state) } else { Err("not the learner, or behind") }
        })
        .await?;
    Ok(keys.into_iter().filter(|key| state.label(&label_key(key)).is_some()).collect())
}

/// Recovers the learner, and cuts its power once more during its first start.
pub(super) async fn restart_recovered(
    operator: &mut RealmOperator,
    learner: &SimulatedNode,
) -> Result<(), InvariantError> {
    operator.stage.order(FaultOrder::PowerOff(learner.id));
    sleep(CHECK_INTERVAL).await;
    recover(learner).await.map_err(|error| step_error("recover the learner", error))?;
    learner.disk().raft.set_latency(operator.stage.plan.disk_latency);
    operator.stage.order(FaultOrder::PowerOn(learner.id));
    sleep(Duration::from_millis(operator.rng.random_range(50..1500))).await;
    operator.stage.order(FaultOrder::PowerOff(learner.id));
    sleep(CHECK_INTERVAL).await;
    operator.stage.order(FaultOrder::PowerOn(learner.id));
    Ok(())
}

/// The calls of `passquorum realm recover`, on disks in memory.
async fn recover(node: &SimulatedNode) -> Result<(), Box<dyn Error>> {
    let old_store = MemberStore::open_in_memory(&node.disk())?;
    let RecoveredState { state, log_end, .. } = recover_store(old_store).await?;
    let mut state = RealmState::clone(&state);
    let at = node.clock.now();
    let founder = FirstNode::Recovered(node.id);
    state.begin_epoch(NewEpoch { epoch: NEW_EPOCH, founder, at, index: log_end.index })?;
    state.certify_founder(node.id, CERTIFIED_UNTIL, at)?;
    let disk = MemoryDisk::default();
    let new_store = MemberStore::open_in_memory(&disk)?;
    fill_store(new_store, state, node.id, &SimulatedNode::address_of(&node.host), log_end).await?;
    node.certify(NodeRole::Voter, NEW_EPOCH)?;
    node.replace_disk(disk);
    Ok(())
}
