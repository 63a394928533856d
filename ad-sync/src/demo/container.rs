//! The storage container in the demonstration directory. The file's lock makes each swap atomic.

use super::{DemoDirectory, domain};
use crate::container::{decode, encode};
use async_trait::async_trait;
use domain::StoredContainer;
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
        Self { directory, realm, key: domain::folded(dn) }
    }
}

#[async_trait]
impl StorageContainer for DemoContainer {
    async fn read(&self) -> Result<Option<ContainerContent>, ContainerError> {
        let realm = self.realm;
        let key = self.key.clone();
        let read = self.directory.run("read container", move |domain, _| {
            let Some(kept) = domain.containers.get(&key) else { return Ok(None) };
            let fence = decode(realm, kept.fence.as_bytes())?;
            Ok(Some(ContainerContent { fence, document: kept.document.clone() }))
        });
        Ok(read.await?)
    }

    async fn remove(&self) -> Result<(), ContainerError> {
        let realm = self.realm;
        let key = self.key.clone();
        let remove = self.directory.run("remove container", move |domain, _| {
            if let Some(kept) = domain.containers.get(&key) {
                decode(realm, kept.fence.as_bytes())?;
                domain.containers.remove(&key);
            }
            Ok(())
        });
        Ok(remove.await?)
    }

    async fn swap(&self, seen: Option<Fence>, fence: Fence, document: &Blob) -> Result<(), ContainerError> {
        fence.may_replace(seen)?;
        let realm = self.realm;
        let key = self.key.clone();
        let kept = StoredContainer { fence: encode(realm, fence), document: document.clone() };
        let swap = self.directory.run("write container", move |domain, _| {
            let present = domain.containers.get(&key).map(|present| present.fence.clone());
            if present != seen.map(|seen| encode(realm, seen)) {
                return Err(DirectoryErrorKind::Changed);
            }
            domain.containers.insert(key, kept);
            Ok(())
        });
        Ok(swap.await?)
    }
}
