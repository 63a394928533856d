//! The grammar of `keys`.

use super::OutputArgs;
use clap::{Args, Subcommand};

/// `keys`.
#[derive(Debug, Subcommand)]
pub enum KeysCommand {
    /// Show the data keys and how many values in the realm's state each of them still encrypts.
    Status(OutputArgs),
    /// Create a new data key, send it to the nodes that hold keys, and encrypt everything in the realm's state with it.
    Rotate(OutputArgs),
    /// Permanently delete an older data key, once nothing in the realm's state needs it.
    Retire(RetireArgs),
}

/// `keys retire`.
#[derive(Debug, Clone, Args)]
pub struct RetireArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The key's generation, as `passquorum keys status` shows it.
    pub generation: u32,
    /// Confirm the loss: profiles in the directory that were not saved since the key was replaced can no longer be read, and
    /// their users have to register again.
    #[arg(long, required = true)]
    pub lose_old_profiles: bool,
}
