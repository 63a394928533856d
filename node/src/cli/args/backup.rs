//! The grammar of sealed files: taking and checking backups, and portable configurations.

use super::{OpenArgs, OutputArgs, RestoreArgs, SealArgs};
use clap::{Args, Subcommand};
use passquorum_domain::types::time::Span;
use std::path::PathBuf;

/// `backup`.
#[derive(Debug, Clone, Args)]
#[command(args_conflicts_with_subcommands = true, subcommand_negates_reqs = true)]
pub struct BackupArgs {
    /// Another action than taking a backup.
    #[command(subcommand)]
    pub command: Option<BackupCommand>,
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The file to write; an existing file is not overwritten.
    #[arg(required = true)]
    pub file: Option<PathBuf>,
    /// Do not record this as the realm's last backup. Use it for a file that you will not keep.
    #[arg(long)]
    pub temporary: bool,
    /// Who can open it.
    #[command(flatten)]
    pub seal: SealArgs,
    #[command(flatten)]
    pub history: BackupHistoryArgs,
}

#[derive(Debug, Clone, Args)]
pub struct BackupHistoryArgs {
    /// Include the history (the long-term audit log). A backup and a new schedule have it by default.
    #[arg(long, conflicts_with = "no_history")]
    history: bool,
    /// Leave out the history, and keep only the latest 10,000 audit records.
    #[arg(long)]
    no_history: bool,
}

impl BackupHistoryArgs {
    #[must_use]
    pub fn choice(&self) -> Option<bool> {
        (self.history || self.no_history).then_some(self.history)
    }
}

/// `backup` and a word.
#[derive(Debug, Clone, Subcommand)]
pub enum BackupCommand {
    /// Show each node's last backup, as `backup schedule show` does.
    #[command(visible_alias = "show")]
    List(OutputArgs),
    /// Check a whole backup file, and show what it contains. Nothing is restored.
    Verify(VerifyArgs),
    /// Create a new cluster from a backup, with this host as its first node.
    Restore(Box<RestoreArgs>),
    /// Take the private key for scheduled backups off this host.
    #[command(subcommand)]
    Key(BackupKeyCommand),
    /// Create a key pair for backups. The file has the private key, which a restore needs. Pass the printed public key
    /// to --recipient.
    Keygen(KeygenArgs),
    /// Schedule automatic backups on each voter and site learner.
    #[command(subcommand)]
    Schedule(BackupScheduleCommand),
}

/// `backup key`.
#[derive(Debug, Clone, Subcommand)]
pub enum BackupKeyCommand {
    /// Write the private key that `init` or `upgrade finalise` created. A restore needs it.
    Export {
        #[command(flatten)]
        output: OutputArgs,
        /// The file to write; `-` prints the key. An existing file is not overwritten.
        file: PathBuf,
    },
    /// Check your copy of the private key, and delete the node's.
    Confirm {
        #[command(flatten)]
        output: OutputArgs,
        /// Your copy; `-` reads it from standard input or asks for it.
        file: PathBuf,
    },
}

/// `backup schedule`.
#[derive(Debug, Clone, Subcommand)]
pub enum BackupScheduleCommand {
    /// Change the schedule, or create one. Settings that you do not name stay. Run this on a voter. After a change every node
    /// takes a backup.
    Set(SetScheduleArgs),
    /// Show the schedule, and each node's last backup and failure.
    Show(OutputArgs),
    /// Let every node take its backup now, and wait for the results.
    Run {
        #[command(flatten)]
        output: OutputArgs,
        /// How long to wait. Unfinished backups continue after the timeout.
        #[arg(long, value_name = "TIME", default_value = "10m")]
        timeout: Span,
    },
    /// Remove the schedule. The files stay.
    Off(OutputArgs),
}

/// `backup schedule set`.
#[derive(Debug, Clone, Args)]
pub struct SetScheduleArgs {
    #[command(flatten)]
    pub output: OutputArgs,
    /// Encrypt the files with the public key that `backup keygen` printed: pqr1.… A new schedule needs it.
    #[arg(long)]
    pub recipient: Option<String>,
    /// The backup folder on each node's host. Each node uses a subfolder, such as node-1; '' for the folder beside each data
    /// directory, such as /var/lib/passquorum-backups [default: no change; at first '']
    #[arg(long)]
    pub folder: Option<String>,
    /// The time between two backups of one node, from 1m to 30d [default: no change; at first 1d]
    #[arg(long, value_name = "TIME")]
    pub every: Option<Span>,
    /// How many files each node keeps [default: no change; at first 7]
    #[arg(long, value_name = "NUMBER")]
    pub keep: Option<u32>,
    #[command(flatten)]
    pub history: BackupHistoryArgs,
    /// A command from node.toml to run after each verified backup, such as one that copies it off the host. The
    /// file is its last argument; '' for none [default: no change]
    #[arg(long, value_name = "NAME")]
    pub command: Option<String>,
    /// Say that the files leave the hosts in another way, so that the dashboard stops asking for a copy.
    #[arg(long, conflicts_with = "no_off_host")]
    pub off_host: bool,
    /// Take back --off-host.
    #[arg(long)]
    pub no_off_host: bool,
    /// Save although this node cannot write to the folder, or does not have the command.
    #[arg(long)]
    pub force: bool,
}

/// `backup verify`.
#[derive(Debug, Clone, Args)]
pub struct VerifyArgs {
    /// The backup.
    pub file: PathBuf,
    /// What opens it.
    #[command(flatten)]
    pub open: OpenArgs,
    /// Also show its log position, and the number of records in each table.
    #[arg(long)]
    pub verbose: bool,
    /// Print one line of JSON.
    #[arg(long)]
    pub json: bool,
}

/// `backup keygen`.
#[derive(Debug, Clone, Args)]
pub struct KeygenArgs {
    /// The file for the private key, readable by its owner only; an existing file is not overwritten.
    pub file: PathBuf,
    /// Print one line of JSON.
    #[arg(long)]
    pub json: bool,
}

/// `config import`.
#[derive(Debug, Clone, Args)]
#[command(group(clap::ArgGroup::new("from").required(true).args(["file", "portable"])))]
pub struct ImportArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// A JSON file of `config export`.
    pub file: Option<PathBuf>,
    #[command(flatten)]
    pub text: super::EncodingArgs,
    /// A file of `config export --portable`.
    #[arg(long, value_name = "FILE")]
    pub portable: Option<PathBuf>,
    /// What opens a portable file.
    #[command(flatten)]
    pub open: OpenArgs,
    /// What to do with the plan.
    #[command(flatten)]
    pub plan: super::PlanArgs,
}
