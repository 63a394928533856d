//! Limits the connections to the HTTPS port, in total and for each source address. A trusted proxy stands for many
//! clients, so only the total applies to it. The sites limit each client behind a proxy.

use crate::config::{IpNetwork, SiteConnectionLimits};
use passquorum_domain::rate_limit::{
    LimitKind, NetworkSource, RefusalCounters, SourcePermit, SourceSemaphore,
};
use passquorum_raft::refuse;
use std::net::IpAddr;
use std::sync::Arc;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

/// The limits for connections.
#[derive(Clone)]
pub struct ConnectionLimiter {
    room: Arc<Semaphore>,
    places: Arc<SourceSemaphore>,
    trusted: Vec<IpNetwork>,
    refusals: Arc<RefusalCounters>,
}

/// A place for one connection, as long as this is held.
pub(crate) struct ConnectionPermit {
    _room: OwnedSemaphorePermit,
    _place: Option<SourcePermit>,
}

impl ConnectionLimiter {
    #[must_use]
    pub fn new(most: SiteConnectionLimits, trusted: Vec<IpNetwork>, refusals: Arc<RefusalCounters>) -> Self {
        let room = Arc::new(Semaphore::new(most.in_all));
        Self { room, places: SourceSemaphore::of_each_source(most.per_source), trusted, refusals }
    }

    /// Waits until the total allows another connection. `None` would mean that the semaphore is closed, which never
    /// happens.
    pub(crate) async fn room(&self) -> Option<OwnedSemaphorePermit> {
        if self.room.available_permits() == 0 {
            refuse(&self.refusals, LimitKind::Connections);
        }
        Arc::clone(&self.room).acquire_owned().await.ok()
    }

    pub(crate) fn trusts(&self, address: IpAddr) -> bool {
        self.trusted.iter().any(|proxies| proxies.contains(address))
    }

    /// Accepts a connection from an address, unless that address has reached its limit.
    pub(crate) fn admit(&self, room: OwnedSemaphorePermit, address: IpAddr) -> Option<ConnectionPermit> {
        if self.trusts(address) {
            return Some(ConnectionPermit { _room: room, _place: None });
        }
        let place = self.places.take(NetworkSource::from(address));
        if place.is_none() {
            refuse(&self.refusals, LimitKind::SourceConnections);
        }
        Some(ConnectionPermit { _room: room, _place: Some(place?) })
    }

    /// The counter of refused connections.
    #[cfg(test)]
    pub(crate) fn refusals(&self) -> Arc<RefusalCounters> {
        Arc::clone(&self.refusals)
    }
}
