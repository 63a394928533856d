//! The outbox: mails are queued, claimed for each attempt, and closed once.

use super::ApplyContext;
use crate::email::{
    DeliveryAttempts, EmailClaim, EmailDeliveryError, EmailResult, EmailState, OutboxCount, QueuedEmail,
};
use crate::state::audit::AuditEvent;
use crate::state::daily_task::TaskAdvance;
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::state::{CellKey, RealmState};
use crate::types::feature_level::FeatureLevel;
use crate::types::ids::{EmailId, KeyedHash};
use crate::types::sealed::Sealed;
use crate::types::time::Timestamp;

impl RealmState {
    /// The mails that wait, and those that were closed lately.
    pub fn outbox(&self) -> impl Iterator<Item = &QueuedEmail> {
        self.outbox.values()
    }

    #[must_use]
    pub fn mail(&self, id: EmailId) -> Option<&QueuedEmail> {
        self.outbox.get(&id)
    }

    /// Whether a task may queue this many emails, and still leave room for codes.
    #[must_use]
    pub fn has_room_for_task_emails(&self, count: usize) -> bool {
        self.outbox_count().waiting.saturating_add(count) <= TaskAdvance::OUTBOX_QUOTA
    }

    /// How full the outbox is.
    #[must_use]
    pub fn outbox_count(&self) -> OutboxCount {
        self.outbox.values().fold(OutboxCount::default(), |mut count, mail| {
            match mail.content() {
                Some(Sealed(content)) => {
                    count.waiting += 1;
                    count.bytes += content.as_bytes().len();
                }
                None => count.closed += 1,
            }
            count
        })
    }
}

impl ApplyContext<'_> {
    pub(super) fn queue_mail(
        &mut self,
        id: EmailId,
        subject: Option<KeyedHash>,
        content: Sealed,
        not_after: Timestamp,
    ) -> CommandOutcome {
        self.take_mail(id, subject, content, not_after)?;
        self.audit(AuditEvent::MailQueued(id), subject);
        Ok(CommandEffect::Done)
    }

    /// Whether the outbox accepts a mail with this content if there is room.
    pub(super) fn may_take_mail(&self, content: &Sealed) -> Result<(), Rejection> {
        if content.0.as_bytes().len() > QueuedEmail::MAX_CONTENT_BYTES {
            return Err(Rejection::TooLarge);
        }
        let sealing = self.state.keys.as_ref().ok_or(Rejection::NoRealm)?;
        if content.generation().is_some_and(|generation| !sealing.has(generation)) {
            return Err(Rejection::KeysChanged);
        }
        Ok(())
    }

    /// Queues a mail without an audit record.
    pub(super) fn take_mail(
        &mut self,
        id: EmailId,
        subject: Option<KeyedHash>,
        content: Sealed,
        not_after: Timestamp,
    ) -> Result<(), Rejection> {
        self.may_take_mail(&content)?;
        let size = content.0.as_bytes().len();
        if self.state.outbox.contains_key(&id) {
            return Err(Rejection::ConditionFailed { current: None });
        }
        let count = self.state.outbox_count();
        if count.waiting >= QueuedEmail::MAX_WAITING || count.bytes + size > QueuedEmail::MAX_TOTAL_BYTES {
            return Err(Rejection::OutboxFull);
        }
        let mail = QueuedEmail {
            id,
            subject,
            queued_at: self.at,
            not_after: not_after.min(self.at.plus(QueuedEmail::MAX_LIFETIME)),
            attempts: 0,
            state: EmailState::Waiting { content, claim: None },
            tries: DeliveryAttempts::default(),
        };
        self.put_mail(mail);
        Ok(())
    }

    /// Whether the outbox has room for one more mail of any size.
    pub(super) fn has_room_for_any_mail(&self) -> bool {
        let count = self.state.outbox_count();
        count.waiting < QueuedEmail::MAX_WAITING
            && count.bytes.saturating_add(QueuedEmail::MAX_CONTENT_BYTES) <= QueuedEmail::MAX_TOTAL_BYTES
    }

    pub(super) fn claim_mail(&mut self, id: EmailId, claim: EmailClaim) -> CommandOutcome {
        let mut mail = self.state.outbox.get(&id).cloned().ok_or(Rejection::NotFound)?;
        // The node that sends it may need longer than planned.
        let is_longer = self.state.level >= FeatureLevel::SEVENTH && mail.is_prolonged_by(claim, self.at);
        if !is_longer && !mail.is_due(self.at) {
            return Err(Rejection::ConditionFailed { current: None });
        }
        if let EmailState::Waiting { claim: present, .. } = &mut mail.state {
            *present = Some(claim);
        }
        if is_longer {
            self.put_mail(mail);
            return Ok(CommandEffect::Done);
        }
        mail.attempts = mail.attempts.saturating_add(1);
        if self.state.level >= FeatureLevel::SEVENTH {
            mail.tries.unfinished = mail.tries.unfinished.saturating_add(1);
        }
        self.put_mail(mail);
        Ok(CommandEffect::Done)
    }

    /// Records a failed attempt. The claim stays, and delays the next attempt.
    pub(super) fn put_off_mail(
        &mut self,
        id: EmailId,
        trouble: EmailDeliveryError,
        prolonged: Option<EmailClaim>,
    ) -> CommandOutcome {
        let mut mail = self.state.outbox.get(&id).cloned().ok_or(Rejection::NotFound)?;
        if mail.content().is_none() {
            return Err(Rejection::ConditionFailed { current: None });
        }
        // An attempt without an answer has an unknown result: each repetition may send the mail again.
        let unfinished = if trouble == EmailDeliveryError::Unanswered { mail.tries.unfinished } else { 0 };
        mail.tries = DeliveryAttempts { unfinished, trouble: Some(trouble) };
        if let Some(prolonged) = prolonged.filter(|_| trouble != EmailDeliveryError::Unanswered) {
            mail.shorten(prolonged, self.at);
        }
        self.put_mail(mail);
        Ok(CommandEffect::Done)
    }

    /// Makes a waiting mail due at once. Refused while a node is sending it.
    pub(super) fn release_mail(&mut self, id: EmailId) -> CommandOutcome {
        let mut mail = self.state.outbox.get(&id).cloned().ok_or(Rejection::NotFound)?;
        let is_under_way = mail.tries.unfinished > 0 && !mail.is_set_aside(self.at);
        let EmailState::Waiting { claim, .. } = &mut mail.state else {
            return Err(Rejection::ConditionFailed { current: None });
        };
        if is_under_way {
            return Err(Rejection::ConditionFailed { current: None });
        }
        *claim = None;
        mail.tries.unfinished = 0;
        let subject = mail.subject;
        self.put_mail(mail);
        self.audit(AuditEvent::MailReleased(id), subject);
        Ok(CommandEffect::Done)
    }

    pub(super) fn close_mail(&mut self, id: EmailId, result: EmailResult) -> CommandOutcome {
        let mut mail = self.state.outbox.get(&id).cloned().ok_or(Rejection::NotFound)?;
        // The sender may learn the server's answer only after its claim has ended. That answer replaces `Expired`, and
        // is final.
        let replaceable = match &mail.state {
            EmailState::Waiting { .. } => true,
            EmailState::Closed { result: present, .. } => {
                *present == EmailResult::Expired && result != EmailResult::Expired
            }
        };
        if !replaceable {
            return Err(Rejection::ConditionFailed { current: None });
        }
        mail.state = EmailState::Closed { result, at: self.at };
        mail.tries = DeliveryAttempts::default();
        let subject = mail.subject;
        self.put_mail(mail);
        // A daily task may mail more users than the audit window holds, so one record covers many of its mails.
        if !(id.is_of_a_task() && result == EmailResult::Sent) {
            self.audit(AuditEvent::MailClosed(id, result), subject);
        }
        self.forget_surplus_mail();
        Ok(CommandEffect::Done)
    }

    /// Closes mails that no server accepted in time, and forgets those that were closed long ago.
    pub(super) fn sweep_outbox(&mut self) -> Result<(), Rejection> {
        let at = self.at;
        let ids = |state: &RealmState, is_meant: fn(&QueuedEmail, Timestamp) -> bool| -> Vec<EmailId> {
            state.outbox.values().filter(|mail| is_meant(mail, at)).map(|mail| mail.id).collect()
        };
        for id in ids(self.state, QueuedEmail::is_overdue) {
            self.close_mail(id, EmailResult::Expired)?;
        }
        for id in ids(self.state, QueuedEmail::is_past) {
            self.forget_mail(id);
        }
        Ok(())
    }

    /// Replaces a content by the same one sealed under another key.
    pub(super) fn reseal_mail(&mut self, old: &Sealed, new: &Sealed) -> bool {
        let found = self.state.outbox.values().find(|mail| mail.content() == Some(old)).cloned();
        let Some(mut mail) = found else { return false };
        if let EmailState::Waiting { content, .. } = &mut mail.state {
            *content = new.clone();
        }
        self.put_mail(mail);
        true
    }

    fn forget_surplus_mail(&mut self) {
        let surplus = self.state.outbox_count().closed.saturating_sub(QueuedEmail::MAX_CLOSED);
        if surplus == 0 {
            return;
        }
        let closed = self.state.outbox.values().filter_map(|mail| Some((mail.closed_at()?, mail.id)));
        let mut oldest: Vec<(Timestamp, EmailId)> = closed.collect();
        oldest.sort_unstable();
        for (_, id) in oldest.into_iter().take(surplus) {
            self.forget_mail(id);
        }
    }

    fn forget_mail(&mut self, id: EmailId) {
        self.state.outbox.remove(&id);
        self.touch(CellKey::Mail(id));
    }

    fn put_mail(&mut self, mail: QueuedEmail) {
        let id = mail.id;
        self.state.outbox.insert(id, mail);
        self.touch(CellKey::Mail(id));
    }
}
