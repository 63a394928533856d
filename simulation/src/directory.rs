//! A simulated Active Directory: one domain that all nodes share, and that passes the conformance suite. Requests and answers can be
//! slow or lost.
//!
//! A request takes effect when it arrives, even if the node that sent it is down by then. The ledger records each change twice: when
//! it is sent and when it is made.

pub mod account;
pub mod directory_faults;
pub mod domain;
mod port;

pub use account::Rules;
pub use account::User;
pub use directory_faults::Climate;
pub use domain::Domain;

use crate::ledger::{Fact, Ledger};
use directory_faults::{Fate, Weather};
use passquorum_domain::directory::ObjectGuid;
use passquorum_domain::ports::{Clock, DirectoryError, DirectoryReason, Retry};
use passquorum_domain::types::ids::{ConnectionId, NodeId};
use passquorum_domain::types::time::{Span, Timestamp};
use rand::rngs::SmallRng;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

const DC: &str = "dc1.sim.example";

/// The domain controller and the network to it.
pub struct SimulatedController {
    clock: Arc<dyn Clock>,
    ledger: Arc<Ledger>,
    inner: Mutex<Inner>,
    /// Plants a bug: a reset changes the account that has the name now, not the object that was found.
    by_name: bool,
}

struct Inner {
    domain: Domain,
    weather: Weather,
    /// The requests in transit, by their time of arrival and the order in which they were sent.
    under_way: BTreeMap<(Timestamp, u64), Request>,
    sent: u64,
}

type Request = Box<dyn FnOnce(&mut Domain, Timestamp, &Ledger) + Send>;
type Slot<T> = Arc<Mutex<Option<Result<T, DirectoryReason>>>>;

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
        domain: Domain,
        climate: Climate,
        rng: SmallRng,
        clock: Arc<dyn Clock>,
        ledger: Arc<Ledger>,
        by_name: bool,
    ) -> Self {
        let weather = Weather::new(climate, rng);
        let inner = Mutex::new(Inner { domain, weather, under_way: BTreeMap::new(), sent: 0 });
        Self { clock, ledger, inner, by_name }
    }

    /// The connection of one node to the domain.
    #[must_use]
    pub fn seen_by(self: &Arc<Self>, node: NodeId, connection: ConnectionId) -> SimulatedDirectory {
        SimulatedDirectory { controller: Arc::clone(self), node, connection }
    }

    /// Reads the domain, or changes it as a domain administrator would.
    pub fn with<T>(&self, act: impl FnOnce(&mut Domain) -> T) -> T {
        act(&mut lock(&self.inner).domain)
    }

    /// From now on there are no faults. All requests in transit arrive.
    pub fn calm(&self) {
        let mut inner = lock(&self.inner);
        inner.weather.calm();
        inner.arrive((Timestamp(u64::MAX), u64::MAX), &self.ledger);
    }
}

impl Inner {
    /// Carries out all requests up to a point, in order.
    fn arrive(&mut self, up_to: (Timestamp, u64), ledger: &Ledger) {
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
enum Kind {
    Reads,
    Changes(ObjectGuid),
}

impl SimulatedDirectory {
    /// Sends one request, carries it out on arrival, and returns the answer.
    async fn call<T: Send + 'static>(
        &self,
        operation: &'static str,
        kind: Kind,
        act: impl FnOnce(&mut Domain, Timestamp, Note<'_>) -> Result<T, DirectoryReason> + Send + 'static,
    ) -> Result<T, DirectoryError> {
        let controller = &self.controller;
        let now = controller.clock.now();
        let no_answer = match kind {
            Kind::Reads => DirectoryReason::Unreachable,
            Kind::Changes(_) => DirectoryReason::NoAnswer,
        };
        let fate = lock(&controller.inner).weather.draw(self.node, now);
        let (after, answer) = match fate {
            Fate::Down => return Err(error(operation, DirectoryReason::Unreachable)),
            Fate::Lost(span) => {
                pass(span).await;
                return Err(error(operation, no_answer));
            }
            Fate::Arrives { after, answer } => (after, answer),
        };
        let slot: Slot<T> = Arc::default();
        let key = self.send(kind, now.plus(after), Arc::clone(&slot), act);
        pass(after).await;
        lock(&controller.inner).arrive(key, &controller.ledger);
        match answer {
            Ok(span) => pass(span).await,
            Err(span) => {
                pass(span).await;
                return Err(error(operation, no_answer));
            }
        }
        let outcome = lock(&slot).take().unwrap_or(Err(no_answer));
        outcome.map_err(|reason| error(operation, reason))
    }

    fn send<T: Send + 'static>(
        &self,
        kind: Kind,
        arrives: Timestamp,
        slot: Slot<T>,
        act: impl FnOnce(&mut Domain, Timestamp, Note<'_>) -> Result<T, DirectoryReason> + Send + 'static,
    ) -> (Timestamp, u64) {
        let sent = match kind {
            Kind::Reads => None,
            Kind::Changes(guid) => Some(self.controller.ledger.note(Fact::Sent(self.node, guid))),
        };
        let mut inner = lock(&self.controller.inner);
        inner.sent += 1;
        let key = (arrives, inner.sent);
        let request: Request = Box::new(move |domain, at, ledger| {
            let outcome = act(domain, at, Note { ledger, sent });
            *lock(&slot) = Some(outcome);
        });
        inner.under_way.insert(key, request);
        key
    }
}

/// Records changes that were made.
struct Note<'a> {
    ledger: &'a Ledger,
    sent: Option<usize>,
}

impl Note<'_> {
    fn made(&self, guid: ObjectGuid, change: crate::ledger::Change) {
        if let Some(sent) = self.sent {
            self.ledger.note(Fact::Made(sent, guid, change));
        }
    }
}

fn error(operation: &'static str, reason: DirectoryReason) -> DirectoryError {
    let retry = match reason {
        DirectoryReason::Unreachable => Retry::Safe,
        DirectoryReason::NoAnswer => Retry::Unknown,
        _ => Retry::Pointless,
    };
    let ad_code = match reason {
        DirectoryReason::PasswordPolicy => Some(0x52D),
        DirectoryReason::WrongPassword => Some(0x56),
        _ => None,
    };
    DirectoryError { dc: DC.to_owned(), operation, reason, ad_code, retry }
}
