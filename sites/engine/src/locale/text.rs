//! The keys of the texts that do not stand in templates: failures, remedies and messages about fields.

use crate::locale::{Message, MessageKey};
use passquorum_domain::directory::AccountStatus;
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::policy::qa::QaProfileError;
use passquorum_domain::policy::workflow::NotificationEvent;
use passquorum_domain::state::audit::Site;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_domain::types::utc;

pub fn task_label(task: HelpdeskTask) -> MessageKey {
    match task {
        HelpdeskTask::UnlockProfile => MessageKey("lift-lock"),
        HelpdeskTask::AssignPasscode => MessageKey("assign-passcode"),
        HelpdeskTask::EnforceUpdate => MessageKey("enforce-update"),
        HelpdeskTask::ResetPassword => MessageKey("reset-title"),
        HelpdeskTask::ForceChange => MessageKey("force-change"),
        HelpdeskTask::UnlockAccount => MessageKey("unlock-account"),
        HelpdeskTask::EnableAccount => MessageKey("enable-account"),
        HelpdeskTask::RemoveMethod => MessageKey("lost-method"),
        HelpdeskTask::SendFirstPasswordLink => MessageKey("link-notice-task"),
    }
}

pub const NODE_HOLDS_NO_KEY: MessageKey = MessageKey("node-holds-no-key");
pub const NOT_THIS_NODE: MessageKey = MessageKey("not-this-node");
pub const DOMAIN_REQUIRED: MessageKey = MessageKey("name-the-domain");
pub const WRONG_ANSWERS: MessageKey = MessageKey("wrong-answers");
pub const WRONG_ANSWER: MessageKey = MessageKey("wrong-answer");
pub const WRONG_PASSCODE: MessageKey = MessageKey("wrong-passcode");
pub const PASSCODE_NOT_FOR_STAFF: MessageKey = MessageKey("passcode-not-for-staff");
pub const STANDING_UNKNOWN: MessageKey = MessageKey("standing-unknown");
pub const CALLER_NOT_VERIFIED: MessageKey = MessageKey("caller-not-verified");
pub const CANNOT_GENERATE_PASSWORD: MessageKey = MessageKey("no-password-can-be-made");
pub const CAPTCHA_EXPIRED: MessageKey = MessageKey("check-over");
pub const CAPTCHA_WRONG: MessageKey = MessageKey("check-wrong");
pub const CAPTCHA_NOT_DONE: MessageKey = MessageKey("check-not-done");
pub const WRONG_CODE: MessageKey = MessageKey("wrong-code");
pub const NO_CODE_SENT: MessageKey = MessageKey("no-code-sent");
pub const CHOOSE_METHOD: MessageKey = MessageKey("choose-method");
pub const ACCEPT_FIRST: MessageKey = MessageKey("accept-first");
pub const WRONG_PASSWORD: MessageKey = MessageKey("wrong-password");
pub const SOURCE_LIMIT_REACHED: MessageKey = MessageKey("source-is-full");
pub const FIELD_EMPTY: MessageKey = MessageKey("field-empty");
pub const FIELD_TOO_LONG: MessageKey = MessageKey("field-too-long");
pub const FIELD_CONTROL: MessageKey = MessageKey("field-control");
pub const NAME_INVALID: MessageKey = MessageKey("name-invalid");
pub const SEARCH_INVALID: MessageKey = MessageKey("search-invalid");
pub const SEARCH_TOO_MANY: MessageKey = MessageKey("search-too-many");
pub const CONFIRMATION_DIFFERS: MessageKey = MessageKey("confirmation-differs");
pub const SAME_AS_CURRENT: MessageKey = MessageKey("same-as-current");
pub const DOMAIN_REFUSES_PASSWORD: MessageKey = MessageKey("domain-refuses-password");
pub const CHOOSE_QUESTION: MessageKey = MessageKey("choose-question");
pub const TASK_NOT_OFFERED: MessageKey = MessageKey("task-not-offered");
pub const TASK_CHANGED: MessageKey = MessageKey("task-changed");
pub const STEP_NOT_DONE: MessageKey = MessageKey("step-not-done");
pub const PROFILE_CHANGED: MessageKey = MessageKey("profile-changed");
pub const ATTEMPT_UNSURE: MessageKey = MessageKey("attempt-unsure");
pub const PERMANENT_REMEDY: MessageKey = MessageKey("remedy-staff-permanent");
pub const TICKET_UNSURE: MessageKey = MessageKey("ticket-unsure");
pub const INTERNATIONAL_DOMAIN: MessageKey = MessageKey("international-domain");
pub const NOT_AN_ADDRESS: MessageKey = MessageKey("not-an-address");
pub const NOT_A_PRIVATE_ADDRESS: MessageKey = MessageKey("not-a-private-address");
pub const QUESTIONS_FIRST: MessageKey = MessageKey("questions-first");

/// An error in a registration.
pub fn profile_problem(problem: &QaProfileError) -> Message {
    match problem {
        QaProfileError::UnknownQuestion { .. } => MessageKey("question-unknown").into(),
        QaProfileError::RepeatedQuestion { .. } => MessageKey("question-twice").into(),
        QaProfileError::QuestionLength { min, .. } => MessageKey("question-length").with("min", *min),
        QaProfileError::AnswerTooShort { min, .. } => MessageKey("answer-too-short").with("min", *min),
        QaProfileError::SameAnswer { .. } => MessageKey("answer-twice").into(),
        QaProfileError::AnswerInQuestion { .. } => MessageKey("answer-in-question").into(),
        QaProfileError::MissingMandatory { text, .. } => {
            MessageKey("question-unanswered").with("question", text.clone())
        }
        QaProfileError::OptionalCount { expected: required } => {
            MessageKey("optional-count").with("wanted", *required)
        }
        QaProfileError::UserDefinedCount { expected: required } => {
            MessageKey("own-count").with("wanted", *required)
        }
    }
}

/// The message for an answer that is faster than a human could give it.
pub fn too_early(remaining: Span) -> Message {
    MessageKey("too-early").with("count", remaining.0.div_ceil(1000).max(1))
}

/// The message for a code with the wrong form.
pub fn malformed_code(digits: u8) -> Message {
    MessageKey("code-digits").with("count", digits)
}

/// The message for a visitor who asks for another code too soon.
pub fn too_many_codes(remaining: Option<Span>) -> Message {
    MessageKey("too-many-codes").with("span", describe_span(remaining.unwrap_or_default()))
}

/// The name of a kind of email notification.
pub fn notification_label(event: NotificationEvent) -> MessageKey {
    match event {
        NotificationEvent::Password => MessageKey("notification-password"),
        NotificationEvent::Account => MessageKey("notification-account"),
        NotificationEvent::Questions => MessageKey("notification-questions"),
        NotificationEvent::Other => MessageKey("notification-other"),
        NotificationEvent::Failure => MessageKey("notification-failure"),
        NotificationEvent::Helpdesk => MessageKey("notification-helpdesk"),
        NotificationEvent::Reminders => MessageKey("notification-reminders"),
    }
}

/// What happened, for the visitor.
pub fn error_message(code: ErrorCode) -> Message {
    match code {
        ErrorCode::NoQuorum => MessageKey("happened-no-quorum").into(),
        ErrorCode::NoVoter | ErrorCode::ClockSkew | ErrorCode::RolledBack => {
            MessageKey("happened-no-voter").into()
        }
        ErrorCode::Busy => MessageKey("happened-busy").into(),
        ErrorCode::UnknownOutcome => MessageKey("happened-unknown-outcome").into(),
        ErrorCode::Locked => MessageKey("happened-locked").into(),
        ErrorCode::TooManyRequests => MessageKey("happened-too-many-requests").into(),
        ErrorCode::TicketUsed => MessageKey("happened-ticket-used").into(),
        ErrorCode::NotFound => MessageKey("happened-not-found").into(),
        ErrorCode::BadInput => MessageKey("happened-bad-input").into(),
        ErrorCode::TooLarge => MessageKey("happened-too-large").into(),
        ErrorCode::Unauthenticated => MessageKey("happened-unauthenticated").into(),
        ErrorCode::Forbidden => MessageKey("happened-forbidden").into(),
        ErrorCode::Csrf => MessageKey("happened-csrf").into(),
        ErrorCode::SessionExpired => MessageKey("happened-session-expired").into(),
        ErrorCode::DirectoryUnreachable => MessageKey("happened-directory-unreachable").into(),
        ErrorCode::DirectoryRefused => MessageKey("happened-directory-refused").into(),
        ErrorCode::ForeignValue | ErrorCode::ProfileRewritten => MessageKey("happened-foreign-value").into(),
        ErrorCode::NoBreachList => MessageKey("happened-no-breach-list").into(),
        ErrorCode::RealmFull => MessageKey("happened-realm-full").into(),
        ErrorCode::ServiceFailed => MessageKey("happened-service-failed").into(),
        ErrorCode::Internal => MessageKey("happened-internal").into(),
        ErrorCode::ScriptFailed | ErrorCode::CommandNotAllowed | ErrorCode::CommandFailed => {
            MessageKey("happened-own-failed").into()
        }
        other => other.meaning().into(),
    }
}

/// What the visitor of a site can do about a failure. Only visitors of the Self-Service site are sent to the helpdesk: operators and
/// administrators are the people whom they would call.
pub fn error_remedy(code: ErrorCode, site: Site) -> Message {
    match (code, site) {
        (ErrorCode::ClockSkew | ErrorCode::RolledBack | ErrorCode::UpgradeUnfinished, Site::SelfService) => {
            MessageKey("remedy-no-quorum").into()
        }
        (_, Site::SelfService) => {
            visitor_remedy(code).unwrap_or_else(|| MessageKey("remedy-directory-refused").into())
        }
        (ErrorCode::UpgradeUnfinished, Site::Helpdesk) => MessageKey("remedy-staff").into(),
        (ErrorCode::Forbidden, _) => MessageKey("remedy-forbidden").into(),
        (ErrorCode::Locked, _) => MessageKey("remedy-staff-locked").into(),
        (ErrorCode::UnknownOutcome, _) => MessageKey("remedy-staff-unknown").into(),
        (ErrorCode::NoProfile, _) => MessageKey("remedy-staff-no-profile").into(),
        (
            ErrorCode::NoQuorum
            | ErrorCode::RolledBack
            | ErrorCode::NoVoter
            | ErrorCode::Busy
            | ErrorCode::DirectoryUnreachable
            | ErrorCode::NoBreachList
            | ErrorCode::Internal
            | ErrorCode::DirectoryRefused
            | ErrorCode::ForeignValue
            | ErrorCode::ProfileRewritten
            | ErrorCode::ScriptFailed
            | ErrorCode::CommandNotAllowed
            | ErrorCode::CommandFailed
            | ErrorCode::RealmFull
            | ErrorCode::ServiceFailed,
            _,
        ) => match site {
            Site::Admin => admin_remedy(code),
            Site::Helpdesk | Site::SelfService => MessageKey("remedy-staff").into(),
        },
        _ => visitor_remedy(code).unwrap_or_else(|| code.remedy().into()),
    }
}

fn admin_remedy(code: ErrorCode) -> Message {
    let doctor = format!("passquorum doctor --explain {code} says what to do");
    format!("Try again in a few minutes. If this continues, read the log of this node. {doctor}.").into()
}

/// `None` if only staff can do something about it.
fn visitor_remedy(code: ErrorCode) -> Option<Message> {
    Some(match code {
        ErrorCode::NoQuorum | ErrorCode::NoVoter | ErrorCode::Busy => MessageKey("remedy-no-quorum").into(),
        ErrorCode::UnknownOutcome => MessageKey("remedy-unknown-outcome").into(),
        ErrorCode::TicketUsed => MessageKey("remedy-ticket-used").into(),
        ErrorCode::NotFound => MessageKey("remedy-not-found").into(),
        ErrorCode::BadInput => MessageKey("remedy-bad-input").into(),
        ErrorCode::TooLarge => MessageKey("remedy-too-large").into(),
        ErrorCode::Locked => MessageKey("remedy-locked").into(),
        ErrorCode::TooManyRequests => MessageKey("remedy-too-many-requests").into(),
        ErrorCode::SessionExpired => MessageKey("remedy-session-expired").into(),
        ErrorCode::Unauthenticated => MessageKey("remedy-unauthenticated").into(),
        ErrorCode::Csrf => MessageKey("remedy-csrf").into(),
        ErrorCode::DirectoryUnreachable
        | ErrorCode::NoBreachList
        | ErrorCode::ServiceFailed
        | ErrorCode::Internal => MessageKey("remedy-directory-unreachable").into(),
        ErrorCode::PasswordPolicy | ErrorCode::WrongCredentials | ErrorCode::NoProfile => {
            code.remedy().into()
        }
        _ => return None,
    })
}

/// A span in words, such as `about 14 minutes`.
pub fn describe_span(span: Span) -> Message {
    let minutes = span.0.div_ceil(60_000).max(1);
    if minutes < 120 {
        MessageKey("span-minutes").with("count", minutes)
    } else {
        MessageKey("span-hours").with("count", minutes.div_ceil(60))
    }
}

pub fn describe_lock_end(until: Timestamp, now: Timestamp) -> Message {
    MessageKey("lock-ends").with("span", describe_span(until.since(now))).with("at", until)
}

/// An instant as `2026-03-04 09:05 UTC`.
pub fn format_utc(at: Timestamp) -> String {
    utc::strftime(at, "%Y-%m-%d %H:%M UTC").unwrap_or_else(|| format!("{} ms", at.0))
}

/// The heading of the page for a failure.
pub fn error_title(code: ErrorCode) -> Message {
    match code {
        ErrorCode::NoQuorum
        | ErrorCode::NoVoter
        | ErrorCode::Busy
        | ErrorCode::RolledBack
        | ErrorCode::DirectoryUnreachable => MessageKey("title-no-quorum").into(),
        ErrorCode::UnknownOutcome => MessageKey("title-unknown-outcome").into(),
        ErrorCode::Locked | ErrorCode::TooManyRequests => MessageKey("title-locked").into(),
        ErrorCode::TicketUsed => MessageKey("title-ticket-used").into(),
        ErrorCode::NotFound => MessageKey("title-not-found").into(),
        ErrorCode::TooLarge => MessageKey("title-too-large").into(),
        ErrorCode::BadInput => MessageKey("title-bad-input").into(),
        ErrorCode::Unauthenticated | ErrorCode::TokenInvalid => MessageKey("title-unauthenticated").into(),
        ErrorCode::Forbidden | ErrorCode::NotThisNode => MessageKey("title-forbidden").into(),
        ErrorCode::Csrf => MessageKey("title-csrf").into(),
        ErrorCode::SessionExpired => MessageKey("title-session-expired").into(),
        ErrorCode::StaleRevision => MessageKey("title-stale-revision").into(),
        _ => MessageKey("title-other").into(),
    }
}

/// The label of a field, by its name.
pub fn field_label(field: &str) -> Option<Message> {
    Some(match field {
        "name" => MessageKey("label-user-name").into(),
        "password" => MessageKey("label-password").into(),
        "current" => MessageKey("label-current-password").into(),
        "new" => MessageKey("label-new-password").into(),
        "confirm" => MessageKey("label-new-password-again").into(),
        "sum" => MessageKey("label-sum").into(),
        "code" => MessageKey("code").into(),
        "address" => MessageKey("private-address").into(),
        _ => {
            let (kind, number) = field.split_once('-')?;
            let number = number.parse::<u64>().ok()?.saturating_add(1);
            match kind {
                "answer" => MessageKey("label-answer").with("number", number),
                "question" => MessageKey("label-question").with("number", number),
                _ => return None,
            }
        }
    })
}

/// What keeps a user from logging on to the domain.
pub fn account_problems(status: AccountStatus) -> Vec<MessageKey> {
    let flags = [
        (status.locked, MessageKey("account-locked")),
        (status.disabled, MessageKey("account-disabled")),
        (status.expired, MessageKey("account-expired")),
        (status.must_change_password, MessageKey("account-must-change")),
        (status.smart_card_required, MessageKey("account-smart-card")),
    ];
    flags.into_iter().filter_map(|(is_set, key)| is_set.then_some(key)).collect()
}
