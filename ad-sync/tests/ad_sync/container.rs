//! Runs the conformance suite of the storage container on the demonstration directory.

use crate::people::{CONNECTION, dn};
use passquorum_ad_sync::conformance::container::{ContainerFixture, ExternalEditor, verify};
use passquorum_ad_sync::demo::{self, DemoContainer, DemoDirectory, DemoSeed};
use passquorum_async_methods::async_methods;
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::ids::RealmId;
use std::path::PathBuf;

const REALM: RealmId = RealmId(uuid::Uuid::from_u128(1));
const OTHER_REALM: RealmId = RealmId(uuid::Uuid::from_u128(2));
const CONTAINER_DN: &str = "CN=_QPMStorageContainer,OU=Svc,DC=corp,DC=example,DC=test";

/// Edits the demonstration directory's file.
struct FileEditor(PathBuf);

impl FileEditor {
    fn edit(&self, change: impl FnOnce(&mut serde_json::Value)) {
        let mut domain = serde_json::from_slice(&std::fs::read(&self.0).unwrap()).unwrap();
        change(&mut domain);
        std::fs::write(&self.0, serde_json::to_vec(&domain).unwrap()).unwrap();
    }
}

#[async_methods]
impl ExternalEditor for FileEditor {
    async fn replace_document(&self, document: &[u8]) {
        let document = serde_json::to_value(Blob::from(document)).unwrap();
        self.edit(|domain| domain["containers"][CONTAINER_DN.to_lowercase()]["document"] = document);
    }

    async fn remove(&self) {
        self.edit(|domain| domain["containers"] = serde_json::json!({}));
    }
}

#[tokio::test]
async fn the_demonstration_directorys_container_conforms() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("directory.json");
    demo::seed(&path, &DemoSeed::demo()).unwrap();
    let open = |realm| DemoContainer::open(DemoDirectory::open(&path, CONNECTION), realm, &dn(CONTAINER_DN));
    let one = open(REALM);
    let other = open(REALM);
    let other_realm = open(OTHER_REALM);
    let editor = FileEditor(path.clone());
    let parties = ContainerFixture { node: &one, peer: &other, foreign_node: &other_realm, editor: &editor };
    verify(&parties).await.unwrap();
}
