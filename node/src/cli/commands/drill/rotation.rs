//! The drill that renews certificates and replaces the realm's data key while clients are working. No client may
//! notice.

use super::STEP_TIMEOUT;
use super::cluster::DrillCluster;
use super::journal::DrillJournal;
use crate::cli::client::LocalClient;
use crate::cli::commands::CliError;
use crate::cli::commands::fleet::until;
use crate::telemetry::health::NodeStatus;
use passquorum_domain::state::realm_keys::{KeyUseCounts, RealmKeys};
use passquorum_domain::types::time::Timestamp;
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use tokio::time::Instant;

/// The answer of `/api/v1/keys`.
#[derive(Deserialize)]
pub(super) struct RotationStatus {
    #[serde(flatten)]
    pub(super) keys: RealmKeys,
    uses: BTreeMap<u32, KeyUseCounts>,
}

impl RotationStatus {
    /// Whether all values that can be re-encrypted use the newest key, and no newer key is being distributed.
    pub(super) fn at_rest(&self) -> bool {
        let left = |(generation, uses): (&u32, &KeyUseCounts)| {
            *generation != self.keys.sealing && uses.to_reseal > 0
        };
        self.keys.next.is_none() && !self.keys.due && !self.uses.iter().any(left)
    }
}

pub(super) async fn rotate(cluster: &mut DrillCluster) -> Result<(), CliError> {
    cluster.begin().await?;
    cluster.put_clients_to_work().await?;
    for place in 1..=cluster.size() {
        let client = LocalClient::of(cluster.node(place)?.config.data);
        renew(&client, &mut cluster.journal).await?;
    }
    cluster.more_load().await?;
    let client = LocalClient::of(cluster.node(2)?.config.data);
    let generation = replace_data_key(&client, &mut cluster.journal).await?;
    for place in 1..=cluster.size() {
        let client = LocalClient::of(cluster.node(place)?.config.data);
        let has = until(STEP_TIMEOUT, || async {
            let told: RotationStatus = client.get("/api/v1/keys?consistency=local").await.ok()?;
            (told.keys.sealing == generation && told.at_rest()).then_some(())
        });
        if has.await.is_none() {
            cluster.journal.fault(format!("node {place} does not have data key {generation}"));
        }
    }
    cluster.journal.note(format!("every node encrypts with data key {generation}"));
    cluster.more_load().await
}

/// Has the node renew its key and certificate.
pub(super) async fn renew(client: &LocalClient, journal: &mut DrillJournal) -> Result<(), CliError> {
    let (node, before) = own_end(client).await?;
    let _: Value = client.post("/api/v1/certificate/renew", &json!({})).await?;
    let renewed = until(STEP_TIMEOUT, || async {
        let (_, end) = own_end(client).await.ok()?;
        (end > before).then_some(())
    });
    if renewed.await.is_none() {
        journal.fault(format!("node {node} has no newer certificate"));
    }
    journal.note(format!("node {node} has a new certificate"));
    Ok(())
}

async fn own_end(client: &LocalClient) -> Result<(u64, Timestamp), CliError> {
    let status: NodeStatus = client.get("/status").await?;
    let node = status.cluster.node;
    let end = status.certificates.get(&node).copied();
    Ok((node.0, end.ok_or_else(|| CliError::not_now(format!("node {node} has no certificate")))?))
}

/// Replaces the realm's data key, and waits until every value is encrypted with the new one.
pub(super) async fn replace_data_key(
    client: &LocalClient,
    journal: &mut DrillJournal,
) -> Result<u32, CliError> {
    let begun = Instant::now();
    let answer: Value = client.post("/api/v1/keys/rotate", &json!({})).await?;
    let generation =
        answer.get("generation").and_then(Value::as_u64).and_then(|number| u32::try_from(number).ok());
    let generation =
        generation.ok_or_else(|| CliError::not_now("the node's answer names no key generation"))?;
    journal.note(format!("data key {generation} is being distributed"));
    let done = until(STEP_TIMEOUT, || async {
        let told: RotationStatus = client.get("/api/v1/keys").await.ok()?;
        (told.keys.sealing == generation && told.at_rest()).then_some(())
    });
    done.await
        .ok_or_else(|| CliError::not_now(format!("data key {generation} did not come into use in time")))?;
    journal.measure_time("key_rotated_ms", begun.elapsed());
    journal.measure("key_generation", u64::from(generation));
    journal.note(format!("all values are encrypted with data key {generation}"));
    Ok(generation)
}
