//! A running member of the cluster, and the operations that it offers to the node.

pub(crate) mod bootstrap;
pub(crate) mod error;
pub(crate) mod log_position;
pub(crate) mod peer_addresses;
pub(crate) mod peer_probe;
mod ports;
mod reverse_stream;
#[cfg(feature = "planted")]
pub mod rogue;
mod service;
mod supersede;

use crate::cluster::error::ClusterStartError;
use crate::election::{self, leadership};
use crate::gateway::GatewayDispatcher;
use crate::integrity::evidence::DivergenceEvidence;
use crate::integrity::store::{ExpulsionReason, IntegrityStore};
use crate::integrity::superseded::SupersededError;
use crate::integrity::{IntegrityMonitor, store};
use crate::member::certificate_signer::CertificateSigner;
use crate::member::leader_contact::LeaderContact;
use crate::member::newer_copy::{self, NewerCopies};
use crate::member::tuning::RaftTuning;
use crate::member::{Member, proposals, read_index, status};
use crate::net::Net;
use crate::replication::Raft;
use crate::replication::network::NetworkFactory;
use crate::replication::state_machine::Replica;
use crate::replication::witness::WitnessTable;
use crate::tasks::{
    announce, comparison, engines, introduction, leader, missed_roles, snapshots, state_publisher,
    supersession,
};
use crate::transport::client::PeerPool;
use crate::transport::handshake_limiter::HandshakeLimiter;
use crate::transport::server::{self, PeerService};
use crate::transport::tls::PeerTls;
use crate::types::{NodeInfo, TypeConfig};
use crate::wire::introduction::{HighWaterMark, IntroductionRequest};
use crate::wire::{MembershipChange, RenewalRequest};
use openraft::RaftLogReader as _;
use openraft::errors::{Fatal, InitializeError, RaftError};
use openraft::rt::WatchReceiver as _;
use passquorum_domain::ports::{Clock, Leadership, MembershipError};
use passquorum_domain::rate_limit::RefusalCounters;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::types::address::HostPort;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::NodeId;
use passquorum_spawn::spawn_in;
use passquorum_storage::RaftStore;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::AtomicBool;
use std::sync::{Arc, Mutex as StdMutex, OnceLock, PoisonError};
use std::time::Duration;
use tokio::sync::watch;
use tokio::task::JoinSet;
use tokio::time::timeout;

/// The time limit for transferring leadership when a leader stops.
const TRANSFER_TIMEOUT: Duration = Duration::from_secs(5);
/// The time limit for Raft to release the storage.
const STORAGE_RELEASE_TIMEOUT: Duration = Duration::from_secs(5);

#[derive(Debug, Clone)]
pub struct ClusterSettings {
    pub node: NodeId,
    /// The `host:port` on which to listen for peers.
    pub listen: String,
    /// Times and sizes, which must be the same on every node.
    pub tuning: RaftTuning,
    /// The address at which peers reach this node.
    pub address: HostPort,
}

/// The state of a member.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MemberPhase {
    /// It takes part in the cluster.
    Running,
    /// It was removed from the realm, and its id is never used again.
    Removed,
    /// Its storage failed, and Raft has stopped. The log has the reason.
    Failed,
    /// Its disk is an old copy: other members remember entries that it lacks. With this disk it never takes part
    /// again.
    Outdated,
    ProgramTooOld,
    /// Its state differed from the majority's. It never takes part again; see [`Cluster::evidence`].
    Diverged,
    Stopped,
    /// A newer epoch of its realm runs. It starts again only after [`crate::resume_superseded`].
    Superseded,
}

impl From<ExpulsionReason> for MemberPhase {
    fn from(reason: ExpulsionReason) -> Self {
        match reason {
            ExpulsionReason::Diverged(_) => Self::Diverged,
            ExpulsionReason::Outdated => Self::Outdated,
        }
    }
}

/// Identifies an entry of the log.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct AppliedLogId {
    pub term: u64,
    pub leader: NodeId,
    pub index: u64,
}

/// What a member has applied at one moment.
#[derive(Debug, Clone)]
pub struct MemberProgress {
    pub state: Arc<RealmState>,
    /// The last entry that is applied in this state.
    pub applied: Option<AppliedLogId>,
    /// The voters, as of that entry.
    pub voters: BTreeSet<NodeId>,
    /// The members, as of that entry.
    pub members: BTreeSet<NodeId>,
}

/// A member of the cluster. Call [`Cluster::stop`] to end it.
pub struct Cluster {
    pub(crate) member: Arc<Member>,
    states: watch::Receiver<Arc<RealmState>>,
    phase: watch::Sender<MemberPhase>,
    tasks: StdMutex<JoinSet<()>>,
}

impl Cluster {
    /// Starts a member with its storage and listens for peers. It takes part once a leader has added it, or after
    /// [`Cluster::initialize`].
    ///
    /// # Errors
    /// Returns [`ClusterStartError`].
    pub async fn start(
        settings: ClusterSettings,
        mut store: RaftStore<TypeConfig, Replica>,
        net: Arc<dyn Net>,
        tls: Arc<PeerTls>,
        clock: Arc<dyn Clock>,
    ) -> Result<Arc<Self>, ClusterStartError> {
        let ClusterSettings { node, listen, tuning, address } = settings;
        let config = tuning.to_openraft_config()?;
        let identity = tls.identity();
        if identity.node != node {
            return Err(ClusterStartError::OtherNode { node, certified: identity.node });
        }
        let published = store.state.subscribe();
        let state = published.borrow().machine.state();
        if state.instance(node).is_some_and(|instance| instance.is_removed()) {
            return Err(ClusterStartError::Removed(node));
        }
        if state.level() > FeatureLevel::CURRENT {
            return Err(ClusterStartError::ProgramTooOld { level: state.level() });
        }
        let records = store.log.records();
        bootstrap::check_not_expelled(&records)?;
        if let Some(epoch) = store::SupersessionRecord::load(&records)?.stopped_by {
            return Err(SupersededError { successor: store::load_successor(&records, epoch)? }.into());
        }
        let is_ahead = store::load_is_ahead(&records)?;
        let newer_copies = NewerCopies::new(store::load_newer_copies(&records)?);
        let overrides = store::load_address_overrides(&records)?;
        let listener = net
            .listen(&listen)
            .await
            .map_err(|source| ClusterStartError::Listen { address: listen.clone(), source })?;

        let incarnations = store::begin_incarnation(&records)?;
        let witnesses = Arc::new(WitnessTable::load(&records)?);
        drop(records);
        // Must be read before Raft starts, because Raft may add an entry.
        let vote = store.log.read_vote().await.map_err(|e| ClusterStartError::Raft(e.to_string()))?;
        let high_water_mark =
            HighWaterMark::from_disk(vote, store.log.last_log_id(), published.borrow().last_applied);
        let introduction = IntroductionRequest { incarnations, high_water_mark };
        let refusals = RefusalCounters::new(Arc::clone(&clock));
        let peers = Arc::new(PeerPool::new(net, Arc::clone(&tls), Arc::clone(&refusals)));
        peers.overrides.send_replace(overrides);
        let durable = store.log.watch_durability();
        let engine = store.log.engine_probe();

        let snapshot_damaged = watch::Sender::new(false);
        let network = NetworkFactory {
            running: watch::Sender::new(()),
            snapshot_damaged: snapshot_damaged.clone(),
            peers: Arc::clone(&peers),
            witnesses: Arc::clone(&witnesses),
            durable: durable.clone(),
        };
        let integrity_store = IntegrityStore::open(&mut store.log).await;
        let raft = Raft::new(node.0, Arc::new(config), network, store.log, store.state)
            .await
            .map_err(|e| ClusterStartError::Raft(e.to_string()))?;
        let (leaders, leadership) = watch::channel(Leadership::default());
        let limiter = HandshakeLimiter::new(Arc::clone(&refusals));
        let (reads, rounds) = read_index::channel(Arc::clone(&refusals));
        let (queued, entries) = proposals::channel(Arc::clone(&refusals));
        let member = Arc::new(Member {
            node,
            certified_role: identity.role,
            reported_members: watch::Sender::default(),
            metrics: raft.metrics(),
            raft: raft.clone(),
            published,
            leadership,
            peers: Arc::clone(&peers),
            durable,
            engine,
            engines: watch::Sender::default(),
            leader_contact: LeaderContact::new(tuning.request_timeout),
            dispatcher: GatewayDispatcher::new(Arc::clone(&clock), Arc::clone(&refusals)),
            clock,
            tuning,
            reads,
            proposals: queued,
            refusals,
            board: Arc::default(),
            last_report: watch::Sender::new(None),
            probe_passed_at: watch::Sender::new(None),
            snapshot_receiver: Default::default(),
            snapshot_damaged,
            is_transferring: AtomicBool::new(false),
            is_disk_stalled: AtomicBool::new(false),
            is_stopping: AtomicBool::new(false),
            election_lock: Default::default(),
            membership_lock: Default::default(),
            admission_lock: Default::default(),
            integrity: IntegrityMonitor::new(integrity_store, peers, witnesses),
            newer_copies,
            signer: OnceLock::new(),
            history: OnceLock::new(),
        });
        if is_ahead {
            member.stop_following();
        }
        let (is_superseded, positions) =
            tokio::join!(member.is_superseded_at_start(), member.fetch_positions());
        if is_superseded {
            drop(raft.shutdown().await);
            return Err(member.supersession().into());
        }
        let (state_sender, states) = watch::channel(state);
        let phase = watch::Sender::new(MemberPhase::Running);
        let mut tasks = JoinSet::new();

        spawn_in(&mut tasks, election::run(Arc::downgrade(&member)));
        spawn_in(&mut tasks, leadership::publish(raft, leaders));
        spawn_in(&mut tasks, rounds.run(Arc::downgrade(&member)));
        spawn_in(&mut tasks, entries.run(Arc::downgrade(&member)));
        spawn_in(&mut tasks, status::poll_leader(Arc::downgrade(&member)));
        spawn_in(&mut tasks, leader::run(Arc::downgrade(&member)));
        spawn_in(&mut tasks, announce::run(Arc::downgrade(&member), address));
        if !member.peers.overrides.borrow().0.is_empty() {
            spawn_in(&mut tasks, peer_addresses::expire_overrides(Arc::clone(&member)));
        }
        spawn_in(&mut tasks, missed_roles::run(Arc::downgrade(&member)));
        spawn_in(&mut tasks, newer_copy::run(Arc::downgrade(&member), positions));
        spawn_in(&mut tasks, supersession::run(Arc::downgrade(&member)));
        spawn_in(&mut tasks, reverse_stream::run(Arc::downgrade(&member)));
        spawn_in(&mut tasks, introduction::run(Arc::downgrade(&member), introduction));
        spawn_in(&mut tasks, comparison::run(Arc::downgrade(&member)));
        spawn_in(&mut tasks, comparison::save_witnesses(Arc::downgrade(&member)));
        if member.own_engine().is_some() {
            spawn_in(&mut tasks, engines::run(Arc::downgrade(&member)));
        }
        spawn_in(&mut tasks, state_publisher::run(Arc::clone(&member), state_sender));
        spawn_in(&mut tasks, snapshots::run(Arc::downgrade(&member), states.clone()));
        spawn_in(&mut tasks, watch_phase(Arc::clone(&member), phase.clone()));
        let service: Arc<dyn PeerService> = Arc::clone(&member) as Arc<dyn PeerService>;
        spawn_in(&mut tasks, server::listen(listener, limiter, tls, service));
        Ok(Arc::new(Self { member, states, phase, tasks: StdMutex::new(tasks) }))
    }

    /// Makes a cluster of this node, which others can then join. Returns once the node leads.
    ///
    /// # Errors
    /// Returns [`ClusterStartError::AlreadyInitialized`], or Raft refuses.
    pub async fn initialize(&self, cluster_address: &str) -> Result<(), ClusterStartError> {
        let info = NodeInfo { cluster_address: cluster_address.to_owned() };
        let members = BTreeMap::from([(self.member.node.0, info)]);
        match self.member.raft.initialize(members).await {
            Ok(()) => {}
            Err(RaftError::APIError(InitializeError::NotAllowed(_))) => {
                return Err(ClusterStartError::AlreadyInitialized);
            }
            Err(error) => return Err(ClusterStartError::Raft(error.to_string())),
        }
        let mut leadership = self.leadership();
        let leads = leadership.wait_for(|current| current.leader == Some(self.member.node));
        match timeout(self.member.tuning.request_timeout, leads).await {
            Ok(Ok(_)) => Ok(()),
            _ => Err(ClusterStartError::Raft("the first node did not become leader in time".into())),
        }
    }

    /// Adds a registered node as a member without a vote. May be called on any voter, and repeatedly.
    ///
    /// # Errors
    /// Returns [`MembershipError`].
    pub async fn add_learner(&self, node: NodeId, cluster_address: &str) -> Result<(), MembershipError> {
        let change = MembershipChange::AddLearner { node, cluster_address: cluster_address.to_owned() };
        self.member.change_membership(change).await.map(drop)
    }

    /// Sets the certifier that this member uses while it leads. Only the first call has an effect.
    pub fn set_certificate_signer(&self, signer: Arc<dyn CertificateSigner>) {
        self.member.signer.get_or_init(|| signer);
    }

    /// Asks the leader to certify this node's new key. Takes a signing request (PKCS#10 in PEM) and returns the
    /// certificate (PEM). The certificate has the node's registered name.
    ///
    /// # Errors
    /// Returns [`MembershipError`]. Nothing was changed then, but there may be an audit record.
    pub async fn renew_certificate(&self, csr: String, actor: Actor) -> Result<String, MembershipError> {
        self.member.renew_certificate(RenewalRequest { csr, actor }).await
    }

    /// Signs a certificate for this node's key on this node itself, for the case that the old one has expired and
    /// there is no leader.
    ///
    /// # Errors
    /// Returns [`MembershipError`], for example if this node does not have the realm's keys.
    pub fn sign_own_certificate(&self, csr: &str) -> Result<String, MembershipError> {
        self.member.sign_own_certificate(csr)
    }

    /// Has the state after each applied batch. It notifies of several batches together.
    #[must_use]
    pub fn states(&self) -> watch::Receiver<Arc<RealmState>> {
        self.states.clone()
    }

    /// The state that this member has applied, with the membership at that time.
    #[must_use]
    pub fn progress(&self) -> MemberProgress {
        let published = self.member.published.borrow().clone();
        let membership = published.membership.membership();
        MemberProgress {
            state: published.machine.state(),
            applied: published.last_applied.map(|id| AppliedLogId {
                term: id.leader_id.term,
                leader: NodeId(id.leader_id.node_id),
                index: id.index,
            }),
            voters: membership.voter_ids().map(NodeId).collect(),
            members: membership.nodes().map(|(id, _)| NodeId(*id)).collect(),
        }
    }

    /// Counts what this node refused because of a limit. Other parts of the node use the same counter.
    #[must_use]
    pub fn refusals(&self) -> Arc<RefusalCounters> {
        Arc::clone(&self.member.refusals)
    }

    #[must_use]
    pub fn leadership(&self) -> watch::Receiver<Leadership> {
        self.member.leadership.clone()
    }

    /// The state of this member. The process should end when it is not running any more.
    #[must_use]
    pub fn phase(&self) -> watch::Receiver<MemberPhase> {
        self.phase.subscribe()
    }

    /// The evidence, if this member has diverged.
    #[must_use]
    pub fn evidence(&self) -> Option<Arc<DivergenceEvidence>> {
        self.member.integrity.evidence.borrow().clone()
    }

    /// The reason, if the storage has failed. Raft may also end by a fault of its own.
    #[must_use]
    pub fn storage_failure(&self) -> Option<String> {
        match &self.member.metrics.borrow_watched().running_state {
            Err(error @ Fatal::StorageError(_)) => Some(error.to_string()),
            _ => None,
        }
    }

    /// Whether Raft responds within this time, with or without a leader. If not, it is stuck or has stopped.
    pub async fn is_responsive(&self, time_limit: Duration) -> bool {
        matches!(timeout(time_limit, self.member.raft.with_raft_state(|_| ())).await, Ok(Ok(())))
    }

    /// Stops in order. A leader first transfers leadership, if there is another voter.
    pub async fn stop(&self) {
        if self.member.is_leader() && self.member.voters().len() > 1 {
            match timeout(TRANSFER_TIMEOUT, self.member.transfer_leadership(None)).await {
                Ok(Ok(leader)) => tracing::info!(%leader, "transferred leadership"),
                Ok(Err(error)) => tracing::warn!(%error, "could not transfer leadership"),
                Err(_) => tracing::warn!("could not transfer leadership in time"),
            }
        }
        self.halt().await;
    }

    /// Stops at once. To the other members this looks like a crash.
    pub async fn halt(&self) {
        self.phase
            .send_if_modified(|phase| std::mem::replace(phase, MemberPhase::Stopped) != MemberPhase::Stopped);
        let mut tasks = std::mem::take(&mut *self.tasks.lock().unwrap_or_else(PoisonError::into_inner));
        tasks.shutdown().await;
        self.member.peers.close();
        if let Err(error) = self.member.raft.shutdown().await {
            tracing::warn!(%error, "Raft did not shut down cleanly");
        }
        self.member.integrity.store.close().await;
        // The storage is released when the last publisher of the state is gone.
        let mut published = self.member.published.clone();
        let released = async { while published.changed().await.is_ok() {} };
        if timeout(STORAGE_RELEASE_TIMEOUT, released).await.is_err() {
            tracing::warn!("the storage is still in use after shutdown");
        }
    }
}

/// Takes a member out of service when it was removed or its storage has failed.
async fn watch_phase(member: Arc<Member>, phase: watch::Sender<MemberPhase>) {
    let mut metrics = member.metrics.clone();
    // It closes when Raft fails, and changes far less often than the metrics.
    let mut leadership = member.leadership.clone();
    let mut published = member.published.clone();
    let mut removed_by_peers = member.peers.watch_removed();
    let mut expulsion = member.integrity.expulsion.subscribe();
    // The storage stops together with Raft, possibly before the metrics show the reason.
    let mut is_closed = false;
    let mut superseded = std::pin::pin!(member.wait_until_superseded());
    let mut is_superseded = false;
    loop {
        let (removed_here, too_old) = {
            let published = published.borrow_and_update();
            let state = published.machine.view();
            let removed = state.instance(member.node).is_some_and(|instance| instance.is_removed());
            (removed, state.level() > FeatureLevel::CURRENT)
        };
        let reason = *expulsion.borrow_and_update();
        let next = if let Some(reason) = reason {
            Some(reason.into())
        } else if removed_here
            || removed_by_peers.borrow_and_update().iter().any(|peer| member.is_still_voter(*peer))
        {
            Some(MemberPhase::Removed)
        } else if is_superseded {
            Some(MemberPhase::Superseded)
        } else if too_old {
            Some(MemberPhase::ProgramTooOld)
        } else if is_closed || metrics.borrow_and_update().running_state.is_err() {
            Some(MemberPhase::Failed)
        } else {
            None
        };
        if let Some(next) = next {
            phase.send_if_modified(|phase| {
                let running = *phase == MemberPhase::Running;
                if running {
                    *phase = next;
                }
                running
            });
            tracing::error!(phase = ?next, "this node has stopped taking part in the cluster");
            drop(member.raft.shutdown().await);
            return;
        }
        is_closed = tokio::select! {
            biased;
            () = &mut superseded => {
                is_superseded = true;
                false
            }
            changed = published.changed() => changed.is_err(),
            changed = leadership.changed() => changed.is_err(),
            changed = removed_by_peers.changed() => changed.is_err(),
            changed = expulsion.changed() => changed.is_err(),
        };
        if is_closed {
            drop(
                timeout(
                    STORAGE_RELEASE_TIMEOUT,
                    metrics.wait_until(|current| current.running_state.is_err()),
                )
                .await,
            );
        }
    }
}
