//! The grammar of the commands that begin a new epoch: `backup restore` and `realm recover`.

use super::{NewNodeArgs, OpenArgs, OutputArgs, RestoreCaArgs};
use clap::Args;
use std::path::PathBuf;

/// `backup restore`.
#[derive(Debug, Clone, Args)]
pub struct RestoreArgs {
    /// The backup.
    pub file: PathBuf,
    /// Restore an isolated test copy, which can run alongside production. It sends nothing, writes to no directory and
    /// admits no node.
    #[arg(long)]
    pub test: bool,
    /// Replace the old realm: leave a mark in the directory that stops its nodes.
    #[arg(long, conflicts_with = "test")]
    pub replace: bool,
    /// Keep the backup's API tokens valid, even those that were revoked after the backup. Without this option all are revoked.
    #[arg(long)]
    pub keep_api_tokens: bool,
    /// Its CA.
    #[command(flatten)]
    pub ca: RestoreCaArgs,
    /// Do not ask for confirmation at a terminal.
    #[arg(long)]
    pub yes: bool,
    /// What opens it.
    #[command(flatten)]
    pub open: OpenArgs,
    /// The node.
    #[command(flatten)]
    pub node: NewNodeArgs,
}

/// `realm recover`.
#[derive(Debug, Clone, Args)]
pub struct RecoverArgs {
    /// Which node, and the form of the answer. It must be stopped.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The data directory of another surviving node, or a copy of it, to check that it has no newer data; can be repeated.
    #[arg(long, value_name = "DIR")]
    pub compare: Vec<PathBuf>,
    /// Do not ask for confirmation. Data that only the lost nodes had is lost, and other surviving nodes are shut out until they rejoin.
    #[arg(long)]
    pub yes_i_accept_data_loss: bool,
    /// Keep users' recovery codes valid, even those that were used or replaced after this node's last entry.
    #[arg(long)]
    pub keep_recovery_codes: bool,
}
