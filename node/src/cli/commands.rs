//! The commands: one file for each verb. This file has what they share, such as exit codes and output.

mod backup;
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
mod mail;
mod manual;
mod node;
mod offline;
mod open_file;
mod ownership;
mod passwords;
mod policy_audit;
mod profiles;
mod recover;
mod reports;
mod restore;
mod run;
mod script;
mod secret_input;
mod spe;
mod status;
mod tasks;
mod token;
mod upgrade;
mod workflows;

#[cfg(any(test, fuzzing))]
pub(crate) use {demo::Mailbox, profiles::fuzzing};

use crate::cli::args::{Cli, Command, Output, PolicyCommand};
use crate::cli::client::ClientError;
use crate::host::data_dir::DataDir;
use crate::server::compose::StartError;
use crate::server::supervise::Failed;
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
pub enum Exit {
    /// 0: done.
    Done,
    /// 1: failed.
    Failed,
    /// 2: not now; the same command may work later.
    NotNow,
    /// 2: `config plan`, or a dry run of `workflows import`, found something that would change.
    Differs,
    /// 1: `status --check` found a warning, or `policy audit --check` a weak way in.
    Warns,
    /// 2: `status --check` found that something does not work.
    Wrong,
    /// 3: either check could not find out.
    NotKnown,
    /// 64 (`EX_USAGE` of sysexits): the command line is wrong.
    Usage,
}

impl Exit {
    #[must_use]
    pub fn code(self) -> u8 {
        match self {
            Self::Done => 0,
            Self::Failed | Self::Warns => 1,
            Self::NotNow | Self::Differs | Self::Wrong => 2,
            Self::NotKnown => 3,
            Self::Usage => 64,
        }
    }
}

/// Why a command failed.
#[derive(Debug)]
pub struct Failure {
    pub exit: Exit,
    /// The text for the operator.
    pub message: String,
}

impl Failure {
    fn usage(message: impl Into<String>) -> Self {
        Self { exit: Exit::Usage, message: message.into() }
    }

    fn failed(message: impl Into<String>) -> Self {
        Self { exit: Exit::Failed, message: message.into() }
    }

    fn not_now(message: impl Into<String>) -> Self {
        Self { exit: Exit::NotNow, message: message.into() }
    }
}

impl<E: std::error::Error> From<E> for Failure
where
    E: 'static,
{
    fn from(error: E) -> Self {
        let seen: &dyn std::error::Error = &error;
        let asked = match seen.downcast_ref::<ClientError>() {
            Some(ClientError::Refused(problem)) => problem.is_temporary(),
            Some(ClientError::NoAnswer) => true,
            _ => false,
        };
        let temporary = asked
            || seen.downcast_ref::<StartError>().is_some_and(StartError::is_temporary)
            || seen.downcast_ref::<Failed>().is_some_and(Failed::is_temporary);
        Self { exit: if temporary { Exit::NotNow } else { Exit::Failed }, message: error.to_string() }
    }
}

/// Runs the command line and returns the exit code. Messages for the operator go to standard error.
#[must_use]
pub fn run(cli: Cli, manual: &'static [ManualPage]) -> Exit {
    match Runtime::new() {
        Ok(runtime) => runtime.block_on(dispatch(cli, manual)),
        Err(error) => {
            log(&format!("passquorum: cannot start a thread on this host: {error}"));
            Exit::Failed
        }
    }
}

async fn dispatch(cli: Cli, manual: &'static [ManualPage]) -> Exit {
    let done = match cli.command {
        Command::Demo(args) => demo::run(args).await,
        Command::Init(args) => init::run(args).await,
        Command::Join(args) => join::run(args).await,
        Command::Run(args) => run::run(&args, manual).await,
        Command::Status(args) => return ended(status::run(&args).await),
        Command::Token(command) => token::run(command).await,
        Command::Node(command) => node::run(command).await,
        Command::Keys(command) => keys::run(command).await,
        Command::Mail(command) => mail::run(command).await,
        Command::Factors(command) => factors::run(command).await,
        Command::Tasks(command) => tasks::run(command).await,
        Command::Reports(command) => reports::run(command).await,
        Command::History(command) => history::run(command).await,
        Command::Upgrade(command) => upgrade::run(command).await,
        Command::Replace(args) => token::replace(&args).await,
        Command::Config(command) => return ended(config::run(command).await),
        Command::Connection(command) => connection::run(command).await,
        Command::Directory(command) => directory::run(command).await,
        Command::Profiles(command) => profiles::run(command).await,
        Command::Methods(command) => profiles::methods::run(command).await,
        Command::Breaches(command) => return ended(breaches::run(&command)),
        Command::Passwords(command) => passwords::run(command).await,
        Command::ConnectedSystem(command) => return ended(connected_systems::run(command).await),
        Command::Computers(command) => offline::computers(command).await,
        Command::Offline(command) => offline::run(command).await,
        Command::Policy(PolicyCommand::Add(args)) => first_steps::add_policy(args).await,
        Command::Policy(PolicyCommand::Audit(args)) => policy_audit::run(&args).await,
        Command::Policy(PolicyCommand::Explain(args)) => explain::run(&args).await,
        Command::Policy(PolicyCommand::Users(args)) => profiles::count_users(&args).await,
        Command::Workflows(command) => return ended(workflows::run(command).await),
        Command::Access(command) => first_steps::access(command).await,
        Command::Backup(args) => backup::run(args).await,
        Command::Restore(args) => restore::run(args).await,
        Command::Recover(args) => recover::run(&args).await,
        Command::Drill(args) => drill::run(args).await,
        Command::Spe(command) => return ended(spe::run(command).await),
        Command::Doctor(args) => return ended(doctor::run(&args).await),
        Command::Completion(args) => manual::completion(&args),
        Command::Manual(args) => manual::pages(&args),
        Command::RunScript => script::run(),
    };
    ended(done.map(|()| Exit::Done))
}

fn ended(done: Result<Exit, Failure>) -> Exit {
    match done {
        Ok(exit) => exit,
        Err(failure) => {
            log(&format!("passquorum: {}", failure.message));
            failure.exit
        }
    }
}

/// Prints a message for the operator on standard error.
fn log(line: &str) {
    // Standard error is closed, so this cannot be reported.
    let _ = writeln!(std::io::stderr(), "{line}");
}

/// Prints the node's warnings about a configuration that it has applied but that may be a mistake.
fn tell_warnings(changed: &Value) {
    let warnings = changed.get("warnings").and_then(Value::as_array).into_iter().flatten();
    for warning in warnings.filter_map(Value::as_str) {
        log(&format!("warning: {}", plain(warning)));
    }
}

/// Prints a line of the result on standard output.
fn answer(line: &str) -> Result<(), Failure> {
    let mut out = std::io::stdout();
    writeln!(out, "{line}").and_then(|()| out.flush()).map_err(Failure::from)
}

/// Prints the node's answer as JSON, or in the lines that `in_words` makes of it.
fn print<T: DeserializeOwned>(
    output: &Output,
    answered: Value,
    in_words: impl FnOnce(T) -> Result<Vec<String>, Failure>,
) -> Result<(), Failure> {
    if output.json {
        return answer(&answered.to_string());
    }
    in_words(serde_json::from_value(answered)?)?.iter().try_for_each(|line| answer(&plain(line)))
}

fn day(at: Timestamp) -> String {
    utc::strftime(at, "%Y-%m-%d").unwrap_or_else(|| "?".to_owned())
}

/// Finds the domain connection with this alias, in upper or lower case.
fn connection_of<'a>(config: &'a RealmConfig, alias: &str) -> Result<&'a DomainConnection, Failure> {
    let found = passquorum_text::named(&config.connections, |connection| &connection.alias, alias);
    found.ok_or_else(|| {
        let known: Vec<_> = config.connections.iter().map(|connection| plain(&connection.alias)).collect();
        let known = if known.is_empty() {
            "the realm has none yet; add one with passquorum connection set".to_owned()
        } else {
            format!("there are: {}", known.join(", "))
        };
        Failure::usage(format!("--alias {alias}: no domain connection has this alias; {known}"))
    })
}

/// The data directory with an absolute path.
fn data_dir(dir: &Path) -> Result<DataDir, Failure> {
    Ok(DataDir::at(&std::path::absolute(dir)?))
}

/// Escapes control characters, so that the text stays on its line and cannot move the terminal's cursor.
fn plain(text: &str) -> String {
    let mut plain = String::with_capacity(text.len());
    for c in text.chars() {
        if c.is_control() { plain.extend(c.escape_default()) } else { plain.push(c) }
    }
    plain
}
