//! A record as an event of the Open Cybersecurity Schema Framework, version 1.8.0.

use super::{ActorKind, PRODUCT, SiemRecord, VERSION, json};
use passquorum_domain::state::audit::EventOutcome;
use passquorum_domain::types::ids::NodeId;
use serde::Serialize;

const SCHEMA: &str = "1.8.0";
/// In every list of OCSF: a value that the list lacks. The text beside it is then ours.
const OTHER: u32 = 99;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Class {
    AccountChange,
    Authentication,
    EntityManagement,
}

#[derive(Serialize)]
struct Event<'r> {
    category_uid: u32,
    category_name: &'static str,
    class_uid: u32,
    class_name: &'static str,
    activity_id: u32,
    activity_name: &'static str,
    type_uid: u32,
    time: u64,
    severity_id: u32,
    status_id: u32,
    status: &'static str,
    message: &'r str,
    metadata: Metadata<'r>,
    actor: Actor<'r>,
    #[serde(skip_serializing_if = "Option::is_none")]
    user: Option<User<'r>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    service: Option<Service>,
    #[serde(skip_serializing_if = "Option::is_none")]
    entity: Option<Entity<'r>>,
    unmapped: Unmapped<'r>,
}

#[derive(Serialize)]
struct Metadata<'r> {
    version: &'static str,
    product: Product,
    event_code: &'static str,
    sequence: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    uid: Option<&'r str>,
    is_truncated: bool,
}

#[derive(Serialize)]
struct Product {
    name: &'static str,
    vendor_name: &'static str,
    version: &'static str,
}

#[derive(Serialize)]
#[serde(untagged)]
enum Actor<'r> {
    Person {
        user: User<'r>,
    },
    Program {
        app_name: &'static str,
        #[serde(skip_serializing_if = "Option::is_none")]
        app_uid: Option<&'r str>,
    },
}

#[derive(Serialize)]
struct User<'r> {
    #[serde(skip_serializing_if = "Option::is_none")]
    uid: Option<&'r str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    name: Option<&'r str>,
}

#[derive(Serialize)]
struct Service {
    name: &'static str,
}

#[derive(Serialize)]
struct Entity<'r> {
    name: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    user: Option<User<'r>>,
}

#[derive(Serialize)]
struct Unmapped<'r> {
    actor: ActorKind,
    #[serde(skip_serializing_if = "Option::is_none")]
    node: Option<NodeId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    note: Option<&'r str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    previous: Option<&'r str>,
}

/// One line of JSON, of at most [`super::LONGEST`] bytes.
pub fn line(record: &SiemRecord) -> String {
    record.bounded(|record| json(&event(record)))
}

/// The class of an event, with the id and name of its activity there.
fn classify(event: &'static str) -> (Class, u32, &'static str) {
    use Class::{AccountChange, Authentication, EntityManagement};
    match event.split_once('.').unwrap_or((event, "")) {
        ("account", "enable") => (AccountChange, 2, "Enable"),
        ("password", "change") => (AccountChange, 3, "Password Change"),
        ("password", "reset") => (AccountChange, 4, "Password Reset"),
        ("attempt", "lock") => (AccountChange, 9, "Lock"),
        ("method", "add") => (AccountChange, 10, "MFA Factor Enable"),
        ("method", "remove") => (AccountChange, 11, "MFA Factor Disable"),
        ("account" | "attempt", "unlock") => (AccountChange, 12, "Unlock"),
        ("account" | "password", _)
        | ("passcode", "assign" | "withdraw")
        | ("profile", "write" | "outdate" | "address" | "remove") => (AccountChange, OTHER, event),
        ("session", "sign-in") | ("attempt", _) => (Authentication, 1, "Logon"),
        ("session", "end") => (Authentication, 2, "Logoff"),
        ("session" | "caller" | "method" | "passcode" | "mail-code" | "service", _)
        | ("offline", "response") => (Authentication, OTHER, event),
        (_, "create" | "key-create" | "admit") => (EntityManagement, 1, "Create"),
        (_, "read" | "show" | "search" | "export") => (EntityManagement, 2, "Read"),
        (_, "change" | "write" | "role" | "address") => (EntityManagement, 3, "Update"),
        (_, "remove" | "remove-point" | "erase") => (EntityManagement, 4, "Delete"),
        _ => (EntityManagement, OTHER, event),
    }
}

fn actor(record: &SiemRecord) -> Actor<'_> {
    let uid = record.actor_id.as_deref();
    match record.actor {
        ActorKind::User => Actor::Person {
            user: User { uid, name: record.person.as_deref().filter(|_| uid == record.user_id()) },
        },
        ActorKind::Helpdesk | ActorKind::Administrator => {
            Actor::Person { user: User { uid, name: record.operator.as_deref() } }
        }
        kind => Actor::Program { app_name: kind.into(), app_uid: uid },
    }
}

fn event(record: &SiemRecord) -> Event<'_> {
    let (class, activity_id, activity_name) = classify(record.event);
    let (class_uid, class_name) = match class {
        Class::AccountChange => (3001, "Account Change"),
        Class::Authentication => (3002, "Authentication"),
        Class::EntityManagement => (3004, "Entity Management"),
    };
    let (status_id, status) = match record.outcome {
        EventOutcome::Unknown => (0, "Unknown"),
        EventOutcome::Success => (1, "Success"),
        EventOutcome::Failure => (2, "Failure"),
        EventOutcome::Begun => (OTHER, "Begun"),
    };
    let actor = actor(record);
    let concerned = record.user_id().map(|uid| User { uid: Some(uid), name: record.person.as_deref() });
    let (user, entity) = match (class, &actor) {
        (Class::EntityManagement, _) => {
            let name = record.event.split('.').next().unwrap_or_default();
            (None, Some(Entity { name, user: concerned }))
        }
        // An operator who signs in or out is the user of that event.
        (Class::Authentication, Actor::Person { user }) => {
            (concerned.or(Some(User { uid: user.uid, name: user.name })), None)
        }
        // Both classes require a user, also where the visitor typed a name that no user has.
        _ => (concerned.or(Some(User { uid: Some("unknown"), name: None })), None),
    };
    Event {
        category_uid: 3,
        category_name: "Identity & Access Management",
        class_uid,
        class_name,
        activity_id,
        activity_name,
        type_uid: class_uid * 100 + activity_id,
        time: record.time.0,
        severity_id: if record.went_wrong() { 3 } else { 1 },
        status_id,
        status,
        message: &record.text,
        metadata: Metadata {
            version: SCHEMA,
            product: Product { name: PRODUCT, vendor_name: PRODUCT, version: VERSION },
            event_code: record.event,
            sequence: record.seq,
            uid: record.hash.as_deref(),
            is_truncated: record.truncated,
        },
        actor,
        user,
        service: (class == Class::Authentication).then_some(Service { name: PRODUCT }),
        entity,
        unmapped: Unmapped {
            actor: record.actor,
            node: record.node,
            note: record.note.as_deref(),
            previous: record.previous.as_deref(),
        },
    }
}
