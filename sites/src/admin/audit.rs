//! Lists what happened in sentences, latest first: for all users or one, by period and by group of events. Details are
//! decrypted if this node holds the realm key.
//!
//! A URL identifies a user by the prefix of their keyed hash that pages and logs show, never by name. So any record
//! about a user leads to the others, even after the user has left the directory.

use super::context::AdminContext;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render_as};
use askama::Template;
use axum::extract::OriginalUri;
use axum::response::{IntoResponse, Redirect, Response};
use http::StatusCode;
use jiff::civil::Date;
use passquorum_domain::config::PersonalData;
use passquorum_domain::directory::LoginName;
use passquorum_domain::ports::history::HistoryEntry;
use passquorum_domain::state::audit::{AuditRecord, FlatRecord, verify_chain};
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Timestamp;
use passquorum_domain::types::utc;
use passquorum_domain::webhook::EventGroup;
use passquorum_sites_engine::audit::audit_text;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::helpdesk::history::{
    EventDescription, OperatorNames, RecordDeduplicator, sentence,
};
use passquorum_sites_engine::locale::{Message, text};
use passquorum_sites_engine::users;
use passquorum_sites_engine::users::UserMatch;
use passquorum_sites_engine::visitor::FormData;

const PAGE_PATH: &str = "/admin/audit";
/// Rows on a page.
const MAX_ROWS: usize = 200;
const EVENT_GROUPS: [(EventGroup, &str); 6] = [
    (EventGroup::Everything, "All events"),
    (EventGroup::Accounts, "Passwords, accounts and profiles"),
    (EventGroup::Lockouts, "Attempts and locks"),
    (EventGroup::SignIns, "Sign-ins and searches"),
    (EventGroup::Configuration, "Configuration"),
    (EventGroup::Nodes, "Nodes, keys and backups"),
];

#[derive(Template)]
#[template(path = "admin/audit.html")]
struct AuditPage {
    page: PageLayout,
    part: &'static str,
    wanted: AuditFilter,
    /// The name of the user whose records are shown, if it is known.
    whose: Option<String>,
    /// The first record at which the hash chain is broken.
    broken_at: Option<u64>,
    rows: Vec<AuditRow>,
    /// The URL of the page with earlier records.
    earlier: Option<String>,
    /// A name that the administrator searched for, and why it did not lead to a user.
    nobody: Option<(String, Message)>,
}

struct AuditRow {
    seq: u64,
    at: String,
    sentence: EventDescription,
    actor: String,
    /// The actor, if it was a person.
    by: Option<KeyedHash>,
    /// The users whom it concerns, with their names where these are known.
    subjects: Vec<(KeyedHash, Option<String>)>,
    detail: String,
}

fn row(flat: &FlatRecord<'_>, entry: &HistoryEntry, names: &OperatorNames) -> AuditRow {
    let by = OperatorNames::person(&entry.actor);
    let sealed = flat.record.detail.as_ref().map(|_| "(sealed)".to_owned());
    AuditRow {
        seq: entry.seq,
        at: text::utc(entry.at),
        sentence: sentence(entry, Some(flat), names, None),
        actor: by.and_then(|by| names.get(by)).cloned().unwrap_or_else(|| audit_text::actor(&entry.actor)),
        by,
        subjects: flat.record.subjects().map(|person| (person, names.get(person).cloned())).collect(),
        detail: entry.note.clone().or(sealed).unwrap_or_default(),
    }
}

/// The person in a record whose keyed hash has the prefix that pages show.
fn person_in(record: &AuditRecord, prefix: u64) -> Option<KeyedHash> {
    let mut people = record.subjects().chain(OperatorNames::person(&record.actor));
    people.find(|person| person.0.starts_with(&prefix.to_be_bytes()))
}

/// Reads a day such as `2026-03-04`.
fn day(text: &str) -> Option<Date> {
    let (year, rest) = text.split_once('-')?;
    let (month, day) = rest.split_once('-')?;
    Date::new(year.parse().ok()?, month.parse().ok()?, day.parse().ok()?).ok()
}

/// The first instant of a day in UTC.
fn start_of(day: Date) -> Timestamp {
    utc::from_civil(day.into()).unwrap_or(Timestamp(0))
}

/// The filter for the records.
#[derive(Default)]
struct AuditFilter {
    /// Only records with this user as subject or actor.
    of: Option<u64>,
    /// Only records before this sequence number.
    before: Option<u64>,
    /// The first and the last day.
    from: Option<Date>,
    to: Option<Date>,
    group: Option<EventGroup>,
    /// Whether a record that only began something gets a row too.
    each: bool,
}

impl AuditFilter {
    fn read(query: &str) -> Result<Self, AppError> {
        let asked = FormData::parse(query.as_bytes())?;
        let given = |field: &str| asked.text(field).filter(|text| !text.is_empty());
        let number = |field: &str, radix: u32| {
            let number = given(field).map(|text| u64::from_str_radix(text, radix)).transpose();
            number.map_err(|_| AppError::bad_input("This URL does not refer to a user or a record."))
        };
        let date = |field: &str| match given(field).map(day) {
            Some(None) => Err(AppError::bad_input("Enter the date as YYYY-MM-DD, such as 2026-03-04.")),
            date => Ok(date.flatten()),
        };
        let group = match given("group")
            .map(|name| EventGroup::ALL.into_iter().find(|one| one.name() == name))
        {
            Some(None) => return Err(AppError::bad_input("This URL does not refer to a group of events.")),
            group => group.flatten().filter(|group| *group != EventGroup::Everything),
        };
        let of = number("of", 16)?;
        let before = number("before", 10)?;
        let each = given("each").is_some();
        Ok(Self { of, before, from: date("from")?, to: date("to")?, group, each })
    }

    fn include(&self, record: &AuditRecord) -> bool {
        self.before.is_none_or(|before| record.seq < before)
            && self.of.is_none_or(|of| person_in(record, of).is_some())
            && self.from.is_none_or(|from| start_of(from) <= record.at)
            && self.to.and_then(|to| to.tomorrow().ok()).is_none_or(|next| record.at < start_of(next))
            && self.group.is_none_or(|group| record.event.group() == group)
    }

    fn person(&self) -> Option<String> {
        self.of.map(|of| format!("{of:016x}"))
    }

    /// The groups to choose from: name, label, and whether it is the chosen one.
    fn groups(&self) -> Vec<(&'static str, &'static str, bool)> {
        EVENT_GROUPS.iter().map(|(group, label)| (group.name(), *label, self.group == Some(*group))).collect()
    }

    /// The URL of the page with the records before `seq`.
    fn earlier(&self, seq: u64) -> String {
        let filters = [
            self.person().map(|of| format!("of={of}&")),
            self.from.map(|from| format!("from={from}&")),
            self.to.map(|to| format!("to={to}&")),
            self.group.map(|group| format!("group={}&", group.name())),
            self.each.then(|| "each=on&".to_owned()),
        ];
        format!("{PAGE_PATH}?{}before={seq}", filters.into_iter().flatten().collect::<String>())
    }
}

async fn show(
    context: &AdminContext,
    wanted: AuditFilter,
    nobody: Option<(String, Message)>,
) -> Result<Response, PageError> {
    let ports = &context.app.ports;
    let state = ports.consensus.local();
    let mut joiner = RecordDeduplicator::default();
    // Records are joined before they are filtered, since a result may be on another page than its beginning.
    let mut found: Vec<FlatRecord<'_>> = state
        .audit()
        .rev()
        .map(|record| state.flat(record))
        .filter(|flat| wanted.each || joiner.keeps(flat.event, flat.outcome, flat.record.subject))
        .filter(|flat| wanted.include(flat.record))
        .take(MAX_ROWS + 1)
        .collect();
    // The check covers all records that the page spans, also those without a row, and overlaps with its neighbours.
    let beyond = found.get(MAX_ROWS).map(|flat| flat.record.seq);
    let spanned = state.audit_after(beyond.unwrap_or(0).saturating_sub(1));
    let broken_at =
        verify_chain(spanned.take_while(|one| wanted.before.is_none_or(|last| one.seq <= last))).err();
    found.truncate(MAX_ROWS);
    let entries: Vec<HistoryEntry> =
        found.iter().map(|flat| audit_text::entry(&*ports.vault, flat)).collect();
    // The details beside them show names whatever the realm's setting is.
    let names = OperatorNames::of(ports, &state, &Vec::from_iter(&entries), PersonalData::Shown).await;
    let person = found.first().zip(wanted.of).and_then(|(flat, of)| person_in(flat.record, of));
    let page = AuditPage {
        page: context.page("Audit")?,
        part: PAGE_PATH,
        whose: person.and_then(|person| names.get(person)).cloned(),
        broken_at,
        rows: found.iter().zip(&entries).map(|(flat, entry)| row(flat, entry, &names)).collect(),
        earlier: beyond.and(entries.last()).map(|last| wanted.earlier(last.seq)),
        wanted,
        nobody,
    };
    let status = if page.nobody.is_none() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY };
    render_as(status, &page)
}

pub(super) async fn page(
    context: AdminContext,
    OriginalUri(uri): OriginalUri,
) -> Result<Response, PageError> {
    show(&context, AuditFilter::read(uri.query().unwrap_or(""))?, None).await
}

/// Looks up a user by name and redirects to their records.
pub(super) async fn find(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let name = form.text("name").unwrap_or("").trim();
    let ports = &context.app.ports;
    let config = context.config().await?;
    let why = match LoginName::parse(name) {
        Err(_) => text::NAME_INVALID.into(),
        Ok(parsed) => match users::find(ports, &config, &parsed).await? {
            UserMatch::One(ways) => {
                let person = users::subject(ports, ways.user())?;
                return Ok(Redirect::to(&format!("{PAGE_PATH}?of={person}")).into_response());
            }
            UserMatch::NotFound => Message::from(
                "No user in any domain has this name. To find a user who has left, open any record about them and follow the link in the User column.",
            ),
            UserMatch::Ambiguous => Message::from(
                "More than one user has this name. Use DOMAIN\\name or the user principal name.",
            ),
        },
    };
    let name = name.chars().take(LoginName::MAX_LEN).collect();
    show(&context, AuditFilter::default(), Some((name, why))).await
}
