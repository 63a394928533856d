//! The commands of `user` for many profiles at once. The node does the work, and this command shows the progress.

mod answers_file;

#[cfg(any(test, fuzzing))]
pub(crate) mod fuzzing;
pub(super) mod methods;
pub(super) mod progress;

use super::{CliError, backup_warning, confirm, data_dir, eprint_line, print_line};
use crate::cli::args::{
    ImportProfilesArgs, MigrateArgs, OutputArgs, UnregisterArgs, UserSelectionArgs, UsersArgs,
};
use crate::cli::client::LocalClient;
use passquorum_sites_engine::profile_tasks::{TaskProgress, UNUSED_ANSWERS_WARNING};
use passquorum_sites_engine::user_count::{
    PendingUser, PolicyCount, RequiredAction, SkippedDomain, UserCount,
};
use progress::ProgressBar;
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// The configuration is read only if no domain is named, since a token for profiles may lack the scope for it.
async fn domain_alias(output: &OutputArgs, named: Option<&str>) -> Result<String, CliError> {
    if let Some(alias) = named {
        return Ok(alias.to_owned());
    }
    let config = LocalClient::new(data_dir(&output.local.dir)?).get("/api/v1/config").await?;
    Ok(super::find_connection(&config, None)?.alias.clone())
}

pub(super) async fn migrate(args: &MigrateArgs) -> Result<(), CliError> {
    if !args.dry_run {
        backup_warning::confirm_without_backup(&args.output).await?;
    }
    let body = json!({
        "domain": args.alias,
        "accept_rewritten": args.accept_rewritten,
        "dry_run": args.dry_run,
    });
    let mut bar = ProgressBar::new(None);
    run_task(&args.output, "/api/v1/profiles/migrate", &body, &mut bar).await?;
    print_summary(&args.output, bar.total(), if args.dry_run { "would be migrated" } else { "migrated" })
}

pub(super) async fn unregister(args: &UnregisterArgs) -> Result<(), CliError> {
    let alias = domain_alias(&args.output, args.alias.as_deref()).await?;
    let UserSelectionArgs { users, group, below } = &args.who;
    let selection = match (group, below) {
        (Some(group), _) => json!({ "group": group }),
        (_, Some(below)) => json!({ "below": below }),
        _ => json!({ "users": users }),
    };
    let description = match (group, below) {
        (Some(dn), _) => format!("all members of {dn}"),
        (_, Some(dn)) => format!("all users below {dn}"),
        _ => users.join(", "),
    };
    if !args.dry_run && !args.yes {
        eprint_line(&format!(
            "This removes the profiles and methods of {description} in {alias}. These users have to register again, with a temporary access code if they had a strong method."
        ));
        confirm::require_name("the domain's alias", &alias, "--yes")?;
    }
    let body = json!({
        "domain": alias,
        "who": selection,
        "unreadable": args.unreadable,
        "dry_run": args.dry_run,
    });
    let mut bar = ProgressBar::new(None);
    run_task(&args.output, "/api/v1/profiles/unregister", &body, &mut bar).await?;
    print_summary(&args.output, bar.total(), if args.dry_run { "would be removed" } else { "removed" })
}

pub(super) async fn import(args: &ImportProfilesArgs) -> Result<(), CliError> {
    let answers = answers_file::read(&args.file, args.text.encoding)?;
    // The node gives these warnings too, but knows neither the lines nor the whole file.
    answers.warnings.iter().for_each(|warning| eprint_line(&format!("warning: {warning}")));
    answers.errors.iter().for_each(|error| eprint_line(error));
    let mut bar = ProgressBar::new(Some(answers.user_count() as u64));
    bar.add_skipped(answers.skipped_users as u64);
    let mut warnings = BTreeSet::new();
    for batch in answers.batches() {
        let body = json!({ "people": batch, "replace": args.replace, "dry_run": args.dry_run });
        warnings.extend(run_task(&args.output, "/api/v1/profiles/import", &body, &mut bar).await?);
    }
    bar.clear();
    for warning in warnings.iter().filter(|warning| warning.starts_with(UNUSED_ANSWERS_WARNING)) {
        eprint_line(&format!("warning: {}", super::escape_controls(warning)));
    }
    print_summary(&args.output, bar.total(), if args.dry_run { "would be imported" } else { "imported" })
}

/// Starts one task on the node and follows it to its end. Returns its warnings.
async fn run_task(
    output: &OutputArgs,
    path: &str,
    body: &Value,
    bar: &mut ProgressBar,
) -> Result<Vec<String>, CliError> {
    let client = LocalClient::new(data_dir(&output.local.dir)?);
    let mut download = client.stream_post(path, body).await?;
    let mut lines = progress::LineBuffer::default();
    let mut warnings = Vec::new();
    while let Some(chunk) = download.next_chunk().await? {
        for mut progress in lines.push_chunk::<TaskProgress>(&chunk)? {
            warnings.append(&mut progress.warnings);
            for problem in &progress.problems {
                bar.clear();
                eprint_line(&format!(
                    "{}: {}: {}",
                    super::escape_controls(&problem.user),
                    problem.code,
                    super::escape_controls(&problem.why)
                ));
            }
            bar.update(progress);
        }
    }
    bar.finish_part().map(|()| warnings)
}

pub(super) async fn count_users(UsersArgs { output, names }: &UsersArgs) -> Result<(), CliError> {
    let path = if *names { "/api/v1/users/count?names=true" } else { "/api/v1/users/count" };
    let mut download = LocalClient::new(data_dir(&output.local.dir)?).stream_get(path).await?;
    let mut lines = progress::LineBuffer::default();
    let mut last = None;
    let mut people = Vec::new();
    while let Some(chunk) = download.next_chunk().await? {
        for mut counts in lines.push_chunk::<UserCount>(&chunk)? {
            people.append(&mut counts.people);
            last = Some(counts);
        }
    }
    let Some(counts) = last.filter(|counts: &UserCount| counts.done) else {
        return Err(CliError::unavailable("the connection to the node ended early; run the command again"));
    };
    if output.json {
        let policies: Vec<_> = counts
            .policies
            .iter()
            .map(|policy| {
                json!({ "id": policy.id, "name": policy.name, "users": policy.users, "registered": policy.registered,
                    "can_reset": policy.can_reset, "inside_only": policy.inside_only,
                    "must_update": policy.must_update, "locked": policy.locked, "gone": policy.gone })
            })
            .collect();
        let line = json!({
            "users": counts.users, "unserved": counts.unserved, "policies": policies, "left_out": counts.left_out,
            "people": names.then_some(&people),
        });
        print_line(&line.to_string())?;
    } else {
        for PendingUser { user, must, .. } in &people {
            let must = match must {
                RequiredAction::Register => "register",
                RequiredAction::Update => "update",
            };
            print_line(&format!("{} must {must}", super::escape_controls(user)))?;
        }
        for policy in &counts.policies {
            let name = super::escape_controls(&policy.name);
            let PolicyCount { users, must_update, locked, .. } = policy;
            let registered = policy.can_reset;
            print_line(&format!(
                "{name}: {users} users, {registered} registered, {must_update} must update, {locked} locked"
            ))?;
            if policy.inside_only > 0 {
                print_line(&format!(
                    "{name}: {} must add a method to reset from outside",
                    policy.inside_only
                ))?;
            }
        }
        let UserCount { users, unserved, .. } = &counts;
        print_line(&format!("{users} users in all, {unserved} of them served by no policy"))?;
    }
    for PolicyCount { name, users, gone, .. } in &counts.policies {
        let name = super::escape_controls(name);
        if *users == 0 {
            eprint_line(&format!("warning: the policy {name} serves no users"));
        }
        for gone in gone {
            eprint_line(&format!(
                "warning: the policy {name} names {}, which does not exist in its domain; correct or remove it",
                super::escape_controls(gone.as_str())
            ));
        }
    }
    for SkippedDomain { domain, code, why } in &counts.left_out {
        eprint_line(&format!(
            "{}: {}: {}",
            super::escape_controls(domain),
            super::escape_controls(code),
            super::escape_controls(why)
        ));
    }
    match counts.left_out.len() {
        0 => Ok(()),
        left_out => Err(CliError::failed(format!("{left_out} domains could not be counted completely"))),
    }
}

fn print_summary(output: &OutputArgs, total: &TaskProgress, outcome: &str) -> Result<(), CliError> {
    let TaskProgress { seen, changed, unchanged, failed, .. } = total;
    if output.json {
        let line = json!({ "seen": seen, "changed": changed, "unchanged": unchanged, "failed": failed });
        print_line(&line.to_string())?;
    } else {
        print_line(&format!("{changed} profiles {outcome}, {unchanged} unchanged, {failed} failed"))?;
    }
    match failed {
        0 => Ok(()),
        _ => Err(CliError::failed(format!("{failed} of {seen} users failed"))),
    }
}
