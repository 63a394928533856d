//! A simulated node: the production cluster member with a disk in memory and its own clock and randomness. Disk, clock and address
//! survive its process. Everything else is created at each start and lost in a crash.
//!
//! Other tasks use the node by jobs, which run in its process and end with it. Guests, such as the sites, start with each process and
//! use the node's ports.

use crate::authority::Authority;
use crate::container::MirrorController;
use crate::invariant::Broken;
use crate::net::SimulatedNet;
use crate::stage::Stage;
use crate::time::{NodeClock, SeededEntropy};
use crate::trace::{Trace, What};
use crate::watch;
use futures::future::BoxFuture;
use passquorum_domain::ports::{Clock, Entropy};
use passquorum_domain::state::State;
use passquorum_domain::state::instance::Role;
use passquorum_domain::types::ids::NodeId;
use passquorum_raft::{Cluster, ClusterSettings, Phase, Store, Tuning};
use passquorum_storage::MemoryDisk;
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use tokio::sync::{mpsc, oneshot};

const PEER_PORT: u16 = 7000;

/// The ports of a running node, for jobs and guests.
#[derive(Clone)]
pub struct Ports {
    pub node: NodeId,
    pub role: Role,
    /// The cluster member, which implements `Consensus` and `Membership`.
    pub cluster: Arc<Cluster>,
    pub clock: Arc<dyn Clock>,
    pub entropy: Arc<dyn Entropy>,
}

/// A part of the simulation that runs on each node, as long as its process does.
pub trait Guest: Send + Sync {
    /// Runs on a node.
    fn run(&self, ports: Ports) -> BoxFuture<'static, ()>;

    /// Runs once beside the clients, until the faults end.
    fn perform(&self, _stage: Arc<Stage>) -> BoxFuture<'static, ()> {
        Box::pin(async {})
    }

    /// Checks the run after the cluster has recovered. `state` is the final state.
    fn judge(&self, _stage: &Stage, _state: &Arc<State>) -> Result<(), Broken> {
        Ok(())
    }

    /// Whether the realm must start at the newest feature level, as after `init`, instead of the first.
    fn needs_newest_level(&self) -> bool {
        false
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

type Job = Box<dyn FnOnce(Ports) -> BoxFuture<'static, ()> + Send>;

/// The parts that all nodes of a run share.
pub struct Surroundings {
    pub authority: Authority,
    /// The cluster's intervals and limits.
    pub tuning: Tuning,
    pub trace: Arc<Trace>,
    /// Checks invariants during the run.
    pub watch: Arc<watch::Watch>,
    /// The domain controller with the realm's mirror.
    pub controller: Arc<MirrorController>,
    pub guests: Vec<Arc<dyn Guest>>,
}

impl Surroundings {
    /// The highest clock gain that any guest needs.
    #[must_use]
    pub fn clock_gain(&self) -> i64 {
        self.guests.iter().map(|guest| guest.clock_gain()).max().unwrap_or(0)
    }
}

/// A node, running or not.
pub struct SimulatedNode {
    pub id: NodeId,
    /// The role in its certificate.
    pub role: Role,
    /// Its host name in the simulated network.
    pub host: String,
    pub disk: MemoryDisk,
    pub clock: Arc<NodeClock>,
    entropy: Arc<SeededEntropy>,
    surroundings: Arc<Surroundings>,
    jobs: Mutex<Option<mpsc::UnboundedSender<Job>>>,
    starts: AtomicU32,
}

impl SimulatedNode {
    /// A node with an empty disk.
    #[must_use]
    pub fn new(
        id: NodeId,
        role: Role,
        host: String,
        clock: NodeClock,
        seed: u64,
        surroundings: Arc<Surroundings>,
    ) -> Self {
        Self {
            id,
            role,
            host,
            disk: MemoryDisk::default(),
            clock: Arc::new(clock),
            entropy: Arc::new(SeededEntropy::new(seed)),
            surroundings,
            jobs: Mutex::default(),
            starts: AtomicU32::new(0),
        }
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
    pub fn ask<T, F>(&self, job: impl FnOnce(Ports) -> F + Send + 'static) -> oneshot::Receiver<T>
    where
        T: Send + 'static,
        F: Future<Output = T> + Send + 'static,
    {
        let (answer, receiver) = oneshot::channel();
        let job: Job = Box::new(move |ports| {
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
        self.surroundings.trace.record(What::Up(self.id, start + 1));
        let why = match self.start().await {
            Ok(cluster) => format!("{:?}", self.serve(cluster).await),
            Err(why) => why,
        };
        self.was_crashed();
        self.surroundings.watch.ended(self.id, &why);
        self.surroundings.trace.record(What::Down(self.id, why));
    }

    async fn start(&self) -> Result<Arc<Cluster>, String> {
        let store = Store::memory(&self.disk).map_err(|e| format!("the store does not open: {e}"))?;
        let tls = self.surroundings.authority.tls(self.id, self.role).map_err(|e| e.to_string())?;
        let settings = ClusterSettings {
            node: self.id,
            listen: format!("0.0.0.0:{PEER_PORT}"),
            address: Self::address_of(&self.host).parse().map_err(|e| format!("{e}"))?,
            tuning: self.surroundings.tuning.clone(),
            elections: self.role == Role::Voter,
        };
        let clock: Arc<dyn Clock> = Arc::clone(&self.clock) as Arc<dyn Clock>;
        Cluster::start(settings, store, Arc::new(SimulatedNet), Arc::new(tls), clock)
            .await
            .map_err(|e| format!("the member does not start: {e}"))
    }

    async fn serve(&self, cluster: Arc<Cluster>) -> Phase {
        let (sender, mut jobs) = mpsc::unbounded_channel::<Job>();
        *self.jobs.lock().unwrap_or_else(PoisonError::into_inner) = Some(sender);
        let ports = Ports {
            node: self.id,
            role: self.role,
            cluster: Arc::clone(&cluster),
            clock: Arc::clone(&self.clock) as Arc<dyn Clock>,
            entropy: Arc::clone(&self.entropy) as Arc<dyn Entropy>,
        };
        tokio::spawn(watch::follow(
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
                ended = phase.wait_for(|phase| *phase != Phase::Running) => {
                    let ended = ended.map_or(Phase::Failed, |phase| *phase);
                    cluster.halt().await;
                    return ended;
                }
                job = jobs.recv() => match job {
                    Some(job) => drop(tokio::spawn(job(ports.clone()))),
                    None => return Phase::Stopped,
                },
            }
        }
    }
}
