//! The grammar of `key`.

use super::{OfflineCommand, OutputArgs};
use clap::{Args, Subcommand};
use std::path::PathBuf;

/// `key`.
#[derive(Debug, Subcommand)]
pub enum KeysCommand {
    /// Show the data keys and how many values in the realm's state each of them still encrypts.
    #[command(visible_aliases = ["list", "show"])]
    Status(OutputArgs),
    /// Create a new data key, send it to the nodes that hold keys, and encrypt everything in the realm's state with it.
    Rotate(OutputArgs),
    /// Permanently delete an older data key, once nothing in the realm's state needs it.
    Retire(RetireArgs),
    /// Replace the realm's CA without downtime. The nodes first trust both CAs, and wait for --continue.
    RotateCa(RotateCaArgs),
    /// Show, rotate and retire the realm's keys for offline reset.
    #[command(subcommand)]
    Offline(OfflineCommand),
}

/// `key rotate-ca`.
#[derive(Debug, Clone, Args)]
pub struct RotateCaArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The certificate (PEM) of your own CA, as for init [default: the realm creates one]
    #[arg(long, value_name = "FILE", requires = "authority_key")]
    pub authority_cert: Option<PathBuf>,
    /// Its private key: EC P-256, PKCS#8 PEM, mode 0600. The realm stores it encrypted; remove the file afterwards.
    #[arg(long, value_name = "FILE", requires = "authority_cert")]
    pub authority_key: Option<PathBuf>,
    /// Somebody may have the old CA's key: replace the data key too, and stop trusting what earlier CAs have signed.
    #[arg(long)]
    pub stolen: bool,
    /// Renew every node's certificate, then stop trusting the old CA. First install the new CA on load balancers and
    /// clients.
    #[arg(long = "continue", conflicts_with_all = ["authority_cert", "authority_key", "stolen", "cancel"])]
    pub proceed: bool,
    /// Cancel the replacement and keep the old CA. Not possible after --continue.
    #[arg(long, conflicts_with_all = ["authority_cert", "authority_key", "stolen"])]
    pub cancel: bool,
    /// How long to wait for the nodes. After that the command exits with 2, and can be repeated.
    #[arg(long, value_name = "SECONDS", default_value_t = 180)]
    pub wait: u64,
}

/// `key retire`.
#[derive(Debug, Clone, Args)]
pub struct RetireArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The key's generation, as `passquorum key status` shows it.
    pub generation: u32,
    /// Confirm the loss: profiles in the directory that were not saved since the key was replaced can no longer be read, and
    /// their users have to register again.
    #[arg(long, required = true)]
    pub lose_old_profiles: bool,
}
