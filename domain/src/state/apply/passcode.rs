//! Passcodes: assigned by the helpdesk, and used once or withdrawn.

use super::ApplyContext;
use crate::authentication::email_code::SealedEmail;
use crate::authentication::grant::GrantKind;
use crate::authentication::passcode::{HelpdeskPasscode, NewLink, Passcode};
use crate::authentication::revocation::PasswordDate;
use crate::planted::{self, PlantedBug};
use crate::state::RealmState;
use crate::state::audit::AuditEvent;
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::types::ids::KeyedHash;
use crate::types::time::{Span, Timestamp};

impl RealmState {
    /// The passcode that a user can still use, now or after its delay.
    #[must_use]
    pub fn passcode(&self, subject: KeyedHash, at: Timestamp) -> Option<&Passcode> {
        self.passcodes.get(&subject).filter(|passcode| at < passcode.until)
    }

    #[must_use]
    pub fn is_passcode_approved(&self, subject: KeyedHash) -> bool {
        self.passcodes.get(&subject).is_some_and(|passcode| passcode.is_approved)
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
        self.put_passcode(subject, Passcode::new(secret, until, password));

        self.audit(AuditEvent::PasscodeAssigned { until }, Some(subject));
        Ok(CommandEffect::Done)
    }

    /// Assigns nothing if the outbox refuses the email.
    pub(super) fn issue_helpdesk_passcode(&mut self, new: HelpdeskPasscode) -> CommandOutcome {
        let HelpdeskPasscode { subject, secret, delay, lifetime, password, is_approved, email } = new;
        let valid_from = delay.map(|delay| self.at.plus(delay.min(Passcode::MAX_LIFETIME)));
        let until = valid_from.unwrap_or(self.at).plus(lifetime.min(Passcode::MAX_LIFETIME));
        if let Some(SealedEmail { id, content }) = email {
            self.queue_email(id, Some(subject), content, until)?;
        }
        let passcode = Passcode { valid_from, is_approved, ..Passcode::new(secret, until, Some(password)) };
        self.put_passcode(subject, passcode);
        if is_approved {
            self.begin_recovery(subject, until);
        }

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
        self.put_passcode(
            subject,
            Passcode { link: Some(terms), ..Passcode::new(secret, until, Some(password)) },
        );

        self.audit(AuditEvent::FirstPasswordLinkSent { from: terms.from, until }, Some(subject));
        Ok(CommandEffect::Done)
    }

    fn put_passcode(&mut self, subject: KeyedHash, passcode: Passcode) {
        self.begin_grant(passcode.grant_kind(), subject);
        self.state.edit().passcodes().insert(subject, passcode);
        self.record_later_passcode(subject);
    }

    /// Spends the passcode if `secret` matches. A wrong guess leaves it valid, since the attempt was already counted.
    pub(super) fn spend_passcode(&mut self, subject: KeyedHash, secret: KeyedHash) -> CommandOutcome {
        let matching =
            self.state.passcodes.get(&subject).filter(|passcode| passcode.matches(&secret, self.at));
        let kind = matching
            .map(Passcode::grant_kind)
            .filter(|kind| !self.state.has_lost_basis(*kind, subject))
            .ok_or(Rejection::TokenInvalid)?;
        let event = if kind == GrantKind::Link {
            AuditEvent::FirstPasswordLinkUsed
        } else {
            AuditEvent::PasscodeSpent
        };
        self.pass_basis_to_run(kind, subject);
        self.protect_approved_task(subject);
        self.update_disputed_period(subject);
        if !planted::is_active(PlantedBug::ReusePasscode) {
            self.state.edit().passcodes().remove(&subject);
        }
        self.end_streaks(subject);
        self.audit(event, Some(subject));
        Ok(CommandEffect::Done)
    }

    pub(super) fn withdraw_passcode(&mut self, subject: KeyedHash) {
        if self.state.passcode(subject, self.at).is_some() {
            self.state.edit().passcodes().remove(&subject);
            self.audit(AuditEvent::PasscodeWithdrawn, Some(subject));
        }
    }
}
