//! Tests the operations that use one fixed controller: the container and the service connection points. While that
//! controller is away, nothing is written, not even on another one. There a former leader that was suspended could
//! still find its own fence.

use crate::domain_controller::BASE;
use crate::ldaps::SERVICE_PASSWORD;
use crate::people::{CONNECTION, dn};
use passquorum_ad_sync::{DnsResolver, connection_points, container};
use passquorum_domain::config::LdapsSettings;
use passquorum_domain::ports::connection_point::{ConnectionPoint, ExistingPoint, PointOwner};
use passquorum_domain::ports::{
    ConnectionPoints, ContainerError, DirectoryError, Fence, PointsError, StorageContainer,
};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::ids::{NodeId, RealmId};
use passquorum_domain::types::time::Timestamp;
use std::sync::Arc;

const REALM: RealmId = RealmId(uuid::Uuid::from_u128(1));
const NOW: Timestamp = Timestamp(1_795_647_600_000);
const BEFORE: Fence = Fence { term: 1, index: 1 };
const AFTER: Fence = Fence { term: 2, index: 1 };

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Duty {
    ReadContainer,
    LookAtContainer,
    WriteContainer,
    RemoveContainer,
    ListPoints,
    LookAtPoints,
    MakePoint,
    ReplacePoint,
    RemovePoint,
}

impl Duty {
    pub(super) const ALL: [Self; 9] = [
        Self::ReadContainer,
        Self::LookAtContainer,
        Self::WriteContainer,
        Self::RemoveContainer,
        Self::ListPoints,
        Self::LookAtPoints,
        Self::MakePoint,
        Self::ReplacePoint,
        Self::RemovePoint,
    ];

    pub(super) fn changes(self) -> bool {
        !matches!(self, Self::ReadContainer | Self::LookAtContainer | Self::ListPoints | Self::LookAtPoints)
    }

    /// As `Call::decisive_request`.
    pub(super) fn decisive_request(self) -> usize {
        if self == Self::RemoveContainer { 2 } else { 1 }
    }

    /// The number of this duty's container and point, so that all duties can run at the same time.
    fn number(self) -> u64 {
        20 + self as u64
    }

    fn point(self) -> ConnectionPoint {
        let node = self.number();
        ConnectionPoint {
            realm: REALM,
            node: NodeId(node),
            offer: None,
            url: format!("https://n{node}.example:8443/PMUser/"),
        }
    }
}

/// A leader right before one of its duties.
pub(super) struct Leader {
    duty: Duty,
    container: Arc<dyn StorageContainer>,
    points: Arc<dyn ConnectionPoints>,
    seen: Option<ExistingPoint>,
}

impl Leader {
    pub(super) fn new(duty: Duty, settings: &LdapsSettings, resolver: &Arc<DnsResolver>) -> Self {
        let name = dn(&format!("CN=Container {},OU=Svc,{BASE}", duty.number()));
        let to_container = Arc::clone(resolver);
        let to_points = Arc::clone(resolver);
        let container =
            container::open(REALM, CONNECTION, settings, to_container, SERVICE_PASSWORD.into(), &name);
        let points = connection_points::open(REALM, CONNECTION, settings, to_points, SERVICE_PASSWORD.into());
        Self { duty, container: container.unwrap(), points: points.unwrap(), seen: None }
    }

    /// Prepares the duty: creates the objects that it will replace or remove, and opens the connections.
    pub(super) async fn so_far(mut self) -> Self {
        if self.container.read().await.unwrap().is_none() {
            self.container.compare_and_swap(None, BEFORE, &Blob::from(&b"before"[..])).await.unwrap();
        }
        self.seen = self.point().await;
        if self.seen.is_none() && self.duty != Duty::MakePoint {
            self.points.publish(None, &self.duty.point(), NOW, BEFORE).await.unwrap();
            self.seen = self.point().await;
        }
        self
    }

    async fn point(&self) -> Option<ExistingPoint> {
        let mut found = self.points.list().await.unwrap();
        found.retain(|found| found.owner(REALM) == PointOwner::Node { node: NodeId(self.duty.number()) });
        found.pop()
    }

    pub(super) async fn go_on(&self) -> Result<(), DirectoryError> {
        let Self { duty, container, points, seen: existing } = self;
        let of_container = |error| match error {
            ContainerError::Unreachable(error) | ContainerError::Unknown(error) => error,
            other => panic!("{duty:?}: {other}"),
        };
        let of_points = |error| match error {
            PointsError::Directory(error) => error,
            other => panic!("{duty:?}: {other}"),
        };
        match duty {
            Duty::ReadContainer => container.read().await.map(drop).map_err(of_container),
            Duty::LookAtContainer => container.change_marker().await.map(drop).map_err(of_container),
            Duty::WriteContainer => {
                let document = Blob::from(&b"after"[..]);
                container.compare_and_swap(Some(BEFORE), AFTER, &document).await.map_err(of_container)
            }
            Duty::RemoveContainer => container.remove().await.map_err(of_container),
            Duty::ListPoints => points.list().await.map(drop).map_err(of_points),
            Duty::LookAtPoints => points.change_marker().await.map(drop).map_err(of_points),
            Duty::MakePoint | Duty::ReplacePoint => {
                points.publish(existing.as_ref(), &duty.point(), NOW, AFTER).await.map_err(of_points)
            }
            Duty::RemovePoint => points.remove(existing.as_ref().unwrap()).await.map_err(of_points),
        }
    }

    /// Whether the controller has the result of this duty.
    pub(super) async fn is_done(&self) -> bool {
        match self.duty {
            Duty::WriteContainer => self.container.read().await.unwrap().unwrap().fence == AFTER,
            Duty::RemoveContainer => self.container.read().await.unwrap().is_none(),
            Duty::MakePoint | Duty::ReplacePoint => {
                self.point().await.is_some_and(|point| point.fence == Some(AFTER))
            }
            Duty::RemovePoint => self.point().await.is_none(),
            _ => true,
        }
    }
}
