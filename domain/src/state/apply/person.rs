//! What the state keeps for single users besides their counters: codes that were emailed to them, and notifications
//! that they turned off.

use super::ApplyContext;
use crate::authentication::email_code::{EmailCode, NewEmailCode, SealedEmail};
use crate::planted::{self, PlantedBug};
use crate::policy::workflow::NotificationEvent;
use crate::state::RealmState;
use crate::state::audit::AuditEvent;
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::types::ids::KeyedHash;
use std::collections::BTreeSet;

impl RealmState {
    /// The notices that a user has turned off. Those that a policy does not let users turn off are sent
    /// anyway.
    #[must_use]
    pub fn disabled_notifications(&self, subject: KeyedHash) -> BTreeSet<NotificationEvent> {
        self.disabled_notifications.get(&subject).cloned().unwrap_or_default()
    }

    /// The record of the codes recently sent to a user.
    #[must_use]
    pub fn email_code(&self, subject: KeyedHash) -> Option<&EmailCode> {
        self.email_codes.get(&subject)
    }
}

impl ApplyContext<'_> {
    /// Replaces the user's code and queues its email. The outbox must have room even if there is no email, so the outcome
    /// does not reveal who has an address. The code is stored under `key`.
    pub(super) fn send_email_code(&mut self, key: KeyedHash, new: NewEmailCode) -> CommandOutcome {
        let NewEmailCode { subject, secret, life: lifetime, mail: email } = new;
        let previous =
            self.state.email_codes.get(&key).filter(|_| !planted::is_active(PlantedBug::EndlessCodes));
        // A user who has proved who they are may correct a mistyped address at once.
        let is_after_proof = key != subject && self.state.level.has_safe_defaults();
        let previous =
            previous.cloned().map(|code| if is_after_proof { code.without_first_pause() } else { code });
        let code = EmailCode::issue(previous.as_ref(), secret, lifetime, self.at)
            .map_err(|until| Rejection::Locked { until })?;
        if !self.has_room_for_any_email() {
            return Err(Rejection::OutboxFull);
        }
        let until = self.at.plus(lifetime.min(EmailCode::MAX_LIFETIME));
        if let Some(SealedEmail { id, content }) = email {
            self.queue_email(id, Some(subject), content, until)?;
        }
        if let Some(replaced) = self.state.edit().email_codes().insert(key, code) {
            self.drop_replaced_code_email(subject, replaced.until)?;
        }
        self.audit(AuditEvent::MailCodeSent { until }, Some(subject));
        Ok(CommandEffect::Done)
    }

    /// Spends the code if `secret` matches. A wrong guess counts against the code, in addition to the attempt already
    /// counted.
    pub(super) fn spend_email_code(
        &mut self,
        key: KeyedHash,
        subject: KeyedHash,
        secret: KeyedHash,
    ) -> CommandOutcome {
        let stored = self.state.email_codes.get(&key).cloned().ok_or(Rejection::TokenInvalid)?;
        let is_correct = stored.matches(&secret, self.at);
        let updated = match is_correct {
            true if planted::is_active(PlantedBug::ReuseCode) => stored,
            true => stored.after_use(),
            false => stored.after_failure(),
        };
        self.state.edit().email_codes().insert(key, updated);
        if !is_correct {
            return Err(Rejection::TokenInvalid);
        }
        self.audit(AuditEvent::MailCodeSpent, Some(subject));
        Ok(CommandEffect::Done)
    }

    /// Stores the notices that a user does not want; nothing is stored for users who want all.
    pub(super) fn disable_notifications(
        &mut self,
        subject: KeyedHash,
        events: BTreeSet<NotificationEvent>,
    ) -> CommandOutcome {
        if events.is_empty() {
            self.state.edit().disabled_notifications().remove(&subject);
        } else {
            self.state.edit().disabled_notifications().insert(subject, events);
        }
        self.audit(AuditEvent::NotificationsChosen, Some(subject));
        Ok(CommandEffect::Done)
    }
}
