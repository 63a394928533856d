//! Checks a policy's list of methods, and puts it in the place of the activities that stand for it.

use super::factors::{FactorSettings, MessageProvider};
use super::{ConfigValidator, RealmConfig, ValidationError};
use crate::policy::ManagementPolicy;
use crate::policy::methods::{ListedMethod, MethodList};
use crate::policy::safeguards::Location;
use crate::policy::scope::RoleScope;
use crate::policy::workflow::{
    Activity, AuthenticationMethod, AuthenticationMethods, CodeAddress, EditProfile, EmailCodeAuthentication,
    Factor, ProofRequirement, RegisterMethods, RegistrableMethod, RegistrationGoal, Workflow,
};
use crate::types::contact_kind::ContactKind;
use crate::types::time::{Span, Timestamp};
use std::collections::BTreeSet;

impl RealmConfig {
    /// Whether a code to the private address can be the method that the policy adds outside. In a list with a code by email it counts
    /// anyway.
    #[must_use]
    pub fn takes_private_address(&self, policy: &ManagementPolicy) -> bool {
        self.general.email.is_some() && takes_supplement(policy)
    }

    /// The provider that sends text messages to the recorded numbers of a policy's users.
    #[must_use]
    pub fn text_provider(&self, policy: &ManagementPolicy) -> Option<&MessageProvider> {
        self.general.factors.provider(policy.first_password.provider.as_ref()?)
    }

    #[must_use]
    pub fn reaches_contact(&self, policy: &ManagementPolicy, kind: ContactKind) -> bool {
        match kind {
            ContactKind::Address => self.general.email.is_some(),
            ContactKind::Number => self.text_provider(policy).is_some(),
        }
    }

    /// Whether the realm can send anything to a recorded contact of this policy.
    #[must_use]
    pub fn reaches_contacts(&self, policy: &ManagementPolicy) -> bool {
        [ContactKind::Address, ContactKind::Number].into_iter().any(|kind| self.reaches_contact(policy, kind))
    }

    /// The activities that a workflow's users go through. Only the offered methods depend on the time, never the number
    /// of steps: a run keeps its position.
    #[must_use]
    pub fn expand_activities(
        &self,
        policy: &ManagementPolicy,
        workflow: &Workflow,
        location: Location,
        now: Timestamp,
    ) -> Vec<Activity> {
        let local = policy.at_location(location);
        let (list, mut choice) = (local.method_list(), local.method_choice());
        let mut offered = registrable_methods(&list, &self.general.factors);
        let mut supplements = Vec::new();
        if self.takes_private_address(policy) {
            offered.insert(RegistrableMethod::PrivateAddress);
            supplements.push(CodeAddress::Private);
        }
        if takes_supplement(policy) && self.reaches_contacts(policy) {
            supplements.push(CodeAddress::RecordedContact);
        }
        let recovers =
            |step: &Activity| matches!(step, Activity::ResetPassword(_) | Activity::UnlockAccount(_));
        if location == Location::Outside
            && !supplements.is_empty()
            && workflow.activities.iter().any(recovers)
        {
            let code =
                |to| AuthenticationMethod::MailCode(EmailCodeAuthentication { to, ..Default::default() });
            choice.offered.extend(supplements.into_iter().map(code));
            choice.offered.truncate(AuthenticationMethods::MAX_METHODS);
            let needs = policy.method_list().needs;
            choice.before_private_address = Some(ProofRequirement { strong: needs.strong.max(1), ..needs });
        }
        let register = |goal| {
            let settings = RegisterMethods { offered: offered.clone(), min_count: 0, goal };
            (!offered.is_empty()).then_some(Activity::RegisterMethods(settings))
        };
        let may_need_more =
            list.questions_until.is_some() || offered.contains(&RegistrableMethod::RecoveryCodes);
        let mut steps = Vec::new();
        let mut is_check_due = false;
        for activity in &workflow.activities {
            let registers = matches!(activity, Activity::RegisterPolicyMethods(_));
            // Before the first action, so that all proofs come first and no user gets a password without registering.
            if activity.needs_proof() && std::mem::take(&mut is_check_due) && !registers {
                steps.extend(register(RegistrationGoal::PassListAgain));
            }
            match activity {
                Activity::AuthenticateWithPolicyMethods(_) => {
                    steps.push(proof_activity(&list, choice.clone(), now));
                    is_check_due = may_need_more;
                }
                _ if !registers => steps.push(activity.clone()),
                _ if offered.iter().eq([&RegistrableMethod::Questions]) => {
                    steps.push(Activity::EditProfile(EditProfile::default()));
                }
                _ => steps.extend(register(RegistrationGoal::PassList)),
            }
        }
        steps
    }
}

/// Whether a code that is no method of the list can be the one that the policy adds outside.
fn takes_supplement(policy: &ManagementPolicy) -> bool {
    let list = policy.method_list();
    policy.safeguards.outside_private_address
        && policy.requires_more(Location::Outside)
        && !list.offered.contains(&ListedMethod::EmailCode)
        && list.factors().any(|factor| *factor != Factor::Passkey)
}

fn proof_activity(list: &MethodList, mut choice: AuthenticationMethods, now: Timestamp) -> Activity {
    if list.questions_until.is_some_and(|last| !last.is_past(now)) {
        // They come last, so that the other methods keep their places in a run that outlasts the date.
        choice.offered.push(ListedMethod::Questions.to_authentication_method());
        (choice.questions_fade, choice.questions_suffice) = (true, true);
    }
    match choice.offered.as_slice() {
        [only] => only.to_activity(),
        _ => Activity::AuthenticationMethods(choice),
    }
}

fn registrable_methods(list: &MethodList, factors: &FactorSettings) -> BTreeSet<RegistrableMethod> {
    let to_registrable = |method: &ListedMethod| match method {
        ListedMethod::Questions => Some(RegistrableMethod::Questions),
        ListedMethod::EmailCode => Some(RegistrableMethod::PrivateAddress),
        ListedMethod::Factor(Factor::Passkey) => Some(RegistrableMethod::Passkey),
        ListedMethod::Factor(Factor::App) => Some(RegistrableMethod::App),
        ListedMethod::Factor(Factor::RecoveryCode) => Some(RegistrableMethod::RecoveryCodes),
        ListedMethod::Factor(Factor::Provider(name)) => factors
            .phone_providers()
            .any(|provider| provider.name == *name)
            .then_some(RegistrableMethod::Phone),
        ListedMethod::Factor(Factor::Radius | Factor::Identity(_)) => None,
    };
    list.offered.iter().filter_map(to_registrable).collect()
}

impl ConfigValidator {
    fn check_safeguards(&mut self, path: &str, policy: &ManagementPolicy) {
        self.check_groups(
            &format!("{path}.safeguards.protected_groups"),
            &policy.safeguards.protected_groups,
        );
        self.check_groups(&format!("{path}.safeguards.deputies"), &policy.safeguards.deputies);
        if let Some(delay) = policy.safeguards.passcode_delay {
            self.check_span(
                &format!("{path}.safeguards.passcode_delay"),
                delay,
                Span::minutes(1),
                Span::hours(72),
            );
        }
        if let Some(count) = policy.safeguards.outside_methods {
            let choice = policy.at_location(Location::Outside).method_choice();
            if count < 2 || policy.has_derived_list() || !choice.is_attainable() {
                self.add_error(format!("{path}.safeguards.outside_methods"), ValidationError::OutsideMethods);
            }
        }
    }

    pub(super) fn check_method_list(&mut self, path: &str, policy: &ManagementPolicy) {
        self.check_safeguards(path, policy);
        let Some(list) = &policy.methods else {
            for (index, workflow) in policy.workflows.iter().enumerate() {
                if workflow.activities.iter().any(Activity::follows_policy_methods) {
                    self.add_error(
                        format!("{path}.workflows[{index}].activities"),
                        ValidationError::NoMethodList,
                    );
                }
            }
            return;
        };
        let offered_path = format!("{path}.methods.offered");
        let distinct: BTreeSet<_> = list.offered.iter().map(ToString::to_string).collect();
        if distinct.len() != list.offered.len() || distinct.len() > MethodList::MAX_METHODS {
            self.add_error(offered_path.clone(), ValidationError::RepeatedMethod);
        } else if !policy.method_choice().is_attainable() {
            self.add_error(format!("{path}.methods.needs.methods"), ValidationError::TooFewMethods);
        }
        list.factors().for_each(|factor| self.check_factor(&offered_path, factor));
        if list.offered.contains(&ListedMethod::EmailCode) && !self.sends_email {
            self.add_error(offered_path, ValidationError::NoMailServer);
        }
        if list.offers_questions() && list.questions_until.is_some() {
            self.add_error(format!("{path}.methods.questions_until"), ValidationError::QuestionsOffered);
        }
        if let Some(privileged) = &list.privileged {
            self.check_groups(&format!("{path}.methods.privileged.groups"), &privileged.groups);
        }
    }

    pub(super) fn check_groups(&mut self, path: &str, groups: &[RoleScope]) {
        self.check_list_len(path, groups.len());
        for (index, group) in groups.iter().enumerate() {
            self.check_connection_id(format!("{path}[{index}].connection"), group.connection);
        }
    }
}
