//! Each node that holds keys fills its history store, as the node's program does. A start may find the store without its last entries,
//! or empty. Meanwhile operators leave notes about users, and erase some of the users.

use crate::clients;
use crate::context::node::{SimPorts, Workload};
use crate::context::{SimContext, SimPhase};
use crate::injected_bug::InjectedBug;
use crate::invariant::{InvariantError, history_complete};
use crate::keys::SimulatedKeys;
use crate::time::SeededEntropy;
use futures::future::BoxFuture;
use passquorum_async_methods::async_methods;
use passquorum_domain::ports::history::{HistoryEntry, HistoryError, HistoryFilter};
use passquorum_domain::ports::{Clock as _, Entropy, Vault};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::types::ids::{KeyedHash, NodeId, RequestId};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Timestamp;
use passquorum_history::{EmbeddedStore, HistoryKeys, HistoryStore as _, peer};
use passquorum_node::background::history::fill::{FillProgress, HistoryFiller};
use passquorum_raft::HistorySource;
use rand::RngExt as _;
use rand::seq::IndexedRandom as _;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use tokio::time::{Instant, sleep};

const STEP_DELAY: Duration = Duration::from_millis(300);
/// After the faults, a store may wait a minute for a voter that is gone.
const FILL_TIMEOUT: Duration = Duration::from_secs(150);

#[derive(Clone)]
pub struct HistoryWorkload {
    vault: Arc<dyn Vault>,
    stores: Arc<Mutex<BTreeMap<NodeId, Arc<EmbeddedStore>>>>,
    plant: Option<InjectedBug>,
}

struct SimulatedHistorySource(Arc<EmbeddedStore>, Option<InjectedBug>);

#[async_methods]
impl HistorySource for SimulatedHistorySource {
    async fn handle(&self, request: &[u8]) -> Option<Vec<u8>> {
        let answer = peer::handle_request(&*self.0, request).await?;
        let lines = answer.split_inclusive(|byte| *byte == b'\n').enumerate();
        let sent = lines.filter(|(index, _)| *index != 1 || self.1 != Some(InjectedBug::CopySkipsEntry));
        Some(sent.flat_map(|(_, line)| line.iter().copied()).collect())
    }
}

impl HistoryWorkload {
    #[must_use]
    pub fn of(seed: u64, plant: Option<InjectedBug>) -> Option<Self> {
        let entropy: Arc<dyn Entropy> = Arc::new(SeededEntropy::new(seed));
        let vault = Arc::new(SimulatedKeys::new(seed).ring(&entropy).ok()?);
        Some(Self { vault, stores: Arc::default(), plant })
    }

    fn store_of(&self, node: NodeId) -> Option<Arc<EmbeddedStore>> {
        self.stores.lock().unwrap_or_else(PoisonError::into_inner).get(&node).cloned()
    }

    /// The store that a new process finds. A commit does not wait for the disk, and a damaged file is set aside.
    async fn reopen(&self, ports: &SimPorts) -> Result<Arc<EmbeddedStore>, HistoryError> {
        let store = Arc::new(EmbeddedStore::in_memory(HistoryKeys::new(Arc::clone(&self.vault))));
        if let Some(before) = self.store_of(ports.node) {
            let mut lot = [0];
            ports.entropy.fill(&mut lot);
            let mut rows = before.rows_after(0, usize::MAX).await?;
            let lost = if lot[0] < 64 { rows.len() } else { usize::from(lot[0] % 32) };
            // An erasure reaches the disk at once.
            let is_erased = |row: &passquorum_history::EntryRow| row.erased_subject().is_some();
            let durable =
                rows.iter().rposition(is_erased).filter(|_| lost < rows.len()).map_or(0, |at| at + 1);
            rows.truncate(rows.len().saturating_sub(lost).max(durable));
            store.append(None, rows).await?;
        }
        self.stores.lock().unwrap_or_else(PoisonError::into_inner).insert(ports.node, Arc::clone(&store));
        Ok(store)
    }

    async fn keep(self, ports: SimPorts) {
        let Ok(store) = self.reopen(&ports).await else { return };
        ports.cluster.share_history(Arc::new(SimulatedHistorySource(Arc::clone(&store), self.plant)));
        let filler = HistoryFiller::new(Arc::clone(&ports.cluster), self.vault, store, None);
        loop {
            if !matches!(filler.fill_batch().await, Ok(FillProgress::More)) {
                sleep(STEP_DELAY).await;
            }
        }
    }

    async fn leave_notes(&self, stage: &SimContext) {
        let mut rng = stage.generator();
        while stage.act() == SimPhase::Faults {
            sleep(STEP_DELAY.mul_f64(rng.random())).await;
            let Some(node) = stage.nodes().choose(&mut rng).cloned() else { continue };
            let subject = Some(KeyedHash([rng.random_range(200..204); 32]));
            let (event, detail) = match rng.random_bool(0.15) {
                true => (AuditEvent::PersonErased, None),
                false => (
                    AuditEvent::PeopleSearched,
                    self.vault.seal(KeyPurpose::AuditDetail, &[], b"a name").ok(),
                ),
            };
            let at = node.clock.now();
            let action = Action::Record { event, subject };
            let request = RequestId::internal(at, clients::uuid(&mut rng));
            clients::propose(&node, Command { request, at, actor: Actor::Realm, detail, action }).await;
        }
    }

    /// Waits until each store has reached a state of the time after the faults, and compares them with it.
    async fn compare(&self, stage: &SimContext) -> Result<(), InvariantError> {
        let deadline = Instant::now() + FILL_TIMEOUT;
        let mut goal: Option<Arc<RealmState>> = None;
        while Instant::now() < deadline {
            sleep(STEP_DELAY).await;
            let mut now = None;
            for node in stage.nodes() {
                if let Some(Ok(state)) = clients::linearizable(&node).await {
                    now = Some(state);
                    break;
                }
            }
            let Some(current) = now else { continue };
            let last = goal.get_or_insert_with(|| Arc::clone(&current)).totals().audit_seq;
            let stays = |id| current.instance(id).is_some_and(|node| node.is_active() && !node.is_leaving());
            let mut stores = Vec::new();
            for node in stage.nodes().iter().filter(|node| node.role.holds_keys() && stays(node.id)) {
                stores.push((node.id, self.entries(node.id).await));
            }
            if stores.iter().all(|(_, entries)| entries.last().is_some_and(|entry| entry.seq >= last)) {
                return stores
                    .iter()
                    .try_for_each(|(node, entries)| history_complete::check(*node, entries, &current));
            }
        }
        Err(InvariantError::new(
            "history-complete",
            format!("a store is behind {FILL_TIMEOUT:?} after the last fault"),
        ))
    }

    /// The entries of a node, oldest first.
    async fn entries(&self, node: NodeId) -> Vec<HistoryEntry> {
        let all = HistoryFilter {
            from: Timestamp(0),
            until: Timestamp(u64::MAX),
            after: None,
            events: Vec::new(),
            person: None,
        };
        let Some(store) = self.store_of(node) else { return Vec::new() };
        let read = store.read(&all, None, usize::MAX).await.unwrap_or_default();
        read.into_iter().rev().map(|(_, entry)| entry).collect()
    }
}

impl Workload for HistoryWorkload {
    fn run(&self, ports: SimPorts) -> BoxFuture<'static, ()> {
        if ports.role.holds_keys() { Box::pin(self.clone().keep(ports)) } else { Box::pin(async {}) }
    }

    fn perform(&self, stage: Arc<SimContext>) -> BoxFuture<'static, ()> {
        let this = self.clone();
        Box::pin(async move {
            this.leave_notes(&stage).await;
            if let Err(broken) = this.compare(&stage).await {
                stage.surroundings.watch.breaks(broken);
            }
        })
    }
}
