//! `user data` and `user erase`: show and erase what the realm holds about a person.

use super::{
    CliError, confirm, data_dir, eprint_line, escape_controls, format_date, print_response, print_warnings,
};
use crate::cli::args::{EraseArgs, OutputArgs, PersonCommand};
use crate::cli::client::LocalClient;
use passquorum_sites_engine::personal_data::PersonalDataReport;
use serde_json::{Value, json};

pub(super) async fn run(command: PersonCommand) -> Result<(), CliError> {
    match command {
        PersonCommand::Show(args) => {
            print_report("/api/v1/person/show", &args.output, &args.user, "This is held:").await
        }
        PersonCommand::Erase(args) => erase("/api/v1/person/erase", &args).await,
    }
}

pub(super) async fn erase(path: &str, EraseArgs { output, user, yes }: &EraseArgs) -> Result<(), CliError> {
    if !yes {
        // Once a leaver is erased, nothing shows that the name had an earlier holder.
        if has_account(output, user).await {
            eprint_line(&format!(
                "warning: the account {} exists today. This erases the data of its present owner, not of a leaver who had the name.",
                escape_controls(user)
            ));
        }
        confirm::require_name("the user's name", user, "--yes")?;
    }
    let heading = "The erasure is committed. A stopped node follows when it starts. This remains:";
    print_report(path, output, user, heading).await
}

/// Asks only the directory, since `user data` reads the whole history. A failure must not prevent an erasure.
async fn has_account(output: &OutputArgs, user: &str) -> bool {
    let Ok(dir) = data_dir(&output.local.dir) else { return false };
    LocalClient::new(dir).post::<Value>("/api/v1/methods/list", &json!({ "name": user })).await.is_ok()
}

async fn print_report(path: &str, output: &OutputArgs, user: &str, heading: &str) -> Result<(), CliError> {
    let response: Value =
        LocalClient::new(data_dir(&output.local.dir)?).post(path, &json!({ "name": user })).await?;
    print_warnings(&response);
    print_response(output, response, |report: PersonalDataReport| {
        let status = if report.is_deleted {
            " (no connection shows the account, so it is treated as deleted)"
        } else {
            " (the account may still be in use; erasing does not disable it)"
        };
        let mut lines = vec![format!("Subject {}{status}", report.subject), heading.to_owned()];
        for place in report.places {
            let count = place.count.map(|count| format!(" ({count})")).unwrap_or_default();
            lines.push(format!("- {}{count}. Kept {}.", place.description, place.retention));
            for item in place.items {
                let date = item.at.map(|at| format!("{} UTC  ", format_date(at))).unwrap_or_default();
                lines.push(format!("    {date}{}", item.text));
            }
        }
        Ok(lines)
    })
}
