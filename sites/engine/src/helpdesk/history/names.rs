//! The names of the people in audit records, which have only keyed hashes. No directory is asked, so the names are there when it is down.

use super::HISTORY_TIMEOUT;
use crate::audit::audit_text;
use crate::audit::note::AuditNote;
use crate::locale::{Message, MessageKey};
use crate::ports::Ports;
use passquorum_domain::config::PersonalData;
use passquorum_domain::ports::history::HistoryEntry;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::types::ids::KeyedHash;
use passquorum_text::fold_case;
use std::collections::{BTreeMap, BTreeSet};

pub struct OperatorNames {
    names: BTreeMap<KeyedHash, String>,
    /// The keys that count staff sign-ins. Each has its owner's name, but is not another person.
    counter_keys: BTreeSet<KeyedHash>,
}

impl OperatorNames {
    /// Finds names for the actors and subjects of these entries. Where logon names are masked, an operator's display name in the notes
    /// of their tasks comes first.
    pub async fn resolve(
        ports: &Ports,
        state: &RealmState,
        entries: &[&HistoryEntry],
        personal_data: PersonalData,
    ) -> Self {
        if personal_data == PersonalData::Shown {
            return Self::resolve_logon_names(ports, state, entries).await;
        }
        Self::resolve_display_names(ports, state, entries, personal_data).await
    }

    /// Each task names its author in the same way, which a sign-in does not.
    pub(super) async fn resolve_display_names(
        ports: &Ports,
        state: &RealmState,
        entries: &[&HistoryEntry],
        personal_data: PersonalData,
    ) -> Self {
        let mut names = BTreeMap::new();
        for entry in entries {
            let (Actor::Helpdesk(author) | Actor::Administrator(author)) = entry.actor else { continue };
            if let Some(name) = entry
                .note
                .as_deref()
                .filter(|_| entry.subject != Some(author))
                .and_then(|note| AuditNote(note).operator())
            {
                names.entry(author).or_insert_with(|| personal_data.display_name(name).into_owned());
            }
        }
        Self::add_logon_names(ports, state, people_in(entries), personal_data, names).await
    }

    /// Unmasked logon names, as reports have them, so that a person's name does not depend on which entries a page shows.
    pub async fn resolve_logon_names(ports: &Ports, state: &RealmState, entries: &[&HistoryEntry]) -> Self {
        let mut resolved =
            Self::add_logon_names(ports, state, people_in(entries), PersonalData::Shown, BTreeMap::new())
                .await;
        for (operator, name) in entries.iter().filter_map(|entry| parse_operator(entry)) {
            resolved.names.entry(operator).or_insert_with(|| name.to_owned());
        }
        resolved
    }

    /// The logon names of these people. It is empty if the realm masks logon names.
    pub async fn resolve_people(ports: &Ports, state: &RealmState, people: BTreeSet<KeyedHash>) -> Self {
        if ports.personal_data() != PersonalData::Shown {
            return Self { names: BTreeMap::new(), counter_keys: BTreeSet::new() };
        }
        Self::add_logon_names(ports, state, people, PersonalData::Shown, BTreeMap::new()).await
    }

    /// Also names these people. An entry lacks the users of a record that is about several.
    pub async fn add_people(&mut self, ports: &Ports, state: &RealmState, people: BTreeSet<KeyedHash>) {
        let names = std::mem::take(&mut self.names);
        self.names = Self::add_logon_names(ports, state, people, PersonalData::Shown, names).await.names;
    }

    /// Takes the name in the census, or else the one with which the person last proved who they are.
    async fn add_logon_names(
        ports: &Ports,
        state: &RealmState,
        mut unnamed: BTreeSet<KeyedHash>,
        personal_data: PersonalData,
        mut names: BTreeMap<KeyedHash, String>,
    ) -> Self {
        unnamed.retain(|person| !names.contains_key(person));
        let deadline = tokio::time::Instant::now() + HISTORY_TIMEOUT;
        for person in unnamed.clone() {
            let Ok(Ok(census_user)) = tokio::time::timeout_at(deadline, ports.history.user(person)).await
            else {
                break;
            };
            if let Some(census_user) = census_user {
                names.insert(person, personal_data.account_name(&census_user.name).into_owned());
                unnamed.remove(&person);
            }
        }
        let mut counter_keys = BTreeSet::new();
        for record in state.audit().rev() {
            let (Actor::User(person), AuditEvent::SignedIn(_) | AuditEvent::AttemptSucceeded) =
                (&record.actor, &record.event)
            else {
                continue;
            };
            if unnamed.remove(person) {
                let note = audit_text::history_entry(&*ports.vault, &state.flatten_record(record)).note;
                let Some(note) = note.as_deref().map(AuditNote) else { continue };
                let quoted = note.quoted_name();
                if quoted.is_none() && record.event == AuditEvent::AttemptSucceeded {
                    counter_keys.insert(*person);
                }
                let name =
                    quoted.or(note.sign_in_name().map(str::to_owned)).map(|name| add_domain(state, name));
                names.extend(name.map(|name| (*person, personal_data.account_name(&name).into_owned())));
            }
        }
        Self { names, counter_keys }
    }

    /// Adds the start of the subject to each name that several people in the two lists have.
    pub fn mark_namesakes(&mut self, other: &mut Self) {
        let mut holders = BTreeMap::<_, BTreeSet<KeyedHash>>::new();
        for (person, name) in self.names.iter().chain(&other.names) {
            if !self.counter_keys.contains(person) && !other.counter_keys.contains(person) {
                holders.entry(fold_case(name)).or_default().insert(*person);
            }
        }
        for (person, name) in self.names.iter_mut().chain(&mut other.names) {
            if holders.get(&fold_case(name)).is_some_and(|people| people.len() > 1 && people.contains(person))
            {
                *name = format!("{name} ({person})");
            }
        }
    }

    pub(super) fn insert(&mut self, person: KeyedHash, name: String) {
        self.names.insert(person, name);
    }

    pub fn get(&self, person: KeyedHash) -> Option<&String> {
        self.names.get(&person)
    }

    pub fn is_counter_key(&self, key: KeyedHash) -> bool {
        self.counter_keys.contains(&key)
    }

    /// The actor, if it is a person.
    pub fn actor_subject(actor: &Actor) -> Option<KeyedHash> {
        actor.person()
    }

    /// The words for an actor at the beginning of a sentence.
    pub(super) fn actor_label(&self, actor: &Actor, role: MessageKey) -> Message {
        let name = Self::actor_subject(actor).and_then(|person| self.get(person));
        name.map_or_else(|| role.into(), |name| name.clone().into())
    }
}

fn people_in(entries: &[&HistoryEntry]) -> BTreeSet<KeyedHash> {
    entries
        .iter()
        .flat_map(|entry| OperatorNames::actor_subject(&entry.actor).into_iter().chain(entry.subject))
        .collect()
}

/// Writes a typed name as the census would, if it can belong to only one domain.
fn add_domain(state: &RealmState, name: String) -> String {
    let Some(config) = state.config() else { return name };
    match config.user_connections().collect::<Vec<_>>().as_slice() {
        [only] if !name.contains(['\\', '@']) => config.logon_name(only.id, &name),
        _ => name,
    }
}

/// The kind of an actor, in words.
pub(super) fn role_label(actor: &Actor) -> MessageKey {
    match actor {
        Actor::User(_) => MessageKey("who-user"),
        Actor::Helpdesk(_) => MessageKey("who-operator"),
        Actor::Administrator(_) | Actor::LocalOperator(_) => MessageKey("who-administrator"),
        Actor::ApiToken(_) | Actor::JoinToken(_) => MessageKey("who-program"),
        Actor::Realm => MessageKey("who-service"),
        Actor::Anonymous => MessageKey("who-visitor"),
    }
}

/// The operator of a task and their display name.
pub(crate) fn parse_operator(entry: &HistoryEntry) -> Option<(KeyedHash, &str)> {
    let Actor::Helpdesk(operator) = entry.actor else { return None };
    entry.subject.filter(|subject| *subject != operator)?;
    Some((operator, AuditNote(entry.note.as_deref()?).operator()?))
}
