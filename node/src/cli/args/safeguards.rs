//! The grammar of `safeguards`.

use super::OutputArgs;
use clap::Args;

/// `safeguards`.
#[derive(Debug, Clone, Args)]
pub struct SafeguardsArgs {
    /// Where to ask and how to answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// Show a review, ask, and turn on the safeguards that lack nothing.
    #[arg(long)]
    pub apply: bool,
    /// Turn on only this one; can be repeated.
    #[arg(long, value_name = "NAME", requires = "apply")]
    pub only: Option<Vec<String>>,
    /// An administrator with the full role who must still be able to sign in. One without a second factor gets a passcode.
    #[arg(long, value_name = "USER", requires = "apply")]
    pub administrator: Option<String>,
    /// Show the review and change nothing.
    #[arg(long, requires = "apply")]
    pub dry_run: bool,
    /// Do not ask.
    #[arg(long, requires = "apply")]
    pub yes: bool,
}
