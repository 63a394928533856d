//! Warnings of limits that stop honest users. They send no alert.

use passquorum_domain::authentication::lockout::LockoutSettings;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::types::time::Span;

const MIN_USUAL_THRESHOLD: u32 = 3;
const MAX_USUAL_LOCK: Span = Span::days(1);
const MIN_USUAL_TASK: Span = Span::minutes(5);
const MIN_USUAL_REGISTRATION_DAYS: u16 = 7;

/// Only those that the present version does not have.
pub(super) fn warnings(current: &RealmConfig, next: &RealmConfig) -> Vec<String> {
    let known = list(current);
    list(next).into_iter().filter(|warning| !known.contains(warning)).collect()
}

fn list(config: &RealmConfig) -> Vec<String> {
    let mut warnings = Vec::from_iter(describe_lockout("an IP address", &config.general.source_limit));
    if config.general.session < MIN_USUAL_TASK {
        warnings
            .push("A task ends after less than five minutes, before many users have finished it.".to_owned());
    }
    for policy in &config.policies {
        warnings.extend(describe_lockout(&format!("a user of the policy {}", policy.name), &policy.lockout));
        if policy.safeguards.registration_days.is_some_and(|days| days < MIN_USUAL_REGISTRATION_DAYS) {
            warnings.push(format!("Users of the policy {} have less than a week to register. Whoever is away then has to call the helpdesk.", policy.name));
        }
    }
    warnings
}

fn describe_lockout(target: &str, lockout: &LockoutSettings) -> Option<String> {
    let effect = match (lockout.threshold < MIN_USUAL_THRESHOLD, lockout.duration > MAX_USUAL_LOCK) {
        (true, true) => "after one or two typing mistakes, and for more than a day",
        (true, false) => "after one or two typing mistakes",
        (false, true) => "for more than a day",
        (false, false) => return None,
    };
    Some(format!("The lockout stops {target} {effect}. A stranger can cause that too."))
}
