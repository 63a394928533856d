//! `completion` and `manual`: the grammar of the command line as scripts for shells and as man pages.

use super::{CliError, print_line};
use crate::cli::args::{Cli, CompletionArgs, ManualArgs, Shell};
use clap::{Command, CommandFactory as _};

const PROGRAM_NAME: &str = "passquorum";

pub(super) fn print_completion(args: &CompletionArgs) -> Result<(), CliError> {
    let shell = match args.shell {
        Shell::Bash => clap_complete::Shell::Bash,
        Shell::Zsh => clap_complete::Shell::Zsh,
        Shell::Fish => clap_complete::Shell::Fish,
    };
    // The library would offer hidden commands too.
    let root = Cli::command();
    let visible = root.get_subcommands().filter(|subcommand| !subcommand.is_hide_set()).cloned();
    let mut grammar = Command::new(PROGRAM_NAME)
        .version(env!("CARGO_PKG_VERSION"))
        .args(root.get_arguments().cloned())
        .subcommands(visible);
    // The library panics if it cannot write, so it gets a buffer.
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut grammar, PROGRAM_NAME, &mut script);
    print_line(String::from_utf8_lossy(&script).trim_end())
}

pub(super) fn write_man_pages(ManualArgs { folder }: &ManualArgs) -> Result<(), CliError> {
    let result =
        std::fs::create_dir_all(folder).and_then(|()| clap_mangen::generate_to(Cli::command(), folder));
    let folder = folder.display();
    result.map_err(|error| {
        CliError::failed(format!("{folder}: {error}; name a folder that you may write to"))
    })?;
    print_line(&format!("the pages are written; begin with: man -l {folder}/{PROGRAM_NAME}.1"))
}
