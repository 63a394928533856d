//! The storage container in the demonstration directory. The file's lock makes each swap atomic.

use super::{DemoDirectory, domain};
use crate::container::{decode_fence, encode_fence};
use domain::StoredContainer;
use passquorum_async_methods::async_methods;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::{
    ContainerContent, ContainerError, DirectoryErrorKind, Fence, StorageContainer,
};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::ids::RealmId;

pub struct DemoContainer {
    directory: DemoDirectory,
    realm: RealmId,
    key: String,
}

impl DemoContainer {
    /// Opens the container with this name. Reads nothing yet.
    #[must_use]
    pub fn open(directory: DemoDirectory, realm: RealmId, dn: &DistinguishedName) -> Self {
        Self { directory, realm, key: domain::normalize_dn(dn) }
    }
}

#[async_methods]
impl StorageContainer for DemoContainer {
    async fn read(&self) -> Result<Option<ContainerContent>, ContainerError> {
        let realm = self.realm;
        let key = self.key.clone();
        let read = self.directory.with_domain("read container", move |domain, _| {
            let Some(stored) = domain.containers.get(&key) else { return Ok(None) };
            let fence = decode_fence(realm, stored.fence.as_bytes())?;
            Ok(Some(ContainerContent { fence, document: stored.document.clone() }))
        });
        Ok(read.await?)
    }

    async fn remove(&self) -> Result<(), ContainerError> {
        let realm = self.realm;
        let key = self.key.clone();
        let remove = self.directory.with_domain("remove container", move |domain, _| {
            if let Some(stored) = domain.containers.get(&key) {
                decode_fence(realm, stored.fence.as_bytes())?;
                domain.containers.remove(&key);
            }
            Ok(())
        });
        Ok(remove.await?)
    }

    async fn compare_and_swap(
        &self,
        expected: Option<Fence>,
        fence: Fence,
        document: &Blob,
    ) -> Result<(), ContainerError> {
        fence.check_not_stale(expected)?;
        let realm = self.realm;
        let key = self.key.clone();
        let stored = StoredContainer { fence: encode_fence(realm, fence), document: document.clone() };
        let swap = self.directory.with_domain("write container", move |domain, _| {
            let current = domain.containers.get(&key).map(|current| current.fence.clone());
            if current != expected.map(|expected| encode_fence(realm, expected)) {
                return Err(DirectoryErrorKind::Changed);
            }
            domain.containers.insert(key, stored);
            Ok(())
        });
        Ok(swap.await?)
    }
}
