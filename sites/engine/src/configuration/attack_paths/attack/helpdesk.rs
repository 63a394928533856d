//! What an attacker gains from an operator, whom they have deceived or whose account they hold.

use super::{AttackAsset, AttackGain, AttackScenario, AttackerState, knows_answers};
use passquorum_domain::policy::helpdesk::{CallerCheck, CallerQuestions, HelpdeskTask};
use passquorum_domain::policy::workflow::{RegistrableMethod, WorkflowKind};

impl AttackScenario<'_> {
    pub(super) fn helpdesk_gains(&self, attacker: &AttackerState<'_>) -> Vec<AttackGain> {
        let helpdesk = &self.policy.helpdesk;
        if !attacker.has_asset(AttackAsset::Operator) || self.victim.traits.is_privileged {
            return Vec::new();
        }
        let question_check = helpdesk
            .verification
            .filter(|question_check| question_check.questions > 0 && self.policy.uses_questions());
        let visible_check =
            question_check.filter(|question_check| question_check.check == CallerCheck::OperatorSees);
        let safeguards = &self.policy.safeguards;
        let is_approved = safeguards.approvers.is_empty()
            || attacker.has_asset(AttackAsset::SecondPerson)
            || (attacker.has_asset(AttackAsset::ApproverPassword)
                && self.password_approves_at.contains(&attacker.location()));
        let confirms_number = self.confirms_number(attacker);
        let learns_passcode =
            !safeguards.send_passcodes || confirms_number || self.receives_passcode(attacker);
        let is_verified = helpdesk.verification.is_none()
            || (helpdesk.another_way && is_approved)
            || confirms_number
            || visible_check.is_some()
            || (question_check.is_some() && knows_answers(attacker))
            || self.policy.caller_factors().any(|factor| self.passes_factor(attacker, factor));
        let is_permitted = |task| {
            let mut workflow_ids =
                std::iter::once(None).chain(helpdesk.workflows.iter().map(|workflow| Some(workflow.id)));
            is_verified && workflow_ids.any(|workflow_id| helpdesk.permits(task, workflow_id))
        };
        let password = self.allows_reset(self.policy.notices).then_some(AttackGain::Password(self.goal));
        let has_credentials = !self.victim.registered.is_empty() && !attacker.has_removed_credentials();
        let task_gains =
            HelpdeskTask::ALL.into_iter().filter(|task| is_permitted(*task)).filter_map(|task| match task {
                HelpdeskTask::ResetPassword => password,
                HelpdeskTask::SendFirstPasswordLink => {
                    password.filter(|_| self.policy.first_password.enabled && !has_credentials)
                }
                HelpdeskTask::AssignPasscode => learns_passcode.then_some(AttackGain::Passcode),
                HelpdeskTask::RemoveMethod => Some(AttackGain::NoCredentials),
                HelpdeskTask::EnforceUpdate => Some(AttackGain::DemandedQuestions),
                HelpdeskTask::UnlockProfile
                | HelpdeskTask::ForceChange
                | HelpdeskTask::UnlockAccount
                | HelpdeskTask::EnableAccount => None,
            });
        let sees_answers =
            visible_check.is_some_and(|visible_check| visible_check.from != CallerQuestions::Helpdesk);
        task_gains.chain(sees_answers.then_some(AttackGain::SeenAnswers)).collect()
    }

    fn confirms_number(&self, attacker: &AttackerState<'_>) -> bool {
        let reset = self.policy.workflow(WorkflowKind::ForgotPassword);
        reset.is_some_and(|workflow| self.policy.is_open(workflow, attacker.location()))
            && self.call_methods.is_some_and(|methods| self.passes_choice(attacker, methods))
    }

    /// As `helpdesk/passcode/delivery.rs` chooses the address.
    fn receives_passcode(&self, attacker: &AttackerState<'_>) -> bool {
        let owns_address = attacker.has_own_method(RegistrableMethod::PrivateAddress)
            && (!self.victim.registered.is_empty() || attacker.has_own_factor());
        self.config.general.email.is_some() && (attacker.has_asset(AttackAsset::Mailbox) || owns_address)
    }
}
