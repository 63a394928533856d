//! `POST /api/v1/contacts/import`: an HR system records the private address or number that it has for each user.

use super::auth::ApiCaller;
use super::problem::ApiError;
use super::request::RawBody;
use axum::{Extension, Json};
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::contact_import::{self, ContactRow, ImportReport};
use serde::Deserialize;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ImportRequest {
    rows: Vec<ContactRow>,
    #[serde(default)]
    dry_run: bool,
}

pub(super) async fn import_contacts(
    Extension(app): Extension<App>,
    Extension(caller): Extension<ApiCaller>,
    body: RawBody,
) -> Result<Json<ImportReport>, ApiError> {
    let ImportRequest { rows, dry_run } = body.json()?;
    Ok(Json(contact_import::import(&app.ports, &caller.actor, &rows, dry_run).await?))
}
