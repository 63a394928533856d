//! Does the work of an exchange at most once over all nodes, and hands its result to every request that asks.

use crate::error::AppError;
use crate::locale::text;
use crate::ports::Ports;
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
    pub async fn begin(&self, id: ExchangeId, kind: ExchangeKind) -> Result<bool, AppError> {
        let ports = self.ports;
        let life = self.until.since(ports.now());
        let action = Action::BeginExchange { subject: self.subject, id, kind, life };
        match ports.commit_with(self.actor.clone(), action, Some(ports.seal_detail(&self.note)?)).await {
            Ok(_) => Ok(true),
            Err(failure) if failure.code == ErrorCode::TicketUsed => Ok(false),
            Err(failure) if failure.code == ErrorCode::Locked => {
                let wait = failure.until.map(|until| until.since(ports.now()));
                Err(AppError::new(ErrorCode::ServiceFailed).saying(text::too_many_codes(wait)))
            }
            Err(failure) => Err(failure),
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
        if !self.begin(id, kind).await? {
            return Ok(());
        }
        let ports = self.ports.clone();
        let subject = self.subject;
        let note = self.note.clone();
        tokio::spawn(async move {
            let result = work.await;
            if let Err(failure) = end(&ports, subject, id, kind, result, &note).await {
                tracing::warn!(%failure, "could not commit the result of an exchange with an outside service");
            }
        });
        Ok(())
    }

    /// The result, for which it waits until `patience` has passed since the beginning. Fails with [`ErrorCode::ServiceFailed`] if
    /// the work failed, or if its node died.
    pub async fn result<T: DeserializeOwned>(&self, id: ExchangeId, patience: Span) -> Result<T, AppError> {
        self.result_within(id, patience, patience).await?.ok_or_else(no_result)
    }

    /// The same, but this call waits only for `wait`. Returns `None` if the result may still come.
    pub async fn result_within<T: DeserializeOwned>(
        &self,
        id: ExchangeId,
        patience: Span,
        wait: Span,
    ) -> Result<Option<T>, AppError> {
        let ports = self.ports;
        let mut state = ports.current().await?;
        let begun =
            state.exchange(self.subject, id).ok_or_else(|| AppError::new(ErrorCode::SessionExpired))?.begun;
        let left = begun.plus(patience).since(ports.now());
        let deadline = Instant::now() + Duration::from_millis(left.min(wait).0);
        loop {
            if let Some(sealed) =
                state.exchange(self.subject, id).and_then(|exchange| exchange.result.as_ref())
            {
                return opened(ports, id, sealed).map(Some);
            }
            if Instant::now() >= deadline {
                return if left > wait { Ok(None) } else { Err(no_result()) };
            }
            tokio::time::sleep(POLL_INTERVAL).await;
            state = ports.consensus.local();
        }
    }
}

fn no_result() -> AppError {
    AppError::new(ErrorCode::ServiceFailed).because("the node that asked gave no result")
}

async fn end<T: Serialize>(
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
        ports.record(Actor::Realm, event, Some(subject), &format!("{note}: {cause}")).await?;
    }
    let clear = Zeroizing::new(serde_json::to_vec(&result).map_err(AppError::internal)?);
    let result = ports.vault.seal(KeyPurpose::Exchange, id.0.as_bytes(), &clear)?;
    ports.commit(Actor::Realm, Action::EndExchange { subject, id, result }).await.map(drop)
}

fn opened<T: DeserializeOwned>(ports: &Ports, id: ExchangeId, sealed: &Sealed) -> Result<T, AppError> {
    let clear = ports.vault.open(KeyPurpose::Exchange, id.0.as_bytes(), sealed)?;
    let result: Result<T, String> = serde_json::from_slice(&clear).map_err(AppError::internal)?;
    result.map_err(|cause| AppError::new(ErrorCode::ServiceFailed).because(cause))
}
