//! Fake scripts and commands. They return what a test sets, and record their input.

#![expect(clippy::unwrap_used, reason = "a fake that is wrong must stop the test")]

use passquorum_async_methods::async_methods;
use passquorum_domain::policy::workflow::Identifier;
use passquorum_domain::ports::{
    ExtensionError, ExtensionOutcome, ExtensionRunner, ScriptError, ScriptInput, ScriptLog, ScriptOutput,
};
use std::sync::Mutex;

type Answer = Box<dyn Fn(&ScriptInput) -> Result<ScriptOutput, ExtensionError> + Send>;

#[derive(Default)]
pub(crate) struct FakeExtensions {
    answer: Mutex<Option<Answer>>,
    /// The input of each run, as JSON.
    inputs: Mutex<Vec<String>>,
    printed: Mutex<ScriptLog>,
}

impl FakeExtensions {
    /// The command that the node allows.
    pub(crate) const COMMAND: &'static str = "new_badge";
    /// A script that contains this text has a syntax error.
    pub(crate) const SLIP: &'static str = "(((";

    pub(crate) fn answer(
        &self,
        with: impl Fn(&ScriptInput) -> Result<ScriptOutput, ExtensionError> + Send + 'static,
    ) {
        *self.answer.lock().unwrap() = Some(Box::new(with));
    }

    /// Adds a line to the output of every run.
    pub(crate) fn print(&self, line: usize, text: &str) {
        self.printed.lock().unwrap().add(line, text);
    }

    /// The inputs recorded since the last call.
    pub(crate) fn take_inputs(&self) -> Vec<String> {
        std::mem::take(&mut self.inputs.lock().unwrap())
    }

    fn respond(&self, input: &ScriptInput) -> ExtensionOutcome {
        self.inputs.lock().unwrap().push(serde_json::to_string(input).unwrap());
        let answer = self.answer.lock().unwrap();
        let result = answer.as_ref().map_or_else(|| Ok(ScriptOutput::default()), |answer| answer(input));
        ExtensionOutcome { result, log: self.printed.lock().unwrap().clone() }
    }
}

#[async_methods]
impl ExtensionRunner for FakeExtensions {
    async fn check_script(&self, script: &str) -> Result<(), ExtensionError> {
        let before = script.split(Self::SLIP).next().unwrap();
        if before.len() == script.len() {
            return Ok(());
        }
        let line = before.lines().count();
        let column = before.lines().next_back().unwrap_or("").len() + 1;
        Err(ScriptError { line, column, message: "a bracket too many".into() }.into())
    }

    async fn run_script(&self, _: &str, input: &ScriptInput) -> ExtensionOutcome {
        self.respond(input)
    }

    fn allows_command(&self, name: &Identifier) -> bool {
        name.as_str() == Self::COMMAND
    }

    async fn run_command(&self, name: &Identifier, input: &ScriptInput) -> ExtensionOutcome {
        if !self.allows_command(name) {
            return ExtensionOutcome::from(Err(ExtensionError::NotAllowed(name.clone())));
        }
        self.respond(input)
    }
}
