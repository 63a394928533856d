//! Ends a run when its visitor leaves it, for every copy of its cookie. A visitor leaves a run by opening any page that is not one of
//! its steps: *Cancel* and *Go to the start page* lead to such pages, and so do the logon screen and a new task.
//!
//! Another site cannot end a visitor's run: the browser does not send the run's cookie with requests from other sites.

use super::SiteContext;
use crate::extract::RequestContext;
use crate::extract::cookies;
use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::{IntoResponse as _, Response};
use http::{HeaderMap, StatusCode, header};
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_sites_engine::visitor::session::SealedRun;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::timeout;

/// After this time the page is shown even if the run has not ended yet, because the realm is slow or unreachable. The attempt to end
/// it goes on.
const END_TIMEOUT: Duration = Duration::from_secs(5);

pub(super) async fn leave(
    State(front): State<SiteContext>,
    visit: RequestContext,
    request: Request,
    next: Next,
) -> Response {
    let Some(run) = cookies::run(&visit.cookies) else { return next.run(request).await };
    if is_prefetch(request.headers()) {
        // The browser repeats the request when the visitor really opens the page.
        return StatusCode::SERVICE_UNAVAILABLE.into_response();
    }
    front.end(&visit, run).await;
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
    async fn end(&self, visit: &RequestContext, run: SealedRun) {
        // Before feature level 7 the realm cannot remember it, and a voter of the previous release does not know this request.
        if self.app.ports.consensus.local().level() < FeatureLevel::SEVENTH {
            return;
        }
        let port = Arc::clone(&self.port);
        let visitor = visit.visitor();
        let ending = tokio::spawn(async move {
            if let Err(failure) = port.end_run(&visitor, run).await {
                let request = visitor.request();
                tracing::warn!(%request, %failure, "could not end the task that a visitor left; a copy of its cookie stays valid for some minutes");
            }
        });
        if timeout(END_TIMEOUT, ending).await.is_err() {
            tracing::warn!(request = %visit.request, "the task that a visitor left has not ended yet");
        }
    }
}
