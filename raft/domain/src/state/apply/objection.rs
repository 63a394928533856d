//! Objections: each link counts once, locks self-service, and ends what an impostor may hold.

use super::ApplyContext;
use crate::authentication::credential::Credential;
use crate::authentication::objection::{NewObjection, Objection};
use crate::state::audit::AuditEvent;
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::state::{CellKey, RealmState};
use crate::types::ids::KeyedHash;
use crate::types::time::Timestamp;

impl RealmState {
    /// The user's objection, if it is recent.
    #[must_use]
    pub fn objection(&self, subject: KeyedHash, now: Timestamp) -> Option<Objection> {
        self.objections.get(&subject)?.objection(now)
    }

    /// When the lock of the user's objection ends, if it holds.
    #[must_use]
    pub fn objection_lock_end(&self, subject: KeyedHash, now: Timestamp) -> Option<Timestamp> {
        self.objection(subject, now)?.lock_end(now)
    }
}

impl ApplyContext<'_> {
    pub(super) fn record_objection(&mut self, new: NewObjection) -> CommandOutcome {
        let NewObjection { subject, notified_at, is_staff, alerts } = new;
        let earlier = self.state.objection(subject, self.at);
        let is_used = earlier.is_some_and(|earlier| notified_at <= earlier.at);
        if is_used || self.at >= notified_at.plus(Objection::LINK_LIFETIME) {
            return Err(Rejection::TokenInvalid);
        }
        if notified_at > self.at.plus(Objection::MAX_CLOCK_LEAD) {
            return Err(Rejection::TokenInvalid);
        }
        // The node that wrote the notice may have a clock that is ahead.
        let at = self.at.max(notified_at);
        let notified_at = earlier.map_or(notified_at, |earlier| earlier.notified_at);
        let record = self.state.objections.entry(subject).or_default();
        record.latest = Some(Objection { at, notified_at, is_lock_lifted: false });
        let has_approved_task = self.at < record.approved_task_until;
        self.touch(CellKey::Objection(subject));
        self.audit(AuditEvent::Objected { until: at.plus(Objection::LOCK_DURATION) }, Some(subject));

        let has_approved_passcode = self.has_approved_passcode(subject);
        if !has_approved_passcode && !is_staff {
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

    fn has_approved_passcode(&self, subject: KeyedHash) -> bool {
        self.state.passcode(subject, self.at).is_some() && self.state.is_passcode_approved(subject)
    }

    /// Lets the task that is spending an approved passcode outlast objections to its own notices.
    pub(super) fn protect_approved_task(&mut self, subject: KeyedHash) {
        if self.has_approved_passcode(subject) {
            let until = self.at.plus(Objection::TASK_DURATION);
            self.state.objections.entry(subject).or_default().approved_task_until = until;
            self.touch(CellKey::Objection(subject));
        }
    }

    /// An impostor must not have the lock lifted by showing an operator the method that they added.
    pub(super) fn check_undisputed(
        &self,
        subject: KeyedHash,
        credential: &Credential,
    ) -> Result<(), Rejection> {
        let is_disputed = self.state.objection(subject, self.at).is_some_and(|objection| {
            objection.lock_end(self.at).is_some() && objection.disputes(credential.added)
        });
        if is_disputed && self.is_by_helpdesk() { Err(Rejection::TokenInvalid) } else { Ok(()) }
    }

    /// Returns whether there was such a lock.
    pub(super) fn lift_objection_lock(&mut self, subject: KeyedHash) -> bool {
        let at = self.at;
        let latest = self.state.objections.get_mut(&subject).and_then(|record| record.latest.as_mut());
        let Some(objection) = latest.filter(|objection| objection.lock_end(at).is_some()) else {
            return false;
        };
        objection.is_lock_lifted = true;
        self.touch(CellKey::Objection(subject));
        true
    }

    pub(super) fn sweep_objections(&mut self) {
        let expired = self.state.objections.iter().filter(|(_, record)| record.is_expired(self.at));
        for subject in expired.map(|(subject, _)| *subject).collect::<Vec<_>>() {
            self.state.objections.remove(&subject);
            self.touch(CellKey::Objection(subject));
        }
    }
}
