//! Daily tasks, roles, branding, password rules and custom activities.

use super::commands::{SECRET, START, sealed};
use super::mails::{edit, id};
use passquorum_domain::policy::workflow::NotificationEvent;
use passquorum_domain::state::audit::{AuditEvent, Site};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::daily_task::{
    DailyTask, InvitationRound, PolicyStatistics, TaskAdvance, TaskCount, TaskEmail, TaskPlan, TaskStep,
    UserStatistics,
};
use passquorum_domain::state::ticket::{TicketKind, TicketResult};
use passquorum_domain::types::document::JsonDocument;
use passquorum_domain::types::ids::{ConnectionId, KeyedHash, NodeId, PolicyId, TicketId};
use passquorum_domain::types::time::{Span, Timestamp};
use serde_json::{Value, json};
use uuid::Uuid;

const POLICY: PolicyId = PolicyId(Uuid::from_u128(76));
/// The connection that the commands in `mails.rs` created.
const CONNECTION: ConnectionId = ConnectionId(Uuid::from_u128(61));

fn group(name: &str) -> Value {
    json!({ "connection": CONNECTION, "group": format!("CN={name},DC=push,DC=example") })
}

fn workflows() -> Value {
    let form = json!([
        { "id": "about", "label": "Read this.", "kind": "Label" },
        { "id": "badge", "label": "Badge", "required": true, "kind": { "Text": { "least": 4, "most": 8 } } },
        { "id": "pin", "label": "PIN", "kind": { "Secret": { "least": 4, "most": 4 } } },
        { "id": "site", "label": "Site", "kind": { "Choice": ["Berlin", "Bonn"] } },
        { "id": "sure", "label": "Sure", "kind": "Checkbox" },
    ]);
    let custom = json!({ "name": "New badge", "instruction": "One.\n\nTwo.", "controls": form, "reads": ["department"],
        "script": "fn pre_load(run) {}", "command": "new_badge" });
    json!([
        { "id": id(85), "kind": "custom", "name": "Badge", "description": "Makes one", "enabled": true,
            "names": { "de": "Ausweis" }, "descriptions": { "de": "Macht einen", "pt-br": "Faz um" },
            "activities": [{ "AuthenticateWithQuestions": { "ask": "All" } },
                { "AcceptAgreement": { "text": "Go", "texts": { "de": "Los" } } },
                { "Custom": custom }, { "UnlockAccount": {} }] },
        { "id": id(86), "kind": "notifications", "name": "Mine", "description": "", "enabled": true,
            "activities": [{ "AuthenticateWithQuestions": { "ask": "All" } },
                { "SubscribeToNotifications": { "offered": ["password", "reminders"] } }] },
    ])
}

fn password_rules() -> Value {
    json!([
        { "Repetition": { "in_a_row": 2, "anywhere": 4, "case_sensitive": true } },
        { "Sequence": { "longest": 3 } },
        { "Symmetry": { "refuse_whole": true, "ends": 3, "part": 4 } },
        { "Dictionary": { "words": ["winter", "summer"], "anywhere": true } },
        { "Properties": { "properties": ["account-name", "display-name", "principal-name", "mail"], "shortest": 3 } },
        { "Breached": {} },
    ])
}

fn edits() -> Vec<Action> {
    let lockout = json!({ "threshold": 5, "duration": 60_000, "reset_after": 60_000 });
    let policy = json!({ "id": POLICY, "name": "Five", "scope": [], "lockout": lockout, "workflows": workflows(),
        "password_rules": password_rules(),
        "qa": { "questions": [{ "id": id(93), "kind": "mandatory", "text": "Where?", "texts": { "de": "Wo?" } }],
            "optional_to_register": 0, "user_defined_to_register": 0, "min_question_length": 1, "min_answer_length": 3,
            "reject_same_answer": true, "reject_answer_in_question": true },
        "helpdesk": { "groups": [group("Desk")], "denied": [group("Interns")], "tasks": ["unlock-profile"] },
        "enforcement": { "registration": { "days": [7, 14], "except": [group("Robots")] },
            "password_expiry": { "days": [1] } } });
    let own = json!([POLICY]);
    let administrators = json!([
        group("Admins"),
        { "connection": CONNECTION, "group": "CN=Readers,DC=push,DC=example", "role": "read-only" },
        { "connection": CONNECTION, "group": "CN=Auditors,DC=push,DC=example", "role": "auditor" },
        { "connection": CONNECTION, "group": "CN=Fives,DC=push,DC=example", "role": { "policy-administrator": own } },
    ]);
    let templates = [
        "registration-invitation",
        "registration-reminder",
        "update-invitation",
        "update-reminder",
        "password-expiry",
    ];
    let texts = templates.map(
        |template| json!({ "template": template, "language": "de", "subject": "Bitte", "body": "Bald." }),
    );
    let mail = json!({ "servers": [{ "host": "mail.example", "port": 587, "security": "tls" }],
        "sender": "realm@corp.example", "sender_name": "Passwords", "administrators": [], "language": "de",
        "texts": texts });
    let shown = ["department", "title", "company", "office", "city", "mail"];
    let general = json!({ "organisation": "Corp", "session": 900_000, "source_limit": lockout, "mail": mail,
        "daily_tasks": "04:30-02:00", "personal_data": "display-name",
        "logon": { "list_domains": true, "identifier": { "attribute": "employeeID", "label": "Number" },
            "search": { "most": 5, "shown": shown } },
        "looks": { "product": "Keys", "logo": "iVBORw0KGgo=", "accent": { "light": "#0f5c63", "dark": "#9fd8de" },
            "help": "https://help.example", "footer": "Call 1234" } });
    let changes = [
        json!({ "PutPolicy": policy }),
        json!({ "SetAdministrators": administrators }),
        json!({ "SetGeneral": general }),
        json!({ "SetAdministrators": [] }),
    ];
    (7..).zip(changes).map(|(base, change)| edit(base, change)).collect()
}

/// A run of each task. One has emails, is held and ends; one counts; one is left unfinished.
fn tasks() -> Vec<Action> {
    let registration = DailyTask::Registration(CONNECTION);
    let plan = |number, rounds: &[(PolicyId, InvitationRound)]| {
        let after = Timestamp(START - 1_000);
        let until = Timestamp(START);
        let after = if number == 1 { Timestamp(0) } else { after };
        TaskStep::Begin(JsonDocument(TaskPlan {
            number,
            after,
            until,
            rounds: rounds.iter().copied().collect(),
        }))
    };
    let round = InvitationRound {
        since: Timestamp(START),
        requirements: "0707070707070707".parse().unwrap(),
        changed: Timestamp(START),
    };
    let counts = TaskCount { people: 2, without_address: 1, failed: 1 };
    let mail = |number| TaskEmail {
        subject: KeyedHash([number; 32]),
        content: sealed(2),
        not_after: Timestamp(START + 600_000),
    };
    let to = KeyedHash([21; 32]);
    let advance = TaskAdvance { run: 1, from: None, to, counted: counts, emails: vec![mail(20), mail(21)] };
    let policy = PolicyStatistics {
        policy: POLICY,
        users: 9,
        registered: 4,
        can_reset: None,
        inside_only: None,
        must_update: 1,
        locked: 2,
    };
    let statistics = UserStatistics {
        counted_at: Timestamp(START),
        users: 10,
        unserved: 1,
        policies: vec![policy],
        left_out: vec![CONNECTION],
        ..UserStatistics::default()
    };
    let steps = [
        (registration, TaskStep::Request),
        (registration, plan(1, &[(POLICY, round)])),
        (registration, plan(1, &[])),
        (registration, TaskStep::Advance(Box::new(advance.clone()))),
        (registration, TaskStep::Advance(Box::new(advance))),
        (registration, TaskStep::Hold { run: 1, code: "PQ-DIRECTORY-UNAVAILABLE".into() }),
        (registration, TaskStep::End { run: 1, counted: counts, statistics: None }),
        (DailyTask::Statistics, plan(1, &[])),
        (
            DailyTask::Statistics,
            TaskStep::End { run: 1, counted: counts, statistics: Some(JsonDocument(statistics)) },
        ),
        (DailyTask::PasswordExpiry(CONNECTION), plan(1, &[])),
        (DailyTask::PasswordExpiry(ConnectionId(Uuid::nil())), TaskStep::Request),
        (DailyTask::Statistics, TaskStep::Request),
    ];
    steps.map(|(task, step)| Action::DailyTask { task, step }).to_vec()
}

pub(crate) fn actions() -> Vec<Action> {
    let subject = KeyedHash([5; 32]);
    let mut actions =
        vec![Action::TurnOffNotifications { subject, events: [NotificationEvent::Reminders].into() }];
    actions.extend(edits());
    actions.extend(tasks());
    let ticket = TicketId(Uuid::from_u128(48));
    let kind = TicketKind::RunCommand;
    let node = NodeId(1);
    let lifetime = Span::minutes(1);
    actions.push(Action::OpenTicket { ticket, subject: SECRET, kind, node, life: lifetime });
    actions.push(Action::CloseTicket { ticket, result: TicketResult::Done });
    let sites = [Site::SelfService, Site::Helpdesk, Site::Admin].map(AuditEvent::AccessRefused);
    let events = [AuditEvent::PeopleSearched];
    let events = events.into_iter().chain(sites);
    actions.extend(events.map(|event| Action::Record { event, subject: Some(subject) }));
    actions
}
