//! The label that marks a realm while a drill runs on it, so that only one runs at a time, whichever node it was
//! started on. A label that an interrupted drill left behind expires after an hour.

use super::failed;
use super::load::finds;
use crate::cli::args::DrillName;
use crate::cli::client::{Client, ClientError};
use crate::cli::commands::Failure;
use crate::host::env::SystemClock;
use http::{Method, StatusCode, header};
use passquorum_domain::ports::Clock as _;
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};

const PATH: &str = "/api/v1/labels/drill";
/// No live drill takes longer.
const LIFE: Span = Span::hours(1);

#[derive(Serialize, Deserialize)]
struct Mark {
    drill: String,
    node: NodeId,
    until: Timestamp,
}

/// Held while the drill runs.
pub(super) struct Claim {
    client: Client,
}

impl Claim {
    /// Sets the label, unless another drill has set it.
    pub(super) async fn take(client: &Client, drill: DrillName, node: NodeId) -> Result<Self, Failure> {
        let now = SystemClock.now();
        let mark = Mark { drill: drill.as_str().to_owned(), node, until: now.plus(LIFE) };
        let mark = serde_json::to_vec(&mark)?;
        for _ in 0..2 {
            let absent = [(header::IF_NONE_MATCH, "*")];
            match client.send(Method::PUT, PATH, &absent, mark.clone()).await {
                Ok(_) => return Ok(Self { client: client.clone() }),
                Err(ClientError::Refused(problem)) if problem.status == StatusCode::PRECONDITION_FAILED => {
                    clear_if_left_behind(client, now).await?;
                }
                Err(error) => return Err(error.into()),
            }
        }
        Err(Failure::not_now("another drill has just started on this realm"))
    }

    pub(super) async fn release(self) -> Result<(), Failure> {
        finds(&self.client, Method::DELETE, PATH).await.map(drop)
    }
}

async fn clear_if_left_behind(client: &Client, now: Timestamp) -> Result<(), Failure> {
    let found = client.send(Method::GET, PATH, &[], Vec::new()).await?;
    let mark: Mark = serde_json::from_slice(found.body()).map_err(|_| {
        failed("the label \"drill\" is in use for something else; delete the label first".to_owned())
    })?;
    if mark.until > now {
        let Mark { drill, node, .. } = mark;
        let drill = crate::cli::commands::plain(&drill);
        let left = mark.until.0.saturating_sub(now.0) / 60_000;
        return Err(Failure::not_now(format!(
            "drill {drill} started on node {node} and has not ended; if it was interrupted, wait {left} min"
        )));
    }
    let revision = found.headers().get(header::ETAG).and_then(|tag| tag.to_str().ok()).unwrap_or_default();
    client.send(Method::DELETE, PATH, &[(header::IF_MATCH, revision)], Vec::new()).await?;
    Ok(())
}
