//! Fake scripts and commands. They return what a test sets, and record their input.

#![expect(clippy::unwrap_used, reason = "a fake that is wrong must stop the test")]

use async_trait::async_trait;
use passquorum_domain::policy::workflow::Identifier;
use passquorum_domain::ports::{
    Answered, ExtensionError, Extensions, Printed, Ran, ScriptFault, ScriptInput,
};
use std::sync::Mutex;

type Answer = Box<dyn Fn(&ScriptInput) -> Result<Answered, ExtensionError> + Send>;

#[derive(Default)]
pub(crate) struct FakeExtensions {
    answer: Mutex<Option<Answer>>,
    /// The input of each run, as JSON.
    told: Mutex<Vec<String>>,
    printed: Mutex<Printed>,
}

impl FakeExtensions {
    /// The command that the node allows.
    pub(crate) const COMMAND: &'static str = "new_badge";
    /// A script that contains this text has a syntax error.
    pub(crate) const SLIP: &'static str = "(((";

    pub(crate) fn answer(
        &self,
        with: impl Fn(&ScriptInput) -> Result<Answered, ExtensionError> + Send + 'static,
    ) {
        *self.answer.lock().unwrap() = Some(Box::new(with));
    }

    /// Adds a line to the output of every run.
    pub(crate) fn print(&self, line: usize, text: &str) {
        self.printed.lock().unwrap().add(line, text);
    }

    /// The inputs recorded since the last call.
    pub(crate) fn told(&self) -> Vec<String> {
        std::mem::take(&mut self.told.lock().unwrap())
    }

    fn ask(&self, told: &ScriptInput) -> Ran {
        self.told.lock().unwrap().push(serde_json::to_string(told).unwrap());
        let answer = self.answer.lock().unwrap();
        let answer = answer.as_ref().map_or_else(|| Ok(Answered::default()), |answer| answer(told));
        Ran { answer, printed: self.printed.lock().unwrap().clone() }
    }
}

#[async_trait]
impl Extensions for FakeExtensions {
    async fn check(&self, script: &str) -> Result<(), ExtensionError> {
        let before = script.split(Self::SLIP).next().unwrap();
        if before.len() == script.len() {
            return Ok(());
        }
        let line = before.lines().count();
        let column = before.lines().next_back().unwrap_or("").len() + 1;
        Err(ScriptFault { line, column, message: "a bracket too many".into() }.into())
    }

    async fn script(&self, _: &str, told: &ScriptInput) -> Ran {
        self.ask(told)
    }

    fn allows(&self, name: &Identifier) -> bool {
        name.as_str() == Self::COMMAND
    }

    async fn command(&self, name: &Identifier, told: &ScriptInput) -> Ran {
        if !self.allows(name) {
            return Ran::from(Err(ExtensionError::NotAllowed(name.clone())));
        }
        self.ask(told)
    }
}
