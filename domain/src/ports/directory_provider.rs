//! The port that opens the directory of each domain connection.

use super::directory::Directory;
use super::directory_error::{DirectoryError, DirectoryErrorKind, RetrySafety};
use super::directory_probe::DirectoryProbe;
use super::discovery::DiscoveredDomain;
use super::{ConnectionPoints, ContainerError, SelfTestListener, SelfTestRequest, StorageContainer};
use crate::config::DomainConnection;
use crate::directory::ControllerAddress;
use crate::types::finding::Finding;
use crate::types::ids::ConnectionId;
use passquorum_async_methods::async_methods;
use std::collections::BTreeSet;
use std::sync::Arc;

/// The directories of the realm's domain connections.
#[async_methods]
pub trait DirectoryProvider: Send + Sync {
    /// The directory of one connection, as the present configuration describes it.
    async fn open(&self, connection: ConnectionId) -> Result<Arc<dyn Directory>, DirectoryError>;

    /// The directory by settings that are not in force, to read what they would find.
    async fn open_draft(&self, connection: &DomainConnection) -> Result<Arc<dyn Directory>, DirectoryError> {
        self.open(connection.id).await
    }

    /// Connects to a domain controller and binds as the access account, by the settings of a connection that
    /// is not in force.
    async fn test_connection(&self, connection: &DomainConnection) -> Result<(), DirectoryError>;

    /// As [`Self::test_connection`], with causes and remedies. Any finding above a note is a failure.
    async fn diagnose(&self, connection: &DomainConnection) -> Vec<Finding> {
        DirectoryProbe::from_check(self.test_connection(connection).await).findings(&connection.alias)
    }

    /// Whether a probe of this node has found that the directory cannot lock accounts.
    fn lacks_locks(&self, _: ConnectionId) -> bool {
        false
    }

    /// The NetBIOS name of the connection's domain, once a probe of this node has read it.
    fn netbios_name(&self, _: &DomainConnection) -> Option<String> {
        None
    }

    /// Finds a domain by its DNS name or by one of its controllers. It sends no credentials.
    async fn discover(&self, name: &ControllerAddress) -> Result<DiscoveredDomain, DirectoryError> {
        let dc = name.to_string();
        let reason = DirectoryErrorKind::Unreachable;
        Err(DirectoryError { dc, operation: "discover", reason, ad_code: None, retry: RetrySafety::Safe })
    }

    /// The service connection points of a connection's domain; `None` where there cannot be any.
    async fn connection_points(
        &self,
        _: ConnectionId,
    ) -> Result<Option<Arc<dyn ConnectionPoints>>, DirectoryError> {
        Ok(None)
    }

    /// Makes these the realm's markers in a connection's domain, if it can have any. Each is readable only for the users with its
    /// relative ids. Returns false if a marker has to wait, because it was written less than five minutes ago.
    async fn publish_markers(&self, _: ConnectionId, _: &[BTreeSet<u32>]) -> Result<bool, DirectoryError> {
        Ok(true)
    }

    /// Tests the connection's controllers one after the other. Only a connection to real controllers has any.
    async fn selftest(
        &self,
        _: ConnectionId,
        _: &SelfTestRequest<'_>,
        _: &mut dyn SelfTestListener,
    ) -> Result<(), DirectoryError> {
        let reason = DirectoryErrorKind::Unreachable;
        Err(DirectoryError {
            dc: String::new(),
            operation: "self-test",
            reason,
            ad_code: None,
            retry: RetrySafety::Pointless,
        })
    }

    /// The container of the realm's mirror; `None` if it has none.
    async fn mirror_container(&self) -> Result<Option<Arc<dyn StorageContainer>>, ContainerError> {
        Ok(None)
    }
}
