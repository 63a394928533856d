//! Gives a stopped member its peers' new addresses, and drops each once the realm has recorded the move.

use crate::integrity::store;
use crate::member::Member;
use crate::replication::state_machine::Replica;
use crate::transport::address_overrides::{AddressOverride, AddressOverrides};
use crate::types::TypeConfig;
use openraft::StorageHelper;
use passquorum_domain::types::address::HostPort;
use passquorum_domain::types::ids::NodeId;
use passquorum_storage::{EngineKind, RaftStore, StoreError};
use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;

#[derive(Debug, thiserror::Error)]
pub enum PeerAddressError {
    #[error(transparent)]
    Store(#[from] StoreError),
    #[error("this node knows no node {node}; nothing was changed. Name only these: [{}]", known.join(" "))]
    UnknownNode { node: NodeId, known: Vec<String> },
}

/// Replaces the addresses that a stopped member was given before.
///
/// # Errors
/// The storage is damaged or in use, or the member does not know one of the nodes.
pub async fn set_peer_addresses(
    directory: &Path,
    addresses: &BTreeMap<NodeId, HostPort>,
) -> Result<(), PeerAddressError> {
    let RaftStore { mut log, mut state } =
        RaftStore::<TypeConfig, Replica>::open(directory, EngineKind::detect(directory)?)?;
    let stored = StorageHelper::<TypeConfig, _, _>::new(&mut log, &mut state).get_membership().await;
    let stored = stored.map_err(|error| StoreError::Stopped(error.to_string()))?;
    let index = stored.effective().log_id().as_ref().map(|id| id.index);
    let membership = stored.effective().membership();
    let mut overrides = AddressOverrides::default();
    for (&node, address) in addresses {
        let Some(info) = membership.get_node(&node.0) else {
            let known =
                membership.nodes().map(|(id, info)| format!("{id}={}", info.cluster_address)).collect();
            return Err(PeerAddressError::UnknownNode { node, known });
        };
        overrides.0.insert(
            node,
            AddressOverride { old: info.cluster_address.clone(), new: address.to_string(), index },
        );
    }
    store::save_address_overrides(&log.records(), &overrides)?;
    Ok(())
}

/// Returns when no override is left.
pub(super) async fn expire_overrides(member: Arc<Member>) {
    let mut published = member.published.clone();
    let mut overrides = member.peers.overrides.borrow().clone();
    for (node, entry) in &overrides.0 {
        tracing::info!(%node, address = %entry.new, "using an address from `node set-peers`");
    }
    loop {
        let count = overrides.0.len();
        {
            let current = published.borrow_and_update();
            let applied = current.last_applied.map(|id| id.index);
            overrides.0.retain(|node, entry| {
                let recorded = current.membership.membership().get_node(&node.0);
                entry.is_needed(applied, recorded.map(|info| info.cluster_address.as_str()))
            });
        }
        if overrides.0.len() < count {
            member.peers.overrides.send_replace(overrides.clone());
            if let Err(error) = member.integrity.store.save_address_overrides(&overrides).await {
                tracing::warn!(%error, "cannot drop an address from `node set-peers`; the next start does it");
            }
        }
        if overrides.0.is_empty() {
            tracing::info!("this node uses only the realm's addresses again");
            return;
        }
        if published.changed().await.is_err() {
            return;
        }
    }
}
