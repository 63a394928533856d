//! Records contacts, starts their waiting time, and suspends them.

use super::ApplyContext;
use crate::authentication::email_code::SealedEmail;
use crate::authentication::grant::MethodId;
use crate::authentication::objection::NewObjection;
use crate::state::RealmState;
use crate::state::audit::AuditEvent;
use crate::state::contact::{ContactChange, ContactEvent, ContactNotice, ContactObjection, RecordedContact};
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::types::ids::KeyedHash;
use crate::types::time::Timestamp;
use std::sync::Arc;

impl RealmState {
    /// Also one that does not serve.
    #[must_use]
    pub fn contact(&self, subject: KeyedHash) -> Option<&RecordedContact> {
        self.contacts.get(&subject).map(Arc::as_ref)
    }

    /// The user's contact, if it has waited and is not suspended. The engine adds that it serves no privileged user.
    #[must_use]
    pub fn serving_contact(&self, subject: KeyedHash, now: Timestamp) -> Option<&RecordedContact> {
        self.contact(subject).filter(|contact| {
            contact.serves_from.is_some_and(|from| from <= now) && !self.is_contact_suspended(subject)
        })
    }

    #[must_use]
    pub fn is_contact_suspended(&self, subject: KeyedHash) -> bool {
        self.contact_objection(subject).is_some() || self.is_suspended(subject, &MethodId::RecordedContact)
    }

    /// When the user objected to a contact, unless that was cleared.
    #[must_use]
    pub fn contact_objection(&self, subject: KeyedHash) -> Option<Timestamp> {
        self.contact_objections
            .get(&subject)
            .filter(|objection| objection.is_open)
            .map(|objection| objection.at)
    }

    pub fn open_contact_objections(&self) -> impl Iterator<Item = KeyedHash> {
        self.contact_objections.iter().filter(|(_, objection)| objection.is_open).map(|(subject, _)| *subject)
    }

    /// The changes of which the users are still to be told.
    pub fn unnotified_contacts(&self) -> impl Iterator<Item = (KeyedHash, &RecordedContact)> {
        self.contact_index.unnotified.iter().filter_map(|subject| Some((*subject, self.contact(*subject)?)))
    }
}

impl ApplyContext<'_> {
    pub(super) fn apply_contact_change(&mut self, change: ContactChange) -> CommandOutcome {
        match change {
            ContactChange::Record(contacts) => self.record_contacts(contacts),
            ContactChange::Notify(notices) => self.notify_of_contacts(notices),
            ContactChange::Object(objection) => self.suspend_contact(objection),
        }?;
        Ok(CommandEffect::Done)
    }

    fn record_contacts(&mut self, contacts: Vec<(KeyedHash, RecordedContact)>) -> Result<(), Rejection> {
        let is_too_large = |contact: &RecordedContact| {
            contact.content.0.as_bytes().len() > RecordedContact::MAX_CONTENT_BYTES
        };
        if contacts.len() > RecordedContact::BATCH_SIZE
            || contacts.iter().any(|(_, contact)| is_too_large(contact))
        {
            return Err(Rejection::TooLarge);
        }
        contacts.iter().try_for_each(|(_, contact)| self.check_key(&contact.content))?;
        let people = contacts.iter().map(|(subject, _)| *subject).collect();
        for (subject, contact) in contacts {
            self.put_contact(subject, RecordedContact { serves_from: None, ..contact });
        }
        self.audit(AuditEvent::Contact(ContactEvent::Recorded(people)), None);
        Ok(())
    }

    fn notify_of_contacts(&mut self, notices: Vec<ContactNotice>) -> Result<(), Rejection> {
        let emails = || notices.iter().flat_map(|notice| &notice.emails);
        emails().try_for_each(|email| self.check_email_content(&email.content))?;
        notices.iter().try_for_each(|notice| self.check_key(&notice.content))?;
        if !self.state.has_room_for_task_emails(emails().count()) {
            return Err(Rejection::OutboxFull);
        }
        let end = self.at.plus(RecordedContact::WAITING_TIME);
        let mut people = Vec::new();
        for ContactNotice { subject, id, content, emails } in notices {
            let waiting = self
                .state
                .contact(subject)
                .filter(|contact| contact.id == id && contact.serves_from.is_none());
            let Some(kind) = waiting.map(|contact| contact.kind) else { continue };
            // A user whose email the outbox refuses stays among those who are to be told.
            let mut queue =
                |SealedEmail { id, content }| self.queue_email_unaudited(id, Some(subject), content, end);
            if emails.into_iter().try_for_each(&mut queue).is_err() {
                continue;
            }
            match kind {
                Some(_) => {
                    self.put_contact(subject, RecordedContact { id, kind, content, serves_from: Some(end) })
                }
                None => drop(self.state.edit().contacts().remove(&subject)),
            }
            people.push(subject);
        }
        if !people.is_empty() {
            self.audit(AuditEvent::Contact(ContactEvent::Notified(people)), None);
        }
        Ok(())
    }

    fn suspend_contact(&mut self, objection: NewObjection) -> Result<(), Rejection> {
        let NewObjection { subject, notified_at, alerts, .. } = objection;
        self.check_link_age(notified_at)?;
        if let Some(earlier) =
            self.state.contact_objections.get(&subject).filter(|earlier| notified_at <= earlier.at)
        {
            return if earlier.is_open { Ok(()) } else { Err(Rejection::TokenInvalid) };
        }
        let objection = ContactObjection { at: self.at.max(notified_at), is_open: true };
        self.state.edit().contact_objections().insert(subject, objection);
        self.audit(AuditEvent::Contact(ContactEvent::Suspended), Some(subject));
        self.queue_notices(subject, alerts);
        Ok(())
    }

    /// Returns whether one was open. The contact goes too, so that none serves without a new notice and its waiting time.
    pub(super) fn clear_contact_objection(&mut self, subject: KeyedHash) -> bool {
        let Some(at) = self.state.contact_objection(subject) else { return false };
        self.state.edit().contacts().remove(&subject);
        self.state.edit().contact_objections().insert(subject, ContactObjection { at, is_open: false });
        true
    }

    pub(super) fn put_contact(&mut self, subject: KeyedHash, contact: RecordedContact) {
        self.state.edit().contacts().insert(subject, Arc::new(contact));
    }
}
