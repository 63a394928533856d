//! Shows what legacy clients find in the directory: whether the container is up to date, what takes up its space, and
//! every service connection point, including foreign ones. Administrators can remove points here.

use crate::admin::context::AdminContext;
use crate::admin::form::edit::PageNotice;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render_with_status};
use askama::Template;
use axum::extract::Query;
use axum::response::{IntoResponse, Redirect, Response};
use http::StatusCode;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::projections::points::{ListedPoint, PointStatus};
use passquorum_domain::types::time::Span;
use passquorum_sites_engine::configuration::legacy::{self, DomainReadFailure, LegacyError, MirrorReport};
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::locale::text;
use serde::Deserialize;

const PAGE_PATH: &str = "/admin/directory";

#[derive(Template)]
#[template(path = "admin/directory.html")]
struct DirectoryPage {
    page: PageLayout,
    menu_path: &'static str,
    notice: PageNotice,
    mirror: MirrorReport,
    rows: Vec<ConnectionPointRow>,
    read_failures: Vec<DomainReadFailure>,
}

struct ConnectionPointRow {
    domain: String,
    dn: DistinguishedName,
    urls: String,
    age: String,
    status: &'static str,
    removable: bool,
}

impl From<ListedPoint> for ConnectionPointRow {
    fn from(point: ListedPoint) -> Self {
        Self {
            age: point.age.map_or_else(
                || "not known".to_owned(),
                |seconds| text::describe_span(Span::seconds(seconds)).to_string(),
            ),
            urls: point.urls.join(" "),
            status: point.verdict.description(),
            removable: !matches!(point.verdict, PointStatus::Kept | PointStatus::Stale),
            domain: point.domain,
            dn: point.dn,
        }
    }
}

/// The query parameter that names the completed action after a redirect.
#[derive(Deserialize)]
pub(crate) struct CompletedQuery {
    done: Option<String>,
}

pub(crate) async fn show_directory(
    context: AdminContext,
    Query(query): Query<CompletedQuery>,
) -> Result<Response, PageError> {
    let notice = match query.done.as_deref() {
        Some("removed") => PageNotice::Success("The service connection point was removed.".to_owned()),
        Some("rebuilt") => PageNotice::Success(
            "The container was removed. The leader creates it again within seconds.".to_owned(),
        ),
        _ => PageNotice::None,
    };
    render_page(&context, StatusCode::OK, notice).await
}

async fn render_page(
    context: &AdminContext,
    status: StatusCode,
    notice: PageNotice,
) -> Result<Response, PageError> {
    let ports = &context.app.ports;
    let state = ports.current_state().await?;
    let mirror = legacy::check_mirror(ports, &state).await;
    let listing = legacy::list_points(ports, &state).await;
    let rows = listing.points.into_iter().map(ConnectionPointRow::from).collect();
    let page = context.page_layout("Clients")?;
    render_with_status(
        status,
        &DirectoryPage { page, menu_path: PAGE_PATH, notice, mirror, rows, read_failures: listing.unread },
    )
}

fn redirect_done(action: &str) -> Response {
    Redirect::to(&format!("{PAGE_PATH}?done={action}")).into_response()
}

async fn render_error(context: &AdminContext, error: &LegacyError) -> Result<Response, PageError> {
    let message = format!("Nothing was removed: {error}. {}", error.code().remedy());
    render_page(context, StatusCode::CONFLICT, PageNotice::Error(message)).await
}

/// Removes one service connection point.
pub(crate) async fn remove_point(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let ports = &context.app.ports;
    if form.text("sure") != Some("yes") {
        let message = "Nothing was removed: select the checkbox first.".to_owned();
        return render_page(&context, StatusCode::UNPROCESSABLE_ENTITY, PageNotice::Error(message)).await;
    }
    let dn = DistinguishedName::parse(form.text("dn").unwrap_or_default());
    let dn = dn.map_err(|_| AppError::bad_input("The form does not name a service connection point."))?;
    match legacy::remove_point(ports, context.staff.actor(), Some(&context.staff.display_name), &dn).await? {
        Ok(()) => Ok(redirect_done("removed")),
        Err(error) => render_error(&context, &error).await,
    }
}

/// Removes the container, so that the leader creates it again.
pub(crate) async fn rebuild_container(
    context: AdminContext,
    _: CsrfCheckedForm,
) -> Result<Response, PageError> {
    let ports = &context.app.ports;
    match legacy::rebuild_mirror(ports, context.staff.actor(), Some(&context.staff.display_name)).await? {
        Ok(()) => Ok(redirect_done("rebuilt")),
        Err(error) => render_error(&context, &error).await,
    }
}
