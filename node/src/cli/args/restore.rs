//! The grammar of the commands that begin a new epoch: `backup restore` and `realm recover`.

use super::{NewNodeArgs, OpenArgs, OutputArgs, RestoreCaArgs};
use clap::{ArgGroup, Args};
use std::path::PathBuf;

/// `backup restore`.
#[derive(Debug, Clone, Args)]
#[command(group(ArgGroup::new("purpose").required(true).args(["test", "replace"])))]
#[command(mut_arg("keep_recovery_codes", |arg| arg.conflicts_with("stolen")))]
pub struct RestoreArgs {
    /// The backup.
    pub file: PathBuf,
    /// Restore an isolated test copy, which can run alongside production. It sends nothing, writes to no directory and
    /// admits no node.
    #[arg(long)]
    pub test: bool,
    /// Replace the old realm: leave a mark in the directory that stops its nodes.
    #[arg(long)]
    pub replace: bool,
    /// Keep the backup's API tokens valid, even those that were revoked after the backup. Without this option all are revoked.
    #[arg(long)]
    pub keep_api_tokens: bool,
    /// Users' recovery codes.
    #[command(flatten)]
    pub codes: RecoveryCodeArgs,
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
    /// Users' recovery codes.
    #[command(flatten)]
    pub codes: RecoveryCodeArgs,
}

/// Without an option, users keep their codes unless they are staff or their password was set after the last entry.
#[derive(Debug, Clone, Copy, Args)]
pub struct RecoveryCodeArgs {
    /// Void the recovery codes of all users. Otherwise only staff lose theirs, and users whose password was set after the last entry.
    #[arg(long)]
    pub void_recovery_codes: bool,
    /// Below feature level 12, where all recovery codes are voided, keep them instead, even those that were used after the last entry.
    #[arg(long, conflicts_with = "void_recovery_codes")]
    pub keep_recovery_codes: bool,
}
