//! The list of domain controllers, in the order in which requests try them. It follows the configuration. An entry for
//! a DNS domain stands for the controllers that DNS names. Requests try a controller that did not answer last until it
//! answers again.
//!
//! Invariants: each controller is listed once. It keeps the same [`PooledController`] value while it is listed, and so its
//! connections and its state. A user's computer can only choose among controllers that the configuration or the
//! domain's DNS names.

use super::{MAX_CONNECTIONS, lock};
use crate::connection::LdapConnection;
use crate::connection::dns::DnsResolver;
use passquorum_domain::directory::{ClientController, ControllerAddress, ServerEntry};
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::sync::Semaphore;
use tokio::time::Instant;

/// How long a DNS answer is used. The controllers of a domain rarely change.
const DNS_CACHE_TTL: Duration = Duration::from_secs(300);
/// How long after a failed lookup a request asks DNS again.
const LOOKUP_RETRY_DELAY: Duration = Duration::from_secs(2);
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
    /// Whether requests cannot use it: it was read-only at the last connection, and they need a writable one.
    pub(super) is_unusable: bool,
}

impl PooledController {
    fn new(address: ControllerAddress) -> Arc<Self> {
        let name = address.to_string();
        Arc::new(Self { address, name, permits: Semaphore::new(MAX_CONNECTIONS), state: Mutex::default() })
    }

    pub(super) fn is_unreachable(&self) -> bool {
        lock(&self.state).unreachable_since.is_some()
    }

    /// Whether requests try every other controller first.
    fn comes_last(&self) -> bool {
        self.is_unreachable() || lock(&self.state).is_unusable
    }

    pub(super) fn was_unreachable(&self) {
        let mut state = lock(&self.state);
        state.idle.clear();
        state.unreachable_since.get_or_insert_with(Instant::now);
    }

    pub(super) fn was_reached(&self) {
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
    names: Arc<DnsResolver>,
    known: Mutex<ControllerCache>,
    /// Held during a DNS lookup, so that concurrent requests share one lookup.
    locating: tokio::sync::Mutex<()>,
}

#[derive(Default)]
struct ControllerCache {
    /// The listed controllers, each with the index of its server entry.
    listed: Vec<(usize, Arc<PooledController>)>,
    /// Controllers that are not listed, but that users' computers use.
    client_named: Vec<Arc<PooledController>>,
    /// The addresses of each server entry by the last successful lookup. For a `client` entry these are the controllers
    /// that a user's computer may choose.
    located: Vec<ResolvedAddresses>,
    at: Option<Instant>,
    tried: Option<Instant>,
}

enum ResolvedAddresses {
    Listed(Vec<ControllerAddress>),
    Eligible(Vec<ControllerAddress>),
}

impl ControllerList {
    pub(super) fn new(servers: Vec<ServerEntry>, names: Arc<DnsResolver>) -> Self {
        let located = servers
            .iter()
            .map(|server| match server {
                ServerEntry::Host(address) => ResolvedAddresses::Listed(vec![address.clone()]),
                ServerEntry::Dns { .. }
                | ServerEntry::Default { .. }
                | ServerEntry::InSite { .. }
                | ServerEntry::Primary { .. } => ResolvedAddresses::Listed(Vec::new()),
                ServerEntry::Client { .. } => ResolvedAddresses::Eligible(Vec::new()),
            })
            .collect();
        let mut known = ControllerCache { located, ..ControllerCache::default() };
        known.list();
        if servers.iter().all(|server| matches!(server, ServerEntry::Host(_))) {
            known.at = Some(Instant::now());
        }
        Self { servers, names, known: Mutex::new(known), locating: tokio::sync::Mutex::default() }
    }

    pub(super) fn names(&self) -> &DnsResolver {
        &self.names
    }

    /// The listed controllers. While none is known, concurrent callers wait for one shared DNS lookup.
    pub(super) async fn controllers(&self) -> Vec<Arc<PooledController>> {
        if self.is_unknown() {
            let _turn = self.locating.lock().await;
            if self.is_unknown() {
                self.locate().await;
            }
        }
        lock(&self.known).listed.iter().map(|(_, controller)| Arc::clone(controller)).collect()
    }

    /// The listed controllers and those that users' computers named.
    pub(super) async fn all(&self) -> Vec<Arc<PooledController>> {
        let mut all = self.controllers().await;
        all.extend(lock(&self.known).client_named.iter().cloned());
        all
    }

    fn is_unknown(&self) -> bool {
        let known = lock(&self.known);
        known.at.is_none() && known.tried.is_none_or(|tried| tried.elapsed() >= LOOKUP_RETRY_DELAY)
    }

    /// Asks DNS again when the last answer is old, or when no controller can be used.
    pub(super) async fn refresh(&self) {
        let is_due = {
            let known = lock(&self.known);
            let is_old = known.at.is_none_or(|at| at.elapsed() >= DNS_CACHE_TTL);
            is_old || known.listed.iter().all(|(_, controller)| controller.comes_last())
        };
        if is_due {
            let _turn = self.locating.lock().await;
            self.locate().await;
        }
    }

    /// Looks up all server entries. An entry whose lookup fails keeps its former addresses.
    async fn locate(&self) {
        let mut any = false;
        for (place, server) in self.servers.iter().enumerate() {
            let found = match server {
                ServerEntry::Host(_) => continue,
                ServerEntry::Dns { domain, site } => self.names.controllers(domain, site.as_ref()).await,
                ServerEntry::Default { domain } => self.names.controllers(domain, self.names.site()).await,
                ServerEntry::InSite { domain, site } => self.names.of_site(domain, site).await,
                ServerEntry::Primary { domain } => self.names.primary(domain).await,
                ServerEntry::Client { domain } => self.names.every_controller(domain).await,
            };
            match found {
                Ok(addresses) => {
                    any = true;
                    match lock(&self.known).located.get_mut(place) {
                        Some(ResolvedAddresses::Listed(known) | ResolvedAddresses::Eligible(known)) => {
                            *known = addresses
                        }
                        None => {}
                    }
                }
                Err(error) => tracing::warn!(%error, "cannot look up the domain's controllers in DNS"),
            }
        }
        let mut known = lock(&self.known);
        known.list();
        known.tried = Some(Instant::now());
        if any || !known.listed.is_empty() {
            known.at = Some(Instant::now());
        }
    }

    /// The controllers in the order to try them.
    pub(super) async fn in_order(&self, prefer: ControllerPreference<'_>) -> Vec<Arc<PooledController>> {
        self.controllers().await;
        let mut known = lock(&self.known);
        let mut order = known.listed.clone();
        let preferred = match prefer {
            ControllerPreference::First => None,
            ControllerPreference::Named(name) => {
                known.find(|address| address.to_string() == name).map(|found| (0, found))
            }
            ControllerPreference::Client(client) => known
                .place_of_clients()
                .and_then(|place| Some((place, known.find(|address| client.is(address.host()))?))),
        };
        drop(known);
        if let Some((place, preferred)) = preferred
            && !order.iter().any(|(other, listed)| *other < place && Arc::ptr_eq(listed, &preferred))
        {
            order.retain(|(_, listed)| !Arc::ptr_eq(listed, &preferred));
            let at = order.partition_point(|(other, _)| *other < place);
            order.insert(at, (place, preferred));
        }
        let mut order: Vec<_> = order.into_iter().map(|(_, controller)| controller).collect();
        order.sort_by_cached_key(|controller| controller.comes_last());
        order
    }
}

impl ControllerCache {
    fn list(&mut self) {
        let mut listed: Vec<(usize, Arc<PooledController>)> = Vec::new();
        for (place, located) in self.located.iter().enumerate() {
            let ResolvedAddresses::Listed(addresses) = located else { continue };
            for address in addresses {
                if listed.iter().any(|(_, controller)| controller.address.is_at(address)) {
                    continue;
                }
                let mut present =
                    self.listed.iter().map(|(_, controller)| controller).chain(&self.client_named);
                let present = present.find(|controller| controller.address == *address);
                listed.push((
                    place,
                    present.map_or_else(|| PooledController::new(address.clone()), Arc::clone),
                ));
            }
        }
        let mut client_named = std::mem::take(&mut self.client_named);
        client_named.retain(|controller| {
            let is_listed = listed.iter().any(|(_, listed)| listed.address.is_at(&controller.address));
            !is_listed && self.eligible().any(|address| *address == controller.address)
        });
        (self.listed, self.client_named) = (listed, client_named);
    }

    fn place_of_clients(&self) -> Option<usize> {
        self.located.iter().position(|located| matches!(located, ResolvedAddresses::Eligible(_)))
    }

    fn eligible(&self) -> impl Iterator<Item = &ControllerAddress> {
        let eligible = self.located.iter().filter_map(|located| match located {
            ResolvedAddresses::Eligible(addresses) => Some(addresses),
            ResolvedAddresses::Listed(_) => None,
        });
        eligible.flatten()
    }

    /// Finds a listed controller, or one that a user's computer may choose.
    fn find(&mut self, is_it: impl Fn(&ControllerAddress) -> bool) -> Option<Arc<PooledController>> {
        let mut present = self.listed.iter().map(|(_, controller)| controller).chain(&self.client_named);
        if let Some(present) = present.find(|controller| is_it(&controller.address)) {
            return Some(Arc::clone(present));
        }
        let address = self.eligible().find(|address| is_it(address))?.clone();
        let controller = PooledController::new(address);
        if self.client_named.len() >= MAX_CLIENT_NAMED {
            self.client_named.remove(0);
        }
        self.client_named.push(Arc::clone(&controller));
        Some(controller)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::connection::dns::tests::{Records, name_server, srv};
    use passquorum_domain::directory::{AdSite, DistinguishedName};

    fn roster(servers: &[&str], names: DnsResolver) -> ControllerList {
        let base = DistinguishedName::parse("OU=People,DC=corp,DC=example").unwrap();
        let server = |text: &&str| ServerEntry::of_connection(text, &base).unwrap();
        ControllerList::new(servers.iter().map(server).collect(), Arc::new(names))
    }

    async fn order(roster: &ControllerList, prefer: ControllerPreference<'_>) -> Vec<String> {
        roster.in_order(prefer).await.iter().map(|controller| controller.name.clone()).collect()
    }

    const ALL: &str = "_ldap._tcp.dc._msdcs.corp.example.";

    fn computer(uses: &str) -> ClientController {
        ClientController::parse(uses).unwrap()
    }

    #[tokio::test]
    async fn the_preferred_controller_comes_first_and_an_unreachable_one_last() {
        let roster =
            roster(&["ldaps://a", "ldaps://b", "ldaps://c", "ldaps://a"], DnsResolver::of_servers(&[]));
        assert_eq!(order(&roster, ControllerPreference::First).await, ["a", "b", "c"]);
        assert_eq!(order(&roster, ControllerPreference::Named("b")).await, ["b", "a", "c"]);
        assert_eq!(order(&roster, ControllerPreference::Named("elsewhere")).await, ["a", "b", "c"]);
        let second = Arc::clone(&roster.controllers().await[1]);
        second.was_unreachable();
        assert_eq!(order(&roster, ControllerPreference::Named("b")).await, ["a", "c", "b"]);
        second.was_reached();
        assert_eq!(order(&roster, ControllerPreference::Named("b")).await, ["b", "a", "c"]);
    }

    #[tokio::test]
    async fn controllers_from_dns_take_the_place_of_their_entry_and_follow_dns() {
        let records = Records::default();
        records
            .lock()
            .unwrap()
            .insert(ALL, vec![srv(0, 9, "dc1.corp.example."), srv(0, 1, "dc2.corp.example.")]);
        let names = name_server(Arc::clone(&records)).await;
        let roster = roster(&["ldaps://dc2.corp.example", "dns://corp.example", "ldaps://far"], names);
        assert_eq!(
            order(&roster, ControllerPreference::First).await,
            ["dc2.corp.example", "dc1.corp.example", "far"]
        );
        let first = Arc::clone(&roster.controllers().await[0]);

        records.lock().unwrap().insert(ALL, vec![srv(0, 1, "dc3.corp.example.")]);
        roster.refresh().await;
        assert_eq!(
            order(&roster, ControllerPreference::First).await,
            ["dc2.corp.example", "dc1.corp.example", "far"],
            "not yet due"
        );
        for controller in roster.controllers().await {
            controller.was_unreachable();
        }
        roster.refresh().await;
        let listed = roster.controllers().await;
        assert_eq!(listed[1].name, "dc3.corp.example");
        assert!(Arc::ptr_eq(&listed[0], &first), "a listed controller keeps its value");
        assert_eq!(
            order(&roster, ControllerPreference::First).await,
            ["dc3.corp.example", "dc2.corp.example", "far"]
        );

        records.lock().unwrap().clear();
        listed[1].was_unreachable();
        roster.refresh().await;
        assert_eq!(roster.controllers().await.len(), 3, "a failed lookup removes no controller");
    }

    #[tokio::test]
    async fn an_entry_for_a_site_lists_only_the_controllers_of_that_site() {
        let records = Records::default();
        let in_bonn = "_ldap._tcp.bonn._sites.dc._msdcs.corp.example.";
        records.lock().unwrap().extend([
            (ALL, vec![srv(0, 9, "dc1.corp.example."), srv(0, 1, "dc2.corp.example.")]),
            (in_bonn, vec![srv(0, 1, "dc2.corp.example.")]),
        ]);
        let site = |name| ServerEntry::InSite {
            domain: "corp.example".to_owned(),
            site: AdSite::parse(name).unwrap(),
        };
        let names = Arc::new(name_server(records).await);
        let roster = ControllerList::new(vec![site("Bonn"), site("Berlin")], names);
        assert_eq!(order(&roster, ControllerPreference::First).await, ["dc2.corp.example"]);
    }

    #[tokio::test]
    async fn after_a_failed_lookup_a_later_request_asks_dns_again() {
        let records = Records::default();
        let names = name_server(Arc::clone(&records)).await;
        let roster = roster(&["dns://corp.example"], names);
        assert!(order(&roster, ControllerPreference::First).await.is_empty());
        records.lock().unwrap().insert(ALL, vec![srv(0, 0, "dc1.corp.example.")]);
        assert!(
            order(&roster, ControllerPreference::First).await.is_empty(),
            "a request right after the failed lookup does not ask again"
        );
        lock(&roster.known).tried = Instant::now().checked_sub(LOOKUP_RETRY_DELAY);
        assert_eq!(order(&roster, ControllerPreference::First).await, ["dc1.corp.example"]);
    }
    #[tokio::test]
    async fn the_default_entry_lists_the_own_domain_with_this_hosts_site_first() {
        let records = Records::default();
        records.lock().unwrap().extend([
            (ALL, vec![srv(0, 9, "dc1.corp.example."), srv(0, 1, "dc2.corp.example.")]),
            ("_ldap._tcp.bonn._sites.dc._msdcs.corp.example.", vec![srv(0, 1, "dc2.corp.example.")]),
        ]);
        let names = || name_server(Arc::clone(&records));
        assert_eq!(
            order(&roster(&["ldaps://far", "default"], names().await), ControllerPreference::First).await,
            ["far", "dc1.corp.example", "dc2.corp.example"]
        );
        let in_bonn = names().await.in_site(Some(AdSite::parse("Bonn").unwrap()));
        assert_eq!(
            order(&roster(&["default"], in_bonn), ControllerPreference::First).await,
            ["dc2.corp.example", "dc1.corp.example"]
        );
    }

    #[tokio::test]
    async fn the_controller_of_the_users_computer_takes_the_place_of_the_client_entry() {
        let records = Records::default();
        records
            .lock()
            .unwrap()
            .insert(ALL, vec![srv(0, 9, "dc1.corp.example."), srv(0, 1, "dc2.corp.example.")]);
        let names = name_server(Arc::clone(&records)).await;
        let roster = roster(&["ldaps://near", "client", "ldaps://far"], names);
        let first = computer("\\\\DC2");
        assert_eq!(order(&roster, ControllerPreference::First).await, ["near", "far"]);
        assert_eq!(
            order(&roster, ControllerPreference::Client(&first)).await,
            ["near", "dc2.corp.example", "far"]
        );
        assert_eq!(order(&roster, ControllerPreference::Client(&computer("far"))).await, ["near", "far"]);
        assert_eq!(order(&roster, ControllerPreference::Client(&computer("near"))).await, ["near", "far"]);
        assert_eq!(
            order(&roster, ControllerPreference::First).await,
            ["near", "far"],
            "the choice of one user's computer does not affect other users"
        );
        // Later steps of the workflow name the controller from the user's record, also on a node that does not know the
        // computer.
        assert_eq!(
            order(&roster, ControllerPreference::Named("dc1.corp.example")).await,
            ["dc1.corp.example", "near", "far"]
        );
        let client_named = Arc::clone(&roster.in_order(ControllerPreference::Client(&first)).await[1]);
        client_named.was_unreachable();
        assert_eq!(
            order(&roster, ControllerPreference::Client(&first)).await,
            ["near", "far", "dc2.corp.example"]
        );
        assert!(
            roster.all().await.iter().any(|one| Arc::ptr_eq(one, &client_named)),
            "the background task tries it again"
        );
    }

    #[tokio::test]
    async fn only_so_many_controllers_that_users_computers_name_are_kept() {
        let targets: Vec<_> =
            (0..MAX_CLIENT_NAMED + 4).map(|number| format!("dc{number}.corp.example.")).collect();
        let records = Records::default();
        records.lock().unwrap().insert(ALL, targets.iter().map(|target| srv(0, 1, target)).collect());
        let names = name_server(Arc::clone(&records)).await;
        let roster = roster(&["client", "ldaps://near"], names);
        for target in &targets {
            let name = target.trim_end_matches('.');
            assert_eq!(order(&roster, ControllerPreference::Client(&computer(name))).await, [name, "near"]);
        }
        assert_eq!(lock(&roster.known).client_named.len(), MAX_CLIENT_NAMED);
    }

    #[tokio::test]
    async fn an_unknown_controller_name_and_one_without_a_client_entry_are_ignored() {
        let records = Records::default();
        records.lock().unwrap().insert(ALL, vec![srv(0, 9, "dc1.corp.example.")]);
        let names = name_server(Arc::clone(&records)).await;
        let asked = roster(&["client", "default"], names);
        let not_asked = roster(&["ldaps://dc1.corp.example", "ldaps://dc2"], DnsResolver::of_servers(&[]));
        for name in ["evil.example", "dc1.evil.example", "127.0.0.1", "dc1.corp.example.evil.example", "dc"] {
            assert_eq!(
                order(&asked, ControllerPreference::Client(&computer(name))).await,
                ["dc1.corp.example"],
                "{name}"
            );
            assert!(lock(&asked.known).client_named.is_empty(), "{name}");
        }
        assert_eq!(
            order(&not_asked, ControllerPreference::Client(&computer("dc2"))).await,
            ["dc1.corp.example", "dc2"]
        );
    }
}
