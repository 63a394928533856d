//! Decides which addresses may monitor a node without a token: its own host, the other nodes' hosts if the registry has their IP
//! addresses, and the networks in the configuration.

use crate::extract::source::{PROXY_HEADERS, PeerAddress, trace_source};
use axum::extract::Request;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::instance::Instance;
use passquorum_domain::types::address::HostPort;
use passquorum_domain::types::ids::NodeId;
use passquorum_sites_engine::ports::SiteSettings;
use passquorum_sites_engine::visitor::origin::UNKNOWN_ADDRESS;
use std::net::IpAddr;

/// Whether a source may read the status and the metrics.
pub(super) fn can_monitor(state: &RealmState, source: IpAddr) -> bool {
    let source = source.to_canonical();
    let is_node = |instance: &Instance| !instance.is_removed() && cluster_ip(instance) == Some(source);
    source.is_loopback() || state.instances().any(is_node) || is_listed(state, source)
}

/// The same for a DMZ node, on whose host a proxy may pass on the Internet. So that host counts only in a trial on one machine.
pub(super) fn can_monitor_dmz_node(state: &RealmState, node: NodeId, source: IpAddr) -> bool {
    let source = source.to_canonical();
    let is_trial = state.instance(node).and_then(cluster_ip).is_some_and(|own| own.is_loopback());
    is_listed(state, source) || (is_trial && source.is_loopback())
}

fn is_listed(state: &RealmState, source: IpAddr) -> bool {
    source != UNKNOWN_ADDRESS
        && state
            .config()
            .is_some_and(|config| config.general.monitors.iter().any(|network| network.contains(source)))
}

fn cluster_ip(instance: &Instance) -> Option<IpAddr> {
    let address: HostPort = instance.cluster_address.parse().ok()?;
    address.ip()
}

/// The peer of a request that no proxy has forwarded. A proxy on a monitor's address would otherwise let the internet in.
pub(super) fn direct_peer(request: &Request) -> Option<IpAddr> {
    let is_forwarded = PROXY_HEADERS.into_iter().any(|name| request.headers().contains_key(name));
    request.extensions().get::<PeerAddress>().filter(|_| !is_forwarded).map(|peer| peer.0)
}

/// The same, or a proxy that names its own host as the client.
pub(super) fn monitoring_peer(request: &Request, settings: &SiteSettings) -> Option<IpAddr> {
    direct_peer(request).or_else(|| {
        let peer = request.extensions().get::<PeerAddress>()?.0.to_canonical();
        let names_itself = request.headers().contains_key("x-forwarded-for")
            && trace_source(request, settings) == (peer, false);
        names_itself.then_some(peer)
    })
}
