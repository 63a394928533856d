//! The latest runs of administrators' scripts and commands on this node, in memory. The error page of a user shows only the error code
//! and the id of the request. With that id the author of the script finds here what happened.
//!
//! Invariants: the list contains no personal data except what a script or command prints itself: no name, no attribute, no input, and
//! no text of a refusal. If a run received a user's input, only administrators with the full role see more than its outcome: otherwise
//! a policy administrator could ask users for their password and read it here. The same goes for commands, which run as the node's
//! user and may print any file that this user can read.

use passquorum_domain::ports::{ScriptInput, ScriptLog, ScriptPhase};
use passquorum_domain::types::ids::{PolicyId, WorkflowId};
use passquorum_domain::types::time::{Span, Timestamp};
use serde::Serialize;
use std::collections::VecDeque;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use uuid::Uuid;

/// The number of runs in the list. Each run has a limited size, so the list has too.
const MAX_RUNS: usize = 200;

/// The place where a script or command runs, and for which request.
#[derive(Debug, Clone, Serialize)]
pub struct ScriptLocation {
    /// The id that the user's error page and the log show.
    pub request: Uuid,
    pub policy: PolicyId,
    /// None for a draft.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub workflow: Option<WorkflowId>,
    /// The name of the activity in the designer.
    pub activity: String,
    pub phase: ScriptPhase,
    /// Whether it is a command, or a script that received the user's input or stored values that may come from it.
    #[serde(skip)]
    pub is_private: bool,
}

impl ScriptLocation {
    /// The place of a run with this input.
    pub fn with_input(&self, input: &ScriptInput) -> Self {
        let is_private =
            input.phase == ScriptPhase::Executing || !(input.form.is_empty() && input.values.is_empty());
        Self { phase: input.phase, is_private, ..self.clone() }
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "outcome", content = "why", rename_all = "kebab-case")]
pub enum ScriptOutcome {
    /// The user could continue.
    WentOn,
    /// The user was refused and read the reason.
    Refused,
    /// It failed, was stopped or found no free place. The text says where and why.
    Failed(String),
}

#[derive(Debug, Clone, Serialize)]
pub struct ScriptRun {
    #[serde(flatten)]
    pub location: ScriptLocation,
    pub at: Timestamp,
    pub took: Span,
    #[serde(flatten)]
    pub outcome: ScriptOutcome,
    pub printed: ScriptLog,
}

impl ScriptRun {
    pub fn has_failed(&self) -> bool {
        matches!(self.outcome, ScriptOutcome::Failed(_))
    }
}

#[derive(Debug, Clone, Default)]
pub struct ScriptRuns(Arc<Mutex<VecDeque<ScriptRun>>>);

impl ScriptRuns {
    /// Adds a run. If the list is full, it drops the oldest run of the larger group, failed or not failed. So a failure can still be
    /// found after a busy hour.
    pub fn record(&self, run: ScriptRun) {
        let mut runs = self.lock();
        runs.push_back(run);
        if runs.len() > MAX_RUNS {
            let failed = runs.iter().filter(|run| run.has_failed()).count();
            let mostly_failed = failed > runs.len() - failed;
            let oldest = runs.iter().position(|run| run.has_failed() == mostly_failed);
            if let Some(oldest) = oldest {
                runs.remove(oldest);
            }
        }
    }

    /// The matching runs, the latest first.
    pub fn latest(&self, filter: impl Fn(&ScriptRun) -> bool) -> Vec<ScriptRun> {
        self.lock().iter().rev().filter(|run| filter(run)).cloned().collect()
    }

    /// Removes and returns all runs, the oldest first.
    pub fn take_all(&self) -> VecDeque<ScriptRun> {
        std::mem::take(&mut self.lock())
    }

    /// A panic while the lock is held leaves no half-done change, so a poisoned lock is usable.
    fn lock(&self) -> MutexGuard<'_, VecDeque<ScriptRun>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
