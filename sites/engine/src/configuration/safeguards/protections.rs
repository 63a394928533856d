//! The safeguards that have no switch. Programs still find them by name in the list.

use super::SafeguardStatus;
use passquorum_domain::authentication::method_attempt::AttemptOrigin;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::safeguards::Safeguards;

const UPGRADE_ADVICE: &str = "Finish the upgrade with passquorum upgrade finalise.";

pub fn list(config: &RealmConfig) -> Vec<SafeguardStatus> {
    let in_each_policy =
        |is_on: fn(&Safeguards) -> bool| config.policies.iter().all(|policy| is_on(&policy.safeguards));
    let (attempts, staff) = (&config.general.attempts, &config.general.factors.staff);
    let counts_attempts = attempts.counts_only_failures()
        && attempts.limits_passwords()
        && config.guess_rules(AttemptOrigin::SignIn, None).separate_counters;
    let protections = [
        (
            "protected-accounts",
            "Exclude protected accounts",
            "Members of Domain Admins and similar groups cannot use self-service, unless you make an exception for one of their groups.",
            in_each_policy(Safeguards::excludes_protected),
        ),
        (
            "guess-limits",
            "Protect users from guessing and lockout attacks",
            "A stranger's guesses cannot block a method in a browser where the user has passed or registered it.",
            in_each_policy(|safeguards| safeguards.guess_rules().separate_counters),
        ),
        (
            "attempt-counting",
            "Protect sign-ins from guessing and lockout attacks",
            "Wrong passwords and codes of administrators and operators are limited, and stop before the domain locks the account.",
            counts_attempts,
        ),
        (
            "objection-link",
            "“This was not me” link in notifications",
            "The link blocks the user's self-service, suspends the methods involved and alerts the administrators.",
            in_each_policy(Safeguards::has_objection_link),
        ),
        (
            "link-limit",
            "Limit links for a first password",
            "An account gets at most three links a day.",
            in_each_policy(Safeguards::limits_links),
        ),
        (
            "staff-passcodes",
            "Administrators and operators cannot use a temporary access code without their password",
            "In a role that needs a second factor, the code only registers one at the sign-in.",
            staff.limits_passcodes(),
        ),
    ];
    let status = |(name, title, effect, on): (&str, &str, &str, bool)| SafeguardStatus {
        name: name.to_owned(),
        title: title.to_owned(),
        effect: effect.to_owned(),
        on,
        optional: false,
        planned: false,
        needs: Vec::from_iter((!on).then(|| UPGRADE_ADVICE.to_owned())),
    };
    protections.map(status).into()
}
