//! The label that marks a realm while a drill runs on it, so that only one runs at a time, whichever node it was
//! started on. A label that an interrupted drill left behind expires after an hour.

use super::failed;
use super::load::finds;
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
    pub(super) async fn take(client: &LocalClient, drill: DrillName, node: NodeId) -> Result<Self, CliError> {
        let now = SystemClock.now();
        let mark = DrillLabel { drill: drill.as_str().to_owned(), node, until: now.plus(LOCK_TTL) };
        let mark = serde_json::to_vec(&mark)?;
        for _ in 0..2 {
            let absent = [(header::IF_NONE_MATCH, "*")];
            match client.send(Method::PUT, LABEL_PATH, &absent, mark.clone()).await {
                Ok(_) => return Ok(Self { client: client.clone() }),
                Err(ClientError::Refused(problem)) if problem.status == StatusCode::PRECONDITION_FAILED => {
                    clear_if_left_behind(client, now).await?;
                }
                Err(error) => return Err(error.into()),
            }
        }
        Err(CliError::not_now("another drill has just started on this realm"))
    }

    pub(super) async fn release(self) -> Result<(), CliError> {
        finds(&self.client, Method::DELETE, LABEL_PATH).await.map(drop)
    }
}

async fn clear_if_left_behind(client: &LocalClient, now: Timestamp) -> Result<(), CliError> {
    let found = client.send(Method::GET, LABEL_PATH, &[], Vec::new()).await?;
    let mark: DrillLabel = serde_json::from_slice(found.body()).map_err(|_| {
        failed("the label \"drill\" is in use for something else; delete the label first".to_owned())
    })?;
    if mark.until > now {
        let DrillLabel { drill, node, .. } = mark;
        let drill = crate::cli::commands::plain(&drill);
        let left = mark.until.0.saturating_sub(now.0) / 60_000;
        return Err(CliError::not_now(format!(
            "drill {drill} started on node {node} and has not ended; if it was interrupted, wait {left} min"
        )));
    }
    let revision = found.headers().get(header::ETAG).and_then(|tag| tag.to_str().ok()).unwrap_or_default();
    client.send(Method::DELETE, LABEL_PATH, &[(header::IF_MATCH, revision)], Vec::new()).await?;
    Ok(())
}
