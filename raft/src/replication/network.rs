//! Implements openraft's network with the peer protocol.

use crate::replication::peer::PeerClient;
use crate::replication::pipeline::{self, AppendOutcome};
use crate::replication::snapshot_stream;
use crate::replication::witness::WitnessTable;
use crate::transport::client::PeerPool;
use crate::transport::request::PeerRequestKind;
use crate::types::{NodeInfo, TypeConfig};
use crate::wire::EmptyMessage;
use crate::wire::consensus::{
    AppendRequest, AppendResponse, SnapshotResponse, TransferVoteRequest, VoteRequest, VoteResponse,
};
use futures::future::BoxFuture;
use futures::stream::{BoxStream, Stream, StreamExt as _};
use openraft::errors::{RPCError, ReplicationClosed, StreamingError, Unreachable};
use openraft::network::{Backoff, RPCOption, RaftNetworkFactory, RaftNetworkV2};
use openraft::raft::{self, AppendEntriesRequest, AppendError};
use passquorum_domain::types::ids::NodeId;
use passquorum_storage::raft_types::{EntryPayload, Vote};
use passquorum_storage::snapshot::Snapshot;
use passquorum_storage::{DurabilityWatch, SnapshotBody};
use std::convert::Infallible;
use std::future::Future;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::watch;
use tokio::time::{Instant, sleep};

/// How long openraft waits before it tries an unreachable node again.
const RETRY_BACKOFF: Duration = Duration::from_millis(200);
/// The time for the answer to an append. It covers a large entry on a new connection.
const APPEND_TIMEOUT: Duration = Duration::from_secs(5);

/// Creates clients. All clients of one node share its connections.
pub(crate) struct NetworkFactory {
    /// Dropped when Raft stops. That ends the waiting appends, whose tasks keep the log open.
    pub(crate) running: watch::Sender<()>,
    pub(crate) snapshot_damaged: watch::Sender<bool>,
    pub(crate) peers: Arc<PeerPool>,
    pub(crate) witnesses: Arc<WitnessTable>,
    pub(crate) durable: DurabilityWatch,
}

impl RaftNetworkFactory<TypeConfig> for NetworkFactory {
    type Network = ReplicationClient;

    async fn new_client(&mut self, target: u64, node: &NodeInfo) -> ReplicationClient {
        let peers = Arc::clone(&self.peers);
        let address = node.cluster_address.clone();
        ReplicationClient {
            peer: PeerClient { peers, node: NodeId(target), address },
            running: self.running.subscribe(),
            is_for_heartbeats: false,
            witnesses: Arc::clone(&self.witnesses),
            durable: self.durable.clone(),
            snapshot_damaged: self.snapshot_damaged.clone(),
        }
    }

    async fn new_heartbeat_client(&mut self, target: u64, node: &NodeInfo) -> ReplicationClient {
        ReplicationClient { is_for_heartbeats: true, ..self.new_client(target, node).await }
    }
}

/// A node that openraft calls.
pub(crate) struct ReplicationClient {
    peer: PeerClient,
    running: watch::Receiver<()>,
    is_for_heartbeats: bool,
    snapshot_damaged: watch::Sender<bool>,
    witnesses: Arc<WitnessTable>,
    durable: DurabilityWatch,
}

impl ReplicationClient {
    /// openraft sends no heartbeat while the last is unanswered. These keep a slow member from starting an election meanwhile.
    async fn keep_contact(&self, vote: Vote, interval: Duration) -> Infallible {
        let heartbeat = AppendRequest::empty(vote);
        sleep(interval).await;
        loop {
            let call = self.peer.send::<_, AppendResponse>(PeerRequestKind::Append, &heartbeat, interval);
            drop(futures::future::join(call, sleep(interval)).await);
        }
    }

    async fn append(&self, request: AppendEntriesRequest<TypeConfig>, interval: Duration) -> AppendOutcome {
        let (node, last) = (self.peer.node, request.last_log_id());
        let request = AppendRequest::from(request);
        let AppendRequest { vote, prev_log_id, .. } = request;
        // If only the node that loses its vote kept this entry, it would neither stand nor vote for the shorter log.
        let membership =
            request.entries.iter().rfind(|entry| matches!(entry.payload, EntryPayload::Membership(_)));
        if let Some(entry) = membership {
            self.durable.clone().wait_for(entry.log_id).await.map_err(|e| Unreachable::new(&e))?;
        }
        let was_confirmed = self.witnesses.has_confirmed(node, vote, prev_log_id);
        let mut running = self.running.clone();
        let response = tokio::select! {
            biased;
            _ = running.changed() => return Err(Unreachable::from_string("Raft has stopped").into()),
            response = self.peer.send(PeerRequestKind::Append, &request, interval + APPEND_TIMEOUT) => response,
            never = self.keep_contact(vote, interval), if self.is_for_heartbeats => match never {},
        };
        let result = match (response.map_err(|e| Unreachable::new(&e))?, prev_log_id) {
            (AppendResponse::Success, _) => {
                self.witnesses.record_append(node, vote, last);
                Ok(last)
            }
            (AppendResponse::Conflict, Some(_)) if was_confirmed => return Err(self.expel().await),
            (AppendResponse::Conflict, Some(log_id)) => Err(AppendError::Conflict { log_id, hint: None }),
            (AppendResponse::HigherVote(higher), _) => return Ok(Err(AppendError::HigherVote(higher))),
            (AppendResponse::Conflict | AppendResponse::Reserved, _) => {
                return Err(Unreachable::from_string("the answer does not fit the request").into());
            }
        };
        self.peer.peers.acknowledged_at.send_modify(|times| _ = times.insert(node, Instant::now()));
        Ok(result)
    }

    /// Notifies a peer that its disk is an old copy, and reports it to Raft as unreachable.
    async fn expel(&self) -> RpcError {
        tracing::error!(node = %self.peer.node, "a node lost log entries that it had confirmed: its disk is an old copy");
        self.witnesses.mark_outdated(self.peer.node);
        let result = self
            .peer
            .send::<EmptyMessage, EmptyMessage>(PeerRequestKind::Expel, &EmptyMessage, RETRY_BACKOFF)
            .await;
        if let Err(error) = &result {
            tracing::debug!(%error, "could not notify the node that its disk is an old copy");
        }
        Unreachable::from_string("its disk is an old copy").into()
    }
}

type RpcError = RPCError<TypeConfig>;

impl RaftNetworkV2<TypeConfig> for ReplicationClient {
    type SnapshotData = SnapshotBody;

    async fn append_entries(
        &mut self,
        request: AppendEntriesRequest<TypeConfig>,
        option: RPCOption,
    ) -> AppendOutcome {
        self.append(request, option.hard_ttl()).await
    }

    fn stream_append<'s, S>(
        &'s mut self,
        requests: S,
        option: RPCOption,
    ) -> BoxFuture<'s, Result<BoxStream<'s, AppendOutcome>, RpcError>>
    where
        S: Stream<Item = AppendEntriesRequest<TypeConfig>> + Send + Unpin + 'static,
    {
        let (client, interval) = (&*self, option.hard_ttl());
        let send = move |request| client.append(request, interval);
        let outcomes = pipeline::run(requests, send, &client.witnesses, client.peer.node).boxed();
        Box::pin(std::future::ready(Ok(outcomes)))
    }

    async fn vote(
        &mut self,
        rpc: raft::VoteRequest<TypeConfig>,
        option: RPCOption,
    ) -> Result<raft::VoteResponse<TypeConfig>, RpcError> {
        let request = VoteRequest { vote: rpc.vote, last_log_id: rpc.last_log_id };
        let (kind, time_limit) = (PeerRequestKind::Vote, option.hard_ttl());
        let response = match rpc.leadership_transfer_from {
            Some(leader) => self.peer.send(kind, &TransferVoteRequest { request, leader }, time_limit).await,
            None => self.peer.send(kind, &request, time_limit).await,
        };
        let VoteResponse { vote, vote_granted, last_log_id } = response.map_err(|e| Unreachable::new(&e))?;
        if vote_granted {
            self.witnesses.record_vote(self.peer.node, &rpc.vote);
        }
        Ok(raft::VoteResponse { vote, vote_granted, last_log_id })
    }

    async fn full_snapshot(
        &mut self,
        vote: Vote,
        snapshot: Snapshot,
        cancel: impl Future<Output = ReplicationClosed> + Send + 'static,
        _option: RPCOption,
    ) -> Result<raft::SnapshotResponse<TypeConfig>, StreamingError<TypeConfig>> {
        tokio::select! {
            biased;
            closed = cancel => Err(closed.into()),
            sent = snapshot_stream::send(&self.peer, vote, snapshot, &self.snapshot_damaged) => {
                let SnapshotResponse(vote) = sent.map_err(|e| Unreachable::new(&e))?;
                Ok(raft::SnapshotResponse { vote })
            }
        }
    }

    fn backoff(&self) -> Option<Backoff> {
        Some(Backoff::new(std::iter::repeat(RETRY_BACKOFF)))
    }
}
