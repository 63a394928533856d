//! A simulated Active Directory: one domain that all nodes share, and that passes the conformance suite. Requests and answers can be
//! slow or lost.
//!
//! A request takes effect when it arrives, even if the node that sent it is down by then. The ledger records each change twice: when
//! it is sent and when it is made.

pub mod directory_faults;
mod port;

pub use directory_faults::FaultRates;

use crate::fact_log::{Fact, FactLog};
use directory_faults::{CallDelivery, DirectoryFaultInjector};
use passquorum_ad_sync::memory::{MemoryDomain, to_error};
use passquorum_domain::directory::ObjectGuid;
use passquorum_domain::ports::{Clock, DirectoryError, DirectoryErrorKind};
use passquorum_domain::types::ids::{ConnectionId, NodeId};
use passquorum_domain::types::time::{Span, Timestamp};
use rand::rngs::SmallRng;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

pub(crate) const DC_HOST: &str = "dc1.sim.example";

/// The domain controller and the network to it.
pub struct SimulatedController {
    clock: Arc<dyn Clock>,
    ledger: Arc<FactLog>,
    inner: Mutex<SimulatedControllerState>,
    /// Plants a bug: a reset changes the account that has the name now, not the object that was found.
    found_by: Option<FoundNames>,
}

struct SimulatedControllerState {
    domain: MemoryDomain,
    weather: DirectoryFaultInjector,
    /// The requests in transit, by their time of arrival and the order in which they were sent.
    under_way: BTreeMap<(Timestamp, u64), InFlightRequest>,
    sent: u64,
}

/// The name by which each user was last found.
type FoundNames = Arc<Mutex<BTreeMap<ObjectGuid, String>>>;
type InFlightRequest = Box<dyn FnOnce(&mut MemoryDomain, Timestamp, &FactLog) + Send>;
type ResultSlot<T> = Arc<Mutex<Option<Result<T, DirectoryErrorKind>>>>;

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

async fn pass(span: Span) {
    if span > Span(0) {
        tokio::time::sleep(Duration::from_millis(span.0)).await;
    }
}

impl SimulatedController {
    /// A domain with an accurate clock.
    #[must_use]
    pub fn new(
        domain: MemoryDomain,
        climate: FaultRates,
        rng: SmallRng,
        clock: Arc<dyn Clock>,
        ledger: Arc<FactLog>,
        by_name: bool,
    ) -> Self {
        let weather = DirectoryFaultInjector::new(climate, rng);
        let inner =
            Mutex::new(SimulatedControllerState { domain, weather, under_way: BTreeMap::new(), sent: 0 });
        Self { clock, ledger, inner, found_by: by_name.then(Arc::default) }
    }

    /// The connection of one node to the domain.
    #[must_use]
    pub fn seen_by(self: &Arc<Self>, node: NodeId, connection: ConnectionId) -> SimulatedDirectory {
        SimulatedDirectory { controller: Arc::clone(self), node, connection }
    }

    /// Reads the domain, or changes it as a domain administrator would.
    pub fn with<T>(&self, act: impl FnOnce(&mut MemoryDomain) -> T) -> T {
        act(&mut lock(&self.inner).domain)
    }

    /// From now on there are no faults. All requests in transit arrive.
    pub fn calm(&self) {
        let mut inner = lock(&self.inner);
        inner.weather.calm();
        inner.arrive((Timestamp(u64::MAX), u64::MAX), &self.ledger);
    }
}

impl SimulatedControllerState {
    /// Carries out all requests up to a point, in order.
    fn arrive(&mut self, up_to: (Timestamp, u64), ledger: &FactLog) {
        while let Some(entry) = self.under_way.first_entry().filter(|entry| *entry.key() <= up_to) {
            let at = entry.key().0;
            entry.remove()(&mut self.domain, at, ledger);
        }
    }
}

/// The connection of one node to the domain.
#[derive(Clone)]
pub struct SimulatedDirectory {
    controller: Arc<SimulatedController>,
    node: NodeId,
    connection: ConnectionId,
}

/// Whether a request changes a user. Without an answer the outcome of a change is unknown.
#[derive(Clone, Copy)]
enum AccessKind {
    Read,
    Write(ObjectGuid),
}

impl SimulatedDirectory {
    /// Sends one request, carries it out on arrival, and returns the answer.
    async fn call<T: Send + 'static>(
        &self,
        operation: &'static str,
        kind: AccessKind,
        act: impl FnOnce(&mut MemoryDomain, Timestamp, ChangeRecorder<'_>) -> Result<T, DirectoryErrorKind>
        + Send
        + 'static,
    ) -> Result<T, DirectoryError> {
        let controller = &self.controller;
        let now = controller.clock.now();
        let no_answer = match kind {
            AccessKind::Read => DirectoryErrorKind::Unreachable,
            AccessKind::Write(_) => DirectoryErrorKind::NoResponse,
        };
        let fate = lock(&controller.inner).weather.draw(self.node, now);
        let (after, answer) = match fate {
            CallDelivery::Down => return Err(to_error(DC_HOST, operation, DirectoryErrorKind::Unreachable)),
            CallDelivery::Lost(span) => {
                pass(span).await;
                return Err(to_error(DC_HOST, operation, no_answer));
            }
            CallDelivery::Delivered { after, answer } => (after, answer),
        };
        let slot: ResultSlot<T> = Arc::default();
        let key = self.send(kind, now.plus(after), Arc::clone(&slot), act);
        pass(after).await;
        lock(&controller.inner).arrive(key, &controller.ledger);
        match answer {
            Ok(span) => pass(span).await,
            Err(span) => {
                pass(span).await;
                return Err(to_error(DC_HOST, operation, no_answer));
            }
        }
        let outcome = lock(&slot).take().unwrap_or(Err(no_answer));
        outcome.map_err(|reason| to_error(DC_HOST, operation, reason))
    }

    fn send<T: Send + 'static>(
        &self,
        kind: AccessKind,
        arrives: Timestamp,
        slot: ResultSlot<T>,
        act: impl FnOnce(&mut MemoryDomain, Timestamp, ChangeRecorder<'_>) -> Result<T, DirectoryErrorKind>
        + Send
        + 'static,
    ) -> (Timestamp, u64) {
        let sent = match kind {
            AccessKind::Read => None,
            AccessKind::Write(guid) => Some(self.controller.ledger.note(Fact::ChangeSent(self.node, guid))),
        };
        let mut inner = lock(&self.controller.inner);
        inner.sent += 1;
        let key = (arrives, inner.sent);
        let request: InFlightRequest = Box::new(move |domain, at, ledger| {
            let outcome = act(domain, at, ChangeRecorder { ledger, sent });
            *lock(&slot) = Some(outcome);
        });
        inner.under_way.insert(key, request);
        key
    }
}

/// Records changes that were made.
struct ChangeRecorder<'a> {
    ledger: &'a FactLog,
    sent: Option<usize>,
}

impl ChangeRecorder<'_> {
    fn made(&self, guid: ObjectGuid, change: crate::fact_log::AppliedChange) {
        if let Some(sent) = self.sent {
            self.ledger.note(Fact::ChangeApplied(sent, guid, change));
        }
    }
}
