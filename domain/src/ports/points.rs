//! The connection points port: the service connection points of one domain, on one domain controller.
//!
//! Each is written by compare-and-swap on the fence that was seen in it, as the container is (see [`StorageContainer`]).
//!
//! [`StorageContainer`]: super::Container

use super::{ChangeMarker, DirectoryError, DirectoryErrorKind, Fence};
use crate::ports::connection_point::{ConnectionPoint, ExistingPoint};
use crate::types::ids::NodeId;
use crate::types::time::Timestamp;
use passquorum_async_methods::async_methods;

/// Points were not read or not written.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum PointsError {
    /// The directory refused the request or did not answer.
    #[error("service connection points: {0}{hint}", hint = remedy_hint(.0))]
    Directory(#[from] DirectoryError),
    /// A newer leader has written.
    #[error(
        "a service connection point was written under fence {found}, and {attempted} is lower; nothing was written"
    )]
    Stale {
        /// The fence in the directory.
        found: Fence,
        /// The fence of the refused write.
        attempted: Fence,
    },
    /// A keyword would be longer than the attribute allows.
    #[error(
        "the Self-Service URL of node {node} is too long for a service connection point; give it a shorter one"
    )]
    TooLong { node: NodeId },
}

fn remedy_hint(error: &DirectoryError) -> &'static str {
    match error.reason {
        DirectoryErrorKind::AccessDenied => {
            "; let the service account create and delete serviceConnectionPoint objects below \
             CN=One Identity,CN=System, and create that container if it is missing"
        }
        _ => "",
    }
}

/// The service connection points of one domain.
#[async_methods]
pub trait ConnectionPoints: Send + Sync {
    /// Returns a mark that changes whenever a point does.
    async fn change_marker(&self) -> Result<ChangeMarker, PointsError>;

    /// Lists all points, including those of other realms and programs.
    async fn list(&self) -> Result<Vec<ExistingPoint>, PointsError>;

    /// Writes a point. It replaces the one that was seen, if that still has the same fence. A missing
    /// container is created.
    async fn publish(
        &self,
        existing: Option<&ExistingPoint>,
        point: &ConnectionPoint,
        timestamp: Timestamp,
        fence: Fence,
    ) -> Result<(), PointsError>;

    /// Removes a point. A missing one is no failure.
    async fn remove(&self, point: &ExistingPoint) -> Result<(), PointsError>;
}
