//! Tests the mirror loop with a fake cluster and a fake container. The tests about service connection points are in
//! `connection_points`.

mod points;

use passquorum_ad_sync::mirror::{ContainerProvider, MirrorRepair, MirrorStatus, MirrorTask, MirrorTiming};
use passquorum_async_methods::async_methods;
use passquorum_domain::config::{ConfigChange, GeneralSettings, RealmConfig};
use passquorum_domain::ports::{
    ChangeMarker, Clock, ConnectionPoints, ContainerContent, ContainerError, DirectoryError,
    DirectoryErrorKind, Fence, LeaderRead, LeaderReads, Leadership, PointsError, ReadError, RetrySafety,
    StorageContainer,
};
use passquorum_domain::projections::mirror::MirrorDocument;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, Command, CreateRealm, NewNode};
use passquorum_domain::state::instance::KeyWrap;
use passquorum_domain::state::label::{LabelCondition, LabelKey};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::ids::{NodeId, RealmId, RequestId};
use passquorum_domain::types::sealed::Sealed;
use passquorum_domain::types::time::Timestamp;
use points::FakePoints;
use std::collections::VecDeque;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::sync::watch;
use tokio::task::JoinHandle;
use tokio::time::Instant;

const NODE: NodeId = NodeId(1);
const OTHER: NodeId = NodeId(2);
const TIMING: MirrorTiming = MirrorTiming {
    retry_min: Duration::from_secs(1),
    retry_max: Duration::from_secs(4),
    poll_interval: Duration::from_secs(7),
    recheck_interval: Duration::from_secs(100),
};

/// The fault of the next call to the container.
enum Turn {
    Fail,
    Hang,
}

#[derive(Default)]
struct FakeContainer {
    held: Mutex<Option<ContainerContent>>,
    writes: Mutex<Vec<Fence>>,
    calls: Mutex<Vec<Instant>>,
    turns: Mutex<VecDeque<Turn>>,
}

impl FakeContainer {
    async fn turn(&self) -> Result<(), ContainerError> {
        self.calls.lock().unwrap().push(Instant::now());
        let turn = self.turns.lock().unwrap().pop_front();
        match turn {
            None => Ok(()),
            Some(Turn::Hang) => std::future::pending().await,
            Some(Turn::Fail) => Err(ContainerError::Unreachable(DirectoryError {
                dc: "dc".to_owned(),
                operation: "read container",
                reason: DirectoryErrorKind::Unreachable,
                ad_code: None,
                retry: RetrySafety::Safe,
            })),
        }
    }
}

#[async_methods]
impl StorageContainer for FakeContainer {
    async fn read(&self) -> Result<Option<ContainerContent>, ContainerError> {
        self.turn().await?;
        Ok(self.held.lock().unwrap().clone())
    }

    async fn change_marker(&self) -> Result<ChangeMarker, ContainerError> {
        let held = self.held.lock().unwrap();
        Ok(ChangeMarker::from_hash(&held.as_ref().map(|held| (held.fence, held.document.as_bytes()))))
    }

    async fn remove(&self) -> Result<(), ContainerError> {
        *self.held.lock().unwrap() = None;
        Ok(())
    }

    async fn compare_and_swap(
        &self,
        expected: Option<Fence>,
        fence: Fence,
        document: &Blob,
    ) -> Result<(), ContainerError> {
        fence.check_not_stale(expected)?;
        self.turn().await?;
        let mut held = self.held.lock().unwrap();
        if held.as_ref().map(|held| held.fence) != expected {
            return Err(ContainerError::Changed);
        }
        *held = Some(ContainerContent { fence, document: document.clone() });
        self.writes.lock().unwrap().push(fence);
        Ok(())
    }
}

/// A wall clock that follows tokio's paused clock.
struct PausedClock(Instant);

impl Clock for PausedClock {
    fn now(&self) -> Timestamp {
        Timestamp(1_800_000_000_000 + self.0.elapsed().as_millis() as u64)
    }
}

struct Always(Arc<FakeContainer>, Arc<FakePoints>);

impl ContainerProvider for Always {
    fn open_container(&self, _: &RealmState) -> Result<Option<Arc<dyn StorageContainer>>, ContainerError> {
        Ok(Some(Arc::clone(&self.0) as _))
    }

    fn open_points(&self, _: &RealmState) -> Result<Option<Arc<dyn ConnectionPoints>>, PointsError> {
        Ok(Some(Arc::clone(&self.1) as _))
    }
}

/// The fake cluster.
struct Realm {
    leadership: watch::Sender<Leadership>,
    states: watch::Sender<Arc<RealmState>>,
    index: Arc<AtomicU64>,
    quorum: watch::Sender<bool>,
}

/// The reads of the node on the fake cluster.
struct Reads {
    leadership: watch::Receiver<Leadership>,
    states: watch::Receiver<Arc<RealmState>>,
    index: Arc<AtomicU64>,
    quorum: watch::Receiver<bool>,
}

#[async_methods]
impl LeaderReads for Reads {
    async fn read_as_leader(&self) -> Result<LeaderRead, ReadError> {
        let leadership = *self.leadership.borrow();
        if leadership.leader != Some(NODE) || !*self.quorum.borrow() {
            return Err(ReadError::NoQuorum);
        }
        let term = leadership.term;
        let index = self.index.load(Ordering::SeqCst);
        Ok(LeaderRead { term, index, state: self.states.borrow().clone() })
    }
}

impl Realm {
    fn reads(&self) -> Reads {
        Reads {
            leadership: self.leadership.subscribe(),
            states: self.states.subscribe(),
            index: Arc::clone(&self.index),
            quorum: self.quorum.subscribe(),
        }
    }

    fn lead(&self, leader: NodeId, term: u64) {
        self.leadership.send_replace(Leadership { leader: Some(leader), term });
    }

    fn apply(&self, action: Action) {
        let index = self.index.fetch_add(1, Ordering::SeqCst) + 1;
        let command = Command {
            request: RequestId::Internal(uuid::Uuid::from_u128(u128::from(index))),
            at: Timestamp(1_800_000_000_000 + index),
            actor: Actor::Realm,
            detail: None,
            action,
        };
        let mut state = RealmState::clone(&self.states.borrow());
        state.apply(command).outcome.unwrap();
        self.states.send_replace(Arc::new(state));
    }

    fn rename(&self, organisation: &str) {
        let config = Arc::clone(self.states.borrow().config().unwrap());
        let general = GeneralSettings { organisation: organisation.to_owned(), ..config.general.clone() };
        let change = ConfigChange::SetGeneral(general);
        self.apply(Action::change_config(config.revision, change));
    }

    fn document(&self) -> Blob {
        MirrorDocument::from_state(&self.states.borrow(), NODE).unwrap().to_document()
    }
}

struct World {
    realm: Realm,
    container: Arc<FakeContainer>,
    points: Arc<FakePoints>,
    status: watch::Receiver<MirrorStatus>,
    published: watch::Receiver<MirrorStatus>,
    events: std::sync::mpsc::Receiver<MirrorRepair>,
    run: JoinHandle<()>,
}

impl World {
    fn start() -> Self {
        let realm = Realm {
            leadership: watch::Sender::default(),
            states: watch::Sender::new(Arc::default()),
            index: Arc::default(),
            quorum: watch::Sender::new(true),
        };
        realm.apply(create_realm());
        let container = Arc::new(FakeContainer::default());
        let points = Arc::new(FakePoints::default());
        let (status_sender, status) = watch::channel(MirrorStatus::Waiting);
        let (points_sender, published) = watch::channel(MirrorStatus::Waiting);
        let mirror = MirrorTask {
            node: NODE,
            leadership: realm.leadership.subscribe(),
            states: realm.states.subscribe(),
            reads: Arc::new(realm.reads()),
            containers: Arc::new(Always(Arc::clone(&container), Arc::clone(&points))),
            timing: TIMING,
            clock: Arc::new(PausedClock(Instant::now())),
            status: status_sender,
            points_status: points_sender,
        };
        let (sender, events) = std::sync::mpsc::channel();
        let run = tokio::spawn(mirror.run_reporting(move |event| drop(sender.send(event))));
        Self { realm, container, points, status, published, events, run }
    }

    async fn until(&mut self, what: impl FnMut(&MirrorStatus) -> bool) {
        let seen = self.status.wait_for(what);
        drop(tokio::time::timeout(Duration::from_secs(3600), seen).await.unwrap().unwrap());
    }

    async fn until_written(&mut self, term: u64, index: u64) {
        let fence = Fence { term, index };
        self.until(|status| *status == MirrorStatus::Current { fence }).await;
        let held = self.container.held.lock().unwrap().clone().unwrap();
        assert_eq!(held, ContainerContent { fence, document: self.realm.document() });
    }

    async fn until_published(&mut self, term: u64) {
        let is =
            |status: &MirrorStatus| matches!(status, MirrorStatus::Current { fence } if fence.term == term);
        let seen = self.published.wait_for(is);
        drop(tokio::time::timeout(Duration::from_secs(3600), seen).await.unwrap().unwrap());
    }

    fn writes(&self) -> Vec<(u64, u64)> {
        self.container.writes.lock().unwrap().iter().map(|fence| (fence.term, fence.index)).collect()
    }

    /// Lets this much time pass, with all that is due in it.
    async fn pass(&self, time: Duration) {
        tokio::time::sleep(time).await;
    }
}

fn create_realm() -> Action {
    let first = NewNode {
        name: "one".into(),
        cluster_address: "host:1".into(),
        site_url: "https://one.example".into(),
        wrap_key: [1; 32],
    };
    Action::CreateRealm(Box::new(CreateRealm {
        realm: RealmId(uuid::Uuid::from_u128(1)),
        authority: "PEM".into(),
        authority_key: Sealed(Blob::from(&b"sealed"[..])),
        first,
        wrap: KeyWrap { generation: 1, wrapped: Blob::from(&b"wrapped"[..]) },
        config: RealmConfig::empty(),
    }))
}

fn put_label(value: &str) -> Action {
    Action::PutLabel {
        key: LabelKey::parse("key").unwrap(),
        value: Blob::from(value.as_bytes()),
        condition: LabelCondition::Always,
    }
}

#[tokio::test(start_paused = true)]
async fn only_the_leader_writes_and_only_changes() {
    let mut world = World::start();
    world.realm.lead(OTHER, 1);
    world.realm.rename("while another leads");
    world.pass(TIMING.recheck_interval).await;
    assert_eq!(world.writes(), []);
    world.realm.lead(NODE, 2);
    world.until_written(2, 2).await;
    world.realm.apply(put_label("not shown"));
    world.pass(TIMING.recheck_interval * 3).await;
    assert_eq!(world.writes(), [(2, 2)]);
    world.realm.rename("news");
    world.until_written(2, 4).await;
}

#[tokio::test(start_paused = true)]
async fn a_new_term_raises_the_fence_although_the_document_is_the_same() {
    let mut world = World::start();
    world.realm.lead(NODE, 2);
    world.until_written(2, 1).await;
    world.realm.lead(OTHER, 3);
    world.until(|status| *status == MirrorStatus::Waiting).await;
    world.realm.lead(NODE, 4);
    world.until_written(4, 1).await;
}

#[tokio::test(start_paused = true)]
async fn without_a_quorum_nothing_is_written() {
    let mut world = World::start();
    world.realm.quorum.send_replace(false);
    world.realm.lead(NODE, 2);
    world.until(|status| matches!(status, MirrorStatus::Failing { .. })).await;
    world.pass(TIMING.recheck_interval).await;
    assert!(world.container.calls.lock().unwrap().is_empty());
    world.realm.quorum.send_replace(true);
    world.until_written(2, 1).await;
}

#[tokio::test(start_paused = true)]
async fn a_lost_leadership_ends_a_write_that_hangs() {
    let mut world = World::start();
    world.container.turns.lock().unwrap().push_back(Turn::Hang);
    world.realm.lead(NODE, 2);
    world.pass(TIMING.recheck_interval).await;
    assert_eq!(world.container.calls.lock().unwrap().len(), 1);
    world.realm.lead(OTHER, 3);
    world.realm.rename("of the other");
    world.pass(TIMING.recheck_interval).await;
    assert_eq!(world.container.calls.lock().unwrap().len(), 1);
    world.realm.lead(NODE, 4);
    world.until_written(4, 2).await;
}

#[tokio::test(start_paused = true)]
async fn a_higher_fence_makes_this_node_step_back() {
    let mut world = World::start();
    let found = Fence { term: 9, index: 1 };
    *world.container.held.lock().unwrap() =
        Some(ContainerContent { fence: found, document: Blob::from(&b"newer"[..]) });
    world.realm.lead(NODE, 2);
    world.until(|status| *status == MirrorStatus::SteppedBack { found }).await;
    world.realm.rename("not to be seen");
    world.pass(TIMING.recheck_interval * 3).await;
    assert_eq!(world.writes(), []);
    world.realm.lead(NODE, 10);
    world.until_written(10, 2).await;
}

#[tokio::test(start_paused = true)]
async fn failures_are_tried_again_with_growing_pauses() {
    let mut world = World::start();
    world.container.turns.lock().unwrap().extend((0..5).map(|_| Turn::Fail));
    world.realm.lead(NODE, 2);
    world.until_written(2, 1).await;
    let calls = world.container.calls.lock().unwrap().clone();
    let pauses: Vec<_> = calls.windows(2).map(|pair| (pair[1] - pair[0]).as_secs()).collect();
    // The last two calls are the successful read and write.
    assert_eq!(pauses, [1, 2, 4, 4, 4, 0]);
}

#[tokio::test(start_paused = true)]
async fn a_change_by_another_writer_is_corrected() {
    let mut world = World::start();
    world.realm.lead(NODE, 2);
    world.until_written(2, 1).await;
    world.container.held.lock().unwrap().as_mut().unwrap().document = Blob::from(&b"edited"[..]);
    world.pass(TIMING.recheck_interval + TIMING.retry_min).await;
    world.until_written(2, 1).await;
    *world.container.held.lock().unwrap() = None;
    world.pass(TIMING.recheck_interval + TIMING.retry_min).await;
    world.until_written(2, 1).await;
}

#[tokio::test(start_paused = true)]
async fn a_change_by_another_writer_is_noticed_at_the_next_poll() {
    let mut world = World::start();
    world.realm.lead(NODE, 2);
    world.until_written(2, 1).await;
    // The leader's own write causes one more round.
    world.pass(TIMING.poll_interval * 2).await;
    for _ in 0..2 {
        *world.container.held.lock().unwrap() = None;
        let before = Instant::now();
        world.pass(TIMING.poll_interval + Duration::from_millis(1)).await;
        world.until_written(2, 1).await;
        assert!(before.elapsed() < TIMING.poll_interval * 2);
    }
}

#[tokio::test(start_paused = true)]
async fn mirror_task_ends_with_the_cluster() {
    let World { realm, run, .. } = World::start();
    realm.lead(NODE, 2);
    drop(realm);
    run.await.unwrap();
}
