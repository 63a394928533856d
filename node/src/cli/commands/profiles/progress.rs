//! Reads the node's progress reports line by line, and shows them as a bar on a terminal.

use crate::cli::commands::CliError;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::profile_tasks::TaskProgress;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use std::io::{IsTerminal as _, Write as _, stderr};

/// The width of the bar.
const BAR_WIDTH: u64 = 30;
/// The longest line that a node sends.
const MAX_LINE_BYTES: usize = 4 * 1024 * 1024;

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
    pub(in crate::cli::commands) fn push_chunk<T: DeserializeOwned>(
        &mut self,
        chunk: &[u8],
    ) -> Result<Vec<T>, CliError> {
        self.0.extend_from_slice(chunk);
        let mut items = Vec::new();
        while let Some(end) = self.0.iter().position(|byte| *byte == b'\n') {
            let line: Vec<u8> = self.0.drain(..=end).collect();
            match serde_json::from_slice(&line)? {
                ProgressEvent::Progress(item) => items.push(item),
                ProgressEvent::Failed { problem: StreamProblem { code, detail, remedy } } => {
                    let mut message = format!("{code}: {detail}\n{remedy}");
                    if code != ErrorCode::NotFound.as_str() {
                        message.push_str("\nFinished work is kept; run the command again to continue.");
                    }
                    return Err(CliError::unavailable(message));
                }
            }
        }
        if self.0.len() > MAX_LINE_BYTES {
            return Err(CliError::failed("the node's answer has no lines"));
        }
        Ok(items)
    }
}

/// The progress bar of a task that may have several parts.
pub(super) struct ProgressBar {
    expected: Option<u64>,
    finished_parts: TaskProgress,
    total: TaskProgress,
    is_drawn: bool,
}

impl ProgressBar {
    pub(super) fn new(expected: Option<u64>) -> Self {
        let finished_parts = TaskProgress::default();
        Self { expected, total: finished_parts.clone(), finished_parts, is_drawn: false }
    }

    pub(super) fn total(&self) -> &TaskProgress {
        &self.total
    }

    /// Counts users who are not even sent to the node.
    pub(super) fn add_skipped(&mut self, users: u64) {
        self.finished_parts.seen += users;
        self.finished_parts.failed += users;
        self.total = self.finished_parts.clone();
    }

    /// Shows the progress of the current part.
    pub(super) fn update(&mut self, current: TaskProgress) {
        let before = &self.finished_parts;
        self.total = TaskProgress {
            total: self.expected.or(current.total),
            seen: before.seen + current.seen,
            changed: before.changed + current.changed,
            unchanged: before.unchanged + current.unchanged,
            failed: before.failed + current.failed,
            done: current.done,
            ..TaskProgress::default()
        };
        if stderr().is_terminal() {
            // Standard error is closed, so this cannot be reported.
            let _ = write!(stderr(), "\r\x1b[K{}", format_bar(&self.total)).and_then(|()| stderr().flush());
            self.is_drawn = true;
        }
    }

    /// Clears the bar before a line of text is printed.
    pub(super) fn clear(&mut self) {
        if std::mem::take(&mut self.is_drawn) {
            let _ = write!(stderr(), "\r\x1b[K");
        }
    }

    /// Ends a part. If its last line is missing, the connection broke.
    pub(super) fn finish_part(&mut self) -> Result<(), CliError> {
        self.clear();
        if !self.total.done {
            return Err(CliError::unavailable(
                "the connection to the node ended early. Finished work is kept; run the command again to continue",
            ));
        }
        self.total.done = false;
        self.finished_parts = self.total.clone();
        Ok(())
    }
}

fn format_bar(progress: &TaskProgress) -> String {
    match progress.total.filter(|expected| *expected > 0) {
        Some(expected) => {
            let full = usize::try_from(progress.seen.min(expected) * BAR_WIDTH / expected).unwrap_or(0);
            let empty = BAR_WIDTH as usize - full;
            format!("[{}{}] {} of {expected}", "#".repeat(full), ".".repeat(empty), progress.seen)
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
            let mut items: Vec<TaskProgress> = lines.push_chunk(&text.as_bytes()[..cut]).unwrap();
            items.extend(lines.push_chunk(&text.as_bytes()[cut..]).unwrap());
            assert_eq!(items.iter().map(|progress| progress.seen).collect::<Vec<_>>(), [1, 2]);
        }
    }

    #[test]
    fn a_problem_ends_it_and_says_how_to_go_on() {
        let line = r#"{"problem":{"code":"PQ-NO-QUORUM","detail":"no majority","remedy":"Wait."}}"#;
        let failure =
            LineBuffer::default().push_chunk::<TaskProgress>(format!("{line}\n").as_bytes()).unwrap_err();
        assert_eq!(failure.exit, crate::cli::commands::CliExitCode::Unavailable);
        assert!(failure.message.starts_with("PQ-NO-QUORUM: no majority\nWait.\n"), "{}", failure.message);
    }

    #[test]
    fn parts_add_up_and_one_without_a_last_word_has_broken_off() {
        let mut bar = ProgressBar::new(Some(8));
        for done in [true, false] {
            bar.update(serde_json::from_str(&numbers(4, done)).unwrap());
            assert_eq!(bar.finish_part().is_ok(), done);
        }
        assert_eq!(bar.total().seen, 8);
        assert_eq!(format_bar(bar.total()), "[##############################] 8 of 8");
        let mut bar = ProgressBar::new(Some(8));
        bar.update(serde_json::from_str(&numbers(4, true)).unwrap());
        bar.finish_part().unwrap();
        assert!(bar.finish_part().is_err(), "a part without any line was interrupted too");
        assert_eq!(bar.total().seen, 4);
    }
}
