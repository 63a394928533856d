//! Finds the notes about a person in the history. Some stand in records that are not theirs: a search, a refused sign-in, or the approval
//! of their request. An erasure is permanent, so a note that may mean a namesake is left alone.

use super::PlaceItem;
use super::person::Person;
use crate::audit::note::AuditNote;
use crate::error::AppError;
use crate::helpdesk::history::parse_operator;
use crate::ports::Ports;
use crate::reports::name_holders::{HeldName, visit_notes, without_domain};
use crate::staff::sign_in;
use crate::users;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::LoginName;
use passquorum_domain::ports::history::HistoryEntry;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_text::eq_folded;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

const NO_END: Timestamp = Timestamp(u64::MAX);
pub(super) const MAX_ITEMS: usize = 1_000;

#[derive(Default)]
pub(super) struct PersonNotes {
    /// The row of the census, and the latest notes.
    pub(super) own: Vec<PlaceItem>,
    pub(super) own_count: usize,
    /// Each other record that names the person, by its number and time.
    pub(super) mentions: BTreeMap<(u64, Timestamp), PlaceItem>,
    /// How many more have the name, but may mean a namesake.
    pub(super) uncertain_count: usize,
    /// The person's latest logon name.
    pub(super) name: Option<String>,
}

impl PersonNotes {
    pub(super) async fn read(ports: &Ports, person: &Person) -> Result<Self, AppError> {
        let subject = person.removal.subject;
        let config = ports.current_config().await?;
        let latest_census = ports.history.last_census_at().await?.unwrap_or(Timestamp(0));
        let all = HeldName::read_all(ports).await?;
        let latest = all.iter().filter(|held| held.subject == subject).max_by_key(|held| held.last_seen);
        let mut notes = Self { name: latest.map(|held| held.name.clone()), ..Self::default() };
        // A deleted account's last name still means it, while no other account has that name.
        let mut vacant_name = None;
        if person.removal.is_deleted
            && let Some(held) = latest
            && let Ok(name) = LoginName::parse(&held.name)
            && matches!(users::find(ports, &config, &name).await, Ok(users::UserMatch::NotFound))
        {
            vacant_name = Some(held.name.as_str());
        }
        let mut matcher = MentionMatcher::new(ports, &config, person, &all, latest_census, vacant_name);
        if let Some(user) = &person.census {
            let unit = user.unit.as_ref().map(|unit| format!(" in {unit}")).unwrap_or_default();
            notes.add_own(user.seen, format!("Last seen as {}{unit}", user.name));
        }
        visit_notes(ports, Vec::new(), Some(subject), |entry, note| {
            notes.add_own(entry.at, format!("{}: {note}", entry.text));
            if let Some(((operator, name), caller)) = parse_operator(entry).zip(entry.subject)
                && operator == subject
            {
                matcher.callers.entry(caller).or_default().insert(name.to_owned());
            }
        })
        .await?;
        // Each note with the name, and whether it is certain to mean the person.
        let mut found = BTreeMap::<(u64, Timestamp), (PlaceItem, bool)>::new();
        // A refused sign-in has no subject. It belongs to the attempt just before it, with the same name and address.
        let mut refusals = BTreeMap::<String, Vec<(u64, Timestamp)>>::new();
        visit_notes(ports, Vec::new(), None, |entry, note| {
            let is_own = [entry.subject, entry.actor.person()].contains(&Some(subject));
            let is_sign_in = entry.subject.is_some_and(|key| person.removal.sign_in_keys.contains(&key));
            let verdict = if is_own || is_sign_in || matcher.has_operator_name(entry, AuditNote(note)) {
                Some(true)
            } else {
                matcher.match_logon_name(entry, note)
            };
            let visitor = AuditNote(note).head();
            if entry.event == "attempt.check" {
                for key in refusals.remove(visitor).unwrap_or_default() {
                    if key.1.since(entry.at) < Span::minutes(1)
                        && let Some((item, _)) = found.remove(&key)
                    {
                        found.extend(verdict.map(|is_certain| (key, (item, is_certain))));
                    }
                }
            }
            let Some(is_certain) = verdict.filter(|_| !is_own) else { return };
            let is_refusal = entry.event == "session.sign-in";
            if is_refusal {
                refusals.entry(visitor.to_owned()).or_default().push((entry.seq, entry.at));
            }
            // Other notes are about other people too.
            let text =
                if is_sign_in || is_refusal { format!("{}: {note}", entry.text) } else { entry.text.clone() };
            found.insert((entry.seq, entry.at), (PlaceItem { at: Some(entry.at), text }, is_certain));
        })
        .await?;
        for (key, (item, is_certain)) in found {
            if is_certain {
                notes.mentions.insert(key, item);
            } else {
                notes.uncertain_count += 1;
            }
        }
        Ok(notes)
    }

    fn add_own(&mut self, at: Timestamp, text: String) {
        self.own_count += 1;
        if self.own.len() < MAX_ITEMS {
            self.own.push(PlaceItem { at: Some(at), text });
        }
    }
}

/// When no namesake is known to have had this spelling of the name.
fn sole_period(
    held: &HeldName,
    spelling: &str,
    all: &[HeldName],
    mut end: Timestamp,
) -> RangeInclusive<Timestamp> {
    let mut start = Timestamp(0);
    let name = if spelling.contains('\\') { spelling } else { without_domain(&held.name) };
    for other in all.iter().filter(|other| other.subject != held.subject && other.matches(name)) {
        if !eq_folded(&other.name, &held.name) {
            // In two domains, both can have the name at once.
            start = NO_END;
        }
        if other.last_seen <= held.last_seen {
            // The earlier holder may have kept the name until the next census.
            let passed_on = other.last_seen.plus(Span::days(1)).min(held.first_seen).max(other.last_seen);
            start = start.max(other.renamed_at.unwrap_or(passed_on));
        }
        if other.last_seen >= held.last_seen {
            end = held.last_seen;
        }
    }
    start..=end
}

struct MentionMatcher {
    /// Each spelling of the person's names, and when it meant them.
    names: Vec<(String, RangeInclusive<Timestamp>)>,
    /// The subjects that these names get while no account has them. Any other subject is somebody else.
    decoys: BTreeSet<KeyedHash>,
    /// The users whom the person has helped as an operator, with the person's display names in those notes.
    callers: BTreeMap<KeyedHash, BTreeSet<String>>,
}

impl MentionMatcher {
    fn new(
        ports: &Ports,
        config: &RealmConfig,
        person: &Person,
        all: &[HeldName],
        latest_census: Timestamp,
        vacant_name: Option<&str>,
    ) -> Self {
        let subject = person.removal.subject;
        let census = person.census.as_ref();
        let domain = census.and_then(|user| config.connection(user.connection)?.dns_domain());
        let mut names = Vec::new();
        let mut decoys = BTreeSet::new();
        let mut add = |held: &HeldName, mut spellings: Vec<String>, end: Timestamp| {
            let account = without_domain(&held.name);
            spellings.extend([held.name.clone(), account.to_owned()]);
            spellings.extend(domain.as_ref().map(|domain| format!("{account}@{domain}")));
            for spelling in spellings {
                if let Ok(name) = LoginName::parse(&spelling)
                    && let Ok(decoy) = users::decoy_subject(ports, config, &name)
                {
                    decoys.insert(decoy);
                    decoys.extend(sign_in::counter_keys(ports, decoy));
                }
                let period = sole_period(held, &spelling, all, end);
                names.push((spelling, period));
            }
        };
        for held in all.iter().filter(|held| held.subject == subject) {
            // A new holder of the name may be in no census yet.
            let end = match held.renamed_at {
                Some(_) => latest_census,
                None if vacant_name == Some(held.name.as_str()) => NO_END,
                None if person.is_name_reused || !held.is_in_census => held.last_seen,
                None => NO_END,
            };
            add(held, Vec::new(), end);
        }
        if let Some(record) = &person.account {
            let name = config.logon_name(record.user.connection, &record.account);
            let known = all.iter().find(|held| held.subject == subject && held.matches(&name));
            let first_seen = known.map_or(NO_END, |held| held.first_seen);
            let spellings = record.upn.iter().chain(&record.email).cloned().collect();
            add(&HeldName { first_seen, ..HeldName::new(subject, name, NO_END) }, spellings, NO_END);
        }
        Self { names, decoys, callers: BTreeMap::new() }
    }

    /// If the note has one of the person's names: whether only they had it then.
    fn match_logon_name(&self, entry: &HistoryEntry, note: &str) -> Option<bool> {
        // The email to an approver has the approver as its subject, and the note of the caller's request.
        let may_name_caller = entry.event == "mail.send" && parse_operator(entry).is_some();
        if !may_name_caller && entry.subject.is_some_and(|user| !self.decoys.contains(&user)) {
            return None;
        }
        let fields = AuditNote(note).logon_names();
        let named = self.names.iter().filter(|(name, _)| fields.iter().any(|field| eq_folded(name, field)));
        named.map(|(_, period)| period.contains(&entry.at)).max()
    }

    fn has_operator_name(&self, entry: &HistoryEntry, note: AuditNote<'_>) -> bool {
        let mut names = entry.subject.and_then(|caller| self.callers.get(&caller)).into_iter().flatten();
        names.any(|name| {
            // The caller's steps in a call repeat the operator's note.
            let is_in_call = parse_operator(entry).is_none() && note.operator() == Some(name);
            let requester = note.requester_logon_name(name);
            is_in_call
                || requester.is_some_and(|logon| self.names.iter().any(|(own, _)| eq_folded(own, logon)))
        })
    }
}
