//! Lists the waiting mails: since when and why each waits, and when it is tried again. An administrator can retry a
//! mail at once if it is set aside or its next attempt is far off. Recipients are not shown.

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
use passquorum_sites_engine::locale::text;
use serde::Deserialize;

pub(in crate::admin) const QUEUE_PATH: &str = "/admin/mail/queue";

/// The maximum number of mails on the page. `passquorum mail queue` lists all.
const MAX_ROWS: usize = 100;

#[derive(Template)]
#[template(path = "admin/mail_queue.html")]
struct EmailQueuePage {
    page: PageLayout,
    part: &'static str,
    notice: PageNotice,
    waiting: usize,
    rows: Vec<QueuedEmailRow>,
}

struct QueuedEmailRow {
    id: EmailId,
    queued_at: Timestamp,
    attempts: u32,
    is_set_aside: bool,
    trouble: Option<String>,
    next_attempt: Option<Timestamp>,
}

impl QueuedEmailRow {
    fn of(mail: &QueuedEmail, now: Timestamp) -> Option<Self> {
        let EmailState::Waiting { claim, .. } = &mail.state else { return None };
        Some(Self {
            id: mail.id,
            queued_at: mail.queued_at,
            attempts: mail.attempts,
            is_set_aside: mail.is_set_aside(now),
            trouble: mail.tries.trouble.map(|trouble| trouble.to_string()),
            next_attempt: claim.map(|claim| claim.until).filter(|until| *until > now),
        })
    }
}

impl EmailQueuePage {
    fn at(&self, at: &Timestamp) -> String {
        text::utc(*at)
    }
}

/// The query parameter that reports a retry after a redirect.
#[derive(Deserialize)]
pub(in crate::admin) struct RetryQuery {
    retried: Option<String>,
}

/// Lists the mails that are set aside, then the others, each oldest first.
pub(in crate::admin) async fn show(
    context: AdminContext,
    Query(query): Query<RetryQuery>,
) -> Result<Response, PageError> {
    let state = context.app.ports.current().await?;
    let now = context.app.ports.now();
    let notice = match query.retried {
        Some(_) => {
            PageNotice::Success("The service sends the email now. The audit shows the result.".to_owned())
        }
        None => PageNotice::None,
    };
    let mut rows: Vec<QueuedEmailRow> =
        state.outbox().filter_map(|mail| QueuedEmailRow::of(mail, now)).collect();
    let waiting = rows.len();
    rows.sort_by_key(|row| (!row.is_set_aside, row.queued_at, row.id));
    rows.truncate(MAX_ROWS);
    render(&EmailQueuePage { page: context.page("Waiting emails")?, part: PAGE_PATH, notice, waiting, rows })
}

/// Releases a waiting mail, so that the leader tries it at once.
pub(in crate::admin) async fn retry(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let id = form.text("mail").and_then(|id| id.parse().ok());
    let id = id.ok_or_else(|| AppError::bad_input("Choose an email from the list."))?;
    let refused = |failure: AppError| match failure.code {
        ErrorCode::ConditionFailed => failure.saying("This email is being sent, or is no longer waiting."),
        _ => failure,
    };
    context.app.ports.commit(context.staff.actor(), Action::ReleaseMail(id)).await.map_err(refused)?;
    Ok(Redirect::to(&format!("{QUEUE_PATH}?retried=yes")).into_response())
}
