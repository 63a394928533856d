//! Runs in which an operator changes the realm itself. Each script orders crashes and partitions into the middle of its steps, and
//! repeats a step until it succeeds.
//!
//! The operations call the functions that the command line uses, with keys in memory. A recovery may lose writes, so in that scenario
//! the clients start only after it.

mod liveness;
mod mark;
mod operator;
mod recover;
mod revert;
mod roles;
mod rollback;
mod rotate_ca;
mod standby;
mod zones;

use crate::ca::SimulatedCa;
use crate::context::SimContext;
use crate::context::node::{SimPorts, Workload};
use crate::invariant::InvariantError;
use crate::scenario::RealmOperation;
use futures::future::BoxFuture;
use operator::RealmOperator;
use passquorum_domain::ports::Consensus as _;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::time::Span;
use passquorum_node::background::{handover, position_keeper};
use passquorum_node::keys::renewal::follower::follow_realm;
use std::sync::Arc;
use std::time::Duration;
use tokio::task::JoinSet;
use tokio::time::{sleep, timeout};

/// The production tasks that the operations depend on.
struct BackgroundTasks;

impl Workload for BackgroundTasks {
    fn run(&self, ports: SimPorts) -> BoxFuture<'static, ()> {
        Box::pin(async move {
            let cluster = Arc::clone(&ports.cluster);
            let ca = Arc::clone(&ports.ca);
            if ports.role.holds_keys() {
                tokio::spawn(handover::run(Arc::clone(&cluster)));
                tokio::spawn(position_keeper::run(Arc::clone(&cluster), ports.positions.clone()));
            }
            let reporter = Arc::clone(&cluster);
            tokio::spawn(async move { reporter.exchange_health().await });
            tokio::spawn(
                async move { follow_realm(&*ports.cluster, &ports.credentials, &*ports.entropy).await },
            );
            loop {
                // With a signer, an upgrade would wait for the nodes' shared name, which simulated certificates lack.
                if cluster.local_state().level() >= FeatureLevel::FLOOR {
                    cluster.set_certificate_signer(Arc::<SimulatedCa>::clone(&ca));
                }
                sleep(Duration::from_secs(1)).await;
                cluster.board().advance(Span::seconds(1));
                cluster.board().set_ready(cluster.status().quorum);
            }
        })
    }
}

#[must_use]
pub fn guests() -> Vec<Arc<dyn Workload>> {
    vec![Arc::new(BackgroundTasks)]
}

/// Returns the clients, which still work.
pub(crate) async fn perform(
    stage: &Arc<SimContext>,
    operation: RealmOperation,
) -> Result<JoinSet<()>, InvariantError> {
    let mut operator =
        RealmOperator { stage: Arc::clone(stage), rng: stage.generator(), clients: JoinSet::new() };
    // The last promotion may still be in its joint configuration, which needs a majority of the earlier voters too.
    sleep(Duration::from_secs(1)).await;
    match operation {
        RealmOperation::Standby => standby::run(&mut operator).await?,
        RealmOperation::Zones => zones::run(&mut operator).await?,
        RealmOperation::Roles => roles::exchange(&mut operator).await?,
        RealmOperation::Switch => roles::switch(&mut operator).await?,
        RealmOperation::Recover | RealmOperation::Mark => recover::run(&mut operator).await?,
        RealmOperation::RotateCa => rotate_ca::run(&mut operator).await?,
        RealmOperation::Liveness => liveness::run(&mut operator).await?,
        RealmOperation::Rollback => rollback::run(&mut operator).await?,
        RealmOperation::Revert => revert::run(&mut operator).await?,
    }
    Ok(operator.clients)
}

/// A line for each node, for the message of a failure.
pub(crate) async fn describe_nodes(stage: &SimContext) -> String {
    let mut lines = String::new();
    for node in stage.nodes() {
        let request = node.run_job(|ports| async move { describe(&ports) });
        let view = timeout(Duration::from_secs(1), request).await.ok().and_then(Result::ok);
        let view = view.unwrap_or_else(|| format!("down, own exit {:?}", node.exit_reason()));
        lines += &format!("\n  node {}: {view}", node.id);
    }
    lines
}

fn describe(ports: &SimPorts) -> String {
    let status = ports.cluster.status();
    let progress = ports.cluster.progress();
    let ca = progress.state.ca_status();
    format!(
        "{:?}, term {}, leader {:?}, takes part {}, at {:?}, voters {:?}, unanswered {:?}, CA {:?} awaits {:?}, trust {}",
        progress.state.instance(ports.node).map(|instance| instance.role),
        status.term,
        status.leader,
        status.takes_part,
        progress.applied.map(|applied| applied.index),
        progress.voters,
        ports.cluster.board().own().unanswered,
        ca.phase,
        ca.waiting_for,
        ports.credentials.folder.read().trust.version,
    )
}
