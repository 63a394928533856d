//! The number of a ticket in a service desk, which goes into the audit notes of an operator's actions.

use crate::audit::note;
use crate::locale::{Message, MessageKey};
use crate::visitor::FormData;

pub(super) const FIELD: &str = "ticket";

pub(super) fn parse(form: &FormData) -> Result<Option<String>, Message> {
    note::parse_ticket(form.text(FIELD))
        .map_err(|_| MessageKey("reason-length").with("least", 1_usize).with("most", note::MAX_TICKET_LEN))
}
