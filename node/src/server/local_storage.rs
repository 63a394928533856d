//! Writes `Local.storage`, the status file of the replaced product, for scripts that read it. It contains the name of
//! the instance and whether that is the Primary. passquorum never reads the file, so editing it changes nothing.

use crate::host::shutdown::ShutdownSignal;
use passquorum_domain::ports::{ClusterStatus, Consensus};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;
use std::{fs, io};

const POLL_INTERVAL: Duration = Duration::from_secs(1);

/// Keeps the file current until the signal to stop. Then it says that the instance is not the Primary.
pub(crate) async fn keep_updated(
    path: PathBuf,
    name: String,
    consensus: Arc<dyn Consensus>,
    mut stop: ShutdownSignal,
) {
    let mut written = None;
    loop {
        let primary = !stop.is_stopped() && is_primary(&consensus.status());
        if written != Some(primary) {
            match write_atomically(&path, &render_xml(&name, primary)) {
                Ok(()) => written = Some(primary),
                Err(error) => {
                    tracing::warn!(path = %path.display(), %error, "cannot write Local.storage")
                }
            }
        }
        if stop.is_stopped() {
            return;
        }
        tokio::select! {
            () = tokio::time::sleep(POLL_INTERVAL) => {}
            () = stop.stopped() => {}
        }
    }
}

/// A leader counts only with a majority. So two nodes can both be Primary for no longer than one check.
fn is_primary(status: &ClusterStatus) -> bool {
    status.leader == Some(status.node) && status.quorum
}

fn render_xml(name: &str, primary: bool) -> String {
    let role = if primary { "Primary" } else { "Secondary" };
    format!(
        "<?xml version=\"1.0\" encoding=\"utf-8\"?>\n\
         <!-- Written by passquorum. Editing this file has no effect. -->\n\
         <settings>\n  <setting name=\"instanceName\" value=\"{}\" />\n  <setting name=\"role\" value=\"{role}\" />\n\
         </settings>\n",
        quick_xml::escape::escape(name)
    )
}

/// Writes to a temporary name and renames, so that a reader always finds the complete file.
fn write_atomically(path: &Path, text: &str) -> io::Result<()> {
    let temp_path = path.with_added_extension("new");
    fs::write(&temp_path, text)?;
    fs::rename(&temp_path, path)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::host::fake_consensus::FakeConsensus;
    use crate::host::shutdown;

    #[tokio::test]
    async fn the_file_says_who_is_the_primary_and_at_the_end_that_this_is_not() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("Local.storage");
        let (stopper, stop) = shutdown::channel();
        let kept =
            tokio::spawn(keep_updated(path.clone(), "n<1>".into(), Arc::new(FakeConsensus::default()), stop));
        let says = |role: &str| {
            let line = format!("<setting name=\"role\" value=\"{role}\" />");
            fs::read_to_string(&path)
                .is_ok_and(|text| text.contains(&line) && text.contains("\"n&lt;1&gt;\""))
        };
        let written = async {
            while !says("Primary") {
                tokio::task::yield_now().await;
            }
        };
        tokio::time::timeout(Duration::from_secs(60), written).await.unwrap();
        stopper.stop();
        kept.await.unwrap();
        assert!(says("Secondary"));
    }
}
