//! The indexes of the state. They are rebuilt from their tables, and never stored.

use super::StoredOutcome;
use super::table::Index;
use crate::authentication::credential::Credential;
use crate::authentication::method_attempt::{FailureStreak, StreakKey};
use crate::state::audit::{AuditEvent, AuditRecord};
use crate::state::contact::RecordedContact;
use crate::state::label::{Label, LabelKey};
use crate::state::ticket::{Ticket, TicketState};
use crate::types::ids::{CredentialId, KeyedHash, RequestId, TicketId};
use crate::types::sealed::Sealed;
use crate::types::time::Timestamp;
use imbl::{OrdMap, OrdSet};
use std::sync::Arc;

/// By subject.
pub(super) type OpenTickets = OrdSet<(KeyedHash, TicketId)>;

impl Index<TicketId, Ticket> for OpenTickets {
    fn add_row(&mut self, id: &TicketId, ticket: &Ticket) {
        if ticket.state == TicketState::Open {
            self.insert((ticket.subject, *id));
        }
    }

    fn remove_row(&mut self, id: &TicketId, ticket: &Ticket) {
        self.remove(&(ticket.subject, *id));
    }
}

/// The size of all labels.
pub(super) type LabelBytes = usize;

impl Index<LabelKey, Label> for LabelBytes {
    fn add_row(&mut self, key: &LabelKey, label: &Label) {
        *self += Label::size(key, &label.value);
    }

    fn remove_row(&mut self, key: &LabelKey, label: &Label) {
        *self -= Label::size(key, &label.value);
    }
}

/// The audit records that erase details.
pub(super) type Erasures = OrdMap<u64, AuditRecord>;

impl Index<u64, AuditRecord> for Erasures {
    fn add_row(&mut self, seq: &u64, record: &AuditRecord) {
        if matches!(record.event, AuditEvent::PersonErased | AuditEvent::NotesErased(_)) {
            self.insert(*seq, record.clone());
        }
    }

    fn remove_row(&mut self, seq: &u64, _: &AuditRecord) {
        self.remove(seq);
    }
}

/// The oldest first.
pub(super) type ClientRequests = OrdSet<(Timestamp, RequestId)>;

impl Index<RequestId, StoredOutcome> for ClientRequests {
    fn add_row(&mut self, request: &RequestId, stored: &StoredOutcome) {
        if matches!(request, RequestId::Client(_)) {
            self.insert((stored.at, *request));
        }
    }

    fn remove_row(&mut self, request: &RequestId, stored: &StoredOutcome) {
        self.remove(&(stored.at, *request));
    }
}

/// The shortest first.
pub(super) type StreaksByLength = OrdSet<(FailureStreak, StreakKey)>;

impl Index<StreakKey, FailureStreak> for StreaksByLength {
    fn add_row(&mut self, key: &StreakKey, streak: &FailureStreak) {
        self.insert((*streak, *key));
    }

    fn remove_row(&mut self, key: &StreakKey, streak: &FailureStreak) {
        self.remove(&(*streak, *key));
    }
}

/// How many credentials each generation of the data key seals.
pub(super) type GenerationCounts = OrdMap<u32, u64>;

fn count_in(counts: &mut GenerationCounts, content: &Sealed) {
    if let Some(generation) = content.generation() {
        *counts.entry(generation).or_default() += 1;
    }
}

fn count_out(counts: &mut GenerationCounts, content: &Sealed) {
    let Some(generation) = content.generation() else { return };
    match counts.get_mut(&generation) {
        Some(count @ 2..) => *count -= 1,
        _ => drop(counts.remove(&generation)),
    }
}

impl Index<(KeyedHash, CredentialId), Arc<Credential>> for GenerationCounts {
    fn add_row(&mut self, _: &(KeyedHash, CredentialId), credential: &Arc<Credential>) {
        count_in(self, &credential.content);
    }

    fn remove_row(&mut self, _: &(KeyedHash, CredentialId), credential: &Arc<Credential>) {
        count_out(self, &credential.content);
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct ContactIndex {
    pub(super) generations: GenerationCounts,
    pub(super) unnotified: OrdSet<KeyedHash>,
}

impl Index<KeyedHash, Arc<RecordedContact>> for ContactIndex {
    fn add_row(&mut self, user: &KeyedHash, contact: &Arc<RecordedContact>) {
        count_in(&mut self.generations, &contact.content);
        self.unnotified.extend(contact.serves_from.is_none().then_some(*user));
    }

    fn remove_row(&mut self, user: &KeyedHash, contact: &Arc<RecordedContact>) {
        count_out(&mut self.generations, &contact.content);
        self.unnotified.remove(user);
    }
}
