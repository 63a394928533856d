//! `breaches`: builds and searches the file in which nodes look up breached passwords.

use super::{CliError, CliExitCode, answer, log, plain, secret_input};
use crate::breaches::{BreachFile, ListFormat, build, check_export};
use crate::cli::args::{BreachesCommand, BuildArgs, CheckBreachesArgs, FindArgs};
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::ports::BreachList as _;
use secrecy::ExposeSecret as _;
use std::fs::File;
use std::io::{BufReader, IsTerminal as _, Write as _, stderr, stdin};

const MIB: u64 = 1024 * 1024;

pub(super) fn run(command: &BreachesCommand) -> Result<CliExitCode, CliError> {
    match command {
        BreachesCommand::Build(args) => make(args),
        BreachesCommand::Find(args) => find(args),
        BreachesCommand::Check(args) => check(args),
    }
}

fn make(args: &BuildArgs) -> Result<CliExitCode, CliError> {
    let to = std::path::absolute(&args.to)?;
    let form = if args.words { ListFormat::Words } else { ListFormat::Hashes };
    let is_seen = stderr().is_terminal();
    // Standard error is closed, so this cannot be reported.
    let mut show = |read: u64, of: u64| {
        if is_seen {
            let _ = write!(stderr(), "\r\x1b[K{} of {} MiB", read / MIB, of / MIB);
        }
    };
    let built = build(&args.list, form, &to, &mut show);
    if is_seen {
        let _ = write!(stderr(), "\r\x1b[K");
    }
    let built = built?;
    built.reading.into_iter().for_each(log);
    if built.unread > 0 {
        log(&format!("{} lines are not passwords and were skipped", built.unread));
    }
    if built.is_odd {
        log(
            "the list lacks the most common passwords, such as 123456. Check that it holds passwords, or their \
             plain SHA-1 or NTLM hashes",
        );
    }
    answer(&format!(
        "{} passwords in {} ({} bytes). Copy it to every node that is not in the DMZ, and name it in their node.toml:\n\
         [site]\nbreached_passwords = {}",
        built.passwords,
        to.display(),
        built.bytes,
        toml::Value::String(to.display().to_string()),
    ))?;
    Ok(CliExitCode::Success)
}

fn find(args: &FindArgs) -> Result<CliExitCode, CliError> {
    let typed = secret_input::line("The password, then Enter (it is not shown):")?;
    let password = Password::parse(typed.expose_secret().to_owned())?;
    let is_known = BreachFile(args.file.clone()).holds(&password)?;
    answer(if is_known { "The password is on the list." } else { "The password is not on the list." })?;
    Ok(CliExitCode::Success)
}

fn check(CheckBreachesArgs { file, hashes, json }: &CheckBreachesArgs) -> Result<CliExitCode, CliError> {
    let list = BreachFile(file.clone());
    let findings = if hashes.as_os_str() == "-" {
        check_export(&list, stdin().lock())?
    } else {
        let export = File::open(hashes)
            .map_err(|error| CliError::usage(format!("--hashes {}: {error}", hashes.display())))?;
        check_export(&list, BufReader::new(export))?
    };
    if *json {
        answer(&serde_json::to_string(&findings)?)?;
    } else {
        findings.breached.iter().try_for_each(|account| answer(&plain(account)))?;
        log(&format!(
            "{} of {} users have a password that is on the list",
            findings.breached.len(),
            findings.checked
        ));
    }
    Ok(CliExitCode::Success)
}
