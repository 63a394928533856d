//! The steps that resolve a user's objection. The password comes first, since an impostor can sign in with it until it is replaced.

use super::HelpdeskUserPage;
use passquorum_domain::policy::helpdesk::HelpdeskTask::{
    self, AssignPasscode, RemoveMethod, ResetPassword, UnlockProfile,
};
use passquorum_sites_engine::helpdesk::objection::ObjectionStatus;
use passquorum_sites_engine::locale::MessageKey;

pub(super) struct ObjectionStep {
    pub(super) task: HelpdeskTask,
    pub(super) label: MessageKey,
    pub(super) is_done: bool,
}

impl HelpdeskUserPage {
    fn open_objection(&self) -> Option<&ObjectionStatus> {
        self.user
            .objection
            .as_ref()
            .filter(|objection| !objection.is_resolved() && !self.user.is_privileged())
    }

    fn all_objection_steps(&self) -> Vec<ObjectionStep> {
        let Some(objection) = self.open_objection() else { return Vec::new() };
        let has_suspended = !objection.credentials.is_empty() || !objection.profile.is_empty();
        // What an approval does not remove is meant to work again.
        let has_suspended =
            has_suspended && !(self.user.is_approved() && self.user.refusal(RemoveMethod).is_some());
        let mut steps = vec![ObjectionStep {
            task: ResetPassword,
            label: MessageKey("reset-title"),
            is_done: objection.has_new_password,
        }];
        steps.extend(has_suspended.then_some(ObjectionStep {
            task: RemoveMethod,
            label: MessageKey("objection-remove-step"),
            is_done: false,
        }));
        steps.extend(objection.is_clearable.then_some(ObjectionStep {
            task: UnlockProfile,
            label: MessageKey("objection-clear"),
            is_done: false,
        }));
        steps
    }

    /// None until the caller is verified.
    pub(super) fn objection_steps(&self) -> Vec<ObjectionStep> {
        if self.user.caller.allows_tasks() { self.all_objection_steps() } else { Vec::new() }
    }

    pub(super) fn next_objection_step(&self) -> Option<HelpdeskTask> {
        self.objection_steps()
            .into_iter()
            .find(|step| !step.is_done && self.user.refusal(step.task).is_none())
            .map(|step| step.task)
    }

    /// Whether the task has a form beside the steps.
    pub(super) fn offers_apart(&self, task: HelpdeskTask) -> bool {
        self.user.offers(task) && self.objection_steps().iter().all(|step| step.task != task || step.is_done)
    }

    /// What a request for approval proposes. A user who keeps no method needs a passcode to register again.
    pub(super) fn recovery_tasks(&self) -> Vec<HelpdeskTask> {
        let mut tasks: Vec<_> = self
            .all_objection_steps()
            .into_iter()
            .filter(|step| !step.is_done)
            .map(|step| step.task)
            .collect();
        let keeps_none = tasks.contains(&RemoveMethod)
            && self.user.credentials.iter().all(|credential| credential.is_suspended);
        tasks.extend(keeps_none.then_some(AssignPasscode));
        tasks
    }

    pub(super) fn disputed_profile_names(&self) -> Vec<String> {
        let profile = self.user.objection.as_ref().map(|objection| objection.profile).unwrap_or_default();
        let parts = [
            (profile.has_answers, MessageKey("fact-questions")),
            (profile.has_address, MessageKey("private-address")),
        ];
        parts
            .into_iter()
            .filter(|(is_disputed, _)| *is_disputed)
            .map(|(_, name)| self.page.t(name.0))
            .collect()
    }

    pub(super) fn disputed_names(&self) -> Vec<String> {
        let credentials =
            self.user.disputed_credentials().map(|credential| credential.describe(self.page.texts()));
        credentials.chain(self.disputed_profile_names()).collect()
    }
}
