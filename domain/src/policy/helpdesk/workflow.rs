//! Workflows of the helpdesk: several tasks that an operator does for a user in one go.
//!
//! Invariant: a [`TaskOrder`] has each task at most once, in an order in which no task defeats another.

use super::HelpdeskTask;
use crate::policy::workflow::{CustomActivity, Identifier};
use crate::types::ids::WorkflowId;
use crate::types::translations::Translations;
use serde::{Deserialize, Serialize};

/// Tasks that operators do in one go. This is a permission of its own: its tasks are allowed within it even
/// if the policy does not allow them one by one.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct HelpdeskWorkflow {
    pub id: WorkflowId,
    /// The name that operators see; at most 100 characters.
    pub name: String,
    /// Translations of `name`.
    #[serde(default, skip_serializing_if = "Translations::is_empty")]
    pub names: Translations,
    /// Its purpose; at most 500 characters.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub description: String,
    /// Translations of `description`.
    #[serde(default, skip_serializing_if = "Translations::is_empty")]
    pub descriptions: Translations,
    /// Whether operators may use it.
    pub enabled: bool,
    pub tasks: TaskOrder,
    /// A form that operators fill in before anything is done, and the check of it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub first: Option<Box<CustomActivity>>,
}

impl HelpdeskWorkflow {
    /// The maximum number of helpdesk workflows in a policy.
    pub const MAX_PER_POLICY: usize = 20;

    /// The node command that runs before the tasks.
    #[must_use]
    pub fn command(&self) -> Option<&Identifier> {
        self.first.as_ref()?.command.as_ref()
    }
}

/// Tasks in a valid order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "Vec<HelpdeskTask>", into = "Vec<HelpdeskTask>")]
pub struct TaskOrder(Vec<HelpdeskTask>);

/// Why a list of tasks is not a valid [`TaskOrder`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum TaskOrderError {
    /// No task.
    #[error("name at least one action")]
    Empty,
    #[error("{0} is listed twice")]
    Duplicate(HelpdeskTask),
    /// A task before another one that has to come first.
    #[error("put {later} after {first}: {reason}")]
    TooEarly {
        /// The task that has to come later.
        later: HelpdeskTask,
        /// The task that has to come first.
        first: HelpdeskTask,
        reason: &'static str,
    },
    #[error("{0} cannot be part of a workflow; allow it as a single action")]
    StandaloneOnly(HelpdeskTask),
}

/// Ordering constraints: the earlier task, the later task, and the reason.
const ORDER_CONSTRAINTS: [(HelpdeskTask, HelpdeskTask, &str); 3] = [
    (HelpdeskTask::ResetPassword, HelpdeskTask::ForceChange, "a new password cancels the forced change"),
    (
        HelpdeskTask::ResetPassword,
        HelpdeskTask::EnableAccount,
        "else the account is open to whoever knows the old password",
    ),
    (
        HelpdeskTask::UnlockProfile,
        HelpdeskTask::AssignPasscode,
        "a passcode is not taken while the lock holds",
    ),
];

impl TaskOrder {
    pub fn iter(&self) -> impl Iterator<Item = HelpdeskTask> {
        self.0.iter().copied()
    }

    #[must_use]
    pub fn contains(&self, task: HelpdeskTask) -> bool {
        self.0.contains(&task)
    }
}

impl TryFrom<Vec<HelpdeskTask>> for TaskOrder {
    type Error = TaskOrderError;

    fn try_from(tasks: Vec<HelpdeskTask>) -> Result<Self, TaskOrderError> {
        if tasks.is_empty() {
            return Err(TaskOrderError::Empty);
        }
        if let Some(task) =
            tasks.iter().find(|task| HelpdeskTask::workflow_tasks().all(|other| other != **task))
        {
            return Err(TaskOrderError::StandaloneOnly(*task));
        }
        let index_of = |task: HelpdeskTask| tasks.iter().position(|other| *other == task);
        if let Some((_, task)) =
            tasks.iter().enumerate().find(|(index, task)| index_of(**task) != Some(*index))
        {
            return Err(TaskOrderError::Duplicate(*task));
        }
        for (first, later, reason) in ORDER_CONSTRAINTS {
            if let (Some(first_index), Some(later_index)) = (index_of(first), index_of(later))
                && later_index < first_index
            {
                return Err(TaskOrderError::TooEarly { later, first, reason });
            }
        }
        Ok(Self(tasks))
    }
}

impl From<TaskOrder> for Vec<HelpdeskTask> {
    fn from(order: TaskOrder) -> Self {
        order.0
    }
}
