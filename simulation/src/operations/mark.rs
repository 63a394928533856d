//! The old voters never reach the recovered node, and have only its mark in the directory to stop them.

use super::operator::{RealmOperator, STEP_TIMEOUT, put_label};
use crate::admission::CHECK_INTERVAL;
use crate::ca::REALM_ID;
use crate::context::FaultOrder;
use crate::context::node::SimulatedNode;
use crate::invariant::InvariantError;
use passquorum_ad_sync::memory::to_error;
use passquorum_async_methods::async_methods;
use passquorum_domain::ports::epoch_marks::EpochMarkStore;
use passquorum_domain::ports::{DirectoryError, DirectoryErrorKind};
use passquorum_domain::types::ids::RealmId;
use passquorum_node::background::epoch_watch::compare_marks;
use passquorum_node::realm::epoch_mark::EpochMark;
use rand::RngExt as _;
use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use tokio::time::{Instant, sleep, timeout};
use uuid::Uuid;

/// The simulated CA has another kind of key than marks need, so this value stands for a valid signature.
const SIGNATURE: &[u8] = b"signed";

#[derive(Clone, Default)]
struct SimulatedMarks {
    texts: Arc<Mutex<Vec<String>>>,
    is_unreachable: bool,
}

impl SimulatedMarks {
    fn texts(&self) -> MutexGuard<'_, Vec<String>> {
        self.texts.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// One round of the production check, unless the node is down.
    async fn check_on(self, node: &SimulatedNode, own: Option<EpochMark>) {
        let job = node.run_job(move |ports| async move {
            compare_marks(&ports.cluster, &self, own.as_ref(), &mut BTreeSet::new(), |mark, _| {
                mark.signature == SIGNATURE
            })
            .await
        });
        drop(timeout(STEP_TIMEOUT, job).await);
        sleep(CHECK_INTERVAL).await;
    }
}

#[async_methods]
impl EpochMarkStore for SimulatedMarks {
    async fn read_marks(&self) -> Result<Vec<String>, DirectoryError> {
        if self.is_unreachable {
            return Err(to_error("simulated", "read epoch marks", DirectoryErrorKind::Unreachable));
        }
        Ok(self.texts().clone())
    }

    async fn may_write_marks(&self) -> Result<bool, DirectoryError> {
        Ok(true)
    }

    async fn add_mark(&self, mark: &str) -> Result<(), DirectoryError> {
        self.texts().push(mark.to_owned());
        Ok(())
    }

    async fn remove_mark(&self, mark: &str) -> Result<(), DirectoryError> {
        self.texts().retain(|text| text != mark);
        Ok(())
    }
}

/// Isolates the old nodes, which run, until the end of all faults is ordered.
pub(super) async fn isolate(operator: &RealmOperator, old: &[Arc<SimulatedNode>]) {
    operator.stage.order(FaultOrder::Isolate(old.iter().map(|node| node.id).collect()));
    sleep(CHECK_INTERVAL).await;
}

pub(super) async fn stop_old_voters(
    operator: &mut RealmOperator,
    recovered: &SimulatedNode,
    epoch: u32,
    old: &[Arc<SimulatedNode>],
) -> Result<(), InvariantError> {
    let mut voters = old.to_vec();
    voters.retain(|node| node.role.holds_keys());
    let mark = EpochMark { realm: REALM_ID, epoch, id: Uuid::nil(), signature: SIGNATURE.to_vec() };
    let marks = SimulatedMarks::default();
    marks.texts().extend([
        EpochMark { realm: RealmId(Uuid::nil()), ..mark.clone() }.to_string(),
        EpochMark { signature: b"forged".to_vec(), ..mark.clone() }.to_string(),
    ]);
    for voter in &voters {
        for is_unreachable in [true, false] {
            SimulatedMarks { is_unreachable, ..marks.clone() }.check_on(voter, None).await;
        }
        operator.commit("write without a valid mark", voter, put_label("abandoned")).await?;
    }

    marks.clone().check_on(recovered, Some(mark)).await;
    operator.strike_within(10);
    for voter in &voters {
        let deadline = Instant::now() + STEP_TIMEOUT;
        while !voter.is_superseded() {
            if Instant::now() > deadline {
                let what = format!("node {} can read a newer mark, and does not stay stopped", voter.id);
                return Err(InvariantError::new("one-realm", what));
            }
            let is_unreachable = operator.rng.random_bool(0.3);
            SimulatedMarks { is_unreachable, ..marks.clone() }.check_on(voter, None).await;
        }
    }
    Ok(())
}
