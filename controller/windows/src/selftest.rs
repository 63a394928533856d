//! Prints the checks of a self-test, one line each.

use std::fmt::Display;
use std::io::{self, Write as _};

/// Each text is one clause.
pub enum WindowsCheckOutcome {
    Passed(String),
    Failed { detail: String, fix: String },
    Skipped(String),
}

impl WindowsCheckOutcome {
    pub fn passed(detail: impl Display) -> Self {
        Self::Passed(detail.to_string())
    }

    pub fn failed(detail: impl Display, fix: impl Display) -> Self {
        Self::Failed { detail: detail.to_string(), fix: fix.to_string() }
    }

    pub fn skipped(reason: impl Display) -> Self {
        Self::Skipped(reason.to_string())
    }

    /// For our own errors, which end with a semicolon and what to do. Any other gets the fix `default_fix`.
    pub fn from_error(error: impl Display, default_fix: &str) -> Self {
        let error = error.to_string();
        let (detail, fix) = error.rsplit_once("; ").unwrap_or((&error, default_fix));
        Self::failed(detail, fix)
    }
}

#[derive(Default)]
pub struct SelfTest {
    passed: u32,
    failed: u32,
    skipped: u32,
}

impl SelfTest {
    /// Prints at once, since the next check may wait for the network.
    pub fn record(&mut self, name: &str, outcome: WindowsCheckOutcome) {
        let (count, label, text) = match outcome {
            WindowsCheckOutcome::Passed(detail) => (&mut self.passed, "ok", detail),
            WindowsCheckOutcome::Failed { detail, fix } => {
                (&mut self.failed, "FAILED", format!("{detail}\n{:9}fix: {fix}", ""))
            }
            WindowsCheckOutcome::Skipped(reason) => (&mut self.skipped, "skipped", reason),
        };
        *count += 1;
        // `finish` reports an output that is closed.
        let _ = writeln!(io::stdout(), "{label:9}{name}: {text}");
    }

    /// Returns whether no check has failed.
    pub fn finish(self) -> io::Result<bool> {
        let Self { passed, failed, skipped } = self;
        writeln!(io::stdout(), "{passed} passed, {failed} failed, {skipped} skipped").map(|()| failed == 0)
    }
}
