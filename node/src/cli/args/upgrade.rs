//! The grammar of `upgrade`.

use super::OutputArgs;
use clap::Subcommand;

/// `upgrade`.
#[derive(Debug, Subcommand)]
pub enum UpgradeCommand {
    /// Show which release each node runs and which feature level it supports, and what is missing.
    #[command(visible_alias = "show")]
    Status(OutputArgs),
    /// Raise the realm to the next feature level, once every node supports it. Nodes can then no longer run the
    /// previous release.
    Finalise(OutputArgs),
}
