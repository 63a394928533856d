//! The grammar of `rollback`.

use super::DataDirArgs;
use clap::{Args, Subcommand};

/// `rollback`.
#[derive(Debug, Subcommand)]
pub enum RollbackCommand {
    /// Go on from the old state: void all passcodes, recovery codes and tokens, and rebuild the mirror.
    Accept(AcceptRollbackArgs),
}

/// `rollback accept`.
#[derive(Debug, Clone, Args)]
pub struct AcceptRollbackArgs {
    /// Which node to ask.
    #[command(flatten)]
    pub local: DataDirArgs,
    /// Keep the API tokens, also those that were revoked after the disks were copied.
    #[arg(long)]
    pub keep_api_tokens: bool,
    /// Do not ask for the organisation's name.
    #[arg(long)]
    pub yes: bool,
}
