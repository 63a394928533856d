//! The commands: one file for each verb. This file has what they share, such as exit codes and output.

mod backup;
mod backup_warning;
mod breaches;
mod config;
mod confirm;
mod connected_systems;
mod connection;
mod contacts;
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
mod safe_defaults;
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

use crate::cli::args::{Cli, CliCommand, ConnectionCommand, OutputArgs, PolicyCommand, RealmCommand};
use crate::cli::client::{ClientError, RemoteNode};
use crate::host::data_dir::DataDir;
use crate::server::compose::StartError;
use crate::server::supervise::FatalNodeError;
use objects::ObjectKind;
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::policy::ManagementPolicy;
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
    /// 2: `config plan`, or a dry run of `policy workflow import`, found something that would change.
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
        CliCommand::Run(args) => run::run(&args, manual).await,
        CliCommand::Status(args) => return report_exit(status::run(&args).await),
        CliCommand::User(command) => user::run(command).await,
        CliCommand::Token(command) => token::run(command).await,
        CliCommand::Node(command) => node::run(command).await,
        CliCommand::Key(command) => keys::run(command).await,
        CliCommand::Mail(command) => mail::run(command).await,
        CliCommand::Factor(command) => factors::run(command).await,
        CliCommand::Realm(RealmCommand::Task(command)) => tasks::run(command).await,
        CliCommand::Report(command) => reports::run(command).await,
        CliCommand::History(command) => history::run(command).await,
        CliCommand::Upgrade(command) => upgrade::run(command).await,
        CliCommand::Config(command) => return report_exit(config::run(command).await),
        CliCommand::Connection(ConnectionCommand::List(output)) => ObjectKind::Connection.list(&output).await,
        CliCommand::Connection(ConnectionCommand::Show(args)) => ObjectKind::Connection.show(&args).await,
        CliCommand::Connection(ConnectionCommand::Set(args)) => connection::run(*args).await,
        CliCommand::Directory(command) => directory::run(command).await,
        CliCommand::Password(command) => return report_exit(passwords::run(command).await),
        CliCommand::Computer(command) => return report_exit(offline::run_computers(command).await),
        CliCommand::Policy(PolicyCommand::List(output)) => ObjectKind::Policy.list(&output).await,
        CliCommand::Policy(PolicyCommand::Show(args)) => ObjectKind::Policy.show(&args).await,
        CliCommand::Policy(PolicyCommand::Add(args)) => first_steps::add_policy(args).await,
        CliCommand::Policy(PolicyCommand::Audit(args)) => policy_audit::run(&args).await,
        CliCommand::Policy(PolicyCommand::Users(args)) => profiles::count_users(&args).await,
        CliCommand::Policy(PolicyCommand::Workflow(command)) => {
            return report_exit(workflows::run(command).await);
        }
        CliCommand::Access(command) => first_steps::run_access(command).await,
        CliCommand::Backup(args) => backup::run(args).await,
        CliCommand::Realm(RealmCommand::Recover(args)) => recover::run(&args).await,
        CliCommand::Realm(RealmCommand::AcceptRollback(args)) => rollback::run(args).await,
        CliCommand::Realm(RealmCommand::Drill(args)) => drill::run(args).await,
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
    for (field, label) in [("warnings", "warning"), ("failed_tests", "test failed")] {
        let texts = response.get(field).and_then(Value::as_array).into_iter().flatten();
        for text in texts.filter_map(Value::as_str) {
            eprint_line(&format!("{label}: {}", escape_controls(text)));
        }
    }
}

/// The error for an option that was left out, and has no stored value.
fn missing_option(option: &str) -> CliError {
    CliError::usage(format!("{option} is missing, and the realm has no value for it yet"))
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

/// Prints a short result in the form that was asked for.
fn print_result(as_json: bool, result: &Value, text: &str) -> Result<(), CliError> {
    if as_json { print_line(&result.to_string()) } else { print_line(text) }
}

/// Prints a line that the JSON of the result lacks. With `--json` it goes to standard error.
fn print_note(as_json: bool, line: &str) -> Result<(), CliError> {
    if !as_json {
        return print_line(line);
    }
    eprint_line(line);
    Ok(())
}

fn format_date(at: Timestamp) -> String {
    utc::strftime(at, "%Y-%m-%d").unwrap_or_else(|| "?".to_owned())
}

fn find_connection<'a>(
    config: &'a RealmConfig,
    input: Option<&str>,
) -> Result<&'a DomainConnection, CliError> {
    let domains: Vec<_> = config.user_connections().collect();
    let input = match (input, domains.as_slice()) {
        (Some(input), _) => input,
        (None, [only]) => return Ok(*only),
        (None, []) => {
            return Err(CliError::usage(
                "the realm has no domain yet; add one with passquorum connection set",
            ));
        }
        (None, _) => {
            let aliases: Vec<_> = domains.iter().map(|domain| escape_controls(&domain.alias)).collect();
            return Err(CliError::usage(format!("choose a domain with --domain: {}", aliases.join(", "))));
        }
    };
    let id_and_name = |connection: &DomainConnection| [connection.id.to_string(), connection.alias.clone()];
    show::find_for_option(&config.connections, id_and_name, input, "--domain", "connection set")
}

fn find_policy<'a>(config: &'a RealmConfig, input: &str) -> Result<&'a ManagementPolicy, CliError> {
    let id_and_name = |policy: &ManagementPolicy| [policy.id.to_string(), policy.name.clone()];
    show::find_for_option(&config.policies, id_and_name, input, "--policy", "policy add")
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
