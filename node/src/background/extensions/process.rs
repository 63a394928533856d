//! Runs one process with an input, returns its output, and ends it with all its child processes.

use rustix::process::{Pid, Signal, kill_process_group};
use std::io;
use std::pin::pin;
use std::process::{ExitStatus, Stdio};
use std::time::Duration;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::process::{Child, ChildStderr, Command};
use tokio::time::timeout;

/// The limits of a process.
#[derive(Debug, Clone, Copy)]
pub(super) struct ProcessLimits {
    pub(super) timeout: Duration,
    /// The most output, in bytes.
    pub(super) max_output_bytes: usize,
}

/// How many bytes of standard error are kept: the last ones.
const MAX_STDERR_BYTES: usize = 16 * 1024;
/// How long to read standard error after the process has ended. A child that left the process group may still hold
/// the other end.
const STDERR_DRAIN_TIMEOUT: Duration = Duration::from_millis(200);

#[derive(Debug)]
pub(super) struct ProcessOutput {
    pub(super) status: ExitStatus,
    pub(super) stdout: Vec<u8>,
}

/// Why a process did not end by itself.
#[derive(Debug, thiserror::Error)]
pub(super) enum ProcessError {
    #[error("it cannot be started: {0}")]
    Spawn(io::Error),
    #[error("it did not finish in time")]
    Timeout,
    #[error("it printed too much output")]
    OutputTooLarge,
    #[error("its output cannot be read: {0}")]
    Io(#[from] io::Error),
}

/// The process group: all children, except those that left the group.
struct ProcessGroup(Option<Pid>);

impl ProcessGroup {
    fn for_child(child: &Child) -> Self {
        Self(child.id().and_then(|id| i32::try_from(id).ok()).and_then(Pid::from_raw))
    }

    fn kill(&self) {
        if let Some(group) = self.0 {
            // Usually the group is already empty.
            let _ = kill_process_group(group, Signal::KILL);
        }
    }
}

/// Also ends the group when the caller stops waiting.
impl Drop for ProcessGroup {
    fn drop(&mut self) {
        self.kill();
    }
}

/// Runs a command on `input` to its end. Also returns what it wrote to standard error, however it ended.
pub(super) async fn run(
    command: Command,
    input: &[u8],
    limits: ProcessLimits,
) -> (Result<ProcessOutput, ProcessError>, String) {
    let mut stderr_tail = Vec::new();
    let result = spawn_and_wait(command, input, limits, &mut stderr_tail).await;
    (result, String::from_utf8_lossy(&stderr_tail).into_owned())
}

/// Reads standard error continuously, so that the process never blocks on a full pipe, and keeps the last bytes.
/// Returns `false` at the end.
async fn read_stderr(pipe: &mut Option<ChildStderr>, stderr_tail: &mut Vec<u8>) -> bool {
    let Some(pipe) = pipe else { return false };
    stderr_tail.reserve(MAX_STDERR_BYTES);
    let received = pipe.read_buf(stderr_tail).await;
    stderr_tail.drain(..stderr_tail.len().saturating_sub(MAX_STDERR_BYTES));
    matches!(received, Ok(1..))
}

async fn spawn_and_wait(
    mut command: Command,
    input: &[u8],
    limits: ProcessLimits,
    stderr_tail: &mut Vec<u8>,
) -> Result<ProcessOutput, ProcessError> {
    // The process gets only the variables that the caller set, and none of the node's environment.
    let variables = command.as_std().get_envs();
    let variables: Vec<_> =
        variables.filter_map(|(name, value)| Some((name.to_owned(), value?.to_owned()))).collect();
    command
        .env_clear()
        .envs(variables)
        .env("PATH", "/usr/local/bin:/usr/bin:/bin")
        .env("LANG", "C.UTF-8")
        .current_dir("/")
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .process_group(0)
        .kill_on_drop(true);
    let mut child = command.spawn().map_err(ProcessError::Spawn)?;
    let group = ProcessGroup::for_child(&child);
    let stdin = child.stdin.take();
    let stdout = child.stdout.take();
    let mut stderr = child.stderr.take();
    let write_input = async move {
        if let Some(mut stdin) = stdin {
            // A command may answer without reading its input.
            let _ = stdin.write_all(input).await;
        }
    };
    let read_output = async move {
        let mut received = Vec::new();
        if let Some(stdout) = stdout {
            let limit = u64::try_from(limits.max_output_bytes).unwrap_or(u64::MAX).saturating_add(1);
            stdout.take(limit).read_to_end(&mut received).await?;
        }
        if received.len() > limits.max_output_bytes {
            Err(ProcessError::OutputTooLarge)
        } else {
            Ok(received)
        }
    };
    let wait_for_exit = async {
        let mut read_output = pin!(read_output);
        tokio::select! {
            received = &mut read_output => {
                let stdout = received?;
                Ok(ProcessOutput { status: child.wait().await?, stdout })
            }
            status = child.wait() => {
                // Child processes may still hold the other end of its output.
                group.kill();
                Ok(ProcessOutput { status: status?, stdout: read_output.await? })
            }
        }
    };
    let work = async {
        let mut write_input = pin!(write_input);
        let mut wait_for_exit = pin!(wait_for_exit);
        tokio::select! {
            result = &mut wait_for_exit => result,
            () = &mut write_input => wait_for_exit.await,
        }
    };
    let result = {
        let mut work = pin!(timeout(limits.timeout, work));
        loop {
            tokio::select! {
                result = &mut work => break result.unwrap_or(Err(ProcessError::Timeout)),
                true = read_stderr(&mut stderr, stderr_tail) => {}
            }
        }
    };
    drop(group);
    let _ =
        timeout(STDERR_DRAIN_TIMEOUT, async { while read_stderr(&mut stderr, stderr_tail).await {} }).await;
    result
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::assert_matches;

    const PATIENT: ProcessLimits = ProcessLimits { timeout: Duration::from_secs(60), max_output_bytes: 1000 };

    async fn run_shell(script: &str, limits: ProcessLimits) -> (Result<ProcessOutput, ProcessError>, String) {
        let mut command = Command::new("/bin/sh");
        command.args(["-c", script]);
        run(command, b"told", limits).await
    }

    async fn shell(script: &str, limits: ProcessLimits) -> Result<ProcessOutput, ProcessError> {
        run_shell(script, limits).await.0
    }

    #[tokio::test]
    async fn process_receives_only_its_input_and_responds() {
        let result =
            shell("cat; env | cut -d= -f1 | sort | tr '\\n' ' '; pwd; exit 3", PATIENT).await.unwrap();
        assert_eq!(String::from_utf8(result.stdout).unwrap(), "toldLANG PATH PWD /\n");
        assert_eq!(result.status.code(), Some(3));
    }

    #[tokio::test]
    async fn unresponsive_process_times_out() {
        let limits = ProcessLimits { timeout: Duration::from_millis(50), ..PATIENT };
        assert_matches!(shell("sleep 600", limits).await, Err(ProcessError::Timeout));
        assert_matches!(shell("exec >&-; sleep 600", limits).await, Err(ProcessError::Timeout));
    }

    #[tokio::test]
    async fn process_with_excessive_output_is_killed() {
        assert_matches!(shell("yes", PATIENT).await, Err(ProcessError::OutputTooLarge));
    }

    /// The child keeps the output open, so reading ends only when the child ends.
    #[tokio::test]
    async fn child_processes_end_with_their_parent() {
        let result = shell("sleep 600 & echo done", PATIENT).await.unwrap();
        assert_eq!(result.stdout, b"done\n");
    }

    #[tokio::test]
    async fn missing_program_fails_to_start() {
        assert_matches!(run(Command::new("/nowhere"), b"", PATIENT).await.0, Err(ProcessError::Spawn(_)));
    }

    #[tokio::test]
    async fn stderr_is_captured_however_the_process_ends() {
        for script in ["echo why >&2; exit 3", "echo why >&2; yes"] {
            assert!(run_shell(script, PATIENT).await.1.starts_with("why\n"), "{script}");
        }
        let (_, much) = run_shell("seq 100000 >&2; echo end >&2", PATIENT).await;
        assert!(much.len() == MAX_STDERR_BYTES && much.ends_with("100000\nend\n"), "{} bytes", much.len());
    }

    /// Like an SSH connection that stays open for later use.
    #[tokio::test]
    async fn a_process_that_left_the_group_with_standard_error_is_not_waited_for() {
        let script = "echo $(setsid sh -c 'sleep 600 >&- & echo $!')";
        let result = shell(script, PATIENT).await.unwrap();
        let left: i32 = String::from_utf8(result.stdout).unwrap().trim().parse().unwrap();
        rustix::process::kill_process(Pid::from_raw(left).unwrap(), Signal::KILL).unwrap();
    }
}
