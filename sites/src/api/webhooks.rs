//! Lists, adds, changes and removes webhooks. Their secrets come in clear; this node seals them before it proposes the change, and no
//! answer contains them.

use super::ApiState;
use super::auth::ApiCaller;
use super::clear_password::ClearPassword;
use super::config::{commit_edit, no_realm, with_etag};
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
pub(super) async fn list_webhooks(
    State(ports): State<ApiState>,
    ReadConsistency(consistency): ReadConsistency,
) -> Result<Response, ApiError> {
    let state = ports.consensus.read(consistency).await?;
    let revision = state.config().map(|config| config.revision).unwrap_or_default();
    Ok(with_etag(revision, Json(state.webhooks().map(WebhookStatusView::from).collect::<Vec<_>>())))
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
pub(super) async fn put_webhook(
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
    let credential_edit = match credential.map(PlaintextSecret::parse) {
        None => None,
        Some(Err(SecretError::Empty)) => Some(SecretEdit::Remove),
        Some(plaintext) => {
            Some(SecretEdit::Set(plaintext.map_err(|error| invalid_field("credential", error))?))
        }
    };
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    let current = state.config().ok_or_else(no_realm)?;
    let mut webhooks = current.general.webhooks.clone();
    let url = Webhook::resolve_redacted_url(&webhooks, id, &url)
        .ok_or_else(|| invalid_field("url", Webhook::NO_STORED_URL_MESSAGE))?;
    let secret = match secret {
        Some(_) if url.is_syslog() => {
            return Err(invalid_field("secret", "syslog messages are not signed; leave it out"));
        }
        Some(plaintext) => seal_secret(&ports, id, &url, &plaintext)?,
        None => Webhook::stored_secret(&webhooks, id, &url).cloned().ok_or_else(|| {
            invalid_field(
                "secret",
                "no secret is stored for this webhook at this host yet; send it unencrypted",
            )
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
    if let Some(message) = fill_credential(&ports, &mut webhook, &webhooks, credential_edit)? {
        return Err(invalid_field("credential", message));
    }
    match webhooks.iter_mut().find(|current| current.id == id) {
        Some(current) => *current = webhook,
        None => webhooks.push(webhook),
    }
    commit_webhooks(&ports, caller, base, current, webhooks).await
}

/// `DELETE /api/v1/webhooks/{id}`.
pub(super) async fn delete_webhook(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    PathParam(id): PathParam<WebhookId>,
    headers: HeaderMap,
) -> Result<Response, ApiError> {
    let base = base_revision(&headers)?;
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    let current = state.config().ok_or_else(no_realm)?;
    let mut webhooks = current.general.webhooks.clone();
    webhooks.retain(|webhook| webhook.id != id);
    if webhooks.len() == current.general.webhooks.len() {
        return Err(ApiError::new(ErrorCode::NotFound, "there is no such webhook"));
    }
    commit_webhooks(&ports, caller, base, current, webhooks).await
}

async fn commit_webhooks(
    ports: &Ports,
    caller: ApiCaller,
    base: Revision,
    current: &RealmConfig,
    webhooks: Vec<Webhook>,
) -> Result<Response, ApiError> {
    let change = ConfigChange::SetGeneral(GeneralSettings { webhooks, ..current.general.clone() });
    commit_edit(
        ports,
        caller.actor,
        ConfigEdit::new(base, change, PasswordOrigin::Submitted(BTreeSet::new())),
    )
    .await
}

fn seal_secret(
    ports: &Ports,
    id: WebhookId,
    url: &ReceiverUrl,
    ClearPassword(plaintext): &ClearPassword,
) -> Result<Sealed, ApiError> {
    let key = SigningKey::parse(plaintext.expose()).map_err(|error| invalid_field("secret", error))?;
    Ok(ports.vault.seal(KeyPurpose::Webhook, &Webhook::context(id, url), key.as_bytes())?)
}

fn invalid_field(field: &str, message: impl ToString) -> ApiError {
    ApiError::invalid_config(vec![ConfigProblem { field: field.to_owned(), message: message.to_string() }])
}
