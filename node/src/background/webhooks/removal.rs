//! Sends a removed webhook its remaining records, and then the record of its removal, whichever events it selects.
//!
//! The state no longer has its position, so the next leader does not take this over.

use super::WebhookSender;
use super::batch::OutgoingBatch;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{AuditEvent, AuditRecord};
use passquorum_domain::state::webhook::WebhookBatch;
use passquorum_domain::webhook::Webhook;
use std::sync::Arc;
use tokio::time::sleep;

const MAX_ATTEMPTS: u32 = 5;

impl WebhookSender {
    pub(super) async fn report_removal(
        self: Arc<Self>,
        webhook: Webhook,
        before: Arc<RealmState>,
        state: Arc<RealmState>,
    ) {
        let Some(removal) = find_removal(&webhook, &before, &state) else { return };
        let last = removal.seq.saturating_sub(1);
        let mut position = before.webhook_progress(webhook.id).map_or(last, |progress| progress.position);
        while let Some(batch) = self.batch_after(&state, &webhook, position, Some(last)).await {
            if !batch.is_empty() && !self.send_with_retries(&webhook, &state, &batch).await {
                break;
            }
            position = batch.to;
        }
        let batch = WebhookBatch { after: last, to: removal.seq, missed: 0, records: vec![removal] };
        let batch = self.read_window(&state, &webhook, batch).await;
        self.send_with_retries(&webhook, &state, &batch).await;
    }

    /// Returns whether the receiver accepted the batch.
    async fn send_with_retries(&self, webhook: &Webhook, state: &RealmState, batch: &OutgoingBatch) -> bool {
        let epoch = state.realm().map_or(0, |realm| realm.epoch);
        for failures in 1..=MAX_ATTEMPTS {
            let Err(error) = self.send(webhook, &mut None, state, epoch, batch).await else { return true };
            tracing::warn!(webhook = webhook.name, why = %error, "a removed webhook did not accept its last records");
            sleep(self.timing.retry_delay(failures, &error).min(self.timing.max_backoff)).await;
        }
        false
    }
}

fn find_removal<'s>(
    webhook: &Webhook,
    before: &RealmState,
    state: &'s RealmState,
) -> Option<&'s AuditRecord> {
    state.audit_after(before.totals().audit_seq).find(|record| {
        let AuditEvent::ConfigChanged(revision) = record.event else { return false };
        state
            .revision(revision)
            .is_none_or(|stored| stored.config.general.webhooks.iter().all(|other| other.id != webhook.id))
    })
}
