//! The drill that renews certificates and replaces the realm's data key while clients are working. No client may
//! notice.

use super::STEP_TIMEOUT;
use super::cluster::DrillCluster;
use super::journal::DrillJournal;
use crate::cli::client::LocalClient;
use crate::cli::commands::CliError;
use crate::cli::commands::fleet::poll_until;
use crate::telemetry::health::NodeStatus;
use passquorum_domain::types::time::Timestamp;
use passquorum_sites::api::types::{KeysResponse, RotateKeyResponse};
use serde_json::{Value, json};
use tokio::time::Instant;

pub(super) async fn rotate(cluster: &mut DrillCluster) -> Result<(), CliError> {
    cluster.start_all().await?;
    cluster.start_balanced_load().await?;
    for node_id in 1..=cluster.voter_count() {
        let client = LocalClient::new(cluster.node(node_id)?.config.data);
        renew_certificate(&client, &mut cluster.journal).await?;
    }
    cluster.wait_for_writes().await?;
    let client = LocalClient::new(cluster.node(2)?.config.data);
    let generation = replace_data_key(&client, &mut cluster.journal).await?;
    for node_id in 1..=cluster.voter_count() {
        let client = LocalClient::new(cluster.node(node_id)?.config.data);
        let has_key = poll_until(STEP_TIMEOUT, || async {
            let status: KeysResponse = client.get("/api/v1/keys?consistency=local").await.ok()?;
            (status.keys.sealing == generation && status.is_complete()).then_some(())
        });
        if has_key.await.is_none() {
            cluster.journal.add_violation(format!("node {node_id} does not have data key {generation}"));
        }
    }
    cluster.journal.log_event(format!("every node encrypts with data key {generation}"));
    cluster.wait_for_writes().await
}

/// Has the node renew its key and certificate.
pub(super) async fn renew_certificate(
    client: &LocalClient,
    journal: &mut DrillJournal,
) -> Result<(), CliError> {
    let (node, old_expiry) = certificate_expiry(client).await?;
    let _: Value = client.post("/api/v1/certificate/renew", &json!({})).await?;
    let renewed = poll_until(STEP_TIMEOUT, || async {
        let (_, expiry) = certificate_expiry(client).await.ok()?;
        (expiry > old_expiry).then_some(())
    });
    if renewed.await.is_none() {
        journal.add_violation(format!("node {node} has no newer certificate"));
    }
    journal.log_event(format!("node {node} has a new certificate"));
    Ok(())
}

async fn certificate_expiry(client: &LocalClient) -> Result<(u64, Timestamp), CliError> {
    let status: NodeStatus = client.get("/status").await?;
    let node = status.cluster.node;
    let expiry = status.certificates.get(&node).copied();
    Ok((node.0, expiry.ok_or_else(|| CliError::unavailable(format!("node {node} has no certificate")))?))
}

/// Replaces the realm's data key, and waits until every value is encrypted with the new one.
pub(super) async fn replace_data_key(
    client: &LocalClient,
    journal: &mut DrillJournal,
) -> Result<u32, CliError> {
    let started_at = Instant::now();
    let RotateKeyResponse { generation } = client.post("/api/v1/keys/rotate", &json!({})).await?;
    journal.log_event(format!("data key {generation} is being distributed"));
    let done = poll_until(STEP_TIMEOUT, || async {
        let status: KeysResponse = client.get("/api/v1/keys").await.ok()?;
        (status.keys.sealing == generation && status.is_complete()).then_some(())
    });
    done.await.ok_or_else(|| {
        CliError::unavailable(format!("data key {generation} did not come into use in time"))
    })?;
    journal.record_duration("key_rotated_ms", started_at.elapsed());
    journal.record_metric("key_generation", u64::from(generation));
    journal.log_event(format!("all values are encrypted with data key {generation}"));
    Ok(generation)
}
