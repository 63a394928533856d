//! A history in memory: entries that a test has put there, followed by the window of the state.

use super::{FakeConsensus, FakeVault};
use async_trait::async_trait;
use passquorum_domain::ports::history::{
    CensusUser, History, HistoryEntry, HistoryError, HistoryFilter, HistoryOffset,
};
use passquorum_domain::state::audit::Actor;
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

    fn reach(&self) -> Result<(), HistoryError> {
        if self.is_down.load(Ordering::SeqCst) {
            Err(HistoryError("its disk is full".to_owned()))
        } else {
            Ok(())
        }
    }
}

#[async_trait]
impl History for FakeHistory {
    async fn read(
        &self,
        selection: &HistoryFilter,
        before: Option<HistoryOffset>,
        most: usize,
    ) -> Result<Vec<(HistoryOffset, HistoryEntry)>, HistoryError> {
        self.reach()?;
        let state = self.consensus.state();
        let older = self.older.lock().unwrap();
        let window: Vec<_> =
            state.audit().map(|record| audit_text::entry(&*self.vault, &state.flat(record))).collect();
        let is_meant = |entry: &HistoryEntry| {
            let is_theirs = |person| {
                entry.subject == Some(person)
                    || [Actor::User(person), Actor::Helpdesk(person), Actor::Administrator(person)]
                        .contains(&entry.actor)
            };
            (selection.from..selection.until).contains(&entry.at)
                && (selection.events.is_empty() || selection.events.contains(&entry.event.as_str()))
                && selection.person.is_none_or(is_theirs)
        };
        let at = |place: usize| older.get(place).unwrap_or_else(|| &window[place - older.len()]);
        let end = before.map_or(older.len() + window.len(), |HistoryOffset(place)| place as usize);
        let meant = (0..end).rev().filter(|place| is_meant(at(*place)));
        Ok(meant.take(most).map(|place| (HistoryOffset(place as u64), at(place).clone())).collect())
    }

    async fn keep_users(&self, users: Vec<CensusUser>) -> Result<(), HistoryError> {
        self.reach()
            .map(|()| self.users.lock().unwrap().extend(users.into_iter().map(|user| (user.subject, user))))
    }

    async fn users(&self) -> Result<Vec<CensusUser>, HistoryError> {
        self.reach().map(|()| self.users.lock().unwrap().values().cloned().collect())
    }

    async fn user(&self, subject: KeyedHash) -> Result<Option<CensusUser>, HistoryError> {
        self.reach().map(|()| self.users.lock().unwrap().get(&subject).cloned())
    }

    async fn counted_at(&self) -> Result<Option<Timestamp>, HistoryError> {
        self.reach().map(|()| self.users.lock().unwrap().values().map(|user| user.seen).max())
    }
}
