//! `report`: lists the reports, prints one, or saves it as a file.

use super::{CliError, data_dir, eprint_line, escape_controls, print_line, print_response};
use crate::cli::args::{ReportArgs, ReportsCommand};
use crate::cli::client::LocalClient;
use crate::host::secret_file;

use passquorum_sites::api::types::{ReportResponse, ReportsResponse};
use serde_json::{Value, json};
use std::path::Path;

pub(super) async fn run(command: ReportsCommand) -> Result<(), CliError> {
    match command {
        ReportsCommand::List(output) => {
            let response = LocalClient::new(data_dir(&output.local.dir)?).get("/api/v1/reports").await?;
            print_response(&output, response, |ReportsResponse { reports, actions }| {
                let rows: Vec<_> = reports
                    .into_iter()
                    .map(|report| vec![report.name.name().to_owned(), report.about])
                    .collect();
                Ok([align_columns(&rows), vec![format!("values of --action: {}", actions.join(", "))]]
                    .concat())
            })
        }
        ReportsCommand::Show(args) => run_report(*args).await,
        ReportsCommand::Methods { output, no_recovery_codes } => {
            super::profiles::methods::print_report(&output, no_recovery_codes).await
        }
    }
}

async fn run_report(args: ReportArgs) -> Result<(), CliError> {
    let ReportArgs { output, report, from, to, policy, domain, ou, user, action, words, fresh, file } = args;
    let mut request = json!({
            "report": report, "from": from, "to": to, "policy": policy, "domain": domain, "unit": ou, "name": user, "action": action,
            "words": words, "file": file.as_deref().map(file_format).transpose()?,
    });
    if let Some(request) = request.as_object_mut().filter(|_| fresh) {
        request.insert("fresh".to_owned(), true.into());
    }
    let mut download =
        LocalClient::new(data_dir(&output.local.dir)?).stream_post("/api/v1/reports/run", &request).await?;
    let mut body = Vec::new();
    while let Some(chunk) = download.next_chunk().await? {
        body.extend_from_slice(&chunk);
    }
    if let Some(file) = file {
        secret_file::write(&file, &body)?;
        if let Some(begins) = download.header("passquorum-history-begins") {
            eprint_line(&format!("warning: the history begins at {begins}, so the file has nothing earlier"));
        }
        if download.header("passquorum-names-outdated").is_some() {
            eprint_line("warning: the directory could not be read, so users may be missing or outdated");
        }
        return print_line(&format!("saved {}", file.display()));
    }
    print_response(
        &output,
        serde_json::from_slice(&body)?,
        |ReportResponse { title, columns, rows, warnings, listed_at, .. }| {
            super::profiles::methods::print_age(listed_at);
            warnings
                .iter()
                .for_each(|warning| eprint_line(&format!("warning: {}", escape_controls(warning))));
            let text = |cell: Value| cell.as_str().map_or_else(|| cell.to_string(), escape_controls);
            let rows = rows.into_iter().map(|row| row.into_iter().map(text).collect());
            Ok([vec![title], align_columns(&std::iter::once(columns).chain(rows).collect::<Vec<_>>())]
                .concat())
        },
    )
}

fn file_format(file: &Path) -> Result<&'static str, CliError> {
    let matches_extension =
        |format: &&str| file.extension().is_some_and(|extension| extension.eq_ignore_ascii_case(format));
    let unknown =
        || CliError::usage(format!("--out {}: use a name that ends with .csv or .xlsx", file.display()));
    ["csv", "xlsx"].into_iter().find(matches_extension).ok_or_else(unknown)
}

/// The rows in columns. A very long cell does not widen its column.
pub(super) fn align_columns(rows: &[Vec<String>]) -> Vec<String> {
    const MAX_WIDTH: usize = 56;
    let mut widths = vec![0; rows.first().map_or(0, Vec::len)];
    for row in rows {
        widths
            .iter_mut()
            .zip(row)
            .for_each(|(width, cell)| *width = cell.chars().count().clamp(*width, MAX_WIDTH));
    }
    let line = |row: &Vec<String>| {
        let cells: Vec<_> = row.iter().zip(&widths).map(|(cell, width)| format!("{cell:width$}")).collect();
        cells.join("  ").trim_end().to_owned()
    };
    rows.iter().map(line).collect()
}
