//! The grammar of `computer` and `key offline`.

use super::{DiagnoseArgs, ObjectArgs, OutputArgs};
use clap::{Args, Subcommand};
use passquorum_domain::directory::ComputerName;

/// `computer`.
#[derive(Debug, Subcommand)]
pub enum ComputersCommand {
    /// List the enrolled computers: whether offline reset works for each, its client version, when it was last seen,
    /// and its keys.
    List(OutputArgs),
    /// Show one computer.
    Show(ObjectArgs),
    /// Block offline reset for a computer, such as a stolen one, whatever keys it publishes.
    Revoke(ComputerArgs),
    /// Allow offline reset again for a revoked computer.
    Reinstate(ComputerArgs),
    /// Follow the steps of a Secure Password Extension client from its settings to the page, and show for each step what was
    /// found, what is wrong and how to fix it. This changes nothing.
    Diagnose(Box<DiagnoseArgs>),
}

/// `computer revoke` and `computer reinstate`.
#[derive(Debug, Clone, Args)]
pub struct ComputerArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The computer's name.
    #[arg(value_parser = ComputerName::parse)]
    pub name: ComputerName,
}

/// `key offline`.
#[derive(Debug, Subcommand)]
pub enum OfflineCommand {
    /// Show whether offline reset is on, and the realm's keys for it.
    #[command(visible_aliases = ["list", "show"])]
    Status(OutputArgs),
    /// Create a new key. Each computer takes it when it next reaches the domain, and the older keys work until then.
    Rotate(OutputArgs),
    /// Permanently delete an older key.
    Retire(RetireOfflineKeyArgs),
}

/// `key offline retire`.
#[derive(Debug, Clone, Args)]
pub struct RetireOfflineKeyArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The key's fingerprint, as `passquorum key offline status` shows it.
    pub fingerprint: String,
    /// Delete it even if computers still use it. Offline reset fails on them until they next connect to the domain.
    #[arg(long)]
    pub lose_computers: bool,
}
