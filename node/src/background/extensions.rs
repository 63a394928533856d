//! Runs administrators' scripts and commands outside the node. Each one is a separate process with a clean
//! environment, a deadline and an output limit.
//!
//! No script runs in the node's process, so a script that crashes the engine cannot stop the node. No command runs
//! unless `node.toml` names its absolute path. When all places are taken, a request is refused at once. A node that
//! stops cleanly lets running commands finish.

mod process;
pub(crate) mod sandbox;

use crate::config::AllowedCommand;
use async_trait::async_trait;
use passquorum_domain::policy::workflow::Identifier;
use passquorum_domain::ports::{
    ExtensionError, ExtensionOutcome, ExtensionRunner, ScriptInput, ScriptLog, ScriptOutput,
};
use process::{ProcessError, ProcessLimits};
use sandbox::SandboxInput;
use std::collections::BTreeMap;
use std::path::PathBuf;
use std::time::Duration;
use tokio::process::Command;
use tokio::sync::{Semaphore, SemaphorePermit};
use zeroize::Zeroizing;

/// The limits of a script. The number of its operations is limited too, so the deadline only matters if the engine
/// hangs. Half of the output is for what the script prints.
const SCRIPT_LIMITS: ProcessLimits = ProcessLimits { deadline: Duration::from_secs(5), output: 128 * 1024 };
/// The limits of a command. The deadline is shorter than the time that a node in the perimeter waits for an answer.
const COMMAND_LIMITS: ProcessLimits = ProcessLimits { deadline: Duration::from_secs(30), output: 64 * 1024 };
const MAX_CONCURRENT_SCRIPTS: usize = 8;
const MAX_CONCURRENT_COMMANDS: u32 = 4;

pub struct NodeExtensions {
    /// This program. It runs scripts when it is started with [`sandbox::SCRIPT_SUBCOMMAND`].
    program: PathBuf,
    allowed: BTreeMap<Identifier, AllowedCommand>,
    scripts: Semaphore,
    commands: Semaphore,
}

impl NodeExtensions {
    /// Runs scripts with `program`, which must be passquorum, and only the commands in `allowed`.
    #[must_use]
    pub fn new(program: PathBuf, allowed: BTreeMap<Identifier, AllowedCommand>) -> Self {
        let scripts = Semaphore::new(MAX_CONCURRENT_SCRIPTS);
        let commands = Semaphore::new(MAX_CONCURRENT_COMMANDS as usize);
        Self { program, allowed, scripts, commands }
    }

    /// Runs scripts with the program of this process, even after its file was replaced.
    #[must_use]
    pub fn of_this_program(allowed: BTreeMap<Identifier, AllowedCommand>) -> Self {
        Self::new("/proc/self/exe".into(), allowed)
    }

    /// Starts no more commands, and waits for the running ones. Each of them ends by itself or at its deadline.
    pub(crate) async fn finish(&self) {
        if self.commands.available_permits() < MAX_CONCURRENT_COMMANDS as usize {
            tracing::info!(within = ?COMMAND_LIMITS.deadline, "waiting for the commands of workflows to finish");
        }
        // Whoever waits for all places gets each one as it becomes free, so no new command can start.
        if let Ok(every_place) = self.commands.acquire_many(MAX_CONCURRENT_COMMANDS).await {
            every_place.forget();
        }
    }

    async fn run_script(
        &self,
        job: &SandboxInput<'_>,
        printed: &mut ScriptLog,
    ) -> Result<ScriptOutput, ExtensionError> {
        let _room = room(&self.scripts)?;
        let input = Zeroizing::new(serde_json::to_vec(job).map_err(stopped)?);
        let mut command = Command::new(&self.program);
        // Otherwise its allocator reserves a gibibyte, and a script may use only half of that.
        command.arg(sandbox::SCRIPT_SUBCOMMAND).env("MIMALLOC_ARENA_RESERVE", "0");
        // Standard error is dropped: if the engine crashes, its last words may contain data of the user.
        let (ended, _) = process::run(command, &input, SCRIPT_LIMITS).await;
        let ended = ended.map_err(stopped)?;
        if !ended.status.success() {
            return Err(stopped(ended.status));
        }
        let (answer, lines): sandbox::SandboxOutput =
            serde_json::from_slice(&ended.output).map_err(stopped)?;
        *printed = lines;
        Ok(answer?)
    }

    async fn run_command(
        &self,
        name: &Identifier,
        told: &ScriptInput,
        printed: &mut ScriptLog,
    ) -> Result<ScriptOutput, ExtensionError> {
        let allowed = self.allowed.get(name).ok_or_else(|| ExtensionError::NotAllowed(name.clone()))?;
        let _room = room(&self.commands)?;
        let failed = |why: String| ExtensionError::Failed(why);
        let input = Zeroizing::new(serde_json::to_vec(told).map_err(|error| failed(error.to_string()))?);
        let mut command = Command::new(&allowed.program);
        command.args(&allowed.arguments);
        let (ended, aside) = process::run(command, &input, COMMAND_LIMITS).await;
        printed.add(0, &aside);
        let ended = ended.map_err(|cut| match cut {
            ProcessError::Spawn(_) => failed(cut.to_string()),
            ProcessError::Timeout | ProcessError::OutputTooLarge | ProcessError::Io(_) => {
                ExtensionError::Unknown(cut.to_string())
            }
        })?;
        match ended.status.code() {
            // A command runs after the last page, so nothing could show a text from it.
            Some(0) => {
                ScriptOutput::read(&ended.output).filter(|answered| answered.show.is_empty()).ok_or_else(
                    || ExtensionError::Unknown("it finished, but its output cannot be read".to_owned()),
                )
            }
            Some(_) => Err(failed(ended.status.to_string())),
            // A signal ended the process, so nobody knows how far it came.
            None => Err(ExtensionError::Unknown(ended.status.to_string())),
        }
    }
}

fn room(places: &Semaphore) -> Result<SemaphorePermit<'_>, ExtensionError> {
    places.try_acquire().map_err(|_| ExtensionError::Busy)
}

fn stopped(why: impl ToString) -> ExtensionError {
    ExtensionError::Stopped(why.to_string())
}

#[async_trait]
impl ExtensionRunner for NodeExtensions {
    async fn check(&self, script: &str) -> Result<(), ExtensionError> {
        self.run_script(&SandboxInput::reading(script), &mut ScriptLog::default()).await.map(drop)
    }

    async fn script(&self, script: &str, told: &ScriptInput) -> ExtensionOutcome {
        let mut printed = ScriptLog::default();
        let answer = self.run_script(&SandboxInput::running(script, told), &mut printed).await;
        ExtensionOutcome { answer, printed }
    }

    fn allows(&self, name: &Identifier) -> bool {
        self.allowed.contains_key(name)
    }

    async fn command(&self, name: &Identifier, told: &ScriptInput) -> ExtensionOutcome {
        let mut printed = ScriptLog::default();
        let answer = self.run_command(name, told, &mut printed).await;
        ExtensionOutcome { answer, printed }
    }
}

/// For a node that runs no steps itself.
pub struct NoExtensions;

#[async_trait]
impl ExtensionRunner for NoExtensions {
    async fn check(&self, _: &str) -> Result<(), ExtensionError> {
        Err(stopped("this node does not run scripts"))
    }

    async fn script(&self, _: &str, _: &ScriptInput) -> ExtensionOutcome {
        ExtensionOutcome::from(Err(stopped("this node does not run scripts")))
    }

    fn allows(&self, _: &Identifier) -> bool {
        false
    }

    async fn command(&self, name: &Identifier, _: &ScriptInput) -> ExtensionOutcome {
        ExtensionOutcome::from(Err(ExtensionError::NotAllowed(name.clone())))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_domain::ports::ScriptPhase;
    use std::future::ready;

    /// The input of a command that ignores it.
    fn told() -> ScriptInput {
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
        let told = told();
        for (name, answers, text) in [("good", true, "one"), ("bad", false, "two")] {
            let ran = extensions.command(&name.parse().unwrap(), &told).await;
            assert_eq!(ran.answer.is_ok(), answers, "{name}");
            let lines: Vec<_> = ran.printed.lines().map(|line| (line.line, line.text.as_str())).collect();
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
        let told = told();

        let mut running = extensions.command(&name, &told);
        let mut finish = Box::pin(extensions.finish());
        tokio::select! {
            biased;
            _ = &mut running => panic!("the command waits"),
            () = &mut finish => panic!("the command runs"),
            () = ready(()) => {}
        }
        assert_eq!(extensions.command(&name, &told).await.answer, Err(ExtensionError::Busy));
        let open = async { tokio::fs::write(&gate, "go\n").await.unwrap() };
        let (answered, (), ()) = tokio::join!(running, finish, open);
        assert_eq!(answered.answer, Ok(ScriptOutput::default()));
        assert_eq!(extensions.command(&name, &told).await.answer, Err(ExtensionError::Busy));
    }
}
