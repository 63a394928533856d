//! Shares the leader's list of breached passwords with the domain controllers. The signed rules name it by its checksum.
//! A short list travels through the directory; an administrator copies a long one.

use super::publish::describe_error;
use crate::breaches::BreachFile;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use passquorum_domain::ports::{BreachList as _, ChangeMarker, Fence, NoBreachList, StorageContainer};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_rules::controller::published::BreachListId;
use std::collections::BTreeMap;
use std::fs::File;
use std::io;
use std::sync::Arc;
use std::time::SystemTime;
use tokio::sync::Mutex;

/// When a file was changed, and its length.
type FileVersion = (SystemTime, u64);

pub struct SharedBreachList {
    file: Option<BreachFile>,
    /// The checksum of the file with this stamp. The whole published list takes seconds to read.
    cached_id: Arc<Mutex<Option<(FileVersion, BreachListId)>>>,
    /// What each domain's container held when it had this mark, so that it is not read again in each round.
    checked: Mutex<BTreeMap<ConnectionId, (ChangeMarker, BreachListId)>>,
}

impl SharedBreachList {
    #[must_use]
    pub fn new(file: Option<BreachFile>) -> Self {
        Self { file, cached_id: Arc::default(), checked: Mutex::default() }
    }

    pub(super) async fn publish(
        &self,
        connection: ConnectionId,
        container: &dyn StorageContainer,
        fence: Fence,
    ) -> Result<BreachListId, String> {
        let Some(file) = &self.file else {
            return Err(format!(
                "on the leader, {}",
                NoBreachList.count_entries().err().map(|error| error.to_string()).unwrap_or_default()
            ));
        };
        let unreadable = |error: io::Error| format!("on the leader, {}", file.error_with_path(&error));
        let id = self.compute_id(file.clone()).await.map_err(unreadable)?;
        if !id.is_in_directory() {
            return Ok(id);
        }
        let marker = container.change_marker().await.map_err(describe_error)?;
        if self.checked.lock().await.get(&connection) == Some(&(marker, id.clone())) {
            return Ok(id);
        }
        let document =
            Blob::from(STANDARD.encode(tokio::fs::read(&file.0).await.map_err(unreadable)?).into_bytes());
        let stored = container.read().await.map_err(describe_error)?;
        if stored.as_ref().is_some_and(|stored| stored.document == document) {
            self.checked.lock().await.insert(connection, (marker, id.clone()));
        } else {
            container
                .compare_and_swap(stored.map(|stored| stored.fence), fence, &document)
                .await
                .map_err(describe_error)?;
        }
        Ok(id)
    }

    async fn compute_id(&self, file: BreachFile) -> io::Result<BreachListId> {
        let mut cached_id = Arc::clone(&self.cached_id).lock_owned().await;
        let hash = move || {
            file.open()?;
            let opened = File::open(&file.0)?;
            let stamp = opened.metadata().and_then(|metadata| Ok((metadata.modified()?, metadata.len())))?;
            let cached = cached_id.take().filter(|(cached, _)| *cached == stamp);
            let id = cached.map_or_else(|| BreachListId::from_reader(opened), |(_, id)| Ok(id))?;
            *cached_id = Some((stamp, id.clone()));
            Ok(id)
        };
        tokio::task::spawn_blocking(hash).await?
    }
}

#[cfg(test)]
mod tests {
    use super::super::publish::tests::Written;
    use super::*;
    use passquorum_rules::breaches::build_test_list;

    #[tokio::test]
    async fn a_short_list_is_written_once_and_again_when_the_file_changes_and_a_missing_one_is_named() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("list");
        let container = Written::default();
        let shared = SharedBreachList::new(Some(BreachFile(path.clone())));
        let share =
            || shared.publish(ConnectionId(uuid::Uuid::nil()), &container, Fence { term: 1, index: 1 });
        assert!(
            share()
                .await
                .unwrap_err()
                .contains("on the leader, the list of breached passwords cannot be used")
        );
        for (list, writes) in [(build_test_list(["one"]), 1), (build_test_list(["one", "two"]), 2)] {
            std::fs::write(&path, &list).unwrap();
            for _ in 0..3 {
                assert_eq!(share().await.unwrap(), BreachListId::from_reader(list.as_slice()).unwrap());
            }
            let written = container.0.lock().unwrap();
            assert_eq!(
                (written.len(), STANDARD.decode(written.last().unwrap().document.as_bytes()).unwrap()),
                (writes, list)
            );
        }
    }
}
