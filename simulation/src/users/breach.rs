//! Administrators who request, approve and stop bulk tasks at any node, while each leader works them off.

use super::{MAX_THINK_TIME, UserWorkloadContext, realm};
use crate::clients;
use crate::fact_log::Fact;
use crate::invariant::InvariantError;
use passquorum_domain::directory::{NameError, ObjectGuid};
use passquorum_domain::ports::Clock as _;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::bulk_task::{BulkMeasures, BulkPlan, BulkStatus, BulkStep, LockChange};
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::types::ids::{BulkTaskId, KeyedHash, RequestId};
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_sites::DailyTasks;
use rand::rngs::SmallRng;
use rand::seq::IndexedRandom as _;
use rand::{RngExt as _, SeedableRng as _};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, sleep};

const TASK_COUNT: usize = 4;
/// More than two steps of a task.
const USER_COUNT: usize = 50;
const WORK_TIMEOUT: Duration = Duration::from_secs(120);
const REQUESTER: Actor = Actor::Administrator(KeyedHash([1; 32]));
const APPROVER: Actor = Actor::Administrator(KeyedHash([2; 32]));

pub(super) async fn work_off(tasks: DailyTasks) {
    loop {
        tasks.advance_bulk_tasks().await;
        sleep(MAX_THINK_TIME / 4).await;
    }
}

impl UserWorkloadContext {
    /// Hires the users of all tasks, and one more whom no task names.
    fn hire(&self) -> Result<Vec<ObjectGuid>, NameError> {
        let mut rng = SmallRng::seed_from_u64(self.stage.plan.seed);
        (0..=TASK_COUNT * USER_COUNT)
            .map(|number| self.persons.hire(&format!("victim-{number}"), &mut rng))
            .collect()
    }

    pub(super) async fn respond_to_a_breach(self: Arc<Self>) -> Result<(), InvariantError> {
        let users = self.hire().map_err(|error| InvariantError::new("setup", error.to_string()))?;
        futures::future::join_all(users.as_chunks::<USER_COUNT>().0.iter().map(|users| self.order(users)))
            .await;
        while self.is_on() {
            sleep(MAX_THINK_TIME).await;
        }
        self.sites.controller.calm();
        let deadline = Instant::now() + WORK_TIMEOUT;
        while Instant::now() < deadline {
            for node in self.stage.nodes() {
                if let Some(Ok(state)) = clients::linearizable(&node).await
                    && state.bulk_tasks().all(|(_, task)| task.status(Timestamp(0)) != BulkStatus::Running)
                {
                    return Ok(());
                }
            }
            sleep(MAX_THINK_TIME).await;
        }
        Err(InvariantError::new(
            "liveness",
            format!("a bulk task still runs {WORK_TIMEOUT:?} after the last fault"),
        ))
    }

    /// Takes one task through its life. A step may be sent twice, and the requester tries to approve too.
    async fn order(&self, users: &[ObjectGuid]) -> Option<()> {
        let mut rng = self.stage.generator();
        let id = BulkTaskId(clients::uuid(&mut rng));
        let needs_approval = rng.random_bool(0.6);
        let lock = Some(LockChange::Lock(Span::days(1)));
        let measures = BulkMeasures { force_change: true, lock, ..BulkMeasures::default() };
        let plan =
            BulkPlan { connection: realm::CONNECTION_ID, measures, users: u32::try_from(USER_COUNT).ok()? };
        let list = self.sites.keys.seal_users(id, users).ok()?;
        self.ledger.note(Fact::BulkRequested { id, users: users.to_vec(), needs_approval });
        let request = match needs_approval {
            true => BulkStep::Propose { plan, users: list },
            false => BulkStep::Request { plan, users: list },
        };
        let mut steps =
            vec![(REQUESTER, request.clone()), (REQUESTER, request), (REQUESTER, BulkStep::Approve)];
        steps.extend(rng.random_bool(0.7).then_some((APPROVER, BulkStep::Approve)));
        steps.extend(rng.random_bool(0.2).then_some((APPROVER, BulkStep::Stop)));
        for (actor, step) in steps {
            sleep(MAX_THINK_TIME.mul_f64(rng.random_range(0.0..4.0))).await;
            let node = self.stage.nodes().choose(&mut rng).cloned().filter(|_| self.is_on())?;
            if (&actor, &step) == (&APPROVER, &BulkStep::Approve) {
                self.ledger.note(Fact::BulkApproved(id));
            }
            let at = node.clock.now();
            let action = Action::BulkTask { id, step };
            let request = RequestId::internal(at, clients::uuid(&mut rng));
            clients::propose(&node, Command { request, at, actor, detail: None, action }).await;
        }
        Some(())
    }
}
