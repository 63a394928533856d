//! What the state keeps for single users besides their counters: codes that were mailed to them, and notifications
//! that they turned off.

use super::ApplyContext;
use crate::authentication::email_code::{EmailCode, NewEmailCode, SealedEmail};
use crate::planted::{self, PlantedBug};
use crate::policy::workflow::NotificationEvent;
use crate::state::audit::AuditEvent;
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::state::{CellKey, RealmState};
use crate::types::ids::KeyedHash;
use std::collections::BTreeSet;

impl RealmState {
    /// The notices that a user has turned off. Those that a policy does not let users turn off are sent
    /// anyway.
    #[must_use]
    pub fn turned_off(&self, subject: KeyedHash) -> BTreeSet<NotificationEvent> {
        self.turned_off.get(&subject).cloned().unwrap_or_default()
    }

    /// The record of the codes recently sent to a user.
    #[must_use]
    pub fn mail_code(&self, subject: KeyedHash) -> Option<&EmailCode> {
        self.mail_codes.get(&subject)
    }
}

impl ApplyContext<'_> {
    /// Replaces the user's code and queues its mail. The outbox must have room even if there is no mail, so the outcome
    /// does not reveal who has an address. The code is stored under `key`.
    pub(super) fn send_mail_code(&mut self, key: KeyedHash, new: NewEmailCode) -> CommandOutcome {
        let NewEmailCode { subject, secret, life, mail } = new;
        let before = self.state.mail_codes.get(&key).filter(|_| !planted::on(PlantedBug::EndlessCodes));
        let code =
            EmailCode::after(before, secret, life, self.at).map_err(|until| Rejection::Locked { until })?;
        if !self.has_room_for_any_mail() {
            return Err(Rejection::OutboxFull);
        }
        let until = self.at.plus(life.min(EmailCode::MAX_LIFETIME));
        if let Some(SealedEmail { id, content }) = mail {
            self.queue_mail(id, Some(subject), content, until)?;
        }
        self.state.mail_codes.insert(key, code);
        self.touch(CellKey::MailCode(key));
        self.audit(AuditEvent::MailCodeSent { until }, Some(subject));
        Ok(CommandEffect::Done)
    }

    /// Spends the code if `secret` matches. A wrong guess counts against the code, in addition to the attempt already
    /// counted.
    pub(super) fn spend_mail_code(
        &mut self,
        key: KeyedHash,
        subject: KeyedHash,
        secret: KeyedHash,
    ) -> CommandOutcome {
        let kept = self.state.mail_codes.get(&key).cloned().ok_or(Rejection::TokenInvalid)?;
        let is_right = kept.is(&secret, self.at);
        let after = match is_right {
            true if planted::on(PlantedBug::ReuseCode) => kept,
            true => kept.used(),
            false => kept.missed(),
        };
        self.state.mail_codes.insert(key, after);
        self.touch(CellKey::MailCode(key));
        if !is_right {
            return Err(Rejection::TokenInvalid);
        }
        self.audit(AuditEvent::MailCodeSpent, Some(subject));
        Ok(CommandEffect::Done)
    }

    pub(super) fn forget_mail_codes(&mut self) {
        let past = self.state.mail_codes.iter().filter(|(_, code)| code.is_past(self.at));
        for subject in past.map(|(subject, _)| *subject).collect::<Vec<_>>() {
            self.state.mail_codes.remove(&subject);
            self.touch(CellKey::MailCode(subject));
        }
    }

    /// Stores the notices that a user does not want; nothing is stored for users who want all.
    pub(super) fn turn_off(
        &mut self,
        subject: KeyedHash,
        events: BTreeSet<NotificationEvent>,
    ) -> CommandOutcome {
        if events.is_empty() {
            self.state.turned_off.remove(&subject);
        } else {
            self.state.turned_off.insert(subject, events);
        }
        self.touch(CellKey::TurnedOff(subject));
        self.audit(AuditEvent::NotificationsChosen, Some(subject));
        Ok(CommandEffect::Done)
    }
}
