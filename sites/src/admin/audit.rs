//! Lists what happened in sentences, latest first: for all users or one, by period and by group of events. Details are
//! decrypted if this node holds the realm key.
//!
//! A URL identifies a user by the prefix of their keyed hash that pages and logs show, never by name. So any record
//! about a user leads to the others, even after the user has left the directory.

use super::context::AdminContext;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render_with_status};
use askama::Template;
use axum::extract::OriginalUri;
use axum::response::{IntoResponse, Redirect, Response};
use http::StatusCode;
use jiff::civil::Date;
use passquorum_domain::directory::LoginName;
use passquorum_domain::ports::history::HistoryEntry;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{AuditEvent, AuditRecord, FlatRecord, verify_chain};
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Timestamp;
use passquorum_domain::types::utc;
use passquorum_domain::webhook::EventGroup;
use passquorum_reports::NoteFilter;
use passquorum_sites_engine::audit::audit_text;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::helpdesk::history::{
    EventDescription, OperatorNames, RecordDeduplicator, describe_entry,
};
use passquorum_sites_engine::locale::{Message, text};
use passquorum_sites_engine::users;
use passquorum_sites_engine::users::UserMatch;
use passquorum_sites_engine::visitor::FormData;

const PAGE_PATH: &str = "/admin/audit";
/// Rows on a page.
const MAX_ROWS: usize = 50;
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
    menu_path: &'static str,
    filter: AuditFilter,
    /// The name of the user whose records are shown, if it is known.
    user_name: Option<String>,
    /// The first record at which the hash chain is broken.
    broken_at: Option<u64>,
    rows: Vec<AuditRow>,
    /// The URL of the page with earlier records.
    earlier_url: Option<String>,
    /// A name that the administrator searched for, and why it did not lead to a user.
    failed_search: Option<(String, Message)>,
}

struct AuditRow {
    seq: u64,
    at: String,
    description: EventDescription,
    actor: String,
    /// The actor, if it was a person.
    actor_key: Option<KeyedHash>,
    /// The users whom it concerns, with their names where these are known.
    subjects: Vec<(KeyedHash, Option<String>)>,
    detail: String,
}

fn build_row(
    state: &RealmState,
    flat: &FlatRecord<'_>,
    entry: &HistoryEntry,
    names: &OperatorNames,
) -> AuditRow {
    let actor_key = OperatorNames::actor_subject(&entry.actor);
    let sealed = flat.record.detail.as_ref().map(|_| "(hidden)".to_owned());
    let mut description = describe_entry(entry, Some(flat), names, None);
    if let AuditEvent::ApiTokenCreated(id) = flat.record.event
        && let Some(token) = state.api_token(id)
    {
        description.message = format!("API token {} created", token.name).into();
    }
    AuditRow {
        seq: entry.seq,
        at: text::format_utc(entry.at),
        description,
        actor: actor_key
            .and_then(|actor_key| names.get(actor_key))
            .cloned()
            .unwrap_or_else(|| audit_text::actor_name(state, &entry.actor)),
        actor_key,
        subjects: flat.record.subjects().map(|person| (person, names.get(person).cloned())).collect(),
        detail: entry.note.clone().or(sealed).unwrap_or_default(),
    }
}

/// The person in a record whose keyed hash has the prefix that pages show.
fn find_person(record: &AuditRecord, prefix: u64) -> Option<KeyedHash> {
    let mut people = record.subjects().chain(OperatorNames::actor_subject(&record.actor));
    people.find(|person| person.0.starts_with(&prefix.to_be_bytes()))
}

/// Reads a day such as `2026-03-04`.
fn parse_date(text: &str) -> Option<Date> {
    let (year, rest) = text.split_once('-')?;
    let (month, day) = rest.split_once('-')?;
    Date::new(year.parse().ok()?, month.parse().ok()?, day.parse().ok()?).ok()
}

/// The first instant of a day in UTC.
fn start_of_day(day: Date) -> Timestamp {
    utc::from_civil(day.into()).unwrap_or(Timestamp(0))
}

/// The filter for the records.
#[derive(Default)]
struct AuditFilter {
    /// Only records with this user as subject or actor.
    person_prefix: Option<u64>,
    /// Only records before this sequence number.
    before: Option<u64>,
    /// The first and the last day.
    from: Option<Date>,
    to: Option<Date>,
    group: Option<EventGroup>,
    /// Whether a record that only began something gets a row too.
    includes_started: bool,
    /// Words that the details must contain.
    words: String,
}

impl AuditFilter {
    fn parse(query: &str) -> Result<Self, AppError> {
        let params = FormData::parse(query.as_bytes())?;
        let param = |field: &str| params.text(field).filter(|text| !text.is_empty());
        let number = |field: &str, radix: u32| {
            let number = param(field).map(|text| u64::from_str_radix(text, radix)).transpose();
            number.map_err(|_| AppError::bad_input("This URL does not refer to a user or a record."))
        };
        let date = |field: &str| match param(field).map(parse_date) {
            Some(None) => Err(AppError::bad_input("Enter the date as YYYY-MM-DD, such as 2026-03-04.")),
            date => Ok(date.flatten()),
        };
        let group = match param("group")
            .map(|name| EventGroup::ALL.into_iter().find(|group| group.name() == name))
        {
            Some(None) => return Err(AppError::bad_input("This URL does not refer to a group of events.")),
            group => group.flatten().filter(|group| *group != EventGroup::Everything),
        };
        let person_prefix = number("of", 16)?;
        let before = number("before", 10)?;
        let includes_started = param("each").is_some();
        let words = param("words").unwrap_or("").trim().to_owned();
        Ok(Self {
            person_prefix,
            before,
            from: date("from")?,
            to: date("to")?,
            group,
            includes_started,
            words,
        })
    }

    fn matches(&self, record: &AuditRecord) -> bool {
        self.before.is_none_or(|before| record.seq < before)
            && self.person_prefix.is_none_or(|person_prefix| find_person(record, person_prefix).is_some())
            && self.from.is_none_or(|from| start_of_day(from) <= record.at)
            && self.to.and_then(|to| to.tomorrow().ok()).is_none_or(|next| record.at < start_of_day(next))
            && self.group.is_none_or(|group| record.event.group() == group)
    }

    fn encoded_words(&self) -> Option<String> {
        (!self.words.is_empty()).then(|| form_urlencoded::byte_serialize(self.words.as_bytes()).collect())
    }

    fn person_hex(&self) -> Option<String> {
        self.person_prefix.map(|person_prefix| format!("{person_prefix:016x}"))
    }

    /// The groups to choose from: name, label, and whether it is the chosen one.
    fn group_options(&self) -> Vec<(&'static str, &'static str, bool)> {
        EVENT_GROUPS.iter().map(|(group, label)| (group.name(), *label, self.group == Some(*group))).collect()
    }

    /// The URL of the page with the records before `seq`.
    fn earlier_url(&self, seq: u64) -> String {
        let filters = [
            self.person_hex().map(|person_prefix| format!("of={person_prefix}&")),
            self.from.map(|from| format!("from={from}&")),
            self.to.map(|to| format!("to={to}&")),
            self.group.map(|group| format!("group={}&", group.name())),
            self.includes_started.then(|| "each=on&".to_owned()),
            self.encoded_words().map(|words| format!("words={words}&")),
        ];
        format!("{PAGE_PATH}?{}before={seq}", filters.into_iter().flatten().collect::<String>())
    }
}

async fn render_page(
    context: &AdminContext,
    filter: AuditFilter,
    failed_search: Option<(String, Message)>,
) -> Result<Response, PageError> {
    let ports = &context.app.ports;
    let state = ports.consensus.local_state();
    let mut deduplicator = RecordDeduplicator::default();
    let words = NoteFilter::new(&filter.words);
    // Records are joined before they are filtered, since a result may be on another page than its beginning.
    let mut records: Vec<FlatRecord<'_>> = state
        .audit()
        .rev()
        .map(|record| state.flatten_record(record))
        .filter(|flat| {
            filter.includes_started || deduplicator.should_keep(flat.event, flat.outcome, flat.record.subject)
        })
        .filter(|flat| filter.matches(flat.record))
        .filter(|flat| {
            words.is_empty() || words.matches(audit_text::history_entry(&*ports.vault, flat).note.as_deref())
        })
        .take(MAX_ROWS + 1)
        .collect();
    // The check covers all records that the page spans, also those without a row, and overlaps with its neighbours.
    let next_seq = records.get(MAX_ROWS).map(|flat| flat.record.seq);
    let spanned = state.audit_after(next_seq.unwrap_or(0).saturating_sub(1));
    let broken_at =
        verify_chain(spanned.take_while(|record| filter.before.is_none_or(|last| record.seq <= last))).err();
    records.truncate(MAX_ROWS);
    let entries: Vec<HistoryEntry> =
        records.iter().map(|flat| audit_text::history_entry(&*ports.vault, flat)).collect();
    // The details beside them show names whatever the realm's setting is.
    let names = OperatorNames::resolve_logon_names(ports, &state, &Vec::from_iter(&entries)).await;
    let person = records
        .first()
        .zip(filter.person_prefix)
        .and_then(|(flat, person_prefix)| find_person(flat.record, person_prefix));
    let page = AuditPage {
        page: context.page_layout("Audit")?,
        menu_path: PAGE_PATH,
        user_name: person.and_then(|person| names.get(person)).cloned(),
        broken_at,
        rows: records
            .iter()
            .zip(&entries)
            .map(|(flat, entry)| build_row(&state, flat, entry, &names))
            .collect(),
        earlier_url: next_seq.and(entries.last()).map(|last| filter.earlier_url(last.seq)),
        filter,
        failed_search,
    };
    let status = if page.failed_search.is_none() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY };
    render_with_status(status, &page)
}

pub(super) async fn show_audit(
    context: AdminContext,
    OriginalUri(uri): OriginalUri,
) -> Result<Response, PageError> {
    render_page(&context, AuditFilter::parse(uri.query().unwrap_or(""))?, None).await
}

/// Looks up a user by name and redirects to their records.
pub(super) async fn find_user(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let name = form.text("name").unwrap_or("").trim();
    let ports = &context.app.ports;
    let config = context.config().await?;
    let message = match LoginName::parse(name) {
        Err(_) => text::NAME_INVALID.into(),
        Ok(parsed) => match users::find(ports, &config, &parsed).await? {
            UserMatch::One(matches) => {
                let person = users::subject(ports, matches.user())?;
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
    render_page(&context, AuditFilter::default(), Some((name, message))).await
}
