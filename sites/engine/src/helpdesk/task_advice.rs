//! Which task fits a user's trouble, and why the operator cannot do others.

use super::outcome;
use super::person_status::PersonStatus;
use crate::locale::{Message, MessageKey};
use crate::reset_ability::obstacle::ResetObstacle;
use passquorum_domain::policy::helpdesk::HelpdeskTask;

impl PersonStatus {
    /// The task that removes what is in the user's way, whether or not the operator may do it.
    pub fn suggested_task(&self) -> Option<HelpdeskTask> {
        let task = match self.verdict.obstacle {
            Some(ResetObstacle::Disabled) => HelpdeskTask::EnableAccount,
            Some(ResetObstacle::Expired) => return None,
            _ if self.record.status.locked => HelpdeskTask::UnlockAccount,
            // Unlocking first would let an impostor use their methods.
            _ if self.is_locked_by_objection() || self.has_clearable_objection() => return None,
            _ if self.any_lock_until.is_some() => HelpdeskTask::UnlockProfile,
            _ if self.new_until.is_some() => HelpdeskTask::SendFirstPasswordLink,
            Some(ResetObstacle::NotRegistered | ResetObstacle::TooFewMethods) => HelpdeskTask::AssignPasscode,
            _ if !self.methods_off.is_empty() => HelpdeskTask::AssignPasscode,
            _ => return None,
        };
        let is_done = task == HelpdeskTask::AssignPasscode && self.passcode_until.is_some();
        (!is_done && self.is_applicable(task)).then_some(task)
    }

    /// The name of a task and why the operator cannot do it now, if so.
    pub fn refusal(&self, task: HelpdeskTask) -> Option<(MessageKey, Message)> {
        let reason = self.authorize(task, None).err()?;
        Some((
            outcome::label(task),
            if self.is_in_workflow(task) {
                MessageKey("only-in-workflow").into()
            } else {
                reason.user_message()
            },
        ))
    }

    /// Whether the operator cannot remove a method, but can assign a passcode with which the user does it.
    pub fn needs_passcode_for_removal(&self) -> bool {
        self.check_allowed(HelpdeskTask::RemoveMethod, None).is_err()
            && !self.is_in_workflow(HelpdeskTask::RemoveMethod)
            && self.check_allowed(HelpdeskTask::AssignPasscode, None).is_ok()
            && self.check_deliverable(HelpdeskTask::AssignPasscode).is_ok()
    }

    fn is_in_workflow(&self, task: HelpdeskTask) -> bool {
        self.offered_workflows().any(|workflow| workflow.tasks.contains(task))
    }

    /// The tasks that would change something but are not allowed, even for a verified caller, grouped by the reason.
    pub fn forbidden_tasks(&self) -> Vec<(Message, Vec<MessageKey>)> {
        let mut groups: Vec<(Message, Vec<MessageKey>)> = Vec::new();
        for task in HelpdeskTask::ALL {
            let is_relevant =
                self.is_effective(task) && !self.is_in_workflow(task) && self.suggested_task() != Some(task);
            let Some(reason) = self
                .check_allowed(task, None)
                .and_then(|()| self.check_deliverable(task))
                .err()
                .filter(|_| is_relevant)
                .map(|reason| reason.user_message())
            else {
                continue;
            };
            let reason = if self.standing.is_staff() && !self.is_own_account {
                MessageKey("is-staff").into()
            } else {
                reason
            };
            match groups.iter_mut().find(|(existing, _)| *existing == reason) {
                Some((_, tasks)) => tasks.push(outcome::label(task)),
                None => groups.push((reason, vec![outcome::label(task)])),
            }
        }
        groups
    }
}
