//! `POST /api/v1/first-password`: an HR system sends a new employee the link for their first password.

use super::auth::ApiCaller;
use super::methods::parse_ticket;
use super::problem::ApiError;
use super::request::{RawBody, request_id};
use axum::{Extension, Json};
use http::HeaderMap;
use passquorum_domain::directory::LoginName;
use passquorum_domain::types::language::Language;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::audit::note::with_ticket;
use passquorum_sites_engine::error::field_errors::FieldErrors;
use passquorum_sites_engine::first_password::sending::{self, LinkOptions, LinkSender, SentLink};
use passquorum_sites_engine::locale::Texts;
use passquorum_sites_engine::users::identity;
use serde::Deserialize;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct LinkRequest {
    name: String,
    to: String,
    #[serde(default)]
    valid_from: Option<String>,
    #[serde(default)]
    language: Option<Language>,
    ticket: Option<String>,
}

pub(super) async fn send_link(
    Extension(app): Extension<App>,
    Extension(caller): Extension<ApiCaller>,
    headers: HeaderMap,
    body: RawBody,
) -> Result<Json<SentLink>, ApiError> {
    let LinkRequest { name, to, valid_from, language, ticket } = body.json()?;
    let ticket = parse_ticket(ticket.as_deref())?;
    let name =
        LoginName::parse(name.trim()).map_err(|error| ApiError::bad_input("name", error.to_string()))?;
    let (user, settings) = sending::find_user(&app.ports, &name).await?;
    let config = app.ports.current_config().await?;
    let mut problems = FieldErrors::default();
    let Some(options) =
        LinkOptions::parse(&config, &settings, &to, valid_from.as_deref(), language, &mut problems)
    else {
        let first =
            problems.all().first().map(|(field, message)| (field.as_str(), Texts::english().format(message)));
        let (field, message) = first.unwrap_or_default();
        return Err(ApiError::bad_input(field, message));
    };
    let id = if identity::owns_id(&app.ports, &user)? {
        user.guid.to_string()
    } else {
        identity::subject(&app.ports, &user)?.to_string()
    };
    let request = request_id(&app.ports, &caller, "POST", &format!("first password of {id}"), &headers)?;
    let note = with_ticket(&name.to_string(), ticket.as_deref());
    let sender = LinkSender { actor: caller.actor, request, note, basis: None };
    Ok(Json(sending::send_link(&app, sender, &user, options).await?))
}
