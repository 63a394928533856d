//! Whether a user can pass their policy's *Forgot my password*.
//!
//! Counts do not ask the directory about each user. They assume a mailbox, the outside factors and the needs of ordinary users.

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
            && self.usable_methods(state, user, |_| true).is_some()
    }

    /// The user's methods that count for the reset, if they are enough.
    pub(super) fn usable_methods(
        &self,
        state: &RealmState,
        user: UserRegistration,
        receives_email: impl Fn(CodeAddress) -> bool,
    ) -> Option<Vec<ListedMethod>> {
        let has_factor = |factor: &Factor| match &self.factors {
            Some(status) => status.factors().contains(factor),
            None => factor_status::is_presumed_available(
                state,
                &self.config.general.factors,
                user.subject,
                factor,
            ),
        };
        let if_available = |method: &AuthenticationMethod| match method {
            AuthenticationMethod::Questions(_) => user.has_answers.then_some(ListedMethod::Questions),
            AuthenticationMethod::Factor(factor) => {
                has_factor(factor).then(|| ListedMethod::Factor(factor.clone()))
            }
            AuthenticationMethod::MailCode(code) => {
                receives_email(code.to).then_some(ListedMethod::EmailCode)
            }
            AuthenticationMethod::Password(_) => None,
        };
        let mut usable = Vec::new();
        for step in &self.steps {
            match step {
                Activity::AuthenticationMethods(choice) => {
                    let has_faded = choice.questions_fade && self.ever_had_factor(state, user.subject);
                    let (strengths, methods): (Vec<_>, Vec<_>) = (choice.offered.iter())
                        .filter_map(|method| Some((method.strength(), if_available(method)?)))
                        .filter(|(_, method)| !(has_faded && *method == ListedMethod::Questions))
                        .unzip();
                    let questions_suffice =
                        choice.questions_suffice && methods.contains(&ListedMethod::Questions);
                    if !questions_suffice && choice.needs.missing_count(&strengths) > 0 {
                        return None;
                    }
                    usable.extend(methods);
                }
                Activity::AuthenticateWithQuestions(_) => {
                    usable.push(user.has_answers.then_some(ListedMethod::Questions)?)
                }
                Activity::AuthenticateWithMailCode(code) => {
                    usable.push(receives_email(code.to).then_some(ListedMethod::EmailCode)?)
                }
                Activity::AuthenticateWithFactor(proof) => {
                    usable.push(if_available(&AuthenticationMethod::Factor(proof.factor.clone()))?)
                }
                _ => {}
            }
        }
        Some(usable)
    }
}
