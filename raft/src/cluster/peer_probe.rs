//! Asks the nodes that a stopped member or a backup lists whether the realm still runs, and a member's own address whether it runs already.

use super::bootstrap::RecoveredState;
use super::error::ClusterStartError;
use crate::net::Net;
use crate::replication::peer::PeerClient;
use crate::replication::state_machine::Replica;
use crate::transport::client::{CallError, PeerPool};
use crate::transport::frame::PeerRefusal;
use crate::transport::identity::{PeerIdentity, dns_name};
use crate::transport::request::PeerRequestKind;
use crate::transport::tls::PeerTls;
use crate::types::TypeConfig;
use crate::wire::member_list::MembersResponse;
use crate::wire::{EmptyMessage, ReadIndexResponse};
use futures::future::join_all;
use openraft::StorageHelper;
use passquorum_domain::ports::Clock;
use passquorum_domain::rate_limit::RefusalCounters;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::ids::NodeId;
use passquorum_storage::RaftStore;
use rustls::CertificateError;
use std::cmp::Ordering;
use std::collections::BTreeSet;
use std::io;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::timeout;

const PROBE_TIMEOUT: Duration = Duration::from_secs(3);
const PROBE_ROUNDS: usize = 2;

/// What shows that the realm runs, the strongest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ProbeAnswer {
    /// The peer says that the asking node was removed.
    Removed,
    /// The peer belongs to a realm that was recovered or restored since.
    NewerEpoch,
    /// A majority has just confirmed that the peer leads.
    Leader,
    /// A node with another CA answers. The realm may have replaced its CA since.
    UnknownCa,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct ServingPeer {
    pub answer: ProbeAnswer,
    pub node: NodeId,
    pub address: String,
}

/// Dials all other key holders at once, and then the voters that they know of. `None` proves nothing: they may only be cut off.
pub async fn find_serving_peer(
    survivor: &RecoveredState,
    net: Arc<dyn Net>,
    tls: Arc<PeerTls>,
    clock: Arc<dyn Clock>,
) -> Option<ServingPeer> {
    let mut asked = BTreeSet::new();
    let peers = Arc::new(PeerPool::new(Arc::clone(&net), Arc::clone(&tls), RefusalCounters::new(clock)));
    let probe = Probe { net, tls, peers };
    // A site learner may have been promoted since this member stopped.
    let listed = survivor.state.instances().filter(|node| !node.is_removed() && node.role.holds_keys());
    let mut targets: BTreeSet<_> =
        listed.map(|node| (node.id, survivor.overrides.resolve(node.id, &node.cluster_address))).collect();
    let mut found = BTreeSet::new();
    for _ in 0..PROBE_ROUNDS {
        targets.retain(|target| target.0 != probe.tls.identity().node && asked.insert(target.clone()));
        let calls = std::mem::take(&mut targets).into_iter().map(|(node, address)| probe.ask(node, address));
        for outcome in join_all(calls).await {
            match outcome {
                ProbeOutcome::Serving(peer) => _ = found.insert(peer),
                ProbeOutcome::Voters(voters) => targets.extend(voters),
            }
        }
    }
    found.pop_first()
}

struct Probe {
    net: Arc<dyn Net>,
    tls: Arc<PeerTls>,
    peers: Arc<PeerPool>,
}

enum ProbeOutcome {
    Serving(ServingPeer),
    /// The voters that the peer knows, if it answers.
    Voters(Vec<(NodeId, String)>),
}

impl Probe {
    async fn ask(&self, listed: NodeId, address: String) -> ProbeOutcome {
        let serving =
            |answer, node| ProbeOutcome::Serving(ServingPeer { answer, node, address: address.clone() });
        let identity = match timeout(PROBE_TIMEOUT, self.identify(listed, &address)).await {
            Ok(Ok(identity)) => identity,
            Ok(Err(error)) if is_unknown_ca(&error) => return serving(ProbeAnswer::UnknownCa, listed),
            _ => return ProbeOutcome::Voters(Vec::new()),
        };
        let node = identity.node;
        match self.tls.compare_epoch(&identity) {
            Some(Ordering::Greater) => return serving(ProbeAnswer::NewerEpoch, node),
            Some(Ordering::Less) | None => return ProbeOutcome::Voters(Vec::new()),
            Some(Ordering::Equal) => {}
        }
        // A learner's word is passed on as `NotRunning`, which no handshake has otherwise.
        let connection = self.peers.connect(node, &address).await;
        if matches!(connection, Err(CallError::Refused(PeerRefusal::Removed | PeerRefusal::NotRunning))) {
            return serving(ProbeAnswer::Removed, node);
        }
        let peer = PeerClient { peers: Arc::clone(&self.peers), node, address: address.clone() };
        let members =
            peer.send::<_, MembersResponse>(PeerRequestKind::Members, &EmptyMessage, PROBE_TIMEOUT).await;
        let members = members.ok().map(|members| members.latest);
        // A learner takes this request for a breach of the protocol.
        if members.as_ref().is_none_or(|members| members.has_voter(node))
            && let Ok(ReadIndexResponse::At(_) | ReadIndexResponse::AtAfterRollback { .. }) =
                peer.send(PeerRequestKind::ReadIndex, &EmptyMessage, PROBE_TIMEOUT).await
        {
            return serving(ProbeAnswer::Leader, node);
        }
        let members = members.unwrap_or_default();
        let voters = members.voters_without(&BTreeSet::from([node]));
        ProbeOutcome::Voters(voters.into_iter().map(|voter| (voter, members.address(voter))).collect())
    }

    /// Who answers at an address. A peer of a newer epoch would report this node's certificate as one of an old cluster, so it
    /// gets none. The host may have joined again with another id, and certificates of level 6 lack the shared name.
    async fn identify(&self, listed: NodeId, address: &str) -> io::Result<PeerIdentity> {
        let shared_name = PeerIdentity::shared_name(NodeRole::Voter).to_owned();
        match self.tls.identify(dns_name(listed), self.net.dial(address).await?).await {
            Ok(identity) => Ok(identity),
            Err(_) => self.tls.identify(shared_name, self.net.dial(address).await?).await,
        }
    }
}

fn is_unknown_ca(error: &io::Error) -> bool {
    matches!(
        error.get_ref().and_then(|inner| inner.downcast_ref()),
        Some(rustls::Error::InvalidCertificate(
            CertificateError::UnknownIssuer | CertificateError::BadSignature
        ))
    )
}

/// Dials this node's registered address. Call it before the node listens, or it would find itself. A DMZ node opens no
/// connections, so it is not checked.
///
/// # Errors
/// Returns [`ClusterStartError::OriginalRuns`] if a node with the same identity answers.
pub async fn check_not_a_copy(
    store: &mut RaftStore<TypeConfig, Replica>,
    net: Arc<dyn Net>,
    tls: Arc<PeerTls>,
    clock: Arc<dyn Clock>,
) -> Result<(), ClusterStartError> {
    let node = tls.identity().node;
    // The registry is not applied yet. A log that cannot be read fails the start itself.
    let stored =
        StorageHelper::<TypeConfig, _, _>::new(&mut store.log, &mut store.state).get_membership().await;
    let address = stored.ok().and_then(|stored| {
        stored.effective().membership().get_node(&node.0).map(|info| info.cluster_address.clone())
    });
    let Some(address) = address.filter(|_| tls.identity().role.holds_keys()) else { return Ok(()) };
    let peers = PeerPool::new(net, tls, RefusalCounters::new(clock));
    // A refusal also comes after the peer has proved its identity.
    let has_answered = matches!(peers.connect(node, &address).await, Ok(_) | Err(CallError::Refused(_)));
    if has_answered { Err(ClusterStartError::OriginalRuns { node, address }) } else { Ok(()) }
}
