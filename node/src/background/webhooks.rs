//! The leader's duty to send audit records to webhooks.
//!
//! Each webhook has a position in the audit, which is part of the replicated state. A leader that a quorum confirms sends the
//! records after it in batches, and commits the new position once the webhook has accepted a batch. So each record arrives at
//! least once and in order, even when the leader changes. A batch that was not accepted is sent again under the same
//! id, after growing pauses; only these pauses are kept here. No webhook waits for another. The leader commits that it starts a
//! batch before it sends it: a batch that crashes nodes is left alone for a while.
//!
//! A node that loses leadership stops sending, so that no old message arrives after those of the next leader. Moving a position
//! leaves no record in the audit. Only `body` knows what records say.
//!
//! A webhook's fault is in the state, so that every node shows it and the next leader knows that it is not new.

mod authorization;
mod batch;
mod body;
mod finding;
mod message;
mod removal;
mod syslog;
mod target;

use super::history::PendingRecords;
use crate::http::client::{SendError, TrustError};
use crate::http::services::NetworkServices;
use crate::keys::keyring::Keyring;
use batch::OutgoingBatch;
use finding::WebhookFinding;
use http::{StatusCode, header};
use message::WebhookMessage;
use passquorum_domain::ports::{Clock, Consensus, Entropy, LeaderReads, Leadership, VaultError, random_uuid};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::state::webhook::{WebhookError, WebhookProgress, WebhookStep};
use passquorum_domain::types::ids::{NodeId, RequestId, WebhookId};
use passquorum_domain::webhook::Webhook;
use passquorum_factors::oauth::AccessTokenError;
use passquorum_sites_engine::census::logon_names::LogonNames;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use target::WebhookTarget;
use tokio::sync::watch;
use tokio::task::JoinSet;
use tokio::time::{sleep, timeout};

/// Records that the webhook does not want are skipped in one step of at least this many.
const MIN_SKIPPED_RECORDS: u64 = 1_000;

#[derive(Debug, Clone, Copy)]
pub(crate) struct WebhookTiming {
    /// How long new records wait for further ones, to be sent together.
    pub(crate) batch_delay: Duration,
    /// The time limit from connecting to the head of the answer.
    pub(crate) request_timeout: Duration,
    /// The pause after a first failure. It doubles with each further one.
    pub(crate) initial_backoff: Duration,
    pub(crate) max_backoff: Duration,
    /// The pause after an answer saying that the receiver is gone for good.
    pub(crate) gone_backoff: Duration,
}

impl Default for WebhookTiming {
    fn default() -> Self {
        Self {
            batch_delay: Duration::from_secs(1),
            request_timeout: Duration::from_secs(15),
            initial_backoff: Duration::from_secs(2),
            max_backoff: Duration::from_secs(60),
            gone_backoff: Duration::from_secs(60 * 60),
        }
    }
}

impl WebhookTiming {
    /// How long to wait after this many failures in a row, the last one for this reason.
    fn retry_delay(&self, failures: u32, error: &WebhookSendError) -> Duration {
        let factor = 2_u32.saturating_pow(failures.saturating_sub(1));
        let backoff = self.initial_backoff.saturating_mul(factor).min(self.max_backoff);
        match error {
            WebhookSendError::Status(StatusCode::GONE, _) => self.gone_backoff,
            WebhookSendError::Status(_, Some(retry_after)) => backoff.max(*retry_after),
            _ => backoff,
        }
    }
}

/// Why a batch was not accepted.
#[derive(Debug, thiserror::Error)]
enum WebhookSendError {
    #[error("its secret cannot be decrypted: {0}")]
    Secret(#[from] VaultError),
    #[error("its CA certificates cannot be used: {0}")]
    Trust(#[from] TrustError),
    #[error("{0}")]
    Send(#[from] SendError),
    #[error("it did not answer in time")]
    Timeout,
    #[error("it answered {0}")]
    Status(StatusCode, Option<Duration>),
    #[error("two nodes stopped while they sent it this message")]
    Quarantined,
    #[error("it did not confirm the end of the messages: {0}")]
    Unconfirmed(std::io::Error),
    #[error("{0}")]
    Token(#[from] AccessTokenError),
    #[error("its Authorization header has a character that HTTP does not allow")]
    Header,
}

impl WebhookSendError {
    /// What every node learns about the failure.
    fn to_webhook_error(&self) -> WebhookError {
        match self {
            Self::Secret(_) | Self::Trust(_) | Self::Header => WebhookError::Unusable,
            Self::Token(_) => WebhookError::NoToken,
            Self::Send(SendError::Unreachable(_)) => WebhookError::Unreachable,
            Self::Send(SendError::Untrusted(_)) => WebhookError::Untrusted,
            Self::Send(SendError::Http(_) | SendError::Panicked(_)) => WebhookError::Broken,
            Self::Timeout => WebhookError::Timeout,
            Self::Status(status, _) => WebhookError::HttpStatus(status.as_u16()),
            Self::Quarantined => WebhookError::Suspended,
            Self::Unconfirmed(_) => WebhookError::Unconfirmed,
        }
    }
}

/// When to send to a webhook again.
enum NextSend {
    /// At once: more records are waiting than fit into one batch.
    Immediately,
    /// When there are new records.
    OnNewRecords,
    /// Soon: no quorum has confirmed this leader, or the realm key has not arrived yet.
    Soon,
    /// After a pause: the webhook did not accept the records up to this one.
    Retry(u64, WebhookSendError),
}

/// What the duty needs.
pub(crate) struct WebhookSender {
    pub(crate) node: NodeId,
    pub(crate) leadership: watch::Receiver<Leadership>,
    pub(crate) states: watch::Receiver<Arc<RealmState>>,
    pub(crate) reads: Arc<dyn LeaderReads>,
    pub(crate) consensus: Arc<dyn Consensus>,
    pub(crate) keyring: Arc<Keyring>,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) entropy: Arc<dyn Entropy>,
    pub(crate) names: Arc<dyn LogonNames>,
    pub(crate) history: Arc<dyn PendingRecords>,
    pub(crate) services: NetworkServices,
    pub(crate) timing: WebhookTiming,
}

/// Waits for a pause to end. An edit of the webhook ends it at once, and so does a test after the record `last_seq`.
async fn wait_for_retry(
    states: &mut watch::Receiver<Arc<RealmState>>,
    webhook: &Webhook,
    mut last_seq: u64,
    delay: Duration,
) {
    let woken = states.wait_for(|state| {
        let after = std::mem::replace(&mut last_seq, state.totals().audit_seq);
        !configured_webhooks(state).contains(webhook)
            || state.audit_after(after).any(|record| record.event == AuditEvent::WebhookTested(webhook.id))
    });
    tokio::select! {
        true = async { woken.await.is_ok() } => {}
        () = sleep(delay) => {}
    }
}

fn configured_webhooks(state: &RealmState) -> &[Webhook] {
    state.config().map_or(&[], |config| &config.general.webhooks)
}

impl WebhookSender {
    pub(crate) async fn run(self) {
        let this = Arc::new(self);
        let mut leadership = this.leadership.clone();
        loop {
            let term = leadership.borrow_and_update().term_of(this.node);
            let leading = async {
                match term {
                    Some(term) => this.run_as_leader(term).await,
                    None => std::future::pending().await,
                }
            };
            let should_continue = tokio::select! {
                changed = leadership.wait_for(|current| current.term_of(this.node) != term) => changed.is_ok(),
                () = leading => false,
            };
            if !should_continue {
                return;
            }
        }
    }

    /// Keeps one task for each webhook. An edit ends none: its batch would count as one that crashed a node.
    async fn run_as_leader(self: &Arc<Self>, term: u64) {
        let mut states = self.states.clone();
        // Dropping a set ends what is under way in it.
        let mut tasks: BTreeMap<WebhookId, JoinSet<()>> = BTreeMap::new();
        let mut removals = JoinSet::new();
        let mut previous = Arc::clone(&states.borrow());
        loop {
            let state = Arc::clone(&states.borrow_and_update());
            let current_ids: Vec<_> = configured_webhooks(&state).iter().map(|webhook| webhook.id).collect();
            tasks.retain(|id, _| current_ids.contains(id));
            while removals.try_join_next().is_some() {}
            for webhook in configured_webhooks(&previous) {
                if !current_ids.contains(&webhook.id) {
                    removals.spawn(Arc::clone(self).report_removal(
                        webhook.clone(),
                        Arc::clone(&previous),
                        Arc::clone(&state),
                    ));
                }
            }
            previous = state;
            for id in &current_ids {
                let task = tasks.entry(*id).or_default();
                if task.is_empty() {
                    task.spawn(Arc::clone(self).run_webhook(term, *id));
                }
            }
            if states.changed().await.is_err() {
                return;
            }
        }
    }

    /// Sends records to one webhook while it is configured and this node leads. Each batch takes the present settings.
    async fn run_webhook(self: Arc<Self>, term: u64, id: WebhookId) {
        let mut states = self.states.clone();
        let mut target = None;
        let mut until = None;
        let mut failures = 0_u32;
        let mut previous = None;
        let finding = WebhookFinding::new(self.consensus.board(), id);
        loop {
            let (webhook, last_seq) = {
                let state = states.borrow_and_update();
                (
                    configured_webhooks(&state).iter().find(|webhook| webhook.id == id).cloned(),
                    state.totals().audit_seq,
                )
            };
            if webhook != previous {
                (target, until, failures, previous) = (None, None, 0, webhook.clone());
            }
            if failures == 0 {
                finding.clear();
            }
            let Some(webhook) = webhook else {
                if states.changed().await.is_err() {
                    return;
                }
                continue;
            };
            match self.send_next_batch(term, &webhook, &mut target, until).await {
                NextSend::Immediately => (until, failures) = (None, 0),
                NextSend::Soon => sleep(self.timing.batch_delay).await,
                NextSend::Retry(end, error) => {
                    failures = failures.saturating_add(1);
                    if failures > 1 || matches!(error, WebhookSendError::Status(StatusCode::GONE, _)) {
                        finding.raise(&webhook.name, &error);
                    }
                    until = Some(end);
                    // The host's trusted CAs may have changed by the next attempt.
                    target = None;
                    wait_for_retry(
                        &mut states,
                        &webhook,
                        last_seq,
                        self.timing.retry_delay(failures, &error),
                    )
                    .await;
                }
                // New records may have arrived while that batch waited.
                NextSend::OnNewRecords if until.is_some() => (until, failures) = (None, 0),
                NextSend::OnNewRecords => {
                    if states.changed().await.is_err() {
                        return;
                    }
                    sleep(self.timing.batch_delay).await;
                }
            }
        }
    }

    /// Sends the next batch for a webhook, up to the given record or to the last one.
    async fn send_next_batch(
        &self,
        term: u64,
        webhook: &Webhook,
        target: &mut Option<WebhookTarget>,
        until: Option<u64>,
    ) -> NextSend {
        let read = match self.reads.read_as_leader().await {
            Ok(read) if read.term == term && self.keyring.has_keys() => read,
            _ => return NextSend::Soon,
        };
        if !configured_webhooks(&read.state).contains(webhook) {
            return NextSend::Soon;
        }
        let (Some(progress), Some(realm)) = (read.state.webhook_progress(webhook.id), read.state.realm())
        else {
            return NextSend::OnNewRecords;
        };
        let Some(batch) = self.batch_after(&read.state, webhook, progress.position, until).await else {
            return NextSend::OnNewRecords;
        };
        let next = if batch.has_more { NextSend::Immediately } else { NextSend::OnNewRecords };
        let from = batch.after;
        let to = batch.to;
        if batch.is_empty() {
            if batch.has_more || to.saturating_sub(from) >= MIN_SKIPPED_RECORDS {
                self.commit_step(webhook, from, WebhookStep::Skipped { to }).await;
            }
            return next;
        }
        if progress.is_suspended(self.clock.now()) {
            self.record_failure(webhook, progress, &WebhookSendError::Quarantined, false).await;
            return NextSend::Retry(to, WebhookSendError::Quarantined);
        }
        if !self.commit_step(webhook, from, WebhookStep::Started).await {
            return NextSend::Soon;
        }
        match self.send(webhook, target, &read.state, realm.epoch, &batch).await {
            Ok(()) => {
                self.commit_step(webhook, from, WebhookStep::Delivered { to }).await;
                if progress.current_failure().is_some() {
                    tracing::info!(webhook = webhook.name, "a webhook accepts messages again");
                }
                next
            }
            Err(error) => {
                self.record_failure(webhook, progress, &error, true).await;
                NextSend::Retry(to, error)
            }
        }
    }

    async fn send(
        &self,
        webhook: &Webhook,
        server: &mut Option<WebhookTarget>,
        state: &RealmState,
        epoch: u32,
        batch: &OutgoingBatch,
    ) -> Result<(), WebhookSendError> {
        let server = match server {
            Some(server) => server,
            None => server.insert(WebhookTarget::for_webhook(
                webhook,
                &self.keyring,
                self.services.proxy.as_ref(),
            )?),
        };
        let body = self.render_body(state, webhook, batch).await;
        let (server, authority, path, tokens) = match &*server {
            WebhookTarget::Http { server, authority, path, tokens } => (server, authority, path, tokens),
            WebhookTarget::Syslog(server) => {
                return timeout(self.timing.request_timeout, server.send(&body.bytes))
                    .await
                    .map_err(|_| WebhookSendError::Timeout)?;
            }
        };
        let message = WebhookMessage::new(webhook, epoch, batch, body);
        let authorization = self.authorization_header(webhook, tokens).await?;
        let mut headers = message.signed_headers(webhook, &self.keyring, self.clock.now())?;
        headers.extend(authorization.map(|value| (header::AUTHORIZATION, value)));
        let request = server.post(authority, path, headers, message.into_body());
        let response =
            timeout(self.timing.request_timeout, request).await.map_err(|_| WebhookSendError::Timeout)??;
        if response.status().is_success() {
            return Ok(());
        }
        Err(WebhookSendError::Status(response.status(), response.retry_after()))
    }

    /// Records the failure for every node. If it is already known, a further record is needed only where the batch
    /// would otherwise count as unfinished.
    async fn record_failure(
        &self,
        webhook: &Webhook,
        progress: &WebhookProgress,
        error: &WebhookSendError,
        is_counted: bool,
    ) {
        let kind = error.to_webhook_error();
        if progress.current_failure().is_some_and(|last_failure| last_failure.error == kind) {
            tracing::debug!(webhook = webhook.name, why = %error, "a webhook still accepts no messages");
            if !is_counted {
                return;
            }
        } else {
            tracing::warn!(webhook = webhook.name, why = %error, "a webhook did not accept a message; sending it again until it does");
        }
        self.commit_step(webhook, progress.position, WebhookStep::Failed(kind)).await;
    }

    /// Commits a step and keeps trying until that succeeds, because otherwise the webhook would get accepted records
    /// again. Returns whether the webhook was still at this position.
    async fn commit_step(&self, webhook: &Webhook, from: u64, step: WebhookStep) -> bool {
        loop {
            let at = self.clock.now();
            let request = RequestId::internal(at, random_uuid(self.entropy.as_ref()));
            let action = Action::MoveWebhook { webhook: webhook.id, from, step: step.clone() };
            let command = Command { request, at, actor: Actor::Realm, detail: None, action };
            match self.consensus.propose(command).await {
                Ok(Ok(_)) => return true,
                Ok(Err(Rejection::ConditionFailed { .. } | Rejection::NotFound)) => return false,
                // For example, the clock was set back. The records are still not sent again.
                Ok(Err(rejection)) => {
                    tracing::debug!(webhook = webhook.name, refused = %rejection, "could not record a webhook's progress yet");
                    sleep(self.timing.max_backoff).await;
                }
                Err(_) => sleep(self.timing.batch_delay).await,
            }
        }
    }
}

#[cfg(test)]
mod tests;
