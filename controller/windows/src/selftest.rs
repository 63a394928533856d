//! Prints the checks of a self-test, one line each.

use std::fmt::Display;
use std::io::{self, Write as _};

/// Each text is one clause.
pub enum WindowsCheckOutcome {
    Passed(String),
    Failed { seen: String, fix: String },
    Skipped(String),
}

impl WindowsCheckOutcome {
    pub fn passed(seen: impl Display) -> Self {
        Self::Passed(seen.to_string())
    }

    pub fn failed(seen: impl Display, fix: impl Display) -> Self {
        Self::Failed { seen: seen.to_string(), fix: fix.to_string() }
    }

    pub fn skipped(why: impl Display) -> Self {
        Self::Skipped(why.to_string())
    }

    /// For our own errors, which end with a semicolon and what to do. Any other gets the fix `otherwise`.
    pub fn of_error(error: impl Display, otherwise: &str) -> Self {
        let error = error.to_string();
        let (seen, fix) = error.rsplit_once("; ").unwrap_or((&error, otherwise));
        Self::failed(seen, fix)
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
    pub fn check(&mut self, name: &str, outcome: WindowsCheckOutcome) {
        let (count, word, text) = match outcome {
            WindowsCheckOutcome::Passed(seen) => (&mut self.passed, "ok", seen),
            WindowsCheckOutcome::Failed { seen, fix } => {
                (&mut self.failed, "FAILED", format!("{seen}\n{:9}fix: {fix}", ""))
            }
            WindowsCheckOutcome::Skipped(why) => (&mut self.skipped, "skipped", why),
        };
        *count += 1;
        // `finish` reports an output that is closed.
        let _ = writeln!(io::stdout(), "{word:9}{name}: {text}");
    }

    /// Returns whether no check has failed.
    pub fn finish(self) -> io::Result<bool> {
        let Self { passed, failed, skipped } = self;
        writeln!(io::stdout(), "{passed} passed, {failed} failed, {skipped} skipped").map(|()| failed == 0)
    }
}
