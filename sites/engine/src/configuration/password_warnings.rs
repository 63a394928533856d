//! Warns when a change of the password policies lowers a minimum length, or leaves a policy without users.

use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::password_policy::PolicyMode;

pub(super) fn of(present: &RealmConfig, next: &RealmConfig) -> impl Iterator<Item = String> {
    let known = standing(present);
    standing(next).into_iter().filter(move |warning| !known.contains(warning))
}

fn standing(config: &RealmConfig) -> Vec<String> {
    let mut warnings = Vec::new();
    for policy in config.general.passwords.active() {
        if config.is_overridden(policy) {
            warnings.push(format!(
                "The password policy {} reaches no user, because earlier policies apply to all of its users. Move it up.",
                policy.name
            ));
        } else if policy.mode == PolicyMode::On {
            let lowered = policy.min_length().map_or("that of the domain".to_owned(), |min| min.to_string());
            for other in config.displaced_by(policy) {
                if let Some(min) = other.min_length().filter(|min| Some(*min) > policy.min_length()) {
                    warnings.push(format!(
                        "The password policy {} replaces the rules of {} for its users. Their minimum length falls from {min} to {lowered}.",
                        policy.name, other.name
                    ));
                }
            }
        }
    }
    warnings
}
