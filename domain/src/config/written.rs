//! The configuration as people and programs write it, where an absent safeguard is on.
//!
//! The stored form leaves out what is off, and old logs depend on that. So output spells out each "off", and input is completed
//! before it is proposed. Each spelled-out value also reads as "off" in the stored form.

use super::factors::{FactorSettings, OidcIssuer, StaffSignIn};
use super::{ConfigChange, ConfigProblem, GeneralSettings, RealmConfig};
use crate::policy::ManagementPolicy;
use crate::policy::recommended::GRACE_DAYS;
use crate::types::feature_level::FeatureLevel;
use crate::types::time::{Span, Timestamp};
use crate::types::utc::Date;
use serde_json::{Value, json};

const NO_ASSURANCE_MESSAGE: &str = "the domain password alone may be enough to sign in there; name the values that prove a strong sign-in, such as mfa, or set independent or sign_in_only, or write an empty list to demand nothing";

/// The value at a path such as `safeguards.approvers`.
fn find<'v>(written: &'v Value, path: &str) -> Option<&'v Value> {
    path.split('.').try_fold(written, |value, key| value.get(key))
}

fn part<'v>(written: &'v Value, path: &str) -> &'v Value {
    find(written, path).unwrap_or(&Value::Null)
}

/// Adds these members to a document, unless it has them.
fn add_missing(document: &mut Value, members: Value) {
    let (Value::Object(document), Value::Object(members)) = (document, members) else { return };
    for (key, member) in members {
        match document.get_mut(&key) {
            Some(present) => add_missing(present, member),
            None => drop(document.insert(key, member)),
        }
    }
}

/// The values that turn off what a policy would otherwise get.
#[must_use]
pub fn policy_offs(policy: &ManagementPolicy) -> Value {
    json!({
        "methods": null,
        "helpdesk": { "tasks": policy.helpdesk.tasks, "verification": null },
        "safeguards": {
            "exclude_protected": false, "separate_counters": false, "objection_link": false, "limit_links": false,
            "max_failures": null, "registration_inside_only": false, "outside_change_needs_method": false,
            "inside_only_tasks": [], "outside_methods": null, "outside_private_address": false,
            "verify_by_number": false, "approvers": [], "passcode_delay": 0,
        },
    })
}

/// The same for the table `staff`.
#[must_use]
pub fn staff_offs() -> Value {
    json!({
        "second_factor_roles": [], "max_token_days": null, "first_factor_needs_passcode": false,
        "passcode_needs_password": false,
    })
}

fn write_policy(policy: &ManagementPolicy) -> Value {
    let mut document = json!(policy);
    add_missing(&mut document, policy_offs(policy));
    document
}

#[must_use]
pub fn write_factors(factors: &FactorSettings) -> Value {
    let mut document = json!(factors);
    add_missing(&mut document, json!({ "staff": staff_offs() }));
    let written = document.get_mut("issuers").and_then(Value::as_array_mut).into_iter().flatten();
    for (document, _) in written.zip(&factors.issuers).filter(|(_, issuer)| issuer.lacks_assurance()) {
        add_missing(document, json!({ "assurance_values": [] }));
    }
    document
}

fn write_general(general: &GeneralSettings) -> Value {
    let mut document = json!({ "factors": write_factors(&general.factors), "attempts": general.attempts });
    add_missing(&mut document, json!(general));
    document
}

#[must_use]
pub fn write_config(config: &RealmConfig) -> Value {
    let policies: Vec<_> = config.policies.iter().map(write_policy).collect();
    let mut document = json!({ "policies": policies, "general": write_general(&config.general) });
    add_missing(&mut document, json!(config));
    document
}

#[must_use]
pub fn write_change(change: &ConfigChange) -> Value {
    match change {
        ConfigChange::PutPolicy(policy) => json!({ "PutPolicy": write_policy(policy) }),
        ConfigChange::SetGeneral(general) => json!({ "SetGeneral": write_general(general) }),
        ConfigChange::Replace(config) => json!({ "Replace": write_config(config) }),
        other => json!(other),
    }
}

/// Completes input. Each method takes the parsed value and the document that it was parsed from.
#[derive(Debug, Clone, Copy)]
pub struct SafeDefaults {
    now: Timestamp,
}

impl SafeDefaults {
    /// None below feature level 12, where nodes of the previous release take the same input, and read an absent safeguard as off.
    #[must_use]
    pub fn at_level(level: FeatureLevel, now: Timestamp) -> Option<Self> {
        level.has_safe_defaults().then_some(Self { now })
    }

    /// Returns a problem for each field that has no safe value.
    pub fn complete_change(
        self,
        change: &mut ConfigChange,
        written: &Value,
        current: &RealmConfig,
    ) -> Vec<ConfigProblem> {
        match change {
            ConfigChange::PutPolicy(policy) => {
                self.complete_policy(policy, part(written, "PutPolicy"), &current.general.factors, current);
                Vec::new()
            }
            ConfigChange::SetGeneral(general) => {
                self.complete_general(general, part(written, "SetGeneral"), current)
            }
            ConfigChange::Replace(config) => self.complete_config(config, part(written, "Replace"), current),
            ConfigChange::PutConnection(_)
            | ConfigChange::RemoveConnection(_)
            | ConfigChange::RemovePolicy(_)
            | ConfigChange::SetAdministrators(_)
            | ConfigChange::SetHelpdesk(_) => Vec::new(),
        }
    }

    pub fn complete_config(
        self,
        config: &mut RealmConfig,
        written: &Value,
        current: &RealmConfig,
    ) -> Vec<ConfigProblem> {
        for (index, policy) in config.policies.iter_mut().enumerate() {
            let written = part(written, "policies").get(index).unwrap_or(&Value::Null);
            self.complete_policy(policy, written, &config.general.factors, current);
        }
        self.complete_general(&mut config.general, part(written, "general"), current)
    }

    pub(super) fn complete_policy(
        self,
        policy: &mut ManagementPolicy,
        written: &Value,
        factors: &FactorSettings,
        current: &RealmConfig,
    ) {
        let is_absent = |path: &str| find(written, path).is_none();
        let own = policy.method_list();
        if is_absent("methods") && (own.offers_questions() || own.offered.is_empty()) {
            // The same input on another day must not move the date.
            let last_day = current.policy(policy.id).map(ManagementPolicy::method_list).and_then(|list| {
                let in_a_month = Date::from_timestamp(self.now.plus(Span::days(GRACE_DAYS.into())));
                if list.offers_questions() { Some(in_a_month) } else { list.questions_until }
            });
            policy.replace_questions(factors.has_passkeys(), last_day);
        }
        policy.add_safeguards(is_absent);
    }

    fn complete_general(
        self,
        general: &mut GeneralSettings,
        written: &Value,
        current: &RealmConfig,
    ) -> Vec<ConfigProblem> {
        general.attempts.turn_protections_on(|key| part(written, "attempts").get(key).is_none());
        self.complete_factors(&mut general.factors, part(written, "factors"), current)
    }

    pub fn complete_factors(
        self,
        factors: &mut FactorSettings,
        written: &Value,
        current: &RealmConfig,
    ) -> Vec<ConfigProblem> {
        let is_absent = |key: &str| part(written, "staff").get(key).is_none();
        factors.staff.turn_protections_on(is_absent);
        if is_absent("second_factor_roles") {
            factors.require_second_factor();
        } else if is_absent("second_factors") && !factors.staff.second_factor_roles.is_empty() {
            factors.staff.second_factors = factors.second_factors();
        }
        if is_absent("max_token_days") {
            factors.staff.max_token_days = Some(StaffSignIn::DEFAULT_TOKEN_DAYS);
        }
        let issuers = factors.issuers.iter().enumerate();
        issuers.filter_map(|(index, issuer)| check_issuer(index, issuer, written, current)).collect()
    }
}

/// Only its administrator knows what proves a strong sign-in at an identity provider, so there is no safe value to fill in.
pub(super) fn check_issuer(
    index: usize,
    issuer: &OidcIssuer,
    written_factors: &Value,
    current: &RealmConfig,
) -> Option<ConfigProblem> {
    let says_off =
        part(written_factors, "issuers").get(index).and_then(|own| own.get("assurance_values")).is_some();
    let was_off = current.general.factors.issuer(&issuer.name).is_some_and(OidcIssuer::lacks_assurance);
    (issuer.lacks_assurance() && !says_off && !was_off).then(|| ConfigProblem {
        field: format!("general.factors.issuers[{index}].assurance_values"),
        message: NO_ASSURANCE_MESSAGE.to_owned(),
    })
}
