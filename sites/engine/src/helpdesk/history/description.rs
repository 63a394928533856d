//! One sentence for an audit record. Events that concern users are translated; those of the cluster and the configuration are not.

use super::names::{OperatorNames, role_label};
use crate::attempt::failure;
use crate::locale::{Message, MessageKey};
use crate::methods::credentials;
use passquorum_domain::ports::history::HistoryEntry;
use passquorum_domain::state::audit::{Actor, AuditEvent, EventOutcome, FlatRecord, Site};
use passquorum_domain::state::ticket::TicketResult;
use passquorum_domain::types::error_code::ErrorCode;

pub struct EventDescription {
    pub message: Message,
    /// The kind of actor.
    pub role: MessageKey,
    /// Whether the words are English in every language.
    pub is_english: bool,
    /// Whether something failed, or its outcome is unknown.
    pub is_problem: bool,
    /// The error code of a change that failed.
    pub code: Option<String>,
}

/// The sentence for an entry. `flat` adds details while the window has the record. `threshold` is the number of attempts that locked then.
pub fn describe_entry(
    entry: &HistoryEntry,
    flat: Option<&FlatRecord<'_>>,
    names: &OperatorNames,
    threshold: Option<u32>,
) -> EventDescription {
    let event = flat.map(|flat| &flat.record.event);
    let role = if entry.is_by_manager() { MessageKey("who-manager") } else { role_label(&entry.actor) };
    let actor_name = names.actor_label(&entry.actor, role);
    let has_no_account =
        entry.event == "password.connected" && entry.text.contains(ErrorCode::NotFound.as_str());
    let message = describe_change(entry, has_no_account)
        .or_else(|| describe_attempt(entry, flat, threshold))
        .map(|message| message.with("who", &actor_name));
    let message = message.or_else(|| describe_other(entry, event, &actor_name));
    EventDescription {
        role,
        is_english: message.is_none(),
        message: message.unwrap_or_else(|| passquorum_reports::entry_text(entry).into()),
        is_problem: !has_no_account && matches!(entry.outcome, EventOutcome::Failure | EventOutcome::Unknown),
        code: match event {
            Some(AuditEvent::TicketClosed(_, TicketResult::Failed { code })) if !has_no_account => {
                Some(code.clone())
            }
            _ => None,
        },
    }
}

/// A change under a ticket.
fn describe_change(entry: &HistoryEntry, has_no_account: bool) -> Option<Message> {
    if has_no_account {
        return Some(MessageKey("did-find-no-account").into());
    }
    let (success_key, task) = match entry.event.as_str() {
        "password.reset" => (MessageKey("did-reset"), MessageKey("to-reset")),
        "password.change" => (MessageKey("did-change"), MessageKey("to-change")),
        "password.connected" => (MessageKey("did-set-in-system"), MessageKey("to-set-in-system")),
        "password.expire" => (MessageKey("did-force-change"), MessageKey("to-force-change")),
        "account.unlock" => (MessageKey("did-unlock"), MessageKey("to-unlock")),
        "account.enable" => (MessageKey("did-enable"), MessageKey("to-enable")),
        "profile.write" => (MessageKey("did-save-questions"), MessageKey("to-save-questions")),
        "profile.outdate" => (MessageKey("did-enforce-update"), MessageKey("to-enforce-update")),
        "profile.remove" => (MessageKey("did-unregister"), MessageKey("to-unregister")),
        "profile.address" => (MessageKey("did-change-address"), MessageKey("to-change-address")),
        "workflow.command" | "workflow.helpdesk" => {
            (MessageKey("did-run-workflow"), MessageKey("to-run-workflow"))
        }
        _ => return None,
    };
    let sentence = match entry.outcome {
        EventOutcome::Success if entry.has_found_no_lock() => MessageKey("did-find-no-lock"),
        EventOutcome::Success => success_key,
        EventOutcome::Started => MessageKey("did-begin"),
        EventOutcome::Failure => MessageKey("did-fail"),
        EventOutcome::Unknown => MessageKey("did-perhaps"),
    };
    Some(sentence.with("task", Message::from(task)))
}

/// An attempt to prove an identity, or the refusal that followed it.
fn describe_attempt(
    entry: &HistoryEntry,
    flat: Option<&FlatRecord<'_>>,
    threshold: Option<u32>,
) -> Option<Message> {
    entry.subject?;
    let remaining = match flat.and_then(|flat| flat.opening).map(|opening| &opening.event) {
        Some(AuditEvent::AttemptCounted { remaining }) => Some(*remaining),
        _ => None,
    };
    let by_operator = matches!(entry.actor, Actor::Helpdesk(_));
    let terms = failure::describe(entry).unwrap_or_default();
    let what: Message = match terms.as_slice() {
        [method, cause] => MessageKey("did-with-detail").with("what", method).with("detail", cause),
        _ => MessageKey("attempt-wrong").into(),
    };
    let message: Message = match (entry.event.as_str(), entry.outcome) {
        ("attempt.last", _) => MessageKey("own-field")
            .with("label", what)
            .with("what", Message::from(MessageKey("attempt-locks"))),
        ("session.not-served", _) => {
            let causes = terms
                .into_iter()
                .reduce(|list, next| MessageKey("list-of").with("list", list).with("next", next))?;
            MessageKey("did-with-detail")
                .with("what", Message::from(MessageKey("title-forbidden")))
                .with("detail", causes)
        }
        ("attempt.check", EventOutcome::Success) if by_operator => MessageKey("attempt-right-at-desk").into(),
        ("attempt.check", EventOutcome::Success) => MessageKey("did-use-method").into(),
        ("attempt.check", EventOutcome::Failure) => match (remaining, threshold) {
            (Some(attempts_left), Some(max_attempts)) if attempts_left < max_attempts => {
                MessageKey("attempt-wrong-used")
                    .with("what", what)
                    .with("used", max_attempts - attempts_left)
                    .with("all", max_attempts)
            }
            (Some(attempts_left), _) => {
                MessageKey("attempt-wrong-left").with("what", what).with("count", attempts_left)
            }
            (None, _) => what,
        },
        ("attempt.check", _) => MessageKey("attempt-counted").into(),
        _ => return None,
    };
    let names_operator = by_operator && entry.outcome != EventOutcome::Success;
    Some(if names_operator { MessageKey("attempt-at-desk").with("what", message) } else { message })
}

fn describe_other(entry: &HistoryEntry, event: Option<&AuditEvent>, actor_name: &Message) -> Option<Message> {
    let key = match (entry.event.as_str(), entry.outcome) {
        ("user.object", _) => MessageKey("did-object"),
        ("contact.object", _) => MessageKey("did-object-to-contact"),
        ("objection.clear", _) => MessageKey("did-clear-objection"),
        ("attempt.lock", _) => MessageKey("did-lock"),
        ("attempt.unlock", _) => MessageKey("did-lift-lock"),
        ("passcode.assign", _) => MessageKey("did-assign-passcode"),
        ("first-password.send", _) => MessageKey("did-send-link"),
        ("first-password.use", _) => MessageKey("did-use-link"),
        ("passcode.use", _) => MessageKey("did-use-passcode"),
        ("passcode.withdraw", _) => MessageKey("did-withdraw-passcode"),
        ("password.reuse", _) => MessageKey("did-type-earlier-password"),
        ("mail-code.send", _) => MessageKey("did-ask-for-code"),
        ("mail-code.use", _) => MessageKey("did-use-code"),
        ("caller.number", _) => MessageKey("did-create-number"),
        ("caller.enter", outcome) => {
            let result = if outcome == EventOutcome::Success {
                MessageKey("attempt-right")
            } else {
                MessageKey("attempt-wrong")
            };
            let sentence = MessageKey("did-with-detail").with("what", result.with("who", actor_name));
            return Some(sentence.with("detail", Message::from(MessageKey("call-number"))));
        }
        ("caller.decline", _) => MessageKey("did-decline-call"),
        ("caller.grant", _) => MessageKey("did-grant-to-caller"),
        ("caller.verify", _) => MessageKey("did-verify"),
        ("caller.vouch", _) => MessageKey("did-verify-another-way"),
        ("caller.request", _) => MessageKey("did-request-approval"),
        ("caller.approve", _) => MessageKey("did-approve"),
        ("caller.deny", _) => MessageKey("did-deny"),
        ("caller.use-approval", _) => MessageKey("did-use-approval"),
        ("caller.withdraw", _) => MessageKey("did-withdraw-request"),
        ("caller.restore-approval", _) => MessageKey("did-restore-approval"),
        ("profile.show", _) => MessageKey("did-see-answers"),
        ("profile.read", _) => MessageKey("did-refuse-profile"),
        ("profile.notifications", _) => MessageKey("did-choose-notifications"),
        ("method.add", _) => MessageKey("did-add-method"),
        ("method.remove", _) => MessageKey("did-remove-method"),
        ("method.use", _) | ("service.sign-in", EventOutcome::Started) => MessageKey("did-use-method"),
        ("offline.response", EventOutcome::Success) => MessageKey("did-get-response"),
        ("offline.response", _) => MessageKey("did-get-no-response"),
        ("mail.send", EventOutcome::Success) => MessageKey("did-send-mail"),
        ("mail.send", EventOutcome::Started) | ("task.remind", _) => MessageKey("did-queue-mail"),
        ("session.sign-in", EventOutcome::Success) => MessageKey("did-sign-in"),
        ("user.search", _) => MessageKey("did-search"),
        ("workflow.dry-run", _) => MessageKey("did-dry-run"),
        (service, EventOutcome::Started) if service.starts_with("service.") => MessageKey("did-ask-service"),
        (service, EventOutcome::Failure) if service.starts_with("service.") => MessageKey("did-miss-service"),
        _ => return None,
    };
    let detail: Message = match event {
        Some(
            AuditEvent::CredentialAdded(kind)
            | AuditEvent::CredentialRemoved(kind)
            | AuditEvent::CredentialUsed(kind),
        ) => credentials::title(*kind).into(),
        Some(AuditEvent::SignedIn(Site::Helpdesk)) => MessageKey("site-helpdesk").into(),
        Some(AuditEvent::SignedIn(Site::SelfService)) => MessageKey("site-self-service").into(),
        Some(AuditEvent::SignedIn(Site::Admin)) => "Administration".into(),
        Some(AuditEvent::ExchangeBegun(kind) | AuditEvent::ExchangeFailed(kind)) => kind.to_string().into(),
        _ => return Some(key.with("who", actor_name)),
    };
    Some(MessageKey("did-with-detail").with("what", key.with("who", actor_name)).with("detail", detail))
}
