//! Runs the cluster's readiness probe, with a durable write that shows whether the store's disk answers.

use passquorum_domain::ports::Consensus as _;
use passquorum_domain::projections::findings::{Finding, FindingCode};
use passquorum_domain::types::ids::NodeId;
use passquorum_raft::Cluster;
use std::fs::{self, File};
use std::io;
use std::os::unix::fs::FileExt as _;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;
use tokio::task::spawn_blocking;
use tokio::time::timeout;

const BOARD_SOURCE: &str = "readiness probe";
/// No commit waits longer.
const MAX_WRITE_TIME: Duration = Duration::from_secs(5);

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
        let mut write = spawn_blocking(move || file.write_all_at(&[1], 0).and_then(|()| file.sync_data()));
        if timeout(MAX_WRITE_TIME, &mut write).await.is_err() {
            cluster.board().set(BOARD_SOURCE, vec![hung_disk_finding(cluster.node_id(), &store_dir)]);
            drop(write.await);
            cluster.board().set(BOARD_SOURCE, Vec::new());
        }
    };
    cluster.probe_readiness(sync_disk).await;
}

fn hung_disk_finding(node: NodeId, store_dir: &Path) -> Finding {
    let what =
        format!("The disk of node {node} hangs: a write has taken over {} s.", MAX_WRITE_TIME.as_secs());
    let remedy = format!(
        "Check the storage behind {} and the kernel's log, and whether a backup has frozen the file system.",
        store_dir.display()
    );
    Finding::new(FindingCode::DiskFailed, what, remedy).about("hung").on(node)
}

fn create_unlinked(path: &Path) -> io::Result<File> {
    let file = File::create(path)?;
    fs::remove_file(path)?;
    Ok(file)
}
