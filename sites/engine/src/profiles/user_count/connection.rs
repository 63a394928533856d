//! Counts the users of one domain connection.

use super::{CountedUserMap, ListedAbility, PendingUser, UserCount, UserListMode, UserStatus, send_count};
use crate::passwords::age;
use crate::ports::Ports;
use crate::profiles::profile_tasks::ProfileTaskError;
use crate::profiles::reset_ability::{ResetRules, UserProofs};
use crate::profiles::user_methods;
use crate::users;
use crate::users::objects::{self, MembershipQuery};
use crate::users::standing;
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::directory::{DistinguishedName, ObjectGuid, UserRef};
use passquorum_domain::policy::profile::RequirementsDigest;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::policy::scope::{RoleScope, ScopeMemberships, UserScope};
use passquorum_domain::ports::history::CensusUser;
use passquorum_domain::ports::{Directory, ProfileFilter, UserFilter};
use passquorum_domain::types::ids::ConnectionId;
use std::collections::{BTreeMap, HashSet};
use tokio::sync::mpsc;

/// Each group costs a search, so there are none unless a policy treats staff differently.
fn relevant_staff_groups(config: &RealmConfig) -> Vec<RoleScope> {
    let differs = config.policies.iter().any(|policy| {
        config.is_delegated(policy.id) || !ResetRules::new(config, policy).privileged_groups().is_empty()
    });
    if differs { standing::staff_groups(config) } else { Vec::new() }
}

pub(super) async fn count_connection(
    counts: &mut UserCount,
    tally: &mut CountedUserMap,
    ports: &Ports,
    config: &RealmConfig,
    connection: &DomainConnection,
    list_mode: UserListMode,
    sender: &mpsc::Sender<UserCount>,
) -> Result<(), ProfileTaskError> {
    let directory = ports.directories.open(connection.id).await?;
    let directory = directory.as_ref();
    let scopes = config.policies.iter().flat_map(|policy| &policy.scope);
    let scopes: Vec<_> = scopes.filter(|scope| scope.connection == connection.id).collect();
    // A census also needs each user's password policy, if one of them ends passwords.
    let has_ages =
        list_mode == UserListMode::All && age::possible_expiries(config, ports.now()).next().is_some();
    let password_scopes =
        || config.password_scopes(connection.id).filter(|_| has_ages).map(|(_, scope)| scope);
    let rules: Vec<_> = config.policies.iter().map(|policy| ResetRules::new(config, policy)).collect();
    let mut privileged: Vec<_> = rules.iter().flat_map(ResetRules::privileged_groups).collect();
    privileged.retain(|role| role.connection == connection.id);
    let staff = relevant_staff_groups(config);
    let local_staff: Vec<_> =
        staff.iter().filter(|role| role.connection == connection.id).map(|role| &role.group).collect();
    let groups = scopes.iter().flat_map(|scope| scope.groups()).chain(local_staff.iter().copied());
    let groups = groups.chain(privileged.iter().map(|role| &role.group));
    let groups = users::unique_names(groups.chain(password_scopes().flat_map(|scope| &scope.groups)));
    let ous = scopes.iter().flat_map(|scope| scope.ous());
    let ous = users::unique_names(ous.chain(password_scopes().flat_map(|scope| &scope.ous)));
    let known = ports.consensus.local_state().known_objects(connection.id);
    let mut referenced = [groups.as_slice(), &ous].concat();
    let present = objects::locate(&known, directory, &referenced).await?;
    let query = MembershipQuery::new(&known, &present, &groups, &ous);
    let missing = directory.find_missing(&[query.groups.as_slice(), &query.ous].concat()).await?;
    referenced.retain(|name| present.get(name).is_none_or(|now| missing.contains(now)));
    record_missing(counts, config, connection.id, &referenced);
    let mut members: BTreeMap<&DistinguishedName, HashSet<ObjectGuid>> = BTreeMap::new();
    for group in &query.groups {
        if missing.contains(group) {
            continue;
        }
        let filter = UserFilter { member_of: Some(group.clone()), ..UserFilter::default() };
        members.insert(group, list_guids(directory, &filter, sender, counts).await?);
    }
    let with_profile = UserFilter { profile: ProfileFilter::InEitherAttribute, ..UserFilter::default() };
    let registered = list_guids(directory, &with_profile, sender, counts).await?;
    let requirements: Vec<_> =
        config.policies.iter().map(|policy| RequirementsDigest::from_policy(&policy.qa)).collect();
    let mut outdated: BTreeMap<RequirementsDigest, HashSet<ObjectGuid>> = BTreeMap::new();
    for requirements in &requirements {
        if !outdated.contains_key(requirements) {
            let profile = ProfileFilter::DigestOtherThan(*requirements);
            let filter = UserFilter { profile, ..UserFilter::default() };
            outdated.insert(*requirements, list_guids(directory, &filter, sender, counts).await?);
        }
    }
    let outdated_for = |index: usize| requirements.get(index).and_then(|digest| outdated.get(digest));
    let state = ports.consensus.local_state();
    let now = ports.now();

    let with_expiry = list_mode == UserListMode::All;
    let attributes = rules.iter().flat_map(ResetRules::attributes).collect();
    let filter = UserFilter { with_expiry, with_disabled_flag: true, attributes, ..UserFilter::default() };
    let mut pages = directory.list_users(&filter).await?;
    while let Some(page) = pages.next_page().await? {
        for listed in page {
            let guid = listed.user.guid;
            let user_groups = members.iter().filter(|(_, members)| members.contains(&guid));
            let user_ous = query.ous.iter().filter(|ou| listed.dn.is_within(ou));
            let member_of = user_groups.map(|(group, _)| *group).chain(user_ous).cloned().collect();
            let answer =
                ScopeMemberships { member_of, not_found: missing.clone(), ..ScopeMemberships::default() };
            let membership = query.interpret(guid, &answer);
            let restricting = membership.restricting();
            let serves = |scope: &UserScope| scope.connection == connection.id && scope.includes(&membership);
            let subject = users::subject(ports, &listed.user)?;
            let is_staff = restricting.iter().any(|group| local_staff.contains(&group))
                || state.claimed_groups(subject, now).iter().any(|group| standing::is_among(group, &staff));
            let index =
                standing::find_policy_index(config, is_staff, |policy| policy.scope.iter().any(serves));
            let policy = index.and_then(|index| config.policies.get(index));
            // A list does not show private addresses.
            let has_enough =
                policy.is_some_and(|policy| user_methods::has_enough_methods(policy, &state, subject, false));
            let has_profile = registered.contains(&guid);
            let answers_count =
                policy.is_none_or(|policy| user_methods::are_answers_sufficient(policy, &state, subject));
            let is_registered = (has_profile && answers_count) || has_enough;
            let reset = index.and_then(|index| rules.get(index)).map(|rules| {
                // As in a run, a missing group with unknown members restricts everybody.
                let is_member = |role: &RoleScope| {
                    role.connection == connection.id
                        && (restricting.contains(&role.group) || membership.not_found.contains(&role.group))
                };
                (rules, rules.listed_proofs(&state, &listed, subject, has_profile, is_staff, is_member))
            });
            let reset = reset.as_ref();
            let has_enough_methods = reset
                .map_or(is_registered, |(rules, proofs)| rules.counts_as_registered(proofs, is_registered));
            let obstacle =
                reset.and_then(|(rules, proofs)| rules.find_obstacle(&state, listed.status, true, proofs));
            let is_closed = listed.status.is_closed();
            let status = UserStatus {
                obstacle,
                registered: is_registered,
                has_enough_methods,
                inside_only: has_enough_methods
                    && obstacle.is_none()
                    && reset.is_some_and(|(rules, proofs)| rules.ability(&state, proofs).missing().is_some()),
                has_profile,
                profile_only: has_profile && reset.is_some_and(|(_, proofs)| !proofs.has_factor()),
                must_update: !has_enough
                    && answers_count
                    && index.and_then(outdated_for).is_some_and(|outdated| outdated.contains(&guid)),
                locked: state.latest_lock_end(subject, now).is_some(),
            };
            let is_counted = !is_closed && tally.record(counts, config.user_id(&listed.user), index, status);
            let name = || format!("{}\\{}", connection.alias, listed.account);
            if list_mode == UserListMode::All && (is_counted || is_closed) {
                let list = if is_counted { &mut counts.census_users } else { &mut counts.disabled_users };
                list.push(CensusUser {
                    subject,
                    connection: connection.id,
                    name: name(),
                    unit: listed.dn.parent(),
                    policy: policy.map(|policy| policy.id),
                    registration: status.registration(state.level()),
                    password_expires: age::listed_user_expiry(ports, config, &listed, subject, &restricting),
                    seen: now,
                });
            }
            if list_mode == UserListMode::Abilities && is_counted {
                counts.abilities.push((subject, to_ability(listed.user.clone(), name(), reset)));
            }
            if list_mode == UserListMode::Pending
                && is_counted
                && let Some(policy) = policy
                && let Some(action) = status.required_action()
            {
                counts.people.push(PendingUser { user: name(), policy: policy.id, must: action });
            }
        }
        send_page(sender, counts).await?;
    }
    Ok(())
}

fn to_ability(
    user: UserRef,
    name: String,
    reset: Option<&(&ResetRules<'_>, UserProofs<'_>)>,
) -> ListedAbility {
    let [inside, outside] = [Location::Inside, Location::Outside]
        .map(|location| reset.is_some_and(|(rules, proofs)| rules.access(location, proofs).is_ready()));
    ListedAbility {
        user,
        name,
        inside,
        outside,
        lacks_notice: reset.is_some_and(|(rules, proofs)| rules.lacks_notice(proofs.has_address())),
        excludes_protected: reset.is_some_and(|(rules, _)| rules.policy.safeguards.exclude_protected),
    }
}

async fn send_page(sender: &mpsc::Sender<UserCount>, counts: &mut UserCount) -> Result<(), ProfileTaskError> {
    send_count(sender, counts).await?;
    counts.people.clear();
    counts.abilities.clear();
    counts.census_users.clear();
    counts.disabled_users.clear();
    Ok(())
}

/// Notes missing groups and OUs with their policies. They do not stop the count.
fn record_missing(
    counts: &mut UserCount,
    config: &RealmConfig,
    connection: ConnectionId,
    missing: &[DistinguishedName],
) {
    for (policy, policy_count) in config.policies.iter().zip(&mut counts.policies) {
        let scopes = policy.scope.iter().filter(|scope| scope.connection == connection);
        let referenced = scopes.flat_map(|scope| scope.groups().chain(scope.ous()));
        policy_count.gone.extend(referenced.filter(|name| missing.contains(name)).cloned());
    }
}

async fn list_guids(
    directory: &dyn Directory,
    filter: &UserFilter,
    sender: &mpsc::Sender<UserCount>,
    counts: &UserCount,
) -> Result<HashSet<ObjectGuid>, ProfileTaskError> {
    let mut pages = directory.list_users(filter).await?;
    let mut found = HashSet::new();
    while let Some(page) = pages.next_page().await? {
        found.extend(page.into_iter().map(|listed| listed.user.guid));
        send_count(sender, counts).await?;
    }
    Ok(found)
}
