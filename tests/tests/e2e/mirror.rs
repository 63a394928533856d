//! The realm's mirror in the directory's storage container, while leaders are killed, frozen and woken up.

use crate::World;
use passquorum_tests::rig::samba::{BASE, Samba};
use passquorum_tests::wait;
use serde_json::{Value, json};
use std::time::Duration;

pub(crate) const LONG: Duration = Duration::from_secs(60);
/// Leaders that are frozen in the middle of their work, one after another.
const FROZEN: u32 = 3;

/// Term and index.
pub(crate) type Fence = (u64, u64);

pub(crate) fn container() -> String {
    format!("CN=_QPMStorageContainer,OU=Svc,{BASE}")
}

/// The fence in the text that the product writes.
pub(crate) fn fence(text: &str) -> Option<Fence> {
    let (term, index) = text.rsplit_once(' ')?.1.split_once('.')?;
    Some((term.parse().ok()?, index.parse().ok()?))
}

/// What a legacy client reads: the fence and the document.
pub(crate) async fn shown(domain: &Samba) -> Option<(Fence, Value)> {
    let fence = domain.object_attribute(&container(), "adminDescription").await.ok()?;
    let document = domain.object_attribute(&container(), "serviceBindingInformation").await.ok()?;
    Some((self::fence(fence.first()?)?, serde_json::from_str(document.first()?).ok()?))
}

impl World {
    /// Waits until the container has a fence above `last` and its document satisfies `is`.
    pub(crate) async fn shows(&self, what: &str, last: Fence, is: impl Fn(&Value) -> bool) -> Fence {
        wait::until(what, LONG, || async {
            let (fence, document) = shown(&self.domain).await?;
            (fence > last && is(&document)).then_some(fence)
        })
        .await
        .unwrap()
    }

    /// Waits until the latest write is from a leader other than `gone`, with a fence above `last`. The leader may
    /// change during the wait.
    async fn next_leader_writes(&self, gone: Option<u64>, last: Fence) -> (u64, Fence) {
        wait::until("the next leader has written", LONG, || async {
            let (fence, document) = shown(&self.domain).await?;
            let leader = document["leader"].as_u64().filter(|leader| Some(*leader) != gone)?;
            (fence > last && self.realm.leader(leader).await == Some(leader)).then_some((leader, fence))
        })
        .await
        .unwrap()
    }

    /// Asks node 1 for the leader, and returns that leader's own status.
    async fn status_of_leader(&self) -> Option<Value> {
        self.realm.status(self.realm.leader(1).await?).await.ok()
    }
}

pub(crate) fn mirror(config: &mut Value) {
    let connection = config["connections"][0]["id"].clone();
    config["general"]["mirror"] = json!({ "connection": connection, "container": container() });
}

#[tokio::test]
async fn the_container_follows_the_leaders_and_never_goes_back() {
    let mut world = World::start().await;
    assert_eq!(shown(&world.domain).await, None, "nothing is mirrored unless it is asked for");
    let revision = world.reconfigure(1, mirror).await;
    world.shows("the realm is mirrored", (0, 0), |document| document["revision"] == revision).await;
    // The leader reports this once it has also written the service connection points, which come after the container.
    wait::until("the leader says that it is", LONG, || async {
        let status = world.status_of_leader().await?;
        (status["mirror"]["state"] == "current" && status["points"]["state"] == "current").then_some(())
    })
    .await
    .unwrap();

    // The leader is killed.
    let (killed, last) = world.next_leader_writes(None, (0, 0)).await;
    world.realm.cluster.kill9(killed).await.unwrap();
    let (mut leader, mut last) = world.next_leader_writes(Some(killed), last).await;
    world.realm.cluster.restart(killed).await.unwrap();

    // The leader is frozen with a pending write, and woken up after its successor has written.
    for round in 0..FROZEN {
        let organisation = format!("Round {round}");
        world.reconfigure(leader, |config| config["general"]["organisation"] = json!(organisation)).await;
        world.realm.cluster.pause(leader).unwrap();
        let (next, fence) = world.next_leader_writes(Some(leader), last).await;
        world.realm.cluster.resume(leader).unwrap();
        // In a later term any node may lead, the woken one too.
        wait::until("the woken leader follows", LONG, || async {
            let status = world.realm.status(leader).await.ok()?;
            let term = status["term"].as_u64()?;
            (term > fence.0 || term == fence.0 && status["mirror"]["state"] == "waiting").then_some(())
        })
        .await
        .unwrap();
        let (now, document) = shown(&world.domain).await.unwrap();
        let is_right = now.0 > fence.0 || now >= fence && document["leader"] == next;
        assert!(is_right, "{fence:?}, then {now:?}: {document}");
        (last, leader) = (now, document["leader"].as_u64().unwrap());
    }
    world.stop().await;
}

#[tokio::test]
async fn mirror_reports_and_recovers_from_controller_outage() {
    let world = World::start_with_own_domain().await;
    world.reconfigure(1, mirror).await;
    let last = world.shows("the realm is mirrored", (0, 0), |_| true).await;
    world.domain.interrupt().await.unwrap();
    let revision =
        world.reconfigure(1, |config| config["general"]["organisation"] = json!("In the dark")).await;
    wait::until("the leader tells that it cannot write", LONG, || async {
        (world.status_of_leader().await?["mirror"]["state"] == "failing").then_some(())
    })
    .await
    .unwrap();
    world.domain.resume().await.unwrap();
    world.shows("the change is mirrored", last, |document| document["revision"] == revision).await;
    world.stop().await;
}
