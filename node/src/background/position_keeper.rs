//! Lets the leader keep a signed position of the log in each directory, and stop the realm if its log lacks the entry that it finds there.
//!
//! Invariants: a position is replaced only after it was compared; a directory that fails, and a text that cannot be verified, stop nothing.
//!
//! No change waits for the position, or each reset would fail with the directory's write.

mod directories;

pub(crate) use directories::DirectoryPlaces;

use crate::realm::position_mark::PositionMark;
use futures::future::join_all;
use passquorum_async_methods::async_methods;
use passquorum_domain::ports::{Consensus as _, DirectoryError, LeaderRead, LeaderReads as _};
use passquorum_domain::state::RealmState;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_raft::{Cluster, RollbackCheck};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;
use tokio::time::{Instant, sleep};

const TICK: Duration = Duration::from_millis(250);
const READ_INTERVAL: Duration = Duration::from_secs(10);
/// Each write is replicated to every domain controller.
pub const WRITE_INTERVAL: Duration = Duration::from_secs(60);

/// The directories, and the key that signs for them.
#[async_methods]
pub trait PositionPlaces: Send + Sync + 'static {
    fn list(&self) -> Vec<ConnectionId>;

    /// False while it is known to fail.
    fn is_worth_asking(&self, place: ConnectionId) -> bool;

    async fn read(&self, place: ConnectionId) -> Result<Vec<String>, DirectoryError>;

    /// Adds a text, and then removes the former ones. Does nothing without the right to write.
    async fn replace(&self, place: ConnectionId, text: &str, former: &[String])
    -> Result<(), DirectoryError>;

    fn sign(&self, state: &RealmState, text: &str) -> Option<Vec<u8>>;

    fn is_authentic(&self, state: &RealmState, mark: &PositionMark) -> bool;
}

struct PositionKeeper<P> {
    cluster: Arc<Cluster>,
    places: P,
    /// The last term in which a directory was compared.
    compared_term: AtomicU64,
}

/// A directory whose positions the log has.
struct Comparison {
    read: LeaderRead,
    /// The highest index among them.
    index: u64,
    former: Vec<String>,
}

/// The last try to read one directory.
#[derive(Clone, Copy)]
struct Round {
    at: Instant,
    term: u64,
    /// It has written what was irreversible up to this index, or tried to.
    index: u64,
}

/// Runs until it is dropped.
pub async fn run(cluster: Arc<Cluster>, places: impl PositionPlaces) {
    let keeper = Arc::new(PositionKeeper { cluster, places, compared_term: AtomicU64::new(0) });
    let check: Arc<dyn RollbackCheck> = Arc::clone(&keeper) as _;
    keeper.cluster.set_rollback_check(Arc::downgrade(&check));
    loop {
        let places = keeper.places.list();
        let changed = async {
            while keeper.places.list() == places {
                sleep(TICK).await;
            }
        };
        tokio::select! {
            biased;
            () = changed => {}
            _ = join_all(places.iter().map(|place| keeper.keep(*place))), if !places.is_empty() => {}
        }
    }
}

#[async_methods]
impl<P: PositionPlaces> RollbackCheck for PositionKeeper<P> {
    async fn check_once(&self) {
        if self.leading_term().is_some_and(|term| term != self.compared_term.load(Ordering::SeqCst)) {
            let compared = join_all(self.places.list().into_iter().map(|place| self.compare(place))).await;
            compared.iter().flatten().for_each(|comparison| self.note_compared(comparison));
        }
    }
}

impl<P: PositionPlaces> PositionKeeper<P> {
    fn leading_term(&self) -> Option<u64> {
        let term = self.cluster.leadership().borrow().term_of(self.cluster.node_id());
        term.filter(|_| !self.cluster.is_rolled_back())
    }

    fn note_compared(&self, comparison: &Comparison) {
        self.compared_term.store(comparison.read.term, Ordering::SeqCst);
    }

    async fn keep(&self, place: ConnectionId) {
        let (mut last, mut written_at): (Option<Round>, Option<Instant>) = (None, None);
        let mut settled_term = 0;
        loop {
            sleep(TICK).await;
            let Some(term) = self.leading_term().filter(|_| self.places.is_worth_asking(place)) else {
                continue;
            };
            let may_write = written_at.is_none_or(|at| at.elapsed() >= WRITE_INTERVAL);
            let index = if may_write { self.cluster.last_irreversible_index() } else { 0 };
            if last.is_some_and(|last| {
                last.term == term && index <= last.index && last.at.elapsed() < READ_INTERVAL
            }) {
                continue;
            }
            last = Some(Round { at: Instant::now(), term, index });
            let Some(comparison) = self.compare(place).await else { continue };
            self.note_compared(&comparison);
            // What an earlier leader has left unwritten must not delay the first change of this one.
            let is_first = std::mem::replace(&mut settled_term, term) != term;
            if index > comparison.index && self.write(place, &comparison).await && !is_first {
                written_at = Some(Instant::now());
            }
        }
    }

    /// None if that is not possible now, or if it has stopped the realm.
    async fn compare(&self, place: ConnectionId) -> Option<Comparison> {
        let texts = self.places.read(place).await;
        let texts =
            texts.inspect_err(|error| tracing::debug!(%error, "cannot read the position of the log")).ok()?;
        let read = self.cluster.read_as_leader().await.ok()?;
        let mut marks: Vec<_> = texts.iter().filter_map(|text| PositionMark::parse(text)).collect();
        marks.retain(|mark| mark.is_replaced_by(&read.state));
        let mut index = 0;
        for mark in &marks {
            if mark.binds(&read.state) && self.places.is_authentic(&read.state, mark) {
                if self.cluster.stop_if_lost(mark.position, &read).await {
                    return None;
                }
                index = index.max(mark.position.id.index);
            }
        }
        Some(Comparison { read, index, former: marks.iter().map(ToString::to_string).collect() })
    }

    async fn write(&self, place: ConnectionId, Comparison { read, former, .. }: &Comparison) -> bool {
        let state = &read.state;
        let Some((realm, position)) = state.realm().zip(self.cluster.position().await) else { return false };
        let accepted_at = state.rollback_accepted_at();
        let mut mark = PositionMark {
            realm: realm.id,
            epoch: realm.epoch,
            accepted_at,
            position,
            signature: Vec::new(),
        };
        let Some(signature) = self.places.sign(state, &mark.signed_text()) else { return false };
        mark.signature = signature;
        let written = self.places.replace(place, &mark.to_string(), former).await;
        written.inspect_err(|error| tracing::warn!(%error, "cannot write the position of the log")).is_ok()
    }
}
