//! The page that imports recorded contacts. It first shows what a file would change.

use super::context::AdminContext;
use super::form::upload::MultipartForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render_with_status};
use askama::Template;
use axum::response::Response;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use http::StatusCode;
use passquorum_sites_engine::contact_import::file::ContactFile;
use passquorum_sites_engine::contact_import::{self, ImportReport};
use passquorum_sites_engine::error::AppError;

pub(super) const PAGE_PATH: &str = "/admin/contacts";
/// A first import changes every user, and a page of that size helps nobody.
const MAX_LISTED_CHANGES: usize = 500;

#[derive(Template)]
#[template(path = "admin/contacts.html")]
struct ContactsPage {
    page: PageLayout,
    menu_path: &'static str,
    error: Option<String>,
    notes: Vec<String>,
    report: Option<ImportReport>,
    /// The file in base64, until the administrator has confirmed it.
    unconfirmed: Option<String>,
}

impl ContactsPage {
    fn new(context: &AdminContext) -> Result<Self, PageError> {
        let page = context.page_layout("Import contacts")?;
        Ok(Self {
            page,
            menu_path: PAGE_PATH,
            error: None,
            notes: Vec::new(),
            report: None,
            unconfirmed: None,
        })
    }
}

pub(super) async fn show_form(context: AdminContext) -> Result<Response, PageError> {
    render_with_status(StatusCode::OK, &ContactsPage::new(&context)?)
}

pub(super) async fn submit_form(
    context: AdminContext,
    MultipartForm(form): MultipartForm,
) -> Result<Response, PageError> {
    let page = ContactsPage::new(&context)?;
    let upload = form.text("file").unwrap_or_default();
    let content = STANDARD.decode(upload).unwrap_or_default();
    let parsed = match content.is_empty() {
        true => Err("choose a file that is not empty".to_owned()),
        false => tokio::task::spawn_blocking(move || ContactFile::parse(&content, None))
            .await
            .map_err(AppError::internal)?,
    };
    let ContactFile { rows, problems, notes } = match parsed {
        Ok(file) => file,
        Err(error) => {
            return render_with_status(
                StatusCode::UNPROCESSABLE_ENTITY,
                &ContactsPage { error: Some(error), ..page },
            );
        }
    };
    let is_dry_run = form.text("confirmed") != Some("on");
    let report = contact_import::import(&context.app.ports, &context.staff.actor(), &rows, is_dry_run)
        .await?
        .with_problems(problems);
    let unconfirmed = is_dry_run.then(|| upload.to_owned());
    render_with_status(StatusCode::OK, &ContactsPage { notes, report: Some(report), unconfirmed, ..page })
}
