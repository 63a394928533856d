//! The mail settings, a test mail, and the outbox. Passwords come in clear, and this node seals them before it proposes the change. No
//! answer contains a password, a recipient or the text of a mail. A caller can have a waiting mail tried at once.

use super::ApiState;
use super::auth::ApiCaller;
use super::clear_password::ClearPassword;
use super::config::{change_config, no_realm};
use super::problem::ApiError;
use super::request::{PathParam, RawBody, ReadConsistency, base_revision, commit};
use axum::extract::State;
use axum::response::Response;
use axum::{Extension, Json};
use http::{HeaderMap, StatusCode};
use passquorum_domain::config::{ConfigChange, ConfigProblem, GeneralSettings};
use passquorum_domain::email::{
    EmailAddress, EmailDeliveryError, EmailResult, EmailSettings, EmailState, OauthClient, OutboxCount,
    SmtpLogin, SmtpSecurity, SmtpServer,
};
use passquorum_domain::ports::Consistency;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::EmailId;
use passquorum_domain::types::language::Language;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Timestamp;
use passquorum_sites_engine::configuration::editing::{ConfigEdit, PasswordOrigin};
use passquorum_sites_engine::notify;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// The settings as a caller sends them. Mail texts that administrators wrote stay as they are.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NewEmailSettings {
    servers: Vec<NewEmailServer>,
    sender: EmailAddress,
    sender_name: String,
    #[serde(default)]
    administrators: Vec<EmailAddress>,
    #[serde(default)]
    language: Language,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NewEmailServer {
    host: String,
    #[serde(default = "SmtpServer::usual_port")]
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
pub(super) async fn put(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    headers: HeaderMap,
    body: RawBody,
) -> Result<Response, ApiError> {
    let base = base_revision(&headers)?;
    let new: NewEmailSettings = body.secret_json()?;
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    let present = state.config().ok_or_else(no_realm)?;
    let kept = present.general.mail.as_ref();
    let mut servers = Vec::with_capacity(new.servers.len());
    for (index, server) in new.servers.into_iter().enumerate() {
        let login = match server.login {
            None => None,
            Some(NewEmailLogin { user, password: Some(ClearPassword(password)), oauth }) => {
                let context = SmtpServer::context(&server.host, &user, oauth.as_ref());
                let clear = password.expose().as_bytes();
                let password = ports.vault.seal(KeyPurpose::MailAccount, &context, clear)?;
                Some(SmtpLogin { user, password, oauth })
            }
            Some(NewEmailLogin { user, password: None, oauth }) => {
                let kept = kept.and_then(|kept| {
                    SmtpServer::kept_password(&kept.servers, &server.host, &user, oauth.as_ref())
                });
                let password = kept.cloned().ok_or_else(|| no_password(index))?;
                Some(SmtpLogin { user, password, oauth })
            }
        };
        let NewEmailServer { host, port, security, authorities, .. } = server;
        servers.push(SmtpServer { host, port, security, authorities, login });
    }
    let mail = EmailSettings {
        servers,
        sender: new.sender,
        sender_name: new.sender_name,
        administrators: new.administrators,
        language: new.language,
        texts: kept.map(|kept| kept.texts.clone()).unwrap_or_default(),
    };
    let change =
        ConfigChange::SetGeneral(GeneralSettings { mail: Some(Box::new(mail)), ..present.general.clone() });
    change_config(
        &ports,
        caller.actor,
        ConfigEdit::new(base, change, PasswordOrigin::Submitted(BTreeSet::new())),
    )
    .await
}

fn no_password(index: usize) -> ApiError {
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

/// `POST /api/v1/mail/test`: queues a test mail. The queue shows whether it was sent.
pub(super) async fn test(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    body: RawBody,
) -> Result<(StatusCode, Json<EmailQueuedResponse>), ApiError> {
    let TestEmailRequest { to } = body.json()?;
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    let config = state.config().ok_or_else(no_realm)?;
    let absent = || ApiError::new(ErrorCode::NotFound, "no mail server is configured; set one first");
    let settings = config.general.mail.as_ref().ok_or_else(absent)?;
    let (mail, action) = notify::test(&ports, settings, to)?;
    commit(&ports, caller.actor, action).await?;
    Ok((StatusCode::ACCEPTED, Json(EmailQueuedResponse { mail })))
}

#[derive(Serialize)]
pub(super) struct OutboxResponse {
    count: OutboxCount,
    mails: Vec<OutboxEntryView>,
}

/// The details of a mail that every reader of the realm's state may see.
#[derive(Serialize)]
struct OutboxEntryView {
    id: EmailId,
    queued_at: Timestamp,
    not_after: Timestamp,
    attempts: u32,
    #[serde(flatten)]
    status: EmailStatusView,
}

#[derive(Serialize)]
#[serde(tag = "state", rename_all = "kebab-case")]
enum EmailStatusView {
    Waiting {
        next_attempt: Option<Timestamp>,
        /// Why the last attempt failed.
        trouble: Option<EmailDeliveryError>,
        /// Whether the mail waits for an administrator to release it.
        set_aside: bool,
    },
    Closed {
        result: EmailResult,
        at: Timestamp,
    },
}

/// `GET /api/v1/mail/queue`: oldest first.
pub(super) async fn queue(
    State(ports): State<ApiState>,
    ReadConsistency(consistency): ReadConsistency,
) -> Result<Json<OutboxResponse>, ApiError> {
    let state = ports.consensus.read(consistency).await?;
    let now = ports.now();
    let mut mails: Vec<OutboxEntryView> = state
        .outbox()
        .map(|mail| OutboxEntryView {
            id: mail.id,
            queued_at: mail.queued_at,
            not_after: mail.not_after,
            attempts: mail.attempts,
            status: match &mail.state {
                EmailState::Waiting { claim, .. } => {
                    let set_aside = mail.is_set_aside(now);
                    let next_attempt = claim.map(|claim| claim.until).filter(|_| !set_aside);
                    EmailStatusView::Waiting { next_attempt, trouble: mail.tries.trouble, set_aside }
                }
                EmailState::Closed { result, at } => EmailStatusView::Closed { result: *result, at: *at },
            },
        })
        .collect();
    mails.sort_by_key(|mail| (mail.queued_at, mail.id));
    Ok(Json(OutboxResponse { count: state.outbox_count(), mails }))
}

/// `POST /api/v1/mail/queue/{id}/retry`: tries a waiting mail at once.
pub(super) async fn retry(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    PathParam(id): PathParam<EmailId>,
) -> Result<StatusCode, ApiError> {
    let refused = |problem: ApiError| match problem.code {
        ErrorCode::ConditionFailed => {
            ApiError::new(problem.code, "the email is being sent, or is no longer waiting")
        }
        _ => problem,
    };
    commit(&ports, caller.actor, Action::ReleaseMail(id)).await.map_err(refused)?;
    Ok(StatusCode::NO_CONTENT)
}
