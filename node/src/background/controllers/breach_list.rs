//! Shares the leader's list of breached passwords with the domain controllers. The signed rules name it by its checksum.
//! A short list travels through the directory; an administrator copies a long one.

use super::publish::in_words;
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
    hashed: Arc<Mutex<Option<(FileVersion, BreachListId)>>>,
    /// What each domain's container held when it had this mark, so that it is not read again in each round.
    checked: Mutex<BTreeMap<ConnectionId, (ChangeMarker, BreachListId)>>,
}

impl SharedBreachList {
    #[must_use]
    pub fn new(file: Option<BreachFile>) -> Self {
        Self { file, hashed: Arc::default(), checked: Mutex::default() }
    }

    pub(super) async fn share(
        &self,
        connection: ConnectionId,
        container: &dyn StorageContainer,
        own: Fence,
    ) -> Result<BreachListId, String> {
        let Some(file) = &self.file else {
            return Err(format!(
                "on the leader, {}",
                NoBreachList.check().err().map(|error| error.to_string()).unwrap_or_default()
            ));
        };
        let unreadable = |error: io::Error| format!("on the leader, {}", file.told(&error));
        let id = self.id(file.clone()).await.map_err(unreadable)?;
        if !id.is_in_directory() {
            return Ok(id);
        }
        let mark = container.mark().await.map_err(in_words)?;
        if self.checked.lock().await.get(&connection) == Some(&(mark, id.clone())) {
            return Ok(id);
        }
        let document =
            Blob::from(STANDARD.encode(tokio::fs::read(&file.0).await.map_err(unreadable)?).into_bytes());
        let held = container.read().await.map_err(in_words)?;
        if held.as_ref().is_some_and(|held| held.document == document) {
            self.checked.lock().await.insert(connection, (mark, id.clone()));
        } else {
            container.swap(held.map(|held| held.fence), own, &document).await.map_err(in_words)?;
        }
        Ok(id)
    }

    async fn id(&self, file: BreachFile) -> io::Result<BreachListId> {
        let mut hashed = Arc::clone(&self.hashed).lock_owned().await;
        let hash = move || {
            file.open()?;
            let opened = File::open(&file.0)?;
            let stamp = opened.metadata().and_then(|about| Ok((about.modified()?, about.len())))?;
            let known = hashed.take().filter(|(known, _)| *known == stamp);
            let id = known.map_or_else(|| BreachListId::of(opened), |(_, id)| Ok(id))?;
            *hashed = Some((stamp, id.clone()));
            Ok(id)
        };
        tokio::task::spawn_blocking(hash).await?
    }
}

#[cfg(test)]
mod tests {
    use super::super::publish::tests::Written;
    use super::*;
    use passquorum_rules::breaches::short_list;

    #[tokio::test]
    async fn a_short_list_is_written_once_and_again_when_the_file_changes_and_a_missing_one_is_named() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("list");
        let container = Written::default();
        let shared = SharedBreachList::new(Some(BreachFile(path.clone())));
        let share = || shared.share(ConnectionId(uuid::Uuid::nil()), &container, Fence { term: 1, index: 1 });
        assert!(
            share()
                .await
                .unwrap_err()
                .contains("on the leader, the list of breached passwords cannot be used")
        );
        for (list, writes) in [(short_list(["one"]), 1), (short_list(["one", "two"]), 2)] {
            std::fs::write(&path, &list).unwrap();
            for _ in 0..3 {
                assert_eq!(share().await.unwrap(), BreachListId::of(list.as_slice()).unwrap());
            }
            let written = container.0.lock().unwrap();
            assert_eq!(
                (written.len(), STANDARD.decode(written.last().unwrap().document.as_bytes()).unwrap()),
                (writes, list)
            );
        }
    }
}
