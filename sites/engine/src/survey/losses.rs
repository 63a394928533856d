//! Finds the users who could reset at the last count and no longer can, because something has changed outside the realm.

use crate::error::AppError;
use crate::ports::Ports;
use crate::reset_ability::obstacle::ResetObstacle;
use crate::survey::{SurveyedReset, SurveyedUser, UserSurvey};
use crate::users::listing::Freshness;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::projections::findings::{Effect, Finding, FindingCode};
use passquorum_domain::state::daily_task::AbleUsers;
use passquorum_domain::state::recent_events::EventKind;
use passquorum_domain::types::outcome_streak::UserTag;
use passquorum_domain::types::time::Span;
use std::collections::{BTreeMap, BTreeSet};

/// Enough to tell a tenth from a twelfth.
const MAX_SAMPLE: usize = 2_000;
const MIN_USERS: usize = 3;
const NAMED_USERS: usize = 5;
pub(crate) const ANY_LISTING: Freshness = Freshness::YoungerThan(Span::days(2));

/// Those of the sample, each with the cause and the logon name.
pub(crate) type Losses = BTreeMap<UserTag, (&'static str, String)>;

/// None if the user can reset.
fn find_obstacle(user: &SurveyedUser<'_>) -> Option<&'static str> {
    let Some(SurveyedReset { rules, facts, ability }) = &user.reset else {
        return Some(if user.is_excluded {
            "they are protected accounts now, for example through a privileged group"
        } else {
            "no policy serves them, for example after a change of their groups or OU"
        });
    };
    match ability.obstacle {
Some(ResetObstacle::NoNotification) => Some("they have no email address for the required notification"),
Some(_) => Some("their accounts are now of a kind that gets no password, such as one that requires a smart card"),
None => (!rules.access(Location::Inside, &facts.with_work_mailbox()).is_ready()).then_some("they have too few methods, for example after their profile, email address or phone number was cleared in the directory"),
}
}

async fn find_unable(ports: &Ports, survey: &UserSurvey<'_>, able: &AbleUsers) -> Result<Losses, AppError> {
    let (state, now, mut unable) = (ports.consensus.local_state(), ports.now(), Losses::new());
    let add = |user: SurveyedUser<'_>| {
        if !able.sample.contains(&user.subject.into()) || user.listing.listed_at < able.listed_at {
            return;
        }
        let is_explained = user.account.status.disabled
            || user.account.status.expired
            || state.has_open_objection(user.subject, now)
            || state
                .live_events(Some(user.subject), EventKind::MethodRemoved, now)
                .any(|removal| removal.at >= able.listed_at);
        unable.extend(
            find_obstacle(&user)
                .filter(|_| !is_explained)
                .map(|cause| (user.subject.into(), (cause, user.logon_name()))),
        );
    };
    survey.for_each(ports, add).await?;
    Ok(unable)
}

/// Empty unless they are many.
pub(crate) async fn find(
    ports: &Ports,
    survey: &UserSurvey<'_>,
    able: &AbleUsers,
) -> Result<Losses, AppError> {
    let are_many = |losses: &Losses| losses.len() >= MIN_USERS && losses.len() * 10 >= able.sample.len();
    let mut losses = find_unable(ports, survey, able).await?;
    // Whoever could still reset under the settings of the count has lost it by a reviewed change.
    if are_many(&losses) && able.revision != survey.config.revision {
        let Some(stored) = ports.consensus.local_state().revision(able.revision).cloned() else {
            return Ok(Losses::new());
        };
        let earlier = RealmConfig {
            connections: survey.config.connections.clone(),
            ..RealmConfig::clone(&stored.config)
        };
        let earlier = UserSurvey::read(ports, &earlier, |_| true, ANY_LISTING).await.require_all()?;
        let unexplained = find_unable(ports, &earlier, able).await?;
        losses.retain(|user, _| unexplained.contains_key(user));
    }
    Ok(Some(losses).filter(are_many).unwrap_or_default())
}

fn estimate(losses: &Losses, able: &AbleUsers) -> u64 {
    losses.len() as u64 * able.total / able.sample.len().max(1) as u64
}

pub(crate) fn describe(losses: &Losses, able: &AbleUsers) -> Option<Finding> {
    let mut causes = BTreeMap::<_, usize>::new();
    losses.values().for_each(|(cause, _)| *causes.entry(*cause).or_default() += 1);
    let (cause, count) = causes.into_iter().max_by_key(|(_, count)| *count)?;
    let about = if able.total > able.sample.len() as u64 { "About " } else { "" };
    let share = if count < losses.len() { ", mostly because" } else { ", because" };
    let what = format!(
        "{about}{} of the {} users who could reset no longer can{share} {cause}.",
        estimate(losses, able),
        able.total
    );
    let remedy = "Undo the change in the directory. If it is meant, accept it: passquorum realm task run statistics --accept-losses";
    let names = Vec::from_iter(
        losses.values().filter(|(other, _)| *other == cause).take(NAMED_USERS).map(|(_, name)| name.as_str()),
    );
    let finding = Finding::new(FindingCode::UsersLost, what, remedy).with_effect(Effect::StopsSome);
    Some(finding.with_diagnostic(&format!("among them {}", names.join(", "))))
}

/// For the daily count, which does not make a loss normal.
pub(crate) async fn count_able_users(
    ports: &Ports,
    config: &RealmConfig,
) -> Result<Option<AbleUsers>, AppError> {
    if !ports.has_safe_defaults() {
        return Ok(None);
    }
    let survey = UserSurvey::read(ports, config, |_| true, Freshness::RECENT).await;
    let last = ports.current_state().await?.statistics().and_then(|statistics| statistics.able_users.clone());
    let Some(listed_at) =
        survey.listings.iter().map(|listing| listing.listed_at).min().filter(|_| survey.left_out.is_empty())
    else {
        return Ok(last);
    };
    let mut users = BTreeSet::new();
    let add = |user: SurveyedUser<'_>| {
        users.extend(find_obstacle(&user).is_none().then(|| UserTag::from(user.subject)))
    };
    survey.for_each(ports, add).await?;
    let mut total = users.len() as u64;
    if let Some(last) = &last {
        let losses = find(ports, &survey, last).await?;
        total += estimate(&losses, last);
        users.extend(losses.into_keys());
    }
    Ok(Some(AbleUsers {
        listed_at,
        revision: config.revision,
        total,
        sample: users.into_iter().take(MAX_SAMPLE).collect(),
    }))
}
