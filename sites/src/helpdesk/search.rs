//! The ways to a user's page on the Helpdesk site: the search with its list of results, and the page's own address.

use super::operator::OperatorRequest;
use super::pages::{HOME_PATH, own_address, person_with};
use crate::extract::CsrfCheckedForm;
use crate::extract::computer::OfflineFields;
use crate::page_error::PageError;
use crate::view::{PageLayout, render_as};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use http::StatusCode;
use passquorum_domain::state::audit::Site;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::helpdesk::lookup::USER_NOT_FOUND;
use passquorum_sites_engine::helpdesk::outcome::TaskReport;
use passquorum_sites_engine::helpdesk::person_status::PersonStatus;
use passquorum_sites_engine::helpdesk::search::{self, SearchDepth, SearchResult};
use passquorum_sites_engine::helpdesk::{history, person_status, user_path};
use passquorum_sites_engine::locale::MessageKey;

#[derive(Template)]
#[template(path = "helpdesk/start.html")]
struct HelpdeskSearchPage {
    page: PageLayout,
    name: String,
    /// Why the page shows no user.
    nobody: Option<MessageKey>,
    /// The users, each with the address of their page if there is one.
    users: Vec<(SearchResult, Option<String>)>,
    /// Why a matching user may be missing.
    gap: Option<MessageKey>,
    /// The words that offer the full search.
    further: Option<MessageKey>,
}

impl HelpdeskSearchPage {
    fn new(context: &OperatorRequest, name: &str, nobody: Option<MessageKey>) -> Result<Self, AppError> {
        let page = PageLayout::new(&context.app, &context.visit, Site::Helpdesk, MessageKey("find-user"))?
            .reloaded_from(HOME_PATH.to_owned());
        Ok(Self { page, name: name.to_owned(), nobody, users: Vec::new(), gap: None, further: None })
    }
}

pub(super) async fn start(context: OperatorRequest) -> Result<Response, PageError> {
    render_as(StatusCode::OK, &HelpdeskSearchPage::new(&context, "", None)?)
}

/// A whole logon name or mail address leads to the user. Anything else gives a list, also of one user: the operator chooses.
pub(super) async fn find(
    context: OperatorRequest,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let depth = if form.text("depth") == Some("full") { SearchDepth::Full } else { SearchDepth::QuickFirst };
    let exact = match depth {
        SearchDepth::Full => None,
        SearchDepth::QuickFirst => match context.search(&form).await {
            // The list has the users of the domains that answer.
            Err(failure) if failure.code == ErrorCode::DirectoryUnreachable => None,
            searched => searched?.ok(),
        },
    };
    if let Some(user) = exact {
        let events = if form.text("events") == Some("all") {
            history::MAX_HISTORY_ROWS
        } else {
            person_status::DEFAULT_HISTORY_ROWS
        };
        return show(&context, user, events).await;
    }
    let typed = form.text("name").unwrap_or("");
    let Some(found) = search::list(&context, typed, depth).await? else {
        let page = HelpdeskSearchPage::new(&context, typed, Some(MessageKey("find-invalid")))?;
        return render_as(StatusCode::UNPROCESSABLE_ENTITY, &page);
    };
    let (status, nobody) = if found.users.is_empty() {
        (StatusCode::UNPROCESSABLE_ENTITY, Some(MessageKey("find-nobody")))
    } else {
        (StatusCode::OK, None)
    };
    let with_address = |listed: SearchResult| {
        let address = own_address(&context, &listed.record.user);
        (listed, address)
    };
    let page = HelpdeskSearchPage {
        users: found.users.into_iter().map(with_address).collect(),
        gap: found.gap.map(search::IncompleteReason::words),
        further: found.further,
        ..HelpdeskSearchPage::new(&context, typed, nobody)?
    };
    render_as(status, &page)
}

pub(super) async fn open(context: OperatorRequest, Path(user): Path<String>) -> Result<Response, PageError> {
    match user_path::open(&context, &user).await? {
        Some(user) => show(&context, user, person_status::DEFAULT_HISTORY_ROWS).await,
        None => {
            render_as(StatusCode::NOT_FOUND, &HelpdeskSearchPage::new(&context, "", Some(USER_NOT_FOUND))?)
        }
    }
}

async fn show(context: &OperatorRequest, user: PersonStatus, events: usize) -> Result<Response, PageError> {
    person_with(context, user, TaskReport::default(), OfflineFields::default(), events).await
}
