//! The list of domain controllers, in the order in which requests try them. It follows the configuration. An entry for
//! a DNS domain stands for the controllers that DNS names. Requests try a controller that did not answer last until it
//! answers again. One that has refused what another then did, or broken a list off, comes behind the others for a while.
//!
//! Invariants: each controller is listed once. It keeps the same [`PooledController`] value while it is listed, and so its
//! connections and its state. A user's computer can only choose among controllers that the configuration or the
//! domain's DNS names.

use super::{MAX_CONNECTIONS, lock};
use crate::connection::LdapConnection;
use crate::connection::dns::DnsResolver;
use passquorum_domain::directory::{ClientController, ControllerAddress, ServerEntry};
use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::sync::Semaphore;
use tokio::time::Instant;

/// How long a DNS answer is used. The controllers of a domain rarely change.
const DNS_CACHE_TTL: Duration = Duration::from_secs(300);
/// How long after a failed lookup a request asks DNS again.
const LOOKUP_RETRY_DELAY: Duration = Duration::from_secs(2);
/// How long a controller comes behind the others.
const DEMOTION_TIME: Duration = Duration::from_secs(300);
/// The most controllers to keep that only users' computers have named. Any caller can name one.
const MAX_CLIENT_NAMED: usize = 16;

pub(crate) struct PooledController {
    pub(crate) address: ControllerAddress,
    /// The name in a user's record.
    pub(crate) name: String,
    pub(super) permits: Semaphore,
    pub(super) state: Mutex<ControllerState>,
}

#[derive(Default)]
pub(super) struct ControllerState {
    pub(super) idle: Vec<(Instant, LdapConnection)>,
    pub(super) unreachable_since: Option<Instant>,
    demoted_at: Option<Instant>,
    /// Whether requests cannot use it: it was read-only at the last connection, and they need a writable one.
    pub(super) is_unusable: bool,
    pub(super) has_served: bool,
    /// The refusals that it is known to give only to a right password.
    pub(super) proving_codes: BTreeSet<u32>,
}

impl PooledController {
    fn new(address: ControllerAddress) -> Arc<Self> {
        let name = address.to_string();
        Arc::new(Self { address, name, permits: Semaphore::new(MAX_CONNECTIONS), state: Mutex::default() })
    }

    pub(super) fn is_unreachable(&self) -> bool {
        lock(&self.state).unreachable_since.is_some()
    }

    pub(super) fn is_unusable(&self) -> bool {
        lock(&self.state).is_unusable
    }

    /// Whether this node has ever bound there. DNS also names controllers behind firewalls.
    pub(crate) fn has_served(&self) -> bool {
        lock(&self.state).has_served
    }

    /// Whether requests try every other controller first.
    pub(super) fn is_last_resort(&self) -> bool {
        self.is_unreachable() || self.is_unusable()
    }

    fn demoted_at(&self) -> Option<Instant> {
        lock(&self.state).demoted_at.filter(|at| at.elapsed() < DEMOTION_TIME)
    }

    pub(crate) fn demote(&self) {
        lock(&self.state).demoted_at = Some(Instant::now());
    }

    /// This controller has done a request that those have refused.
    pub(super) fn prefer_to(&self, refusing: &[&Self]) {
        for other in refusing {
            other.demote();
            lock(&self.state).demoted_at = None;
        }
    }

    pub(crate) fn mark_unreachable(&self) {
        let mut state = lock(&self.state);
        state.idle.clear();
        state.unreachable_since.get_or_insert_with(Instant::now);
    }

    pub(super) fn mark_reachable(&self) {
        lock(&self.state).unreachable_since = None;
    }
}

/// Which controller a request tries first, among those that answer.
#[derive(Debug, Clone, Copy)]
pub(crate) enum ControllerPreference<'a> {
    /// The controller that is listed first.
    First,
    /// The controller with this name from a user's record.
    Named(&'a str),
    /// The controller that the user's computer uses, at the place of the list's `client` entry.
    Client(&'a ClientController),
}

pub(super) struct ControllerList {
    servers: Vec<ServerEntry>,
    resolver: Arc<DnsResolver>,
    cache: Mutex<ControllerCache>,
    /// Held during a DNS lookup, so that concurrent requests share one lookup.
    lookup_lock: tokio::sync::Mutex<()>,
}

#[derive(Default)]
struct ControllerCache {
    /// The listed controllers, each with the index of its server entry.
    listed: Vec<(usize, Arc<PooledController>)>,
    /// Controllers that are not listed, but that users' computers use.
    client_named: Vec<Arc<PooledController>>,
    /// The PDC emulator, which is asked only about locks unless it is listed.
    pdc: Option<Arc<PooledController>>,
    /// The addresses of each server entry by the last successful lookup. For a `client` entry these are the controllers
    /// that a user's computer may choose.
    resolved: Vec<ResolvedAddresses>,
    resolved_at: Option<Instant>,
    attempted_at: Option<Instant>,
}

enum ResolvedAddresses {
    Listed(Vec<ControllerAddress>),
    Eligible(Vec<ControllerAddress>),
}

impl ControllerList {
    pub(super) fn new(servers: Vec<ServerEntry>, resolver: Arc<DnsResolver>) -> Self {
        let resolved = servers
            .iter()
            .map(|server| match server {
                ServerEntry::Host(address) => ResolvedAddresses::Listed(vec![address.clone()]),
                ServerEntry::Dns { .. } | ServerEntry::InSite { .. } | ServerEntry::Primary { .. } => {
                    ResolvedAddresses::Listed(Vec::new())
                }
                ServerEntry::Client { .. } => ResolvedAddresses::Eligible(Vec::new()),
            })
            .collect();
        let mut cache = ControllerCache { resolved, ..ControllerCache::default() };
        cache.rebuild();
        if servers.iter().all(|server| matches!(server, ServerEntry::Host(_))) {
            cache.resolved_at = Some(Instant::now());
        }
        Self { servers, resolver, cache: Mutex::new(cache), lookup_lock: tokio::sync::Mutex::default() }
    }

    pub(super) fn resolver(&self) -> &DnsResolver {
        &self.resolver
    }

    /// The listed controllers. While none is known, concurrent callers wait for one shared DNS lookup.
    pub(super) async fn controllers(&self) -> Vec<Arc<PooledController>> {
        if self.needs_lookup() {
            let _guard = self.lookup_lock.lock().await;
            if self.needs_lookup() {
                self.resolve_all().await;
            }
        }
        lock(&self.cache).listed.iter().map(|(_, controller)| Arc::clone(controller)).collect()
    }

    /// The listed controllers, those that users' computers named, and the PDC emulator.
    pub(super) async fn all(&self) -> Vec<Arc<PooledController>> {
        let mut all = self.controllers().await;
        all.extend(lock(&self.cache).client_named.iter().cloned());
        all.extend(self.unlisted_pdc());
        all
    }

    pub(super) fn unlisted_pdc(&self) -> Option<Arc<PooledController>> {
        let cache = lock(&self.cache);
        let pdc = cache.pdc.as_ref()?;
        let is_listed = cache.listed.iter().any(|(_, listed)| listed.address.is_same_endpoint(&pdc.address));
        (!is_listed).then(|| Arc::clone(pdc))
    }

    pub(super) fn set_pdc(&self, address: Option<ControllerAddress>) {
        let mut cache = lock(&self.cache);
        if cache.pdc.as_ref().map(|pdc| &pdc.address) != address.as_ref() {
            cache.pdc = address.map(PooledController::new);
        }
    }

    fn needs_lookup(&self) -> bool {
        let cache = lock(&self.cache);
        cache.resolved_at.is_none()
            && cache.attempted_at.is_none_or(|tried| tried.elapsed() >= LOOKUP_RETRY_DELAY)
    }

    /// Asks DNS again when the last answer is old, or when no controller can be used.
    pub(super) async fn refresh(&self) {
        let is_due = {
            let cache = lock(&self.cache);
            let is_old = cache.resolved_at.is_none_or(|at| at.elapsed() >= DNS_CACHE_TTL);
            is_old || cache.listed.iter().all(|(_, controller)| controller.is_last_resort())
        };
        if is_due {
            let _guard = self.lookup_lock.lock().await;
            self.resolve_all().await;
        }
    }

    /// Looks up all server entries. An entry whose lookup fails keeps its former addresses.
    async fn resolve_all(&self) {
        let mut any_resolved = false;
        for (index, server) in self.servers.iter().enumerate() {
            let found = match server {
                ServerEntry::Host(_) => continue,
                ServerEntry::Dns { domain, site } => {
                    self.resolver.lookup_controllers(domain, site.as_ref()).await
                }
                ServerEntry::InSite { domain, site } => {
                    self.resolver.lookup_site_controllers(domain, site).await
                }
                ServerEntry::Primary { domain } => self.resolver.lookup_pdc(domain).await,
                ServerEntry::Client { domain } => self.resolver.lookup_all_controllers(domain).await,
            };
            match found {
                Ok(addresses) => {
                    any_resolved = true;
                    match lock(&self.cache).resolved.get_mut(index) {
                        Some(ResolvedAddresses::Listed(cache) | ResolvedAddresses::Eligible(cache)) => {
                            *cache = addresses
                        }
                        None => {}
                    }
                }
                Err(error) => tracing::warn!(%error, "cannot look up the domain's controllers in DNS"),
            }
        }
        let mut cache = lock(&self.cache);
        cache.rebuild();
        cache.attempted_at = Some(Instant::now());
        if any_resolved || !cache.listed.is_empty() {
            cache.resolved_at = Some(Instant::now());
        }
    }

    /// The controllers in the order to try them.
    pub(super) async fn by_preference(
        &self,
        preference: ControllerPreference<'_>,
    ) -> Vec<Arc<PooledController>> {
        self.controllers().await;
        let mut cache = lock(&self.cache);
        let mut order = cache.listed.clone();
        let preferred = match preference {
            ControllerPreference::First => None,
            ControllerPreference::Named(name) => {
                cache.find_or_insert(|address| address.to_string() == name).map(|found| (0, found))
            }
            ControllerPreference::Client(client) => cache.client_entry_index().and_then(|index| {
                Some((index, cache.find_or_insert(|address| client.matches_host(address.host()))?))
            }),
        };
        drop(cache);
        if let Some((index, preferred)) = preferred
            && !order.iter().any(|(other, listed)| *other < index && Arc::ptr_eq(listed, &preferred))
        {
            order.retain(|(_, listed)| !Arc::ptr_eq(listed, &preferred));
            let position = order.partition_point(|(other, _)| *other < index);
            order.insert(position, (index, preferred));
        }
        let mut order: Vec<_> = order.into_iter().map(|(_, controller)| controller).collect();
        order.sort_by_cached_key(|controller| (controller.is_last_resort(), controller.demoted_at()));
        order
    }
}

impl ControllerCache {
    fn rebuild(&mut self) {
        let mut listed: Vec<(usize, Arc<PooledController>)> = Vec::new();
        for (index, resolved) in self.resolved.iter().enumerate() {
            let ResolvedAddresses::Listed(addresses) = resolved else { continue };
            for address in addresses {
                if listed.iter().any(|(_, controller)| controller.address.is_same_endpoint(address)) {
                    continue;
                }
                let mut existing =
                    self.listed.iter().map(|(_, controller)| controller).chain(&self.client_named);
                let existing = existing.find(|controller| controller.address == *address);
                listed.push((
                    index,
                    existing.map_or_else(|| PooledController::new(address.clone()), Arc::clone),
                ));
            }
        }
        let mut client_named = std::mem::take(&mut self.client_named);
        client_named.retain(|controller| {
            let is_listed =
                listed.iter().any(|(_, listed)| listed.address.is_same_endpoint(&controller.address));
            !is_listed && self.eligible().any(|address| *address == controller.address)
        });
        (self.listed, self.client_named) = (listed, client_named);
    }

    fn client_entry_index(&self) -> Option<usize> {
        self.resolved.iter().position(|resolved| matches!(resolved, ResolvedAddresses::Eligible(_)))
    }

    fn eligible(&self) -> impl Iterator<Item = &ControllerAddress> {
        let eligible = self.resolved.iter().filter_map(|resolved| match resolved {
            ResolvedAddresses::Eligible(addresses) => Some(addresses),
            ResolvedAddresses::Listed(_) => None,
        });
        eligible.flatten()
    }

    /// Finds a listed controller, or one that a user's computer may choose.
    fn find_or_insert(
        &mut self,
        matches: impl Fn(&ControllerAddress) -> bool,
    ) -> Option<Arc<PooledController>> {
        let mut existing = self.listed.iter().map(|(_, controller)| controller).chain(&self.client_named);
        if let Some(existing) = existing.find(|controller| matches(&controller.address)) {
            return Some(Arc::clone(existing));
        }
        let address = self.eligible().find(|address| matches(address))?.clone();
        let controller = PooledController::new(address);
        if self.client_named.len() >= MAX_CLIENT_NAMED {
            self.client_named.remove(0);
        }
        self.client_named.push(Arc::clone(&controller));
        Some(controller)
    }
}

#[cfg(test)]
mod tests;
