//! The epoch marks in the demonstration directory. Each is the name of an empty container.

use super::DemoHost;
use super::domain::StoredContainer;
use passquorum_async_methods::async_methods;
use passquorum_domain::ports::DirectoryError;
use passquorum_domain::ports::epoch_marks::EpochMarkStore;
use passquorum_domain::types::blob::Blob;

const KEY_PREFIX: &str = "mark ";

#[async_methods]
impl EpochMarkStore for DemoHost {
    async fn read_marks(&self) -> Result<Vec<String>, DirectoryError> {
        self.with_domain("read epoch marks", |domain, _| {
            Ok(domain
                .containers
                .keys()
                .filter_map(|key| key.strip_prefix(KEY_PREFIX))
                .map(str::to_owned)
                .collect())
        })
        .await
    }

    async fn may_write_marks(&self) -> Result<bool, DirectoryError> {
        Ok(true)
    }

    async fn add_mark(&self, mark: &str) -> Result<(), DirectoryError> {
        let key = format!("{KEY_PREFIX}{mark}");
        self.with_domain("write epoch mark", move |domain, _| {
            domain
                .containers
                .insert(key, StoredContainer { fence: String::new(), document: Blob::from(Vec::new()) });
            Ok(())
        })
        .await
    }

    async fn remove_mark(&self, mark: &str) -> Result<(), DirectoryError> {
        let key = format!("{KEY_PREFIX}{mark}");
        self.with_domain("write epoch mark", move |domain, _| {
            domain.containers.remove(&key);
            Ok(())
        })
        .await
    }
}
