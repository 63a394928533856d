//! Passcodes: assigned by the helpdesk, and used once or withdrawn.

use super::ApplyContext;
use crate::authentication::email_code::SealedEmail;
use crate::authentication::passcode::{NewLink, Passcode};
use crate::authentication::revocation::PasswordDate;
use crate::planted::{self, PlantedBug};
use crate::state::audit::AuditEvent;
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::state::{CellKey, RealmState};
use crate::types::ids::KeyedHash;
use crate::types::time::{Span, Timestamp};

impl RealmState {
    /// The passcode that a user can still use.
    #[must_use]
    pub fn passcode(&self, subject: KeyedHash, at: Timestamp) -> Option<&Passcode> {
        self.passcodes.get(&subject).filter(|passcode| at < passcode.until)
    }
}

impl ApplyContext<'_> {
    /// Assigns a passcode, which replaces any earlier one of the user.
    pub(super) fn assign_passcode(
        &mut self,
        subject: KeyedHash,
        secret: KeyedHash,
        lifetime: Span,
        password: Option<PasswordDate>,
    ) -> CommandOutcome {
        let until = self.at.plus(lifetime.min(Passcode::MAX_LIFETIME));
        self.state.passcodes.insert(subject, Passcode { secret, until, password, link: None });
        self.touch(CellKey::Passcode(subject));
        self.audit(AuditEvent::PasscodeAssigned { until }, Some(subject));
        Ok(CommandEffect::Done)
    }

    /// Stores a link in place of any passcode or earlier link, and queues its email.
    pub(super) fn issue_first_password_link(
        &mut self,
        NewLink { subject, secret, terms, until, password, mail: email }: NewLink,
    ) -> CommandOutcome {
        if let Some(SealedEmail { id, content }) = email {
            self.queue_email(id, Some(subject), content, until)?;
        }
        self.state
            .passcodes
            .insert(subject, Passcode { secret, until, password: Some(password), link: Some(terms) });
        self.touch(CellKey::Passcode(subject));
        self.audit(AuditEvent::FirstPasswordLinkSent { from: terms.from, until }, Some(subject));
        Ok(CommandEffect::Done)
    }

    /// Spends the passcode if `secret` matches. A wrong guess leaves it valid, since the attempt was already counted.
    pub(super) fn spend_passcode(&mut self, subject: KeyedHash, secret: KeyedHash) -> CommandOutcome {
        let matching =
            self.state.passcodes.get(&subject).filter(|passcode| passcode.matches(&secret, self.at));
        let event = match matching.ok_or(Rejection::TokenInvalid)?.link {
            Some(_) => AuditEvent::FirstPasswordLinkUsed,
            None => AuditEvent::PasscodeSpent,
        };
        if !planted::is_active(PlantedBug::ReusePasscode) {
            self.state.passcodes.remove(&subject);
        }
        self.touch(CellKey::Passcode(subject));
        self.end_streaks(subject);
        self.audit(event, Some(subject));
        Ok(CommandEffect::Done)
    }

    pub(super) fn withdraw_passcode(&mut self, subject: KeyedHash) {
        if self.state.passcode(subject, self.at).is_some() {
            self.state.passcodes.remove(&subject);
            self.touch(CellKey::Passcode(subject));
            self.audit(AuditEvent::PasscodeWithdrawn, Some(subject));
        }
    }

    pub(super) fn sweep_passcodes(&mut self) {
        let at = self.at;
        let expired = self.state.passcodes.iter().filter(|(_, passcode)| at >= passcode.until);
        for subject in expired.map(|(subject, _)| *subject).collect::<Vec<_>>() {
            self.state.passcodes.remove(&subject);
            self.touch(CellKey::Passcode(subject));
        }
    }
}
