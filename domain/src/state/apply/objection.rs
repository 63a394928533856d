//! Objections: each link counts once, locks self-service, and ends what an impostor may hold.

use super::ApplyContext;
use crate::authentication::credential::Credential;
use crate::authentication::objection::{NewObjection, Objection};
use crate::state::RealmState;
use crate::state::approval::ApprovalStatus;
use crate::state::audit::AuditEvent;
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::types::feature_level::FeatureLevel;
use crate::types::ids::KeyedHash;
use crate::types::time::{Span, Timestamp};
use std::collections::BTreeSet;

impl RealmState {
    /// The user's objection, if it is recent or open.
    #[must_use]
    pub fn objection(&self, subject: KeyedHash, now: Timestamp) -> Option<Objection> {
        self.objections.get(&subject)?.objection(now)
    }

    /// When the lock of the user's objection ends, if it holds.
    #[must_use]
    pub fn objection_lock_end(&self, subject: KeyedHash, now: Timestamp) -> Option<Timestamp> {
        self.objection(subject, now)?.lock_end(now)
    }

    /// Whether the user has a passcode that the command leaves below feature level 10. The engine withdraws it next.
    fn would_spare_passcode(&self, subject: KeyedHash, is_staff: bool, now: Timestamp) -> bool {
        self.passcode(subject, now).is_some_and(|passcode| passcode.is_approved || is_staff)
    }

    /// Whether the user still has a passcode from before their objection.
    #[must_use]
    pub fn has_spared_passcode(&self, subject: KeyedHash, now: Timestamp) -> bool {
        self.passcode(subject, now).is_some()
            && self.objection(subject, now).is_some_and(|objection| objection.is_passcode_earlier)
    }

    /// Whether a request for approval from before the user's objection can still allow a task.
    #[must_use]
    pub fn has_spared_approval(&self, subject: KeyedHash, now: Timestamp) -> bool {
        let earlier = self.objection(subject, now).and_then(|objection| objection.earlier_approval);
        self.approvals.get(&subject).is_some_and(|approval| {
            earlier == Some(approval.request.id)
                && now < approval.until
                && approval.status != ApprovalStatus::Denied
                && approval.unused_tasks().next().is_some()
        })
    }
}

impl ApplyContext<'_> {
    pub(super) fn record_objection(&mut self, new: NewObjection) -> CommandOutcome {
        if self.state.level >= FeatureLevel::TENTH {
            return self.suspend_methods(new, None, BTreeSet::new());
        }
        let NewObjection { subject, notified_at, is_staff, alerts } = new;
        let earlier = self.state.objection(subject, self.at);
        self.check_link_age(notified_at)?;
        if earlier.is_some_and(|earlier| notified_at <= earlier.at) {
            return Err(Rejection::TokenInvalid);
        }
        // The node that wrote the notice may have a clock that is ahead.
        let at = self.at.max(notified_at);
        let notified_at = earlier.map_or(notified_at, |earlier| earlier.notified_at);
        let earlier_approval = self.state.approvals.get(&subject).map(|approval| approval.request.id);
        let record = self.state.edit().objections().get_or_default(subject);
        record.latest = Some(Objection {
            at,
            notified_at,
            is_lock_lifted: false,
            disputed_until: at.max(record.approved_task_until),
            is_passcode_earlier: true,
            earlier_approval,
        });
        let has_approved_task = self.at < record.approved_task_until;
        self.audit(AuditEvent::Objected { until: at.plus(Objection::LOCK_DURATION) }, Some(subject));

        let has_approved_passcode = self.has_approved_passcode(subject);
        if !self.state.would_spare_passcode(subject, is_staff, self.at) {
            self.withdraw_passcode(subject);
        }
        self.revoke_call(subject, None);
        // A revocation would also end the task that an approved passcode opens. The lock stops the others.
        if is_staff || !(has_approved_passcode || has_approved_task) {
            self.end_runs_and_sessions(subject, None);
        }
        self.queue_notices(subject, alerts);
        Ok(CommandEffect::Done)
    }

    pub(super) fn check_link_age(&self, notified_at: Timestamp) -> Result<(), Rejection> {
        let is_valid = self.at < notified_at.plus(Objection::LINK_LIFETIME)
            && notified_at <= self.at.plus(Objection::MAX_CLOCK_LEAD);
        if is_valid { Ok(()) } else { Err(Rejection::TokenInvalid) }
    }

    pub(super) fn withdraw_spared_approval(&mut self, subject: KeyedHash) {
        if self.state.has_spared_approval(subject, self.at) {
            self.remove_approval(subject);
        }
    }

    fn has_approved_passcode(&self, subject: KeyedHash) -> bool {
        self.state.passcode(subject, self.at).is_some() && self.state.is_passcode_approved(subject)
    }

    /// Lets the task that is spending an approved passcode outlast objections to its own notices.
    pub(super) fn protect_approved_task(&mut self, subject: KeyedHash) {
        if self.has_approved_passcode(subject) {
            let until = self.at.plus(Objection::TASK_DURATION);
            self.state.edit().objections().get_or_default(subject).approved_task_until = until;
        }
    }

    pub(super) fn record_later_passcode(&mut self, subject: KeyedHash) {
        let Some(objection) = self.latest_objection_mut(subject) else { return };
        objection.is_passcode_earlier = false;
    }

    /// Disputes what the task of an earlier passcode adds, but not what the user registers with a later one.
    pub(super) fn update_disputed_period(&mut self, subject: KeyedHash) {
        let at = self.at;
        let Some(objection) = self.latest_objection_mut(subject) else { return };
        let until = if objection.is_passcode_earlier {
            at.plus(Objection::TASK_DURATION)
        } else {
            objection.disputed_until.min(at.minus(Span(1)))
        };
        objection.disputed_until = until.max(objection.at);
    }

    fn latest_objection_mut(&mut self, subject: KeyedHash) -> Option<&mut Objection> {
        self.state.edit().objections().get_mut(&subject)?.latest.as_mut()
    }

    /// Below feature level 10 the command is refused only for an operator, and the engine refuses the rest.
    pub(super) fn check_undisputed(
        &self,
        subject: KeyedHash,
        credential: &Credential,
    ) -> Result<(), Rejection> {
        let is_disputed = self.state.objection(subject, self.at).is_some_and(|objection| {
            objection.lock_end(self.at).is_some()
                && Objection::disputed_period(objection.notified_at, objection.disputed_until)
                    .contains(&credential.added)
        });
        let is_refused = if self.state.level >= FeatureLevel::TENTH {
            self.state.is_suspended(subject, &credential.into())
        } else {
            is_disputed && self.is_by_helpdesk()
        };
        if is_refused { Err(Rejection::TokenInvalid) } else { Ok(()) }
    }

    /// Returns whether there was such a lock.
    pub(super) fn lift_objection_lock(&mut self, subject: KeyedHash) -> bool {
        let at = self.at;
        let latest = self.latest_objection_mut(subject);
        let Some(objection) = latest.filter(|objection| objection.lock_end(at).is_some()) else {
            return false;
        };
        objection.is_lock_lifted = true;
        true
    }
}
