//! The people who have had a name, by the census and by the records of the history.

use crate::audit::note::AuditNote;
use crate::error::AppError;
use crate::ports::Ports;
use crate::users;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::ports::history::{HistoryEntry, HistoryFilter};
use passquorum_domain::state::audit::{Actor, EventOutcome};
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_reports::Calendar;
use passquorum_text::{eq_folded, fold_case};
use std::collections::{BTreeMap, BTreeSet};

const PAGE_SIZE: usize = 2_000;
const RENAME_EVENT: &str = "user.rename";
/// The events whose notes can show who had a name.
const NAMING_EVENTS: [&str; 9] = [
    RENAME_EVENT,
    "account.unlock",
    "attempt.check",
    "caller.vouch",
    "first-password.send",
    "method.add",
    "passcode.assign",
    "password.reset",
    "session.sign-in",
];

pub(crate) fn whole_history(events: Vec<&'static str>, person: Option<KeyedHash>) -> HistoryFilter {
    HistoryFilter { from: Timestamp(0), until: Timestamp(u64::MAX), events, person, after: None }
}

/// Latest first.
pub(crate) async fn visit_notes(
    ports: &Ports,
    events: Vec<&'static str>,
    person: Option<KeyedHash>,
    mut visit: impl FnMut(&HistoryEntry, &str),
) -> Result<(), AppError> {
    let filter = whole_history(events, person);
    let mut before = None;
    loop {
        let page = ports.history.unmasked_entries(&filter, before, PAGE_SIZE).await?;
        let Some((offset, _)) = page.last() else { return Ok(()) };
        before = Some(*offset);
        for (_, entry) in &page {
            if let Some(note) = &entry.note {
                visit(entry, note);
            }
        }
    }
}

/// A logon name that somebody has or had.
pub(crate) struct HeldName {
    pub(crate) subject: KeyedHash,
    pub(crate) name: String,
    pub(crate) first_seen: Timestamp,
    pub(crate) last_seen: Timestamp,
    /// Whether it is the holder's name in the census.
    pub(crate) is_in_census: bool,
    /// When a census found another name.
    pub(crate) renamed_at: Option<Timestamp>,
}

impl HeldName {
    pub(crate) fn new(subject: KeyedHash, name: String, at: Timestamp) -> Self {
        Self { subject, name, first_seen: at, last_seen: at, is_in_census: false, renamed_at: None }
    }

    pub(crate) async fn read_all(ports: &Ports) -> Result<Vec<Self>, AppError> {
        let config = ports.current_config().await?;
        let mut names = BTreeMap::new();
        for user in ports.history.unmasked_users().await? {
            let key = (user.subject, fold_case(user.account()));
            names.insert(key, Self { is_in_census: true, ..Self::new(user.subject, user.name, user.seen) });
        }
        visit_notes(ports, NAMING_EVENTS.to_vec(), None, |entry, note| {
            let Some((subject, name)) = parse_holder(entry, AuditNote(note)) else { return };
            let is_rename = entry.event == RENAME_EVENT;
            // A former name may have been passed on since the daily census before.
            let at = if is_rename { entry.at.minus(Span::days(1)) } else { entry.at };
            let held = names
                .entry((subject, fold_case(without_domain(&name))))
                .or_insert_with(|| Self::new(subject, with_alias(ports, &config, &name), at));
            held.first_seen = held.first_seen.min(at);
            held.last_seen = held.last_seen.max(at);
            if is_rename && !held.is_in_census {
                held.renamed_at = held.renamed_at.max(Some(entry.at));
            }
        })
        .await?;
        Ok(names.into_values().collect())
    }

    /// A name without a domain may belong to any.
    pub(crate) fn matches(&self, name: &str) -> bool {
        if self.name.contains('\\') && name.contains('\\') {
            eq_folded(&self.name, name)
        } else {
            eq_folded(without_domain(&self.name), without_domain(name))
        }
    }
}

/// A typed name counts only after a proof, since a name that nobody has gets a subject too.
fn parse_holder(entry: &HistoryEntry, note: AuditNote<'_>) -> Option<(KeyedHash, String)> {
    let (subject, name) = match entry.actor {
        _ if entry.event == RENAME_EVENT => (entry.subject?, note.0.to_owned()),
        _ if entry.outcome != EventOutcome::Success => return None,
        Actor::User(user) if entry.event == "session.sign-in" => (user, note.sign_in_name()?.to_owned()),
        Actor::User(user) => (user, note.quoted_name()?),
        // The subject of an attempt may be the key of a counter.
        Actor::Helpdesk(_) if entry.event != "attempt.check" => {
            (entry.subject?, note.task_subject()?.to_owned())
        }
        _ => return None,
    };
    (!name.is_empty()).then_some((subject, name))
}

pub(crate) fn without_domain(name: &str) -> &str {
    name.split_once('\\').map_or(name, |(_, account)| account)
}

/// Writes a name as the census would, if it can belong to only one domain. An address need not begin with its owner's logon name.
fn with_alias(ports: &Ports, config: &RealmConfig, name: &str) -> String {
    let connections = match name.split_once('\\') {
        Some((domain, _)) => users::resolve_domain(ports, config, domain),
        None if name.contains('@') => Vec::new(),
        None => config.user_connections().collect(),
    };
    match connections.as_slice() {
        [only] => format!("{}\\{}", only.alias, without_domain(name)),
        _ => name.to_owned(),
    }
}

/// Each of `names` is an address, or a logon name with or without its domain.
pub(super) async fn find(
    ports: &Ports,
    config: &RealmConfig,
    names: &[String],
) -> Result<BTreeSet<KeyedHash>, AppError> {
    let mut all = HeldName::read_all(ports).await?;
    let names: BTreeSet<_> =
        names.iter().flat_map(|name| [name.clone(), with_alias(ports, config, name)]).collect();
    all.retain(|held| names.iter().any(|name| held.matches(name)));
    Ok(all.iter().map(|held| held.subject).collect())
}

/// A person's subject, and what tells them from their namesakes.
pub(super) async fn describe(
    ports: &Ports,
    calendar: Calendar,
    subject: KeyedHash,
    is_current: bool,
) -> Result<String, AppError> {
    let filter = whole_history(Vec::new(), Some(subject));
    let entries = ports.history.read_entries(&filter, None, usize::MAX).await?;
    let user = ports.history.user(subject).await?;
    let unit = user.as_ref().and_then(|user| user.unit.as_ref());
    let unit = unit.map(|unit| format!(", in {}", unit.as_str())).unwrap_or_default();
    let status = match user {
        _ if is_current => "has the name now".to_owned(),
        Some(user) => format!(
            "last seen as {} on {} {calendar}",
            ports.personal_data().account_name(&user.name),
            calendar.day(user.seen)
        ),
        None => "not seen in any daily user count".to_owned(),
    };
    let records = match entries.last().zip(entries.first()) {
        Some(((_, first), (_, last))) => {
            format!("records from {} to {} {calendar}", calendar.day(first.at), calendar.day(last.at))
        }
        None => "no records".to_owned(),
    };
    Ok(format!("{} ({status}, {records}{unit})", subject.to_hex()))
}
