//! The commands: one file for each verb. This file has what they share, such as exit codes and output.

mod backup;
mod backup_warning;
mod breaches;
mod config;
mod confirm;
mod connected_systems;
mod connection;
mod demo;
mod directory;
mod doctor;
mod drill;
mod explain;
mod factors;
mod first_steps;
mod fleet;
mod history;
mod init;
mod input_file;
mod join;
mod keys;
mod losses;
mod mail;
mod manual;
mod node;
mod objects;
mod offline;
mod open_file;
mod output_path;
mod ownership;
mod passwords;
mod person;
mod policy_audit;
mod profiles;
mod recover;
mod rejoin;
mod remote;
mod reports;
mod restore;
mod restore_ca;
mod rollback;
mod run;
mod running_realm;
mod safeguards;
mod script;
mod secret_input;
mod show;
mod spe;
mod status;
mod table;
mod tasks;
mod token;
mod upgrade;
mod user;
mod workflows;

#[cfg(any(test, fuzzing))]
pub(crate) use {demo::Mailbox, profiles::fuzzing};

use crate::cli::args::{
    Cli, CliCommand, ConnectionCommand, OutputArgs, PolicyCommand, ProfilesCommand, WebhooksCommand,
};
use crate::cli::client::{ClientError, RemoteNode};
use crate::host::data_dir::DataDir;
use crate::server::compose::StartError;
use crate::server::supervise::FatalNodeError;
use objects::ObjectKind;
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::types::time::Timestamp;
use passquorum_domain::types::utc;
use passquorum_sites::ManualPage;
use serde::de::DeserializeOwned;
use serde_json::Value;
use std::io::Write;
use std::path::Path;
use tokio::runtime::Runtime;

/// The exit codes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CliExitCode {
    /// 0: done.
    Success,
    /// 1: failed.
    Failed,
    /// 2: not now; the same command may work later.
    Unavailable,
    /// 2: `config plan`, or a dry run of `workflows import`, found something that would change.
    Differs,
    /// 1: `status --check` found a warning, or `policy audit --check` a weak way in.
    Warning,
    /// 2: `status --check` found that something does not work.
    Critical,
    /// 3: either check could not find out.
    Unknown,
    /// 64 (`EX_USAGE` of sysexits): the command line is wrong.
    Usage,
}

impl CliExitCode {
    #[must_use]
    pub fn code(self) -> u8 {
        match self {
            Self::Success => 0,
            Self::Failed | Self::Warning => 1,
            Self::Unavailable | Self::Differs | Self::Critical => 2,
            Self::Unknown => 3,
            Self::Usage => 64,
        }
    }
}

/// Why a command failed.
#[derive(Debug)]
pub struct CliError {
    pub exit: CliExitCode,
    /// The text for the operator.
    pub message: String,
}

impl CliError {
    fn usage(message: impl Into<String>) -> Self {
        Self { exit: CliExitCode::Usage, message: message.into() }
    }

    fn failed(message: impl Into<String>) -> Self {
        Self { exit: CliExitCode::Failed, message: message.into() }
    }

    fn unavailable(message: impl Into<String>) -> Self {
        Self { exit: CliExitCode::Unavailable, message: message.into() }
    }
}

impl<E: std::error::Error> From<E> for CliError
where
    E: 'static,
{
    fn from(error: E) -> Self {
        let dyn_error: &dyn std::error::Error = &error;
        let is_client_retryable = match dyn_error.downcast_ref::<ClientError>() {
            Some(ClientError::Refused(problem)) => problem.is_temporary(),
            Some(ClientError::Timeout { .. }) => true,
            _ => false,
        };
        let temporary = is_client_retryable
            || dyn_error.downcast_ref::<StartError>().is_some_and(StartError::is_temporary)
            || dyn_error.downcast_ref::<FatalNodeError>().is_some_and(FatalNodeError::is_temporary);
        Self {
            exit: if temporary { CliExitCode::Unavailable } else { CliExitCode::Failed },
            message: error.to_string(),
        }
    }
}

/// Runs the command line and returns the exit code. Messages for the operator go to standard error.
#[must_use]
pub fn run(cli: Cli, manual: &'static [ManualPage]) -> CliExitCode {
    if let Err(error) = output_path::check(&cli.command).and_then(|()| remote::select_node(&cli.remote)) {
        return report_exit(Err(error));
    }
    match Runtime::new() {
        Ok(runtime) => runtime.block_on(dispatch(cli, manual)),
        Err(error) => {
            eprint_line(&format!("passquorum: cannot start a thread on this host: {error}"));
            CliExitCode::Failed
        }
    }
}

async fn dispatch(cli: Cli, manual: &'static [ManualPage]) -> CliExitCode {
    let result = match cli.command {
        CliCommand::Demo(args) => demo::run(args).await,
        CliCommand::Init(args) => init::run(args).await,
        CliCommand::Join(args) => join::run(args).await,
        CliCommand::Rejoin(args) => rejoin::run(&args).await,
        CliCommand::Run(args) => run::run(&args, manual).await,
        CliCommand::Status(args) => return report_exit(status::run(&args).await),
        CliCommand::User(args) | CliCommand::Profiles(ProfilesCommand::Show(args)) => user::run(&args).await,
        CliCommand::Token(command) => token::run(command).await,
        CliCommand::Node(command) => node::run(command).await,
        CliCommand::Keys(command) => keys::run(command).await,
        CliCommand::Mail(command) => mail::run(command).await,
        CliCommand::Factors(command) => factors::run(command).await,
        CliCommand::Tasks(command) => tasks::run(command).await,
        CliCommand::Reports(command) => reports::run(command).await,
        CliCommand::History(command) => history::run(command).await,
        CliCommand::Person(command) => person::run(command).await,
        CliCommand::Upgrade(command) => upgrade::run(command).await,
        CliCommand::Replace(args) => token::create_replacement_token(&args).await,
        CliCommand::Config(command) => return report_exit(config::run(command).await),
        CliCommand::Connection(ConnectionCommand::List(output)) => ObjectKind::Connection.list(&output).await,
        CliCommand::Connection(ConnectionCommand::Show(args)) => ObjectKind::Connection.show(&args).await,
        CliCommand::Connection(ConnectionCommand::Set(args)) => connection::run(*args).await,
        CliCommand::Directory(command) => directory::run(command).await,
        CliCommand::Profiles(ProfilesCommand::List(output)) => reports::list_served_users(output).await,
        CliCommand::Profiles(ProfilesCommand::Migrate(args)) => profiles::migrate(&args).await,
        CliCommand::Profiles(ProfilesCommand::Unregister(args)) => profiles::unregister(&args).await,
        CliCommand::Profiles(ProfilesCommand::Import(args)) => profiles::import(&args).await,
        CliCommand::Methods(command) => profiles::methods::run(command).await,
        CliCommand::Breaches(command) => return report_exit(breaches::run(&command)),
        CliCommand::Passwords(command) => passwords::run(command).await,
        CliCommand::ConnectedSystem(command) => return report_exit(connected_systems::run(command).await),
        CliCommand::Webhooks(WebhooksCommand::List(output)) => ObjectKind::Webhook.list(&output).await,
        CliCommand::Webhooks(WebhooksCommand::Show(args)) => ObjectKind::Webhook.show(&args).await,
        CliCommand::Computers(command) => offline::run_computers(command).await,
        CliCommand::Offline(command) => offline::run(command).await,
        CliCommand::Policy(PolicyCommand::List(output)) => ObjectKind::Policy.list(&output).await,
        CliCommand::Policy(PolicyCommand::Show(args)) => ObjectKind::Policy.show(&args).await,
        CliCommand::Policy(PolicyCommand::Add(args)) => first_steps::add_policy(args).await,
        CliCommand::Policy(PolicyCommand::Audit(args)) => policy_audit::run(&args).await,
        CliCommand::Policy(PolicyCommand::Explain(args)) => explain::run(&args).await,
        CliCommand::Policy(PolicyCommand::Users(args)) => profiles::count_users(&args).await,
        CliCommand::Safeguards(args) => safeguards::run(&args).await,
        CliCommand::Workflows(command) => return report_exit(workflows::run(command).await),
        CliCommand::Access(command) => first_steps::run_access(command).await,
        CliCommand::Backup(args) => backup::run(args).await,
        CliCommand::Restore(args) => restore::run(args).await,
        CliCommand::Recover(args) => recover::run(&args).await,
        CliCommand::Rollback(command) => rollback::run(command).await,
        CliCommand::Drill(args) => drill::run(args).await,
        CliCommand::Spe(command) => return report_exit(spe::run(command).await),
        CliCommand::Doctor(args) => return report_exit(doctor::run(&args).await),
        CliCommand::Completion(args) => manual::print_completion(&args),
        CliCommand::Manual(args) => manual::write_man_pages(&args),
        CliCommand::RunScript => script::run(),
    };
    report_exit(result.map(|()| CliExitCode::Success))
}

fn report_exit(result: Result<CliExitCode, CliError>) -> CliExitCode {
    match result {
        Ok(exit) => exit,
        Err(error) => {
            if !error.message.is_empty() {
                eprint_line(&format!("passquorum: {}", error.message));
            }
            error.exit
        }
    }
}

/// Prints a message for the operator on standard error.
fn eprint_line(line: &str) {
    // Standard error is closed, so this cannot be reported.
    let _ = writeln!(std::io::stderr(), "{line}");
}

/// Prints the node's warnings about a configuration that it has applied but that may be a mistake.
fn print_warnings(response: &Value) {
    let warnings = response.get("warnings").and_then(Value::as_array).into_iter().flatten();
    for warning in warnings.filter_map(Value::as_str) {
        eprint_line(&format!("warning: {}", escape_controls(warning)));
    }
}

/// Prints a line of the result on standard output.
fn print_line(line: &str) -> Result<(), CliError> {
    let mut out = std::io::stdout();
    writeln!(out, "{line}").and_then(|()| out.flush()).map_err(|error| match error.kind() {
        // The reader, such as `head`, has seen enough.
        std::io::ErrorKind::BrokenPipe => CliError::failed(""),
        _ => CliError::from(error),
    })
}

/// Prints the node's answer as JSON, or in the lines that `render` makes of it.
fn print_response<T: DeserializeOwned>(
    output: &OutputArgs,
    response: Value,
    render: impl FnOnce(T) -> Result<Vec<String>, CliError>,
) -> Result<(), CliError> {
    if output.json {
        return print_line(&response.to_string());
    }
    render(serde_json::from_value(response)?)?.iter().try_for_each(|line| print_line(&escape_controls(line)))
}

fn format_date(at: Timestamp) -> String {
    utc::strftime(at, "%Y-%m-%d").unwrap_or_else(|| "?".to_owned())
}

/// Finds the domain connection with this alias, in upper or lower case.
fn find_connection<'a>(config: &'a RealmConfig, alias: &str) -> Result<&'a DomainConnection, CliError> {
    let found = passquorum_text::find_by_name(&config.connections, |connection| &connection.alias, alias);
    found.ok_or_else(|| {
        let aliases: Vec<_> =
            config.connections.iter().map(|connection| escape_controls(&connection.alias)).collect();
        let aliases = if aliases.is_empty() {
            "the realm has none yet; add one with passquorum connection set".to_owned()
        } else {
            format!("there are: {}", aliases.join(", "))
        };
        CliError::usage(format!("--alias {alias}: no domain connection has this alias; {aliases}"))
    })
}

/// The data directory with an absolute path.
fn data_dir(dir: &Path) -> Result<DataDir, CliError> {
    Ok(DataDir::new(&std::path::absolute(dir)?))
}

/// `None` with `--api-url`: this host's files say nothing about that node.
fn local_data_dir(dir: &Path) -> Option<DataDir> {
    data_dir(dir).ok().filter(|_| RemoteNode::selected().is_none())
}

/// Escapes control characters, so that the text stays on its line and cannot move the terminal's cursor.
fn escape_controls(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for c in text.chars() {
        if c.is_control() { escaped.extend(c.escape_default()) } else { escaped.push(c) }
    }
    escaped
}
