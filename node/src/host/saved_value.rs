//! A value that a check keeps across restarts. A lost or damaged file only makes the check start afresh.

use super::data_dir::DataDir;
use super::{bounded_file, secret_file};
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::path::PathBuf;

pub(crate) struct SavedValue<T> {
    path: PathBuf,
    value: T,
}

impl<T: Clone + Default + PartialEq + Serialize + DeserializeOwned> SavedValue<T> {
    pub(crate) fn load(data: &DataDir, name: &str) -> Self {
        let path = data.path().join(name);
        let bytes = bounded_file::read(&path).unwrap_or_default();
        Self { path, value: serde_json::from_slice(&bytes).unwrap_or_default() }
    }

    pub(crate) fn get(&self) -> T {
        self.value.clone()
    }

    /// Writes only a changed value.
    pub(crate) async fn save(&mut self, value: T) {
        if value == self.value {
            return;
        }
        let Ok(bytes) = serde_json::to_vec(&value) else { return };
        self.value = value;
        let path = self.path.clone();
        if let Ok(Err(error)) = tokio::task::spawn_blocking(move || secret_file::write(&path, &bytes)).await {
            tracing::warn!(%error, "cannot save the result of a check; after a restart it starts afresh");
        }
    }
}
