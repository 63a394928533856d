//! The grammar of `node rejoin`.

use super::OutputArgs;
use crate::config::SiteUrl;
use clap::Args;
use secrecy::SecretString;

/// `node rejoin`.
#[derive(Debug, Clone, Args)]
pub struct RejoinArgs {
    /// Which node, and the form of the answer. It must be stopped.
    #[command(flatten)]
    pub output: OutputArgs,
    /// Use `-`, which reads the token of `passquorum token create` or `passquorum node replace` from standard input: other
    /// users can see a command line. It is required.
    #[arg(long, env = "PASSQUORUM_JOIN_TOKEN", hide_env_values = true)]
    pub token: Option<SecretString>,
    /// The site URL of a voter of the realm. Its certificate is checked against the token before anything is sent.
    #[arg(long, value_name = "URL")]
    pub server: SiteUrl,
    /// Go on although the node may still be a member, its keys are unreadable, or the voter is from before a recovery.
    #[arg(long)]
    pub force: bool,
    /// Confirm that a node with unreadable keys was a voter or site learner, and may get the realm's keys.
    #[arg(long, requires = "force")]
    pub not_dmz: bool,
}
