//! Runs one seed: steps the simulated network until the script has ended or an invariant is broken.

use crate::ca::SimulatedCa;
use crate::container::MirrorController;
use crate::context::SimContext;
use crate::context::node::{SimEnvironment, Workload};
use crate::fault::FaultInjector;
use crate::history::ClientOperation;
use crate::injected_bug::InjectedBug;
use crate::invariant::{InvariantError, commit_durable, no_panic};
use crate::mirror::MirrorWorkload;
use crate::monitor::InvariantMonitor;
use crate::positions::PositionDirectory;
use crate::scenario::Scenario;
use crate::trace::{Trace, TraceEvent};
use crate::{history_checker, phases, time};
use std::sync::Arc;
use std::time::Duration;
use turmoil::Builder;

/// The longest simulated time of a run.
const MAX_SIMULATED_TIME: Duration = Duration::from_secs(600);

/// The result of a run.
#[derive(Debug)]
pub struct RunReport {
    /// The broken invariant, if any.
    pub broken: Option<InvariantError>,
    /// The hash of the trace.
    pub trace: String,
    /// The simulated time.
    pub simulated: Duration,
    pub events: Vec<TraceEvent>,
    /// The operations of the clients.
    pub history: Vec<ClientOperation>,
}

#[must_use]
pub fn run(plan: &Scenario, guests: Vec<Arc<dyn Workload>>) -> RunReport {
    InjectedBug::put(plan.plant);
    no_panic::watch();
    time::set(Duration::ZERO);
    passquorum_raft::types::seed_election_jitter(plan.seed);
    let trace = Arc::new(Trace::default());
    let watch = Arc::new(InvariantMonitor::default());
    let broken = step_through(plan, &trace, &watch, guests);
    let (broken, history) = match broken {
        Ok(history) => (watch.broken(), history),
        Err((broken, history)) => (Some(watch.broken().unwrap_or(broken)), history),
    };
    let broken = broken.or_else(|| history_checker::judge(&history).err().map(|refused| refused.into()));
    RunReport { broken, trace: trace.hash(), simulated: time::now(), events: trace.events(), history }
}

type SimResult = Result<Vec<ClientOperation>, (InvariantError, Vec<ClientOperation>)>;

fn step_through(
    plan: &Scenario,
    trace: &Arc<Trace>,
    watch: &Arc<InvariantMonitor>,
    mut guests: Vec<Arc<dyn Workload>>,
) -> SimResult {
    let ca = match SimulatedCa::new() {
        Ok(authority) => Arc::new(authority),
        Err(error) => return Err((InvariantError::new("setup", error.to_string()), Vec::new())),
    };
    let blind = plan.plant == Some(InjectedBug::MirrorWithoutFence);
    let controller = Arc::new(MirrorController::new(plan.seed, Arc::clone(trace), Arc::clone(watch), blind));
    if plan.mirror {
        guests.push(Arc::new(MirrorWorkload { controller: Arc::clone(&controller) }));
    }
    let surroundings = Arc::new(SimEnvironment {
        ca,
        tuning: plan.tuning.clone(),
        trace: Arc::clone(trace),
        watch: Arc::clone(watch),
        controller,
        positions: PositionDirectory::default(),
        guests,
    });
    let stage = Arc::new(SimContext::new(plan.clone(), surroundings));
    let mut sim = Builder::new()
        .simulation_duration(MAX_SIMULATED_TIME)
        .tick_duration(plan.tick)
        .min_message_latency(plan.latency.0)
        .max_message_latency(plan.latency.1)
        .fail_rate(plan.loss)
        .repair_rate(1.0)
        .tcp_capacity(1024)
        .rng_seed(plan.seed)
        .build();
    let played = Arc::clone(&stage);
    let verdict = Arc::clone(watch);
    sim.client("script", async move {
        if let Err(broken) = phases::play(played).await {
            verdict.breaks(broken);
        }
        Ok(())
    });
    let mut nemesis = FaultInjector::new(Arc::clone(&stage));
    loop {
        time::set(sim.elapsed());
        for node in stage.take_leaving() {
            nemesis.end_for_good(&mut sim, &node);
        }
        for node in stage.take_arriving() {
            let host = node.host.clone();
            sim.host(host.as_str(), move || {
                let node = Arc::clone(&node);
                async move {
                    node.live().await;
                    Ok(())
                }
            });
        }
        nemesis.act(&mut sim);
        let done = sim.step();
        if let Err(broken) = no_panic::check() {
            watch.breaks(broken);
        }
        if let Some(commit) = watch.take_new_commit()
            && let Err(broken) = commit_durable::check(&commit, |id| stage.node(id).map(|node| node.disk()))
        {
            watch.breaks(broken);
        }
        for (id, _why) in watch.take_ended() {
            if let Some(node) = stage.node(id) {
                nemesis.supervise(node);
            }
        }
        match done {
            _ if watch.broken().is_some() => {
                let broken = watch.broken().unwrap_or_else(|| InvariantError::new("setup", "none"));
                return Err((broken, stage.history()));
            }
            Ok(false) => {}
            Ok(true) => return Ok(stage.history()),
            Err(error) => return Err((InvariantError::new("liveness", error.to_string()), stage.history())),
        }
    }
}
