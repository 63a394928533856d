//! The grammar of `policy workflow`.

use super::{ObjectArgs, OutputArgs};
use clap::{Args, Subcommand};
use passquorum_domain::ports::CaFingerprint;
use std::path::PathBuf;

/// `policy workflow`.
#[derive(Debug, Subcommand)]
pub enum WorkflowsCommand {
    /// List the workflows of all policies.
    List(OutputArgs),
    /// Show the settings of one workflow, named as POLICY/WORKFLOW.
    Show(ObjectArgs),
    /// Write workflows of a policy, with their custom activities and texts, to a file that this realm signs.
    Export(ExportWorkflowsArgs),
    /// Import a file from `policy workflow export` into a policy, after checking its signature.
    #[command(after_help = "Exit codes of --dry-run: 0 nothing would change, 2 something would, 1 failed.")]
    Import(ImportWorkflowsArgs),
}

/// `policy workflow export`.
#[derive(Debug, Clone, Args)]
pub struct ExportWorkflowsArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The name of the policy.
    #[arg(long, value_name = "NAME")]
    pub policy: String,
    /// The name or id of a workflow; can be repeated [default: all workflows]
    #[arg(long = "workflow", value_name = "NAME")]
    pub workflows: Vec<String>,
    /// The file to write. It contains no secrets.
    #[arg(long, value_name = "FILE")]
    pub out: PathBuf,
}

/// `policy workflow import`.
#[derive(Debug, Clone, Args)]
pub struct ImportWorkflowsArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The file that `policy workflow export` wrote.
    pub file: PathBuf,
    #[command(flatten)]
    pub text: super::EncodingArgs,
    /// The policy to import into. Workflows that it already has are replaced.
    #[arg(long, value_name = "NAME")]
    pub policy: String,
    /// The fingerprint of the realm that signed the file, if it is another one; `passquorum status` shows it there. It
    /// is not stored.
    #[arg(long, value_name = "FINGERPRINT")]
    pub trust: Option<CaFingerprint>,
    /// Only say what would change.
    #[arg(long)]
    pub dry_run: bool,
    /// Fail and save nothing if the plan has a warning.
    #[arg(long)]
    pub fail_on_warning: bool,
}
