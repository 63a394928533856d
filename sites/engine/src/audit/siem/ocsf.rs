//! A record as an event of the Open Cybersecurity Schema Framework, version 1.8.0.

use super::{ActorKind, PRODUCT_NAME, PRODUCT_VERSION, SiemRecord, to_json};
use passquorum_domain::state::audit::EventOutcome;
use passquorum_domain::types::ids::NodeId;
use serde::Serialize;

const SCHEMA_VERSION: &str = "1.8.0";
/// In every list of OCSF: a value that the list lacks. The text beside it is then ours.
const OTHER_ID: u32 = 99;

#[derive(Clone, Copy, PartialEq, Eq)]
enum OcsfClass {
    AccountChange,
    Authentication,
    EntityManagement,
}

#[derive(Serialize)]
struct OcsfEvent<'r> {
    category_uid: u32,
    category_name: &'static str,
    class_uid: u32,
    class_name: &'static str,
    activity_id: u32,
    activity_name: &'r str,
    type_uid: u32,
    time: u64,
    severity_id: u32,
    status_id: u32,
    status: &'static str,
    message: &'r str,
    metadata: OcsfMetadata<'r>,
    actor: OcsfActor<'r>,
    #[serde(skip_serializing_if = "Option::is_none")]
    user: Option<OcsfUser<'r>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    service: Option<OcsfService>,
    #[serde(skip_serializing_if = "Option::is_none")]
    entity: Option<OcsfEntity<'r>>,
    unmapped: UnmappedFields<'r>,
}

#[derive(Serialize)]
struct OcsfMetadata<'r> {
    version: &'static str,
    product: OcsfProduct,
    event_code: &'r str,
    sequence: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    uid: Option<&'r str>,
    is_truncated: bool,
}

#[derive(Serialize)]
struct OcsfProduct {
    name: &'static str,
    vendor_name: &'static str,
    version: &'static str,
}

#[derive(Serialize)]
#[serde(untagged)]
enum OcsfActor<'r> {
    Person {
        user: OcsfUser<'r>,
    },
    Program {
        app_name: &'static str,
        #[serde(skip_serializing_if = "Option::is_none")]
        app_uid: Option<&'r str>,
    },
}

#[derive(Serialize)]
struct OcsfUser<'r> {
    #[serde(skip_serializing_if = "Option::is_none")]
    uid: Option<&'r str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    name: Option<&'r str>,
}

#[derive(Serialize)]
struct OcsfService {
    name: &'static str,
}

#[derive(Serialize)]
struct OcsfEntity<'r> {
    name: &'r str,
    #[serde(skip_serializing_if = "Option::is_none")]
    user: Option<OcsfUser<'r>>,
}

#[derive(Serialize)]
struct UnmappedFields<'r> {
    actor: ActorKind,
    #[serde(skip_serializing_if = "Option::is_none")]
    node: Option<NodeId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    note: Option<&'r str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    previous: Option<&'r str>,
}

/// One line of JSON, of at most [`super::MAX_RECORD_BYTES`] bytes.
pub fn format_line(record: &SiemRecord) -> String {
    record.format_bounded(|record| to_json(&to_event(record)))
}

/// The class of an event, with the id and name of its activity there.
fn classify(event: &str) -> (OcsfClass, u32, &str) {
    use OcsfClass::{AccountChange, Authentication, EntityManagement};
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
        | ("profile", "write" | "outdate" | "address" | "remove") => (AccountChange, OTHER_ID, event),
        ("session", "sign-in") | ("attempt", _) => (Authentication, 1, "Logon"),
        ("session", "end") => (Authentication, 2, "Logoff"),
        ("session" | "caller" | "method" | "passcode" | "mail-code" | "service", _)
        | ("offline", "response") => (Authentication, OTHER_ID, event),
        (_, "create" | "key-create" | "admit") => (EntityManagement, 1, "Create"),
        (_, "read" | "show" | "search" | "export") => (EntityManagement, 2, "Read"),
        (_, "change" | "write" | "role" | "address") => (EntityManagement, 3, "Update"),
        (_, "remove" | "remove-point" | "erase" | "erase-notes") => (EntityManagement, 4, "Delete"),
        _ => (EntityManagement, OTHER_ID, event),
    }
}

fn to_actor(record: &SiemRecord) -> OcsfActor<'_> {
    let uid = record.actor_id.as_deref();
    match record.actor {
        ActorKind::User => OcsfActor::Person {
            user: OcsfUser { uid, name: record.person.as_deref().filter(|_| uid == record.user_id()) },
        },
        ActorKind::Helpdesk | ActorKind::Administrator => {
            OcsfActor::Person { user: OcsfUser { uid, name: record.operator.as_deref() } }
        }
        kind => OcsfActor::Program { app_name: kind.into(), app_uid: uid },
    }
}

fn to_event(record: &SiemRecord) -> OcsfEvent<'_> {
    let (class, activity_id, activity_name) = classify(&record.event);
    let (class_uid, class_name) = match class {
        OcsfClass::AccountChange => (3001, "Account Change"),
        OcsfClass::Authentication => (3002, "Authentication"),
        OcsfClass::EntityManagement => (3004, "Entity Management"),
    };
    let (status_id, status) = match record.outcome {
        EventOutcome::Unknown => (0, "Unknown"),
        EventOutcome::Success => (1, "Success"),
        EventOutcome::Failure => (2, "Failure"),
        EventOutcome::Started => (OTHER_ID, "Begun"),
    };
    let actor = to_actor(record);
    let concerned = record.user_id().map(|uid| OcsfUser { uid: Some(uid), name: record.person.as_deref() });
    let (user, entity) = match (class, &actor) {
        (OcsfClass::EntityManagement, _) => {
            let name = record.event.split('.').next().unwrap_or_default();
            (None, Some(OcsfEntity { name, user: concerned }))
        }
        // An operator who signs in or out is the user of that event.
        (OcsfClass::Authentication, OcsfActor::Person { user }) => {
            (concerned.or(Some(OcsfUser { uid: user.uid, name: user.name })), None)
        }
        // Both classes require a user, also where the visitor typed a name that no user has.
        _ => (concerned.or(Some(OcsfUser { uid: Some("unknown"), name: None })), None),
    };
    OcsfEvent {
        category_uid: 3,
        category_name: "Identity & Access Management",
        class_uid,
        class_name,
        activity_id,
        activity_name,
        type_uid: class_uid * 100 + activity_id,
        time: record.time.0,
        severity_id: if record.is_warning() { 3 } else { 1 },
        status_id,
        status,
        message: &record.text,
        metadata: OcsfMetadata {
            version: SCHEMA_VERSION,
            product: OcsfProduct { name: PRODUCT_NAME, vendor_name: PRODUCT_NAME, version: PRODUCT_VERSION },
            event_code: &record.event,
            sequence: record.seq,
            uid: record.hash.as_deref(),
            is_truncated: record.truncated,
        },
        actor,
        user,
        service: (class == OcsfClass::Authentication).then_some(OcsfService { name: PRODUCT_NAME }),
        entity,
        unmapped: UnmappedFields {
            actor: record.actor,
            node: record.node,
            note: record.note.as_deref(),
            previous: record.previous.as_deref(),
        },
    }
}
