//! The values that have a cell only at times, and the rows that do not simply fill one kind of cell.

use super::declaration::cell;
use super::table::{CellContent, CellFormat, Slot};
use super::{RealmCounters, StateCell};
use crate::authentication::credential::Credential;
use crate::authentication::hash_list::HashList;
use crate::authentication::passcode::Passcode;
use crate::authentication::password_record::PasswordRecord;
use crate::email::QueuedEmail;
use crate::state::ca_rotation::RealmCas;
use crate::types::document::JsonDocument;
use crate::types::feature_level::FeatureLevel;
use std::sync::Arc;

impl Slot<Self> for RealmCounters {
    fn stored(&self) -> Option<&Self> {
        Some(self)
    }
}

impl Slot<Self> for FeatureLevel {
    fn stored(&self) -> Option<&Self> {
        (*self > Self::START).then_some(self)
    }
}

impl Slot<Self> for Arc<RealmCas> {
    fn stored(&self) -> Option<&Self> {
        (self.version > 0).then_some(self)
    }
}

/// Uses the compact form, which programs of every level read, unless the email is held or has results of attempts.
pub(super) const EMAIL_FORMAT: CellFormat<QueuedEmail> = CellFormat {
    write: |email| match email.clone() {
        email if email.tries.is_empty() && email.held_by.is_none() => StateCell::Mail(email),
        email => StateCell::MailDocument(JsonDocument(email)),
    },
    ..cell!(Mail | MailDocument)
};

pub(super) const PASSCODE_FORMAT: CellFormat<Passcode> = CellFormat {
    write: |passcode| match passcode.clone() {
        passcode if passcode.password.is_none() => StateCell::Passcode(passcode),
        passcode => StateCell::PasscodeDocument(JsonDocument(passcode)),
    },
    ..cell!(Passcode | PasscodeDocument)
};

pub(super) const CREDENTIAL_FORMAT: CellFormat<Arc<Credential>> = CellFormat {
    write: |credential| match (Credential::clone(credential), credential.codes.short_bytes()) {
        (credential, None) => StateCell::Credential(credential),
        (credential, Some(codes)) => {
            StateCell::ShortCodes(Credential { codes: HashList::default(), ..credential }, codes)
        }
    },
    read: |cell| match cell {
        StateCell::Credential(credential) => Some(Arc::new(credential)),
        StateCell::ShortCodes(rest, codes) => {
            Some(Arc::new(Credential { codes: HashList::from_short_bytes(&codes)?, ..rest }))
        }
        _ => None,
    },
};

pub(super) const PASSWORDS_FORMAT: CellFormat<Arc<PasswordRecord>> = CellFormat {
    write: |record| match record.latest.short_bytes() {
        None => StateCell::PasswordRecord(PasswordRecord::clone(record)),
        Some(latest) => StateCell::ShortPasswords(latest, record.long),
    },
    read: |cell| match cell {
        StateCell::PasswordRecord(record) => Some(Arc::new(record)),
        StateCell::ShortPasswords(latest, long) => {
            Some(Arc::new(PasswordRecord { latest: HashList::from_short_bytes(&latest)?, long }))
        }
        _ => None,
    },
};

pub(super) const HAD_FACTOR_FORMAT: CellFormat<()> = CellFormat {
    write: |()| StateCell::HadFactor,
    read: |cell| matches!(cell, StateCell::HadFactor).then_some(()),
};
