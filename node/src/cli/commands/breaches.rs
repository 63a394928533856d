//! `password breach`: builds and searches the file in which nodes look up breached passwords.

use super::{CliError, CliExitCode, eprint_line, escape_controls, print_line, print_result, secret_input};
use crate::breaches::{BreachFile, ExportError, ListFormat, build, check_export};
use crate::cli::args::{BreachesCommand, BuildArgs, CheckBreachesArgs, FindArgs};
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::ports::BreachList as _;
use secrecy::ExposeSecret as _;
use serde_json::json;
use std::fs::File;
use std::io::{BufReader, IsTerminal as _, Write as _, stderr, stdin};

const MIB: u64 = 1024 * 1024;

pub(super) fn run(command: &BreachesCommand) -> Result<CliExitCode, CliError> {
    match command {
        BreachesCommand::Build(args) => build_list(args),
        BreachesCommand::Find(args) => find_password(args),
        BreachesCommand::Check(args) => check_hashes(args),
    }
}

fn build_list(args: &BuildArgs) -> Result<CliExitCode, CliError> {
    let output = std::path::absolute(&args.to)?;
    let format = if args.words { ListFormat::Words } else { ListFormat::Hashes };
    let show_progress = stderr().is_terminal();
    // Standard error is closed, so this cannot be reported.
    let mut on_progress = |read: u64, total: u64| {
        if show_progress {
            let _ = write!(stderr(), "\r\x1b[K{} of {} MiB", read / MIB, total / MIB);
        }
    };
    let summary = build(&args.list, args.text.encoding, format, &output, &mut on_progress);
    if show_progress {
        let _ = write!(stderr(), "\r\x1b[K");
    }
    let summary = summary?;
    summary.notes.iter().map(String::as_str).for_each(eprint_line);
    if summary.skipped_lines > 0 {
        eprint_line(&format!("{} lines are not passwords and were skipped", summary.skipped_lines));
    }
    if summary.lacks_common_passwords {
        eprint_line(
            "the list lacks the most common passwords, such as 123456. Check that it holds passwords, or their \
             plain SHA-1 or NTLM hashes",
        );
    }
    let result =
        json!({ "passwords": summary.passwords, "path": output.to_string_lossy(), "bytes": summary.bytes });
    print_result(
        args.json,
        &result,
        &format!(
            "{} passwords in {} ({} bytes). Copy it to every node that is not in the DMZ, and name it in their node.toml:\n\
         [site]\nbreached_passwords = {}",
            summary.passwords,
            output.display(),
            summary.bytes,
            toml::Value::String(output.display().to_string()),
        ),
    )?;
    Ok(CliExitCode::Success)
}

fn find_password(args: &FindArgs) -> Result<CliExitCode, CliError> {
    let input = secret_input::read_line("The password, then Enter (it is not shown):")?;
    let password = Password::parse(input.expose_secret().to_owned())?;
    let is_breached = BreachFile(args.file.clone()).contains(&password)?;
    let text = if is_breached { "The password is on the list." } else { "The password is not on the list." };
    print_result(args.json, &json!({ "breached": is_breached }), text)?;
    Ok(CliExitCode::Success)
}

fn check_hashes(
    CheckBreachesArgs { file, hashes, text, json }: &CheckBreachesArgs,
) -> Result<CliExitCode, CliError> {
    let list = BreachFile(file.clone());
    let (name, result) = if hashes.as_os_str() == "-" {
        ("standard input".to_owned(), check_export(&list, stdin().lock(), text.encoding))
    } else {
        let export = File::open(hashes)
            .map_err(|error| CliError::usage(format!("--hashes {}: {error}", hashes.display())))?;
        (hashes.display().to_string(), check_export(&list, BufReader::new(export), text.encoding))
    };
    let findings = result.map_err(|error| match error {
        ExportError::NotText(_) => CliError::failed(format!("{name}: {error}")),
        other => other.into(),
    })?;
    if *json {
        print_line(&serde_json::to_string(&findings)?)?;
    } else {
        findings.breached.iter().try_for_each(|account| print_line(&escape_controls(account)))?;
        eprint_line(&format!(
            "{} of {} users have a password that is on the list",
            findings.breached.len(),
            findings.checked
        ));
    }
    Ok(CliExitCode::Success)
}
