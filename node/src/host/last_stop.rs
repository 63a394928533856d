//! Why the node last stopped by itself, so that `status` and `doctor` can say it while the node is down.

use super::data_dir::DataDir;
use super::own_files::storage_remedy;
use super::{bounded_file, secret_file};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::finding::{Finding, Severity};
use passquorum_domain::types::finding_code::FindingCode;
use passquorum_domain::types::ids::NodeId;
use std::io;
use std::path::PathBuf;

const CAUSES: [(ErrorCode, FindingCode); 5] = [
    (ErrorCode::Superseded, FindingCode::Superseded),
    (ErrorCode::OldDisk, FindingCode::OldDisk),
    (ErrorCode::Diverged, FindingCode::Diverged),
    (ErrorCode::Corrupt, FindingCode::FileDamaged),
    (ErrorCode::DiskFailed, FindingCode::DiskFailed),
];

fn path(data: &DataDir) -> PathBuf {
    data.path().join("last-stop.json")
}

/// The reason, unless the node has started since.
#[must_use]
pub fn read(data: &DataDir) -> Option<Finding> {
    serde_json::from_slice(&bounded_file::read(&path(data)).ok()?).ok()
}

/// Records the message with which the node exits.
pub(crate) fn write(data: &DataDir, node: NodeId, message: &str) {
    let Ok(json) = serde_json::to_vec(&to_finding(node, message)) else { return };
    if let Err(error) = secret_file::write(&path(data), &json) {
        tracing::warn!(%error, "cannot record why the node has stopped");
    }
}

pub(crate) fn clear(data: &DataDir) {
    if let Err(error) = std::fs::remove_file(path(data))
        && error.kind() != io::ErrorKind::NotFound
    {
        tracing::warn!(%error, "cannot remove last-stop.json from the data directory");
    }
}

fn to_finding(node: NodeId, message: &str) -> Finding {
    let finding = match CAUSES.into_iter().find(|cause| message.contains(cause.0.as_str())) {
        Some((error, code)) => {
            let advice = storage_remedy(error, message);
            let remedy = match error {
                ErrorCode::OldDisk | ErrorCode::Diverged => format!(
                    "Do not start it again. Run `passquorum node replace {node}` on a voter, and `passquorum node rejoin` with its token on the node's host."
                ),
                _ => advice.to_owned(),
            };
            let cause = message.trim_end_matches(advice).trim_end();
            Finding::new(code, format!("Node {node} has stopped with {cause}"), remedy)
        }
        None => Finding::new(
            FindingCode::Other,
            format!("Node {node} has stopped: {message}"),
            "Correct that before you start the node again.",
        ),
    };
    finding.with_severity(Severity::Bad).on(node)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_advice_follows_the_systems_error() {
        for (number, advice) in [(13, "chown"), (2, "rejoin"), (28, "Free some space")] {
            let message = format!("PQ-DISK-FAILED: open failed: {}", io::Error::from_raw_os_error(number));
            assert!(to_finding(NodeId(2), &message).remedy.contains(advice), "{message}");
        }
    }

    #[test]
    fn a_lack_of_file_descriptors_does_not_blame_the_disk() {
        for number in [23, 24] {
            let source = io::Error::from_raw_os_error(number);
            let error = passquorum_storage::StoreError::Io { operation: "open", path: "log".into(), source };
            let finding = to_finding(NodeId(2), &passquorum_raft::format_with_code(&error));
            assert!(finding.what.ends_with("raise the limit of open files, then restart"), "{finding:?}");
            assert!(finding.remedy.contains("LimitNOFILE"), "{finding:?}");
        }
    }

    #[test]
    fn the_reason_is_kept_until_it_is_cleared() {
        let folder = tempfile::tempdir().unwrap();
        let data = DataDir::new(folder.path());
        write(&data, NodeId(2), &passquorum_raft::ClusterStartError::Outdated.to_string());
        let finding = read(&data).unwrap();
        assert_eq!(finding.code, FindingCode::OldDisk);
        assert!(finding.remedy.contains("passquorum node replace 2"), "{finding:?}");
        clear(&data);
        assert_eq!(read(&data), None);
    }
}
