//! Runs the production mirror loop on each simulated node. During faults a simulated administrator changes the configuration now and
//! then, so that there is something to mirror.

use crate::container::{MirrorController, SimulatedContainer};
use crate::context::node::{SimPorts, Workload};
use futures::future::BoxFuture;
use passquorum_ad_sync::mirror::{ContainerProvider, MirrorStatus, MirrorTask, MirrorTiming};
use passquorum_async_methods::async_methods;
use passquorum_domain::config::{ConfigChange, GeneralSettings};
use passquorum_domain::ports::{
    Consensus as _, ContainerError, LeaderRead, LeaderReads, ReadError, StorageContainer, random_uuid,
};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::types::ids::RequestId;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::watch;
use tokio::time::sleep;

/// Short intervals, so that much happens in a run.
const MIRROR_TIMING: MirrorTiming = MirrorTiming {
    retry_min: Duration::from_millis(100),
    retry_max: Duration::from_secs(2),
    poll_interval: Duration::from_secs(2),
    recheck_interval: Duration::from_secs(5),
};

pub struct MirrorWorkload {
    /// The domain controller, which all nodes share.
    pub controller: Arc<MirrorController>,
}

struct SingleContainer(Arc<dyn StorageContainer>);

impl ContainerProvider for SingleContainer {
    fn open_container(&self, _: &RealmState) -> Result<Option<Arc<dyn StorageContainer>>, ContainerError> {
        Ok(Some(Arc::clone(&self.0)))
    }
}

/// Passes the leader's reads on and records their results.
struct ReadRecorder {
    ports: SimPorts,
    controller: Arc<MirrorController>,
}

#[async_methods]
impl LeaderReads for ReadRecorder {
    async fn read_as_leader(&self) -> Result<LeaderRead, ReadError> {
        let read = self.ports.cluster.read_as_leader().await?;
        self.controller.observe(self.ports.node, read.index, &read.state);
        Ok(read)
    }
}

impl Workload for MirrorWorkload {
    fn run(&self, ports: SimPorts) -> BoxFuture<'static, ()> {
        let controller = Arc::clone(&self.controller);
        Box::pin(async move {
            let mirror = mirror(&ports, &controller);
            tokio::join!(mirror.run(), observe(&ports, &controller), administer(&ports, &controller));
        })
    }
}

fn mirror(ports: &SimPorts, controller: &Arc<MirrorController>) -> MirrorTask {
    let container = SimulatedContainer { node: ports.node, controller: Arc::clone(controller) };
    MirrorTask {
        node: ports.node,
        leadership: ports.cluster.leadership(),
        states: ports.cluster.states(),
        reads: Arc::new(ReadRecorder { ports: ports.clone(), controller: Arc::clone(controller) }),
        containers: Arc::new(SingleContainer(Arc::new(container))),
        timing: MIRROR_TIMING,
        clock: Arc::clone(&ports.clock),
        status: watch::Sender::new(MirrorStatus::Waiting),
        points_status: watch::Sender::new(MirrorStatus::Waiting),
    }
}

/// Records the states that this node applies. The mirrored documents are checked against them.
async fn observe(ports: &SimPorts, controller: &MirrorController) {
    let mut states = ports.cluster.states();
    let mut leadership = ports.cluster.leadership();
    loop {
        states.borrow_and_update();
        let belief = *leadership.borrow_and_update();
        controller.believe(belief);
        let progress = ports.cluster.progress();
        if let Some(applied) = progress.applied {
            controller.observe(ports.node, applied.index, &progress.state);
        }
        let gone = tokio::select! {
            biased;
            changed = leadership.changed() => changed.is_err(),
            changed = states.changed() => changed.is_err(),
        };
        if gone {
            return;
        }
    }
}

async fn administer(ports: &SimPorts, controller: &MirrorController) {
    let mut draw = [0; 2];
    while !controller.is_calm() {
        ports.entropy.fill(&mut draw);
        sleep(Duration::from_millis(200 + u64::from(u16::from_le_bytes(draw)) / 16)).await;
        let state = ports.cluster.local_state();
        let Some(config) = state.config() else { continue };
        let organisation = format!("Organisation {}", draw[0]);
        let general = GeneralSettings { organisation, ..config.general.clone() };
        let at = ports.clock.now();
        let command = Command {
            request: RequestId::internal(at, random_uuid(ports.entropy.as_ref())),
            at,
            actor: Actor::Realm,
            detail: None,
            action: Action::change_config(config.revision, ConfigChange::SetGeneral(general)),
        };
        // The cluster may accept or refuse it.
        ports.cluster.propose(command).await.ok();
    }
}
