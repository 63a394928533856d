//! The grammar of the commands for a user's personal data.

use super::{EraseArgs, OutputArgs};
use clap::{Args, Subcommand};

/// A part of `user`.
#[derive(Debug, Subcommand)]
pub enum PersonCommand {
    /// Show everything that the realm holds about a person, without secrets.
    #[command(name = "data")]
    Show(ShowPersonArgs),
    /// Erase a person's methods, name and notes permanently, and list what remains.
    Erase(EraseArgs),
}

/// `user data`.
#[derive(Debug, Clone, Args)]
pub struct ShowPersonArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The user's logon name, or their subject: the 64 digits that end their link on the page Audit.
    pub user: String,
}
