//! The program's help, with the commands grouped by job. clap can only print them as one list.

use super::Cli;
use clap::error::{ContextKind, ContextValue};
use clap::{Command, CommandFactory as _};
use std::ffi::OsString;
use std::fmt::Write as _;

const COMMAND_GROUPS: [(&str, &[&str]); 7] = [
    ("Get started", &["demo", "init", "join", "run"]),
    ("Find a problem", &["status", "doctor"]),
    ("Help users", &["user", "computer"]),
    ("Connect other systems", &["connection", "directory", "mail", "factor"]),
    ("Configure", &["config", "policy", "password", "access"]),
    ("See what happened", &["report", "history"]),
    ("Maintain", &["node", "token", "key", "backup", "upgrade", "realm", "completion"]),
];

/// clap suggests only commands that are spelled alike. For the first word, a command of that very name in a group is the better
/// guess. For a later word it would be another group's action.
pub(super) fn suggest_nested(mut error: clap::Error, words: &[OsString]) -> clap::Error {
    let Some(ContextValue::String(typed)) = error.get(ContextKind::InvalidSubcommand) else { return error };
    let root = Cli::command();
    let groups = root.get_subcommands().filter(|group| group.find_subcommand(typed).is_some());
    let commands: Vec<_> = groups.map(|group| format!("{} {typed}", group.get_name())).collect();
    if !commands.is_empty() && words.get(1).is_some_and(|first| first == typed.as_str()) {
        error.insert(ContextKind::SuggestedSubcommand, ContextValue::Strings(commands));
    }
    error
}

pub(super) fn group_commands(root: Command) -> Command {
    let header = *root.get_styles().get_header();
    let literal = *root.get_styles().get_literal();
    let width = root.get_subcommands().map(|command| command.get_name().len()).max().unwrap_or_default();
    let mut template = "{about-with-newline}\n{usage-heading} {usage}\n".to_owned();
    for (job, names) in COMMAND_GROUPS {
        let _ = writeln!(template, "\n{header}{job}:{header:#}");
        for name in names {
            if let Some(about) = root.find_subcommand(name).and_then(Command::get_about) {
                let _ = writeln!(template, "  {literal}{name:width$}{literal:#}  {about}");
            }
        }
    }
    root.help_template(format!("{template}\n{header}Options:{header:#}\n{{options}}{{after-help}}"))
}
