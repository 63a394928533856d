//! Email codes, stored answers and users' notification choices.

use super::commands::{SECRET, START, sealed};
use super::mails::{edit, id};
use passquorum_domain::authentication::email_code::{NewEmailCode, SealedEmail};
use passquorum_domain::authentication::lockout::AttemptTarget;
use passquorum_domain::policy::workflow::NotificationEvent;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::ids::{AttemptId, EmailId, KeyedHash, PolicyId};
use passquorum_domain::types::time::{Span, Timestamp};
use serde_json::{Value, json};
use uuid::Uuid;

/// The notifications that users may turn off here.
const EVENTS: [NotificationEvent; 6] = [
    NotificationEvent::Password,
    NotificationEvent::Account,
    NotificationEvent::Questions,
    NotificationEvent::Other,
    NotificationEvent::Failure,
    NotificationEvent::Helpdesk,
];

/// Workflows with an email code, a choice of methods and a captcha.
fn workflows() -> Value {
    let questions = json!({ "ask": "All" });
    let code = json!({ "digits": 8, "life": 600_000 });
    let methods = json!([{ "Questions": questions }, { "Password": {} }, { "MailCode": code }]);
    json!([
        { "id": id(83), "kind": "notifications", "name": "Mine", "description": "", "enabled": true, "hidden": true,
            "activities": [{ "AuthenticateWithMailCode": code },
                { "SubscribeToNotifications": { "offered": EVENTS } }] },
        { "id": id(84), "kind": "register", "name": "Register", "description": "", "enabled": true,
            "activities": [{ "Captcha": { "difficulty": 12, "pause": 5_000 } },
                { "AuthenticationMethods": { "offered": methods } },
                { "EditProfile": { "only_when_out_of_date": true } }] },
    ])
}

/// The same policy once for each way to compare a caller's answer. These need stored answers.
fn edits() -> impl Iterator<Item = Action> {
    let checks = [json!("operator-types"), json!("operator-sees"), json!({ "characters": 3 })];
    (4..).zip(checks).map(|(base, how)| {
        let verification = json!({ "questions": 1, "valid_for": 60_000, "from": "both", "how": how });
        let policy = json!({ "id": id(75), "name": "Four", "scope": [], "password_rules": [], "workflows": workflows(),
            "lockout": { "threshold": 5, "duration": 60_000, "reset_after": 60_000 },
            "qa": { "questions": [{ "id": id(91), "kind": "helpdesk", "text": "Who?" },
                    { "id": id(92), "kind": "mandatory", "text": "Where?" }],
                "optional_to_register": 0, "user_defined_to_register": 0, "min_question_length": 1,
                "min_answer_length": 3, "reject_same_answer": true, "reject_answer_in_question": true,
                "keep_mandatory_answers": true },
            "helpdesk": { "groups": [], "tasks": ["reset-password"], "verification": verification } });
        edit(base, json!({ "PutPolicy": policy }))
    })
}

pub(crate) fn actions() -> Vec<Action> {
    let subject = KeyedHash([4; 32]);
    let code = |secret, mail: Option<u128>| {
        let email =
            mail.map(|number| SealedEmail { id: EmailId(Uuid::from_u128(number)), content: sealed(2) });
        Action::SendMailCode(Box::new(NewEmailCode { subject, secret, life: Span::minutes(10), mail: email }))
    };
    let attempt = AttemptId(Uuid::from_u128(10));
    let mut actions = vec![
        code(SECRET, Some(10)),
        code(SECRET, None),
        Action::SpendMailCode { subject, secret: KeyedHash([8; 32]) },
        Action::SpendMailCode { subject, secret: SECRET },
        Action::SpendMailCode { subject, secret: SECRET },
        Action::TurnOffNotifications { subject, events: EVENTS.into() },
        Action::TurnOffNotifications { subject: SECRET, events: [NotificationEvent::Other].into() },
        Action::TurnOffNotifications { subject: SECRET, events: [].into() },
        Action::CountAttempt { attempt, target: AttemptTarget::User(subject), policy: None },
        Action::DecideAttempt { attempt, target: AttemptTarget::User(subject), right: false },
    ];
    actions.extend(edits());
    let events = [
        AuditEvent::AnswersShown { answers: 2 },
        AuditEvent::MailCodeSent { until: Timestamp(START) },
        AuditEvent::MailCodeSpent,
        AuditEvent::NotificationsChosen,
        AuditEvent::WorkflowRehearsed(PolicyId(Uuid::from_u128(75))),
    ];
    actions.extend(events.map(|event| Action::Record { event, subject: Some(subject) }));
    actions
}
