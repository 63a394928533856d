//! Audit records for other systems: the flat form, and the formats that are made from it. All of them are public:
//! add fields, and never change one.

pub mod cef;
pub mod ocsf;
pub mod syslog;

use super::audit_text;
use data_encoding::HEXLOWER;
use passquorum_domain::ports::Vault;
use passquorum_domain::ports::history::FullRecord;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{Actor, AuditEvent, AuditRecord, EventOutcome};
use passquorum_domain::types::ids::{KeyedHash, NodeId};
use passquorum_domain::types::time::Timestamp;
use passquorum_domain::types::utc;
use passquorum_domain::webhook::RecordDetail;
use serde::{Serialize, Serializer};
use std::collections::{BTreeMap, BTreeSet};

const PRODUCT_NAME: &str = "passquorum";
const PRODUCT_VERSION: &str = env!("CARGO_PKG_VERSION");

/// The most bytes of a record in any format. With its syslog header it stays below the 8,096 that rsyslog takes by default.
pub const MAX_RECORD_BYTES: usize = 7_500;
/// The most bytes of one text in a record: what a custom string of CEF holds.
const MAX_TEXT_BYTES: usize = 4_000;

/// A record without nesting or sealed values.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SiemRecord {
    pub seq: u64,
    #[serde(serialize_with = "write_time")]
    pub time: Timestamp,
    pub event: String,
    pub outcome: EventOutcome,
    pub text: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<NodeId>,
    pub actor: ActorKind,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub actor_id: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub subject: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub person: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub operator: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
    /// Whether a text was cut to fit.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub truncated: bool,
    /// The hashes of the chain. Only a gap has none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub previous: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub hash: Option<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(into = "&'static str")]
pub enum ActorKind {
    Realm,
    LocalOperator,
    ApiToken,
    JoinToken,
    Anonymous,
    User,
    Helpdesk,
    Administrator,
}

impl From<ActorKind> for &'static str {
    fn from(kind: ActorKind) -> Self {
        match kind {
            ActorKind::Realm => "realm",
            ActorKind::LocalOperator => "local-operator",
            ActorKind::ApiToken => "api-token",
            ActorKind::JoinToken => "join-token",
            ActorKind::Anonymous => "anonymous",
            ActorKind::User => "user",
            ActorKind::Helpdesk => "helpdesk",
            ActorKind::Administrator => "administrator",
        }
    }
}

/// The personal data that records may hold. By default they hold none.
#[derive(Default)]
pub struct DisclosedData {
    pub details: BTreeSet<RecordDetail>,
    /// The logon names that were found for [`users_to_name`].
    pub names: BTreeMap<KeyedHash, String>,
}

/// The users whose names these details put into these records.
pub fn users_to_name(records: &[&AuditRecord], details: &BTreeSet<RecordDetail>) -> BTreeSet<KeyedHash> {
    records
        .iter()
        .flat_map(|record| details.iter().filter_map(move |detail| user_for_detail(record, *detail)))
        .collect()
}

fn user_for_detail(record: &AuditRecord, detail: RecordDetail) -> Option<KeyedHash> {
    match (detail, &record.actor) {
        (RecordDetail::Person, Actor::User(user)) => record.subject.or(Some(*user)),
        (RecordDetail::Person, _) => record.subject,
        (RecordDetail::Operator, Actor::Helpdesk(user) | Actor::Administrator(user)) => Some(*user),
        (RecordDetail::Operator | RecordDetail::Note, _) => None,
    }
}

/// A record of the state's window.
pub fn full_record(state: &RealmState, vault: &dyn Vault, record: &AuditRecord) -> FullRecord {
    let flat = audit_text::history_entry(vault, &state.flatten_record(record));
    FullRecord { native: record.clone(), flat, node: related_node(state, record) }
}

impl SiemRecord {
    /// The flat form of a record of the state's window.
    pub fn from_audit(
        state: &RealmState,
        vault: &dyn Vault,
        record: &AuditRecord,
        disclosure: &DisclosedData,
    ) -> Self {
        Self::new(&full_record(state, vault, record), disclosure)
    }

    pub fn new(FullRecord { native: record, flat, node }: &FullRecord, disclosure: &DisclosedData) -> Self {
        let allows = |detail| disclosure.details.contains(&detail);
        let name = |detail| {
            disclosure.names.get(&user_for_detail(record, detail)?).filter(|_| allows(detail)).cloned()
        };
        let (actor, actor_id) = actor_kind_and_id(&record.actor);
        Self {
            seq: record.seq,
            time: record.at,
            event: flat.event.clone(),
            outcome: flat.outcome,
            text: flat.text.clone(),
            node: *node,
            actor,
            actor_id,
            subject: record.subject.map(|subject| subject.to_hex()),
            person: name(RecordDetail::Person),
            operator: name(RecordDetail::Operator),
            note: flat.note.clone().filter(|note| allows(RecordDetail::Note) && !note.is_empty()),
            truncated: false,
            previous: Some(HEXLOWER.encode(&record.previous)),
            hash: Some(HEXLOWER.encode(&record.hash)),
        }
    }

    /// Stands for the `missed` records up to `seq`, which neither the window nor the history has.
    pub fn gap(seq: u64, missed: u64, time: Timestamp) -> Self {
        Self {
            seq,
            time,
            event: "audit.gap".to_owned(),
            outcome: EventOutcome::Failure,
            text: format!("{missed} records left the audit before they were sent"),
            node: None,
            actor: ActorKind::Realm,
            actor_id: None,
            subject: None,
            person: None,
            operator: None,
            note: None,
            truncated: false,
            previous: None,
            hash: None,
        }
    }

    /// The record as one line of JSON, of at most [`MAX_RECORD_BYTES`] bytes.
    pub fn to_json_line(&self) -> String {
        self.format_bounded(to_json)
    }

    /// Writes the record, and cuts its texts until it fits. Cutting the written line would break its syntax.
    fn format_bounded(&self, write: impl Fn(&Self) -> String) -> String {
        let mut record = self.clone();
        let mut max_len = MAX_TEXT_BYTES;
        loop {
            let Self { text, person, operator, note, truncated, .. } = &mut record;
            for text in [Some(text), person.as_mut(), operator.as_mut(), note.as_mut()].into_iter().flatten()
            {
                *truncated |= text.len() > max_len;
                text.truncate(
                    (0..=max_len.min(text.len())).rfind(|end| text.is_char_boundary(*end)).unwrap_or(0),
                );
            }
            let line = write(&record);
            if line.len() <= MAX_RECORD_BYTES || max_len == 0 {
                return line;
            }
            max_len /= 2;
        }
    }

    /// The id of the user whom the record concerns.
    fn user_id(&self) -> Option<&str> {
        self.subject.as_deref().or(self.actor_id.as_deref().filter(|_| self.actor == ActorKind::User))
    }

    fn is_warning(&self) -> bool {
        self.event == "user.object" || matches!(self.outcome, EventOutcome::Failure | EventOutcome::Unknown)
    }
}

fn actor_kind_and_id(actor: &Actor) -> (ActorKind, Option<String>) {
    match actor {
        Actor::Realm => (ActorKind::Realm, None),
        Actor::Anonymous => (ActorKind::Anonymous, None),
        Actor::LocalOperator(node) => (ActorKind::LocalOperator, Some(node.to_string())),
        Actor::ApiToken(id) => (ActorKind::ApiToken, Some(id.to_string())),
        Actor::JoinToken(id) => (ActorKind::JoinToken, Some(id.to_string())),
        Actor::User(user) => (ActorKind::User, Some(user.to_hex())),
        Actor::Helpdesk(user) => (ActorKind::Helpdesk, Some(user.to_hex())),
        Actor::Administrator(user) => (ActorKind::Administrator, Some(user.to_hex())),
    }
}

/// The node that a record is about, or that did the work. Most records do not say.
pub fn related_node(state: &RealmState, record: &AuditRecord) -> Option<NodeId> {
    match (&record.event, &record.actor) {
        (AuditEvent::TicketOpened(id, _) | AuditEvent::TicketClosed(id, _), _) => {
            state.ticket(*id).map(|ticket| ticket.node)
        }
        (
            AuditEvent::NodeAdmitted(node, _)
            | AuditEvent::NodeRoleChanged(node, _)
            | AuditEvent::NodeRemoved(node)
            | AuditEvent::NodeLeaving(node)
            | AuditEvent::NodeMoved(node)
            | AuditEvent::NodePlaced(node, _)
            | AuditEvent::NodeCertified(node, _)
            | AuditEvent::SiteUrlChanged(node)
            | AuditEvent::LeadershipTransferred(node)
            | AuditEvent::ReplacementTokenCreated(_, node),
            _,
        )
        | (_, Actor::LocalOperator(node)) => Some(*node),
        _ => None,
    }
}

/// RFC 3339 with milliseconds.
fn format_time(at: Timestamp) -> String {
    format!("{}.{:03}Z", utc::format(at).trim_end_matches('Z'), at.0 % 1000)
}

fn write_time<S: Serializer>(at: &Timestamp, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(&format_time(*at))
}

fn to_json(value: &impl Serialize) -> String {
    // Structs of texts and numbers always serialise.
    serde_json::to_string(value).unwrap_or_default()
}
