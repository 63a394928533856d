//! A simulated node: the production cluster member with a disk in memory and its own clock and randomness. Disk, clock and address
//! survive its process. Everything else is created at each start and lost in a crash.
//!
//! Other tasks use the node by jobs, which run in its process and end with it. Guests, such as the sites, start with each process and
//! use the node's ports.

use crate::ca::{FIRST_EPOCH, SimulatedCa};
use crate::container::MirrorController;
use crate::context::SimContext;
use crate::credentials::{MemoryKeyFolder, ProcessCredentials};
use crate::invariant::InvariantError;
use crate::monitor;
use crate::net::SimulatedNet;
use crate::positions::PositionDirectory;
use crate::time::{NodeClock, SeededEntropy};
use crate::trace::{Trace, TraceEventKind};
use futures::future::BoxFuture;
use passquorum_domain::ports::{Clock, Entropy};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::NodeId;
use passquorum_raft::{Cluster, ClusterSettings, MemberPhase, MemberStore, RaftTuning};
use passquorum_storage::MemoryDisk;
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use tokio::sync::{mpsc, oneshot};

const PEER_PORT: u16 = 7000;

/// The ports of a running node, for jobs and guests.
#[derive(Clone)]
pub struct SimPorts {
    pub node: NodeId,
    pub role: NodeRole,
    /// The cluster member, which implements `Consensus` and `Membership`.
    pub cluster: Arc<Cluster>,
    pub clock: Arc<dyn Clock>,
    pub entropy: Arc<dyn Entropy>,
    pub credentials: ProcessCredentials,
    pub ca: Arc<SimulatedCa>,
    pub positions: PositionDirectory,
}

/// A part of the simulation that runs on each node, as long as its process does.
pub trait Workload: Send + Sync {
    /// Runs on a node.
    fn run(&self, ports: SimPorts) -> BoxFuture<'static, ()>;

    /// Runs once beside the clients, until the faults end.
    fn perform(&self, _stage: Arc<SimContext>) -> BoxFuture<'static, ()> {
        Box::pin(async {})
    }

    /// Checks the run after the cluster has recovered. `state` is the final state.
    fn judge(&self, _stage: &SimContext, _state: &Arc<RealmState>) -> Result<(), InvariantError> {
        Ok(())
    }

    /// Whether it brings users, who keep the cluster busy.
    fn has_users(&self) -> bool {
        false
    }

    /// How many microseconds all clocks gain in a second, in addition to their own drift.
    fn clock_gain(&self) -> i64 {
        0
    }
}

type NodeJob = Box<dyn FnOnce(SimPorts) -> BoxFuture<'static, ()> + Send>;

/// The parts that all nodes of a run share.
pub struct SimEnvironment {
    pub ca: Arc<SimulatedCa>,
    /// The cluster's intervals and limits.
    pub tuning: RaftTuning,
    pub trace: Arc<Trace>,
    /// Checks invariants during the run.
    pub watch: Arc<monitor::InvariantMonitor>,
    /// The domain controller with the realm's mirror.
    pub controller: Arc<MirrorController>,
    pub positions: PositionDirectory,
    pub guests: Vec<Arc<dyn Workload>>,
}

impl SimEnvironment {
    /// The highest clock gain that any guest needs.
    #[must_use]
    pub fn clock_gain(&self) -> i64 {
        self.guests.iter().map(|guest| guest.clock_gain()).max().unwrap_or(0)
    }
}

/// A node, running or not.
pub struct SimulatedNode {
    pub id: NodeId,
    /// The role with which it joined.
    pub role: NodeRole,
    /// Its host name in the simulated network.
    pub host: String,
    disk: Mutex<MemoryDisk>,
    keys: Mutex<Option<MemoryKeyFolder>>,
    exit_reason: Mutex<Option<String>>,
    pub clock: Arc<NodeClock>,
    pub(crate) net: Arc<SimulatedNet>,
    entropy: Arc<SeededEntropy>,
    surroundings: Arc<SimEnvironment>,
    jobs: Mutex<Option<mpsc::UnboundedSender<NodeJob>>>,
    starts: AtomicU32,
}

impl SimulatedNode {
    /// A node with an empty disk.
    #[must_use]
    pub fn new(
        id: NodeId,
        role: NodeRole,
        host: String,
        clock: NodeClock,
        seed: u64,
        surroundings: Arc<SimEnvironment>,
    ) -> Self {
        Self {
            id,
            role,
            host,
            disk: Mutex::default(),
            keys: Mutex::default(),
            exit_reason: Mutex::default(),
            clock: Arc::new(clock),
            net: Arc::default(),
            entropy: Arc::new(SeededEntropy::new(seed)),
            surroundings,
            jobs: Mutex::default(),
            starts: AtomicU32::new(0),
        }
    }

    #[must_use]
    pub fn disk(&self) -> MemoryDisk {
        self.disk.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    pub(crate) fn replace_disk(&self, disk: MemoryDisk) {
        *self.disk.lock().unwrap_or_else(PoisonError::into_inner) = disk;
    }

    /// None before it is certified, which its first start does at the latest.
    pub(crate) fn key_folder(&self) -> Option<MemoryKeyFolder> {
        self.keys.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Gives it a certificate of the first CA for its next start.
    pub(crate) fn certify(&self, role: NodeRole, epoch: u32) -> Result<MemoryKeyFolder, String> {
        let issued = self.surroundings.ca.first.issue(self.id, role, epoch).map_err(|e| e.to_string())?;
        let folder = MemoryKeyFolder::new(issued);
        *self.keys.lock().unwrap_or_else(PoisonError::into_inner) = Some(folder.clone());
        Ok(folder)
    }

    /// Why its process ended by itself, unless it has served since.
    pub(crate) fn exit_reason(&self) -> Option<String> {
        self.exit_reason.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Whether it refuses to start, as it must when the service manager tries again.
    pub(crate) fn is_superseded(&self) -> bool {
        self.exit_reason().is_some_and(|reason| reason.contains(ErrorCode::Superseded.as_str()))
    }

    /// The cluster address of a host.
    #[must_use]
    pub fn address_of(host: &str) -> String {
        format!("{host}:{PEER_PORT}")
    }

    /// Whether its process runs and accepts jobs.
    #[must_use]
    pub fn is_up(&self) -> bool {
        self.jobs.lock().unwrap_or_else(PoisonError::into_inner).is_some()
    }

    /// Runs a job on the node. The answer is lost if the node's process ends first.
    pub fn run_job<T, F>(&self, job: impl FnOnce(SimPorts) -> F + Send + 'static) -> oneshot::Receiver<T>
    where
        T: Send + 'static,
        F: Future<Output = T> + Send + 'static,
    {
        let (answer, receiver) = oneshot::channel();
        let job: NodeJob = Box::new(move |ports| {
            let running = job(ports);
            Box::pin(async move {
                // The caller may have given up.
                answer.send(running.await).ok();
            })
        });
        if let Some(jobs) = self.jobs.lock().unwrap_or_else(PoisonError::into_inner).as_ref() {
            jobs.send(job).ok();
        }
        receiver
    }

    /// Records that the simulation has ended the process.
    pub fn was_crashed(&self) {
        *self.jobs.lock().unwrap_or_else(PoisonError::into_inner) = None;
    }

    /// Runs the process once, from its start to its end.
    pub async fn live(self: Arc<Self>) {
        let start = self.starts.fetch_add(1, Ordering::Relaxed);
        let mut delay = [0];
        self.entropy.fill(&mut delay);
        // A random delay, so that the nodes do not hold their elections at the same moment.
        tokio::time::sleep(Duration::from_millis(u64::from(delay[0]))).await;
        self.surroundings.trace.record(TraceEventKind::Up(self.id, start + 1));
        let why = match self.start().await {
            Ok(credentials) => format!("{:?}", self.serve(credentials).await),
            Err(why) => why,
        };
        self.was_crashed();
        *self.exit_reason.lock().unwrap_or_else(PoisonError::into_inner) = Some(why.clone());
        self.surroundings.watch.ended(self.id, &why);
        self.surroundings.trace.record(TraceEventKind::Down(self.id, why));
    }

    async fn start(&self) -> Result<ProcessCredentials, String> {
        let store =
            MemberStore::open_in_memory(&self.disk()).map_err(|e| format!("the store does not open: {e}"))?;
        let folder = self.key_folder().map_or_else(|| self.certify(self.role, FIRST_EPOCH), Ok)?;
        let tls = Arc::new(folder.read().tls().map_err(|e| e.to_string())?);
        let settings = ClusterSettings {
            node: self.id,
            listen: format!("0.0.0.0:{PEER_PORT}"),
            address: Self::address_of(&self.host).parse().map_err(|e| format!("{e}"))?,
            tuning: self.surroundings.tuning.clone(),
        };
        let clock: Arc<dyn Clock> = Arc::clone(&self.clock) as Arc<dyn Clock>;
        let cluster =
            Cluster::start(settings, store, Arc::<SimulatedNet>::clone(&self.net), Arc::clone(&tls), clock)
                .await
                .map_err(|e| format!("the member does not start: {e}"))?;
        Ok(ProcessCredentials { folder, tls, cluster })
    }

    async fn serve(&self, credentials: ProcessCredentials) -> MemberPhase {
        let cluster = Arc::clone(&credentials.cluster);
        *self.exit_reason.lock().unwrap_or_else(PoisonError::into_inner) = None;
        let (sender, mut jobs) = mpsc::unbounded_channel::<NodeJob>();
        *self.jobs.lock().unwrap_or_else(PoisonError::into_inner) = Some(sender);
        let ports = SimPorts {
            node: self.id,
            role: self.role,
            cluster: Arc::clone(&cluster),
            clock: Arc::clone(&self.clock) as Arc<dyn Clock>,
            entropy: Arc::clone(&self.entropy) as Arc<dyn Entropy>,
            credentials,
            ca: Arc::clone(&self.surroundings.ca),
            positions: self.surroundings.positions.clone(),
        };
        tokio::spawn(monitor::follow(
            Arc::clone(&cluster),
            Arc::clone(&self.surroundings.watch),
            Arc::clone(&self.surroundings.trace),
        ));
        for guest in &self.surroundings.guests {
            tokio::spawn(guest.run(ports.clone()));
        }
        let mut phase = cluster.phase();
        loop {
            tokio::select! {
                biased;
                ended = phase.wait_for(|phase| *phase != MemberPhase::Running) => {
                    let ended = ended.map_or(MemberPhase::Failed, |phase| *phase);
                    cluster.halt().await;
                    return ended;
                }
                job = jobs.recv() => match job {
                    Some(job) => drop(tokio::spawn(job(ports.clone()))),
                    None => return MemberPhase::Stopped,
                },
            }
        }
    }
}
