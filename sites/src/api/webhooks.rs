//! Lists, adds, changes and removes webhooks. Their secrets come in clear; this node seals them before it proposes the change, and no
//! answer contains them.

use super::ApiState;
use super::auth::ApiCaller;
use super::clear_password::ClearPassword;
use super::config::{change_config, no_realm, tagged};
use super::problem::ApiError;
use super::request::{PathParam, RawBody, ReadConsistency, base_revision};
use axum::extract::State;
use axum::response::Response;
use axum::{Extension, Json};
use http::HeaderMap;
use passquorum_domain::authentication::secret::SecretError;
use passquorum_domain::config::{ConfigChange, ConfigProblem, GeneralSettings, RealmConfig};
use passquorum_domain::ports::Consistency;
use passquorum_domain::state::webhook::{WebhookFailure, WebhookStatus};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{Revision, WebhookId};
use passquorum_domain::types::sealed::{KeyPurpose, Sealed};
use passquorum_domain::types::time::Timestamp;
use passquorum_domain::webhook::{
    EventGroup, ReceiverUrl, RecordDetail, RecordFormat, SigningKey, Webhook, WebhookUrl,
};
use passquorum_sites_engine::configuration::editing::{ConfigEdit, PasswordOrigin};
use passquorum_sites_engine::configuration::service_secrets::{PlaintextSecret, SecretEdit, fill_credential};
use passquorum_sites_engine::ports::Ports;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// The delivery status of a webhook.
#[derive(Serialize)]
pub(super) struct WebhookStatusView {
    id: WebhookId,
    name: String,
    waiting: usize,
    delivered_at: Option<Timestamp>,
    failure: Option<WebhookFailure>,
}

impl From<WebhookStatus<'_>> for WebhookStatusView {
    fn from(WebhookStatus { webhook, progress, waiting }: WebhookStatus<'_>) -> Self {
        Self {
            id: webhook.id,
            name: webhook.name.clone(),
            waiting,
            delivered_at: progress.delivered_at,
            failure: progress.failure.clone(),
        }
    }
}

/// `GET /api/v1/webhooks`.
pub(super) async fn list(
    State(ports): State<ApiState>,
    ReadConsistency(consistency): ReadConsistency,
) -> Result<Response, ApiError> {
    let state = ports.consensus.read(consistency).await?;
    let revision = state.config().map(|config| config.revision).unwrap_or_default();
    Ok(tagged(revision, Json(state.webhooks().map(WebhookStatusView::from).collect::<Vec<_>>())))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NewWebhook {
    name: String,
    url: ReceiverUrl,
    /// In clear. If missing, the stored secret for this webhook at this host stays.
    #[serde(default)]
    secret: Option<ClearPassword>,
    events: BTreeSet<EventGroup>,
    #[serde(default)]
    authorities: String,
    #[serde(default)]
    format: RecordFormat,
    #[serde(default)]
    details: BTreeSet<RecordDetail>,
    /// In clear. If missing, the stored one stays. An empty one removes it.
    #[serde(default)]
    credential: Option<String>,
    #[serde(default)]
    token_url: Option<WebhookUrl>,
    #[serde(default)]
    token_client: String,
    #[serde(default)]
    token_scope: String,
    #[serde(default)]
    line_feed: bool,
}

/// `PUT /api/v1/webhooks/{id}`: adds the webhook, or replaces the one with this id.
pub(super) async fn put(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    PathParam(id): PathParam<WebhookId>,
    headers: HeaderMap,
    body: RawBody,
) -> Result<Response, ApiError> {
    let base = base_revision(&headers)?;
    let NewWebhook {
        name,
        url,
        secret,
        events,
        authorities,
        format,
        details,
        credential,
        token_url,
        token_client,
        token_scope,
        line_feed,
    } = body.secret_json()?;
    let entered = match credential.map(PlaintextSecret::parse) {
        None => None,
        Some(Err(SecretError::Empty)) => Some(SecretEdit::Remove),
        Some(clear) => Some(SecretEdit::Set(clear.map_err(|error| bad("credential", error))?)),
    };
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    let present = state.config().ok_or_else(no_realm)?;
    let mut webhooks = present.general.webhooks.clone();
    let url =
        Webhook::meant_url(&webhooks, id, &url).ok_or_else(|| bad("url", Webhook::NO_STORED_URL_MESSAGE))?;
    let secret = match secret {
        Some(_) if url.is_syslog() => {
            return Err(bad("secret", "syslog messages are not signed; leave it out"));
        }
        Some(clear) => seal(&ports, id, &url, &clear)?,
        None => Webhook::kept_secret(&webhooks, id, &url).cloned().ok_or_else(|| {
            bad("secret", "no secret is stored for this webhook at this host yet; send it unencrypted")
        })?,
    };
    let mut webhook = Webhook {
        secret,
        events,
        authorities,
        format,
        details,
        token_url,
        token_client,
        token_scope,
        line_feed,
        ..Webhook::new(id, name, url)
    };
    if let Some(why) = fill_credential(&ports, &mut webhook, &webhooks, entered)? {
        return Err(bad("credential", why));
    }
    match webhooks.iter_mut().find(|present| present.id == id) {
        Some(present) => *present = webhook,
        None => webhooks.push(webhook),
    }
    change(&ports, caller, base, present, webhooks).await
}

/// `DELETE /api/v1/webhooks/{id}`.
pub(super) async fn remove(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    PathParam(id): PathParam<WebhookId>,
    headers: HeaderMap,
) -> Result<Response, ApiError> {
    let base = base_revision(&headers)?;
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    let present = state.config().ok_or_else(no_realm)?;
    let mut webhooks = present.general.webhooks.clone();
    webhooks.retain(|webhook| webhook.id != id);
    if webhooks.len() == present.general.webhooks.len() {
        return Err(ApiError::new(ErrorCode::NotFound, "there is no such webhook"));
    }
    change(&ports, caller, base, present, webhooks).await
}

async fn change(
    ports: &Ports,
    caller: ApiCaller,
    base: Revision,
    present: &RealmConfig,
    webhooks: Vec<Webhook>,
) -> Result<Response, ApiError> {
    let change = ConfigChange::SetGeneral(GeneralSettings { webhooks, ..present.general.clone() });
    change_config(
        ports,
        caller.actor,
        ConfigEdit::new(base, change, PasswordOrigin::Submitted(BTreeSet::new())),
    )
    .await
}

fn seal(
    ports: &Ports,
    id: WebhookId,
    url: &ReceiverUrl,
    ClearPassword(clear): &ClearPassword,
) -> Result<Sealed, ApiError> {
    let key = SigningKey::parse(clear.expose()).map_err(|error| bad("secret", error))?;
    Ok(ports.vault.seal(KeyPurpose::Webhook, &Webhook::context(id, url), key.as_bytes())?)
}

fn bad(field: &str, message: impl ToString) -> ApiError {
    ApiError::invalid_config(vec![ConfigProblem { field: field.to_owned(), message: message.to_string() }])
}
