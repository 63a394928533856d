//! The number of a ticket in a service desk, which goes into the audit notes of an operator's actions.

use crate::audit::note;
use crate::locale::{Message, MessageKey};
use crate::visitor::FormData;

pub(super) const FIELD: &str = "ticket";
const MAX_LEN: usize = 64;

pub(super) fn parse(form: &FormData) -> Result<Option<String>, Message> {
    match note::parse_line(form.text(FIELD).unwrap_or(""), 0..=MAX_LEN) {
        Some(number) => Ok((!number.is_empty()).then_some(number)),
        None => Err(MessageKey("reason-length").with("least", 1_usize).with("most", MAX_LEN)),
    }
}
