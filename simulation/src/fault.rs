//! The faults of a run, drawn from the seed. They start and end between two steps of the simulation.
//!
//! After a power cut, some of the written but unsynced batches remain: the oldest ones, as many as the seed says, and each of them
//! whole. A real disk leaves no more than that: its file is read up to the first damage, and a batch counts only if it is complete. So
//! the simulation never leaves half a batch, or a batch without its predecessors. Snapshots remain, since they are synced before they
//! are used. A process that dies leaves everything that it wrote, until a power cut.

use crate::context::node::SimulatedNode;
use crate::context::{FaultOrder, SimContext, SimPhase};
use crate::scenario::FaultKind;
use crate::time;
use crate::trace::TraceEventKind;
use passquorum_domain::types::ids::NodeId;
use passquorum_storage::engine::{CrashMode, WriteFault};
use rand::RngExt as _;
use rand::rngs::SmallRng;
use rand::seq::IndexedRandom as _;
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;
use turmoil::Sim;

/// A link from one host to another.
type NetworkLink = (String, String);

/// The end of a fault that lasts until an order ends it.
const UNTIL_ORDERED: Duration = Duration::MAX;

/// A fault in progress.
struct ActiveFault {
    id: u32,
    until: Duration,
    what: Fault,
}

/// What has to be repaired when a fault ends.
enum Fault {
    /// Messages from the first host do not reach the second.
    Partition(Vec<NetworkLink>),
    /// Messages between the two hosts are late or lost.
    BadLinks(Vec<NetworkLink>),
    /// A process is down.
    Crash(Arc<SimulatedNode>),
    /// A disk is slow, or refuses writes.
    Disk(Arc<SimulatedNode>),
    /// A clock is wrong.
    Clock(Arc<SimulatedNode>),
}

/// Starts and ends the faults.
pub struct FaultInjector {
    stage: Arc<SimContext>,
    rng: SmallRng,
    next: Duration,
    /// When the ordered faults start.
    strikes: Vec<Duration>,
    faults: u32,
    ongoing: Vec<ActiveFault>,
    /// The time of the first fault.
    began: Option<Duration>,
    /// How long after the first fault the power of all nodes fails.
    blackout: Option<Duration>,
    /// The nodes that are down because of a fault. Only the end of the fault starts them again.
    down: BTreeSet<NodeId>,
}

impl FaultInjector {
    #[must_use]
    pub fn new(stage: Arc<SimContext>) -> Self {
        let rng = stage.generator();
        let blackout = stage.plan.blackout_after;
        let ongoing = Vec::new();
        let down = BTreeSet::new();
        Self {
            stage,
            rng,
            next: Duration::ZERO,
            strikes: Vec::new(),
            faults: 0,
            ongoing,
            began: None,
            blackout,
            down,
        }
    }

    /// Starts and ends the faults that are due.
    pub fn act(&mut self, sim: &mut Sim<'_>) {
        let now = time::now();
        let act = self.stage.act();
        for order in self.stage.take_orders() {
            self.obey(sim, order);
        }
        let (over, ongoing) = std::mem::take(&mut self.ongoing)
            .into_iter()
            .partition(|fault: &ActiveFault| act == SimPhase::Recovery || fault.until <= now);
        self.ongoing = ongoing;
        for fault in over {
            self.end(sim, fault);
            self.renew_isolation(sim);
        }
        if act == SimPhase::Faults
            && let Some(due) = self.strikes.iter().position(|at| *at <= now)
        {
            self.strikes.remove(due);
            self.begin(sim, now);
        }
        if act == SimPhase::Faults && self.stage.plan.operation.is_none() {
            let began = *self.began.get_or_insert(now);
            if self.blackout.take_if(|after| now >= began + *after).is_some() {
                self.black_out(sim, now);
            }
            if now >= self.next {
                self.next = now + self.stage.plan.fault_every.mul_f64(self.rng.random_range(0.2..1.8));
                self.begin(sim, now);
            }
        }
    }

    fn obey(&mut self, sim: &mut Sim<'_>, order: FaultOrder) {
        match order {
            FaultOrder::Strike(delay) => self.strikes.push(time::now() + delay),
            FaultOrder::PowerOff(id) if self.down.contains(&id) => self.set_restart(id, UNTIL_ORDERED),
            FaultOrder::PowerOff(id) => {
                let Some(victim) = self.stage.node(id) else { return };
                let (description, what) = self.power_cut(sim, victim);
                self.record_start(description, UNTIL_ORDERED, what);
            }
            FaultOrder::PowerOn(id) => self.set_restart(id, Duration::ZERO),
            FaultOrder::Isolate(ids) => {
                let nodes = self.stage.nodes();
                let mut links = Vec::new();
                for from in &nodes {
                    let across = nodes.iter().filter(|to| ids.contains(&to.id) != ids.contains(&from.id));
                    links.extend(across.map(|to| (from.host.clone(), to.host.clone())));
                }
                self.record_start(format!("cut around {ids:?}"), UNTIL_ORDERED, Fault::Partition(links));
                self.renew_isolation(sim);
            }
            FaultOrder::Cut(pairs) => {
                let host = |id| self.stage.node(id).map(|node| node.host.clone());
                let directed = pairs.iter().flat_map(|&(a, b)| [(a, b), (b, a)]);
                let links = directed.filter_map(|(from, to)| host(from).zip(host(to))).collect();
                self.record_start(format!("cut of {pairs:?}"), UNTIL_ORDERED, Fault::Partition(links));
                self.renew_isolation(sim);
            }
            FaultOrder::EndAll => {
                self.strikes.clear();
                for fault in std::mem::take(&mut self.ongoing) {
                    self.end(sim, fault);
                }
            }
        }
    }

    fn set_restart(&mut self, id: NodeId, at: Duration) {
        for fault in &mut self.ongoing {
            if matches!(&fault.what, Fault::Crash(node) if node.id == id) {
                fault.until = at;
            }
        }
    }

    /// The end of another fault repairs links that an order has cut too.
    fn renew_isolation(&self, sim: &mut Sim<'_>) {
        for fault in self.ongoing.iter().filter(|fault| fault.until == UNTIL_ORDERED) {
            let Fault::Partition(links) = &fault.what else { continue };
            for (from, to) in links {
                sim.partition_oneway(from.as_str(), to.as_str());
            }
        }
    }

    /// Restarts a process that ended by itself after a short time, as a service manager does.
    pub fn supervise(&mut self, node: Arc<SimulatedNode>) {
        if self.down.insert(node.id) {
            let until = time::now() + Duration::from_millis(self.rng.random_range(100..1000));
            self.faults += 1;
            self.ongoing.push(ActiveFault { id: self.faults, until, what: Fault::Crash(node) });
        }
    }

    /// Ends the process of a node that was removed.
    pub fn end_for_good(&mut self, sim: &mut Sim<'_>, node: &SimulatedNode) {
        if !self.down.contains(&node.id) {
            sim.crash(node.host.as_str());
            node.was_crashed();
            self.stage.surroundings.trace.record(TraceEventKind::Down(node.id, "removed".to_owned()));
        }
    }

    fn begin(&mut self, sim: &mut Sim<'_>, now: Duration) {
        let Some(victim) = self.choose_victim() else { return };
        let length = self.draw_length();
        let Some(kind) = self.stage.plan.faults.choose(&mut self.rng).copied() else { return };
        let (description, what) = match kind {
            FaultKind::Crash => self.crash(sim, victim),
            FaultKind::Partition => self.cut(sim, &victim),
            FaultKind::BadLinks => self.spoil(sim, &victim),
            FaultKind::SlowDisk => self.slow_disk(victim),
            FaultKind::FullDisk => self.full_disk(victim),
            FaultKind::WrongClock => self.skew(victim),
        };
        self.record_start(description, now + length, what);
    }

    fn draw_length(&mut self) -> Duration {
        let length = Duration::from_millis(*[300, 1000, 3000, 6000].choose(&mut self.rng).unwrap_or(&1000));
        length.mul_f64(self.rng.random_range(0.3..1.5))
    }

    fn record_start(&mut self, description: String, until: Duration, what: Fault) {
        self.faults += 1;
        self.stage.surroundings.trace.record(TraceEventKind::FaultStarted(self.faults, description));
        self.ongoing.push(ActiveFault { id: self.faults, until, what });
    }

    /// Cuts the power of all nodes at once. Each node restarts at a different time.
    fn black_out(&mut self, sim: &mut Sim<'_>, now: Duration) {
        for victim in self.stage.nodes().into_iter().filter(|node| node.is_up()) {
            let length = self.draw_length();
            let (description, what) = self.power_cut(sim, victim);
            self.record_start(description, now + length, what);
        }
    }

    /// Chooses a running node. The leader is chosen more often than others.
    fn choose_victim(&mut self) -> Option<Arc<SimulatedNode>> {
        let up: Vec<_> = self.stage.nodes().into_iter().filter(|node| node.is_up()).collect();
        let leader = self.stage.surroundings.watch.leader();
        let leader = up.iter().find(|node| Some(node.id) == leader).cloned();
        leader
            .filter(|_| self.rng.random_bool(self.stage.plan.at_leader))
            .or_else(|| up.choose(&mut self.rng).cloned())
    }

    fn crash(&mut self, sim: &mut Sim<'_>, victim: Arc<SimulatedNode>) -> (String, Fault) {
        if self.rng.random_bool(self.stage.plan.power_cuts) {
            return self.power_cut(sim, victim);
        }
        sim.crash(victim.host.as_str());
        // The operating system keeps what a dead process wrote, synced or not.
        self.is_down(victim, "its process dies".to_owned())
    }

    fn power_cut(&mut self, sim: &mut Sim<'_>, victim: Arc<SimulatedNode>) -> (String, Fault) {
        // A machine without power does not close its connections.
        for other in self.stage.nodes() {
            if other.id != victim.id {
                sim.partition(victim.host.as_str(), other.host.as_str());
            }
        }
        sim.crash(victim.host.as_str());
        let unsynced = victim.disk().raft.unsynced_count();
        let kept = self.rng.random_range(0..=unsynced);
        victim.disk().crash(CrashMode::KeepFirst(kept));
        self.is_down(victim, format!("power cut, {kept} of {unsynced} unsynced batches kept"))
    }

    fn is_down(&mut self, victim: Arc<SimulatedNode>, why: String) -> (String, Fault) {
        victim.was_crashed();
        self.down.insert(victim.id);
        self.stage.surroundings.trace.record(TraceEventKind::Down(victim.id, why.clone()));
        (format!("crash of node {}: {why}", victim.id), Fault::Crash(victim))
    }

    fn cut(&mut self, sim: &mut Sim<'_>, victim: &SimulatedNode) -> (String, Fault) {
        let direction = self.rng.random_range(0..4);
        let mut cut = Vec::new();
        for (from, to) in self.links(victim, 0.8) {
            if direction != 1 {
                cut.push((from.clone(), to.clone()));
            }
            if direction != 0 {
                cut.push((to, from));
            }
        }
        for (from, to) in &cut {
            sim.partition_oneway(from.as_str(), to.as_str());
        }
        let words = ["out of", "into", "around", "around"];
        let word = words.get(direction).unwrap_or(&"around");
        (format!("cut of {} links {word} node {}", cut.len(), victim.id), Fault::Partition(cut))
    }

    fn spoil(&mut self, sim: &mut Sim<'_>, victim: &SimulatedNode) -> (String, Fault) {
        let links = self.links(victim, 0.8);
        let latency = Duration::from_millis(self.rng.random_range(20..400));
        let loss = if self.rng.random_bool(0.5) { self.rng.random_range(0.001..0.05) } else { 0.0 };
        for (from, to) in &links {
            sim.set_link_max_message_latency(from.as_str(), to.as_str(), latency);
            sim.set_link_fail_rate(from.as_str(), to.as_str(), loss);
        }
        let description = format!("bad links of node {}: up to {latency:?}, {loss:.3} lost", victim.id);
        (description, Fault::BadLinks(links))
    }

    fn links(&mut self, victim: &SimulatedNode, share: f64) -> Vec<NetworkLink> {
        let others: Vec<_> = self.stage.nodes().into_iter().filter(|other| other.id != victim.id).collect();
        let chosen = others.into_iter().filter(|_| self.rng.random_bool(share));
        chosen.map(|other| (victim.host.clone(), other.host.clone())).collect()
    }

    fn slow_disk(&mut self, victim: Arc<SimulatedNode>) -> (String, Fault) {
        let latency = Duration::from_millis(self.rng.random_range(20..700));
        victim.disk().raft.set_latency(latency);
        (format!("slow disk of node {}: {latency:?}", victim.id), Fault::Disk(victim))
    }

    fn full_disk(&mut self, victim: Arc<SimulatedNode>) -> (String, Fault) {
        victim.disk().raft.refuse_writes(Some(WriteFault::DiskFull));
        (format!("full disk of node {}", victim.id), Fault::Disk(victim))
    }

    fn skew(&mut self, victim: Arc<SimulatedNode>) -> (String, Fault) {
        let max_millis = if self.rng.random_bool(0.2) { 300_000 } else { 20_000 };
        let offset = self.rng.random_range(-max_millis..max_millis);
        victim.clock.set_offset(offset);
        (format!("clock of node {} off by {offset} ms", victim.id), Fault::Clock(victim))
    }

    fn end(&mut self, sim: &mut Sim<'_>, fault: ActiveFault) {
        self.stage.surroundings.trace.record(TraceEventKind::FaultEnded(fault.id));
        let plan = &self.stage.plan;
        match fault.what {
            Fault::Partition(links) => {
                for (from, to) in links {
                    sim.repair_oneway(from.as_str(), to.as_str());
                }
            }
            Fault::BadLinks(links) => {
                for (from, to) in links {
                    sim.set_link_max_message_latency(from.as_str(), to.as_str(), plan.latency.1);
                    let loss = if self.stage.act() == SimPhase::Recovery { 0.0 } else { plan.loss };
                    sim.set_link_fail_rate(from.as_str(), to.as_str(), loss);
                }
            }
            Fault::Disk(node) => {
                node.disk().raft.set_latency(plan.disk_latency);
                node.disk().raft.refuse_writes(None);
            }
            Fault::Clock(node) => node.clock.set_offset(0),
            Fault::Crash(node) => {
                self.down.remove(&node.id);
                for other in self.stage.nodes() {
                    if other.id != node.id {
                        sim.repair(node.host.as_str(), other.host.as_str());
                    }
                }
                if self.stage.node(node.id).is_some() {
                    sim.bounce(node.host.as_str());
                }
            }
        }
    }
}
