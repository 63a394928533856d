//! The drill that replaces the realm's CA while clients are working, and kills a node meanwhile. No client may notice.

use super::cluster::DrillCluster;
use super::load::SharedBalancer;
use super::{STEP_TIMEOUT, drill_error};
use crate::cli::client::LocalClient;
use crate::cli::commands::CliError;
use crate::cli::commands::fleet::site::SiteClient;
use crate::cli::commands::fleet::{DemoNode, poll_until};
use passquorum_domain::state::ca_rotation::{CaProgress, CaStatus};
use passquorum_domain::types::ids::NodeId;
use passquorum_sites::api::types::KeysResponse;
use tokio::time::Instant;

const CONTINUE_COMMAND: &[&str] = &["key", "rotate-ca", "--continue"];

pub(super) async fn rotate(cluster: &mut DrillCluster) -> Result<(), CliError> {
    cluster.start_all().await?;
    let balancer = cluster.start_balanced_load().await?;
    let started_at = Instant::now();
    cluster.run_cli(1, &["key", "rotate-ca"]).await?;
    let status = wait_for_phase(&cluster.node(1)?, CaProgress::Operator, &[]).await?;
    let [old_ca, new_ca] = status.certificates.as_slice() else {
        return Err(drill_error("the realm does not trust two CAs".to_owned()));
    };
    *balancer.write().await = cluster.new_balancer()?;
    cluster.journal.log_event("every node and the load balancer trust both CAs");

    let leader = cluster.node(cluster.wait_for_leader().await?)?;
    let follower = leader.id % cluster.voter_count() + 1;
    kill_between_requests(cluster, &balancer, follower).await;
    let waiting_for = [NodeId(follower)];
    tokio::select! {
        result = cluster.run_cli(leader.id, CONTINUE_COMMAND) => {
            result?;
            return Err(drill_error(format!("the replacement did not wait for node {follower}")));
        }
        result = wait_for_phase(&leader, CaProgress::Renewal, &waiting_for) => { result?; }
    }
    cluster
        .journal
        .log_event(format!("only node {follower} lacks a new certificate; the command is interrupted"));
    // Otherwise the node would get requests while it starts.
    let noticed =
        poll_until(STEP_TIMEOUT, || async { (!balancer.read().await.are_all_ready()).then_some(()) });
    noticed.await.ok_or_else(|| CliError::unavailable("the load balancer did not notice the killed node"))?;
    cluster.start_node(follower).await?;
    cluster.journal.log_event(format!("node {follower} is started again, and the command is repeated"));
    cluster.run_cli(leader.id, CONTINUE_COMMAND).await?;
    cluster.journal.record_duration("ca_rotated_ms", started_at.elapsed());

    for node in cluster.fleet.nodes() {
        if poll_until(STEP_TIMEOUT, || probe_new_ca(&node, old_ca, new_ca)).await.is_some() {
            cluster.journal.log_event(format!("node {} serves under the new CA alone", node.id));
        } else {
            cluster.journal.add_violation(format!("node {} does not serve under the new CA alone", node.id));
        }
    }
    *balancer.write().await = cluster.new_balancer()?;
    cluster.journal.log_event("the load balancer has read the CAs again");
    cluster.wait_for_writes().await
}

/// A request that a dying node has taken fails with any CA. Without such requests, every failure counts against the replacement.
async fn kill_between_requests(cluster: &mut DrillCluster, balancer: &SharedBalancer, node_id: u64) {
    let _pause = balancer.write().await;
    cluster.kill(node_id).await;
    cluster.journal.log_event(format!("node {node_id} is killed"));
    cluster
        .journal
        .add_remark("a follower was killed between two requests; kill-leader shows what a crash can cost");
}

async fn wait_for_phase(
    node: &DemoNode,
    phase: CaProgress,
    waiting_for: &[NodeId],
) -> Result<CaStatus, CliError> {
    let client = LocalClient::new(node.config.data.clone());
    let status = poll_until(STEP_TIMEOUT, || async {
        let status = client.get::<KeysResponse>("/api/v1/keys").await.ok()?.ca;
        (status.phase == phase && status.waiting_for == waiting_for).then_some(status)
    });
    status.await.ok_or_else(|| CliError::unavailable("the replacement of the CA did not advance in time"))
}

/// Succeeds if the node has dropped the old CA, and is ready for a client that trusts only the new one.
async fn probe_new_ca(node: &DemoNode, old_ca: &str, new_ca: &str) -> Option<()> {
    let bundle = std::fs::read_to_string(node.config.data.keys_dir().join("authority.crt")).ok()?;
    if bundle.contains(old_ca.trim()) || !bundle.contains(new_ca.trim()) {
        return None;
    }
    let response = SiteClient::for_node(&node.config).ok()?.get("/ready").await.ok()?;
    response.status().is_success().then_some(())
}
