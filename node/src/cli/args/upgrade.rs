//! The grammar of `upgrade`.

use super::OutputArgs;
use clap::{Args, Subcommand};

/// `upgrade`.
#[derive(Debug, Subcommand)]
pub enum UpgradeCommand {
    /// Show which release each node runs and which feature level it supports, and what is missing.
    #[command(visible_alias = "show")]
    Status(OutputArgs),
    /// Raise the realm to the next feature level, once every node supports it. This turns safeguards on, and nodes can
    /// then no longer run the previous release.
    Finalise(FinaliseArgs),
}

#[derive(Debug, Args)]
pub struct FinaliseArgs {
    #[command(flatten)]
    pub output: OutputArgs,
    /// Show what would change, and change nothing.
    #[arg(long)]
    pub dry_run: bool,
    /// Go on although recent visitors would then count as outside the company network.
    #[arg(long)]
    pub accept_outside: bool,
}
