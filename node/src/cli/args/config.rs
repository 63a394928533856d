//! The options of the commands that plan a change of the configuration.

use super::{ForceArgs, OutputArgs};
use clap::Args;
use std::path::PathBuf;

/// What to do with the plan of a change.
#[derive(Debug, Clone, Copy, Args)]
pub struct PlanArgs {
    /// Only show what would change. The exit code is 2 if something would change.
    #[arg(long)]
    pub dry_run: bool,
    /// Fail and save nothing if the plan has a warning or a failed test.
    #[arg(long)]
    pub fail_on_warning: bool,
    #[command(flatten)]
    pub force: ForceArgs,
}

/// A tree, which node to ask, and the form of the answer.
#[derive(Debug, Clone, Args)]
pub struct TreeArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The folder that `config export --tree` wrote.
    #[arg(required_unless_present = "patch")]
    pub tree: Option<PathBuf>,
    /// Instead of a tree, a JSON file with only what is to change, as PATCH /api/v1/config takes it. It fits any realm.
    #[arg(long, value_name = "FILE", conflicts_with_all = ["tree", "only", "keep"])]
    pub patch: Option<PathBuf>,
    #[command(flatten)]
    pub text: super::EncodingArgs,
    /// Take only this part, such as policies/finance or mail.toml, and match its objects by id or name. The tree may be another
    /// realm's. May be repeated.
    #[arg(long, value_name = "PART")]
    pub only: Vec<String>,
    /// Keep this realm's value of a key in those parts, such as scope or helpdesk.groups. May be repeated.
    #[arg(long, value_name = "KEY", requires = "only")]
    pub keep: Vec<String>,
}

/// `config plan`.
#[derive(Debug, Clone, Args)]
pub struct PlanTreeArgs {
    /// Which tree.
    #[command(flatten)]
    pub source: TreeArgs,
    /// Fail and save nothing if the plan has a warning or a failed test.
    #[arg(long)]
    pub fail_on_warning: bool,
}

/// `config apply`.
#[derive(Debug, Clone, Args)]
pub struct ApplyArgs {
    /// Which tree.
    #[command(flatten)]
    pub tree: PlanTreeArgs,
    /// The reason for the change, in one line, for the history and the audit log.
    #[arg(long)]
    pub comment: Option<String>,
    /// Apply the tree although the configuration was changed since the export, and undo those changes where the tree differs.
    /// Give the current revision.
    #[arg(long, value_name = "REVISION")]
    pub force_revision: Option<u64>,
    #[command(flatten)]
    pub force: ForceArgs,
}

/// `config get`.
#[derive(Debug, Clone, Args)]
pub struct GetConfigArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The setting's path, as `config set` takes it.
    pub key: String,
}

/// `config set`.
#[derive(Debug, Clone, Args)]
pub struct SetConfigArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The setting's path in `config show`, such as policies.Finance.lockout.threshold. Give an item of a list by its name.
    pub key: String,
    /// The new value: JSON, such as 3, true or null, or else a text, such as 20m.
    #[arg(allow_negative_numbers = true)]
    pub value: String,
    /// What to do with the plan.
    #[command(flatten)]
    pub plan: PlanArgs,
    /// The reason for the change, in one line, for the history and the audit log.
    #[arg(long)]
    pub comment: Option<String>,
}

/// `config rollback`.
#[derive(Debug, Clone, Args)]
pub struct RollbackArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The revision to go back to; `config revisions` lists them.
    pub revision: u64,
    /// What to do with the plan.
    #[command(flatten)]
    pub plan: PlanArgs,
    /// The reason for the change, in one line, for the history and the audit log.
    #[arg(long)]
    pub comment: Option<String>,
}
