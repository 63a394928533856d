//! The grammar of `password connected-system`.

use super::{Clearable, ForceArgs, ObjectArgs, OutputArgs};
use clap::{Args, Subcommand};
use passquorum_domain::policy::workflow::Identifier;
use passquorum_domain::webhook::WebhookUrl;
use std::path::PathBuf;

/// `password connected-system`.
#[derive(Debug, Subcommand)]
pub enum ConnectedSystemCommand {
    /// Add a directory or a SCIM 2.0 service, or change the one with this name.
    Set(SetSystemArgs),
    /// Remove a system, also from the policies that use it.
    Remove(SystemArgs),
    /// List the systems and the policies that use them.
    List(OutputArgs),
    /// Show the settings of one system.
    Show(ObjectArgs),
    /// Check that a system can be reached, and which account a user has there. Nothing is changed.
    Check(CheckSystemArgs),
}

/// One connected system.
#[derive(Debug, Clone, Args)]
pub struct SystemArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The system's name: lowercase letters, digits and underscores.
    pub name: Identifier,
}

/// `password connected-system set`.
#[derive(Debug, Clone, Args)]
pub struct SetSystemArgs {
    /// Which system.
    #[command(flatten)]
    pub system: SystemArgs,
    /// The display name that users see [default: no change]
    #[arg(long)]
    pub label: Option<String>,
    /// The connection to the directory, from `connection set` [default: no change]
    #[arg(long = "domain", value_name = "ALIAS", conflicts_with_all = ["scim_url", "token_file", "authorities"])]
    pub connection: Option<String>,
    /// The base URL of the SCIM service, without /Users [default: no change]
    #[arg(long, value_name = "URL")]
    #[arg(value_parser = |text: &str| WebhookUrl::try_from(text.to_owned()))]
    pub scim_url: Option<WebhookUrl>,
    /// A file with the service's bearer token in its first line; - is standard input [default: the token that is stored for
    /// this URL, else standard input]
    #[arg(long, value_name = "FILE")]
    pub token_file: Option<PathBuf>,
    /// A PEM file with the CA certificates that may sign the service's certificate; '' for those that the operating system
    /// trusts [default: no change]
    #[arg(long, value_name = "FILE")]
    pub authorities: Option<Clearable<PathBuf>>,
    /// The source attribute for matching a user to their account in this system: account-name, principal-name, mail,
    /// employee-id or employee-number [default: no change; for a new system, account-name]
    #[arg(long, value_name = "ATTRIBUTE")]
    pub user_attribute: Option<String>,
    /// The target attribute, which must have the same value: the choices of --user-attribute for a directory; userName
    /// or externalId for SCIM [default: no change; for a new system, account-name or userName]
    #[arg(long)]
    pub attribute: Option<String>,
    /// A group in this system whose members' passwords are never set: its DN, or for SCIM its display name. Can be
    /// repeated; '' for none [default: no change]
    #[arg(long = "exclude-group", value_name = "GROUP")]
    pub excluded_groups: Vec<String>,
    /// The name of a policy that uses the system. Can be repeated, and replaces the current list; '' for none [default: no
    /// change]
    #[arg(long = "policy", value_name = "POLICY")]
    pub policies: Vec<String>,
    #[command(flatten)]
    pub force: ForceArgs,
}

/// `password connected-system check`.
#[derive(Debug, Clone, Args)]
pub struct CheckSystemArgs {
    /// Which system.
    #[command(flatten)]
    pub system: SystemArgs,
    /// Also show which account would get this user's password.
    #[arg(long, value_name = "NAME")]
    pub user: Option<String>,
}
