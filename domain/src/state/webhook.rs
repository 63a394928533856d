//! A webhook's position in the audit, and the records that it gets next.
//!
//! Invariants: a webhook's position only moves forward, and only from the position that the command names. These
//! commands write no audit record, since each record would cause another delivery.

use super::RealmState;
use crate::state::audit::{AuditEvent, AuditRecord};
use crate::types::ids::{Revision, WebhookId};
use crate::types::sealed::Sealed;
use crate::types::time::{Span, Timestamp};
use crate::webhook::{EventGroup, Webhook};
use serde::{Deserialize, Serialize};

/// A webhook's delivery progress.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct WebhookProgress {
    /// The number of the last record that is done: the webhook accepted it, did not want it, or missed it.
    #[serde(rename = "place")]
    pub position: u64,
    /// When the receiver last accepted a batch.
    #[serde(default)]
    pub delivered_at: Option<Timestamp>,
    /// The latest failure.
    #[serde(default)]
    pub failure: Option<WebhookFailure>,
    /// Batches that were started since the last one with a known result, from feature level 7 on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub unfinished: Option<UnfinishedBatches>,
    /// The audit's last record when a delivery last failed, from feature level 7 on. It tells a test from an older failure.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub failed_after: Option<u64>,
}

/// Batches without a known result: a batch may have crashed the node that sent it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct UnfinishedBatches {
    pub batches: u32,
    /// When the last one was started.
    pub last: Timestamp,
}

impl WebhookProgress {
    /// After this many unfinished batches, delivery pauses.
    pub const MAX_UNFINISHED: u32 = 2;
    /// The length of that pause. The webhook receives the audit in order, so skipping a batch would help neither side.
    pub const PAUSE_DURATION: Span = Span::minutes(15);

    /// Whether delivery is paused.
    #[must_use]
    pub fn is_suspended(&self, at: Timestamp) -> bool {
        self.unfinished.is_some_and(|unfinished| {
            unfinished.batches >= Self::MAX_UNFINISHED && at < unfinished.last.plus(Self::PAUSE_DURATION)
        })
    }

    /// The present failure.
    #[must_use]
    pub fn current_failure(&self) -> Option<&WebhookFailure> {
        self.failure.as_ref().filter(|failure| failure.over_at.is_none())
    }
}

/// A period in which deliveries to a webhook failed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct WebhookFailure {
    /// The latest cause.
    #[serde(rename = "fault")]
    pub error: WebhookError,
    pub since: Timestamp,
    /// When delivery succeeded again.
    pub over_at: Option<Timestamp>,
}

/// The status of a receiver that is gone for good (RFC 9110, 15.5.11).
const STATUS_GONE: u16 = 410;

/// Why a delivery failed. The receiver's response is not stored.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "kebab-case")]
pub enum WebhookError {
    /// No connection.
    #[error("it cannot be reached")]
    Unreachable,
    /// No TLS.
    #[error("its certificate is not trusted or is for another name, or it does not support TLS")]
    Untrusted,
    /// No answer in time.
    #[error("it does not answer in time")]
    #[serde(rename = "silent")]
    Timeout,
    /// No HTTP.
    #[error("it closed the connection, or is not an HTTP server")]
    Broken,
    /// The HTTP status does not indicate success.
    #[error("it answers {0}{gone}", gone = if *.0 == STATUS_GONE { ": it is gone for good, so remove this webhook" } else { "" })]
    #[serde(rename = "answered")]
    HttpStatus(u16),
    /// Its secret cannot be opened, or its CAs cannot be used.
    #[error("its secret or its CA certificates cannot be used; enter them again")]
    Unusable,
    /// Nodes crash while they send to it.
    #[error("a node stopped twice before it could record the result; delivery is retried after 15 minutes")]
    #[serde(rename = "set-aside")]
    Suspended,
    /// A syslog server closed too early, or not at all after the end of a batch.
    #[error(
        "it closes the connection early, or not after the end of TLS; see its log, and let it accept clients without a certificate"
    )]
    Unconfirmed,
    #[error(
        "its token server gives no token; see the leader's log, and check the client's id, secret and scope"
    )]
    NoToken,
}

/// A step in the delivery of a webhook's next records.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum WebhookStep {
    /// The receiver accepted its records up to `to`.
    Delivered {
        /// The new position.
        to: u64,
    },
    /// The webhook selects none of the records up to `to`.
    Skipped {
        /// The new position.
        to: u64,
    },
    /// The delivery failed.
    Failed(WebhookError),
    /// The leader is starting a delivery.
    #[serde(rename = "TakenUp")]
    Started,
}

/// Replaces a path that these revisions have had in clear since before feature level 12.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SealedWebhookPath {
    pub webhook: WebhookId,
    pub revisions: Vec<Revision>,
    pub path: Sealed,
}

/// A range of the audit, with the records for one webhook. The same two ends give the same records, as long
/// as the window has them.
#[derive(Debug, PartialEq, Eq)]
pub struct WebhookBatch<'s> {
    /// The webhook's position. The range starts after it.
    pub after: u64,
    /// The last record of the range.
    pub to: u64,
    /// How many records of the range have already left the audit window.
    pub missed: u64,
    /// The records that the webhook selects, oldest first.
    pub records: Vec<&'s AuditRecord>,
}

impl WebhookBatch<'_> {
    /// The maximum number of records in a batch.
    pub const MAX_RECORDS: usize = 100;
}

/// A configured webhook with its delivery status.
#[derive(Debug, PartialEq, Eq)]
pub struct WebhookStatus<'s> {
    pub webhook: &'s Webhook,
    pub progress: &'s WebhookProgress,
    /// How many records wait for it. Those that have left the window count whether or not it selects them.
    pub waiting: usize,
}

impl Webhook {
    /// Whether it receives a record. It receives its own test, whichever events it selects.
    #[must_use]
    pub fn selects(&self, record: &AuditRecord) -> bool {
        record.event == AuditEvent::WebhookTested(self.id)
            || self.events.contains(&EventGroup::Everything)
            || self.events.contains(&record.event.group())
    }
}

impl RealmState {
    /// A webhook's delivery progress.
    #[must_use]
    pub fn webhook_progress(&self, id: WebhookId) -> Option<&WebhookProgress> {
        self.webhooks.get(&id)
    }

    /// The webhooks with their delivery status, in configuration order.
    pub fn webhooks(&self) -> impl Iterator<Item = WebhookStatus<'_>> {
        let webhooks = self.config.iter().flat_map(|config| &config.general.webhooks);
        webhooks.filter_map(move |webhook| {
            let progress = self.webhook_progress(webhook.id)?;
            let in_window =
                self.audit_after(progress.position).filter(|record| webhook.selects(record)).count();
            let evicted = usize::try_from(self.last_evicted().saturating_sub(progress.position));
            let waiting = in_window.saturating_add(evicted.unwrap_or(usize::MAX));
            Some(WebhookStatus { webhook, progress, waiting })
        })
    }

    /// The last record that no webhook waits for.
    #[must_use]
    pub fn last_delivered_record(&self) -> u64 {
        self.webhooks.values().map(|progress| progress.position).min().unwrap_or(self.totals.audit_seq)
    }

    fn last_evicted(&self) -> u64 {
        self.audit.keys().next().map_or(self.totals.audit_seq, |first| first.saturating_sub(1))
    }

    /// What the window has for a webhook after a position, up to a record or to the last one; `None` if it has received all.
    #[must_use]
    pub fn batch_after(&self, webhook: &Webhook, after: u64, until: Option<u64>) -> Option<WebhookBatch<'_>> {
        let last = until.unwrap_or(u64::MAX).min(self.totals.audit_seq);
        if last <= after {
            return None;
        }
        let candidates = self.audit_after(after).take_while(|record| record.seq <= last);
        let records: Vec<_> =
            candidates.filter(|record| webhook.selects(record)).take(WebhookBatch::MAX_RECORDS).collect();
        let to = match records.last() {
            Some(record) if records.len() == WebhookBatch::MAX_RECORDS => record.seq,
            _ => last,
        };
        Some(WebhookBatch { after, to, missed: self.last_evicted().min(last).saturating_sub(after), records })
    }
}
