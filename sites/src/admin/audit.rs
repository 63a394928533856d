//! Lists the audit records of all users or of one, latest first. Details are decrypted if this node holds the realm
//! key.
//!
//! A URL identifies a user by the prefix of their keyed hash that pages and logs show, never by name. So any record
//! about a user leads to the others, even after the user has left the directory.

use super::edit::Desk;
use crate::extract::Checked;
use crate::page_error::PageError;
use crate::view::{Page, render_as};
use askama::Template;
use axum::extract::OriginalUri;
use axum::response::{IntoResponse, Redirect, Response};
use http::StatusCode;
use passquorum_domain::directory::LoginName;
use passquorum_domain::ports::Vault;
use passquorum_domain::state::audit::{Actor, AuditRecord, verify_chain};
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::sealed::Purpose;
use passquorum_sites_engine::failure::Failure;
use passquorum_sites_engine::locale::Message;
use passquorum_sites_engine::locale::audit_text;
use passquorum_sites_engine::locale::text;
use passquorum_sites_engine::people::{self, Person};
use passquorum_sites_engine::visitor::Form;

const PART: &str = "/admin/audit";
/// Records on a page.
const MOST: usize = 200;

#[derive(Template)]
#[template(path = "admin/audit.html")]
struct AuditPage {
    page: Page,
    part: &'static str,
    /// The user whose records are shown, if the list is filtered.
    whose: Option<String>,
    /// The first record at which the hash chain is broken.
    broken_at: Option<u64>,
    rows: Vec<Row>,
    /// The URL of the page with earlier records.
    earlier: Option<String>,
    /// A name that the administrator searched for, and why it did not lead to a user.
    nobody: Option<(String, Message)>,
}

struct Row {
    seq: u64,
    at: String,
    actor: String,
    /// The actor, if it was a person.
    by: Option<KeyedHash>,
    event: String,
    subjects: Vec<KeyedHash>,
    detail: String,
}

fn row(vault: &dyn Vault, record: &AuditRecord) -> Row {
    let opened = record.detail.as_ref().map(|sealed| vault.open(Purpose::AuditDetail, &[], sealed));
    Row {
        seq: record.seq,
        at: text::utc(record.at),
        actor: audit_text::actor(&record.actor),
        by: by(record),
        event: audit_text::event(&record.event),
        subjects: record.subjects().collect(),
        detail: match opened {
            None => String::new(),
            Some(Ok(clear)) => String::from_utf8_lossy(&clear).into_owned(),
            Some(Err(_)) => "(sealed)".to_owned(),
        },
    }
}

fn by(record: &AuditRecord) -> Option<KeyedHash> {
    match record.actor {
        Actor::User(person) | Actor::Helpdesk(person) | Actor::Administrator(person) => Some(person),
        Actor::Realm
        | Actor::LocalOperator(_)
        | Actor::ApiToken(_)
        | Actor::JoinToken(_)
        | Actor::Anonymous => None,
    }
}

/// The prefix of a keyed hash that pages show, as a number.
fn shown(person: KeyedHash) -> Option<u64> {
    person.0.first_chunk::<8>().copied().map(u64::from_be_bytes)
}

/// The filter for the records.
#[derive(Default)]
struct Wanted {
    /// Only records with this user as subject or actor.
    of: Option<u64>,
    /// Only records before this sequence number.
    before: Option<u64>,
}

impl Wanted {
    fn read(query: &str) -> Result<Self, Failure> {
        let asked = Form::parse(query.as_bytes())?;
        let number = |field: &str, radix: u32| {
            let number = asked.text(field).map(|text| u64::from_str_radix(text, radix)).transpose();
            number.map_err(|_| Failure::bad_input("This address names no user and no record."))
        };
        Ok(Self { of: number("of", 16)?, before: number("before", 10)? })
    }

    fn include(&self, record: &AuditRecord) -> bool {
        let is_theirs = |of: u64| record.subjects().chain(by(record)).any(|one| shown(one) == Some(of));
        self.before.is_none_or(|before| record.seq < before) && self.of.is_none_or(is_theirs)
    }

    /// The URL of the page with the records before `seq`.
    fn earlier(&self, seq: u64) -> String {
        let of = self.of.map(|of| format!("of={of:016x}&")).unwrap_or_default();
        format!("{PART}?{of}before={seq}")
    }
}

fn show(desk: &Desk, wanted: &Wanted, nobody: Option<(String, Message)>) -> Result<Response, PageError> {
    let state = desk.app.ports.consensus.local();
    let found = state.audit().rev().filter(|record| wanted.include(record));
    let mut records: Vec<&AuditRecord> = found.take(MOST + 1).collect();
    let has_earlier = records.len() > MOST;
    records.truncate(MOST);
    let rows = records.iter().map(|record| row(&*desk.app.ports.vault, record)).collect();
    let earlier = records.last().filter(|_| has_earlier).map(|last| wanted.earlier(last.seq));
    records.reverse();
    let page = AuditPage {
        page: desk.page("Audit")?,
        part: PART,
        whose: wanted.of.map(|of| format!("{of:016x}")),
        // The records of one user have gaps, so their chain cannot be verified.
        broken_at: if wanted.of.is_none() { verify_chain(records).err() } else { None },
        rows,
        earlier,
        nobody,
    };
    let status = if page.nobody.is_none() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY };
    render_as(status, &page)
}

pub(super) async fn page(desk: Desk, OriginalUri(uri): OriginalUri) -> Result<Response, PageError> {
    show(&desk, &Wanted::read(uri.query().unwrap_or(""))?, None)
}

/// Looks up a user by name and redirects to their records.
pub(super) async fn find(desk: Desk, Checked(form): Checked) -> Result<Response, PageError> {
    let name = form.text("name").unwrap_or("").trim();
    let (ports, config) = (&desk.app.ports, desk.config().await?);
    let why = match LoginName::parse(name) {
        Err(_) => text::NAME_INVALID.into(),
        Ok(parsed) => match people::find(ports, &config, &parsed).await? {
            Person::One(ways) => {
                let person = people::subject(ports, ways.guid())?;
                return Ok(Redirect::to(&format!("{PART}?of={person}")).into_response());
            }
            Person::Nobody => Message::from(
                "No user in any domain has this name. To find a user who has left, open any record about them and follow the link in the column User.",
            ),
            Person::Several => Message::from(
                "More than one user has this name. Use DOMAIN\\name or the user principal name.",
            ),
        },
    };
    let name = name.chars().take(LoginName::MAX).collect();
    show(&desk, &Wanted::default(), Some((name, why)))
}
