//! Reads the list of a policy that stores none from its workflows, and keeps that list from changing what the policy does.
//!
//! A derived list shows only the first proof of *Forgot my password*. The workflows may demand more, and register other methods. So it
//! verifies no caller, makes nobody privileged, and does not decide who has registered or needs questions.

use super::{ManagementPolicy, MethodList};
use crate::policy::workflow::{Activity, Factor, Workflow, WorkflowKind};
use std::borrow::Cow;

impl ManagementPolicy {
    /// Its stored list, or else the one that comes closest to its *Forgot my password*.
    #[must_use]
    pub fn method_list(&self) -> MethodList {
        let forgot = self.workflows.iter().filter(|workflow| workflow.kind == WorkflowKind::ForgotPassword);
        let from_workflow =
            || forgot.flat_map(|workflow| &workflow.activities).find_map(MethodList::from_activity);
        self.methods.clone().or_else(from_workflow).unwrap_or_default()
    }

    /// Whether its list is derived. No workflow can then follow it, and the workflows decide who has registered.
    #[must_use]
    pub fn has_derived_list(&self) -> bool {
        self.methods.is_none()
    }

    /// Stores the list. In place of a derived one, it also replaces the methods of the built-in workflows and the helpdesk.
    pub fn set_methods(&mut self, list: MethodList) {
        if self.methods.replace(list).is_none() {
            self.workflows.iter_mut().for_each(Workflow::follow_policy_methods);
            self.helpdesk.caller_factors.clear();
        }
    }

    /// The activities of the workflows that users can start, and a stored list as one more.
    #[must_use]
    pub fn activities_and_list(&self) -> Vec<Cow<'_, Activity>> {
        let list = (!self.has_derived_list()).then(|| Activity::AuthenticationMethods(self.method_choice()));
        self.enabled_activities().map(Cow::Borrowed).chain(list.map(Cow::Owned)).collect()
    }

    /// Whether it can demand two methods outside, which only workflows that follow the list would ask for.
    #[must_use]
    pub fn offers_two_methods(&self) -> bool {
        self.methods.as_ref().is_some_and(|list| list.offered.len() > 1)
    }

    /// Whether its users choose security questions when they register, as far as its list decides that.
    #[must_use]
    pub fn registers_questions(&self) -> bool {
        self.methods.as_ref().is_none_or(MethodList::offers_questions)
    }

    /// The factors that verify a caller: the helpdesk's own, or else those of a stored list that work on the phone.
    pub fn caller_factors(&self) -> impl Iterator<Item = &Factor> {
        let configured = &self.helpdesk.caller_factors;
        let listed = self.methods.iter().filter(|_| configured.is_empty()).flat_map(MethodList::factors);
        configured.iter().chain(listed.filter(|factor| !factor.traits().needs_browser))
    }
}
