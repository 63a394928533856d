//! The grammar of `connection`.

use super::{ForceArgs, ObjectArgs, OutputArgs};
use clap::{Args, Subcommand};
use passquorum_domain::directory::DirectoryKind;
use std::path::PathBuf;

/// `connection`.
#[derive(Debug, Subcommand)]
pub enum ConnectionCommand {
    /// List the domain connections.
    List(OutputArgs),
    /// Show the settings of one connection.
    Show(ObjectArgs),
    /// Add a domain connection, or change the one with this alias. Settings that are not given stay. The service
    /// account's password is read from standard input; an empty line keeps it for the same servers and CAs.
    Set(Box<ConnectionArgs>),
}

/// `connection set`. The service account's password is read from standard input, never from the command line.
#[derive(Debug, Clone, Args)]
pub struct ConnectionArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The connection's id; needed only to change the alias [default: that of the connection with this alias, else a new one]
    #[arg(long)]
    pub id: Option<uuid::Uuid>,
    /// The domain's short name, usually its NetBIOS name: CORP in CORP\alice.
    #[arg(long = "domain")]
    pub alias: String,
    /// The kind of directory: active-directory, openldap, 389 or ad-lds [default: no change; for a new connection,
    /// detected from the first server, else active-directory]
    #[arg(long)]
    pub kind: Option<DirectoryKind>,
    /// The directory only gets new passwords, as a connected system: its accounts cannot use the sites. The value false
    /// turns this off [default: no change]
    #[arg(long, value_name = "BOOL", num_args = 0..=1, default_missing_value = "true")]
    pub passwords_only: Option<bool>,
    /// A server: `ldaps://HOST[:PORT]`, or `ldap://HOST[:PORT]` for StartTLS. With Active Directory also `dns://DOMAIN[/SITE]`
    /// for all controllers that DNS lists; `client` for the one that the user's computer uses; `default` for all that DNS lists
    /// for the domain of --base. Can be repeated; the first one is preferred [default: no change]
    #[arg(long = "server")]
    pub servers: Vec<String>,
    /// The search base (base DN) for users, such as DC=corp,DC=example [default: no change]
    #[arg(long)]
    pub base: Option<String>,
    /// A PEM file with the CA certificates that may sign the controllers' certificates [default: no change]
    #[arg(long, value_name = "FILE")]
    pub authorities: Option<PathBuf>,
    /// The service account: DN, UPN or DOMAIN\name [default: no change]
    #[arg(long = "account")]
    pub bind_name: Option<String>,
    /// Replicate changes to user accounts at once to the domain controllers of this AD site; can be repeated; '' for
    /// none [default: no change]
    #[arg(long = "push-site", value_name = "SITE")]
    pub push_sites: Vec<String>,
    /// A group whose members are protected accounts, like those of Domain Admins; can be repeated; '' for none [default: no
    /// change]
    #[arg(long = "protected-group", value_name = "DN")]
    pub protected_groups: Vec<String>,
    /// OpenLDAP and 389: an LDAP filter for the entries that are users; '' for the usual classes [default: no change]
    #[arg(long, value_name = "FILTER")]
    pub user_filter: Option<String>,
    /// OpenLDAP and 389: an LDAP filter for users who count as disabled; '' for none [default: no change]
    #[arg(long, value_name = "FILTER")]
    pub disabled_filter: Option<String>,
    /// The absolute path of a PEM file on each node, with a TLS client certificate and its key; '' for none [default: no change]
    #[arg(long, value_name = "PATH")]
    pub client_certificate: Option<String>,
    /// The user attribute that stores the encrypted profile [default: no change; for a new connection, comment, or
    /// carLicense on OpenLDAP and 389]
    #[arg(long)]
    pub profile_attribute: Option<String>,
    /// The attribute that stored profiles before. Set it until `user migrate-profiles` has moved them all, then set it to ''
    /// [default: no change]
    #[arg(long, value_name = "ATTRIBUTE")]
    pub former_profile_attribute: Option<String>,
    /// Stop reading the former attribute although it still stores profiles: those users have to register again.
    #[arg(long)]
    pub abandon_former_profiles: bool,
    #[command(flatten)]
    pub force: ForceArgs,
}
