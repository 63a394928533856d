//! Erased details. The chain covers them, so the window keeps them encrypted, and no reader gets them.

use super::{Actor, AuditEvent, AuditRecord};
use crate::state::RealmState;
use crate::types::ids::KeyedHash;
use crate::types::sealed::Sealed;
use crate::types::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::fmt;

const TEXT_PREFIX: &str = "Notes erased from records";

/// Records by number and time, since a restore uses numbers again. The stores of the history read the list from the entry's text.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ErasedNotes(pub Vec<(u64, Timestamp)>);

impl ErasedNotes {
    /// Keeps the text short enough for syslog.
    pub const MAX_RECORDS: usize = 40;

    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let records = text.strip_prefix(TEXT_PREFIX)?.split_whitespace().map(|record| {
            let (seq, at) = record.split_once('@')?;
            Some((seq.parse().ok()?, Timestamp(at.parse().ok()?)))
        });
        records.collect::<Option<_>>().map(Self)
    }
}

impl fmt::Display for ErasedNotes {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(TEXT_PREFIX)?;
        self.0.iter().try_for_each(|(seq, at)| write!(f, " {seq}@{}", at.0))
    }
}

impl Actor {
    #[must_use]
    pub fn person(&self) -> Option<KeyedHash> {
        match self {
            Self::User(person) | Self::Helpdesk(person) | Self::Administrator(person) => Some(*person),
            Self::Realm
            | Self::LocalOperator(_)
            | Self::ApiToken(_)
            | Self::JoinToken(_)
            | Self::Anonymous => None,
        }
    }
}

impl RealmState {
    /// A record's detail, unless it was erased.
    #[must_use]
    pub fn readable_detail<'r>(&self, record: &'r AuditRecord) -> Option<&'r Sealed> {
        record.detail.as_ref().filter(|_| !self.is_erased(record))
    }

    pub(super) fn is_erased(&self, record: &AuditRecord) -> bool {
        self.erasures.range(record.seq..).any(|(_, erasure)| match &erasure.event {
            AuditEvent::NotesErased(notes) => notes.0.contains(&(record.seq, record.at)),
            _ => {
                erasure.subject.is_some()
                    && [record.subject, record.actor.person()].contains(&erasure.subject)
            }
        })
    }
}
