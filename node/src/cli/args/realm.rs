//! The grammar of `realm`.

use super::{DrillChoice, OutputArgs, RecoverArgs, TasksCommand};
use clap::{Args, Subcommand};

/// `realm`.
#[derive(Debug, Subcommand)]
pub enum RealmCommand {
    /// Create a new cluster from this stopped node, after a majority is lost for good.
    Recover(RecoverArgs),
    /// Secure the realm after all voters were reverted to VM or disk snapshots: revoke all temporary access codes, recovery
    /// codes and tokens, and rebuild the mirror.
    AcceptRollback(AcceptRollbackArgs),
    /// Watch a failover of your realm, or rehearse a failure on a temporary cluster, and write a report.
    Drill(DrillChoice),
    /// Show the daily tasks and how many users have registered; run a task now.
    #[command(subcommand)]
    Task(TasksCommand),
}

/// `realm accept-rollback`.
#[derive(Debug, Clone, Args)]
pub struct AcceptRollbackArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// Keep the API tokens, also those that were revoked after the snapshots were taken.
    #[arg(long)]
    pub keep_api_tokens: bool,
    /// Do not ask for confirmation.
    #[arg(long)]
    pub yes: bool,
}
