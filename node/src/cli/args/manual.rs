//! The grammar of `completion` and `manual`.

use clap::{Args, ValueEnum, ValueHint};
use std::path::PathBuf;

/// `completion`.
#[derive(Debug, Clone, Args)]
#[command(
    after_help = "For the current bash session: source <(passquorum completion bash)\nTo write man pages: passquorum manual FOLDER"
)]
pub struct CompletionArgs {
    /// The shell that reads the script.
    pub shell: Shell,
}

/// A shell with completion.
#[derive(Debug, Clone, Copy, ValueEnum)]
pub enum Shell {
    Bash,
    Zsh,
    Fish,
}

/// `manual`.
#[derive(Debug, Clone, Args)]
pub struct ManualArgs {
    /// The folder for the pages, such as /usr/local/share/man/man1; created if it does not exist.
    #[arg(value_hint = ValueHint::DirPath)]
    pub folder: PathBuf,
}
