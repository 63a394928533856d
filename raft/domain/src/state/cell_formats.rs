//! The values that have a cell only at times, and the rows that do not simply fill one kind of cell.

use super::declaration::cell;
use super::table::{CellContent, CellFormat, Slot};
use super::{RealmCounters, StateCell};
use crate::authentication::passcode::Passcode;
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

pub(super) const HAD_FACTOR_FORMAT: CellFormat<()> = CellFormat {
    write: |()| StateCell::HadFactor,
    read: |cell| matches!(cell, StateCell::HadFactor).then_some(()),
};
