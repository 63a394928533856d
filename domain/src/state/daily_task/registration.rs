//! Which email about registering a run owes a user.

use super::{ProfileGap, ProfileNoticeKind, TaskRun, days_of};
use crate::policy::ManagementPolicy;
use crate::state::invitation::{Invitation, InvitationStatus};
use crate::types::ids::KeyedHash;
use crate::types::time::{Span, Timestamp};

/// Each run starts shortly before the time of day at which it invites. Without a lead, every reminder would be a day late.
const REMINDER_LEAD: Span = Span::hours(12);
const RECHECK_INTERVAL: Span = Span::days(7);

/// A user who has to register or update.
#[derive(Debug, Clone, Copy)]
pub struct Invitee<'a> {
    pub subject: KeyedHash,
    pub policy: &'a ManagementPolicy,
    pub gap: ProfileGap,
    /// When the account was created.
    pub created: Timestamp,
    pub stored: Option<Invitation>,
    /// Whether a code to the work mailbox is all that they lack.
    pub needs_work_mailbox: bool,
}

impl TaskRun {
    #[must_use]
    pub fn records_invitations(&self) -> bool {
        self.records_since.is_some()
    }

    #[must_use]
    pub fn restarts_periods(&self) -> bool {
        self.selection.as_ref().is_some_and(|selection| selection.restart_period)
    }

    /// When a run that keeps no records invites the user.
    fn computed_time(&self, user: Invitee<'_>) -> Option<Timestamp> {
        // A change of the list of methods invites again.
        let gap = if user.policy.has_derived_list() { user.gap } else { ProfileGap::Outdated };
        self.plan.rounds.get(&user.policy.id).map(|round| round.invites_at(gap, user.created))
    }

    /// Whether an older program has counted the user as registered. That is asked until the first run after the upgrade has ended.
    #[must_use]
    pub fn is_newly_unregistered(&self, user: Invitee<'_>) -> bool {
        use InvitationStatus::{Held, Sent, Unreachable};
        user.needs_work_mailbox
            && self.mailbox_ignored_since.is_none_or(|since| since == self.plan.after)
            && self.plan.after > Timestamp(0)
            && self.computed_time(user).unwrap_or(user.created) <= self.plan.after
            && user.stored.is_none_or(|stored| !matches!(stored.status, Held | Sent | Unreachable))
    }

    /// The first run that keeps records holds the invitations that were due earlier, so that an upgrade sends no flood.
    #[must_use]
    pub fn is_held(&self, user: Invitee<'_>) -> bool {
        match user.stored {
            _ if self.is_newly_unregistered(user) => true,
            Some(stored) => stored.status == InvitationStatus::Held,
            None => {
                self.records_since == Some(self.plan.after)
                    && self.computed_time(user).is_some_and(|at| at <= self.plan.after)
            }
        }
    }

    #[must_use]
    pub fn registration_notice(&self, user: Invitee<'_>) -> Option<ProfileNoticeKind> {
        let plan = &self.plan;
        let computed = self.computed_time(user);
        if let Some(selection) = &self.selection {
            let was_invited = if self.records_invitations() {
                !selection.restart_period
                    && user.stored.is_some_and(|stored| stored.status == InvitationStatus::Sent)
            } else {
                computed.is_some_and(|at| at <= plan.until)
            };
            let kind = if was_invited { ProfileNoticeKind::Reminder } else { ProfileNoticeKind::Invitation };
            return (!selection.only_held || self.is_held(user)).then_some(kind);
        }
        let rule = user.policy.enforcement.registration.as_ref()?;
        if self.is_newly_unregistered(user) {
            return None;
        }
        if !self.records_invitations() || self.is_held(user) {
            // No reminder may come before the invitation.
            let is_waiting = user.needs_work_mailbox && self.is_held(user);
            return plan
                .due_notice(rule, computed?)
                .filter(|kind| !is_waiting || *kind == ProfileNoticeKind::Invitation);
        }
        let has_new_requirements = plan.rounds.get(&user.policy.id).is_some_and(|round| {
            round.changed > round.since && computed == Some(round.changed) && plan.covers(round.changed)
        });
        let Some(stored) = user.stored.filter(|_| !has_new_requirements) else {
            return Some(ProfileNoticeKind::Invitation);
        };
        let is_due = match stored.status {
            InvitationStatus::Sent => {
                let start = stored.sent_at?.minus(REMINDER_LEAD);
                let is_due = rule.days.iter().any(|days| plan.covers(start.plus(days_of(*days))));
                return is_due.then_some(ProfileNoticeKind::Reminder);
            }
            // A new account often gets its mailbox a little later.
            InvitationStatus::Unreachable | InvitationStatus::NotNeeded => {
                plan.after < user.created.plus(RECHECK_INTERVAL) || self.covers_recheck(user.subject)
            }
            InvitationStatus::NotInvited | InvitationStatus::Held | InvitationStatus::Closed => true,
        };
        is_due.then_some(ProfileNoticeKind::Invitation)
    }

    /// Each check costs several lookups, so users are spread over the week.
    fn covers_recheck(&self, subject: KeyedHash) -> bool {
        let [offset, ..] = subject.0;
        let week = |at: Timestamp| at.plus(days_of(offset.into())).0 / RECHECK_INTERVAL.0;
        week(self.plan.after) != week(self.plan.until)
    }
}
