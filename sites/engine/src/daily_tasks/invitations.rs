//! Compares the listed users with the recorded invitations, so that a run looks up only those who are due.

use super::reminders::{CandidateList, ReminderCandidate, UserWork};
use crate::error::AppError;
use crate::ports::Ports;
use crate::survey::{SurveyedReset, SurveyedUser, UserSurvey};
use crate::users::listing::Freshness;
use passquorum_domain::state::daily_task::{Invitee, TaskRun};
use passquorum_domain::state::invitation::{Invitation, InvitationStatus};
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::time::Timestamp;

pub(super) async fn list_candidates(
    ports: &Ports,
    connection: ConnectionId,
    run: &TaskRun,
) -> Result<CandidateList, AppError> {
    let config = ports.current_config().await?;
    let survey =
        UserSurvey::read(ports, &config, |id| id == connection, Freshness::RECENT).await.require_all()?;
    let (state, now) = (ports.consensus.local_state(), ports.now());
    let mut candidates = Vec::new();
    let mut too_new = 0;
    let shortest_period =
        config.policies.iter().filter_map(|policy| policy.safeguards.registration_days).min();
    let on_user = |SurveyedUser { listing, account, subject, memberships, reset, .. }: SurveyedUser<'_>| {
        if listing.connection.id != connection {
            return;
        }
        let before = state.invitation(subject);
        let mut record = |next: Option<Invitation>| {
            candidates.extend(next.filter(|_| next != before).map(|next| UserWork::Record(subject, next)));
        };
        // A disabled account is often moved out of its policy.
        let period_days = reset
            .as_ref()
            .map_or(shortest_period, |reset| reset.rules.policy.safeguards.registration_days)
            .filter(|_| !state.ever_had_factor(subject));
        let close = |stored| Invitation::next(stored, InvitationStatus::Closed, now);
        if account.status.is_closed() {
            let paused = before.map(|stored| period_days.map_or(stored, |days| stored.pause(days, now)));
            return record(paused.map(|stored| close(Some(stored))));
        }
        let stored = before.map(|stored| stored.resume(now));
        let Some(SurveyedReset { rules, ability, .. }) = &reset else { return record(stored) };
        let has_first_password = account.status.must_change_password && account.password_set.is_none();
        if period_days.is_some() && has_first_password && (before.is_none() || stored != before) {
            return;
        }
        let Some(gap) = ability.gap().filter(|_| ability.lasting_obstacle().is_none()) else {
            // A user who needs no invitation could otherwise register with their password for ever.
            return record((stored.is_some() || period_days.is_some()).then(|| close(stored)));
        };
        // The helpdesk decides which of their methods work again.
        if state.has_open_objection(subject, now) {
            return;
        }
        // An account without a creation date counts as old.
        let created = account.created.unwrap_or_default();
        let policy = rules.policy;
        match &run.selection {
            None if created > run.plan.until => return too_new += 1,
            Some(selection)
                if !selection.may_include(subject, &account.dn)
                    || selection.policy.is_some_and(|id| id != policy.id) =>
            {
                return;
            }
            _ => {}
        }
        let invitee =
            Invitee { subject, policy, gap, created, stored, needs_work_mailbox: ability.needs_work_mailbox };
        let mut exceptions = policy.enforcement.registration.iter().flat_map(|rule| &rule.except);
        let may_email = config.general.email.is_some()
            && !exceptions
                .any(|role| role.connection == connection && memberships.member_of.contains(&role.group));
        if may_email && run.registration_notice(invitee).is_some() {
            candidates.push(UserWork::Check(ReminderCandidate {
                subject,
                guid: account.guid,
                at: created,
                can_age: false,
            }));
        } else {
            let changed = record_without_email(run, invitee, may_email, now)
                .or_else(|| stored?.after_census(ability.is_registered && ability.missing().is_some()));
            record(changed.or(stored));
        }
    };
    survey.for_each(ports, on_user).await?;
    Ok(CandidateList::new(candidates, too_new))
}

fn record_without_email(
    run: &TaskRun,
    user: Invitee<'_>,
    may_email: bool,
    now: Timestamp,
) -> Option<Invitation> {
    if run.is_newly_unregistered(user) {
        let is_held = may_email && user.policy.enforcement.registration.is_some();
        let status = if is_held { InvitationStatus::Held } else { InvitationStatus::NotInvited };
        return Some(Invitation::without_period(user.stored, status))
            .filter(|next| Some(*next) != user.stored);
    }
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
