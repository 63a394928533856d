//! `config export --tree`, `config plan` and `config apply`: the configuration as a folder of files to edit.
//!
//! A tree records the revision at which it was exported. It is applied only if the realm is still at that revision,
//! or at the one that the operator names explicitly. After that, its `tree.toml` has the new revision, so that the
//! next edit can start there.

use super::{CliError, CliExitCode, answer, data_dir, history, plain, tell_warnings};
use crate::cli::args::{ApplyArgs, DataDirArgs, TreeArgs};
use crate::cli::client::{ClientError, LocalClient};
use crate::cli::commands::{input_file, log};
use crate::config_tree::{ConfigTree, ParsedTree, folder};
use crate::host::env::SystemClock;
use passquorum_domain::config::{
    ConfigChange, FieldDifference, ObjectChange, ObjectDifference, RealmConfig, differences,
};
use passquorum_domain::ports::{Clock as _, ClusterStatus};
use passquorum_domain::state::command::Action;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::Revision;
use passquorum_sites_engine::configuration::attack_paths::review;
use passquorum_sites_engine::configuration::editing::{EditSource, entry_problems};
use serde::Deserialize;
use serde_json::{Value, json};
use std::path::Path;

/// Longer values are cut when they are printed.
const MAX_VALUE_LEN: usize = 100;

pub(super) async fn export(local: &DataDirArgs, into: &Path) -> Result<(), CliError> {
    let client = LocalClient::of(data_dir(&local.dir)?);
    let config: RealmConfig = client.get("/api/v1/config").await?;
    let ClusterStatus { level, .. } = client.get("/api/v1/status").await?;
    // A node of the previous release would take a hidden path for a different one.
    let hides = level >= FeatureLevel::SEVENTH;
    let config = if hides { config.without_webhook_paths() } else { config };
    let tree = ConfigTree::of(&config.without_private_keys())?;
    folder::write(into, &tree)?;
    answer(&format!(
        "revision {} is written to {} in {} files",
        config.revision,
        into.display(),
        tree.0.len()
    ))
}

/// A tree and the configuration that it is compared with.
struct TreeDiff {
    described: ParsedTree,
    present: RealmConfig,
    found: Vec<ObjectDifference>,
}

async fn compare(client: &LocalClient, from: &Path) -> Result<TreeDiff, CliError> {
    let tree = input_file::tree(from)?;
    for (file, _) in tree.0.iter().filter(|(_, text)| passquorum_text::holds_key(text)) {
        log(&format!("{file} contains a private key, which was ignored; remove it from the file too"));
    }
    let present: RealmConfig = client.get("/api/v1/config").await?;
    let described = tree.parse(&present)?;
    passquorum_raft::check_config_size(&present, described.config.clone())?;
    let found = differences(&present, &described.config);
    Ok(TreeDiff { described, present, found })
}

/// Prints what would change. Every problem is an error, so exit code 2 always means a change.
pub(super) async fn plan(args: &TreeArgs) -> Result<CliExitCode, CliError> {
    let planned = planned(args).await;
    planned.map_err(|failure| CliError { exit: CliExitCode::Failed, ..failure })
}

async fn planned(args: &TreeArgs) -> Result<CliExitCode, CliError> {
    let client = LocalClient::of(data_dir(&args.output.local.dir)?);
    let TreeDiff { described, present, found } = compare(&client, &args.tree).await?;
    check_as_the_realm_would(&client, &present, &described.config).await?;
    let stale = described.revision != present.revision && !found.is_empty();
    if stale {
        log(&format!(
            "the tree was exported at revision {}, but the realm is at revision {} now; see `passquorum config history`",
            described.revision, present.revision
        ));
    }
    if args.output.json {
        let plan =
            json!({ "exported_at": described.revision, "current": present.revision, "differences": found });
        answer(&plan.to_string())?;
    } else {
        let count = match found.len() {
            0 => "nothing would change".to_owned(),
            1 => "1 object would change".to_owned(),
            many => format!("{many} objects would change"),
        };
        answer(&format!("{}{count}", readable(&found)))?;
    }
    Ok(if found.is_empty() { CliExitCode::Success } else { CliExitCode::Differs })
}

async fn check_as_the_realm_would(
    client: &LocalClient,
    present: &RealmConfig,
    next: &RealmConfig,
) -> Result<(), CliError> {
    let change = ConfigChange::Replace(Box::new(next.clone()));
    let mut problems: Vec<_> =
        entry_problems(present, &change, EditSource::New).iter().map(|one| plain(&one.to_string())).collect();
    let ClusterStatus { level, .. } = client.get("/api/v1/status").await?;
    let needs = Action::change_config(present.revision, change).needs();
    if needs > level {
        problems.push(format!(
            "this needs feature level {needs}, and the realm is at level {level}; finish the upgrade first"
        ));
    }
    if !problems.is_empty() {
        return Err(CliError::failed(problems.join("\n")));
    }
    for warning in review::warnings(present, next, level, SystemClock.now()) {
        log(&format!("warning: {}", plain(&warning)));
    }
    Ok(())
}

/// The differences as text, in whole lines.
pub(in crate::cli::commands) fn readable(found: &[ObjectDifference]) -> String {
    let mut lines = String::new();
    for object in found {
        let sign = match object.change {
            ObjectChange::Added => '+',
            ObjectChange::Removed => '-',
            ObjectChange::Changed => '~',
        };
        lines.push_str(&format!("{sign} {}\n", plain(&object.object)));
        for field in &object.fields {
            lines.push_str(&format!("    {}\n", readable_field(field)));
        }
    }
    lines
}

fn readable_field(FieldDifference { field, before, after, .. }: &FieldDifference) -> String {
    let field = plain(field);
    match (before.as_deref().map(short), after.as_deref().map(short)) {
        (Some(before), Some(after)) => format!("{field}: {before} -> {after}"),
        (None, Some(after)) => format!("{field}: + {after}"),
        (Some(before), None) => format!("{field}: - {before}"),
        (None, None) => field,
    }
}

/// A value in quotes, cut if it is long.
fn short(value: &str) -> String {
    let line: String = plain(value).chars().take(MAX_VALUE_LEN).collect();
    match value.chars().count() {
        count if count > MAX_VALUE_LEN => format!("\"{line}…\" ({count} characters)"),
        _ => format!("\"{line}\""),
    }
}

#[derive(Deserialize)]
struct ApplyResponse {
    revision: Revision,
}

pub(super) async fn apply(args: &ApplyArgs) -> Result<(), CliError> {
    let folder = &args.tree.tree;
    let output = &args.tree.output;
    let client = LocalClient::of(data_dir(&output.local.dir)?);
    let TreeDiff { described, present, found } = compare(&client, folder).await?;
    if found.is_empty() {
        note_revision(folder, described.revision, present.revision);
        return told(output.json, present.revision, &found);
    }
    let base = args.force_revision.map_or(described.revision, Revision);
    if base != present.revision {
        return Err(conflict(&client, described.revision, args).await?);
    }
    let change = ConfigChange::Replace(Box::new(described.config));
    let request = json!({ "base": base, "change": change, "comment": args.comment });
    let changed: Value = match client.post("/api/v1/config/changes", &request).await {
        Err(ClientError::Refused(problem)) if problem.code == ErrorCode::StaleRevision.as_str() => {
            return Err(conflict(&client, described.revision, args).await?);
        }
        answered => answered?,
    };
    tell_warnings(&changed);
    let changed: ApplyResponse = serde_json::from_value(changed)?;
    note_revision(folder, described.revision, changed.revision);
    told(output.json, changed.revision, &found)
}

fn told(as_json: bool, revision: Revision, found: &[ObjectDifference]) -> Result<(), CliError> {
    if as_json {
        return answer(&json!({ "revision": revision, "differences": found }).to_string());
    }
    if found.is_empty() {
        return answer(&format!("nothing to change; the configuration is at revision {revision}"));
    }
    answer(&format!("{}the configuration is at revision {revision} now", readable(found)))
}

/// Writes the new revision into the tree. If that fails, the change still applies.
fn note_revision(folder: &Path, stated: Revision, now: Revision) {
    if stated == now {
        return;
    }
    let noted =
        folder::read(folder, drop).and_then(|tree| folder::write_head(folder, &tree.at_revision(now)));
    if let Err(error) = noted {
        log(&format!("write revision = {now} into tree.toml before the next edit: {error}"));
    }
}

/// Why a tree cannot be applied after other changes: lists these changes, their authors and revisions.
async fn conflict(client: &LocalClient, exported: Revision, args: &ApplyArgs) -> Result<CliError, CliError> {
    let meant = args.force_revision.map_or(exported, Revision);
    let history = history::fetch(client, Some(meant)).await?;
    let current = history.current;
    let mut lines = vec![format!(
        "{}: the tree was made for revision {meant}, but the realm is at revision {current} now; nothing was changed",
        ErrorCode::StaleRevision
    )];
    if meant > current {
        lines
            .push("The realm never had that revision. Check that the tree belongs to this realm.".to_owned());
    } else if history.revisions.is_empty() {
        lines.push("The changes since then are no longer stored.".to_owned());
    }
    lines.extend(history.revisions.iter().rev().map(|entry| format!("  {}", entry.readable())));
    lines.push(format!(
        "Export again and repeat your change. Or check with `passquorum config plan` what the tree would undo, and \
         apply it with --force-revision {current}."
    ));
    Ok(CliError { exit: CliExitCode::Failed, message: lines.join("\n") })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_is_printed_on_one_line_and_cannot_move_the_cursor() {
        assert_eq!(short("CORP\\svc \"x\""), "\"CORP\\svc \"x\"\"");
        assert_eq!(short("a\u{1b}[2Jb\nc"), "\"a\\u{1b}[2Jb\\nc\"");
        assert!(short(&"é".repeat(500)).ends_with("…\" (500 characters)"));
    }
}
