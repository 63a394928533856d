//! A clerk sends the commands that the sites would send for one user and for the realm: attempts, tickets and changes of the
//! configuration. It uses any node, and repeats commands with an unknown outcome, and sometimes those with a known one.

use crate::clients;
use crate::context::node::SimulatedNode;
use crate::context::{SimContext, SimPhase};
use crate::domain_run::workload::CommandGenerator;
use crate::invariant::config_linear::ConfigLinearChecker;
use crate::invariant::lockout_bound::LockoutChecker;
use crate::invariant::single_use_ticket::SingleUseChecker;
use crate::invariant::{InvariantError, at_most_once};
use passquorum_domain::ports::{Clock as _, ProposeError};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use passquorum_domain::types::ids::{RequestId, Revision};
use rand::rngs::SmallRng;
use rand::seq::IndexedRandom as _;
use rand::{RngExt as _, SeedableRng as _};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::sleep;

/// How often a command with an unknown outcome is sent at most.
const MAX_ATTEMPTS: u32 = 4;

/// Only this clerk sends commands about its user, so it sees their outcomes in order.
pub struct CommandClient {
    stage: Arc<SimContext>,
    user: u8,
    rng: SmallRng,
    workload: CommandGenerator,
    revision: Revision,
    lockout: LockoutChecker,
    tickets: SingleUseChecker,
    edits: ConfigLinearChecker,
}

impl CommandClient {
    #[must_use]
    pub fn new(stage: Arc<SimContext>, user: u8) -> Self {
        let mut rng = stage.generator();
        let mut workload = CommandGenerator::new(SmallRng::seed_from_u64(rng.random()));
        if let Some(policy) = stage.policy() {
            workload = workload.with_policy(policy);
        }
        Self {
            stage,
            user,
            rng,
            workload,
            revision: Revision::default(),
            lockout: LockoutChecker::default(),
            tickets: SingleUseChecker::default(),
            edits: ConfigLinearChecker::default(),
        }
    }

    /// Runs until the faults end.
    pub async fn work(mut self) -> Result<(), InvariantError> {
        while self.stage.act() == SimPhase::Faults {
            sleep(self.stage.plan.pause.mul_f64(self.rng.random_range(0.5..4.0))).await;
            let Some(node) = pick(&self.stage, &mut self.rng) else { continue };
            let action = self.workload.about(self.user, self.revision);
            let at = node.clock.now();
            let request = RequestId::internal(at, clients::uuid(&mut self.rng));
            let command = Command { request, at, actor: Actor::Anonymous, detail: None, action };
            let Some(outcome) = commit(&self.stage, &mut self.rng, &command, node).await else {
                self.lockout.observe_unknown(&command);
                continue;
            };
            self.observe(&command, &outcome)?;
            if self.rng.random_bool(0.2)
                && let Some(node) = pick(&self.stage, &mut self.rng)
                && let Some(again) = commit(&self.stage, &mut self.rng, &command, node).await
            {
                at_most_once::check(0, &outcome, &again)?;
            }
        }
        Ok(())
    }

    fn observe(&mut self, command: &Command, outcome: &CommandOutcome) -> Result<(), InvariantError> {
        match outcome {
            Ok(CommandEffect::Config(revision)) | Err(Rejection::StaleRevision { current: revision }) => {
                self.revision = *revision;
            }
            _ => {}
        }
        if let (Some(_), Err(Rejection::InvalidConfig(_))) = (command.action.edited_revision(), outcome) {
            return Ok(());
        }
        self.lockout.observe(command, outcome)?;
        self.tickets.observe(command, outcome)?;
        self.edits.observe(command, outcome)
    }
}

/// A running node that accepts commands.
pub(crate) fn pick(stage: &SimContext, rng: &mut SmallRng) -> Option<Arc<SimulatedNode>> {
    let nodes = stage.nodes().into_iter();
    let up: Vec<_> = nodes.filter(|node| node.is_up() && node.role != NodeRole::DmzLearner).collect();
    up.choose(rng).cloned()
}

/// Sends an action of the realm through any node. Returns none if it may or may not take effect.
pub(crate) async fn send(stage: &SimContext, rng: &mut SmallRng, action: Action) -> Option<CommandOutcome> {
    let node = pick(stage, rng)?;
    let request = RequestId::Client(clients::uuid(rng));
    let at = node.clock.now();
    let command = Command { request, at, actor: Actor::Realm, detail: None, action };
    commit(stage, rng, &command, node).await.filter(|outcome| *outcome != Err(Rejection::TooOld))
}

/// Sends a command until its outcome is known, but at most [`MAX_ATTEMPTS`] times.
async fn commit(
    stage: &SimContext,
    rng: &mut SmallRng,
    command: &Command,
    first: Arc<SimulatedNode>,
) -> Option<CommandOutcome> {
    let mut node = first;
    let mut in_doubt = false;
    for _ in 0..MAX_ATTEMPTS {
        match clients::propose(&node, command.clone()).await {
            Some(Ok(Err(Rejection::TooOld))) if in_doubt => return None,
            Some(Ok(outcome)) => return Some(outcome),
            Some(Err(ProposeError::Unknown)) | None => in_doubt = true,
            Some(Err(_)) => {}
        }
        sleep(Duration::from_millis(rng.random_range(0..200))).await;
        node = pick(stage, rng).unwrap_or(node);
    }
    None
}
