//! What a policy's *Forgot my password* asks for, inside and outside.

use crate::notify;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::policy::workflow::{
    Activity, AuthenticationMethod, AuthenticationMethods, CodeAddress, WorkflowKind,
};
use passquorum_domain::ports::ResetOptions;
use passquorum_domain::state::RealmState;
use passquorum_domain::types::time::Timestamp;

/// The proofs that a policy's reset asks for. A location has none if the reset is closed there.
pub(crate) struct ResetRules<'c> {
    pub(super) config: &'c RealmConfig,
    pub(crate) policy: &'c ManagementPolicy,
    pub(super) inside: Option<Vec<AuthenticationMethods>>,
    pub(super) outside: Option<Vec<AuthenticationMethods>>,
}

impl<'c> ResetRules<'c> {
    /// Without the questions that users are moving away from.
    pub(crate) fn new(config: &'c RealmConfig, policy: &'c ManagementPolicy) -> Self {
        Self::at_time(config, policy, Timestamp(u64::MAX))
    }

    pub(crate) fn at_time(config: &'c RealmConfig, policy: &'c ManagementPolicy, now: Timestamp) -> Self {
        let [inside, outside] = [Location::Inside, Location::Outside].map(|location| {
            let workflow = policy
                .workflow(WorkflowKind::ForgotPassword)
                .filter(|workflow| policy.is_open(workflow, location))?;
            let activities = config.expand_activities(policy, workflow, location, now);
            Some(activities.into_iter().filter_map(to_choice).collect::<Vec<_>>())
        });
        Self { config, policy, inside, outside }
    }

    pub(super) fn steps(&self) -> &[AuthenticationMethods] {
        self.inside.as_deref().unwrap_or_default()
    }

    pub(crate) fn code_addresses(&self) -> Vec<CodeAddress> {
        let offered = self.steps().iter().flat_map(|step| &step.offered);
        offered
            .filter_map(
                |method| if let AuthenticationMethod::MailCode(code) = method { Some(code.to) } else { None },
            )
            .collect()
    }

    /// Whether the policy requires an email about a reset, and none can be sent.
    pub(crate) fn lacks_notice(&self, has_address: bool) -> bool {
        let notices =
            self.policy.workflow(WorkflowKind::ForgotPassword).and_then(|workflow| workflow.notices);
        notify::ensure_notifiable(
            self.config,
            self.policy,
            notices.unwrap_or(self.policy.notices),
            has_address,
        )
        .is_err()
    }
}

/// Without safe defaults and inside networks, only the visitors of a DMZ node are outside.
pub(crate) fn has_outside_visitors(state: &RealmState, config: &RealmConfig) -> bool {
    state.level().has_safe_defaults()
        || !config.general.inside_networks.is_empty()
        || state.instances().any(|node| node.is_active() && !node.role.holds_keys())
}

/// A step with one method is a choice of one.
fn to_choice(activity: Activity) -> Option<AuthenticationMethods> {
    let method = match activity {
        Activity::AuthenticationMethods(choice) => return Some(choice),
        Activity::AuthenticateWithQuestions(settings) => AuthenticationMethod::Questions(settings),
        Activity::AuthenticateWithMailCode(settings) => AuthenticationMethod::MailCode(settings),
        Activity::AuthenticateWithFactor(settings) => AuthenticationMethod::Factor(settings.factor),
        _ => return None,
    };
    Some(AuthenticationMethods::any_of(vec![method]))
}

/// What the policy's reset does besides setting the password. `None` if it sets none.
pub(crate) fn reset_options(config: &RealmConfig, policy: &ManagementPolicy) -> Option<ResetOptions> {
    let workflow = policy.workflow(WorkflowKind::ForgotPassword)?;
    let steps = config.expand_activities(policy, workflow, Location::Inside, Timestamp(0));
    steps.into_iter().find_map(|step| match step {
        Activity::ResetPassword(reset) => {
            Some(ResetOptions { unlock: reset.unlock, must_change: reset.must_change })
        }
        _ => None,
    })
}
