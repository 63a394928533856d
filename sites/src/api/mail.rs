//! The mail settings, a test mail, and the outbox. Passwords come in clear, and this node seals them before it proposes the change. No
//! answer contains a password, a recipient or the text of a mail. A caller can have a waiting mail tried at once.

use super::Shared;
use super::auth::Caller;
use super::clear_password::ClearPassword;
use super::config::{change_config, no_realm};
use super::problem::ApiProblem;
use super::request::{Body, PathPart, ReadConsistency, base_revision, commit};
use axum::extract::State;
use axum::response::Response;
use axum::{Extension, Json};
use http::{HeaderMap, StatusCode};
use passquorum_domain::config::{ConfigChange, GeneralSettings, Problem};
use passquorum_domain::mail::{
    MailAddress, MailLogin, MailResult, MailSecurity, MailServer, MailSettings, MailState, MailTrouble,
    OauthClient, OutboxCount,
};
use passquorum_domain::ports::Consistency;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::MailId;
use passquorum_domain::types::language::Language;
use passquorum_domain::types::sealed::Purpose;
use passquorum_domain::types::time::Timestamp;
use passquorum_sites_engine::configuration::editing::{Edit, Passwords};
use passquorum_sites_engine::notify;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// The settings as a caller sends them. Mail texts that administrators wrote stay as they are.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NewSettings {
    servers: Vec<NewServer>,
    sender: MailAddress,
    sender_name: String,
    #[serde(default)]
    administrators: Vec<MailAddress>,
    #[serde(default)]
    language: Language,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NewServer {
    host: String,
    #[serde(default = "MailServer::usual_port")]
    port: u16,
    #[serde(default)]
    security: MailSecurity,
    #[serde(default)]
    authorities: String,
    #[serde(default)]
    login: Option<NewLogin>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NewLogin {
    user: String,
    /// In clear. If missing, the stored password for this account at this host stays.
    #[serde(default)]
    password: Option<ClearPassword>,
    #[serde(default)]
    oauth: Option<OauthClient>,
}

/// `PUT /api/v1/mail`.
pub(super) async fn put(
    State(ports): State<Shared>,
    Extension(caller): Extension<Caller>,
    headers: HeaderMap,
    body: Body,
) -> Result<Response, ApiProblem> {
    let base = base_revision(&headers)?;
    let new: NewSettings = body.secret_json()?;
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    let present = state.config().ok_or_else(no_realm)?;
    let kept = present.general.mail.as_ref();
    let mut servers = Vec::with_capacity(new.servers.len());
    for (index, server) in new.servers.into_iter().enumerate() {
        let login = match server.login {
            None => None,
            Some(NewLogin { user, password: Some(ClearPassword(password)), oauth }) => {
                let context = MailServer::context(&server.host, &user, oauth.as_ref());
                let clear = password.expose().as_bytes();
                let password = ports.vault.seal(Purpose::MailAccount, &context, clear)?;
                Some(MailLogin { user, password, oauth })
            }
            Some(NewLogin { user, password: None, oauth }) => {
                let kept = kept.and_then(|kept| {
                    MailServer::kept_password(&kept.servers, &server.host, &user, oauth.as_ref())
                });
                let password = kept.cloned().ok_or_else(|| no_password(index))?;
                Some(MailLogin { user, password, oauth })
            }
        };
        let NewServer { host, port, security, authorities, .. } = server;
        servers.push(MailServer { host, port, security, authorities, login });
    }
    let mail = MailSettings {
        servers,
        sender: new.sender,
        sender_name: new.sender_name,
        administrators: new.administrators,
        language: new.language,
        texts: kept.map(|kept| kept.texts.clone()).unwrap_or_default(),
    };
    let change =
        ConfigChange::SetGeneral(GeneralSettings { mail: Some(Box::new(mail)), ..present.general.clone() });
    change_config(&ports, caller.actor, Edit::new(base, change, Passwords::Sent(BTreeSet::new()))).await
}

fn no_password(index: usize) -> ApiProblem {
    ApiProblem::invalid_config(vec![Problem {
        field: format!("servers[{index}].login.password"),
        message: "no password is stored for this account at this host yet; send it unencrypted".to_owned(),
    }])
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct TestRequest {
    to: MailAddress,
}

#[derive(Serialize)]
pub(super) struct Queued {
    mail: MailId,
}

/// `POST /api/v1/mail/test`: queues a test mail. The queue shows whether it was sent.
pub(super) async fn test(
    State(ports): State<Shared>,
    Extension(caller): Extension<Caller>,
    body: Body,
) -> Result<(StatusCode, Json<Queued>), ApiProblem> {
    let TestRequest { to } = body.json()?;
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    let config = state.config().ok_or_else(no_realm)?;
    let absent = || ApiProblem::new(ErrorCode::NotFound, "no mail server is configured; set one first");
    let settings = config.general.mail.as_ref().ok_or_else(absent)?;
    let (mail, action) = notify::test(&ports, settings, to)?;
    commit(&ports, caller.actor, action).await?;
    Ok((StatusCode::ACCEPTED, Json(Queued { mail })))
}

#[derive(Serialize)]
pub(super) struct Outbox {
    count: OutboxCount,
    mails: Vec<Entry>,
}

/// The details of a mail that every reader of the realm's state may see.
#[derive(Serialize)]
struct Entry {
    id: MailId,
    queued_at: Timestamp,
    not_after: Timestamp,
    attempts: u32,
    #[serde(flatten)]
    status: MailStatus,
}

#[derive(Serialize)]
#[serde(tag = "state", rename_all = "kebab-case")]
enum MailStatus {
    Waiting {
        next_attempt: Option<Timestamp>,
        /// Why the last attempt failed.
        trouble: Option<MailTrouble>,
        /// Whether the mail waits for an administrator to release it.
        set_aside: bool,
    },
    Closed {
        result: MailResult,
        at: Timestamp,
    },
}

/// `GET /api/v1/mail/queue`: oldest first.
pub(super) async fn queue(
    State(ports): State<Shared>,
    ReadConsistency(consistency): ReadConsistency,
) -> Result<Json<Outbox>, ApiProblem> {
    let state = ports.consensus.read(consistency).await?;
    let now = ports.now();
    let mut mails: Vec<Entry> = state
        .outbox()
        .map(|mail| Entry {
            id: mail.id,
            queued_at: mail.queued_at,
            not_after: mail.not_after,
            attempts: mail.attempts,
            status: match &mail.state {
                MailState::Waiting { claim, .. } => {
                    let set_aside = mail.is_set_aside(now);
                    let next_attempt = claim.map(|claim| claim.until).filter(|_| !set_aside);
                    MailStatus::Waiting { next_attempt, trouble: mail.tries.trouble, set_aside }
                }
                MailState::Closed { result, at } => MailStatus::Closed { result: *result, at: *at },
            },
        })
        .collect();
    mails.sort_by_key(|mail| (mail.queued_at, mail.id));
    Ok(Json(Outbox { count: state.outbox_count(), mails }))
}

/// `POST /api/v1/mail/queue/{id}/retry`: tries a waiting mail at once.
pub(super) async fn retry(
    State(ports): State<Shared>,
    Extension(caller): Extension<Caller>,
    PathPart(id): PathPart<MailId>,
) -> Result<StatusCode, ApiProblem> {
    let refused = |problem: ApiProblem| match problem.code {
        ErrorCode::ConditionFailed => {
            ApiProblem::new(problem.code, "the email is being sent, or is no longer waiting")
        }
        _ => problem,
    };
    commit(&ports, caller.actor, Action::ReleaseMail(id)).await.map_err(refused)?;
    Ok(StatusCode::NO_CONTENT)
}
