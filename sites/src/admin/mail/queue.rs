//! Lists the waiting emails: since when and why each waits, and when it is tried again. An administrator can retry an
//! email at once if it is set aside or its next attempt is far off. Recipients are not shown.

use super::PAGE_PATH;
use crate::admin::context::AdminContext;
use crate::admin::form::edit::PageNotice;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render};
use askama::Template;
use axum::extract::Query;
use axum::response::{IntoResponse, Redirect, Response};
use passquorum_domain::email::{EmailState, QueuedEmail};
use passquorum_domain::state::command::Action;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::EmailId;
use passquorum_domain::types::time::Timestamp;
use passquorum_sites_engine::error::AppError;
use serde::Deserialize;

pub(in crate::admin) const QUEUE_PATH: &str = "/admin/mail/queue";

/// The maximum number of emails on the page. `passquorum mail queue` lists all.
const MAX_ROWS: usize = 100;

#[derive(Template)]
#[template(path = "admin/mail_queue.html")]
struct EmailQueuePage {
    page: PageLayout,
    menu_path: &'static str,
    notice: PageNotice,
    waiting_count: usize,
    rows: Vec<QueuedEmailRow>,
}

struct QueuedEmailRow {
    id: EmailId,
    queued_at: Timestamp,
    attempts: u32,
    is_quarantined: bool,
    last_error: Option<String>,
    next_attempt: Option<Timestamp>,
}

impl QueuedEmailRow {
    fn from_email(email: &QueuedEmail, now: Timestamp) -> Option<Self> {
        let EmailState::Waiting { claim, .. } = &email.state else { return None };
        Some(Self {
            id: email.id,
            queued_at: email.queued_at,
            attempts: email.attempts,
            is_quarantined: email.is_quarantined(now),
            last_error: email.tries.last_error.map(|error| error.to_string()),
            next_attempt: claim.map(|claim| claim.until).filter(|until| *until > now),
        })
    }
}

/// The query parameter that reports a retry after a redirect.
#[derive(Deserialize)]
pub(in crate::admin) struct RetryQuery {
    retried: Option<String>,
}

/// Lists the emails that are set aside, then the others, each oldest first.
pub(in crate::admin) async fn show_queue(
    context: AdminContext,
    Query(query): Query<RetryQuery>,
) -> Result<Response, PageError> {
    let state = context.app.ports.current_state().await?;
    let now = context.app.ports.now();
    let notice = match query.retried {
        Some(_) => {
            PageNotice::Success("The realm sends the email now. The audit log shows the result.".to_owned())
        }
        None => PageNotice::None,
    };
    let mut rows: Vec<QueuedEmailRow> =
        state.outbox().filter_map(|email| QueuedEmailRow::from_email(email, now)).collect();
    let waiting_count = rows.len();
    rows.sort_by_key(|row| (!row.is_quarantined, row.queued_at, row.id));
    rows.truncate(MAX_ROWS);
    render(&EmailQueuePage {
        page: context.page_layout("Waiting emails")?,
        menu_path: PAGE_PATH,
        notice,
        waiting_count,
        rows,
    })
}

/// Releases a waiting email, so that the leader tries it at once.
pub(in crate::admin) async fn submit_retry(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let id = form.text("mail").and_then(|id| id.parse().ok());
    let id = id.ok_or_else(|| AppError::bad_input("Choose an email from the list."))?;
    let explain_error = |error: AppError| match error.code {
        ErrorCode::ConditionFailed => {
            error.with_message("This email is being sent, or is no longer waiting.")
        }
        _ => error,
    };
    context.app.ports.commit(context.staff.actor(), Action::ReleaseMail(id)).await.map_err(explain_error)?;
    Ok(Redirect::to(&format!("{QUEUE_PATH}?retried=yes")).into_response())
}
