//! Keeps checking the files that this node needs for its next start: keys, log and the disk under them.

use crate::host::data_dir::DataDir;
use crate::host::own_files;
use crate::keys::node_keys::{KeyFolder, KeysError, NodeKeys};
use passquorum_domain::ports::Consensus;
use passquorum_domain::projections::findings::{Finding, FindingCode};
use passquorum_storage::store::verify_log;
use std::sync::Arc;
use std::time::Duration;
use tokio::task::spawn_blocking;
use tokio::time::sleep;

const KEYS_INTERVAL: Duration = Duration::from_secs(2);
/// The pause between two checks of a short log.
const LOG_INTERVAL: Duration = Duration::from_secs(10);
/// The pause is a second longer for this many bytes.
const LOG_BYTES_PER_SEC: u64 = 256 << 10;
/// The pause after a failed check, which does not tell how much it has read.
const DAMAGED_LOG_INTERVAL: Duration = Duration::from_secs(30);

pub(crate) struct FileChecker {
    pub(crate) consensus: Arc<dyn Consensus>,
    pub(crate) data: DataDir,
    pub(crate) key_folder: KeyFolder,
    /// The public half of the wrap key with which the node started.
    pub(crate) wrap_key: [u8; 32],
}

impl FileChecker {
    pub(crate) async fn run(self) {
        let checker = Arc::new(self);
        tokio::join!(checker.repeat(Self::check_keys_and_disk), checker.repeat(Self::check_log));
    }

    /// Each check returns the pause before the next one.
    async fn repeat(self: &Arc<Self>, check: fn(&Self) -> Duration) {
        loop {
            let checker = Arc::clone(self);
            let Ok(pause) = spawn_blocking(move || check(&checker)).await else { return };
            sleep(pause).await;
        }
    }

    fn check_keys_and_disk(&self) -> Duration {
        let error = match NodeKeys::load(&self.key_folder) {
            Ok(keys) if keys.wrap.public_key().to_bytes() == self.wrap_key => None,
            Ok(_) => Some(KeysError::Damaged(self.key_folder.wrap_key_path())),
            Err(error) => Some(error),
        };
        let node = self.consensus.node_id();
        let finding = error.map(|error| {
            let what = format!("Node {node} could not start again with its key files: {error}.");
            let remedy = format!(
                "Put the file back as it was before the node restarts, or replace the node: passquorum node replace {node}"
            );
            Finding::new(FindingCode::FileDamaged, what, remedy).about("keys")
        });
        self.publish("file_check/keys", finding);
        self.publish("file_check/disk", own_files::check_disk(&self.data));
        KEYS_INTERVAL
    }

    fn check_log(&self) -> Duration {
        let result = verify_log(&self.data.store_dir());
        let finding = result.as_ref().err().and_then(|error| own_files::store_finding(&self.data, error));
        self.publish("file_check/log", finding);
        result.map_or(DAMAGED_LOG_INTERVAL, |bytes| {
            LOG_INTERVAL + Duration::from_secs(bytes / LOG_BYTES_PER_SEC)
        })
    }

    fn publish(&self, source: &str, finding: Option<Finding>) {
        let node = self.consensus.node_id();
        self.consensus.board().set(source, finding.into_iter().map(|finding| finding.on(node)).collect());
    }
}
