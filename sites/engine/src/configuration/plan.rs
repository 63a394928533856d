//! The plan of a change: its differences and warnings. Every interface shows this one.

use super::attack_paths::review;
use super::judgement::Judgement;
use super::{
    directory_trial, outdated_translations, registration_notices, save_warnings, scripts, service_checks,
    unlikely_values,
};
use crate::locale::email::regional_warnings;
use crate::ports::Ports;
use crate::profiles::former_profiles;
use crate::users::listing::{self, Freshness};
use futures::FutureExt as _;
use passquorum_domain::config::{ConfigProblem, ObjectDifference, RealmConfig, diff_configs};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::policy::workflow::Workflow;
use passquorum_domain::types::finding::Severity;
use passquorum_domain::types::ids::Revision;
use passquorum_domain::types::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::time::Duration;

/// After this a plan uses the last listing.
pub(super) const PLAN_FRESHNESS: Freshness = Freshness::FreshWithin(Duration::from_secs(20));
const COUNT_TIMEOUT: Duration = Duration::from_secs(5);
const NO_PASSWORD_WARNING: &str = "After this change only members of the emergency groups can sign in with a password. Check in another browser that you can still sign in, before you sign out here.";

/// Its texts are whole sentences.
#[derive(Default, Serialize, Deserialize)]
pub struct ChangePlan {
    #[serde(default)]
    pub differences: Vec<ObjectDifference>,
    /// Effects that the author may not intend.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<String>,
    /// How values were understood, and other facts that need no action.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub notes: Vec<String>,
    /// Why new or changed servers do not work, if they were tested.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub failed_tests: Vec<String>,
}

/// The answer of the API to a change.
#[derive(Serialize, Deserialize)]
pub struct ConfigChangeResponse {
    /// The new revision, or the present one after a dry run.
    pub revision: Revision,
    #[serde(flatten)]
    pub plan: ChangePlan,
}

/// The API names a setting by its path, and the Admin site by its label.
pub type ProblemFormatter = fn(&ConfigProblem, &RealmConfig) -> String;

impl ChangePlan {
    /// May bind with the connections of `next`, so the caller must be allowed to save them.
    pub async fn between(
        ports: &Ports,
        current: &RealmConfig,
        next: &RealmConfig,
        describe: ProblemFormatter,
    ) -> Self {
        let judgement = Judgement::between(ports, current, next, PLAN_FRESHNESS).boxed().await;
        Self::with_judgement(ports, current, next, judgement, describe).await
    }

    /// Adds the warnings of likely mistakes.
    pub(super) async fn with_judgement(
        ports: &Ports,
        current: &RealmConfig,
        next: &RealmConfig,
        Judgement { mut warnings, note, affects_nobody, has_failed_listing, .. }: Judgement,
        describe: ProblemFormatter,
    ) -> Self {
        let differences = diff_configs(current, next);
        warnings.extend(sign_in_warning(current, next));
        warnings.extend(save_warnings::warnings(ports, current, next).boxed().await);
        for problem in next.unusable_problems() {
            warnings.push(format!("{}. This problem existed before your change.", describe(&problem, next)));
        }
        if !has_failed_listing {
            warnings.extend(directory_trial::warnings(ports, current, next).boxed().await);
        }
        warnings.extend(super::foreign_members::list_added(ports, current, next).boxed().await);
        warnings.extend(former_profiles::attribute_conflicts(ports, current, next).await);
        warnings.extend(scripts::disallowed_commands_warning(ports, current, next));
        warnings.extend(unlikely_values::network_warnings(current, next));
        warnings.extend(unlikely_values::span_warnings(&differences));
        warnings.extend(unlikely_values::date_warnings(current, next, ports.now()));
        warnings.extend(registration_notices::period_warnings(current, next));
        warnings.extend(registration_notices::invitation_warnings(current, next));
        warnings.extend(regional_warnings(current, next));
        warnings.extend(super::exchange_online::warnings(current, next));
        warnings.extend(super::availability::warnings(current, next));
        let mut notes = Vec::from_iter(note);
        notes.extend(describe_repairs(current, next, ports.now(), describe));
        if affects_nobody && notes.is_empty() && warnings.is_empty() {
            notes.push(
                "No present user gets another policy or role, or gains or loses their reset.".to_owned(),
            );
        }
        notes.extend(save_warnings::unused_rule_notes(current, next));
        if !has_failed_listing {
            notes.extend(
                registration_notices::count_invitations(ports, current, next, PLAN_FRESHNESS).boxed().await,
            );
        }
        notes.extend(unlikely_values::network_ranges(current, next));
        notes.extend(retention_note(ports, current, next).await);
        notes.extend(outdated_translations::describe(current, next));
        notes.extend(listing::describe_age(ports));
        Self { differences, warnings, notes, failed_tests: Vec::new() }
    }

    /// Adds the tests of new and changed servers. They get the secrets of `next`.
    pub async fn test_servers(&mut self, ports: &Ports, current: &RealmConfig, next: &RealmConfig) {
        for finding in service_checks::check_changed(ports, current, next).boxed().await {
            let list =
                if finding.severity == Severity::Note { &mut self.notes } else { &mut self.failed_tests };
            list.push(service_checks::describe(&finding));
        }
    }

    /// Whether a service gets other CAs. A connection cannot, unless its password is entered again.
    pub(super) fn changes_service_cas(&self) -> bool {
        let general = self.differences.iter().filter(|object| object.object == "general");
        general.flat_map(|object| &object.fields).any(|field| {
            field.field.ends_with("authorities") && field.after.as_ref().is_some_and(|pem| !pem.is_empty())
        })
    }
}

fn describe_repairs(
    current: &RealmConfig,
    next: &RealmConfig,
    now: Timestamp,
    describe: ProblemFormatter,
) -> Vec<String> {
    let remaining = next.unusable_problems();
    let repaired = current.unusable_problems().into_iter().filter(|problem| !remaining.contains(problem));
    let mut notes =
        Vec::from_iter(repaired.map(|problem| format!("This repairs: {}.", describe(&problem, current))));
    for (old, new) in current.policies.iter().filter_map(|old| Some((old, next.policy(old.id)?))) {
        let offers = |policy: &ManagementPolicy, kind, location| {
            policy.workflow(kind).is_some_and(|task| policy.is_open(task, location))
        };
        let is_gained = |task: &&Workflow| {
            [Location::Inside, Location::Outside]
                .into_iter()
                .any(|at| offers(new, task.kind, at) && !offers(old, task.kind, at))
        };
        notes.extend(
            new.workflows.iter().filter(is_gained).map(|task| {
                format!("Users of the policy {} gain a task: {}.", new.name, task.display_name())
            }),
        );
    }
    notes.extend(review::describe_closed_paths(current, next, now));
    notes
}

async fn retention_note(ports: &Ports, current: &RealmConfig, next: &RealmConfig) -> Option<String> {
    let (before, after) = (current.general.history.retention_days, next.general.history.retention_days);
    if after >= before {
        return None;
    }
    let count = ports.history.count_before(ports.now().minus(next.general.history.retention()));
    let records = match tokio::time::timeout(COUNT_TIMEOUT, count).await {
        Ok(Ok(1)) => format!("1 record is older than {after} days today"),
        Ok(Ok(count)) => format!("{count} records are older than {after} days today"),
        Ok(Err(_)) | Err(_) => "The older records could not be counted".to_owned(),
    };
    Some(format!(
        "{records}. Permanent deletion begins in seven days, unless you undo this change. To delete at once, then run passquorum history expire --now."
    ))
}

fn sign_in_warning(current: &RealmConfig, next: &RealmConfig) -> Option<String> {
    let [before, after] = [current, next].map(|config| {
        let (factors, staff) = (&config.general.factors, &config.general.factors.staff);
        let ways =
            (&staff.issuers, &staff.kerberos, &staff.emergency, staff.passkeys, factors.relying_party_id());
        (staff.single_sign_on_only, ways)
    });
    (before != after && after.0).then(|| NO_PASSWORD_WARNING.to_owned())
}
