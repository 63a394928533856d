//! Warns when a change of the password policies lowers a minimum length, or leaves a policy without users.

use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::password_policy::PolicyMode;

pub(super) fn list_added(current: &RealmConfig, next: &RealmConfig) -> impl Iterator<Item = String> {
    let existing = list_all(current);
    list_all(next).into_iter().filter(move |warning| !existing.contains(warning))
}

fn list_all(config: &RealmConfig) -> Vec<String> {
    let mut warnings = Vec::new();
    for policy in config.general.passwords.active_policies() {
        if config.is_overridden(policy) {
            warnings.push(format!(
                "The password policy {} reaches no user, because earlier policies apply to all of its users. Move it up.",
                policy.name
            ));
        } else if policy.mode == PolicyMode::On {
            let new_min = policy.min_length().map_or("that of the domain".to_owned(), |min| min.to_string());
            for other in config.policies_displaced_by(policy) {
                if let Some(min) = other.min_length().filter(|min| Some(*min) > policy.min_length()) {
                    warnings.push(format!(
                        "The password policy {} replaces the rules of {} for its users. Their minimum length falls from {min} to {new_min}.",
                        policy.name, other.name
                    ));
                }
            }
        }
    }
    warnings
}
