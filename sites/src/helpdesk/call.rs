//! The page with the number for a caller. It reloads without a script, and leads to the user's page when the caller is verified.

use super::operator::OperatorRequest;
use super::user_page::user_url;
use crate::page_error::PageError;
use crate::view::{self, PageLayout};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use http::{HeaderValue, header};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::helpdesk::lookup::USER_NOT_FOUND;
use passquorum_sites_engine::helpdesk::person_status::PersonStatus;
use passquorum_sites_engine::helpdesk::user_path;
use passquorum_sites_engine::locale::MessageKey;

const REFRESH_SECONDS: &str = "5";

#[derive(Template)]
#[template(path = "helpdesk/call.html")]
struct CallNumberPage<'a> {
    page: PageLayout,
    user: &'a PersonStatus,
    lead: String,
    back_url: String,
}

pub(super) async fn show_number(
    context: OperatorRequest,
    Path(path): Path<String>,
) -> Result<Response, PageError> {
    let user = user_path::resolve(&context, &path).await?;
    let user = user.ok_or_else(|| AppError::new(ErrorCode::NotFound).with_message(USER_NOT_FOUND))?;
    let back_url = user_url(&user.record.user);
    let is_waiting = user.call_number().is_some();
    if !is_waiting && user.caller.allows_tasks() {
        return Ok(view::see_other(&back_url, None));
    }
    let page = context.page_layout(MessageKey("verify-title")).await?;
    let lead = page.t_with("call-read", "task", page.t("call-title"));
    let mut response = view::render(&CallNumberPage { page, user: &user, lead, back_url })?;
    if is_waiting {
        response.headers_mut().insert(header::REFRESH, HeaderValue::from_static(REFRESH_SECONDS));
    }
    Ok(response)
}
