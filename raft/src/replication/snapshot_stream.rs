//! Transfers snapshots in pieces. An interrupted transfer is resumed, and the complete snapshot is verified before it
//! is sent and before it is installed.

use crate::replication::Raft;
use crate::replication::peer::{PeerClient, PeerError};
use crate::transport::frame::PeerRefusal;
use crate::transport::request::{PeerRequestKind, SNAPSHOT_CHUNK_BYTES};
use crate::wire::consensus::SnapshotResponse;
use crate::wire::{SnapshotBegin, SnapshotChunk, SnapshotInstall, SnapshotLength};
use passquorum_domain::types::ids::NodeId;
use passquorum_storage::raft_format::snapshot_id;
use passquorum_storage::raft_types::{SnapshotMeta, Vote};
use passquorum_storage::snapshot::Snapshot;
use passquorum_storage::{SnapshotBody, StoreError};
use std::time::Duration;
use tokio::sync::{Mutex, watch};

/// From this encoded size on, the leader accepts no more methods and labels. Earlier passwords and counters can still grow.
pub(crate) const MAX_STATE_BYTES: u64 = 8 << 30;
/// The largest snapshot that is accepted from a peer, in bytes. A node's own snapshot has no limit, because openraft
/// stops if it cannot be written.
const MAX_SNAPSHOT_BYTES: u64 = 4 * MAX_STATE_BYTES;
/// The time limit for one piece.
const CHUNK_TIMEOUT: Duration = Duration::from_secs(10);
/// The time limit for verification and installation.
const INSTALL_TIMEOUT: Duration = Duration::from_secs(60);
/// The limit is a second longer for this many bytes.
const INSTALL_BYTES_PER_SEC: u64 = 4 << 20;

/// Why a snapshot was not sent. openraft tries again, and pieces that arrived are not sent twice.
#[derive(Debug, thiserror::Error)]
pub(crate) enum SnapshotSendError {
    #[error(transparent)]
    Peer(#[from] PeerError),
    #[error(transparent)]
    Store(#[from] StoreError),
}

pub(crate) async fn send(
    peer: &PeerClient,
    vote: Vote,
    snapshot: Snapshot,
    damaged: &watch::Sender<bool>,
) -> Result<SnapshotResponse, SnapshotSendError> {
    let Snapshot { meta, snapshot: body } = snapshot;
    let begin = SnapshotBegin { vote, meta: meta.clone(), length: body.len() };
    let SnapshotLength(mut offset) = peer.send(PeerRequestKind::SnapshotBegin, &begin, CHUNK_TIMEOUT).await?;
    // Only now, because a peer that is down is tried several times a second.
    let body = match body.verify_async().await {
        Ok(body) => body,
        Err(error) => {
            damaged.send_replace(true);
            // openraft plans its next try at once, for the snapshot that it knows by then.
            drop(damaged.subscribe().wait_for(|is_damaged| !is_damaged).await);
            return Err(error.into());
        }
    };
    while offset < body.len() {
        let bytes = body.read_at(offset, SNAPSHOT_CHUNK_BYTES)?.into();
        let chunk = SnapshotChunk { offset, bytes };
        SnapshotLength(offset) = peer.send(PeerRequestKind::SnapshotChunk, &chunk, CHUNK_TIMEOUT).await?;
    }
    let install = SnapshotInstall { vote, snapshot_id: snapshot_id(&meta) };
    let time_limit = INSTALL_TIMEOUT + Duration::from_secs(body.len() / INSTALL_BYTES_PER_SEC);
    Ok(peer.send(PeerRequestKind::SnapshotInstall, &install, time_limit).await?)
}

fn storage_refusal(error: StoreError) -> PeerRefusal {
    tracing::error!(%error, "cannot store a part of an incoming snapshot");
    PeerRefusal::NotRunning
}

struct IncomingSnapshot {
    from: NodeId,
    meta: SnapshotMeta,
    length: u64,
    body: SnapshotBody,
}

/// The snapshot that is arriving. There is at most one.
#[derive(Default)]
pub(crate) struct SnapshotReceiver(Mutex<Option<IncomingSnapshot>>);

impl SnapshotReceiver {
    /// Starts a snapshot, or returns how much of the same snapshot has already arrived.
    pub(crate) async fn begin(
        &self,
        raft: &Raft,
        from: NodeId,
        begin: SnapshotBegin,
    ) -> Result<SnapshotLength, PeerRefusal> {
        if begin.length > MAX_SNAPSHOT_BYTES {
            tracing::error!(bytes = begin.length, peer = %from, "refused a snapshot from the leader: it is larger than the limit");
            return Err(PeerRefusal::Malformed);
        }
        let mut slot = self.0.lock().await;
        if let Some(incoming) = slot.as_ref()
            && incoming.from == from
            && incoming.meta == begin.meta
            && incoming.length == begin.length
        {
            return Ok(SnapshotLength(incoming.body.len()));
        }
        let created =
            raft.with_state_machine(|store| Box::pin(async { store.begin_receiving_snapshot() })).await;
        let body = created.map_err(|_| PeerRefusal::NotRunning)?.map_err(storage_refusal)?;
        *slot = Some(IncomingSnapshot { from, meta: begin.meta, length: begin.length, body });
        Ok(SnapshotLength(0))
    }

    /// Stores a piece. A piece that has already arrived changes nothing.
    pub(crate) async fn append_chunk(
        &self,
        from: NodeId,
        chunk: SnapshotChunk,
    ) -> Result<SnapshotLength, PeerRefusal> {
        let mut slot = self.0.lock().await;
        let incoming = slot.as_mut().filter(|a| a.from == from).ok_or(PeerRefusal::Malformed)?;
        let received_len = incoming.body.len();
        let bytes = chunk.bytes.as_bytes();
        let end = chunk.offset.saturating_add(bytes.len() as u64);
        if bytes.is_empty() || end > incoming.length {
            return Err(PeerRefusal::Malformed);
        }
        if chunk.offset == received_len {
            incoming.body.append(received_len, bytes).map_err(storage_refusal)?;
        }
        Ok(SnapshotLength(incoming.body.len()))
    }

    /// Verifies and installs the snapshot. A damaged one is deleted and sent again from the start.
    pub(crate) async fn install(
        &self,
        raft: &Raft,
        from: NodeId,
        install: SnapshotInstall,
    ) -> Result<SnapshotResponse, PeerRefusal> {
        let arrived = self.0.lock().await.take();
        let IncomingSnapshot { meta, body, .. } = arrived
            .filter(|a| {
                a.from == from && snapshot_id(&a.meta) == install.snapshot_id && a.body.len() == a.length
            })
            .ok_or(PeerRefusal::Malformed)?;
        let snapshot = body.verify_async().await.map_err(|error| {
            tracing::warn!(cause = %error.without_remedy(), peer = %from, "an incoming snapshot is damaged; the leader will send it again");
            PeerRefusal::Malformed
        })?;
        let snapshot = Snapshot { meta, snapshot };
        let response =
            raft.install_full_snapshot(install.vote, snapshot).await.map_err(|_| PeerRefusal::NotRunning)?;
        Ok(SnapshotResponse(response.vote))
    }
}
