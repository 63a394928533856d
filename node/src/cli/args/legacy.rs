//! The grammar of `config legacy`.

use clap::Args;
use std::path::PathBuf;

/// `config legacy`. It asks no node.
#[derive(Debug, Clone, Args)]
pub struct LegacyArgs {
    /// The files: `Local.storage` and `Shared.storage` of the One Identity Password Manager server, or its XML exports.
    #[arg(required = true, value_name = "FILE")]
    pub files: Vec<PathBuf>,
    #[command(flatten)]
    pub text: super::EncodingArgs,
    /// Print one line of JSON.
    #[arg(long)]
    pub json: bool,
}
