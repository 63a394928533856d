//! `access`: which groups may use the Admin and Helpdesk sites.

use super::{ForceArgs, OutputArgs};
use clap::{Args, Subcommand};

/// `access`.
#[derive(Debug, Subcommand)]
pub enum AccessCommand {
    /// List the groups of administrators and operators, with their roles.
    #[command(visible_alias = "show")]
    List(OutputArgs),
    /// Replace the groups whose members may use a site.
    Set(AccessArgs),
    /// Print a one-time link to the set-up in the browser, for a realm that has no administrators yet.
    Link(OutputArgs),
}

/// `access set`.
#[derive(Debug, Clone, Args)]
pub struct AccessArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// Which site.
    #[arg(long, value_enum)]
    pub site: SiteRole,
    /// The alias of the domain connection [default: the only one]
    #[arg(long = "domain")]
    pub alias: Option<String>,
    /// A group whose members may use the site; can be repeated; '' for none.
    #[arg(long = "group", value_name = "DN", required = true)]
    pub groups: Vec<String>,
    /// What the members may do on the Admin site. Groups with another role are not changed.
    #[arg(long, value_enum, default_value_t)]
    pub role: AdminRoleName,
    /// The name of a policy that the members may edit; can be repeated.
    #[arg(long = "policy", value_name = "NAME", required_if_eq("role", "policy-administrator"))]
    pub policies: Vec<String>,
    #[command(flatten)]
    pub force: ForceArgs,
}

/// A site that not everyone may use.
#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
pub enum SiteRole {
    /// The Admin site.
    Admin,
    /// The Helpdesk site.
    Helpdesk,
}

/// A role on the Admin site.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, clap::ValueEnum)]
pub enum AdminRoleName {
    /// Everything.
    #[default]
    Full,
    /// See the configuration and the cluster.
    ReadOnly,
    /// See the audit log, the history and the cluster.
    Auditor,
    /// Edit only the policies given with --policy.
    PolicyAdministrator,
    /// Request bulk tasks after a breach, which a full administrator approves.
    Responder,
}
