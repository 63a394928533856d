//! A receiver that falls behind the audit window.

use super::*;
use crate::background::history::PendingRecords;
use passquorum_domain::ports::history::FullRecord;
use passquorum_domain::state::apply::AUDIT_WINDOW;
use passquorum_domain::state::ticket::{TicketKind, TicketResult};
use passquorum_domain::types::ids::TicketId;
use passquorum_domain::types::time::Span;
use passquorum_history::{EmbeddedStore, HistoryKeys, HistoryStore as _};
use passquorum_sites_engine::audit::siem::{full_record, related_node};
use serde_json::Value;

const ALICE: KeyedHash = KeyedHash([1; 32]);

/// A real store, which is filled when the test says so.
pub(super) struct MemoryHistory {
    cluster: Arc<Cluster>,
    keyring: Arc<Keyring>,
    store: EmbeddedStore,
}

impl MemoryHistory {
    pub(super) fn new(cluster: Arc<Cluster>, keyring: Arc<Keyring>) -> Self {
        let store = EmbeddedStore::in_memory(HistoryKeys::new(Arc::<Keyring>::clone(&keyring)));
        Self { cluster, keyring, store }
    }

    async fn fill(&self) {
        let state = self.cluster.local_state();
        let head = self.store.head().await.unwrap();
        let keys = HistoryKeys::new(Arc::<Keyring>::clone(&self.keyring));
        let records = state.audit_after(head.as_ref().map_or(0, |head| head.seq));
        let rows =
            records.map(|record| keys.seal_entry(full_record(&state, &*self.keyring, record).flat).unwrap());
        self.store.append(head, rows.collect()).await.unwrap();
        self.store.keep_pending(state, related_node).await.unwrap();
    }
}

#[async_methods]
impl PendingRecords for MemoryHistory {
    async fn find(&self, numbers: Vec<u64>) -> Vec<FullRecord> {
        self.store.find_pending(numbers).await.unwrap()
    }

    async fn read_after(&self, after: u64) -> Vec<FullRecord> {
        self.store.pending_after(after, 130).await.unwrap()
    }
}

impl World {
    async fn act_with_note(&self, action: Action) {
        let at = SystemClock.now();
        let request = RequestId::internal(at, random_uuid(&SystemEntropy));
        let detail = self.history.keyring.seal(KeyPurpose::AuditDetail, &[], b"alice").ok();
        let command = Command { request, at, actor: Actor::Anonymous, detail, action };
        self.cluster.propose(command).await.unwrap().unwrap();
    }

    /// Resets of Alice between other records. Returns the number of the last one.
    async fn reset(&self, times: u64) -> u64 {
        for _ in 0..times {
            self.record(1).await;
            let ticket = TicketId(random_uuid(&SystemEntropy));
            let (kind, life) = (TicketKind::Reset, Span::minutes(1));
            self.act_with_note(Action::OpenTicket { ticket, subject: ALICE, kind, node: ONE, life }).await;
            self.act(Action::CloseTicket { ticket, result: TicketResult::Done }).await;
        }
        self.history.fill().await;
        self.record(0).await
    }
}

/// The records up to `last`, and how many were reported as missed.
async fn receive(siem: &mut Siem, last: u64) -> (Vec<Value>, u64) {
    let (mut records, mut missed) = (Vec::<Value>::new(), 0);
    while records.last().is_none_or(|record| record["seq"].as_u64() < Some(last)) {
        let body: Value = serde_json::from_slice(&siem.next().await.body).unwrap();
        missed += body["missed"].as_u64().unwrap();
        records.extend(body["records"].as_array().unwrap().iter().cloned());
    }
    records.retain(|record| record["seq"].as_u64() <= Some(last));
    (records, missed)
}

#[tokio::test]
async fn a_late_receiver_gets_the_same_records_as_a_prompt_one() {
    let mut pairs = Vec::new();
    for (number, format, events) in [
        (10, RecordFormat::Native, EventGroup::Everything),
        (20, RecordFormat::Flat, EventGroup::Everything),
        (30, RecordFormat::Flat, EventGroup::Accounts),
    ] {
        let prompt = Siem { format, events, ..Siem::start(number, &[]).await };
        pairs.push([prompt, Siem { format, events, ..Siem::start(number + 1, &[Does::Wait]).await }]);
    }
    let world = World::with_webhooks(&pairs.iter().flatten().collect::<Vec<_>>()).await;
    let first = world.reset(1).await;
    let mut prompt_records = Vec::new();
    for [_, late] in &mut pairs {
        soon(async {
            while late.received.is_empty() {
                tokio::task::yield_now().await;
            }
        })
        .await;
    }
    let last = world.reset(120).await;
    for [prompt, _] in &mut pairs {
        prompt_records.push(receive(prompt, last).await);
    }

    // The window now ends between the start and the end of a reset.
    world.record(AUDIT_WINDOW - 31).await;
    assert!(world.cluster.local_state().audit().next().unwrap().seq > first + 300);
    for ([_, late], expected) in pairs.iter_mut().zip(&prompt_records) {
        late.may.notify_one();
        assert_eq!(&receive(late, last).await, expected);
    }
    let counts: Vec<_> = prompt_records.iter().map(|(records, missed)| (records.len(), *missed)).collect();
    assert_eq!(counts, [(364, 0), (364, 0), (242, 0)]);
}

#[tokio::test]
async fn only_what_the_history_lacks_is_missed_and_an_erasure_reaches_the_rest() {
    let mut siem = Siem::start(1, &[Does::Wait]).await;
    let world = World::with_webhooks(&[&siem]).await;
    let delivered = siem.next().await.batch().records.last().unwrap().seq;
    world.reset(3).await;
    world.history.store.release_pending(delivered + 3).await.unwrap();
    let details = async || {
        world
            .history
            .read_after(0)
            .await
            .iter()
            .filter(|record| record.native.detail.is_some() || record.flat.note.is_some())
            .count()
    };
    assert_eq!(details().await, 4);
    world.act(Action::Record { event: AuditEvent::PersonErased, subject: Some(ALICE) }).await;
    world.history.fill().await;
    assert_eq!(details().await, 0);

    // The history does not get these, and two of them leave the window.
    world.record(AUDIT_WINDOW + 2).await;
    siem.may.notify_one();
    for (missed, first) in [(3, delivered + 4), (2, delivered + 13)] {
        let batch = siem.next().await.batch();
        assert_eq!((batch.missed, batch.records[0].seq), (missed, first));
    }
}
