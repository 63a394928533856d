//! The grammar of `policy`.

use super::{ObjectArgs, OutputArgs, WorkflowsCommand};
use clap::{Args, Subcommand};
use passquorum_domain::policy::preset::PolicyPreset;

/// `policy`.
#[derive(Debug, Subcommand)]
pub enum PolicyCommand {
    /// List the policies in order of precedence.
    List(OutputArgs),
    /// Show the settings of one policy.
    Show(ObjectArgs),
    /// Add a policy.
    Add(PolicyArgs),
    /// Count the users that each policy serves, and those of them who have registered.
    Users(UsersArgs),
    /// Show each policy's attack paths: the least that an attacker needs to set a user's password.
    Audit(PolicyAuditArgs),
    /// Show workflows, and copy them to another realm in a signed file.
    #[command(subcommand)]
    Workflow(WorkflowsCommand),
}

/// `policy audit`.
#[derive(Debug, Clone, Args)]
pub struct PolicyAuditArgs {
    /// Where to ask and how to answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// Exit with 1 if a policy has a weak way in, or with 3 if it has none but scripts or commands could add one.
    #[arg(long)]
    pub check: bool,
    /// Also print the attacker's steps below each row.
    #[arg(long)]
    pub steps: bool,
}

/// `policy users`.
#[derive(Debug, Clone, Args)]
pub struct UsersArgs {
    /// Where to ask and how to answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// Also list the users who still have to register or to update their security questions.
    #[arg(long)]
    pub names: bool,
}

/// One user.
#[derive(Debug, Clone, Args)]
pub struct ExplainArgs {
    /// Where to ask and how to answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The user: `DOMAIN\name`, a user principal name, an account name or an email address.
    pub user: String,
}

/// `policy add`.
#[derive(Debug, Clone, Args)]
pub struct PolicyArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The policy's name.
    #[arg(long)]
    pub name: String,
    /// The alias of the domain connection [default: the only one]
    #[arg(long = "domain")]
    pub alias: Option<String>,
    /// Apply the policy to the users in and below this OU; can be repeated.
    #[arg(long = "ou", value_name = "DN")]
    pub ous: Vec<String>,
    /// Apply the policy to the members of this group, nested ones too; can be repeated.
    #[arg(long = "group", value_name = "DN")]
    pub groups: Vec<String>,
    /// A group of helpdesk operators for this policy's users only; can be repeated.
    #[arg(long = "helpdesk-group", value_name = "DN")]
    pub helpdesk_groups: Vec<String>,
    /// Start from a preset: standard (passkey, app or recovery code), strict (a passkey or two methods) or classic (questions).
    #[arg(long, value_name = "NAME", default_value_t = PolicyPreset::Standard)]
    pub preset: PolicyPreset,
}
