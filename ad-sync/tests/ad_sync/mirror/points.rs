//! Tests how the mirror loop writes the service connection points.

use super::*;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::connection_point::{ConnectionPoint, ExistingPoint};
use passquorum_domain::projections::points::REFRESH_INTERVAL;

/// Points in memory, with a record of each write and each removal.
#[derive(Default)]
pub(super) struct FakePoints {
    held: Mutex<Vec<ExistingPoint>>,
    written: Mutex<Vec<(String, Timestamp)>>,
    removed: Mutex<Vec<String>>,
}

#[async_methods]
impl ConnectionPoints for FakePoints {
    async fn change_marker(&self) -> Result<ChangeMarker, PointsError> {
        Ok(ChangeMarker::from_hash(&format!("{:?}", self.held.lock().unwrap())))
    }

    async fn list(&self) -> Result<Vec<ExistingPoint>, PointsError> {
        Ok(self.held.lock().unwrap().clone())
    }

    async fn publish(
        &self,
        existing: Option<&ExistingPoint>,
        point: &ConnectionPoint,
        timestamp: Timestamp,
        fence: Fence,
    ) -> Result<(), PointsError> {
        let mut held = self.held.lock().unwrap();
        let present = held.iter().position(|held| held.name == point.name());
        assert_eq!(
            present.map(|index| held[index].clone()).as_ref(),
            existing,
            "only the mirror writes here"
        );
        present.map(|index| held.remove(index));
        held.push(ExistingPoint {
            dn: DistinguishedName::parse(&format!("CN={},DC=x", point.name())).unwrap(),
            name: point.name(),
            keywords: point.keywords(timestamp),
            bindings: vec![point.url.clone()],
            token: Some(Blob::from(fence.to_string().as_bytes())),
            fence: Some(fence),
        });
        self.written.lock().unwrap().push((point.url.clone(), timestamp));
        Ok(())
    }

    async fn remove(&self, point: &ExistingPoint) -> Result<(), PointsError> {
        self.held.lock().unwrap().retain(|held| held != point);
        self.removed.lock().unwrap().push(point.name.clone());
        Ok(())
    }
}

#[tokio::test(start_paused = true)]
async fn points_are_published_refreshed_when_old_and_moved_with_the_url() {
    let mut world = World::start();
    world.realm.lead(NODE, 2);
    world.until_written(2, 1).await;
    world.until_published(2).await;
    let written = || world.points.written.lock().unwrap().clone();
    assert_eq!(written().len(), 1);
    assert_eq!(written()[0].0, "https://one.example/PMUser/");
    let hour = Duration::from_millis(REFRESH_INTERVAL.0);
    world.pass(hour / 2).await;
    assert_eq!(written().len(), 1, "nothing is written while the points are recent and right");
    world.pass(hour / 2 + TIMING.recheck_interval).await;
    assert_eq!(written().len(), 2);
    assert!(written()[1].1.since(written()[0].1) >= REFRESH_INTERVAL);
    let url = "https://elsewhere.example".parse().unwrap();
    world.realm.apply(Action::SetSiteUrl { node: NODE, seen: "https://one.example".into(), url });
    world.pass(TIMING.retry_min).await;
    assert_eq!(written()[2].0, "https://elsewhere.example/PMUser/");
}

#[tokio::test(start_paused = true)]
async fn points_of_removed_nodes_are_deleted_and_foreign_ones_stay() {
    let mut world = World::start();
    let foreign_point = |name: &str| ExistingPoint {
        dn: DistinguishedName::parse(&format!("CN={name},DC=x")).unwrap(),
        name: name.to_owned(),
        keywords: vec!["CONFIGURATION.SERVER_URLS=https://old.example/".to_owned()],
        bindings: Vec::new(),
        token: None,
        fence: None,
    };
    let left = format!("passquorum-{}-7", RealmId(uuid::Uuid::from_u128(1)));
    world.points.held.lock().unwrap().extend([foreign_point("old"), foreign_point(&left)]);
    world.realm.lead(NODE, 2);
    world.until_published(2).await;
    assert_eq!(*world.points.removed.lock().unwrap(), [left]);
    assert!(world.points.held.lock().unwrap().contains(&foreign_point("old")));
}

#[tokio::test(start_paused = true)]
async fn a_new_term_raises_the_fence_of_each_point_and_changes_by_others_are_corrected() {
    let mut world = World::start();
    world.realm.lead(NODE, 2);
    world.until_published(2).await;
    world.realm.lead(NODE, 4);
    world.until_published(4).await;
    let fence = |world: &World| world.points.held.lock().unwrap()[0].fence.unwrap();
    assert_eq!(fence(&world).term, 4);
    world.pass(TIMING.poll_interval * 2).await;
    world.points.held.lock().unwrap()[0].keywords.clear();
    world.pass(TIMING.poll_interval + Duration::from_millis(1)).await;
    assert_eq!(world.points.held.lock().unwrap()[0].keywords.len(), 5);
    world.points.held.lock().unwrap().clear();
    world.pass(TIMING.poll_interval * 2).await;
    assert_eq!(world.points.held.lock().unwrap().len(), 1);
}

#[tokio::test(start_paused = true)]
async fn while_another_leader_has_the_container_no_point_is_changed() {
    let mut world = World::start();
    let found = Fence { term: 9, index: 1 };
    *world.container.held.lock().unwrap() =
        Some(ContainerContent { fence: found, document: Blob::from(&b"newer"[..]) });
    world.realm.lead(NODE, 2);
    world.until(|status| *status == MirrorStatus::SteppedBack { found }).await;
    world.pass(TIMING.recheck_interval * 2).await;
    assert!(world.points.held.lock().unwrap().is_empty());
    assert_eq!(*world.published.borrow(), MirrorStatus::SteppedBack { found });
}

#[tokio::test(start_paused = true)]
async fn only_changes_of_other_writers_are_reported_as_repairs() {
    let mut world = World::start();
    world.realm.lead(NODE, 2);
    world.until_published(2).await;
    world.realm.lead(NODE, 4);
    world.until_published(4).await;
    let url = "https://elsewhere.example".parse().unwrap();
    world.realm.apply(Action::SetSiteUrl { node: NODE, seen: "https://one.example".into(), url });
    world.pass(Duration::from_millis(REFRESH_INTERVAL.0) * 2).await;
    assert_eq!(world.events.try_recv().ok(), None);

    *world.container.held.lock().unwrap() = None;
    world.points.held.lock().unwrap()[0].bindings = vec!["https://other.example/".to_owned()];
    world.pass(TIMING.recheck_interval).await;
    let events: Vec<_> = world.events.try_iter().collect();
    let [MirrorRepair { found: None, .. }, MirrorRepair { found: Some(found), .. }] = &events[..] else {
        panic!("{events:?}")
    };
    assert!(found.contains("https://other.example/"), "{found}");
}
