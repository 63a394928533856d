//! The page that shows and erases what the realm holds about a person.

use crate::admin::context::AdminContext;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render_with_status};
use askama::Template;
use axum::response::Response;
use http::StatusCode;
use passquorum_domain::directory::LoginName;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::personal_data::{self, ErasureScope, PersonalDataReport, PlaceContent};

pub(crate) const PAGE_PATH: &str = "/admin/personal-data";

#[derive(Template)]
#[template(path = "admin/personal_data.html")]
struct PersonalDataPage {
    page: PageLayout,
    menu_path: &'static str,
    name: String,
    is_erasure: bool,
    result: Option<Result<PersonalDataReport, String>>,
}

struct PlaceTable<'a> {
    is_kept: bool,
    places: Vec<&'a PlaceContent>,
}

impl PersonalDataPage {
    fn new(context: &AdminContext) -> Result<Self, PageError> {
        let page = context.page_layout("Erase a leaver")?;
        Ok(Self { page, menu_path: PAGE_PATH, name: String::new(), is_erasure: false, result: None })
    }

    /// The places that will be erased, and those that stay. After an erasure, all that is listed has stayed.
    fn tables(&self) -> Vec<PlaceTable<'_>> {
        let Some(Ok(report)) = &self.result else { return Vec::new() };
        let (erased, kept): (Vec<_>, Vec<_>) =
            report.places.iter().partition(|place| place.is_erasable && !self.is_erasure);
        vec![PlaceTable { is_kept: false, places: erased }, PlaceTable { is_kept: true, places: kept }]
    }
}

pub(crate) async fn show_form(context: AdminContext) -> Result<Response, PageError> {
    render_with_status(StatusCode::OK, &PersonalDataPage::new(&context)?)
}

pub(crate) async fn submit_form(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let ports = &context.app.ports;
    let name = form.text("name").unwrap_or("");
    let is_erasure = form.text("erase") == Some("on");
    let result = if is_erasure {
        personal_data::erase(ports, context.staff.actor(), name, ErasureScope::Everything).await
    } else {
        personal_data::show(ports, context.staff.actor(), name).await
    };
    let (status, result) = match result {
        Ok(report) => (StatusCode::OK, Ok(report)),
        Err(error) if [ErrorCode::BadInput, ErrorCode::NotFound].contains(&error.code) => {
            (StatusCode::UNPROCESSABLE_ENTITY, Err(error.user_message().to_string()))
        }
        Err(error) => return Err(error.into()),
    };
    let name = name.chars().take(LoginName::MAX_LEN).collect();
    render_with_status(
        status,
        &PersonalDataPage { name, is_erasure, result: Some(result), ..PersonalDataPage::new(&context)? },
    )
}
