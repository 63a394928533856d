//! Decides which addresses may monitor a node without a token: its own host, the other nodes' hosts if the registry has their IP
//! addresses, and the networks in the configuration.

use passquorum_domain::state::RealmState;
use passquorum_domain::state::instance::Instance;
use passquorum_domain::types::address::HostPort;
use passquorum_domain::types::ids::NodeId;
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
