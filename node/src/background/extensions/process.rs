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
    pub(super) deadline: Duration,
    /// The most output, in bytes.
    pub(super) output: usize,
}

/// How many bytes of standard error are kept: the last ones.
const MAX_STDERR_BYTES: usize = 16 * 1024;
/// How long to read standard error after the process has ended. A child that left the process group may still hold
/// the other end.
const STDERR_DRAIN_TIMEOUT: Duration = Duration::from_millis(200);

#[derive(Debug)]
pub(super) struct ProcessOutput {
    pub(super) status: ExitStatus,
    pub(super) output: Vec<u8>,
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
    fn of(child: &Child) -> Self {
        Self(child.id().and_then(|id| i32::try_from(id).ok()).and_then(Pid::from_raw))
    }

    fn end(&self) {
        if let Some(group) = self.0 {
            // Usually the group is already empty.
            let _ = kill_process_group(group, Signal::KILL);
        }
    }
}

/// Also ends the group when the caller stops waiting.
impl Drop for ProcessGroup {
    fn drop(&mut self) {
        self.end();
    }
}

/// Runs a command on `input` to its end. Also returns what it wrote to standard error, however it ended.
pub(super) async fn run(
    command: Command,
    input: &[u8],
    bounds: ProcessLimits,
) -> (Result<ProcessOutput, ProcessError>, String) {
    let mut aside = Vec::new();
    let ended = follow(command, input, bounds, &mut aside).await;
    (ended, String::from_utf8_lossy(&aside).into_owned())
}

/// Reads standard error continuously, so that the process never blocks on a full pipe, and keeps the last bytes.
/// Returns `false` at the end.
async fn overhear(pipe: &mut Option<ChildStderr>, aside: &mut Vec<u8>) -> bool {
    let Some(pipe) = pipe else { return false };
    aside.reserve(MAX_STDERR_BYTES);
    let heard = pipe.read_buf(aside).await;
    aside.drain(..aside.len().saturating_sub(MAX_STDERR_BYTES));
    matches!(heard, Ok(1..))
}

async fn follow(
    mut command: Command,
    input: &[u8],
    bounds: ProcessLimits,
    aside: &mut Vec<u8>,
) -> Result<ProcessOutput, ProcessError> {
    // The process gets only the variables that the caller set, and none of the node's environment.
    let given = command.as_std().get_envs();
    let given: Vec<_> =
        given.filter_map(|(name, value)| Some((name.to_owned(), value?.to_owned()))).collect();
    command
        .env_clear()
        .envs(given)
        .env("PATH", "/usr/local/bin:/usr/bin:/bin")
        .env("LANG", "C.UTF-8")
        .current_dir("/")
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .process_group(0)
        .kill_on_drop(true);
    let mut child = command.spawn().map_err(ProcessError::Spawn)?;
    let group = ProcessGroup::of(&child);
    let stdin = child.stdin.take();
    let stdout = child.stdout.take();
    let mut stderr = child.stderr.take();
    let tell = async move {
        if let Some(mut stdin) = stdin {
            // A command may answer without reading its input.
            let _ = stdin.write_all(input).await;
        }
    };
    let hear = async move {
        let mut heard = Vec::new();
        if let Some(stdout) = stdout {
            let most = u64::try_from(bounds.output).unwrap_or(u64::MAX).saturating_add(1);
            stdout.take(most).read_to_end(&mut heard).await?;
        }
        if heard.len() > bounds.output { Err(ProcessError::OutputTooLarge) } else { Ok(heard) }
    };
    let end = async {
        let mut hear = pin!(hear);
        tokio::select! {
            heard = &mut hear => {
                let output = heard?;
                Ok(ProcessOutput { status: child.wait().await?, output })
            }
            status = child.wait() => {
                // Child processes may still hold the other end of its output.
                group.end();
                Ok(ProcessOutput { status: status?, output: hear.await? })
            }
        }
    };
    let work = async {
        let mut tell = pin!(tell);
        let mut end = pin!(end);
        tokio::select! {
            ended = &mut end => ended,
            () = &mut tell => end.await,
        }
    };
    let ended = {
        let mut work = pin!(timeout(bounds.deadline, work));
        loop {
            tokio::select! {
                ended = &mut work => break ended.unwrap_or(Err(ProcessError::Timeout)),
                true = overhear(&mut stderr, aside) => {}
            }
        }
    };
    drop(group);
    let _ = timeout(STDERR_DRAIN_TIMEOUT, async { while overhear(&mut stderr, aside).await {} }).await;
    ended
}

#[cfg(test)]
mod tests {
    use super::*;

    const PATIENT: ProcessLimits = ProcessLimits { deadline: Duration::from_secs(60), output: 1000 };

    async fn run_shell(script: &str, bounds: ProcessLimits) -> (Result<ProcessOutput, ProcessError>, String) {
        let mut command = Command::new("/bin/sh");
        command.args(["-c", script]);
        run(command, b"told", bounds).await
    }

    async fn shell(script: &str, bounds: ProcessLimits) -> Result<ProcessOutput, ProcessError> {
        run_shell(script, bounds).await.0
    }

    #[tokio::test]
    async fn a_process_is_told_and_answers_and_knows_nothing_else() {
        let ended =
            shell("cat; env | cut -d= -f1 | sort | tr '\\n' ' '; pwd; exit 3", PATIENT).await.unwrap();
        assert_eq!(String::from_utf8(ended.output).unwrap(), "toldLANG PATH PWD /\n");
        assert_eq!(ended.status.code(), Some(3));
    }

    #[tokio::test]
    async fn one_that_never_answers_is_cut_off() {
        let bounds = ProcessLimits { deadline: Duration::from_millis(50), ..PATIENT };
        assert!(matches!(shell("sleep 600", bounds).await, Err(ProcessError::Timeout)));
        assert!(matches!(shell("exec >&-; sleep 600", bounds).await, Err(ProcessError::Timeout)));
    }

    #[tokio::test]
    async fn one_that_floods_is_cut_off() {
        assert!(matches!(shell("yes", PATIENT).await, Err(ProcessError::OutputTooLarge)));
    }

    /// The child keeps the output open, so reading ends only when the child ends.
    #[tokio::test]
    async fn what_a_process_leaves_behind_is_ended_with_it() {
        let ended = shell("sleep 600 & echo done", PATIENT).await.unwrap();
        assert_eq!(ended.output, b"done\n");
    }

    #[tokio::test]
    async fn one_that_is_not_there_is_not_started() {
        assert!(matches!(run(Command::new("/nowhere"), b"", PATIENT).await.0, Err(ProcessError::Spawn(_))));
    }

    #[tokio::test]
    async fn what_it_writes_to_standard_error_is_told_however_it_ends() {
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
        let ended = shell(script, PATIENT).await.unwrap();
        let left: i32 = String::from_utf8(ended.output).unwrap().trim().parse().unwrap();
        rustix::process::kill_process(Pid::from_raw(left).unwrap(), Signal::KILL).unwrap();
    }
}
