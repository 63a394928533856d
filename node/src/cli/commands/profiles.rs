//! `profiles`: tasks for many profiles at once. The node does the work, and this command shows the progress.

mod answers_file;
mod code_page;
mod delimited;
#[cfg(any(test, fuzzing))]
pub(crate) mod fuzzing;
pub(super) mod methods;
pub(super) mod progress;
mod workbook;

use super::{CliError, answer, confirm, data_dir, log};
use crate::cli::args::{
    ImportProfilesArgs, MigrateArgs, OutputArgs, ProfilesCommand, UnregisterArgs, UserSelectionArgs,
    UsersArgs,
};
use crate::cli::client::LocalClient;
use progress::{ProgressBar, TaskProgress};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

pub(super) async fn run(command: ProfilesCommand) -> Result<(), CliError> {
    match command {
        ProfilesCommand::Migrate(args) => migrate(&args).await,
        ProfilesCommand::Unregister(args) => unregister(&args).await,
        ProfilesCommand::Import(args) => import(&args).await,
    }
}

async fn migrate(args: &MigrateArgs) -> Result<(), CliError> {
    let body = json!({
        "domain": args.alias,
        "accept_rewritten": args.accept_rewritten,
        "dry_run": args.dry_run,
    });
    let mut bar = ProgressBar::new(None);
    one(&args.output, "/api/v1/profiles/migrate", &body, &mut bar).await?;
    conclude(&args.output, bar.total(), if args.dry_run { "would be migrated" } else { "migrated" })
}

async fn unregister(args: &UnregisterArgs) -> Result<(), CliError> {
    let UserSelectionArgs { users, group, below } = &args.who;
    let who = match (group, below) {
        (Some(group), _) => json!({ "group": group }),
        (_, Some(below)) => json!({ "below": below }),
        _ => json!({ "users": users }),
    };
    let whom = match (group, below) {
        (Some(dn), _) => format!("all members of {dn}"),
        (_, Some(dn)) => format!("all users below {dn}"),
        _ => users.join(", "),
    };
    if !args.dry_run && !args.yes {
        let alias = &args.alias;
        log(&format!(
            "This removes the Q&A profiles and methods of {whom} in {alias}. These users have to register again, with a passcode if they had a factor."
        ));
        confirm::by_name("the domain's alias", alias, "--yes")?;
    }
    let body = json!({
        "domain": args.alias,
        "who": who,
        "unreadable": args.unreadable,
        "dry_run": args.dry_run,
    });
    let mut bar = ProgressBar::new(None);
    one(&args.output, "/api/v1/profiles/unregister", &body, &mut bar).await?;
    conclude(&args.output, bar.total(), if args.dry_run { "would be removed" } else { "removed" })
}

async fn import(args: &ImportProfilesArgs) -> Result<(), CliError> {
    let answers = answers_file::read(&args.file, args.encoding.as_deref())?;
    answers.warnings.iter().for_each(|warning| log(&format!("warning: {warning}")));
    answers.faults.iter().for_each(|fault| log(fault));
    let mut bar = ProgressBar::new(Some(answers.people() as u64));
    bar.leave_out(answers.left_out as u64);
    for people in answers.batches {
        let body = json!({ "people": people, "replace": args.replace, "dry_run": args.dry_run });
        one(&args.output, "/api/v1/profiles/import", &body, &mut bar).await?;
    }
    conclude(&args.output, bar.total(), if args.dry_run { "would be imported" } else { "imported" })
}

/// Starts one task on the node and follows it to its end.
async fn one(output: &OutputArgs, path: &str, body: &Value, bar: &mut ProgressBar) -> Result<(), CliError> {
    let client = LocalClient::of(data_dir(&output.local.dir)?);
    let mut download = client.stream(path, body).await?;
    let mut lines = progress::LineBuffer::default();
    while let Some(piece) = download.piece().await? {
        for progress in lines.take::<TaskProgress>(&piece)? {
            for problem in &progress.problems {
                bar.clear();
                log(&format!(
                    "{}: {}: {}",
                    super::plain(&problem.user),
                    problem.code,
                    super::plain(&problem.why)
                ));
            }
            bar.show(progress);
        }
    }
    bar.end_of_one()
}

/// The count so far.
#[derive(Deserialize)]
struct UserCountProgress {
    users: u64,
    unserved: u64,
    policies: Vec<PolicyUserCounts>,
    #[serde(default)]
    left_out: Vec<UncountedDomain>,
    #[serde(default)]
    people: Vec<UserToRegister>,
    done: bool,
}

/// A user who still has to register or update their profile.
#[derive(Deserialize, Serialize)]
struct UserToRegister {
    user: String,
    policy: String,
    must: String,
}

/// A domain that could not be read.
#[derive(Deserialize, Serialize)]
struct UncountedDomain {
    domain: String,
    code: String,
    why: String,
}

#[derive(Deserialize)]
struct PolicyUserCounts {
    id: String,
    name: String,
    users: u64,
    registered: u64,
    /// A node of the release before does not say.
    can_reset: Option<u64>,
    #[serde(default)]
    must_update: u64,
    #[serde(default)]
    locked: u64,
    /// Groups and OUs of the policy that do not exist in its domains.
    #[serde(default)]
    gone: Vec<String>,
}

pub(super) async fn count_users(UsersArgs { output, names }: &UsersArgs) -> Result<(), CliError> {
    let path = if *names { "/api/v1/users/count?names=true" } else { "/api/v1/users/count" };
    let mut download = LocalClient::of(data_dir(&output.local.dir)?).stream_get(path).await?;
    let mut lines = progress::LineBuffer::default();
    let mut last = None;
    let mut people = Vec::new();
    while let Some(piece) = download.piece().await? {
        for mut counted in lines.take::<UserCountProgress>(&piece)? {
            people.append(&mut counted.people);
            last = Some(counted);
        }
    }
    let Some(counted) = last.filter(|counted: &UserCountProgress| counted.done) else {
        return Err(CliError::not_now("the connection to the node ended early; run the command again"));
    };
    if output.json {
        let policies: Vec<_> = counted
            .policies
            .iter()
            .map(|one| {
                json!({ "id": one.id, "name": one.name, "users": one.users, "registered": one.registered,
                    "can_reset": one.can_reset, "must_update": one.must_update, "locked": one.locked, "gone": one.gone })
            })
            .collect();
        let line = json!({
            "users": counted.users, "unserved": counted.unserved, "policies": policies, "left_out": counted.left_out,
            "people": names.then_some(&people),
        });
        answer(&line.to_string())?;
    } else {
        for UserToRegister { user, must, .. } in &people {
            answer(&format!("{} must {must}", super::plain(user)))?;
        }
        for policy in &counted.policies {
            let name = super::plain(&policy.name);
            let PolicyUserCounts { users, must_update, locked, .. } = policy;
            let registered = policy.can_reset.unwrap_or(policy.registered);
            answer(&format!(
                "{name}: {users} users, {registered} registered, {must_update} must update, {locked} locked"
            ))?;
        }
        let UserCountProgress { users, unserved, .. } = &counted;
        answer(&format!("{users} users in all, {unserved} of them served by no policy"))?;
    }
    for PolicyUserCounts { name, users, gone, .. } in &counted.policies {
        let name = super::plain(name);
        if *users == 0 {
            log(&format!("warning: the policy {name} serves no users"));
        }
        for gone in gone {
            log(&format!(
                "warning: the policy {name} names {}, which does not exist in its domain; correct or remove it",
                super::plain(gone)
            ));
        }
    }
    for UncountedDomain { domain, code, why } in &counted.left_out {
        log(&format!("{}: {}: {}", super::plain(domain), super::plain(code), super::plain(why)));
    }
    match counted.left_out.len() {
        0 => Ok(()),
        left_out => Err(CliError::failed(format!("{left_out} domains could not be counted completely"))),
    }
}

fn conclude(output: &OutputArgs, total: &TaskProgress, what: &str) -> Result<(), CliError> {
    let TaskProgress { seen, changed, unchanged, failed, .. } = total;
    if output.json {
        let line = json!({ "seen": seen, "changed": changed, "unchanged": unchanged, "failed": failed });
        answer(&line.to_string())?;
    } else {
        answer(&format!("{changed} profiles {what}, {unchanged} unchanged, {failed} failed"))?;
    }
    match failed {
        0 => Ok(()),
        _ => Err(CliError::failed(format!("{failed} of {seen} users failed"))),
    }
}
