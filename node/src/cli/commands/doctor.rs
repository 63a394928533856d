//! `doctor`: explains error codes and what to do about them. With `--check` it looks for what is wrong.

mod backup;
mod check;
pub(super) mod directory;
mod email;
mod host;
mod report;
mod request;

use super::{CliError, CliExitCode, data_dir, eprint_line, print_line};
use crate::cli::args::DoctorArgs;
use passquorum_domain::types::error_code::ErrorCode;

pub(super) async fn run(args: &DoctorArgs) -> Result<CliExitCode, CliError> {
    if !args.check {
        return explain(args).map(|()| CliExitCode::Success);
    }
    let report = check::run(&data_dir(&args.local.dir)?).await;
    print_line(&if args.json { report.to_json().to_string() } else { report.to_text() })?;
    Ok(report.exit_code())
}

fn explain(args: &DoctorArgs) -> Result<(), CliError> {
    let Some(query) = args.code.as_ref().or(args.explain.as_ref()) else {
        ErrorCode::ALL.iter().try_for_each(|code| print_line(&format!("{code}: {}", code.meaning())))?;
        eprint_line(
            "\nWhat to do about a code: passquorum doctor CODE. What is wrong with the realm now: passquorum status; with \
             a domain: passquorum directory check --alias ALIAS",
        );
        return Ok(());
    };
    let found = ErrorCode::ALL.iter().find(|code| code.as_str().eq_ignore_ascii_case(query.trim()));
    let code = found.ok_or_else(|| {
        CliError::usage(format!("there is no code {query}; `passquorum doctor` lists them all, and `passquorum doctor --check` checks this host"))
    })?;
    print_line(&format!("{code}\n{}\n{}", code.meaning(), code.remedy()))
}
