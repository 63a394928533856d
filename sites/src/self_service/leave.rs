//! Ends a run when its visitor leaves it, for every copy of its cookie. A visitor leaves a run by *Cancel* or by starting
//! another task. At a logon screen any other page ends it too: there are no tabs, and the next person may have opened the window.
//!
//! Another site cannot end a visitor's run: the browser does not send the run's cookie with requests from other sites.

use super::SiteContext;
use crate::extract::RequestContext;
use crate::extract::cookies;
use crate::view::CANCEL_PARAM;
use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::{IntoResponse as _, Response};
use http::{HeaderMap, StatusCode, header};
use passquorum_sites_engine::visitor::session::SealedRun;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::timeout;

/// After this time the page is shown even if the run has not ended yet, because the realm is slow or unreachable. The attempt to end
/// it goes on.
const END_TIMEOUT: Duration = Duration::from_secs(5);

pub(super) async fn end_run_middleware(
    State(context): State<SiteContext>,
    request_context: RequestContext,
    request: Request,
    next: Next,
) -> Response {
    let Some(run) = cookies::sealed_run(&request_context.cookies) else { return next.run(request).await };
    let is_cancelled =
        request.uri().query().unwrap_or_default().split('&').any(|param| param == CANCEL_PARAM)
            && !request_context.tab.is_replaced(&request_context.cookies);
    if !is_cancelled && request.method().is_safe() && !context.entry_point.is_logon_screen() {
        return next.run(request).await;
    }
    if is_prefetch(request.headers()) {
        // The browser repeats the request when the visitor really opens the page.
        return StatusCode::SERVICE_UNAVAILABLE.into_response();
    }
    context.end_run(&request_context, run).await;
    let mut response = next.run(request).await;
    // If a new run has started, the response already sets its cookie.
    response.headers_mut().entry(header::SET_COOKIE).or_insert_with(cookies::end_run);
    response
}

/// Whether the browser only prefetches a page that the visitor has not opened.
fn is_prefetch(headers: &HeaderMap) -> bool {
    let purposes = ["sec-purpose", "purpose"].into_iter().flat_map(|name| headers.get_all(name));
    purposes.filter_map(|purpose| purpose.to_str().ok()).any(|purpose| purpose.contains("prefetch"))
}

impl SiteContext {
    async fn end_run(&self, request_context: &RequestContext, run: SealedRun) {
        let port = Arc::clone(&self.port);
        let visitor = request_context.visitor();
        let task = passquorum_spawn::spawn(async move {
            if let Err(error) = port.end_run(&visitor, run).await {
                let request = visitor.request_id();
                tracing::warn!(%request, failure = %error, "could not end the task that a visitor left; a copy of its cookie stays valid for some minutes");
            }
        });
        if timeout(END_TIMEOUT, task).await.is_err() {
            tracing::warn!(request = %request_context.request_id, "the task that a visitor left has not ended yet");
        }
    }
}
