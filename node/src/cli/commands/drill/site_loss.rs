//! The drill that loses the site of all voters. A site learner becomes the realm, and the old voters must not form a second one
//! when they return.

use super::cluster::DrillCluster;
use super::{STEP_TIMEOUT, drill_error};
use crate::cli::client::LocalClient;
use crate::cli::commands::fleet::{DemoNode, poll_until};
use crate::cli::commands::{CliError, demo};
use crate::host::last_stop;
use http::Method;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::finding_code::FindingCode;
use tokio::time::Instant;

pub(super) async fn lose_site(cluster: &mut DrillCluster) -> Result<(), CliError> {
    let learner = cluster.voter_count().saturating_add(1);
    cluster.fleet.update_node(learner, |node| node.role = NodeRole::SiteLearner);
    let main_site: Vec<_> = cluster.fleet.nodes().into_iter().filter(|node| node.id != learner).collect();
    cluster.start_all().await?;
    cluster.start_local_load().await?;
    // No write waits for a learner, so only the writes acknowledged so far are sure to reach it.
    cluster.open_loss_window(Instant::now());
    for node in &main_site {
        cluster.wait_for_catch_up(learner, node.id).await?;
    }
    cluster.journal.log_event("the main site is lost with all voters");
    for node in &main_site {
        cluster.kill(node.id).await;
    }
    cluster.kill(learner).await;
    cluster.run_cli(learner, &["realm", "recover", "--yes-i-accept-data-loss"]).await?;
    cluster.journal.log_event(format!("node {learner}, the site learner, is stopped and recovered"));
    cluster.close_loss_window();
    cluster.start_node(learner).await?;
    cluster.wait_until_writable().await?;
    cluster.journal.log_event("a write is acknowledged again");

    let returned_at = Instant::now();
    start_old_voters(cluster, &main_site).await?;
    for node in &main_site {
        cluster.rejoin(node.id, learner).await?;
    }
    let client = LocalClient::new(cluster.node(learner)?.config.data);
    demo::wait_until_all_vote(&client, cluster.fleet.nodes().len()).await?;
    cluster.journal.log_event("the nodes of the main site have rejoined and vote");
    demote(cluster, learner).await?;
    cluster.journal.log_event(format!("node {learner} is a site learner again"));
    cluster.journal.record_duration("site_back_ms", returned_at.elapsed());
    Ok(())
}

/// Starts them together, so that they have their majority. Each must stop by itself and acknowledge no write.
async fn start_old_voters(cluster: &mut DrillCluster, nodes: &[DemoNode]) -> Result<(), CliError> {
    cluster.journal.log_event("the main site returns with its old data");
    for node in nodes {
        cluster.fleet.spawn(node)?;
    }
    let has_written = poll_until(STEP_TIMEOUT, || async {
        for node in nodes {
            let client = LocalClient::new(node.config.data.clone());
            if client.send(Method::PUT, "/api/v1/labels/drill-old", &[], b"drill".to_vec()).await.is_ok() {
                return Some(true);
            }
        }
        nodes.iter().all(is_superseded).then_some(false)
    });
    if has_written.await == Some(true) {
        cluster.journal.add_violation("the old voters acknowledged a write as a second realm");
    }
    for node in nodes {
        if !cluster.fleet.exits_within(node, STEP_TIMEOUT).await || !is_superseded(node) {
            return Err(drill_error(format!("node {} did not stop with PQ-SUPERSEDED", node.id)));
        }
    }
    cluster.journal.log_event("every old voter has stopped with PQ-SUPERSEDED");
    Ok(())
}

fn is_superseded(node: &DemoNode) -> bool {
    last_stop::read(&node.config.data).is_some_and(|finding| finding.code == FindingCode::Superseded)
}

async fn demote(cluster: &DrillCluster, node_id: u64) -> Result<(), CliError> {
    let id = node_id.to_string();
    let arguments = ["node", "set-role", id.as_str(), "site-learner"];
    // The command is refused while a node is behind. The last attempt gives the reason.
    if poll_until(STEP_TIMEOUT, || async { cluster.run_cli(1, &arguments).await.ok() }).await.is_none() {
        cluster.run_cli(1, &arguments).await?;
    }
    cluster.wait_until_all_vote(1).await
}
