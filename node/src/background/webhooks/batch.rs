//! Gathers a webhook's next records. They come from the history as far as it has them, since it has noted what the state forgets,
//! such as the node of a ticket. So a record is the same however late it is sent.

use super::WebhookSender;
use passquorum_domain::ports::history::FullRecord;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::webhook::WebhookBatch;
use passquorum_domain::webhook::Webhook;
use passquorum_sites_engine::audit::siem;

/// A range of the audit, with the records that a webhook selects.
pub(super) struct OutgoingBatch {
    pub(super) after: u64,
    pub(super) to: u64,
    /// How many records at the start of the range neither the window nor the history has.
    pub(super) missed: u64,
    pub(super) records: Vec<FullRecord>,
    /// Whether further records may be waiting already.
    pub(super) has_more: bool,
}

impl OutgoingBatch {
    pub(super) fn is_empty(&self) -> bool {
        self.records.is_empty() && self.missed == 0
    }
}

impl WebhookSender {
    /// The next batch after a position, up to a record or to the last one.
    pub(super) async fn batch_after(
        &self,
        state: &RealmState,
        webhook: &Webhook,
        after: u64,
        until: Option<u64>,
    ) -> Option<OutgoingBatch> {
        let window = state.batch_after(webhook, after, until)?;
        if window.missed > 0
            && let Some(batch) = self.read_history(state, webhook, &window).await
        {
            return Some(batch);
        }
        Some(self.read_window(state, webhook, window).await)
    }

    pub(super) async fn read_window(
        &self,
        state: &RealmState,
        webhook: &Webhook,
        window: WebhookBatch<'_>,
    ) -> OutgoingBatch {
        let WebhookBatch { after, to, missed, records } = window;
        let kept = if records.is_empty() || webhook.format.is_native() {
            Vec::new()
        } else {
            self.history.find(records.iter().map(|record| record.seq).collect()).await
        };
        let has_more = records.len() == WebhookBatch::MAX_RECORDS;
        let records = records.into_iter().map(|record| {
            let kept = kept.iter().find(|kept| kept.native.hash == record.hash).cloned();
            kept.unwrap_or_else(|| siem::full_record(state, self.keyring.as_ref(), record))
        });
        OutgoingBatch { after, to, missed, records: records.collect(), has_more }
    }

    /// `None` if the history has none of the records that the window has lost.
    async fn read_history(
        &self,
        state: &RealmState,
        webhook: &Webhook,
        window: &WebhookBatch<'_>,
    ) -> Option<OutgoingBatch> {
        let after = window.after;
        let kept = self.history.read_after(after).await;
        let mut to = kept.first()?.native.seq.checked_sub(1)?;
        let missed = to.checked_sub(after).filter(|missed| *missed < window.missed)?;
        let mut records = Vec::new();
        for mut record in kept {
            if record.native.seq != to.saturating_add(1)
                || to == window.to
                || records.len() == WebhookBatch::MAX_RECORDS
            {
                break;
            }
            // Only the window still has a detail that was erased.
            if let Some(native) =
                state.audit_after(to).next().filter(|native| native.hash == record.native.hash)
            {
                record.native.clone_from(native);
            }
            to = record.native.seq;
            records.extend(webhook.selects(&record.native).then_some(record));
        }
        Some(OutgoingBatch { after, to, missed, records, has_more: true })
    }
}
