//! Whether a user can pass their policy's *Forgot My Password*, as far as the realm knows without asking for each user.
//!
//! The realm cannot know who holds a token, a number in the directory or a mailbox, so these count for everybody. So do the needs of
//! ordinary users.

use crate::methods::{credential_of, credentials};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::workflow::{Activity, AuthenticationMethod, Factor, WorkflowKind};
use passquorum_domain::state::State;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Timestamp;

/// The proofs of a policy's reset.
pub struct ResetProofs<'c> {
    config: &'c RealmConfig,
    steps: Vec<Activity>,
}

/// What is known of a user apart from their credentials.
#[derive(Clone, Copy)]
pub struct Registrant {
    pub subject: KeyedHash,
    /// Whether they have done what *Register* asks for.
    pub is_registered: bool,
    pub has_answers: bool,
}

impl<'c> ResetProofs<'c> {
    pub fn of(config: &'c RealmConfig, policy: &ManagementPolicy) -> Self {
        // Questions that users are moving away from do not count.
        let after_move = Timestamp(u64::MAX);
        let forgot = policy.workflow(WorkflowKind::ForgotPassword);
        let mut steps =
            forgot.map(|workflow| config.activities(policy, workflow, after_move)).unwrap_or_default();
        steps.retain(Activity::authenticates);
        Self { config, steps }
    }

    /// A user who has registered nothing never counts, although a code by email might reach them.
    pub fn are_passed_by(&self, state: &State, user: Registrant) -> bool {
        let has = |factor: &Factor| {
            credential_of(factor, &self.config.general.factors)
                .map(|kind| credentials::has(state, user.subject, kind))
        };
        let passes = |step: &Activity| match step {
            Activity::AuthenticationMethods(choice) => {
                let factors = choice.offered.iter().filter_map(AuthenticationMethod::factor);
                let has_faded =
                    choice.questions_fade && factors.into_iter().any(|factor| has(factor) == Some(true));
                let held = choice.offered.iter().filter(|method| match method {
                    AuthenticationMethod::Questions(_) => user.has_answers && !has_faded,
                    AuthenticationMethod::Factor(factor) => has(factor).unwrap_or(true),
                    AuthenticationMethod::MailCode(_) => true,
                    AuthenticationMethod::Password(_) => false,
                });
                choice.needs.missing(&held.map(AuthenticationMethod::strength).collect::<Vec<_>>()) == 0
            }
            other if other.asked_questions().is_some() => user.has_answers,
            other => other.factors().all(|factor| has(factor).unwrap_or(true)),
        };
        (user.is_registered || super::user_methods::has_any(state, user.subject))
            && self.steps.iter().all(passes)
    }
}
