//! The keys of the texts that do not stand in templates: failures, remedies and messages about fields.

use crate::locale::{Key, Message};
use passquorum_domain::directory::AccountStatus;
use passquorum_domain::policy::qa::ProfileProblem;
use passquorum_domain::policy::workflow::NotificationEvent;
use passquorum_domain::state::audit::Site;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_domain::types::utc;

pub const NODE_HOLDS_NO_KEY: Key = Key("node-holds-no-key");
pub const NOT_THIS_NODE: Key = Key("not-this-node");
pub const NAME_THE_DOMAIN: Key = Key("name-the-domain");
pub const WRONG_ANSWERS: Key = Key("wrong-answers");
pub const WRONG_ANSWER: Key = Key("wrong-answer");
pub const WRONG_PASSCODE: Key = Key("wrong-passcode");
pub const PASSCODE_NOT_FOR_STAFF: Key = Key("passcode-not-for-staff");
pub const STANDING_UNKNOWN: Key = Key("standing-unknown");
pub const CALLER_NOT_VERIFIED: Key = Key("caller-not-verified");
pub const NO_PASSWORD_CAN_BE_MADE: Key = Key("no-password-can-be-made");
pub const CHECK_OVER: Key = Key("check-over");
pub const CHECK_WRONG: Key = Key("check-wrong");
pub const CHECK_NOT_DONE: Key = Key("check-not-done");
pub const WRONG_CODE: Key = Key("wrong-code");
pub const NO_CODE_SENT: Key = Key("no-code-sent");
pub const CHOOSE_METHOD: Key = Key("choose-method");
pub const ACCEPT_FIRST: Key = Key("accept-first");
pub const WRONG_PASSWORD: Key = Key("wrong-password");
pub const SOURCE_IS_FULL: Key = Key("source-is-full");
pub const FIELD_EMPTY: Key = Key("field-empty");
pub const FIELD_TOO_LONG: Key = Key("field-too-long");
pub const FIELD_CONTROL: Key = Key("field-control");
pub const NAME_INVALID: Key = Key("name-invalid");
pub const SEARCH_INVALID: Key = Key("search-invalid");
pub const SEARCH_TOO_MANY: Key = Key("search-too-many");
pub const CONFIRMATION_DIFFERS: Key = Key("confirmation-differs");
pub const SAME_AS_CURRENT: Key = Key("same-as-current");
pub const DOMAIN_REFUSES_PASSWORD: Key = Key("domain-refuses-password");
pub const CHOOSE_QUESTION: Key = Key("choose-question");
pub const TASK_NOT_OFFERED: Key = Key("task-not-offered");
pub const TASK_CHANGED: Key = Key("task-changed");
pub const STEP_NOT_DONE: Key = Key("step-not-done");
pub const PROFILE_CHANGED: Key = Key("profile-changed");
pub const ATTEMPT_UNSURE: Key = Key("attempt-unsure");
pub const TICKET_UNSURE: Key = Key("ticket-unsure");
pub const NOT_AN_ADDRESS: Key = Key("not-an-address");
pub const NOT_A_PRIVATE_ADDRESS: Key = Key("not-a-private-address");
pub const QUESTIONS_FIRST: Key = Key("questions-first");

/// An error in a registration.
pub fn profile_problem(problem: &ProfileProblem) -> Message {
    match problem {
        ProfileProblem::UnknownQuestion { .. } => Key("question-unknown").into(),
        ProfileProblem::RepeatedQuestion { .. } => Key("question-twice").into(),
        ProfileProblem::QuestionLength { min, .. } => Key("question-length").with("min", *min),
        ProfileProblem::AnswerTooShort { min, .. } => Key("answer-too-short").with("min", *min),
        ProfileProblem::SameAnswer { .. } => Key("answer-twice").into(),
        ProfileProblem::AnswerInQuestion { .. } => Key("answer-in-question").into(),
        ProfileProblem::MissingMandatory { text, .. } => {
            Key("question-unanswered").with("question", text.clone())
        }
        ProfileProblem::OptionalCount { wanted } => Key("optional-count").with("wanted", *wanted),
        ProfileProblem::UserDefinedCount { wanted } => Key("own-count").with("wanted", *wanted),
    }
}

/// The message for an answer that is faster than a human could give it.
pub fn too_early(left: Span) -> Message {
    Key("too-early").with("count", left.0.div_ceil(1000).max(1))
}

/// The message for a code with the wrong form.
pub fn not_a_code(digits: u8) -> Message {
    Key("code-digits").with("count", digits)
}

/// The message for a visitor who asks for another code too soon.
pub fn too_many_codes(left: Option<Span>) -> Message {
    Key("too-many-codes").with("span", in_words(left.unwrap_or_default()))
}

/// The name of a kind of mail notification.
pub fn notification(event: NotificationEvent) -> Key {
    match event {
        NotificationEvent::Password => Key("notification-password"),
        NotificationEvent::Account => Key("notification-account"),
        NotificationEvent::Questions => Key("notification-questions"),
        NotificationEvent::Other => Key("notification-other"),
        NotificationEvent::Failure => Key("notification-failure"),
        NotificationEvent::Helpdesk => Key("notification-helpdesk"),
        NotificationEvent::Reminders => Key("notification-reminders"),
    }
}

/// What happened, for the visitor.
pub fn what_happened(code: ErrorCode) -> Message {
    match code {
        ErrorCode::NoQuorum => Key("happened-no-quorum").into(),
        ErrorCode::NoVoter => Key("happened-no-voter").into(),
        ErrorCode::Busy => Key("happened-busy").into(),
        ErrorCode::UnknownOutcome => Key("happened-unknown-outcome").into(),
        ErrorCode::Locked => Key("happened-locked").into(),
        ErrorCode::TooManyRequests => Key("happened-too-many-requests").into(),
        ErrorCode::TicketUsed => Key("happened-ticket-used").into(),
        ErrorCode::NotFound => Key("happened-not-found").into(),
        ErrorCode::BadInput => Key("happened-bad-input").into(),
        ErrorCode::TooLarge => Key("happened-too-large").into(),
        ErrorCode::Unauthenticated => Key("happened-unauthenticated").into(),
        ErrorCode::Forbidden => Key("happened-forbidden").into(),
        ErrorCode::Csrf => Key("happened-csrf").into(),
        ErrorCode::SessionExpired => Key("happened-session-expired").into(),
        ErrorCode::DirectoryUnreachable => Key("happened-directory-unreachable").into(),
        ErrorCode::DirectoryRefused => Key("happened-directory-refused").into(),
        ErrorCode::ForeignValue | ErrorCode::ProfileRewritten => Key("happened-foreign-value").into(),
        ErrorCode::NoBreachList => Key("happened-no-breach-list").into(),
        ErrorCode::RealmFull => Key("happened-realm-full").into(),
        ErrorCode::ServiceFailed => Key("happened-service-failed").into(),
        ErrorCode::Internal => Key("happened-internal").into(),
        ErrorCode::ScriptFailed | ErrorCode::CommandNotAllowed | ErrorCode::CommandFailed => {
            Key("happened-own-failed").into()
        }
        other => other.meaning().into(),
    }
}

/// What the visitor of a site can do about a failure. Only visitors of the Self-Service site are sent to the helpdesk: operators and
/// administrators are the people whom they would call.
pub fn what_to_do(code: ErrorCode, site: Site) -> Message {
    match (code, site) {
        (_, Site::SelfService) => visitors_remedy(code),
        (ErrorCode::Locked, _) => Key("remedy-staff-locked").into(),
        (ErrorCode::UnknownOutcome, _) => Key("remedy-staff-unknown").into(),
        (ErrorCode::NoProfile, _) => Key("remedy-staff-no-profile").into(),
        (
            ErrorCode::NoQuorum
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
            Site::Admin => administrators_remedy(code),
            Site::Helpdesk | Site::SelfService => Key("remedy-staff").into(),
        },
        _ => visitors_remedy(code),
    }
}

fn administrators_remedy(code: ErrorCode) -> Message {
    let doctor = format!("passquorum doctor --explain {code} says what to do");
    format!("Try again in a few minutes. If this continues, read the log of this node. {doctor}.").into()
}

fn visitors_remedy(code: ErrorCode) -> Message {
    match code {
        ErrorCode::NoQuorum | ErrorCode::NoVoter | ErrorCode::Busy => Key("remedy-no-quorum").into(),
        ErrorCode::UnknownOutcome => Key("remedy-unknown-outcome").into(),
        ErrorCode::TicketUsed => Key("remedy-ticket-used").into(),
        ErrorCode::NotFound => Key("remedy-not-found").into(),
        ErrorCode::BadInput => Key("remedy-bad-input").into(),
        ErrorCode::TooLarge => Key("remedy-too-large").into(),
        ErrorCode::Locked => Key("remedy-locked").into(),
        ErrorCode::TooManyRequests => Key("remedy-too-many-requests").into(),
        ErrorCode::SessionExpired => Key("remedy-session-expired").into(),
        ErrorCode::Unauthenticated => Key("remedy-unauthenticated").into(),
        ErrorCode::Forbidden => Key("remedy-forbidden").into(),
        ErrorCode::Csrf => Key("remedy-csrf").into(),
        ErrorCode::DirectoryUnreachable
        | ErrorCode::NoBreachList
        | ErrorCode::ServiceFailed
        | ErrorCode::Internal => Key("remedy-directory-unreachable").into(),
        ErrorCode::DirectoryRefused
        | ErrorCode::ForeignValue
        | ErrorCode::ProfileRewritten
        | ErrorCode::ScriptFailed
        | ErrorCode::CommandNotAllowed
        | ErrorCode::RealmFull
        | ErrorCode::CommandFailed => Key("remedy-directory-refused").into(),
        other => other.remedy().into(),
    }
}

/// A span in words, such as `about 14 minutes`.
pub fn in_words(span: Span) -> Message {
    let minutes = span.0.div_ceil(60_000).max(1);
    if minutes < 120 {
        Key("span-minutes").with("count", minutes)
    } else {
        Key("span-hours").with("count", minutes.div_ceil(60))
    }
}

pub fn lock_ends(until: Timestamp, now: Timestamp) -> Message {
    Key("lock-ends").with("span", in_words(until.since(now))).with("at", until)
}

/// An instant as `2026-03-04 09:05 UTC`.
pub fn utc(at: Timestamp) -> String {
    utc::strftime(at, "%Y-%m-%d %H:%M UTC").unwrap_or_else(|| format!("{} ms", at.0))
}

/// The heading of the page for a failure.
pub fn failure_title(code: ErrorCode) -> Message {
    match code {
        ErrorCode::NoQuorum | ErrorCode::NoVoter | ErrorCode::Busy | ErrorCode::DirectoryUnreachable => {
            Key("title-no-quorum").into()
        }
        ErrorCode::UnknownOutcome => Key("title-unknown-outcome").into(),
        ErrorCode::Locked | ErrorCode::TooManyRequests => Key("title-locked").into(),
        ErrorCode::TicketUsed => Key("title-ticket-used").into(),
        ErrorCode::NotFound => Key("title-not-found").into(),
        ErrorCode::TooLarge => Key("title-too-large").into(),
        ErrorCode::BadInput => Key("title-bad-input").into(),
        ErrorCode::Unauthenticated | ErrorCode::TokenInvalid => Key("title-unauthenticated").into(),
        ErrorCode::Forbidden | ErrorCode::NotThisNode => Key("title-forbidden").into(),
        ErrorCode::Csrf => Key("title-csrf").into(),
        ErrorCode::SessionExpired => Key("title-session-expired").into(),
        ErrorCode::StaleRevision => Key("title-stale-revision").into(),
        _ => Key("title-other").into(),
    }
}

/// The label of a field, by its name.
pub fn field_label(field: &str) -> Option<Message> {
    Some(match field {
        "name" => Key("label-user-name").into(),
        "password" => Key("label-password").into(),
        "current" => Key("label-current-password").into(),
        "new" => Key("label-new-password").into(),
        "confirm" => Key("label-new-password-again").into(),
        "sum" => Key("label-sum").into(),
        "code" => Key("code").into(),
        "address" => Key("private-address").into(),
        _ => {
            let (kind, number) = field.split_once('-')?;
            let number = number.parse::<u64>().ok()?.saturating_add(1);
            match kind {
                "answer" => Key("label-answer").with("number", number),
                "question" => Key("label-question").with("number", number),
                _ => return None,
            }
        }
    })
}

/// What keeps a user from logging on to the domain.
pub fn account_troubles(status: AccountStatus) -> Vec<Key> {
    let words = [
        (status.locked, Key("account-locked")),
        (status.disabled, Key("account-disabled")),
        (status.expired, Key("account-expired")),
        (status.must_change_password, Key("account-must-change")),
    ];
    words.into_iter().filter_map(|(holds, word)| holds.then_some(word)).collect()
}
