//! The grammar of `password breach`.

use clap::{Args, Subcommand};
use std::path::PathBuf;

/// `password breach`.
#[derive(Debug, Subcommand)]
pub enum BreachesCommand {
    /// Check a published list of breached passwords and build the small file in which nodes look passwords up.
    Build(BuildArgs),
    /// Check whether a file from `password breach build` contains a password, which is read from standard input.
    Find(FindArgs),
    /// List the users whose current password is breached, using NT hashes exported from a domain controller.
    Check(CheckBreachesArgs),
}

/// `password breach build`.
#[derive(Debug, Clone, Args)]
pub struct BuildArgs {
    /// The list: HASH:COUNT on each line, sorted by hash, SHA-1 or NTLM, as Have I Been Pwned publishes it.
    pub list: PathBuf,
    #[command(flatten)]
    pub text: super::EncodingArgs,
    /// The file to write; an existing file is replaced once the new one is complete.
    #[arg(long = "out", alias = "to", value_name = "FILE")]
    pub to: PathBuf,
    /// The list holds passwords instead of hashes, one on each line; counts beside them are ignored.
    #[arg(long)]
    pub words: bool,
    /// Print one line of JSON.
    #[arg(long)]
    pub json: bool,
}

/// `password breach find`.
#[derive(Debug, Clone, Args)]
pub struct FindArgs {
    /// The file that `password breach build` created.
    pub file: PathBuf,
    /// Print one line of JSON.
    #[arg(long)]
    pub json: bool,
}

/// `password breach check`.
#[derive(Debug, Clone, Args)]
pub struct CheckBreachesArgs {
    /// The file that `password breach build` created from a list of NTLM hashes.
    pub file: PathBuf,
    /// The export: NAME:NTHASH or NAME:ID:LMHASH:NTHASH on each line; - is standard input.
    #[arg(long, value_name = "FILE", default_value = "-")]
    pub hashes: PathBuf,
    #[command(flatten)]
    pub text: super::EncodingArgs,
    /// Print the result as JSON.
    #[arg(long)]
    pub json: bool,
}
