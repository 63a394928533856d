//! Implements openraft's network with the peer protocol.
//!
//! A leader may replicate entries that its own disk has not written yet. So it announces a commit only as far as its
//! own log is durable, and announces the rest as soon as it is.

use crate::replication::peer::PeerClient;
use crate::replication::snapshot_stream;
use crate::replication::witness::WitnessTable;
use crate::transport::client::PeerPool;
use crate::transport::request::PeerRequestKind;
use crate::types::{NodeInfo, TypeConfig};
use crate::wire::EmptyMessage;
use openraft::error::{Fatal, RPCError, RaftError, ReplicationClosed, StreamingError, Unreachable};
use openraft::network::{Backoff, RPCOption, RaftNetwork, RaftNetworkFactory};
use openraft::raft::{
    AppendEntriesRequest, AppendEntriesResponse, SnapshotResponse, VoteRequest, VoteResponse,
};
use openraft::{AnyError, LogId, Snapshot, Vote};
use passquorum_domain::types::ids::NodeId;
use passquorum_storage::DurabilityWatch;
use std::future::Future;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::watch;

/// How long openraft waits before it tries an unreachable node again.
const RETRY_BACKOFF: Duration = Duration::from_millis(200);

/// Creates clients. All clients of one node share its connections.
pub(crate) struct NetworkFactory {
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
    snapshot_damaged: watch::Sender<bool>,
    witnesses: Arc<WitnessTable>,
    durable: DurabilityWatch,
    deferred_commit: Arc<DeferredCommit>,
}

impl ReplicationClient {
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

/// The time limit for a call from Raft. It is longer than openraft's own deadline, after which openraft tries again at
/// once. After a failure that is reported from here, openraft would pause first.
fn call_timeout(option: &RPCOption) -> Duration {
    option.hard_ttl() * 2
}

type RpcError = RPCError<u64, NodeInfo, RaftError<u64>>;

impl RaftNetwork<TypeConfig> for ReplicationClient {
    async fn append_entries(
        &mut self,
        mut rpc: AppendEntriesRequest<TypeConfig>,
        option: RPCOption,
    ) -> Result<AppendEntriesResponse<u64>, RpcError> {
        rpc.leader_commit =
            self.deferred_commit.limit_to_durable(rpc.leader_commit, self.durable.last_durable());
        let response = self.peer.send(PeerRequestKind::Append, &rpc, call_timeout(&option)).await;
        let response = response.map_err(|e| Unreachable::new(&e))?;
        if !self.witnesses.record_append(self.peer.node, &rpc, &response) {
            return Err(self.expel().await);
        }
        Ok(response)
    }

    async fn vote(
        &mut self,
        rpc: VoteRequest<u64>,
        option: RPCOption,
    ) -> Result<VoteResponse<u64>, RpcError> {
        let response = self.peer.send(PeerRequestKind::Vote, &rpc, call_timeout(&option)).await;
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
