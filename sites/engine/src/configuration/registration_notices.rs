//! Notices about users who may be kept from registering: a policy's last day, and held invitations.

use super::merged_warnings::MergedWarnings;
use crate::locale::text::format_utc;
use crate::ports::Ports;
use crate::survey::{SurveyedReset, SurveyedUser, UserSurvey};
use crate::users::listing::Freshness;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::projections::findings::{Finding, FindingCode};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::daily_task::TaskPlan;
use passquorum_domain::types::time::{Span, Timestamp};

const WARNING_PERIOD: Span = Span::days(14);
const HELD_NOTICE_PERIOD: Span = Span::days(90);

pub(super) fn list(state: &RealmState, config: &RealmConfig, now: Timestamp) -> Vec<Finding> {
    config
        .policies
        .iter()
        .filter_map(|policy| check_deadline(policy, now))
        .chain(check_held(state, now))
        .collect()
}

fn check_deadline(policy: &ManagementPolicy, now: Timestamp) -> Option<Finding> {
    let last = policy.safeguards.registration_until.filter(|last| last.is_past(now.plus(WARNING_PERIOD)))?;
    let verb = if last.is_past(now) { "ended" } else { "ends" };
    let message = format!(
        "In the policy {}, registration with the password {verb} on {}, also for new employees.",
        policy.name,
        format_utc(last.last_minute())
    );
    let remedy = "To give each user their own period, set Registration deadline, in days from the first invitation (registration_days) and remove the date (registration_until).";
    Some(
        Finding::new(FindingCode::RegistrationDeadline, message, remedy)
            .about(format!("policy {}", policy.name)),
    )
}

/// It ends by itself, since nobody can release the invitation of a deleted account.
fn check_held(state: &RealmState, now: Timestamp) -> Option<Finding> {
    let count = state.count_held_invitations(now.minus(HELD_NOTICE_PERIOD));
    (count > 0).then(|| {
        Finding::new(
            FindingCode::InvitationsHeld,
            format!("Some unregistered users may not have been invited before the upgrade. Invitations held: {count}."),
            "Open the report Users who must register or update, and invite the users whose invitation is held.",
        )
    })
}

/// A period is counted from each user's start, so a shorter one also moves deadlines that were emailed.
pub(super) fn period_warnings(current: &RealmConfig, next: &RealmConfig) -> Vec<String> {
    let warn = |policy: &ManagementPolicy| {
        let before = current.policy(policy.id)?.safeguards.registration_days?;
        let after = policy.safeguards.registration_days.filter(|after| *after < before)?;
        Some(format!(
            "The policy {} shortens the registration period from {before} to {after} days, also for users who were emailed a later deadline. To send them a new one, restart their period in the report Users who must register or update.",
            policy.name
        ))
    };
    next.policies.iter().filter_map(warn).collect()
}

/// The form turns invitations on by itself when a policy stops offering questions.
pub(super) fn invitation_warnings(current: &RealmConfig, next: &RealmConfig) -> Vec<String> {
    let mut warnings = MergedWarnings::default();
    for policy in next.policies.iter().filter(|policy| begins_inviting(current, policy)) {
        warnings.add(
            "This turns on invitations by email to unregistered users",
            &format!("policy {}", policy.name),
        );
    }
    warnings.into_sentences()
}

fn begins_inviting(current: &RealmConfig, policy: &ManagementPolicy) -> bool {
    policy.enforcement.registration.is_some()
        && current.policy(policy.id).is_some_and(|before| before.enforcement.registration.is_none())
}

/// How many emails the first run will send. Only the run finds out who has no address.
pub(super) async fn count_invitations(
    ports: &Ports,
    current: &RealmConfig,
    next: &RealmConfig,
    freshness: Freshness,
) -> Option<String> {
    next.policies.iter().find(|policy| begins_inviting(current, policy))?;
    let survey = UserSurvey::read(ports, next, |_| true, freshness).await.require_all().ok()?;
    let settled = ports.now().minus(TaskPlan::MIN_ACCOUNT_AGE);
    let (mut due, mut too_new) = (0_u64, 0_u64);
    let add = |user: SurveyedUser<'_>| {
        let is_invited = user.reset.as_ref().is_some_and(|SurveyedReset { rules, ability, .. }| {
            let mut exceptions = rules.policy.enforcement.registration.iter().flat_map(|rule| &rule.except);
            begins_inviting(current, rules.policy)
                && ability.gap().is_some()
                && ability.lasting_obstacle().is_none()
                && !exceptions.any(|role| user.is_member(role))
        });
        let count = if user.account.created.is_some_and(|created| created > settled) {
            &mut too_new
        } else {
            &mut due
        };
        *count += u64::from(is_invited && !user.account.status.is_closed());
    };
    survey.for_each(ports, add).await.ok()?;
    let later =
        (too_new > 0).then(|| format!(" Accounts under an hour old, which wait for a later run: {too_new}."));
    Some(format!(
        "Users who get an invitation in the next run, if they have an address: {due}.{}",
        later.unwrap_or_default()
    ))
}
