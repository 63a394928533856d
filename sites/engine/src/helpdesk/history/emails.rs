//! What a user's events can say about emails. The audit log has neither the kind of an email nor its recipient.

use super::description::EventDescription;
use crate::locale::{Message, MessageKey};
use passquorum_domain::email::EmailResult;
use passquorum_domain::state::audit::{AuditEvent, AuditRecord};
use passquorum_domain::types::ids::EmailId;

pub(super) fn is_closed(records: &[&AuditRecord], id: EmailId) -> bool {
    records.iter().any(|record| matches!(record.event, AuditEvent::MailClosed(closed, _) if closed == id))
}

/// If the event is about an email, adds what the user's records show of it.
pub(super) fn add_details(description: &mut EventDescription, event: &AuditEvent, records: &[&AuditRecord]) {
    let (AuditEvent::MailQueued(id) | AuditEvent::MailClosed(id, _)) = event else { return };
    if description.is_problem {
        description.message = MessageKey("did-not-send-mail").into();
        description.is_english = false;
    }
    if let AuditEvent::MailClosed(_, EmailResult::Refused { code }) = event {
        description.code = Some(format!("SMTP {code}"));
    }
    if let Some(kind) = find_kind(records, *id) {
        description.message = MessageKey("did-with-detail")
            .with("what", &description.message)
            .with("detail", Message::from(kind));
    }
}

/// A command that emails a secret writes two consecutive records with the same time and note. The second names the secret.
fn find_kind(records: &[&AuditRecord], id: EmailId) -> Option<MessageKey> {
    let queued = records.iter().find(|record| record.event == AuditEvent::MailQueued(id))?;
    let next = records
        .iter()
        .find(|next| next.seq == queued.seq + 1 && next.at == queued.at && next.detail == queued.detail)?;
    match next.event {
        AuditEvent::MailCodeSent { .. } => Some(MessageKey("off-email-code")),
        AuditEvent::PasscodeAssigned { .. } => Some(MessageKey("fact-passcode")),
        AuditEvent::FirstPasswordLinkSent { .. } => Some(MessageKey("fact-link")),
        _ => None,
    }
}
