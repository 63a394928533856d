//! Sends the steps of users from DMZ nodes to voters. A DMZ node sends a step to one voter,
//! over a connection that the voter has opened. The voter's [`Gateway`] carries it out. A node that holds keys sends
//! steps in the same way while it cannot reach a directory.
//!
//! This module knows neither the contents of the steps nor of the answers. It limits the size of both. Each voter
//! also limits how many steps one node may run at the same time and within a period. Steps above the limit are
//! refused before they are read.
//!
//! The voters are used in turn. The caller recognises the answer of a voter that cannot serve anybody, such as one
//! that is cut off from the other voters. Such a voter is tried last for a while, and a step that is safe to repeat
//! is sent to the next one.

use crate::transport::client::{CallError, PeerPool};
use crate::transport::refuse::record_refusal;
use crate::transport::request::{MAX_RESPONSE_BYTES, PeerRequestKind};
use crate::wire::{GatewayResponse, WireMessage};
use bytes::Bytes;
use passquorum_async_methods::async_methods;
use passquorum_domain::ports::Clock;
use passquorum_domain::rate_limit::{LimitKind, RefusalCounters, SourceSemaphore, WindowLimiter};
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::time::{Span, Timestamp};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};
use std::time::Duration;
use tokio::sync::RwLock;
use zeroize::Zeroizing;

/// How many steps of one node a voter runs at the same time.
const MAX_CONCURRENT_STEPS: usize = 64;
/// How many steps of one node a voter accepts within [`RATE_WINDOW`].
const MAX_STEPS_PER_WINDOW: u32 = 1200;
const RATE_WINDOW: Span = Span::seconds(10);
/// How long a voter that cannot serve anybody is avoided. For steps that must not be repeated the time is twice as
/// long, so that the voter is first tried again with a step that another voter could repeat.
const VOTER_COOLDOWN: Span = Span::seconds(30);
/// The time limit for a voter's answer, which is longer than any call to a directory.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(50);
/// The largest size of the envelope around an answer.
const MAX_ENVELOPE_BYTES: usize = 1024;

/// Carries out the steps of users of DMZ nodes.
#[async_methods]
pub trait Gateway: Send + Sync {
    /// Carries out a step that a DMZ node has forwarded. Returns `None` if this node cannot serve now;
    /// nothing was done then. An empty request only asks that, and must have no effect.
    async fn handle(&self, dmz_node: NodeId, request: Zeroizing<Vec<u8>>) -> Option<Vec<u8>>;

    /// Does the same for a node that holds keys. Such a step is never forwarded again.
    async fn handle_for_key_holder(&self, _request: Zeroizing<Vec<u8>>) -> Option<Vec<u8>> {
        None
    }
}

/// Whether a step may be sent again if its outcome is unknown.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ResendSafety {
    /// It changes nothing.
    Safe,
    /// It may change something.
    Unsafe,
}

/// Why there is no answer from a voter.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum GatewayError {
    /// No voter can be reached, or none can serve now. Nothing was done.
    #[error("this node can reach no voter of the realm; nothing was done")]
    NoVoter,
    /// This node has sent too many requests. Nothing was done.
    #[error("this node sends the voters more requests than they accept; nothing was done")]
    Busy,
    /// The request was sent, but its outcome is unknown.
    #[error("the request was sent to a voter, but the voter did not answer")]
    Lost,
}

/// Limits and runs the steps on a voter, and chooses the voter on a DMZ node.
pub(crate) struct GatewayDispatcher {
    gateway: OnceLock<Arc<dyn Gateway>>,
    /// Whether new steps are refused. Each running step holds a read lock.
    closed: RwLock<bool>,
    semaphore: Arc<SourceSemaphore<NodeId>>,
    limiter: WindowLimiter<NodeId>,
    clock: Arc<dyn Clock>,
    refusals: Arc<RefusalCounters>,
    turn: AtomicUsize,
    /// When each voter last showed that it cannot serve anybody.
    cooldowns: Mutex<BTreeMap<NodeId, Timestamp>>,
}

impl GatewayDispatcher {
    pub(crate) fn new(clock: Arc<dyn Clock>, refusals: Arc<RefusalCounters>) -> Self {
        Self {
            gateway: OnceLock::new(),
            closed: RwLock::new(false),
            semaphore: SourceSemaphore::new(MAX_CONCURRENT_STEPS),
            limiter: WindowLimiter::new(MAX_STEPS_PER_WINDOW, RATE_WINDOW),
            clock,
            refusals,
            turn: AtomicUsize::new(0),
            cooldowns: Mutex::default(),
        }
    }

    /// Starts accepting steps.
    pub(crate) fn open(&self, gateway: Arc<dyn Gateway>) {
        if self.gateway.set(gateway).is_err() {
            tracing::error!("the gateway is already open");
        }
    }

    fn lock_cooldowns(&self) -> MutexGuard<'_, BTreeMap<NodeId, Timestamp>> {
        self.cooldowns.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Makes a voter the last choice for a while.
    fn start_cooldown(&self, voter: NodeId) {
        self.lock_cooldowns().insert(voter, self.clock.now());
    }

    fn is_cooling_down(&self, voter: NodeId, resend: ResendSafety) -> bool {
        let cooldown = match resend {
            ResendSafety::Safe => VOTER_COOLDOWN,
            ResendSafety::Unsafe => Span(VOTER_COOLDOWN.0 * 2),
        };
        self.lock_cooldowns().get(&voter).is_some_and(|at| self.clock.now().since(*at) < cooldown)
    }

    /// All voters, starting with a different one each time. Voters to avoid come last.
    fn round_robin(&self, voters: &BTreeSet<NodeId>, resend: ResendSafety) -> Vec<NodeId> {
        let mut voters: Vec<_> = voters.iter().copied().collect();
        if !voters.is_empty() {
            let turn = self.turn.fetch_add(1, Ordering::Relaxed) % voters.len();
            voters.rotate_left(turn);
        }
        voters.sort_by_cached_key(|voter| self.is_cooling_down(*voter, resend));
        voters
    }

    /// Carries out a step of another node, unless that node has reached its limit.
    pub(crate) async fn dispatch(
        &self,
        from: NodeId,
        kind: PeerRequestKind,
        request: Zeroizing<Vec<u8>>,
    ) -> GatewayResponse {
        let Some(gateway) = self.gateway.get() else { return GatewayResponse::NotNow };
        let Some(_open) = self.closed.try_read().ok().filter(|closed| !**closed) else {
            return GatewayResponse::NotNow;
        };
        let now = self.clock.now();
        let permit = match self.limiter.retry_after(from, now) {
            Some(_) => None,
            None => self.semaphore.try_acquire(from),
        };
        let Some(_permit) = permit else {
            record_refusal(&self.refusals, LimitKind::Gateway);
            return GatewayResponse::Busy;
        };
        self.limiter.record_failure(from, now);
        let response = match kind {
            PeerRequestKind::ForwardStep => gateway.handle_for_key_holder(request).await,
            _ => gateway.handle(from, request).await,
        };
        match response {
            Some(response) if response.len() < MAX_RESPONSE_BYTES - MAX_ENVELOPE_BYTES => {
                GatewayResponse::Handled(response)
            }
            Some(response) => {
                tracing::error!(
                    bytes = response.len(),
                    "cannot send the answer to a forwarded step: it is too large"
                );
                GatewayResponse::TooLarge
            }
            None => GatewayResponse::NotNow,
        }
    }

    /// Sends a step to one of these nodes, each with its address; see `Cluster::forward_to_voter`.
    pub(crate) async fn forward(
        &self,
        peers: &PeerPool,
        kind: PeerRequestKind,
        targets: &BTreeMap<NodeId, String>,
        request: Zeroizing<Vec<u8>>,
        resend: ResendSafety,
        is_cut_off: fn(&[u8]) -> bool,
    ) -> Result<Vec<u8>, GatewayError> {
        let request = Bytes::from_owner(request);
        let mut error = GatewayError::NoVoter;
        let mut fallback = None;
        let voters = self.round_robin(&targets.keys().copied().collect(), resend);
        for voter in voters {
            // This voter recently gave the same answer, and would take as long to give it again.
            if fallback.is_some() && self.is_cooling_down(voter, ResendSafety::Unsafe) {
                continue;
            }
            let address = targets.get(&voter).map_or("", String::as_str);
            let response = peers.call(voter, address, kind, request.clone(), RESPONSE_TIMEOUT).await;
            let response = match response.as_deref().map(GatewayResponse::decode) {
                Ok(Ok(response)) => response,
                Err(CallError::NotSent(_) | CallError::Busy | CallError::Refused(_)) => continue,
                Ok(Err(_)) | Err(CallError::Lost) if resend == ResendSafety::Safe => continue,
                Ok(Err(_)) | Err(CallError::Lost) => return Err(GatewayError::Lost),
            };
            match response {
                GatewayResponse::Handled(response) if is_cut_off(&response) => {
                    self.start_cooldown(voter);
                    if resend == ResendSafety::Unsafe {
                        return Ok(response);
                    }
                    fallback = Some(response);
                }
                GatewayResponse::Handled(response) => return Ok(response),
                GatewayResponse::Busy => error = GatewayError::Busy,
                GatewayResponse::TooLarge if resend == ResendSafety::Unsafe => {
                    return Err(GatewayError::Lost);
                }
                GatewayResponse::TooLarge | GatewayResponse::NotNow => {}
            }
        }
        fallback.ok_or(error)
    }

    /// Accepts no more steps, and waits for the running ones.
    pub(crate) async fn close(&self) {
        *self.closed.write().await = true;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::transport::refuse::tests::Hand;
    use std::future::ready;
    use tokio::sync::Semaphore;

    struct Echo;

    #[async_methods]
    impl Gateway for Echo {
        async fn handle(&self, _: NodeId, request: Zeroizing<Vec<u8>>) -> Option<Vec<u8>> {
            Some(request.to_vec())
        }
    }

    fn dispatcher() -> (GatewayDispatcher, Arc<Hand>) {
        let clock = Arc::new(Hand::default());
        let dispatcher = GatewayDispatcher::new(
            Arc::clone(&clock) as _,
            RefusalCounters::new(Arc::clone(&clock) as Arc<dyn Clock>),
        );
        assert!(dispatcher.gateway.set(Arc::new(Echo)).is_ok());
        (dispatcher, clock)
    }

    async fn dispatch(dispatcher: &GatewayDispatcher, node: u64) -> GatewayResponse {
        dispatcher.dispatch(NodeId(node), PeerRequestKind::Gateway, Zeroizing::new(vec![1])).await
    }

    #[tokio::test]
    async fn a_node_that_asks_too_much_at_a_time_is_refused_and_another_is_not() {
        let (dispatcher, _) = dispatcher();
        let held: Vec<_> =
            (0..MAX_CONCURRENT_STEPS).map(|_| dispatcher.semaphore.try_acquire(NodeId(4)).unwrap()).collect();
        assert_eq!(dispatch(&dispatcher, 4).await, GatewayResponse::Busy);
        assert_eq!(dispatcher.refusals.count(LimitKind::Gateway), 1);
        assert_eq!(dispatch(&dispatcher, 5).await, GatewayResponse::Handled(vec![1]));
        drop(held);
        assert_eq!(dispatch(&dispatcher, 4).await, GatewayResponse::Handled(vec![1]));
    }

    #[tokio::test]
    async fn a_node_that_asks_too_often_is_refused_until_its_time_is_over() {
        let (dispatcher, clock) = dispatcher();
        for _ in 0..MAX_STEPS_PER_WINDOW {
            assert_eq!(dispatch(&dispatcher, 4).await, GatewayResponse::Handled(vec![1]));
        }
        assert_eq!(dispatch(&dispatcher, 4).await, GatewayResponse::Busy);
        assert_eq!(
            dispatch(&dispatcher, 5).await,
            GatewayResponse::Handled(vec![1]),
            "another node has its own"
        );
        clock.0.store(RATE_WINDOW.0, Ordering::Relaxed);
        assert_eq!(dispatch(&dispatcher, 4).await, GatewayResponse::Handled(vec![1]));
    }

    #[test]
    fn a_voter_that_can_do_nothing_comes_last_and_is_tried_again_first_by_what_may_be_repeated() {
        let (dispatcher, clock) = dispatcher();
        let voters: BTreeSet<_> = [1, 2, 3].map(NodeId).into();
        let last = |resend| -> BTreeSet<_> {
            (0..3).filter_map(|_| dispatcher.round_robin(&voters, resend).pop()).collect()
        };
        assert_eq!(last(ResendSafety::Unsafe), voters, "in turn");
        let second = BTreeSet::from([NodeId(2)]);
        dispatcher.start_cooldown(NodeId(2));
        assert_eq!((last(ResendSafety::Unsafe), last(ResendSafety::Safe)), (second.clone(), second.clone()));
        clock.0.store(VOTER_COOLDOWN.0, Ordering::Relaxed);
        assert_eq!((last(ResendSafety::Unsafe), last(ResendSafety::Safe)), (second, voters.clone()));
        clock.0.store(VOTER_COOLDOWN.0 * 2, Ordering::Relaxed);
        assert_eq!(last(ResendSafety::Unsafe), voters);
        for voter in &voters {
            dispatcher.start_cooldown(*voter);
        }
        assert_eq!(last(ResendSafety::Unsafe), voters, "there is no better one");
    }

    /// Answers when the test allows it.
    struct Slow(Semaphore);

    #[async_methods]
    impl Gateway for Slow {
        async fn handle(&self, _: NodeId, request: Zeroizing<Vec<u8>>) -> Option<Vec<u8>> {
            self.0.acquire().await.ok()?.forget();
            Some(request.to_vec())
        }
    }

    #[tokio::test]
    async fn a_node_that_stops_ends_the_steps_that_are_under_way_and_begins_none() {
        let clock: Arc<dyn Clock> = Arc::new(Hand::default());
        let dispatcher = GatewayDispatcher::new(Arc::clone(&clock), RefusalCounters::new(clock));
        let slow = Arc::new(Slow(Semaphore::new(0)));
        assert!(dispatcher.gateway.set(Arc::clone(&slow) as _).is_ok());
        let mut step = Box::pin(dispatch(&dispatcher, 4));
        let mut closing = Box::pin(dispatcher.close());
        tokio::select! {
            biased;
            _ = &mut step => panic!("the step waits"),
            () = &mut closing => panic!("a step is under way"),
            () = ready(()) => {}
        }
        assert_eq!(dispatch(&dispatcher, 4).await, GatewayResponse::NotNow);
        slow.0.add_permits(1);
        let (answered, ()) = tokio::join!(step, closing);
        assert_eq!(answered, GatewayResponse::Handled(vec![1]));
        assert_eq!(dispatch(&dispatcher, 4).await, GatewayResponse::NotNow);
    }

    #[tokio::test]
    async fn a_node_whose_gateway_is_not_open_has_done_nothing() {
        let clock: Arc<dyn Clock> = Arc::new(Hand::default());
        let dispatcher = GatewayDispatcher::new(Arc::clone(&clock), RefusalCounters::new(clock));
        assert_eq!(dispatch(&dispatcher, 4).await, GatewayResponse::NotNow);
    }
}
