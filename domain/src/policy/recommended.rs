//! The safeguards that a policy has unless its author says "off".

use super::ManagementPolicy;
use super::helpdesk::{CallerCheck, CallerVerification, HelpdeskTask};
use super::methods::ListedMethod;
use super::safeguards::ApproverKind;
use super::workflow::{Factor, MethodStrength, PrivilegedRequirement, ProofRequirement, WorkflowKind};
use crate::types::time::Span;
use crate::types::utc::Date;

/// How long a user has to object to a helpdesk passcode.
pub const PASSCODE_DELAY: Span = Span::minutes(15);
/// How long users have to register.
pub const GRACE_DAYS: u16 = 30;

pub(crate) fn built_in_factors(has_passkeys: bool) -> impl Iterator<Item = Factor> {
    has_passkeys.then_some(Factor::Passkey).into_iter().chain([Factor::App, Factor::RecoveryCode])
}

impl ManagementPolicy {
    /// Sets each field for whose path `is_absent` holds to its safe value, if the policy meets its prerequisite. The methods stay.
    pub fn add_safeguards(&mut self, is_absent: impl Fn(&str) -> bool) {
        let lacks = |key: &str| is_absent(&format!("safeguards.{key}"));
        if is_absent("helpdesk.tasks") {
            self.helpdesk.tasks.insert(HelpdeskTask::RemoveMethod);
        }
        if is_absent("helpdesk.verification") && self.helpdesk.verification.is_none() {
            self.require_verification();
        }
        let verifies = self.helpdesk.verification.is_some();
        let has_numbers = verifies && !self.always_needs_approval();
        let has_two_methods = self.offers_two_methods();

        let safeguards = &mut self.safeguards;
        safeguards.turn_protections_on(lacks);
        safeguards.registration_inside_only |= lacks("registration_inside_only");
        safeguards.outside_change_needs_method |= lacks("outside_change_needs_method");
        safeguards.outside_private_address |= lacks("outside_private_address");
        safeguards.verify_by_number |= has_numbers && lacks("verify_by_number");
        if safeguards.outside_change_needs_method && lacks("inside_only_tasks") {
            safeguards.inside_only_tasks.insert(WorkflowKind::Notifications);
        }
        if has_two_methods && lacks("outside_methods") {
            safeguards.outside_methods = Some(2);
        }
        if verifies && lacks("approvers") {
            safeguards.approvers.insert(ApproverKind::Staff);
        }
        if lacks("passcode_delay") {
            safeguards.passcode_delay = Some(PASSCODE_DELAY);
        }
    }

    /// Offers the built-in factors in place of security questions. Until `last_day`, answers that are enough today stay so.
    pub fn replace_questions(&mut self, has_passkeys: bool, last_day: Option<Date>) {
        let mut list = self.method_list();
        // Until that date answers alone are enough, which would weaken a list that demands more.
        let are_enough = list.needs.missing_count(&[MethodStrength::Basic]) == 0;
        list.questions_until = last_day.filter(|_| are_enough);
        list.offered.retain(|method| *method != ListedMethod::Questions);
        for method in built_in_factors(has_passkeys).map(ListedMethod::Factor) {
            if !list.offered.contains(&method) {
                list.offered.push(method);
            }
        }
        list.privileged.get_or_insert(PrivilegedRequirement {
            groups: Vec::new(),
            needs: ProofRequirement::PASSKEY_OR_TWO,
        });
        self.set_methods(list);
    }

    /// Whether no operator can verify a caller alone.
    #[must_use]
    pub fn always_needs_approval(&self) -> bool {
        !self.safeguards.approvers.is_empty()
            && !self.safeguards.verify_by_number
            && self.helpdesk.another_way
            && self.helpdesk.verification.as_ref().is_some_and(|verification| verification.questions == 0)
            && self.caller_factors().next().is_none()
    }

    /// The raise to feature level 12 calls this, so logs replay it.
    pub fn verify_callers(&mut self) {
        self.safeguards.verify_by_number = !self.always_needs_approval();
        self.require_verification();
    }

    pub fn require_verification(&mut self) {
        let is_leaving_questions = self.uses_questions() && !self.registers_questions();
        let helpdesk = &mut self.helpdesk;
        // Operators who could help everybody must still be able to help a user without a method.
        helpdesk.another_way |= helpdesk.verification.is_none();
        let verification = helpdesk
            .verification
            .get_or_insert(CallerVerification { questions: 0, ..CallerVerification::FORM_DEFAULT });
        // They would verify callers even after the last day for questions.
        if is_leaving_questions {
            verification.questions = 0;
        }
        // An operator who sees the answers needs no caller.
        if verification.check == CallerCheck::OperatorSees {
            verification.check = CallerCheck::OperatorTypes;
        }
    }
}
