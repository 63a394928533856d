//! The methods that an objection suspends until a person clears or removes them.
//!
//! An objection removes no method, because anybody who reads the mailbox can object. Nothing expires, because a thief could wait.

use super::ApplyContext;
use crate::authentication::grant::{MaskedAccount, MethodId, TrustLoss};
use crate::authentication::objection::{NewObjection, Objection, ObjectionRecord};
use crate::state::RealmState;
use crate::state::audit::{Actor, AuditEvent};
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::state::recent_events::EventKind;
use crate::types::feature_level::FeatureLevel;
use crate::types::ids::KeyedHash;
use crate::types::time::Timestamp;
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

impl RealmState {
    /// The methods and addresses of a user that work nowhere.
    #[must_use]
    pub fn suspended_methods(&self, subject: KeyedHash) -> BTreeSet<MethodId> {
        match self.objections.get(&subject) {
            Some(record) if self.level >= FeatureLevel::TENTH => record.suspended.clone(),
            Some(record) => self.infer_suspended_methods(subject, record),
            None => BTreeSet::new(),
        }
    }

    #[must_use]
    pub fn is_suspended(&self, subject: KeyedHash, method: &MethodId) -> bool {
        self.suspended_methods(subject).contains(method)
    }

    /// The account of the user's latest objection. It is unknown for one from below feature level 10.
    #[must_use]
    pub fn objecting_account(&self, subject: KeyedHash) -> Option<MaskedAccount> {
        self.objections.get(&subject)?.account
    }

    /// The names of the API tokens that the user's objection has revoked.
    #[must_use]
    pub fn disputed_tokens(&self, subject: KeyedHash) -> &[String] {
        self.objections.get(&subject).map_or(&[], |record| &record.revoked_tokens)
    }

    /// Below feature level 10 the state has only the dates.
    fn infer_suspended_methods(&self, subject: KeyedHash, record: &ObjectionRecord) -> BTreeSet<MethodId> {
        let Some(objection) = record.latest.filter(|_| !self.is_cleared_in_audit(subject)) else {
            return BTreeSet::new();
        };
        let period = Objection::disputed_period(objection.notified_at, objection.disputed_until);
        self.credentials_added_in(subject, &period)
            .chain(self.credentials_used_in(subject, &period))
            .chain(self.profile_written_in(subject, &period))
            .collect()
    }

    /// Below feature level 10 a clearing is an unlock in the realm's own name, which nothing else records.
    fn is_cleared_in_audit(&self, subject: KeyedHash) -> bool {
        self.audit_of(subject)
            .take_while(|record| !matches!(record.event, AuditEvent::Objected { until } if until > record.at))
            .any(|record| record.event == AuditEvent::LockLifted && record.actor == Actor::Realm)
    }

    fn credentials_added_in(
        &self,
        subject: KeyedHash,
        period: &RangeInclusive<Timestamp>,
    ) -> impl Iterator<Item = MethodId> {
        self.credentials(subject).filter(|credential| period.contains(&credential.added)).map(MethodId::from)
    }

    /// Stands in for the methods of a task whose link does not name them.
    pub fn credentials_used_in(
        &self,
        subject: KeyedHash,
        period: &RangeInclusive<Timestamp>,
    ) -> impl Iterator<Item = MethodId> {
        self.credentials(subject)
            .filter(|credential| credential.last_used.is_some_and(|used| period.contains(&used)))
            .map(MethodId::from)
    }

    /// A profile has no date, so the recent events decide. A write also counts if the realm may have forgotten it.
    pub fn profile_written_in(
        &self,
        subject: KeyedHash,
        period: &RangeInclusive<Timestamp>,
    ) -> impl Iterator<Item = MethodId> {
        let has_gap = self.may_lack_events_since(*period.start());
        let parts = [
            (MethodId::Answers, EventKind::AnswersWritten),
            (MethodId::PrivateAddress, EventKind::AddressWritten),
        ];
        parts.into_iter().filter_map(move |(method, kind)| {
            let writes = self.recent_events(Some(subject), kind).latest;
            writes.first().map_or(has_gap, |last| period.contains(&last.at)).then_some(method)
        })
    }

    /// Whether the user's objection still waits to be cleared.
    #[must_use]
    pub fn has_open_objection(&self, subject: KeyedHash, now: Timestamp) -> bool {
        if self.level.has_safe_defaults() {
            self.objections.get(&subject).is_some_and(|record| record.is_open)
        } else {
            self.infer_open_objection(subject, now)
        }
    }

    /// Below feature level 12 an objection that suspends nothing ends with an unlock, or with its links.
    fn infer_open_objection(&self, subject: KeyedHash, now: Timestamp) -> bool {
        self.objection(subject, now).is_some_and(|objection| {
            let is_cleared = self.level < FeatureLevel::TENTH && self.is_cleared_in_audit(subject);
            !(is_cleared || (objection.is_lock_lifted && self.suspended_methods(subject).is_empty()))
        })
    }

    pub fn open_objections(&self, now: Timestamp) -> impl Iterator<Item = KeyedHash> {
        self.objections.keys().copied().filter(move |subject| self.has_open_objection(*subject, now))
    }

    /// Whether a notice belongs to the user's way back: a passcode that was approved after their objection, and the hour after its
    /// use. An objection to it only alerts, or a reader of the mailbox could keep the user out. `methods` are those of its task.
    #[must_use]
    pub fn is_recovery_notice(
        &self,
        subject: KeyedHash,
        notified_at: Timestamp,
        methods: &BTreeSet<MethodId>,
        now: Timestamp,
    ) -> bool {
        let Some(ObjectionRecord { latest: Some(objection), approved_task_until, .. }) =
            self.objections.get(&subject)
        else {
            return false;
        };
        if objection.is_passcode_earlier || notified_at <= objection.at {
            return false;
        }
        if notified_at > *approved_task_until {
            return methods.is_empty()
                && self.passcode(subject, now).is_some_and(|passcode| passcode.is_approved);
        }
        let since = objection.at..=Timestamp(u64::MAX);
        methods.is_subset(
            &self
                .credentials_added_in(subject, &since)
                .chain(self.profile_written_in(subject, &since))
                .collect(),
        )
    }
}

impl ApplyContext<'_> {
    /// An objection from feature level 10 on.
    pub(super) fn suspend_methods(
        &mut self,
        new: NewObjection,
        account: Option<MaskedAccount>,
        mut methods: BTreeSet<MethodId>,
    ) -> CommandOutcome {
        let NewObjection { subject, notified_at, alerts, .. } = new;
        self.check_link_age(notified_at)?;
        let record = self.state.objections.get(&subject).cloned().unwrap_or_default();
        methods.retain(|method| match method {
            MethodId::Credential(_, id) => self.state.credentials.contains_key(&(subject, *id)),
            _ => true,
        });
        // An objection uses up the earlier links. But an impostor may object first, so one still counts if it suspends more.
        if let Some(latest) = record.latest.filter(|latest| notified_at <= latest.at) {
            methods.extend(
                self.state.credentials_added_in(subject, &Objection::disputed_period(notified_at, latest.at)),
            );
            if !latest.is_passcode_earlier || record.is_cleared || methods.is_subset(&record.suspended) {
                return Err(Rejection::TokenInvalid);
            }
        }
        methods.extend(
            self.state
                .credentials_added_in(subject, &Objection::disputed_period(notified_at, Timestamp(u64::MAX))),
        );
        methods.extend(record.suspended);
        // The node that wrote the notice may have a clock that is ahead.
        let at = self.at.max(notified_at);
        let earlier = record.latest.filter(|_| self.state.has_open_objection(subject, self.at));
        let latest = Some(Objection {
            at,
            notified_at: earlier.map_or(notified_at, |earlier| earlier.notified_at.min(notified_at)),
            is_lock_lifted: false,
            disputed_until: at,
            is_passcode_earlier: true,
            earlier_approval: None,
        });
        let revoked_tokens = if earlier.is_some() { record.revoked_tokens } else { Vec::new() };
        let is_open = self.state.level.has_safe_defaults();
        self.state.edit().objections().insert(
            subject,
            ObjectionRecord {
                latest,
                is_open,
                account,
                suspended: methods,
                revoked_tokens,
                ..ObjectionRecord::default()
            },
        );
        self.audit(AuditEvent::Objected { until: at.plus(Objection::LOCK_DURATION) }, Some(subject));
        self.end_runs_and_sessions(subject, None);
        self.record_loss(subject, TrustLoss::Account { by_operator: None });
        self.bar_vouchers(subject);
        self.revoke_lost_tokens();
        self.queue_notices(subject, alerts);
        Ok(CommandEffect::Done)
    }

    pub(super) fn clear_objection(&mut self, subject: KeyedHash) -> CommandOutcome {
        let is_open = self.state.has_open_objection(subject, self.at);
        if !self.clear_contact_objection(subject) && !is_open {
            return Err(Rejection::NotFound);
        }
        if let Some(record) = self.state.edit().objections().get_mut(&subject).filter(|_| is_open) {
            record.clear();
            self.release_vouchers(subject);
        }
        self.audit(AuditEvent::ObjectionCleared, Some(subject));
        Ok(CommandEffect::Done)
    }

    pub(super) fn release_method(&mut self, subject: KeyedHash, method: &MethodId) {
        if let Some(record) = self.state.edit().objections().get_mut(&subject) {
            record.suspended.remove(method);
        }
    }

    /// Keeps the objection for as long as the notices of this approved passcode have links.
    pub(super) fn begin_recovery(&mut self, subject: KeyedHash, passcode_end: Timestamp) {
        if self.state.level >= FeatureLevel::TENTH
            && self.state.objection(subject, self.at).is_some()
            && let Some(record) = self.state.edit().objections().get_mut(&subject)
        {
            record.recovery_links_until =
                Some(passcode_end.plus(Objection::TASK_DURATION).plus(Objection::LINK_LIFETIME));
        }
    }

    /// Stores what was inferred below feature level 12.
    pub(super) fn store_open_objections(&mut self) {
        for (subject, record) in self.state.objections.clone() {
            let is_open = self.state.infer_open_objection(subject, self.at);
            self.state.edit().objections().insert(subject, ObjectionRecord { is_open, ..record });
        }
    }

    /// Stores what was inferred below feature level 10.
    pub(super) fn store_inferred_suspensions(&mut self) {
        for (subject, mut record) in self.state.objections.clone() {
            record.suspended = self.state.infer_suspended_methods(subject, &record);
            if self.state.is_cleared_in_audit(subject) {
                record.clear();
            }
            self.state.edit().objections().insert(subject, record);
        }
    }
}
