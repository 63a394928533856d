//! `config export --tree`, `config plan` and `config apply`: the configuration as a folder of files to edit.
//!
//! A tree records the revision at which it was exported. It is applied only if the realm is still at that revision,
//! or at the one that the operator names explicitly. After that, its `tree.toml` has the new revision, so that the
//! next edit can start there.

use super::{CliError, CliExitCode, data_dir, escape_controls, history, print_line, print_warnings};
use crate::cli::args::{ApplyArgs, DataDirArgs, TreeArgs};
use crate::cli::client::{ClientError, LocalClient};
use crate::cli::commands::{eprint_line, input_file};
use crate::config_tree::{ConfigTree, ParsedTree, folder};
use crate::host::env::SystemClock;
use passquorum_domain::config::{
    ConfigChange, FieldDifference, ObjectChange, ObjectDifference, RealmConfig, diff_configs,
};
use passquorum_domain::ports::{Clock as _, ClusterStatus};
use passquorum_domain::state::command::Action;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::Revision;
use passquorum_sites_engine::configuration::attack_paths::review;
use passquorum_sites_engine::configuration::editing::{EditSource, input_problems};
use serde::Deserialize;
use serde_json::{Value, json};
use std::path::Path;

/// Longer values are cut when they are printed.
const MAX_VALUE_LEN: usize = 100;

pub(super) async fn export(local: &DataDirArgs, dir: &Path) -> Result<(), CliError> {
    let client = LocalClient::new(data_dir(&local.dir)?);
    let config: RealmConfig = client.get("/api/v1/config").await?;
    let ClusterStatus { level, .. } = client.get("/api/v1/status").await?;
    // A node of feature level 6 would take a hidden path for a different one.
    let hide_paths = level >= FeatureLevel::SEVENTH;
    let config = if hide_paths { config.without_webhook_paths() } else { config };
    let tree = ConfigTree::from_config(&config.without_private_keys())?;
    folder::write(dir, &tree)?;
    print_line(&format!(
        "revision {} is written to {} in {} files",
        config.revision,
        dir.display(),
        tree.0.len()
    ))
}

/// A tree and the configuration that it is compared with.
struct TreeDiff {
    parsed: ParsedTree,
    current: RealmConfig,
    changes: Vec<ObjectDifference>,
}

async fn diff_tree(client: &LocalClient, dir: &Path) -> Result<TreeDiff, CliError> {
    let tree = input_file::read_tree(dir)?;
    for (file, _) in tree.0.iter().filter(|(_, text)| passquorum_text::contains_private_key(text)) {
        eprint_line(&format!(
            "{file} contains a private key, which was ignored; remove it from the file too"
        ));
    }
    let current: RealmConfig = client.get("/api/v1/config").await?;
    let parsed = tree.parse(&current)?;
    passquorum_raft::check_config_size(&current, parsed.config.clone())?;
    let changes = diff_configs(&current, &parsed.config);
    Ok(TreeDiff { parsed, current, changes })
}

/// Prints what would change. Every problem is an error, so exit code 2 always means a change.
pub(super) async fn plan(args: &TreeArgs) -> Result<CliExitCode, CliError> {
    let result = print_plan(args).await;
    result.map_err(|failure| CliError { exit: CliExitCode::Failed, ..failure })
}

async fn print_plan(args: &TreeArgs) -> Result<CliExitCode, CliError> {
    let client = LocalClient::new(data_dir(&args.output.local.dir)?);
    let TreeDiff { parsed, current, changes } = diff_tree(&client, &args.tree).await?;
    validate_change(&client, &current, &parsed.config).await?;
    let stale = parsed.revision != current.revision && !changes.is_empty();
    if stale {
        eprint_line(&format!(
            "the tree was exported at revision {}, but the realm is at revision {} now; see `passquorum config history`",
            parsed.revision, current.revision
        ));
    }
    if args.output.json {
        let plan =
            json!({ "exported_at": parsed.revision, "current": current.revision, "differences": changes });
        print_line(&plan.to_string())?;
    } else {
        let count = match changes.len() {
            0 => "nothing would change".to_owned(),
            1 => "1 object would change".to_owned(),
            count => format!("{count} objects would change"),
        };
        print_line(&format!("{}{count}", format_differences(&changes)))?;
    }
    Ok(if changes.is_empty() { CliExitCode::Success } else { CliExitCode::Differs })
}

async fn validate_change(
    client: &LocalClient,
    current: &RealmConfig,
    next: &RealmConfig,
) -> Result<(), CliError> {
    let change = ConfigChange::Replace(Box::new(next.clone()));
    let mut problems: Vec<_> = input_problems(current, &change, EditSource::New)
        .iter()
        .map(|problem| escape_controls(&problem.to_string()))
        .collect();
    let ClusterStatus { level, .. } = client.get("/api/v1/status").await?;
    let request = json!({ "base": current.revision, "change": change, "dry_run": true });
    let required_level = Action::change_config(current.revision, change).required_level();
    if required_level > level {
        problems.push(format!(
            "this needs feature level {required_level}, and the realm is at level {level}; finish the upgrade first"
        ));
    }
    if !problems.is_empty() {
        return Err(CliError::failed(problems.join("\n")));
    }
    let response: Result<Value, _> = client.post("/api/v1/config/changes", &request).await;
    match response {
        Ok(_) => {}
        // A node of release 0.2 does not know the field.
        Err(ClientError::Refused(problem))
            if problem.code == ErrorCode::BadInput.as_str() && level < FeatureLevel::NINTH =>
        {
            eprint_line("warning: the node runs an earlier release, so only `config apply` makes all checks");
        }
        Err(error) => return Err(error.into()),
    }
    for warning in review::warnings(current, next, level, SystemClock.now()) {
        eprint_line(&format!("warning: {}", escape_controls(&warning)));
    }
    Ok(())
}

/// The differences as text, in whole lines.
pub(in crate::cli::commands) fn format_differences(changes: &[ObjectDifference]) -> String {
    let mut lines = String::new();
    for object in changes {
        let sign = match object.change {
            ObjectChange::Added => '+',
            ObjectChange::Removed => '-',
            ObjectChange::Changed => '~',
        };
        lines.push_str(&format!("{sign} {}\n", escape_controls(&object.object)));
        for field in &object.fields {
            lines.push_str(&format!("    {}\n", format_field(field)));
        }
    }
    lines
}

fn format_field(FieldDifference { field, before, after, .. }: &FieldDifference) -> String {
    let field = escape_controls(field);
    match (before.as_deref().map(quote_truncated), after.as_deref().map(quote_truncated)) {
        (Some(before), Some(after)) => format!("{field}: {before} -> {after}"),
        (None, Some(after)) => format!("{field}: + {after}"),
        (Some(before), None) => format!("{field}: - {before}"),
        (None, None) => field,
    }
}

/// A value in quotes, cut if it is long.
fn quote_truncated(value: &str) -> String {
    let line: String = escape_controls(value).chars().take(MAX_VALUE_LEN).collect();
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
    let client = LocalClient::new(data_dir(&output.local.dir)?);
    let TreeDiff { parsed, current, changes } = diff_tree(&client, folder).await?;
    if changes.is_empty() {
        update_tree_revision(folder, parsed.revision, current.revision);
        return print_applied(output.json, current.revision, &changes);
    }
    let base = args.force_revision.map_or(parsed.revision, Revision);
    if base != current.revision {
        return Err(conflict_error(&client, parsed.revision, args).await?);
    }
    let change = ConfigChange::Replace(Box::new(parsed.config));
    let request = json!({ "base": base, "change": change, "comment": args.comment });
    let response: Value = match client.post("/api/v1/config/changes", &request).await {
        Err(ClientError::Refused(problem)) if problem.code == ErrorCode::StaleRevision.as_str() => {
            return Err(conflict_error(&client, parsed.revision, args).await?);
        }
        result => result?,
    };
    print_warnings(&response);
    let response: ApplyResponse = serde_json::from_value(response)?;
    update_tree_revision(folder, parsed.revision, response.revision);
    print_applied(output.json, response.revision, &changes)
}

fn print_applied(as_json: bool, revision: Revision, changes: &[ObjectDifference]) -> Result<(), CliError> {
    if as_json {
        return print_line(&json!({ "revision": revision, "differences": changes }).to_string());
    }
    if changes.is_empty() {
        return print_line(&format!("nothing to change; the configuration is at revision {revision}"));
    }
    print_line(&format!("{}the configuration is at revision {revision} now", format_differences(changes)))
}

/// Writes the new revision into the tree. If that fails, the change still applies.
fn update_tree_revision(folder: &Path, old_revision: Revision, new_revision: Revision) {
    if old_revision == new_revision {
        return;
    }
    let result = folder::read(folder, drop)
        .and_then(|tree| folder::write_tree_file(folder, &tree.with_revision(new_revision)));
    if let Err(error) = result {
        eprint_line(&format!("write revision = {new_revision} into tree.toml before the next edit: {error}"));
    }
}

/// Why a tree cannot be applied after other changes: lists these changes, their authors and revisions.
async fn conflict_error(
    client: &LocalClient,
    exported: Revision,
    args: &ApplyArgs,
) -> Result<CliError, CliError> {
    let base = args.force_revision.map_or(exported, Revision);
    let history = history::fetch_revisions(client, Some(base)).await?;
    let current = history.current;
    let mut lines = vec![format!(
        "{}: the tree was made for revision {base}, but the realm is at revision {current} now; nothing was changed",
        ErrorCode::StaleRevision
    )];
    if base > current {
        lines
            .push("The realm never had that revision. Check that the tree belongs to this realm.".to_owned());
    } else if history.revisions.is_empty() {
        lines.push("The changes since then are no longer stored.".to_owned());
    }
    lines.extend(history.revisions.iter().rev().map(|entry| format!("  {}", entry.format_line())));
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
        assert_eq!(quote_truncated("CORP\\svc \"x\""), "\"CORP\\svc \"x\"\"");
        assert_eq!(quote_truncated("a\u{1b}[2Jb\nc"), "\"a\\u{1b}[2Jb\\nc\"");
        assert!(quote_truncated(&"é".repeat(500)).ends_with("…\" (500 characters)"));
    }
}
