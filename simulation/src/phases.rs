//! The phases of a run: the realm is created, clients work during faults, and then the cluster has to recover.

use crate::admission::{CHECK_INTERVAL, admit, commit, new_node, wrap};
use crate::ca::REALM_ID;
use crate::clients::{self, LabelClient};
use crate::command_client::CommandClient;
use crate::context::node::SimulatedNode;
use crate::context::{SimContext, SimPhase};
use crate::domain_run::workload;
use crate::invariant::{InvariantError, audit_complete, learners_refused, membership};
use crate::scenario::RealmOperation;
use crate::trace::TraceEventKind;
use crate::{churn, operations, rogue};
use passquorum_domain::ports::UpgradeAdmin as _;
use passquorum_domain::projections::mirror::MirrorDocument;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, CreateRealm};
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::sealed::Sealed;
use passquorum_raft::MemberProgress;
use rand::rngs::SmallRng;
use std::sync::Arc;
use std::time::Duration;
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep};

/// The longest time to create the realm.
const BOOTSTRAP_TIMEOUT: Duration = Duration::from_secs(60);
/// The longest time to recover after the last fault.
const RECOVERY_TIMEOUT: Duration = Duration::from_secs(60);

/// Runs all phases.
pub async fn play(stage: Arc<SimContext>) -> Result<(), InvariantError> {
    let mut rng = stage.generator();
    bootstrap(&stage, &mut rng).await?;
    enter(&stage, SimPhase::Faults, "faults");
    if let Some(operation) = stage.plan.operation {
        let Err(mut broken) = operate(&stage, operation).await else { return Ok(()) };
        broken.what += &operations::describe_nodes(&stage).await;
        return Err(broken);
    }
    let mut tasks = JoinSet::new();
    let has_users = stage.surroundings.guests.iter().any(|guest| guest.has_users());
    let clients = if stage.plan.clients_beside_users || !has_users { stage.plan.clients } else { 0 };
    for client in 0..clients {
        tasks.spawn(LabelClient::new(Arc::clone(&stage), client).work());
    }
    for guest in &stage.surroundings.guests {
        tasks.spawn(guest.perform(Arc::clone(&stage)));
    }
    let mut clerks = JoinSet::new();
    for user in 0..stage.plan.clerks {
        clerks.spawn(CommandClient::new(Arc::clone(&stage), user).work());
    }
    if stage.plan.churn {
        tasks.spawn(churn::work(Arc::clone(&stage)));
    }
    if stage.plan.rogues {
        tasks.spawn(rogue::work(Arc::clone(&stage)));
    }
    sleep(stage.plan.faults_for).await;
    enter(&stage, SimPhase::Recovery, "healing");
    stage.surroundings.controller.calm();
    tasks.join_all().await;
    clerks.join_all().await.into_iter().collect::<Result<(), InvariantError>>()?;
    let state = heal(&stage).await?;
    for node in stage.nodes() {
        membership::check_role(&state, node.id, node.role)?;
    }
    if stage.plan.mirror {
        mirrored(&stage).await?;
    }
    stage.surroundings.guests.iter().try_for_each(|guest| guest.judge(&stage, &state))
}

async fn operate(stage: &Arc<SimContext>, operation: RealmOperation) -> Result<(), InvariantError> {
    let clients = operations::perform(stage, operation).await?;
    enter(stage, SimPhase::Recovery, "healing");
    clients.join_all().await;
    heal(stage).await.map(drop)
}

fn enter(stage: &SimContext, act: SimPhase, name: &'static str) {
    stage.enter(act);
    stage.surroundings.trace.record(TraceEventKind::Phase(name));
}

async fn bootstrap(stage: &Arc<SimContext>, rng: &mut SmallRng) -> Result<(), InvariantError> {
    let deadline = Instant::now() + BOOTSTRAP_TIMEOUT;
    let late = |what: &str| {
        InvariantError::new("liveness", format!("{what} within {BOOTSTRAP_TIMEOUT:?} and without a fault"))
    };
    let host = stage.next_host();
    let address = SimulatedNode::address_of(&host);
    let first = stage.bring_on(NodeId(1), NodeRole::Voter, host);
    until(deadline, || first.is_up().then_some(())).await.ok_or_else(|| late("no process came up"))?;
    let own = address.clone();
    let made = first.run_job(move |ports| async move { ports.cluster.initialize(&own).await });
    if !matches!(made.await, Ok(Ok(()))) {
        return Err(late("the first node did not become leader"));
    }
    let config = workload::config(rng);
    stage.set_policy(config.policies.first().map(|policy| policy.id));
    let create = Action::CreateRealm(Box::new(CreateRealm {
        realm: REALM_ID,
        authority: stage.surroundings.ca.first.certificate.clone(),
        authority_key: Sealed(Blob::from(vec![1])),
        first: new_node(&first.host),
        wrap: wrap(),
        config,
    }));
    let created = commit(&first, rng, create, deadline).await;
    if !matches!(created, Some(Ok(_))) {
        return Err(late("the realm was not made"));
    }
    raise(&first, stage.plan.level, deadline).await.ok_or_else(|| late("the feature level did not rise"))?;
    let mut roles = vec![NodeRole::Voter; stage.plan.voters - 1];
    roles.extend(stage.plan.learners.0.then_some(NodeRole::SiteLearner));
    roles.extend(stage.plan.learners.1.then_some(NodeRole::DmzLearner));
    for role in roles {
        admit(stage, &first, rng, role, None, deadline)
            .await
            .ok_or_else(|| late("a node was not admitted"))?;
    }
    loop {
        if let Some(now) = progress_of(&first).await {
            // Some plans remove a voter that misses two roll calls, and lost messages can cause that already.
            take_off_removed(stage, &now);
            let nodes = stage.nodes();
            let voters = nodes.iter().filter(|node| node.role == NodeRole::Voter).count();
            if now.voters.len() == voters && now.members.len() == nodes.len() {
                return Ok(());
            }
        }
        if Instant::now() > deadline {
            return Err(late("the nodes did not all become members"));
        }
        sleep(CHECK_INTERVAL).await;
    }
}

/// Raises a realm with one node to the floor or to the current level.
async fn raise(first: &SimulatedNode, level: FeatureLevel, deadline: Instant) -> Option<()> {
    while Instant::now() < deadline {
        let raised = first.run_job(move |ports| async move {
            if level == FeatureLevel::FLOOR {
                ports.cluster.raise_to_floor().await
            } else {
                ports.cluster.finalise_upgrade(Actor::Realm).await
            }
        });
        if matches!(raised.await, Ok(Ok(reached)) if reached == level) {
            return Some(());
        }
        sleep(CHECK_INTERVAL).await;
    }
    None
}

async fn progress_of(node: &SimulatedNode) -> Option<MemberProgress> {
    node.run_job(|ports| async move { ports.cluster.progress() }).await.ok()
}

fn take_off_removed(stage: &SimContext, seen: &MemberProgress) {
    seen.state.instances().filter(|node| node.is_removed()).for_each(|node| stage.take_off(node.id));
}

/// Checks the recovery after the faults: every node must serve a write and a read, and all nodes must reach the same state.
async fn heal(stage: &Arc<SimContext>) -> Result<Arc<RealmState>, InvariantError> {
    let deadline = Instant::now() + RECOVERY_TIMEOUT;
    let late = |what: String| {
        InvariantError::new("liveness", format!("{what} within {RECOVERY_TIMEOUT:?} after the last fault"))
    };
    let mut client = LabelClient::new(Arc::clone(stage), stage.plan.clients);
    for node in stage.nodes() {
        let id = node.id;
        while is_member(stage, id, deadline).await {
            if node.is_up() && (node.role == NodeRole::DmzLearner || client.write_one(&node).await) {
                client.read_all(&node).await;
                break;
            }
            if Instant::now() > deadline {
                let what = if node.is_up() { "served no write" } else { "is not up" };
                return Err(late(format!("node {id} {what}")));
            }
            sleep(CHECK_INTERVAL).await;
        }
    }
    loop {
        let mut last: Vec<MemberProgress> = Vec::new();
        for node in stage.nodes() {
            last.extend(progress_of(&node).await);
        }
        // A removal that started during the faults may end only now.
        last.iter().for_each(|seen| take_off_removed(stage, seen));
        let together = last.windows(2).all(|pair| matches!(pair, [a, b] if a.applied == b.applied));
        if together && last.len() == stage.nodes().len() {
            let same = last.windows(2).all(|pair| matches!(pair, [a, b] if a.state == b.state));
            let differ = || InvariantError::new("state-match", "the states at the end differ");
            if !same {
                return Err(differ());
            }
            let Some(last) = last.pop() else { continue };
            // In the end every node with the role of a voter must vote.
            let votes = |node: &Arc<SimulatedNode>| {
                last.state.instance(node.id).map_or(node.role, |instance| instance.role) != NodeRole::Voter
                    || last.voters.contains(&node.id)
            };
            if stage.nodes().iter().all(votes) && membership::is_settled(&last) {
                audit_complete::check(&last.state, &stage.history())?;
                // A recovery and a switch to the standby have the actor that marks a rogue learner's commands. Their runs have no rogues.
                if stage.plan.rogues {
                    learners_refused::check_state(&last.state)?;
                }
                stage.set_last(Arc::clone(&last.state));
                return Ok(last.state);
            }
        }
        if Instant::now() > deadline {
            return Err(late("the nodes did not come together".to_owned()));
        }
        sleep(CHECK_INTERVAL).await;
    }
}

/// Checks that the container shows the present state, and that each earlier document was right.
async fn mirrored(stage: &SimContext) -> Result<(), InvariantError> {
    let deadline = Instant::now() + RECOVERY_TIMEOUT;
    while !is_mirrored(stage).await {
        if Instant::now() > deadline {
            let what = format!("the container did not show the leader's state within {RECOVERY_TIMEOUT:?}");
            return Err(InvariantError::new("liveness", what));
        }
        sleep(CHECK_INTERVAL).await;
    }
    stage.surroundings.controller.judge()
}

/// Whether the directory's container shows the leader's state, with a fence of its term.
async fn is_mirrored(stage: &SimContext) -> bool {
    let Some(held) = stage.surroundings.controller.settled() else { return false };
    for node in stage.nodes() {
        let request = node
            .run_job(|ports| async move { (ports.cluster.progress(), *ports.cluster.leadership().borrow()) });
        let Ok((progress, belief)) = request.await else { continue };
        let shown =
            MirrorDocument::from_state(&progress.state, node.id).map(|projection| projection.to_document());
        if belief.term_of(node.id) == Some(held.fence.term) && shown == Some(held.document.clone()) {
            return true;
        }
    }
    false
}

/// Whether a node belongs to the realm, according to a linearizable read. If it does not, it is also removed from the simulation: its
/// removal succeeded, but the answer was lost.
async fn is_member(stage: &SimContext, id: NodeId, deadline: Instant) -> bool {
    while Instant::now() < deadline {
        for node in stage.nodes() {
            if let Some(Ok(state)) = clients::linearizable(&node).await {
                let instance = state.instance(id);
                if !instance.is_some_and(|instance| instance.is_leaving()) {
                    let stays = instance.is_some_and(|instance| instance.is_active());
                    if !stays {
                        stage.take_off(id);
                    }
                    return stays;
                }
                // The leader still has to finish the removal.
                break;
            }
        }
        sleep(CHECK_INTERVAL).await;
    }
    true
}

async fn until<T>(deadline: Instant, mut look: impl FnMut() -> Option<T>) -> Option<T> {
    loop {
        if let Some(found) = look() {
            return Some(found);
        }
        if Instant::now() > deadline {
            return None;
        }
        sleep(CHECK_INTERVAL).await;
    }
}
