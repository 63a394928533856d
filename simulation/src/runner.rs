//! Runs many seeds, several at the same time and each in its own process. Prints the progress, and for a failed seed the broken
//! invariant and the command that repeats it.

use crate::domain_run;
use crate::invariant::InvariantError;
use serde::{Deserialize, Serialize};
use std::io::{IsTerminal as _, Write as _};
use std::ops::Range;
use std::path::PathBuf;
use std::process::Command;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

/// The result of one seed. Its process prints it as one line of JSON.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeedResult {
    pub seed: u64,
    /// The broken invariant and the observation.
    pub broken: Option<(String, String)>,
    /// The hash of the trace.
    pub trace: String,
    /// Simulated time in milliseconds.
    pub simulated_ms: u64,
    /// The number of operations by clients.
    pub operations: usize,
    /// The page with the history, if one was written.
    pub story: Option<PathBuf>,
}

impl SeedResult {
    fn bare(seed: u64, broken: Option<(String, String)>) -> Self {
        Self { seed, broken, trace: String::new(), simulated_ms: 0, operations: 0, story: None }
    }

    /// The result of a process that ended without printing one.
    fn lost(seed: u64, why: String) -> Self {
        Self::bare(seed, Some(("the-run-ends".to_owned(), why)))
    }

    /// The result of a run of the replicated state alone.
    #[must_use]
    pub fn of_domain(seed: u64, broken: Option<&domain_run::simulator::DomainRunError>) -> Self {
        Self::bare(seed, broken.map(|failure| ("domain".to_owned(), failure.to_string())))
    }

    /// The value of the field `broken`.
    #[must_use]
    pub fn of(broken: &InvariantError) -> (String, String) {
        (broken.invariant.to_owned(), broken.what.clone())
    }
}

/// A seed with additional arguments for its process.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SeedCase {
    pub seed: u64,
    pub arguments: Vec<String>,
}

#[derive(Debug, Clone)]
pub enum SeedCases {
    Range(Range<u64>),
    List(Vec<SeedCase>),
}

impl SeedCases {
    fn at(&self, index: u64) -> Option<SeedCase> {
        match self {
            Self::Range(seeds) => {
                let seed = seeds.start.checked_add(index).filter(|seed| *seed < seeds.end)?;
                Some(SeedCase { seed, arguments: Vec::new() })
            }
            Self::List(cases) => cases.get(usize::try_from(index).ok()?).cloned(),
        }
    }

    fn number(&self) -> u64 {
        match self {
            Self::Range(seeds) => seeds.end - seeds.start,
            Self::List(cases) => cases.len() as u64,
        }
    }
}

/// The options of [`run`].
#[derive(Debug, Clone)]
pub struct RunnerOptions {
    pub cases: SeedCases,
    /// No seed starts after this time.
    pub time: Option<Duration>,
    /// The number of processes at the same time.
    pub jobs: usize,
    /// Whether to continue after a failed seed.
    pub keep_going: bool,
    /// Arguments for every process, in addition to those of its case.
    pub arguments: Vec<String>,
}

struct RunnerState {
    next: u64,
    lines: Vec<SeedResult>,
    failed: bool,
}

/// Runs the seeds. Returns their results in the order in which they ended.
pub fn run(order: &RunnerOptions) -> std::io::Result<Vec<SeedResult>> {
    let program = std::env::current_exe()?;
    let started_at = now();
    let board = Mutex::new(RunnerState { next: 0, lines: Vec::new(), failed: false });
    let lock = || board.lock().unwrap_or_else(PoisonError::into_inner);
    std::thread::scope(|scope| {
        for _ in 0..order.jobs.max(1) {
            scope.spawn(|| {
                loop {
                    let case = {
                        let mut board = lock();
                        let late = order.time.is_some_and(|time| now().saturating_sub(started_at) > time);
                        let Some(mut case) = order.cases.at(board.next) else { return };
                        if late || (board.failed && !order.keep_going) {
                            return;
                        }
                        board.next += 1;
                        case.arguments.extend(order.arguments.iter().cloned());
                        case
                    };
                    let line = run_one(&program, &case);
                    let mut board = lock();
                    report_failure(&line, &case);
                    board.failed |= line.broken.is_some();
                    board.lines.push(line);
                    show_progress(&board, order, now().saturating_sub(started_at));
                }
            });
        }
    });
    let lines = std::mem::take(&mut lock().lines);
    summarise(&lines, now().saturating_sub(started_at));
    Ok(lines)
}

fn run_one(program: &std::path::Path, SeedCase { seed, arguments }: &SeedCase) -> SeedResult {
    let seed = *seed;
    let output = Command::new(program).args(["--seed", &seed.to_string(), "--json"]).args(arguments).output();
    let output = match output {
        Ok(output) => output,
        Err(error) => return SeedResult::lost(seed, format!("its process did not start: {error}")),
    };
    let text = String::from_utf8_lossy(&output.stdout);
    let line = text.lines().next_back().and_then(|line| serde_json::from_str(line).ok());
    line.unwrap_or_else(|| {
        let errors = String::from_utf8_lossy(&output.stderr);
        let errors: Vec<&str> = errors.lines().take(5).collect();
        SeedResult::lost(seed, format!("its process ended with {}: {}", output.status, errors.join(" | ")))
    })
}

fn show_progress(board: &RunnerState, order: &RunnerOptions, passed: Duration) {
    let mut out = std::io::stdout();
    if !out.is_terminal() {
        return;
    }
    let done = board.lines.len();
    let failed = board.lines.iter().filter(|line| line.broken.is_some()).count();
    let per_minute = done as f64 * 60.0 / passed.as_secs_f64().max(0.001);
    let total = order.cases.number();
    let _ = write!(out, "\r{done} of {total} seeds, {failed} failed, {per_minute:.0} seeds/min ");
    let _ = out.flush();
}

fn report_failure(line: &SeedResult, case: &SeedCase) {
    let Some((invariant, what)) = &line.broken else { return };
    let mut out = std::io::stdout();
    let _ = writeln!(out, "\rseed {}: {invariant}: {what}", line.seed);
    let _ = writeln!(out, "  repeat with: simulate --seed {} {}", line.seed, case.arguments.join(" "));
    if let Some(story) = &line.story {
        let _ = writeln!(out, "  the story: {}", story.display());
    }
}

fn summarise(lines: &[SeedResult], passed: Duration) {
    let mut out = std::io::stdout();
    let seconds = passed.as_secs_f64().max(0.001);
    let simulated: u64 = lines.iter().map(|line| line.simulated_ms).sum();
    let operations: usize = lines.iter().map(|line| line.operations).sum();
    let failed = lines.iter().filter(|line| line.broken.is_some()).count();
    let _ = writeln!(
        out,
        "\r{} seeds, {failed} failed; {:.2} simulated hours, {operations} operations, in {seconds:.1} s: {:.0} seeds/min",
        lines.len(),
        simulated as f64 / 3_600_000.0,
        lines.len() as f64 * 60.0 / seconds,
    );
}

/// The machine's clock. It is read by a system call, since [`crate::determinism`] stops the standard library's clock.
fn now() -> Duration {
    let now = rustix::time::clock_gettime(rustix::time::ClockId::Monotonic);
    Duration::new(now.tv_sec.unsigned_abs(), u32::try_from(now.tv_nsec).unwrap_or(0))
}
