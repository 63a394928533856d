//! Refuses requests while the realm is below the floor, so that no handler has to ask for the feature level.

use crate::api::ApiError;
use crate::headers;
use crate::page_error::PageError;
use crate::{static_files, view};
use axum::Router;
use axum::extract::Request;
use axum::response::{IntoResponse as _, Response};
use http::{Method, StatusCode};
use passquorum_domain::ports::Consensus;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::app::source_limits::SourceLimits;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::locale::MessageKey;
use passquorum_sites_engine::ports::{Ports, SiteSettings};
use std::ops::ControlFlow;
use std::sync::Arc;
use tower::ServiceExt as _;

const STATUS: StatusCode = StatusCode::SERVICE_UNAVAILABLE;

/// Lets only those requests pass that an operator needs to bring the realm to the floor.
#[derive(Clone)]
pub struct FloorGate {
    consensus: Arc<dyn Consensus>,
    /// The error page, and the files that it loads.
    pages: Router,
}

impl FloorGate {
    #[must_use]
    pub fn new(ports: Ports, settings: SiteSettings) -> Self {
        let consensus = Arc::clone(&ports.consensus);
        let refuse = || async {
            let error =
                AppError::new(ErrorCode::UpgradeUnfinished).with_message(MessageKey("happened-no-voter"));
            PageError(error.with_status(STATUS.as_u16()))
        };
        let pages = static_files::static_routes().merge(view::branding::routes()).fallback(refuse);
        let app = App::new(ports, SourceLimits::new(Arc::new(settings)));
        Self { consensus, pages: headers::with_middleware(pages, app) }
    }

    /// The refusal, or else the request.
    pub async fn check(&self, request: Request) -> ControlFlow<Response, Request> {
        let path = request.uri().path();
        if !self.consensus.local_state().is_below_floor() || is_open(request.method(), path) {
            ControlFlow::Continue(request)
        } else if path.starts_with("/api/") {
            let detail = "the realm is below the lowest feature level at which this release serves";
            ControlFlow::Break(
                ApiError { status: STATUS, ..ApiError::new(ErrorCode::UpgradeUnfinished, detail) }
                    .into_response(),
            )
        } else {
            ControlFlow::Break(Box::pin(self.pages.clone().oneshot(request)).await.into_response())
        }
    }
}

fn is_open(method: &Method, path: &str) -> bool {
    let segments: Vec<_> = path.split('/').skip(1).collect();
    matches!(
        (method, segments.as_slice()),
        (_, ["live" | "ready" | "status" | "metrics"])
            | (&Method::GET, ["api", "v1", "status" | "nodes" | "upgrade"])
            | (&Method::POST, ["api", "v1", "backups"] | ["api", "v1", "upgrade", "finalise"])
            | (&Method::DELETE, ["api", "v1", "nodes", _])
    )
}
