//! A history in memory: entries that a test has put there, followed by the window of the state.

use super::{FakeConsensus, FakeVault};
use passquorum_async_methods::async_methods;
use passquorum_domain::ports::history::{
    CensusUser, History, HistoryEntry, HistoryError, HistoryFilter, HistoryOffset,
};
use passquorum_domain::state::CellKey;
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Timestamp;
use passquorum_sites_engine::audit::audit_text;
use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};

pub(crate) struct FakeHistory {
    consensus: Arc<FakeConsensus>,
    vault: Arc<FakeVault>,
    users: Mutex<BTreeMap<KeyedHash, CensusUser>>,
    pub(crate) older: Mutex<Vec<HistoryEntry>>,
    pub(crate) is_down: AtomicBool,
}

impl FakeHistory {
    pub(super) fn of(consensus: Arc<FakeConsensus>, vault: Arc<FakeVault>) -> Self {
        Self { consensus, vault, users: Mutex::default(), older: Mutex::default(), is_down: false.into() }
    }

    /// Takes all but the latest records out of the state's window.
    pub(crate) fn shrink_window(&self, size: usize) {
        let (full, mut state) = (self.consensus.state(), self.consensus.state());
        for record in full.audit().take(full.audit().count().saturating_sub(size)) {
            let entry = audit_text::history_entry(&*self.vault, &full.flatten_record(record));
            self.older.lock().unwrap().push(entry);
            state.remove_cell(CellKey::Audit(record.seq));
        }
        self.consensus.set_state(state);
    }

    fn times(&self) -> Vec<Timestamp> {
        let state = self.consensus.state();
        let older = self.older.lock().unwrap();
        older.iter().map(|entry| entry.at).chain(state.audit().map(|record| record.at)).collect()
    }

    /// Drops the users who were erased since their last census, as a store does.
    fn apply_erasures(&self) {
        let state = self.consensus.state();
        for erasure in state.audit().filter(|record| record.event == AuditEvent::PersonErased) {
            self.users
                .lock()
                .unwrap()
                .retain(|subject, user| erasure.subject != Some(*subject) || user.seen > erasure.at);
        }
    }

    fn reach(&self) -> Result<(), HistoryError> {
        if self.is_down.load(Ordering::SeqCst) {
            Err(HistoryError("its disk is full".to_owned()))
        } else {
            Ok(())
        }
    }
}

#[async_methods]
impl History for FakeHistory {
    async fn read_entries(
        &self,
        filter: &HistoryFilter,
        before: Option<HistoryOffset>,
        limit: usize,
    ) -> Result<Vec<(HistoryOffset, HistoryEntry)>, HistoryError> {
        self.reach()?;
        let state = self.consensus.state();
        let older = self.older.lock().unwrap();
        let window: Vec<_> = state
            .audit()
            .map(|record| audit_text::history_entry(&*self.vault, &state.flatten_record(record)))
            .collect();
        let is_meant = |entry: &HistoryEntry| {
            let is_theirs = |person| {
                entry.subject == Some(person)
                    || [Actor::User(person), Actor::Helpdesk(person), Actor::Administrator(person)]
                        .contains(&entry.actor)
            };
            (filter.from..filter.until).contains(&entry.at)
                && (filter.events.is_empty() || filter.events.contains(&entry.event.as_str()))
                && filter.person.is_none_or(is_theirs)
        };
        let at = |index: usize| older.get(index).unwrap_or_else(|| &window[index - older.len()]);
        let count = older.len() + window.len();
        let end = before.map_or(count, |HistoryOffset(index)| count.min(index as usize));
        let start = filter.after.map_or(0, |HistoryOffset(index)| index as usize + 1);
        let meant = (start..end).rev().filter(|index| is_meant(at(*index)));
        Ok(meant.take(limit).map(|index| (HistoryOffset(index as u64), at(index).clone())).collect())
    }

    async fn store_users(&self, users: Vec<CensusUser>) -> Result<(), HistoryError> {
        self.reach()
            .map(|()| self.users.lock().unwrap().extend(users.into_iter().map(|user| (user.subject, user))))
    }

    async fn users(&self) -> Result<Vec<CensusUser>, HistoryError> {
        self.apply_erasures();
        self.reach().map(|()| self.users.lock().unwrap().values().cloned().collect())
    }

    async fn user(&self, subject: KeyedHash) -> Result<Option<CensusUser>, HistoryError> {
        self.apply_erasures();
        self.reach().map(|()| self.users.lock().unwrap().get(&subject).cloned())
    }

    async fn first_record_at(&self) -> Result<Option<Timestamp>, HistoryError> {
        self.reach().map(|()| self.times().into_iter().min())
    }

    async fn count_before(&self, until: Timestamp) -> Result<u64, HistoryError> {
        self.reach().map(|()| self.times().into_iter().filter(|at| *at < until).count() as u64)
    }

    async fn last_census_at(&self) -> Result<Option<Timestamp>, HistoryError> {
        self.reach().map(|()| self.users.lock().unwrap().values().map(|user| user.seen).max())
    }
}
