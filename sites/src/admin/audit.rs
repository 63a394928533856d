//! The audit log: what happened, in sentences and latest first, back to the beginning of the history.
//!
//! A URL identifies a user by their keyed hash, never by name. So any record about a user leads to the others, even after the
//! user has left the directory.

mod filter;
mod records;

use super::context::AdminContext;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render_with_status};
use askama::Template;
use axum::extract::OriginalUri;
use axum::response::{IntoResponse, Redirect, Response};
use filter::AuditFilter;
use http::StatusCode;
use passquorum_domain::config::{PersonalData, RealmConfig};
use passquorum_domain::directory::LoginName;
use passquorum_domain::projections::findings::Finding;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{AuditEvent, verify_chain};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Timestamp;
use passquorum_domain::webhook::EventGroup;
use passquorum_reports::ActionFilter;
use passquorum_sites_engine::audit::audit_text;
use passquorum_sites_engine::configuration::notices;
use passquorum_sites_engine::helpdesk::history::{
    EventDescription, OperatorNames, describe_entry, remove_repeated_proofs,
};
use passquorum_sites_engine::reports::filters;
use records::{AuditRecords, FoundRecord, MAX_ROWS};

pub(super) const PAGE_PATH: &str = "/admin/audit";
const EVENT_GROUPS: [(EventGroup, &str); 5] = [
    (EventGroup::Accounts, "Passwords, accounts and profiles"),
    (EventGroup::Lockouts, "Attempts and lockouts"),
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
    selects: [FilterSelect; 4],
    download_fields: Vec<(&'static str, String)>,
    /// The name of the user whose records are shown, if it is known.
    user_name: Option<String>,
    /// The first record at which the window's hash chain is broken.
    broken_at: Option<u64>,
    /// Whether some rows come from the history, whose chain this page does not check.
    has_stored_rows: bool,
    history_begins: Option<Timestamp>,
    pending_deletion: Option<Finding>,
    is_incomplete: bool,
    rows: Vec<AuditRow>,
    /// The URL of the page with earlier records.
    earlier_url: Option<String>,
    /// A name that the administrator searched for, and why it did not lead to a user.
    failed_search: Option<(String, String)>,
}

struct FilterSelect {
    name: &'static str,
    label: &'static str,
    /// Each value, its label, and whether it is chosen.
    options: Vec<(String, String, bool)>,
}

fn filter_selects(config: &RealmConfig, filter: &AuditFilter) -> [FilterSelect; 4] {
    let select = |name: &'static str, label: &'static str, options: Vec<(String, &str)>| {
        let options = options.into_iter().map(|(value, text)| {
            let is_chosen = value == filter.value(name);
            (value, text.to_owned(), is_chosen)
        });
        FilterSelect { name, label, options: options.collect() }
    };
    let policies = config.policies.iter().map(|policy| (policy.id.to_string(), policy.name.as_str()));
    let domains = config.user_connections().map(|domain| (domain.id.to_string(), domain.alias.as_str()));
    [
        select("group", "Events", EVENT_GROUPS.map(|(group, label)| (group.name().to_owned(), label)).into()),
        select(
            "action",
            "Action",
            ActionFilter::ALL.map(|action| (action.name.to_owned(), action.label)).into(),
        ),
        select("policy", "Policy", policies.collect()),
        select("domain", "Domain", domains.collect()),
    ]
}

struct AuditRow {
    seq: u64,
    at: Timestamp,
    description: EventDescription,
    actor: String,
    /// The actor, if it was a person.
    actor_key: Option<KeyedHash>,
    /// The users whom it concerns, with their names where these are known.
    subjects: Vec<(KeyedHash, Option<String>)>,
    /// A sign-in counter's key gets no link, because people copy subjects from the links.
    is_about_counter: bool,
    detail: String,
}

fn build_row(state: &RealmState, (entry, flat): &FoundRecord<'_>, names: &OperatorNames) -> AuditRow {
    let record = flat.map(|flat| flat.record);
    let actor_key = OperatorNames::actor_subject(&entry.actor);
    let sealed = record.is_some_and(|record| record.detail.is_some()).then(|| "(hidden)".to_owned());
    let mut description = describe_entry(entry, flat.as_ref(), names, None);
    if let Some(AuditEvent::ApiTokenCreated(id)) = record.map(|record| &record.event)
        && let Some(token) = state.api_token(*id)
    {
        description.message = format!("API token {} created", token.name).into();
    }
    if entry.event == "task.remind" {
        description.message = entry.text.clone().into();
    }
    let subjects = record.map_or_else(|| Vec::from_iter(entry.subject), |record| record.subjects().collect());
    // The page's own sentences lack the role or methods with which the text ends.
    let lacks_facts =
        !description.is_english && matches!(entry.event.as_str(), "password.reset" | "session.sign-in");
    let facts = entry.text.split_once("; ").filter(|_| lacks_facts).map(|(_, facts)| facts.to_owned());
    let details: Vec<_> = entry.note.clone().or(sealed).into_iter().chain(facts).collect();
    AuditRow {
        seq: entry.seq,
        at: entry.at,
        description,
        actor: actor_key.and_then(|actor_key| names.get(actor_key)).cloned().unwrap_or_else(|| {
            if entry.is_by_setup() {
                "The set-up".to_owned()
            } else {
                audit_text::actor_name(state, &entry.actor)
            }
        }),
        actor_key: actor_key.filter(|key| !names.is_counter_key(*key)),
        subjects: subjects.into_iter().map(|person| (person, names.get(person).cloned())).collect(),
        is_about_counter: entry.subject.is_some_and(|key| names.is_counter_key(key)),
        detail: details.join("; "),
    }
}

/// Checks all records that the page spans, also those without a row, and overlaps with its neighbours.
fn find_break(state: &RealmState, filter: &AuditFilter, next_seq: Option<u64>) -> Option<u64> {
    let spanned = state.audit_after(next_seq.unwrap_or(0).saturating_sub(1));
    verify_chain(spanned.take_while(|record| filter.before.is_none_or(|(last, _)| record.seq <= last))).err()
}

async fn render_page(
    context: &AdminContext,
    query: &str,
    failed_search: Option<(String, String)>,
) -> Result<Response, PageError> {
    let ports = &context.app.ports;
    let config = context.config().await?;
    let filter = AuditFilter::parse(ports, &config, query).await?;
    let state = ports.consensus.local_state();
    let AuditRecords { mut records, history_begins, is_incomplete } =
        records::find(ports, &state, &filter).await;
    let next_seq = records.get(MAX_ROWS).map(|(entry, _)| entry.seq);
    records.truncate(MAX_ROWS);
    if !filter.has("each") {
        remove_repeated_proofs(&mut records);
    }
    let (mut recent, mut stored) = (Vec::new(), Vec::new());
    for (entry, flat) in &records {
        if flat.is_some() {
            recent.push(entry);
        } else {
            stored.push(entry);
        }
    }
    // The history is masked and its reading is audited, as in reports. The window's details show names in any case.
    let mut recent_names = OperatorNames::resolve(ports, &state, &recent, PersonalData::Shown).await;
    let further =
        records.iter().filter_map(|(_, flat)| *flat).flat_map(|flat| flat.record.subjects()).collect();
    recent_names.add_people(ports, &state, further).await;
    let mut stored_names = OperatorNames::resolve(ports, &state, &stored, ports.personal_data()).await;
    recent_names.mark_namesakes(&mut stored_names);
    if let Some(first) = stored.last() {
        let note = format!("Audit log from record {}, as page, by {}", first.seq, context.staff.display_name);
        ports.record_audit(context.staff.actor(), AuditEvent::ReportRead, None, &note).await?;
    }
    let rows: Vec<_> = records
        .iter()
        .map(|found| build_row(&state, found, if found.1.is_some() { &recent_names } else { &stored_names }))
        .collect();
    let person = rows.first().and_then(|row| {
        row.subjects
            .iter()
            .map(|(person, _)| *person)
            .chain(row.actor_key)
            .find(|person| filter.is_person(*person))
    });
    let page = AuditPage {
        page: context.page_layout("Audit")?,
        menu_path: PAGE_PATH,
        selects: filter_selects(&config, &filter),
        download_fields: filter.report_fields(person),
        user_name: person.and_then(|person| recent_names.get(person).or(stored_names.get(person))).cloned(),
        broken_at: find_break(&state, &filter, next_seq),
        has_stored_rows: !stored.is_empty(),
        history_begins: history_begins.filter(|first| filter.stored.from < *first),
        pending_deletion: notices::pending_deletion(ports),
        is_incomplete,
        rows,
        earlier_url: next_seq
            .and(records.last())
            .map(|(last, _)| format!("{PAGE_PATH}?{}", filter.earlier_query(last))),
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
    render_page(&context, uri.query().unwrap_or(""), None).await
}

/// Looks up a user by name and redirects to their records.
pub(super) async fn find_user(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let name: String = form.text("name").unwrap_or("").trim().chars().take(LoginName::MAX_LEN).collect();
    let config = context.config().await?;
    let found = filters::find_user(&context.app.ports, &config, &name).await;
    if found.as_ref().is_err_and(|error| error.code == ErrorCode::HistoryUnavailable)
        && let Some(person) = filters::find_current_holder(&context.app.ports, &config, &name).await?
    {
        return Ok(Redirect::to(&format!("{PAGE_PATH}?of={}&unchecked=on", person.to_hex())).into_response());
    }
    match found? {
        Ok(person) => Ok(Redirect::to(&format!("{PAGE_PATH}?of={}", person.to_hex())).into_response()),
        Err(error) => render_page(&context, "", Some((name, error.message))).await,
    }
}
