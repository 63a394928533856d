//! The ways to a user's page on the Helpdesk site: the search with its list of results, and the page's own address.

use super::operator::OperatorRequest;
use super::user_page::{self, HOME_PATH, Submission, user_url};
use crate::extract::CsrfCheckedForm;

use crate::page_error::PageError;
use crate::view::user_search::UserSearch;
use crate::view::{PageLayout, render_with_status};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use http::StatusCode;
use passquorum_domain::policy::safeguards::ApproverKind;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::helpdesk::lookup::USER_NOT_FOUND;
use passquorum_sites_engine::helpdesk::outcome::TaskReport;

use passquorum_sites_engine::helpdesk::search::{self, SearchDepth, SearchScope};
use passquorum_sites_engine::helpdesk::user_path;
use passquorum_sites_engine::locale::{Message, MessageKey};

#[derive(Template)]
#[template(path = "helpdesk/start.html")]
struct HelpdeskSearchPage {
    page: PageLayout,
    /// Whether operators approve requests under any policy.
    has_approvals: bool,
    search: UserSearch,
}

impl HelpdeskSearchPage {
    async fn new(
        context: &OperatorRequest,
        name: &str,
        empty_reason: Option<MessageKey>,
    ) -> Result<Self, AppError> {
        let page = context.page_layout(MessageKey("find-user")).await?.with_reload_url(HOME_PATH.to_owned());
        Ok(Self {
            page,
            has_approvals: context.app.ports.local_config().is_some_and(|config| {
                config
                    .policies
                    .iter()
                    .any(|policy| policy.safeguards.approvers.contains(&ApproverKind::Staff))
            }),
            search: UserSearch::new("/helpdesk/find", name, empty_reason.map(Message::from)),
        })
    }
}

pub(super) async fn show_search(context: OperatorRequest) -> Result<Response, PageError> {
    render_with_status(StatusCode::OK, &HelpdeskSearchPage::new(&context, "", None).await?)
}

/// A whole logon name or email address leads to the user. Anything else gives a list, also of one user: the operator chooses.
pub(super) async fn submit_search(
    context: OperatorRequest,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let depth = SearchDepth::from_form(&form);
    let exact = match depth {
        SearchDepth::Full => None,
        SearchDepth::QuickFirst => match context.search(&form).await {
            // The list has the users of the domains that answer.
            Err(error) if error.code == ErrorCode::DirectoryUnreachable => None,
            result => result?.ok(),
        },
    };
    if let Some(user) = exact {
        let submission = Submission::with_events(form.text("events") == Some("all"));
        return user_page::render(&context, user, TaskReport::default(), submission).await;
    }
    let input = form.text("name").unwrap_or("");
    let Some(results) =
        search::list_users(&context.app, &context.staff, SearchScope::Helpdesk, input, depth).await?
    else {
        let page = HelpdeskSearchPage::new(&context, input, Some(MessageKey("find-invalid"))).await?;
        return render_with_status(StatusCode::UNPROCESSABLE_ENTITY, &page);
    };
    let (status, empty_reason) = if results.users.is_empty() {
        (StatusCode::UNPROCESSABLE_ENTITY, Some(MessageKey("find-nobody")))
    } else {
        (StatusCode::OK, None)
    };
    let mut page = HelpdeskSearchPage::new(&context, input, empty_reason).await?;
    page.search.set_results(results, |user| Some(user_url(user)));
    render_with_status(status, &page)
}

pub(super) async fn show_user(
    context: OperatorRequest,
    Path(user): Path<String>,
) -> Result<Response, PageError> {
    match user_path::resolve(&context, &user).await? {
        Some(user) => user_page::render(&context, user, TaskReport::default(), Submission::default()).await,
        None => render_with_status(
            StatusCode::NOT_FOUND,
            &HelpdeskSearchPage::new(&context, "", Some(USER_NOT_FOUND)).await?,
        ),
    }
}
