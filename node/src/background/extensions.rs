//! Runs administrators' scripts and commands outside the node. Each one is a separate process with a clean
//! environment, a deadline and an output limit.
//!
//! No script runs in the node's process, so a script that crashes the engine cannot stop the node. No command runs
//! unless `node.toml` names its absolute path. When all places are taken, a request is refused at once. A node that
//! stops cleanly lets running commands finish.

mod process;
pub(crate) mod sandbox;

use crate::config::AllowedCommand;
use passquorum_async_methods::async_methods;
use passquorum_domain::policy::workflow::Identifier;
use passquorum_domain::ports::{
    ExtensionError, ExtensionOutcome, ExtensionRunner, ScriptInput, ScriptLog, ScriptOutput,
};
use process::{ProcessError, ProcessLimits};
use sandbox::SandboxInput;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::Duration;
use tokio::process::Command;
use tokio::sync::{Semaphore, SemaphorePermit};
use zeroize::Zeroizing;

/// The limits of a script. The number of its operations is limited too, so the deadline only matters if the engine
/// hangs. Half of the output is for what the script prints.
const SCRIPT_LIMITS: ProcessLimits =
    ProcessLimits { timeout: Duration::from_secs(5), max_output_bytes: 128 * 1024 };
/// The limits of a command. The deadline is shorter than the time that a DMZ node waits for an answer.
const COMMAND_LIMITS: ProcessLimits =
    ProcessLimits { timeout: Duration::from_secs(30), max_output_bytes: 64 * 1024 };
const BACKUP_COMMAND_LIMITS: ProcessLimits =
    ProcessLimits { timeout: Duration::from_secs(3600), max_output_bytes: 1024 * 1024 };
const MAX_CONCURRENT_SCRIPTS: usize = 8;
const MAX_CONCURRENT_COMMANDS: u32 = 4;

pub struct NodeExtensions {
    /// This program. It runs scripts when it is started with [`sandbox::SCRIPT_SUBCOMMAND`].
    program: PathBuf,
    allowed: BTreeMap<Identifier, AllowedCommand>,
    script_permits: Semaphore,
    command_permits: Semaphore,
}

impl NodeExtensions {
    /// Runs scripts with `program`, which must be passquorum, and only the commands in `allowed`.
    #[must_use]
    pub fn new(program: PathBuf, allowed: BTreeMap<Identifier, AllowedCommand>) -> Self {
        let script_permits = Semaphore::new(MAX_CONCURRENT_SCRIPTS);
        let command_permits = Semaphore::new(MAX_CONCURRENT_COMMANDS as usize);
        Self { program, allowed, script_permits, command_permits }
    }

    /// Runs scripts with the program of this process, even after its file was replaced.
    #[must_use]
    pub fn for_current_exe(allowed: BTreeMap<Identifier, AllowedCommand>) -> Self {
        Self::new("/proc/self/exe".into(), allowed)
    }

    /// Starts no more commands, and waits for the running ones. Each of them ends by itself or at its deadline.
    pub(crate) async fn drain(&self) {
        if self.command_permits.available_permits() < MAX_CONCURRENT_COMMANDS as usize {
            tracing::info!(within = ?COMMAND_LIMITS.timeout, "waiting for the commands of workflows to finish");
        }
        // Whoever waits for all places gets each one as it becomes free, so no new command can start.
        if let Ok(all_permits) = self.command_permits.acquire_many(MAX_CONCURRENT_COMMANDS).await {
            all_permits.forget();
        }
    }

    /// Runs a command with a backup as its last argument. It takes no place from workflows, and a node that stops
    /// ends it. The error has none of the command's output, since DMZ nodes can read it.
    pub(crate) async fn run_backup_command(&self, name: &Identifier, file: &Path) -> Result<(), String> {
        let allowed =
            self.allowed.get(name).ok_or("add it to [commands] in node.toml, and restart the node")?;
        let mut command = Command::new(&allowed.program);
        command.args(&allowed.arguments).arg(file);
        let (exit, stderr) = process::run(command, &[], BACKUP_COMMAND_LIMITS).await;
        let cause = match exit {
            Ok(exit) if exit.status.success() => return Ok(()),
            Ok(exit) => exit.status.to_string(),
            Err(error) => error.to_string(),
        };
        tracing::warn!(command = %name, ?stderr, "the command for a backup failed");
        Err(format!("{cause}; read the node's log"))
    }

    async fn spawn_script(
        &self,
        job: &SandboxInput<'_>,
        log: &mut ScriptLog,
    ) -> Result<ScriptOutput, ExtensionError> {
        let _permit = acquire_permit(&self.script_permits)?;
        let input = Zeroizing::new(serde_json::to_vec(job).map_err(stopped_error)?);
        let mut command = Command::new(&self.program);
        // Otherwise its allocator reserves a gibibyte, and a script may use only half of that.
        command.arg(sandbox::SCRIPT_SUBCOMMAND).env("MIMALLOC_ARENA_RESERVE", "0");
        // Standard error is dropped: if the engine crashes, its last words may contain data of the user.
        let (exit, _) = process::run(command, &input, SCRIPT_LIMITS).await;
        let exit = exit.map_err(stopped_error)?;
        if !exit.status.success() {
            return Err(stopped_error(exit.status));
        }
        let (result, lines): sandbox::SandboxOutput =
            serde_json::from_slice(&exit.stdout).map_err(stopped_error)?;
        *log = lines;
        Ok(result?)
    }

    async fn spawn_command(
        &self,
        name: &Identifier,
        input: &ScriptInput,
        log: &mut ScriptLog,
    ) -> Result<ScriptOutput, ExtensionError> {
        let allowed = self.allowed.get(name).ok_or_else(|| ExtensionError::NotAllowed(name.clone()))?;
        let _permit = acquire_permit(&self.command_permits)?;
        let failed = |reason: String| ExtensionError::Failed(reason);
        let json = Zeroizing::new(serde_json::to_vec(input).map_err(|error| failed(error.to_string()))?);
        let mut command = Command::new(&allowed.program);
        command.args(&allowed.arguments);
        let (exit, stderr) = process::run(command, &json, COMMAND_LIMITS).await;
        log.add(0, &stderr);
        let exit = exit.map_err(|error| match error {
            ProcessError::Spawn(_) => failed(error.to_string()),
            ProcessError::Timeout | ProcessError::OutputTooLarge | ProcessError::Io(_) => {
                ExtensionError::Unknown(error.to_string())
            }
        })?;
        match exit.status.code() {
            // A command runs after the last page, so nothing could show a text from it.
            Some(0) => {
                ScriptOutput::from_json(&exit.stdout).filter(|output| output.show.is_empty()).ok_or_else(
                    || ExtensionError::Unknown("it finished, but its output cannot be read".to_owned()),
                )
            }
            Some(_) => Err(failed(exit.status.to_string())),
            // A signal ended the process, so nobody knows how far it came.
            None => Err(ExtensionError::Unknown(exit.status.to_string())),
        }
    }
}

fn acquire_permit(semaphore: &Semaphore) -> Result<SemaphorePermit<'_>, ExtensionError> {
    semaphore.try_acquire().map_err(|_| ExtensionError::Busy)
}

fn stopped_error(reason: impl ToString) -> ExtensionError {
    ExtensionError::Stopped(reason.to_string())
}

#[async_methods]
impl ExtensionRunner for NodeExtensions {
    async fn check_script(&self, script: &str) -> Result<(), ExtensionError> {
        self.spawn_script(&SandboxInput::parse_only(script), &mut ScriptLog::default()).await.map(drop)
    }

    async fn run_script(&self, script: &str, input: &ScriptInput) -> ExtensionOutcome {
        let mut log = ScriptLog::default();
        let result = self.spawn_script(&SandboxInput::with_input(script, input), &mut log).await;
        ExtensionOutcome { result, log }
    }

    fn allows_command(&self, name: &Identifier) -> bool {
        self.allowed.contains_key(name)
    }

    async fn run_command(&self, name: &Identifier, input: &ScriptInput) -> ExtensionOutcome {
        let mut log = ScriptLog::default();
        let result = self.spawn_command(name, input, &mut log).await;
        ExtensionOutcome { result, log }
    }
}

/// For a node that runs no steps itself.
pub struct NoExtensions;

#[async_methods]
impl ExtensionRunner for NoExtensions {
    async fn check_script(&self, _: &str) -> Result<(), ExtensionError> {
        Err(stopped_error("this node does not run scripts"))
    }

    async fn run_script(&self, _: &str, _: &ScriptInput) -> ExtensionOutcome {
        ExtensionOutcome::from(Err(stopped_error("this node does not run scripts")))
    }

    fn allows_command(&self, _: &Identifier) -> bool {
        false
    }

    async fn run_command(&self, name: &Identifier, _: &ScriptInput) -> ExtensionOutcome {
        ExtensionOutcome::from(Err(ExtensionError::NotAllowed(name.clone())))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_domain::ports::ScriptPhase;
    use std::future::ready;

    /// The input of a command that ignores it.
    fn script_input() -> ScriptInput {
        let user = BTreeMap::new();
        let form = BTreeMap::new();
        let values = BTreeMap::new();
        ScriptInput { phase: ScriptPhase::Executing, time: None, person: None, user, form, values }
    }

    #[tokio::test]
    async fn a_command_answers_and_prints_besides() {
        let allowed = |script: &str| AllowedCommand {
            program: "/bin/sh".into(),
            arguments: ["-c", script].map(str::to_owned).into(),
        };
        let commands = [("good", "echo '{}'; echo one >&2"), ("bad", "echo two >&2; exit 3")];
        let named = commands.map(|(name, script)| (name.parse::<Identifier>().unwrap(), allowed(script)));
        let extensions = NodeExtensions::new("/nowhere".into(), named.into());
        let input = script_input();
        for (name, answers, text) in [("good", true, "one"), ("bad", false, "two")] {
            let ran = extensions.run_command(&name.parse().unwrap(), &input).await;
            assert_eq!(ran.result.is_ok(), answers, "{name}");
            let lines: Vec<_> = ran.log.lines().map(|line| (line.line, line.text.as_str())).collect();
            assert_eq!(lines, [(0, text)]);
        }
    }

    /// Runs a command until the test writes to its gate.
    #[tokio::test]
    async fn a_stopping_node_lets_its_commands_finish_and_starts_none() {
        let folder = tempfile::tempdir().unwrap();
        let gate = folder.path().join("gate");
        assert!(Command::new("mkfifo").arg(&gate).status().await.unwrap().success());
        let script = "read word < \"$0\"; echo '{}'";
        let arguments = vec!["-c".to_owned(), script.to_owned(), gate.to_str().unwrap().to_owned()];
        let allowed = AllowedCommand { program: "/bin/sh".into(), arguments };
        let name: Identifier = "wait".parse().unwrap();
        let extensions = NodeExtensions::new("/nowhere".into(), [(name.clone(), allowed)].into());
        let input = script_input();

        let mut running = extensions.run_command(&name, &input);
        let mut finish = Box::pin(extensions.drain());
        tokio::select! {
            biased;
            _ = &mut running => panic!("the command waits"),
            () = &mut finish => panic!("the command runs"),
            () = ready(()) => {}
        }
        assert_eq!(extensions.run_command(&name, &input).await.result, Err(ExtensionError::Busy));
        let open = async { tokio::fs::write(&gate, "go\n").await.unwrap() };
        let (output, (), ()) = tokio::join!(running, finish, open);
        assert_eq!(output.result, Ok(ScriptOutput::default()));
        assert_eq!(extensions.run_command(&name, &input).await.result, Err(ExtensionError::Busy));
    }
}
