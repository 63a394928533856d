//! Notices a path to write that was probably meant as a command.

use super::{CliError, eprint_line};
use crate::cli::args::{BackupCommand, CliCommand, ConfigCommand};
use std::path::Path;

/// Whoever types one of these after `backup` expects no file with all keys.
const REFUSED_BACKUP_NAMES: [&str; 6] = ["list", "ls", "show", "status", "check", "restore"];
const OTHER_COMMAND_WORDS: [&str; 4] = ["verify", "create", "run", "help"];

/// Other paths get only a warning, since a script may rely on them.
pub(super) fn check(command: &CliCommand) -> Result<(), CliError> {
    let Some(word) = find_path(command).and_then(Path::to_str) else { return Ok(()) };
    let is_backup = matches!(command, CliCommand::Backup(args) if args.command.is_none());
    if is_backup && REFUSED_BACKUP_NAMES.contains(&word) {
        return Err(CliError::usage(format!(
            "{word} is not a command here; passquorum backup list shows the last backups. For a file of that name, write ./{word}"
        )));
    }
    if REFUSED_BACKUP_NAMES.contains(&word) || OTHER_COMMAND_WORDS.contains(&word) {
        eprint_line(&format!(
            "warning: {word} is taken as a path, not as a command; if you mean that, write ./{word}"
        ));
    }
    Ok(())
}

fn find_path(command: &CliCommand) -> Option<&Path> {
    match command {
        CliCommand::Backup(args) => match &args.command {
            Some(BackupCommand::Keygen(args)) => Some(args.file.as_path()),
            _ => args.file.as_deref(),
        },
        CliCommand::Config(ConfigCommand::Export(args)) => args.file.as_deref(),
        CliCommand::Manual(args) => Some(args.folder.as_path()),
        _ => None,
    }
}
