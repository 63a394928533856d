//! The outbox: emails are queued, claimed for each attempt, and closed once.

use super::ApplyContext;
use crate::email::{
    DeliveryAttempts, EmailClaim, EmailDeliveryError, EmailResult, EmailState, OutboxCount, QueuedEmail,
};
use crate::state::RealmState;
use crate::state::audit::AuditEvent;
use crate::state::daily_task::TaskAdvance;
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::types::feature_level::FeatureLevel;
use crate::types::ids::{EmailId, KeyedHash};
use crate::types::sealed::Sealed;
use crate::types::time::Timestamp;

impl RealmState {
    /// The emails that wait, and those that were closed lately.
    pub fn outbox(&self) -> impl Iterator<Item = &QueuedEmail> {
        self.outbox.values()
    }

    #[must_use]
    pub fn email(&self, id: EmailId) -> Option<&QueuedEmail> {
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
        self.outbox.values().fold(OutboxCount::default(), |mut count, email| {
            match email.content() {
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
    pub(super) fn queue_email(
        &mut self,
        id: EmailId,
        subject: Option<KeyedHash>,
        content: Sealed,
        not_after: Timestamp,
    ) -> CommandOutcome {
        self.queue_email_unaudited(id, subject, content, not_after)?;
        self.audit(AuditEvent::MailQueued(id), subject);
        Ok(CommandEffect::Done)
    }

    /// Whether the outbox accepts an email with this content if there is room.
    pub(super) fn check_email_content(&self, content: &Sealed) -> Result<(), Rejection> {
        if content.0.as_bytes().len() > QueuedEmail::MAX_CONTENT_BYTES {
            return Err(Rejection::TooLarge);
        }
        self.check_key(content)
    }

    /// Refuses a value that no key of the realm opens.
    pub(super) fn check_key(&self, content: &Sealed) -> Result<(), Rejection> {
        let keys = self.state.keys.as_ref().ok_or(Rejection::NoRealm)?;
        if content.generation().is_some_and(|generation| !keys.contains(generation)) {
            return Err(Rejection::KeysChanged);
        }
        Ok(())
    }

    /// Queues an email without an audit record.
    pub(super) fn queue_email_unaudited(
        &mut self,
        id: EmailId,
        subject: Option<KeyedHash>,
        content: Sealed,
        not_after: Timestamp,
    ) -> Result<(), Rejection> {
        self.admit_email(QueuedEmail::new(id, subject, content, self.at, not_after), 1)
    }

    /// The outbox takes it unless it is `room` times full.
    pub(super) fn admit_email(&mut self, email: QueuedEmail, room: usize) -> Result<(), Rejection> {
        let content = email.content().ok_or(Rejection::NotFound)?;
        self.check_email_content(content)?;
        if self.state.outbox.contains_key(&email.id) {
            return Err(Rejection::ConditionFailed { current: None });
        }
        let count = self.state.outbox_count();
        if count.waiting >= room * QueuedEmail::MAX_WAITING
            || count.bytes + content.0.as_bytes().len() > room * QueuedEmail::MAX_TOTAL_BYTES
        {
            return Err(Rejection::OutboxFull);
        }
        self.state.edit().outbox().insert(email.id, email);
        Ok(())
    }

    /// Whether the outbox has room for one more email of any size.
    pub(super) fn has_room_for_any_email(&self) -> bool {
        let count = self.state.outbox_count();
        count.waiting < QueuedEmail::MAX_WAITING
            && count.bytes.saturating_add(QueuedEmail::MAX_CONTENT_BYTES) <= QueuedEmail::MAX_TOTAL_BYTES
    }

    pub(super) fn claim_email(&mut self, id: EmailId, claim: EmailClaim) -> CommandOutcome {
        let mut email = self.state.outbox.get(&id).cloned().ok_or(Rejection::NotFound)?;
        // The node that sends it may need longer than planned.
        let is_extension =
            self.state.level >= FeatureLevel::SEVENTH && email.is_claim_extension(claim, self.at);
        if !is_extension && !email.is_due(self.at) {
            return Err(Rejection::ConditionFailed { current: None });
        }
        if let EmailState::Waiting { claim: current, .. } = &mut email.state {
            *current = Some(claim);
        }
        if is_extension {
            self.state.edit().outbox().insert(id, email);
            return Ok(CommandEffect::Done);
        }
        email.attempts = email.attempts.saturating_add(1);
        if self.state.level >= FeatureLevel::SEVENTH {
            email.tries.unfinished = email.tries.unfinished.saturating_add(1);
        }
        self.state.edit().outbox().insert(id, email);
        Ok(CommandEffect::Done)
    }

    /// Records a failed attempt. The claim stays, and delays the next attempt.
    pub(super) fn defer_email(
        &mut self,
        id: EmailId,
        error: EmailDeliveryError,
        extended_claim: Option<EmailClaim>,
    ) -> CommandOutcome {
        let mut email = self.state.outbox.get(&id).cloned().ok_or(Rejection::NotFound)?;
        if email.content().is_none() {
            return Err(Rejection::ConditionFailed { current: None });
        }
        // An attempt without an answer has an unknown result: each repetition may send the email again.
        let unfinished = if error == EmailDeliveryError::Unanswered { email.tries.unfinished } else { 0 };
        email.tries = DeliveryAttempts { unfinished, last_error: Some(error) };
        if let Some(extended_claim) = extended_claim.filter(|_| error != EmailDeliveryError::Unanswered) {
            email.shorten_claim(extended_claim, self.at);
        }
        self.state.edit().outbox().insert(id, email);
        Ok(CommandEffect::Done)
    }

    /// Makes a waiting email due at once. Refused while a node is sending it.
    pub(super) fn release_email(&mut self, id: EmailId) -> CommandOutcome {
        let mut email = self.state.outbox.get(&id).cloned().ok_or(Rejection::NotFound)?;
        let is_sending = email.tries.unfinished > 0 && !email.is_quarantined(self.at);
        let EmailState::Waiting { claim, .. } = &mut email.state else {
            return Err(Rejection::ConditionFailed { current: None });
        };
        if is_sending {
            return Err(Rejection::ConditionFailed { current: None });
        }
        *claim = None;
        email.tries.unfinished = 0;
        let subject = email.subject;
        self.state.edit().outbox().insert(id, email);
        self.audit(AuditEvent::MailReleased(id), subject);
        Ok(CommandEffect::Done)
    }

    pub(super) fn close_email(&mut self, id: EmailId, result: EmailResult) -> CommandOutcome {
        let mut email = self.state.outbox.get(&id).cloned().ok_or(Rejection::NotFound)?;
        // The sender may learn the server's answer only after its claim has ended. That answer replaces `Expired`, and
        // is final.
        let replaceable = match &email.state {
            EmailState::Waiting { .. } => true,
            EmailState::Closed { result: current, .. } => {
                *current == EmailResult::Expired && result != EmailResult::Expired
            }
        };
        if !replaceable {
            return Err(Rejection::ConditionFailed { current: None });
        }
        self.record_lost_invitation(&email, result);
        // A code expires within minutes, and its refusal must count for longer.
        let keeps_refusal = result == EmailResult::Expired
            && email.refused_at().is_some()
            && self.state.level >= FeatureLevel::ELEVENTH;
        email.state = EmailState::Closed { result, at: self.at };
        email.tries =
            DeliveryAttempts { unfinished: 0, last_error: email.tries.last_error.filter(|_| keeps_refusal) };
        let subject = email.subject;
        self.state.edit().outbox().insert(id, email);
        // A daily task may email more users than the audit window holds, so one record covers many of its emails.
        if !(id.is_from_task() && result == EmailResult::Sent) {
            self.audit(AuditEvent::MailClosed(id, result), subject);
        }
        self.trim_closed_emails();
        Ok(CommandEffect::Done)
    }

    /// After a failed attempt, the email with a replaced code could arrive after the valid one.
    pub(super) fn drop_replaced_code_email(
        &mut self,
        subject: KeyedHash,
        until: Timestamp,
    ) -> Result<(), Rejection> {
        if self.state.level < FeatureLevel::TENTH {
            return Ok(());
        }
        let replaced = self.state.outbox.values().find(|email| {
            email.subject == Some(subject)
                && email.not_after == until
                && email.content().is_some()
                && email.tries.last_error.is_some()
        });
        match replaced.map(|email| email.id) {
            Some(id) => self.close_email(id, EmailResult::Expired).map(drop),
            None => Ok(()),
        }
    }

    /// Closes emails that no server accepted in time, and forgets those that were closed long ago.
    pub(super) fn sweep_outbox(&mut self) -> Result<(), Rejection> {
        let at = self.at;
        let ids = |state: &RealmState, predicate: fn(&QueuedEmail, Timestamp) -> bool| -> Vec<EmailId> {
            state.outbox.values().filter(|email| predicate(email, at)).map(|email| email.id).collect()
        };
        for id in ids(&self.state, QueuedEmail::is_expired) {
            self.close_email(id, EmailResult::Expired)?;
        }
        for id in ids(&self.state, QueuedEmail::is_past_retention) {
            self.state.edit().outbox().remove(&id);
        }
        Ok(())
    }

    /// Replaces a content by the same one sealed under another key.
    pub(super) fn reseal_email(&mut self, old: &Sealed, new: &Sealed) -> bool {
        let found = self.state.outbox.values().find(|email| email.content() == Some(old)).cloned();
        let Some(mut email) = found else { return false };
        if let EmailState::Waiting { content, .. } = &mut email.state {
            *content = new.clone();
        }
        self.state.edit().outbox().insert(email.id, email);
        true
    }

    fn trim_closed_emails(&mut self) {
        let surplus = self.state.outbox_count().closed.saturating_sub(QueuedEmail::MAX_CLOSED);
        if surplus == 0 {
            return;
        }
        let closed = self.state.outbox.values().filter_map(|email| Some((email.closed_at()?, email.id)));
        let mut oldest: Vec<(Timestamp, EmailId)> = closed.collect();
        oldest.sort_unstable();
        for (_, id) in oldest.into_iter().take(surplus) {
            self.state.edit().outbox().remove(&id);
        }
    }
}
