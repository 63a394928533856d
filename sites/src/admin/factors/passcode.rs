//! The page on which an administrator gives another member of staff a passcode, with which they register a factor.

use crate::admin::context::AdminContext;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render_with_status};
use askama::Template;
use axum::response::Response;
use http::StatusCode;
use passquorum_domain::directory::LoginName;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::time::Span;
use passquorum_sites_engine::audit::note;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::locale::text;
use passquorum_sites_engine::user_methods::{self, UserPasscode};

pub(crate) const PAGE_PATH: &str = "/admin/factors/passcode";
const PASSCODE_TTL: Span = Span::hours(24);

#[derive(Template)]
#[template(path = "admin/staff_passcode.html")]
struct PasscodePage {
    page: PageLayout,
    menu_path: &'static str,
    name: String,
    result: Option<Result<UserPasscode, String>>,
}

fn render_page(
    context: &AdminContext,
    name: &str,
    result: Option<Result<UserPasscode, String>>,
) -> Result<Response, PageError> {
    let status =
        if matches!(result, Some(Err(_))) { StatusCode::UNPROCESSABLE_ENTITY } else { StatusCode::OK };
    let title =
        if matches!(result, Some(Ok(_))) { "New temporary access code" } else { "Temporary access code" };
    let page = context.page_layout(title)?;
    let name = name.chars().take(LoginName::MAX_LEN).collect();
    render_with_status(status, &PasscodePage { page, menu_path: PAGE_PATH, name, result })
}

pub(crate) async fn show_form(context: AdminContext) -> Result<Response, PageError> {
    render_page(&context, "", None)
}

pub(crate) async fn assign_passcode(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let input = form.text("name").unwrap_or("").trim();
    let ticket = note::parse_ticket(form.text("ticket"))
        .map_err(|reason| AppError::bad_input(format!("Ticket number: {reason}.")))?;
    let assigned = match LoginName::parse(input) {
        Ok(name) => {
            user_methods::assign_passcode_as(
                &context.app.ports,
                &context.staff,
                &name,
                PASSCODE_TTL,
                ticket.as_deref(),
            )
            .await
        }
        Err(_) => Err(AppError::bad_input(text::NAME_INVALID)),
    };
    match assigned {
        Ok(passcode) => render_page(&context, "", Some(Ok(passcode))),
        Err(error) if [ErrorCode::BadInput, ErrorCode::NotFound].contains(&error.code) => {
            render_page(&context, input, Some(Err(error.user_message().to_string())))
        }
        Err(error) => Err(error.into()),
    }
}
