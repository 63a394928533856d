//! After random faults, some faults stay. Each majority of the voters that can write and reach one another must then commit, and
//! keep its leader. No node may report a quorum unless a write through it commits.
//!
//! Seeds 0 to 95 are all patterns of cut links among three and five voters, up to symmetry and with the leader in each place. Later
//! seeds draw cuts, one-way links, stopped voters, hung and full disks, and a change of roles. The script reports a bad disk in its
//! node's name.

mod lasting_faults;

use super::operator::{RealmOperator, put_label};
use super::roles;
use crate::admission;
use crate::context::node::SimulatedNode;
use crate::invariant::InvariantError;
use crate::link_pattern::LinkPattern;
use futures::future::join_all;
use lasting_faults::LastingFaults;
use passquorum_domain::ports::{
    ClusterStatus, Consensus as _, MembershipAdmin as _, RemovalMode, RoleChange,
};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::ids::NodeId;
use rand::RngExt as _;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use tokio::time::{Instant, sleep};

/// A write that begins this many of the longest election times after the last fault must commit.
const RECOVERY_TIMEOUTS: u32 = 15;
/// For this many more, the leader must stay.
const STABLE_TIMEOUTS: u32 = 8;

pub(super) async fn run(operator: &mut RealmOperator) -> Result<(), InvariantError> {
    let pattern = LinkPattern::for_seed(operator.stage.plan.seed);
    let election_timeout = operator.stage.plan.tuning.election_max;
    // An idle realm has only its heartbeats and reports to go by.
    if operator.rng.random() {
        operator.start_clients();
    }
    for _ in 0..2 {
        operator.strike_within(40);
        sleep(election_timeout).await;
    }
    operator.end_faults().await;
    let nodes = operator.stage.nodes();
    if pattern.is_some() || operator.rng.random() {
        for node in &nodes {
            operator.commit("write after the random faults", node, put_label("before")).await?;
        }
    }

    let voters: BTreeSet<NodeId> =
        nodes.iter().filter(|node| node.role == NodeRole::Voter).map(|node| node.id).collect();
    let mut memberships = vec![voters.clone()];
    let mut change = None;
    let faults = match pattern {
        Some(pattern) => {
            LastingFaults::from_pattern(&pattern, &voters, operator.stage.surroundings.watch.leader())
        }
        None => {
            if operator.rng.random_bool(0.3) {
                let (node, begun) = begin_role_change(operator).await?;
                memberships.push(&voters ^ &BTreeSet::from([node]));
                change = Some(begun);
            }
            LastingFaults::draw(&mut operator.rng, &nodes, &memberships)
        }
    };
    operator.record(&format!("keep {faults:?}"));
    tokio::join!(faults.begin(&operator.stage), sleep(election_timeout * RECOVERY_TIMEOUTS));

    let majorities = faults.working_majorities(&nodes, &memberships);
    let describe = |what: String| format!("{what}, with {faults:?}");
    let mut tries = Vec::new();
    for node in &nodes {
        let mut rng = operator.stage.generator();
        tries.push(async move {
            let status = status_of(node).await?;
            let deadline = Instant::now() + Duration::from_millis(1);
            let has_committed =
                admission::commit(node, &mut rng, put_label("probe"), deadline).await.is_some();
            // A full disk ends its node at the first write.
            node.is_up().then_some((node.id, (status, has_committed)))
        });
    }
    let results: BTreeMap<_, _> = join_all(tries).await.into_iter().flatten().collect();
    let has_committed = |id: &NodeId| results.get(id).is_some_and(|(_, has_committed)| *has_committed);
    if let Some(stalled) = majorities.iter().find(|majority| !majority.iter().any(has_committed)) {
        return Err(InvariantError::new("majority-commits", describe(format!("{stalled:?} commit nothing"))));
    }
    if let Some((id, _)) = results.iter().find(|(_, (status, has_committed))| status.quorum && !has_committed)
    {
        let what = format!("node {id} reports a quorum, but a write through it fails");
        return Err(InvariantError::new("quorum-can-write", describe(what)));
    }
    if let Some(witness) =
        majorities.iter().flatten().find(|id| has_committed(id)).and_then(|id| operator.stage.node(*id))
    {
        let term = async || status_of(&witness).await.map(|status| status.term);
        let before = term().await;
        sleep(election_timeout * STABLE_TIMEOUTS).await;
        if term().await != before {
            let what = format!("the leader of node {} has changed", witness.id);
            return Err(InvariantError::new("leader-stays", describe(what)));
        }
    }
    faults.end(&operator.stage).await;
    operator.end_faults().await;
    // The faults may have interrupted the change.
    if let Some(change) = change {
        roles::order(operator, change).await?;
    }
    Ok(())
}

async fn status_of(node: &SimulatedNode) -> Option<ClusterStatus> {
    node.run_job(|ports| async move { ports.cluster.status() }).await.ok()
}

/// Orders that a node gains or loses its vote, and returns at some moment of that change.
async fn begin_role_change(operator: &mut RealmOperator) -> Result<(NodeId, RoleChange), InvariantError> {
    let (from, to) = if operator.rng.random() {
        (NodeRole::Voter, NodeRole::SiteLearner)
    } else {
        (NodeRole::SiteLearner, NodeRole::Voter)
    };
    let node = operator.pick(from, &[])?.id;
    let change = RoleChange::Set(node, to);
    drop(operator.pick(NodeRole::Voter, &[])?.run_job(move |ports| async move {
        ports.cluster.change_roles(change, RemovalMode::Safe, Actor::Realm).await
    }));
    sleep(Duration::from_millis(operator.rng.random_range(0..600))).await;
    Ok((node, change))
}
