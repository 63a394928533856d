//! `config revisions` and `config rollback`.

use super::{CliError, CliExitCode, data_dir, escape_controls, plan, print_line};
use crate::cli::args::{OutputArgs, RollbackArgs};
use crate::cli::client::{ClientError, LocalClient};
use passquorum_domain::config::summarize;
use passquorum_domain::types::ids::Revision;
use passquorum_domain::types::time::Timestamp;
use passquorum_domain::types::utc;
use passquorum_sites_engine::configuration::history::{RevisionSummary, RevisionsResponse};
use passquorum_sites_engine::configuration::plan::ConfigChangeResponse;
use serde_json::{Value, json};

const ROLLBACK_PATH: &str = "/api/v1/config/rollback";

pub(super) fn format_line(entry: &RevisionSummary) -> String {
    let at = entry.at.and_then(format_utc).unwrap_or_else(|| "at an unknown time".to_owned());
    let author = entry.who.as_deref().unwrap_or("somebody");
    let changes = entry.changes.as_deref().map(|changes| format!("changes {}", summarize(changes)));
    let description = entry.note.clone().or(changes).unwrap_or_default();
    escape_controls(&format!("revision {}, {at}, {author}: {description}", entry.revision))
}

fn format_utc(at: Timestamp) -> Option<String> {
    utc::strftime(at, "%Y-%m-%d %H:%M:%S UTC")
}

/// Requests the revisions after the given one.
pub(super) async fn fetch_revisions(
    client: &LocalClient,
    after: Option<Revision>,
) -> Result<RevisionsResponse, ClientError> {
    let query = after.map_or_else(String::new, |after| format!("?after={after}"));
    client.get(&format!("/api/v1/config/revisions{query}")).await
}

pub(super) async fn list(output: &OutputArgs) -> Result<(), CliError> {
    let history = fetch_revisions(&LocalClient::new(data_dir(&output.local.dir)?), None).await?;
    if output.json {
        return print_line(&serde_json::to_string(&history)?);
    }
    history.revisions.iter().try_for_each(|entry| print_line(&format_line(entry)))
}

pub(super) async fn roll_back(args: &RollbackArgs) -> Result<CliExitCode, CliError> {
    let client = LocalClient::new(data_dir(&args.output.local.dir)?);
    let current: Value = client.get("/api/v1/config").await?;
    let base = current.get("revision").unwrap_or(&Value::Null);
    let request = json!({ "base": base, "revision": args.revision, "comment": args.comment });
    if args.plan.needs_dry_run() {
        let request = json!({ "base": base, "revision": args.revision, "dry_run": true });
        let response: Value = client.post(ROLLBACK_PATH, &request).await?;
        if let Some(exit) = plan::review(&response, args.plan, args.output.json)? {
            return Ok(exit);
        }
    }
    let path = [ROLLBACK_PATH, args.plan.force.query()].concat();
    let response: ConfigChangeResponse = client.post(&path, &request).await?;
    plan::print_saved(
        &response,
        &format!(", with the contents of revision {}", args.revision),
        args.output.json,
    )
}
