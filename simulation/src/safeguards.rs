//! Tries the safeguards of feature level 8 with commands. Each step of a trial goes through any node, so crashes, snapshots and new leaders
//! come between them.

use crate::invariant::Broken;
use crate::invariant::safeguards_hold::{self, Trial, TrialStep};
use crate::stage::node::{Guest, Ports};
use crate::stage::{Act, Stage};
use crate::{clients, time, workload};
use futures::future::{BoxFuture, join, join_all};
use passquorum_domain::config::{ConfigChange, RealmConfig};
use passquorum_domain::ports::Clock as _;
use passquorum_domain::state::State;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::outcome::Rejection;
use rand::Rng as _;
use rand::rngs::SmallRng;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::sleep;

/// The longest pause before a step.
const PAUSE: Duration = Duration::from_millis(300);
/// How many trials run at the same time.
const AT_ONCE: usize = 2;

pub struct SafeguardTrials;

impl Guest for SafeguardTrials {
    fn run(&self, _: Ports) -> BoxFuture<'static, ()> {
        Box::pin(async {})
    }

    fn perform(&self, stage: Arc<Stage>) -> BoxFuture<'static, ()> {
        Box::pin(async move {
            let mut rng = stage.generator();
            if set_up(&stage, &mut rng).await.is_some() {
                let of_users = join_all((0..AT_ONCE).map(|_| try_users(&stage)));
                join(of_users, carry_out(&stage, &mut rng, safeguards_hold::of_radius_server())).await;
            }
        })
    }

    fn needs_newest_level(&self) -> bool {
        true
    }
}

/// Turns the safeguards on. Returns none if the faults end first.
async fn set_up(stage: &Stage, rng: &mut SmallRng) -> Option<()> {
    while stage.act() == Act::Faults {
        if let Some(state) = read(stage, rng).await {
            let config = state.config()?;
            let change =
                ConfigChange::Replace(Box::new(safeguards_hold::configured(RealmConfig::clone(config))));
            match workload::send(stage, rng, Action::change_config(config.revision, change)).await {
                Some(Ok(_)) => return Some(()),
                Some(Err(Rejection::StaleRevision { .. })) | None => {}
                Some(Err(refusal)) => {
                    stage.surroundings.watch.breaks(Broken::new("setup", format!("{refusal:?}")))
                }
            }
        }
        sleep(PAUSE.mul_f64(rng.r#gen())).await;
    }
    None
}

async fn try_users(stage: &Stage) {
    let mut rng = stage.generator();
    while stage.act() == Act::Faults {
        let trial = safeguards_hold::of_new_user(&mut rng, time::NodeClock::default().now());
        carry_out(stage, &mut rng, trial).await;
    }
}

/// Ends at the first command with an unknown outcome, since that may take effect at any later time.
async fn carry_out(stage: &Stage, rng: &mut SmallRng, trial: Trial) -> Option<()> {
    for (place, step) in trial.steps.into_iter().enumerate() {
        sleep(PAUSE.mul_f64(rng.r#gen())).await;
        if stage.act() != Act::Faults {
            return None;
        }
        let wrong = match step {
            TrialStep::Send(action, is_right) => {
                let outcome = workload::send(stage, rng, *action).await?;
                (!is_right(&outcome)).then(|| format!("was answered {outcome:?}"))
            }
            TrialStep::Read(is_right) => {
                let state = read(stage, rng).await;
                state.filter(|state| !is_right(state)).map(|_| "read another state".to_owned())
            }
        };
        if let Some(wrong) = wrong {
            let what = format!("{}, but step {place} {wrong}", trial.promise);
            stage.surroundings.watch.breaks(Broken::new("safeguards-hold", what));
        }
    }
    Some(())
}

async fn read(stage: &Stage, rng: &mut SmallRng) -> Option<Arc<State>> {
    let node = workload::pick(stage, rng)?;
    clients::linearizable(&node).await?.ok()
}
