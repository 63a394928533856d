//! Webhooks, users who have left, scripts around activities, and private addresses.

use super::commands::{SECRET, START, sealed};
use super::mails::{edit, id};
use passquorum_domain::authentication::lockout::AttemptTarget;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::daily_task::{DailyTask, TaskCount, TaskPlan, TaskStep};
use passquorum_domain::state::ticket::{TicketKind, TicketResult};
use passquorum_domain::state::token::{ApiScope, ApiToken};
use passquorum_domain::state::webhook::{WebhookError, WebhookStep};
use passquorum_domain::types::document::JsonDocument;
use passquorum_domain::types::ids::{
    ApiTokenId, AttemptId, ConnectionId, KeyedHash, NodeId, PolicyId, TicketId, WebhookId,
};
use passquorum_domain::types::time::{Span, Timestamp};
use serde_json::{Value, json};
use uuid::Uuid;

/// The connection that the commands in `mails.rs` created.
const CONNECTION: ConnectionId = ConnectionId(Uuid::from_u128(61));
const WEBHOOK: WebhookId = WebhookId(Uuid::from_u128(95));

fn workflows() -> Value {
    let hooks = json!({ "script": "fn pre_load(run) {}", "reads": ["department"], "command": "ask_first" });
    let form = json!({ "name": "Which?", "names": { "de": "Welche?" }, "instruction": "One.",
        "instructions": { "de": "Eins." },
        "controls": [{ "id": "note", "label": "Ticket", "labels": { "de": "Vorgang" }, "kind": { "Text": { "least": 1, "most": 9 } } }] });
    json!([
        { "id": id(87), "kind": "forgot-password", "name": "Forgot", "description": "", "enabled": true,
            "notices": { "user": true, "administrators": true },
            "activities": [{ "AuthenticateWithMailCode": { "digits": 6, "life": 600_000, "to": "private" } },
                { "Custom": form }, { "ResetPassword": { "unlock": true, "must_change": false, "around": hooks } }] },
        { "id": id(88), "kind": "manage-profile", "name": "Mine", "description": "", "enabled": true,
            "activities": [{ "AuthenticateWithQuestions": { "ask": "All" } },
                { "RegisterPrivateAddress": { "required": true, "around": hooks } }] },
    ])
}

fn edits() -> Vec<Action> {
    let lockout = json!({ "threshold": 5, "duration": 60_000, "reset_after": 60_000 });
    let qa = json!({ "questions": [{ "id": id(94), "kind": "mandatory", "text": "Where?" }], "optional_to_register": 0,
        "user_defined_to_register": 0, "min_question_length": 1, "min_answer_length": 1, "reject_same_answer": true,
        "reject_answer_in_question": true });
    let helpdesk_workflow = json!({ "id": id(89), "name": "Back to work", "names": { "de": "Zurück" }, "description": "Both",
        "enabled": true, "tasks": ["unlock-account", "reset-password"] });
    let policy = json!({ "id": PolicyId(Uuid::from_u128(77)), "name": "Six", "scope": [], "password_rules": [],
        "lockout": lockout, "qa": qa, "workflows": workflows(),
        "helpdesk": { "tasks": ["unlock-profile"], "workflows": [helpdesk_workflow] } });
    let texts = ["address-code", "private-address-changed"].map(
        |template| json!({ "template": template, "language": "de", "subject": "Code", "body": "Hier." }),
    );
    let mail = json!({ "servers": [{ "host": "mail.example", "port": 587, "security": "tls" }],
        "sender": "realm@corp.example", "sender_name": "Passwords", "administrators": [], "language": "de",
        "texts": texts });
    let webhook = json!({ "id": WEBHOOK, "name": "SIEM", "url": "https://siem.corp.example/in?token=1",
        "secret": sealed(2), "events": ["everything"] });
    let left = json!({ "connection": CONNECTION, "allowed_groups": [], "allowed_ous": ["OU=Left,DC=push,DC=example"],
        "denied_groups": [], "denied_ous": [] });
    let general = json!({ "organisation": "Corp", "session": 900_000, "source_limit": lockout, "mail": mail,
        "webhooks": [webhook], "leavers": [left], "schedules": { "leavers": "sun", "statistics": "22:30+01:00" } });
    let changes = [json!({ "SetGeneral": general }), json!({ "PutPolicy": policy })];
    (10..).zip(changes).map(|(base, change)| edit(base, change)).collect()
}

/// A delivery, a failure and a skip of a webhook. Each claims position 0, and is refused if the webhook is elsewhere.
fn steps_of_webhooks() -> Vec<Action> {
    let steps = [
        WebhookStep::Delivered { to: 1_000 },
        WebhookStep::Failed(WebhookError::HttpStatus(500)),
        WebhookStep::Skipped { to: 2_000 },
    ];
    steps.map(|step| Action::MoveWebhook { webhook: WEBHOOK, from: 0, step }).to_vec()
}

fn leavers() -> Vec<Action> {
    let task = DailyTask::Leavers(CONNECTION);
    let plan = TaskPlan {
        number: 1,
        after: Timestamp(0),
        until: Timestamp(START),
        rounds: [].into_iter().collect(),
    };
    let counts = TaskCount { people: 1, without_address: 0, failed: 0 };
    let steps = [
        TaskStep::Request,
        TaskStep::Begin(JsonDocument(plan)),
        TaskStep::End { run: 1, counted: counts, statistics: None },
    ];
    steps.map(|step| Action::DailyTask { task, step }).to_vec()
}

pub(crate) fn actions() -> Vec<Action> {
    let subject = KeyedHash([6; 32]);
    let attempt = AttemptId(Uuid::from_u128(16));
    let target = AttemptTarget::User(subject);
    let mut actions = vec![
        Action::CountAttempt { attempt, target, policy: None },
        Action::DecideAttempt { attempt, target, right: true },
        Action::CreateApiToken(ApiToken {
            id: ApiTokenId(Uuid::from_u128(52)),
            secret: SECRET,
            name: "portal".into(),
            scopes: [ApiScope::Workflows, ApiScope::Helpdesk].into(),
            expires_at: None,
        }),
    ];
    actions.extend(edits());
    actions.extend(steps_of_webhooks());
    actions.extend(leavers());
    for (number, kind) in (49..).zip([TicketKind::HelpdeskWorkflow, TicketKind::WritePrivateAddress]) {
        let ticket = TicketId(Uuid::from_u128(number));
        actions.push(Action::OpenTicket {
            ticket,
            subject: SECRET,
            kind,
            node: NodeId(1),
            life: Span::minutes(1),
        });
        actions.push(Action::CloseTicket { ticket, result: TicketResult::Done });
    }
    let events = [AuditEvent::WorkflowsExported(PolicyId(Uuid::from_u128(77)))];
    actions.extend(events.map(|event| Action::Record { event, subject: Some(subject) }));
    actions
}
