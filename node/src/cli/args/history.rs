//! The grammar of `history`.

use super::{Clearable, OutputArgs};
use crate::config::HostPort;
use clap::{Args, Subcommand};
use std::path::PathBuf;

/// `history`.
#[derive(Debug, Subcommand)]
pub enum HistoryCommand {
    /// Show what this node's embedded store and the realm's database hold.
    #[command(visible_alias = "show")]
    Status(OutputArgs),
    /// Apply a shortened retention period now instead of after seven days.
    Expire {
        /// Which node to ask, and the form of the answer.
        #[command(flatten)]
        output: OutputArgs,
        /// Delete the older entries at once, permanently.
        #[arg(long, required = true)]
        now: bool,
        /// Do not ask for confirmation.
        #[arg(long)]
        yes: bool,
    },
    /// Check that no entry was changed, added or removed. Exits with 1 if one was.
    Verify(OutputArgs),
    /// Copy the history to a PostgreSQL database and use that from then on. Run it again to resume.
    Move(MoveHistoryArgs),
}

/// `user erase-history` and `user erase`.
#[derive(Debug, Clone, Args)]
pub struct EraseArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The user's logon name, or their subject: the 64 digits that end their link on the page Audit.
    pub user: String,
    /// Do not ask for confirmation.
    #[arg(long)]
    pub yes: bool,
}

/// `history move`.
#[derive(Debug, Clone, Args)]
pub struct MoveHistoryArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The PostgreSQL server.
    #[arg(long, value_name = "HOST:PORT", required_unless_present = "embedded")]
    pub to: Option<HostPort>,
    /// Stop using PostgreSQL, and keep the history only on the nodes.
    #[arg(long, conflicts_with = "to")]
    pub embedded: bool,
    /// The database. It must exist [default: the present one, else passquorum]
    #[arg(long, value_name = "NAME")]
    pub database: Option<String>,
    /// The database user, who must be allowed to create tables [default: the present one, else passquorum]
    #[arg(long, value_name = "NAME")]
    pub user: Option<String>,
    /// A file with the user's password in its first line; - is standard input.
    #[arg(long, value_name = "FILE", default_value = "-")]
    pub password_file: PathBuf,
    /// The CA certificates that may sign the server's certificate; '' for those of each node's host [default: no change]
    #[arg(long, value_name = "FILE")]
    pub authorities: Option<Clearable<PathBuf>>,
    /// Connect without TLS. Only a loopback address allows it. The same server keeps this until you give --authorities.
    #[arg(long, conflicts_with = "authorities")]
    pub clear_text: bool,
    /// Continue without the entries that only the current database has, for example because it is lost.
    #[arg(long)]
    pub abandon: bool,
}
