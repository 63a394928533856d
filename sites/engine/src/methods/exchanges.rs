//! Does the work of an exchange at most once over all nodes, and hands its result to every request that asks.

use crate::error::AppError;
use crate::locale::text;
use crate::ports::Ports;
use crate::request_log;
use passquorum_domain::authentication::exchange::ExchangeKind;
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::command::Action;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{ExchangeId, KeyedHash};
use passquorum_domain::types::sealed::{KeyPurpose, Sealed};
use passquorum_domain::types::time::{Span, Timestamp};
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::time::Duration;
use tokio::time::Instant;
use tracing::Instrument as _;
use zeroize::Zeroizing;

/// How often a waiting request looks at this node's state.
const POLL_INTERVAL: Duration = Duration::from_millis(10);

/// The exchanges for one user.
pub struct ExchangeRunner<'a> {
    pub ports: &'a Ports,
    pub subject: KeyedHash,
    pub actor: Actor,
    /// The note for the audit.
    pub note: String,
    /// Until when the realm remembers them.
    pub until: Timestamp,
}

impl ExchangeRunner<'_> {
    /// Commits the beginning. Returns false if an earlier request has begun this exchange.
    pub async fn try_begin(&self, id: ExchangeId, kind: ExchangeKind) -> Result<bool, AppError> {
        let ports = self.ports;
        let lifetime = self.until.since(ports.now());
        let action = Action::BeginExchange { subject: self.subject, id, kind, life: lifetime };
        match ports.commit_with_detail(self.actor.clone(), action, Some(ports.seal_detail(&self.note)?)).await
        {
            Ok(_) => Ok(true),
            Err(error) if error.code == ErrorCode::TicketUsed => Ok(false),
            Err(error) if error.code == ErrorCode::Locked => {
                let wait = error.until.map(|until| until.since(ports.now()));
                Err(AppError::new(ErrorCode::ServiceFailed).with_message(text::too_many_codes(wait)))
            }
            Err(error) => Err(error),
        }
    }

    /// Starts the work, unless an earlier request has, and returns at once. The work goes on if the visitor leaves. Its error is a
    /// cause for the log and the audit, without any secret.
    pub async fn start<T: Serialize + Send + 'static>(
        &self,
        id: ExchangeId,
        kind: ExchangeKind,
        work: impl Future<Output = Result<T, String>> + Send + 'static,
    ) -> Result<(), AppError> {
        if !self.try_begin(id, kind).await? {
            return Ok(());
        }
        let ports = self.ports.clone();
        let subject = self.subject;
        let note = self.note.clone();
        let work = work.instrument(request_log::current_span());
        passquorum_spawn::spawn(async move {
            let result = work.await;
            if let Err(error) = commit_result(&ports, subject, id, kind, result, &note).await {
                tracing::warn!(failure = %error, "could not commit the result of an exchange with an outside service");
            }
        });
        Ok(())
    }

    /// The result, for which it waits until `timeout` has passed since the beginning. Fails with [`ErrorCode::ServiceFailed`] if
    /// the work failed, or if its node died.
    pub async fn wait_for_result<T: DeserializeOwned>(
        &self,
        id: ExchangeId,
        timeout: Span,
    ) -> Result<T, AppError> {
        self.poll_result(id, timeout, timeout).await?.ok_or_else(no_result_error)
    }

    /// The same, but this call waits only for `wait`. Returns `None` if the result may still come.
    pub async fn poll_result<T: DeserializeOwned>(
        &self,
        id: ExchangeId,
        timeout: Span,
        wait: Span,
    ) -> Result<Option<T>, AppError> {
        let ports = self.ports;
        let mut state = ports.current_state().await?;
        let started_at = state
            .exchange(self.subject, id)
            .ok_or_else(|| AppError::new(ErrorCode::SessionExpired))?
            .started_at;
        let remaining = started_at.plus(timeout).since(ports.now());
        let deadline = Instant::now() + Duration::from_millis(remaining.min(wait).0);
        loop {
            if let Some(sealed) =
                state.exchange(self.subject, id).and_then(|exchange| exchange.result.as_ref())
            {
                return open_result(ports, id, sealed).map(Some);
            }
            if Instant::now() >= deadline {
                return if remaining > wait { Ok(None) } else { Err(no_result_error()) };
            }
            tokio::time::sleep(POLL_INTERVAL).await;
            state = ports.consensus.local_state();
        }
    }
}

fn no_result_error() -> AppError {
    AppError::new(ErrorCode::ServiceFailed).with_cause("the node that asked gave no result")
}

async fn commit_result<T: Serialize>(
    ports: &Ports,
    subject: KeyedHash,
    id: ExchangeId,
    kind: ExchangeKind,
    result: Result<T, String>,
    note: &str,
) -> Result<(), AppError> {
    if let Err(cause) = &result {
        tracing::warn!(cause, "an outside service gave no usable answer");
        let event = AuditEvent::ExchangeFailed(kind);
        ports.record_audit(Actor::Realm, event, Some(subject), &format!("{note}: {cause}")).await?;
    }
    let plaintext = Zeroizing::new(serde_json::to_vec(&result).map_err(AppError::internal)?);
    let result = ports.vault.seal(KeyPurpose::Exchange, id.0.as_bytes(), &plaintext)?;
    ports.commit(Actor::Realm, Action::EndExchange { subject, id, result }).await.map(drop)
}

fn open_result<T: DeserializeOwned>(ports: &Ports, id: ExchangeId, sealed: &Sealed) -> Result<T, AppError> {
    let plaintext = ports.vault.open(KeyPurpose::Exchange, id.0.as_bytes(), sealed)?;
    let result: Result<T, String> = serde_json::from_slice(&plaintext).map_err(AppError::internal)?;
    result.map_err(|cause| AppError::new(ErrorCode::ServiceFailed).with_cause(cause))
}
