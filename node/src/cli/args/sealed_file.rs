//! The options that say who can open a sealed file.

use crate::keys::sealed_file::Recipient;
use clap::Args;
use std::path::PathBuf;

/// The recipient of a file. Without an option it is a new passphrase, which is printed once.
#[derive(Debug, Clone, Args)]
pub struct SealArgs {
    /// Encrypt the file with the public key that `backup keygen` printed: pqr1.…
    #[arg(long, conflicts_with = "passphrase_file")]
    pub recipient: Option<Recipient>,
    /// Encrypt it with your own passphrase: the first line of this file; `-` reads it from standard input or asks for it
    /// [default: a new passphrase, which is printed once]
    #[arg(long, value_name = "FILE")]
    pub passphrase_file: Option<PathBuf>,
}

impl SealArgs {
    /// Whether anything was chosen.
    #[must_use]
    pub fn is_set(&self) -> bool {
        self.recipient.is_some() || self.passphrase_file.is_some()
    }
}

/// What opens a file: without an option, a passphrase from standard input, which a terminal asks for.
#[derive(Debug, Clone, Args)]
pub struct OpenArgs {
    /// The key file that `backup key export` or `backup keygen` wrote.
    #[arg(long, value_name = "FILE", conflicts_with = "passphrase_file")]
    pub key: Option<PathBuf>,
    /// The passphrase: the first line of this file; `-` reads it from standard input or asks for it.
    #[arg(long, value_name = "FILE")]
    pub passphrase_file: Option<PathBuf>,
}

impl OpenArgs {
    /// Whether anything was chosen.
    #[must_use]
    pub fn is_set(&self) -> bool {
        self.key.is_some() || self.passphrase_file.is_some()
    }
}
