//! `config history` and `config rollback`.

use super::{CliError, answer, data_dir, plain};
use crate::cli::args::{OutputArgs, RollbackArgs};
use crate::cli::client::{ClientError, LocalClient};
use passquorum_domain::config::{ObjectDifference, summary};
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
    pub(super) fn readable(&self) -> String {
        let at = self.at.and_then(utc).unwrap_or_else(|| "at an unknown time".to_owned());
        let who = self.who.as_deref().unwrap_or("somebody");
        let changes = self.changes.as_deref().map(|changes| format!("changes {}", summary(changes)));
        let what = self.note.clone().or(changes).unwrap_or_default();
        plain(&format!("revision {}, {at}, {who}: {what}", self.revision))
    }
}

fn utc(at: Timestamp) -> Option<String> {
    utc::strftime(at, "%Y-%m-%d %H:%M:%S UTC")
}

/// Requests the revisions after the given one.
pub(super) async fn fetch(
    client: &LocalClient,
    after: Option<Revision>,
) -> Result<RevisionList, ClientError> {
    let query = after.map_or_else(String::new, |after| format!("?after={after}"));
    client.get(&format!("/api/v1/config/revisions{query}")).await
}

pub(super) async fn list(output: &OutputArgs) -> Result<(), CliError> {
    let history = fetch(&LocalClient::of(data_dir(&output.local.dir)?), None).await?;
    if output.json {
        return answer(&serde_json::to_string(&history)?);
    }
    history.revisions.iter().try_for_each(|entry| answer(&entry.readable()))
}

pub(super) async fn roll_back(args: &RollbackArgs) -> Result<(), CliError> {
    let client = LocalClient::of(data_dir(&args.output.local.dir)?);
    let present: Value = client.get("/api/v1/config").await?;
    let base = present.get("revision").unwrap_or(&Value::Null);
    let request = json!({ "base": base, "revision": args.revision, "comment": args.comment });
    let changed: Value = client.post("/api/v1/config/rollback", &request).await?;
    if args.output.json {
        return answer(&changed.to_string());
    }
    let now = changed.get("revision").unwrap_or(&Value::Null);
    answer(&format!(
        "the configuration is at revision {now} now, with the contents of revision {}",
        args.revision
    ))
}
