//! The connections of the realm, which all lead to one domain in memory.

use super::{CONNECTION, FakeDirectory, FakeHost, SECOND, lock};
use passquorum_async_methods::async_methods;
use passquorum_domain::config::{DirectoryEndpoint, DomainConnection};
use passquorum_domain::directory::{ControllerAddress, DirectoryKind, DistinguishedName};
use passquorum_domain::ports::discovery::{DiscoveredController, DiscoveredDomain};
use passquorum_domain::ports::*;
use passquorum_domain::types::ids::ConnectionId;
use std::collections::BTreeSet;
use std::sync::Arc;

/// One domain, reached through two connections.
pub(super) struct OneDomain(pub(super) Arc<FakeDirectory>, pub(super) Arc<FakeDirectory>);

#[async_methods]
impl DirectoryProvider for OneDomain {
    async fn open(&self, connection: ConnectionId) -> Result<Arc<dyn Directory>, DirectoryError> {
        match connection {
            CONNECTION => Ok(self.0.clone()),
            SECOND => Ok(self.1.clone()),
            _ => Err(FakeHost::error("open", DirectoryErrorKind::NotFound, RetrySafety::Pointless)),
        }
    }

    fn lacks_locks(&self, _: ConnectionId) -> bool {
        *lock(&self.0.lacks_locks)
    }

    fn netbios_name(&self, connection: &DomainConnection) -> Option<String> {
        (connection.dns_domain()? == "example.com").then(|| "HEADOFFICE".to_owned())
    }

    /// Accepts every access account except `wrong`.
    async fn test_connection(&self, connection: &DomainConnection) -> Result<(), DirectoryError> {
        match &connection.endpoint {
            DirectoryEndpoint::Ldaps(ldaps) if ldaps.bind_name.split('@').next() == Some("wrong") => {
                Err(FakeHost::error("bind", DirectoryErrorKind::BindRefused, RetrySafety::Pointless))
            }
            _ => self.0.check_connection().await,
        }
    }

    /// Knows the domain `corp.example` and the OpenLDAP server `ldap.corp.example`. Each presents only its own certificate.
    async fn discover(&self, name: &ControllerAddress) -> Result<DiscoveredDomain, DirectoryError> {
        let unreachable = || FakeHost::error("discover", DirectoryErrorKind::Unreachable, RetrySafety::Safe);
        let is_openldap = name.host() == "ldap.corp.example";
        let found = || {
            let chain = passquorum_domain::types::certificates::CertificateFile::parse(include_bytes!(
                "../authorities/other.pem"
            ))
            .ok()?
            .der;
            let (kind, address) = if is_openldap {
                (DirectoryKind::Openldap, name.clone())
            } else {
                (DirectoryKind::ActiveDirectory, ControllerAddress::parse("ldaps://dc1.corp.example").ok()?)
            };
            let controllers = vec![DiscoveredController { address, chain, is_certified_for_domain: true }];
            Some(DiscoveredDomain {
                kind,
                base: DistinguishedName::parse("DC=corp,DC=example").ok()?,
                controllers,
                is_in_dns: true,
            })
        };
        found().filter(|_| is_openldap || name.host() == "corp.example").ok_or_else(unreachable)
    }

    async fn connection_points(
        &self,
        connection: ConnectionId,
    ) -> Result<Option<Arc<dyn ConnectionPoints>>, DirectoryError> {
        self.open(connection).await?.check_connection().await?;
        Ok(Some(Arc::clone(&self.0.legacy) as _))
    }

    async fn publish_markers(
        &self,
        _: ConnectionId,
        markers: &[BTreeSet<u32>],
    ) -> Result<bool, DirectoryError> {
        lock(&self.0.legacy.markers).push(markers.to_vec());
        lock(&self.0.legacy.markers_answer).clone().unwrap_or(Ok(true))
    }

    async fn mirror_container(&self) -> Result<Option<Arc<dyn StorageContainer>>, ContainerError> {
        Ok(lock(&self.0.legacy.is_mirrored).then(|| Arc::clone(&self.0.legacy) as _))
    }
}
