//! The search for the visitor's own account by name. It reveals users' names to strangers, so it is off until an administrator turns
//! it on. Each search needs a check first and counts as a started task, and only users whom a policy serves are shown.

use super::admission::check_start_limit;
use super::tasks::PERSON_FIELD;
use crate::activity::CaptchaCheck;
use crate::app::App;
use crate::audit::note::AuditNote;
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::text;
use crate::self_service::{FoundPerson, SearchOutcome};
use crate::users;
use crate::visitor::session::{BrowserId, SealedCookie};
use crate::visitor::{FormData, Visitor};
use passquorum_domain::config::{PersonSearch, RealmConfig, VisibleAttribute};
use passquorum_domain::directory::{PersonQuery, UserRef};
use passquorum_domain::policy::workflow::Captcha;
use passquorum_domain::ports::DirectoryErrorKind;
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::sealed::KeyPurpose;

/// The most users of one domain that a search reads. With more matches it only reports that there are too many, so that it reveals
/// nothing about users whom no policy serves.
const MAX_CANDIDATES: u32 = 50;

/// Answers a search. Until the visitor passes the check, the answer is the check.
pub(super) async fn search(app: &App, visitor: &Visitor, form: &FormData) -> Result<SearchOutcome, AppError> {
    let ports = &app.ports;
    let origin = visitor.origin();
    let state = ports.current_state().await?;
    let config = state.config().ok_or(Rejection::NoRealm)?;
    let settings = config.general.logon.search.as_ref().ok_or_else(|| AppError::new(ErrorCode::NotFound))?;
    let input = form.text("name").unwrap_or("").trim();
    let query = PersonQuery::parse(input).map_err(|_| AppError::bad_input(text::SEARCH_INVALID))?;
    // The check is valid for this browser and these words only. Passing it twice shows the same result again.
    let derive = |purpose: &str| {
        let label = format!("passquorum search {purpose} {input}");
        let data = [visitor.browser().as_bytes(), label.as_bytes()].concat();
        Ok(ports.vault.keyed_hash(KeyPurpose::Session, &data)?.0)
    };
    let check = CaptchaCheck { ports, origin, settings: Captcha::default(), derive_bytes: Box::new(derive) };
    if form.text("challenge").is_none() {
        return Ok(SearchOutcome::Check { view: check.view(None)?, problems: FieldErrors::default() });
    }
    let problems = check.verify(form).await?;
    if !problems.is_empty() {
        return Ok(SearchOutcome::Check { view: check.view(Some(form))?, problems });
    }
    check_start_limit(app, &state, config, origin)?;
    let note = AuditNote::visit(input, origin);
    ports.record_audit(Actor::Anonymous, AuditEvent::PeopleSearched, None, &note).await?;
    find_people(app, config, settings, &query, visitor.browser()).await
}

/// Finds the matching users whom a policy serves.
async fn find_people(
    app: &App,
    config: &RealmConfig,
    settings: &PersonSearch,
    query: &PersonQuery,
    browser: BrowserId,
) -> Result<SearchOutcome, AppError> {
    let ports = &app.ports;
    let attributes: Vec<_> = settings.attributes.iter().copied().map(VisibleAttribute::ldap_name).collect();
    let expires = ports.now().plus(config.general.session);
    let mut seen = Vec::new();
    let mut people = Vec::new();
    for connection in config.connections.iter().filter(|connection| config.may_serve_users_of(connection)) {
        let directory = ports.directories.open(connection.id).await?;
        let candidates = directory.search_users(query, &attributes, MAX_CANDIDATES).await?;
        if candidates.len() >= MAX_CANDIDATES as usize {
            return Ok(SearchOutcome::TooMany);
        }
        for candidate in candidates {
            let user = &candidate.record.user;
            let id = config.user_id(user);
            if seen.contains(&id) {
                continue;
            }
            seen.push(id);
            let matches = match users::find_by_ref(ports, config, user).await {
                Err(error) if error.reason == DirectoryErrorKind::Ambiguous => None,
                other => other?,
            };
            let Some(matches) = matches else { continue };
            if users::find_serving_policy(config, &matches).await?.is_none() {
                continue;
            }
            let name: String = candidate.record.display_name.chars().take(64).collect();
            let selection: (&UserRef, &str) = (user, &name);
            let person = SealedCookie::SearchResult.seal(ports, browser, expires, &selection)?;
            people.push(FoundPerson { name, about: candidate.attribute_values, person });
        }
    }
    if people.len() > settings.max_results as usize {
        Ok(SearchOutcome::TooMany)
    } else {
        Ok(SearchOutcome::People(people))
    }
}

/// The user whom the visitor chose from the results, and the user's name.
pub(super) fn selected_user(
    app: &App,
    browser: BrowserId,
    form: &FormData,
) -> Result<Option<(UserRef, String)>, AppError> {
    let Some(sealed) = form.text(PERSON_FIELD) else { return Ok(None) };
    let person = SealedCookie::SearchResult.open(&app.ports, browser, sealed);
    person.map(Some).ok_or_else(|| AppError::new(ErrorCode::SessionExpired))
}
