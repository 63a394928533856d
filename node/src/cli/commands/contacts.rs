//! `user import-contacts`: reads a file from personnel, and has the node record its contacts.

use super::{CliError, data_dir, eprint_line, escape_controls, print_line};
use crate::cli::args::ImportContactsArgs;
use crate::cli::client::LocalClient;
use passquorum_sites_engine::contact_import::file::{ContactFile, MAX_FILE_MIB};
use passquorum_sites_engine::contact_import::{ImportReport, RowChange, RowProblem};
use serde_json::json;

pub(super) async fn import(
    ImportContactsArgs { output, file, text, dry_run }: &ImportContactsArgs,
) -> Result<(), CliError> {
    let (name, content) = super::input_file::read_table(file, MAX_FILE_MIB as u64)?;
    let ContactFile { rows, problems, notes } = ContactFile::parse(&content, Some(text.encoding))
        .map_err(|reason| CliError::usage(format!("{name}: {}", escape_controls(&reason))))?;
    let client = LocalClient::new(data_dir(&output.local.dir)?);
    let report: ImportReport =
        client.post("/api/v1/contacts/import", &json!({ "rows": rows, "dry_run": dry_run })).await?;
    let report = report.with_problems(problems);
    for note in notes {
        eprint_line(&escape_controls(&note));
    }
    if output.json {
        print_line(&json!(report).to_string())?;
    } else {
        for RowChange { line, user, change } in &report.changes {
            print_line(&format!("line {line}: {}: {change}", escape_controls(user)))?;
        }
        for RowProblem { line, why } in &report.problems {
            eprint_line(&format!("line {line}: {}", escape_controls(why)));
        }
        print_line(&format!(
            "{}: {}",
            if *dry_run { "Nothing was imported" } else { "Imported" },
            report.summary()
        ))?;
    }
    match report.problems.len() {
        0 => Ok(()),
        count => Err(CliError::failed(format!("{name}: rows with a problem: {count}"))),
    }
}
