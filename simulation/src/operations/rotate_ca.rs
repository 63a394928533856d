//! The CA is replaced, and in each phase one node is away. At any time, each node's disk trusts the certificate on every other's.

use super::operator::{RealmOperator, step_error, wait_until};
use crate::admission::CHECK_INTERVAL;
use crate::ca::SavedCredentials;
use crate::context::{FaultOrder, SimContext};
use crate::invariant::InvariantError;
use passquorum_domain::ports::{Consensus as _, Consistency};
use passquorum_domain::state::ca_rotation::{CaChange, SealedCa};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::sealed::Sealed;
use passquorum_node::keys::node_keys::is_signed_by;
use rand::RngExt as _;
use rand::seq::IndexedRandom as _;
use std::collections::BTreeMap;
use std::sync::Arc;
use tokio::time::sleep;

pub(super) async fn run(operator: &mut RealmOperator) -> Result<(), InvariantError> {
    operator.start_clients();
    let stage = Arc::clone(&operator.stage);
    tokio::select! {
        biased;
        broken = find_distrust(&stage) => Err(broken),
        result = replace(operator) => result,
    }
}

async fn replace(operator: &mut RealmOperator) -> Result<(), InvariantError> {
    let certificate = operator.stage.surroundings.ca.next.certificate.clone();
    // Only the header is read: the first generation of the data key.
    let key = Sealed(Blob::from(vec![Sealed::FORMAT_VERSION, 0, 0, 0, 1]));
    let begin = CaChange::Begin(SealedCa { certificate: certificate.clone(), key });
    if operator.rng.random_bool(0.3) {
        run_phase(operator, "begin a replacement", begin.clone()).await?;
        run_phase(operator, "cancel the replacement", CaChange::Cancel).await?;
    }
    run_phase(operator, "begin the replacement", begin).await?;
    let version = operator.read().await?.ca_trust().version;
    run_phase(operator, "switch to the new CA", CaChange::Switch { version }).await?;
    let only_new = vec![certificate];
    let stage = &operator.stage;
    if !wait_until(|| read_folders(stage).values().all(|saved| saved.trust.certificates == only_new)).await {
        return Err(step_error("drop the old CA", "a node still trusts it"));
    }
    // Open connections would hide a certificate that no longer works.
    for node in stage.nodes() {
        stage.order(FaultOrder::PowerOff(node.id));
    }
    sleep(CHECK_INTERVAL).await;
    Ok(())
}

async fn run_phase(operator: &mut RealmOperator, step: &str, change: CaChange) -> Result<(), InvariantError> {
    let absent = operator.stage.nodes().choose(&mut operator.rng).map(|node| node.id);
    let voter = operator.pick(NodeRole::Voter, absent.as_slice())?;
    operator.lose(absent.as_slice()).await;
    operator.strike_within(25);
    operator.commit(step, &voter, Action::RotateCa(change)).await?;
    wait_for_confirmations(operator, absent).await?;
    // Time for the others to act on a phase that has ended too early.
    sleep(CHECK_INTERVAL * 10).await;
    operator.end_faults().await;
    operator.strike_within(50);
    wait_for_confirmations(operator, None).await
}

async fn wait_for_confirmations(
    operator: &mut RealmOperator,
    absent: Option<NodeId>,
) -> Result<(), InvariantError> {
    operator
        .repeat("see the nodes confirm the CA", move |cluster| async move {
            let state = cluster.read(Consistency::Linearizable).await;
            match state.map(|state| state.unconfirmed_ca_nodes()) {
                Ok(nodes) if nodes.iter().all(|node| Some(*node) == absent) => Ok(()),
                other => Err(format!("unconfirmed: {other:?}")),
            }
        })
        .await
}

fn read_folders(stage: &SimContext) -> BTreeMap<NodeId, SavedCredentials> {
    stage.nodes().iter().filter_map(|node| Some((node.id, node.key_folder()?.read()))).collect()
}

/// Returns when two nodes could not connect after a restart.
async fn find_distrust(stage: &SimContext) -> InvariantError {
    let ca = &stage.surroundings.ca;
    let mut checked = BTreeMap::new();
    loop {
        sleep(CHECK_INTERVAL).await;
        let folders = read_folders(stage);
        if folders == checked {
            continue;
        }
        for (node, saved) in &folders {
            let issuer =
                if is_signed_by(&saved.certificate, &ca.next.certificate) { &ca.next } else { &ca.first };
            if let Some((peer, _)) =
                folders.iter().find(|(_, other)| !other.trust.certificates.contains(&issuer.certificate))
            {
                return InvariantError::new(
                    "mutual-trust",
                    format!("node {peer} does not trust the CA of node {node}"),
                );
            }
        }
        checked = folders;
    }
}
