//! `doctor`: explains error codes and what to do about them. With `--check` it looks for what is wrong.

mod backup;
mod check;
pub(super) mod directory;
mod email;
mod host;
mod report;
mod request;

use super::{CliError, CliExitCode, answer, data_dir, log};
use crate::cli::args::DoctorArgs;
use passquorum_domain::types::error_code::ErrorCode;

pub(super) async fn run(args: &DoctorArgs) -> Result<CliExitCode, CliError> {
    if !args.check {
        return explain(args).map(|()| CliExitCode::Success);
    }
    let report = check::run(&data_dir(&args.local.dir)?).await;
    answer(&if args.json { report.in_json().to_string() } else { report.in_words() })?;
    Ok(report.exit())
}

fn explain(args: &DoctorArgs) -> Result<(), CliError> {
    let Some(wanted) = &args.explain else {
        ErrorCode::ALL.iter().try_for_each(|code| answer(&format!("{code}: {}", code.meaning())))?;
        log(
            "\nWhat to do about a code: passquorum doctor --explain CODE. What is wrong with the realm now: passquorum status; with \
             a domain: passquorum directory check --alias ALIAS",
        );
        return Ok(());
    };
    let found = ErrorCode::ALL.iter().find(|code| code.as_str().eq_ignore_ascii_case(wanted.trim()));
    let code = found.ok_or_else(|| {
        CliError::usage(format!("there is no code {wanted}; `passquorum doctor` lists them all"))
    })?;
    answer(&format!("{code}\n{}\n{}", code.meaning(), code.remedy()))
}
