//! Limits the handshakes that are under way. Anyone can dial the peers' port, and a handshake costs a signature and waits for a
//! peer that may never speak. So one address gets only a share of the places, and one whose handshakes fail again and again is
//! refused for the rest of the second. Members that are connected notice nothing of it.

use super::refuse::record_refusal;
use passquorum_domain::rate_limit::{
    LimitKind, NetworkSource, RefusalCounters, SourcePermit, SourceSemaphore, WindowLimiter,
};
use passquorum_domain::types::time::{Span, Timestamp};
use std::net::IpAddr;
use std::sync::Arc;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::time::Instant;

/// The most concurrent handshakes. Further connections have to wait.
const MAX_HANDSHAKES: usize = 64;
/// The most concurrent handshakes of one source. All members of a realm may run on one host, each with one connection
/// for each class.
const MAX_HANDSHAKES_PER_SOURCE: usize = 32;
/// How many handshakes of one source may fail within [`FAILURE_WINDOW`].
const MAX_FAILURES: u32 = 30;
const FAILURE_WINDOW: Span = Span::seconds(1);

/// Decides which connections may start their handshake.
pub(crate) struct HandshakeLimiter {
    handshakes: Arc<Semaphore>,
    per_source: Arc<SourceSemaphore>,
    failures: WindowLimiter,
    refusals: Arc<RefusalCounters>,
    started: Instant,
}

/// A connection that may start its handshake. The caller must report the result.
pub(crate) struct HandshakePermit {
    source: NetworkSource,
    _slot: OwnedSemaphorePermit,
    _source_permit: SourcePermit,
}

impl HandshakeLimiter {
    pub(crate) fn new(refusals: Arc<RefusalCounters>) -> Arc<Self> {
        Arc::new(Self {
            handshakes: Arc::new(Semaphore::new(MAX_HANDSHAKES)),
            per_source: SourceSemaphore::new(MAX_HANDSHAKES_PER_SOURCE),
            failures: WindowLimiter::new(MAX_FAILURES, FAILURE_WINDOW),
            refusals,
            started: Instant::now(),
        })
    }

    /// Peers dial by timers, so the window goes by their clock and not by the time of day.
    fn now(&self) -> Timestamp {
        Timestamp(u64::try_from(self.started.elapsed().as_millis()).unwrap_or(u64::MAX))
    }

    /// Waits until another handshake is allowed. `None` would mean that the semaphore is closed, which never happens.
    pub(crate) async fn acquire_slot(&self) -> Option<OwnedSemaphorePermit> {
        if self.handshakes.available_permits() == 0 {
            record_refusal(&self.refusals, LimitKind::PeerHandshakes);
        }
        Arc::clone(&self.handshakes).acquire_owned().await.ok()
    }

    /// Allows a connection from an address to start its handshake, or refuses it.
    pub(crate) fn admit(&self, slot: OwnedSemaphorePermit, address: IpAddr) -> Option<HandshakePermit> {
        let source = NetworkSource::from(address);
        let permit = match self.failures.retry_after(source, self.now()) {
            Some(_) => None,
            None => self.per_source.try_acquire(source),
        };
        if permit.is_none() {
            record_refusal(&self.refusals, LimitKind::PeerHandshakes);
        }
        Some(HandshakePermit { source, _slot: slot, _source_permit: permit? })
    }

    /// Records a failed handshake.
    pub(crate) fn record_failure(&self, permit: &HandshakePermit) {
        self.failures.record_failure(permit.source, self.now());
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::transport::refuse::tests::Hand;
    use std::time::Duration;

    fn address(last: u8) -> IpAddr {
        IpAddr::from([192, 0, 2, last])
    }

    async fn admit(limiter: &HandshakeLimiter, last: u8) -> Option<HandshakePermit> {
        limiter.admit(limiter.acquire_slot().await.unwrap(), address(last))
    }

    #[tokio::test]
    async fn handshake_slots_are_limited_per_address() {
        let refusals = RefusalCounters::new(Arc::new(Hand::default()));
        let limiter = HandshakeLimiter::new(Arc::clone(&refusals));
        let mut held = Vec::new();
        for _ in 0..MAX_HANDSHAKES_PER_SOURCE {
            held.push(admit(&limiter, 1).await.unwrap());
        }
        assert!(admit(&limiter, 1).await.is_none());
        assert_eq!(refusals.count(LimitKind::PeerHandshakes), 1);
        assert!(admit(&limiter, 2).await.is_some());
        held.pop();
        assert!(admit(&limiter, 1).await.is_some());
    }

    #[tokio::test(start_paused = true)]
    async fn an_address_whose_handshakes_fail_is_turned_away_until_the_second_is_over() {
        let limiter = HandshakeLimiter::new(RefusalCounters::new(Arc::new(Hand::default())));
        for _ in 0..MAX_FAILURES {
            let permit = admit(&limiter, 1).await.unwrap();
            limiter.record_failure(&permit);
        }
        assert!(admit(&limiter, 1).await.is_none());
        assert!(admit(&limiter, 2).await.is_some());
        tokio::time::advance(Duration::from_millis(FAILURE_WINDOW.0)).await;
        assert!(admit(&limiter, 1).await.is_some());
    }
}
