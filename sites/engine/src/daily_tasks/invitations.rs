//! Compares a census with the recorded invitations, so that a run looks up only the users who are due.

use super::reminders::{CandidateList, ReminderCandidate, UserWork};
use crate::error::AppError;
use crate::ports::Ports;
use crate::profiles::{user_count, user_methods};
use crate::users;
use crate::users::objects;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{ListedUser, ObjectGuid};
use passquorum_domain::policy::workflow::{Activity, WorkflowKind};
use passquorum_domain::ports::history::{CensusRegistration, CensusUser};
use passquorum_domain::ports::{Directory, UserFilter};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::daily_task::{Invitee, ProfileGap, TaskRun};
use passquorum_domain::state::invitation::{Invitation, InvitationStatus};
use passquorum_domain::types::ids::{ConnectionId, KeyedHash, PolicyId};
use passquorum_domain::types::time::Timestamp;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Default)]
struct InvitationCensus {
    pending: BTreeMap<KeyedHash, (PolicyId, ProfileGap, CensusRegistration)>,
    /// The users with an open record who have registered, or whom that would not help.
    finished: BTreeSet<KeyedHash>,
}

pub(super) async fn list_candidates(
    ports: &Ports,
    connection: ConnectionId,
    run: &TaskRun,
) -> Result<CandidateList, AppError> {
    let config = ports.current_config().await?;
    let InvitationCensus { pending, finished } = take_census(ports, &config, connection).await?;
    let state = ports.consensus.local_state();
    let now = ports.now();
    let mut candidates = Vec::new();
    for subject in finished {
        let closed = Invitation::next(state.invitation(subject), InvitationStatus::Closed, now);
        candidates.push(UserWork::Record(subject, closed));
    }
    if pending.is_empty() {
        return Ok(CandidateList::new(candidates, 0));
    }
    let directory = ports.directories.open(connection).await?;
    let excluded = list_excluded(ports, &config, connection, &*directory).await?;
    // Two connections may count one user differently, and would then invite them again and again.
    let shares_users = config.connection(connection).is_some_and(|own| {
        config.connections.iter().any(|other| other.id != connection && own.may_share_users(other))
    });
    let mut too_new = 0;
    let mut pages = directory.list_users(&UserFilter::default()).await?;
    while let Some(page) = pages.next_page().await? {
        for ListedUser { user, dn, created, .. } in page {
            // An account without a creation date counts as old.
            let created = created.unwrap_or_default();
            if run.selection.is_none() && created > run.plan.until {
                too_new += 1;
                continue;
            }
            let subject = users::subject(ports, &user)?;
            let Some(&(id, gap, registration)) = pending.get(&subject) else { continue };
            let is_selected = run.selection.as_ref().is_none_or(|selection| {
                selection.may_include(subject, &dn) && selection.policy.is_none_or(|selected| selected == id)
            });
            let Some(policy) = config.policy(id).filter(|_| is_selected) else { continue };
            let invitee = Invitee { subject, policy, gap, created, stored: state.invitation(subject) };
            let may_email = config.general.email.is_some() && !excluded.contains(&(id, user.guid));
            if may_email && run.registration_notice(invitee).is_some() {
                candidates.push(UserWork::Check(ReminderCandidate {
                    subject,
                    guid: user.guid,
                    at: created,
                    can_age: false,
                }));
            } else if let Some(invitation) = record_without_email(run, invitee, may_email, now) {
                candidates.push(UserWork::Record(subject, invitation));
            } else if let Some(stored) = invitee.stored.filter(|_| !shares_users) {
                let changed = stored.after_census(registration == CensusRegistration::InsideOnly);
                candidates.extend(changed.map(|invitation| UserWork::Record(subject, invitation)));
            }
        }
    }
    Ok(CandidateList::new(candidates, too_new))
}

fn record_without_email(
    run: &TaskRun,
    user: Invitee<'_>,
    may_email: bool,
    now: Timestamp,
) -> Option<Invitation> {
    if let Some(stored) = user.stored {
        let restarts = run.restarts_periods() && run.registration_notice(user).is_some();
        return restarts.then_some(Invitation { period_start: now, ..stored });
    }
    if may_email && run.is_held(user) {
        return Some(Invitation::next(None, InvitationStatus::Held, now));
    }
    // Otherwise, turning invitations off would keep registration open for ever.
    user.policy
        .safeguards
        .registration_days
        .map(|_| Invitation::next(None, InvitationStatus::NotInvited, now))
}

/// A custom *Register* may ask for more methods than a reset needs.
fn has_too_few_methods(config: &RealmConfig, state: &RealmState, user: &CensusUser) -> bool {
    let Some(policy) = user.policy.and_then(|id| config.policy(id)) else { return false };
    let mut steps =
        policy.workflow(WorkflowKind::Register).into_iter().flat_map(|workflow| &workflow.activities);
    policy.methods.is_none()
        && steps.any(|step| matches!(step, Activity::RegisterMethods(settings) if settings.min_count > 1))
        && !user_methods::has_enough_methods(policy, state, user.subject, true)
}

fn registration_gap(config: &RealmConfig, state: &RealmState, user: &CensusUser) -> Option<ProfileGap> {
    match user.registration {
        CensusRegistration::Missing | CensusRegistration::InsideOnly => Some(ProfileGap::Missing),
        CensusRegistration::Outdated => Some(ProfileGap::Outdated),
        CensusRegistration::Current => {
            has_too_few_methods(config, state, user).then_some(ProfileGap::Missing)
        }
        CensusRegistration::Disabled | CensusRegistration::SmartCard | CensusRegistration::NoNotification => {
            None
        }
    }
}

async fn take_census(
    ports: &Ports,
    config: &RealmConfig,
    connection: ConnectionId,
) -> Result<InvitationCensus, AppError> {
    let state = ports.consensus.local_state();
    let mut census = InvitationCensus::default();
    let on_user = |user: CensusUser| {
        let gap = registration_gap(config, &state, &user);
        if let Some((policy, gap)) = user.policy.zip(gap) {
            census.pending.insert(user.subject, (policy, gap, user.registration));
        } else if gap.is_none()
            && state.invitation(user.subject).is_some_and(|stored| stored.status != InvitationStatus::Closed)
        {
            census.finished.insert(user.subject);
        }
    };
    user_count::for_each_user(ports, config, connection, on_user).await?;
    // The run of another connection would invite such a user again each day.
    for other in &config.connections {
        let overlaps = other.id != connection
            && config.connection(connection).is_some_and(|own| own.may_share_users(other));
        if overlaps && !census.finished.is_empty() {
            let keep_open = |user: CensusUser| {
                if user.policy.is_some() && registration_gap(config, &state, &user).is_some() {
                    census.finished.remove(&user.subject);
                }
            };
            user_count::for_each_user(ports, config, other.id, keep_open).await?;
        }
    }
    Ok(census)
}

/// The users whom each policy excludes from its invitations.
async fn list_excluded(
    ports: &Ports,
    config: &RealmConfig,
    connection: ConnectionId,
    directory: &dyn Directory,
) -> Result<BTreeSet<(PolicyId, ObjectGuid)>, AppError> {
    let state = ports.consensus.local_state();
    let known = state.known_objects(connection);
    let mut excluded = BTreeSet::new();
    for policy in &config.policies {
        let Some(rule) = &policy.enforcement.registration else { continue };
        let groups: Vec<_> = rule
            .except
            .iter()
            .filter(|group| group.connection == connection)
            .map(|group| group.group.clone())
            .collect();
        if groups.is_empty() {
            continue;
        }
        let mut groups = objects::present_names(&known, directory, &groups).await?;
        let missing = directory.find_missing(&groups).await?;
        groups.retain(|group| !missing.contains(group));
        for group in groups {
            let filter = UserFilter { member_of: Some(group), ..UserFilter::default() };
            let mut pages = directory.list_users(&filter).await?;
            while let Some(page) = pages.next_page().await? {
                excluded.extend(page.into_iter().map(|listed| (policy.id, listed.user.guid)));
            }
        }
    }
    Ok(excluded)
}
