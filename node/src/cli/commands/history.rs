//! `history`: the stores that keep audit records beyond the window.

use super::{CliError, confirm, data_dir, eprint_line, format_date, print_response, secret_input};
use crate::cli::args::{HistoryCommand, MoveHistoryArgs, OutputArgs};
use crate::cli::client::LocalClient;
use crate::host::bounded_file;
use passquorum_domain::ports::history_admin::{
    ChainFinding, ChainFindingKind, HistoryStatus, MoveStep, StoreExtent, StoreStatus, StoreVerification,
};
use passquorum_sites::api::types::VerifyHistoryResponse;
use passquorum_text::CertificateFile;
use secrecy::ExposeSecret as _;
use serde::Deserialize as _;
use serde_json::{Value, json};
use std::path::Path;

const HISTORY_PATH: &str = "/api/v1/history";

fn client(output: &OutputArgs) -> Result<LocalClient, CliError> {
    Ok(LocalClient::new(data_dir(&output.local.dir)?))
}

pub(super) async fn run(command: HistoryCommand) -> Result<(), CliError> {
    match command {
        HistoryCommand::Status(output) => {
            print_response(&output, client(&output)?.get(HISTORY_PATH).await?, format_status)
        }
        HistoryCommand::Expire { output, yes, .. } => {
            if !yes {
                eprint_line("This permanently deletes all entries that are older than the retention period.");
                confirm::require_name("the command's name", "expire", "--yes")?;
            }
            let status = client(&output)?.post(&format!("{HISTORY_PATH}/expire"), &json!({})).await?;
            print_response(&output, status, |HistoryStatus { retention_days, .. }| {
                Ok(vec![format!("Each store now deletes entries older than {retention_days} days.")])
            })
        }
        HistoryCommand::Verify(output) => verify(&output).await,
        HistoryCommand::Move(args) => move_history(&args).await,
    }
}

fn format_status(status: HistoryStatus) -> Result<Vec<String>, CliError> {
    let HistoryStatus { retention_days, hold, last_record, copied, embedded, database } = status;
    let days = hold.as_ref().map_or(retention_days, |hold| hold.days);
    let mut lines =
        vec![format!("The history keeps entries for {days} days. The last record is {last_record}.")];
    lines.extend(hold.map(|hold| {
        format!(
            "On {} UTC this drops to {retention_days} days. To delete at once: passquorum history expire --now",
            format_date(hold.until)
        )
    }));
    lines.extend(format_store("embedded store", embedded));
    lines.extend(
        (copied > 0).then(|| format!("  {copied} entries were copied from voters since the node started")),
    );
    match database {
        Some(database) => lines.extend(format_store("PostgreSQL", database)),
        None => lines.push(
            "No PostgreSQL database is used. To begin with one: passquorum history move --to HOST:PORT"
                .to_owned(),
        ),
    }
    Ok(lines)
}

fn format_store(
    kind: &str,
    StoreStatus { location, extent, problem }: StoreStatus,
) -> impl Iterator<Item = String> {
    let extent_line = extent.map(|StoreExtent { entries, users, first, last }| match first.zip(last) {
        Some((first, last)) => format!(
            "  {entries} entries, from record {} of {} UTC to record {} of {} UTC; {users} users",
            first.seq,
            format_date(first.at),
            last.seq,
            format_date(last.at)
        ),
        None => format!("  no entries; {users} users"),
    });
    [format!("{kind}: {location}")]
        .into_iter()
        .chain(extent_line)
        .chain(problem.map(|reason| format!("  ERROR: {reason}")))
}

fn format_finding(&ChainFinding { kind, seq }: &ChainFinding) -> String {
    match kind {
        ChainFindingKind::Started => format!("  the store began with record {seq}"),
        ChainFindingKind::Expired => format!("  the entries before record {seq} have expired"),
        ChainFindingKind::Fork => {
            format!("  the realm was restored or recovered, and went on with record {seq}")
        }
        ChainFindingKind::Gap => format!("  ERROR: entries are missing before record {seq}"),
        ChainFindingKind::Changed => format!("  ERROR: record {seq} was changed or added"),
    }
}

async fn verify(output: &OutputArgs) -> Result<(), CliError> {
    let response: Value = client(output)?.post(&format!("{HISTORY_PATH}/verify"), &json!({})).await?;
    let is_intact =
        VerifyHistoryResponse::deserialize(&response)?.stores.iter().all(|store| store.faults == 0);
    print_response(output, response, |VerifyHistoryResponse { stores }| {
        let lines = stores.iter().flat_map(|StoreVerification { location, entries, faults, findings }| {
            let verdict = match faults {
                0 => "none was changed, added or removed".to_owned(),
                _ => format!("faults: {faults}"),
            };
            [format!("{location}: {entries} entries; {verdict}")]
                .into_iter()
                .chain(findings.iter().map(format_finding))
        });
        Ok(lines.collect())
    })?;
    let faulty = || CliError::failed("the history has faults; docs/history.md says how to rebuild a store");
    is_intact.ok_or_else(faulty)
}

fn read_ca_certificates(file: &Path) -> Result<String, CliError> {
    let usage_error = |reason: String| CliError::usage(format!("--authorities {}: {reason}", file.display()));
    let bytes = bounded_file::read(file).map_err(|error| usage_error(error.to_string()))?;
    Ok(CertificateFile::parse(&bytes).map_err(|error| usage_error(error.to_string()))?.to_pem())
}

async fn move_history(args: &MoveHistoryArgs) -> Result<(), CliError> {
    let client = client(&args.output)?;
    let database = match &args.to {
        Some(address) => {
            let ca_pem =
                args.authorities.as_deref().map(read_ca_certificates).transpose()?.unwrap_or_default();
            let prompt = "The password of the database user, then Enter (it is not shown):";
            let password = secret_input::read_from(&args.password_file, prompt)?;
            json!({
                "address": address, "name": args.database, "user": args.user, "password": password.expose_secret(),
                "authorities": ca_pem, "clear_text": args.clear_text,
            })
        }
        None => Value::Null,
    };
    let request = json!({ "database": database, "abandon": args.abandon });
    let mut copied = 0;
    loop {
        let step: MoveStep = client.post(&format!("{HISTORY_PATH}/move"), &request).await?;
        copied += step.copied;
        if step.done {
            break;
        }
        eprint_line(&format!("{copied} entries are copied so far"));
    }
    print_response(&args.output, json!({ "copied": copied, "done": true }), |_: Value| {
        Ok(vec![
            match &args.to {
                Some(address) => {
                    format!("{copied} entries were copied. The realm uses {address}/{} now.", args.database)
                }
                None => "The realm uses only the embedded stores now.".to_owned(),
            },
            "A database that it used before is left as it is, and gets no more erasures.".to_owned(),
        ])
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_status_opens_with_the_retention_that_applies() {
        let status = json!({
            "retention_days": 30, "hold": { "days": 400, "until": 0 },
            "last_record": 1, "copied": 0, "embedded": { "location": "file" },
        });
        let text = format_status(serde_json::from_value(status).unwrap()).unwrap().join(" ");
        assert!(text.starts_with("The history keeps entries for 400 days."), "{text}");
        assert!(text.contains("On 1970-01-01 UTC this drops to 30 days."), "{text}");
    }
}
