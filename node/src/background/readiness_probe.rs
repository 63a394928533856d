//! Runs the cluster's readiness probe, with a durable write that shows whether the store's disk answers.

use passquorum_raft::Cluster;
use std::fs::{self, File};
use std::io;
use std::os::unix::fs::FileExt as _;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use tokio::task::spawn_blocking;

/// Runs until it is dropped.
pub(crate) async fn run(cluster: Arc<Cluster>, store_dir: PathBuf) {
    let file = create_unlinked(&store_dir.join("probe"))
        .inspect_err(|error| {
            tracing::warn!(%error, "cannot create a file in the store's folder; a hung disk shows only at a commit");
        })
        .ok()
        .map(Arc::new);
    let sync_disk = || async {
        let Some(file) = file.clone() else { return };
        // Only the time counts. The store and the check of files report a disk that refuses writes.
        drop(spawn_blocking(move || file.write_all_at(&[1], 0).and_then(|()| file.sync_data())).await);
    };
    cluster.probe_readiness(sync_disk).await;
}

fn create_unlinked(path: &Path) -> io::Result<File> {
    let file = File::create(path)?;
    fs::remove_file(path)?;
    Ok(file)
}
