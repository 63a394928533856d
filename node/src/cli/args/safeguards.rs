//! The grammar of `config safeguards`.

use super::OutputArgs;
use clap::Args;

/// `config safeguards`.
#[derive(Debug, Clone, Args)]
pub struct SafeguardsArgs {
    /// Where to ask and how to answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// Turn on the safeguards whose prerequisites are met, after a review and your confirmation.
    #[arg(long)]
    pub apply: bool,
    /// Turn on only this one; can be repeated.
    #[arg(long, value_name = "NAME", requires = "apply")]
    pub only: Option<Vec<String>>,
    /// An administrator with the full role who must still be able to sign in. One without a second factor gets a
    /// temporary access code.
    #[arg(long, value_name = "USER", requires = "apply")]
    pub administrator: Option<String>,
    /// Show the review and change nothing.
    #[arg(long, requires = "apply")]
    pub dry_run: bool,
    /// Do not ask for confirmation.
    #[arg(long, requires = "apply")]
    pub yes: bool,
}
