//! The grammar of the command line.

mod access;
mod backup;
mod breaches;
mod change;
mod checks;
mod config;
mod connected_systems;
mod connection;
mod demo;
mod directory;
mod drill;
mod encoding;
mod factors;
mod help;
mod history;
mod keys;
mod legacy;
mod mail;
mod manual;
mod methods;
mod node;
mod offline;
mod passwords;
mod person;
mod policy;
mod profiles;
mod realm;
mod rejoin;
mod remote;
mod reports;
mod restore;
mod restore_ca;
mod safeguards;
mod sealed_file;
mod spe;
mod spelling;
mod tasks;
mod upgrade;
mod user;
mod webhooks;
mod workflows;

pub use access::{AccessArgs, AccessCommand, AdminRoleName, SiteRole};
pub use backup::{
    BackupArgs, BackupCommand, BackupKeyCommand, BackupScheduleCommand, ImportArgs, KeygenArgs,
    SetScheduleArgs, VerifyArgs,
};
pub use breaches::{BreachesCommand, BuildArgs, CheckBreachesArgs, FindArgs};
pub use change::{Clearable, ForceArgs};
pub use checks::{DoctorArgs, StatusArgs};
pub use config::{ApplyArgs, GetConfigArgs, PlanArgs, PlanTreeArgs, RollbackArgs, SetConfigArgs, TreeArgs};
pub use connected_systems::{CheckSystemArgs, ConnectedSystemCommand, SetSystemArgs, SystemArgs};
pub use connection::{ConnectionArgs, ConnectionCommand};
pub use demo::DemoArgs;
pub use directory::{
    AccountArgs, CheckArgs, DelegateArgs, DelegationFormat, DirectoryCommand, MirrorCommand, PointsCommand,
    PushTarget, RemovePointArgs, SelftestArgs,
};
pub use drill::{DrillArgs, DrillChoice, DrillCommand, DrillName, WatchArgs};
pub use encoding::EncodingArgs;
pub use factors::{FactorsCommand, SetSecretArgs};
pub use history::{EraseArgs, HistoryCommand, MoveHistoryArgs};
pub use keys::{KeysCommand, RetireArgs, RotateCaArgs};
pub use legacy::LegacyArgs;
pub use mail::{MailCommand, RetryMailArgs, SetMailArgs, TestMailArgs};
pub use manual::{CompletionArgs, ManualArgs, Shell};
pub use methods::{FirstPasswordArgs, ListMethodsArgs, MethodsCommand, PasscodeArgs, RemoveMethodsArgs};
pub use node::{
    MoveArgs, NodeArgs, NodeCommand, NodeMarkArgs, PeerAddress, RemoveArgs, ReplaceArgs, SetPeersArgs,
    SetRoleArgs, SetUrlArgs, SetZoneArgs, SwitchArgs, TransferArgs,
};
pub use offline::{ComputerArgs, ComputersCommand, OfflineCommand, RetireOfflineKeyArgs};
pub use passwords::{AgentSettingsArgs, PasswordsCommand, WhatIfArgs};
pub use person::{PersonCommand, ShowPersonArgs};
pub use policy::{ExplainArgs, PolicyArgs, PolicyAuditArgs, PolicyCommand, UsersArgs};
pub use profiles::{ImportProfilesArgs, MigrateArgs, ProfilesCommand, UnregisterArgs, UserSelectionArgs};
pub use realm::{AcceptRollbackArgs, RealmCommand};
pub use rejoin::RejoinArgs;
pub use remote::RemoteArgs;
pub use reports::{ReportArgs, ReportsCommand};
pub use restore::{RecoverArgs, RecoveryCodeArgs, RestoreArgs};
pub use restore_ca::RestoreCaArgs;
pub use safeguards::SafeguardsArgs;
pub use sealed_file::{OpenArgs, SealArgs};
pub use spe::DiagnoseArgs;
pub use tasks::{RunTaskArgs, TaskName, TasksCommand};
pub use upgrade::{FinaliseArgs, UpgradeCommand};
pub use user::{ImportContactsArgs, UnlockArgs, UserCommand};
pub use webhooks::WebhooksCommand;
pub use workflows::{ExportWorkflowsArgs, ImportWorkflowsArgs, WorkflowsCommand};

use crate::config::{HostPort, SiteUrl};
use clap::{Args, CommandFactory as _, FromArgMatches as _, Parser, Subcommand};
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::state::placement::Zone;
use passquorum_domain::state::token::ApiScope;
use passquorum_domain::types::storage_engine::StorageEngine;
use passquorum_domain::types::time::Span;
use secrecy::SecretString;
use std::ffi::OsString;
use std::path::PathBuf;

/// Self-service password management for Active Directory, as a replicated cluster.
#[derive(Debug, Parser)]
#[command(name = "passquorum", version, about, max_term_width = 100, arg_required_else_help = true)]
#[command(
    after_help = "--json prints a result as one line of JSON. Like the options above, it may come before the command.\n\
                        Exit codes: 0 done, 1 failed, 2 not now (try again), 64 the command line is wrong."
)]
pub struct Cli {
    #[command(flatten)]
    pub remote: RemoteArgs,
    /// What to do.
    #[command(subcommand)]
    pub command: CliCommand,
}

impl Cli {
    /// Parses a command line, which begins with the program's name. A request for help is an error too.
    pub fn from_arguments(words: impl IntoIterator<Item = impl Into<OsString>>) -> Result<Self, clap::Error> {
        let words = spelling::normalize(words.into_iter().map(Into::into).collect());
        let matches = help::group_commands(Self::command())
            .try_get_matches_from(&words)
            .map_err(|error| help::suggest_nested(error, &words))?;
        let mut cli = Self::from_arg_matches(&matches)?;
        cli.remote.require_url()?;
        if cli.remote.api_url.is_some() && !remote::uses_api(&matches)? {
            cli.remote.api_url = None;
        }
        Ok(cli)
    }
}

/// The verbs.
#[derive(Debug, Subcommand)]
pub enum CliCommand {
    /// Try everything on this host, with three nodes and an embedded directory.
    Demo(DemoArgs),
    /// Create a new realm (a passquorum cluster) with this host as its first node.
    Init(InitArgs),
    /// Join this host to a realm, with a token from `token create`.
    Join(JoinArgs),
    /// Run the node in the foreground until SIGTERM or SIGINT.
    Run(DataDirArgs),
    /// Show the realm's health: whether resets work, the nodes, problems and fixes.
    #[command(
        after_help = "Exit codes: 0 the status is shown, 1 no node answers. With --check: 0 nothing is wrong, 1 \
                            there is a WARNING, 2 there is an ERROR or the node does not answer, 3 unknown."
    )]
    Status(StatusArgs),
    /// Show and help one user: policy, methods, temporary access code, personal data.
    #[command(subcommand, override_usage = "passquorum user <USER>\n       passquorum user <COMMAND>")]
    #[command(after_help = "To list the users: passquorum report show served-users")]
    User(UserCommand),
    /// Create, list and revoke join tokens and API tokens.
    #[command(subcommand)]
    Token(TokenCommand),
    /// List, promote, replace and remove nodes; move leadership.
    #[command(subcommand)]
    Node(NodeCommand),
    /// Show, rotate and retire the data keys and those for offline reset; replace the CA.
    #[command(subcommand)]
    Key(KeysCommand),
    /// Set up and test the mail servers; show the emails that are waiting.
    #[command(subcommand)]
    Mail(MailCommand),
    /// Show MFA services (RADIUS, SMS, OpenID Connect); enter their secrets.
    #[command(subcommand)]
    Factor(FactorsCommand),
    /// Show a report or the audit log, or save it as a CSV or XLSX file.
    #[command(subcommand)]
    Report(ReportsCommand),
    /// Manage the long-term audit log. For changed settings, see `config revisions`.
    #[command(subcommand)]
    History(HistoryCommand),
    /// Show which release each node runs, and finish a rolling upgrade.
    #[command(subcommand)]
    Upgrade(UpgradeCommand),
    /// Show, change, compare and roll back the configuration; turn safeguards on.
    #[command(subcommand)]
    Config(ConfigCommand),
    /// Show and set up the connections to the users' domains.
    #[command(subcommand)]
    Connection(ConnectionCommand),
    /// Change and check the service account; manage service connection points.
    #[command(subcommand)]
    Directory(DirectoryCommand),
    /// Password rules, breached passwords, and other systems that get new passwords.
    #[command(subcommand)]
    Password(PasswordsCommand),
    /// Troubleshoot the logon screen's link; list and revoke computers for offline reset.
    #[command(subcommand)]
    Computer(ComputersCommand),
    /// Show, add and audit policies; copy their workflows to another realm.
    #[command(subcommand)]
    Policy(PolicyCommand),
    /// Show and set which groups may use the Admin and Helpdesk sites.
    #[command(subcommand)]
    Access(AccessCommand),
    /// Take, schedule, check and restore encrypted backups.
    Backup(BackupArgs),
    /// Recover the realm after a disaster, rehearse a failure, or run a daily task.
    #[command(subcommand)]
    Realm(RealmCommand),
    /// Explain an error code; with --check, look for what is wrong on this host.
    Doctor(DoctorArgs),
    /// Print a tab completion script for your shell.
    Completion(CompletionArgs),
    /// Write a man page for each command.
    #[command(hide = true)]
    Manual(ManualArgs),
    /// Run one script of a custom activity. Only a node starts this.
    #[command(hide = true)]
    RunScript,
}

/// Which node of this host is meant.
#[derive(Debug, Clone, Args)]
pub struct DataDirArgs {
    /// The node's data directory.
    #[arg(long, env = "PASSQUORUM_DIR", default_value = "/var/lib/passquorum")]
    pub dir: PathBuf,
}

/// Which node, and the form of the answer.
#[derive(Debug, Clone, Args)]
pub struct OutputArgs {
    /// Which node.
    #[command(flatten)]
    pub local: DataDirArgs,
    /// Print one line of JSON.
    #[arg(long)]
    pub json: bool,
}

/// `show`, for one object of a list.
#[derive(Debug, Clone, Args)]
pub struct ObjectArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// Its name as `list` prints it, or its id.
    pub name: String,
}

/// What a new node needs to know of itself.
#[derive(Debug, Clone, Args)]
pub struct NewNodeArgs {
    /// The node's data directory, which is created if it does not exist, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The node's name.
    #[arg(long)]
    pub name: String,
    /// The address at which the other nodes reach it.
    #[arg(long, value_name = "HOST:PORT")]
    pub cluster_address: HostPort,
    /// The address at which it listens for browsers, the API and health checks.
    #[arg(long, value_name = "HOST:PORT")]
    pub site_address: HostPort,
    /// The URL at which browsers reach it [default: https://SITE_ADDRESS, with the host of CLUSTER_ADDRESS where that one is
    /// 0.0.0.0]
    #[arg(long, value_name = "URL")]
    pub site_url: Option<SiteUrl>,
    /// The storage engine: journal or sled [default: journal]
    #[arg(long)]
    pub engine: Option<StorageEngine>,
    /// The node's data centre, such as berlin-1.
    #[arg(long)]
    pub zone: Option<Zone>,
}

/// `init`.
#[derive(Debug, Clone, Args)]
pub struct InitArgs {
    /// The node.
    #[command(flatten)]
    pub node: NewNodeArgs,
    /// The certificate (PEM) of your own CA for the realm, such as an intermediate CA of your company. Use it for
    /// nothing else, since every voter can sign with it [default: the realm creates its own]
    #[arg(long, value_name = "FILE", requires = "authority_key")]
    pub authority_cert: Option<PathBuf>,
    /// Its private key: EC P-256, PKCS#8 PEM, mode 0600. The realm stores it encrypted; remove the file afterwards.
    #[arg(long, value_name = "FILE", requires = "authority_cert")]
    pub authority_key: Option<PathBuf>,
}

/// `join`.
#[derive(Debug, Clone, Args)]
pub struct JoinArgs {
    /// The node.
    #[command(flatten)]
    pub node: NewNodeArgs,
    /// Use `-`, which reads the token of `passquorum token create` from standard input: other users can see a command line.
    /// It is required.
    #[arg(long, env = "PASSQUORUM_JOIN_TOKEN", hide_env_values = true)]
    pub token: Option<SecretString>,
    /// The site URL of a voter of the realm; can be repeated, and the next one is tried when one does not answer. Its
    /// certificate is checked against the token before anything is sent.
    #[arg(long, value_name = "URL", required_unless_present = "discover", conflicts_with = "discover")]
    pub server: Vec<SiteUrl>,
    /// Find the realm's nodes in DNS: the SRV records of _passquorum._tcp.DOMAIN.
    #[arg(long, value_name = "DOMAIN")]
    pub discover: Option<String>,
}

/// `token`.
#[derive(Debug, Subcommand)]
pub enum TokenCommand {
    /// Create a join token for one node (`--role`) or an API token (`--api`). It is shown once.
    Create(TokenArgs),
    /// List the join tokens and API tokens: what they allow, who created them, when they expire and were last used.
    List(OutputArgs),
    /// Show one token, without its secret.
    Show(ObjectArgs),
    /// Revoke a join token or an API token. A join token that a node has used stays in the list.
    Revoke(RevokeTokenArgs),
}

/// `token revoke`.
#[derive(Debug, Clone, Args)]
pub struct RevokeTokenArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The token's name or id, as `token list` shows them. The id is the second part of the token too.
    pub id: String,
    /// Also revoke the tokens that this API token made, directly or through others.
    #[arg(long)]
    pub with_descendants: bool,
}

/// `token create`.
#[derive(Debug, Clone, Args)]
pub struct TokenArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// Create a join token for one node of this role: voter (counts towards the quorum), site-learner (serves users,
    /// but has no vote) or dmz-learner (in the DMZ, without a vote or the realm's keys).
    #[arg(long, value_parser = parse_role, required_unless_present = "api", conflicts_with = "api")]
    pub role: Option<NodeRole>,
    /// Create a bearer token for the REST API.
    #[arg(long, requires = "name", requires = "scope")]
    pub api: bool,
    /// The API token's name.
    #[arg(long, requires = "api")]
    pub name: Option<String>,
    /// What the API token allows: read, labels, config, nodes, backup, profiles, workflows, helpdesk, first-password, reports, contacts, unlock. Some of these give full
    /// control: config can add administrators, nodes can admit a node that gets the realm's keys, backup contains those keys,
    /// and profiles can set the answers that reset a password. workflows is for API clients that guide users through self-service, helpdesk for those that helpdesk operators use.
    #[arg(long, value_parser = parse_scope, value_delimiter = ',', requires = "api")]
    pub scope: Vec<ApiScope>,
    /// How long it is valid, such as 30m, 24h or 90d [default: 24h for a node, max_token_days or unlimited for the API]
    #[arg(long)]
    pub life: Option<Span>,
}

/// `config`.
#[derive(Debug, Subcommand)]
pub enum ConfigCommand {
    /// Print the configuration, or a past revision of it, as JSON; its secrets are encrypted.
    Show(ShowArgs),
    /// Print one setting, such as: config get general.session
    Get(GetConfigArgs),
    /// Change one setting, such as: config set general.session 20m
    Set(SetConfigArgs),
    /// Write the configuration to a JSON file, or to a tree: a folder of TOML files for editing and version control.
    Export(ExportArgs),
    /// Replace the configuration with an exported file. A JSON file must be from this realm's current revision; a
    /// portable file can be from any realm.
    Import(ImportArgs),
    /// Show which settings of One Identity Password Manager (Local.storage, Shared.storage) can be migrated.
    Legacy(LegacyArgs),
    /// Preview what `config apply` would change, field by field.
    #[command(after_help = "Exit codes: 0 nothing would change, 2 something would, 1 failed.")]
    Plan(PlanTreeArgs),
    /// Compare a tree with the configuration. Unlike `config plan` it tests nothing, and needs only the scope read.
    #[command(after_help = "Exit codes: 0 they are equal, 2 they differ, 1 failed.")]
    Diff(TreeArgs),
    /// Apply a patch, or a folder from `config export --tree` unless the realm's configuration has changed since the export.
    Apply(ApplyArgs),
    /// List the stored revisions: number, time, author, changes and comment.
    #[command(visible_alias = "list")]
    Revisions(OutputArgs),
    /// Go back to an old revision; this creates a new revision with its contents.
    Rollback(RollbackArgs),
    /// Show which recommended safeguards are on, and turn the others on.
    Safeguards(SafeguardsArgs),
    /// Show the webhooks and syslog servers that get the audit log, such as a SIEM.
    #[command(subcommand)]
    Webhook(WebhooksCommand),
}

/// `config show`.
#[derive(Debug, Clone, Args)]
pub struct ShowArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// A past revision, as `config revisions` lists them [default: the current one]
    pub revision: Option<u64>,
}

/// `config export`.
#[derive(Debug, Clone, Args)]
#[command(group(clap::ArgGroup::new("into").required(true).args(["file", "tree", "portable"])))]
pub struct ExportArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The JSON file to write. Its secrets are encrypted.
    pub file: Option<PathBuf>,
    /// The folder for a tree of TOML files; a tree that is already there is replaced. It contains no secrets.
    #[arg(long, value_name = "TREE")]
    pub tree: Option<PathBuf>,
    /// A file for another realm. It contains the service accounts' passwords and is encrypted with a passphrase or a key.
    #[arg(long, value_name = "FILE")]
    pub portable: Option<PathBuf>,
    /// What encrypts a portable file.
    #[command(flatten)]
    pub seal: SealArgs,
}

fn parse_role(text: &str) -> Result<NodeRole, String> {
    NodeRole::parse(text).ok_or_else(|| "use voter, site-learner or dmz-learner".to_owned())
}

fn parse_scope(text: &str) -> Result<ApiScope, String> {
    let by_name = serde_json::from_value(serde_json::Value::String(text.to_owned()));
    by_name.map_err(|_| "use read, labels, config, nodes, backup, profiles, workflows, helpdesk, first-password or reports".to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_grammar_is_sound() {
        Cli::command().debug_assert();
    }
}
