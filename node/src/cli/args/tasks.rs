//! The grammar of `realm task`.

use super::OutputArgs;
use clap::{Args, Subcommand, ValueEnum};
use serde::Serialize;

/// `realm task`.
#[derive(Debug, Subcommand)]
pub enum TasksCommand {
    /// Show when each task ran, for how many users and with what result, and the last count of users.
    #[command(visible_alias = "list")]
    Show(OutputArgs),
    /// Run a task now instead of waiting for its time.
    Run(RunTaskArgs),
    /// List the accounts of leavers whose registered methods are removed only after you confirm.
    Leavers {
        #[command(flatten)]
        output: OutputArgs,
        /// Remove the methods of the accounts on the list with this id. This cannot be undone.
        #[arg(long, value_name = "ID")]
        confirm: Option<String>,
    },
}

/// `realm task run`.
#[derive(Debug, Clone, Args)]
pub struct RunTaskArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// Which task.
    #[arg(value_enum)]
    pub task: TaskName,
    /// The alias of one domain [default: all domains]
    #[arg(long)]
    pub domain: Option<String>,
    /// With statistics: accept that the users of the finding users-lost can no longer reset.
    #[arg(long, conflicts_with = "domain")]
    pub accept_losses: bool,
}

/// A daily task.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum TaskName {
    /// Invite users to register, and remind them.
    Registration,
    /// Remind users whose passwords are about to expire.
    PasswordExpiry,
    /// Count the users.
    Statistics,
    /// Remove the security questions and other methods of users who have left.
    Leavers,
    /// Make users change passwords that are too old for their password policy.
    PasswordAge,
    /// Email the selected reports.
    Reports,
}
