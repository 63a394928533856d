//! Serves the OpenAPI document. It is public, since it is the same on every node and reveals nothing about the realm.

use axum::response::IntoResponse;
use http::header::{CACHE_CONTROL, CONTENT_TYPE};

/// `GET /api/v1/openapi.yaml`.
pub(super) async fn get_document() -> impl IntoResponse {
    let headers = [(CONTENT_TYPE, "application/yaml"), (CACHE_CONTROL, "public, max-age=300")];
    (headers, include_str!("openapi.yaml"))
}
