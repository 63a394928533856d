//! The components of the program, with the targets under which they log.

use passquorum_domain::config::log_rule::LogComponent;

/// The beginning of a component's log targets.
pub(super) fn log_target(component: LogComponent) -> &'static str {
    match component {
        LogComponent::Node => "passquorum_node",
        LogComponent::Raft => "passquorum_raft",
        LogComponent::Openraft => "openraft",
        LogComponent::Storage => "passquorum_storage",
        LogComponent::Directory => "passquorum_ad_sync",
        LogComponent::Sites => "passquorum_sites",
    }
}

/// The component that logs with this target.
pub(super) fn component_of(name: &str) -> Option<LogComponent> {
    LogComponent::ALL.into_iter().find(|component| name.starts_with(log_target(*component)))
}
