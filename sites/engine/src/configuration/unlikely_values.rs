//! Says how times, dates and networks were understood, and warns of valid ones that are probably slips.

use passquorum_domain::config::{ObjectDifference, RealmConfig};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::state::backups::BackupSchedule;
use passquorum_domain::types::address::IpNetwork;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_domain::types::utc::Date;

const UNIT_HINT: &str = "If you meant another time, check its unit: s, m (minutes), h or d.";

fn added_networks(current: &RealmConfig, next: &RealmConfig) -> Vec<(&'static str, IpNetwork)> {
    let mut added = Vec::new();
    for (kind, before, after) in [
        ("monitor", &current.general.monitors, &next.general.monitors),
        ("company network", &current.general.inside_networks, &next.general.inside_networks),
    ] {
        added
            .extend(after.iter().filter(|network| !before.contains(network)).map(|network| (kind, *network)));
    }
    added
}

pub(super) fn network_ranges(current: &RealmConfig, next: &RealmConfig) -> Vec<String> {
    added_networks(current, next)
        .into_iter()
        .map(|(kind, network)| match network.range() {
            (first, last) if first == last => format!("The {kind} {network} is one address."),
            (first, last) => format!("The {kind} {network} covers {first} to {last}."),
        })
        .collect()
}

pub(super) fn network_warnings(current: &RealmConfig, next: &RealmConfig) -> Vec<String> {
    let added = added_networks(current, next).into_iter();
    added.filter_map(|(kind, network)| Some(format!("The {kind} {}.", network.warning()?))).collect()
}

pub(super) fn span_warnings(differences: &[ObjectDifference]) -> Vec<String> {
    let mut warnings = Vec::new();
    for object in differences {
        for field in &object.fields {
            let Some(span) = field.span_after() else { continue };
            let is_lockout = field.field.ends_with(".duration") || field.field.ends_with(".reset_after");
            let is_usual = !is_lockout || (Span::minutes(1)..=Span::days(7)).contains(&span);
            if !is_usual || !span.0.is_multiple_of(1000) {
                let path = object.field_path(field);
                warnings.push(format!("{path} would be {}. {UNIT_HINT}", format_span(span)));
            }
        }
    }
    warnings
}

fn deadlines(policy: &ManagementPolicy) -> [(&'static str, Option<Date>); 2] {
    [
        ("registration with the password", policy.safeguards.registration_until),
        ("security questions", policy.method_list().questions_until),
    ]
}

pub(super) fn date_warnings(current: &RealmConfig, next: &RealmConfig, now: Timestamp) -> Vec<String> {
    let mut warnings = Vec::new();
    for policy in &next.policies {
        let before = current.policy(policy.id).map(deadlines).unwrap_or_default();
        for (subject, date) in deadlines(policy).into_iter().filter(|deadline| !before.contains(deadline)) {
            if let Some(date) = date.filter(|date| date.is_past(now)) {
                warnings.push(format!(
                    "The policy {} ends {subject} at once, because {date} is in the past.",
                    policy.name
                ));
            }
        }
    }
    warnings
}

/// Warns of backups that replace each other before anybody could notice a loss.
#[must_use]
pub fn backup_warning(schedule: &BackupSchedule) -> Option<String> {
    let covered = Span(schedule.every.0.saturating_mul(u64::from(schedule.keep)));
    (schedule.every < Span::hours(1) && covered < Span::days(1)).then(|| {
        let [every, covered] = [schedule.every, covered].map(format_span);
        format!("With a backup every {every}, a node's files cover only {covered}. {UNIT_HINT}")
    })
}

fn format_span(span: Span) -> String {
    if span.0.is_multiple_of(1000) { span.to_string() } else { format!("{} seconds", span.0 as f64 / 1000.0) }
}
