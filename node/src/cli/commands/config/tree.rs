//! `config export --tree`, `config plan` and `config apply`: the configuration as a folder of files to edit.
//!
//! A tree records the revision at which it was exported. It is applied only if the realm is still at that revision,
//! or at the one that the operator names explicitly. After that, its `tree.toml` has the new revision, so that the
//! next edit can start there. A patch or a part of a tree applies to any revision of any realm.

use super::plan::{self, format_differences};
use super::{CliError, CliExitCode, data_dir, escape_controls, history, print_line, print_result};
use crate::cli::args::{ApplyArgs, ForceArgs, OutputArgs, PlanArgs, PlanTreeArgs, TreeArgs};
use crate::cli::client::{ClientError, LocalClient};
use crate::cli::commands::safe_defaults;
use crate::cli::commands::{eprint_line, input_file};
use crate::config_tree::{ConfigTree, ParsedTree, folder};
use passquorum_domain::config::written::{SafeDefaults, write_change};
use passquorum_domain::config::{ConfigChange, ObjectDifference, RealmConfig, diff_configs};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::Revision;
use passquorum_sites_engine::configuration::plan::ChangePlan;
use passquorum_sites_engine::configuration::plan::ConfigChangeResponse;
use passquorum_text::TextEncoding;
use serde_json::{Map, Value, json};
use std::path::Path;

pub(super) async fn export(output: &OutputArgs, dir: &Path) -> Result<(), CliError> {
    let client = LocalClient::new(data_dir(&output.local.dir)?);
    let config: RealmConfig = client.get("/api/v1/config").await?;
    let defaults = safe_defaults::fetch(&client).await?;
    let tree = ConfigTree::from_config(&config.without_webhook_paths().without_private_keys(), defaults)?;
    folder::write(dir, &tree)?;
    print_result(
        output.json,
        &json!({ "path": dir.to_string_lossy(), "revision": config.revision }),
        &format!("revision {} is written to {} in {} files", config.revision, dir.display(), tree.0.len()),
    )
}

/// A tree and the configuration that it is compared with.
struct TreeDiff {
    parsed: ParsedTree,
    current: RealmConfig,
    changes: Vec<ObjectDifference>,
    /// The warnings about protections that the tree turns off in vain.
    ignored: Vec<String>,
}

fn read_tree(
    folder: &Path,
    args: &TreeArgs,
    current: &RealmConfig,
    defaults: Option<SafeDefaults>,
) -> Result<ParsedTree, CliError> {
    let tree = input_file::read_tree(folder, args.text.encoding)?;
    for (file, _) in
        tree.0.iter().filter(|(_, text)| passquorum_domain::types::certificates::contains_private_key(text))
    {
        eprint_line(&format!(
            "{file} contains a private key, which was ignored; remove it from the file too"
        ));
    }
    Ok(if args.only.is_empty() {
        tree.parse(current, defaults)?
    } else {
        tree.parse_parts(current, &args.only, &args.keep, defaults)?
    })
}

fn read_patch(
    file: &Path,
    encoding: TextEncoding,
    current: &RealmConfig,
    defaults: Option<SafeDefaults>,
) -> Result<ParsedTree, CliError> {
    let refusal = |problem: String| {
        CliError::failed(escape_controls(&format!("{}: {problem}; nothing was changed", file.display())))
    };
    let patch: Map<_, _> = serde_json::from_str(&input_file::read_json(file, encoding)?)
        .map_err(|error| refusal(error.to_string()))?;
    let config = current
        .with_patch(&Value::Object(patch), defaults)
        .map_err(|problem| refusal(problem.to_string()))?;
    Ok(ParsedTree { revision: current.revision, config })
}

async fn diff_tree(client: &LocalClient, args: &TreeArgs) -> Result<TreeDiff, CliError> {
    let current: RealmConfig = client.get("/api/v1/config").await?;
    let defaults = safe_defaults::fetch(client).await?;
    let parsed = match (&args.tree, &args.patch) {
        (Some(folder), _) => read_tree(folder, args, &current, defaults)?,
        (None, Some(file)) => read_patch(file, args.text.encoding, &current, defaults)?,
        (None, None) => return Err(CliError::usage("name a tree, or a file with --patch")),
    };
    passquorum_raft::check_config_size(&current, parsed.config.clone())?;
    let mut effective = parsed.config.clone();
    let ignored = defaults.map_or_else(Vec::new, |_| effective.turn_protections_on());
    let mut changes = diff_configs(&current, &effective);
    // Only the node can compare a path in clear with the sealed one.
    if defaults.is_some()
        && effective.general.webhooks.iter().any(|webhook| webhook.url.clear_path().is_some())
    {
        let change = ConfigChange::Replace(Box::new(parsed.config.clone()));
        if let Ok(response) = plan::fetch(client, current.revision, &change).await {
            changes = serde_json::from_value::<ChangePlan>(response)?.differences;
        }
    }
    Ok(TreeDiff { parsed, current, changes, ignored })
}

/// Prints what would change. Every problem is an error, so exit code 2 always means a change.
pub(super) async fn plan(args: &PlanTreeArgs) -> Result<CliExitCode, CliError> {
    let result = print_plan(args).await;
    result.map_err(|failure| CliError { exit: CliExitCode::Failed, ..failure })
}

/// Only reads the configuration. The exit codes are those of [`plan`].
pub(super) async fn diff(args: &TreeArgs) -> Result<CliExitCode, CliError> {
    let client = LocalClient::new(data_dir(&args.output.local.dir)?);
    let result = diff_tree(&client, args).await;
    let TreeDiff { parsed, current, changes, .. } =
        result.map_err(|failure| CliError { exit: CliExitCode::Failed, ..failure })?;
    let result =
        json!({ "differences": changes, "exported_at": parsed.revision, "current": current.revision });
    let verdict = if changes.is_empty() { "equals" } else { "differs from" };
    let text = format!("{}the tree {verdict} revision {}", format_differences(&changes), current.revision);
    print_result(args.output.json, &result, &text)?;
    Ok(if changes.is_empty() { CliExitCode::Success } else { CliExitCode::Differs })
}

async fn print_plan(args: &PlanTreeArgs) -> Result<CliExitCode, CliError> {
    let client = LocalClient::new(data_dir(&args.source.output.local.dir)?);
    let TreeDiff { parsed, current, changes, .. } = diff_tree(&client, &args.source).await?;
    let change = ConfigChange::Replace(Box::new(parsed.config));
    let mut response = plan::fetch(&client, current.revision, &change).await?;
    let stale = parsed.revision != current.revision && !changes.is_empty();
    if stale {
        eprint_line(&format!(
            "the tree was exported at revision {}, but the realm is at revision {} now; see `passquorum config revisions`",
            parsed.revision, current.revision
        ));
    }
    if let Value::Object(fields) = &mut response {
        fields.insert("exported_at".to_owned(), json!(parsed.revision));
        fields.insert("current".to_owned(), json!(current.revision));
    }
    let plan_args =
        PlanArgs { dry_run: true, fail_on_warning: args.fail_on_warning, force: ForceArgs::default() };
    Ok(plan::review(&response, plan_args, args.source.output.json)?.unwrap_or(CliExitCode::Success))
}

pub(super) async fn apply(args: &ApplyArgs) -> Result<(), CliError> {
    let output = &args.tree.source.output;
    let client = LocalClient::new(data_dir(&output.local.dir)?);
    let TreeDiff { parsed, current, changes, ignored } = diff_tree(&client, &args.tree.source).await?;
    if changes.is_empty() {
        plan::print_remarks(&ChangePlan { warnings: ignored, ..ChangePlan::default() });
        update_tree_revision(&args.tree.source, parsed.revision, current.revision);
        return print_applied(output.json, current.revision, &changes);
    }
    let base = args.force_revision.map_or(parsed.revision, Revision);
    if base != current.revision {
        return Err(conflict_error(&client, parsed.revision, args).await?);
    }
    let change = ConfigChange::Replace(Box::new(parsed.config));
    if args.tree.fail_on_warning {
        let plan_args = PlanArgs { dry_run: false, fail_on_warning: true, force: args.force };
        plan::review(&plan::fetch(&client, base, &change).await?, plan_args, output.json)?;
    }
    let request = json!({ "base": base, "change": write_change(&change), "comment": args.comment });
    let path = [plan::CHANGES_PATH, args.force.query()].concat();
    let response: ConfigChangeResponse = match client.post(&path, &request).await {
        Err(ClientError::Refused(problem)) if problem.code == ErrorCode::StaleRevision.as_str() => {
            return Err(conflict_error(&client, parsed.revision, args).await?);
        }
        result => result?,
    };
    plan::print_remarks(&response.plan);
    if args.tree.source.only.is_empty() {
        update_tree_revision(&args.tree.source, parsed.revision, response.revision);
    }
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
fn update_tree_revision(args: &TreeArgs, old_revision: Revision, new_revision: Revision) {
    let Some(folder) = args.tree.as_deref().filter(|_| old_revision != new_revision) else { return };
    let result = folder::read(folder, args.text.encoding, drop)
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
    lines.extend(history.revisions.iter().rev().map(|entry| format!("  {}", history::format_line(entry))));
    lines.push(format!(
        "Export again and repeat your change. Or check with `passquorum config plan` what the tree would undo, and \
         apply it with --force-revision {current}."
    ));
    Ok(CliError { exit: CliExitCode::Failed, message: lines.join("\n") })
}
