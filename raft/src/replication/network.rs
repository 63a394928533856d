//! Implements openraft's network with the peer protocol.
//!
//! A leader may replicate entries that its own disk has not written yet. So it announces a commit only as far as its
//! own log is durable, and announces the rest as soon as it is.
//!
//! openraft sends a member one request at a time. For far or slow members, heartbeats therefore go on beside an unanswered request,
//! and new entries do not wait for the answer to a heartbeat.

use crate::replication::peer::PeerClient;
use crate::replication::snapshot_stream;
use crate::replication::witness::WitnessTable;
use crate::transport::client::PeerPool;
use crate::transport::request::PeerRequestKind;
use crate::types::{NodeInfo, TypeConfig};
use crate::wire::EmptyMessage;
use openraft::error::{
    Fatal, NetworkError, RPCError, RaftError, ReplicationClosed, StreamingError, Unreachable,
};
use openraft::network::{Backoff, RPCOption, RaftNetwork, RaftNetworkFactory};
use openraft::raft::{
    AppendEntriesRequest, AppendEntriesResponse, SnapshotResponse, VoteRequest, VoteResponse,
};
use openraft::{AnyError, EntryPayload, LogId, Snapshot, Vote};
use passquorum_domain::types::ids::NodeId;
use passquorum_storage::DurabilityWatch;
use std::convert::Infallible;
use std::future::Future;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::watch;
use tokio::time::{Instant, sleep};

/// How long openraft waits before it tries an unreachable node again.
const RETRY_BACKOFF: Duration = Duration::from_millis(200);
/// The time for the answer to an append, beyond openraft's own limit. It covers a large entry on a new connection.
const APPEND_TIMEOUT: Duration = Duration::from_secs(5);
/// The same for a vote or a confirmation of leadership. With a new connection they take four round trips.
const CONFIRM_TIMEOUT: Duration = Duration::from_millis(1500);
/// A near member answers a heartbeat within this time, so new entries wait this long.
const HEARTBEAT_GRACE: Duration = Duration::from_millis(2);

/// Creates clients. All clients of one node share its connections.
pub(crate) struct NetworkFactory {
    /// Dropped when Raft stops. That ends the waiting appends, whose tasks keep the log open.
    pub(crate) running: watch::Sender<()>,
    pub(crate) snapshot_damaged: watch::Sender<bool>,
    pub(crate) peers: Arc<PeerPool>,
    pub(crate) witnesses: Arc<WitnessTable>,
    pub(crate) durable: DurabilityWatch,
    pub(crate) deferred_commit: Arc<DeferredCommit>,
}

/// The newest commit that was not announced to a follower.
pub(crate) struct DeferredCommit(watch::Sender<Option<LogId<u64>>>);

impl DeferredCommit {
    pub(crate) fn new() -> Arc<Self> {
        Arc::new(Self(watch::Sender::new(None)))
    }

    /// The part of a commit that may be announced.
    fn limit_to_durable(
        &self,
        commit: Option<LogId<u64>>,
        durable: Option<LogId<u64>>,
    ) -> Option<LogId<u64>> {
        if commit > durable {
            self.0.send_if_modified(|newest| {
                let newer = commit > *newest;
                *newest = commit.max(*newest);
                newer
            });
        }
        commit.min(durable)
    }

    pub(crate) fn subscribe(&self) -> watch::Receiver<Option<LogId<u64>>> {
        self.0.subscribe()
    }
}

impl RaftNetworkFactory<TypeConfig> for NetworkFactory {
    type Network = ReplicationClient;

    async fn new_client(&mut self, target: u64, node: &NodeInfo) -> ReplicationClient {
        let peers = Arc::clone(&self.peers);
        let address = node.cluster_address.clone();
        ReplicationClient {
            peer: PeerClient { peers, node: NodeId(target), address },
            running: self.running.subscribe(),
            is_replicating: false,
            witnesses: Arc::clone(&self.witnesses),
            durable: self.durable.clone(),
            snapshot_damaged: self.snapshot_damaged.clone(),
            deferred_commit: Arc::clone(&self.deferred_commit),
        }
    }
}

/// A node that openraft calls.
pub(crate) struct ReplicationClient {
    peer: PeerClient,
    running: watch::Receiver<()>,
    /// Whether the last append was answered. openraft confirms leadership with a new client each time.
    is_replicating: bool,
    snapshot_damaged: watch::Sender<bool>,
    witnesses: Arc<WitnessTable>,
    durable: DurabilityWatch,
    deferred_commit: Arc<DeferredCommit>,
}

impl ReplicationClient {
    /// Keeps the member from starting an election. These heartbeats say nothing about the log, and their answers count for nothing.
    async fn keep_contact(&self, vote: Vote<u64>, interval: Duration) -> Infallible {
        let heartbeat = AppendEntriesRequest::<TypeConfig> {
            vote,
            prev_log_id: None,
            entries: Vec::new(),
            leader_commit: None,
        };
        sleep(interval).await;
        loop {
            let call = self.peer.send::<_, AppendEntriesResponse<u64>>(
                PeerRequestKind::Append,
                &heartbeat,
                interval,
            );
            drop(futures::future::join(call, sleep(interval)).await);
        }
    }

    async fn wait_for_new_entries(&self, last_sent: Option<LogId<u64>>) {
        sleep(HEARTBEAT_GRACE).await;
        self.durable.clone().wait_for_append(last_sent).await;
    }

    /// Notifies a peer that its disk is an old copy, and reports it to Raft as unreachable.
    async fn expel(&self) -> RpcError {
        tracing::error!(node = %self.peer.node, "a node lost log entries that it had confirmed: its disk is an old copy");
        let result = self
            .peer
            .send::<EmptyMessage, EmptyMessage>(PeerRequestKind::Expel, &EmptyMessage, RETRY_BACKOFF)
            .await;
        if let Err(error) = &result {
            tracing::debug!(%error, "could not notify the node that its disk is an old copy");
        }
        Unreachable::new(&AnyError::error("its disk is an old copy")).into()
    }
}

type RpcError = RPCError<u64, NodeInfo, RaftError<u64>>;

impl RaftNetwork<TypeConfig> for ReplicationClient {
    async fn append_entries(
        &mut self,
        mut rpc: AppendEntriesRequest<TypeConfig>,
        option: RPCOption,
    ) -> Result<AppendEntriesResponse<u64>, RpcError> {
        // If only the node that loses its vote kept this entry, it would neither stand nor vote for the shorter log.
        let membership =
            rpc.entries.iter().rfind(|entry| matches!(entry.payload, EntryPayload::Membership(_)));
        if let Some(entry) = membership {
            self.durable.wait_for(entry.log_id).await.map_err(|e| Unreachable::new(&e))?;
        }
        rpc.leader_commit =
            self.deferred_commit.limit_to_durable(rpc.leader_commit, self.durable.last_durable());
        let is_heartbeat = self.is_replicating && rpc.entries.is_empty();
        let is_replication = self.is_replicating || !rpc.entries.is_empty();
        let interval = option.hard_ttl();
        let time_limit = interval + if is_replication { APPEND_TIMEOUT } else { CONFIRM_TIMEOUT };
        let mut running = self.running.clone();
        let response: Result<AppendEntriesResponse<u64>, _> = tokio::select! {
            biased;
            _ = running.changed() => return Err(Unreachable::new(&AnyError::error("Raft has stopped")).into()),
            response = self.peer.send(PeerRequestKind::Append, &rpc, time_limit) => response,
            () = self.wait_for_new_entries(rpc.prev_log_id), if is_heartbeat => {
                // After this kind of error openraft sends its next request at once.
                return Err(NetworkError::new(&AnyError::error("new entries replace this heartbeat")).into());
            }
            never = self.keep_contact(rpc.vote, interval), if is_replication => match never {},
        };
        self.is_replicating = response.is_ok();
        let response = response.map_err(|e| Unreachable::new(&e))?;
        if !self.witnesses.record_append(self.peer.node, &rpc, &response) {
            return Err(self.expel().await);
        }
        if is_replication && !matches!(response, AppendEntriesResponse::HigherVote(_)) {
            self.peer
                .peers
                .acknowledged_at
                .send_modify(|times| _ = times.insert(self.peer.node, Instant::now()));
        }
        Ok(response)
    }

    async fn vote(
        &mut self,
        rpc: VoteRequest<u64>,
        option: RPCOption,
    ) -> Result<VoteResponse<u64>, RpcError> {
        let response = self.peer.send(PeerRequestKind::Vote, &rpc, option.hard_ttl() + CONFIRM_TIMEOUT).await;
        let response: VoteResponse<u64> = response.map_err(|e| Unreachable::new(&e))?;
        if response.vote_granted {
            self.witnesses.record_vote(self.peer.node, &rpc.vote);
        }
        Ok(response)
    }

    async fn full_snapshot(
        &mut self,
        vote: Vote<u64>,
        snapshot: Snapshot<TypeConfig>,
        cancel: impl Future<Output = ReplicationClosed> + Send + 'static,
        _option: RPCOption,
    ) -> Result<SnapshotResponse<u64>, StreamingError<TypeConfig, Fatal<u64>>> {
        tokio::select! {
            biased;
            closed = cancel => Err(closed.into()),
            sent = snapshot_stream::send(&self.peer, vote, snapshot, &self.snapshot_damaged) => {
                sent.map_err(|e| Unreachable::new(&e).into())
            }
        }
    }

    fn backoff(&self) -> Backoff {
        Backoff::new(std::iter::repeat(RETRY_BACKOFF))
    }
}
