//! Shows and erases everything about a person, place by place. `person` finds who is meant, and `notes` what the history says of them.

mod notes;
mod person;

use crate::error::AppError;
use crate::methods::credentials;
use crate::methods::guard::ChangePermit;
use crate::ports::{Ports, request_state};
use crate::profiles::profile_store::{self, StoredProfile};
use crate::user_methods::removal;
use notes::{MAX_ITEMS, PersonNotes};
use passquorum_domain::config::PersonalData;
use passquorum_domain::state::CellKey;
use passquorum_domain::state::audit::{Actor, AuditEvent, ErasedNotes};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::personal_data::Place;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Timestamp;
use person::{Person, find_subject, suggest_subject};
use serde::{Deserialize, Serialize};
use std::time::Duration;
use tokio::time::{Instant, timeout, timeout_at};

/// Half the time limit of a request.
const LOOKUP_TIMEOUT: Duration = Duration::from_secs(30);
/// Nodes, proxies and the command line all end a request after a minute.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(55);
const UNKNOWN_SUBJECT: &str =
    "Nothing is held about this subject, so nothing was erased. Check its 64 digits.";

/// What one place holds about a person.
#[derive(Serialize, Deserialize)]
pub struct PlaceContent {
    pub place: String,
    pub description: String,
    pub retention: String,
    /// `None` if the realm cannot count there.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub count: Option<usize>,
    pub items: Vec<PlaceItem>,
    /// Whether a full erasure empties the place.
    #[serde(skip)]
    pub is_erasable: bool,
}

#[derive(Clone, Serialize, Deserialize)]
pub struct PlaceItem {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at: Option<Timestamp>,
    pub text: String,
}

impl From<String> for PlaceItem {
    fn from(text: String) -> Self {
        Self { at: None, text }
    }
}

/// What is held about a person, or what remains after an erasure. Empty places are left out.
#[derive(Serialize, Deserialize)]
pub struct PersonalDataReport {
    pub subject: String,
    /// The latest logon name, for the heading of the page.
    #[serde(skip)]
    pub name: Option<String>,
    /// Whether no connection shows the account.
    #[serde(default)]
    pub is_deleted: bool,
    /// Whether the account was found. After an unfinished search, it is neither found nor deleted.
    #[serde(skip)]
    pub is_found: bool,
    #[serde(default)]
    pub places: Vec<PlaceContent>,
    #[serde(default)]
    pub warnings: Vec<String>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum ErasureScope {
    /// Only names and notes, while the account exists.
    History,
    Everything,
}

pub async fn show(ports: &Ports, actor: Actor, name: &str) -> Result<PersonalDataReport, AppError> {
    let name = name.trim();
    let mut person = Person::new(ports, find_subject(ports, name, ErrorCode::BadInput).await?)?;
    // A large directory cannot be listed within a request. The report warns if the account was not checked.
    timeout(LOOKUP_TIMEOUT, person.find_account(ports, name)).await.unwrap_or(Ok(()))?;
    let note = format!("personal data of user {}", person.removal.subject);
    ports.record_audit(actor, AuditEvent::ReportRead, None, &note).await?;
    let notes = PersonNotes::read(ports, &person).await?;
    let mut report = build_report(ports, &person, &notes).await?;
    if ports.personal_data() != PersonalData::Shown {
        report.name = None;
        report.places.iter_mut().for_each(|place| place.items.clear());
        report.warnings.push("The setting Personal data hides names, so only counts are shown.".to_owned());
    }
    Ok(report)
}

/// Returns what remains. It goes on after the request's time limit, or a large realm could never finish it.
pub async fn erase(
    ports: &Ports,
    actor: Actor,
    name: &str,
    scope: ErasureScope,
) -> Result<PersonalDataReport, AppError> {
    let deadline = Instant::now() + RESPONSE_TIMEOUT;
    let name = name.trim();
    let shared_name_code = match scope {
        ErasureScope::Everything => ErrorCode::BadInput,
        // Scripts may rely on this code of `user erase-history`.
        ErasureScope::History => ErrorCode::NotFound,
    };
    let subject = match find_subject(ports, name, shared_name_code).await {
        Err(error) if error.code == ErrorCode::HistoryUnavailable && scope == ErasureScope::History => {
            return Err(suggest_subject(ports, name, error).await);
        }
        found => found?,
    };
    let ports = ports.clone();
    let name = name.to_owned();
    request_state::invalidate();
    let erasure = passquorum_spawn::spawn(async move {
        erase_places(&ports, actor, subject, &name, scope).await.inspect_err(|error| {
            tracing::warn!(%subject, failure = %error, cause = error.cause.as_deref(), "cannot finish an erasure");
        })
    });
    let Ok(result) = timeout_at(deadline, erasure).await else {
        return Err(AppError::new(ErrorCode::UnknownOutcome).with_message(format!(
            "The erasure is still running. In a few minutes, check what remains under Erase a leaver, or run: passquorum user data {}",
            subject.to_hex()
        )));
    };
    result.map_err(AppError::internal)?
}

/// The name goes last, so an erasure that fails can be repeated.
async fn erase_places(
    ports: &Ports,
    actor: Actor,
    subject: KeyedHash,
    name: &str,
    scope: ErasureScope,
) -> Result<PersonalDataReport, AppError> {
    let permit = ChangePermit::for_staff(&actor)?;
    if actor.person() == Some(subject) {
        return Err(AppError::bad_input("This is your own account. Ask another administrator."));
    }
    let mut person = Person::new(ports, subject)?;
    match scope {
        ErasureScope::Everything => person.find_account(ports, name).await?,
        // Erasing notes needs no directory. The report warns if the account was not checked.
        ErasureScope::History => drop(timeout(LOOKUP_TIMEOUT, person.find_account(ports, name)).await),
    }
    let (PersonNotes { mentions, uncertain_count, .. }, is_searched) =
        match PersonNotes::read(ports, &person).await {
            Ok(notes) => (notes, true),
            Err(_) if scope == ErasureScope::History => (PersonNotes::default(), false),
            Err(error) => return Err(error),
        };
    let is_unknown = mentions.is_empty() && person.is_unknown(ports).await.unwrap_or(false);
    // `user erase-history` has always accepted any subject, so it only warns.
    if is_unknown && scope == ErasureScope::Everything {
        return Err(AppError::new(ErrorCode::NotFound).with_message(UNKNOWN_SUBJECT.to_owned()));
    }
    if scope == ErasureScope::Everything || person.removal.is_deleted {
        if let Some(account) = &person.account
            && !describe_profile(ports, &person).await?.is_empty()
        {
            removal::remove_profile(ports, &permit, &account.user).await?;
        }
        removal::remove_stored(ports, &actor, person.removal.clone(), "erasure").await?;
    }
    let keys: Vec<_> = mentions.keys().copied().collect();
    for records in keys.chunks(ErasedNotes::MAX_RECORDS) {
        let event = AuditEvent::NotesErased(ErasedNotes(records.to_vec()));
        ports.commit(actor.clone(), Action::Record { event, subject: None }).await?;
    }
    ports.commit(actor, Action::Record { event: AuditEvent::PersonErased, subject: Some(subject) }).await?;
    let mut report = build_report(ports, &person, &PersonNotes::default()).await?;
    report.places.iter_mut().for_each(|place| place.items.clear());
    if is_unknown {
        report.warnings = vec![UNKNOWN_SUBJECT.to_owned()];
    }
    if uncertain_count > 0 {
        report.warnings.push(format!(
            "Notes with this name that may mean somebody else: {uncertain_count}. They stay for the history's retention period."
        ));
    }
    if !is_searched {
        report.warnings.push(
            "The history cannot be read, so other records that name the person keep their notes.".to_owned(),
        );
    }

    Ok(report)
}

async fn build_report(
    ports: &Ports,
    person: &Person,
    notes: &PersonNotes,
) -> Result<PersonalDataReport, AppError> {
    let profile = describe_profile(ports, person).await?;
    let state = ports.current_state().await?;
    let subject = person.removal.subject;
    let is_unchecked = person.account.is_none() && !person.removal.is_deleted;
    let mut places = Vec::new();
    for &place in Place::ALL {
        let cells = state.cells_at(place, &person.removal);
        let cell_count = cells.as_ref().map(Vec::len);
        let (count, items) = match place {
            Place::Profile if is_unchecked => (None, Vec::new()),
            Place::Profile => (Some(profile.len()), profile.clone()),
            Place::History => (Some(notes.own_count), notes.own.clone()),
            Place::Mentions => {
                (Some(notes.mentions.len()), notes.mentions.values().rev().take(MAX_ITEMS).cloned().collect())
            }
            Place::Methods => {
                let methods = credentials::list(ports, &state, subject).into_iter().map(|method| PlaceItem {
                    at: Some(method.added),
                    text: format!("{} {}", method.kind, method.name).trim_end().to_owned(),
                });
                (cell_count, methods.collect())
            }
            _ => {
                (cell_count, cells.iter().flatten().filter_map(describe_cell).map(PlaceItem::from).collect())
            }
        };
        if count != Some(0) {
            places.push(PlaceContent {
                place: serde_json::to_value(place)
                    .and_then(serde_json::from_value)
                    .map_err(AppError::internal)?,
                description: place.description().to_owned(),
                retention: place.retention().to_owned(),
                count,
                items,
                is_erasable: person.removal.reaches(place),
            });
        }
    }
    let unchecked = is_unchecked.then(|| {
        format!(
            "The search for the account did not finish, so it may still exist, and this list may be incomplete or differ from what an erasure removes. A full erasure searches again, and treats an account that it cannot find as deleted. For that, choose Erase on the Admin site, or run: passquorum user erase {}",
            subject.to_hex()
        )
    });
    let maybe_hidden = person.removal.is_deleted.then(|| {
        "Check that this account was really deleted: it also looks deleted if it was moved, or if a permission or filter hides it. In either case, an erasure removes its locks, its objections and the record that it once had a strong method.".to_owned()
    });
    Ok(PersonalDataReport {
        subject: subject.to_hex(),
        name: notes.name.clone(),
        is_deleted: person.removal.is_deleted,
        is_found: person.account.is_some(),
        places,
        warnings: Vec::from_iter(unchecked.or(maybe_hidden)),
    })
}

/// Words for a cell that its place does not already describe.
fn describe_cell(key: &CellKey) -> Option<String> {
    Some(match key {
        CellKey::KnownObject(_, group) => group.to_string(),
        CellKey::Revision(revision) => format!("Revision {revision}"),
        CellKey::BulkTask(id) => format!("Bulk task {id}"),
        CellKey::Objection(_) => "An objection".to_owned(),
        CellKey::ClaimedStaff(_) => "A role that an identity provider has claimed".to_owned(),
        CellKey::HadFactor(_) => "Had a strong method".to_owned(),
        CellKey::ApproverCooldown(_) => "A waiting period before approving requests".to_owned(),
        CellKey::Counter(_) | CellKey::Streak(_) => "A count of attempts".to_owned(),
        _ => return None,
    })
}

async fn describe_profile(ports: &Ports, person: &Person) -> Result<Vec<PlaceItem>, AppError> {
    let Some(account) = &person.account else { return Ok(Vec::new()) };
    let directory = ports.directories.open(account.user.connection).await?;
    let (StoredProfile::Profile(registered) | StoredProfile::Rewritten(registered)) =
        profile_store::read(ports, &*directory, &account.user).await?
    else {
        return Ok(Vec::new());
    };
    let questions = format!("Security questions: {}", registered.profile.entries.len());
    let address = registered
        .profile
        .private_address
        .as_ref()
        .map(|address| format!("Private email address: {address}"));
    Ok([questions].into_iter().chain(address).map(PlaceItem::from).collect())
}
