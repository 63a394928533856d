//! The label that marks a realm while a drill runs on it, so that only one runs at a time, whichever node it was
//! started on. A label that an interrupted drill left behind expires after an hour.

use super::drill_error;
use super::load::send_with_retry;
use crate::cli::args::DrillName;
use crate::cli::client::{ClientError, LocalClient};
use crate::cli::commands::CliError;
use crate::host::env::SystemClock;
use http::{Method, StatusCode, header};
use passquorum_domain::ports::Clock as _;
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};

const LABEL_PATH: &str = "/api/v1/labels/drill";
/// No live drill takes longer.
const LOCK_TTL: Span = Span::hours(1);

#[derive(Serialize, Deserialize)]
struct DrillLabel {
    drill: String,
    node: NodeId,
    until: Timestamp,
}

/// Held while the drill runs.
pub(super) struct DrillLock {
    client: LocalClient,
}

impl DrillLock {
    /// Sets the label, unless another drill has set it.
    pub(super) async fn acquire(
        client: &LocalClient,
        drill: DrillName,
        node: NodeId,
    ) -> Result<Self, CliError> {
        let now = SystemClock.now();
        let label = DrillLabel { drill: drill.as_str().to_owned(), node, until: now.plus(LOCK_TTL) };
        let label = serde_json::to_vec(&label)?;
        for _ in 0..2 {
            let absent = [(header::IF_NONE_MATCH, "*")];
            match client.send(Method::PUT, LABEL_PATH, &absent, label.clone()).await {
                Ok(_) => return Ok(Self { client: client.clone() }),
                Err(ClientError::Refused(problem)) if problem.status == StatusCode::PRECONDITION_FAILED => {
                    clear_if_expired(client, now).await?;
                }
                Err(error) => return Err(error.into()),
            }
        }
        Err(CliError::unavailable("another drill has just started on this realm"))
    }

    pub(super) async fn release(self) -> Result<(), CliError> {
        send_with_retry(&self.client, Method::DELETE, LABEL_PATH).await.map(drop)
    }
}

async fn clear_if_expired(client: &LocalClient, now: Timestamp) -> Result<(), CliError> {
    let response = client.send(Method::GET, LABEL_PATH, &[], Vec::new()).await?;
    let label: DrillLabel = serde_json::from_slice(response.body()).map_err(|_| {
        drill_error("the label \"drill\" is in use for something else; delete the label first".to_owned())
    })?;
    if label.until > now {
        let DrillLabel { drill, node, .. } = label;
        let drill = crate::cli::commands::escape_controls(&drill);
        let minutes_left = label.until.0.saturating_sub(now.0) / 60_000;
        return Err(CliError::unavailable(format!(
            "drill {drill} started on node {node} and has not ended; if it was interrupted, wait {minutes_left} min"
        )));
    }
    let revision = response.headers().get(header::ETAG).and_then(|tag| tag.to_str().ok()).unwrap_or_default();
    client.send(Method::DELETE, LABEL_PATH, &[(header::IF_MATCH, revision)], Vec::new()).await?;
    Ok(())
}
