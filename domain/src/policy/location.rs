//! What a policy offers and requires inside and outside the organisation's network.

use super::ManagementPolicy;
use super::safeguards::Location;
use super::workflow::{
    Activity, AuthenticationMethod, CodeAddress, ProofRequirement, Workflow, WorkflowKind,
};
use std::borrow::Cow;

impl ManagementPolicy {
    /// Whether its list needs more methods at this location.
    #[must_use]
    pub fn requires_more(&self, location: Location) -> bool {
        location == Location::Outside && self.safeguards.outside_methods.is_some()
    }

    /// The policy with the list that holds at this location. It holds for an unlock too, in which a user could add a second method.
    #[must_use]
    pub fn at_location(&self, location: Location) -> Cow<'_, Self> {
        let (Location::Outside, Some(methods)) = (location, self.safeguards.outside_methods) else {
            return Cow::Borrowed(self);
        };
        let mut policy = self.clone();
        if let Some(list) = &mut policy.methods {
            list.needs = list.needs.combine(ProofRequirement { methods, ..ProofRequirement::PASSKEY_OR_TWO });
            list.questions_until = None;
        }
        Cow::Owned(policy)
    }

    /// Whether users can take a workflow at this location. One that resets or unlocks without the list would avoid what the list needs there.
    #[must_use]
    pub fn is_open(&self, workflow: &Workflow, location: Location) -> bool {
        self.allows_tasks_of(workflow, location)
            && !(self.requires_more(location) && recovers_without_list(workflow))
            && !(self.safeguards.change_needs_method(location) && resets_without_method(workflow))
    }

    /// Whether neither the workflow's kind nor any task that its steps perform is closed at this location.
    #[must_use]
    pub fn allows_tasks_of(&self, workflow: &Workflow, location: Location) -> bool {
        performed_tasks(workflow).into_iter().all(|task| self.safeguards.allows_task(task, location))
    }
}

/// A reset includes its unlock and registration, and the use of a passcode includes all three.
fn performed_tasks(workflow: &Workflow) -> Vec<WorkflowKind> {
    const REGISTRATIONS: [WorkflowKind; 2] = [WorkflowKind::Register, WorkflowKind::ManageProfile];
    let resets = workflow.activities.iter().any(|step| matches!(step, Activity::ResetPassword(_)));
    let mut tasks = vec![workflow.kind];
    let mut has_passcode = false;
    let mut has_method = false;
    for step in &workflow.activities {
        has_method |= step.proves_without_password();
        match step {
            Activity::ChangePassword(_) => tasks.push(WorkflowKind::ManagePasswords),
            Activity::SubscribeToNotifications(_) => tasks.push(WorkflowKind::Notifications),
            Activity::AuthenticateWithPasscode(_) => {
                has_passcode = true;
                tasks.push(WorkflowKind::UsePasscode);
            }
            _ if has_passcode => {}
            Activity::ResetPassword(_) => {
                tasks.push(WorkflowKind::ForgotPassword);
                tasks.extend((!has_method).then_some(WorkflowKind::ManagePasswords));
            }
            _ if resets && has_method => {}
            Activity::UnlockAccount(_) => tasks.push(WorkflowKind::UnlockAccount),
            Activity::EditProfile(_)
            | Activity::RegisterPrivateAddress(_)
            | Activity::RegisterMethods(_)
            | Activity::RegisterPolicyMethods(_)
                if !REGISTRATIONS.contains(&workflow.kind) =>
            {
                tasks.extend(REGISTRATIONS)
            }
            _ => {}
        }
    }
    tasks
}

fn recovers_without_list(workflow: &Workflow) -> bool {
    let mut unguarded = workflow.activities.iter().take_while(|step| {
        !matches!(step, Activity::AuthenticateWithPolicyMethods(_) | Activity::AuthenticateWithPasscode(_))
    });
    unguarded.any(|step| matches!(step, Activity::ResetPassword(_) | Activity::UnlockAccount(_)))
}

/// Such a reset is a change of the password by another name.
fn resets_without_method(workflow: &Workflow) -> bool {
    let mut unguarded = workflow.activities.iter().take_while(|step| {
        !step.proves_without_password() && !matches!(step, Activity::AuthenticateWithPasscode(_))
    });
    unguarded.any(|step| matches!(step, Activity::ResetPassword(_)))
}

impl AuthenticationMethod {
    /// Whether its code can go to the mailbox at work, which the password may open.
    pub(crate) fn uses_work_mailbox(&self) -> bool {
        matches!(self, Self::MailCode(code) if code.to.may_be_at_work())
    }
}

impl Activity {
    /// Whether it stops somebody who has only the password and the mailbox at work.
    #[must_use]
    pub fn resists_stolen_password(&self) -> bool {
        match self {
            Self::AuthenticateWithMailCode(code) => code.to == CodeAddress::Private,
            Self::AuthenticationMethods(choice) => {
                let by_mailbox = choice.offered.iter().filter(|method| method.uses_work_mailbox());
                let strengths: Vec<_> = by_mailbox.map(AuthenticationMethod::strength).collect();
                self.proves_without_password() && choice.needs.missing_count(&strengths) > 0
            }
            _ => self.proves_without_password(),
        }
    }

    /// Whether it asks for one of the user's methods, and does not accept the password instead.
    #[must_use]
    pub fn proves_without_password(&self) -> bool {
        match self {
            Self::AuthenticateWithQuestions(_)
            | Self::AuthenticateWithMailCode(_)
            | Self::AuthenticateWithFactor(_)
            | Self::AuthenticateWithPolicyMethods(_) => true,
            Self::AuthenticationMethods(choice) => {
                !choice.offered.iter().any(|method| matches!(method, AuthenticationMethod::Password(_)))
            }
            _ => false,
        }
    }
}
