//! What the fake domain keeps for legacy clients.

#![expect(clippy::unwrap_used, reason = "a fake that is wrong must stop the test")]

use super::{FakeHost, lock};
use passquorum_async_methods::async_methods;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::connection_point::{ConnectionPoint, ExistingPoint};
use passquorum_domain::ports::*;
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::time::Timestamp;
use std::collections::BTreeSet;
use std::sync::Mutex;

/// Service connection points, and the container that the realm is mirrored in.
#[derive(Default)]
pub(crate) struct Legacy {
    pub(crate) points: Mutex<Vec<ExistingPoint>>,
    pub(crate) held: Mutex<Option<ContainerContent>>,
    pub(crate) is_mirrored: Mutex<bool>,
    /// The markers of each request to publish them.
    pub(crate) markers: Mutex<Vec<Vec<BTreeSet<u32>>>>,
    /// The answer to such a request, unless it succeeds.
    pub(crate) markers_answer: Mutex<Option<Result<bool, DirectoryError>>>,
}

impl Legacy {
    fn not_theirs() -> DirectoryError {
        FakeHost::error("write", DirectoryErrorKind::Refused, RetrySafety::Pointless)
    }

    /// Puts a point there, with these keywords.
    pub(crate) fn put(&self, name: &str, keywords: Vec<String>) -> DistinguishedName {
        let dn =
            DistinguishedName::parse(&format!("CN={name},CN=One Identity,CN=System,DC=example")).unwrap();
        let name = name.to_owned();
        let bindings = Vec::new();
        let point = ExistingPoint { dn: dn.clone(), name, keywords, bindings, token: None, fence: None };
        lock(&self.points).push(point);
        dn
    }
}

#[async_methods]
impl ConnectionPoints for Legacy {
    async fn change_marker(&self) -> Result<ChangeMarker, PointsError> {
        Ok(ChangeMarker(0))
    }

    async fn list(&self) -> Result<Vec<ExistingPoint>, PointsError> {
        Ok(lock(&self.points).clone())
    }

    async fn publish(
        &self,
        _: Option<&ExistingPoint>,
        _: &ConnectionPoint,
        _: Timestamp,
        _: Fence,
    ) -> Result<(), PointsError> {
        // The sites publish nothing.
        Err(Self::not_theirs().into())
    }

    async fn remove(&self, point: &ExistingPoint) -> Result<(), PointsError> {
        lock(&self.points).retain(|held| held != point);
        Ok(())
    }
}

#[async_methods]
impl StorageContainer for Legacy {
    async fn read(&self) -> Result<Option<ContainerContent>, ContainerError> {
        Ok(lock(&self.held).clone())
    }

    async fn remove(&self) -> Result<(), ContainerError> {
        *lock(&self.held) = None;
        Ok(())
    }

    async fn compare_and_swap(&self, _: Option<Fence>, _: Fence, _: &Blob) -> Result<(), ContainerError> {
        // The sites write no container.
        Err(Self::not_theirs().into())
    }
}
