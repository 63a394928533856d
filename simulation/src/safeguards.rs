//! Tries the safeguards with commands. Each step of a trial goes through any node, so crashes, snapshots and new leaders
//! come between them.

use crate::context::node::{SimPorts, Workload};
use crate::context::{SimContext, SimPhase};
use crate::invariant::InvariantError;
use crate::invariant::safeguards_hold::{self, SafeguardScenario, ScenarioStep};
use crate::{clients, command_client, time};
use futures::future::{BoxFuture, join, join_all};
use passquorum_domain::config::{ConfigChange, RealmConfig};
use passquorum_domain::ports::Clock as _;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::outcome::Rejection;
use rand::RngExt as _;
use rand::rngs::SmallRng;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::sleep;

/// The longest pause before a step.
const MAX_STEP_DELAY: Duration = Duration::from_millis(300);
/// How many trials run at the same time.
const CONCURRENT_SCENARIOS: usize = 2;

pub struct SafeguardWorkload;

impl Workload for SafeguardWorkload {
    fn run(&self, _: SimPorts) -> BoxFuture<'static, ()> {
        Box::pin(async {})
    }

    fn perform(&self, stage: Arc<SimContext>) -> BoxFuture<'static, ()> {
        Box::pin(async move {
            let mut rng = stage.generator();
            if set_up(&stage, &mut rng).await.is_some() {
                let of_users = join_all((0..CONCURRENT_SCENARIOS).map(|_| try_users(&stage)));
                join(of_users, carry_out(&stage, &mut rng, safeguards_hold::of_radius_server())).await;
            }
        })
    }
}

/// Turns the safeguards on. Returns none if the faults end first.
async fn set_up(stage: &SimContext, rng: &mut SmallRng) -> Option<()> {
    while stage.act() == SimPhase::Faults {
        if let Some(state) = read(stage, rng).await {
            let config = state.config()?;
            let change =
                ConfigChange::Replace(Box::new(safeguards_hold::configured(RealmConfig::clone(config))));
            match command_client::send(stage, rng, Action::change_config(config.revision, change)).await {
                Some(Ok(_)) => return Some(()),
                Some(Err(Rejection::StaleRevision { .. })) | None => {}
                Some(Err(refusal)) => {
                    stage.surroundings.watch.breaks(InvariantError::new("setup", format!("{refusal:?}")))
                }
            }
        }
        sleep(MAX_STEP_DELAY.mul_f64(rng.random())).await;
    }
    None
}

async fn try_users(stage: &SimContext) {
    let mut rng = stage.generator();
    while stage.act() == SimPhase::Faults {
        let trial =
            safeguards_hold::of_new_user(&mut rng, time::NodeClock::default().now(), stage.plan.level);
        carry_out(stage, &mut rng, trial).await;
    }
}

/// Ends at the first command with an unknown outcome, since that may take effect at any later time.
async fn carry_out(stage: &SimContext, rng: &mut SmallRng, trial: SafeguardScenario) -> Option<()> {
    for (index, step) in trial.steps.into_iter().enumerate() {
        sleep(MAX_STEP_DELAY.mul_f64(rng.random())).await;
        if stage.act() != SimPhase::Faults {
            return None;
        }
        let wrong = match step {
            ScenarioStep::Send(action, is_right) => {
                let outcome = command_client::send(stage, rng, *action).await?;
                (!is_right(&outcome)).then(|| format!("was answered {outcome:?}"))
            }
            ScenarioStep::Read(is_right) => {
                let state = read(stage, rng).await;
                state.filter(|state| !is_right(state)).map(|_| "read another state".to_owned())
            }
        };
        if let Some(wrong) = wrong {
            let what = format!("{}, but step {index} {wrong}", trial.promise);
            stage.surroundings.watch.breaks(InvariantError::new("safeguards-hold", what));
        }
    }
    Some(())
}

async fn read(stage: &SimContext, rng: &mut SmallRng) -> Option<Arc<RealmState>> {
    let node = command_client::pick(stage, rng)?;
    clients::linearizable(&node).await?.ok()
}
