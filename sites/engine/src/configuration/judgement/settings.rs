//! Compares two versions setting by setting. The modules below declare, for each field, which changes of it are harmful.

mod factors;
mod general;
mod passwords;
mod policies;
mod rules;
mod workflows;

use self::rules::parts;
use crate::configuration::merged_warnings::MergedWarnings;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::state::RealmState;
use passquorum_domain::types::time::Timestamp;

/// Only below feature level 12 can a change do this.
const LOSES_PROTECTION: &str = "A protection is off until the upgrade is finalised";

pub(super) struct Comparison<'c> {
    state: &'c RealmState,
    now: Timestamp,
    current: &'c RealmConfig,
    next: &'c RealmConfig,
    /// The objects that are being compared, the outermost first.
    place: Vec<String>,
    pub(super) warnings: MergedWarnings,
    /// Whether a setting has changed on which a user's policy, reset or role may depend.
    pub(super) affects_people: bool,
}

/// A copy with the present names and the inherited values, and without what has no effect.
pub(super) fn effective(state: &RealmState, config: &RealmConfig) -> RealmConfig {
    let mut config = state.with_present_names(config);
    for policy in &mut config.policies {
        policy.workflows.retain(|workflow| workflow.enabled);
        for workflow in &mut policy.workflows {
            workflow.notices.get_or_insert(policy.notices);
        }
        policy.helpdesk.workflows.retain(|workflow| workflow.enabled);
        policy.helpdesk.caller_factors = policy.caller_factors().cloned().collect();
    }
    config
}

pub(super) fn compare<'c>(
    state: &'c RealmState,
    now: Timestamp,
    current: &'c RealmConfig,
    next: &'c RealmConfig,
) -> Comparison<'c> {
    let (place, warnings) = Default::default();
    let mut comparison = Comparison { state, now, current, next, place, warnings, affects_people: false };
    parts(current, next, &mut comparison);
    comparison
}

impl Comparison<'_> {
    fn warn(&mut self, sentence: &str) {
        self.warnings.add(sentence, &self.place.join(", "));
    }

    fn warn_at(&mut self, place: impl ToString, sentence: &str) {
        self.within(place.to_string(), |comparison| comparison.warn(sentence));
    }

    /// An empty place adds nothing.
    fn within(&mut self, place: String, compare: impl FnOnce(&mut Self)) {
        let depth = self.place.len();
        self.place.extend((!place.is_empty()).then_some(place));
        compare(self);
        self.place.truncate(depth);
    }

    pub(super) fn compare_move(&mut self, from: &ManagementPolicy, to: &ManagementPolicy) {
        self.within(format!("users who move from the policy {} to {}", from.name, to.name), |comparison| {
            passwords::weaker_rules(&from.password_rules, &to.password_rules, comparison);
            parts(&from.lockout, &to.lockout, comparison);
            parts(&from.notices, &to.notices, comparison);
            parts(&from.safeguards, &to.safeguards, comparison);
            policies::changed_helpdesk(&from.helpdesk, &to.helpdesk, comparison);
        });
    }
}
