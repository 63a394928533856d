//! The email settings, a test email, and the outbox. Passwords come in clear, and this node seals them before it proposes the change. No
//! answer contains a password, a recipient or the text of an email. A caller can have a waiting email tried at once.

use super::ApiState;
use super::auth::ApiCaller;
use super::clear_password::ClearPassword;
use super::config::{SaveMode, no_realm, submit_edit};
use super::problem::ApiError;
use super::request::{PathParam, RawBody, ReadConsistency, base_revision, commit};
use super::types::{EmailStatusView, OutboxEntryView, OutboxResponse};
use axum::extract::State;
use axum::response::Response;
use axum::{Extension, Json};
use http::{HeaderMap, StatusCode};
use passquorum_domain::config::{ConfigChange, ConfigProblem, GeneralSettings};
use passquorum_domain::email::{
    EmailAddress, EmailSettings, EmailState, OauthClient, SmtpLogin, SmtpSecurity, SmtpServer,
};
use passquorum_domain::ports::Consistency;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::EmailId;
use passquorum_domain::types::language::Language;
use passquorum_domain::types::pasted_list;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_sites_engine::configuration::editing::{ConfigEdit, PasswordOrigin};
use passquorum_sites_engine::notify;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// The settings as a caller sends them. Email texts that administrators wrote stay as they are.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NewEmailSettings {
    servers: Vec<NewEmailServer>,
    sender: EmailAddress,
    sender_name: String,
    #[serde(default, deserialize_with = "pasted_list::deserialize")]
    administrators: Vec<EmailAddress>,
    #[serde(default)]
    language: Language,
    max_per_minute: Option<u32>,
    max_per_day: Option<u32>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NewEmailServer {
    host: String,
    #[serde(default = "SmtpServer::default_port")]
    port: u16,
    #[serde(default)]
    security: SmtpSecurity,
    #[serde(default)]
    authorities: String,
    #[serde(default)]
    login: Option<NewEmailLogin>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NewEmailLogin {
    user: String,
    /// In clear. If missing, the stored password for this account at this host stays.
    #[serde(default)]
    password: Option<ClearPassword>,
    #[serde(default)]
    oauth: Option<OauthClient>,
}

/// `PUT /api/v1/mail`.
pub(super) async fn put_settings(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    mode: SaveMode,
    headers: HeaderMap,
    body: RawBody,
) -> Result<Response, ApiError> {
    let base = base_revision(&headers)?;
    let request: NewEmailSettings = body.secret_json()?;
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    let current = state.config().ok_or_else(no_realm)?;
    let stored = current.general.email.as_ref();
    let mut servers = Vec::with_capacity(request.servers.len());
    for (index, server) in request.servers.into_iter().enumerate() {
        let login = match server.login {
            None => None,
            Some(NewEmailLogin { user, password: Some(ClearPassword(password)), oauth }) => {
                let context = SmtpServer::context(&server.host, &user, oauth.as_ref());
                let plaintext = password.expose().as_bytes();
                let password = ports.vault.seal(KeyPurpose::MailAccount, &context, plaintext)?;
                Some(SmtpLogin { user, password, oauth })
            }
            Some(NewEmailLogin { user, password: None, oauth }) => {
                let stored = stored.and_then(|stored| {
                    SmtpServer::stored_password(&stored.servers, &server.host, &user, oauth.as_ref())
                });
                let password = stored.cloned().ok_or_else(|| missing_password_error(index))?;
                Some(SmtpLogin { user, password, oauth })
            }
        };
        let NewEmailServer { host, port, security, authorities, .. } = server;
        servers.push(SmtpServer { host, port, security, authorities, login });
    }
    let email = EmailSettings {
        servers,
        sender: request.sender,
        sender_name: request.sender_name,
        administrators: request.administrators,
        language: request.language,
        max_per_minute: request.max_per_minute,
        max_per_day: request.max_per_day,
        texts: stored.map(|stored| stored.texts.clone()).unwrap_or_default(),
    };
    let change =
        ConfigChange::SetGeneral(GeneralSettings { email: Some(Box::new(email)), ..current.general.clone() });
    let edit = ConfigEdit::new(base, change, PasswordOrigin::Submitted(BTreeSet::new()));
    submit_edit(&ports, caller.actor, edit, "", mode).await
}

fn missing_password_error(index: usize) -> ApiError {
    ApiError::invalid_config(vec![ConfigProblem {
        field: format!("servers[{index}].login.password"),
        message: "no password is stored for this account at this host yet; send it unencrypted".to_owned(),
    }])
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct TestEmailRequest {
    to: EmailAddress,
}

#[derive(Serialize)]
pub(super) struct EmailQueuedResponse {
    mail: EmailId,
}

/// `POST /api/v1/mail/test`: queues a test email. The queue shows whether it was sent.
pub(super) async fn send_test(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    body: RawBody,
) -> Result<(StatusCode, Json<EmailQueuedResponse>), ApiError> {
    let TestEmailRequest { to } = body.json()?;
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    let config = state.config().ok_or_else(no_realm)?;
    let not_found = || ApiError::new(ErrorCode::NotFound, "no mail server is configured; set one first");
    let settings = config.general.email.as_ref().ok_or_else(not_found)?;
    let (email, action) = notify::compose_test_email(&ports, settings, to)?;
    commit(&ports, caller.actor, action).await?;
    Ok((StatusCode::ACCEPTED, Json(EmailQueuedResponse { mail: email })))
}

/// `GET /api/v1/mail/queue`: oldest first.
pub(super) async fn list_queue(
    State(ports): State<ApiState>,
    ReadConsistency(consistency): ReadConsistency,
) -> Result<Json<OutboxResponse>, ApiError> {
    let state = ports.consensus.read(consistency).await?;
    let now = ports.now();
    let mut emails: Vec<OutboxEntryView> = state
        .outbox()
        .map(|email| OutboxEntryView {
            id: email.id,
            queued_at: email.queued_at,
            not_after: email.not_after,
            attempts: email.attempts,
            status: match &email.state {
                EmailState::Waiting { claim, .. } => {
                    let is_quarantined = email.is_quarantined(now);
                    let next_attempt = claim.map(|claim| claim.until).filter(|_| !is_quarantined);
                    EmailStatusView::Waiting {
                        next_attempt,
                        last_error: email.tries.last_error,
                        is_quarantined,
                    }
                }
                EmailState::Closed { result, at } => EmailStatusView::Closed { result: *result, at: *at },
            },
        })
        .collect();
    emails.sort_by_key(|email| (email.queued_at, email.id));
    Ok(Json(OutboxResponse { count: state.outbox_count(), mails: emails }))
}

/// `POST /api/v1/mail/queue/{id}/retry`: tries a waiting email at once.
pub(super) async fn retry_email(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    PathParam(id): PathParam<EmailId>,
) -> Result<StatusCode, ApiError> {
    let explain_error = |problem: ApiError| match problem.code {
        ErrorCode::ConditionFailed => {
            ApiError::new(problem.code, "the email is being sent, or is no longer waiting")
        }
        _ => problem,
    };
    commit(&ports, caller.actor, Action::ReleaseMail(id)).await.map_err(explain_error)?;
    Ok(StatusCode::NO_CONTENT)
}
