//! One run of the state alone: three replicas follow a growing log and crash, and the invariants are checked.

use super::cells_match_state;
use super::replica::{ReplicaStoreError, SimulatedReplica};
use super::workload::CommandGenerator;
use crate::invariant::lockout_bound::LockoutChecker;
use crate::invariant::single_use_ticket::SingleUseChecker;
use crate::invariant::{InvariantError, at_most_once, audit_chain};
use passquorum_domain::state::command::Command;
use passquorum_domain::state::outcome::CommandOutcome;
use passquorum_domain::types::ids::{RequestId, Revision};
use rand::rngs::SmallRng;
use rand::{RngExt as _, SeedableRng as _};
use std::collections::BTreeMap;

/// The statistics of a clean run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RunStatistics {
    /// Commands in the log.
    pub commands: u32,
    /// Crashes of replicas.
    pub crashes: u32,
}

#[derive(Debug, thiserror::Error)]
pub enum DomainRunError {
    /// A broken invariant.
    #[error(transparent)]
    Invariant(#[from] InvariantError),
    /// A cell that could not be stored or restored.
    #[error(transparent)]
    Store(#[from] ReplicaStoreError),
}

pub fn run(seed: u64, commands: u32) -> Result<RunStatistics, DomainRunError> {
    let mut rng = SmallRng::seed_from_u64(seed);
    let mut workload = CommandGenerator::new(SmallRng::seed_from_u64(rng.random()));
    let mut log = vec![workload.first()];
    let mut history = OutcomeHistory::default();
    let mut replicas =
        [SimulatedReplica::default(), SimulatedReplica::default(), SimulatedReplica::default()];
    let mut crashes = 0;
    while log.len() < commands as usize {
        let revision = replicas.iter().map(revision_of).max().unwrap_or_default();
        log.push(workload.next(revision));
        for replica in &mut replicas {
            if rng.random_bool(0.02) {
                replica.crash()?;
                crashes += 1;
            }
            for _ in 0..rng.random_range(0..4) {
                follow(replica, &log, &mut history)?;
            }
            if rng.random_bool(0.05) {
                replica.flush();
            }
        }
    }
    for replica in &mut replicas {
        while replica.applied() < log.len() {
            follow(replica, &log, &mut history)?;
        }
        audit_chain::check(replica.state())?;
        cells_match_state::check(replica)??;
    }
    let [first, rest @ ..] = &replicas;
    if rest.iter().any(|other| other.cells() != first.cells()) {
        let what = "replicas that applied the same log differ".to_owned();
        return Err(InvariantError::new("same-log-same-state", what).into());
    }
    Ok(RunStatistics { commands, crashes })
}

fn revision_of(replica: &SimulatedReplica) -> Revision {
    replica.state().config().map(|config| config.revision).unwrap_or_default()
}

fn follow(
    replica: &mut SimulatedReplica,
    log: &[Command],
    history: &mut OutcomeHistory,
) -> Result<(), DomainRunError> {
    let position = replica.applied();
    if let Some(command) = log.get(position) {
        let outcome = replica.apply(command.clone())?;
        history.record(position, command, outcome)?;
    }
    Ok(())
}

/// The outcome of each log entry. It must be the same on every replica and after every crash.
#[derive(Default)]
struct OutcomeHistory {
    outcomes: Vec<CommandOutcome>,
    by_request: BTreeMap<RequestId, CommandOutcome>,
    lockout: LockoutChecker,
    tickets: SingleUseChecker,
}

impl OutcomeHistory {
    fn record(
        &mut self,
        position: usize,
        command: &Command,
        outcome: CommandOutcome,
    ) -> Result<(), InvariantError> {
        if let Some(before) = self.outcomes.get(position) {
            return if *before == outcome {
                Ok(())
            } else {
                let what = format!("entry {position} was answered {before:?} and {outcome:?}");
                Err(InvariantError::new("same-entry-same-outcome", what))
            };
        }
        self.outcomes.push(outcome.clone());
        match self.by_request.get(&command.request) {
            Some(first) => at_most_once::check(position, first, &outcome),
            None => {
                self.by_request.insert(command.request, outcome.clone());
                self.tickets.observe(command, &outcome)?;
                self.lockout.observe(command, &outcome)
            }
        }
    }
}
