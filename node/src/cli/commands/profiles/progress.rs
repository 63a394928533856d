//! Reads the node's progress reports line by line, and shows them as a bar on a terminal.

use crate::cli::commands::CliError;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use std::io::{IsTerminal as _, Write as _, stderr};

/// The width of the bar.
const BAR_WIDTH: u64 = 30;
/// The longest line that a node sends.
const MAX_LINE_BYTES: usize = 4 * 1024 * 1024;

#[derive(Debug, Clone, Default, Deserialize)]
pub(super) struct TaskProgress {
    of: Option<u64>,
    pub(super) seen: u64,
    pub(super) changed: u64,
    pub(super) unchanged: u64,
    pub(super) failed: u64,
    #[serde(default)]
    pub(super) problems: Vec<UserProblem>,
    done: bool,
}

/// The problem with one user's profile.
#[derive(Debug, Clone, Deserialize)]
pub(super) struct UserProblem {
    pub(super) user: String,
    pub(super) code: String,
    pub(super) why: String,
}

#[derive(Deserialize)]
#[serde(untagged)]
enum ProgressEvent<T> {
    #[serde(rename = "Broken")]
    Failed { problem: StreamProblem },
    #[serde(rename = "Word")]
    Progress(T),
}

#[derive(Deserialize)]
struct StreamProblem {
    code: String,
    detail: String,
    remedy: String,
}

/// Joins pieces into lines.
#[derive(Default)]
pub(in crate::cli::commands) struct LineBuffer(Vec<u8>);

impl LineBuffer {
    /// Adds a piece and returns the lines that are complete.
    pub(in crate::cli::commands) fn take<T: DeserializeOwned>(
        &mut self,
        piece: &[u8],
    ) -> Result<Vec<T>, CliError> {
        self.0.extend_from_slice(piece);
        let mut taken = Vec::new();
        while let Some(end) = self.0.iter().position(|byte| *byte == b'\n') {
            let line: Vec<u8> = self.0.drain(..=end).collect();
            match serde_json::from_slice(&line)? {
                ProgressEvent::Progress(word) => taken.push(word),
                ProgressEvent::Failed { problem: StreamProblem { code, detail, remedy } } => {
                    let message = format!(
                        "{code}: {detail}\n{remedy}\nFinished work is kept; run the command again to continue."
                    );
                    return Err(CliError::not_now(message));
                }
            }
        }
        if self.0.len() > MAX_LINE_BYTES {
            return Err(CliError::failed("the node's answer has no lines"));
        }
        Ok(taken)
    }
}

/// The progress bar of a task that may have several parts.
pub(super) struct ProgressBar {
    of: Option<u64>,
    before: TaskProgress,
    total: TaskProgress,
    drawn: bool,
}

impl ProgressBar {
    pub(super) fn new(of: Option<u64>) -> Self {
        let before = TaskProgress::default();
        Self { of, total: before.clone(), before, drawn: false }
    }

    pub(super) fn total(&self) -> &TaskProgress {
        &self.total
    }

    /// Counts users who are not even sent to the node.
    pub(super) fn leave_out(&mut self, people: u64) {
        self.before.seen += people;
        self.before.failed += people;
        self.total = self.before.clone();
    }

    /// Shows the progress of the current part.
    pub(super) fn show(&mut self, now: TaskProgress) {
        let before = &self.before;
        self.total = TaskProgress {
            of: self.of.or(now.of),
            seen: before.seen + now.seen,
            changed: before.changed + now.changed,
            unchanged: before.unchanged + now.unchanged,
            failed: before.failed + now.failed,
            problems: Vec::new(),
            done: now.done,
        };
        if stderr().is_terminal() {
            // Standard error is closed, so this cannot be reported.
            let _ = write!(stderr(), "\r\x1b[K{}", line(&self.total)).and_then(|()| stderr().flush());
            self.drawn = true;
        }
    }

    /// Clears the bar before a line of text is printed.
    pub(super) fn clear(&mut self) {
        if std::mem::take(&mut self.drawn) {
            let _ = write!(stderr(), "\r\x1b[K");
        }
    }

    /// Ends a part. If its last line is missing, the connection broke.
    pub(super) fn end_of_one(&mut self) -> Result<(), CliError> {
        self.clear();
        if !self.total.done {
            return Err(CliError::not_now(
                "the connection to the node ended early. Finished work is kept; run the command again to continue",
            ));
        }
        self.total.done = false;
        self.before = self.total.clone();
        Ok(())
    }
}

fn line(progress: &TaskProgress) -> String {
    match progress.of.filter(|of| *of > 0) {
        Some(of) => {
            let full = usize::try_from(progress.seen.min(of) * BAR_WIDTH / of).unwrap_or(0);
            let empty = BAR_WIDTH as usize - full;
            format!("[{}{}] {} of {of}", "#".repeat(full), ".".repeat(empty), progress.seen)
        }
        None => format!("{} so far", progress.seen),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn numbers(seen: u64, done: bool) -> String {
        format!(r#"{{"of":4,"seen":{seen},"changed":{seen},"unchanged":0,"failed":0,"done":{done}}}"#)
    }

    #[test]
    fn lines_are_taken_however_they_are_cut() {
        let text = format!("{}\n{}\n", numbers(1, false), numbers(2, true));
        for cut in 0..text.len() {
            let mut lines = LineBuffer::default();
            let mut taken: Vec<TaskProgress> = lines.take(&text.as_bytes()[..cut]).unwrap();
            taken.extend(lines.take(&text.as_bytes()[cut..]).unwrap());
            assert_eq!(taken.iter().map(|progress| progress.seen).collect::<Vec<_>>(), [1, 2]);
        }
    }

    #[test]
    fn a_problem_ends_it_and_says_how_to_go_on() {
        let line = r#"{"problem":{"code":"PQ-NO-QUORUM","detail":"no majority","remedy":"Wait."}}"#;
        let failure = LineBuffer::default().take::<TaskProgress>(format!("{line}\n").as_bytes()).unwrap_err();
        assert_eq!(failure.exit, crate::cli::commands::CliExitCode::Unavailable);
        assert!(failure.message.starts_with("PQ-NO-QUORUM: no majority\nWait.\n"), "{}", failure.message);
    }

    #[test]
    fn parts_add_up_and_one_without_a_last_word_has_broken_off() {
        let mut bar = ProgressBar::new(Some(8));
        for done in [true, false] {
            bar.show(serde_json::from_str(&numbers(4, done)).unwrap());
            assert_eq!(bar.end_of_one().is_ok(), done);
        }
        assert_eq!(bar.total().seen, 8);
        assert_eq!(line(bar.total()), "[##############################] 8 of 8");
        let mut bar = ProgressBar::new(Some(8));
        bar.show(serde_json::from_str(&numbers(4, true)).unwrap());
        bar.end_of_one().unwrap();
        assert!(bar.end_of_one().is_err(), "a part without any line was interrupted too");
        assert_eq!(bar.total().seen, 4);
    }
}
