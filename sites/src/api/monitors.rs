//! Decides which addresses may monitor a node without a token: its own host, the other nodes' hosts if the registry has their IP
//! addresses, and the networks in the configuration.

use passquorum_domain::state::RealmState;
use passquorum_domain::state::instance::Instance;
use passquorum_domain::types::address::HostPort;
use std::net::IpAddr;

/// Whether a source may read the status and the metrics.
pub(super) fn can_monitor(state: &RealmState, source: IpAddr) -> bool {
    let source = source.to_canonical();
    let is_node = |instance: &Instance| !instance.is_removed() && cluster_ip(instance) == Some(source);
    let is_configured = || {
        let config = state.config();
        config.is_some_and(|config| config.general.monitors.iter().any(|network| network.contains(source)))
    };
    source.is_loopback() || state.instances().any(is_node) || is_configured()
}

fn cluster_ip(instance: &Instance) -> Option<IpAddr> {
    let address: HostPort = instance.cluster_address.parse().ok()?;
    address.ip()
}
