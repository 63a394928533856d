//! What happened, in sentences with names: for a user's page at the helpdesk, and for the audit on the Admin site.
//!
//! Invariants: a sentence holds no part of a record's note but a name and the cause of a refusal; a history store that fails or is slow
//! fails no page.

mod description;
mod emails;
mod names;

pub use description::{EventDescription, describe_entry};
pub use names::OperatorNames;
pub(crate) use names::parse_operator;

use crate::audit::audit_text;
use crate::ports::Ports;
use passquorum_domain::ports::history::{HistoryEntry, HistoryFilter};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{Actor, AuditEvent, EventOutcome, FlatRecord};
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Timestamp;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

/// The rows that it shows on request.
pub const MAX_HISTORY_ROWS: usize = 1000;
/// How long a page waits for the history store.
pub(super) const HISTORY_TIMEOUT: Duration = Duration::from_secs(2);
/// The events whose result is a record of its own, besides attempts.
const TWO_RECORD_EVENTS: [&str; 12] = [
    "password.reset",
    "password.connected",
    "password.change",
    "password.expire",
    "account.unlock",
    "account.enable",
    "profile.write",
    "profile.outdate",
    "profile.address",
    "workflow.command",
    "workflow.helpdesk",
    "mail.send",
];

/// Leaves one record for each thing that happened. It must be given the records latest first.
#[derive(Default)]
pub struct RecordDeduplicator(BTreeMap<(&'static str, Option<KeyedHash>), usize>);

impl RecordDeduplicator {
    /// Whether the record gets a row. One that only began something gets none if its result has been seen.
    pub fn should_keep(&mut self, event: &str, outcome: EventOutcome, subject: Option<KeyedHash>) -> bool {
        let event = match event {
            // Each started task counts against its network address, and never gets a result.
            "attempt.check" if subject.is_none() => return false,
            "attempt.check" | "attempt.last" => Some("attempt"),
            _ => TWO_RECORD_EVENTS.into_iter().find(|known| *known == event),
        };
        let Some(event) = event else { return true };
        let results = self.0.entry((event, subject)).or_default();
        let has_result = outcome == EventOutcome::Started && *results > 0;
        *results = if outcome == EventOutcome::Started { results.saturating_sub(1) } else { *results + 1 };
        !has_result
    }
}

/// The use of a method names it, so the successful attempt that follows needs no row, unless it names an operator.
pub fn remove_repeated_proofs<T>(events: &mut Vec<(HistoryEntry, T)>) {
    let after_use: BTreeSet<_> = events
        .iter()
        .filter(|(entry, _)| entry.event == "method.use")
        .map(|(entry, _)| (entry.seq + 1, entry.subject))
        .collect();
    events.retain(|(entry, _)| {
        let is_success = entry.event == "attempt.check" && entry.outcome == EventOutcome::Success;
        !is_success
            || !after_use.contains(&(entry.seq, entry.subject))
            || matches!(entry.actor, Actor::Helpdesk(_))
    });
}

/// The history of one user, latest first.
pub struct UserHistory {
    pub rows: Vec<(Timestamp, EventDescription)>,
    pub has_earlier: bool,
    /// Whether earlier events may be missing, because the history store did not answer.
    pub is_incomplete: bool,
}

#[derive(Clone, Copy)]
pub struct HistorySubject<'a> {
    pub subject: KeyedHash,
    pub logon_name: &'a str,
    /// The attempts after which their policy locks.
    pub threshold: Option<u32>,
}

/// Up to `limit` things that happened to a user: from the audit window, then from the history store.
pub async fn load_for_user(ports: &Ports, user: HistorySubject<'_>, limit: usize) -> UserHistory {
    let state = ports.consensus.local_state();
    let mut deduplicator = RecordDeduplicator::default();
    let records: Vec<_> = state.audit_of(user.subject).collect();
    let mut events: Vec<(HistoryEntry, Option<FlatRecord<'_>>)> = records
        .iter()
        .map(|record| state.flatten_record(record))
        .filter(|flat| {
            let is_kept = deduplicator.should_keep(flat.event, flat.outcome, flat.record.subject);
            match flat.record.event {
                // Emails end in any order, so only the id shows which one still waits.
                AuditEvent::MailQueued(id) => !emails::is_closed(&records, id),
                _ => is_kept,
            }
        })
        .take(limit + 1)
        .map(|flat| (audit_text::history_entry(&*ports.vault, &flat), Some(flat)))
        .collect();
    let mut is_incomplete = false;
    if events.len() <= limit {
        let stored = read_older_entries(ports, &state, user.subject, limit).await;
        is_incomplete = stored.is_none() && state.audit().next().is_some_and(|first| first.seq > 1);
        let stored = stored.into_iter().flatten();
        let older =
            stored.filter(|entry| deduplicator.should_keep(&entry.event, entry.outcome, entry.subject));
        events.extend(older.map(|entry| (entry, None)));
    }
    let has_earlier = events.len() > limit && limit < MAX_HISTORY_ROWS;
    events.truncate(limit);
    remove_repeated_proofs(&mut events);
    let entries: Vec<&HistoryEntry> = events.iter().map(|(entry, _)| entry).collect();
    let mut names =
        OperatorNames::resolve_display_names(ports, &state, &entries, ports.personal_data()).await;
    // The heading of the page shows this name in any case.
    names.insert(user.subject, user.logon_name.to_owned());
    // A record has only the attempts that are left. The policy's threshold fits those since the last change.
    let config_change =
        state.audit().rev().find(|record| matches!(record.event, AuditEvent::ConfigChanged(_)));
    let row = |(entry, flat): &(HistoryEntry, Option<FlatRecord<'_>>)| {
        let threshold = user
            .threshold
            // The attempts left may be those of the domain's lower limit.
            .filter(|_| state.config().is_some_and(|config| !config.general.attempts.limits_passwords()))
            .filter(|_| config_change.is_none_or(|config_change| config_change.seq < entry.seq));
        let mut description = describe_entry(entry, flat.as_ref(), &names, threshold);
        if let Some(flat) = flat {
            emails::add_details(&mut description, &flat.record.event, &records);
        }
        (entry.at, description)
    };
    UserHistory { rows: events.iter().map(row).collect(), has_earlier, is_incomplete }
}

/// The stored entries about a user that the window no longer has; none if the store does not answer.
async fn read_older_entries(
    ports: &Ports,
    state: &RealmState,
    user: KeyedHash,
    limit: usize,
) -> Option<Vec<HistoryEntry>> {
    let until = Timestamp(state.audit().next()?.at.0.saturating_add(1));
    let filter =
        HistoryFilter { from: Timestamp(0), until, events: Vec::new(), person: Some(user), after: None };
    // Most rows stand for two entries.
    let read = ports.history.read_entries(&filter, None, 3 * (limit + 1));
    let stored = tokio::time::timeout(HISTORY_TIMEOUT, read).await.ok()?.ok()?;
    let in_window: BTreeSet<_> = state.audit_of(user).map(|record| record.hash).collect();
    // The store also returns what the user did to others, which is not for this page.
    let is_relevant = |entry: &HistoryEntry| entry.subject == Some(user) && !in_window.contains(&entry.hash);
    Some(stored.into_iter().map(|(_, entry)| entry).filter(is_relevant).collect())
}
