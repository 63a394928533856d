//! Whether a user can pass their policy's *Forgot my password*.
//!
//! Counts do not ask the directory about each user. They assume a mailbox, the outside factors, and that only staff are privileged.

use crate::methods::factor_status::{self, FactorStatus};
use crate::ports::Ports;
use crate::users::standing;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::UserRef;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::methods::ListedMethod;
use passquorum_domain::policy::workflow::{
    Activity, AuthenticationMethod, CodeAddress, Factor, WorkflowKind,
};
use passquorum_domain::ports::DirectoryError;
use passquorum_domain::state::RealmState;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Timestamp;

/// The proofs of a policy's reset.
pub struct ResetProofs<'c> {
    config: &'c RealmConfig,
    policy: &'c ManagementPolicy,
    steps: Vec<Activity>,
    /// None in counts.
    factors: Option<FactorStatus>,
}

/// What is known of a user apart from their credentials.
#[derive(Clone, Copy)]
pub struct UserRegistration {
    pub subject: KeyedHash,
    /// Whether they have done what *Register* asks for.
    pub is_registered: bool,
    pub has_answers: bool,
}

/// What a user lacks at the first step that they cannot pass.
pub(super) struct MissingMethods {
    pub(super) count: usize,
    pub(super) suitable: Vec<ListedMethod>,
}

fn to_listed(method: &AuthenticationMethod) -> Option<ListedMethod> {
    match method {
        AuthenticationMethod::Questions(_) => Some(ListedMethod::Questions),
        AuthenticationMethod::Factor(factor) => Some(ListedMethod::Factor(factor.clone())),
        AuthenticationMethod::MailCode(_) => Some(ListedMethod::EmailCode),
        AuthenticationMethod::Password(_) => None,
    }
}

impl<'c> ResetProofs<'c> {
    /// For counts, in which questions that users are moving away from do not count.
    pub fn new(config: &'c RealmConfig, policy: &'c ManagementPolicy) -> Self {
        Self::at_time(config, policy, Timestamp(u64::MAX))
    }

    pub(super) fn at_time(config: &'c RealmConfig, policy: &'c ManagementPolicy, now: Timestamp) -> Self {
        let reset_workflow = policy.workflow(WorkflowKind::ForgotPassword);
        let mut steps = reset_workflow
            .map(|workflow| config.expand_activities(policy, workflow, now))
            .unwrap_or_default();
        steps.retain(Activity::authenticates);
        Self { config, policy, steps, factors: None }
    }

    /// Adds what privileged users need, if the user is a member of staff.
    pub(crate) fn with_staff_needs(mut self, is_staff: bool) -> Self {
        for step in &mut self.steps {
            if is_staff
                && let Activity::AuthenticationMethods(choice) = step
                && let Some(needs) = choice.privileged.as_ref().map(|privileged| privileged.needs)
            {
                choice.needs = choice.needs.combine(needs);
                choice.questions_suffice = false;
            }
        }
        self
    }

    /// Adds one user's factors, and what they need if they are privileged.
    pub(super) async fn for_user(
        mut self,
        ports: &Ports,
        user: &UserRef,
        factors: FactorStatus,
    ) -> Result<Self, DirectoryError> {
        self.factors = Some(factors);
        for step in &mut self.steps {
            if let Activity::AuthenticationMethods(choice) = step
                && let Some(needs) =
                    standing::privileged_requirement(ports, self.config, user, choice).await?
            {
                (choice.needs, choice.questions_suffice) = (needs, false);
            }
        }
        Ok(self)
    }

    pub(crate) fn code_addresses(&self) -> Vec<CodeAddress> {
        let mut addresses = Vec::new();
        for step in &self.steps {
            match step {
                Activity::AuthenticateWithMailCode(settings) => addresses.push(settings.to),
                Activity::AuthenticationMethods(methods) => {
                    for method in &methods.offered {
                        if let AuthenticationMethod::MailCode(settings) = method {
                            addresses.push(settings.to);
                        }
                    }
                }
                _ => {}
            }
        }
        addresses
    }

    pub fn has_same_steps(&self, other: &ResetProofs<'_>) -> bool {
        self.steps == other.steps
    }

    pub(super) fn presumes_factor(&self, state: &RealmState, subject: KeyedHash) -> bool {
        factor_status::is_any_presumed_available(state, &self.config.general.factors, subject, self.policy)
    }

    fn ever_had_factor(&self, state: &RealmState, subject: KeyedHash) -> bool {
        match &self.factors {
            Some(status) => *status != FactorStatus::NeverHad,
            None => self.presumes_factor(state, subject) || state.ever_had_factor(subject),
        }
    }

    /// A user with neither a registration nor a factor never counts, although a code by email might reach them.
    pub fn is_satisfied_by(&self, state: &RealmState, user: UserRegistration) -> bool {
        (user.is_registered || self.presumes_factor(state, user.subject))
            && self.usable_methods(state, user, |_| true, |_| false).is_ok()
    }

    /// The user's methods that count for the reset, if they are enough.
    pub(super) fn usable_methods(
        &self,
        state: &RealmState,
        user: UserRegistration,
        receives_email: impl Fn(CodeAddress) -> bool,
        is_blocked: impl Fn(&ListedMethod) -> bool,
    ) -> Result<Vec<ListedMethod>, MissingMethods> {
        let has_factor = |factor: &Factor| match &self.factors {
            Some(status) => status.factors().contains(factor),
            None => factor_status::is_presumed_available(
                state,
                &self.config.general.factors,
                user.subject,
                factor,
            ),
        };
        let has_method = |method: &AuthenticationMethod| match method {
            AuthenticationMethod::Questions(_) => user.has_answers,
            AuthenticationMethod::Factor(factor) => has_factor(factor),
            AuthenticationMethod::MailCode(code) => receives_email(code.to),
            AuthenticationMethod::Password(_) => false,
        };
        let require = |method: ListedMethod, is_available: bool| {
            if is_available && !is_blocked(&method) {
                Ok(method)
            } else {
                Err(MissingMethods { count: 1, suitable: vec![method] })
            }
        };
        let mut usable = Vec::new();
        for step in &self.steps {
            match step {
                Activity::AuthenticationMethods(choice) => {
                    let has_faded = choice.questions_fade && self.ever_had_factor(state, user.subject);
                    let offered = (choice.offered.iter())
                        .filter_map(|method| Some((method, to_listed(method)?)))
                        .filter(|(_, listed)| !(has_faded && *listed == ListedMethod::Questions));
                    let (strengths, methods): (Vec<_>, Vec<_>) = offered
                        .clone()
                        .filter(|(method, listed)| has_method(method) && !is_blocked(listed))
                        .map(|(method, listed)| (method.strength(), listed))
                        .unzip();
                    let questions_suffice =
                        choice.questions_suffice && methods.contains(&ListedMethod::Questions);
                    let count = choice.needs.missing_count(&strengths);
                    if !questions_suffice && count > 0 {
                        let helps = |method: &AuthenticationMethod| {
                            let mut passed = strengths.clone();
                            passed.push(method.strength());
                            !has_method(method) && choice.needs.missing_count(&passed) < count
                        };
                        let suitable =
                            offered.filter_map(|(method, listed)| helps(method).then_some(listed)).collect();
                        return Err(MissingMethods { count, suitable });
                    }
                    usable.extend(methods);
                }
                Activity::AuthenticateWithQuestions(_) => {
                    usable.push(require(ListedMethod::Questions, user.has_answers)?)
                }
                Activity::AuthenticateWithMailCode(code) => {
                    usable.push(require(ListedMethod::EmailCode, receives_email(code.to))?)
                }
                Activity::AuthenticateWithFactor(proof) => usable
                    .push(require(ListedMethod::Factor(proof.factor.clone()), has_factor(&proof.factor))?),
                _ => {}
            }
        }
        Ok(usable)
    }
}
