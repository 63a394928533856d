//! The grammar of `config webhook`.

use super::{ObjectArgs, OutputArgs};
use clap::Subcommand;

/// `config webhook`.
#[derive(Debug, Subcommand)]
pub enum WebhooksCommand {
    /// List the webhooks and syslog servers.
    List(OutputArgs),
    /// Show the settings of one webhook.
    Show(ObjectArgs),
}
