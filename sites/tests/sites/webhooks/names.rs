//! Names and notes in flat records: only by choice, and never at the price of a long wait.

#![expect(clippy::unwrap_used, reason = "what a test reads must be there")]

use crate::fakes::World;
use passquorum_async_methods::async_methods;
use passquorum_domain::ports::history::{
    CensusUser, History, HistoryEntry, HistoryError, HistoryFilter, HistoryOffset,
};
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Timestamp;
use passquorum_domain::webhook::RecordDetail::{self, Note, Operator, Person};
use passquorum_sites_engine::audit::siem;
use passquorum_sites_engine::audit::siem::{DisclosedData, SiemRecord};
use passquorum_sites_engine::census::logon_names::{CensusNames, LogonNames};
use passquorum_sites_engine::ports::Ports;
use passquorum_sites_engine::user_count;
use std::collections::BTreeSet;
use std::sync::Arc;
use tokio::sync::watch;

/// A history that stores a census only when the test allows it.
struct Census {
    may_store: watch::Sender<bool>,
    started: watch::Sender<u32>,
    users: watch::Sender<Vec<CensusUser>>,
}

#[async_methods]
impl History for Census {
    async fn read_entries(
        &self,
        _: &HistoryFilter,
        _: Option<HistoryOffset>,
        _: usize,
    ) -> Result<Vec<(HistoryOffset, HistoryEntry)>, HistoryError> {
        Ok(Vec::new())
    }

    async fn store_users(&self, users: Vec<CensusUser>) -> Result<(), HistoryError> {
        self.started.send_modify(|started| *started += 1);
        self.may_store.subscribe().wait_for(|may| *may).await.unwrap();
        self.users.send_replace(users);
        Ok(())
    }

    async fn users(&self) -> Result<Vec<CensusUser>, HistoryError> {
        Ok(self.users.borrow().clone())
    }

    async fn user(&self, subject: KeyedHash) -> Result<Option<CensusUser>, HistoryError> {
        Ok(self.users.borrow().iter().find(|user| user.subject == subject).cloned())
    }

    async fn first_record_at(&self) -> Result<Option<Timestamp>, HistoryError> {
        Ok(None)
    }

    async fn count_before(&self, _: Timestamp) -> Result<u64, HistoryError> {
        Ok(0)
    }

    async fn last_census_at(&self) -> Result<Option<Timestamp>, HistoryError> {
        Ok(self.users.borrow().first().map(|user| user.seen))
    }
}

fn with_census(world: &World, may_store: bool) -> (Arc<Census>, CensusNames) {
    let started = watch::Sender::new(0);
    let users = watch::Sender::new(Vec::new());
    let census = Arc::new(Census { may_store: watch::Sender::new(may_store), started, users });
    let names = CensusNames::new(Ports { history: census.clone(), ..world.ports() });
    (census, names)
}

async fn user(world: &World, name: &str) -> CensusUser {
    let ports = world.ports();
    let (_, users) = user_count::take_census(&ports, &ports.local_config().unwrap()).await.unwrap();
    users.into_iter().find(|user| user.name.contains(name)).unwrap()
}

#[tokio::test(start_paused = true)]
async fn a_record_holds_the_personal_data_that_was_chosen_and_no_other() {
    let world = World::new();
    let alice = user(&world, "alice").await;
    let bob = user(&world, "bob").await;
    let ports = world.ports();
    ports
        .record_audit(Actor::Helpdesk(bob.subject), AuditEvent::LockLifted, Some(alice.subject), "Why")
        .await
        .unwrap();
    let state = world.consensus.state();
    let (_, census) = with_census(&world, true);
    let record = state.audit().next_back().unwrap();
    let names = census.resolve(siem::users_to_name(&[record], &RecordDetail::ALL.into())).await;
    for (details, expected) in [
        (vec![], [None, None, None]),
        (vec![Person], [Some(alice.name), None, None]),
        (vec![Operator], [None, Some(bob.name), None]),
        (vec![Note], [None, None, Some("Why".to_owned())]),
    ] {
        let disclosure = DisclosedData { details: details.into_iter().collect(), names: names.clone() };
        let flat = SiemRecord::from_audit(&state, ports.vault.as_ref(), record, &disclosure);
        assert_eq!([flat.person, flat.operator, flat.note], expected);
    }
    assert!(siem::users_to_name(&[record], &[Note].into()).is_empty());
}

#[tokio::test(start_paused = true)]
async fn a_slow_census_leaves_the_name_out_runs_once_and_serves_later_records() {
    let world = World::new();
    let alice = user(&world, "alice").await;
    let subjects = || BTreeSet::from([alice.subject]);
    world.history.is_down.store(true, std::sync::atomic::Ordering::SeqCst);
    assert!(CensusNames::new(world.ports()).resolve(subjects()).await.is_empty(), "this history fails");
    let (census, names) = with_census(&world, false);
    for _ in 0..3 {
        assert!(names.resolve(subjects()).await.is_empty());
    }
    assert_eq!(*census.started.borrow(), 1);
    census.may_store.send_replace(true);
    census.users.subscribe().wait_for(|users| !users.is_empty()).await.unwrap();
    assert_eq!(names.resolve(subjects()).await.get(&alice.subject), Some(&alice.name));
}
