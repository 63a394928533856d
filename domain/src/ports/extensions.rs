//! Scripts that administrators wrote, and commands that a node's settings allow. Both run outside the node's
//! process.

use crate::policy::workflow::Identifier;
use crate::types::error_code::ErrorCode;
use crate::types::utc::DateTimeParts;
use passquorum_async_methods::async_methods;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, VecDeque};
use std::fmt;
use zeroize::Zeroize as _;

/// When a custom activity, or the additions around a built-in one, run. A script handles each phase in the
/// function of that name, if it has one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ScriptPhase {
    /// Before its page is shown.
    PreLoad,
    /// After its form was filled in. For a built-in activity the entered values are not passed on.
    PostLoad,
    /// After the form was checked, before anything is done.
    PreExecuting,
    /// The command runs.
    Executing,
}

impl ScriptPhase {
    /// Its name in scripts.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::PreLoad => "pre_load",
            Self::PostLoad => "post_load",
            Self::PreExecuting => "pre_executing",
            Self::Executing => "executing",
        }
    }
}

/// What scripts and commands receive. It is not `Debug`, and is wiped: a command receives secrets.
#[derive(Clone, Serialize, Deserialize)]
pub struct ScriptInput {
    pub phase: ScriptPhase,
    /// The current time: neither scripts nor their engine have a clock.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub time: Option<DateTimeParts>,
    /// The user's `objectGUID`, for a command. Neither the script nor the author of the activity can change
    /// it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub person: Option<String>,
    /// The user's attributes that the activity declares; missing ones are empty.
    pub user: BTreeMap<String, String>,
    /// What was entered.
    pub form: BTreeMap<Identifier, String>,
    /// The values that earlier activities of the run have stored.
    pub values: BTreeMap<Identifier, String>,
}

impl Drop for ScriptInput {
    fn drop(&mut self) {
        self.form.values_mut().for_each(|value| value.zeroize());
    }
}

/// What a script or command returns.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct ScriptOutput {
    /// The reason, for the user, why they cannot continue; `None` if they can.
    pub refuse: Option<String>,
    /// Paragraphs that the page shows after the instruction. For [`ScriptPhase::PreLoad`] only, which comes before
    /// the page.
    pub show: Vec<String>,
    /// Values to store for later activities.
    pub set: BTreeMap<Identifier, String>,
}

impl ScriptOutput {
    /// The longest text for users, in bytes of all paragraphs.
    pub const MAX_TEXT_BYTES: usize = 8_000;

    /// Reads an answer; `None` if it is not valid or too long.
    #[must_use]
    pub fn from_json(json: &[u8]) -> Option<Self> {
        let output: Self = serde_json::from_slice(json).ok()?;
        let texts = output.show.iter().chain(&output.refuse);
        (texts.map(String::len).sum::<usize>() <= Self::MAX_TEXT_BYTES).then_some(output)
    }
}

/// A line for administrators.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ScriptLogLine {
    /// The script line that printed it, counted from 1; 0 for a command's output.
    pub line: usize,
    pub text: String,
}

impl fmt::Display for ScriptLogLine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.line {
            0 => f.write_str(&self.text),
            line => write!(f, "line {line}: {}", self.text),
        }
    }
}

/// What a script or a command prints for administrators while it runs: its last lines. Only administrators
/// see them.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(transparent)]
pub struct ScriptLog(VecDeque<ScriptLogLine>);

impl ScriptLog {
    /// The maximum number of lines.
    pub const MAX_LINES: usize = 30;
    /// Lines are cut to this many characters.
    pub const MAX_LINE_LEN: usize = 200;

    /// Adds a text, line by line, and drops the oldest lines if there is no room.
    pub fn add(&mut self, line: usize, text: &str) {
        for text in text.lines().filter(|text| !text.trim().is_empty()) {
            let sanitized =
                text.chars().take(Self::MAX_LINE_LEN).map(|c| if c.is_control() { ' ' } else { c });
            self.0.push_back(ScriptLogLine { line, text: sanitized.collect() });
            if self.0.len() > Self::MAX_LINES {
                self.0.pop_front();
            }
        }
    }

    /// The lines, oldest first.
    pub fn lines(&self) -> impl Iterator<Item = &ScriptLogLine> {
        self.0.iter()
    }
}

/// An error in a script, with its position.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[error("{}{message}", position_prefix(.line, .column))]
pub struct ScriptError {
    /// Counted from 1; 0 for the script as a whole.
    pub line: usize,
    /// Counted from 1.
    pub column: usize,
    /// The problem. It contains nothing that the script received.
    pub message: String,
}

fn position_prefix(line: &usize, column: &usize) -> String {
    if *line == 0 { String::new() } else { format!("line {line}, column {column}: ") }
}

/// Why a script or command returned no answer.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ExtensionError {
    /// The limit of concurrent runs is reached, or the node stops; nothing was started.
    #[error("the maximum number of scripts or commands is running, or the node is stopping")]
    Busy,
    /// The script has an error or exceeded a limit.
    #[error("the script fails: {0}")]
    Script(#[from] ScriptError),
    /// The script's process did not end normally.
    #[error("the script was stopped: {0}")]
    Stopped(String),
    /// The settings of this node have no such command; nothing was started.
    #[error("the settings of this node allow no command {0}")]
    NotAllowed(Identifier),
    /// The command could not be started, or ended with a status that says that nothing was done.
    #[error("the command did nothing: {0}")]
    Failed(String),
    /// The command was interrupted, or ended without a result.
    #[error("what the command did is not known: {0}")]
    Unknown(String),
}

impl ExtensionError {
    #[must_use]
    pub fn code(&self) -> ErrorCode {
        match self {
            Self::Busy => ErrorCode::Busy,
            Self::Script(_) | Self::Stopped(_) => ErrorCode::ScriptFailed,
            Self::NotAllowed(_) => ErrorCode::CommandNotAllowed,
            Self::Failed(_) => ErrorCode::CommandFailed,
            Self::Unknown(_) => ErrorCode::UnknownOutcome,
        }
    }
}

/// The result and the output of one run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ExtensionOutcome {
    /// The answer, or the reason why there is none.
    pub result: Result<ScriptOutput, ExtensionError>,
    pub log: ScriptLog,
}

/// A run that printed nothing.
impl From<Result<ScriptOutput, ExtensionError>> for ExtensionOutcome {
    fn from(result: Result<ScriptOutput, ExtensionError>) -> Self {
        Self { result, log: ScriptLog::default() }
    }
}

/// Runs scripts and commands. Every run ends, and none can stop the node.
#[async_methods]
pub trait ExtensionRunner: Send + Sync {
    /// Reads a script without running it; [`ExtensionError::Script`] says where it is wrong.
    async fn check_script(&self, script: &str) -> Result<(), ExtensionError>;

    /// Runs a script.
    async fn run_script(&self, script: &str, input: &ScriptInput) -> ExtensionOutcome;

    /// Whether the settings of this node allow a command of this name.
    fn allows_command(&self, name: &Identifier) -> bool;

    /// Runs a command that this node's settings allow.
    async fn run_command(&self, name: &Identifier, input: &ScriptInput) -> ExtensionOutcome;
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_answer_is_taken_whole_or_not_at_all() {
        assert_eq!(ScriptOutput::from_json(b"{}"), Some(ScriptOutput::default()));
        let all = br#"{"refuse": "No.", "show": ["One.", "Two."], "set": {"badge": "7"}}"#;
        assert_eq!(ScriptOutput::from_json(all).unwrap().set.len(), 1);
        let long = format!(r#"{{"refuse": "{}"}}"#, "x".repeat(ScriptOutput::MAX_TEXT_BYTES + 1));
        for wrong in
            ["", "done", "null", r#"{"sett": {}}"#, r#"{"set": {"No": "x"}}"#, r#"{"set": {"a": 1}}"#, &long]
        {
            assert_eq!(ScriptOutput::from_json(wrong.as_bytes()), None, "{wrong}");
        }
    }

    #[test]
    fn the_last_lines_are_kept_and_none_without_end() {
        let mut log = ScriptLog::default();
        log.add(1, "first\n\n  \nand\tsecond");
        let texts = |log: &ScriptLog| log.lines().map(|line| line.text.clone()).collect::<Vec<_>>();
        assert_eq!(texts(&log), ["first", "and second"]);
        for number in 0..=ScriptLog::MAX_LINES {
            log.add(number, &format!("{number}{}", "é".repeat(ScriptLog::MAX_LINE_LEN)));
        }
        let lines: Vec<_> = log.lines().collect();
        assert_eq!((lines.len(), lines[0].line), (ScriptLog::MAX_LINES, 1));
        assert!(lines.iter().all(|line| line.text.chars().count() == ScriptLog::MAX_LINE_LEN));
    }
}
