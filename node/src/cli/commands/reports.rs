//! `reports`: lists the reports, prints one, or saves it as a file.

use super::{CliError, answer, data_dir, log, plain, print};
use crate::cli::args::{ReportArgs, ReportsCommand};
use crate::cli::client::LocalClient;
use crate::host::secret_file;
use serde::Deserialize;
use serde_json::{Value, json};
use std::path::Path;

#[derive(Deserialize)]
struct ReportList {
    reports: Vec<ListedReport>,
    actions: Vec<String>,
}

#[derive(Deserialize)]
struct ListedReport {
    name: String,
    about: String,
}

#[derive(Deserialize)]
struct ReportTable {
    title: String,
    columns: Vec<String>,
    rows: Vec<Vec<Value>>,
    warnings: Vec<String>,
}

pub(super) async fn run(command: ReportsCommand) -> Result<(), CliError> {
    match command {
        ReportsCommand::List(output) => {
            let listed = LocalClient::of(data_dir(&output.local.dir)?).get("/api/v1/reports").await?;
            print(&output, listed, |ReportList { reports, actions }| {
                let rows: Vec<_> =
                    reports.into_iter().map(|report| vec![report.name, report.about]).collect();
                Ok([aligned(&rows), vec![format!("values of --action: {}", actions.join(", "))]].concat())
            })
        }
        ReportsCommand::Show(args) => show(*args).await,
    }
}

async fn show(args: ReportArgs) -> Result<(), CliError> {
    let ReportArgs { output, report, from, to, policy, domain, ou, user, action, file } = args;
    let request = json!({
        "report": report, "from": from, "to": to, "policy": policy, "domain": domain, "unit": ou, "name": user, "action": action,
        "file": file.as_deref().map(format_of).transpose()?,
    });
    let mut download =
        LocalClient::of(data_dir(&output.local.dir)?).stream("/api/v1/reports/run", &request).await?;
    let mut body = Vec::new();
    while let Some(piece) = download.piece().await? {
        body.extend_from_slice(&piece);
    }
    if let Some(file) = file {
        secret_file::write(&file, &body)?;
        if download.has_header("passquorum-names-outdated") {
            log("warning: the directory could not be read, so users may be missing or outdated");
        }
        return answer(&format!("saved {}", file.display()));
    }
    print(&output, serde_json::from_slice(&body)?, |ReportTable { title, columns, rows, warnings }| {
        warnings.iter().for_each(|warning| log(&format!("warning: {}", plain(warning))));
        let text = |cell: Value| cell.as_str().map_or_else(|| cell.to_string(), plain);
        let rows = rows.into_iter().map(|row| row.into_iter().map(text).collect());
        Ok([vec![title], aligned(&std::iter::once(columns).chain(rows).collect::<Vec<_>>())].concat())
    })
}

fn format_of(file: &Path) -> Result<&'static str, CliError> {
    let is_it =
        |format: &&str| file.extension().is_some_and(|extension| extension.eq_ignore_ascii_case(format));
    let unknown =
        || CliError::usage(format!("--file {}: use a name that ends with .csv or .xlsx", file.display()));
    ["csv", "xlsx"].into_iter().find(is_it).ok_or_else(unknown)
}

/// The rows in columns. A very long cell does not widen its column.
fn aligned(rows: &[Vec<String>]) -> Vec<String> {
    const MAX_WIDTH: usize = 48;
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
