//! The storage container for the mirror, in one simulated domain controller. Requests may arrive late or not at all, and answers may
//! get lost.
//!
//! A request may take effect after its sender has given up or crashed. That is how the last write of a frozen leader behaves.

use crate::invariant::InvariantError;
use crate::invariant::mirror_fenced::{FenceChecker, MirrorModel, MirrorWrite};
use crate::monitor::InvariantMonitor;
use crate::time;
use crate::trace::{Trace, TraceEventKind};
use passquorum_async_methods::async_methods;
use passquorum_domain::ports::{
    ContainerContent, ContainerError, DirectoryError, DirectoryErrorKind, Fence, Leadership, RetrySafety,
    StorageContainer,
};
use passquorum_domain::state::RealmState;
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::ids::NodeId;
use rand::rngs::SmallRng;
use rand::{RngExt as _, SeedableRng as _};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::time::sleep;

/// How long a node waits for an answer.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(2);

/// The domain controller, which all nodes of a run share.
pub struct MirrorController {
    trace: Arc<Trace>,
    watch: Arc<InvariantMonitor>,
    blind: bool,
    inner: Mutex<MirrorControllerState>,
}

struct MirrorControllerState {
    rng: SmallRng,
    calm: bool,
    held: Option<ContainerContent>,
    /// The writes in transit, by their time of arrival and the order in which they were sent.
    under_way: BTreeMap<(Duration, u64), InFlightWrite>,
    outcomes: BTreeMap<u64, Result<(), ContainerError>>,
    sent: u64,
    fences: FenceChecker,
    shown: MirrorModel,
}

struct InFlightWrite {
    by: NodeId,
    seen: Option<Fence>,
    fence: Fence,
    document: Blob,
}

/// The fate of one request.
struct RequestFaults {
    there: Duration,
    back: Duration,
    arrives: bool,
    answered: bool,
}

impl MirrorController {
    /// A controller without a container. `blind` plants a bug: the controller accepts every write without comparing the fence.
    #[must_use]
    pub fn new(seed: u64, trace: Arc<Trace>, watch: Arc<InvariantMonitor>, blind: bool) -> Self {
        let inner = MirrorControllerState {
            rng: SmallRng::seed_from_u64(seed ^ 0xdc),
            calm: false,
            held: None,
            under_way: BTreeMap::new(),
            outcomes: BTreeMap::new(),
            sent: 0,
            fences: FenceChecker::default(),
            shown: MirrorModel::default(),
        };
        Self { trace, watch, blind, inner: Mutex::new(inner) }
    }

    /// From now on every request arrives and is answered. Writes in transit still arrive late.
    pub fn calm(&self) {
        self.inner().calm = true;
    }

    #[must_use]
    pub fn is_calm(&self) -> bool {
        self.inner().calm
    }

    /// Records the state that a node has at an index.
    pub fn observe(&self, node: NodeId, index: u64, state: &Arc<RealmState>) {
        if let Err(broken) = self.inner().shown.observe(node, index, state) {
            self.watch.breaks(broken);
        }
    }

    /// Records which node another one believes to lead.
    pub fn believe(&self, belief: Leadership) {
        self.inner().shown.believe(belief);
    }

    /// The content of the container. None while a write is in transit.
    #[must_use]
    pub fn settled(&self) -> Option<ContainerContent> {
        self.arrive(time::now());
        let inner = self.inner();
        inner.held.clone().filter(|_| inner.under_way.is_empty())
    }

    /// Checks that each document that was ever written shows a state that existed, and its leader.
    pub fn judge(&self) -> Result<(), InvariantError> {
        let inner = self.inner();
        inner.fences.written().iter().try_for_each(|written| inner.shown.judge(written))
    }

    /// Applies the writes that have arrived by a time, in the order of their arrival.
    fn arrive(&self, by: Duration) {
        let mut inner = self.inner();
        while let Some(next) = inner.under_way.first_entry().filter(|next| next.key().0 <= by) {
            let ((_, number), write) = next.remove_entry();
            let present = inner.held.as_ref().map(|held| held.fence);
            let outcome = if self.blind || present == write.seen {
                let InFlightWrite { by, fence, document, .. } = write;
                self.trace.record(TraceEventKind::Mirrored(by, fence));
                inner.held = Some(ContainerContent { fence, document: document.clone() });
                if let Err(broken) = inner.fences.observe(MirrorWrite { by, fence, document }) {
                    self.watch.breaks(broken);
                }
                Ok(())
            } else {
                Err(ContainerError::Changed)
            };
            inner.outcomes.insert(number, outcome);
        }
    }

    fn send(&self, write: InFlightWrite, passage: &RequestFaults) -> (Duration, u64) {
        let mut inner = self.inner();
        inner.sent += 1;
        let key = (time::now() + passage.there, inner.sent);
        if passage.arrives {
            inner.under_way.insert(key, write);
        }
        key
    }

    fn passage(&self) -> RequestFaults {
        let mut inner = self.inner();
        let calm = inner.calm;
        let rng = &mut inner.rng;
        let mut ms = |range| Duration::from_millis(rng.random_range(range));
        let quick = ms(1..30);
        let slow = ms(30..12_000);
        let back = ms(1..30);
        let draw = if calm { 9 } else { rng.random_range(0..10) };
        RequestFaults {
            there: if draw < 3 { slow } else { quick },
            back,
            arrives: draw != 3,
            answered: draw != 4,
        }
    }

    fn inner(&self) -> MutexGuard<'_, MirrorControllerState> {
        self.inner.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// The connection of one node to the container.
pub struct SimulatedContainer {
    pub node: NodeId,
    pub controller: Arc<MirrorController>,
}

fn failure(operation: &'static str, reason: DirectoryErrorKind, retry: RetrySafety) -> ContainerError {
    DirectoryError { dc: "dc".to_owned(), operation, reason, ad_code: None, retry }.into()
}

#[async_methods]
impl StorageContainer for SimulatedContainer {
    async fn read(&self) -> Result<Option<ContainerContent>, ContainerError> {
        let passage = self.controller.passage();
        if !passage.arrives || !passage.answered || passage.there > RESPONSE_TIMEOUT {
            sleep(RESPONSE_TIMEOUT).await;
            return Err(failure("read container", DirectoryErrorKind::Unreachable, RetrySafety::Safe));
        }
        let arrives = time::now() + passage.there;
        sleep(passage.there).await;
        self.controller.arrive(arrives);
        let held = self.controller.inner().held.clone();
        sleep(passage.back).await;
        Ok(held)
    }

    async fn remove(&self) -> Result<(), ContainerError> {
        // No simulated operator rebuilds the container.
        Err(failure("remove container", DirectoryErrorKind::Refused, RetrySafety::Pointless))
    }

    async fn compare_and_swap(
        &self,
        expected: Option<Fence>,
        fence: Fence,
        document: &Blob,
    ) -> Result<(), ContainerError> {
        if !self.controller.blind {
            fence.check_not_stale(expected)?;
        }
        let passage = self.controller.passage();
        let write = InFlightWrite { by: self.node, seen: expected, fence, document: document.clone() };
        let (arrives, number) = self.controller.send(write, &passage);
        if !passage.arrives || passage.there > RESPONSE_TIMEOUT {
            sleep(RESPONSE_TIMEOUT).await;
            return Err(failure("write container", DirectoryErrorKind::NoResponse, RetrySafety::Unknown));
        }
        sleep(passage.there).await;
        self.controller.arrive(arrives);
        let outcome = self.controller.inner().outcomes.remove(&number);
        if !passage.answered {
            sleep(RESPONSE_TIMEOUT).await;
            return Err(failure("write container", DirectoryErrorKind::NoResponse, RetrySafety::Unknown));
        }
        sleep(passage.back).await;
        outcome.unwrap_or(Err(ContainerError::Changed))
    }
}
