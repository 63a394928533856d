//! The protections that cost an honest user nothing. From feature level 12 on, every configuration in force has all of them.
//!
//! Below that level a stored switch decides each, and only this file reads those. It goes when the floor reaches 12, and with it
//! the other branch of each caller.

use super::attempts::AttemptSettings;
use super::factors::StaffSignIn;
use super::{ConfigChange, GeneralSettings, RealmConfig};
use crate::authentication::method_attempt::{AttemptOrigin, GuessRules};
use crate::policy::ManagementPolicy;
use crate::policy::safeguards::Safeguards;
use crate::types::ids::PolicyId;

/// Turns on each switch for which `is_chosen` holds, and returns the keys of those that were off.
fn turn_on<const N: usize>(
    switches: [(&'static str, &mut bool); N],
    limit: Option<(&'static str, &mut Option<u32>)>,
    is_chosen: impl Fn(&str) -> bool,
) -> Vec<&'static str> {
    let mut changed = Vec::new();
    for (key, switch) in switches.into_iter().filter(|(key, switch)| !**switch && is_chosen(key)) {
        *switch = true;
        changed.push(key);
    }
    if let Some((key, limit)) = limit.filter(|(key, limit)| limit.is_none() && is_chosen(key)) {
        *limit = Some(GuessRules::DEFAULT_MAX_FAILURES);
        changed.push(key);
    }
    changed
}

impl Safeguards {
    /// The keys of its former switches.
    pub const PROTECTIONS: [&str; 4] =
        ["exclude_protected", "separate_counters", "objection_link", "limit_links"];

    pub(crate) fn turn_protections_on(&mut self, is_chosen: impl Fn(&str) -> bool) -> Vec<&'static str> {
        let switches = [
            ("exclude_protected", &mut self.exclude_protected),
            ("separate_counters", &mut self.separate_counters),
            ("objection_link", &mut self.objection_link),
            ("limit_links", &mut self.limit_links),
        ];
        turn_on(switches, Some(("max_failures", &mut self.max_failures)), is_chosen)
    }

    /// Whether protected accounts are served only by an exception.
    #[must_use]
    pub fn excludes_protected(&self) -> bool {
        self.exclude_protected
    }

    /// Whether notices have the link *This was not me*.
    #[must_use]
    pub fn has_objection_link(&self) -> bool {
        self.objection_link
    }

    /// Whether an account gets few links for a first password.
    #[must_use]
    pub fn limits_links(&self) -> bool {
        self.limit_links
    }

    #[must_use]
    pub fn guess_rules(&self) -> GuessRules {
        GuessRules { separate_counters: self.separate_counters, max_failures: self.max_failures }
    }
}

impl AttemptSettings {
    pub const PROTECTIONS: [&str; 3] =
        ["source_counts_only_failures", "one_password_counter", "staff_separate_counters"];

    pub(super) fn turn_protections_on(&mut self, is_chosen: impl Fn(&str) -> bool) -> Vec<&'static str> {
        let switches = [
            ("source_counts_only_failures", &mut self.source_counts_only_failures),
            ("one_password_counter", &mut self.one_password_counter),
            ("staff_separate_counters", &mut self.staff_separate_counters),
        ];
        turn_on(switches, Some(("staff_max_failures", &mut self.staff_max_failures)), is_chosen)
    }

    /// Whether successful attempts do not count against their network address.
    #[must_use]
    pub fn counts_only_failures(&self) -> bool {
        self.source_counts_only_failures
    }

    /// Whether wrong passwords share one counter across the sites, which stops short of the domain's threshold.
    #[must_use]
    pub fn limits_passwords(&self) -> bool {
        self.one_password_counter
    }
}

impl StaffSignIn {
    pub const PROTECTIONS: [&str; 2] = ["first_factor_needs_passcode", "passcode_needs_password"];

    pub(super) fn turn_protections_on(&mut self, is_chosen: impl Fn(&str) -> bool) -> Vec<&'static str> {
        let switches = [
            ("first_factor_needs_passcode", &mut self.first_factor_needs_passcode),
            ("passcode_needs_password", &mut self.passcode_needs_password),
        ];
        turn_on(switches, None, is_chosen)
    }

    /// Whether staff who need a second factor register their first one only with an administrator's passcode.
    #[must_use]
    pub fn guards_first_factor(&self) -> bool {
        self.first_factor_needs_passcode
    }

    /// Whether their passcode lasts at most an hour, and works only at their sign-in.
    #[must_use]
    pub fn limits_passcodes(&self) -> bool {
        self.passcode_needs_password
    }
}

impl RealmConfig {
    /// The rules against guesses at one place, for a user of this policy.
    #[must_use]
    pub fn guess_rules(&self, origin: AttemptOrigin, policy: Option<PolicyId>) -> GuessRules {
        if origin.is_sign_in() {
            let attempts = &self.general.attempts;
            return GuessRules {
                separate_counters: attempts.staff_separate_counters,
                max_failures: attempts.staff_max_failures,
            };
        }
        let policy = policy.and_then(|id| self.policy(id));
        policy.map_or_else(GuessRules::default, |policy| policy.safeguards.guess_rules())
    }

    /// Whether some rule spares the browsers in which a user has succeeded.
    #[must_use]
    pub fn remembers_browsers(&self) -> bool {
        let remembers = |policy: &ManagementPolicy| policy.safeguards.guess_rules().is_enabled();
        self.guess_rules(AttemptOrigin::SignIn, None).is_enabled() || self.policies.iter().any(remembers)
    }

    /// Turns every protection on. Returns a warning for each place that had some of them off.
    pub fn turn_protections_on(&mut self) -> Vec<String> {
        let in_policies = self.policies.iter_mut().filter_map(protect_policy);
        protect_general(&mut self.general).chain(in_policies).collect()
    }
}

impl ConfigChange {
    /// As [`RealmConfig::turn_protections_on`].
    pub fn turn_protections_on(&mut self) -> Vec<String> {
        match self {
            Self::PutPolicy(policy) => Vec::from_iter(protect_policy(policy)),
            Self::SetGeneral(general) => protect_general(general).collect(),
            Self::Replace(config) => config.turn_protections_on(),
            Self::PutConnection(_)
            | Self::RemoveConnection(_)
            | Self::RemovePolicy(_)
            | Self::SetAdministrators(_)
            | Self::SetHelpdesk(_) => Vec::new(),
        }
    }
}

fn protect_policy(policy: &mut ManagementPolicy) -> Option<String> {
    warn(&format!("the policy {}", policy.name), &policy.safeguards.turn_protections_on(|_| true))
}

fn protect_general(general: &mut GeneralSettings) -> impl Iterator<Item = String> + use<> {
    let attempts = warn("general.attempts", &general.attempts.turn_protections_on(|_| true));
    attempts
        .into_iter()
        .chain(warn("general.factors.staff", &general.factors.staff.turn_protections_on(|_| true)))
}

fn warn(place: &str, keys: &[&str]) -> Option<String> {
    (!keys.is_empty()).then(|| {
        format!("In {place}, “off” is ignored for {}. Such protections are always on.", keys.join(", "))
    })
}
