//! The grammar of `password`.

use super::{BreachesCommand, ConnectedSystemCommand, DataDirArgs, ObjectArgs, OutputArgs};
use clap::{Args, Subcommand};
use std::path::PathBuf;

/// `password`.
#[derive(Debug, Subcommand)]
pub enum PasswordsCommand {
    /// List the password policies in order of precedence.
    List(OutputArgs),
    /// Show the settings of one password policy.
    Show(ObjectArgs),
    /// Show how many members of a group would get which rules if a tree were applied. Nothing is changed.
    WhatIf(WhatIfArgs),
    /// Show whether each domain controller enforces the rules.
    Controllers(OutputArgs),
    /// Print agent.toml for the controllers of a domain.
    AgentSettings(AgentSettingsArgs),
    /// Build and search the file in which nodes look up breached passwords.
    #[command(subcommand)]
    Breach(BreachesCommand),
    /// Set up and check the other systems that get users' new passwords.
    #[command(subcommand)]
    ConnectedSystem(ConnectedSystemCommand),
}

/// `password what-if`.
#[derive(Debug, Clone, Args)]
pub struct WhatIfArgs {
    /// Where to ask and how to answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The folder that `config export --tree` wrote, with your edits.
    pub tree: PathBuf,
    #[command(flatten)]
    pub text: super::EncodingArgs,
    /// The group; nested members count.
    #[arg(long, value_name = "DN")]
    pub group: String,
}

/// `password agent-settings`.
#[derive(Debug, Clone, Args)]
pub struct AgentSettingsArgs {
    /// Which node to ask.
    #[command(flatten)]
    pub local: DataDirArgs,
    /// The alias of the domain connection [default: the only one]
    #[arg(long = "domain")]
    pub alias: Option<String>,
}
