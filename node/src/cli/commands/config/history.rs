//! `config history` and `config rollback`.

use super::{CliError, data_dir, escape_controls, print_line};
use crate::cli::args::{OutputArgs, RollbackArgs};
use crate::cli::client::{ClientError, LocalClient};
use passquorum_domain::config::{ObjectDifference, summarize};
use passquorum_domain::types::ids::Revision;
use passquorum_domain::types::time::Timestamp;
use passquorum_domain::types::utc;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

/// The stored revisions, the latest first.
#[derive(Serialize, Deserialize)]
pub(super) struct RevisionList {
    pub(super) revisions: Vec<RevisionListEntry>,
    pub(super) current: Revision,
}

#[derive(Serialize, Deserialize)]
pub(super) struct RevisionListEntry {
    revision: Revision,
    at: Option<Timestamp>,
    who: Option<String>,
    note: Option<String>,
    changes: Option<Vec<ObjectDifference>>,
}

impl RevisionListEntry {
    pub(super) fn format_line(&self) -> String {
        let at = self.at.and_then(format_utc).unwrap_or_else(|| "at an unknown time".to_owned());
        let author = self.who.as_deref().unwrap_or("somebody");
        let changes = self.changes.as_deref().map(|changes| format!("changes {}", summarize(changes)));
        let description = self.note.clone().or(changes).unwrap_or_default();
        escape_controls(&format!("revision {}, {at}, {author}: {description}", self.revision))
    }
}

fn format_utc(at: Timestamp) -> Option<String> {
    utc::strftime(at, "%Y-%m-%d %H:%M:%S UTC")
}

/// Requests the revisions after the given one.
pub(super) async fn fetch_revisions(
    client: &LocalClient,
    after: Option<Revision>,
) -> Result<RevisionList, ClientError> {
    let query = after.map_or_else(String::new, |after| format!("?after={after}"));
    client.get(&format!("/api/v1/config/revisions{query}")).await
}

pub(super) async fn list(output: &OutputArgs) -> Result<(), CliError> {
    let history = fetch_revisions(&LocalClient::new(data_dir(&output.local.dir)?), None).await?;
    if output.json {
        return print_line(&serde_json::to_string(&history)?);
    }
    history.revisions.iter().try_for_each(|entry| print_line(&entry.format_line()))
}

pub(super) async fn roll_back(args: &RollbackArgs) -> Result<(), CliError> {
    let client = LocalClient::new(data_dir(&args.output.local.dir)?);
    let current: Value = client.get("/api/v1/config").await?;
    let base = current.get("revision").unwrap_or(&Value::Null);
    let request = json!({ "base": base, "revision": args.revision, "comment": args.comment });
    let response: Value = client.post("/api/v1/config/rollback", &request).await?;
    if args.output.json {
        return print_line(&response.to_string());
    }
    let revision = response.get("revision").unwrap_or(&Value::Null);
    print_line(&format!(
        "the configuration is at revision {revision} now, with the contents of revision {}",
        args.revision
    ))
}
