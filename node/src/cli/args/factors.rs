//! The grammar of `factor`.

use super::{ForceArgs, ObjectArgs, OutputArgs};
use clap::{Args, Subcommand};
use std::path::PathBuf;

/// `factor`.
#[derive(Debug, Subcommand)]
pub enum FactorsCommand {
    /// List the RADIUS servers, message providers and identity providers.
    List(OutputArgs),
    /// Show the settings of one server or provider.
    Show(ObjectArgs),
    /// Enter the secret of a RADIUS server, a message provider or an identity provider.
    SetSecret(SetSecretArgs),
    /// List the templates of message providers, or print one for factors.toml.
    Templates {
        /// The template to print.
        name: Option<String>,
    },
}

/// `factor set-secret`.
#[derive(Debug, Clone, Args)]
pub struct SetSecretArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// Whose secret it is: radius:HOST:PORT, provider:NAME or identity:NAME.
    pub service: String,
    /// Add or replace this service with its settings from a file in the form of factors.toml.
    #[arg(long, value_name = "FILE")]
    pub from: Option<PathBuf>,
    #[command(flatten)]
    pub text: super::EncodingArgs,
    /// A file with the secret in its first line; - is standard input.
    #[arg(long, value_name = "FILE", default_value = "-")]
    pub secret_file: PathBuf,
    #[command(flatten)]
    pub force: ForceArgs,
}
