//! `POST /api/v1/connections/{id}/selftest`: runs the directory's conformance suite in the connection's own domain.

use super::ApiState;
use super::auth::ApiCaller;
use super::config::no_realm;
use super::ndjson::stream_ndjson;
use super::problem::ApiError;
use super::request::{PathParam, RawBody};
use super::types::SelfTestLine;
use axum::Extension;
use axum::extract::State;
use axum::response::Response;
use passquorum_async_methods::async_methods;
use passquorum_domain::config::DirectoryEndpoint;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::{SelfTestListener, SelfTestOutcome, SelfTestRequest, SelfTestResult};
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::state::controllers::{DomainStatus, EnforcementStatus};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::ConnectionId;
use serde::Deserialize;
use tokio::sync::mpsc;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct RunSelfTestRequest {
    ou: DistinguishedName,
    account: String,
    password: String,
    #[serde(default)]
    controllers: Vec<String>,
}

struct StreamingListener {
    sender: mpsc::Sender<SelfTestLine>,
    is_ok: bool,
    has_passed_check: bool,
}

#[async_methods]
impl SelfTestListener for StreamingListener {
    async fn on_result(&mut self, result: SelfTestResult) -> bool {
        let has_failed = result.outcome == SelfTestOutcome::Failed;
        self.has_passed_check |= result.outcome == SelfTestOutcome::Passed;
        // A client that does not read must not keep the test's users alive.
        let line = SelfTestLine { result: Some(result), done: false };
        let is_sent = self.sender.send_timeout(line, std::time::Duration::from_mins(1)).await.is_ok();
        self.is_ok &= is_sent && !has_failed;
        is_sent
    }
}

pub(super) async fn run_self_test(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    PathParam(id): PathParam<ConnectionId>,
    body: RawBody,
) -> Result<Response, ApiError> {
    let RunSelfTestRequest { ou, account, password, controllers } = body.secret_json()?;
    let password = password.into();
    let state = ports.current_state().await?;
    let config = state.config().ok_or_else(no_realm)?;
    let connection = config
        .connection(id)
        .ok_or_else(|| ApiError::new(ErrorCode::NotFound, "there is no such connection"))?;
    let DirectoryEndpoint::Ldaps(settings) = &connection.endpoint else {
        return Err(ApiError::bad_input("path", "this connection has no domain controllers"));
    };
    let base = state.known_objects(id).present_name(&settings.base).clone();
    if !ou.is_within(&base) {
        let message = format!("the connection finds users below {base} only; name an OU there");
        return Err(ApiError::bad_input("ou", message));
    }
    let note = format!("{} in {}, as {account}", connection.alias, ou.as_str());
    ports.record_audit(caller.actor.clone(), AuditEvent::SelfTestBegun, None, &note).await?;
    let profile_size = config.profile_size(id);
    let has_filters = config.windows_domains().any(|domain| domain.id == id);
    Ok(stream_ndjson(|sender| async move {
        let entropy = &*ports.entropy;
        let request = SelfTestRequest { ou, creator: account, password, controllers, profile_size, entropy };
        let mut listener = StreamingListener { sender, is_ok: true, has_passed_check: false };
        let outcome = ports.directories.selftest(id, &request, &mut listener).await;
        if outcome.is_ok() && has_filters {
            let state = ports.consensus.local_state();
            for result in password_filter_results(
                state.controllers().find(|(connection_id, _)| *connection_id == id).map(|(_, status)| status),
            ) {
                listener.on_result(result).await;
            }
        }
        let end_event =
            AuditEvent::SelfTestEnded { ok: outcome.is_ok() && listener.is_ok && listener.has_passed_check };
        ports.record_audit(caller.actor, end_event, None, &note).await?;
        outcome?;
        // If this fails, the client is gone.
        let _ = listener.sender.send(SelfTestLine { result: None, done: true }).await;
        Ok(())
    }))
}

/// The leader asks each controller's filter every 15 seconds. These are its last answers.
pub fn password_filter_results(status: Option<&DomainStatus>) -> Vec<SelfTestResult> {
    let result = |controller: &str, outcome, observed: &str| SelfTestResult {
        controller: controller.to_owned(),
        check: "password filter".to_owned(),
        outcome,
        expected: "it enforces the realm's present rules".to_owned(),
        observed: observed.to_owned(),
    };
    let controllers = match status {
        None => return vec![result("", SelfTestOutcome::Skipped, "the realm sends no rules to this domain")],
        Some(status) if status.controllers.is_empty() => {
            return vec![result(
                "",
                SelfTestOutcome::Skipped,
                "the leader has not asked the controllers yet",
            )];
        }
        Some(status) => &status.controllers,
    };
    let controller_result = |name, enforcement: EnforcementStatus| match enforcement {
        EnforcementStatus::Enforces => {
            result(name, SelfTestOutcome::Passed, "it refused one password and accepted another")
        }
        EnforcementStatus::NotProved => {
            result(name, SelfTestOutcome::Skipped, "its agent reports the rules, but it gave no proof")
        }
        other => result(
            name,
            SelfTestOutcome::Failed,
            &format!("{}; see `passquorum password controllers`", other.name()),
        ),
    };
    controllers.iter().map(|controller| controller_result(&controller.name, controller.enforcement)).collect()
}
